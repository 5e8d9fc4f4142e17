//! Carries an instructor's corrections of `result` and `score` over to the new table. A correction
//! belongs to the work that it was made for, whatever we say about that work today.

use super::{grade_table::GradeRow, places, spelling, stamp::Stamp, unstamped};
use crate::{
    assign::{
        Class,
        item::{self, Item, Origin},
        matching::{StudentIndex, Students},
        submission::Submission,
    },
    judge::grade::GradeKind,
    read::table::parse_number,
};
use std::collections::{BTreeMap, BTreeSet};

/// Whose corrections were kept, and whose weren't. Each is a `who`.
#[derive(Default)]
pub struct Corrections {
    pub kept: Vec<String>,
    /// Those of `kept` that have a score, although we've found no work. It may be last week's.
    pub without_work: Vec<String>,
    /// Those of `kept` that may be about earlier work: the old table has no stamp, and our own
    /// grade has changed.
    pub unsure: Vec<String>,
    /// Those of `kept` for which we now count other work of the same download, or give another grade.
    pub regraded: Vec<String>,
    /// Those of `kept` whose row now has another id or name, each as its old and its new `who`.
    pub renamed: Vec<(String, String)>,
    /// Their work has changed, or is gone.
    pub lost: Vec<String>,
    /// The instructor had emptied their score, which brings ours back.
    pub emptied: Vec<String>,
    /// Corrected rows that have no new row, perhaps because a file wasn't read. They stay in the saved table.
    pub waiting: Vec<GradeRow>,
}

impl Corrections {
    fn keep(&mut self, row: &GradeRow, items: &[Item]) {
        self.kept.push(row.who.clone());
        if !row.score.is_empty() && !item::has_work(items) {
            self.without_work.push(row.who.clone());
        }
    }
}

/// Says whether an old row and a new one are about the same work.
type IsSameWork = fn(old: &GradeRow, new: &GradeRow) -> bool;

/// The surest first. `who` changes with the name of the download, and with `--roster`.
const WITH_STAMP: &[IsSameWork] = &[
    |old, new| old.who == new.who && old.id == new.id,
    |old, new| old.who == new.who,
    |old, new| !old.id.is_empty() && old.id == new.id,
    |old, new| !old.name.is_empty() && old.name == new.name,
];

const WITHOUT_STAMP: &[IsSameWork] = &[
    |old, new| old.who == new.who && old.why == new.why,
    |old, new| old.who == new.who,
    |old, new| file_name(old) == file_name(new) && old.id == new.id,
];

/// Writes the old rows' corrections into the new ones.
pub fn carry_over(saved_rows: &[GradeRow], rows: &mut [GradeRow], class: &Class) -> Corrections {
    let respelt_rows = spelling::as_today(saved_rows, rows);
    let mut old_rows = with_todays_checksums(&respelt_rows, &class.submissions);
    give_todays_names(&mut old_rows, rows, class.roster.is_some());
    let old_rows = &old_rows;
    let old_index = RowIndex::new(old_rows);
    let new_index = RowIndex::new(rows);
    let old_download = OldDownload {
        had_no_work: old_rows.iter().all(has_no_work),
        had_garbled_names: class.has_guessed_names
            && spelling::were_garbled(&names_with_work(old_rows), &names_with_work(rows)),
        last_graded_row: places::last_graded_row(old_rows, &class.submissions),
    };

    let mut corrections = Corrections::default();
    let mut corrected = BTreeSet::new();
    for ((old, respelt), saved) in old_rows.iter().zip(&respelt_rows).zip(saved_rows) {
        let stamp = Stamp::parse(&old.stamp);
        let given = stamp.map_or_else(|| unstamped::grade(old), |stamp| stamp.kind);
        let Some(correction) = Correction::of(old, given) else {
            if stamp.is_some() && old.score.is_empty() && !given.score().is_empty() {
                corrections.emptied.push(old.who.clone());
            }
            continue;
        };

        // The student comes first: the work in their old row may have been a classmate's.
        let student = place_of_student(old, rows, &new_index);
        let same_who = new_index.related_to(old).into_iter().find(|place| {
            class.roster.is_none() && rows[*place].who == old.who && rows[*place].id != old.id
        });
        let reassigned = student.into_iter().chain(same_who).find(|place| {
            let new = &rows[*place];
            new.checksum() != old.checksum()
                && (was_missed_by_name(saved, respelt, new, &old_download)
                    || is_reassigned(respelt, new, &class.submissions[*place], &old_download))
        });
        let place =
            reassigned.or_else(|| place_of(old, (old_rows, &old_index), (rows, &new_index)));
        let Some(place) = place else {
            // Work isn't gone if its file wasn't read, or its name matches nobody now. With its old stamp, the
            // next run finds it again.
            let may_be_there = stamp.is_some_and(|stamp| {
                !class.set_aside.unread.is_empty()
                    || class.set_aside.checksums.contains(&stamp.checksum)
            });
            match student {
                Some(place) if may_be_there && class.submissions[place].items.is_empty() => {
                    rows[place].result.clone_from(&old.result);
                    rows[place].stamp.clone_from(&old.stamp);
                    correction.score.clone_into(&mut rows[place].score);
                    corrections.keep(&rows[place], &[]);
                }
                None if may_be_there && class.roster.is_none() => {
                    corrections.waiting.push(old.clone());
                    corrections.keep(old, &[]);
                }
                _ => corrections.lost.push(old.who.clone()),
            }
            continue;
        };

        let row = &mut rows[place];
        // Two corrected rows have become one. The second stays in the table, for the instructor to choose.
        if !corrected.insert(place)
            && class.roster.is_none()
            && reassigned.is_some()
            && row.score != correction.score
        {
            corrections.waiting.push(old.clone());
            corrections.kept.push(old.who.clone());
            corrections.regraded.push(old.who.clone());
            continue;
        }

        let has_other_score = row.score != given.score() && row.score != correction.score;
        if stamp.is_none() && has_other_score && !row.score.is_empty() {
            corrections.unsure.push(row.who.clone());
        }
        if reassigned.is_some() || stamp.is_some() && has_other_score {
            corrections.regraded.push(row.who.clone());
        }
        if places::changed_names(respelt, old) > 0 {
            corrections.renamed.push((saved.who.clone(), row.who.clone()));
        }

        if let Some(result) = correction.result {
            result.clone_into(&mut row.result);
        }
        correction.score.clone_into(&mut row.score);
        corrections.keep(row, &class.submissions[place].items);
    }
    corrections
}

/// The rows with the stamps that we'd write today for the same work.
fn with_todays_checksums(rows: &[GradeRow], class: &[Submission]) -> Vec<GradeRow> {
    let mut todays = BTreeMap::new();
    for student in class {
        todays.insert(item::checksum_with_copies(&student.items), item::checksum(&student.items));
    }

    let mut rows = rows.to_vec();
    for row in &mut rows {
        if let Some(stamp) = Stamp::parse(&row.stamp)
            && let Some(&checksum) = todays.get(&stamp.checksum)
        {
            row.stamp = Stamp { checksum, ..stamp }.to_string();
        }
    }
    rows
}

/// Renames the old rows whose work is still there, but under a name that the old table doesn't have.
fn give_todays_names(old_rows: &mut [GradeRow], rows: &[GradeRow], has_roster: bool) {
    let old_index = RowIndex::new(old_rows);
    let new_index = RowIndex::new(rows);
    let mut old_left = BTreeSet::new();
    let mut new_left: BTreeSet<usize> = (0..rows.len()).collect();
    for (position, old) in old_rows.iter().enumerate() {
        let by_name = place_of(old, (old_rows, &old_index), (rows, &new_index))
            .or_else(|| place_of_student(old, rows, &new_index));
        if let Some(new) = by_name {
            new_left.remove(&new);
        } else if !(has_roster && has_no_work(old)) {
            // In a roster, another name without work is another student.
            old_left.insert(position);
        }
    }

    let mut pairs = places::pair_renamed(old_rows, &old_left, rows, &new_left);
    pairs.extend(places::pair_garbled(old_rows, &old_left, rows, &new_left));
    for (old, new) in pairs {
        old_rows[old].who.clone_from(&rows[new].who);
        old_rows[old].id.clone_from(&rows[new].id);
        old_rows[old].name.clone_from(&rows[new].name);
    }
}

/// A table's rows by file name, id and name. Rows about the same work share at least one of those.
struct RowIndex(StudentIndex);

impl RowIndex {
    fn new(rows: &[GradeRow]) -> Self {
        let mut index = StudentIndex::default();
        for (place, row) in rows.iter().enumerate() {
            for key in Self::keys(row) {
                index.add(key, place);
            }
        }
        Self(index)
    }

    fn related_to(&self, row: &GradeRow) -> Students {
        Self::keys(row).flat_map(|key| self.0.all(key)).collect()
    }

    fn keys(row: &GradeRow) -> impl Iterator<Item = &str> {
        let known = [&*row.id, &*row.name].into_iter().filter(|key| !key.is_empty());
        known.chain([file_name(row)])
    }
}

struct Correction<'r> {
    /// `None` if only the score was changed.
    result: Option<&'r str>,
    score: &'r str,
}

impl<'r> Correction<'r> {
    /// `None` if the row still has the grade that we've `given`. An emptied score undoes a correction.
    fn of(row: &'r GradeRow, given: GradeKind) -> Option<Self> {
        let is_same_number = parse_number(&row.score).is_some()
            && parse_number(&row.score) == parse_number(given.score());
        let has_own_score = !row.score.is_empty() && !is_same_number;
        let result = row.result.to_lowercase();
        if result == given.result() {
            return has_own_score.then_some(Self { result: None, score: &row.score });
        }
        let score = match &*result {
            "pass" if !has_own_score => "1",
            "fail" if !has_own_score => "0",
            _ => &row.score,
        };
        Some(Self { result: Some(&row.result), score })
    }
}

/// The new row that is about the same work, unless it could be another one as well.
fn place_of(
    old: &GradeRow,
    (old_rows, old_index): (&[GradeRow], &RowIndex),
    (rows, new_index): (&[GradeRow], &RowIndex),
) -> Option<usize> {
    let wanted = old.checksum();
    let tests = if wanted.is_some() { WITH_STAMP } else { WITHOUT_STAMP };
    let has_same_work = |row: &GradeRow| wanted.is_none() || row.checksum() == wanted;
    for is_same in tests {
        let places: Vec<usize> = new_index
            .related_to(old)
            .into_iter()
            .filter(|place| has_same_work(&rows[*place]) && is_same(old, &rows[*place]))
            .collect();
        let Some(first) = places.first().map(|place| &rows[*place]) else { continue };
        let related = old_index.related_to(first).into_iter().map(|place| &old_rows[place]);
        let twins: Vec<&GradeRow> =
            related.filter(|other| has_same_work(other) && is_same(other, first)).collect();
        // Namesakes with the same work and no id differ only in their order.
        let are_alike = wanted.is_some() && places.iter().all(|place| rows[*place].id == old.id);
        // Without a roster, a second download gives the student a second row.
        let is_repeated = are_alike && !old.id.is_empty() && twins.len() < places.len();
        if is_repeated || twins.len() == places.len() && (places.len() == 1 || are_alike) {
            return twins.iter().position(|twin| std::ptr::eq(*twin, old)).map(|rank| places[rank]);
        }
    }
    None
}

/// The only new row with the old row's id, or else with its name. A spreadsheet may have reformatted the id.
fn place_of_student(old: &GradeRow, rows: &[GradeRow], index: &RowIndex) -> Option<usize> {
    let mut places = Vec::from_iter(index.related_to(old));
    if !old.id.is_empty() && places.iter().any(|place| rows[*place].id == old.id) {
        places.retain(|place| rows[*place].id == old.id);
    } else {
        places.retain(|place| !old.name.is_empty() && rows[*place].name == old.name);
    }
    if let [place] = places[..] { Some(place) } else { None }
}

/// What the old table shows of the download that it was made from.
struct OldDownload {
    had_no_work: bool,
    /// Today's download has names that earlier releases garbled, and the old table has no work under such a name.
    had_garbled_names: bool,
    last_graded_row: u32,
}

fn names_with_work(rows: &[GradeRow]) -> BTreeSet<&str> {
    rows.iter().filter(|row| !has_no_work(row)).map(|row| &*row.who).collect()
}

/// Whether no work was found for a student only because their name was garbled, in the roster or in the download.
fn was_missed_by_name(
    saved: &GradeRow,
    respelt: &GradeRow,
    new: &GradeRow,
    old_download: &OldDownload,
) -> bool {
    let was_garbled_in_roster = saved.name != respelt.name;
    let was_garbled_in_download = old_download.had_garbled_names && !new.who.is_ascii();
    // An id would have matched anyway, so such work is new.
    let has_id = !new.id.is_empty() && new.who.contains(&new.id);
    has_no_work(saved) && !has_id && (was_garbled_in_roster || was_garbled_in_download)
}

/// Whether a student has other work than in their old row only because we now read the same files better.
fn is_reassigned(
    old: &GradeRow,
    new: &GradeRow,
    submission: &Submission,
    old_download: &OldDownload,
) -> bool {
    let Some(old_checksum) = old.checksum() else { return false };

    // Release 334499e7 read no workbooks, and no names below a padded heading.
    let is_from_list =
        submission.items.iter().any(|item| matches!(item.origin, Origin::Cell { .. }));
    let was_overlooked =
        old_download.had_no_work && is_from_list || old.name.is_empty() && !new.name.is_empty();
    if has_no_work(old) && was_overlooked {
        return true;
    }

    // A row that an earlier release wouldn't have given this student leaves its checksum as it was. So such a
    // row is new work, unless it's above a graded one, or the old row gave it as the reason for having no score.
    let was_there = !places::has_work_below(submission, old_download.last_graded_row)
        || has_no_work(old) && submission.attempts().any(|attempt| old.why.contains(&attempt.who));
    submission.v1_checksums.contains(&old_checksum) && (submission.had_same_owner || was_there)
}

fn has_no_work(row: &GradeRow) -> bool {
    row.checksum() == Some(item::checksum([]))
}

/// With several arguments, `who` begins with its folder, zip or list.
fn file_name(row: &GradeRow) -> &str {
    let in_list = row.who.rsplit(": ").next().unwrap_or_default();
    in_list.rsplit(['/', '\\']).next().unwrap_or_default()
}
