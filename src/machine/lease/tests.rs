//! Tests the three requests, one rule at a time.

use super::*;
use crate::{clock::Clock, token::TokenSource};

const A: ClientId = ClientId(0);
const B: ClientId = ClientId(1);
const L: LockId = LockId(0);
const M: LockId = LockId(1);

fn manager() -> LeaseManager {
    let mut manager = LeaseManager::default();
    manager.define(L, LockSettings::new(Ms(10_000), TokenSource::PerKey(Token(41))));
    manager
}

fn grant(manager: &mut LeaseManager, now: u32, client: ClientId) -> Result<Grant, Denied> {
    manager.acquire(AcquireRequest::new(Ms(now), client, L))
}

#[test]
fn one_lease_at_a_time_and_a_higher_token_each_time() {
    let mut manager = manager();
    assert_eq!(grant(&mut manager, 0, A).map(|grant| grant.token), Ok(Some(Token(41))));
    assert_eq!(grant(&mut manager, 9_999, B), Err(Denied::Held { by: A }));
    assert_eq!(grant(&mut manager, 9_999, A), Err(Denied::Held { by: A }));
    assert_eq!(grant(&mut manager, 10_000, B).map(|grant| grant.token), Ok(Some(Token(42))));
}

#[test]
fn a_lock_without_a_lease_is_granted_to_nobody() {
    let mut undefined = LeaseManager::default();
    assert_eq!(grant(&mut undefined, 0, A), Err(Denied::NoLease));
    assert_eq!(undefined, LeaseManager::default());
    assert_eq!(grant(&mut with(|settings| settings.lease = Ms::ZERO), 0, A), Err(Denied::NoLease));
}

#[test]
fn no_time_lets_two_clients_hold_the_lock() {
    let limit = LockSettings::TIME_LIMIT.0;
    for now in [Ms::MAX.0 - 1, Ms::MAX.0, Ms::MAX.0 + 1, limit - 1, limit, u32::MAX] {
        let mut manager = manager();
        assert_eq!(grant(&mut manager, now, A).is_ok(), now < limit, "at {now}");
        assert!(grant(&mut manager, now, B).is_err(), "at {now}");
    }
}

#[test]
fn a_lease_keeps_its_length_after_the_first_day() {
    let now = 30 * Ms::MAX.0;
    assert_eq!(grant(&mut manager(), now, A).expect("free").expires_at, Ms(now + 10_000));
}

#[test]
fn a_request_with_its_own_lease_needs_no_definition() {
    let mut manager = LeaseManager::default();
    let request = AcquireRequest { lease: Some(Ms(60_000)), ..AcquireRequest::new(Ms(0), A, L) };
    assert_eq!(manager.acquire(request).expect("free").expires_at, Ms(60_000));
    assert_eq!(manager.renew_for(Ms(1), A, L, Ms(5)).expect("held by A").expires_at, Ms(6));
    assert_eq!(manager.renew(Ms(2), A, L), Err(Denied::NoLease));
}

#[test]
fn a_refused_request_uses_no_token() {
    let mut manager = manager();
    grant(&mut manager, 0, A).expect("free");
    for _ in 0..5 {
        grant(&mut manager, 1, B).expect_err("held");
    }
    assert_eq!(grant(&mut manager, 10_000, B).map(|grant| grant.token), Ok(Some(Token(42))));
}

#[test]
fn renewing_moves_the_end_and_keeps_the_token() {
    let mut manager = manager();
    let first = grant(&mut manager, 0, A).expect("free");
    let renewed = manager.renew(Ms(6_000), A, L).expect("still valid");
    assert_eq!(renewed.expires_at, Ms(16_000));
    assert_eq!((renewed.token, renewed.number), (first.token, first.number));
    assert_eq!(manager.expire(Ms(10_000), L), None);
    assert_eq!(manager.expire(Ms(16_000), L).map(|grant| grant.holder), Some(A));
}

#[test]
fn a_lease_that_is_over_cannot_be_renewed_checked_or_released() {
    let mut manager = manager();
    grant(&mut manager, 0, A).expect("free");
    assert_eq!(manager.renew(Ms(10_000), A, L), Err(Denied::NotHolder));
    assert_eq!(manager.check(Ms(10_000), A, L), Err(Denied::NotHolder));
    grant(&mut manager, 10_000, B).expect("free again");
    assert_eq!(manager.release(Ms(10_001), A, L), Err(Denied::NotHolder));
    assert_eq!(manager.check(Ms(10_001), B, L).map(|grant| grant.holder), Ok(B));
}

#[test]
fn a_grant_is_told_from_the_next_one_of_the_same_client() {
    let mut manager = manager();
    let first = grant(&mut manager, 0, A).expect("free").number;
    assert_eq!(manager.check_grant(Ms(9_999), L, None), Err(Denied::NotHolder));
    assert!(manager.check_grant(Ms(9_999), L, Some(first)).is_ok());
    grant(&mut manager, 10_000, A).expect("free again");
    assert_eq!(manager.check_grant(Ms(10_000), L, Some(first)), Err(Denied::NotHolder));
}

#[test]
fn releasing_lets_the_next_one_in_at_once() {
    let mut manager = manager();
    grant(&mut manager, 0, A).expect("free");
    manager.release(Ms(2_000), A, L).expect("held by A");
    assert_eq!(grant(&mut manager, 2_000, B).map(|grant| grant.token), Ok(Some(Token(42))));
}

#[test]
fn in_a_log_the_end_of_a_grant_takes_a_number_and_a_renewal_does_not() {
    let mut manager = with(|settings| settings.tokens = TokenSource::Log(Token(41)));
    let mut token = |now, client| {
        let announced = manager.next_token(L);
        let grant = grant(&mut manager, now, client).expect("free");
        assert_eq!(grant.token, announced);
        manager.renew(Ms(now + 1), client, L).expect("it's held");
        if client == B {
            manager.release(Ms(now + 2), client, L).expect("it's held");
        }
        grant.token
    };
    let tokens = [token(0, A), token(20_000, B), token(20_002, A)];
    assert_eq!(tokens, [41, 43, 45].map(|token| Some(Token(token))), "nobody called `expire`");
}

#[test]
fn defining_a_lock_again_keeps_its_lease_and_its_counter() {
    let mut manager = manager();
    grant(&mut manager, 0, A).expect("free");
    manager.define(L, LockSettings::new(Ms(5_000), TokenSource::PerKey(Token(41))));
    assert_eq!(grant(&mut manager, 9_999, B), Err(Denied::Held { by: A }));
    let next = grant(&mut manager, 10_000, B).expect("free again");
    assert_eq!((next.token, next.expires_at), (Some(Token(42)), Ms(15_000)));
}

#[test]
fn locks_do_not_disturb_each_other() {
    let mut manager = manager();
    manager.define(M, LockSettings::new(Ms(5_000), TokenSource::PerKey(Token(7))));
    grant(&mut manager, 0, A).expect("free");
    let other = manager.acquire(AcquireRequest::new(Ms(0), B, M)).expect("another lock");
    assert_eq!((other.token, other.expires_at), (Some(Token(7)), Ms(5_000)));
}

#[test]
fn a_counter_at_its_end_grants_nothing() {
    let mut manager = LeaseManager::default();
    manager.define(L, LockSettings::new(Ms(1), TokenSource::PerKey(Token(u64::MAX))));
    assert_eq!(grant(&mut manager, 0, A).map(|grant| grant.token), Ok(Some(Token(u64::MAX))));
    assert_eq!(grant(&mut manager, 1, A), Err(Denied::NoTokenLeft));
}

fn with(change: impl FnOnce(&mut LockSettings)) -> LeaseManager {
    let mut settings = LockSettings::new(Ms(10_000), TokenSource::PerKey(Token(41)));
    change(&mut settings);
    let mut manager = LeaseManager::default();
    manager.define(L, settings);
    manager
}

#[test]
fn a_holder_that_acquires_again_is_refused_renewed_or_granted_anew() {
    let again = |reentry| {
        let mut manager = with(|settings| settings.reentry = reentry);
        grant(&mut manager, 0, A).expect("free");
        grant(&mut manager, 4_000, A).map(|it| (it.token, it.number, it.expires_at))
    };
    assert_eq!(again(Reentry::Refuse), Err(Denied::Held { by: A }));
    assert_eq!(again(Reentry::SameToken), Ok((Some(Token(41)), 1, Ms(14_000))));
    assert_eq!(again(Reentry::NewToken), Ok((Some(Token(42)), 2, Ms(14_000))));
}

#[test]
fn a_new_grant_to_the_same_owner_has_a_new_token_unless_told_otherwise() {
    for (same, tokens) in [(false, [41, 42, 43, 44]), (true, [41, 41, 42, 43])] {
        let mut manager = with(|settings| settings.regrants_same_token = same);
        let clients = [(0, A), (10_000, A), (20_000, B), (30_000, A)];
        let granted = clients.map(|(now, client)| grant(&mut manager, now, client));
        let granted = granted.map(|it| it.expect("free").token);
        assert_eq!(granted, tokens.map(|n| Some(Token(n))));
    }
}

#[test]
fn nobody_is_granted_during_the_lock_delay_which_follows_an_expiry_and_no_release() {
    let mut manager = with(|settings| settings.lock_delay = Ms(5_000));
    grant(&mut manager, 0, A).expect("free");
    manager.expire(Ms(10_000), L).expect("its time is over");
    let until = Ms(15_000);
    assert_eq!(grant(&mut manager, 14_999, B), Err(Denied::LockDelay { until }));
    grant(&mut manager, 15_000, B).expect("the delay is over");
    manager.release(Ms(16_000), B, L).expect("held by B");
    grant(&mut manager, 16_000, A).expect("a release has no delay");
}

#[test]
fn numbers_that_are_minted_later_are_in_the_order_of_the_asking() {
    let mut manager = with(|settings| settings.minting = Minting::Later);
    assert_eq!(grant(&mut manager, 0, A).expect("free").token, None);
    assert_eq!(grant(&mut manager, 10_000, B).expect("free again").token, None);
    assert_eq!(manager.mint(L, Ms(0)), Ok(Token(41)), "B asks first");
    assert_eq!(manager.mint(L, Ms(0)), Ok(Token(42)), "A, long deposed, outranks B");
}

#[test]
fn a_fast_clock_at_the_lock_service_ends_leases_early() {
    let clock = Clock { offset_ms: 0, rate_percent: 200 };
    let mut manager = with(|settings| settings.clock = clock);
    assert_eq!(grant(&mut manager, 0, A).expect("free").expires_at, Ms(5_000));
}
