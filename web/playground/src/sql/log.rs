//! Draws statements in the order in which they ran, each on its connection's side. A lesson's figure of connections and
//! the replay of a counterexample share this.

use super::highlight::pieces;
use crate::ui::{list::each, listing::marker};
use fencelab::{say, wording::Lang};
use fencelab_lesson::sql::connections::LogEntry;
use yew::prelude::*;

/// A long statement gets a new line before each of these words.
const CLAUSES: [&str; 5] = ["SET", "WHERE", "VALUES", "RETURNING", "ORDER"];
/// About how many characters fit into a card on a phone.
const LINE_CHARS: usize = 34;

/// One entry of the log.
pub struct Card<'a> {
    /// The place and the name of its worker. Time passes without one.
    pub worker: Option<(usize, &'a str)>,
    pub entry: &'a LogEntry,
    /// For the style sheet: `ran`, `next`, or the kind of a replay's event.
    pub kind: &'a str,
    pub is_current: bool,
    /// What stands beside its result: the number of a step or a line, or a button.
    pub corner: Html,
}

pub fn view(worker_count: usize, cards: impl Iterator<Item = Html>) -> Html {
    html! { <ol class="fl-sql-order" data-workers={worker_count.to_string()}>{ each(cards) }</ol> }
}

impl Card<'_> {
    pub fn view(self, key: String, lang: Lang) -> Html {
        let LogEntry { code, is_in_application, result } = self.entry;
        let name = self.worker.map(|(place, name)| marker(name, u32::try_from(place).unwrap_or(0)));
        let lines = if *is_in_application {
            vec![say!(lang, zh: "在代码里：if {code}", en: "in the app: if {code}")]
        } else {
            clauses(code)
        };
        let lines = lines.into_iter().map(|line| html! { <span>{ line }</span> });
        let side = self.worker.map(|(place, _)| place.to_string());
        html! {
            <li {key} data-colour={side} data-kind={self.kind.to_owned()} aria-current={self.is_current.then_some("step")}>
                <span>{ name }</span>
                <code translate="no" hidden={code.is_empty()}>{ each(lines) }</code>
                <span class="fl-sql-answer">{ result }</span>
                <small>{ self.corner }</small>
            </li>
        }
    }
}

/// Breaks a statement between its clauses, and a long clause between its conditions or assignments.
fn clauses(statement: &str) -> Vec<String> {
    let mut lines = Vec::new();
    for clause in split_at(statement, &CLAUSES) {
        for (place, part) in split_at(clause, &["AND", "OR", ","]).into_iter().enumerate() {
            let indent = if place == 0 { "" } else { "  " };
            lines.push(format!("{indent}{} ", part.trim()));
        }
    }
    lines
}

/// Splits long code before these words, or after a comma among them, but never inside parentheses.
fn split_at<'a>(code: &'a str, separators: &[&str]) -> Vec<&'a str> {
    if code.trim_end().chars().count() <= LINE_CHARS {
        return vec![code];
    }
    let mut parts = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    for piece in pieces(code).into_iter().skip(1) {
        let text = &code[piece.bytes.clone()];
        depth += i32::from(text == "(") - i32::from(text == ")");
        if depth == 0 && separators.iter().any(|separator| separator.eq_ignore_ascii_case(text)) {
            let end = if text == "," { piece.bytes.end } else { piece.bytes.start };
            parts.push(&code[start..end]);
            start = end;
        }
    }
    parts.push(&code[start..]);
    parts
}

#[cfg(test)]
mod tests {
    use super::clauses;

    #[test]
    fn a_long_statement_breaks_between_clauses_and_never_in_a_string() {
        assert_eq!(clauses("SELECT a FROM t WHERE id = 7").len(), 1);
        assert_eq!(
            clauses("UPDATE t set a = 'x WHERE y' WHERE id = 7 AND (fence, operation) < (42, 1)"),
            [
                "UPDATE t ",
                "set a = 'x WHERE y' ",
                "WHERE id = 7 ",
                "  AND (fence, operation) < (42, 1) "
            ]
        );
    }
}
