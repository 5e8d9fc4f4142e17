//! From README.md of 0.2.0.

use fencelab::{LockService, Policy, Store};
use std::{error::Error, time::Duration};

pub fn main() -> Result<(), Box<dyn Error>> {
    let mut locks = LockService::new(Duration::from_secs(10))?;
    let mut prices = Store::new(Policy::Greater);

    let a = locks.acquire("product 7", "A")?;
    locks.advance(Duration::from_secs(30))?; // A is paused, and its lease expires
    let b = locks.acquire("product 7", "B")?;

    prices.write("product 7", 95, b.token)?;
    assert!(prices.write("product 7", 90, a.token).is_err()); // A's token is lower than B's
    assert_eq!(prices.get("product 7"), Some(&95));
    Ok(())
}
