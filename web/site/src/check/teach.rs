//! Checks what instructors use: the minutes of the class, and every question that a template can become.

use crate::{
    check::{explored::executed, report::Report},
    content::{book::Book, class, lesson::Lesson, variants::Variants},
};
use fencelab::wording::Lang;
use fencelab_lesson::{Quiz, check as problems};

/// Checks both.
pub fn check(book: &Book, report: &mut Report) {
    if let Some(class) = &book.class {
        minutes(class, report);
    }
    if let Some(variants) = &book.variants {
        questions(variants, report);
    }
}

/// The parts have to take as long as the class, in both languages.
fn minutes(class: &Lesson, report: &mut Report) {
    for lang in Lang::ALL {
        let file = class.prose(lang).0.display();
        let parts = class::parts(class, lang);
        for part in parts.iter().filter(|part| part.minutes == 0) {
            let title = part.title;
            report.problem(
                &file,
                &format!("“{title}” doesn't say how long it takes: add (5 min)"),
                &format!("“{title}”没有写时间：在标题后面加上（5分钟）"),
            );
        }
        let (sum, all) = (parts.iter().map(|part| part.minutes).sum::<u32>(), class.minutes);
        if sum != all {
            report.problem(
                &file,
                &format!("the parts take {sum} minutes, and the class {all}: change one of them"),
                &format!("各部分加起来是{sum}分钟，整节课是{all}分钟：改成一致"),
            );
        }
    }
}

/// Makes the question of each combination of values, and checks it like those of lessons.
fn questions(variants: &Variants, report: &mut Report) {
    for idea in &variants.ideas {
        let place = format!("teach/variants.toml: {}", idea.id);
        if idea
            .words()
            .any(|words| Lang::ALL.iter().any(|lang| words.in_lang(*lang).trim().is_empty()))
        {
            report.problem(&place, "a text is missing in one language", "有一处缺少一种语言");
        }
        // Every combination in one scene, and one combination in every scene.
        let first = variants.scenes.first().into_iter();
        let combinations = first.flat_map(|scene| (0..idea.count()).map(move |it| (scene, it)));
        let scenes = variants.scenes.iter().map(|scene| (scene, 0));
        for (scene, combination) in combinations.chain(scenes) {
            report.counts.add("questions made from templates", 1);
            let before = report.problems.len();
            match idea.question(scene, combination) {
                Err(unknown) => {
                    let en = format!("`{unknown}` names no value");
                    report.problem(&place, &en, &format!("`{unknown}`不是这里的值"));
                }
                Ok(item) => {
                    executed(&place, &item.timeline, report);
                    let timeline = item.timeline.clone();
                    for problem in
                        problems(&Quiz { id: "teach".to_owned(), items: vec![item] }, &Lang::ALL)
                    {
                        let place = format!("{place}: {}\n{timeline}", problem.path);
                        report.problem(place, &problem.message.en, &problem.message.zh);
                    }
                }
            }
            // The others would have the same problem.
            if report.problems.len() > before {
                break;
            }
        }
    }
}
