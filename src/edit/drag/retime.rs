//! Changes a handle's number in a timeline that is already parsed, for callers that try many numbers.

use super::{Handle, HandleKind};
use crate::{
    time::Ms,
    timeline::ast::{
        Action, ClientFault, Line, Spanned, Statement, Timeline, Travel, When, settle_lengths,
    },
};

impl Handle {
    /// Makes the timeline run as the text does after [`Self::edit`]; its spans stay those of the old text. Returns
    /// `None`, and changes nothing, where the parser has to decide: for settings of locks and stores, and beyond a day.
    pub(crate) fn retime(&self, timeline: &mut Timeline, to: Ms) -> Option<()> {
        let line = timeline.lines.iter_mut().find(|line| line.number == self.line);
        self.number(line.filter(|_| to <= Ms::MAX)?)?.value = to;
        settle_lengths(timeline);
        Some(())
    }

    /// Its number in its line. One that isn't written is added.
    fn number<'l>(&self, line: &'l mut Line) -> Option<&'l mut Spanned<Ms>> {
        let own = Spanned { value: self.value, span: self.span };
        if let (HandleKind::Start, When::Next(_)) = (self.kind, line.when) {
            line.when = When::At(own);
        }
        match (self.kind, &mut line.when, &mut line.statement) {
            (HandleKind::Start, When::At(number) | When::After(number), _) => Some(number),
            (HandleKind::Delay, _, Statement::Do(_, action)) => {
                Some(travel(action)?.delay.get_or_insert(own))
            }
            (HandleKind::Copy, _, Statement::Do(_, action)) => travel(action)?.copy.as_mut(),
            (
                HandleKind::PauseEnd,
                _,
                Statement::Do(_, Action::Pause(length))
                | Statement::ClientFault(_, ClientFault::Crash { length, .. }),
            ) => Some(length),
            (HandleKind::JobEnd, _, Statement::Do(_, Action::Work(job))) => Some(&mut job.length),
            (HandleKind::ReplyDelay, _, Statement::Do(_, Action::Ask(ask))) => {
                ask.reply_delay.as_mut()
            }
            (
                HandleKind::Gap,
                _,
                Statement::Do(_, Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded)),
            ) => guarded.gap.as_mut(),
            _ => None,
        }
    }
}

fn travel(action: &mut Action) -> Option<&mut Travel> {
    match action {
        Action::Ask(ask) => Some(&mut ask.travel),
        Action::Write(write) => Some(&mut write.travel),
        Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded) => {
            Some(&mut guarded.write.travel)
        }
        Action::Retry(travel) => Some(travel),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use crate::{edit::drag::handles, run, time::Ms, timeline::parse};

    /// Each number of a statement, written and not.
    const TEXT: &str = r#"lock L  lease 10s
store S  accepts token >= seen
0s A acquire delay 100ms reply delay 200ms copy after 1s
t1 A write "a"
+1s A write "b" delay 300ms copy after 2s
A check then write "c" after 500ms
A retry
A work 2s
8s A pause 9s
11s B acquire
B renew then write "d" after 1s delay 1s
14s B crash 3s
A write "late"
20s A crash
25s A acquire
"#;

    #[test]
    fn a_retimed_timeline_runs_as_the_edited_text_does() {
        let original = parse(TEXT);
        assert!(original.is_readable(), "{:?}", original.diagnostics);
        let mut kinds = Vec::new();
        for handle in handles(&original.timeline, &run(&original.timeline)) {
            let mut timeline = original.timeline.clone();
            for to in [handle.max, handle.min, Ms(1_001), handle.value] {
                if handle.retime(&mut timeline, to).is_some() {
                    let edited = parse(&handle.edit(TEXT, to).apply(TEXT)).timeline;
                    let [one, other] = [&timeline, &edited].map(run::without_expectations);
                    assert_eq!(one, other, "{handle:?} to {to}");
                    kinds.extend(Some(handle.kind).filter(|kind| !kinds.contains(kind)));
                }
            }
            assert_eq!(handle.retime(&mut timeline, Ms(Ms::MAX.0 + 1)), None);
        }
        assert_eq!(kinds.len(), 7, "{kinds:?}");
    }
}
