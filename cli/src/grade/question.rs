//! Grades an answer to a lesson's question with the page's own grader, and says why.

use super::{
    Grade,
    text::{lines, words},
    timeline, work,
};
use fencelab::{
    program::Document,
    say,
    timeline::{PieceKind, parse},
    wording::Lang,
};
use fencelab_lesson::{Item, ItemView, Objection, holds};
use std::mem::discriminant;

/// The question in one language, if its goal can be read.
pub fn checked(item: &Item, lang: Lang) -> Result<ItemView, String> {
    let item = item.in_lang(lang);
    holds(&item.timeline, &item.goal).map_err(|error| error.message.in_lang(lang).to_owned())?;
    Ok(item)
}

/// The answer, with the exercise's spelling of each line that has the same words. The grader compares lines, so a wide
/// `＞` or a missing space would count as a change.
fn respelled(item: &ItemView, answer: &Document) -> String {
    let key = |line: &str| words(&Document::format(line));
    let versions = item.controls.versions.iter().map(|it| &it.timeline);
    let texts =
        [&item.timeline, &item.solution].into_iter().chain(versions).flat_map(|it| it.lines());
    let known: Vec<_> = texts.map(|line| (key(line), line)).collect();
    let formatted = parse(&Document::format(answer.parsed.text()));
    let spelled = lines(&formatted).map(|line| {
        let own = key(line);
        known.iter().find(|it| it.0 == own).map_or(line, |it| it.1)
    });
    spelled.collect::<Vec<_>>().join("\n")
}

/// The answer without what it expects behind arrows, unless an arrow stands for a write.
fn without_arrows(answer: &Document) -> Option<Document> {
    let parsed = &answer.parsed;
    let cut = parsed.pieces.split(|it| it.kind == PieceKind::Newline).map(|line| {
        let pieces = line.iter().take_while(|it| it.kind != PieceKind::Arrow);
        pieces.map(|it| it.span.of(parsed.text())).chain(["\n"]).collect::<String>()
    });
    let bare = Document::parse(&cut.collect::<String>());
    let events = |it: &Document| {
        let events = fencelab::run(&it.parsed.timeline).events;
        events.iter().map(|it| (it.at, discriminant(&it.kind))).collect::<Vec<_>>()
    };
    (events(&bare) == events(answer)).then_some(bare)
}

/// Grades a text without errors.
pub fn grade(item: &ItemView, answer: &Document, lang: Lang) -> Grade {
    if answer.is_program {
        return Grade::Fail(timeline::is_a_program(lang));
    }
    let mut grade = item.grade(answer.parsed.text(), lang);
    if grade.is_met() && grade.objection.is_some() {
        grade = item.grade(&respelled(item, answer), lang);
    }
    if grade.is_met() && grade.objection.is_some() {
        let bare = without_arrows(answer).map(|it| item.grade(&respelled(item, &it), lang));
        grade = bare.filter(|it| it.is_right()).unwrap_or(grade);
    }
    let goals = |are_met: bool| {
        let goals = grade.goals.iter().filter(|it| it.is_met == are_met).map(|it| &*it.text);
        goals.collect::<Vec<_>>().join(&say!(lang, zh: "；", en: "; "))
    };
    Grade::Fail(match (&grade.objection, grade.is_met()) {
        (None, true) if fencelab::run(&answer.parsed.timeline).cut => return timeline::cut(lang),
        (None, true) => return Grade::Pass(timeline::met(&goals(true), lang)),
        (Some(Objection::NotKept(line)), _) => work::has_to_stay(line, lang),
        (_, false) => {
            let unmet = goals(false);
            say!(lang, zh: "没有达到目标：{unmet}。", en: "Goal not met: {unmet}.")
        }
        (Some(Objection::NotOffered), true) => say!(lang,
            zh: "这一次可以，但这道题只认它提供的改法。",
            en: "It works in this run, but the exercise only grades the changes that it offers."),
        (Some(Objection::OnlyTimes), true) => say!(lang,
            zh: "只改了时间，原来的次序仍可能发生。",
            en: "It only changes times, so the old order is still possible."),
        (Some(Objection::Unproved(what)), true) => timeline::in_another_order(what, lang),
    })
}
