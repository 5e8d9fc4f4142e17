//! Tests what `LockService` and `Store` add to the machines: names, values, a clock, limits and backups.

use fencelab::{
    AtEnd, Lease, LockError, LockOptions, LockService, Policy, Reason, Store, Token, TokenSource,
    Written,
};
use proptest::{
    prelude::*,
    test_runner::{Config, RngSeed},
};
use std::{
    collections::BTreeMap,
    error::Error,
    sync::{Arc, Mutex},
    thread,
    time::Duration,
};

type TestResult = Result<(), Box<dyn Error + Send + Sync>>;

const LEASE: Duration = Duration::from_secs(10);
const DAY: Duration = Duration::from_hours(24);
const MILLISECOND: Duration = Duration::from_millis(1);

fn service() -> LockService {
    LockService::new(LEASE).expect("the lease is valid").tokens_from(41)
}

fn held_by(client: &str) -> LockError {
    LockError::Held { by: client.to_owned() }
}

#[test]
fn any_name_is_a_lock_with_its_own_lease_and_counter() -> TestResult {
    let locks = service();
    for lock in ["", "订单 1", "订单 2"] {
        assert_eq!(locks.holder(lock), None);
        let lease = locks.acquire(lock, "甲")?;
        assert_eq!(lease.token, Token(41));
        assert_eq!(locks.acquire(lock, "乙"), Err(held_by("甲")));
        assert_eq!(locks.holder(lock), Some(lease));
    }
    Ok(())
}

#[test]
fn a_setting_beyond_its_limit_is_an_error() {
    let fraction = Duration::from_micros(1_500);
    for lease in [Duration::ZERO, fraction, DAY * 45 + MILLISECOND, Duration::MAX - MILLISECOND] {
        assert_eq!(LockService::new(lease).err(), Some(LockError::InvalidLease(lease)));
        assert_eq!(service().acquire_for("L", "A", lease), Err(LockError::InvalidLease(lease)));
    }
    for delay in [fraction, DAY + MILLISECOND] {
        let options = LockOptions { lock_delay: Some(delay), ..LockOptions::default() };
        assert_eq!(service().define("L", options), Err(LockError::InvalidLockDelay(delay)));
    }
    for bits in [0, 64, u32::MAX] {
        assert_eq!(
            service().token_bits(bits, AtEnd::Wrap).err(),
            Some(LockError::InvalidBits(bits))
        );
    }
}

#[test]
fn the_end_of_time_shortens_no_lease_and_frees_no_lock() -> TestResult {
    let locks = service();
    assert_eq!(locks.advance(Duration::MAX), Err(LockError::TimeLimit));
    locks.advance(LockService::TIME_MAX)?;
    assert_eq!(locks.acquire("L", "A")?.expires_at, LockService::TIME_MAX + LEASE);

    assert_eq!(locks.advance(Duration::from_nanos(1)), Err(LockError::TimeLimit));
    assert_eq!(locks.now(), LockService::TIME_MAX);
    assert_eq!(locks.acquire("L", "B"), Err(held_by("A")));
    Ok(())
}

#[test]
fn it_follows_a_clock_from_any_start_and_refuses_one_that_goes_back() -> TestResult {
    let start = DAY * 20_000;
    let clock = Arc::new(Mutex::new(start + DAY));
    let set_clock = |time| *clock.lock().expect("no panic") = time;
    let shown = Arc::clone(&clock);
    let locks = service().with_clock(move || *shown.lock().expect("no panic"));
    locks.define("L", LockOptions::default())?;

    set_clock(start);
    assert_eq!(locks.acquire("L", "A")?.expires_at, start + LEASE);
    set_clock(start + LEASE);
    locks.acquire("L", "B")?;
    locks.advance(LEASE)?;
    assert_eq!(locks.acquire("L", "A")?.granted_at, start + LEASE * 2);

    set_clock(start);
    assert_eq!(locks.acquire("M", "A"), Err(LockError::TimeWentBack { now: start + LEASE * 2 }));
    Ok(())
}

#[test]
fn a_renewal_keeps_the_length_that_its_lease_named_last() -> TestResult {
    let locks = LockService::default();
    assert_eq!(locks.acquire("L", "A"), Err(LockError::NoLease));
    let lease = locks.acquire_for("L", "A", DAY)?;
    locks.advance(LEASE)?;
    assert_eq!(locks.renew(&lease)?.expires_at, LEASE + DAY);
    assert_eq!(locks.renew_for(&lease, LEASE)?.expires_at, LEASE * 2);
    assert_eq!(locks.renew(&lease)?.expires_at, LEASE * 2);
    Ok(())
}

#[test]
fn threads_share_one_service() {
    let locks = service();
    let acquire = |client: usize| {
        let locks = locks.clone();
        thread::spawn(move || locks.acquire("L", &client.to_string()).is_ok())
    };
    let threads: Vec<_> = (0..8).map(acquire).collect();
    let granted = threads.into_iter().map(|thread| thread.join().expect("no panic"));
    assert_eq!(granted.filter(|is_granted| *is_granted).count(), 1);
}

#[test]
fn a_name_is_ambiguous_while_its_unreleased_lease_is_among_the_last_thousand() -> TestResult {
    for (others, is_ambiguous) in [(999, true), (1_000, false)] {
        let locks = service();
        locks.acquire("L", "A")?;
        for other in 0..others {
            locks.advance(LEASE)?;
            locks.acquire("L", &other.to_string())?;
        }
        locks.advance(LEASE)?;
        let lease = locks.acquire("L", "A")?;
        let expected = if is_ambiguous { Err(LockError::Ambiguous) } else { Ok(lease) };
        assert_eq!(locks.lease_of("L", "A"), expected);
    }
    Ok(())
}

/// One lock in plain 128-bit time, which shares no code with ours.
#[derive(Clone, Copy, Default)]
struct ModelLock {
    /// The token and the end of the latest lease, until it's released.
    lease: Option<(u64, u128)>,
    grants: u64,
}

proptest! {
    #![proptest_config(Config { cases: 128, rng_seed: RngSeed::Fixed(41), failure_persistence: None, ..Config::default() })]

    /// The machine's own time ends after 49 days, so the waits and the leases here cross that again and again.
    #[test]
    fn a_lease_and_its_lock_delay_last_exactly_their_length_at_any_time(
        steps in prop::collection::vec((0..9, 0..2_usize, 0..7_usize), 100),
    ) {
        let lengths = [MILLISECOND, LEASE, DAY, DAY * 4, DAY * 44, DAY * 45, Lease::FOREVER];
        let options = LockOptions { lock_delay: Some(DAY), ..LockOptions::default() };
        let locks = LockService::default().with_options(options)?;
        let mut models = [ModelLock::default(); 2];
        let mut backup = (locks.backup(), models);

        for (action, which, length) in steps {
            let (name, length) = (["L", "M"][which], lengths[length]);
            let now = locks.now().as_millis();
            let end = if length == Lease::FOREVER { length.as_millis() } else { now + length.as_millis() };
            let model = &mut models[which];
            match (action, locks.holder(name)) {
                (0..=2, _) => locks.advance(length.min(DAY * 60))?,
                (3, Some(lease)) => {
                    locks.renew_for(&lease, length)?;
                    model.lease = Some((lease.token.0, end));
                }
                (4, Some(lease)) => {
                    locks.release(&lease)?;
                    model.lease = None;
                }
                (5, _) if which == 0 => backup = (locks.backup(), models),
                (5, _) => {
                    locks.restore(&backup.0);
                    models = backup.1;
                }
                _ => {
                    let is_free = model.lease.is_none_or(|(_, end)| end + DAY.as_millis() <= now);
                    prop_assert_eq!(locks.acquire_for(name, "A", length).is_ok(), is_free);
                    if is_free {
                        model.grants += 1;
                        model.lease = Some((model.grants, end));
                    }
                }
            }

            let valid = models[which].lease.filter(|(_, end)| locks.now().as_millis() < *end);
            let held = locks.holder(name).map(|lease| (lease.token.0, lease.expires_at.as_millis()));
            prop_assert_eq!(held, valid);
        }
    }
}

#[test]
fn steps_below_a_millisecond_add_up() -> TestResult {
    let locks = LockService::new(MILLISECOND)?;
    locks.acquire("L", "A")?;
    locks.advance(MILLISECOND / 2)?;
    assert!(locks.holder("L").is_some());
    locks.advance(MILLISECOND / 2)?;
    assert_eq!(locks.holder("L"), None);
    Ok(())
}

#[test]
fn an_old_lease_does_not_end_the_next_one_of_its_client_even_with_the_same_token() -> TestResult {
    let locks = service();
    let backup = locks.backup();
    let old = locks.acquire("L", "A")?;
    locks.restore(&backup);
    let new = locks.acquire("L", "A")?;

    assert_eq!(old.token, new.token);
    assert_eq!(locks.release(&old), Err(LockError::NotHolder));
    assert_eq!(locks.renew(&old), Err(LockError::NotHolder));
    locks.renew(&new)?;
    locks.release(&new)?;
    Ok(())
}

#[test]
fn a_slow_client_clock_gives_a_lower_token() -> TestResult {
    let locks = service().token_source(TokenSource::ClientTime);
    locks.advance(LEASE)?;
    assert_eq!(locks.acquire("L", "A")?.token, Token(10_000));
    locks.advance(LEASE)?;
    assert_eq!(locks.acquire_with_clock("L", "B", LEASE / 2)?.token, Token(5_000));
    Ok(())
}

#[test]
fn a_new_lock_does_not_revive_a_shared_counter_that_has_run_out() -> TestResult {
    let locks = service().token_source(TokenSource::Global(Token(u64::MAX)));
    locks.acquire("L", "A")?;
    assert_eq!(locks.acquire("M", "B"), Err(LockError::NoTokenLeft));
    Ok(())
}

#[test]
fn a_restore_sets_back_locks_that_are_newer_than_the_backup() -> TestResult {
    for source in [TokenSource::PerKey, TokenSource::Global, TokenSource::Log] {
        let locks = service().token_source(source(Token(41)));
        locks.acquire("old", "A")?;
        let backup = locks.backup();
        locks.advance(LEASE)?;
        let before = [locks.acquire("old", "B")?.token, locks.acquire("new", "B")?.token];

        locks.restore(&backup);
        let after = [locks.acquire("old", "C")?.token, locks.acquire("new", "C")?.token];
        assert_eq!(after, before);
    }
    Ok(())
}

#[test]
fn a_restore_brings_back_a_holder_after_many_others() -> TestResult {
    let locks = service();
    let first = locks.acquire("L", "first")?;
    let backup = locks.backup();
    locks.release(&first)?;
    for client in 0..100 {
        let lease = locks.acquire("L", &client.to_string())?;
        locks.release(&lease)?;
    }

    locks.restore(&backup);
    assert_eq!(locks.acquire("L", "99"), Err(held_by("first")));
    locks.release(&first)?;
    Ok(())
}

#[test]
fn no_restore_repeats_a_uuid() -> TestResult {
    let [old, new] = [(); 2].map(|()| service().token_source(TokenSource::Uuid));
    let empty = old.backup();
    let first = old.acquire("L", "A")?.token;
    new.restore(&old.backup());
    assert_ne!(new.acquire("M", "B")?.token, first);
    old.restore(&empty);
    assert_ne!(old.acquire("L", "B")?.token, first);
    Ok(())
}

#[test]
fn a_backup_moves_to_a_service_with_wider_tokens() -> TestResult {
    let narrow = service().tokens_from(255).token_bits(8, AtEnd::Refuse)?;
    let old = narrow.acquire("L", "A")?;
    narrow.advance(LEASE)?;
    assert_eq!(narrow.acquire("L", "A"), Err(LockError::NoTokenLeft));

    let wide = service();
    wide.restore(&narrow.backup());
    assert_eq!(wide.acquire("L", "A")?.token, Token(256));
    assert_eq!(wide.release(&old), Err(LockError::NotHolder));
    Ok(())
}

#[test]
fn a_version_notices_a_value_that_was_changed_back_and_content_does_not() -> TestResult {
    let changed = Err(Reason::Changed { version: 3 });
    for (policy, expected) in [(Policy::Version, changed), (Policy::Content, Ok(()))] {
        let mut store = Store::new(policy);
        let empty = store.get_versioned("row");
        store.write_if_unchanged("row", "x", &empty)?;
        assert!(store.write_if_unchanged("row", "late", &empty).is_err());

        let first = store.get_versioned("row");
        store.write_if_unchanged("row", "y", &first)?;
        assert!(store.write_if_unchanged("row", "late", &first).is_err());

        store.write_if_unchanged("row", "x", &store.get_versioned("row"))?;
        assert_eq!(store.write_if_unchanged("row", "late", &first), expected);
    }
    Ok(())
}

#[test]
fn setting_up_a_row_again_keeps_its_fence() -> TestResult {
    let mut store = Store::new(Policy::Operation);
    store.write_with_operation("row", 1, Token(42), 3)?;

    let mut store = store.with_row("row", 9);
    assert_eq!(store.write("row", 2, Token(41)), Err(Reason::Stale { seen: Token(42) }));
    assert_eq!(store.write("row", 2, Token(42)), Err(Reason::OldOperation { last: 3 }));
    assert_eq!(store.get("row"), Some(&9));
    Ok(())
}

#[test]
fn a_policy_without_keys_records_nothing() -> TestResult {
    let mut store = Store::new(Policy::GreaterOrEqual);
    store.write_with_key("row", 1, Token(42), "key")?;
    assert_eq!(store.write_with_key("row", 2, Token(42), "key")?, Written::Applied(2));
    assert_eq!(store.recorded("key"), None);
    Ok(())
}

#[test]
fn locks_counters_rows_and_keys_can_be_read() -> TestResult {
    let locks = service();
    assert_eq!(locks.next_token("M"), Some(Token(41)));
    assert_eq!(locks.locks().count(), 0, "asking defines no lock");
    locks.acquire("M", "A")?;
    locks.skip_tokens("L", 9)?;
    let counters: Vec<_> = locks.locks().map(|lock| locks.next_token(&lock)).collect();
    assert_eq!(counters, [Some(Token(50)), Some(Token(42))]);
    assert_eq!(locks.locks().collect::<Vec<_>>(), ["L", "M"]);

    let mut store = Store::new(Policy::Keyed).with_row("started", 1);
    store.raise("raised", Token(41))?;
    store.write_with_key("written", 2, Token(41), "key")?;
    assert_eq!(store.write("rejected", 3, Token(41)), Err(Reason::NoKey));
    assert_eq!(store.rows().collect::<Vec<_>>(), ["raised", "started", "written"]);
    assert_eq!(store.keys().collect::<Vec<_>>(), ["key"]);
    Ok(())
}

#[test]
fn a_failed_test_can_print_both_by_their_names() -> TestResult {
    let locks = service();
    let mut store = Store::new(Policy::Greater);
    store.write("row", 95, locks.acquire("L", "A")?.token)?;
    assert!(format!("{locks:?}").contains(r#"holder: Some("A"), token: Some(Token(41))"#));
    let row = r#"name: "row", value: Some(95), watermark: Some(Token(41))"#;
    assert!(format!("{store:?}").contains(row));
    Ok(())
}

#[test]
#[cfg(feature = "serde")]
fn a_backup_in_json_tells_a_value_of_null_from_none() -> TestResult {
    let mut store = Store::new(Policy::Keyed).with_row("null", None).with_row("one", Some(1));
    store.raise("none", Token(41))?;

    let mut loaded = Store::new(Policy::Keyed);
    loaded.restore(&serde_json::from_str(&serde_json::to_string(&store.backup())?)?);
    assert_eq!(loaded, store);
    assert_eq!([loaded.get("null"), loaded.get("none")], [Some(&None), None]);
    Ok(())
}

#[test]
fn equality_sees_the_state() -> TestResult {
    let (locks, other) = (service(), service());
    let lease = locks.acquire("L", "A")?;
    assert_ne!(locks, other);
    other.acquire("L", "A")?;
    assert_eq!(locks, other);
    assert_eq!(locks.backup(), other.backup());
    assert_eq!(other.release(&lease), Err(LockError::NotHolder), "the lease is the first one's");

    let stored = |value, operation| -> Result<_, Reason> {
        let mut store = Store::new(Policy::Operation);
        store.write_with_operation("row", value, Token(41), operation)?;
        Ok(store)
    };
    assert_eq!(stored(90, 1)?, stored(90, 1)?);
    assert_ne!(stored(90, 1)?, stored(95, 1)?);
    assert_ne!(stored(90, 1)?, stored(90, 2)?);
    Ok(())
}

/// A keyed store without ids, which shares no code with ours.
#[derive(Clone, Default)]
struct Model {
    values: BTreeMap<String, usize>,
    watermarks: BTreeMap<String, Token>,
    recorded: BTreeMap<String, (String, usize)>,
}

impl Model {
    fn write(
        &mut self,
        row: &str,
        value: usize,
        token: Token,
        key: &str,
    ) -> Result<Written<usize>, Reason> {
        if let Some((first_row, recorded)) = self.recorded.get(key) {
            if first_row != row {
                return Err(Reason::KeyReused);
            }
            return Ok(Written::Replayed(*recorded));
        }
        if let Some(&seen) = self.watermarks.get(row).filter(|seen| **seen > token) {
            return Err(Reason::Stale { seen });
        }

        self.watermarks.insert(row.to_owned(), token);
        self.values.insert(row.to_owned(), value);
        self.recorded.insert(key.to_owned(), (row.to_owned(), value));
        Ok(Written::Applied(value))
    }

    fn restore_keeping_watermarks(&mut self, backup: &Self) {
        let before = std::mem::replace(self, backup.clone());
        for (row, token) in before.watermarks {
            let watermark = self.watermarks.entry(row).or_insert(token);
            *watermark = token.max(*watermark);
        }
    }
}

proptest! {
    #![proptest_config(Config { cases: 64, rng_seed: RngSeed::Fixed(41), failure_persistence: None, ..Config::default() })]

    /// Two stores swap backups. Each knows the same rows and keys by other ids.
    #[test]
    fn values_watermarks_and_keys_stay_with_their_names(
        steps in prop::collection::vec((0..2_usize, 0..20, 0..24, 0..40, 0..9_u64), 200),
    ) {
        let mut stores = [(); 2].map(|()| (Store::new(Policy::Keyed), Model::default()));
        let mut backup = (stores[0].0.backup(), Model::default());
        for (value, (which, action, row, key, token)) in steps.into_iter().enumerate() {
            let (store, model) = &mut stores[which];
            let row = format!("row {row}");
            let key = format!("key {key}");
            match action {
                0 => backup = (store.backup(), model.clone()),
                1 => {
                    store.restore(&backup.0);
                    *model = backup.1.clone();
                }
                2 => {
                    store.restore_keeping_watermarks(&backup.0);
                    model.restore_keeping_watermarks(&backup.1);
                }
                _ => prop_assert_eq!(
                    store.write_with_key(&row, value, Token(token), &key),
                    model.write(&row, value, Token(token), &key)
                ),
            }
            prop_assert_eq!(store.get(&row), model.values.get(&row));
            prop_assert_eq!(store.watermark(&row), model.watermarks.get(&row).copied());
            prop_assert_eq!(store.recorded(&key), model.recorded.get(&key).map(|(_, value)| value));
        }
    }
}
