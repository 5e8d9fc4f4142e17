//! Estimates how many seconds a page or a section takes, from its prose and from what there is to do in it.

use crate::content::{
    book::Book,
    directive::{Shown, resolve},
    lesson::Lesson,
    prose::{Heading, outermost, plain},
};
use fencelab::wording::Lang;

const WORDS_A_MINUTE: usize = 200;
const CHINESE_CHARACTERS_A_MINUTE: usize = 350;

/// What each part takes, in seconds.
const FIGURE: usize = 60;
const GUESS: usize = 75;
const QUESTION: usize = 60;
const STATEMENT: usize = 45;
const LEVEL: usize = 240;
const CHALLENGE: usize = 300;
const INTERVIEW: usize = 180;

/// The main path, without the covered sections.
pub fn of_page(lesson: &Lesson, book: &Book, lang: Lang) -> usize {
    seconds(lesson, |line| !lesson.prose(lang).is_covered(line), book, lang)
}

pub fn of_section(heading: &Heading, lesson: &Lesson, book: &Book, lang: Lang) -> usize {
    let lines = lesson.prose(lang).lines_of(heading);
    seconds(lesson, |line| lines.contains(&line), book, lang)
}

fn seconds(lesson: &Lesson, is_read: impl Fn(usize) -> bool, book: &Book, lang: Lang) -> usize {
    let prose = lesson.prose(lang);
    let parts = prose.blocks.iter().flat_map(|block| outermost(block.events()));
    let text: String = parts.filter(|part| is_read(part[0].0)).map(plain).collect();
    let reading = match lang {
        Lang::Zh => {
            let characters = text.chars().filter(|letter| !letter.is_ascii()).count();
            characters * 60 / CHINESE_CHARACTERS_A_MINUTE
        }
        Lang::En => text.split_whitespace().count() * 60 / WORDS_A_MINUTE,
    };
    let directives = prose.directives().filter(|directive| is_read(directive.line));
    let doing = directives.map(|directive| match resolve(directive, lesson, book, lang) {
        Ok(Shown::Timeline { .. } | Shown::Connections(_)) => FIGURE,
        Ok(Shown::Prediction(_)) => GUESS,
        Ok(Shown::Quiz(quiz)) => quiz.items.len() * QUESTION,
        Ok(Shown::Sql(_)) => STATEMENT,
        Ok(Shown::Level(filed)) if filed.is_challenge() => CHALLENGE,
        Ok(Shown::Level(_)) => LEVEL,
        Ok(Shown::Interview(_)) => INTERVIEW,
        _ => 0,
    });
    reading + doing.sum::<usize>()
}
