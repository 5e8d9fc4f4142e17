//! From docs/library.md, "Tokens have to go up with every grant".

use fencelab::{AtEnd, LockError, LockService, Token, TokenSource};
use std::time::Duration;

pub fn main() -> Result<(), LockError> {
    let mut locks = LockService::new(Duration::from_secs(10))?
        .token_source(TokenSource::Global(Token(255)))
        .token_bits(8, AtEnd::Wrap)?; // or AtEnd::Refuse, AtEnd::Epoch

    assert_eq!(locks.acquire("report", "A")?.token, Token(255));
    locks.advance(Duration::from_secs(30))?;
    assert_eq!(locks.acquire("report", "B")?.token, Token(0));
    Ok(())
}
