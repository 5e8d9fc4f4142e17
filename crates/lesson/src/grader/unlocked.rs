//! Finds writes that are sent without the lock. Harm is defined by grants, so such writes make a design look safe, or
//! break it, for no good reason.

use super::{
    objection::Objection,
    step::{Step, What},
    story::Story,
};
use fencelab::{
    Run, say,
    sim::{EventKind, Request},
    timeline::Parsed,
    wording::Lang,
};
use std::collections::BTreeSet;

/// A client's own write, and whether the client believes that it has the lock.
pub struct Sent {
    pub client: String,
    pub request: Request,
    pub has_lock: bool,
}

/// The writes that clients send in a run. An expired lease still counts as the lock, since its client can't know.
pub fn sent_writes(parsed: &Parsed, run: &Run) -> Vec<Sent> {
    let (mut believed, mut all) = (Vec::new(), Vec::new());
    for event in &run.events {
        match event.kind {
            EventKind::Granted { client, lock, .. }
            | EventKind::ToldWrongly { client, lock, .. } => {
                believed.push((client, lock));
            }
            EventKind::Released { client, lock, .. }
            | EventKind::ReleaseDenied { client, lock, .. } => {
                believed.retain(|held| *held != (client, lock))
            }
            EventKind::WriteSent { request, .. } if !request.copy && !request.forwarded => {
                all.push(Sent {
                    client: parsed.timeline.cast.client(request.client).raw().to_owned(),
                    request,
                    has_lock: believed.contains(&(request.client, request.lock)),
                });
            }
            _ => {}
        }
    }
    all
}

/// The first client that writes without the lock in the answer, but never does in the exercise.
fn newly_unlocked<'s>(given: &[Sent], own: &'s [Sent]) -> Option<&'s str> {
    let did_before =
        |client: &str| given.iter().any(|sent| sent.client == client && !sent.has_lock);
    own.iter().find(|sent| !sent.has_lock && !did_before(&sent.client)).map(|sent| &*sent.client)
}

/// Checks that an answer breaks a design with clients that use the lock as the exercise's do.
pub fn breaks_with_the_lock(given: &Story, own: &Story, lang: Lang) -> Result<(), Objection> {
    for client in &own.parsed.timeline.cast.clients {
        let mut pairs =
            last_writes_first(given, client).into_iter().zip(last_writes_first(own, client));
        if let Some(((write, _), _)) = pairs.find(|((_, before), (_, after))| after < before) {
            let write = &write.text;
            return Err(Objection::IgnoresLock(say!(lang,
                zh: "“{write}”被挪到了它自己的acquire前面，那样什么设计都会出错。",
                en: "`{write}` was moved before its own client's `acquire`. That would break any design.")));
        }
    }
    let [before, after] = [given, own].map(|story| sent_writes(&story.parsed, &story.run));
    match newly_unlocked(&before, &after) {
        Some(name) => Err(Objection::IgnoresLock(say!(lang,
            zh: "{name}明知没有锁还写入，那样什么设计都会出错。",
            en: "{name} writes although it knows that it has no lock. That would break any design."))),
        None => Ok(()),
    }
}

/// Each write of a client, with how often the client has asked for a lock before it.
fn last_writes_first<'s>(story: &'s Story, client: &str) -> Vec<(&'s Step, usize)> {
    let mut steps: Vec<&Step> = story.steps.iter().filter(|step| step.subject == client).collect();
    steps.sort_by_key(|step| story.start_of(step).0);
    let mut acquires = 0;
    let mut writes = Vec::new();
    for step in steps {
        match step.what {
            What::Acquire => acquires += 1,
            What::Write(_) => writes.push((step, acquires)),
            _ => {}
        }
    }
    writes.reverse();
    writes
}

/// Checks that these writes of a repair are under the lock, as the exercise's are.
pub fn keeps_lock(given: &[Sent], own: &[Sent], lang: Lang) -> Result<(), String> {
    if let Some(name) = newly_unlocked(given, own) {
        return Err(say!(lang,
            zh: "{name}不加锁就写入，什么都挡不住它覆盖较新的结果。",
            en: "{name} writes without the lock, so nothing keeps it from overwriting a newer result."));
    }
    let locks =
        |all: &[Sent]| all.iter().map(|sent| sent.request.lock).collect::<BTreeSet<_>>().len();
    if locks(own) > locks(given).max(1) {
        return Err(say!(lang,
            zh: "各个worker用的不是同一把锁，什么都挡不住它们互相覆盖。",
            en: "The workers no longer share their lock, so nothing keeps them from overwriting each other."));
    }
    Ok(())
}
