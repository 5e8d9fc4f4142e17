//! A holder writes twice under one lease. The store tells its second write from a repeat of the first,
//! and rejects the earlier holder.

use fencelab::{LockService, Policy, Reason, Store};
use std::{error::Error, time::Duration};

#[derive(Clone, PartialEq, Debug)]
enum Status {
    Packed,
    Shipped,
    Cancelled,
}

/// A is paused for longer than its lease lasts, and writes after B.
pub fn main() -> Result<(), Box<dyn Error>> {
    let locks = LockService::new(Duration::from_secs(10))?.tokens_from(41);
    // `Policy::Greater` would reject B's second write, and `Policy::GreaterOrEqual` would accept the repeat.
    let mut orders = Store::new(Policy::Operation);

    let a = locks.acquire("order 7", "A")?;
    locks.advance(Duration::from_secs(30))?;
    let b = locks.acquire("order 7", "B")?;

    orders.write_with_operation("order 7", Status::Packed, b.token, 1)?;
    orders.write_with_operation("order 7", Status::Shipped, b.token, 2)?;

    let repeat = orders.write_with_operation("order 7", Status::Packed, b.token, 1);
    println!("A late copy of B's first write: {repeat:?}");
    assert_eq!(repeat, Err(Reason::OldOperation { last: 2 }));

    let late = orders.write_with_operation("order 7", Status::Cancelled, a.token, 1);
    println!("A's write after its pause: {late:?}");
    assert_eq!(late, Err(Reason::Stale { seen: b.token }));

    assert_eq!(orders.get("order 7"), Some(&Status::Shipped));
    Ok(())
}
