//! What a page tells a figure of connections.

use crate::ui::step_list::CaseStep;
use fencelab::wording::Lang;
use fencelab_lesson::sql::connections::ScriptView;
use serde::{Deserialize, Serialize};

/// The content of a figure of connections.
#[derive(Serialize, Deserialize)]
pub struct ConnectionsData {
    /// The language.
    pub lang: Lang,
    /// Unique on its page.
    pub id: String,
    /// What to find out.
    pub ask: String,
    /// There's at least one. Several get a button each.
    pub scripts: Vec<ScriptView>,
    /// The order that the steps tell: for each turn, its place among the first script's choices.
    pub story: Vec<usize>,
    /// What a question's fix promises. It takes the place of the sentence at the end.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub promise: String,
    /// The page's script reads these from the static list.
    #[serde(default, skip_serializing)]
    pub steps: Vec<CaseStep>,
    /// Whether to render static HTML, without working controls.
    #[serde(skip)]
    pub still: bool,
}
