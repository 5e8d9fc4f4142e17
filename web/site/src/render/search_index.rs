//! The search's indexes: the text of every section of the course, and of the manual.

use crate::{
    content::{
        book::Book,
        lesson::Lesson,
        manual::{self, Manual, ManualPage},
        prose::{outermost, plain},
    },
    render::{check_sql, guide, lab, level_pages, syntax, teach},
};
use fencelab::wording::Lang;
use pulldown_cmark::{Event, Tag, TagEnd};
use serde::Serialize;

/// A section of a page.
#[derive(Default, Serialize)]
pub struct Entry {
    /// The page's title, and the heading.
    title: String,
    /// Stands before the title, and isn't searched. In the manual, a page's title would lift all its sections.
    #[serde(skip_serializing_if = "String::is_empty")]
    within: String,
    /// The path below the root of the language.
    path: String,
    /// The text of the section.
    text: String,
    /// Other words that people search for.
    also: String,
    /// The glossary's terms that the section explains.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    explains: Vec<String>,
}

/// The manual's index, which serves both languages.
pub fn manual_entries(manual: &Manual) -> Vec<Entry> {
    let mut entries = vec![Entry {
        title: manual.index.title.clone(),
        within: "Fencelab".to_owned(),
        path: manual::from_home(&manual.index.path),
        text: manual.index.description(),
        ..Entry::default()
    }];
    for page in manual.parts.iter().flat_map(|part| &part.pages) {
        let path = manual::from_home(&page.path);
        let mut entry = Entry {
            title: page.title.clone(),
            within: manual.index.title.clone(),
            path: path.clone(),
            // People add the product's name when they ask about a tool: "install Fencelab".
            also: format!("Fencelab {}", search_words(page, manual)),
            ..Entry::default()
        };
        for part in page.markdown() {
            if let [(_, Event::Start(Tag::Heading { id: Some(id), .. })), ..] = part {
                entries.push(entry);
                entry = Entry {
                    title: plain(part),
                    within: format!("{} · {}", manual.index.title, page.title),
                    path: format!("{path}#{id}"),
                    ..Entry::default()
                };
            } else {
                entry.text += &plain(part);
            }
        }
        entries.push(entry);
    }
    entries
}

/// What a page of the manual is about, apart from its title: the name in its address, and the words after its link in
/// the list of pages. "In your own page" is at `embedding/`.
fn search_words(page: &ManualPage, manual: &Manual) -> String {
    let name = page.path.trim_start_matches(manual::PATH).trim_end_matches('/');
    let link = manual.index.link_to(&page.path);

    let blocks = manual.index.markdown();
    let items =
        blocks.flat_map(|block| block.split(|(_, event)| *event == Event::Start(Tag::Item)));
    for item in items {
        if let [(_, Event::Start(Tag::Link { dest_url, .. })), ..] = item
            && **dest_url == link
            && let Some(end) = item.iter().position(|(_, event)| *event == Event::End(TagEnd::Link))
        {
            return format!("{name}{}", plain(&item[end..]).trim_end());
        }
    }
    name.to_owned()
}

/// The search index.
pub fn entries(book: &Book, lang: Lang) -> Vec<Entry> {
    let mut entries = Vec::new();
    for (path, lesson) in book.prose() {
        prose(lesson, &path, lang, &mut entries);
    }
    for note in &book.notes {
        let text: Vec<&str> = note.words().iter().map(|words| words.in_lang(lang)).collect();
        let title = note.name.in_lang(lang).to_owned();
        entries.push(Entry { title, path: note.path(), text: text.join(" "), ..Entry::default() });
    }
    for filed in &book.levels {
        // Not the explanation: a result would give the bug away.
        let (title, text) = (filed.title().in_lang(lang), filed.story().in_lang(lang));
        let title = format!("{} · {title}", level_pages::about(lang).0);
        entries.push(Entry {
            title,
            path: filed.path(),
            text: text.to_owned(),
            ..Entry::default()
        });
    }
    for topic in &book.syntax {
        let title = format!("{} · {}", syntax::about(lang).0, topic.title.in_lang(lang));
        let mut text = vec![topic.lead.in_lang(lang)];
        text.extend(topic.rows.iter().map(|(code, _)| code.as_str()));
        let (path, text) = (format!("syntax/#{}", topic.id), text.join(" ").replace('`', ""));
        entries.push(Entry { title, path, text, ..Entry::default() });
    }
    if book.shelf.is_some() {
        let (title, text) = lab::about(lang);
        entries.push(Entry {
            title: title.to_owned(),
            path: lab::PATH.to_owned(),
            text: text.to_owned(),
            ..Entry::default()
        });
        let (title, text) = check_sql::about(lang);
        entries.push(Entry {
            title: title.to_owned(),
            path: check_sql::PATH.to_owned(),
            text: text.to_owned(),
            also: check_sql::search_words(lang).to_owned(),
            ..Entry::default()
        });
    }
    if book.guide.is_some() {
        let (title, text) = guide::about(lang);
        entries.push(Entry {
            title: title.to_owned(),
            path: "field/".to_owned(),
            text: text.to_owned(),
            ..Entry::default()
        });
    }
    if book.has_teach() {
        let (title, text) = teach::about(book, lang);
        entries.push(Entry {
            title: title.to_owned(),
            path: "teach/".to_owned(),
            text: text.to_owned(),
            ..Entry::default()
        });
    }
    for term in &book.terms {
        if let Some(section) =
            entries.iter_mut().find(|entry| term.explained_in.as_ref() == Some(&entry.path))
        {
            section.explains.push(term.word(lang).to_owned());
        }
        let path = format!("glossary/#{}", term.id);
        let text = term.meaning.in_lang(lang).to_owned();
        let title = term.word(lang).to_owned();
        entries.push(Entry { title, path, text, ..Entry::default() });
    }
    entries
}

fn prose(lesson: &Lesson, path: &str, lang: Lang, entries: &mut Vec<Entry>) {
    let title = lesson.title.in_lang(lang);
    let new = |heading: &str, place: String| Entry {
        title: if heading.is_empty() { title.to_owned() } else { format!("{title} · {heading}") },
        path: format!("{path}{place}"),
        text: String::new(),
        ..Entry::default()
    };
    let mut entry = new("", String::new());
    entry.also = lesson.search.in_lang(lang).to_owned();
    // A lesson tells a story about A and B, while its description says the same in general words.
    if !lesson.is_described_by_prose {
        entry.text = format!("{} ", lesson.description.in_lang(lang));
    }
    // If a fact can't be filled in, the error is reported where the page is written.
    let blocks = lesson.filled_prose(lang).unwrap_or_default();
    for part in blocks.iter().flat_map(|block| outermost(block.events())) {
        if let [(_, Event::Start(Tag::Heading { id: Some(id), .. })), ..] = part {
            entries.push(std::mem::replace(&mut entry, new(&plain(part), format!("#{id}"))));
        } else {
            entry.text += &plain(part);
        }
    }
    entries.push(entry);
}
