//! Notices the panics of a worker's spawned tasks. Tokio tells only whoever awaits such a task.

use std::{
    any::Any,
    cell::RefCell,
    mem::take,
    panic::{set_hook, take_hook},
    sync::Once,
};

thread_local! {
    /// The messages of this thread's latest panics. `None` on a thread that drives no run.
    static PANICS: RefCell<Option<Vec<String>>> = const { RefCell::new(None) };
}

/// Records this thread's panics from now on. The process's own hook still gets each of them.
pub(super) fn record_on_this_thread() {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let earlier_hook = take_hook();
        set_hook(Box::new(move |info| {
            change(|panics| panics.push(panic_message(info.payload())));
            earlier_hook(info);
        }));
    });
    PANICS.set(Some(Vec::new()));
}

/// The panics since the last call.
pub(super) fn take_recorded() -> Vec<String> {
    change(take).unwrap_or_default()
}

/// Forgets a panic that is reported in another way.
pub(super) fn forget(message: &str) {
    change(|panics| panics.retain(|recorded| recorded != message));
}

/// The hook also runs on threads that are ending, and have dropped their variables.
fn change<T>(work: impl FnOnce(&mut Vec<String>) -> T) -> Option<T> {
    PANICS.try_with(|panics| panics.borrow_mut().as_mut().map(work)).ok().flatten()
}

pub(super) fn panic_message(panic: &(dyn Any + Send)) -> String {
    let fixed = panic.downcast_ref::<&str>().copied();
    let formatted = panic.downcast_ref::<String>().map(String::as_str);
    fixed.or(formatted).unwrap_or("a panic without a message").to_owned()
}
