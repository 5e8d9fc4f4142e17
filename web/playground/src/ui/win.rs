//! The panel that ends a level or a challenge. Water rises in a step for each worker, and the last step carries the star.

use super::{list::each, listing::marker, stars};
use fencelab::{say, wording::Lang};
use fencelab_lesson::record::Stars;
use yew::prelude::*;

/// What a win shows.
pub struct Win<'a> {
    /// In the order of their colours.
    pub workers: Vec<&'a str>,
    /// What the reader's own code has to do, lest the win be worthless. It comes first.
    pub condition: Option<Html>,
    /// What was at stake. `None` unless the code on the screen has just been found to keep it.
    pub holds: Option<Html>,
    /// What was checked, with its assumptions.
    pub checked: Html,
    /// What the reader has earned.
    pub stars: &'a Stars,
    /// The way on.
    pub onward: Html,
    /// Whether the last act has won. Only then does the water move.
    pub is_new: bool,
}

impl Win<'_> {
    /// The panel.
    pub fn view(self, lang: Lang) -> Html {
        let steps = (0..).zip(self.workers).map(|(colour, name)| {
            html! { <span>{ marker(name, colour) }</span> }
        });
        let condition = match self.condition {
            Some(condition) => html! { <p class="fl-win-condition">{ condition }</p> },
            None => html! { <p class="fl-hidden" /> },
        };
        let holds = match self.holds {
            Some(holds) => html! { <p class="fl-win-holds">{ holds }</p> },
            None => html! { <p class="fl-hidden" /> },
        };
        html! {
            <div class="fl-win" data-new={self.is_new.then_some("")}>
                <div class="fl-win-shore">
                    <p>{ say!(lang, zh: "通关", en: "Solved") }</p>
                    <div class="fl-win-steps" aria-hidden="true">
                        { each(steps) }
                        <span><b class="fl-medal">{ stars::sign(self.stars) }</b></span>
                    </div>
                </div>
                <div class="fl-win-water">
                    { condition }
                    { holds }
                    { self.checked }
                    { stars::view(self.stars, true, lang) }
                    <div class="fl-win-onward">{ self.onward }</div>
                </div>
            </div>
        }
    }
}
