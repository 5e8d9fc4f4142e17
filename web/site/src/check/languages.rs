//! Checks that both languages of a lesson have the same structure, the same figures and the same numbers.

use crate::{
    check::report::Report,
    content::{lesson::Lesson, prose::Prose},
};
use fencelab::{time::Ms, timeline::parse, wording::Lang};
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
    same_figures(lesson, report);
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

/// Names and words are translated, but the same things have to happen at the same times.
fn same_figures(lesson: &Lesson, report: &mut Report) {
    let [chinese, english] = [Lang::Zh, Lang::En].map(|lang| &lesson.block_figures[lang as usize]);
    for (name, figure) in english {
        let Some(translation) = chinese.get(name) else { continue };
        if let Some(at) = first_difference(&figure.text, &translation.text) {
            let place = &translation.place;
            report.warning(
                &figure.place,
                bilingual!(
                    zh: "这张图和另一种语言的（{place}）从{at}起不一样：两边的时间、步骤和设置要相同",
                    en: "from {at} on, this figure differs from the one in {place}: give both the same times, steps and settings",
                ),
            );
        }
    }
}

/// When the runs of two timelines begin to differ in more than their names and their texts.
fn first_difference(one: &str, other: &str) -> Option<Ms> {
    let [one, other] = [one, other].map(|text| {
        let events = fencelab::run(&parse(text).timeline).events;
        Vec::from_iter(events.into_iter().map(|event| (event.at, event.kind)))
    });
    let same = one.iter().zip(&other).take_while(|(one, other)| one == other).count();
    [one.get(same), other.get(same)].into_iter().flatten().map(|(at, _)| *at).min()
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translated_figure_is_the_same_and_another_time_or_rule_is_not() {
        let english = "title \"Late\"\nlock L\nstore S\n0s A acquire\n1s A pause 15s\n2s A write \"old\"\n\
                       11s B acquire\n12s B write \"new\"";
        let chinese = "lock 锁\nstore 库\n\n0s 甲 acquire  note \"先到\"\n1s 甲 pause 15s\n2s 甲 write \"旧\"\n\
                       11s 乙 acquire\n12s 乙 write \"新\"";
        assert_eq!(first_difference(english, chinese), None);
        assert_eq!(first_difference(english, &chinese.replace("15s", "5s")), Some(Ms(1_000)));
        let fenced = chinese.replace("store 库", "store 库 accepts token > seen");
        assert!(first_difference(english, &fenced).is_some());
    }
}
