//! A seeded reader for each belief goes through this project's course, and through months of review.

use super::{QuizFile, Reader, Reply, Site};
use crate::{Author, content::book::Book};
use fencelab_lesson::{
    question::{Kind, Question},
    review::TopicView,
};
use std::{
    collections::{BTreeMap, BTreeSet},
    hash::{DefaultHasher, Hash, Hasher},
    path::Path,
    sync::LazyLock,
};

const SEEDS: u64 = 4;
const DAYS: usize = 100;

pub static COURSE: LazyLock<Site> = LazyLock::new(|| {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    let book = Book::read(&folder, Author::Project).expect("the lessons");
    let site = Site::of(&book);
    assert_eq!(site.review.topics.len(), book.beliefs.len());
    site
});

fn random(seed: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    seed.hash(&mut hasher);
    hasher.finish()
}

/// Picks the belief's option wherever it's offered, and sometimes tries again after the feedback.
fn believe(
    reader: &mut Reader<'_>,
    belief: &str,
    (file, item): (&QuizFile, &Question<String>),
    seed: u64,
) {
    let Some(option) =
        item.choices().into_iter().find(|choice| choice.belief.as_deref() == Some(belief))
    else {
        return reader.reply(file, item, Reply::Right);
    };
    reader.reply(file, item, Reply::Wrong(&option.id));
    if random((seed, &item.id, reader.memory.now)).is_multiple_of(2) {
        reader.reply(file, item, Reply::Lucky);
    }
}

/// A believer who has answered the questions and guesses of all pages, in a seeded order.
fn believer(belief: &str, seed: u64) -> Reader<'static> {
    let mut reader = Reader::new(&COURSE);
    let mut questions: Vec<_> = COURSE.questions().collect();
    questions.sort_by_key(|(_, item)| random((seed, &item.id)));

    let mut has_picked = false;
    for (file, item) in questions {
        believe(&mut reader, belief, (file, item), seed);
        has_picked |= item.offers(belief);
        assert_eq!(
            reader.named(),
            Vec::from_iter(has_picked.then_some(belief)),
            "{}, seed {seed}",
            item.id
        );
    }
    reader
}

#[test]
fn the_review_names_a_believers_belief_and_no_other_and_never_clears_it() {
    for TopicView { id: belief, .. } in &COURSE.review.topics {
        for seed in 0..SEEDS {
            let mut reader = believer(belief, seed);
            for day in 0..DAYS {
                let mut asked = reader.due_tomorrow();
                assert!(asked.iter().any(|item| item.offers(belief)), "{belief} on day {day}");
                if random((seed, day)).is_multiple_of(3) {
                    asked.extend(reader.practice(day));
                }
                for item in asked {
                    assert!(!item.is_retired, "{}", item.id);
                    believe(&mut reader, belief, (&COURSE.review, item), seed);
                    assert_eq!(reader.named(), [belief], "{}, seed {seed}", item.id);
                    assert_eq!(reader.missed(), [belief], "{}, seed {seed}", item.id);
                }
            }
        }
    }
}

#[test]
fn a_believer_who_starts_with_practice_is_found() {
    for topic in COURSE.review.topics.iter().filter(|topic| !topic.is_retired) {
        let mut reader = Reader::new(&COURSE);
        for round in 0..DAYS {
            for item in reader.practice(round) {
                believe(&mut reader, &topic.id, (&COURSE.review, item), 0);
            }
        }
        assert_eq!(reader.named(), [&topic.id]);
    }
}

#[test]
fn a_believer_who_learns_is_cleared_by_another_question_and_climbs() {
    for topic in &COURSE.review.topics {
        let mut reader = believer(&topic.id, 0);
        let named_by = reader.memory.named_by(topic).pop().expect(&topic.id);
        let [item] = reader.due_tomorrow().try_into().expect("only that is due");
        assert!(item.id != named_by || topic.is_retired, "{named_by} is asked again");

        reader.reply(&COURSE.review, item, Reply::Right);
        assert!(reader.named().is_empty() && reader.missed().is_empty(), "{}", topic.id);
        assert_eq!(reader.memory.card(&topic.id).expect("it stays").ladder.step, 1);
    }
}

#[test]
fn practice_gives_a_new_reader_every_question_but_the_retired_ones() {
    let mut reader = Reader::new(&COURSE);
    let mut asked = BTreeSet::new();
    for round in 0..DAYS {
        for item in reader.practice(round) {
            asked.insert(&item.id);
            reader.reply(&COURSE.review, item, Reply::Right);
        }
    }

    let retired = ["conflict-means-holder", "grace-delay", "object-lock"];
    let items = COURSE.review.quiz.items.iter();
    let current = items.filter(|item| !item.is_retired && !retired.contains(&&*item.misconception));
    assert_eq!(asked, current.map(|item| &item.id).collect());
}

#[test]
fn the_beliefs_that_6db2e749_has_named_stay_named_until_they_are_put_right() {
    let stored = include_str!("../../../../../tests/stored/local-storage/6db2e749-mistakes.json");
    let stored: BTreeMap<String, String> = serde_json::from_str(stored).expect("storage");
    let unnamed = ["application-check", "counter-deleted", "number-second", "watermark-restored"];
    for (key, card) in stored {
        let Some(belief) = key.strip_prefix("fencelab:1:card:") else { continue };
        let mut reader = Reader::new(&COURSE);
        reader.memory.store.get_mut().insert(key.clone(), card);
        reader.memory.missed(belief);
        assert!(reader.named() == [belief] || unnamed.contains(&belief), "{belief}");

        let [item] = reader.due_tomorrow().try_into().expect(belief);
        reader.reply(&COURSE.review, item, Reply::Right);
        assert!(reader.missed().is_empty(), "{belief}");
    }
}

#[test]
fn a_question_that_has_named_a_belief_neither_clears_it_nor_comes_before_the_others() {
    let mut reader = Reader::new(&COURSE);
    let offering = COURSE
        .questions()
        .filter(|(_, item)| matches!(item.kind, Kind::Claim(_)) && item.offers("expiry"));
    let missed: Vec<_> = offering.take(2).collect();
    for (file, item) in &missed {
        let option =
            item.choices().into_iter().find(|choice| choice.belief.as_deref() == Some("expiry"));
        reader.reply(file, item, Reply::Wrong(&option.expect("it's offered").id));
    }
    let [next] = reader.due_tomorrow().try_into().expect("one question");
    assert!(missed.iter().all(|(_, item)| item.id != next.id));

    let (file, first) = missed[0];
    reader.reply(file, first, Reply::Right);
    assert_eq!(reader.named(), ["expiry"]);
}
