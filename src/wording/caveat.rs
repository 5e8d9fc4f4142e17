//! What is said along with the explorer's answer.

use super::{Lang, pick, report::problem, say};
use crate::{
    explore::{Caveat, Problem},
    ids::Cast,
};

pub(super) fn caveat(caveat: &Caveat, cast: &Cast, lang: Lang) -> String {
    match caveat {
        Caveat::StuckAfterCrash(lock) => {
            let lock = cast.lock(*lock);
            say!(lang,
                zh: "{lock}永不过期，持有者一旦崩溃，锁就永远被占着，只能手动释放。",
                en: "A holder's crash leaves {lock} held for ever: it never expires, so somebody has to free it by hand.")
        }
        Caveat::Allowed(harms) => {
            let problems: Vec<Problem> = harms.iter().map(|harm| Problem::from(*harm)).collect();
            let names: Vec<&str> = problems.iter().map(|one| problem(*one, lang)).collect();
            let names = names.join(pick!(lang, zh: "、", en: ", "));
            let lines = allow_lines(&problems, lang);
            say!(lang, zh: "已允许：{names}（{lines}）。", en: "Allowed: {names} ({lines}).")
        }
        Caveat::GoalsHold(problems) => {
            let lines = allow_lines(problems, lang);
            say!(lang,
                zh: "目标都成立，但有损害就不算安全。如果这种损害可以接受，就加上{lines}。",
                en: "The goals hold, but a design that does harm isn't safe. If you accept that harm, add {lines}.")
        }
        Caveat::OnlyOverlap => say!(lang,
            zh: "任务只能执行一次的话，就给它起个名字（如`work 5s task daily`），才能先认领再执行。同时执行也无妨的话，就加上`allow job-ran-twice`。",
            en: "If the job has to run only once, name it, as in `work 5s task daily`, so that a worker can claim it. If an overlap does no harm, add `allow job-ran-twice`."),
        Caveat::AssumesBlindWrite(line) => {
            let line = line + 1;
            say!(lang,
                zh: "前提是写入的值不是用第{line}行读到的值算出来的。如果是，请在写入后面写明`from read`，再检查一次。",
                en: "This assumes that your write isn't computed from the read on line {line}. If it is, end the write with `from read`, and check again.")
        }
        Caveat::IgnoredDenial { client, line } => {
            let client = cast.client(*client);
            let line = line + 1;
            say!(lang,
                zh: "{client}在第{line}行没拿到锁，却继续往下执行了。",
                en: "{client} goes on after it was denied the lock on line {line}.")
        }
        Caveat::ShortPausesDropped => say!(lang,
            zh: "没有假定暂停都很短：文本自己就有一次超过租约的暂停或延迟，并且造成了损害。",
            en: "Short pauses weren't assumed: the text's own run does harm with a pause or a delay that outlasts a lease."),
        Caveat::HolderRejected => say!(lang,
            zh: "不过存储会拒绝持锁者：是冲突，或是重试了已生效的写入。这不算损害，但客户端得处理。",
            en: "But a store can reject the lock holder, for a conflict or for the retry of a write that was applied. That's no harm if the client copes."),
        Caveat::ForeignRelease { client, holder } => {
            let client = cast.client(*client);
            let holder = cast.client(*holder);
            say!(lang,
                zh: "但{client}释放了{holder}的锁，{holder}就不再受锁保护了。",
                en: "But {client} releases {holder}'s lock, which then no longer protects {holder}.")
        }
        Caveat::ForeignReleasePossible => say!(lang,
            zh: "但`release unchecked`可能释放别人的锁。",
            en: "But `release unchecked` can release another client's lock."),
        Caveat::NoWriteAccepted => {
            say!(lang, zh: "但没有任何写入被接受过。", en: "But no write was ever accepted.")
        }
        Caveat::Unreached(lines) => {
            let plural = if lines.len() == 1 { "" } else { "s" };
            let lines: Vec<String> = lines.iter().map(|line| (line + 1).to_string()).collect();
            let lines = lines.join(pick!(lang, zh: "、", en: ", "));
            say!(lang, zh: "没有哪种顺序执行到第{lines}行。", en: "No order reached line{plural} {lines}.")
        }
    }
}

fn allow_lines(problems: &[Problem], lang: Lang) -> String {
    let mut lines: Vec<String> =
        problems.iter().map(|harm| format!("`allow {}`", harm.as_text())).collect();
    lines.dedup();
    lines.join(pick!(lang, zh: "和", en: " and "))
}
