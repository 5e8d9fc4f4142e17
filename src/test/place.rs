//! Where in the user's code a request was sent.

use std::{backtrace::Backtrace, panic::Location, path::Path};

/// The call to a client, and the calls that led to it.
pub(super) struct Place {
    caller: &'static Location<'static>,
    /// A worker usually calls through an adapter, so the line that matters is further up.
    backtrace: Backtrace,
}

impl Place {
    pub(super) fn capture(caller: &'static Location<'static>) -> Self {
        Self { caller, backtrace: Backtrace::force_capture() }
    }

    /// Each as `file:line`, innermost first. Without debug information, there's only the call itself.
    pub(super) fn lines(&self) -> Vec<String> {
        let caller = format!("{}:{}", self.caller.file(), self.caller.line());
        let backtrace = self.backtrace.to_string();
        let callers = own_frames(&backtrace).filter(|frame| !Path::new(&caller).ends_with(frame));
        [caller.as_str()].into_iter().chain(callers).map(str::to_owned).collect()
    }
}

/// The frames of the package under test, which a backtrace prints with `./` in front.
fn own_frames(backtrace: &str) -> impl Iterator<Item = &str> {
    let frames = backtrace.lines().filter_map(|line| line.trim_start().strip_prefix("at ./"));
    let without_column = frames.filter_map(|frame| Some(frame.rsplit_once(':')?.0));
    // The C library's frames begin with `./`, too. So do those of the clients, in Fencelab's own tests.
    without_column.filter(|frame| frame.contains(".rs:") && !frame.starts_with("src/test/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_backtrace_gives_the_lines_of_the_package_under_test() {
        let backtrace = "   0: fencelab::test::session::Connection::send::{{closure}}
             at /fencelab/src/test/session.rs:90:30
   1: <worker::Fake as shop::Backend>::save::{{closure}}
             at ./tests/worker.rs:21:59
   2: shop::sell::{{closure}}
             at ./src/lib.rs:38:41
   3: <core::pin::Pin<P> as core::future::future::Future>::poll
             at /rustc/0123/library/core/src/future/future.rs:133:9
   4: start_thread
             at ./nptl/pthread_create.c:442:8";
        assert_eq!(Vec::from_iter(own_frames(backtrace)), ["tests/worker.rs:21", "src/lib.rs:38"]);
    }
}
