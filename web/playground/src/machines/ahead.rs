//! Shows a tap's result one frame before the owner of the text hears of it.
//!
//! The owner also draws a picture, and the lab updates its editor. On a slow phone, the boxes would wait for those.

use crate::ui::hooks::after_paint;
use fencelab::{
    edit::taps::{Position, Tap, Taps},
    timeline::{Parsed, parse_as_typed},
};
use fencelab_diagram::{controls::Setup, story::Story};
use std::rc::Rc;
use yew::prelude::*;

/// A story, and the point of it that the machines show.
#[derive(Clone, PartialEq)]
pub struct ShownStory {
    /// The run, with the names that readers see.
    pub story: Rc<Story>,
    /// The story's text, with its own names.
    pub typed: Rc<Parsed>,
    /// The story from before its steps were cleared. Workers write what they wrote there.
    pub earlier_story: Rc<Parsed>,
    pub position: Position,
}

impl ShownStory {
    /// The taps that are possible there.
    pub fn taps(&self) -> Taps<'_> {
        Taps::new(&self.typed, &self.story.run, self.position, Some(&self.earlier_story.timeline))
    }

    fn after(&self, tap: &Tap, setup: &Setup) -> Option<Self> {
        let tapped = self.taps().apply(tap)?;
        let mut story = Story::with_names(&tapped.text, &setup.names);
        // The lab draws tokens in every story.
        story.draws_tokens |= self.story.draws_tokens;
        let typed = if setup.names.is_empty() {
            story.parsed.clone()
        } else {
            Rc::new(parse_as_typed(&tapped.text))
        };
        Some(Self {
            position: match tapped.midway {
                Some(at) => Position::at(&story.run, at),
                None => Position::of(&typed, &story.run),
            },
            story: Rc::new(story),
            typed,
            earlier_story: self.earlier_story.clone(),
        })
    }
}

/// The taps that the owner hasn't heard of yet.
#[derive(Default)]
struct Ahead {
    shown: Option<ShownStory>,
    taps: usize,
}

/// Returns what to show, and the callback for a tap, which calls `on_tap` after the next frame.
#[hook]
pub(super) fn use_ahead(
    of_owner: &ShownStory,
    setup: &Rc<Setup>,
    on_tap: Callback<Tap>,
) -> (ShownStory, Callback<Tap>) {
    let ahead = use_mut_ref(Ahead::default);
    let redraw = use_force_update();
    let shown = ahead.borrow().shown.clone().unwrap_or_else(|| of_owner.clone());

    let drawn = shown.clone();
    let setup = setup.clone();
    let tap_ahead = Callback::from(move |tap: Tap| {
        let latest = ahead.borrow().shown.clone().unwrap_or_else(|| drawn.clone());
        let Some(next) = latest.after(&tap, &setup) else { return };
        ahead.borrow_mut().shown = Some(next);
        ahead.borrow_mut().taps += 1;
        redraw.force_update();

        let ahead = ahead.clone();
        let on_tap = on_tap.clone();
        after_paint(move || {
            ahead.borrow_mut().taps -= 1;
            // The owner's next render brings the same story, so no redraw is needed here.
            if ahead.borrow().taps == 0 {
                ahead.borrow_mut().shown = None;
            }
            on_tap.emit(tap);
        });
    });
    (shown, tap_ahead)
}
