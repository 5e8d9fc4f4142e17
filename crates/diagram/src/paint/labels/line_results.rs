//! What comes of each line of a timeline, in the picture's words. The lab shows that at the end of the line.

use super::words;
use crate::{paint::marks::harm, story::Story};
use fencelab::{
    say,
    sim::{Event, EventKind},
    time::Ms,
    verdict::Impact,
    wording::Lang,
};
use std::ops::Range;

/// The results of these lines, each with its line's number. Where a line has several, the last one counts.
pub fn line_results(story: &Story, lines: Range<u32>, lang: Lang) -> Vec<(u32, String, Impact)> {
    let line_of = |event: &Event| event.line.filter(|line| lines.contains(line));
    let mut results = Vec::new();
    for event in &story.run.events {
        if let Some(line) = line_of(event)
            && let Some((words, impact)) = result(story, event, lang)
        {
            results.push((line, words, impact));
        }
    }
    for (property, violation) in harm::worth_telling(story).rev() {
        let event = violation.events.last().and_then(|id| story.run.event(*id));
        if let Some(line) = event.and_then(line_of)
            && let Some((mut texts, impact)) = harm::said(story, property, violation, lang)
        {
            results.push((line, texts.remove(0), impact));
        }
    }
    results
}

fn result(story: &Story, event: &Event, lang: Lang) -> Option<(String, Impact)> {
    let timeline = story.timeline();
    if let Some(answer) =
        words::answer(event, event.kind.token(), timeline, lang).into_iter().next()
    {
        let is_stopped =
            event.kind.rejected().is_some() && story.run.outcome.impact() == Impact::Blocked;
        return Some((answer, if is_stopped { Impact::Blocked } else { Impact::Fine }));
    }
    let words = match event.kind {
        _ if event.kind.denied().is_some() => say!(lang, zh: "被锁服务拒绝", en: "denied"),
        EventKind::Granted { .. } | EventKind::Minted { .. } => {
            match story.drawn_token(event.kind.token()) {
                Some(token) => {
                    let token = words::token(token, timeline);
                    say!(lang, zh: "令牌{token}", en: "token {token}")
                }
                None => say!(lang, zh: "拿到了锁", en: "granted"),
            }
        }
        EventKind::Queued { .. } => say!(lang, zh: "排队", en: "queues"),
        EventKind::Renewed { grant, .. } if grant.expires_at != Ms::FOREVER => {
            let until = story.spell(grant.expires_at);
            say!(lang, zh: "续到{until}", en: "renewed until {until}")
        }
        EventKind::Released { client, holder, .. } if client != holder => {
            let holder = timeline.cast.client(holder);
            return Some((
                say!(lang, zh: "删掉{holder}的锁", en: "deletes {holder}'s lock"),
                Impact::Risk,
            ));
        }
        EventKind::Paused { .. } | EventKind::Crashed { .. } => {
            let until = story.spell(event.kind.until().filter(|until| *until < Ms::MAX)?);
            if matches!(event.kind, EventKind::Crashed { .. }) {
                say!(lang, zh: "{until}重启", en: "back at {until}")
            } else {
                say!(lang, zh: "{until}醒来", en: "back at {until}")
            }
        }
        EventKind::JobEnded { finished: true, .. } => {
            let at = story.spell(event.at);
            say!(lang, zh: "{at}做完", en: "done at {at}")
        }
        EventKind::JobEnded { finished: false, .. } => say!(lang, zh: "没做完", en: "not finished"),
        EventKind::JobSkipped { .. }
        | EventKind::WriteSkipped { .. }
        | EventKind::StepLost { .. } => {
            say!(lang, zh: "没有执行", en: "skipped")
        }
        EventKind::WriteAccepted { .. } | EventKind::Raised { .. } => {
            say!(lang, zh: "接受", en: "accepted")
        }
        EventKind::WriteLost { .. } => words::lost(lang).remove(0),
        EventKind::ReplyLost { .. } => say!(lang, zh: "响应丢了", en: "reply lost"),
        // The request or its reply may have been lost.
        EventKind::AnswerLost { .. } => say!(lang, zh: "没有响应", en: "no answer"),
        EventKind::ReadServed { value: Some(value), .. } => {
            format!("“{}”", timeline.cast.value(value))
        }
        EventKind::ReadServed { value: None, .. } => say!(lang, zh: "空", en: "empty"),
        _ => return None,
    };
    Some((words, Impact::Fine))
}
