//! What a check on a server assumes, and what it tells while it runs.

use crate::rule::settings::Settings;
use std::sync::{Arc, atomic::AtomicBool};

/// What to assume, and how far to go.
#[derive(Clone, Debug)]
pub struct ServerSettings {
    /// As without a server. The limit on states counts orders.
    pub assumptions: Settings,
    /// At most this many in one order.
    pub pauses: u8,
    /// Whether a script runs even where the server can't keep it within the check's database.
    pub runs_unconfined: bool,
    /// Set it to stop the check. Its database and its account are still dropped.
    pub is_interrupted: Arc<AtomicBool>,
}

impl ServerSettings {
    /// Unless the user asks for more.
    pub const PAUSES: u8 = 2;

    /// With the usual number of pauses.
    #[must_use]
    pub fn new(assumptions: Settings) -> Self {
        Self {
            assumptions,
            pauses: Self::PAUSES,
            runs_unconfined: false,
            is_interrupted: Arc::default(),
        }
    }
}

/// What a check tells while it runs.
#[derive(Clone, Debug)]
pub enum Notice {
    /// Comes first, if MySQL has `partial_revokes` on. No grant can then name databases by a pattern.
    PartialRevokes,
    /// Comes before a script runs unconfined.
    Exposure(Exposure),
    /// Comes with each order.
    Progress(Progress),
}

/// Why the server can't keep a script within the check's database.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Exposure {
    /// The script runs as the user, who can't create accounts, and can change these databases.
    OwnDatabases(Vec<String>),
    /// The server lets every account change these databases, or needs that for a login.
    OpenDatabases(Vec<String>),
    /// The check's account can't log in, for this reason. So the user's sessions switch to it, and
    /// could switch back.
    SwitchedRole(String),
}

/// How far a check is.
#[derive(Clone, Copy, Debug)]
pub struct Progress {
    /// How many have run.
    pub orders: u32,
    /// It grows while they run.
    pub known_orders: u32,
}
