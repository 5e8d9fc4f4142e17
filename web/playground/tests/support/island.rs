//! Renders an island opened from a permalink, without a browser.

use fencelab::wording::Lang;
use fencelab_playground::{LabIsland, LabProps, Opened};
use tokio::{runtime::Builder, task::LocalSet};
use yew::LocalServerRenderer;

/// Its HTML, with all controls.
pub fn opened(text: &str, lang: Lang) -> String {
    let opened = Some(Opened { text: text.to_owned(), pinned: None, at: None, example: None });
    let props = LabProps { opened, ..LabProps::new("test", "heavy", "", lang) };
    let island = LocalServerRenderer::<LabIsland>::with_props(props).hydratable(false);
    let runtime = Builder::new_current_thread().build().expect("it runs");
    LocalSet::new().block_on(&runtime, island.render())
}

/// Counts the elements.
pub fn elements(html: &str) -> usize {
    html.matches('<').count() - html.matches("</").count()
}
