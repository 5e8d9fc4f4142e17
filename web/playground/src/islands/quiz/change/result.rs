//! Says what came of the reader's change.

use super::state::Exercise;
use crate::islands::quiz::{
    question_props::QuestionProps,
    words::{self, Word},
};
use fencelab::timeline::Severity;
use fencelab_diagram::words::to_drag;
use fencelab_lesson::{Grade, Objection};

/// Why the exercise isn't solved or, if nothing is done yet, what to do: a bold part, and the rest.
pub fn unsolved(props: &QuestionProps, exercise: &Exercise, grade: &Grade) -> [String; 2] {
    let (lang, say) = (props.data.lang, |word| props.say(word).to_owned());
    let mut diagnostics = exercise.parsed.diagnostics.iter();
    if let Some(mistake) = diagnostics.find(|it| it.severity == Severity::Error) {
        let (line, what, help) = (mistake.line + 1, mistake.message(lang), mistake.help(lang));
        return [words::mistake_at(line, &what, lang), help];
    }
    let (version, outcome) = (exercise.version(), exercise.outcome(lang));
    let is_untouched = version.is_some_and(|it| it.timeline == exercise.text());
    if let Some((handle, _)) = exercise.handle().filter(|_| is_untouched) {
        return [to_drag(handle, exercise.story.timeline(), lang), outcome];
    }
    if !exercise.is_changed() {
        return [
            say(if exercise.item.controls.is_empty() {
                Word::EditText
            } else {
                Word::ChooseChange
            }),
            outcome,
        ];
    }
    let feedback = version.map(|it| it.feedback.clone()).filter(|it| !it.is_empty());
    match (&grade.objection, grade.is_met()) {
        (Some(Objection::NotKept(line)), _) => [say(Word::NotKept), line.clone()],
        (Some(Objection::NotOffered), true) => [say(Word::ThisRun), say(Word::NotOffered)],
        (Some(Objection::OnlyTimes), true) => [say(Word::ThisRun), say(Word::OnlyTimes)],
        (Some(Objection::Unproved(what)), true) => {
            [say(Word::ThisRun), feedback.unwrap_or_else(|| say(Word::Unproved) + what)]
        }
        (Some(Objection::IgnoresLock(why)), true) => [say(Word::ThisRun), why.clone()],
        (None, _) | (_, false) => [say(Word::NotYet), feedback.unwrap_or(outcome)],
    }
}
