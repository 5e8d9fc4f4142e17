//! What a pass ends with, in words.

use crate::{
    explain::turns::{Excerpt, Turns},
    script::value::Value,
};
use fencelab::{say, wording::Lang};

/// A text is cut off at the end of its first line, or after so many characters.
const TEXT_MAX: usize = 40;

pub(super) fn turns(turns: &Turns, lang: Lang) -> String {
    let who = who_succeeds(turns, lang);
    let parts = turns.result.iter().enumerate();
    let parts: Vec<_> = parts.map(|(place, part)| excerpt(part, place == 0, lang)).collect();
    let result = parts.join(&say!(lang, zh: "；", en: "; "));
    let mut sentences = if parts.is_empty() {
        say!(lang, zh: "轮流执行时，{who}。", en: "In turns, {who}.")
    } else {
        say!(lang, zh: "轮流执行时，{who}，最后{result}。", en: "In turns, {who}, and {result}.")
    };
    if !turns.has_never {
        sentences += &say!(lang,
            zh: "如果这不对，在`-- never`下面写一条查出这种结果的SELECT。",
            en: " To forbid such a result, select it below `-- never`.");
    }
    sentences
}

fn who_succeeds(Turns { succeeded, rejected, .. }: &Turns, lang: Lang) -> String {
    let mut clauses = Vec::new();
    if let Some(names) = names(succeeded, lang) {
        let verb = if succeeded.len() == 1 { "succeeds" } else { "succeed" };
        clauses.push(say!(lang, zh: "{names}成功", en: "{names} {verb}"));
    }
    if let Some(names) = names(rejected, lang) {
        let verb = if rejected.len() == 1 { "is" } else { "are" };
        clauses.push(say!(lang, zh: "{names}被拒绝", en: "{names} {verb} rejected"));
    }
    clauses.join(&say!(lang, zh: "，", en: ", "))
}

/// `A, B and C`
fn names(names: &[String], lang: Lang) -> Option<String> {
    let (last, others) = names.split_last()?;
    if others.is_empty() {
        return Some(last.clone());
    }
    let others = others.join(&say!(lang, zh: "、", en: ", "));
    Some(say!(lang, zh: "{others}和{last}", en: "{others} and {last}"))
}

fn excerpt(part: &Excerpt, is_first: bool, lang: Lang) -> String {
    let Excerpt { table, count, written_count, rows, width } = part;
    let subject = match table {
        Some(name) => format!("`{name}`"),
        None if is_first => say!(lang, zh: "结果", en: "the result"),
        None => say!(lang, zh: "另一个查询的结果", en: "another query"),
    };
    if rows.is_empty() {
        return say!(lang, zh: "{subject}里没有记录", en: "{subject} has no row");
    }

    let mut shown = Vec::new();
    for row in rows {
        let cells: Vec<_> = row.iter().map(|(column, value)| cell(column, value)).collect();
        let more_cells = if row.len() < *width { ", …" } else { "" };
        shown.push(format!("({}{more_cells})", cells.join(", ")));
    }

    let shows_only_written = *count > rows.len() && (1..*count).contains(written_count);
    let listed_count = if shows_only_written { written_count } else { count };
    if *listed_count > rows.len() {
        shown.push("…".to_owned());
    }

    let shown = shown.join(", ");
    let plural = if *count == 1 { "" } else { "s" };
    let mut amount = say!(lang, zh: "{count}条记录", en: "{count} row{plural}");
    if shows_only_written {
        amount += &say!(lang, zh: "，其中{written_count}条是新增或改过的", en: ", {written_count} of them new or changed");
    }
    say!(lang, zh: "{subject}里有{amount}：{shown}", en: "{subject} has {amount}: {shown}")
}

fn cell(column: &str, value: &Value) -> String {
    let Value::Text(text) = value else { return format!("`{column}` = {value}") };
    let line = text.lines().next().unwrap_or_default();
    let mut shown: String = line.chars().take(TEXT_MAX).collect();
    if shown.len() < text.len() {
        shown.push('…');
    }
    format!("`{column}` = {}", Value::Text(shown))
}
