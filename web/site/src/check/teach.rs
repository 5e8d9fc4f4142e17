//! Checks what instructors use: the minutes of the class, and every question that a template can become.

use crate::{
    check::{explored::executed, report::Report},
    content::{book::Book, class, lesson::Lesson, variants::Variants},
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    bilingual,
    question::{Quiz, check as problems},
};

/// Checks both.
pub fn check(book: &Book, report: &mut Report) {
    if let Some(class) = &book.class {
        minutes(class, &book.langs, report);
    }
    if let Some(variants) = &book.variants {
        questions(variants, &book.langs, report);
    }
}

/// The parts have to take as long as the class, in each language.
fn minutes(class: &Lesson, langs: &[Lang], report: &mut Report) {
    for lang in langs.iter().copied() {
        let file = class.prose(lang).file.display();
        let parts: Vec<_> = class::parts(class, lang).map(|(_, part)| part).collect();
        for part in parts.iter().filter(|part| part.minutes == 0) {
            let title = part.title;
            report.warning(
                &file,
                bilingual!(
                    zh: "“{title}”没有写时间：在标题后面加上（5分钟）",
                    en: "“{title}” doesn't say how long it takes: add (5 min)",
                ),
            );
        }
        let (sum, all) = (
            parts.iter().map(|part| u64::from(part.minutes)).sum::<u64>(),
            u64::from(class.minutes),
        );
        // Only `lesson.toml` can say how long the class takes.
        if class.has_toml && sum != all {
            report.warning(
                &file,
                bilingual!(
                    zh: "各部分加起来是{sum}分钟，整节课是{all}分钟：改成一致",
                    en: "the parts take {sum} minutes, and the class {all}: change one of them",
                ),
            );
        }
    }
}

/// Makes the question of each combination of values, and checks it like those of lessons.
fn questions(variants: &Variants, langs: &[Lang], report: &mut Report) {
    for idea in &variants.ideas {
        let place = format!("teach/variants.toml: {}", idea.id);
        if idea.words().any(|words| words.missing(langs).is_some()) {
            report.problem(
                &place,
                bilingual!(zh: "有一处缺少一种语言", en: "a text is missing in one language"),
            );
        }
        // Every combination in one scene, and one combination in every scene.
        let first = variants.scenes.first().into_iter();
        let combinations = first.flat_map(|scene| (0..idea.count()).map(move |it| (scene, it)));
        let scenes = variants.scenes.iter().map(|scene| (scene, 0));
        let mut is_warned = false;
        for (scene, combination) in combinations.chain(scenes) {
            report.counts.add("questions made from templates", 1);
            let before = report.problems.len();
            match idea.question(scene, combination) {
                Err(unknown) => {
                    report.problem(
                        &place,
                        bilingual!(zh: "`{unknown}`不是这里的值", en: "`{unknown}` names no value"),
                    );
                }
                Ok(item) => {
                    let timeline = item.timeline().cloned().unwrap_or_default();
                    executed(&place, &timeline, report);
                    for problem in
                        problems(&Quiz { id: "teach".to_owned(), items: vec![item] }, langs)
                    {
                        let place = format!("{place}: {}\n{timeline}", problem.path);
                        report.question(place, problem);
                    }
                }
            }
            // The others would have the same problem. Each of them still needs its key checked.
            if report.problems[before..].iter().any(|it| !it.is_warning()) {
                break;
            }
            if is_warned {
                report.problems.truncate(before);
            }
            is_warned |= report.problems.len() > before;
        }
    }
}
