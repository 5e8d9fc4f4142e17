//! Why a script that no order breaks still isn't called safe.

use crate::script::value::Value;

/// Why a script is called neither safe nor broken.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Doubt {
    /// From 1.
    pub line: u32,
    /// The reason.
    pub kind: DoubtKind,
}

/// What a server may do differently, or what wasn't put to the test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DoubtKind {
    /// A write or a `FOR UPDATE` has a subquery, a join or an aggregate, which may see older rows.
    NotAtomic,
    /// After its first lock, a transaction reads a row that it doesn't hold, or may see a snapshot.
    UnlockedRead,
    /// An assignment uses this column after an earlier one has set it. MySQL takes the new value.
    ReusedColumn(String),
    /// `REPLACE` deletes and inserts.
    Replace,
    /// One of several rows is used, and the server chooses it.
    SeveralRows,
    /// Which rows it locks depends on other workers' writes, and a server may miss those that are new.
    NewRows,
    /// Something depends on an id that the server generates.
    GeneratedId,
    /// No worker ever gets to the end.
    NobodySucceeds,
    /// A write or a `FOR UPDATE` names no row of this table by a whole unique key.
    NoKey(String),
    /// A step can meet a deadlock after the write on this line, which a retry would repeat.
    Deadlock(u32),
    /// A transaction goes on without the row that a statement would have locked.
    ZeroRows,
    /// A value doesn't fit its column.
    Misfit {
        /// Its name.
        column: String,
        /// Its type, as it's written.
        type_name: String,
        /// What it got.
        value: Value,
    },
    /// `INSERT IGNORE` skips a row that is no duplicate. MySQL may insert other values instead.
    IgnoredError,
    /// A calculation may leave the range of its type.
    Overflow,
    /// Some collations take these two texts for equal.
    Collation(String, String),
    /// Texts are compared by their order.
    TextOrder,
    /// A computed decimal is compared, or has to be rounded from halfway.
    Decimal,
    /// A text is used as a number.
    MixedTypes,
    /// This column or value decides something, and isn't a whole number, a decimal or a text.
    ColumnType(String),
    /// This column is read, and a server puts the current time into it.
    Clock(String),
    /// This table has that option, which we don't know to be harmless.
    TableOption(String, String),
    /// With these rows, this operator or function gives another value on some server.
    ServerDependent(&'static str),
    /// This word isn't on the list.
    Unlisted(String),
    /// With `--deny deadlock`: a step may meet one, and only a server can try that.
    DeadlockUntried,
    /// On a server, this way to read the time doesn't see our clock.
    RealClock(String),
    /// On a server, we can't see or restore what this table holds.
    HiddenRows(String, TableFeature),
    /// No pause has let another worker take the lock, although this column looks like a deadline.
    NeverExpired {
        /// In small letters.
        column: String,
        /// Some statement reads our clock.
        reads_clock: bool,
    },
    /// No statement uses what a query returns, such as this column, and the query can't stop its worker.
    UnusedResult(Option<String>),
    /// A line seems to take a lease, and with `-- takes the lock` there, the script doesn't hold.
    UnmarkedLease,
    /// On a server, a worker has succeeded, and its connection still holds a named lock.
    NeverReleased,
}

/// What keeps us from seeing or restoring a table's rows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TableFeature {
    /// PostgreSQL's policies.
    RowSecurity,
    /// MariaDB's history of each row.
    SystemVersioning,
    /// PostgreSQL's rules, which rewrite our own statements, too.
    Rule,
    /// A materialized view that the script refreshes.
    MaterializedView,
    /// Its rows are on another server.
    Foreign,
}

impl DoubtKind {
    /// As in JSON.
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::NotAtomic => "not-atomic",
            Self::UnlockedRead => "unlocked-read",
            Self::ReusedColumn(_) => "reused-column",
            Self::Replace => "replace",
            Self::SeveralRows => "several-rows",
            Self::NewRows => "new-rows",
            Self::GeneratedId => "generated-id",
            Self::NobodySucceeds => "nobody-succeeds",
            Self::NoKey(_) => "no-key",
            Self::Deadlock(_) | Self::DeadlockUntried => "deadlock",
            Self::RealClock(_) => "real-clock",
            Self::HiddenRows(..) => "hidden-rows",
            Self::NeverExpired { .. } => fencelab_sql_json::Doubt::NEVER_EXPIRED,
            Self::UnusedResult(_) => fencelab_sql_json::Doubt::UNUSED_RESULT,
            Self::UnmarkedLease => fencelab_sql_json::Doubt::UNMARKED_LEASE,
            Self::NeverReleased => "never-released",
            Self::ZeroRows => "zero-rows",
            Self::Misfit { .. } | Self::IgnoredError | Self::Overflow => "misfit",
            Self::Collation(..) | Self::TextOrder => "collation",
            Self::Decimal => "decimal",
            Self::MixedTypes | Self::ColumnType(_) | Self::Clock(_) => "value-type",
            Self::TableOption(..) => "table-option",
            Self::ServerDependent(_) => "server-dependent",
            Self::Unlisted(_) => "unlisted",
        }
    }

    /// Whether `--on` could lead to a verdict. Otherwise, the script has to change.
    #[must_use]
    pub fn server_could_settle(&self) -> bool {
        fencelab_sql_json::Doubt::server_could_settle(self.code())
    }

    /// What the doubt is about, without lines and values. Two scripts have the same doubt if this is
    /// the same.
    #[must_use]
    pub fn subject(&self) -> String {
        let name = match self {
            Self::Misfit { column: name, .. }
            | Self::NeverExpired { column: name, .. }
            | Self::ReusedColumn(name)
            | Self::NoKey(name)
            | Self::ColumnType(name)
            | Self::Clock(name)
            | Self::RealClock(name)
            | Self::HiddenRows(name, _)
            | Self::Unlisted(name) => name.trim_start_matches(':').to_lowercase(),
            Self::TableOption(table, option) => format!("{table} {option}"),
            Self::ServerDependent(word) => (*word).to_owned(),
            Self::NotAtomic
            | Self::UnlockedRead
            | Self::Replace
            | Self::SeveralRows
            | Self::NewRows
            | Self::GeneratedId
            | Self::NobodySucceeds
            | Self::Deadlock(_)
            | Self::DeadlockUntried
            | Self::ZeroRows
            | Self::IgnoredError
            | Self::Overflow
            | Self::Collation(..)
            | Self::TextOrder
            | Self::Decimal
            | Self::UnusedResult(_)
            | Self::UnmarkedLease
            | Self::NeverReleased
            | Self::MixedTypes => String::new(),
        };
        format!("{} {name}", self.code())
    }

    pub(crate) fn at(self, line: u32) -> Doubt {
        Doubt { line, kind: self }
    }
}
