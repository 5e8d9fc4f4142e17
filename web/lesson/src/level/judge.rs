//! Asks the explorer about one version of a level.

use super::{Verdict, file::Mistake};
use crate::{Words, grade::checked};
use fencelab::{
    explore::{
        Answer,
        game::{Game, POSITIONS_MAX, Terms, schedule_to_text},
    },
    say, wording,
};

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
    let answer = game.answer();
    if answer == Answer::Stopped || game.schedules().is_none() {
        return Err(too_large());
    }
    let shortest = game.shortest_break(&[]);
    if shortest.is_some() != (answer == Answer::Broken) {
        return Err(unplayable());
    }
    let schedule = shortest.unwrap_or_else(|| game.in_turn());
    let (timeline, _) = game.timeline(&schedule).ok_or_else(unplayable)?;
    let schedule = schedule_to_text(&schedule);
    if answer == Answer::Broken {
        return Ok((Verdict::Broken, schedule, Words::default()));
    }
    let (parsed, claims) = checked(&timeline, result)
        .map_err(|error| Mistake { path: "result".to_owned(), message: error.message })?;
    Ok(match claims.iter().find(|it| !it.passed) {
        None => (Verdict::Safe, schedule, Words::default()),
        Some(claim) => {
            let unmet = Words::of(|lang| wording::expectation(claim, &parsed.timeline.cast, lang));
            (Verdict::Idle, schedule, unmet)
        }
    })
}
