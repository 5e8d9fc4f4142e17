//! ZooKeeper as a lock service, and as a store that compares versions.

use crate::{
    ZOOKEEPER, conditions,
    model::{self, Tokens, check, compare_lock, step},
    table,
};
use fencelab_test_servers::{
    server::Server,
    system::{
        Store,
        zookeeper::{Client, SETUP, created_by},
    },
};
use proptest::collection::vec;
use std::{cell::RefCell, thread::sleep, time::Duration};

/// Its client answers slowly, so there are fewer of them than for Redis.
const CASES: u32 = 30;

/// A session that survives a pause of the test.
fn client() -> Client {
    Client::with_timeout(&ZOOKEEPER.port(), 60_000)
}

#[test]
fn the_lock_agrees_with_the_model() {
    let client = RefCell::new(client());
    check(CASES, &vec(step(), 1..10), |steps| {
        let client = &mut *client.borrow_mut();
        compare_lock(client, &steps, Tokens::Jumping, |_, _, _, _| Ok(()))
    });
}

#[test]
fn writes_after_a_read_agree_with_the_model() {
    conditions::agree_with_the_model(CASES, Box::new(client()));
}

/// The recipe is more than this: what `acquire` creates in vain takes numbers, too.
#[test]
fn its_zxids_grow_like_tokens_of_a_log() {
    let zookeeper = Server::start(&SETUP);
    let mut a = Client::connect(&zookeeper.port());
    let mut b = Client::with_timeout(&zookeeper.port(), 60_000);
    b.session.ask("create /report");
    let acquire = |client: &mut Client| {
        let answer = client.session.ask("create -e /report/lock");
        assert_eq!(answer, "Created /report/lock");
        created_by(&client.session.ask("stat /report/lock"))
    };
    let first = acquire(&mut a);
    sleep(Duration::from_secs(2));
    assert_eq!(b.session.ask("ls /report"), "[lock]", "the session is kept alive");
    drop(a);
    while b.session.ask("ls /report") != "[]" {}
    let second = acquire(&mut b);
    b.session.ask("delete /report/lock");
    model::agree_with_a_log([first, second, acquire(&mut b)]);
}

#[test]
fn its_answers_are_in_the_table() {
    let mut client = client();
    let outcomes = conditions::outcomes(&mut client, |client, row| {
        client.session.ask(&format!("delete /account/{}", row.0));
    });
    table::compare(&Store::version(&mut client), outcomes);
}
