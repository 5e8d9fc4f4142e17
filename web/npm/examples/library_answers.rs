//! Makes the calls that it reads as JSON on a `LockService` and a `Store`, and prints each answer with the state after it.
//! `web/npm/tests/differential.test.mjs` makes the same calls on the JavaScript classes, and has to get the same.

use fencelab::{
    Lease, LockBackup, LockError, LockOptions, LockRequest, LockService, Policy, Reason, Store,
    StoreBackup, StoreRequest, Token, TokenSource, Versioned, Width, Written,
};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::{
    error::Error,
    io,
    sync::{Arc, Mutex},
    time::Duration,
};

#[derive(Deserialize)]
struct Story {
    policy: Policy,
    calls: Vec<Call>,
}

/// A call has only the fields that it needs.
#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
struct Call {
    method: String,
    /// Which of the two services gets the call.
    service: usize,
    /// A lock or a row.
    name: String,
    client: String,
    /// Which of the leases so far is passed. Without one, the call goes by the client's name.
    passes: Option<usize>,
    now: Option<Duration>,
    time: Duration,
    lease: Option<Duration>,
    lock_delay: Option<Duration>,
    client_clock: Option<Duration>,
    tokens: Option<TokenSource>,
    width: Option<Width>,
    token: Option<Token>,
    operation: Option<u32>,
    key: Option<String>,
    value: Value,
    read: Option<Versioned<Value>>,
}

struct World {
    clock: Arc<Mutex<Duration>>,
    /// The first follows the clock.
    services: [LockService; 2],
    leases: Vec<Lease>,
    lock_backup: LockBackup,
    store: Store<Value>,
    store_backup: StoreBackup<Value>,
}

impl World {
    fn new(policy: Policy) -> Result<Self, LockError> {
        let clock = Arc::new(Mutex::new(Duration::ZERO));
        let shown = Arc::clone(&clock);
        let following = LockService::default().with_clock(move || *shown.lock().expect("no panic"));
        let services = [following, LockService::new(Duration::from_secs(10))?];
        let lock_backup = services[1].backup();
        let store = Store::new(policy);
        let store_backup = store.backup();
        Ok(Self { clock, services, leases: Vec::new(), lock_backup, store, store_backup })
    }

    fn call_service(&mut self, call: &Call) -> Result<Value, LockError> {
        let mut locks = self.services[call.service].clone();
        if let Some(now) = call.now {
            locks = locks.at(now)?;
        }
        let Call { lease, lock_delay, client_clock, tokens, width, .. } = *call;
        let lock = &call.name;

        match call.method.as_str() {
            "setClock" => *self.clock.lock().expect("no panic") = call.time,
            "advance" => locks.advance(call.time)?,
            "define" => locks.define(lock, LockOptions { lease, lock_delay, tokens, width })?,
            "skipTokens" => locks.skip_tokens(lock, call.token.map_or(0, |count| count.0))?,
            "backup" => self.lock_backup = through_json(&locks.backup()),
            "restore" => locks.restore(&self.lock_backup),
            "holder" => return Ok(json!(locks.holder(lock))),
            "nextToken" => return Ok(json!(locks.next_token(lock))),
            "acquire" => {
                let lease = locks.request(LockRequest {
                    lock,
                    client: &call.client,
                    lease,
                    client_clock,
                })?;
                self.leases.push(through_json(&lease));
                return Ok(json!(lease));
            }
            _ => return self.use_lease(&locks, call),
        }
        Ok(Value::Null)
    }

    fn use_lease(&self, locks: &LockService, call: &Call) -> Result<Value, LockError> {
        let passed = call.passes.and_then(|back| self.leases.iter().rev().nth(back));
        let lease = match passed {
            Some(lease) => lease.clone(),
            None => match locks.lease_of(&call.name, &call.client) {
                Err(LockError::NotHolder) if call.method != "check" => {
                    locks.advance(Duration::ZERO)?;
                    return Err(LockError::NotHolder);
                }
                by_name => by_name?,
            },
        };
        match (call.method.as_str(), call.lease) {
            ("renew", Some(length)) => Ok(json!(locks.renew_for(&lease, length)?)),
            ("renew", None) => Ok(json!(locks.renew(&lease)?)),
            ("check", _) => Ok(json!(locks.check(&lease)?)),
            _ => Ok(json!(locks.release(&lease)?)),
        }
    }

    fn call_store(&mut self, call: &Call) -> Result<Value, Reason> {
        let request = StoreRequest {
            operation: call.operation,
            key: call.key.as_deref(),
            read: call.read.as_ref(),
            ..StoreRequest::new(&call.name, call.token)
        };
        match call.method.as_str() {
            "store.write" => {
                if let Written::Replayed(value) = self.store.submit(&request, call.value.clone())? {
                    return Ok(json!({ "recorded": value }));
                }
            }
            "store.check" => self.store.check(&request)?,
            "store.raise" => self.store.raise(&call.name, call.token.unwrap_or(Token(0)))?,
            "store.backup" => self.store_backup = through_json(&self.store.backup()),
            "store.restore" => self.store.restore(&self.store_backup),
            _ => self.store.restore_keeping_watermarks(&self.store_backup),
        }
        Ok(Value::Null)
    }

    fn answer(&mut self, call: &Call) -> Value {
        if call.method.starts_with("store.") {
            let answer = self.call_store(call);
            return json!({ "answer": answer, "state": self.store.backup() });
        }
        let answer = self.call_service(call).map_err(|error| json!([error, error.to_string()]));
        let locks = &self.services[call.service];
        json!({ "answer": answer, "state": { "now": locks.now(), "locks": locks.state() } })
    }
}

/// What has been saved as JSON and read again has to work as before.
fn through_json<T: Serialize + for<'de> Deserialize<'de>>(data: &T) -> T {
    serde_json::from_value(json!(data)).expect("it was written by serde")
}

fn main() -> Result<(), Box<dyn Error>> {
    let stories: Vec<Story> = serde_json::from_str(&io::read_to_string(io::stdin())?)?;
    for story in stories {
        let mut world = World::new(story.policy)?;
        for call in &story.calls {
            println!("{}", world.answer(call));
        }
    }
    Ok(())
}
