//! Finds an old table's work in today's download by its stamp and its place. Our name for a row changes
//! with a date's format or a mended typo, but the work stays in its cell.

use super::grade_table::GradeRow;
use crate::assign::{
    item::{self, Item},
    submission::Submission,
};
use std::collections::{BTreeMap, BTreeSet};

/// Where a row's work is.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Place<'r> {
    /// Rows of a list. Their headings and columns may change.
    ListRows(Vec<u32>),
    /// A file, or a link's line.
    Other(&'r str),
    /// Nothing was graded, so only the row's position in the table says where it came from.
    TableRow(usize),
}

impl<'r> Place<'r> {
    fn of(row: &'r GradeRow, position: usize) -> Self {
        let numbers = list_rows(&row.graded);
        if !numbers.is_empty() {
            Self::ListRows(numbers)
        } else if row.graded.is_empty() {
            Self::TableRow(position)
        } else {
            Self::Other(&row.graded)
        }
    }
}

/// The 2 and the 14 in `Answer (D2), D14`.
fn list_rows(places: &str) -> Vec<u32> {
    let mut numbers = Vec::new();
    for place in places.split(", ") {
        let address = place.rsplit('(').next().unwrap_or_default().trim_end_matches(')');
        let digits = address.trim_start_matches(|sign: char| sign.is_ascii_uppercase());
        if digits != address {
            numbers.extend(digits.parse::<u32>().ok());
        }
    }
    numbers.dedup();
    numbers
}

/// Pairs `old_left` with `new_left`, the positions of the rows whose students only one table names.
/// Returns the new position for each old one.
pub fn pair_renamed(
    old_rows: &[GradeRow],
    old_left: &BTreeSet<usize>,
    new_rows: &[GradeRow],
    new_left: &BTreeSet<usize>,
) -> BTreeMap<usize, usize> {
    // A position says nothing below a row that was added, deleted or moved.
    let both = old_rows.iter().zip(new_rows);
    let unmoved = both.take_while(|(old, new)| Place::of(old, 0) == Place::of(new, 0)).count();

    let new_groups = by_work_and_place(new_rows, new_left);
    let mut pairs = BTreeMap::new();
    for (key, old) in by_work_and_place(old_rows, old_left) {
        let Some(new) = new_groups.get(&key).filter(|new| new.len() == old.len()) else { continue };
        if let (_, Place::TableRow(position)) = key
            && (position >= unmoved || old_rows[position].id != new_rows[position].id)
        {
            continue;
        }
        pairs.extend(old.into_iter().zip(new.iter().copied()));
    }

    // Classmates often hand in the same answer, and one may get the row of another who has left.
    // With another id and another name, it's another student.
    pairs.retain(|old, new| changed_names(&old_rows[*old], &new_rows[*new]) < 2);
    pairs
}

/// Pairs the rows whose work nobody else has in either table, where the old name may be garbled beyond repair, as `??` is.
pub fn pair_garbled(
    old_rows: &[GradeRow],
    old_left: &BTreeSet<usize>,
    new_rows: &[GradeRow],
    new_left: &BTreeSet<usize>,
) -> BTreeMap<usize, usize> {
    let new_groups = by_work(new_rows);
    let mut pairs = BTreeMap::new();
    for (checksum, old) in by_work(old_rows) {
        let (&[old], Some(&[new])) = (&old[..], new_groups.get(&checksum).map(Vec::as_slice))
        else {
            continue;
        };
        let GradeRow { who, id, .. } = &old_rows[old];
        let may_be_garbled = !who.is_ascii() || who.contains('?');
        let has_other_id =
            !id.is_empty() && id.is_ascii() && !id.contains('?') && *id != new_rows[new].id;
        if may_be_garbled && !has_other_id && old_left.contains(&old) && new_left.contains(&new) {
            pairs.insert(old, new);
        }
    }
    pairs
}

fn by_work(rows: &[GradeRow]) -> BTreeMap<u32, Vec<usize>> {
    let mut groups: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (position, row) in rows.iter().enumerate().filter(|(_, row)| !row.graded.is_empty()) {
        if let Some(checksum) = row.checksum() {
            groups.entry(checksum).or_default().push(position);
        }
    }
    groups
}

/// Counts a changed id and a changed name, so it's 0, 1 or 2. An empty cell is no change.
pub fn changed_names(old: &GradeRow, new: &GradeRow) -> usize {
    let pairs = [(&old.id, &new.id), (&old.name, &new.name)].into_iter();
    pairs.filter(|(old, new)| !old.is_empty() && !new.is_empty() && old != new).count()
}

fn by_work_and_place<'r>(
    rows: &'r [GradeRow],
    positions: &BTreeSet<usize>,
) -> BTreeMap<(u32, Place<'r>), Vec<usize>> {
    let mut groups: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for &position in positions {
        let row = &rows[position];
        if let Some(checksum) = row.checksum() {
            groups.entry((checksum, Place::of(row, position))).or_default().push(position);
        }
    }
    groups
}

/// The last row of the list that the old table has graded, and that's still in its place. A form adds its
/// responses at the end, so the rows up to that one were there already.
pub fn last_graded_row(old_rows: &[GradeRow], class: &[Submission]) -> u32 {
    let mut cells: BTreeMap<u32, Vec<&Item>> = BTreeMap::new();
    for item in class.iter().flat_map(Submission::attempts).flat_map(|attempt| &attempt.items) {
        for number in list_rows(&item.place) {
            cells.entry(number).or_default().push(item);
        }
    }

    let mut last = 0;
    for old in old_rows {
        let numbers = list_rows(&old.graded);
        let work = numbers.iter().filter_map(|number| cells.get(number)).flatten().copied();
        if old.checksum() == Some(item::checksum(work)) {
            last = numbers.into_iter().fold(last, u32::max);
        }
    }
    last
}

/// Whether a student has work below a row of the list.
pub fn has_work_below(submission: &Submission, row: u32) -> bool {
    let work = submission.items.iter().filter(|item| item::has_work(std::slice::from_ref(item)));
    work.flat_map(|item| list_rows(&item.place)).any(|number| number > row)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_cells_have_rows() {
        assert_eq!(list_rows("Fix it (line 3), please (AB2), C2, D14"), [2, 14]);
        assert!(list_rows("price (1).sql, 2026001, line 3, Q1/a.sql").is_empty());
    }
}
