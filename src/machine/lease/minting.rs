//! Which token a grant gets. An ordinary lock mints a new one, and each other case here is a setting.

use super::{AcquireRequest, Denied, LeaseManager};
use crate::{ids::LockId, token::Token};
use core::time::Duration;

/// When a token is minted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Minting {
    /// In the same step as the grant.
    #[default]
    WithGrant,
    /// In a separate step, whenever the client asks ([`LeaseManager::mint`]). The last client to
    /// ask has the highest token, even if it has lost the lock by then.
    Later,
}

impl LeaseManager {
    /// The token for a new grant. `drawn` is the one that the client got when it joined the queue.
    pub(super) fn token_for(
        &mut self,
        request: &AcquireRequest,
        drawn: Option<Token>,
    ) -> Result<Option<Token>, Denied> {
        let settings = self.settings_or_default(request.lock);

        // Independent nodes share no counter, and with `Later` the client asks for its token itself.
        if settings.nodes > 0 || settings.minting == Minting::Later {
            return Ok(None);
        }
        if settings.regrants_same_token
            && let Some((last, token)) = self.locks.get(&request.lock).and_then(|state| state.last)
            && last == request.client
        {
            return Ok(token);
        }
        if drawn.is_some() {
            return Ok(drawn);
        }
        self.mint(request.lock, request.client_clock).map(Some)
    }

    /// Mints the next token for any client, whether or not it holds the lock. This is a separate
    /// step, so these tokens aren't in grant order.
    ///
    /// # Errors
    /// [`Denied::NoTokenLeft`] when the counter has run out.
    pub fn mint(
        &mut self,
        lock: LockId,
        client_clock: impl Into<Duration>,
    ) -> Result<Token, Denied> {
        self.tokens.mint(lock, client_clock).ok_or(Denied::NoTokenLeft)
    }

    /// How many UUIDs have been drawn.
    pub(crate) fn uuids_minted(&self) -> u64 {
        self.tokens.uuids_minted
    }

    /// Skips the UUIDs that another service has drawn, because every service draws the same sequence.
    pub(crate) fn skip_uuids(&mut self, minted: u64) {
        self.tokens.uuids_minted = minted.max(self.tokens.uuids_minted);
    }

    /// The token that the lock's counter has for the next grant. `None` if the counter has run out,
    /// and for UUIDs, clients' clocks and locks on several nodes, which have no counter.
    #[must_use]
    pub fn next_token(&self, lock: LockId) -> Option<Token> {
        let state = self.locks.get(&lock).filter(|state| state.nodes.is_empty())?;
        // The current grant has to end first, and in a log that takes an index.
        self.tokens.token_after(lock, u64::from(state.grant.is_some()))
    }
}
