//! Judges a claim's fix as an answer to the text without it: the workers, their work and their trouble have to stay.

use super::{
    assignment::keeps_scene,
    lease::Leases,
    outcome::Outcome,
    program::{added_write, missing_work, result_stores, same_results},
    proof_steps::ProofSteps,
    step::{Step, What},
    trouble::dropped_trouble,
};
use crate::text::Words;
use fencelab::{
    explore::{game::Stake, program_of},
    program::Document,
    say,
    wording::Lang,
};

/// What a fix is measured against.
pub struct FixRules<'a> {
    /// The text without the fix. It has the fix's goals.
    pub without: &'a Document,
    /// No pause outlasts a lease, so a program's `wait` is trouble that the search doesn't add.
    pub short_pauses: bool,
    /// The harm is defined by the order of grants, so it would go unseen without the lock.
    pub needs_lock: bool,
    /// The fix tells its readers what it doesn't cover, such as a lock that a crash leaves held.
    pub has_limit: bool,
}

impl FixRules<'_> {
    /// # Errors
    /// How the text with the fix tells another story.
    pub fn check(&self, with: &Document) -> Result<(), Words> {
        let Err(en) = self.check_in(with, Lang::En) else { return Ok(()) };
        let zh = self.check_in(with, Lang::Zh).err().unwrap_or_default();
        Err(Words { zh, en })
    }

    pub(crate) fn check_in(&self, with: &Document, lang: Lang) -> Result<(), String> {
        let programs = [self.without, with]
            .map(|text| text.program().cloned().or_else(|| program_of(text.parsed())));
        let [Some(given), Some(own)] = programs else {
            return Err(say!(lang,
                zh: "没法让这些客户端轮流执行：请改写成程序（worker A, B:）。",
                en: "These clients can't be run in turns: write them as a program (`worker A, B:`)."));
        };
        let mut names = given.workers.iter().map(|worker| &worker.name);
        if let Some(name) =
            names.find(|name| own.workers.iter().all(|worker| worker.name != **name))
        {
            return Err(say!(lang, zh: "少了worker {name}。", en: "Worker {name} is missing."));
        }

        let stores = result_stores(&given);
        keeps_scene(&self.without.parsed().timeline, &with.parsed().timeline, &stores, lang)?;
        let before = ProofSteps::of(self.without, &stores);
        let after = ProofSteps::of(with, &stores);
        self.check_work(&before.steps, &after.steps, lang)?;
        if let Some(why) = dropped_trouble(&before, &after, self.short_pauses, lang) {
            return Err(why);
        }
        if let Some(Step { text, .. }) = before.work_done_less_by(&after) {
            return Err(say!(lang, zh: "“{text}”少做了一次。", en: "`{text}` is done less often."));
        }
        check_keys(&before, &after, lang)?;
        self.check_expiry(with, lang)?;

        let stake = (!self.needs_lock).then_some(Stake::Goals);
        same_results(&given, &own, &stores, stake, lang).map_err(|outcome| match outcome {
            Outcome::Pass(why) | Outcome::Fail(why) | Outcome::Stopped(why) => why,
        })
    }

    fn check_work(&self, before: &[Step], after: &[Step], lang: Lang) -> Result<(), String> {
        if let Some(Step { text, .. }) = missing_work(before, after, Step::is_done_by) {
            return Err(say!(lang,
                zh: "“{text}”被删掉或改动了：写入要保留它的值、存储、行和`from read`，任务要保留它的时长和名字。",
                en: "`{text}` was removed or changed: a write keeps its value, its store, its row and any `from read`, and a job its length and its name."));
        }
        match added_write(before, after, self.without.parsed(), Step::is_done_by) {
            Some(Step { text, .. }) => Err(say!(lang,
                zh: "“{text}”是多出来的写入：改法自己要记的东西，请写到另一个存储里。",
                en: "`{text}` is a new write. Put what the fix has to remember into a store of its own.")),
            None => Ok(()),
        }
    }

    fn check_expiry(&self, with: &Document, lang: Lang) -> Result<(), String> {
        let leases = Leases::of(&self.without.parsed().timeline).filter(|_| !self.has_limit);
        let Some(leases) = leases else { return Ok(()) };
        leases.check_expiry(&with.timeline(), lang).map_err(|objection| {
            let why = objection.message(lang);
            say!(lang,
                zh: "{why}如果这正是你的改法，请在它的局限（limit）里写明崩溃的后果。",
                en: "{why} If you do mean such a lock, say in the fix's limit what a crash blocks.")
        })
    }
}

/// A retry spoils even a run in turns, so that run couldn't show that one key swallows another worker's write.
fn check_keys(before: &ProofSteps, after: &ProofSteps, lang: Lang) -> Result<(), String> {
    let has_retry = before.steps.iter().any(|step| step.what == What::Retry);
    match after.shared_key().filter(|_| has_retry && before.shared_key().is_none()) {
        Some(key) => Err(say!(lang,
            zh: "两个worker共用key“{key}”，只有一个的写入会生效。请各用各的key；如果它们本来就是同一个请求，请在原来的证明里也写上这个key。",
            en: "Two workers share the key “{key}”, so only one of their writes takes effect. Give each its own or, if they are one request, give them this key in the claim's proof too.")),
        None => Ok(()),
    }
}
