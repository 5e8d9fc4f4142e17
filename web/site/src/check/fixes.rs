//! Checks that the listing, the picture and the link of each fix agree with its proof.

use crate::{
    check::{links::in_the_site, report::Report},
    content::{
        book::Book,
        connections::ScheduledScript,
        course,
        files::name_of,
        lesson::Lesson,
        link::{self, Target},
        pseudocode::{first_not_run, first_not_shown},
        questions::FixFiles,
        spot,
        sql_prover::has_same_queries,
    },
    problem::Problem,
};
use fencelab::Run;
use fencelab_diagram::controls::{Setup, sweep};
use fencelab_lesson::{Words, bilingual, question::Fix};
use fencelab_quiz::proof::{Promise, Proof};
use fencelab_sql::{Exercise, ScheduleEnd};

/// The book has to have the figures that it borrows.
pub fn check(book: &Book, report: &mut Report) {
    for (_, lesson) in book.prose() {
        for (question, claim, all) in lesson.claims_of_toml() {
            let (Some(fix), Some(files), Some(proofs)) = (&claim.fix, &all.fix, &all.proofs.fix)
            else {
                continue;
            };
            // `claims::check` reports a fix that isn't proved, and readers get no picture of it.
            if !all.prove().is_proved() {
                continue;
            }
            report.counts.add("fixes", 1);
            let [with, without] = proofs.under_one_promise(&all.proofs.proof);
            let checked = CheckedFix { book, lesson, question, fix, files, with, without };
            let found = [checked.patch(), checked.statements(), checked.picture(), checked.link()];
            report.problems.extend(found.into_iter().filter_map(Result::err));
        }
    }
}

struct CheckedFix<'a> {
    book: &'a Book,
    lesson: &'a Lesson,
    question: &'a str,
    fix: &'a Fix,
    files: &'a FixFiles,
    with: Proof,
    without: Proof,
}

impl CheckedFix<'_> {
    fn place(&self, field: &str) -> String {
        spot::of(&self.lesson.file, &format!("{}/fix/{field}", self.question))
    }

    fn at(&self, field: &str, message: Words) -> Problem {
        Problem::new(message).at(self.place(field))
    }

    fn patch(&self) -> Result<(), Problem> {
        let has_change =
            |lang| self.fix.patch.in_lang(lang).lines().any(|line| !line.starts_with(' '));
        if self.book.langs.iter().copied().all(has_change) {
            return Ok(());
        }
        Err(self.at(
            "code",
            bilingual!(
                zh: "这段代码和题目里的一样：请写改过以后的完整代码",
                en: "this is the claim's own listing: write the whole listing with the fix",
            ),
        ))
    }

    /// Readers copy the listing's SQL.
    fn statements(&self) -> Result<(), Problem> {
        let Self { with, without, files, .. } = self;
        let file = name_of(&files.with);
        let script = if with.is_sql { with.text.as_str() } else { "" };
        for shown in files.statements.iter().filter(|shown| !shown.is_empty()) {
            if let Some(statement) = first_not_run(shown, script) {
                let problem = self.at("code", bilingual!(
                    zh: "读者会照抄这条语句，可{file}没有执行它，或者顺序不同：{statement}",
                    en: "readers will copy this statement, but {file} doesn't run it, or in another order: {statement}",
                ));
                // An author may explain a timeline's fix in SQL, which is then marked as pseudocode.
                return Err(problem.warning_if(!with.is_sql));
            }
            let exercise = Exercise::parse(script).ok();
            if let Some(statement) =
                exercise.and_then(|with| first_not_shown(shown, &with, &without.text))
            {
                return Err(self.at("code", bilingual!(
                    zh: "{file}的改法里还有这条语句，代码里却没有：{statement}",
                    en: "the fix in {file} also has this statement, but the listing doesn't: {statement}",
                )));
            }
        }
        Ok(())
    }

    /// The promise is the picture's headline, wherever the reader drags its slider.
    fn picture(&self) -> Result<(), Problem> {
        let Some(figure) = &self.fix.figure else {
            if !self.with.is_sql {
                return Ok(());
            }
            return Err(self.at("proof", bilingual!(
                zh: "SQL脚本画不成时间线：请在figure里写[timelines]或[connections]里的名字",
                en: "an SQL script has no picture of its own: set `figure` to a name from [timelines] or [connections]",
            )));
        };
        // `beliefs::check` reports a figure that doesn't exist.
        let Some((page, name)) = self.book.figure(figure) else { return Ok(()) };
        match page.connections.get(name) {
            Some(figure) => self
                .fault_of_script(&figure.scripts[0])
                .map_or(Ok(()), |message| Err(self.at("figure", message))),
            None => self.problem_of_timeline(page, name).map_or(Ok(()), Err),
        }
    }

    fn fault_of_script(&self, script: &ScheduledScript) -> Option<Words> {
        let with = &self.with;
        let file = script.file.display();
        if with.is_sql && !has_same_queries(&with.text, &script.text) {
            return Some(bilingual!(
                zh: "这张图检查的不是promise：{file}的-- result和-- never要和proof的相同",
                en: "this figure doesn't check the promise: {file} needs the proof's `-- result` and `-- never`",
            ));
        }
        let mut ends = script.states.iter().filter_map(|state| state.end.as_ref());
        ends.any(|end| *end != ScheduleEnd::Right).then(|| bilingual!(
            zh: "这张图会违反promise：请写改过以后的那张图。可以用fencelab explore {file}查看",
            en: "this figure breaks the promise: name the one with the fix. See `fencelab explore {file}`",
        ))
    }

    fn problem_of_timeline(&self, page: &Lesson, name: &str) -> Option<Problem> {
        let promise = Promise::of(&self.with);
        let (_, written) = page.timeline(name, self.book.langs[0])?;
        if !promise.applies_to(written) {
            return Some(self.at("figure", bilingual!(
                zh: "proof的目标也要用在这张图上：两边的存储和行要同名",
                en: "the proof's goals also apply to this figure: give their stores and rows the same names",
            )));
        }

        // A setup that fails is reported when the figure's page is made.
        let setup = page.setup(name, written, self.book.langs[0]).ok()?;
        let is_picked = setup.has_picked_slider();
        let only_slider = Setup { accepts: Some(Vec::new()), fix: None, ..setup };
        let breaks = |text: &str, _: &Run| promise.is_broken_by(text).then_some(());
        let ((), text) = sweep(written, only_slider, breaks)?;
        let message = if text == *written {
            bilingual!(
                zh: "这张图会违反promise：请写改过以后的那张图",
                en: "this figure breaks the promise: name the one with the fix",
            )
        } else {
            bilingual!(
                zh: "拖动滑块以后，这张图会违反promise：改图，或者写drag nothing去掉滑块。读者可以把图改成这样：\n{text}",
                en: "this figure breaks the promise once its slider is dragged: change it, or write `drag nothing`. A reader can get here:\n{text}",
            )
        };
        Some(self.at("figure", message).warning_if(is_picked && text != *written))
    }

    fn link(&self) -> Result<(), Problem> {
        let Some(to) = &self.fix.link else { return Ok(()) };
        let paths = self.book.paths();
        // A copied lesson may name a page of the course. Its readers get no such link.
        let is_left_out = link::page(to, "")
            .is_some_and(|page| !paths.contains(&page) && course::has_page(&page));
        if to.starts_with("https://") || (link::target(to) == Target::Relative && is_left_out) {
            return Ok(());
        }
        let broken = |lang: &_| in_the_site(to, "", &paths, self.book, *lang);
        match self.book.langs.iter().find_map(broken) {
            Some(problem) => Err(problem.at(self.place("link"))),
            None => Ok(()),
        }
    }
}
