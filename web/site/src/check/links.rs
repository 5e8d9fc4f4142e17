//! Checks that links go to https addresses, existing pages or glossary terms.

use crate::{
    check::report::Report,
    content::{
        book::Book,
        lesson::Source,
        prose::{Link, links},
        spot,
    },
};

/// Checks every link in the prose, the incidents' sources and the field notes.
pub fn check(book: &Book, report: &mut Report) {
    let paths = book.paths();
    for (path, lesson) in book.prose() {
        for lang in book.langs.iter().copied() {
            let (file, text) = lesson.prose(lang);
            for Link { line, to, is_picture } in links(text) {
                report.counts.add("links", 1);
                let place = format!("{}:{line}", file.display());
                if is_picture {
                    report.problem(
                        place,
                        &format!("pages have no pictures, so `{to}` isn't shown: draw a timeline, or link to it"),
                        &format!("页面不放图片，“{to}”不会显示：画成时间线，或者改成链接"),
                    );
                } else if to.starts_with("http://") || to.starts_with("www.") {
                    let to = to.trim_start_matches("http://");
                    report.problem(
                        place,
                        &format!("only https is linked to: write https://{to}, if that's there"),
                        &format!("只能链接到https地址：如果能打开，就写成https://{to}"),
                    );
                } else if is_file(&to) {
                    report.problem(
                        place,
                        &format!("`{to}` isn't part of the site, which has only pages: put the file on the web and link to it with https://…"),
                        &format!("网站里只有页面，没有“{to}”：把文件放到网上，再用https://…链接"),
                    );
                } else if !leads_somewhere(&to, &path, &paths, book) {
                    report.problem(
                        place,
                        &format!("`{to}` leads nowhere: write https://…, or the path of a page, such as ../01-name/"),
                        &format!("链接“{to}”无效：写成https://…，或者页面的路径，例如../01-name/"),
                    );
                }
            }
        }
    }
    for (_, lesson) in book.prose() {
        sources(&lesson.sources, &|| spot::of(&lesson.file, "source"), report);
    }
    for note in &book.notes {
        let place = || format!("field/{}.toml", note.id);
        sources(&note.links, &place, report);
        if note.links.is_empty() {
            report.problem(place(), "no link says where it comes from", "没有写出处");
        }
    }
}

fn sources(sources: &[Source], place: &dyn Fn() -> String, report: &mut Report) {
    report.counts.add("sources", sources.len());
    for url in sources.iter().map(|source| &source.url).filter(|url| !is_address(url)) {
        report.problem(
            place(),
            &format!("`{url}` is no https address: write https://…"),
            &format!("“{url}”不是https地址：写成https://…"),
        );
    }
}

/// Whether this is the path of a file, such as `notes.pdf`, and not of a page.
fn is_file(link: &str) -> bool {
    let last = link.split(['#', '?']).next().and_then(|path| path.rsplit('/').next());
    !link.contains(':') && last.is_some_and(|name| name.trim_start_matches('.').contains('.'))
}

/// `page` is the path of the page with the link, below the root of its language.
fn leads_somewhere(link: &str, page: &str, paths: &[String], book: &Book) -> bool {
    if link.starts_with("https://") {
        return is_address(link);
    }
    if link.starts_with('#') {
        return true;
    }
    let (mut rest, place) = link.split_once('#').unwrap_or((link, ""));
    let mut folders: Vec<&str> = page.split_terminator('/').collect();
    while let Some(above) = rest.strip_prefix("../") {
        if folders.pop().is_none() {
            return false;
        }
        rest = above;
    }
    folders.push(rest);
    let to = folders.join("/");
    let is_there = paths.contains(&to);
    is_there
        && (to != "glossary/" || book.terms.iter().any(|term| term.id == place || place.is_empty()))
}

fn is_address(url: &str) -> bool {
    let host = url.strip_prefix("https://").and_then(|rest| rest.split(['/', '?', '#']).next());
    host.is_some_and(|host| host.contains('.') && !url.contains(char::is_whitespace))
}
