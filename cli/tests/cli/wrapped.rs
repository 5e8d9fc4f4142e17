//! Wrapping an answer in prose, comments or HTML may cost its score, but never changes it.

use crate::{
    downloads::{right, wrong},
    grade::{STOCK, put},
    support::{fencelab, folder},
};
use proptest::{
    collection::vec,
    prelude::*,
    sample::select,
    strategy::ValueTree,
    test_runner::{RngSeed, TestRunner},
};

const CASES: usize = 400;

/// Much of it looks like code.
const PROSE: [&str; 34] = [
    "Dear teacher,",
    "Here's my answer:",
    "Thanks!",
    "Ana",
    "- Ana",
    "2026001 Ana Ruiz",
    "  Kind regards",
    "老师好，我的答案：",
    "关键是 fence < :token 这个条件",
    "谢谢",
    "Update the fence, too:",
    "Select a file",
    "With this, it's safe",
    "and that's it",
    "or so I think",
    "And then:",
    "Before:",
    "Where is my grade?",
    "If fence < :token is false, the update changes 0 rows.",
    "the key is fence = :token",
    "always check in the store",
    "store it first",
    "lock it first",
    "worker B is late",
    "release",
    "End",
    "We commit at the end.",
    "It's \"safe\"; isn't it?",
    "See https://example.org/a?b=1",
    "Answer #1",
    "I'd never run `UPDATE product SET price = 0`.",
    "```",
    "---",
    "=====",
];

#[derive(Clone, Debug)]
enum Addition {
    Prose,
    /// On a line of its own, or at the end of one.
    Comment(&'static str, bool),
}

#[derive(Clone, Debug)]
enum Format {
    Plain,
    Paragraphs,
    Breaks,
    Preformatted,
    /// As in Moodle's worksheet.
    OneLine,
}

fn wrapped(answer: &str, signs: &'static [&'static str]) -> impl Strategy<Value = String> {
    let lines: Vec<String> = answer.lines().map(str::to_owned).collect();
    let comment =
        (select(signs), any::<bool>()).prop_map(|(sign, own)| Addition::Comment(sign, own));
    let addition = prop_oneof![2 => Just(Addition::Prose), 1 => comment];
    let place = prop_oneof![2 => Just(0), 2 => Just(lines.len()), 1 => 0..=lines.len()];
    let formats = [Format::Paragraphs, Format::Breaks, Format::Preformatted, Format::OneLine];
    let format = prop_oneof![Just(Format::Plain), select(formats.to_vec())];
    (vec((place, addition, select(&PROSE[..])), 1..4), format).prop_map(
        move |(additions, format)| {
            let mut all = [&[String::new()], &lines[..]].concat();
            for (place, addition, words) in additions {
                all[place] += &match addition {
                    Addition::Prose => format!("\n{words}"),
                    Addition::Comment(sign, true) => format!("\n{}", sign.replace('…', words)),
                    Addition::Comment(sign, false) => format!(" {}", sign.replace('…', words)),
                };
            }
            formatted(all.join("\n").trim_start_matches('\n'), &format)
        },
    )
}

fn formatted(text: &str, format: &Format) -> String {
    let escaped = html_escape::encode_text(text);
    match format {
        Format::Plain => text.to_owned(),
        Format::Paragraphs => format!("<p>{}</p>", escaped.replace('\n', "</p>\n<p>")),
        Format::Breaks => format!("<div>{}</div>", escaped.replace('\n', "<br>")),
        Format::Preformatted => format!("<p>Mine:</p><pre><code>{escaped}</code></pre>"),
        Format::OneLine => text.replace('\n', "     "),
    }
}

/// `answers` have their scores. Half of the wrapped ones have to keep theirs, so that giving none doesn't pass.
fn assert_no_score_flips(
    exercise: &str,
    answers: &[(String, &str)],
    signs: &'static [&'static str],
) {
    let class = folder(&format!("wrapped-{}", signs.len()));
    let config = ProptestConfig { rng_seed: RngSeed::Fixed(54), ..ProptestConfig::default() };
    let mut runner = TestRunner::new(config);
    let mut texts = Vec::new();
    for (number, (answer, score)) in answers.iter().cycle().take(CASES).enumerate() {
        let tree = wrapped(answer, signs).new_tree(&mut runner).expect("nothing is rejected");
        let text = if number < answers.len() { answer.clone() } else { tree.current() };
        put(&class, &format!("{number:04}.txt"), &text);
        texts.push((text, *score));
    }
    let (_, out, err) = fencelab(&["grade", exercise, &class.to_string_lossy()], "");
    let mut table = csv::Reader::from_reader(out.as_bytes());
    let rows: Vec<_> = table.records().map(|row| row.expect("it's CSV")).collect();
    assert_eq!(rows.len(), CASES, "{err}");
    let mut flipped = Vec::new();
    for (number, (row, (text, score))) in rows.iter().zip(texts).enumerate() {
        let may_have_none = number >= answers.len();
        if row[5] != *score && !(may_have_none && row[5].is_empty()) {
            flipped.push(format!("{text}\n=> {} instead of {score}: {}\n", &row[5], &row[2]));
        }
    }
    assert!(flipped.is_empty(), "{}", flipped.join("\n"));
    let scored = rows.iter().filter(|row| !row[5].is_empty()).count();
    assert!(2 * scored > CASES, "only {scored} have a score");
}

#[test]
fn sql_keeps_its_score_or_has_none() {
    let write = "UPDATE product\nSET price = :price, fence = :token\nWHERE id = :id";
    let fix = format!("{write}\nAND fence < :token");
    let raise = "UPDATE product SET fence = :token WHERE id = :id AND fence < :token;";
    let old = "UPDATE product SET price = :price WHERE id = :id;";
    let answers = [
        (fix.clone(), "1"),
        (format!("{};", fix.to_lowercase()), "1"),
        (format!("{raise}\n{write}\nAND fence = :token"), "1"),
        (format!("BEGIN;\n{fix};\nCOMMIT"), "1"),
        (write.to_owned(), "0"),
        (format!("{fix}\nOR id = :id"), "0"),
        (format!("{fix}\nor true"), "0"),
        (format!("{old}\n{fix};"), "0"),
        (format!("{fix};\nupdate product\nset fence = 0"), "0"),
    ];
    assert_no_score_flips("sql-price", &answers, &["-- …", "# …", "/* … */"]);
}

#[test]
fn a_program_keeps_its_score_or_has_none() {
    let exercise = put(&folder("wrapped-exercise"), "stock.tl", STOCK);
    let answers = [
        (right(), "1"),
        (right().split("\n\n").nth(1).expect("it has workers").to_owned(), "1"),
        ("store Stock = \"1\" accepts token = holder".to_owned(), "1"),
        (wrong(), "0"),
        (right().replace("  release", "  release\n  write -1"), "0"),
    ];
    assert_no_score_flips(&exercise, &answers, &["# …", "// …"]);
}

#[test]
fn what_is_crossed_out_or_pointed_at_changes_no_score() {
    let fix = "UPDATE product SET price = :price, fence = :token WHERE id = :id";
    let crossed_out = format!(
        "<p>{fix} <span style=\"text-decoration: line-through;\"><span>AND</span> fence &lt; :token</span>;</p>"
    );
    let (_, out, _) = fencelab(&["grade", "sql-price", "-"], &crossed_out);
    assert!(out.contains(",0,fail-"), "{out}");
    let exercise = put(&folder("wrapped-remark"), "stock.tl", STOCK);
    let pointed_at = right().replacen("  read", "  read   <-- look here", 1);
    let (_, out, _) = fencelab(&["grade", &exercise, "-"], &pointed_at);
    assert!(out.contains(",,unreadable-"), "{out}");
}
