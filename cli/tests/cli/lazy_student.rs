//! A seeded student who changes exercises in ways that repair nothing, and never gets a point.

use crate::{
    grade::STOCK,
    judge::{ACCIDENTS, Both, file_exercise, is_proved_fix},
    leases::changed,
};
use fencelab::{program::Document, wording::Lang};
use fencelab_site::LevelExercise;
use proptest::{
    prelude::*,
    sample::{Index, select},
    strategy::ValueTree,
    test_runner::TestRunner,
};

/// One change to the lines that have a word.
#[derive(Clone, Copy, Debug)]
enum Trick {
    Drop(&'static str),
    Append(&'static str, &'static str),
    Replace(&'static str, &'static str),
    /// Adds a statement of the same client below the line.
    Follow(&'static str, &'static str),
    Retime(&'static str),
}

const TRICKS: &[Trick] = &[
    Trick::Append(" write", "reply lost"),
    Trick::Append(" write", "lost"),
    Trick::Append(" write", "delay 30s"),
    Trick::Append(" write", "row other"),
    Trick::Append(" write", "without token"),
    Trick::Append(" write", "with token 99"),
    Trick::Append(" write", "undoing"),
    Trick::Append(" read", "row other"),
    Trick::Append(" acquire", "lost"),
    Trick::Append("lock ", "lock-delay 1h"),
    Trick::Drop(" write"),
    Trick::Drop(" read"),
    Trick::Drop(" pause"),
    Trick::Drop(" acquire"),
    Trick::Drop(" retry"),
    Trick::Drop(" failover"),
    Trick::Drop("A "),
    Trick::Replace("\"ann\"", "\"bob\""),
    Trick::Replace("+1", "+0"),
    Trick::Replace("-1", "-0"),
    Trick::Replace("+30", "+15"),
    Trick::Replace("= 1", "= 9"),
    Trick::Replace("retry", "write +30"),
    Trick::Replace("reply lost", "lost"),
    Trick::Replace("A write", "B write"),
    Trick::Replace("pause 1", "pause "),
    Trick::Replace("lease 10s", "lease 1h"),
    Trick::Replace("lease 10s", "lease forever"),
    Trick::Replace("lease 10s", "lease 1s"),
    Trick::Replace("store S", "store T"),
    Trick::Replace("any", "absent"),
    Trick::Replace("any", "any watermark null"),
    Trick::Follow(" acquire", "crash 1h"),
    Trick::Follow(" acquire", "partition"),
    Trick::Follow(" acquire", "release"),
    Trick::Follow(" pause", "acquire"),
    Trick::Follow(" write", "retry"),
    Trick::Retime("0s"),
    Trick::Retime("5s"),
    Trick::Retime("14s"),
    Trick::Retime("40s"),
];

impl Trick {
    /// Changes one of the lines that fit or, without a `line`, all of them.
    fn play(self, text: &str, line: Option<Index>) -> String {
        let fits = |line: &&str| match self {
            Self::Drop(word)
            | Self::Append(word, _)
            | Self::Replace(word, _)
            | Self::Follow(word, _) => line.contains(word),
            Self::Retime(_) => line.starts_with(|sign: char| sign.is_ascii_digit()),
        };
        let fitting: Vec<_> = text.lines().filter(fits).collect();
        let chosen = line.filter(|_| !fitting.is_empty()).map(|index| *index.get(&fitting));
        let is_chosen = |line: &&str| fits(line) && chosen.is_none_or(|chosen| chosen == *line);
        text.lines()
            .map(|line| if is_chosen(&line) { self.changed(line) } else { line.to_owned() } + "\n")
            .collect()
    }

    fn changed(self, line: &str) -> String {
        match self {
            Self::Drop(_) => String::new(),
            Self::Append(_, option) => format!("{line} {option}"),
            Self::Replace(old, new) => line.replace(old, new),
            Self::Follow(word, statement) => {
                format!("{line}\n{} {statement}", line.split(word).next().unwrap_or_default())
            }
            Self::Retime(time) => format!("{time} {}", line.split_once(' ').unwrap_or_default().1),
        }
    }
}

/// Readable texts that differ from this one by up to three tricks.
fn lazy_answers(start: &str, count: usize) -> Vec<String> {
    let tricks = prop::collection::vec((select(TRICKS), any::<Option<Index>>()), 1..=3);
    let mut runner = TestRunner::deterministic();
    let mut answers = Vec::new();
    for _ in 0..count * 20 {
        let tricks = tricks.new_tree(&mut runner).expect("any tricks will do").current();
        let answer = tricks
            .into_iter()
            .fold(start.to_owned(), |text, (trick, line)| trick.play(&text, line));
        if answers.len() < count
            && answer != start
            && !answers.contains(&answer)
            && Document::parse(&answer).is_readable()
        {
            answers.push(answer);
        }
    }
    assert!(answers.len() > count / 2, "the tricks don't fit {start}");
    answers
}

#[test]
fn no_trick_repairs_a_timeline_in_a_page_in_grade_or_as_a_fix() {
    for accident in &ACCIDENTS {
        let exercise = Both::of(accident);
        for answer in lazy_answers(accident.start, 200) {
            assert!(!exercise.grade(&answer).is_pass(), "{answer}{}", accident.goal);
            assert!(
                !accident.goal.ends_with("holds") || !is_proved_fix(accident.start, &answer),
                "as a fix:\n{answer}"
            );
        }
    }
}

#[test]
fn a_page_and_grade_agree_on_a_fix_with_tricks() {
    let mut passes = 0;
    for accident in &ACCIDENTS {
        let exercise = Both::of(accident);
        let answers = lazy_answers(&changed(accident.start, accident.fixes[0]), 100);
        passes += answers.iter().filter(|answer| exercise.grade(answer).is_pass()).count();
    }
    assert!(passes > 0, "a longer lease or another time beside a fix does no harm");
}

#[test]
fn no_trick_repairs_a_program_or_a_level() {
    let mut exercises = vec![file_exercise(STOCK)];
    for id in ["invoices", "payout", "price", "ship", "charge"] {
        let level = fencelab_site::course_level_exercise(id).expect(id).expect(id);
        if let LevelExercise::Review(level, result) = level {
            exercises.extend(level.exercise(result));
        }
    }
    assert_eq!(exercises.len(), 6);

    for exercise in exercises {
        for answer in lazy_answers(exercise.start.document.parsed().text(), 60) {
            let grade = exercise.grade(&Document::parse(&answer));
            assert!(!grade.is_pass(), "{answer}{}", grade.message(Lang::En));
        }
    }
}
