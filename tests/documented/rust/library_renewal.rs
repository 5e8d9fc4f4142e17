//! From docs/library.md, "Renewing doesn't survive a pause".

use fencelab::{LockError, LockService};
use std::time::Duration;

pub fn main() -> Result<(), LockError> {
    let mut locks = LockService::new(Duration::from_secs(10))?;
    let a = locks.acquire("report", "A")?;
    locks.advance(Duration::from_secs(6))?;
    assert_eq!(locks.renew(&a)?.expires_at, Duration::from_secs(16));

    locks.advance(Duration::from_secs(30))?;
    let b = locks.acquire("report", "B")?;
    assert_eq!(locks.release(&a), Err(LockError::NotHolder));
    locks.release(&b)
}
