//! A program for what release 346db866 added. It spells out types and fields, since cargo-semver-checks doesn't compare types.

use fencelab::{
    AtEnd, Lease, LockBackup, LockError, LockService, Policy, Reason, Store, StoreBackup, Token,
    TokenSource, Versioned, Written, token::Width,
};
use std::{error::Error, ops::RangeInclusive, time::Duration};

const LEASE: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_secs(30);

#[test]
fn a_lease_is_held_renewed_and_lost() -> Result<(), LockError> {
    let mut locks: LockService = LockService::new(LEASE)?.tokens_from(41_u64);
    let first: Lease = locks.acquire("report", "A")?;
    let names: [&String; 2] = [&first.lock, &first.holder];
    assert_eq!(names, ["report", "A"]);
    assert_eq!(first.token, Token::from(41_u64));
    assert_eq!(locks.acquire("report", "B"), Err(LockError::Held { by: String::from("A") }));

    locks.advance(Duration::from_secs(6))?;
    let renewed: Lease = locks.renew(&first)?;
    assert_eq!(renewed.expires_at, Duration::from_secs(16));
    assert_eq!(locks.holder("report"), Some(renewed));

    locks.advance(PAUSE)?;
    assert_eq!(locks.now(), Duration::from_secs(36));
    let second = locks.acquire("report", "B")?;
    assert_eq!(locks.release(&first), Err(LockError::NotHolder));
    locks.release(&second)
}

#[test]
fn tokens_have_a_source_and_a_width() -> Result<(), LockError> {
    let bits: RangeInclusive<u32> = Width::BITS;
    assert_eq!(bits, 1..=63);

    for (at_end, next) in [
        (AtEnd::Refuse, Err(LockError::NoTokenLeft)),
        (AtEnd::Wrap, Ok(Token(0))),
        (AtEnd::Epoch, Ok(Token(256))),
    ] {
        let mut locks = LockService::new(LEASE)?
            .token_source(TokenSource::Global(Token(255)))
            .token_bits(8_u32, at_end)?;
        locks.acquire("report", "A")?;
        assert_eq!(locks.acquire("mail", "B").map(|lease| lease.token), next);
    }

    let mut locks = LockService::new(LEASE)?.token_source(TokenSource::ClientTime);
    let ahead = locks.acquire_with_clock("report", "A", Duration::from_secs(60))?;
    locks.advance(PAUSE)?;
    assert!(locks.acquire("report", "B")?.token < ahead.token);
    Ok(())
}

#[test]
fn wrong_settings_are_errors() -> Result<(), Box<dyn Error>> {
    let no_lease = LockService::new(Duration::ZERO);
    assert_eq!(no_lease.err(), Some(LockError::InvalidLease(Duration::ZERO)));

    let mut locks = LockService::new(LEASE)?;
    assert_eq!(locks.advance(Duration::MAX), Err(LockError::TimeLimit));
    assert_eq!(locks.token_bits(64, AtEnd::Wrap).err(), Some(LockError::InvalidBits(64_u32)));
    Ok(())
}

#[test]
fn a_store_checks_tokens_and_operations() -> Result<(), Box<dyn Error>> {
    let mut prices: Store<u32> = Store::new(Policy::Greater).with_row("book", 100);
    prices.write("book", 95, Token(42))?;
    let late: Result<(), Reason> = prices.write("book", 90, Token(41));
    assert!(late.is_err());
    assert_eq!(prices.get("book"), Some(&95));
    assert_eq!(prices.watermark("book"), Some(Token(42)));

    let mut orders = Store::new(Policy::Operation);
    orders.write_with_operation("order", "shipped", Token(42), 2_u32)?;
    let older = orders.write_with_operation("order", "packed", Token(42), 1);
    assert_eq!(older, Err(Reason::OldOperation { last: 2 }));
    Ok(())
}

#[test]
fn a_store_checks_keys_and_versions() -> Result<(), Reason> {
    let mut bank = Store::new(Policy::Keyed);
    bank.raise("account", Token(41))?;
    assert_eq!(bank.write_with_key("account", 70, Token(41), "payment")?, Written::Applied(70));
    let repeat: Written<u32> = bank.write_with_key("account", 40, Token(42), "payment")?;
    assert_eq!(repeat, Written::Replayed(70));
    assert_eq!(repeat.into_inner(), 70);
    assert_eq!(bank.recorded("payment"), Some(&70));

    let mut stock = Store::new(Policy::Version).with_row("book", 9);
    let read: Versioned<u32> = stock.get_versioned("book");
    let version: u32 = read.version;
    assert_eq!(read.value, Some(9));
    stock.write_if_unchanged("book", 8, &read)?;
    assert_eq!(stock.get_versioned("book").version, version + 1);
    assert!(stock.write_if_unchanged("book", 8, &read).is_err());
    Ok(())
}

#[test]
fn backups_set_numbers_back() -> Result<(), Box<dyn Error>> {
    let mut locks = LockService::new(LEASE)?.tokens_from(41);
    let lock_backup: LockBackup = locks.backup();
    locks.acquire("book", "A")?;
    locks.restore(&lock_backup);
    locks.skip_tokens("book", 1_000_u64);
    assert_eq!(locks.acquire("book", "B")?.token, Token(1_041));

    let mut prices = Store::new(Policy::Greater);
    let store_backup: StoreBackup<u32> = prices.backup();
    prices.write("book", 95, Token(42))?;
    prices.restore_keeping_watermarks(&store_backup);
    assert!(prices.write("book", 90, Token(41)).is_err());
    prices.restore(&store_backup);
    prices.write("book", 90, Token(41))?;
    Ok(())
}
