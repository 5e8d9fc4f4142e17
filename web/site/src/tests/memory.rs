//! Plays readers against the review's rules, with the data that pages get.

mod course;
mod rules;
mod self_test;

use crate::{
    content::book::Book,
    render::{island_data, review},
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    question::{Question, Quiz},
    record::MapStore,
    review::{CheckedAnswer, Memory, TopicView},
};
use serde::Deserialize;

const DAY: u32 = 24 * 60;

/// The data of a quiz, a guess or the review.
#[derive(Deserialize)]
struct QuizFile {
    quiz: Quiz<String>,
    topics: Vec<TopicView>,
    #[serde(default)]
    review: bool,
    #[serde(rename = "selfTest")]
    self_test: Option<serde_json::Value>,
}

struct Site {
    pages: Vec<QuizFile>,
    review: QuizFile,
}

impl Site {
    fn of(book: &Book) -> Self {
        let mut pages = Vec::new();
        for (_, page) in book.prose() {
            let files = island_data::files(page, book, Lang::En);
            for file in files.iter().filter(|file| !matches!(file, island_data::DataFile::Level(_)))
            {
                let json = file.json(page, book, Lang::En).expect("its figures are good");
                pages.push(serde_json::from_str(&json).expect("a quiz"));
            }
        }
        let review = review::questions(book, Lang::En).expect("its figures are good");
        Self { pages, review: serde_json::from_value(serde_json::json!(review)).expect("a quiz") }
    }

    /// Each question and guess outside the review and the self-tests.
    fn questions(&self) -> impl Iterator<Item = (&QuizFile, &Question<String>)> {
        self.pages
            .iter()
            .filter(|file| file.self_test.is_none())
            .flat_map(|file| file.quiz.items.iter().map(move |item| (file, item)))
    }
}

#[derive(Clone, Copy)]
enum Reply<'a> {
    Right,
    /// Right by guessing, or at the second try.
    Lucky,
    Wrong(&'a str),
    DoNotKnow,
}

struct Reader<'a> {
    site: &'a Site,
    memory: Memory<MapStore>,
}

impl<'a> Reader<'a> {
    fn new(site: &'a Site) -> Self {
        Self { site, memory: Memory { store: MapStore::default(), now: 30_000_000 } }
    }

    fn reply(&mut self, file: &QuizFile, item: &Question<String>, reply: Reply<'_>) {
        let answer = CheckedAnswer {
            item,
            option: if let Reply::Wrong(option) = reply { Some(option) } else { None },
            is_right: matches!(reply, Reply::Right | Reply::Lucky),
            is_lucky: matches!(reply, Reply::Lucky),
            is_in_review: file.review,
        };
        self.memory.answered(answer, &file.topics);
    }

    fn due_tomorrow(&mut self) -> Vec<&'a Question<String>> {
        self.memory.now += DAY;
        self.memory.due(&self.site.review.quiz.items, &self.site.review.topics)
    }

    fn practice(&self, round: usize) -> Vec<&'a Question<String>> {
        self.memory.practice(&self.site.review.quiz.items, &self.site.review.topics, round)
    }

    fn named(&self) -> Vec<&str> {
        let topics = self.site.review.topics.iter();
        topics
            .filter(|topic| !self.memory.named_by(topic).is_empty())
            .map(|topic| topic.id.as_str())
            .collect()
    }

    /// The topics that have a card, and aren't known.
    fn missed(&self) -> Vec<&str> {
        let ids = self.site.review.topics.iter().map(|topic| topic.id.as_str());
        let mut missed: Vec<_> =
            ids.filter(|id| self.memory.card(id).is_some_and(|card| !card.is_known)).collect();
        missed.sort_unstable();
        missed
    }
}
