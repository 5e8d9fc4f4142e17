//! From the crate's front page.

use fencelab::{Policy, Store, Token};

pub fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut stock = Store::new(Policy::Keyed).with_row("kettle", 5);

    stock.raise("kettle", Token(42))?; // B
    let left = *stock.get("kettle").ok_or("no such row")?;
    assert!(stock.write_with_key("kettle", 4, Token(41), "order 1").is_err()); // A is late
    stock.write_with_key("kettle", left - 2, Token(42), "order 2")?;
    assert_eq!(stock.get("kettle"), Some(&3));
    Ok(())
}
