//! Retypes every fixture in other spellings. It has to run the same, and each edit has to have the same effect.

use crate::support::fixtures;
use fencelab::{
    edit::{delete, drag::handles, duplicate, flip::flips, insert, options::options},
    ids::StoreId,
    run,
    store::Policy,
    time::Ms,
    timeline::{Edit, Parsed, PieceKind, format, parse, set_policy},
};

struct Style {
    keyword: fn(&str) -> String,
    time: fn(Ms) -> String,
    quotes: [&'static str; 2],
    colon: &'static str,
    line_end: &'static str,
}

const STYLES: [Style; 2] = [
    Style {
        keyword: str::to_uppercase,
        time: |time| format!("{} sec {} ms", time.0 / 1_000, time.0 % 1_000),
        quotes: ["'", "'"],
        colon: ":",
        line_end: "\u{2028}",
    },
    Style {
        keyword: wide,
        time: |time| wide(&format!("{}分{}毫秒", time.0 / 60_000, time.0 % 60_000)),
        quotes: ["「", "」"],
        colon: "：",
        line_end: "\r\n",
    },
];

fn wide(text: &str) -> String {
    text.chars()
        .filter_map(|c| if c.is_ascii() { char::from_u32(u32::from(c) + 0xFEE0) } else { Some(c) })
        .collect()
}

fn retype(parsed: &Parsed, style: &Style) -> String {
    let (text, cast) = (parsed.text(), &parsed.timeline.cast);
    let names = [&cast.clients, &cast.locks, &cast.stores, &cast.rows, &cast.tasks];
    let (mut typed, mut lists_rows) = (String::new(), false);
    for piece in &parsed.pieces {
        let word = piece.span.of(text);
        let is_name = names.iter().any(|names| names.iter().any(|name| name == word));
        let is_subject = parsed.timeline.lines.iter().any(|it| it.span.start == piece.span.start);
        let (sign, unsigned) = word.split_at(usize::from(word.starts_with(['+', '-'])));
        // Behind `rows`, `Gap` is one more row.
        lists_rows = word == "rows" || lists_rows && piece.kind != PieceKind::Newline;
        typed += &match (piece.kind, unsigned.parse()) {
            (PieceKind::Newline, _) => style.line_end.to_owned(),
            (PieceKind::Comment, _) => word.replacen('#', "//", 1),
            (PieceKind::Quoted, _) => style.quotes.join(word.trim_matches('"')),
            (PieceKind::Word, Ok(time)) => (style.keyword)(sign) + &(style.time)(time),
            _ if is_name && is_subject => [word, style.colon].concat(),
            _ if is_name || lists_rows || piece.kind == PieceKind::Space => word.to_owned(),
            _ => (style.keyword)(word),
        };
    }
    typed
}

/// The formatted text, with each time in one spelling.
fn meaning(text: &str) -> String {
    let parsed = parse(text);
    let plain = parse(&format(text));
    assert!(parsed.is_readable(), "{text}\n{:?}", parsed.diagnostics);
    let words = plain.pieces.iter().filter(|it| it.kind != PieceKind::Space).map(|it| {
        let word = it.span.of(plain.text());
        let (sign, unsigned) = word.split_at(usize::from(word.starts_with(['+', '-'])));
        unsigned.parse().map_or_else(|_| word.to_owned(), |time: Ms| format!("{sign}{time}"))
    });
    words.collect::<Vec<_>>().join(" ")
}

/// All that an editor offers.
fn edits(parsed: &Parsed) -> Vec<Edit> {
    let run = run(&parsed.timeline);
    let drags = handles(&parsed.timeline, &run).into_iter();
    let mut all: Vec<Edit> = drags.map(|it| it.edit(parsed.text(), Ms(2_500))).collect();
    all.extend(options(parsed).into_iter().flat_map(|it| it.choices).map(|it| it.edit));
    all.extend(set_policy(parsed, StoreId(0), Policy::Absent));
    all.push(insert(parsed, &run, "Z pause 1s", Ms(5_000)));
    if let Some(last) = parsed.timeline.lines.last() {
        all.extend(duplicate(parsed, &run, last.number, Ms(1_000)));
    }
    all
}

#[test]
fn a_retyped_text_runs_and_is_edited_like_the_plain_one() {
    for (place, (name, text)) in fixtures("ok").into_iter().enumerate() {
        let style = &STYLES[place % STYLES.len()];
        let plain = parse(&text);
        let typed = parse(&retype(&plain, style));
        assert_eq!(meaning(typed.text()), meaning(&text), "{name}");
        assert_eq!(run(&typed.timeline).events, run(&plain.timeline).events, "{name}");
        let edited = |it: &Parsed| -> Vec<String> {
            edits(it).iter().map(|edit| meaning(&edit.apply(it.text()))).collect()
        };
        // Each text has dozens of edits, so a fifth of the texts is enough.
        if place % 5 == 0 {
            assert_eq!(edited(&typed), edited(&plain), "{name}");
        }
    }
}

#[test]
fn outcomes_change_at_the_same_times() {
    let plain = parse(include_str!("../../cases/typed/clean.tl"));
    let changes = |parsed: &Parsed| -> Vec<Ms> {
        let run = run(&parsed.timeline);
        let all = handles(&parsed.timeline, &run);
        all.iter()
            .flat_map(|it| flips(parsed, &run, it, &Default::default()))
            .map(|it| it.at)
            .collect()
    };
    assert!(!changes(&plain).is_empty());
    for style in &STYLES {
        assert_eq!(changes(&parse(&retype(&plain, style))), changes(&plain));
    }
}

#[test]
fn lines_are_added_and_deleted_with_the_line_end_of_the_text() {
    let empty = parse("Lock L\u{2028}\u{2028}# end");
    let added = insert(&empty, &run(&empty.timeline), "A acquire", Ms(0)).apply(empty.text());
    assert_eq!(added, "Lock L\u{2028}\u{2028}0s  A acquire\u{2028}# end");
    let text = "Lock L\u{85}A: acquires";
    assert_eq!(delete(&parse(text), 1).map(|it| it.apply(text)).as_deref(), Some("Lock L"));
}
