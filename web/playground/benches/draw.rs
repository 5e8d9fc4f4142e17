//! Measures how long slow timelines take to open, stage by stage. Figures are in `docs/contributing/performance.md`.

#[path = "../../../tests/support/heavy.rs"]
mod heavy;
#[path = "../tests/support/island.rs"]
mod island;

use fencelab::{timeline::parse, wording::Lang};
use fencelab_diagram::{
    layout::View,
    paint::{self, Canvas},
    story::Reveal,
};
use fencelab_playground::model::Model;
use std::{rc::Rc, time::Instant};

/// Just under the maximum number of lines.
const LINES: usize = 19_000;

/// Returns the result and the best time in milliseconds.
fn timed<T>(mut work: impl FnMut() -> T) -> (T, u128) {
    let mut once = || {
        let from = Instant::now();
        (work(), from.elapsed().as_millis())
    };
    let (first, second, third) = (once(), once(), once());
    (first.0, first.1.min(second.1).min(third.1))
}

fn main() {
    // `cargo bench … -- pauses` runs only the texts with that in their name.
    let wanted = std::env::args().skip(1).find(|it| !it.starts_with("--")).unwrap_or_default();
    println!("  events     run   model picture  island elements");
    for (name, text) in heavy::texts(LINES).into_iter().filter(|it| it.0.contains(&wanted)) {
        let (run, running) = timed(|| fencelab::run(&parse(&text).timeline));
        let (model, modelling) = timed(|| Rc::new(Model::new(&text, &text)));
        let layout = model.layout(View::whole(720.0));
        let canvas = || Canvas::new(&model.story, &model.slider, &layout, Lang::En, Reveal::All);
        let (_, drawing) = timed(|| paint::editor(&canvas()));
        let (html, all) = timed(|| island::opened(&text, Lang::En));
        let (events, elements) = (run.events.len(), island::elements(&html));
        println!(
            "{events:>8} {running:>7} {modelling:>7} {drawing:>7} {all:>7} {elements:>8}  {name}"
        );
    }
}
