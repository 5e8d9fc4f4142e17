//! What a level's verdicts assume, in words.

use super::Level;
use fencelab::{explore::game::Fault, say, wording::Lang};

impl Level {
    /// What has to be true for safe code to be safe. It follows "as long as".
    #[must_use]
    pub fn condition(&self, lang: Lang) -> String {
        let pauses = say!(lang, zh: "客户端不会长时间暂停", en: "no worker is paused for long");
        let rest = say!(lang, zh: "也没有别的故障", en: "nothing else fails");
        match (self.short_pauses, self.losses(lang)) {
            (true, Some(losses)) => {
                say!(lang, zh: "{pauses}，{losses}，{rest}", en: "{pauses}, {losses}, and {rest}")
            }
            (true, None) => say!(lang, zh: "{pauses}，{rest}", en: "{pauses} and {rest}"),
            (false, Some(losses)) => {
                say!(lang, zh: "除了暂停，{losses}，{rest}", en: "{losses} and, apart from pauses, {rest}")
            }
            (false, None) => {
                say!(lang, zh: "除了暂停没有别的故障", en: "pauses are the only fault")
            }
        }
    }

    fn losses(&self, lang: Lang) -> Option<String> {
        let allows = |fault: Fault| self.faults.iter().any(|name| name == fault.as_text());
        Some(match (allows(Fault::ReplyLost), allows(Fault::RequestLost)) {
            (true, true) => {
                say!(lang, zh: "最多丢失一次写请求或它的响应", en: "at most one write or its reply gets lost")
            }
            (true, false) => {
                say!(lang, zh: "最多丢失一次写入的响应", en: "at most one write's reply gets lost")
            }
            (false, true) => {
                say!(lang, zh: "最多丢失一次写请求", en: "at most one write gets lost")
            }
            (false, false) => return None,
        })
    }
}
