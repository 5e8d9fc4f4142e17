//! The kinds of names.

use crate::word::words;

words! {
    /// What a name belongs to. A `Problem` has its text, since that field is released as a string.
    #[derive(Clone, Copy, PartialEq, Eq)]
    pub enum NameKind;

    Client = "client",
    Lock = "lock",
    Store = "store",
    Row = "row",
    Task = "task",
    /// Whatever starts a statement: a client, a lock or a store.
    Subject = "subject",
}
