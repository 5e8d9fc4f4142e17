//! Says what came of the reader's change.

use super::state::ExerciseState;
use crate::islands::quiz::kinds::words::{mistake_at, words};
use fencelab::wording::Lang;
use fencelab_diagram::words::{to_drag, words as diagram_words};
use fencelab_lesson::judge::{Grade, Reason};

/// Why the exercise isn't solved or, if nothing is done yet, what to do: a bold part, and the rest.
pub fn unsolved(state: &ExerciseState, grade: &Grade, lang: Lang) -> [String; 2] {
    let words = words(lang);
    if let Some(Reason::Unreadable(mistake)) = grade.reason() {
        return [mistake_at(mistake.line + 1, &mistake.message(lang), lang), mistake.help(lang)];
    }

    let outcome = state.outcome(lang);
    if let Some((handle, _)) = state.handle().filter(|_| state.is_untouched()) {
        return [to_drag(handle, state.story.timeline(), lang), outcome];
    }
    if !state.is_changed() && state.change.has_machines {
        return [words.not_yet.to_owned(), diagram_words(lang).be_the_workers.to_owned()];
    }
    if !state.is_changed() {
        let has_controls = !state.change.controls.is_empty();
        return [
            if has_controls { words.choose_change } else { words.edit_text }.to_owned(),
            outcome,
        ];
    }

    let feedback =
        state.version().map(|version| version.feedback.clone()).filter(|text| !text.is_empty());
    let (verdict, why) = match grade.reason() {
        None => (words.undecided, grade.message(lang)),
        // The goals above the picture say which one is missed.
        Some(Reason::Unmet(_)) => (words.not_yet, outcome),
        Some(Reason::AnotherOrder(..)) => (words.not_enough, grade.message(lang)),
        Some(_) => (words.does_not_count, grade.message(lang)),
    };
    [verdict.to_owned(), feedback.unwrap_or(why)]
}
