//! Names the events that their marks don't explain: all faults have the same diamond.

use super::Canvas;
use crate::draw::{
    layout::text_width,
    room::Area,
    shape::{self, Shape, group},
};
use fencelab::{
    sim::EventKind,
    time::Ms,
    timeline::ast::{LockFault, StoreFault},
    wording::Lang,
};

/// A word above or below each such event, if there's room for it.
pub(super) fn view(canvas: &Canvas) -> Shape {
    let layout = canvas.layout;
    group().with_all(canvas.drawn.events.iter().filter_map(|event| {
        let [zh, en] = caption(&event.kind)?;
        let text = if canvas.lang == Lang::Zh { zh } else { en };
        let (x, y) = (layout.x(event.at), layout.event_y(event));
        let half = text_width(text, 12.0) / 2.0 + 1.0;
        let mut places = [-18.0, -24.0, 18.0].into_iter().flat_map(|down| {
            [0.0, half, -half].map(|aside| {
                Area::new((x + aside).min(layout.right() - half).max(half), y + down, half, 8.0)
            })
        });
        let area = places.find(|area| canvas.room.blocker(area).is_none())?;
        canvas.room.take(area);
        Some(shape::text(area.x, area.y + 4.0).key(event.id.0.into()).says(text))
    }))
}

/// In Chinese and in English.
fn caption(kind: &EventKind) -> Option<[&'static str; 2]> {
    Some(match kind {
        EventKind::LockFault { fault, .. } => match fault {
            LockFault::Failover { .. } => ["主从切换", "failover"],
            LockFault::Revoke => ["收回", "revoke"],
            LockFault::Snapshot => ["备份", "backup"],
            LockFault::Restore { .. } => ["恢复", "restore"],
            LockFault::Skip { .. } => ["跳号", "skip"],
            LockFault::Reset => ["重置", "reset"],
            LockFault::Restart => ["重启", "restart"],
            LockFault::Split => ["脑裂", "split"],
            LockFault::Heal => ["重连", "heal"],
            LockFault::Clock { .. } | LockFault::NodeClock { .. } => ["时钟跳变", "clock jump"],
            LockFault::NodeCrash { .. } => ["节点崩溃", "node crash"],
        },
        EventKind::StoreFault { fault, .. } => match fault {
            StoreFault::Snapshot => ["备份", "backup"],
            StoreFault::Restore { .. } => ["恢复", "restore"],
            StoreFault::Collect { .. } => ["清理", "cleanup"],
            StoreFault::Delete { .. } => ["删除", "delete"],
            StoreFault::Restart => ["重启", "restart"],
            StoreFault::Slow { by: Ms::ZERO } => ["不再慢", "fast again"],
            StoreFault::Slow { .. } => ["变慢", "slow"],
        },
        EventKind::CutOff { .. } => ["断网", "cut off"],
        EventKind::Reconnected { .. } => ["重连", "heal"],
        EventKind::ClockSet { .. } => ["时钟跳变", "clock jump"],
        EventKind::Minted { .. } => ["取号", "mint"],
        _ => return None,
    })
}
