//! `LeaseManager` for JavaScript: wraps a `LockService`.

use super::{
    convert::{self, duration, ms, wrong, wrong_in},
    tokens,
};
use crate::{error::Outcome, plain::plain};
use core::time::Duration;
use fencelab::{Lease, LockBackup, LockError, LockOptions, LockRequest, LockService, Token};
use serde::Serialize;
use std::sync::{Arc, Mutex};
use wasm_bindgen::prelude::*;

/// Why `acquire` was denied.
#[derive(Serialize)]
#[serde(tag = "reason", rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum LockRefusal {
    Held {
        /// The holder, which may be the client that asks.
        by: String,
    },
    LockDelay {
        /// When the delay after an expired lease ends.
        until: f64,
    },
    NoTokenLeft,
}

/// A lock as it is now.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LockState {
    name: String,
    /// How long a lease lasts unless its request names a length, in milliseconds.
    lease: Option<f64>,
    /// The client whose lease is valid.
    holder: Option<String>,
    /// The token of the valid lease.
    token: Option<Token>,
    /// When the valid lease expires.
    expires_at: Option<f64>,
    /// Only during a lock delay: when it ends.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    delayed_until: Option<f64>,
    /// The token of the next grant, if the lock has a counter that hasn't run out.
    next_token: Option<Token>,
}

#[cfg_attr(feature = "package", wasm_bindgen(skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen)]
pub struct RawLockBackup(LockBackup);

#[cfg_attr(feature = "package", wasm_bindgen(skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen)]
pub struct RawLeaseManager {
    service: LockService,
    /// What the caller's clock showed last. The class reads that clock, so that its code never runs inside a call.
    reading: Arc<Mutex<Duration>>,
}

#[wasm_bindgen]
impl RawLeaseManager {
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        let reading = Arc::new(Mutex::new(Duration::ZERO));
        let shown = Arc::clone(&reading);
        let service = LockService::default().with_clock(move || *shown.lock().unwrap_throw());
        Self { service, reading }
    }

    #[wasm_bindgen(js_name = setClock)]
    pub fn set_clock(&self, ms: f64) {
        *self.reading.lock().unwrap_throw() = duration(ms);
    }

    /// Without a `lock`, these are the options of all locks.
    #[expect(clippy::too_many_arguments, reason = "the class passes each setting by itself")]
    pub fn define(
        &self,
        lock: Option<String>,
        lease: Option<f64>,
        lock_delay: Option<f64>,
        kind: Option<String>,
        first: Option<u64>,
        ahead: Option<u32>,
        bits: Option<u32>,
        at_end: Option<String>,
    ) -> Outcome<()> {
        let options = LockOptions {
            lease: lease.map(duration),
            lock_delay: lock_delay.map(duration),
            tokens: kind.map(|kind| tokens::source(&kind, first, ahead)),
            width: bits.zip(at_end).map(|(bits, at_end)| tokens::width(bits, &at_end)),
        };
        let Some(lock) = lock else {
            let service = self.service.clone().with_options(options);
            return service.map(drop).map_err(|error| wrong_in("options", &error));
        };
        self.service.define(&lock, options).map_err(|error| wrong_in("settings", &error))
    }

    pub fn now(&self) -> f64 {
        ms(self.service.now())
    }

    pub fn advance(&self, ms: f64) -> Outcome<()> {
        self.service.advance(duration(ms)).map_err(|error| match error {
            LockError::TimeLimit => wrong("ms", &error),
            _ => wrong("options.clock", &error),
        })
    }

    /// This call and the next return their errors, because wasm-bindgen's way of throwing slows every call down.
    #[wasm_bindgen(unchecked_return_type = "LeaseParts | LockRefusal | Error")]
    pub fn acquire(
        &self,
        lock: &str,
        client: &str,
        now: Option<f64>,
        lease: Option<f64>,
        client_clock: Option<f64>,
    ) -> JsValue {
        let lease = lease.map(duration);
        let request = LockRequest { lock, client, lease, client_clock: client_clock.map(duration) };
        let answer = self.at(now).and_then(|service| match service.request(request) {
            Ok(lease) => Ok(convert::lease(&lease)),
            Err(LockError::Held { by }) => plain(&LockRefusal::Held { by }),
            Err(LockError::LockDelay { until }) => {
                plain(&LockRefusal::LockDelay { until: ms(until) })
            }
            Err(LockError::NoTokenLeft) => plain(&LockRefusal::NoTokenLeft),
            Err(error) => Err(wrong_in("request", &error)),
        });
        answer.unwrap_or_else(JsValue::from)
    }

    /// Renews, releases or checks. Without a `token`, the caller has passed only its name.
    #[expect(clippy::too_many_arguments, reason = "the class passes each property by itself")]
    #[wasm_bindgen(js_name = useLease, unchecked_return_type = "LeaseParts | undefined | Error")]
    pub fn use_lease(
        &self,
        #[wasm_bindgen(unchecked_param_type = r#""renew" | "release" | "check""#)] method: &str,
        lock: String,
        holder: String,
        now: Option<f64>,
        length: Option<f64>,
        token: Option<u64>,
        number: u32,
        manager: u32,
    ) -> JsValue {
        let service = match self.at(now) {
            Ok(service) => service,
            Err(error) => return error.into(),
        };
        let lease = match token {
            // The service knows a lease's times itself.
            Some(token) => Ok(Lease {
                lock,
                holder,
                token: Token(token),
                granted_at: Duration::ZERO,
                expires_at: Duration::ZERO,
                number,
                service: manager,
            }),
            None => service.lease_of(&lock, &holder),
        };
        // A renewal or a release moves the time to its `now`, even if its client has no lease.
        if lease == Err(LockError::NotHolder)
            && method != "check"
            && let Err(error) = service.advance(Duration::ZERO)
        {
            return wrong_in("request", &error).into();
        }
        match lease.and_then(|lease| call(&service, method, &lease, length.map(duration))) {
            Ok(lease) => convert::lease(&lease),
            Err(LockError::NotHolder) => JsValue::UNDEFINED,
            Err(error) => wrong_in("request", &error).into(),
        }
    }

    #[wasm_bindgen(unchecked_return_type = "[holder: string, LeaseParts] | undefined")]
    pub fn holder(&self, lock: &str, now: Option<f64>) -> Outcome {
        let Some(lease) = self.at(now)?.holder(lock) else { return Ok(JsValue::UNDEFINED) };
        Ok(js_sys::Array::of2(&lease.holder.as_str().into(), &convert::lease(&lease)).into())
    }

    #[wasm_bindgen(js_name = nextToken)]
    pub fn next_token(&self, lock: &str) -> Option<u64> {
        self.service.next_token(lock).map(|token| token.0)
    }

    #[wasm_bindgen(unchecked_return_type = "LockState[]")]
    pub fn locks(&self) -> Outcome {
        let in_ms = |lock: fencelab::LockState| LockState {
            name: lock.name,
            lease: lock.lease.map(ms),
            holder: lock.holder,
            token: lock.token,
            expires_at: lock.expires_at.map(ms),
            delayed_until: lock.delayed_until.map(ms),
            next_token: lock.next_token,
        };
        plain(&self.service.state().into_iter().map(in_ms).collect::<Vec<_>>())
    }

    pub fn backup(&self) -> RawLockBackup {
        RawLockBackup(self.service.backup())
    }

    pub fn restore(&self, backup: &RawLockBackup) {
        self.service.restore(&backup.0);
    }

    #[wasm_bindgen(js_name = skipTokens)]
    pub fn skip_tokens(&self, lock: &str, count: u64) -> Outcome<()> {
        self.service.skip_tokens(lock, count).map_err(|error| wrong("lock", &error))
    }
}

impl RawLeaseManager {
    /// The service, at the time that a request has named.
    fn at(&self, now: Option<f64>) -> Outcome<LockService> {
        let Some(now) = now else { return Ok(self.service.clone()) };
        self.service.at(duration(now)).map_err(|error| wrong("request.now", &error))
    }
}

/// Returns the lease as it is after a renewal, or as it was before a release.
fn call(
    service: &LockService,
    method: &str,
    lease: &Lease,
    length: Option<Duration>,
) -> Result<Lease, LockError> {
    match (method, length) {
        ("renew", Some(length)) => service.renew_for(lease, length),
        ("renew", None) => service.renew(lease),
        ("release", _) => {
            let valid = service.check(lease);
            service.release(lease)?;
            valid
        }
        _ => service.check(lease),
    }
}
