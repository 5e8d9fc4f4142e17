//! Stage 2: whose work is it, and which attempt counts.

mod bundle;
mod cells;
pub mod detector;
pub mod file_names;
pub mod gradebook_rows;
pub mod item;
pub mod matching;
mod no_roster;
mod platform;
mod responses;
pub mod roster;
pub mod student;
pub mod submission;

use crate::read::{Download, grading_sheet::GradingSheet};
use detector::AnswerDetector;
use fencelab::wording::Lang;
use gradebook_rows::GradebookRows;
use roster::{Roster, SetAside};
use student::Student;
use submission::Submission;

/// Who gets a row, and with which work.
pub struct Class {
    /// In the order of the table's rows.
    pub submissions: Vec<Submission>,
    pub roster: Option<Roster>,
    /// What isn't graded.
    pub set_aside: SetAside,
    /// Whether a list or a zip has names that aren't Unicode.
    pub has_guessed_names: bool,
}

impl Class {
    pub fn students(&self) -> Vec<&Student> {
        self.submissions.iter().map(|submission| &submission.student).collect()
    }

    /// Where each submission's points belong in a platform's sheet.
    pub fn rows_in(&self, sheet: &GradingSheet) -> Vec<GradebookRows> {
        match &self.roster {
            Some(roster) => gradebook_rows::by_roster(sheet, roster, self.submissions.len()),
            None => gradebook_rows::by_ids(sheet, &self.students()),
        }
    }
}

/// # Errors
/// For a class's download that can't be read, or has no submissions.
pub fn class(
    downloads: Vec<Download>,
    roster: Option<Roster>,
    detector: &dyn AnswerDetector,
    lang: Lang,
) -> Result<Class, String> {
    let has_guessed_names = downloads.iter().any(Download::has_guessed_names);
    let (submissions, set_aside) = match &roster {
        Some(roster) => roster.assign(downloads, detector, lang)?,
        None => {
            let submissions = no_roster::assign(downloads, detector, lang)?;
            let unread = submissions
                .iter()
                .flat_map(|student| &student.items)
                .filter_map(bundle::refused_workbook)
                .collect();
            (submissions, SetAside { unread, ..SetAside::default() })
        }
    };
    Ok(Class { submissions, roster, set_aside, has_guessed_names })
}
