//! Questions with other numbers, for practice: every time in a question is multiplied by one factor, in its timelines,
//! its claims and its words. A variant counts only if it runs just as the original does.

use fencelab::{Run, sim::Event, time::Ms, timeline::parse};
use fencelab_lesson::question::{ChooseOption, Key, Kind, Question};
use std::mem::discriminant;

const FACTORS: [u32; 5] = [2, 5, 3, 6, 4];

/// The units of timelines and of prose.
const UNITS: [&str; 17] = [
    "ms",
    "s",
    "m",
    "h",
    "min",
    "millisecond",
    "milliseconds",
    "second",
    "seconds",
    "minute",
    "minutes",
    "hour",
    "hours",
    "毫秒",
    "秒",
    "分钟",
    "小时",
];

/// Numbers as words, which can't be multiplied.
const SPELLED: &str = "a an one two three four five six seven eight nine ten twelve fifteen twenty thirty forty fifty sixty \
    一 二 两 三 四 五 六 七 八 九 十 百 半 个";

/// The variants of a question with choices. There may be none: without a timeline, nothing would show that its key
/// stays right.
pub fn variants(item: &Question<String>) -> Vec<Question<String>> {
    FACTORS.into_iter().filter_map(|factor| variant(item, factor)).collect()
}

fn variant(item: &Question<String>, factor: u32) -> Option<Question<String>> {
    let Kind::Choose(original) = &item.kind else { return None };
    // A mark isn't checked again with other numbers.
    let is_marked = original.options.iter().any(|option| option.key.mark().is_some());
    if is_marked || item.is_retired {
        return None;
    }

    let mut words: Vec<String> = item.texts().into_iter().map(|(_, text)| text).collect();
    words.push(original.all_expects());
    let scaled_words = |text: &str| scaled(text, factor).filter(|text| !spells_a_time(text));
    let mut new = item.try_map(|_, text| scaled_words(text).ok_or(())).ok()?;
    let Kind::Choose(choose) = &mut new.kind else { return None };

    let mut timelines = Vec::from_iter(&mut choose.timeline);
    for (option, before) in choose.options.iter_mut().zip(&original.options) {
        let ChooseOption { choice, key, timeline, refute, .. } = option;
        // A figure of the course keeps its times, so the feedback on it can't have others.
        if choice.figure.is_some() && choice.feedback != before.choice.feedback {
            return None;
        }
        if let Key::Expects(lines) = key {
            *lines = scaled_words(lines)?;
        }
        timelines.extend(timeline.iter_mut().chain(refute));
    }
    for text in timelines {
        let before = run(text)?;
        *text = scaled(text, factor)?;
        let after = run(text)?;
        let is_alike = |(old, new): (&Event, &Event)| {
            // A token that comes from a clock changes, too.
            let changed = old.kind.token().filter(|_| old.kind.token() != new.kind.token());
            let is_quoted =
                changed.is_some_and(|token| words.iter().any(|it| it.contains(&token.to_string())));
            discriminant(&old.kind) == discriminant(&new.kind)
                && old.at.0.checked_mul(factor) == Some(new.at.0)
                && !is_quoted
        };
        if before.events.len() != after.events.len()
            || !before.events.iter().zip(&after.events).all(is_alike)
        {
            return None;
        }
    }
    let key = |question: &Question<String>| -> Vec<bool> {
        question.choices().into_iter().map(|choice| question.is_right(choice)).collect()
    };
    (key(&new) == key(item)).then_some(new)
}

fn run(text: &str) -> Option<Run> {
    let parsed = parse(text);
    parsed.is_readable().then(|| fencelab::run(&parsed.timeline))
}

/// Multiplies each number that has a unit of time.
fn scaled(text: &str, factor: u32) -> Option<String> {
    let (mut out, mut rest) = (String::new(), text);
    while let Some(start) = rest.find(|it: char| it.is_ascii_digit()) {
        out += &rest[..start];
        let digits = rest[start..].split(|it: char| !it.is_ascii_digit() && it != '.').next()?;
        let number = digits.trim_end_matches('.');
        rest = &rest[start + number.len()..];
        if begins_with_unit(rest) && !out.ends_with(|it: char| it.is_ascii_alphabetic()) {
            // Whatever the unit is, this reads three decimals exactly.
            let thousandths = format!("{number}s").parse::<Ms>().ok()?.0.checked_mul(factor)?;
            let product = format!("{}.{:03}", thousandths / 1_000, thousandths % 1_000);
            out += product.trim_end_matches('0').trim_end_matches('.');
        } else {
            out += number;
        }
    }
    Some(out + rest)
}

fn begins_with_unit(text: &str) -> bool {
    let text = text.trim_start_matches([' ', '\u{a0}', '-']);
    let word = text.split(|it: char| !it.is_ascii_alphabetic()).next();
    UNITS
        .iter()
        .any(|unit| if unit.is_ascii() { word == Some(unit) } else { text.starts_with(unit) })
}

fn spells_a_time(text: &str) -> bool {
    let (text, is_letter) = (text.to_lowercase(), |it: char| it.is_ascii_alphabetic());
    SPELLED.split(' ').flat_map(|number| text.match_indices(number)).any(|(at, number)| {
        let (before, after) = (&text[..at], &text[at + number.len()..]);
        let is_part =
            number.is_ascii() && (before.ends_with(is_letter) || after.starts_with(is_letter));
        !is_part && begins_with_unit(after)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::{
        book::{Author, Book},
        topic,
    };
    use fencelab::wording::Lang;
    use std::path::Path;

    #[test]
    fn times_are_multiplied_and_other_numbers_stay() {
        let text =
            "8.5s worker-1 sends 41, 9.99 and k8s for 10\u{a0}s. 暂停20秒。A 5-second lease, 60%.";
        let twice =
            "17s worker-1 sends 41, 9.99 and k8s for 20\u{a0}s. 暂停40秒。A 10-second lease, 60%.";
        assert_eq!(scaled(text, 2).as_deref(), Some(twice));
        assert_eq!(
            ["A minute later", "等十秒", "as the second one"].map(spells_a_time),
            [true, true, false]
        );
    }

    #[test]
    fn each_misconception_can_be_practiced_with_other_numbers_or_another_question() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
        let book = Book::read(&folder, Author::Project).expect("the lessons");
        for lang in Lang::ALL {
            let mut left: Vec<&str> = book.beliefs.iter().map(|it| it.id.as_str()).collect();
            for item in book.lessons.iter().flat_map(|lesson| lesson.items()) {
                if variants(&item.in_lang(lang)).len() == FACTORS.len() {
                    left.retain(|id| *id != item.misconception);
                }
            }
            left.retain(|id| topic::view(id, &book).offered_by.len() < 2);
            assert!(left.is_empty(), "{lang:?}: {left:?}");
        }
    }
}
