//! Executes the fix of each wrong claim. Its promise has to hold with it and fail without it, and in turns, no work may get
//! lost. Its listing and its picture have to agree with that.

use crate::{
    check::{links::in_the_site, promise, proof::Trial, report::Report, turns::Turns},
    content::{
        book::Book,
        course,
        folder::Folder,
        lesson::Lesson,
        link::{self, Target},
        pseudocode::has_statement,
        spot,
    },
    problem::Problem,
};
use fencelab::{Run, timeline::parse};
use fencelab_diagram::controls::{Setup, sweep};
use fencelab_lesson::{
    Words, bilingual,
    question::{Claim, Fix, FixEvidence, Kind, Proof},
};
use fencelab_sql::ScheduleEnd;
use std::path::PathBuf;

/// The book has to have the figures that it borrows.
pub fn check(book: &Book, report: &mut Report) {
    for (_, lesson) in book.prose() {
        for item in lesson.items() {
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
        Trial { proof, file: &self.path_of(proof), place: &place, conceded }.run(report)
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
        if !self.holds_in(with, "proof", report)? {
            let file = self.path_of(with);
            let file = file.display();
            return Err(self.at("proof", bilingual!(
                zh: "改过以后，仍有一种顺序会违反promise。可以用fencelab explore {file}查看",
                en: "with the fix, an order still breaks the promise. See `fencelab explore {file}`",
            )));
        }

        let without = self.without()?;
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
        if with.is_sql == without.is_sql && promise::has_same_queries(&with.text, &without.text) {
            return Ok(without.clone());
        }
        let (one, other) = (&with.file, &without.file);
        Err(self.at("without", bilingual!(
            zh: "{one}和{other}检查的不是同一件事：两个都要是SQL脚本，-- result和-- never也要相同。请在without里写改之前的脚本",
            en: "{one} and {other} don't check the same promise: both have to be SQL scripts, with the same `-- result` and `-- never`. Name the script without the fix in `without`",
        )))
    }

    fn turns(&self, with: &Proof, without: &Proof) -> Result<(), Problem> {
        let Some((with, without)) = Turns::of(with).zip(Turns::of(without)) else {
            return Err(self.at("proof", bilingual!(
                zh: "没法让这个proof里的worker轮流执行：请改写成程序（worker A, B:）",
                en: "the workers of this proof can't be run in turns: write it as a program (`worker A, B:`)",
            )));
        };
        let Some(Words { zh, en }) = with.loss(&without) else { return Ok(()) };
        Err(self.at("proof", bilingual!(
            zh: "这个改法把该做的事也拦住了：即使轮流执行，{zh}",
            en: "this fix also stops work that should be done: even when the workers take turns, {en}",
        )))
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

    fn statements(&self) -> Result<(), Problem> {
        let FixEvidence { with, statements, .. } = &self.fix.evidence;
        let has_run = |statement: &&String| with.is_sql && has_statement(&with.text, statement);
        let Some(statement) = statements.iter().find(|statement| !has_run(statement)) else {
            return Ok(());
        };
        let file = &with.file;
        let problem = self.at(
            "code",
            bilingual!(
                zh: "读者会照抄这条语句，可{file}没有执行它：{statement}",
                en: "readers will copy this statement, but {file} doesn't run it: {statement}",
            ),
        );
        // An author may explain a timeline's fix in SQL, which is then marked as pseudocode.
        Err(problem.warning_if(!with.is_sql))
    }

    /// The promise is the picture's headline, wherever the reader drags its slider.
    fn picture(&self) -> Result<(), Problem> {
        // `beliefs::check` reports a figure that doesn't exist.
        let Some((page, name)) = self.book.figure(&self.fix.figure) else { return Ok(()) };
        let broken = match page.connections.get(name) {
            Some(figure) => {
                let script = &figure.scripts[0];
                let mut ends = script.states.iter().filter_map(|state| state.end.as_ref());
                ends.any(|end| *end != ScheduleEnd::Right).then(|| script.text.clone())
            }
            None => self.broken_timeline(page, name),
        };
        let Some(text) = broken else { return Ok(()) };
        Err(self.at("figure", bilingual!(
            zh: "这张图会违反promise：请写改过以后的那张图。读者可以看到：\n{text}",
            en: "this figure breaks the promise: name the one with the fix. A reader can get here:\n{text}",
        )))
    }

    fn broken_timeline(&self, page: &Lesson, name: &str) -> Option<String> {
        let FixEvidence { with, property, .. } = &self.fix.evidence;
        let has_goals = !with.is_sql && !promise::goal_lines(&with.text).is_empty();
        let breaks = |text: &str, _: &Run| {
            let judged =
                if has_goals { promise::with_goals_of(&with.text, text) } else { text.to_owned() };
            let is_readable = parse(&judged).is_readable();
            (!is_readable || promise::is_broken(&judged, property.as_deref())).then_some(judged)
        };

        // A setup that fails is reported when the figure's page is made.
        let text = &page.timelines[name];
        let setup = page.setup(name, text, self.book.langs[0]).ok()?;
        let only_slider = Setup { accepts: Some(Vec::new()), fix: None, ..setup };
        sweep(text, only_slider, breaks).map(|(judged, _)| judged)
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
