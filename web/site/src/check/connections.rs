//! Checks that "Check my SQL" agrees with each figure of connections, since "Edit" leads there.

use crate::{
    check::report::Report,
    content::{connections::unreadable, lesson::Lesson},
};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_lesson::bilingual;
use fencelab_sql::{ScheduleEnd, Settings, Sqlite, wording};

pub fn check(lesson: &Lesson, report: &mut Report) {
    for script in lesson.connections.values().flat_map(|figure| &figure.scripts) {
        report.counts.add("states of connections", script.states.len());
        let unclear = script.unclear_comments.iter().map(|own| unreadable(own, &script.file));
        report.problems.extend(unclear.map(|problem| problem.unproved_if(true)));

        let mut ends = script.states.iter().filter_map(|state| state.end.as_ref());
        let in_figure =
            if ends.all(|end| *end == ScheduleEnd::Right) { Answer::Safe } else { Answer::Broken };

        let checked = Sqlite::new().and_then(|mut database| {
            fencelab_sql::check(&mut database, &script.exercise, None, Settings::default())
        });
        match checked {
            Ok(checked) if checked.answer == in_figure => {}
            Ok(checked) => {
                let [zh, en] = [Lang::Zh, Lang::En].map(|lang| wording::answer(&checked, lang));
                report.warning(
                    script.file.display(),
                    bilingual!(
                        zh: "完整检查的结论和这张图不同：{zh}",
                        en: "the full check has another verdict than the figure: {en}",
                    ),
                );
            }
            Err(mistake) => report.problems.push(unreadable(&mistake, &script.file)),
        }
    }
}
