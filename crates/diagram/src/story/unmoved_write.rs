//! Finds a write that an author has put a little after a pause, so that it stays late however short the pause gets.
//! This is about figures only: in the lab, such a write does move.

use super::{HandleId, Story};
use fencelab::{
    edit::{
        drag::{Handle, HandleKind},
        track::Track,
    },
    printable::visible,
    say,
    timeline::ast::{Action, Line, Statement, When},
    wording::Lang,
};

/// Each pause takes dozens of runs to judge, so only this many are.
const PAUSES_MAX: usize = 4;

/// A write whose time keeps its client's pause from being worth dragging.
#[derive(PartialEq, Debug)]
pub struct UnmovedWrite {
    /// Its line, from 0.
    pub line: u32,
    client: String,
    /// The client's lines up to that write, each with the time at which the pause ends.
    corrected: Vec<String>,
}

impl UnmovedWrite {
    /// What's wrong, and what to write.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        let client = &self.client;
        let lines = visible(&self.corrected.join(&say!(lang, zh: "”、“", en: "`, `")));
        say!(lang,
            zh: "在图里，{client}的写入不会跟着暂停移动，暂停再短，写入也照样迟到。把时间改成暂停结束的时刻：“{lines}”",
            en: "in a figure, {client}'s write doesn't move with its pause, so it's late however short the pause is. \
                 Use the time at which the pause ends: `{lines}`")
    }
}

impl Story {
    /// The first such write. If the author has chosen the slider, with `drag` or as `named`, no other pause counts.
    #[must_use]
    pub fn unmoved_write(&self, named: Option<HandleId>) -> Option<UnmovedWrite> {
        if self.is_long() {
            return None;
        }
        let is_open = named.is_none() && self.parsed.figure().drag.is_none();
        let slider = named.or_else(|| self.marked_handle());
        let pauses = self.handles.iter().filter(|handle| {
            handle.kind == HandleKind::PauseEnd && (is_open || slider == Some(HandleId::of(handle)))
        });
        pauses.take(PAUSES_MAX).find_map(|pause| self.write_left_by(pause))
    }

    fn write_left_by(&self, pause: &Handle) -> Option<UnmovedWrite> {
        let mut lines = self.timeline().lines.iter().skip_while(|line| line.number < pause.line);
        let Statement::Do(client, Action::Pause(_)) = lines.next()?.statement else { return None };
        let own: Vec<&Line> = lines
            .filter(|line| matches!(line.statement, Statement::Do(who, _) if who == client))
            .collect();
        let write = own.iter().position(|line| is_write(line))?;

        let end = self.spell(pause.at);
        let mut text = self.parsed.text().to_owned();
        let mut corrected = Vec::new();
        // Going backward keeps the spans of the other lines valid.
        for line in own[..=write].iter().rev() {
            if let When::At(time) = line.when
                && time.value > pause.at
            {
                text.replace_range(time.span.start as usize..time.span.end as usize, &end);
                corrected.insert(0, format!("{end} {}", line.span.of(self.parsed.text())));
            }
        }
        if corrected.is_empty() || self.is_worth_dragging(pause) {
            return None;
        }

        let moved = Self::with_names(&text, &[]);
        let helps = moved.run.outcome == self.run.outcome
            && moved.is_worth_dragging(moved.handle(HandleId::of(pause))?);
        let client = self.cast().client(client).to_string();
        helps.then_some(UnmovedWrite { line: own[write].number, client, corrected })
    }

    fn is_worth_dragging(&self, handle: &Handle) -> bool {
        Track::of(&self.parsed, &self.run, handle).is_worth_dragging()
    }
}

pub fn is_write(line: &Line) -> bool {
    matches!(
        line.statement,
        Statement::Do(_, Action::Write(_) | Action::CheckThenWrite(_) | Action::RenewThenWrite(_))
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const LATE: &str = "lock L lease 10s\nstore S\n0s A acquire\n2s A pause 20s\n12s B acquire\n\
                        14s B write \"B\"\n23s A write \"A\"";

    fn corrected(text: &str) -> Option<String> {
        Some(Story::with_names(text, &[]).unmoved_write(None)?.corrected.join("; "))
    }

    #[test]
    fn a_write_after_a_pause_gets_the_time_of_its_end() {
        assert_eq!(corrected(LATE).as_deref(), Some("22s A write \"A\""));
        assert_eq!(corrected(&LATE.replace("20s", "20s drag")), corrected(LATE));
        let with_read = LATE.replace("23s", "23s A read\n24s");
        assert_eq!(corrected(&with_read).as_deref(), Some("22s A read; 22s A write \"A\""));
    }

    #[test]
    fn a_write_that_moves_or_a_figure_with_another_slider_needs_no_warning() {
        for time in ["22s", "3s", "23s drag", "drag nothing\n23s"] {
            assert_eq!(corrected(&LATE.replace("23s", time)), None, "{time}");
        }
    }
}
