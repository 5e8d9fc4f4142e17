//! Drops the rows of a class list that are no students: titles, footers and lines to sign on.

use crate::{
    assign::cells::{is_address, is_usable_id, look_alike, looks_like_number, looks_like_username},
    read::{
        headings::{self, has_any},
        table::filled_count,
    },
    words::{digits, is_date, is_number},
};

const SIGNATURES: &[&str] =
    &["signature", "signed", "签字", "签名", "签章", "盖章", "任课教师", "制表"];

/// Drops rows such as `任课教师签字：,,日期：`, or `Instructor:,Dr. Lee`.
pub fn drop_signature_lines(rows: &mut Vec<Vec<String>>, headings: &[String]) {
    let id_columns: Vec<usize> =
        (0..headings.len()).filter(|column| headings::is_id(&headings[*column])).collect();
    // If every row has such a label, it's a column like any other.
    if !rows.iter().all(|row| is_signature_line(row, &id_columns)) {
        drop_footer(rows, &id_columns);
        rows.retain(|row| !is_signature_line(row, &id_columns));
    }
}

/// Below the last student number and a line to sign on, a word in place of the number is a signer's title.
fn drop_footer(rows: &mut Vec<Vec<String>>, id_columns: &[usize]) {
    let Some(&column) = id_columns.first() else { return };
    let has_number = |row: &Vec<String>| row.get(column).is_some_and(|id| looks_like_number(id));
    let Some(last) = rows.iter().rposition(has_number) else { return };
    let Some(start) = (last..rows.len()).find(|row| is_signature_line(&rows[*row], id_columns))
    else {
        return;
    };

    let mut footer = rows.split_off(start);
    footer.retain(|row| !row.get(column).is_some_and(|id| is_title(id)));
    rows.append(&mut footer);
}

fn is_title(id: &str) -> bool {
    is_usable_id(id) && digits(id) == 0 && !is_address(id) && !looks_like_username(id)
}

fn is_signature_line(row: &[String], id_columns: &[usize]) -> bool {
    let Some(first) = row.iter().find(|cell| cell.contains(char::is_alphanumeric)) else {
        return true;
    };
    let ids: Vec<&String> = id_columns.iter().filter_map(|column| row.get(*column)).collect();
    if row.iter().any(|cell| looks_like_number(cell) && !is_date(cell))
        || ids.iter().any(|id| is_number(id))
    {
        return false;
    }

    // An address beside `Instructor:` is no student's.
    let has_account = ids.iter().any(|id| is_address(id) || looks_like_username(id));
    let has_label = first.starts_with(char::is_alphabetic)
        && (first.contains([':', '：']) || first.contains("___") || has_any(first, SIGNATURES));
    is_prompt(first) || !has_account && (has_label || row.iter().any(|cell| is_prompt(cell)))
}

/// `Date: ____`
fn is_prompt(cell: &str) -> bool {
    cell.trim_end_matches(['_', '＿', ' ']).ends_with([':', '：'])
}

/// Drops titles and footers, such as `Exported on 5 October`: they have one cell, where students
/// have several. A student may have only one, too, but it looks like the others in its column.
pub fn drop_remarks(rows: &mut Vec<Vec<String>>) {
    let wide_rows: Vec<Vec<String>> =
        rows.iter().filter(|row| filled_count(row) > 1).cloned().collect();
    if 2 * wide_rows.len() < rows.len() {
        return;
    }
    rows.retain(|row| {
        let Some(column) = row.iter().position(|cell| !cell.is_empty()) else { return false };
        let mut others = wide_rows.iter().filter_map(|other| other.get(column));
        filled_count(row) > 1 || others.any(|other| look_alike(&row[column], other))
    });
}
