//! The gutter: line numbers, with marks for diagnostics and expectations.

use super::{expectations::LINES_MAX, place::lines};
use crate::{draw::picture::Picture, ui::list::each};
use fencelab::{program::Document, timeline::Severity};
use yew::prelude::*;

/// The mark of a line, most urgent first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Mark {
    Error,
    Warning,
    Unmet,
    Checked,
}

/// The mark of each line.
fn marks(document: &Document, picture: &Picture) -> Vec<Option<Mark>> {
    let mut marks = vec![None; lines(&document.parsed) as usize];
    let mut mark = |line: u32, mark: Mark| {
        if let Some(there) = marks.get_mut(line as usize) {
            *there = Some(there.map_or(mark, |it: Mark| it.min(mark)));
        }
    };
    for it in &document.diagnostics {
        mark(it.line, if it.severity == Severity::Error { Mark::Error } else { Mark::Warning });
    }
    // Marks about the run are valid only for the text that was run.
    if document.is_readable() && !document.is_program {
        for it in picture.run.expectations.iter().take(LINES_MAX) {
            mark(it.line, if it.passed { Mark::Checked } else { Mark::Unmet });
        }
    }
    marks
}

/// The lines between two marks are one element, so that a long text costs no more than a short one.
pub fn view(document: &Document, picture: &Picture) -> Html {
    let mut parts = Vec::new();
    let (mut from, mut numbers) = (0, String::new());
    for (line, mark) in (0..).zip(marks(document, picture)) {
        let number = (line + 1).to_string();
        if let Some(mark) = mark {
            parts.push(html! { <span key={["from-", &from.to_string()].concat()}>{ std::mem::take(&mut numbers) }</span> });
            parts.push(marked(line, number, mark));
            from = line + 1;
        } else {
            numbers.push_str(&number);
            numbers.push('\n');
        }
    }
    parts.push(html! { <span key={["from-", &from.to_string()].concat()}>{ numbers }</span> });
    html! { <div class="fl-gutter" aria-hidden="true">{ each(parts.into_iter()) }</div> }
}

fn marked(line: u32, number: String, mark: Mark) -> Html {
    let (class, sign) = match mark {
        Mark::Checked => ("fl-met", "✓"),
        Mark::Unmet => ("fl-unmet", "✗"),
        Mark::Warning => ("fl-warning", "!"),
        Mark::Error => ("fl-error", "▸"),
    };
    html! {
        <span key={number.clone()} {class} data-line={line.to_string()}>
            <i>{ sign }</i>{ number }
        </span>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::model::Model;

    #[test]
    fn the_most_urgent_mark_of_a_line_is_shown() {
        let scene = "lock L\nstore S\n3s A acquire -> granted, token=9\n";
        let shown = |text: &str| {
            let model = Model::new(scene, text);
            let marks = marks(&model.document, &model.picture);
            (0..)
                .zip(marks)
                .filter_map(|(line, mark)| Some((line, mark?)))
                .collect::<Vec<(u32, _)>>()
        };
        assert_eq!(shown(scene), [(2, Mark::Unmet)]);
        assert_eq!(
            shown(&format!("{scene}2s A release -> granted\n")),
            [(2, Mark::Unmet), (3, Mark::Warning)]
        );
        assert_eq!(shown(&format!("{scene}A pasue\n")), [(3, Mark::Error)]);
    }
}
