//! A class: prose for the instructor, in parts that take some minutes each.

use crate::content::{lesson::Lesson, prose::Heading};
use fencelab::wording::Lang;
use fencelab_lesson::question::Question;
use pulldown_cmark::HeadingLevel;

/// Adds what the prose takes from the lessons: `{{timeline 02-timeline/seed}}`.
pub fn borrow(class: &mut Lesson, lessons: &[Lesson]) {
    let marks = Lang::ALL.into_iter().flat_map(|lang| class.prose(lang).marks());
    let names: Vec<String> =
        marks.filter_map(|it| it.asked.split(' ').nth(1)).map(str::to_owned).collect();
    for place in names {
        let Some((id, name)) = place.split_once('/') else { continue };
        let Some(lesson) = lessons.iter().find(|lesson| lesson.id == id) else { continue };
        let predicted = lesson.predictions.get(name);
        if let Some(item) = predicted {
            let item = Question { id: place.replace('/', "-"), ..item.clone() };
            class.predictions.insert(place.clone(), item);
        }
        let embedded = lesson.embedded_predictions.get(name);
        if let Some(item) = embedded {
            let item = Question { id: place.replace('/', "-"), ..item.clone() };
            class.embedded_predictions.insert(place.clone(), item);
        }
        for lang in Lang::ALL {
            if let Some((_, figure)) = lesson.block_figure(name, lang) {
                class.block_figures[lang as usize].insert(place.clone(), figure.clone());
            }
        }
        for (own, text) in &lesson.timelines {
            // Once a prediction is answered, its timeline is a figure.
            if own == name
                || predicted.into_iter().chain(embedded).any(|item| item.timeline() == Some(text))
            {
                let (figure, own) = (lesson.figures.get(own).cloned(), format!("{id}/{own}"));
                class.figures.extend(figure.map(|figure| (own.clone(), figure)));
                class.timelines.insert(own, text.clone());
            }
        }
    }
}

/// A part of the class.
#[derive(PartialEq, Eq, Debug)]
pub struct Part<'a> {
    pub title: &'a str,
    pub minutes: u32,
}

/// Its parts, each with its heading. A heading without minutes takes none.
pub fn parts(class: &Lesson, lang: Lang) -> impl Iterator<Item = (&Heading, Part<'_>)> {
    let headings = class.prose(lang).headings.iter().filter(|it| it.level == HeadingLevel::H2);
    headings.map(|heading| (heading, part(&heading.text)))
}

/// Reads a heading: `Pre-test (5 min)`, `课前测（5分钟）`.
pub fn part(heading: &str) -> Part<'_> {
    let inside =
        heading.trim_end().strip_suffix([')', '）']).and_then(|it| it.rsplit_once(['(', '（']));
    let timed = inside.and_then(|(title, time)| {
        let (minutes, unit) =
            time.trim().split_at(time.trim().find(|it: char| !it.is_ascii_digit())?);
        let is_minutes =
            unit.trim().to_lowercase().starts_with("min") || unit.trim().starts_with('分');
        Some(Part {
            title: title.trim_end(),
            minutes: minutes.parse().ok().filter(|_| is_minutes)?,
        })
    });
    timed.unwrap_or(Part { title: heading, minutes: 0 })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_heading_says_how_long_its_part_takes() {
        assert_eq!(part("Pre-test (5 min)"), Part { title: "Pre-test", minutes: 5 });
        assert_eq!(part("课前测（12分钟）"), Part { title: "课前测", minutes: 12 });
        for typed in ["A (5 minutes)", "A(5min)", "A（5 Mins）", "A (5分钟)"] {
            assert_eq!(part(typed), Part { title: "A", minutes: 5 });
        }
        assert_eq!(part("Why (not)"), Part { title: "Why (not)", minutes: 0 });
    }
}
