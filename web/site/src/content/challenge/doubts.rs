//! Lets readers win a challenge whose own fix isn't proved. The doubt is then mostly about the
//! author's tables, such as a `date` column, and no answer could avoid it.

use super::check;
use fencelab::explore::Answer;
use fencelab_sql::{DoubtKind, Exercise, Report, Script};

/// Has the exercise accept the doubts of its fixes, and returns their subjects. `reports` are about
/// its script and then about each fix, and are brought up to date.
pub fn accept(exercise: &mut Exercise, fixes: &[Script], reports: &mut Vec<Report>) -> Vec<String> {
    let mut subjects = Vec::new();
    for (fix, report) in fixes.iter().zip(&reports[1..]) {
        subjects.extend(subjects_of(fix, report, exercise).unwrap_or_default());
    }
    subjects.sort();
    subjects.dedup();
    if subjects.is_empty() {
        return subjects;
    }
    let mut lenient = exercise.clone();
    lenient.accept_doubts(&subjects);
    let scripts = [None].into_iter().chain(fixes.iter().map(Some));
    let checked = scripts.map(|script| check(&lenient, script, reports[0].settings).ok());
    // Readers mustn't win with the script that they start from.
    let Some(checked) =
        checked.collect::<Option<Vec<Report>>>().filter(|all| all[0].answer != Answer::Safe)
    else {
        return Vec::new();
    };
    *exercise = lenient;
    *reports = checked;
    subjects
}

/// All that keeps a fix from being proved. A report names only the first doubt, so each is accepted
/// in turn. `None` if the fix wouldn't win even then.
fn subjects_of(fix: &Script, strict_report: &Report, exercise: &Exercise) -> Option<Vec<String>> {
    let mut subjects = Vec::new();
    let mut report = strict_report.clone();
    while let Some(doubt) = report.doubt.filter(|doubt| doubt.kind != DoubtKind::NobodySucceeds) {
        subjects.push(doubt.kind.subject());
        let mut lenient = exercise.clone();
        lenient.accept_doubts(&subjects);
        report = check(&lenient, Some(fix), report.settings).ok()?;
    }
    (report.answer == Answer::Safe).then_some(subjects)
}
