//! What `fencelab --version` prints.
//!
//! It's a crate of its own because its build script runs after each commit. The command's build script would build the
//! pages each time.

/// `0.1.0 (aae5069)`, or `0.1.0` if git can't name the commit. Uncommitted changes don't show.
pub const VERSION: &str = env!("FENCELAB_VERSION");
