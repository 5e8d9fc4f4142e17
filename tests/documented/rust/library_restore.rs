//! From docs/library.md, "A restore sets numbers back".

use fencelab::{LockService, Policy, Store, Token};
use std::{error::Error, time::Duration};

pub fn main() -> Result<(), Box<dyn Error>> {
    let mut locks = LockService::new(Duration::from_secs(10))?.tokens_from(41);
    let mut prices = Store::new(Policy::Greater);
    let lock_backup = locks.backup();
    let store_backup = prices.backup();

    let a = locks.acquire("product 7", "A")?;
    locks.advance(Duration::from_secs(30))?;
    let b = locks.acquire("product 7", "B")?;
    prices.write("product 7", 95, b.token)?;

    prices.restore_keeping_watermarks(&store_backup); // after `restore`, A would get in
    assert!(prices.write("product 7", 90, a.token).is_err());

    locks.restore(&lock_backup);
    locks.skip_tokens("product 7", 1_000); // without this, C would get 41
    let c = locks.acquire("product 7", "C")?;
    assert_eq!(c.token, Token(1_041));
    prices.write("product 7", 99, c.token)?;
    Ok(())
}
