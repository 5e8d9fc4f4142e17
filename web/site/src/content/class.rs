//! A class: prose for the instructor, in parts that take some minutes each.

use crate::content::{facts, lesson::Lesson};
use fencelab::wording::Lang;
use fencelab_lesson::Item;

/// Adds what the prose takes from the lessons: `{{timeline 02-timeline/seed}}`.
pub fn borrow(class: &mut Lesson, lessons: &[Lesson]) {
    let asked =
        |lang| facts::asked(class.prose(lang).1).filter_map(|it| it.split_whitespace().nth(1));
    let names: Vec<String> = Lang::ALL.into_iter().flat_map(asked).map(str::to_owned).collect();
    for place in names {
        let Some((id, name)) = place.split_once('/') else { continue };
        let Some(lesson) = lessons.iter().find(|lesson| lesson.id == id) else { continue };
        let predicted = lesson.predictions.get(name);
        if let Some(item) = predicted {
            let item = Item { id: place.replace('/', "-"), ..item.clone() };
            class.predictions.insert(place.clone(), item);
        }
        for (own, text) in &lesson.timelines {
            // Once a prediction is answered, its timeline is a figure.
            if own == name || predicted.is_some_and(|item| item.timeline == *text) {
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

/// Its parts. A heading without minutes takes none.
pub fn parts(class: &Lesson, lang: Lang) -> Vec<Part<'_>> {
    let (_, text) = class.prose(lang);
    text.lines().filter_map(|line| line.strip_prefix("## ")).map(part).collect()
}

/// Reads a heading: `Pre-test (5 min)`, `课前测（5分钟）`.
pub fn part(heading: &str) -> Part<'_> {
    let timed = [("(", " min)"), ("（", "分钟）")].into_iter().find_map(|(open, close)| {
        let (title, minutes) = heading.strip_suffix(close)?.rsplit_once(open)?;
        Some(Part { title: title.trim_end(), minutes: minutes.parse().ok()? })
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
        assert_eq!(part("Why (not)"), Part { title: "Why (not)", minutes: 0 });
    }
}
