//! `LeaseManager` for JavaScript: which client holds which lock, and until when.

use super::{
    reply, tokens,
    unreleased::{Caller, Unreleased},
};
use crate::{
    error::{Outcome, bad_argument},
    plain::plain,
};
use fencelab::{
    ids::LockId,
    lease::{AcquireRequest, Denied, Grant, LockSettings},
    named::{GrantIdentity, NamedLeases},
    say,
    time::Ms,
    token::Token,
};
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// A lock that a client holds for a limited time. Pass it to `renew`, `release` and `check`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Lease<'a> {
    /// The name of the lock.
    lock: &'a str,
    /// The client that got the lock.
    holder: &'a str,
    /// The fencing token, which the client sends with every write. Renewals keep it.
    token: Token,
    /// The position of this grant among all grants of all locks, from 1.
    number: u32,
    /// When the lock was granted.
    granted_at: Ms,
    /// The first moment at which the lease is no longer valid.
    expires_at: Ms,
}

/// Why `acquire` was denied.
#[derive(Serialize)]
#[serde(tag = "reason", rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum LockRefusal<'a> {
    Held {
        /// The holder, which may be the client that asks.
        by: &'a str,
    },
    LockDelay {
        /// When the delay after an expired lease ends.
        until: Ms,
    },
    NoTokenLeft,
}

/// A lock as it is now.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LockState<'a> {
    name: &'a str,
    /// The length of a lease, in milliseconds.
    lease: Ms,
    /// The client whose lease is valid.
    holder: Option<&'a str>,
    /// The token of the valid lease.
    token: Option<Token>,
    /// When the valid lease expires.
    expires_at: Option<Ms>,
    /// The token of the next grant, if the lock has a counter that hasn't run out.
    next_token: Option<Token>,
}

/// The state of a `LeaseManager`. A clone serves as a backup.
#[cfg_attr(feature = "package", wasm_bindgen(skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen)]
#[derive(Clone, Default)]
pub struct RawLeaseManager {
    leases: NamedLeases,
    unreleased: Unreleased,
    /// The latest time that any call has named.
    now: Ms,
}

#[wasm_bindgen]
impl RawLeaseManager {
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Without a `kind` of token source, a defined lock keeps its source.
    #[expect(clippy::too_many_arguments, reason = "the class passes each setting by itself")]
    pub fn define(
        &mut self,
        lock: &str,
        lease: u32,
        lock_delay: u32,
        kind: Option<String>,
        first: Option<u64>,
        ahead: Option<u32>,
        bits: Option<u32>,
        at_end: Option<String>,
    ) {
        let before = self.leases.lock(lock).and_then(|lock| self.leases.machine.settings(lock));
        let source = match kind {
            Some(kind) => tokens::source(&kind, first, ahead),
            None => before.map(|settings| settings.tokens).unwrap_or_default(),
        };
        let settings = LockSettings {
            lock_delay: Ms(lock_delay),
            width: bits.zip(at_end).map(|(bits, at_end)| tokens::width(bits, &at_end)),
            ..LockSettings::new(Ms(lease), source)
        };
        self.leases.define(lock, settings);
    }

    pub fn now(&self) -> u32 {
        self.now.0
    }

    pub fn advance(&mut self, ms: u32) -> Outcome<()> {
        let left = Ms::MAX.minus(self.now).0;
        if ms > left {
            return Err(bad_argument("ms", &|lang| {
                say!(lang,
                    zh: "虚拟时间最长一天：ms最多是{left}，不能是{ms}",
                    en: "virtual time ends after one day: ms must be at most {left}, not {ms}")
            }));
        }
        self.now = self.now.plus(Ms(ms));
        Ok(())
    }

    /// This call and the next three return their errors, because wasm-bindgen's way of throwing slows every call down.
    #[wasm_bindgen(unchecked_return_type = "GrantParts | LockRefusal | Error")]
    pub fn acquire(
        &mut self,
        lock: String,
        client: String,
        now: Option<u32>,
        client_clock: Option<u32>,
    ) -> JsValue {
        self.try_acquire(Caller { lock, client }, now, client_clock).unwrap_or_else(JsValue::from)
    }

    /// In this call and the next two, `token` and `number` are those of the caller's lease, if it has passed one.
    #[wasm_bindgen(unchecked_return_type = "GrantParts | undefined | Error")]
    pub fn renew(
        &mut self,
        lock: String,
        client: String,
        now: Option<u32>,
        token: Option<u64>,
        number: Option<u32>,
    ) -> JsValue {
        let held = self.held(&Caller { lock, client }, now, token.zip(number));
        answer(held, |lock, grant| self.leases.machine.renew(self.now, grant.holder, lock))
    }

    #[wasm_bindgen(unchecked_return_type = "GrantParts | undefined | Error")]
    pub fn release(
        &mut self,
        lock: String,
        client: String,
        now: Option<u32>,
        token: Option<u64>,
        number: Option<u32>,
    ) -> JsValue {
        let caller = Caller { lock, client };
        let held = self.held(&caller, now, token.zip(number));
        if held.is_ok() {
            self.unreleased.remove(&caller, number);
        }
        answer(held, |lock, grant| self.leases.machine.release(self.now, grant.holder, lock))
    }

    #[wasm_bindgen(unchecked_return_type = "GrantParts | undefined | Error")]
    pub fn check(
        &mut self,
        lock: String,
        client: String,
        now: Option<u32>,
        token: Option<u64>,
        number: Option<u32>,
    ) -> JsValue {
        let held = self.held(&Caller { lock, client }, now, token.zip(number));
        answer(held, |_, grant| Ok(grant))
    }

    #[wasm_bindgen(unchecked_return_type = "Lease | undefined")]
    pub fn holder(&mut self, lock: &str, now: Option<u32>) -> Outcome {
        let lock_id = self.defined(lock, "request.lock")?;
        self.now = self.time_of(now)?;
        let valid = self.leases.machine.holder(self.now, lock_id);
        plain(&valid.map(|grant| self.lease(lock, grant)))
    }

    #[wasm_bindgen(unchecked_return_type = "Lease | undefined")]
    pub fn expire(&mut self, lock: &str, now: Option<u32>) -> Outcome {
        let lock_id = self.defined(lock, "request.lock")?;
        self.now = self.time_of(now)?;
        let ended = self.leases.machine.expire(self.now, lock_id);
        plain(&ended.map(|grant| self.lease(lock, grant)))
    }

    #[wasm_bindgen(js_name = nextToken)]
    pub fn next_token(&self, lock: &str) -> Outcome<Option<u64>> {
        let lock = self.defined(lock, "lock")?;
        Ok(self.leases.machine.next_token(lock).map(|token| token.0))
    }

    #[wasm_bindgen(unchecked_return_type = "LockState[]")]
    pub fn locks(&self) -> Outcome {
        let mut locks = Vec::new();
        for (name, lock, settings) in self.leases.locks() {
            let valid = self.leases.machine.holder(self.now, lock);
            locks.push(LockState {
                name,
                lease: settings.lease,
                holder: valid.map(|grant| self.leases.client_name(grant.holder)),
                token: valid.and_then(|grant| grant.token),
                expires_at: valid.map(|grant| grant.expires_at),
                next_token: self.leases.machine.next_token(lock),
            });
        }
        plain(&locks)
    }

    pub fn backup(&self) -> Self {
        self.clone()
    }

    pub fn restore(&mut self, backup: &RawLeaseManager) {
        self.leases.restore(&backup.leases);
        self.unreleased.add_from(&backup.unreleased);
        self.now = self.now.max(backup.now);
    }

    #[wasm_bindgen(js_name = skipTokens)]
    pub fn skip_tokens(&mut self, lock: &str, count: u64) -> Outcome<()> {
        let lock = self.defined(lock, "lock")?;
        self.leases.machine.skip_tokens(lock, count);
        Ok(())
    }
}

/// Acts on the grant that the caller holds, if it holds one, and returns the result for JavaScript.
fn answer(
    held: Outcome<Option<(LockId, Grant)>>,
    act: impl FnOnce(LockId, Grant) -> Result<Grant, Denied>,
) -> JsValue {
    match held {
        Ok(Some((lock, grant))) => act(lock, grant).map(reply::grant).unwrap_or_default(),
        Ok(None) => JsValue::UNDEFINED,
        Err(error) => error.into(),
    }
}

impl RawLeaseManager {
    fn try_acquire(
        &mut self,
        caller: Caller,
        now: Option<u32>,
        client_clock: Option<u32>,
    ) -> Outcome {
        let lock = self.defined(&caller.lock, "request.lock")?;
        self.now = self.time_of(now)?;
        let request = AcquireRequest {
            now: self.now,
            client: self.leases.client(&caller.client),
            lock,
            client_clock: client_clock.map_or(self.now, Ms),
        };
        match self.leases.machine.acquire(request) {
            Ok(grant) => {
                self.unreleased.add(caller, grant.number);
                Ok(reply::grant(grant))
            }
            Err(denied) => plain(&self.refusal(denied)),
        }
    }

    fn defined(&self, lock: &str, argument: &str) -> Outcome<LockId> {
        self.leases.lock(lock).ok_or_else(|| {
            bad_argument(argument, &|lang| {
                say!(lang,
                    zh: "没有叫“{lock}”的锁：请先用define定义",
                    en: "there is no lock \"{lock}\": define it first")
            })
        })
    }

    /// The time of a request. An earlier time than the last one would revive an expired lease.
    fn time_of(&self, requested: Option<u32>) -> Outcome<Ms> {
        let latest = self.now.0;
        let now = requested.unwrap_or(latest);
        if now < latest {
            return Err(bad_argument("request.now", &|lang| {
                say!(lang,
                    zh: "时间不能倒流：request.now是{now}，而锁服务的时间已经是{latest}。可以省略now，改用advance(ms)",
                    en: "time can't go backward: request.now is {now}, but the time is already {latest}. You can leave now out, and call advance(ms)")
            }));
        }
        Ok(Ms(now))
    }

    /// Moves the time on, and finds the valid grant that the caller means. `lease` is a token and a grant's number.
    fn held(
        &mut self,
        caller: &Caller,
        now: Option<u32>,
        lease: Option<(u64, u32)>,
    ) -> Outcome<Option<(LockId, Grant)>> {
        let lock = self.defined(&caller.lock, "request.lock")?;
        let now = self.time_of(now)?;
        let grant = match lease {
            Some((token, number)) => {
                let identity =
                    GrantIdentity { holder: &caller.client, token: Token(token), number };
                self.leases.valid_grant(now, lock, identity)
            }
            None => self.held_by_name(caller, now, lock)?,
        };
        self.now = now;
        Ok(grant.map(|grant| (lock, grant)))
    }

    fn held_by_name(&mut self, caller: &Caller, now: Ms, lock: LockId) -> Outcome<Option<Grant>> {
        let client = self.leases.client(&caller.client);
        let Ok(grant) = self.leases.machine.check(now, client, lock) else { return Ok(None) };
        if self.unreleased.is_ambiguous(caller, grant.number) {
            let Caller { lock, client } = caller;
            return Err(bad_argument("request.client", &|lang| {
                say!(lang,
                    zh: "“{client}”在“{lock}”上还有一个没释放的旧租约，只凭名字分不清指的是哪一个：请传入acquire返回的租约",
                    en: "\"{client}\" has an earlier lease on \"{lock}\" that it never released, so its name could mean either: pass the lease that acquire returned")
            }));
        }
        Ok(Some(grant))
    }

    fn lease<'a>(&'a self, lock: &'a str, grant: Grant) -> Lease<'a> {
        let Grant { holder, token, number, granted_at, expires_at } = grant;
        let holder = self.leases.client_name(holder);
        let token = token.expect("this service mints each token with its grant");
        Lease { lock, holder, token, number, granted_at, expires_at }
    }

    fn refusal(&self, denied: Denied) -> LockRefusal<'_> {
        match denied {
            Denied::Held { by } => LockRefusal::Held { by: self.leases.client_name(by) },
            Denied::LockDelay { until } => LockRefusal::LockDelay { until },
            Denied::NoTokenLeft => LockRefusal::NoTokenLeft,
            Denied::NotHolder
            | Denied::Queued { .. }
            | Denied::NoMajority
            | Denied::Unreachable => {
                unreachable!("this service has no reentry, queue, nodes or network")
            }
        }
    }
}
