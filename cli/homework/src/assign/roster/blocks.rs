//! To save paper, a class list may be printed in blocks, side by side: `学号,姓名,学号,姓名`.

use super::header::is_known;
use crate::{
    assign::cells::{looks_like_name, looks_like_number, plain_id},
    read::headings,
};
use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

/// The columns of each block. A new block begins where a heading of ids or names comes again.
/// `None` for a list of one block.
pub fn side_by_side(headings: &[String]) -> Option<Vec<Range<usize>>> {
    let plain: Vec<String> = headings.iter().map(|heading| headings::letters(heading)).collect();
    let known: Vec<usize> = (0..plain.len()).filter(|column| is_known(&plain[*column])).collect();
    // Columns such as `序号`, in front of the first id or name.
    let lead = &plain[..*known.first()?];

    let mut starts = vec![0];
    let mut blocks = vec![BTreeSet::new()];
    for column in known {
        if blocks.last()?.contains(&plain[column]) {
            let before = plain[..column].iter().rev().zip(lead.iter().rev());
            starts.push(column - before.take_while(|(own, first)| own == first).count());
            blocks.push(BTreeSet::new());
        }
        blocks.last_mut()?.insert(&plain[column]);
    }

    // A student may have two addresses, or their name in two scripts.
    let are_whole = blocks.iter().all(|block| *block == blocks[0] || has_id_and_name(block));
    if blocks.len() == 1 || !are_whole {
        return None;
    }
    starts.push(headings.len());
    Some(starts.windows(2).map(|pair| pair[0]..pair[1]).collect())
}

/// A row for each student, with the columns of the first block.
pub fn stacked(
    rows: &[Vec<String>],
    headings: &[String],
    blocks: &[Range<usize>],
) -> Vec<Vec<String>> {
    let plain: Vec<String> = headings.iter().map(|heading| headings::letters(heading)).collect();
    let mut all: Vec<Vec<String>> = Vec::new();
    for block in blocks {
        let columns: Vec<Option<usize>> = blocks[0]
            .clone()
            .map(|first| block.clone().find(|own| plain[*own] == plain[first]))
            .collect();
        for row in rows {
            all.push(
                columns
                    .iter()
                    .map(|column| column.map_or_else(String::new, |column| row[column].clone()))
                    .collect(),
            );
        }
    }

    // The running numbers may go across the blocks.
    if blocks.iter().zip(1..).all(|(block, number)| {
        rows.first().is_some_and(|row| row[block.start].parse() == Ok(number))
    }) {
        all.sort_by_key(|row| row[0].parse().unwrap_or(usize::MAX));
    }
    all
}

/// The row of each id and name.
pub fn rows_by_cell(rows: &[Vec<String>], headings: &[String]) -> BTreeMap<String, usize> {
    let mut places = BTreeMap::new();
    for column in (0..headings.len()).filter(|column| is_known(&headings[*column])) {
        places.extend(rows.iter().map(|row| row[column].clone()).zip(0..));
    }
    places.remove("");
    places
}

fn has_id_and_name(block: &BTreeSet<&String>) -> bool {
    let id_count = block.iter().filter(|heading| headings::is_id(heading)).count();
    0 < id_count && id_count < block.len()
}

/// Whether a row seems to have two students: two ids of one kind, each with another name on the same side.
pub fn has_two_students(row: &[String], id_columns: &[usize]) -> bool {
    let are_two_names = |one: usize, other: usize| {
        let Some((one, other)) = row.get(one).zip(row.get(other)) else { return false };
        one != other
            && [one, other]
                .iter()
                .all(|cell| cell.contains(char::is_alphabetic) && looks_like_name(cell))
    };
    for &left in id_columns {
        for &right in id_columns.iter().filter(|right| **right > left + 1) {
            let has_names = are_two_names(left + 1, right + 1)
                || left > 0 && are_two_names(left - 1, right - 1);
            if has_names && are_classmates_ids(&plain_id(&row[left]), &plain_id(&row[right])) {
                return true;
            }
        }
    }
    false
}

/// A school's addresses have one domain. Its numbers have one length, and begin alike.
fn are_classmates_ids(one: &str, other: &str) -> bool {
    if let Some(((user, domain), (other_user, other_domain))) =
        one.split_once('@').zip(other.split_once('@'))
    {
        return user != other_user && domain == other_domain;
    }
    let are_numbers = looks_like_number(one) && looks_like_number(other);
    are_numbers && one != other && one.len() == other.len() && one[..2] == other[..2]
}
