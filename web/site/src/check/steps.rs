//! Executes the steps of each case, and compares those of the two languages.

use crate::{
    check::report::Report,
    content::{lesson::Lesson, prose::Directive},
};
use fencelab::wording::Lang;
use fencelab_lesson::bilingual;

pub fn check(lesson: &Lesson, langs: &[Lang], report: &mut Report) {
    for lang in langs {
        for (_, case) in lesson.cases(*lang) {
            report.counts.add("steps of cases", case.steps.len());
            report.problems.extend(lesson.step_events(case, *lang).err());
        }
        for directive in
            lesson.prose(*lang).directives().filter(|directive| !directive.steps.is_empty())
        {
            if directive.name == "sql" && lesson.statements.contains_key(&directive.argument) {
                report.problem(
                    lesson.prose(*lang).place(directive.line),
                    bilingual!(
                        zh: "[[sql]]里的单条语句不能分步：请改用[connections]里的图",
                        en: "a statement under [[sql]] can't have steps: name a figure under [connections]",
                    ),
                );
            }
        }
    }
    if langs.len() < 2 {
        return;
    }

    let mut unpaired: Vec<&Directive> = lesson.prose(Lang::Zh).directives().collect();
    for en in lesson.prose(Lang::En).directives() {
        match unpaired.iter().position(|zh| zh.name == en.name && zh.argument == en.argument) {
            Some(place) => compare(lesson, unpaired.remove(place), en, report),
            None => report_lone_case(lesson, en, Lang::En, report),
        }
    }
    for zh in unpaired {
        report_lone_case(lesson, zh, Lang::Zh, report);
    }
}

fn report_lone_case(lesson: &Lesson, directive: &Directive, lang: Lang, report: &mut Report) {
    if !directive.steps.is_empty() {
        report.problem(
            lesson.prose(lang).place(directive.line),
            bilingual!(
                zh: "只有一种语言里有这个案例：另一种语言也要写",
                en: "this case is in one language only: add it to the other",
            ),
        );
    }
}

/// For each step, its event and, between connections, the order that leads there. Spellings may differ.
fn moments(lesson: &Lesson, case: &Directive, lang: Lang) -> Option<Vec<(u32, Vec<usize>)>> {
    let choices = lesson.story(case, lang).ok()?.choices;
    let events = lesson.step_events(case, lang).ok()?.into_iter();
    Some(
        events
            .map(|event| (event, choices.iter().copied().take(event as usize + 1).collect()))
            .collect(),
    )
}

fn compare(lesson: &Lesson, zh: &Directive, en: &Directive, report: &mut Report) {
    let Some(zh_events) = moments(lesson, zh, Lang::Zh) else { return };
    let Some(en_events) = moments(lesson, en, Lang::En) else { return };
    if zh_events == en_events {
        return;
    }

    let index = zh_events.iter().zip(&en_events).take_while(|(zh, en)| zh == en).count();
    let line = en.steps.get(index).map_or(en.line, |step| step.line);
    let [in_zh, in_en] =
        [zh, en].map(|case| case.steps.get(index).map_or("–", |step| &step.event));
    let number = index + 1;
    report.problem(
        lesson.prose(Lang::En).place(line),
        bilingual!(
            zh: "第{number}步不一致：zh.md是“{in_zh}”，en.md是“{in_en}”",
            en: "step {number} differs: zh.md has `{in_zh}` where en.md has `{in_en}`",
        ),
    );
}
