//! Sends the same requests to a server and to the model, which must give the same answers.

use crate::fresh_row;
use fencelab::{
    ids::{ClientId, KeyId, LockId, RowId, Value},
    lease::{AcquireRequest, LeaseManager, LockSettings},
    store::{Accepted, FencedStore, Policy, Start, StoreSettings, WriteRequest},
    time::Ms,
    token::{Token, TokenSource},
};
use fencelab_test_servers::{
    answer::of_the_model,
    recording::server_clock,
    system::{Lock, Store, lock},
};
use proptest::{
    option::weighted,
    prelude::*,
    sample::select,
    test_runner::{Config, TestRng, TestRunner},
};
use std::{
    cell::RefCell,
    sync::Barrier,
    thread::{self, sleep},
    time::Duration,
};

/// The policies that every store has a recipe for.
const RECIPES: [Policy; 3] = [Policy::Greater, Policy::Operation, Policy::Keyed];

/// A request to a store.
#[derive(Clone, Copy, Debug)]
enum Request {
    Raise(Token),
    Write { token: Option<Token>, operation: Option<u32>, key: u32, balance: i32 },
}

/// Few tokens, so that equal ones are common. The high ones differ only as 64-bit integers.
fn token() -> impl Strategy<Value = Token> {
    const HIGH: u64 = i64::MAX as u64;
    select(&[9, 41, 42, 43, 100, HIGH - 1, HIGH]).prop_map(Token)
}

fn request() -> impl Strategy<Value = Request> {
    let operation = weighted(0.8, 1..4u32);
    let write = (weighted(0.9, token()), operation, 0..4u32, 1..1_000i32);
    prop_oneof![
        1 => token().prop_map(Request::Raise),
        4 => write.prop_map(|(token, operation, key, balance)| {
            Request::Write { token, operation, key, balance }
        }),
    ]
}

/// The same sequences each time.
pub fn check<S: Strategy>(
    cases: u32,
    strategy: &S,
    test: impl Fn(S::Value) -> Result<(), TestCaseError>,
) {
    let config = Config { cases, failure_persistence: None, ..Config::default() };
    let rng = TestRng::deterministic_rng(config.rng_algorithm);
    let difference = TestRunner::new_with_rng(config, rng).run(strategy, test).err();
    let difference = difference.map(|it| it.to_string()).unwrap_or_default();
    assert!(difference.is_empty(), "{difference}");
}

/// Sends requests to a new row of the server and of the model.
fn compare(
    server: &mut dyn Store,
    policy: Policy,
    requests: &[Request],
) -> Result<(), TestCaseError> {
    let mut model = FencedStore::new(StoreSettings::new(policy));
    let row = fresh_row();
    server.create(row);
    for request in requests {
        let (real, modelled) = match *request {
            Request::Raise(token) => {
                let modelled =
                    model.raise(LockId(0), row, token).map(|row| Accepted { row, replayed: false });
                (server.raise(row, token), of_the_model(modelled))
            }
            Request::Write { token, operation, key, balance } => {
                let offer = WriteRequest {
                    row,
                    value: Value::Number(balance.into()),
                    token,
                    operation,
                    // Keys are recorded for the whole store.
                    key: Some(KeyId(row.0 * 10 + key)),
                    ..WriteRequest::default()
                };
                (server.write(policy, &offer), of_the_model(model.write(&offer)))
            }
        };
        prop_assert_eq!(real, modelled, "server and model on {:?}", request);
        let modelled = model.row(row);
        let value = modelled.value.map_or(0, Value::number);
        let seen = modelled.watermark.unwrap_or(Token(0));
        prop_assert_eq!(server.read(row), (value, seen), "after {:?}", request);
    }
    Ok(())
}

/// Every recipe of a store gives the model's answers.
pub fn agrees_with_the_model_store(mut server: Box<dyn Store>) {
    agrees_on_what_is_left(&mut *server);
    let server = RefCell::new(server);
    for policy in RECIPES {
        check(200, &proptest::collection::vec(request(), 1..10), |requests| {
            compare(&mut **server.borrow_mut(), policy, &requests)
        });
    }
}

fn taking(row: RowId) -> WriteRequest {
    let value = Value::Number(-1);
    WriteRequest { row, value, adds: true, min: Some(0), ..WriteRequest::default() }
}

/// Runs `decrement`.
pub fn take_one(server: &mut dyn Store, row: RowId) -> String {
    server.write(Policy::Any, &taking(row))
}

/// `decrement` gives the model's answers, with some numbers in stock.
pub fn agrees_on_what_is_left(server: &mut dyn Store) {
    for stock in 0..3 {
        let row = fresh_row();
        let data = vec![(row, Value::Number(stock))];
        let mut model = FencedStore::new(StoreSettings { data, ..StoreSettings::new(Policy::Any) });
        server.create(row);
        let value = Value::Number(stock);
        server.write(Policy::Any, &WriteRequest { row, value, ..WriteRequest::default() });
        for _ in 0..4 {
            let modelled = of_the_model(model.write(&taking(row)));
            assert_eq!(take_one(server, row), modelled, "{stock} in stock");
        }
        assert_eq!(server.read(row).0, 0);
    }
}

/// What two clients do with a lock.
#[derive(Clone, Copy, Debug)]
pub enum Step {
    /// A client asks for the lock. If it gets it, its lease expires before the next step, or not.
    Acquire { client: ClientId, expires: bool },
    /// A client gives the lock back, with the token that it last got.
    Release(ClientId),
}

pub fn step() -> impl Strategy<Value = Step> {
    let client = || (0..2u32).prop_map(ClientId);
    prop_oneof![
        3 => (client(), any::<bool>()).prop_map(|(client, expires)| Step::Acquire { client, expires }),
        2 => client().prop_map(Step::Release),
    ]
}

/// `acquire` and `release` of a lock service give the model's answers.
pub fn agrees_with_the_model_lock(mut server: Box<dyn Lock>) {
    while !is_held_until_its_lease_ends(&mut *server) {}
    let server = RefCell::new(server);
    check(200, &proptest::collection::vec(step(), 1..10), |steps| {
        compare_lock(&mut **server.borrow_mut(), &steps, Tokens::InARow, |_, _, _, _| Ok(()))
    });
}

/// Fails if a lease ends early. Returns whether there was time to look.
fn is_held_until_its_lease_ends(server: &mut dyn Lock) -> bool {
    let name = format!("lasts-{}", fresh_row().0);
    let start = server_clock();
    server.acquire(&name, 400).expect("it's free");
    sleep(Duration::from_millis(300));
    let next = server.acquire(&name, 400);
    let is_in_time = server_clock() < start + Duration::from_millis(400);
    assert!(next.is_none() || !is_in_time, "the lease ended early");
    is_in_time
}

/// Whether a lock has a counter of its own, or other writes take numbers, too.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tokens {
    InARow,
    Jumping,
}

/// Lets two clients use a lock of the server and of the model. After each step, `then` gets the name
/// of the lock, the latest token of the client, and the token of the holder.
pub fn compare_lock<L: Lock + ?Sized>(
    server: &mut L,
    steps: &[Step],
    tokens_are: Tokens,
    mut then: impl FnMut(&mut L, RowId, Token, Option<Token>) -> Result<(), TestCaseError>,
) -> Result<(), TestCaseError> {
    let (lock, lease, row) = (LockId(0), Ms(60_000), fresh_row());
    let name = format!("account-{}", row.0);
    let mut model = LeaseManager::default();
    model.define(lock, LockSettings::new(lease, TokenSource::PerKey(Token(1))));
    let (mut now, mut tokens, mut next) = (Ms(0), [Token(0); 2], 1);
    for step in steps {
        let client = match *step {
            Step::Acquire { client, expires } => {
                let real = match expires {
                    true => server.acquire_briefly(&name),
                    false => server.acquire(&name, lease.0),
                };
                if let Some(Token(token)) = real {
                    if tokens_are == Tokens::Jumping {
                        prop_assert!(token >= next, "{} after {}", token, next);
                        model.skip_tokens(lock, token - next);
                    }
                    next = token + 1;
                }
                let modelled = model.acquire(AcquireRequest::new(now, client, lock));
                let modelled = modelled.ok().and_then(|grant| grant.token);
                prop_assert_eq!(real, modelled, "server and model on {:?}", step);
                if let Some(token) = real {
                    tokens[client.index()] = token;
                    if expires {
                        now = now.plus(lease);
                    }
                }
                client
            }
            Step::Release(client) => {
                let real = server.release(&name, tokens[client.index()]);
                let modelled = model.release(now, client, lock).is_ok();
                prop_assert_eq!(real, modelled, "server and model on {:?}", step);
                client
            }
        };
        let holder = model.holder(now, lock).and_then(|grant| grant.token);
        then(server, row, tokens[client.index()], holder)?;
    }
    Ok(())
}

/// The tokens of a new lock that was kept alive until its lease ended, then released, are those that
/// the model takes from a log.
pub fn agree_with_a_log(real: [Token; 3]) {
    let (client, lock, lease) = (ClientId(0), LockId(0), Ms(1_000));
    let mut model = LeaseManager::default();
    model.define(lock, LockSettings::new(lease, TokenSource::Log(real[0])));
    let acquire = |model: &mut LeaseManager, now| {
        let grant = model.acquire(AcquireRequest::new(now, client, lock)).expect("it's free");
        grant.token.expect("it comes with the grant")
    };
    let first = acquire(&mut model, Ms(0));
    model.renew(Ms(500), client, lock).expect("it's held");
    let second = acquire(&mut model, Ms(1_500));
    model.release(Ms(1_500), client, lock).expect("it's held");
    assert_eq!(real, [first, second, acquire(&mut model, Ms(1_500))]);
}

/// A row whose fence is NULL.
pub fn null_is_rejected(server: &mut dyn Store, row: RowId) {
    for policy in RECIPES {
        let settings = StoreSettings { start: Start::Null, ..StoreSettings::new(policy) };
        let mut model = FencedStore::new(settings);
        let (token, key) = (Some(Token(42)), Some(KeyId(0)));
        let offer = WriteRequest { row, token, key, ..WriteRequest::default() };
        assert_eq!(server.write(policy, &offer), of_the_model(model.write(&offer)), "{policy}");
        let raised = model.raise(LockId(0), row, Token(42));
        let raised = raised.map(|row| Accepted { row, replayed: false });
        assert_eq!(server.raise(row, Token(42)), of_the_model(raised), "{policy}");
    }
}

/// Of many clients that ask at once, one gets the lock: a new one, and one whose lease has expired.
pub fn one_of_many_gets_the_lock(address: &str) {
    race(address, &format!("new-{}", fresh_row().0));
    let expired = format!("expired-{}", fresh_row().0);
    lock(address).acquire_briefly(&expired).expect("it's free");
    race(address, &expired);
}

fn race(address: &str, name: &str) {
    let start = Barrier::new(8);
    let ask = || {
        let mut client = lock(address);
        start.wait();
        client.acquire(name, 60_000)
    };
    let answers: Vec<_> = thread::scope(|scope| {
        let clients: Vec<_> = (0..8).map(|_| scope.spawn(ask)).collect();
        clients.into_iter().map(|client| client.join().expect("it got an answer")).collect()
    });
    assert_eq!(answers.into_iter().flatten().count(), 1);
}
