//! From the crate's front page.

pub fn main() -> Result<(), fencelab::Unreadable> {
    let check = fencelab::check(
        "lock L  lease 10s  tokens from 41
     store S  accepts token > seen
     A acquire     -> token=41
     A pause 30s
     lease expires
     B acquire     -> token=42 -> storage accepts
     A resumes     -> token=41 -> storage rejects",
        Default::default(),
    )?;
    assert!(check.passed);
    Ok(())
}
