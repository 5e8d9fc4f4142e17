//! The picture of a question. Unlike a figure, it names each step and keeps the outcome to itself.

mod draw;
mod grid;
mod moment;
mod story;
#[cfg(test)]
mod tests;
mod words;

use crate::ui::list::each;
use fencelab::{
    Run,
    sim::EventId,
    timeline::{ast::Timeline, parse},
    wording::Lang,
};
use story::Story;
use yew::prelude::*;

/// The distance between two lanes: in a picture by itself, and in one of several to choose from.
const PITCH: [f64; 2] = [43.0, 30.0];

/// A run, and its deciding moment.
pub struct Sketch {
    timeline: Timeline,
    run: Run,
    deciding: EventId,
    is_choice: bool,
}

impl Sketch {
    /// `claims` are the `expect` lines of all answers. `is_choice` says that it's one of several timelines.
    pub fn new(text: &str, claims: &str, is_choice: bool) -> Self {
        let timeline = parse(text).timeline;
        let run = fencelab::run(&timeline);
        let expects = parse(&[text, "\n", claims].concat()).timeline.expects;
        let claims = expects.iter().skip(timeline.expects.len()).map(|it| it.kind);
        let moments = [
            moment::of_claims(&timeline, &run, claims),
            moment::contested(&run).filter(|_| is_choice),
        ];
        let deciding = moments.into_iter().flatten().min().unwrap_or(EventId(0));
        Self { timeline, run, deciding, is_choice }
    }

    fn story(&self, is_solved: bool, lang: Lang) -> Story<'_> {
        let deciding = (!is_solved).then_some(self.deciding);
        Story { timeline: &self.timeline, run: &self.run, deciding, lang }
    }

    /// Once it's solved, it shows the whole run; on paper, it never does.
    pub fn view(&self, is_solved: bool, lang: Lang) -> Html {
        let draw = |is_solved| {
            draw::view(&self.story(is_solved, lang), PITCH[usize::from(self.is_choice)])
        };
        html! {
            <span class="fl-sketches">
                <span class={is_solved.then_some("fl-on-paper")}>{ draw(false) }</span>
                <span class="fl-solved">{ each(is_solved.then(|| draw(true)).into_iter()) }</span>
            </span>
        }
    }
}
