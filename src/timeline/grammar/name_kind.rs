//! The kinds of names.

/// What a name belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "they're the language's own words")]
pub enum NameKind {
    Client,
    Lock,
    Store,
    Row,
    Task,
    /// Whatever starts a statement: a client, a lock or a store.
    Subject,
}
