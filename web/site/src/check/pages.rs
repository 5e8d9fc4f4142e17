//! Checks that each page of prose can be shown: its Markdown, and everything that it asks for.

use crate::{
    check::report::Report,
    content::{
        book::Book,
        directive::{self, resolve},
        facts, groups, layout, spot, toml_file,
    },
};
use fencelab_lesson::bilingual;
use pulldown_cmark::{Event, Tag, TagEnd};

pub fn check(book: &Book, report: &mut Report) {
    for (groups, pages) in
        [(&book.groups.questions, &book.questions), (&book.groups.incidents, &book.incidents)]
    {
        if !groups.is_empty() {
            report.problems.extend(groups::check(groups, pages).err());
        }
    }
    for (_, lesson) in book.prose() {
        report
            .problems
            .extend(lesson.file.parent().into_iter().flat_map(|it| layout::strays(it, &book.root)));
        if lesson.has_toml {
            let data = book.root.text(&lesson.file).unwrap_or_default();
            report.problems.extend(toml_file::escapes(&lesson.file, &data));
        }
        report.problems.extend(lesson.embeds().err());
        for (key, ids) in
            [("former_levels", &lesson.former_levels), ("former_stars", &lesson.former_stars)]
        {
            let unknown = ids.iter().filter_map(|id| directive::level(id, book).err());
            report.problems.extend(unknown.map(|why| why.at(spot::of(&lesson.file, key))));
        }
        for lang in book.langs.iter().copied() {
            let prose = lesson.prose(lang);
            report.problems.extend(prose.problems.iter().cloned());
            for directive in prose.directives() {
                let problem = resolve(directive, lesson, book, lang).err();
                report.problems.extend(problem.map(|it| it.at(prose.place(directive.line))));
            }
            let timelines = lesson.timelines_in(lang);
            for fact in prose.facts() {
                report.counts.add("numbers from runs", 1);
                let problem = facts::told(&fact.asked, &timelines, lang).err();
                report.problems.extend(problem.map(|it| it.at(prose.place(fact.line))));
            }
            for pair in prose.blocks.iter().flat_map(|block| block.events().windows(2)) {
                if let [(line, Event::Start(Tag::Image { .. })), (_, next)] = pair
                    && [Event::End(TagEnd::Image), Event::Text("".into())].contains(next)
                {
                    report.warning(
                        prose.place(*line),
                        bilingual!(
                            zh: "给看不到图的读者写一句说明：![图片说明](…)",
                            en: "say what this picture shows, for readers who can't see it: ![what it shows](…)",
                        ),
                    );
                }
            }
        }
        let setups =
            lesson.timelines.iter().map(|(name, text)| lesson.setup(name, text, book.langs[0]));
        report.problems.extend(setups.filter_map(Result::err));
    }
}
