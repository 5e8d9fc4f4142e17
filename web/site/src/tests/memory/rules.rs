//! Each rule of the review, on an author's small site.

use super::{Reader, Reply, Site};
use crate::{
    Author,
    content::book::Book,
    tests::{built, put, scratch, told},
};
use fencelab_lesson::record::Store;
use std::{fs, path::PathBuf, sync::LazyLock};

/// A page whose questions each have an id, a topic, and the belief that their option `myth` states.
fn page(questions: &[[&str; 3]]) -> String {
    let mut text = "title = 't'\ndescription = 'd'\n[[quiz]]\nid = 'q'\n".to_owned();
    for [id, topic, belief] in questions {
        text += &format!(
            "[[quiz.items]]
            id = '{id}'
            misconception = '{topic}'
            stem = 'Why {id}?'
            explain = 'e'
            choices = [
              {{ id = 'key', text = 'a', feedback = 'f', right = true }},
              {{ id = 'myth', text = 'b', feedback = 'f', belief = '{belief}' }},
              {{ id = 'slip', text = 'c', feedback = 'f' }},
            ]\n"
        );
    }
    text
}

fn folder(name: &str) -> PathBuf {
    let folder = scratch(name);
    let beliefs = ["stops", "renews", "rare"].map(|id| {
        format!(
            "[[misconception]]\nid = '{id}'\nbelief = 'b'\nlesson = '01-first'\ntimeline = 'a.tl'\n"
        )
    });
    for (name, text) in [
        ("misconceptions.toml", beliefs.concat()),
        (
            "a.tl",
            "lock L lease 10s\nstore S\n0s A acquire\n1s A write \"a\"\nexpect S = \"a\"\n"
                .to_owned(),
        ),
        ("01-first/en.md", "{{quiz q}}\n".to_owned()),
        ("01-first/lesson.toml", page(&[["first", "stops", "stops"], ["beside", "stops", "rare"]])),
        ("questions/01-why/en.md", "{{quiz q}}\n".to_owned()),
        ("questions/01-why/lesson.toml", page(&[["elsewhere", "renews", "stops"]])),
    ] {
        put(&folder.join("lessons").join(name), text);
    }
    folder
}

static SITE: LazyLock<Site> = LazyLock::new(|| {
    let folder = folder("memory");
    let site =
        Site::of(&Book::read(&folder.join("lessons"), Author::Anybody).expect("the lessons"));
    fs::remove_dir_all(folder).expect("removed");
    site
});

impl Reader<'_> {
    fn on_page(&mut self, id: &str, reply: Reply<'_>) {
        let (file, item) = self.site.questions().find(|(_, item)| item.id == id).expect(id);
        self.reply(file, item, reply);
    }

    /// Answers what is due tomorrow, which has to be this question alone.
    fn in_review(&mut self, id: &str, reply: Reply<'_>) {
        let due = self.due_tomorrow();
        assert_eq!(due.iter().map(|item| &item.id).collect::<Vec<_>>(), [id]);
        self.reply(&self.site.review, due[0], reply);
    }
}

#[test]
fn an_option_on_any_page_blames_its_belief_and_not_the_questions_topic() {
    let mut reader = Reader::new(&SITE);
    reader.on_page("elsewhere", Reply::Wrong("myth"));
    reader.on_page("elsewhere", Reply::Lucky);
    assert_eq!(reader.named(), ["stops"]);
    assert_eq!(reader.missed(), ["stops"]);
    reader.in_review("first", Reply::Right);
    assert!(reader.missed().is_empty());
}

#[test]
fn another_mistake_makes_the_topic_due_until_the_review_clears_it() {
    for mistake in [Reply::Wrong("slip"), Reply::DoNotKnow] {
        let mut reader = Reader::new(&SITE);
        reader.on_page("first", mistake);
        reader.on_page("beside", Reply::Right);
        assert!(reader.named().is_empty());
        assert_eq!(reader.missed(), ["stops"]);
        reader.in_review("beside", Reply::Right);
        assert!(reader.missed().is_empty());
    }
}

#[test]
fn only_knowing_another_question_that_offers_a_named_belief_clears_it() {
    let mut today = Reader::new(&SITE);
    today.on_page("first", Reply::Wrong("myth"));
    let earlier = Reader::new(&SITE);
    earlier.memory.store.save("fencelab:1:card:stops", "1\t0\t0\tfirst\t0\tmyth");

    for mut reader in [today, earlier] {
        reader.on_page("beside", Reply::Wrong("slip"));
        reader.on_page("beside", Reply::DoNotKnow);
        reader.memory.missed("stops");
        reader.on_page("first", Reply::Right);
        reader.on_page("beside", Reply::Right);
        reader.in_review("elsewhere", Reply::Lucky);
        assert_eq!(reader.named(), ["stops"]);

        reader.on_page("elsewhere", Reply::Right);
        assert!(reader.named().is_empty() && !reader.missed().contains(&"stops"));
    }
}

#[test]
fn a_belief_with_only_one_question_is_cleared_by_that_in_the_review() {
    let mut reader = Reader::new(&SITE);
    reader.on_page("beside", Reply::Wrong("myth"));
    reader.on_page("beside", Reply::Right);
    assert_eq!(reader.named(), ["rare"]);
    reader.in_review("beside", Reply::Right);
    assert!(reader.missed().is_empty());
}

#[test]
fn a_level_has_a_topic_only_if_the_review_can_ask_about_it() {
    let folder = folder("level-topic");
    let level = include_str!("../../../../../lessons/levels/02-sync.toml");
    let file = folder.join("lessons/levels/mine.toml");
    put(&folder.join("lessons/01-first/en.md"), "{{quiz q}}\n\n{{level mine}}\n\n{{level sync}}\n");
    put(&file, level);
    assert!(told(&folder).contains("the review has no question about `unlock`"));

    put(&file, level.replace("misconception = \"unlock\"", "misconception = \"stops\""));
    let site = built(&folder);
    assert!(site["en/01-first/level-mine.json"].contains("\"misconception\":\"stops\""));
    assert!(site["en/01-first/level-sync.json"].contains("\"misconception\":null"));
}
