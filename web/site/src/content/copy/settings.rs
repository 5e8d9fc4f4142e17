//! The `lesson.toml` of a copy. It has all that the page and its review show, and nothing else, so that an author who
//! retells the story finds each of its words in the folder.

use crate::{
    content::{
        belief, course,
        files::{Root, name_of},
        layout,
    },
    problem::Problem,
};
use fencelab::{timeline::parse, wording::Lang};
use fencelab_lesson::{Words, has_name};
use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
};
use toml_edit::{DocumentMut, Formatted, Item, KeyMut, Table, value, visit_mut::VisitMut};

/// Returns the text of the lesson's `lesson.toml`, and the files that it names, by their names.
pub fn copy(id: &str) -> Result<(String, BTreeMap<String, String>), Problem> {
    let folder = Path::new("lessons").join(id);
    let mut settings = read(&folder)?;
    // Without its id, the folder can be renamed.
    settings.remove("id");

    add_borrowed_figures(&mut settings, id)?;
    remove_unused_figures(&mut settings, id)?;
    let files = take_files(&mut settings, &folder);
    Ok((settings.to_string(), files))
}

/// A page's `lesson.toml`, in which each file's name starts at the repository's root.
fn read(folder: &Path) -> Result<DocumentMut, Problem> {
    let file = folder.join("lesson.toml");
    let mut settings: DocumentMut = Root::course()
        .text(&file)?
        .parse()
        .map_err(|error| Problem::new(Words::alike(&format!("{error}"))).at(file.display()))?;
    let from_root: String =
        folder.iter().flat_map(|name| ["/", name.to_str().unwrap_or_default()]).collect();
    replace_texts(settings.as_item_mut(), |_, text| {
        course::text(&folder.join(text)).map(|_| format!("{from_root}/{text}"))
    });
    Ok(settings)
}

/// Adds the figures of other pages that answers show, by themselves or through their belief.
fn add_borrowed_figures(settings: &mut DocumentMut, id: &str) -> Result<(), Problem> {
    let mut wanted = texts_of(settings.as_item(), &["figure"]);
    let named_beliefs = texts_of(settings.as_item(), &["belief", "misconception"]);
    let mut belief_figures = Table::new();
    for belief in belief::read(Path::new("lessons"), &Root::course())? {
        if let Some(figure) = belief.figure.filter(|_| named_beliefs.contains(&belief.id)) {
            belief_figures.insert(&belief.id, value(own_name(&figure, id)));
            wanted.insert(figure);
        }
    }

    for (page, name) in wanted.iter().filter_map(|figure| figure.split_once('/')) {
        for folder in course::folders_of(page).into_iter().filter(|_| page != id) {
            add_figure(settings, &read(&folder)?, page, name);
        }
    }
    replace_texts(settings.as_item_mut(), |key, text| {
        (key == "figure").then(|| own_name(text, id))
    });
    if !belief_figures.is_empty() {
        settings.insert("belief_figures", Item::Table(belief_figures));
    }
    Ok(())
}

/// What the copy of lesson `id` calls a figure, which may be written `PAGE/NAME`.
fn own_name(figure: &str, id: &str) -> String {
    match figure.split_once('/') {
        Some((page, name)) if page != id => prefixed(page, name),
        Some((_, name)) => name.to_owned(),
        None => figure.to_owned(),
    }
}

fn prefixed(page: &str, name: &str) -> String {
    format!("{}-{name}", page.trim_start_matches(|sign: char| !sign.is_alphabetic()))
}

/// Adds a timeline of another page with its controls and its solution, or a figure of connections.
fn add_figure(settings: &mut DocumentMut, other: &DocumentMut, page: &str, name: &str) {
    let entry = |table: &str| other.get(table)?.get(name).cloned();
    if let Some(connections) = entry("connections") {
        return add_entry(settings, "connections", &prefixed(page, name), connections);
    }
    let Some(file) = entry("timelines") else { return };

    let mut figure = entry("figures").unwrap_or_else(toml_edit::table);
    if let Some(fixed) = figure.get("fixed").and_then(Item::as_str).map(str::to_owned) {
        add_figure(settings, other, page, &fixed);
        figure["fixed"] = value(prefixed(page, &fixed));
    }
    let shared_names = other.get("names").and_then(Item::as_table_like);
    for (old, given) in shared_names.into_iter().flat_map(|names| names.iter()) {
        let has_own = figure.get("names").is_some_and(|own| own.get(old).is_some());
        if !has_own && timeline_has(&file, old) {
            figure["names"][old] = given.clone();
        }
    }
    add_entry(settings, "timelines", &prefixed(page, name), file);
    add_entry(settings, "figures", &prefixed(page, name), figure);
}

fn add_entry(settings: &mut DocumentMut, table: &str, name: &str, mut entry: Item) {
    /// A table remembers its place in the file that it comes from.
    struct ForgetPlaces;
    impl VisitMut for ForgetPlaces {
        fn visit_table_mut(&mut self, table: &mut Table) {
            table.set_position(None);
            toml_edit::visit_mut::visit_table_mut(self, table);
        }
    }

    ForgetPlaces.visit_item_mut(&mut entry);
    let mut empty = Table::new();
    empty.set_implicit(true);
    settings.entry(table).or_insert(Item::Table(empty))[name] = entry;
}

fn timeline_has(file: &Item, name: &str) -> bool {
    let text = file.as_str().and_then(file_in_course);
    text.is_some_and(|(_, text)| has_name(&parse(text).timeline.cast, name))
}

/// Removes what only old embeds and other lessons show.
fn remove_unused_figures(settings: &mut DocumentMut, id: &str) -> Result<(), Problem> {
    let mut used = names_in_prose(id)?;
    for key in ["predict", "quiz", "cards", "interview"] {
        let Some(part) = settings.get(key) else { continue };
        used.extend(texts_of(part, &["timeline", "embed_timeline", "figure"]));
        used.extend(all_texts(part).iter().flat_map(|(_, text)| words_in_braces(text)));
    }
    let of_beliefs = settings.get("belief_figures").map(all_texts).unwrap_or_default();
    used.extend(of_beliefs.into_iter().map(|(_, name)| name));
    let figures = used.iter().filter_map(|name| settings.get("figures")?.get(name));
    let solutions: Vec<String> = figures.flat_map(|figure| texts_of(figure, &["fixed"])).collect();
    used.extend(solutions);

    for key in ["timelines", "figures", "connections"] {
        let Some(table) = settings.get_mut(key).and_then(Item::as_table_mut) else { continue };
        table.retain(|name, _| used.contains(name));
        for figure in table.iter_mut().filter_map(|(_, figure)| figure.as_table_like_mut()) {
            figure.remove("embed");
        }
    }

    let timelines = settings.get("timelines").and_then(Item::as_table).cloned().unwrap_or_default();
    if let Some(names) = settings.get_mut("names").and_then(Item::as_table_mut) {
        names.retain(|name, _| timelines.iter().any(|(_, file)| timeline_has(file, name)));
    }
    Ok(())
}

/// What the lesson's own text names, and what the class takes from it. An author may copy the class later.
fn names_in_prose(id: &str) -> Result<BTreeSet<String>, Problem> {
    let mut names = BTreeSet::new();
    for lang in Lang::ALL {
        let prose = |page: &str| {
            Root::course().text(&layout::prose(&Path::new("lessons").join(page), lang))
        };
        names.extend(words_in_braces(&prose(id)?));
        let of_class = words_in_braces(&prose(super::CLASS)?).into_iter();
        names.extend(
            of_class.filter_map(|word| Some(word.strip_prefix(&format!("{id}/"))?.to_owned())),
        );
    }
    Ok(names)
}

fn words_in_braces(text: &str) -> Vec<String> {
    let marks = text.split("{{").skip(1).filter_map(|rest| Some(rest.split_once("}}")?.0));
    marks.flat_map(str::split_whitespace).map(str::to_owned).collect()
}

/// Gives each file a name in the copy's folder, and returns the files.
fn take_files(settings: &mut DocumentMut, folder: &Path) -> BTreeMap<String, String> {
    let mut files = BTreeMap::new();
    replace_texts(settings.as_item_mut(), |_, text| {
        let (path, content) = file_in_course(text)?;
        let parent = path.parent()?;
        let name = name_of(&path);
        let name = if parent == folder { name } else { prefixed(&name_of(parent), &name) };
        files.insert(name.clone(), content.to_owned());
        Some(name)
    });
    files
}

/// The path and the content, if this text is a file's name from the repository's root.
fn file_in_course(text: &str) -> Option<(PathBuf, &'static str)> {
    let path = PathBuf::from(text.strip_prefix('/')?);
    let content = course::text(&path)?;
    Some((path, content))
}

/// The texts that stand under one of these keys, at any depth.
fn texts_of(item: &Item, keys: &[&str]) -> BTreeSet<String> {
    let all = all_texts(item).into_iter();
    all.filter(|(key, _)| keys.contains(&key.as_str())).map(|(_, text)| text).collect()
}

/// Each text with its key.
fn all_texts(item: &Item) -> Vec<(String, String)> {
    let mut texts = Vec::new();
    replace_texts(&mut item.clone(), |key, text| {
        texts.push((key.to_owned(), text.to_owned()));
        None
    });
    texts
}

/// Calls `replace` with each key and its text, at any depth. It returns the new text, if any.
fn replace_texts(item: &mut Item, replace: impl FnMut(&str, &str) -> Option<String>) {
    struct Replacer<Replace> {
        key: String,
        replace: Replace,
    }
    impl<Replace: FnMut(&str, &str) -> Option<String>> VisitMut for Replacer<Replace> {
        fn visit_table_like_kv_mut(&mut self, key: KeyMut<'_>, item: &mut Item) {
            key.get().clone_into(&mut self.key);
            self.visit_item_mut(item);
        }

        fn visit_string_mut(&mut self, text: &mut Formatted<String>) {
            let Some(new) = (self.replace)(&self.key, text.value()) else { return };
            let spacing = text.decor().clone();
            *text = Formatted::new(new);
            *text.decor_mut() = spacing;
        }
    }

    Replacer { key: String::new(), replace }.visit_item_mut(item);
}
