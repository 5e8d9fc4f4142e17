//! From docs/library.md, "A retried payment counts once".

use fencelab::{Policy, Store, Token};
use std::error::Error;

/// Returns the balance that this payment left.
fn pay(bank: &mut Store<u32>, token: Token, key: &str, amount: u32) -> Result<u32, Box<dyn Error>> {
    let raised = bank.raise("account", token);
    if let Some(&left) = bank.recorded(key) {
        return Ok(left); // an earlier try got through, even if this token is stale
    }
    raised?;

    let balance = bank.get("account").ok_or("no such account")?;
    let left = balance.checked_sub(amount).ok_or("the balance is too low")?;
    Ok(bank.write_with_key("account", left, token, key)?.into_inner())
}

pub fn main() -> Result<(), Box<dyn Error>> {
    let mut bank = Store::new(Policy::Keyed).with_row("account", 100);
    pay(&mut bank, Token(41), "payment 1", 30)?; // the reply gets lost
    assert_eq!(pay(&mut bank, Token(42), "payment 2", 50)?, 20);

    assert_eq!(pay(&mut bank, Token(43), "payment 1", 30)?, 70);
    assert_eq!(bank.get("account"), Some(&20));
    Ok(())
}
