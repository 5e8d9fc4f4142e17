//! Logs in, the same way for both drivers: waits for a full server, and explains a refused password.

use crate::address::Address;
use fencelab_sql::server::ServerError;
use std::{
    path::PathBuf,
    thread::sleep,
    time::{Duration, Instant},
};

/// A server counts a connection for a moment after we've closed it.
const FULL_SERVER_PATIENCE: Duration = Duration::from_secs(1);
const RETRY_INTERVAL: Duration = Duration::from_millis(100);

/// Why the password may be wrong or missing. It only matters once a login has failed.
pub(crate) enum PasswordDoubt {
    /// It looks like `${DB_PASSWORD}`.
    Placeholder,
    /// We've ignored this password file, since other users have access to it.
    ExposedFile(PathBuf),
}

impl PasswordDoubt {
    pub(crate) fn of(address: &Address) -> Option<Self> {
        address.has_placeholder_password().then_some(Self::Placeholder)
    }

    fn refusal(&self, why: String) -> ServerError {
        match self {
            Self::Placeholder => ServerError::PlaceholderPassword(why),
            Self::ExposedFile(path) => {
                ServerError::ExposedPasswordFile { why, file: path.display().to_string() }
            }
        }
    }
}

pub(crate) fn log_in<C>(
    doubt: Option<&PasswordDoubt>,
    connect: impl Fn() -> Result<C, ServerError>,
) -> Result<C, ServerError> {
    let start = Instant::now();
    loop {
        match (connect(), doubt) {
            (Err(ServerError::Full(_)), _) if start.elapsed() < FULL_SERVER_PATIENCE => {
                sleep(RETRY_INTERVAL);
            }
            (Err(ServerError::Login(why)), Some(doubt)) => return Err(doubt.refusal(why)),
            (result, _) => return result,
        }
    }
}
