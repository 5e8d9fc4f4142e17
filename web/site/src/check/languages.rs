//! Checks that both languages of a lesson have the same structure and the same numbers, and that
//! every number can be filled in.

use crate::{
    check::report::Report,
    content::{
        facts,
        lesson::Lesson,
        prose::{Block, blocks, has_stray_marks},
    },
};
use fencelab::wording::Lang;
use std::collections::BTreeSet;

/// Checks that numbers can be filled in. Where there are two languages, checks for the same headings and directives
/// in the same order, and for the same numbers.
pub fn agree(lesson: &Lesson, langs: &[Lang], report: &mut Report) {
    if let [only] = langs {
        report.counts.add("numbers from runs", numbers(lesson.prose(*only).1).len());
        return fillable(lesson, *only, report);
    }
    let [zh, en] = [Lang::Zh, Lang::En].map(|lang| structure(lesson.prose(lang).1));
    let file = lesson.prose(Lang::En).0.display();
    if zh != en {
        let differs = zh.iter().zip(&en).position(|(zh, en)| zh != en);
        let place = differs.unwrap_or(zh.len().min(en.len()));
        let show = |list: &[String]| list.get(place).cloned().unwrap_or_else(|| "–".to_owned());
        let (zh, en) = (show(&zh), show(&en));
        report.problem(
            file,
            &format!("headings or directives differ: zh.md has {zh} where en.md has {en}"),
            &format!("标题或指令不一致：zh.md是{zh}，en.md是{en}"),
        );
        return;
    }
    for lang in Lang::ALL {
        fillable(lesson, lang, report);
    }
    let [zh, en] = [Lang::Zh, Lang::En].map(|lang| numbers(lesson.prose(lang).1));
    let file = lesson.prose(Lang::En).0.display();
    for alone in zh.symmetric_difference(&en) {
        report.problem(
            &file,
            &format!("`{{{{{alone}}}}}` stands in one language only"),
            &format!("只有一种语言里有{{{{{alone}}}}}"),
        );
    }
    report.counts.add("numbers from runs", en.len());
}

/// Checks that every number in the prose comes from the run of a timeline.
fn fillable(lesson: &Lesson, lang: Lang, report: &mut Report) {
    let (file, text) = lesson.prose(lang);
    for (line, text) in (1..).zip(text.lines()).filter(|(_, text)| has_stray_marks(text)) {
        report.problem(
            format!("{}:{line}", file.display()),
            &format!("`**` is shown as it stands: move the punctuation behind it: {text}"),
            "**会原样显示：把标点移到**后面",
        );
    }
    for (line, text) in (1..).zip(text.lines()) {
        if text.matches("{{").count() != text.matches("}}").count() {
            report.problem(
                format!("{}:{line}", file.display()),
                "`{{` and `}}` belong together: one is missing here",
                "{{和}}要成对，这一行缺了一个",
            );
        }
        for asked in facts::asked(text).filter(|asked| !is_directive(asked, text)) {
            let alone = ["{{", asked, "}}"].concat();
            if let Err(why) = facts::fill(&alone, &lesson.timelines, lang) {
                report.problems.push(why.at(format!("{}:{line}", file.display())));
            }
        }
    }
}

/// Whether this is a directive, alone on its line.
fn is_directive(asked: &str, line: &str) -> bool {
    let alone = line.trim().strip_prefix("{{").and_then(|rest| rest.strip_suffix("}}"));
    alone.is_some_and(|alone| alone.trim() == asked)
}

fn structure(text: &str) -> Vec<String> {
    let parts = blocks(text).into_iter().flat_map(|block| match block {
        Block::Directive { name, argument, .. } => vec![format!("{{{{{name} {argument}}}}}")],
        Block::Prose { text, .. } => {
            let headings = text.lines().filter(|line| line.starts_with('#'));
            headings.map(|line| line.chars().take_while(|c| *c == '#').collect()).collect()
        }
    });
    parts.collect()
}

fn numbers(text: &str) -> BTreeSet<String> {
    let prose = blocks(text).into_iter().filter_map(|block| match block {
        Block::Prose { text, .. } => Some(text),
        Block::Directive { .. } => None,
    });
    prose.flat_map(|text| facts::asked(&text).map(str::to_owned).collect::<Vec<_>>()).collect()
}
