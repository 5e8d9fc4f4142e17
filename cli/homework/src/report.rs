//! Stage 5: the table of grades, the instructor's corrections, the gradebook and the summary.

mod answer_advice;
mod corrections;
pub mod grade_table;
pub mod gradebook;
mod places;
pub mod save;
mod spelling;
mod stamp;
pub mod summary;
mod ungraded_files;
mod unstamped;

use crate::{
    judge::{Grades, grade::GradeKind},
    read::guesses::Guesses,
};
use fencelab::wording::Lang;
use grade_table::GradeRow;
use gradebook::Gradebook;
use save::OldTable;
use std::path::Path;

/// What came of grading a class.
pub struct Report {
    /// The table of grades, with the instructor's corrections.
    pub csv: String,
    /// What the instructor has to know and do.
    pub summary: String,
    /// Our own grade for each row.
    pub kinds: Vec<GradeKind>,
}

/// # Errors
/// Names the file that can't be written.
pub fn write(
    Grades { answers, choices }: &Grades,
    output: Option<&Path>,
    gradebook: Option<Gradebook>,
    guesses: &mut Guesses,
    lang: Lang,
) -> Result<Report, String> {
    let class = answers.class;
    let graded = class.submissions.iter().zip(choices);
    let mut rows: Vec<GradeRow> =
        graded.map(|(submission, choice)| GradeRow::new(submission, choice)).collect();
    let old_table = match output {
        Some(path) => save::with_corrections(path, &mut rows, class, guesses, lang)?,
        None => OldTable::default(),
    };

    let students = class.students();
    let kinds: Vec<GradeKind> = choices.iter().map(|choice| choice.grade.kind()).collect();
    let mut summary = summary::counts(&students, &kinds, &rows, lang);
    summary += &guesses.sentence(lang);
    summary +=
        &answer_advice::sentences(&class.submissions, choices, &answers.extractor.flag, lang);
    summary += &ungraded_files::sentence(&class.submissions, choices, answers.extractor);
    summary += &summary::quoted_exercise(answers, &rows, lang);
    summary += &summary::unread_files(class, lang);
    summary += &summary::rounded_ids(class, lang);
    summary += &summary::set_aside(&class.set_aside, lang);
    summary += &summary::different_scores(class, choices, lang);
    summary += &summary::other_names(&class.set_aside.other_names, lang);
    if class.roster.is_none() {
        summary += &summary::unclear_owners(&students, &rows, lang);
    }
    summary += &old_table.said;

    if let Some(gradebook) = gradebook {
        summary += &gradebook.fill(&rows, &old_table.corrections, lang)?;
    }
    Ok(Report { csv: grade_table::csv(&rows), summary, kinds })
}
