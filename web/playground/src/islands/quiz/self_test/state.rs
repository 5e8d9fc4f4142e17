//! A reader's way through a self-test, and what is stored of it.

use crate::{
    islands::quiz::{
        answer::Answer,
        data::{QuizData, SelfTestData},
    },
    ui::{storage::Area, storage::memory},
};
use fencelab_lesson::record::{StoredAnswer, earlier_beliefs, key, save_earlier_beliefs};
use fencelab_lesson::review::{CheckedAnswer, TopicView};
use wasm_bindgen::JsCast;
use web_sys::{Event, StorageEvent};

#[derive(Clone, PartialEq, Default)]
pub struct TestState {
    /// One for each question. Those that the reader has given are `checked`.
    pub answers: Vec<Answer>,
    /// The id of the option that's chosen on the screen, and not yet given.
    pub picked: String,
    /// In a finished test that follows another, the ids of the beliefs that the reader held before.
    pub earlier_beliefs: Vec<String>,
    /// Whether saving has failed.
    pub is_lost: bool,
}

impl TestState {
    pub fn load(data: &QuizData) -> Self {
        let answers = data.items.iter().map(|item| Answer::load(&data.lesson, item));
        Self {
            answers: answers.collect(),
            earlier_beliefs: earlier_beliefs(&Area::Browser, &data.lesson),
            ..Self::default()
        }
    }

    /// Forgets the answers. The cards stay, and so does a host's score.
    pub fn restart(data: &QuizData) -> Self {
        for item in &data.items {
            StoredAnswer::forget(&Area::Browser, &data.lesson, &item.id);
        }
        Self { answers: vec![Answer::default(); data.items.len()], ..Self::default() }
    }

    /// The place of the first open question or, at the end, the number of questions.
    pub fn current(&self) -> usize {
        self.answers.iter().take_while(|answer| answer.checked).count()
    }

    /// Stores an answer, and after the last one, moves the cards. `given` is empty for "I don't know".
    pub fn answered(
        &self,
        place: usize,
        given: String,
        data: &QuizData,
        test: &SelfTestData,
    ) -> Self {
        // "Back" can bring a page that hasn't heard of later answers.
        let stored = Self::load(data);
        if stored.answers[place].checked {
            return stored;
        }

        let mut answer = Answer { given, checked: true, ..Answer::default() };
        answer.save(&data.lesson, &data.items[place]);

        let mut next = self.clone();
        next.picked.clear();
        next.is_lost |= answer.lost;
        next.answers[place] = answer;
        if next.current() == data.items.len() {
            next.finish(data, test);
        }
        next
    }

    fn finish(&mut self, data: &QuizData, test: &SelfTestData) {
        let memory = memory();
        // The cards are about to forget what this test clears, and the lessons may have cleared the first test's.
        if let Some(first_test) = &test.follows {
            let held = data.topics.iter().filter(|topic| {
                was_picked_in(first_test, topic) || !memory.named_by(topic).is_empty()
            });
            self.earlier_beliefs = held.map(|topic| topic.id.clone()).collect();
            self.is_lost |=
                !save_earlier_beliefs(&Area::Browser, &data.lesson, &self.earlier_beliefs);
        }

        let answers = data.items.iter().zip(&self.answers).map(|(item, answer)| CheckedAnswer {
            item,
            option: answer.chosen(item).map(|choice| choice.id.as_str()),
            is_right: answer.is_right(item),
            is_lucky: answer.is_lucky(),
            is_in_review: false,
        });
        self.is_lost |= !memory.finished_test(&answers.collect::<Vec<_>>(), &data.topics);
    }
}

/// Whether a `storage` event says that another tab has gone on with this test.
pub fn is_changed_by(event: &Event, data: &QuizData) -> bool {
    let key = event.dyn_ref::<StorageEvent>().and_then(StorageEvent::key);
    key.is_some_and(|key| key::is_answer_in(&data.lesson, &key))
}

fn was_picked_in(test: &str, topic: &TopicView) -> bool {
    let mut options = topic.stated_by.iter().filter_map(|pick| pick.split_once('/'));
    options.any(|(question, option)| {
        StoredAnswer::load(&Area::Browser, test, question)
            .is_some_and(|stored| stored.given == option)
    })
}
