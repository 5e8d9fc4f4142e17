//! Tests what `LockService` and `Store` add to the machines: names, values, a clock, limits and backups.

use fencelab::{AtEnd, LockError, LockService, Policy, Reason, Store, Token, TokenSource, Written};
use proptest::{
    prelude::*,
    test_runner::{Config, RngSeed},
};
use std::{collections::BTreeMap, error::Error, time::Duration};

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
    let mut locks = service();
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
    for lease in [Duration::ZERO, fraction, DAY + MILLISECOND, Duration::MAX] {
        assert_eq!(LockService::new(lease).err(), Some(LockError::InvalidLease(lease)));
    }
    for bits in [0, 64, u32::MAX] {
        assert_eq!(
            service().token_bits(bits, AtEnd::Wrap).err(),
            Some(LockError::InvalidBits(bits))
        );
    }
}

#[test]
fn the_end_of_the_day_shortens_no_lease_and_grants_no_lock() -> TestResult {
    let mut locks = service();
    locks.advance(DAY - LEASE)?;
    let last = locks.acquire("L", "A")?;
    assert_eq!(last.expires_at, DAY);

    locks.advance(MILLISECOND)?;
    assert_eq!(locks.renew(&last), Err(LockError::TimeLimit));
    assert_eq!(locks.acquire("L", "B"), Err(held_by("A")));
    assert_eq!(locks.acquire("M", "B"), Err(LockError::TimeLimit));

    assert_eq!(locks.advance(LEASE), Err(LockError::TimeLimit));
    assert_eq!(locks.advance(Duration::MAX), Err(LockError::TimeLimit));
    assert_eq!(service().advance(DAY + Duration::from_nanos(1)), Err(LockError::TimeLimit));
    locks.advance(LEASE - MILLISECOND)?;
    assert_eq!(locks.now(), DAY);
    assert_eq!(locks.acquire("L", "B"), Err(LockError::TimeLimit));
    Ok(())
}

#[test]
fn steps_below_a_millisecond_add_up() -> TestResult {
    let mut locks = LockService::new(MILLISECOND)?;
    locks.acquire("L", "A")?;
    locks.advance(MILLISECOND / 2)?;
    assert!(locks.holder("L").is_some());
    locks.advance(MILLISECOND / 2)?;
    assert_eq!(locks.holder("L"), None);
    Ok(())
}

#[test]
fn an_old_lease_does_not_end_the_next_one_of_its_client_even_with_the_same_token() -> TestResult {
    let mut locks = service();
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
    let mut locks = service().token_source(TokenSource::ClientTime);
    locks.advance(LEASE)?;
    assert_eq!(locks.acquire("L", "A")?.token, Token(10_000));
    locks.advance(LEASE)?;
    assert_eq!(locks.acquire_with_clock("L", "B", DAY * 2), Err(LockError::TimeLimit));
    assert_eq!(locks.acquire_with_clock("L", "B", LEASE / 2)?.token, Token(5_000));
    Ok(())
}

#[test]
fn a_new_lock_does_not_revive_a_shared_counter_that_has_run_out() -> TestResult {
    let mut locks = service().token_source(TokenSource::Global(Token(u64::MAX)));
    locks.acquire("L", "A")?;
    assert_eq!(locks.acquire("M", "B"), Err(LockError::NoTokenLeft));
    Ok(())
}

#[test]
fn a_restore_sets_back_locks_that_are_newer_than_the_backup() -> TestResult {
    for source in [TokenSource::PerKey, TokenSource::Global, TokenSource::Log] {
        let mut locks = service().token_source(source(Token(41)));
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
fn a_restore_brings_back_a_holder_whose_name_was_forgotten() -> TestResult {
    let mut locks = service();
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
fn a_backup_moves_to_a_service_with_wider_tokens() -> TestResult {
    let mut narrow = service().tokens_from(255).token_bits(8, AtEnd::Refuse)?;
    let old = narrow.acquire("L", "A")?;
    narrow.advance(LEASE)?;
    assert_eq!(narrow.acquire("L", "A"), Err(LockError::NoTokenLeft));

    let mut wide = service();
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
    let mut locks = service();
    assert_eq!(locks.next_token("M"), Some(Token(41)));
    assert_eq!(locks.locks().count(), 0, "asking defines no lock");
    locks.acquire("M", "A")?;
    locks.skip_tokens("L", 9);
    let counters: Vec<_> = locks.locks().map(|lock| (lock, locks.next_token(lock))).collect();
    assert_eq!(counters, [("L", Some(Token(50))), ("M", Some(Token(42)))]);
    assert!(format!("{locks:?}").contains(r#""M": Some(Token(42))"#));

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
    let mut locks = service();
    let mut store = Store::new(Policy::Greater);
    store.write("row", 95, locks.acquire("L", "A")?.token)?;
    assert!(format!("{locks:?}").contains(r#"lock: "L", holder: "A", token: Token(41)"#));
    assert_eq!(
        format!("{:?}", locks.backup()),
        r#"LockBackup { taken_at: 0ns, locks: ["L"], .. }"#
    );
    assert!(
        format!("{store:?}").contains(r#"values: {"row": 95}, watermarks: {"row": Token(41)}"#)
    );
    Ok(())
}

/// A keyed store without ids, which shares no code with ours.
#[derive(Clone, Default)]
struct Model {
    values: BTreeMap<String, usize>,
    watermarks: BTreeMap<String, Token>,
    recorded: BTreeMap<String, usize>,
}

impl Model {
    fn write(
        &mut self,
        row: &str,
        value: usize,
        token: Token,
        key: &str,
    ) -> Result<Written<usize>, Reason> {
        if let Some(&recorded) = self.recorded.get(key) {
            return Ok(Written::Replayed(recorded));
        }
        if let Some(&seen) = self.watermarks.get(row).filter(|seen| **seen > token) {
            return Err(Reason::Stale { seen });
        }

        self.watermarks.insert(row.to_owned(), token);
        self.values.insert(row.to_owned(), value);
        self.recorded.insert(key.to_owned(), value);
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

    /// Two stores swap backups. There are enough names for both to forget some, and to reuse their ids.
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
            prop_assert_eq!(store.recorded(&key), model.recorded.get(&key));
        }
    }
}
