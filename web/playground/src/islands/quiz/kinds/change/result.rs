//! Says what came of the reader's change.

use super::state::ExerciseState;
use crate::islands::quiz::kinds::words::{mistake_at, words};
use fencelab::{timeline::Severity, wording::Lang};
use fencelab_diagram::words::to_drag;
use fencelab_lesson::{grader::Objection, question::Grade};

/// Why the exercise isn't solved or, if nothing is done yet, what to do: a bold part, and the rest.
pub fn unsolved(state: &ExerciseState, grade: &Grade, lang: Lang) -> [String; 2] {
    let words = words(lang);
    let mut diagnostics = state.parsed.diagnostics.iter();
    if let Some(mistake) = diagnostics.find(|found| found.severity == Severity::Error) {
        return [mistake_at(mistake.line + 1, &mistake.message(lang), lang), mistake.help(lang)];
    }

    let version = state.version();
    let outcome = state.outcome(lang);
    if let Some((handle, _)) = state.handle().filter(|_| state.is_untouched()) {
        return [to_drag(handle, state.story.timeline(), lang), outcome];
    }
    if !state.is_changed() {
        let has_controls = !state.change.controls.is_empty();
        return [
            if has_controls { words.choose_change } else { words.edit_text }.to_owned(),
            outcome,
        ];
    }

    let feedback = version.map(|version| version.feedback.clone()).filter(|text| !text.is_empty());
    let objection = match &grade.objection {
        Some(Objection::NotKept(line)) => return [words.not_kept.to_owned(), line.clone()],
        None => None,
        Some(_) if !grade.is_met() => None,
        Some(Objection::NotOffered) => Some(words.not_offered.to_owned()),
        Some(Objection::OnlyTimes) => Some(words.only_times.to_owned()),
        Some(
            Objection::IgnoresLock(why) | Objection::AvoidsExpiry(why) | Objection::OtherStory(why),
        ) => Some(why.clone()),
        Some(Objection::Unproved(harm)) => {
            Some(feedback.clone().unwrap_or_else(|| format!("{}{harm}", words.unproved)))
        }
    };
    match objection {
        Some(why) => [words.this_run.to_owned(), why],
        None => [words.not_yet.to_owned(), feedback.unwrap_or(outcome)],
    }
}
