//! Tells the cells that say whose a row is from those that may name a classmate.

use crate::{
    assign::cells::has_id,
    read::{
        headings::{self, IDS, OTHER_PEOPLE, OTHERS, RESPONSES, has_any},
        table::Record,
    },
};
use std::collections::BTreeSet;

/// A column with one of these words is about a classmate.
const CLASSMATES: &str = "buddy,classmate,classmates,collaborator,collaborators,collaborate,collaborated,\
    friend,helped,partners,peer,reviewer,teammate,teammates,group member,team member,work with,worked with,\
    the person,who did,who else,合作,搭档,同伴,伙伴,队友,组员,同组,同桌,一起,互评,和你,与你,和谁";

/// A heading that asks for the student's own name or number has no other words than these.
const OWN_WORDS: &str = "and are chinese complete english enter family first full given here id is last \
    legal my name number of official or own participant please preferred real required respondent sid \
    student submitter surname the type user what who write you your";
const OWN_CHARACTERS: &str =
    "请输入填写你您我自己的本人学考生员提交答题者用户真实完整中英文拼音姓名字号是叫什么必";

/// The records, with every cell emptied that mustn't identify the student.
pub fn only(headings: &[String], records: &[Record]) -> Vec<Record> {
    let others: Vec<&str> = CLASSMATES.split(',').chain(OTHER_PEOPLE.iter().copied()).collect();
    let mut own: Vec<(usize, &String)> = headings.iter().enumerate().collect();
    own.retain(|(_, heading)| !has_any(heading, &others));

    // Beside a plain `Name` or `学号`, a column that asks for another name or number is somebody else's.
    for is_kind in [headings::is_name, is_student_number] {
        let mut plain = own.iter().filter(|(_, heading)| is_kind(heading) && is_plain(heading));
        // An anonymous form leaves its own `Name` empty.
        if plain.any(|(column, heading)| {
            is_student_number(heading) || !values(*column, records).is_empty()
        }) {
            own.retain(|(_, heading)| {
                !is_kind(heading) || is_plain(heading) || headings::is_name_part(heading)
            });
        }
    }
    if own.iter().any(|(column, heading)| has_ids(*column, heading, records)) {
        own.retain(|(_, heading)| {
            let is_id = headings::is_id(heading) || is_student_number(heading);
            is_id && !has_any(heading, &["who", "谁"])
                || headings::is_name_part(heading)
                || is_plain(heading)
        });
    }

    let mut records = records.to_vec();
    let own: BTreeSet<usize> = own.into_iter().map(|(column, _)| column).collect();
    for record in records.iter_mut().filter(|record| record.cells.len() == headings.len()) {
        for column in (0..headings.len()).filter(|column| !own.contains(column)) {
            record.cells[column].clear();
        }
    }
    records
}

fn is_student_number(heading: &str) -> bool {
    has_any(heading, IDS[0])
}

/// Whether a column has students' ids or addresses. A form also numbers its responses, and may be anonymous.
fn has_ids(column: usize, heading: &str, records: &[Record]) -> bool {
    if !headings::is_id(heading) || has_any(heading, &[RESPONSES, OTHERS].concat()) {
        return false;
    }
    let values = values(column, records);
    let differs = values.len() >= records.len().min(2);
    let has_long_id = values.iter().any(|value| has_id(value));
    if heading.eq_ignore_ascii_case("id") {
        return has_long_id && differs;
    }
    is_student_number(heading) || has_long_id || differs
}

fn values(column: usize, records: &[Record]) -> BTreeSet<&str> {
    let cells = records.iter().filter_map(|record| record.cells.get(column));
    cells.map(|cell| cell.trim()).filter(|cell| !cell.is_empty()).collect()
}

/// `What's your name?`, `Name as on your card` or `1、姓名（必填）`, but not `Who helped you?`.
fn is_plain(heading: &str) -> bool {
    let outside_brackets: String = heading.split(['(', ')', '（', '）']).step_by(2).collect();
    let letters = headings::letters(&outside_brackets);
    let letters = letters.replace(|sign| OWN_CHARACTERS.contains(sign), " ");
    let mut words = letters.split_whitespace().take_while(|word| !["as", "in"].contains(word));
    has_any(heading, &["your name", "your full name", "你的姓名", "您的姓名"])
        || words.all(|word| word.len() == 1 || OWN_WORDS.split(' ').any(|own| own == word))
}
