//! Writes the lab's slider into a shared text as `drag`, wherever the other side would choose another.

use fencelab::timeline::{Drag, Edit, Parsed, PieceKind, ast::Span};
use fencelab_diagram::{
    controls::{first_selection, pick_slider},
    story::{HandleId, Story, is_one_run},
};

/// The text for a link, which opens in the lab.
pub fn for_lab(story: &Story, slider: HandleId) -> String {
    let is_default = first_selection(story).handle() == Some(slider);
    let text = if is_default { None } else { marked(story, slider) };
    text.unwrap_or_else(|| story.parsed.text().to_owned())
}

/// The text for an iframe, an element or a file.
pub fn for_figures(text: &str, slider: Option<HandleId>) -> String {
    let story = Story::with_names(text, &[]);
    let slider = slider.filter(|slider| pick_slider(&story).handle() != Some(*slider));
    slider.and_then(|slider| marked(&story, slider)).unwrap_or_else(|| text.to_owned())
}

/// The text with `drag` behind this number, and nowhere else. `None` if the text wants no slider.
fn marked(story: &Story, slider: HandleId) -> Option<String> {
    let parsed = &story.parsed;
    if parsed.figure().drag == Some(Drag::Nothing) || is_one_run(parsed.text()) {
        return None;
    }
    let handle = story.handle(slider).filter(|_| story.marked_handle() != Some(slider))?;
    let number = match handle.around {
        Some([before, after]) => format!("{before}{} drag{after}", handle.value),
        None => format!("{} drag", handle.span.of(parsed.text())),
    };

    let mut edits = vec![Edit { span: handle.span, text: number }];
    edits.extend(old_mark(parsed).map(|span| Edit { span, text: String::new() }));
    edits.sort_by_key(|edit| edit.span.start);
    let text = edits.iter().rev().fold(parsed.text().to_owned(), |text, edit| edit.apply(&text));

    let result = Story::with_names(&text, &[]);
    (result.parsed.is_readable() && result.marked_handle() == Some(slider)).then_some(text)
}

/// The word `drag` behind a time, with the space before it.
fn old_mark(parsed: &Parsed) -> Option<Span> {
    let Drag::Time(time) = parsed.figure().drag? else { return None };
    let mut later = parsed.pieces.iter().filter(|piece| piece.span.start >= time.end);
    let word = later.find(|piece| piece.kind == PieceKind::Word)?;
    Some(Span { start: time.end, end: word.span.end })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::islands::lab::model::Model;
    use fencelab_diagram::controls::{Setup, planned};

    const STORY: &str = "lock L lease 45s\nstore S\n0s A acquire\n+1s A work 50s note \"slow\"\n45.1s B acquire\n\
                         B write \"b\" -> accepted\n51s A write \"a\" delay 1s\n";

    #[test]
    fn every_form_has_the_selected_slider_and_the_same_run() {
        for text in
            [STORY.to_owned(), STORY.replace("50s", "50s drag"), format!("{STORY}always S >= 0\n")]
        {
            let story = Story::with_names(&text, &[]);
            assert_eq!(story.handles.len(), 9);
            for slider in story.handles.iter().map(HandleId::of) {
                let link = for_lab(&story, slider);
                assert_eq!(Model::new("", &link).slider.handle(), Some(slider), "{link}");

                let shared = for_figures(&text, Some(slider));
                assert_eq!(Story::with_names(&shared, &[]).run.outcome, story.run.outcome);
                assert_eq!(planned(&shared, Setup::default()).handle, Some(slider), "{shared}");
            }
        }
    }

    #[test]
    fn a_text_that_wants_no_slider_gets_none() {
        let text = format!("drag nothing\n{STORY}");
        assert_eq!(for_figures(&text, Model::new("", &text).slider.handle()), text);
    }
}
