//! Checks that the wording of the options doesn't give the answers away: no blind strategy does much better than chance.

use crate::{
    check::report::Report,
    content::{book::Book, lesson::Lesson},
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Words, bilingual,
    question::{Change, Choice, Kind, Question},
};
use std::{collections::BTreeMap, path::Path};

/// By how many points of 100 a strategy may beat chance.
const LEAD_MAX: f64 = 10.0;

/// The same for the gloomiest "no" of claims. That is often the truth about a lock, and one question of ten is 10 points.
const GLOOMIEST_NO_LEAD_MAX: f64 = 15.0;

const LABELS: &str = "gloomiest.toml";

/// The options that sound worst, by lesson and question.
type Labels = BTreeMap<String, BTreeMap<String, Vec<String>>>;

/// What somebody who knows nothing sees of an option, and whether it's right.
#[derive(Default)]
struct Offer {
    length: usize,
    is_gloomiest: bool,
    /// In a claim: whether it's the "no" that sounds worst.
    is_gloomiest_no: bool,
    is_right: bool,
    /// In a claim: whether it says yes, and how many options say the same.
    agrees: Option<bool>,
    same_verdict: usize,
}

/// It chooses the option that it rates highest, or any of them.
type Strategy = fn(&Offer) -> usize;

fn strategies() -> [(Words, Strategy); 8] {
    [
        (bilingual!(zh: "最长的选项", en: "the longest option"), |offer| offer.length),
        (bilingual!(zh: "最短的选项", en: "the shortest option"), |offer| {
            usize::MAX - offer.length
        }),
        (bilingual!(zh: "最坏的选项", en: "the gloomiest option"), |offer| {
            offer.is_gloomiest.into()
        }),
        (
            bilingual!(zh: "最坏之外的选项", en: "anything but the gloomiest option"),
            |offer| (!offer.is_gloomiest).into(),
        ),
        (bilingual!(zh: "“不对”", en: "“no”"), |offer| {
            (offer.agrees == Some(false)).into()
        }),
        (bilingual!(zh: "“对”", en: "“yes”"), |offer| (offer.agrees == Some(true)).into()),
        (bilingual!(zh: "占多数的结论", en: "the commoner verdict"), |offer| {
            offer.same_verdict
        }),
        (bilingual!(zh: "占少数的结论", en: "the rarer verdict"), |offer| {
            usize::MAX - offer.same_verdict
        }),
    ]
}

fn gloomiest_no() -> (Words, Strategy) {
    (bilingual!(zh: "最悲观的“不对”", en: "the gloomiest “no”"), |offer| {
        offer.is_gloomiest_no.into()
    })
}

/// Checks the predictions, the questions on pages, those of the review and the claims, each across all lessons,
/// and each self-test by itself.
pub fn check(book: &Book, folder: &Path, report: &mut Report) {
    let labels: Labels = match book.root.data(&folder.join(LABELS)) {
        Ok(labels) => labels,
        Err(problem) => return report.problems.push(problem),
    };
    for lang in book.langs.iter().copied() {
        for (group, questions) in groups(book, &labels, lang, report) {
            let limited = strategies().into_iter().map(|strategy| (strategy, LEAD_MAX));
            let limited = limited.chain([(gloomiest_no(), GLOOMIEST_NO_LEAD_MAX)]);
            for ((Words { zh, en }, strategy), lead_max) in limited {
                report.counts.add("blind strategies", 1);
                let (got, chance) = (score(&questions, strategy), score(&questions, |_| 0));
                if got > chance + lead_max {
                    report.problem(
                        format!("{group} ({})", lang.as_tag()),
                        bilingual!(
                            zh: "总选{zh}能得{got:.0}分，乱猜是{chance:.0}分：改写选项，或者加题",
                            en: "choosing {en} scores {got:.0}, and chance {chance:.0}: reword options, or add questions",
                        ),
                    );
                }
            }
        }
    }
}

fn groups<'b>(
    book: &'b Book,
    labels: &Labels,
    lang: Lang,
    report: &mut Report,
) -> BTreeMap<&'b str, Vec<Vec<Offer>>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for lesson in &book.lessons {
        for (group, item) in questions(lesson).filter(|(_, item)| item.has_options()) {
            let gloomiest = labels.get(&lesson.id).and_then(|it| it.get(&item.id));
            let offers = offers(item, gloomiest.map_or(&[], Vec::as_slice), lang);
            let has_no = offers.iter().any(|offer| offer.agrees != Some(true));
            if has_no && !offers.iter().any(|offer| offer.is_gloomiest || offer.is_gloomiest_no) {
                report.problem(
                    format!("{LABELS}: {}: {}", lesson.id, item.id),
                    bilingual!(zh: "写上听起来最坏的选项", en: "name the option that sounds worst"),
                );
            }
            groups.entry(group).or_default().push(offers);
        }
        let exercises = groups.entry("exercises").or_default();
        for item in lesson.items().filter(|item| item.has_one_try()) {
            if let Kind::Change(change) = &item.kind {
                exercises.push(changes(&change.in_lang(lang)));
            }
        }
    }
    groups
}

fn questions(lesson: &Lesson) -> impl Iterator<Item = (&str, &Question)> {
    let current = || lesson.items().filter(|item| !item.is_retired && !lesson.is_self_test);
    let claims = current().filter(|item| is_claim(item)).map(|item| ("claims", item));
    let page = if lesson.is_self_test { &lesson.id } else { "questions on the pages" };
    let on_page = lesson.asked().map(move |item| (page, item));
    let asked =
        current().map(|item| ("questions of the review", item)).chain(claims).chain(on_page);
    let predictions = lesson.predictions.values();
    let shown = predictions.clone().filter(|item| !lesson.former_predictions.contains(&item.id));
    let shown = shown.map(|item| ("predict, on the pages", item));
    asked.chain(predictions.map(|item| ("predict", item))).chain(shown)
}

fn is_claim(item: &Question) -> bool {
    matches!(item.kind, Kind::Claim(_))
}

fn offers(item: &Question, gloomiest: &[String], lang: Lang) -> Vec<Offer> {
    let choices = item.choices();
    let agrees = |choice: &Choice| match &item.kind {
        Kind::Claim(claim) => claim.option(choice).map(|option| option.agrees),
        _ => None,
    };
    // A claim's only "no" needs no label.
    let no_count = choices.iter().filter(|choice| agrees(choice) == Some(false)).count();
    let offers = choices.iter().map(|choice| Offer {
        length: choice.text.in_lang(lang).chars().count(),
        is_gloomiest: !is_claim(item) && gloomiest.contains(&choice.id),
        is_gloomiest_no: agrees(choice) == Some(false)
            && (no_count == 1 || gloomiest.contains(&choice.id)),
        is_right: item.is_right(choice),
        agrees: agrees(choice),
        same_verdict: choices.iter().filter(|other| agrees(other) == agrees(choice)).count(),
    });
    offers.collect()
}

/// The options of an exercise. They name changes, so none is gloomier than another.
fn changes(item: &Change<String>) -> Vec<Offer> {
    let offers = item.controls.versions.iter().skip(1).map(|version| Offer {
        length: version.text.chars().count(),
        is_right: item.grade(&version.timeline).is_pass(),
        ..Offer::default()
    });
    offers.collect()
}

/// The points of 100 that a strategy can expect.
fn score(questions: &[Vec<Offer>], strategy: Strategy) -> f64 {
    mean(questions.iter().map(|offers| {
        let best = offers.iter().map(strategy).max();
        let chosen = offers.iter().filter(|it| Some(strategy(it)) == best);
        mean(chosen.map(|it| if it.is_right { 100.0 } else { 0.0 }))
    }))
}

fn mean(values: impl Iterator<Item = f64>) -> f64 {
    let (sum, count) = values.fold((0.0, 0.0), |(sum, count), it| (sum + it, count + 1.0));
    sum / count
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_strategy_shares_a_point_among_the_options_that_it_cannot_tell_apart() {
        let offer = |length, is_right| Offer {
            length,
            is_gloomiest: is_right,
            is_gloomiest_no: is_right,
            is_right,
            agrees: Some(!is_right),
            same_verdict: 1,
        };
        let questions =
            [vec![offer(9, true), offer(5, false)], vec![offer(7, true), offer(7, false)]];
        let scores = strategies().map(|(_, strategy)| score(&questions, strategy).to_string());
        assert_eq!(scores, ["75", "25", "100", "0", "100", "0", "50", "50"]);
        assert_eq!(score(&questions, gloomiest_no().1).to_string(), "100");
    }
}
