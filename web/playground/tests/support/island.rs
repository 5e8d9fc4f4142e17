//! Renders an island opened from a permalink, without a browser.

use fencelab::wording::Lang;
use fencelab_playground::{Opened, TimelineIsland, TimelineProps};
use tokio::{runtime::Builder, task::LocalSet};
use yew::LocalServerRenderer;

/// Its HTML, with all controls.
pub fn opened(text: &str, lang: Lang) -> String {
    let props = TimelineProps {
        lang,
        lesson: "test".to_owned(),
        name: "heavy".to_owned(),
        text: String::new(),
        opened: Some(Opened { text: text.to_owned(), pinned: None, at: None }),
        given: None,
        syntax: None,
        still: false,
    };
    let island = LocalServerRenderer::<TimelineIsland>::with_props(props).hydratable(false);
    let runtime = Builder::new_current_thread().build().expect("it runs");
    LocalSet::new().block_on(&runtime, island.render())
}

/// Counts the elements.
pub fn elements(html: &str) -> usize {
    html.matches('<').count() - html.matches("</").count()
}
