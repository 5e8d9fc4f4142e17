//! A worker that's denied the lock and writes anyway. That's usually a side effect of an edit, and not the story.

use super::Story;
use fencelab::{
    say,
    sim::{Event, EventKind},
    wording::Lang,
};
use fencelab_lesson::denied_writes;

impl Story {
    /// The last denial before the first write that ignores one.
    #[must_use]
    pub fn ignored_denial(&self) -> Option<&Event> {
        let write = denied_writes(&self.run).next()?;
        let request = write.kind.request()?;
        let mut earlier = self.run.events.iter().filter(|event| event.id < write.id);
        earlier.rfind(|event| match event.kind {
            EventKind::Denied { client, lock, .. } => {
                client == request.client && lock == request.lock
            }
            _ => false,
        })
    }

    /// Says why the worker of [`Self::ignored_denial`] still writes.
    #[must_use]
    pub fn denial_sentence(&self, lang: Lang) -> Option<String> {
        let worker = self.cast().client(self.ignored_denial()?.kind.client()?);
        Some(say!(lang,
            zh: "{worker}没有拿到锁，本该等待。但时间线的每一步都会执行，所以图里它照样写入了。",
            en: "{worker} is denied the lock, and should wait. It writes only because a timeline does every step."))
    }
}
