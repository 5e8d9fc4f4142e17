//! Grades a class's homework, for `fencelab grade` (docs/homework.md).
//!
//! The grader is a pipeline. Each stage may use only the stages above it:
//!
//! | stage | decides | hands on |
//! |---|---|---|
//! | `read` | which texts and tables are in the files | a `Download` for each path |
//! | `assign` | whose work it is, and which attempt counts | `Class` |
//! | `extract` | which text is the answer | `Answers` |
//! | `judge` | each student's result | `Grades` |
//! | `report` | what goes into the table, the gradebook and the summary | [`Report`] |

mod assign;
mod extract;
mod judge;
mod listing;
mod read;
mod report;
mod words;

pub use judge::{exercise::Exercise, grade::GradeKind, sql::SqlAssignment};
pub use report::{Report, save::check_output};

use assign::roster::Roster;
use extract::{Extractor, answer_flag::AnswerFlag};
use fencelab::wording::Lang;
use fencelab_files as files;
use read::guesses::Guesses;
use report::{grade_table, gradebook::Gradebook, summary};
use std::path::{Path, PathBuf};

/// What to grade, and where the grades go.
pub struct Options<'o> {
    /// The exercise's file, which may lie among the submissions.
    pub exercise: &'o Path,
    /// Zips, folders, lists, files and links.
    pub submissions: &'o [PathBuf],
    /// The file for the table of grades, which has passed [`check_output`].
    pub output: Option<&'o Path>,
    /// The class list.
    pub roster: Option<&'o Path>,
    /// The names of the files or columns that have the answers.
    pub answer_names: &'o [String],
    /// The platform's sheet, of which a copy gets the points.
    pub gradebook: Option<&'o Path>,
    /// The assignment's title in that sheet.
    pub gradebook_column: Option<&'o str>,
}

/// Grades all submissions, and writes the files that the options name.
///
/// # Errors
/// Names the file that can't be read or written, and says why.
pub fn grade(exercise: &Exercise, options: &Options, lang: Lang) -> Result<Report, String> {
    let mut guesses = Guesses::default();
    // A wrong guess may be why a heading or a name wasn't found.
    run_stages(exercise, options, &mut guesses, lang).map_err(|why| why + &guesses.sentence(lang))
}

fn run_stages(
    exercise: &Exercise,
    options: &Options,
    guesses: &mut Guesses,
    lang: Lang,
) -> Result<Report, String> {
    let gradebook = options
        .gradebook
        .map(|path| Gradebook::read(path, options.gradebook_column, guesses, lang));
    let gradebook = gradebook.transpose()?;
    let roster = options.roster.map(|path| Roster::read(path, guesses, lang)).transpose()?;
    let extractor = Extractor {
        starter: exercise.starter(),
        flag: AnswerFlag::new(options.answer_names),
        lang,
    };

    let mut own_files = vec![options.exercise];
    own_files.extend(options.output);
    own_files.extend(options.roster);
    own_files.extend(gradebook.iter().flat_map(Gradebook::files));

    let downloads =
        read::downloads(options.submissions, &|file| is_instructors(file, &own_files), lang)?;
    for download in &downloads {
        download.add_guesses(guesses, lang);
    }
    let class = assign::class(downloads, roster, &extractor, lang)?;

    // A file that wasn't read may be why `--answer` or the gradebook matches nothing.
    let with_cause = |why: String| why + &summary::unread_files(&class, lang);
    let answers = extractor.answers(&class).map_err(with_cause)?;
    // The wrong sheet is refused before the slowest stage.
    let gradebook = gradebook.map(|sheet| sheet.for_class(&class, options.output, lang));
    let gradebook = gradebook.transpose().map_err(with_cause)?;

    let grades = judge::grades(&answers, exercise, lang);
    report::write(&grades, options.output, gradebook, guesses, lang)
}

/// Whether a file among the submissions is one of the instructor's own, or a table of grades.
fn is_instructors(file: &Path, own_files: &[&Path]) -> bool {
    own_files.iter().any(|own| files::is_the_same(own, file))
        || files::extension(file) == "csv" && grade_table::read(file).is_some()
}
