//! Lists the files of a site, each with how to make it. A build makes all of them, a preview only those that are asked for.

use crate::{
    content::{
        book::{Author, Book},
        embed::Embed,
        guide::Guide,
        lesson::Lesson,
        manual::{self, Manual},
        shelf,
        takeaway::PATH as TAKEAWAY_PATH,
    },
    output::{bundle::Bundle, file::at, scorm},
    problem::Problem,
    render::{
        self,
        body::body,
        check_sql,
        course::{self, Position},
        embed, fingerprints, guide,
        indexes::{self, Index},
        island_data, lab, level_pages, lists, note, notices,
        package::{Attempts, Medium},
        page::{self, Page, Site},
        place::{self, Place},
        recipe, review, search, search_index, self_test,
        slides::slides,
        takeaway, teach,
    },
};
use fencelab::wording::Lang;
use maud::{Html, html};
use serde_json::json;
use std::{collections::BTreeMap, path::PathBuf};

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

/// A file of a site.
pub struct File<'a> {
    /// Its path below the site: `en/02-timeline/index.html`.
    pub name: String,
    /// Makes its content.
    pub make: Box<dyn Fn() -> Result<Vec<u8>, Problem> + 'a>,
}

impl<'a> File<'a> {
    fn new<T: Into<Vec<u8>>>(name: &str, make: impl Fn() -> Result<T, Problem> + 'a) -> Self {
        Self { name: name.to_owned(), make: Box::new(move || make().map(Into::into)) }
    }
}

/// All files of a site except the service worker, which needs the content of the others.
pub struct Catalog<'a> {
    book: &'a Book,
    bundle: &'a Bundle,
    pub site: Site,
}

impl<'a> Catalog<'a> {
    pub fn new(book: &'a Book, plan: &'a Plan) -> Self {
        let site = Site {
            assets: plan.bundle.assets.clone(),
            place: plan.place.clone(),
            source: plan.source.clone(),
            author: plan.author,
            live: plan.live,
            langs: book.langs.clone(),
            has_long_front: book.front().is_some_and(|front| {
                book.langs.iter().all(|lang| front.prose(*lang).shown("lessons").next().is_some())
            }),
            self_test: book.opening_test().map(|test| format!("{}/", test.id)),
            has_levels: !book.levels.is_empty(),
            has_lab: book.shelf.is_some(),
            has_questions: !book.questions.is_empty(),
            has_glossary: !book.terms.is_empty(),
            has_systems: !book.notes.is_empty(),
            has_incidents: !book.incidents.is_empty(),
            has_syntax: !book.syntax.is_empty(),
            has_teach: book.has_teach(),
            has_manual: book.manual.is_some(),
            borrowed: book.borrowed.clone(),
        };
        Self { book, bundle: &plan.bundle, site }
    }

    /// The files of no language. There's a sitemap if the site's full address is known.
    pub fn shared(&self) -> Vec<File<'_>> {
        let Self { book, bundle, site } = self;
        let about = |lang| match book.front() {
            Some(front) => (front.title.in_lang(lang), front.description.in_lang(lang)),
            None => lists::about(lang),
        };
        let mut files = vec![
            File::new("index.html", move || Ok(page::languages(about, site))),
            File::new("offline/index.html", || Ok(page::no_network(site))),
            File::new("404.html", || Ok(page::not_found(site))),
            File::new(notices::FILE, || Ok(notices::TEXT)),
        ];
        for (name, bytes) in bundle.files(site.live) {
            if name == EMBED_SCRIPT {
                files.push(File::new(name, move || embed_script(bytes, book)));
            } else {
                files.push(File::new(name, move || Ok(bytes)));
            }
        }
        for (name, text) in book.guide.iter().flat_map(Guide::programs) {
            files.push(File::new(&recipe::download_path(name), move || Ok(text)));
        }
        let sitemap = site.place.sitemap(&pages_to_find(book));
        if let (Some(sitemap), Some(robots)) = (sitemap, site.place.robots()) {
            files.push(File::new("sitemap.xml", move || Ok(sitemap.clone())));
            files.push(File::new("robots.txt", move || Ok(robots.clone())));
            files.push(File::new("card.png", || Ok(place::CARD)));
        }
        files
    }

    /// The files in the folder of a language.
    pub fn in_lang(&self, lang: Lang) -> Result<Vec<File<'_>>, Problem> {
        let Self { book, bundle, site } = self;
        let mut list = Lister { book, bundle, site, lang, files: Vec::new() };
        for (path, lesson) in book.prose() {
            list.lesson(lesson, &path);
        }
        list.notes_and_indexes();
        list.levels();
        list.tools();
        list.takeaway();
        list.teach();
        list.embeds()?;
        list.packages();
        list.lab();
        list.manual();
        Ok(list.files)
    }
}

/// The path of each page below the root of a language, and the languages that have it.
fn pages_to_find(book: &Book) -> Vec<(String, &[Lang])> {
    let course = book.paths().into_iter().map(|path| (path, book.langs.as_slice()));
    let of_manual = book.manual.iter().flat_map(Manual::pages);
    course.chain(of_manual.map(|page| (page.path.clone(), &[manual::LANG][..]))).collect()
}

/// What other sites load to show our figures.
const EMBED_SCRIPT: &str = "embed.js";

/// Tells that script which languages and parts the site has. The block keeps the names out of the other site's scope.
fn embed_script(script: &[u8], book: &Book) -> Result<Vec<u8>, Problem> {
    let mut parts = BTreeMap::new();
    for (_, lesson) in book.prose() {
        parts.insert(lesson.id.as_str(), Vec::from_iter(lesson.embeds()?.into_keys()));
    }
    if !book.levels.is_empty() {
        parts.insert("levels", book.levels.iter().map(|filed| filed.id().to_owned()).collect());
    }
    let langs = json!(book.langs);
    let parts = json!(parts);
    let lessons = json!(Vec::from_iter(book.packaged().map(|lesson| &lesson.id)));
    let start = format!(
        "{{const SITE_LANGS={langs},SITE_PARTS={parts},SITE_LESSONS={lessons};
"
    );
    Ok([start.as_bytes(), script, b"}\n"].concat())
}

fn class_of(lesson: &Lesson) -> &'static str {
    if lesson.is_front() {
        "front"
    } else if lesson.is_self_test {
        "quiz-page"
    } else {
        "lesson"
    }
}

/// Lists the files of one language. Paths are below the root of that language.
struct Lister<'a> {
    book: &'a Book,
    bundle: &'a Bundle,
    site: &'a Site,
    lang: Lang,
    files: Vec<File<'a>>,
}

/// A page's title and description.
type About<'a> = (&'a str, &'a str);

/// A page without its body.
struct Frame {
    lang: Lang,
    path: String,
    class: &'static str,
    title: String,
    description: String,
    /// Whether it has no header and footer, and nobody should find it by searching.
    is_alone: bool,
    has_card: bool,
    position: Option<Position>,
}

impl Frame {
    fn document(&self, body: Html, site: &Site) -> String {
        let Self { lang, class, is_alone, has_card, position, .. } = *self;
        let Self { path, title, description, .. } = self;
        // A page in a package has its assets beside it.
        let is_packaged = is_alone && path.is_empty();
        let depth = if is_packaged { 0 } else { 1 + path.matches('/').count() };
        let root = &"../".repeat(depth);
        let address = (!is_alone).then(|| format!("{}/{path}", lang.as_tag()));
        let page = Page {
            lang,
            title,
            description,
            root,
            path,
            class,
            is_alone,
            address,
            has_card,
            position,
            body,
        };
        page::document(&page, site)
    }
}

impl<'a> Lister<'a> {
    fn file<T: Into<Vec<u8>>>(&mut self, path: &str, make: impl Fn() -> Result<T, Problem> + 'a) {
        self.files.push(File::new(&format!("{}/{path}", self.lang.as_tag()), make));
    }

    fn frame(&self, path: &str, class: &'static str, (title, description): About<'_>) -> Frame {
        Frame {
            lang: self.lang,
            path: path.to_owned(),
            class,
            title: title.to_owned(),
            description: description.to_owned(),
            is_alone: false,
            has_card: false,
            position: None,
        }
    }

    fn framed(&mut self, frame: Frame, body: impl Fn() -> Result<Html, Problem> + 'a) {
        let site = self.site;
        self.file(&format!("{}index.html", frame.path), move || Ok(frame.document(body()?, site)));
    }

    fn page(
        &mut self,
        path: &str,
        class: &'static str,
        about: About<'_>,
        body: impl Fn() -> Result<Html, Problem> + 'a,
    ) {
        self.framed(self.frame(path, class, about), body);
    }

    /// A page for frames in other sites.
    fn embed(
        &mut self,
        path: &str,
        class: &'static str,
        about: About<'_>,
        body: impl Fn() -> Result<Html, Problem> + 'a,
    ) {
        let frame = self.frame(&format!("embed/{path}"), class, about);
        self.framed(Frame { is_alone: true, ..frame }, body);
    }

    fn about(&self, lesson: &'a Lesson) -> About<'a> {
        (lesson.title.in_lang(self.lang), lesson.description.in_lang(self.lang))
    }

    /// The picture for links to a lesson, if it has its own.
    fn card(&self, lesson: &Lesson) -> Option<PathBuf> {
        let card = lesson.file.with_file_name(format!("{}.png", self.lang.as_tag()));
        (self.site.author == Author::Project && card.is_file()).then_some(card)
    }

    fn lesson(&mut self, lesson: &'a Lesson, path: &str) {
        let Self { book, lang, .. } = *self;
        let mut frame = self.frame(path, class_of(lesson), self.about(lesson));
        if let Some(card) = self.card(lesson) {
            frame.has_card = true;
            let read = move || Ok(std::fs::read(&card).map_err(|why| at(&card, why))?);
            self.file(&format!("{path}card.png"), read);
        }
        let position = course::position(lesson, book);
        frame.position = position;
        let own_path = path.to_owned();
        self.framed(frame, move || {
            let fingerprints = if lesson.is_front() {
                fingerprints::of_book(book)
            } else {
                fingerprints::of_lesson(lesson, book)
            };
            Ok(html! {
                @if position.is_some() { (course::bar(Some(lesson), book, lang)) }
                (body(lesson, book, Medium::Site, lang)?)
                @if lesson.is_self_test { (self_test::ending(lesson, book, lang)) }
                @if book.guide.is_some() { (guide::invitation(&own_path, lang)) }
                (level_pages::of_question(&own_path, book, lang))
                @if !lesson.is_front() { (course::way_on(lesson, book, lang)) }
                (fingerprints)
            })
        });
        self.data(lesson, path);
    }

    /// A lesson's attachments and the data of its questions, next to a page that has them.
    fn data(&mut self, lesson: &'a Lesson, path: &str) {
        let Self { book, lang, .. } = *self;
        for file in island_data::files(lesson, book, lang) {
            self.file(&format!("{path}{}", file.name()), move || file.json(lesson, book, lang));
        }
        for (name, attachment) in lesson.attachments_in(lang) {
            self.file(&format!("{path}{name}"), || Ok(attachment.bytes.as_slice()));
        }
    }

    fn notes_and_indexes(&mut self) {
        let Self { book, lang, .. } = *self;
        for note in &book.notes {
            let about = (&*note::title(note, lang), note.lead.in_lang(lang));
            self.page(&note.path(), "lesson", about, move || note::body(note, lang));
        }
        for Index { path, class, about, body } in indexes::all(book, lang) {
            self.page(path, class, about, move || Ok(body()));
        }
    }

    fn embeds(&mut self) -> Result<(), Problem> {
        let Self { book, site, lang, .. } = *self;
        for (path, lesson) in book.prose() {
            for (name, part) in lesson.embeds()? {
                let (embed_path, path) = (format!("{}/{name}/", lesson.id), path.clone());
                let is_self_test = lesson.is_self_test && matches!(part, Embed::Quiz(_));
                let class = if is_self_test { "embed quiz-page" } else { "embed" };
                let body = move || embed::part(lesson, &path, &name, &part, book, lang);
                self.embed(&embed_path, class, self.about(lesson), body);
            }
        }
        self.embed("", "embed", ("", ""), move || Ok(embed::own(lang, site.has_lab)));
        Ok(())
    }

    /// The list of levels, and for each level its page and one for frames.
    fn levels(&mut self) {
        let Self { book, lang, .. } = *self;
        if book.levels.is_empty() {
            return;
        }
        self.page("levels/", "list", level_pages::about(lang), move || {
            Ok(level_pages::list(book, lang))
        });
        for filed in &book.levels {
            let about = (filed.title().in_lang(lang), filed.story().in_lang(lang));
            self.page(&filed.path(), "level", about, move || level_pages::page(filed, book, lang));
            self.embed(&filed.path(), "embed", about, move || embed::level(filed, book, lang));
        }
    }

    /// The SCORM packages of each lesson.
    fn packages(&mut self) {
        let Self { book, bundle, site, lang, .. } = *self;
        for lesson in book.packaged() {
            for &attempts in Attempts::of(lesson) {
                let frame = Frame {
                    is_alone: true,
                    ..self.frame("", class_of(lesson), self.about(lesson))
                };
                self.file(&attempts.path(lesson), move || {
                    let address = site.place.address(&format!("{}/", lang.as_tag()));
                    let medium = Medium::Package { home: address.as_deref() };
                    let body = html! {
                        (body(lesson, book, medium, lang)?)
                        (fingerprints::of_lesson(lesson, book))
                        div hidden data-attempts=(attempts.as_text()) {}
                    };
                    scorm::package(lesson, book, &frame.document(body, site), bundle, lang)
                });
            }
        }
    }

    /// The page for instructors, the slides of the class, and the templates of questions.
    fn teach(&mut self) {
        let Self { book, lang, .. } = *self;
        if book.has_teach() {
            self.page("teach/", "teach", teach::about(book, lang), move || {
                Ok(teach::body(book, lang))
            });
        }
        if let Some(class) = &book.class {
            let frame = self.frame("teach/slides/", "slides", self.about(class));
            self.framed(frame, move || {
                Ok(html! { (slides(class, book, lang)?) (fingerprints::of_lesson(class, book)) })
            });
            self.data(class, "teach/slides/");
        }
        if let Some(variants) = &book.variants {
            self.file("teach/variants.json", move || Ok(variants.data(lang).to_string()));
        }
    }

    /// The search and review pages, and the data for their scripts.
    fn tools(&mut self) {
        let Self { book, lang, .. } = *self;
        self.page("review/", "quiz-page", review::about(lang), move || review::body(book, lang));
        self.file("review/review.json", move || {
            Ok(json!(review::questions(book, lang)?).to_string())
        });
        self.file("review/cards.tsv", move || Ok(review::cards(book, lang)));
        self.page(search::PATH, "tool", search::about(lang), move || Ok(search::body(book, lang)));
        self.file(&format!("{}{}", search::PATH, search::INDEX), move || {
            Ok(json!(search_index::entries(book, lang)).to_string())
        });
    }

    fn manual(&mut self) {
        let Self { book, lang, .. } = *self;
        let Some(manual) = book.manual.as_ref().filter(|_| lang == manual::LANG) else { return };
        for page in manual.pages() {
            let body = move || render::manual::body(page, manual, book);
            self.page(&page.path, render::manual::CLASS, (&page.title, &page.description()), body);
            for (name, picture) in &page.pictures {
                self.file(&format!("{}{name}", page.path), || Ok(picture.bytes.as_slice()));
            }
        }
        self.file(&format!("{}{}", manual::PATH, search::INDEX), || {
            Ok(json!(search_index::manual_entries(manual)).to_string())
        });
    }

    fn takeaway(&mut self) {
        let Self { book, lang, .. } = *self;
        let Some(card) = &book.takeaway else { return };
        let body = move || Ok(takeaway::body(card, book, lang));
        self.page(TAKEAWAY_PATH, "tool", takeaway::about(lang), body);
        let file = format!("{TAKEAWAY_PATH}{}", takeaway::CHALLENGE_FILE);
        self.file(&file, move || Ok(takeaway::challenge(book, lang).to_string()));
    }

    fn lab(&mut self) {
        let Self { book, lang, .. } = *self;
        let Some(shelf) = &book.shelf else { return };
        self.page(lab::PATH, lab::CLASS, lab::about(lang), move || lab::body(book, shelf, lang));
        let body = move || check_sql::body(lang);
        self.page(check_sql::PATH, lab::CLASS, check_sql::about(lang), body);
        let examples = move || Ok(json!(lab::examples(book, shelf, lang)).to_string());
        self.file("lab/examples.json", examples);
        self.file("lab/shelf.json", move || Ok(shelf::texts(shelf, lang).to_string()));
    }
}
