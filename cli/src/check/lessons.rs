//! Checks a folder of lessons, or one level.

use super::log::Log;
use crate::{
    UNMET, UNREADABLE,
    message::{Message, Severity},
};
use fencelab::say;
use fencelab_site::{Author, Problem, Report};
use std::path::Path;

/// Checks all lessons in a folder. Returns the exit status.
pub fn check(folder: &Path, log: &mut Log) -> u8 {
    let lang = log.lang;
    let Report { problems, proved, is_unreadable, files, .. } =
        fencelab_site::report(folder, Author::of(folder));
    log.take_in_lesson_files(|file| {
        file.canonicalize().is_ok_and(|real| {
            // Nobody knows yet what lessons use that can't be read.
            let is_unknown =
                is_unreadable && folder.canonicalize().is_ok_and(|own| real.starts_with(own));
            is_unknown || files.contains(&real)
        })
    });

    let passes = problems.iter().all(Problem::is_warning);
    if passes {
        for proof in &proved {
            log.add(Message { severity: Severity::Info, ..Message::of_problem(proof, lang) });
        }
    }
    for problem in &problems {
        log.add(Message::of_problem(problem, lang));
    }

    if is_unreadable {
        let says = say!(lang,
            zh: "这些错误让课程读不进来，所以链接等其余内容还没有检查",
            en: "these mistakes keep the lessons from being read, so the rest, such as links, isn't checked yet");
        log.add(Message::new(Severity::Info, says).in_file(folder));
    }
    if !passes {
        return UNMET;
    }
    let says = say!(lang, zh: "没有发现错误", en: "no mistakes found");
    log.add(Message::new(Severity::Info, says).in_file(folder));
    0
}

/// Adds one line for a level's code, and one for each patch. Returns the exit status.
pub fn check_level(file: &Path, log: &mut Log) -> u8 {
    match fencelab_site::check_level(file, log.lang) {
        Ok(lines) => {
            for line in lines {
                log.add(Message::new(Severity::Info, line).in_file(file));
            }
            0
        }
        Err(problems) => {
            for problem in problems.into_all() {
                log.add(Message::of_problem(&problem, log.lang));
            }
            UNREADABLE
        }
    }
}
