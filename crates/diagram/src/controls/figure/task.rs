//! The line that tells a reader what to do with a figure.

use super::Figure;
use crate::words::{self, words};
use fencelab::{pick, printable::visible, timeline::Drag, wording::Lang};

/// What to do, and what to find out.
pub struct TaskLine {
    /// Our own words, which come first. They may ask for a drag, which a slide or a poster can't offer yet.
    pub ours: String,
    /// The author's words.
    pub authors: String,
}

impl TaskLine {
    /// The whole line.
    #[must_use]
    pub fn text(&self) -> String {
        format!("{}{}", self.ours, self.authors)
    }
}

impl Figure {
    /// Once a lesson or an attribute says what to do or what to find out, we add no such words of our own.
    #[must_use]
    pub fn task(&self, lang: Lang) -> TaskLine {
        let setup = &self.setup;
        let said = self.story.parsed.figure();
        // The question is about the time with `drag`, so it makes no sense without that slider.
        let lacks_slider = matches!(said.drag, Some(Drag::Time(_))) && self.handle().is_none();
        let asked = said.ask.as_deref().filter(|_| !lacks_slider).map(visible).unwrap_or_default();
        let question = if setup.ask.is_empty() { &asked } else { &setup.ask };

        let (to_do, prompt) = match self.handle() {
            _ if !setup.ask.is_empty() || !setup.say.is_empty() => (String::new(), ""),
            Some(handle) => {
                (words::to_drag(handle, self.story.timeline(), lang), self.prompt(handle, lang))
            }
            None if setup.has_machines => (String::new(), words(lang).be_the_workers),
            None => (words(lang).watch.to_owned(), ""),
        };
        let whose = if self.is_retold() { words(lang).retold } else { "" };
        let prompt = if question.is_empty() { prompt } else { "" };

        let authors = joined(&[&setup.say, question], lang);
        let mut ours = joined(&[whose, &to_do, prompt], lang);
        if !ours.is_empty() && !authors.is_empty() {
            ours += gap(lang);
        }
        TaskLine { ours, authors }
    }
}

fn joined(sentences: &[&str], lang: Lang) -> String {
    let said = sentences.iter().map(|sentence| sentence.trim()).filter(|said| !said.is_empty());
    said.collect::<Vec<_>>().join(gap(lang))
}

/// What stands between two sentences.
fn gap(lang: Lang) -> &'static str {
    pick!(lang, zh: "", en: " ")
}
