//! Chooses where a solved level leads: on through its lesson, from the lesson's end to the next lesson, and from its own
//! page to the next unsolved level.

use crate::{
    content::{
        book::Book,
        lesson::Lesson,
        level::{self, Filed},
    },
    render::course,
};
use fencelab::{say, wording::Lang};
use fencelab_playground::Onward;

/// `shown_in` is the id of the page that shows it.
pub fn after_win(filed: &Filed, shown_in: &str, book: &Book, lang: Lang) -> Onward {
    rest_of_lesson(filed, shown_in, book, lang)
        .or_else(|| after_lesson(|lesson| lesson.id == shown_in, book, lang))
        .unwrap_or_else(|| next_level(filed, book, lang))
}

/// Once a long pause has broken a level's fix, what follows the level in the course explains that.
pub fn after_pause(filed: &Filed, shown_in: &str, book: &Book, lang: Lang) -> Onward {
    let shows_it = |lesson: &Lesson| {
        level::shown_in(lesson, &book.levels, lang).any(|shown| shown.id() == filed.id())
    };
    rest_of_lesson(filed, shown_in, book, lang)
        .or_else(|| after_lesson(shows_it, book, lang))
        .unwrap_or_else(|| next_level(filed, book, lang))
}

/// `None` unless a lesson goes on below the level.
fn rest_of_lesson(filed: &Filed, shown_in: &str, book: &Book, lang: Lang) -> Option<Onward> {
    let prose = book.course().find(|lesson| lesson.id == shown_in)?.prose(lang);
    let is_shown = prose.shown("level").any(|id| id == filed.id());
    if !is_shown || prose.closing_level() == Some(filed.id()) {
        return None;
    }
    let label = say!(lang, zh: "继续本课 ↓", en: "Continue this lesson ↓");
    Some(Onward { label, ..Onward::default() })
}

fn after_lesson(is_wanted: impl Fn(&Lesson) -> bool, book: &Book, lang: Lang) -> Option<Onward> {
    course::after(is_wanted, book, lang).map(|next| Onward::to(&next.path, &next.label))
}

/// The list of levels, and the other levels from this one on.
fn next_level(filed: &Filed, book: &Book, lang: Lang) -> Onward {
    let is_other = |other: &&Filed| other.id() != filed.id();
    let earlier = book.levels.iter().take_while(is_other);
    let later = book.levels.iter().skip_while(is_other).skip(1);
    let levels = later.chain(earlier).map(|next| {
        let title = next.title().in_lang(lang);
        let label = say!(lang, zh: "下一关：{title} →", en: "Next level: {title} →");
        Onward { id: Some(next.id().to_owned()), ..Onward::to(&next.path(), &label) }
    });
    let label = say!(lang, zh: "全部关卡 →", en: "All levels →");
    Onward { levels: Some(levels.collect()), ..Onward::to("levels/", &label) }
}
