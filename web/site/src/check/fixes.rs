//! Executes the fix of each wrong claim. Its promise has to hold with it and fail without it, and in turns, no work may get
//! lost. Its listing and its picture have to agree with that.

use crate::{
    check::{
        links::in_the_site,
        proof::ProofFile,
        report::Report,
        scripts::{ScriptWorkers, has_same_queries},
    },
    content::{
        book::Book,
        connections::ScheduledScript,
        course,
        folder::Folder,
        lesson::Lesson,
        link::{self, Target},
        pseudocode::{first_not_run, first_not_shown},
        spot,
    },
    problem::Problem,
};
use fencelab::Run;
use fencelab_diagram::controls::{Setup, sweep};
use fencelab_lesson::{
    Words, bilingual,
    question::{Claim, Fix, FixEvidence, Kind, Proof},
};
use fencelab_quiz::proof::{
    promise::{self, Promise},
    turns::{self, Cost, ProgramWorkers, Workers},
};
use fencelab_sql::{Exercise, ScheduleEnd};
use std::path::PathBuf;

/// The book has to have the figures that it borrows.
pub fn check(book: &Book, report: &mut Report) {
    for (_, lesson) in book.prose() {
        for item in lesson.items_of_toml() {
            let Kind::Claim(claim @ Claim { fix: Some(fix), .. }) = &item.kind else { continue };
            report.counts.add("fixes", 1);
            let checked = CheckedFix { book, lesson, question: &item.id, claim, fix };
            let proved = checked.prove(report);
            let found =
                [proved, checked.patch(), checked.statements(), checked.picture(), checked.link()];
            report.problems.extend(found.into_iter().filter_map(Result::err));
        }
    }
}

/// Runs both proofs in turns. `None` if one can't be run like that.
fn cost(with: &Proof, without: &Proof) -> Option<Cost> {
    turns::cost(&*workers_of(with)?, &*workers_of(without)?)
}

fn workers_of(proof: &Proof) -> Option<Box<dyn Workers>> {
    if proof.is_sql {
        return Some(Box::new(ScriptWorkers(Exercise::parse(&proof.text).ok()?)));
    }
    Some(Box::new(ProgramWorkers::of(proof)?))
}

struct CheckedFix<'a> {
    book: &'a Book,
    lesson: &'a Lesson,
    question: &'a str,
    claim: &'a Claim,
    fix: &'a Fix,
}

impl CheckedFix<'_> {
    fn place(&self, field: &str) -> String {
        spot::of(&self.lesson.file, &format!("{}/fix/{field}", self.question))
    }

    fn at(&self, field: &str, message: Words) -> Problem {
        Problem::new(message).at(self.place(field))
    }

    fn path_of(&self, proof: &Proof) -> PathBuf {
        let path = self.lesson.file.with_file_name("");
        Folder { path, root: &self.book.root, langs: &self.book.langs }.path(&proof.file)
    }

    /// Whether no order of this proof breaks the promise. `field` names its file.
    fn holds_in(&self, proof: &Proof, field: &str, report: &mut Report) -> Result<bool, Problem> {
        let place = |name: &str| self.place(if name == "proof" { field } else { name });
        let conceded = self.claim.proof.property.as_deref();
        ProofFile { proof, file: &self.path_of(proof), place: &place, conceded }.run(report)
    }

    fn prove(&self, report: &mut Report) -> Result<(), Problem> {
        if self.claim.is_true() {
            return Err(self.at(
                "promise",
                bilingual!(
                    zh: "同事是对的，没有什么要改：删掉fix",
                    en: "the colleague is right, so there's nothing to fix: take out `fix`",
                ),
            ));
        }

        let with = &self.fix.evidence.with;
        let holds = self.holds_in(with, "proof", report);
        let without = self.without();
        // A fix that lets nobody finish isn't proved either, but the lost work says why.
        if let (Err(_), Ok(without)) = (&holds, &without)
            && let Some(Cost::Work(loss)) = cost(with, without)
        {
            return Err(self.at("proof", turns::stops_work(&loss)));
        }
        if !holds? {
            let file = self.path_of(with);
            let file = file.display();
            return Err(self.at("proof", bilingual!(
                zh: "改过以后，仍有一种顺序会违反promise。可以用fencelab explore {file}查看",
                en: "with the fix, an order still breaks the promise. See `fencelab explore {file}`",
            )));
        }

        let without = without?;
        // The text without the fix is meant to go wrong, so its warnings say nothing new.
        if self.holds_in(&without, "without", &mut Report::default())? {
            let file = &without.file;
            return Err(self.at("without", bilingual!(
                zh: "不改，{file}也不会违反promise，看不出这个改法有什么用：在without里写一个会出问题的文件，或者改promise",
                en: "{file} keeps the promise without the fix, so the fix proves nothing: name a file that breaks it in `without`, or promise more",
            )));
        }
        self.turns(with, &without)
    }

    /// The proof without the fix, judged by the fix's promise.
    fn without(&self) -> Result<Proof, Problem> {
        let FixEvidence { with, without, .. } = &self.fix.evidence;
        if !with.is_sql && !without.is_sql {
            let text = promise::with_goals_of(&with.text, &without.text);
            return Ok(Proof { text, ..without.clone() });
        }
        if with.is_sql == without.is_sql && has_same_queries(&with.text, &without.text) {
            return Ok(without.clone());
        }
        let one = &with.file;
        let other = &without.file;
        Err(self.at("without", bilingual!(
            zh: "{one}和{other}检查的不是同一件事：两个都要是SQL脚本，-- result和-- never也要相同。请在without里写改之前的脚本",
            en: "{one} and {other} don't check the same promise: both have to be SQL scripts, with the same `-- result` and `-- never`. Name the script without the fix in `without`",
        )))
    }

    fn turns(&self, with: &Proof, without: &Proof) -> Result<(), Problem> {
        let one = &with.file;
        let other = &without.file;
        match cost(with, without) {
            Some(Cost::Nothing) => Ok(()),
            Some(Cost::Work(loss)) => Err(self.at("proof", turns::stops_work(&loss))),
            Some(Cost::OtherStory(Words { zh, en })) => Err(self.at(
                "proof",
                bilingual!(
                    zh: "{one}和{other}只能差在改法上，可是{zh}",
                    en: "{one} may differ from {other} only in the fix, but {en}",
                ),
            )),
            None => Err(self.at("proof", turns::cannot_take_turns())),
        }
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
        let FixEvidence { with, without, statements, .. } = &self.fix.evidence;
        let file = &with.file;
        let script = if with.is_sql { with.text.as_str() } else { "" };
        for shown in statements.iter().filter(|shown| !shown.is_empty()) {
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
            if self.fix.picture.is_some() {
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
        let with = &self.fix.evidence.with;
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
        let promise = Promise::of(&self.fix.evidence);
        let written = &page.timelines[name];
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
