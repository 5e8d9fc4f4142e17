//! What decides whether a claim, or the promise of its fix, is true.

/// A text that the build tries in every order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Proof {
    /// The file, as the author named it.
    pub file: String,
    /// A timeline, a program or an SQL script.
    pub text: String,
    /// Whether it's an SQL script.
    pub is_sql: bool,
    /// The harm that the claim denies. Without one, the text's goals or the script's verdict decide.
    pub property: Option<String>,
    /// Whether no pause outlasts a lease.
    pub short_pauses: bool,
    /// One of these may happen, once.
    pub faults: Vec<String>,
}
