//! The labels of the buttons that add a step.

use super::{MachinesContext, words};
use fencelab::{
    edit::taps::WorkerAction,
    ids::{ClientId, LockId, RowId, StoreId},
    pick,
    timeline::ast::{LockFault, StoreFault},
    wording::Lang,
};
use fencelab_diagram::story::without_article;

/// The `name` of a worker's button, and its label. That names a lock or a row if the worker has buttons for several.
pub(super) fn action(
    view: &MachinesContext,
    worker: ClientId,
    action: WorkerAction,
) -> (&'static str, String) {
    let lang = view.props.lang;
    let words = words(lang);
    let actions = view.taps.actions(worker);
    let has_several_rows =
        actions.iter().filter(|action| matches!(action, WorkerAction::Write(..))).count() > 1;
    let of_lock = |label: &str, lock: LockId| {
        let name = (view.story.cast().locks.len() > 1).then(|| lock_name(view, lock));
        name.map_or_else(|| label.to_owned(), |name| words::with_name(label, &name, lang))
    };
    let of_row = |label: &str, store: StoreId, row: RowId| {
        let name = has_several_rows.then(|| row_name(view, store, row));
        name.map_or_else(|| label.to_owned(), |name| words::with_row(label, &name, lang))
    };

    match action {
        WorkerAction::Acquire(lock) => ("acquire", of_lock(words.acquire, lock)),
        WorkerAction::Renew(lock) => ("renew", of_lock(words.renew, lock)),
        WorkerAction::Release(lock) => ("release", of_lock(words.release, lock)),
        WorkerAction::Read(store, row) => ("read", of_row(words.read, store, row)),
        WorkerAction::Raise(store, row) => ("raise", of_row(words.raise, store, row)),
        WorkerAction::Write(store, row) => {
            let value = view.shown_name(&view.taps.value(worker, store, row));
            ("write", of_row(&words::write(&value, lang), store, row))
        }
        WorkerAction::WriteSlowly(store, row) => {
            ("write-slowly", of_row(words.write_slowly, store, row))
        }
        WorkerAction::CheckThenWrite(store, row) => {
            ("check", of_row(words.check_then_write, store, row))
        }
        WorkerAction::Retry => ("retry", words.retry.to_owned()),
        WorkerAction::Work => ("work", words.work.to_owned()),
        WorkerAction::Pause => ("pause", words.pause.to_owned()),
        WorkerAction::Wake => ("wake", words.wake.to_owned()),
        WorkerAction::Crash => ("crash", words.crash.to_owned()),
        WorkerAction::Restart => ("restart", words.restart.to_owned()),
        WorkerAction::Partition => ("partition", words.partition.to_owned()),
        WorkerAction::Heal => ("heal", words.heal.to_owned()),
        WorkerAction::SetClockBack => ("clock", words.set_clock_back.to_owned()),
    }
}

pub(super) fn lock_name(view: &MachinesContext, lock: LockId) -> String {
    without_article(&view.story.cast().lock(lock).to_string())
}

/// As much of a row's name as tells it from the others.
fn row_name(view: &MachinesContext, store: StoreId, row: RowId) -> String {
    let cast = view.story.cast();
    let store = without_article(&cast.store(store).to_string());
    match (row == RowId::default(), cast.stores.len()) {
        (true, _) => store,
        (false, 1) => cast.row(row).to_string(),
        (false, _) => format!("{store} {}", cast.row(row)),
    }
}

/// The numbers are those of `Taps::lock_faults`.
pub(super) fn lock_fault(fault: LockFault, lang: Lang) -> &'static str {
    match fault {
        LockFault::Failover { .. } => {
            pick!(lang, zh: "切换到副本，丢最后5秒", en: "Fail over, losing 5s")
        }
        LockFault::Revoke => pick!(lang, zh: "悄悄删掉锁", en: "Delete the lock"),
        LockFault::Snapshot => pick!(lang, zh: "做快照", en: "Take a snapshot"),
        LockFault::Restore { .. } => pick!(lang, zh: "从快照恢复", en: "Restore the snapshot"),
        LockFault::Skip { .. } => pick!(lang, zh: "跳过几个令牌", en: "Skip some tokens"),
        LockFault::Reset => pick!(lang, zh: "计数器归位", en: "Reset the counter"),
        LockFault::Restart => pick!(lang, zh: "重启", en: "Restart"),
        LockFault::Split => pick!(lang, zh: "脑裂", en: "Split brain"),
        LockFault::Heal => pick!(lang, zh: "脑裂结束", en: "End the split"),
        LockFault::Clock { .. } => pick!(lang, zh: "拨动时钟", en: "Change its clock"),
        LockFault::NodeCrash { .. } => {
            pick!(lang, zh: "1号节点重启，丢失锁", en: "Restart node 1, empty")
        }
        LockFault::NodeClock { .. } => {
            pick!(lang, zh: "1号节点时钟拨快10秒", en: "Node 1's clock +10s")
        }
    }
}

/// The same for a store.
pub(super) fn store_fault(fault: StoreFault, lang: Lang) -> &'static str {
    match fault {
        StoreFault::Snapshot => pick!(lang, zh: "做快照", en: "Take a snapshot"),
        StoreFault::Restore { .. } => pick!(lang, zh: "从快照恢复", en: "Restore the snapshot"),
        StoreFault::Collect { .. } => pick!(lang, zh: "清理水位", en: "Delete the watermarks"),
        StoreFault::Delete { .. } => pick!(lang, zh: "删除一行", en: "Delete a row"),
        StoreFault::Restart => pick!(lang, zh: "重启", en: "Restart"),
        StoreFault::Slow { .. } => pick!(lang, zh: "每次写入慢5秒", en: "Slow down by 5s"),
    }
}
