//! Checks that no figure shows a client writing after it was denied the lock. A timeline's lines run whatever the answer
//! was, so dragging can make a picture blame the lock for a write that no real client would send.

use crate::{
    check::report::Report,
    content::{book::Book, lesson::Lesson},
    problem::Problem,
};
use fencelab::{Run, timeline::parse, wording::Lang};
use fencelab_diagram::controls::{Setup, sweep};
use fencelab_lesson::{bilingual, denied_writes, question::Kind};

/// Sweeps every figure of the site.
pub fn check(book: &Book, report: &mut Report) {
    for (_, lesson) in book.prose() {
        let place = |name: &str| format!("{} ({name})", lesson.file.display());
        for (name, text) in &lesson.timelines {
            let meant = lesson.figures.get(name).map_or(&[][..], |it| &it.writes_when_denied);
            match lesson.setup(name, text, Lang::En) {
                Ok(setup) => figure(&place(name), text, setup, meant, report),
                Err(problem) => report.problems.push(problem),
            }
            // `embeds::check` reports a setup that fails.
            if lesson.figure(name).has_own_embed()
                && let Ok(setup) = lesson.embedded_setup(name, text, Lang::En)
            {
                figure(&place(&format!("{name}, embedded")), text, setup, meant, report);
            }
        }
        for (name, text) in shown_after_answers(lesson) {
            figure(&place(&name), text, Setup::default(), &[], report);
        }
    }
    for note in &book.notes {
        if let Some(text) = &note.timeline_text {
            match note.setup(text, Lang::En) {
                Ok(setup) => figure(&format!("field/{}.toml", note.id), text, setup, &[], report),
                Err(problem) => report.problems.push(problem),
            }
        }
    }
}

/// The figures of questions: refutations, and those predictions that aren't a figure of the lesson anyway.
fn shown_after_answers(lesson: &Lesson) -> Vec<(String, &String)> {
    let mut all = Vec::new();
    for item in lesson.items_and_guesses() {
        let Kind::Choose(choose) = &item.kind else { continue };
        let is_figure = |text: &&String| lesson.timelines.values().any(|own| own == *text);
        let guessed = item.timeline().filter(|text| item.is_prediction() && !is_figure(text));
        all.extend(guessed.map(|text| (item.id.clone(), text)));
        for option in &choose.options {
            let name = format!("{}/{}", item.id, option.choice.id);
            all.extend(option.refute.as_ref().map(|text| (name, text)));
        }
    }
    all
}

/// `meant` names the clients that are meant to ignore a denial.
fn figure(place: &str, text: &str, setup: Setup, meant: &[String], report: &mut Report) {
    report.counts.add("swept figures", 1);
    let unmeant = |text: &str, run: &Run| {
        let name = |client| parse(text).timeline.cast.client(client).raw().to_owned();
        denied_writes(run)
            .filter_map(|event| event.kind.client())
            .map(name)
            .find(|name| !meant.contains(name))
    };
    let is_picked = setup.has_picked_slider();
    let Some((client, dragged)) = sweep(text, setup, unmeant) else { return };
    let problem = Problem::new(bilingual!(
        zh: "{client}没拿到锁却照样写入：改用“{client} check then write……”；如果本意如此，在[figures.名字]里写\
         writes_when_denied = [\"{client}\"]",
        en: "{client} is denied the lock and writes anyway: use `{client} check then write …`, or, if that's the point, \
         `writes_when_denied = [\"{client}\"]` in [figures.NAME]. A reader can get here:\n{dragged}",
    ));
    report.problems.push(problem.warning_if(is_picked && dragged != text).at(place));
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab_diagram::controls::Fix;

    /// B gets the lock as written, but not once the pause is shorter.
    const WATCHDOG: &str = "lock L  lease 30s\nstore S  accepts any\n0s A acquire\n\
        0s A work 20s renewing every 10s -> storage accepts\n15s A pause 60s\n51s B acquire\n";

    fn problems(text: &str, setup: Setup, meant: &[String]) -> String {
        let mut report = Report::default();
        figure("x", text, setup, meant, &mut report);
        report.problems.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn a_write_after_a_denial_is_found_by_dragging_unless_it_is_meant() {
        let text = format!("{WATCHDOG}52s B write \"B\"\n");
        assert_eq!(denied_writes(&fencelab::run(&parse(&text).timeline)).count(), 0);
        let pause = fencelab_lesson::handle(&text, "A pause").expect("A pauses");
        let named = Setup { handle: Some(pause.into()), ..Setup::default() };
        assert!(problems(&text, named.clone(), &["A".to_owned()]).contains("B is denied"));
        assert_eq!(problems(&text, named, &["B".to_owned()]), "");
        assert_eq!(problems(&text, Setup::default(), &[]), "", "a picked slider stops in time");
    }

    #[test]
    fn the_other_side_of_the_switch_is_swept_too() {
        let careful = format!("{WATCHDOG}51s B check then write \"B\" after 1s\n");
        assert_eq!(problems(&careful, Setup::default(), &[]), "");
        let text = "lock L\nstore S accepts any\nA acquire\nC acquire\nC write \"C\"\n".to_owned();
        let fix = Some(Fix { label: String::new(), text, handle: None, has_own_slider: false });
        assert!(problems(&careful, Setup { fix, ..Setup::default() }, &[]).contains("C is denied"));
    }
}
