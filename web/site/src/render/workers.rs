//! Gives the names of workers in the prose the colours that they have in the page's figures.

use crate::content::{
    lesson::Lesson,
    prose::{Placed, plain},
};
use fencelab::{ids::ClientId, timeline::parse, wording::Lang};
use fencelab_diagram::paint::colour_in;
use fencelab_lesson::rename;
use maud::{Html, html};
use pulldown_cmark::{Event, Tag};
use std::collections::BTreeMap;

/// Words that can't follow the English article. At the start of a sentence, "A" is a worker only before one of these.
const AFTER_WORKER: &str = "and or also again then is isn't was wasn't has hasn't had can can't cannot could couldn't \
    may might must mustn't should would won't does doesn't did didn't got to took woke wrote \
    acquires adds asks begins believes calls carries changes checks comes compares continues crashes decides draws \
    emails fails finds finishes freezes gets gives goes holds keeps knows learns locks looks loses makes marks needs pauses pays \
    puts quotes raises reads records releases renews restarts resumes retries runs saves sees sells sends sets \
    sleeps stamps starts stops stores takes tells thinks tries updates uses waits wakes wants works writes";

/// Words that can follow either, as in "A just cause" and "A just waits". The next word decides.
const ADVERBS: [&str; 7] = ["already", "just", "never", "now", "only", "really", "still"];

/// The colour of each name. A name has none if the page's figures disagree about it.
#[derive(Default)]
pub struct Workers(BTreeMap<String, Option<u32>>);

impl Workers {
    /// The workers of the figures and guesses on a lesson's page.
    pub fn of(lesson: &Lesson, lang: Lang) -> Self {
        let mut workers = Self::default();
        for directive in lesson.prose(lang).directives() {
            if let Some((figure, text)) = lesson.timeline_of(directive, lang) {
                let names = lesson.figure(figure).names().into_iter();
                let names: Vec<_> = match lesson.block_figure(figure, lang) {
                    Some((_, block)) => block.setup.names.clone(),
                    None => names.map(|(old, new)| (old, new.to_lang(lang))).collect(),
                };
                let mut cast = parse(text).timeline.cast;
                rename(&mut cast, &names);
                for (client, name) in (0..).map(ClientId).zip(&cast.clients) {
                    workers.add(name, colour_in(&cast, client));
                }
            }
            if let Some(figure) = lesson.connections_of(directive) {
                for (colour, worker) in (0..).zip(&figure.scripts[0].exercise.workers) {
                    workers.add(&worker.name, colour);
                }
            }
        }
        workers
    }

    fn add(&mut self, name: &str, colour: u32) {
        let known = self.0.entry(name.to_owned()).or_insert(Some(colour));
        if *known != Some(colour) || name.is_empty() {
            *known = None;
        }
    }

    /// The text of the event in this place, with its workers coloured. `None` if it has none.
    pub fn coloured(&self, events: &[Placed], place: usize) -> Option<Html> {
        let (_, Event::Text(text)) = &events[place] else { return None };
        let mut parts = Vec::new();
        let mut copied = 0;
        for (start, _) in text.char_indices() {
            let Some((name, colour)) = self.name_at(text, start).filter(|_| start >= copied) else {
                continue;
            };
            let end = start + name.len();
            let ends_line = matches!(events.get(place + 1), Some((_, Event::SoftBreak)));
            let after = if end == text.len() && ends_line { " " } else { &text[end..] };
            if name == "A"
                && may_be_article(after)
                && starts_sentence(&events[..place], &text[..start])
            {
                continue;
            }
            parts.push(html! { (text[copied..start]) b data-colour=(colour) { (name) } });
            copied = end;
        }
        (copied > 0).then(|| html! { @for part in parts { (part) } (text[copied..]) })
    }

    /// The longest name that begins here, and isn't part of a longer word.
    fn name_at(&self, text: &str, start: usize) -> Option<(&str, u32)> {
        let is_in_word = |letter: char| letter.is_ascii_alphanumeric() || "-_&+#/".contains(letter);
        if text[..start].ends_with(is_in_word) {
            return None;
        }
        let is_here = |name: &str| {
            text[start..].strip_prefix(name).is_some_and(|after| !after.starts_with(is_in_word))
        };
        let (name, colour) = self.0.iter().rfind(|(name, _)| is_here(name))?;
        Some((name, (*colour)?))
    }
}

/// Whether an "A" could be the article, going by the text after it.
fn may_be_article(after: &str) -> bool {
    if !after.starts_with(char::is_whitespace) {
        return false;
    }
    let mut words = after.split_whitespace().skip_while(|word| ADVERBS.contains(word));
    let Some(word) = words.next() else { return true };
    let word = word.trim_end_matches([',', '.', ':', ';', '?', '!']).replace('’', "'");
    let is_chinese = word.starts_with(|first| ('\u{4e00}'..='\u{9fff}').contains(&first));
    !is_chinese && !AFTER_WORKER.split_whitespace().any(|known| known == word)
}

/// Whether a sentence begins after these events and this text.
fn starts_sentence(earlier: &[Placed], before: &str) -> bool {
    let start = earlier.iter().rposition(|(_, event)| {
        matches!(event, Event::Start(Tag::Paragraph | Tag::Item | Tag::TableCell) | Event::Html(_))
    });
    let before = plain(&earlier[start.unwrap_or(0)..]) + before;
    !before.trim_end().ends_with(|last: char| last.is_alphanumeric() || ",;".contains(last))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn workers_have_their_colours_and_the_article_has_none() {
        let workers = Workers(["A", "B", "worker-1"].map(|name| (name.to_owned(), Some(0))).into());
        for expected in [
            "[A] asks. A lease frees the lock, and [A] paused. A paused client waits.",
            "[A]'s write beats [B]'s. A client's doesn't. [A] still holds it. A really long pause.",
            "[A] and [B] use an API, a B-tree and 5 MB. A Redis lock. A process. Say: “A token”.",
            "[A]拿到锁，[B]在等。[A] 醒来。[worker-1]和worker-12",
        ] {
            let text = expected.replace(['[', ']'], "");
            let html = workers
                .coloured(&[(1, Event::Text(text.into()))], 0)
                .expect("it has workers")
                .into_string();
            assert_eq!(html.replace("<b data-colour=\"0\">", "[").replace("</b>", "]"), expected);
        }
    }
}
