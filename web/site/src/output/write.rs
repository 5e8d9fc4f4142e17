//! Builds a site: writes all pages in each language, with what they load.

use crate::{
    content::{
        book::{Author, Book},
        borrow, course,
        lesson::Lesson,
        shelf,
    },
    output::{
        bundle::Bundle,
        file::{at, put, write},
        folder, scorm, worker,
    },
    problem::Problem,
    render::{
        body::body,
        embed,
        indexes::{self, Index},
        island, lab, level_pages, lists, note,
        package::{Attempts, without_neighbours},
        page::{self, Page, Site},
        place::{self, Place},
        review, search,
        slides::slides,
        teach,
    },
};
use fencelab::wording::Lang;
use maud::{Markup, PreEscaped, html};
use std::{
    path::{Path, PathBuf},
    time::SystemTime,
};

/// What a site is built from, besides its lessons.
pub struct Plan {
    /// The files that pages load.
    pub bundle: Bundle,
    /// Where it will be.
    pub place: Place,
    /// The address of its source code, for the footer.
    pub source: Option<String>,
    /// Whose lessons they are.
    pub author: Author,
    /// Whether open pages reload when it's built again. Browsers store nothing of such a site.
    pub live: bool,
}

/// Builds the site in `out`. The old one stays until the new one is complete.
///
/// # Errors
/// When the lessons can't be read or shown, a file can't be written, or `out` contains the lessons or a file
/// that's in the way.
pub fn build(lessons: &Path, out: &Path, plan: &Plan) -> Result<(), Problem> {
    let mut book = Book::read(lessons, plan.author)?;
    borrow::complete(&mut book)?;
    folder::check_apart(lessons, out)?;
    folder::replace(out, |new| {
        plan.bundle.write(new, plan.live)?;
        let site = Site {
            assets: plan.bundle.assets.clone(),
            place: plan.place.clone(),
            source: plan.source.clone(),
            author: plan.author,
            live: plan.live,
            langs: book.langs.clone(),
            has_lab: book.shelf.is_some(),
            has_syntax: !book.syntax.is_empty(),
            has_teach: book.has_teach(),
            borrowed: book.borrowed.clone(),
        };
        pages(&book, new, &site)?;
        worker::write(new, &plan.bundle, &site)?;
        if plan.live {
            // Open pages poll this file, and reload when it changes (web/loader/reload.ts).
            put(&new.join("version.txt"), &format!("{:?}", SystemTime::now()))?;
        }
        Ok(())
    })
}

/// Writes the sources of this project's course to `folder`. Returns the folder of its lessons.
///
/// # Errors
/// When a file can't be written.
pub fn unpack_course(folder: &Path) -> Result<PathBuf, Problem> {
    course::files().iter().try_for_each(|(name, text)| put(&folder.join(name), text))?;
    Ok(folder.join("lessons"))
}

/// Writes all pages to `out`. Adds a sitemap if the site's full address is known.
fn pages(book: &Book, out: &Path, site: &Site) -> Result<(), Problem> {
    std::thread::scope(|scope| {
        let write = |lang| Writer { book, site, out, lang }.all();
        let writers: Vec<_> =
            site.langs.iter().map(|lang| scope.spawn(move || write(*lang))).collect();
        writers.into_iter().try_for_each(|writer| writer.join().expect("writing does not panic"))
    })?;
    let about = |lang| match book.front() {
        Some(front) => (front.title.in_lang(lang), front.description.in_lang(lang)),
        None => lists::about(lang),
    };
    put(&out.join("index.html"), &page::languages(about, site))?;
    put(&out.join("offline/index.html"), &page::no_network(site))?;
    put(&out.join("404.html"), &page::not_found(site))?;
    let map = site.place.sitemap(&book.paths(), &site.langs);
    let (Some(map), Some(robots)) = (map, site.place.robots()) else {
        return Ok(());
    };
    put(&out.join("sitemap.xml"), &map)?;
    put(&out.join("robots.txt"), &robots)?;
    Ok(write(&out.join("card.png"), place::CARD)?)
}

/// Writes the pages of one language.
struct Writer<'a> {
    book: &'a Book,
    site: &'a Site,
    out: &'a Path,
    lang: Lang,
}

/// A page's title and description.
type About<'a> = (&'a str, &'a str);

impl Writer<'_> {
    fn all(&self) -> Result<(), Problem> {
        let Self { book, lang, .. } = *self;
        for (path, lesson) in book.prose() {
            self.lesson(lesson, &path)?;
        }
        for note in &book.notes {
            let about = (&*note::title(note, lang), note.lead.in_lang(lang));
            self.page(&note.path(), "lesson", about, note::body(note, lang))?;
        }
        self.levels()?;
        for Index { path, class, about, body } in indexes::all(book, lang) {
            self.page(path, class, about, body)?;
        }
        self.tools()?;
        self.teach()?;
        self.embeds()?;
        self.packages()?;
        let Some(shelf) = &book.shelf else { return Ok(()) };
        let [title, about] = lab::words();
        let about = (title.in_lang(lang), about.in_lang(lang));
        self.page("lab/", "lab", about, lab::body(&book.cases, shelf, lang))?;
        let texts = shelf::texts(shelf, lang).to_string();
        Ok(put(&self.out.join(lang.as_tag()).join("lab/shelf.json"), &texts)?)
    }

    /// Writes a page at `path`, below the root of the language.
    fn page(
        &self,
        path: &str,
        class: &'static str,
        about: About<'_>,
        body: Markup,
    ) -> Result<(), String> {
        let root = "../".repeat(1 + path.matches('/').count());
        let (lang, (title, description)) = (self.lang, about);
        let address = Some(format!("{}/{path}", lang.as_tag()));
        let is_alone = false;
        let file = self.out.join(lang.as_tag()).join(path).join("index.html");
        let has_card = file.with_file_name("card.png").is_file();
        let root = &root;
        let page =
            Page { lang, title, description, root, path, class, is_alone, address, has_card, body };
        put(&file, &page::document(&page, self.site))
    }

    /// A page without header and footer, which nobody should find by searching.
    fn alone(
        &self,
        path: &str,
        class: &'static str,
        (title, description): About<'_>,
        body: Markup,
    ) -> String {
        // A page in a package has its assets beside it.
        let root = if path.is_empty() {
            String::new()
        } else {
            "../".repeat(1 + path.matches('/').count())
        };
        let (lang, is_alone, address) = (self.lang, true, None);
        let page = Page {
            lang,
            title,
            description,
            root: &root,
            path,
            class,
            is_alone,
            address,
            has_card: false,
            body,
        };
        page::document(&page, self.site)
    }

    /// Writes the pages for frames.
    fn embeds(&self) -> Result<(), Problem> {
        let Self { book, lang, .. } = *self;
        let folder = self.out.join(lang.as_tag());
        for (path, lesson) in book.prose() {
            let about = (lesson.title.in_lang(lang), lesson.description.in_lang(lang));
            for (name, body) in embed::parts(lesson, &path, lang)? {
                let path = format!("embed/{}/{name}/", lesson.id);
                put(
                    &folder.join(&path).join("index.html"),
                    &self.alone(&path, "embed", about, body),
                )?;
            }
        }
        let about = ("", "");
        let page = self.alone("embed/", "embed", about, embed::own(lang, self.site.has_lab));
        Ok(put(&folder.join("embed/index.html"), &page)?)
    }

    /// Writes the list of levels, and for each level its page and one for frames.
    fn levels(&self) -> Result<(), String> {
        let Self { book, lang, .. } = *self;
        if book.levels.is_empty() {
            return Ok(());
        }
        self.page("levels/", "list", level_pages::about(lang), level_pages::list(book, lang))?;
        for filed in &book.levels {
            let about = (filed.level.title.in_lang(lang), filed.level.story.in_lang(lang));
            self.page(&filed.path(), "level", about, level_pages::page(filed, book, lang))?;
            let path = format!("embed/{}", filed.path());
            let page = self.alone(&path, "embed", about, embed::level(filed, book, lang));
            put(&self.out.join(lang.as_tag()).join(path).join("index.html"), &page)?;
        }
        Ok(())
    }

    /// Writes the SCORM packages of each lesson.
    fn packages(&self) -> Result<(), Problem> {
        let Self { book, site, out, lang } = *self;
        let tag = lang.as_tag();
        let names = site.assets.packaged.get(tag).map_or(&[][..], Vec::as_slice);
        let assets = scorm::Assets::read(out, names)?;
        let address = site.place.address(&format!("{tag}/"));
        for lesson in book.lessons.iter().filter(|lesson| !lesson.is_front()) {
            let about = (lesson.title.in_lang(lang), lesson.description.in_lang(lang));
            let body = body(lesson, book, lang)?.into_string();
            let body = PreEscaped(without_neighbours(&body, address.as_deref()));
            for attempts in Attempts::ALL {
                let body = html! { (body) div hidden data-attempts=(attempts.as_text()) {} };
                let page = self.alone("", "lesson", about, body);
                let package = scorm::package(lesson, book, &page, &assets, lang)?;
                write(&out.join(tag).join(attempts.path(lesson)), &package)?;
            }
        }
        Ok(())
    }

    fn lesson(&self, lesson: &Lesson, path: &str) -> Result<(), Problem> {
        let Self { book, lang, .. } = *self;
        let is_front = lesson.is_front();
        let body = html! {
            (body(lesson, book, lang)?)
            (level_pages::of_question(path, book, lang))
            @if !is_front { (lists::way_on(lesson, book, lang)) }
        };
        let class = if is_front { "front" } else { "lesson" };
        let about = (lesson.title.in_lang(lang), lesson.description.in_lang(lang));
        let folder = self.out.join(lang.as_tag()).join(path);
        let card = lesson.file.with_file_name(format!("{}.png", lang.as_tag()));
        if self.site.author == Author::Project && card.is_file() {
            write(&folder.join("card.png"), &std::fs::read(&card).map_err(|why| at(&card, why))?)?;
        }
        self.page(path, class, about, body)?;
        self.data(lesson, path)
    }

    /// Writes a lesson's attachments and the data of its questions next to a page that has them.
    fn data(&self, lesson: &Lesson, path: &str) -> Result<(), Problem> {
        let folder = self.out.join(self.lang.as_tag()).join(path);
        for (name, data) in island::files(lesson, self.book, self.lang)? {
            put(&folder.join(name), &data.to_string())?;
        }
        for (name, file) in lesson.attachments_in(self.lang) {
            write(&folder.join(name), &file.bytes)?;
        }
        Ok(())
    }

    /// Writes the page for instructors, the slides of the class, and the templates of questions.
    fn teach(&self) -> Result<(), Problem> {
        let Self { book, lang, .. } = *self;
        if book.has_teach() {
            self.page("teach/", "teach", teach::about(lang), teach::body(book, lang))?;
        }
        if let Some(class) = &book.class {
            let about = (class.title.in_lang(lang), class.description.in_lang(lang));
            self.page("teach/slides/", "slides", about, slides(class, book, lang)?)?;
            self.data(class, "teach/slides/")?;
        }
        let Some(variants) = &book.variants else { return Ok(()) };
        let file = self.out.join(lang.as_tag()).join("teach/variants.json");
        Ok(put(&file, &variants.data(lang).to_string())?)
    }

    /// Writes the search and review pages, and the data for their scripts.
    fn tools(&self) -> Result<(), String> {
        let Self { book, lang, .. } = *self;
        let folder = self.out.join(lang.as_tag());
        self.page("review/", "tool", review::about(lang), review::body(book, lang))?;
        put(&folder.join("review/review.json"), &review::questions(book, lang).to_string())?;
        put(&folder.join("review/cards.tsv"), &review::cards(book, lang))?;
        self.page("search/", "tool", search::about(lang), search::body(lang))?;
        let entries = serde_json::to_string(&search::entries(book, lang));
        let entries = entries.map_err(|error| error.to_string())?;
        put(&folder.join("search/search.json"), &entries)
    }
}

#[cfg(test)]
mod tests;
