//! Checks that both languages of a lesson have the same structure and the same numbers.

use crate::{
    check::report::Report,
    content::{lesson::Lesson, prose::Prose},
};
use fencelab::wording::Lang;
use fencelab_lesson::bilingual;
use std::collections::BTreeSet;

/// Where there are two languages, checks for the same headings and directives in the same order, and for the same numbers.
pub fn agree(lesson: &Lesson, langs: &[Lang], report: &mut Report) {
    if langs.len() < 2 {
        return;
    }
    let both = [Lang::Zh, Lang::En].map(|lang| lesson.prose(lang));
    let ([zh, en], file) = (both.map(structure), both[1].file.display());
    if zh != en {
        let differs = zh.iter().zip(&en).position(|(zh, en)| zh != en);
        let place = differs.unwrap_or(zh.len().min(en.len()));
        let show = |list: &[String]| list.get(place).cloned().unwrap_or_else(|| "–".to_owned());
        let (zh, en) = (show(&zh), show(&en));
        return report.warning(
            file,
            bilingual!(
                zh: "标题或指令不一致：zh.md是{zh}，en.md是{en}",
                en: "headings or directives differ: zh.md has {zh} where en.md has {en}",
            ),
        );
    }
    let [zh, en] = both.map(|prose| prose.facts().map(|it| &it.asked).collect::<BTreeSet<_>>());
    for alone in zh.symmetric_difference(&en) {
        report.warning(
            &file,
            bilingual!(
                zh: "只有一种语言里有{{{{{alone}}}}}",
                en: "`{{{{{alone}}}}}` stands in one language only",
            ),
        );
    }
}

fn structure(prose: &Prose) -> Vec<String> {
    let headings = prose.headings.iter().map(|heading| {
        let covered = if heading.is_covered { " {.covered}" } else { "" };
        (heading.line, "#".repeat(heading.level as usize) + covered)
    });
    let directives =
        prose.directives().map(|it| (it.line, format!("{{{{{} {}}}}}", it.name, it.argument)));
    headings.chain(directives).collect::<BTreeSet<_>>().into_iter().map(|it| it.1).collect()
}
