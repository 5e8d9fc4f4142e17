//! The line that tells a reader what to do with a figure.

use super::Figure;
use crate::words::{self, words};
use fencelab::{printable::visible, say, timeline::Drag, wording::Lang};

impl Figure {
    /// Splits the [`task`](Self::task) into our own words, and the author's, which follow them.
    #[must_use]
    pub fn split_task<'a>(&self, task: &'a str) -> (&'a str, &'a str) {
        if !self.setup.ask.is_empty() || !self.setup.say.is_empty() {
            return ("", task);
        }
        let asked = visible(self.story.parsed.figure().ask.as_deref().unwrap_or_default());
        let ours = task.strip_suffix(asked.trim()).unwrap_or(task);
        task.split_at(ours.len())
    }

    /// What to do, and what to find out. Once a lesson or an attribute says either, we add no words of our own.
    #[must_use]
    pub fn task(&self, lang: Lang) -> String {
        let setup = &self.setup;
        let said = self.story.parsed.figure();
        // The question is about the time with `drag`, so it makes no sense without that slider.
        let lacks_slider = matches!(said.drag, Some(Drag::Time(_))) && self.handle().is_none();
        let asked = said.ask.as_deref().filter(|_| !lacks_slider).map(visible);
        let (to_do, question) = match self.handle() {
            _ if !setup.ask.is_empty() => (setup.say.clone(), &*setup.ask),
            _ if !setup.say.is_empty() => (setup.say.clone(), asked.as_deref().unwrap_or_default()),
            Some(handle) => {
                let to_do = words::to_drag(handle, self.story.timeline(), lang);
                (to_do, asked.as_deref().unwrap_or_else(|| self.prompt(handle, lang)))
            }
            None if setup.has_machines => {
                (String::new(), asked.as_deref().unwrap_or(words(lang).be_the_workers))
            }
            None => (words(lang).watch.to_owned(), asked.as_deref().unwrap_or_default()),
        };
        let whose = if self.is_retold() { words(lang).retold } else { "" };
        say!(lang, zh: "{whose}{to_do}{question}", en: "{whose} {to_do} {question}")
            .trim()
            .to_owned()
    }
}
