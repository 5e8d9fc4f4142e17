//! A reader's way through a self-test, and what is stored of it.

use crate::{
    islands::quiz::{data::QuizData, kinds::Graded},
    ui::storage::{Area, memory},
};
use fencelab_lesson::{
    question::{Answer, Question},
    record::{
        StoredAnswer, TestForm, TestResult, earlier_beliefs, key, parts_of_pick,
        save_earlier_beliefs,
    },
    review::{CheckedAnswer, TopicView},
};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Event, StorageEvent};

#[derive(Clone, PartialEq, Default)]
pub struct TestState {
    /// The ids of the attempt's questions.
    pub question_ids: Vec<String>,
    /// For each question, the answer that the reader has given.
    pub answers: Vec<Option<Graded>>,
    /// The option that's chosen on the screen, and not yet given.
    pub picked: Answer,
    /// In a finished test that follows another, the ids of the beliefs that the reader held before.
    pub earlier_beliefs: Vec<String>,
    /// The first finished attempt, once the reader has started again.
    pub first: Option<Rc<TestState>>,
    /// Whether the screen shows that attempt.
    pub shows_first: bool,
    /// Whether saving has failed.
    pub is_lost: bool,
}

impl TestState {
    pub fn load(data: &QuizData) -> Self {
        let load_answer = |question: &Question<String>| {
            let stored = StoredAnswer::load(&Area::Browser, &data.lesson, &question.id)?;
            let is_lucky = stored.is_guess;
            Some(Graded { is_lucky, ..Graded::new(question, stored.answer_to(question)?, false) })
        };
        let question_ids = match own_form(data) {
            Some(form) => form.attempt(&Area::Browser),
            None => ids_on_page(data),
        };
        let first = TestResult::load_first(&Area::Browser, &data.lesson).filter(|_| !data.still);
        Self {
            first: first.map(|result| Rc::new(Self::of_result(result, data))),
            answers: question_ids.iter().map(|id| load_answer(data.question(id)?)).collect(),
            question_ids,
            earlier_beliefs: earlier_beliefs(&Area::Browser, &data.lesson),
            ..Self::default()
        }
    }

    /// An answer that no longer fits its question is left out.
    fn of_result(result: TestResult, data: &QuizData) -> Self {
        let mut state = Self { earlier_beliefs: result.earlier_beliefs, ..Self::default() };
        for (id, given) in result.answers {
            let Some(question) = data.question(&id) else { continue };
            let stored = StoredAnswer { given, is_guess: false };
            let Some(answer) = stored.answer_to(question) else { continue };
            state.question_ids.push(id);
            state.answers.push(Some(Graded::new(question, answer, false)));
        }
        state
    }

    /// The attempt that's on the screen.
    pub fn shown(&self) -> &Self {
        self.first.as_deref().filter(|_| self.shows_first).unwrap_or(self)
    }

    /// The attempt's questions.
    pub fn questions<'a>(&self, data: &'a QuizData) -> Vec<&'a Question<String>> {
        self.question_ids.iter().filter_map(|id| data.question(id)).collect()
    }

    /// Starts another attempt. The first result and the cards stay, and so does a host's score.
    pub fn restarted(&self, data: &QuizData) -> Self {
        let question_ids = ids_on_page(data);
        let form = data.self_test.as_ref().map(|test| &test.form);
        let is_saved = form.is_none_or(|form| form.restart(&Area::Browser, &self.question_ids));
        // Where nothing can be stored, the first result lasts as long as the page.
        let first = Self::load(data).first.or_else(|| self.first.clone());
        Self {
            answers: vec![None; question_ids.len()],
            question_ids,
            first: first.or_else(|| Some(Rc::new(self.clone()))),
            is_lost: !is_saved,
            ..Self::default()
        }
    }

    pub fn is_finished(&self) -> bool {
        self.current() == self.answers.len()
    }

    /// The place of the first open question or, at the end, the number of questions.
    pub fn current(&self) -> usize {
        self.answers.iter().take_while(|answer| answer.is_some()).count()
    }

    /// Stores an answer, and after the last one, moves the cards.
    pub fn answered(&self, place: usize, answer: Answer, data: &QuizData) -> Self {
        // "Back" can bring a page that hasn't heard of later answers.
        let stored = Self::load(data);
        let is_other_attempt = stored.question_ids != self.question_ids && !self.is_lost;
        if is_other_attempt || stored.answers.get(place).is_some_and(Option::is_some) {
            return stored;
        }

        let question = self.questions(data)[place];
        let stored = StoredAnswer::new(question, &answer, false);
        let mut next = Self { picked: Answer::Nothing, ..self.clone() };
        if let Some(form) = own_form(data) {
            next.is_lost |= !form.save_attempt(&Area::Browser, &self.question_ids);
        }
        next.is_lost |= !stored.save(&Area::Browser, &data.lesson, &question.id);
        next.answers[place] = Some(Graded::new(question, answer, false));
        if next.is_finished() {
            next.finish(data);
        }
        next
    }

    fn finish(&mut self, data: &QuizData) {
        let memory = memory();
        // The cards are about to forget what this test clears, and the lessons may have cleared the first test's.
        if let Some(first_test) = data.self_test.as_ref().and_then(|test| test.first_form.as_ref())
        {
            let held = data.topics.iter().filter(|topic| {
                was_picked_in(first_test, topic) || !memory.named_by(topic).is_empty()
            });
            self.earlier_beliefs = held.map(|topic| topic.id.clone()).collect();
            self.is_lost |=
                !save_earlier_beliefs(&Area::Browser, &data.lesson, &self.earlier_beliefs);
        }

        let answers = self.questions(data).into_iter().zip(self.answers.iter().flatten());
        let answers = answers.map(|(item, graded)| CheckedAnswer {
            item,
            option: item.chosen(&graded.answer).map(|choice| choice.id.as_str()),
            is_right: graded.is_right,
            is_lucky: graded.is_lucky,
            is_in_review: false,
        });
        self.is_lost |= !memory.finished_test(&answers.collect::<Vec<_>>(), &data.topics);
    }
}

/// The form whose attempts this browser keeps. `None` where a host's attempt has chosen the questions.
fn own_form(data: &QuizData) -> Option<&TestForm> {
    let test = data.self_test.as_ref()?;
    (!test.has_attempt && !data.still).then_some(&test.form)
}

pub fn ids_on_page(data: &QuizData) -> Vec<String> {
    data.quiz.items.iter().map(|question| question.id.clone()).collect()
}

/// Whether a `storage` event says that another tab has gone on with this test.
pub fn is_changed_by(event: &Event, data: &QuizData) -> bool {
    let key = event.dyn_ref::<StorageEvent>().and_then(StorageEvent::key);
    key.is_some_and(|key| key::is_answer_in(&data.lesson, &key))
}

fn was_picked_in(test: &TestForm, topic: &TopicView) -> bool {
    let mut options = topic.stated_by.iter().filter_map(|pick| parts_of_pick(pick));
    options.any(|(question, option)| {
        let given = test.first_answer(&Area::Browser, question);
        given.is_some_and(|given| given == option || given.split(' ').any(|id| id == option))
    })
}
