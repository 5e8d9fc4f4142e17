//! What a reader can drag or switch. [`pick_slider`] picks the slider, and [`Figure`] is the state of a figure's controls.

mod acquire_first;
mod backup;
mod band;
mod element;
mod figure;
mod gesture;
mod options;
mod pick;
mod setup;
mod slider;
mod sweep;
mod switch;
mod task;

pub use band::Band;
pub use element::{Mistake, TextMistake, element_setup, element_warnings, text_mistakes};
pub use figure::{Act, Figure, TaskLine, steps};
pub use gesture::Gesture;
pub use options::{FigureOptions, missing_name};
pub use pick::{first_selection, pick_slider};
pub(crate) use setup::with_room_for_change;
pub use setup::{Fix, NOTHING, Setup, planned};
pub use slider::{Slider, Still};
pub use sweep::{has_only_named_controls, slider_matters, sweep};
pub use switch::{Setting, Switch};
pub use task::{Task, check_tasks};
