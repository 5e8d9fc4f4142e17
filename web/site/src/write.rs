//! Builds a site: writes all pages in each language, with what they load.

use crate::{
    body::body,
    book::{Author, Book},
    bundle::Bundle,
    class, embed,
    field::Note,
    glossary, island, lab,
    lesson::{Lesson, at},
    level_pages, lists, out,
    page::{self, Page, Site, pick},
    place::{self, Place},
    problem::Problem,
    review, scorm, search, shelf, syntax, teach, worker,
};
use fencelab::wording::Lang;
use fencelab_playground::{Setup, planned};
use maud::{Markup, PreEscaped, html};
use std::{path::Path, time::SystemTime};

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
    let book = Book::read(lessons, plan.author)?;
    out::check_apart(lessons, out)?;
    out::replace(out, |new| {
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
            has_class: book.class.is_some(),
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

/// Writes all pages to `out`. Adds a sitemap if the site's full address is known.
fn pages(book: &Book, out: &Path, site: &Site) -> Result<(), Problem> {
    std::thread::scope(|scope| {
        let write = |lang| Writer { book, site, out, lang }.all();
        let writers: Vec<_> =
            site.langs.iter().map(|lang| scope.spawn(move || write(*lang))).collect();
        writers.into_iter().try_for_each(|writer| writer.join().expect("writing does not panic"))
    })?;
    let [title, about] = match book.front() {
        Some(front) => [front.title.clone(), front.description.clone()],
        None => lists::words(),
    };
    put(&out.join("index.html"), &page::languages(&title, &about, site))?;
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
        if book.front().is_none() {
            self.contents()?;
        }
        for (path, lesson) in book.prose() {
            self.lesson(lesson, &path)?;
        }
        for note in &book.notes {
            self.note(note)?;
        }
        self.levels()?;
        self.lists()?;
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

    /// Writes the front page of lessons that have none.
    fn contents(&self) -> Result<(), String> {
        let [title, about] = lists::words();
        let (title, about) = (title.in_lang(self.lang), about.in_lang(self.lang));
        let body = html! {
            h1 { (title) }
            div.short { p { (about) } }
            (lists::lessons(self.book, self.lang))
        };
        self.page("", "list", (title, about), body)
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
            let body = PreEscaped(scorm::without_neighbours(&body, address.as_deref()));
            for attempts in scorm::Attempts::ALL {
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

    /// Writes the data of a lesson's questions next to a page that has them.
    fn data(&self, lesson: &Lesson, path: &str) -> Result<(), Problem> {
        let folder = self.out.join(self.lang.as_tag()).join(path);
        for (name, data) in island::files(lesson, self.book, self.lang)? {
            put(&folder.join(name), &data.to_string())?;
        }
        Ok(())
    }

    /// Writes the page for instructors, the slides of the class, and the templates of questions.
    fn teach(&self) -> Result<(), Problem> {
        let Self { book, lang, .. } = *self;
        let Some(class) = &book.class else { return Ok(()) };
        self.page("teach/", "teach", teach::about(lang), teach::body(book, lang))?;
        let about = (class.title.in_lang(lang), class.description.in_lang(lang));
        self.page("teach/slides/", "slides", about, class::slides(class, book, lang)?)?;
        self.data(class, "teach/slides/")?;
        let Some(variants) = &book.variants else { return Ok(()) };
        let file = self.out.join(lang.as_tag()).join("teach/variants.json");
        Ok(put(&file, &variants.data(lang).to_string())?)
    }

    fn note(&self, note: &Note) -> Result<(), Problem> {
        let lang = self.lang;
        let lead = note.lead.in_lang(lang);
        let body = html! {
            h1 { (note.name.in_lang(lang)) }
            div.short { p { (lead) } }
            p { (pick(lang, "这个系统我们只读过资料，没有跑过。", "We've read about this system, but not run it.")) }
            (note.table(lang))
            @if let Some(text) = &note.timeline_text {
                h2 { (pick(lang, "看看怎样出错", "See it go wrong")) }
                (island::figure(&format!("field-{}", note.id), "mistake", text, planned(text, Setup::default()), lang))
            }
            h2 { (pick(lang, "资料", "Sources")) }
            ul { @for link in &note.links { li { (page::link(&link.url, &link.name)) } } }
            nav.steps aria-label=(pick(lang, "返回", "Back")) {
                a href="../" { (pick(lang, "← 全部系统", "← All systems")) }
            }
        };
        let title =
            format!("{} · {}", note.name.in_lang(lang), pick(lang, "各系统对照", "Field notes"));
        Ok(self.page(&note.path(), "lesson", (&title, lead), body)?)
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

    fn lists(&self) -> Result<(), String> {
        let Self { book, lang, .. } = *self;
        let field = (
            pick(lang, "各系统对照", "Field notes"),
            pick(
                lang,
                "什么能当令牌，在哪里校验，恢复后会不会倒退。",
                "What can be the token in each system, where it's checked, and whether it can go backward after a restore.",
            ),
        );
        let questions = (
            pick(lang, "常见问题", "Questions"),
            pick(
                lang,
                "先看答案，再动手改时间线验证。",
                "Each with an answer, and a timeline that you can change to check it.",
            ),
        );
        let incidents = (
            pick(lang, "真实事故", "Incidents"),
            pick(
                lang,
                "真实项目的缺陷报告，每份都简化成一条可以拖动的时间线。",
                "Bug reports from real projects, each reduced to a timeline that you can change.",
            ),
        );
        let words = (
            pick(lang, "词汇表", "Glossary"),
            pick(
                lang,
                "租约、令牌、水位等术语，中英对照。",
                "Lease, token, watermark and other terms, in English and Chinese.",
            ),
        );
        let list = |(title, about): About<'_>, list: Markup| {
            html! {
                h1 { (title) }
                div.short { p { (about) } }
                (list)
            }
        };
        if !book.notes.is_empty() {
            self.page("field/", "list", field, list(field, lists::notes(book, "", lang)))?;
        }
        if !book.questions.is_empty() {
            let body = list(questions, lists::questions(book, "", lang));
            self.page("questions/", "list", questions, body)?;
        }
        if !book.incidents.is_empty() {
            let body = list(incidents, lists::incidents(book, "", lang));
            self.page("incidents/", "list", incidents, body)?;
        }
        if !book.syntax.is_empty() {
            let about = syntax::about(lang);
            self.page("syntax/", "syntax", about, list(about, syntax::body(&book.syntax, lang)))?;
        }
        if !book.terms.is_empty() {
            self.page("glossary/", "list", words, glossary::body(&book.terms, &book.langs, lang))?;
        }
        Ok(())
    }
}

pub fn put(file: &Path, text: &str) -> Result<(), String> {
    write(file, text.as_bytes())
}

pub fn write(file: &Path, bytes: &[u8]) -> Result<(), String> {
    if let Some(folder) = file.parent() {
        std::fs::create_dir_all(folder).map_err(|error| at(folder, error))?;
    }
    std::fs::write(file, bytes).map_err(|error| at(file, error))
}

#[cfg(test)]
mod tests;
