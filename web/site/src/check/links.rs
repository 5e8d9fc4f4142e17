//! Checks that links lead somewhere: to the web, or to a page, a heading or a term of the site.

use crate::{
    check::report::Report,
    content::{
        book::{Author, Book},
        lesson::Source,
        link::{self, Target},
        prose::{Heading, Prose},
        spot,
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::bilingual;
use pulldown_cmark::{Event, Tag};

/// Checks every link in the prose, the incidents' sources and the field notes.
pub fn check(book: &Book, report: &mut Report) {
    let paths = book.paths();
    for (path, lesson) in book.prose() {
        for lang in book.langs.iter().copied() {
            let prose = lesson.prose(lang);
            // One without an address was reported when it was read.
            for (line, to) in prose.links().filter(|(_, to)| !to.is_empty()) {
                report.counts.add("links", 1);
                let problem = match link::target(to) {
                    _ if lesson.attachments.contains_key(to) => None,
                    Target::Mail => None,
                    Target::Web => on_the_web(to),
                    Target::Relative if to.starts_with("www.") => Some(Problem::new(bilingual!(
                        zh: "网址要写全：https://{to}",
                        en: "an address on the web needs its beginning: write https://{to}",
                    ))),
                    Target::Relative => in_the_site(to, &path, &paths, book, lang),
                    Target::Computer | Target::Other => Some(nowhere(to)),
                };
                if let Some(problem) = problem {
                    let is_warning = problem.is_warning()
                        || prose.is_html_link(line, to)
                        || prose.indented.contains(&line);
                    report.problems.push(problem.warning_if(is_warning).at(prose.place(line)));
                }
            }
        }
    }
    for (_, lesson) in book.prose() {
        sources(&lesson.sources, &|| spot::of(&lesson.file, "source"), report);
    }
    if book.author == Author::Project {
        for lesson in book.course() {
            for lang in book.langs.iter().copied() {
                titles(lesson.prose(lang), report);
            }
        }
    }
    for note in &book.notes {
        let place = || format!("field/{}.toml", note.id);
        sources(&note.links, &place, report);
        if note.links.is_empty() {
            report.problem(
                place(),
                bilingual!(zh: "没有写出处", en: "no link says where it comes from"),
            );
        }
    }
}

/// In the course, a link to the web becomes a footnote, which shows the link's title.
fn titles(prose: &Prose, report: &mut Report) {
    for (line, event) in prose.events() {
        if let Event::Start(Tag::Link { dest_url, title, .. }) = event
            && link::target(dest_url) == Target::Web
            && title.is_empty()
        {
            report.problem(
                prose.place(*line),
                bilingual!(
                    zh: "这个出处缺少标题：写成({dest_url} \"标题\")",
                    en: "this source needs a title: write ({dest_url} \"what it is\")",
                ),
            );
        }
    }
}

fn sources(sources: &[Source], place: &dyn Fn() -> String, report: &mut Report) {
    report.counts.add("sources", sources.len());
    for Source { url, .. } in sources {
        let problem = match link::target(url) {
            Target::Web => on_the_web(url),
            _ => Some(no_address(url)),
        };
        report.problems.extend(problem.map(|it| it.at(place())));
    }
}

fn on_the_web(url: &str) -> Option<Problem> {
    let (scheme, rest) = url.split_once("://").unwrap_or_default();
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    if host.is_empty() || url.contains(char::is_whitespace) {
        return Some(no_address(url));
    }
    if !scheme.eq_ignore_ascii_case("https") {
        return Some(Problem::warning(bilingual!(
            zh: "这个链接没有加密：如果能打开，就写成https://{rest}",
            en: "this link isn't encrypted: write https://{rest}, if that's there",
        )));
    }
    // A university's own network may have such hosts.
    (!host.contains('.')).then(|| no_address(url).warning_if(true))
}

/// `from` is the path of the page with the link, below the root of its language.
pub fn in_the_site(
    to: &str,
    from: &str,
    paths: &[String],
    book: &Book,
    lang: Lang,
) -> Option<Problem> {
    let Some(page) = link::page(to, from).filter(|it| paths.contains(it)) else {
        return Some(nowhere(to));
    };
    let anchor = Some(link::split(to).1).filter(|it| !it.is_empty())?;
    if page == "glossary/" {
        return book.terms.iter().all(|term| term.id != anchor).then(|| nowhere(to));
    }
    let headings = &book.prose().find(|(path, _)| *path == page)?.1.prose(lang).headings;
    let has_anchor = |heading: &Heading| {
        [&heading.id, &heading.slug]
            .into_iter()
            .chain(&heading.former_ids)
            .any(|own| *own == anchor)
    };
    if headings.iter().any(has_anchor) {
        return None;
    }
    let all: Vec<_> = headings.iter().map(|heading| format!("#{}", heading.slug)).collect();
    let all = all.join(" ");
    Some(Problem::warning(bilingual!(
        zh: "那一页没有“#{anchor}”这个标题，有的是：{all}",
        en: "that page has no heading `#{anchor}`; it has: {all}",
    )))
}

fn nowhere(to: &str) -> Problem {
    Problem::new(bilingual!(
        zh: "链接“{to}”无效：写成https://…、页面的路径（例如../01-name/），或者这一课文件夹里的文件名",
        en: "`{to}` leads nowhere: write https://…, the path of a page, such as ../01-name/, or the name of a file in this lesson's folder",
    ))
}

fn no_address(url: &str) -> Problem {
    Problem::new(bilingual!(
        zh: "“{url}”不是https地址：写成https://…",
        en: "`{url}` is no https address: write https://…",
    ))
}
