//! Carries an instructor's corrections of `result` and `score` over to the new table. A correction
//! belongs to the work that it was made for, whatever we say about that work today.

use super::{grade_table::GradeRow, stamp::Stamp, unstamped};
use crate::{
    assign::{
        matching::{StudentIndex, Students},
        submission::Submission,
    },
    judge::grade::GradeKind,
    read::table::parse_number,
};

/// Whose corrections were kept, and whose weren't. Each is a `who`.
#[derive(Default)]
pub struct Corrections {
    pub kept: Vec<String>,
    /// Those of `kept` that may be about earlier work: the old table has no stamp, and our own
    /// grade has changed.
    pub unsure: Vec<String>,
    /// Their work has changed, or is gone.
    pub lost: Vec<String>,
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
pub fn carry_over(
    old_rows: &[GradeRow],
    rows: &mut [GradeRow],
    class: &[Submission],
) -> Corrections {
    let mut corrections = Corrections::default();
    let old_index = RowIndex::new(old_rows);
    let new_index = RowIndex::new(rows);
    for old in old_rows {
        let stamp = Stamp::parse(&old.stamp);
        let given = stamp.map_or_else(|| unstamped::grade(old), |stamp| stamp.kind);
        let Some(correction) = Correction::of(old, given) else { continue };
        let place = place_of(old, (old_rows, &old_index), (rows, &new_index)).or_else(|| {
            let mut related = new_index.related_to(old).into_iter();
            related.find(|place| is_for_all_attempts(old, &rows[*place], &class[*place]))
        });
        let Some(place) = place else {
            corrections.lost.push(old.who.clone());
            continue;
        };
        let row = &mut rows[place];
        let has_other_score = row.score != given.score() && row.score != correction.score;
        if stamp.is_none() && has_other_score && !row.score.is_empty() {
            corrections.unsure.push(row.who.clone());
        }
        if let Some(result) = correction.result {
            result.clone_into(&mut row.result);
        }
        correction.score.clone_into(&mut row.score);
        corrections.kept.push(row.who.clone());
    }
    corrections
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
    let wanted = checksum(old);
    let tests = if wanted.is_some() { WITH_STAMP } else { WITHOUT_STAMP };
    let has_same_work = |row: &GradeRow| wanted.is_none() || checksum(row) == wanted;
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
        if twins.len() == places.len() && (places.len() == 1 || are_alike) {
            return twins.iter().position(|twin| std::ptr::eq(*twin, old)).map(|rank| places[rank]);
        }
    }
    None
}

/// Whether the old row is about the same work, from a release that couldn't put its attempts in order.
fn is_for_all_attempts(old: &GradeRow, new: &GradeRow, submission: &Submission) -> bool {
    let has_same_work = checksum(old).is_some() && checksum(old) == submission.checksum_of_all;
    has_same_work && old.id == new.id && old.name == new.name
}

fn checksum(row: &GradeRow) -> Option<u32> {
    Stamp::parse(&row.stamp).map(|stamp| stamp.checksum)
}

/// With several arguments, `who` begins with its folder, zip or list.
fn file_name(row: &GradeRow) -> &str {
    let in_list = row.who.rsplit(": ").next().unwrap_or_default();
    in_list.rsplit(['/', '\\']).next().unwrap_or_default()
}
