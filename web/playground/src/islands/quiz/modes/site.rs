//! The site as the host of a question: the browser's storage, the reader's cards, and the page's scripts.

use crate::{
    figures::{ConnectionsData, FigureProps},
    islands::quiz::{
        data::{Mode, QuizData},
        kinds::{Draft, Graded, Host, QuizContext, Timeline},
    },
    opener::{LabPage, put_away},
    surface::static_view,
    ui::{
        credits::credits_on_page,
        events::{AnswerDetail, PageEvent},
        props::{from_json, to_json},
        share,
        storage::{Area, memory},
        words::words,
    },
};
use fencelab_diagram::{layout::FigureAxis, paint::drawing};
use fencelab_lesson::{
    question::{Answer, Credit, Credits, Question},
    record::{KeptText, Store, StoredAnswer, key},
    review::{BeliefView, CheckedAnswer, FigureData},
};
use gloo_events::EventListener;
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::JsCast;
use web_sys::StorageEvent;
use yew::prelude::*;

/// The width of a diagram without controls, in pixels.
const STILL_WIDTH: u32 = 640;

/// These questions, on the page that has this data.
pub fn quiz_context(data: &Rc<QuizData>, questions: Vec<Question<String>>) -> QuizContext {
    QuizContext {
        lang: data.lang,
        name: data.lesson.clone(),
        questions,
        heading: if data.mode() == Mode::Lesson { "h3" } else { "h2" },
        shows_text: data.shows_text,
        is_still: data.still,
        host: Box::new(Site { data: data.clone(), latest: RefCell::default() }),
    }
}

/// Tells the page about an answer: it may have to report a score.
pub fn announce(lesson: &str, question: &Question<String>, graded: &Graded) {
    PageEvent::Answer(answer_detail(lesson, question, graded)).send_to_window();
}

/// [`announce`] for a quiz that is in no lesson. The event bubbles up from this element. It has an exercise's text,
/// since nothing else keeps that.
pub fn announce_from(root: &NodeRef, question: &Question<String>, graded: &Graded) {
    let mut detail = answer_detail("", question, graded);
    if let Answer::Changed(text) = &graded.answer {
        detail.text = Some(text.clone());
    }
    PageEvent::Answer(detail).send_from(root);
}

fn answer_detail(lesson: &str, question: &Question<String>, graded: &Graded) -> AnswerDetail {
    let mut detail = AnswerDetail {
        lesson: lesson.to_owned(),
        question: question.id.clone(),
        kind: question.published_kind(),
        correct: graded.is_right,
        confidence: if graded.is_guess { "guess" } else { "" },
        belief: question.chosen(&graded.answer).and_then(|choice| choice.belief.clone()),
        ..AnswerDetail::default()
    };
    match &graded.answer {
        Answer::Chosen(id) => detail.option = Some(id.clone()),
        Answer::Ticked(ids) => detail.options = Some(ids.iter().cloned().collect()),
        Answer::Nothing | Answer::Changed(_) | Answer::Ordered(_) => {}
    }
    detail
}

struct Site {
    data: Rc<QuizData>,
    /// The credits of this visit's answers, which storage may not have.
    latest: RefCell<Credits>,
}

impl Site {
    /// The review asks each question anew.
    fn keeps_answers(&self) -> bool {
        !self.data.still && self.data.mode() != Mode::Review
    }
}

/// A figure is an element that the page's script brings alive, as it does with those of a lesson.
impl Host for Site {
    fn timeline(&self, timeline: Timeline<'_>) -> Html {
        let Timeline { name, text, names, deciding, opens_editor, .. } = timeline;
        let QuizData { lang, lesson, figure, .. } = &*self.data;
        if cfg!(feature = "ssr") && self.data.still {
            let drawing = static_view(&drawing(text, *lang, STILL_WIDTH, false));
            return html! { <div class="fl-drawing" tabindex="0">{ drawing }</div> };
        }

        let setup = timeline.applied_to(FigureProps::example_setup(names, figure.as_ref()));
        let props = FigureProps { deciding, ..FigureProps::new(lesson, name, text, setup, *lang) };
        html! {
            <fencelab-timeline lang={lang.as_tag()} name={name.to_owned()} data-props={to_json(&props)}
                data-edit={opens_editor.then_some("")} />
        }
    }

    fn axis(&self, text: &str, names: &[(String, String)]) -> FigureAxis {
        let own = || FigureAxis::of_text(text, FigureProps::example_setup(names, None));
        self.data.axis.unwrap_or_else(own)
    }

    fn figure(&self, figure: &str, name: &str, promise: &str) -> Option<Html> {
        let lang = self.data.lang.as_tag();
        let name = name.to_owned();
        let promise = promise.to_owned();
        Some(match &self.data.figures.get(figure)?.data {
            FigureData::Timeline(json) => {
                let lesson = self.data.lesson.clone();
                let mut props = FigureProps { lesson, name: name.clone(), ..from_json(json)? };
                Rc::make_mut(&mut props.setup).promise = promise;
                html! { <fencelab-timeline {lang} {name} data-props={to_json(&props)} /> }
            }
            FigureData::Connections(json) => {
                let data = ConnectionsData { id: name.clone(), promise, ..from_json(json)? };
                html! { <fencelab-connections {lang} {name} data-props={to_json(&data)} /> }
            }
        })
    }

    fn fails(&self, figure: &str) -> Option<bool> {
        Some(self.data.figures.get(figure)?.fails)
    }

    fn belief(&self, id: &str) -> Option<&BeliefView> {
        self.data.beliefs.get(id)
    }

    fn address(&self, path: &str) -> Option<String> {
        self.data.address(path)
    }

    fn link_button(&self, text: &str) -> Html {
        share::link_to(text, words(self.data.lang).link)
    }

    fn stored_answer(&self, question: &Question<String>) -> Option<Answer> {
        let stored = StoredAnswer::load(&Area::Browser, &self.data.lesson, &question.id);
        stored.filter(|_| self.keeps_answers())?.answer_to(question)
    }

    fn save_answer(&self, question: &Question<String>, answer: &Answer, is_guess: bool) -> bool {
        let stored = StoredAnswer::new(question, answer, is_guess);
        !self.keeps_answers() || stored.save(&Area::Browser, &self.data.lesson, &question.id)
    }

    fn report(&self, question: &Question<String>, graded: &Graded) -> bool {
        let answer = CheckedAnswer {
            item: question,
            option: question.chosen(&graded.answer).map(|choice| choice.id.as_str()),
            is_right: graded.is_right,
            is_lucky: graded.is_lucky,
            is_in_review: self.data.mode() == Mode::Review,
        };
        let is_saved = memory().answered(answer, &self.data.topics);
        self.latest.borrow_mut().insert(question.id.clone(), Credit::of_latest(graded.is_right));
        announce(&self.data.lesson, question, graded);
        is_saved
    }

    /// Where no host scores an attempt, the answer on the screen counts.
    fn credits(&self, questions: &[Question<String>]) -> Credits {
        let mut credits = self.latest.borrow().clone();
        credits.extend(credits_on_page().unwrap_or_default());
        for question in questions {
            if !credits.contains_key(&question.id)
                && let Some(answer) = self.stored_answer(question)
            {
                let credit = Credit::of_latest(question.was_solved_by(&answer));
                credits.insert(question.id.clone(), credit);
            }
        }
        credits
    }

    fn draft(&self, question: &Question<String>) -> Option<Box<dyn Draft>> {
        let key = key::edit(&self.data.lesson, &question.id);
        self.keeps_answers().then(|| Box::new(StoredDraft { key }) as _)
    }
}

/// The text of an exercise, under the same keys as an edited figure.
struct StoredDraft {
    key: String,
}

impl Draft for StoredDraft {
    fn key(&self) -> String {
        self.key.clone()
    }

    fn load(&self) -> KeptText {
        KeptText::load(&Area::Browser, &self.key)
    }

    /// A stored text is overwritten only once it has another place.
    fn save(&self, kept: &KeptText, shown: &str) -> bool {
        let displaced = self.load().replaced;
        let displaced = displaced.filter(|old| old != shown && Some(old) != kept.replaced.as_ref());
        let save_replaced = |text: &String| Area::Browser.save(&key::replaced(&self.key), text);

        displaced.is_none_or(|old| put_away(LabPage::Timeline, &old))
            && kept.replaced.as_ref().is_none_or(save_replaced)
            && kept.save(&Area::Browser, &self.key)
    }

    fn follow(&self, on_text: Callback<Option<String>>) -> Option<EventListener> {
        let key = self.key();
        Some(EventListener::new(&web_sys::window()?.into(), "storage", move |event| {
            let event: &StorageEvent = event.unchecked_ref();
            if event.key().as_ref() == Some(&key) {
                on_text.emit(event.new_value());
            }
        }))
    }
}
