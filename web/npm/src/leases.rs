//! `LeaseManager` for JavaScript: which client holds which lock, and until when.

use crate::{
    answer::{no, plain, yes},
    argument::{self, Properties},
    error::{Outcome, bad_argument},
    tokens::{token_source, token_width},
};
use fencelab::{
    ids::{ClientId, LockId},
    lease::{self, Denied, Grant, LockSettings},
    named::NamedLeases,
    time::Ms,
    token::Token,
};
use serde::Serialize;
use std::cell::{RefCell, RefMut};
use wasm_bindgen::prelude::*;

/// A client's request about a lock.
struct Question {
    now: Ms,
    client: ClientId,
    lock: LockId,
}

/// A [`Grant`] with its holder's name.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct GrantReply<'a> {
    holder: &'a str,
    token: Option<Token>,
    number: u32,
    granted_at: Ms,
    expires_at: Ms,
}

impl<'a> GrantReply<'a> {
    fn new(leases: &'a NamedLeases, grant: Grant) -> Self {
        let Grant { holder, token, number, granted_at, expires_at } = grant;
        Self { holder: leases.client_name(holder), token, number, granted_at, expires_at }
    }
}

/// [`Denied::Held`] with the holder's name.
#[derive(Serialize)]
#[serde(tag = "kind", rename = "held")]
struct HeldReply<'a> {
    by: &'a str,
}

fn reply(leases: &NamedLeases, flag: &str, answer: Result<Grant, Denied>) -> Outcome {
    match answer {
        Ok(grant) => yes(flag, &GrantReply::new(leases, grant)),
        Err(Denied::Held { by }) => no(flag, &HeldReply { by: leases.client_name(by) }),
        Err(denied) => no(flag, &denied),
    }
}

fn defined_lock(leases: &NamedLeases, name: &str, argument: &str) -> Outcome<LockId> {
    leases.lock(name).ok_or_else(|| {
        let message = format!("there is no lock {name:?}: define it first");
        bad_argument(argument, &message)
    })
}

/// The lock service: grants one lease at a time for each lock. It has no clock: you pass in the
/// time, in whole milliseconds of virtual time, and it's up to you that it never goes backward.
/// It lives in memory, and is for teaching and for tests.
#[wasm_bindgen]
#[derive(Default)]
pub struct LeaseManager(RefCell<NamedLeases>);

#[wasm_bindgen]
impl LeaseManager {
    /// Creates a lock service without locks.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a lock, or changes its settings. Defining a lock again restarts its own token counter,
    /// like a restart that lost its memory.
    pub fn define(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] lock: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "LockSettings")] settings: &JsValue,
    ) -> Outcome<()> {
        let name = argument::name(lock, "lock")?;
        let settings =
            Properties::only(settings, "settings", &["lease", "tokens", "lockDelay", "width"])?;
        let lease = settings.time("lease")?;
        let tokens = token_source(&settings.get("tokens")?, "settings.tokens")?;
        let lock_delay = settings.if_there("lockDelay", argument::time)?.unwrap_or_default();
        let width = settings.if_there("width", |width, _| token_width(width, "settings.width"))?;

        let settings = LockSettings { lock_delay, width, ..LockSettings::new(lease, tokens) };
        self.0.borrow_mut().define(&name, settings);
        Ok(())
    }

    /// Grants the lock and mints its token, in one step.
    #[wasm_bindgen(unchecked_return_type = "Acquired")]
    pub fn acquire(
        &self,
        #[wasm_bindgen(unchecked_param_type = "AcquireRequest")] request: &JsValue,
    ) -> Outcome {
        let properties =
            Properties::only(request, "request", &["lock", "client", "now", "clientClock"])?;
        let clock = properties.if_there("clientClock", argument::time)?;
        let (mut leases, Question { now, client, lock }) = self.question(&properties)?;
        let client_clock = clock.unwrap_or(now);
        let answer =
            leases.machine.acquire(lease::AcquireRequest { now, client, lock, client_clock });
        reply(&leases, "granted", answer)
    }

    /// Renews the holder's valid lease: it lasts for its full length from now on, with the same
    /// token.
    #[wasm_bindgen(unchecked_return_type = "Renewed")]
    pub fn renew(
        &self,
        #[wasm_bindgen(unchecked_param_type = "HolderRequest")] request: &JsValue,
    ) -> Outcome {
        let (mut leases, Question { now, client, lock }) = self.holder_question(request)?;
        let answer = leases.machine.renew(now, client, lock);
        reply(&leases, "renewed", answer)
    }

    /// Releases the lock before its lease expires. If the caller isn't the holder, nothing changes.
    /// A holder is known by its name alone, so give each run of a worker its own name.
    #[wasm_bindgen(unchecked_return_type = "Released")]
    pub fn release(
        &self,
        #[wasm_bindgen(unchecked_param_type = "HolderRequest")] request: &JsValue,
    ) -> Outcome {
        let (mut leases, Question { now, client, lock }) = self.holder_question(request)?;
        let answer = leases.machine.release(now, client, lock);
        reply(&leases, "released", answer)
    }

    /// Checks whether the client still holds the lock. The answer is true at that moment only.
    #[wasm_bindgen(unchecked_return_type = "Checked")]
    pub fn check(
        &self,
        #[wasm_bindgen(unchecked_param_type = "HolderRequest")] request: &JsValue,
    ) -> Outcome {
        let (leases, Question { now, client, lock }) = self.holder_question(request)?;
        let answer = leases.machine.check(now, client, lock);
        reply(&leases, "holds", answer)
    }

    /// The grant that is valid at that time. A lease of 10 000 ms granted at 0 is valid at 9 999
    /// and expired at 10 000.
    #[wasm_bindgen(unchecked_return_type = "Lease | undefined")]
    pub fn holder(
        &self,
        #[wasm_bindgen(unchecked_param_type = "LockRequest")] request: &JsValue,
    ) -> Outcome {
        let (leases, now, lock) = self.lock_question(request)?;
        let valid = leases.machine.holder(now, lock);
        plain(&valid.map(|grant| GrantReply::new(&leases, grant)))
    }

    /// Expires the lease if its time is up, and returns the grant that ended. Calling
    /// this is optional: an expired lease is never valid, and `acquire` expires it, too.
    #[wasm_bindgen(unchecked_return_type = "Lease | undefined")]
    pub fn expire(
        &self,
        #[wasm_bindgen(unchecked_param_type = "LockRequest")] request: &JsValue,
    ) -> Outcome {
        let (mut leases, now, lock) = self.lock_question(request)?;
        let ended = leases.machine.expire(now, lock);
        plain(&ended.map(|grant| GrantReply::new(&leases, grant)))
    }

    /// Copies the leases and counters of all locks.
    #[wasm_bindgen(unchecked_return_type = "LockBackup")]
    pub fn backup(&self) -> LeaseManager {
        Self(self.0.clone())
    }

    /// Goes back to a backup's leases and counters. Later leases are forgotten, and their tokens are
    /// handed out again unless you call `skipTokens`. A defined lock keeps its settings, and any other
    /// lock gets the backup's.
    pub fn restore(
        &self,
        #[wasm_bindgen(unchecked_param_type = "LockBackup")] backup: &LeaseManager,
    ) {
        self.0.borrow_mut().restore(&backup.0.borrow());
    }

    /// Moves a lock's counter forward by `count`. After a restore, do this for every lock before it's
    /// granted again, and skip every token that may have been handed out since the backup.
    #[wasm_bindgen(js_name = skipTokens)]
    pub fn skip_tokens(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] lock: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "bigint")] count: &JsValue,
    ) -> Outcome<()> {
        let name = argument::name(lock, "lock")?;
        let Token(count) = argument::token(count, "count")?;
        let mut leases = self.0.borrow_mut();
        let lock = defined_lock(&leases, &name, "lock")?;
        leases.machine.skip_tokens(lock, count);
        Ok(())
    }
}

/// Requests are read completely before the state is borrowed, because a getter may call back.
impl LeaseManager {
    fn question(
        &self,
        properties: &Properties<'_>,
    ) -> Outcome<(RefMut<'_, NamedLeases>, Question)> {
        let (lock, client) = (properties.name("lock")?, properties.name("client")?);
        let now = properties.time("now")?;
        let mut leases = self.0.borrow_mut();
        let lock = defined_lock(&leases, &lock, &properties.path("lock"))?;
        let client = leases.client(&client);
        Ok((leases, Question { now, client, lock }))
    }

    fn holder_question(&self, request: &JsValue) -> Outcome<(RefMut<'_, NamedLeases>, Question)> {
        self.question(&Properties::only(request, "request", &["lock", "client", "now"])?)
    }

    fn lock_question(&self, request: &JsValue) -> Outcome<(RefMut<'_, NamedLeases>, Ms, LockId)> {
        let properties = Properties::only(request, "request", &["lock", "now"])?;
        let (lock, now) = (properties.name("lock")?, properties.time("now")?);
        let leases = self.0.borrow_mut();
        let lock = defined_lock(&leases, &lock, &properties.path("lock"))?;
        Ok((leases, now, lock))
    }
}
