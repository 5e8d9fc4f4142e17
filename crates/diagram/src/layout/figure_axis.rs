//! What a figure shares with the question that it answers, so that both draw the same picture.

use super::{Axis, Layout};
use crate::{
    controls::{Figure, Setup},
    story::{Reveal, Story},
};
use fencelab::{ids::StoreId, time::Ms};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The part of a figure's layout that depends on its controls.
#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FigureAxis {
    /// Where the axis ends if the figure has a slider, in milliseconds.
    pub track_end: Option<u32>,
    /// The store that has room for water, whatever it checks.
    pub reserved: Option<StoreId>,
}

impl FigureAxis {
    /// A store with buttons has room for water under each rule, so that the buttons stay where they are.
    #[must_use]
    pub fn of(figure: &Figure) -> Self {
        let switch = figure.switch.as_ref();
        let may_have_water =
            switch.filter(|switch| switch.policies.iter().any(|rule| rule.is_fence()));
        Self {
            track_end: figure.handle().map(|_| figure.end.0),
            reserved: may_have_water.map(|switch| switch.store),
        }
    }

    /// The axis of the figure with this text, for a question that the figure is going to answer.
    #[must_use]
    pub fn of_text(text: &str, setup: Setup) -> Self {
        Self::of(&Figure::new(text, Rc::new(setup)))
    }

    /// Lays out this run.
    #[must_use]
    pub fn layout(self, story: &Story, width: f64) -> Layout {
        let axis = match self.track_end {
            Some(end) => Axis::WithTrack(Ms(end)),
            None => Axis::Moments(Reveal::All.moments(&story.run)),
        };
        Layout::of_figure(&story.parsed, &story.run, width, &axis, self.reserved)
    }
}
