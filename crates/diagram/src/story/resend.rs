//! A rejected worker that takes the lock again, and sends the same value. No verdict objects to that, since it may be a new
//! decision. But a reader who has added those steps is asking about them, and "blocked" would be the wrong answer.

use super::Story;
use fencelab::{
    say,
    sim::{EventKind, Request},
    store::Reason,
    verdict::Impact,
    wording::Lang,
};

impl Story {
    /// The last accepted write, if its value was rejected as stale before, and its worker hasn't read since.
    #[must_use]
    pub fn resent_write(&self) -> Option<&Request> {
        if self.headline.impact() != Impact::Blocked {
            return None;
        }
        let mut backward = self.run.events.iter().rev().map(|event| &event.kind);
        let last =
            backward.find(|event| matches!(event, EventKind::WriteAccepted { .. }))?.request()?;
        let own = backward.filter(|event| event.client() == Some(last.client));
        let mut unread = own.take_while(|event| !matches!(event, EventKind::ReadServed { .. }));
        let was_rejected = unread.any(|event| {
            matches!(event, EventKind::WriteRejected { request, reason: Reason::Stale { .. } }
                if request.value == last.value && request.row == last.row && request.token != last.token)
        });
        (was_rejected && !last.adds).then_some(last)
    }

    /// Says what [`Self::resent_write`] has done.
    #[must_use]
    pub fn resend_sentence(&self, lang: Lang) -> Option<String> {
        let write = self.resent_write()?;
        let worker = self.cast().client(write.client);
        let value = self.cast().value(write.value);
        Some(say!(lang,
            zh: "{worker}被拒绝后，换了新令牌重发“{value}”，旧值还是写了进去。",
            en: "{worker} is rejected, but resends “{value}” with a new token. The old value gets in after all."))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_same_value_without_a_read_is_resent() {
        let text = "lock L\nstore S accepts token > seen\n0s A acquire\n10s B acquire\n11s B write \"b\"\n\
                    21s A write \"a\"\n22s A acquire\n";
        let is_resent =
            |more: &str| Story::with_names(&format!("{text}{more}"), &[]).resent_write().is_some();
        assert!(is_resent("A write \"a\""));
        assert!(
            !is_resent("") && !is_resent("A write \"c\"") && !is_resent("A read\nA write \"a\"")
        );
    }
}
