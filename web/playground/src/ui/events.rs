//! The events that islands send to their page. The scripts in web/loader/ listen to them by name.

use super::props::to_object;
use fencelab::time::Ms;
use fencelab_diagram::story::HandleId;
use fencelab_lesson::{level::question_id, record::SqlDraft};
use js_sys::Reflect;
use serde::{Deserialize, Serialize};
use serde_wasm_bindgen::preserve;
use wasm_bindgen::JsValue;
use web_sys::{CustomEvent, CustomEventInit, Element, EventTarget};
use yew::prelude::*;

/// An event, with its `detail`. The name of `SqlLink` is `fencelab-sql-link`, and so on.
#[derive(Clone, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(
    tag = "name",
    content = "detail",
    rename_all = "kebab-case",
    rename_all_fields = "camelCase"
)]
pub enum PageEvent {
    /// Anything that counts as a question has been answered.
    Answer(AnswerDetail),
    /// The reader has changed a figure or an exercise.
    #[serde(rename = "change")]
    FigureChange {
        text: String,
        outcome: &'static str,
    },
    /// A narrated figure shows this step: 0 is the empty picture, and `None` the whole one.
    Step {
        step: Option<usize>,
        count: usize,
        caption: Option<String>,
    },
    #[serde(rename = "change")]
    LabChange(SharedState),
    Export(ExportRequest),
    /// Asks for the lab, with this text or else the reader's last version.
    Open(Option<String>),
    /// A figure asks for its editor, and the editor for the figure again.
    Edit(FigureState),
    EditDone(FigureState),
    EditorSelect,
    EditorUndo,
    EditorUpdate,
    /// The reader wants every order of this text to be tried.
    Explore(String),
    /// Starts the search of `owner` or, without `asked`, ends it.
    Search {
        #[serde(with = "preserve")]
        #[cfg_attr(feature = "typescript", ts(type = "unknown"))]
        owner: JsValue,
        #[serde(with = "preserve")]
        #[cfg_attr(feature = "typescript", ts(type = "unknown"))]
        asked: JsValue,
    },
    /// The explorer below a figure shows another example, wants the figure to have this text, or is closed.
    ExplorerShow,
    ExplorerFix(String),
    ExplorerClose,
    /// A self-test or the review shows another screen. So do an interview and a level.
    QuizScreen,
    InterviewScreen,
    LevelScreen,
    /// The reader of a level wants this text copied, or this program opened in the lab.
    LevelCopy(String),
    LevelLab(String),
    /// A challenge wants a link to this script copied.
    ChallengeShare(String),
    /// The page calls `hear` with the verdict.
    SqlCheck {
        script: String,
        #[serde(with = "preserve")]
        #[cfg_attr(feature = "typescript", ts(type = "(reply: unknown) => void"))]
        hear: JsValue,
    },
    /// There's something to bring into view, and no check is running.
    SqlNews,
    /// "Check my SQL" shows this script.
    SqlDraft {
        #[serde(flatten)]
        draft: SqlDraft,
        #[cfg_attr(
            feature = "typescript",
            ts(type = "'loaded' | 'edited' | 'replaced' | 'opened' | 'left'")
        )]
        change: &'static str,
        is_saved: bool,
    },
    /// A case of the lab, or a figure, wants a script opened in "Check my SQL".
    SqlOpen(SqlDraft),
    SqlEdit(String),
    /// "Check my SQL" wants a link to its script copied.
    SqlLink,
    SqlBack,
    /// With the name of the file.
    SqlDownload(&'static str),
    /// Asks to copy this command.
    SqlCopy(String),
}

/// A checked answer. docs/frames.md describes the fields.
#[derive(Clone, Default, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(optional_fields))]
pub struct AnswerDetail {
    pub lesson: String,
    pub question: String,
    pub kind: &'static str,
    pub correct: bool,
    #[cfg_attr(feature = "typescript", ts(type = "'guess' | ''"))]
    pub confidence: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub option: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub options: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub belief: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

/// What a link to the lab keeps.
#[derive(Clone, Default, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(optional_fields))]
pub struct SharedState {
    pub name: String,
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pinned: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<Ms>,
    /// What "Try every order" assumes, as the options of `explore`.
    #[serde(with = "preserve", skip_serializing_if = "JsValue::is_undefined")]
    #[cfg_attr(feature = "typescript", ts(type = "unknown"))]
    pub assumptions: JsValue,
    /// The order of the text's events that the picture shows, as a timeline.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub example: Option<String>,
}

/// Asks for a link, a snippet or a file.
#[derive(Clone, Default, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(optional_fields))]
pub struct ExportRequest {
    #[serde(flatten)]
    pub state: SharedState,
    /// The text for a figure, unless the lab's has a mistake.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub figure: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace: Option<String>,
    pub format: String,
}

/// A figure, at the moment when its editor is opened or closed.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(optional_fields))]
#[serde(rename_all = "camelCase", default)]
pub struct FigureState {
    /// The text of its timeline.
    pub text: String,
    /// Whether the reader has edited that text, and not only used the figure's controls.
    pub is_retold: bool,
    /// The slider's number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional, type = "[kind: string, line: number]"))]
    pub slider: Option<HandleId>,
    /// What the last editor had when it was closed, if a figure can't show that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub typed: Option<String>,
}

impl PageEvent {
    /// The answer to a level or a challenge, which has no options.
    pub fn level_answer(lesson: &str, id: &str, kind: &'static str, correct: bool) -> Self {
        let lesson = lesson.to_owned();
        let question = question_id(id);
        Self::Answer(AnswerDetail { lesson, question, kind, correct, ..AnswerDetail::default() })
    }

    /// The event bubbles up from this element.
    pub fn send_from(&self, root: &NodeRef) {
        if let Some(root) = root.cast::<Element>() {
            self.dispatch(&root, true);
        }
    }

    /// For what doesn't depend on the island's place.
    pub fn send_to_window(&self) {
        if let Some(window) = web_sys::window() {
            self.dispatch(&window, false);
        }
    }

    /// A button's listener that sends the event.
    pub fn on_click(self, root: &NodeRef) -> Callback<MouseEvent> {
        let root = root.clone();
        Callback::from(move |_| self.send_from(&root))
    }

    fn dispatch(&self, target: &EventTarget, bubbles: bool) {
        let tagged = to_object(self);
        let field = |name: &str| Reflect::get(&tagged, &name.into()).unwrap_or_default();
        let name = format!("fencelab-{}", field("name").as_string().unwrap_or_default());

        let init = CustomEventInit::new();
        init.set_bubbles(bubbles);
        init.set_detail(&field("detail"));
        if let Ok(event) = CustomEvent::new_with_event_init_dict(&name, &init) {
            // This fails only for an event that is already being dispatched, and this one is new.
            let _ = target.dispatch_event(&event);
        }
    }
}
