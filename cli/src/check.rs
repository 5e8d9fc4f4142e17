//! `check`: checks timelines, programs, SQL scripts, levels, pages of Markdown and lessons, named or in a folder.

mod folder;
mod git;
mod input;
mod lessons;
mod log;
mod page;
mod timeline;

use crate::{
    Answer, UNREADABLE,
    explore::{self, Assumptions},
    files,
    message::{Message, Severity},
    sql::{
        Checker,
        server::{Flags, Server},
    },
};
use fencelab::{say, wording::Lang};
use input::{Input, Inputs, Kind};
use log::Log;
use std::path::PathBuf;

/// Checks all files, and what is ours in all folders.
pub fn paths(
    paths: &[PathBuf],
    assumptions: &Assumptions,
    flags: &Flags,
    as_json: bool,
    lang: Lang,
) -> Answer {
    let mut log = Log::new(lang);
    match flags.server(lang) {
        Ok(server) => all(paths, assumptions, flags, server.as_ref(), &mut log),
        Err(why) => log.refuse(Message::new(Severity::Error, why)),
    }
    log.into_answer(as_json)
}

fn all(
    paths: &[PathBuf],
    assumptions: &Assumptions,
    flags: &Flags,
    server: Option<&Server>,
    log: &mut Log,
) {
    let lang = log.lang;
    let Inputs { inputs, has_walked } = Inputs::find(paths, log);
    // With nothing to check, what's wrong is the paths, and not the flags.
    if inputs.is_empty() && log.has_failed() {
        log.name_left_out();
        return;
    }
    if !flags_apply(&inputs, assumptions, flags, log) {
        return;
    }

    for input in &inputs {
        let Input { path, kind, text, guess } = input;
        if server.is_some_and(Server::is_interrupted) {
            let why =
                say!(lang, zh: "没有检查：被中断了", en: "not checked, since it was interrupted");
            log.add(Message::new(Severity::Error, why).in_file(path));
            log.finish(input, explore::STOPPED);
            continue;
        }
        if let Some(encoding) = guess {
            let says = files::about_guess(encoding, lang);
            log.warn(Message::new(Severity::Warning, says).in_file(path));
        }
        let status = match kind {
            Kind::Timeline | Kind::Program => timeline::check(input, assumptions.explorer(), log),
            Kind::Script => script(input, assumptions, flags, server, log),
            Kind::Page => match page::check(path, text, log) {
                Some(status) => status,
                None => continue,
            },
            Kind::Level => lessons::check_level(path, log),
            Kind::Lessons => lessons::check(path, log),
        };
        log.finish(input, status);
    }
    log.name_left_out();
    if has_walked {
        log.sum_up();
    }
}

fn script(
    input: &Input,
    assumptions: &Assumptions,
    flags: &Flags,
    server: Option<&Server>,
    log: &mut Log,
) -> u8 {
    let settings = match assumptions.for_sql(log.lang) {
        Ok(settings) => settings,
        Err(why) => {
            log.add(Message::new(Severity::Error, why).in_file(&input.path));
            return UNREADABLE;
        }
    };
    let checker = Checker::new(settings, flags, server);
    let (status, messages) = checker.messages(&input.path, &input.text, &mut log.err, log.lang);
    for message in messages {
        log.add(message);
    }
    status
}

/// A flag is for the inputs that can use it, since a folder has all kinds. If none can, a pass would claim too much.
fn flags_apply(inputs: &[Input], assumptions: &Assumptions, flags: &Flags, log: &mut Log) -> bool {
    let lang = log.lang;
    let count = |kind| inputs.iter().filter(|input| input.kind == kind).count();
    let all = inputs.len();
    let scripts = count(Kind::Script);
    let searched = scripts + count(Kind::Program);

    let mut refusals = Vec::new();
    if searched == 0 {
        let mut kinds: Vec<_> = inputs.iter().map(|input| input.kind).collect();
        kinds.sort();
        kinds.dedup();
        refusals.extend(assumptions.given().map(|flag| only_for_searches(flag, &kinds, lang)));
    }
    if scripts == 0 {
        refusals.extend(flags.only_for_sql(lang));
    }
    if !refusals.is_empty() {
        for why in refusals {
            log.refuse(Message::new(Severity::Error, why));
        }
        return false;
    }

    for flag in assumptions.given().filter(|_| searched < all) {
        let says = say!(lang,
            zh: "{flag}只用于程序和SQL脚本，即{all}项中的{searched}项",
            en: "{flag} applies only to programs and SQL scripts: {searched} of these {all}");
        log.add(Message::new(Severity::Info, says));
    }
    for flag in flags.given().filter(|_| scripts < all) {
        let says = say!(lang,
            zh: "{flag}只用于SQL脚本，即{all}项中的{scripts}项",
            en: "{flag} applies only to SQL scripts: {scripts} of these {all}");
        log.add(Message::new(Severity::Info, says));
    }
    true
}

/// Says why none of these kinds of input takes a flag of the search, and what to do instead.
fn only_for_searches(flag: &str, kinds: &[Kind], lang: Lang) -> String {
    let mut why = say!(lang,
        zh: "在check里，{flag}只用于程序和SQL脚本，而这里没有。",
        en: "in `check`, {flag} is only for programs and SQL scripts, and there is none here.");
    if kinds.contains(&Kind::Timeline) {
        why += &say!(lang,
            zh: "时间线只按写好的顺序运行一次。要试遍所有顺序，请用fencelab explore。",
            en: " A timeline is run once, as it's written. To try every order, use `fencelab explore`.");
    }
    if kinds.iter().any(|kind| matches!(kind, Kind::Page | Kind::Level | Kind::Lessons)) {
        why += &say!(lang,
            zh: "页面、关卡和课程按它们自己写明的假设检查。",
            en: " Pages, levels and lessons are checked under the assumptions that they state themselves.");
    }
    why
}
