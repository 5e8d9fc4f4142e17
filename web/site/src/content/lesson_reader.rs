//! Reads a whole lesson: its files, and then the figures, the title and the description in its prose.

use crate::{
    content::{
        figure_blocks,
        files::Root,
        lesson::{self, Lesson},
    },
    problem::{Problem, keep},
};
use fencelab::wording::Lang;
use fencelab_lesson::{Words, bilingual};
use std::path::PathBuf;

/// Reads the lesson in a folder.
pub fn read(folder: PathBuf, root: &Root, langs: &[Lang]) -> Result<Lesson, Problem> {
    let mut problems = Vec::new();
    let mut lesson = match lesson::read_files(folder, root, langs, &mut problems) {
        Ok(lesson) => lesson,
        Err(last) => {
            let mut earlier = problems.into_iter();
            return Err(match earlier.next() {
                Some(first) => first.followed_by(earlier.chain([last])),
                None => last,
            });
        }
    };
    keep(figure_blocks::read(&mut lesson, langs), &mut problems);
    Problem::refuse(problems)?;

    // These come last, since they may have facts from the figures.
    if lesson.is_titled_by_prose {
        lesson.title = title_of_prose(&lesson, langs)?;
    }
    if lesson.is_described_by_prose {
        lesson.description = description_of_prose(&lesson);
    }
    Ok(lesson)
}

fn title_of_prose(lesson: &Lesson, langs: &[Lang]) -> Result<Words, Problem> {
    let title = |lang| lesson.prose(lang).title(&lesson.timelines_in(lang), lang);
    if let Some(lang) = langs.iter().find(|lang| title(**lang).is_none()) {
        let prose = lesson.prose(*lang);
        return Err(Problem::new(bilingual!(
            zh: "这一课没有标题：在开头写一行，例如“# 租约和令牌”",
            en: "this lesson has no title: begin it with a line such as `# Leases and tokens`",
        ))
        .at(prose.place(prose.first_line())));
    }
    Ok(Words::of(|lang| title(lang).unwrap_or_default()))
}

fn description_of_prose(lesson: &Lesson) -> Words {
    Words::of(|lang| {
        lesson.prose(lang).description(&lesson.timelines_in(lang), lang).unwrap_or_default()
    })
}
