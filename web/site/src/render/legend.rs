//! Decides what a figure's legend explains: only the symbols that the reader hasn't met yet.

use crate::content::{book::Book, lesson::Lesson, prose::Directive};
use fencelab::{timeline::parse, wording::Lang};
use fencelab_playground::{Setup, Symbols};

/// Fits a figure to its place: that of the directive `{{kind name}}` in a page. In the course, the lessons before it count,
/// too, because its figures have the whole legend among their folded controls.
pub fn placed(
    setup: Setup,
    [kind, name]: [&str; 2],
    page: &Lesson,
    book: &Book,
    lang: Lang,
) -> Setup {
    let course = || book.lessons.iter().filter(|lesson| !lesson.is_front());
    let is_in_course = course().any(|lesson| lesson.id == page.id);
    let mut explained = Symbols::default();
    for lesson in course().take_while(|lesson| is_in_course && lesson.id != page.id) {
        explained = explained.with(seen_before(|_| false, lesson, lang));
    }
    let is_own = |directive: &Directive| directive.name == kind && directive.argument == name;
    explained = explained.with(seen_before(is_own, page, lang));
    Setup { explained, is_folded: is_in_course, ..setup }
}

/// The symbols of a page's figures up to a directive. A reader may never open a covered one.
fn seen_before(is_end: impl Fn(&Directive) -> bool, page: &Lesson, lang: Lang) -> Symbols {
    let prose = page.prose(lang);
    let directives = prose.directives().take_while(|directive| !is_end(directive));
    let open = directives.filter(|directive| !prose.is_covered(directive.line));
    let timelines = open.filter_map(|Directive { name, argument, .. }| match name.as_str() {
        "timeline" => page.timelines.get(argument),
        "predict" => page.predictions.get(argument).map(|item| &item.timeline),
        _ => None,
    });
    let timelines = timelines.map(|text| parse(text).timeline);
    let symbols = timelines.map(|timeline| Symbols::of(&timeline, &fencelab::run(&timeline)));
    symbols.fold(Symbols::default(), Symbols::with)
}
