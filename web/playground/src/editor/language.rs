//! What an editor asks about its text. Columns count UTF-16 units, as JavaScript does, and lines count from 0.

use serde::Serialize;
use std::ops::Range;

/// A text, and all that's known about it.
pub trait Language {
    fn text(&self) -> &str;

    /// How each of these lines looks. Only the lines in view are asked for.
    fn lines(&self, numbers: Range<u32>) -> Vec<Line>;

    /// What could stand at this byte. `text` may be newer than the language's own.
    fn complete(&self, text: &str, caret: usize) -> Option<Completions>;

    fn problems(&self) -> Vec<Problem> {
        Vec::new()
    }

    /// Whether the lines below this one are indented. The line may be newer than the language's text.
    fn opens_block(&self, _line: &str) -> bool {
        false
    }

    /// The line that the editor should keep in view.
    fn lit_line(&self) -> Option<u32> {
        None
    }
}

#[derive(Default, PartialEq, Debug, Serialize)]
pub struct Line {
    /// From which column to which a piece has a class of web/loader/editor/theme.ts.
    pub pieces: Vec<(u32, u32, &'static str)>,
    /// The class of the whole line.
    pub class: Option<&'static str>,
    /// What's said at its end, with a class for that.
    pub result: Option<(String, &'static str)>,
}

/// A line and a column.
pub type Spot = (u32, u32);

#[derive(PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Problem {
    pub from: Spot,
    pub to: Spot,
    pub is_error: bool,
    pub message: String,
    pub fix: Option<Fix>,
}

#[derive(PartialEq, Debug, Serialize)]
pub struct Fix {
    pub label: String,
    pub from: Spot,
    pub to: Spot,
    pub text: String,
}

/// Words that can replace a part of the text. `from` and `to` count from the start of the text.
#[derive(PartialEq, Debug, Serialize)]
pub struct Completions {
    pub from: u32,
    pub to: u32,
    pub options: Vec<Completion>,
}

#[derive(PartialEq, Debug, Serialize)]
pub struct Completion {
    pub label: String,
    /// What the word does.
    pub detail: &'static str,
    /// What is typed for it.
    pub apply: String,
}
