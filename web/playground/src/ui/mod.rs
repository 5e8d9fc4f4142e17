//! What islands need from their page, whatever they show: hooks, storage, sharing and texts.

pub mod credits;
// Public only for the generator of the scripts' types.
#[doc(hidden)]
pub mod events;
pub mod hooks;
pub mod list;
pub mod listing;
pub mod menu;
pub mod note;
pub mod onward;
pub mod phrases;
pub mod props;
pub mod share;
pub mod spans;
pub mod stars;
pub mod step_list;
pub mod storage;
pub mod text_area;
pub mod translatable;
pub mod win;
pub mod words;
