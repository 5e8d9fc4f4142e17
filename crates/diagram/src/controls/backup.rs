//! Keeps a slider from moving a backup past its restore, or a restore ahead of its backup.

use super::Slider;
use crate::story::Story;
use fencelab::{
    edit::drag::{Handle, HandleKind},
    sim::Place,
    time::Ms,
    timeline::ast::{Line, LockFault, Statement, StoreFault, When},
};

impl Slider {
    /// The same slider, with a track that ends where a backup and its restore meet.
    #[must_use]
    pub fn keeping_backup_order(self, story: &Story) -> Self {
        let Some(handle) = self.handle().and_then(|id| story.handle(id)) else { return self };
        let Some((earliest, latest)) = story.backup_limits(handle) else { return self };
        let first = self.first_position(handle);
        let last = self.limits.map_or(handle.anchor.plus(handle.max), |(_, last)| last);
        self.within(Some((first.max(earliest).min(handle.at), last.min(latest).max(handle.at))))
    }
}

impl Story {
    /// The earliest and the latest position of a handle that moves a backup or a restore.
    #[must_use]
    pub fn backup_limits(&self, handle: &Handle) -> Option<(Ms, Ms)> {
        if handle.kind != HandleKind::Start {
            return None;
        }
        let lines = &self.timeline().lines;
        let own = lines.iter().position(|line| line.number == handle.line)?;
        if let Some(place) = restored(&lines[own]) {
            let backup = lines[..own].iter().rposition(|line| backed_up(line) == Some(place))?;
            return Some((*self.run.starts.get(backup)?, Ms::MAX));
        }

        let place = backed_up(&lines[own])?;
        let restore = (own..lines.len()).find(|index| restored(&lines[*index]) == Some(place))?;
        // With only times such as `+5s` between them, the restore moves along.
        let stays = lines[own + 1..=restore].iter().any(|line| matches!(line.when, When::At(_)));
        stays.then_some((Ms::ZERO, *self.run.starts.get(restore)?))
    }
}

fn backed_up(line: &Line) -> Option<Place> {
    match line.statement {
        Statement::LockFault(lock, LockFault::Snapshot, _) => Some(Place::Lock(lock)),
        Statement::StoreFault(store, StoreFault::Snapshot) => Some(Place::Store(store)),
        _ => None,
    }
}

fn restored(line: &Line) -> Option<Place> {
    match line.statement {
        Statement::LockFault(lock, LockFault::Restore { .. }, _) => Some(Place::Lock(lock)),
        Statement::StoreFault(store, StoreFault::Restore { .. }) => Some(Place::Store(store)),
        _ => None,
    }
}
