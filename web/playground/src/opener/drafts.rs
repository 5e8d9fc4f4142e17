//! The reader's own texts: drafts of timelines and of SQL scripts, and figures that were edited in a lesson.

use super::{
    shelf::{LabPage, ShelfEntry},
    words::{self, words},
};
use crate::ui::{props::from_json, storage::Area};
use fencelab::{sim::EventKind, verdict::Impact, wording::Lang};
use fencelab_diagram::story::Story;
use fencelab_lesson::record::{KeptText, SqlDraft, Store, key};
use js_sys::Date;
use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};
use wasm_bindgen::JsValue;

const DRAFT_ANCHOR: &str = "start=draft/";

const TITLE_CHARS_MAX: usize = 60;
/// The list runs each draft up to this size, to name it.
const TOLD_BYTES_MAX: usize = 4_000;

thread_local! {
    /// The texts that [`put_away`] couldn't store. They outlast their editor, but not the page.
    static WAITING: RefCell<Vec<(LabPage, String)>> = RefCell::default();
}

/// The newest draft first, and the edited figures last.
pub fn all(lang: Lang) -> Vec<ShelfEntry> {
    let mut entries = Vec::new();
    for page in [LabPage::Timeline, LabPage::Sql] {
        entries.extend(drafts(page).iter().filter_map(|(key, text)| draft(page, key, text, lang)));
    }
    entries.sort_by(|one, other| other.anchor.cmp(&one.anchor));
    tell_apart(&mut entries);

    let mut edits = edits();
    edits.sort();
    entries.extend(edits.iter().filter_map(|(key, text)| edit(key, text, lang)));
    entries
}

/// The key and the stored text of each draft.
fn drafts(page: LabPage) -> Vec<(String, String)> {
    Area::Browser.entries(|key| key::time_of_draft(page, key).is_some())
}

/// The same for each edited figure.
fn edits() -> Vec<(String, String)> {
    Area::Browser.entries(|key| key::parts_of_edit(key).is_some())
}

/// [`all`], but an edited figure that is also a draft appears only as that.
pub fn listed(lang: Lang) -> Vec<ShelfEntry> {
    let mut entries = all(lang);
    entries
        .retain(|entry| key_of(entry).is_some() || keys_with(entry.page, &entry.text).is_empty());
    entries
}

/// Deletes a draft, and the edited figures that it stands for in the list.
pub fn delete(key: &str) {
    for figure in figures_of(key) {
        Area::Browser.forget(&figure);
    }
    Area::Browser.forget(key);
}

/// Stores a draft, and updates the edited figures that it stands for. Returns whether the draft was stored.
pub fn save(key: &str, text: &str) -> bool {
    let figures = figures_of(key);
    if !Area::Browser.save(key, text) {
        return false;
    }

    for figure in figures {
        Area::Browser.save(&figure, text);
    }
    true
}

/// The keys of the edited figures that have the same text as this draft.
fn figures_of(draft_key: &str) -> Vec<String> {
    let Some(draft) = Area::Browser.load(draft_key) else { return Vec::new() };
    edits().into_iter().filter(|(_, text)| *text == draft).map(|(key, _)| key).collect()
}

/// Keeps a text among the drafts, unless it's blank or there already. Returns `false` if it can't be stored:
/// the text then waits for [`store_waiting`].
pub fn put_away(page: LabPage, stored: &str) -> bool {
    if store(page, stored) {
        return true;
    }

    let draft = (page, stored.to_owned());
    WAITING.with_borrow_mut(|waiting| {
        if !waiting.contains(&draft) {
            waiting.push(draft);
        }
    });
    false
}

/// The same for a text and the one that it has replaced.
pub fn put_both_away(page: LabPage, kept: &KeptText) -> bool {
    let mut has_worked = true;
    for text in [&kept.replaced, &kept.text].into_iter().flatten() {
        has_worked &= put_away(page, text);
    }
    has_worked
}

/// Tries again to store the texts that found no room. Returns whether none is left.
pub fn store_waiting() -> bool {
    WAITING.with_borrow_mut(|waiting| {
        waiting.retain(|(page, stored)| !store(*page, stored));
        waiting.is_empty()
    })
}

fn store(page: LabPage, stored: &str) -> bool {
    is_blank(page, stored)
        || !keys_with(page, stored).is_empty()
        || Area::Browser.save(&new_key(page), stored)
}

/// The keys of the drafts that have exactly this content.
pub fn keys_with(page: LabPage, stored: &str) -> Vec<String> {
    let drafts = drafts(page).into_iter();
    drafts.filter(|(_, other)| other == stored).map(|(key, _)| key).collect()
}

/// A key that no draft has yet.
pub fn new_key(page: LabPage) -> String {
    // Native tests have no JavaScript, and so no clock.
    let mut time = if cfg!(test) { 0.0 } else { Date::now() };
    loop {
        let key = key::draft(page, &time.to_string());
        if Area::Browser.load(&key).is_none() {
            return key;
        }
        time += 1.0;
    }
}

/// The storage key of an entry, if it's a draft.
pub fn key_of(entry: &ShelfEntry) -> Option<String> {
    let time = entry.anchor.strip_prefix(DRAFT_ANCHOR)?;
    Some(key::draft(entry.page, time))
}

/// What is stored of an entry, if it's a draft.
pub fn stored_draft(entry: &ShelfEntry) -> Option<String> {
    Area::Browser.load(&key_of(entry)?)
}

pub fn is_blank(page: LabPage, stored: &str) -> bool {
    text_of(page, stored).is_none_or(|text| text.trim().is_empty())
}

/// A script is stored with its assumptions, as JSON.
fn text_of(page: LabPage, stored: &str) -> Option<String> {
    match page {
        LabPage::Timeline => Some(stored.to_owned()),
        LabPage::Sql => from_json::<SqlDraft>(stored).map(|draft| draft.text),
    }
}

fn draft(page: LabPage, key: &str, stored: &str, lang: Lang) -> Option<ShelfEntry> {
    let time = key::time_of_draft(page, key)?;
    let text = text_of(page, stored)?;

    let date = Date::new(&js_sys::parse_float(time).into());
    let date = String::from(date.to_locale_string(lang.as_tag(), &JsValue::UNDEFINED));
    let note = match page {
        LabPage::Timeline => words::draft_of(&date, lang),
        LabPage::Sql => words::sql_draft_of(&date, lang),
    };
    let story = (page == LabPage::Timeline).then(|| what_happens(&text, lang)).flatten();
    let title = story.unwrap_or_else(|| title(&text));
    Some(ShelfEntry { page, ..entry(format!("{DRAFT_ANCHOR}{time}"), title, note, &text) })
}

/// Figures leave the lessons, and then this list is the only way to such an edit.
fn edit(key: &str, text: &str, lang: Lang) -> Option<ShelfEntry> {
    let (lesson, name) = key::parts_of_edit(key)?;
    let anchor = format!("start=edited/{lesson}/{name}");
    Some(entry(anchor, format!("{lesson} · {name}"), words(lang).edited.to_owned(), text))
}

fn entry(anchor: String, title: String, note: String, text: &str) -> ShelfEntry {
    // A draft is found by any of its words.
    let (also, text) = (text.to_owned(), text.to_owned());
    ShelfEntry { page: LabPage::Timeline, anchor, title, note, also, text }
}

/// The name of a timeline whose author has given it neither a title nor a comment on top: its headline or, if all went
/// well, its last fault or its last step.
fn what_happens(text: &str, lang: Lang) -> Option<String> {
    if text.len() > TOLD_BYTES_MAX || text.trim_start().starts_with(['#', '/']) {
        return None;
    }
    let story = Story::with_names(text, &[]);
    if !story.parsed.is_readable() || story.parsed.figure().title.is_some() {
        return None;
    }
    let mut steps = story.run.events.iter().filter(|event| event.line.is_some());
    let last_fault = steps.clone().rfind(|event| {
        use EventKind::{Crashed, CutOff, LockFault, Paused, StoreFault};
        matches!(
            event.kind,
            Paused { .. } | Crashed { .. } | CutOff { .. } | LockFault { .. } | StoreFault { .. }
        )
    });
    let telling_step = last_fault.or(steps.next_back())?;
    Some(match story.impact() {
        Impact::Nothing | Impact::Fine => story.event_sentence(telling_step, lang),
        Impact::Blocked | Impact::Risk | Impact::Harm => story.sentence(lang),
    })
}

/// A draft's `title`, or else its first line.
fn title(text: &str) -> String {
    let given = filled_lines(text).find_map(|line| line.strip_prefix("title "));
    let line = given.or_else(|| filled_lines(text).next()).unwrap_or_default();
    line.trim_matches(['#', '-', ' ', '"']).chars().take(TITLE_CHARS_MAX).collect()
}

/// Drafts of one story have the same title, so each also gets the line that the fewest of them have.
fn tell_apart(drafts: &mut [ShelfEntry]) {
    let mut counts: BTreeMap<(&str, &str), usize> = BTreeMap::new();
    for draft in &*drafts {
        for line in filled_lines(&draft.text).collect::<BTreeSet<_>>() {
            *counts.entry((&draft.title, line)).or_default() += 1;
        }
    }

    let mut titles = Vec::new();
    for draft in &*drafts {
        let namesakes = drafts.iter().filter(|other| other.title == draft.title).count();
        let count = |line: &str| counts[&(&*draft.title, line)];
        let rarest = filled_lines(&draft.text).min_by_key(|line| count(line));
        titles.push(match rarest {
            Some(line) if count(line) < namesakes => format!("{} … {}", draft.title, title(line)),
            _ => draft.title.clone(),
        });
    }
    for (draft, title) in drafts.iter_mut().zip(titles) {
        draft.title = title;
    }
}

fn filled_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(str::trim).filter(|line| !line.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_draft_is_called_by_its_title_or_its_first_line() {
        assert_eq!(title("lock L\ntitle \"My outage\"\n"), "My outage");
        assert_eq!(title("\n# 锁过期了\nlock L"), "锁过期了");
        assert_eq!(title("lock Mine\n"), "lock Mine");
        assert_eq!(title("-- My prices\nSELECT 1;"), "My prices");
    }

    #[test]
    fn a_timeline_without_a_title_is_called_by_what_happens() {
        let name = |text: &str| what_happens(text, Lang::En);
        let lost =
            "lock L\nstore S\n0s A acquire\n11s B acquire\n12s B write \"b\"\n13s A write \"a\"";
        assert_eq!(name(lost).as_deref(), Some("A overwrote B's acknowledged write in S."));
        assert!(
            name("lock L\nA acquire\nA release").is_some_and(|name| name.starts_with("A releases"))
        );
        for named in
            [format!("title \"Mine\"\n{lost}"), format!("# Mine\n{lost}"), "lock Mine".to_owned()]
        {
            assert_eq!(name(&named), None);
        }
    }

    #[test]
    fn drafts_with_one_title_show_where_they_differ() {
        let texts = ["lock L\nA pause 5s", "lock L\nA pause 9s", "lock L", "lock M\nA pause 5s"];
        let mut drafts = texts.map(|text| entry(String::new(), title(text), String::new(), text));
        tell_apart(&mut drafts);
        let expected = ["lock L … A pause 5s", "lock L … A pause 9s", "lock L", "lock M"];
        assert_eq!(drafts.map(|draft| draft.title), expected);
    }
}
