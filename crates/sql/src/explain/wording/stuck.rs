//! Why an answer fails in which nobody takes over from a worker that has stopped.

use super::time::length;
use crate::rule::recovery::Stuck;
use fencelab::{say, wording::Lang};

pub(super) fn verdict_and_reasons(stuck: &Stuck, lang: Lang) -> (String, Vec<String>) {
    let worker = &stuck.worker;
    let place = match stuck.line {
        Some(line) => say!(lang, zh: "执行完第{line}行就", en: "after line {line}"),
        None => say!(lang, zh: "还没执行第一条语句就", en: "before its first statement"),
    };
    let wait = stuck.waited.map_or_else(String::new, |waited| {
        let time = length(waited, lang);
        say!(lang, zh: "，等{time}也一样", en: ", even {time} later")
    });
    let verdict = say!(lang,
        zh: "如果{worker}{place}崩溃了，没有人能接手把工作做完{wait}。",
        en: "If {worker} crashes {place}, nobody takes over and finishes the work{wait}.");
    let advice = say!(lang,
        zh: "原来的脚本可以接手，这一点要保留：锁或占位标记要能过期、被收回，或者和写入在同一个事务里提交。旧持有者的写入，用写入语句里的条件来拦。",
        en: "The original script allows a takeover, and that has to stay: a lock or a claim has to expire, be handed back, \
             or commit together with its write. Stop the old holder with a condition on that write.");
    (verdict, vec![advice])
}
