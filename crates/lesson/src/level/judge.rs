//! Asks the explorer about the versions of a level, and checks that its answers make a level.

use super::{Pause, Verdict, Version, terms::Mistake};
use crate::{
    judge::{self, Grade, LevelGoal, Reason, Start, rules},
    text::Words,
};
use fencelab::{
    explore::{
        Explorer, Options, STATES_MAX,
        game::{Action, Game, POSITIONS_MAX, Stake, Terms, schedule_to_text},
    },
    program::Document,
    say,
    timeline::parse,
    wording,
};
use std::ops::ControlFlow;

/// The verdict, the schedule that shows it, and what of `result` isn't reached.
pub(super) fn judge(
    program: &str,
    terms: &Terms,
    result: &str,
) -> Result<(Verdict, String, Words), Mistake> {
    let too_large = || {
        Mistake::new("program", |lang| {
            say!(lang,
            zh: "局面太多，没法试完（最多{POSITIONS_MAX}个）：请缩短程序",
            en: "there are too many positions to try them all ({POSITIONS_MAX} at most): shorten the program")
        })
    };
    let unplayable = || {
        Mistake::new("program", |lang| {
            say!(lang,
            zh: "这个程序不能逐行执行到出错或结束：去掉delay、gap、网关和开头就违反的目标，并用fencelab explore查看",
            en: "this can't be played line by line to its break or its end: do without delays, gaps, gateways and goals that fail at the start, and ask `fencelab explore`")
        })
    };
    let game = Game::new(program, terms.clone()).ok_or_else(unplayable)?;
    if game.schedules().is_none() {
        return Err(too_large());
    }
    let goal = LevelGoal {
        terms: terms.clone(),
        result: result.to_owned(),
        must: Words::default(),
        condition: Words::default(),
    };
    let start = Start {
        level: Some(goal),
        ..Start::new(Document::parse(program), terms.short_pauses, STATES_MAX)
    };
    let grade = judge::judge(&start, &start.document, rules::PATCH);
    let (verdict, unmet) = match (&grade, grade.reason()) {
        (Grade::Pass(_), _) => (Verdict::Safe, Words::default()),
        (_, Some(Reason::LevelBroken(_))) => (Verdict::Broken, Words::default()),
        (_, Some(Reason::LevelIdle(unmet))) => {
            (Verdict::Idle, Words::of(|lang| wording::expectation(&unmet.0, &unmet.1, lang)))
        }
        (_, Some(reason)) => return Err(Mistake::new("result", |lang| reason.message(lang))),
        (_, None) => return Err(unplayable()),
    };

    let shortest = game.shortest_break(&[]);
    if shortest.is_some() != (verdict == Verdict::Broken) {
        return Err(unplayable());
    }
    let schedule = shortest.unwrap_or_else(|| game.in_turn());
    game.timeline(&schedule).ok_or_else(unplayable)?;
    Ok((verdict, schedule_to_text(&schedule), unmet))
}

/// The shortest break of a program if pauses may outlast a lease.
pub(super) fn break_by_pause(program: &str, terms: &Terms) -> Option<Pause> {
    let game = Game::new(program, Terms::new(terms.stake, false, terms.faults.clone()))?;
    let schedule = game.shortest_break(&[])?;
    let expiry = schedule.iter().position(|action| *action == Action::Expire)?;
    let holder = game.position(&schedule[..expiry])?.grant?.holder;
    let worker = game.scene().cast.client(holder).to_string();
    Some(Pause { worker, schedule: schedule_to_text(&schedule) })
}

pub(super) fn can_be_won(versions: &[Version]) -> Result<(), Mistake> {
    let patches = &versions[1..];
    match versions[0].verdict {
        Verdict::Broken if patches.iter().all(|it| it.verdict != Verdict::Safe) => {
            Err(Mistake::new("patches", |lang| {
                let all: String =
                    patches.iter().map(|it| format!(" [{}]", it.summary(lang))).collect();
                say!(lang,
                zh: "代码能被弄坏，却没有一个补丁能通过：加一个，或者检查result和short_pauses{all}",
                en: "the code can be broken, but no patch passes: add one, or check `result` and `short_pauses`{all}")
            }))
        }
        Verdict::Safe if !patches.is_empty() => Err(Mistake::new("patches", |lang| {
            say!(lang,
                zh: "没有哪种顺序能弄坏这段代码，读者看不到补丁：删掉补丁，或者检查程序",
                en: "no order breaks this code, so nobody sees its patches: remove them, or check the program")
        })),
        Verdict::Idle => {
            Err(Mistake { path: "result".to_owned(), message: versions[0].unmet.clone() })
        }
        Verdict::Broken | Verdict::Safe => Ok(()),
    }
}

/// Code that keeps a property may still do other harm. Then approving it mustn't win.
pub(super) fn deserves_approval(code: &Version, terms: &Terms) -> Result<(), Mistake> {
    if code.verdict != Verdict::Safe || terms.stake == Stake::Goals {
        return Ok(());
    }
    let options = Options { short_pauses: terms.short_pauses, ..Options::default() };
    let report = Explorer::new(options)
        .for_exercise()
        .report(&parse(&code.program), &mut |_| ControlFlow::Continue(()));
    let Some(harm) = report.and_then(|it| Some(it.broken.first()?.problem.as_text())) else {
        return Ok(());
    };
    Err(Mistake::new("property", |lang| {
        say!(lang,
            zh: "这个property不会被违反，批准就算赢，可是代码会造成{harm}：改成那个property，或者改程序",
            en: "this property always holds, so approving would win, but the code can lead to `{harm}`: name that, or change the program")
    }))
}
