//! From docs/library.md, "Equal tokens need a rule".

use fencelab::{Policy, Reason, Store, Token};

pub fn main() -> Result<(), Reason> {
    let mut orders = Store::new(Policy::Operation);
    orders.write_with_operation("order 1", "packed", Token(42), 1)?;
    orders.write_with_operation("order 1", "shipped", Token(42), 2)?;

    let repeat = orders.write_with_operation("order 1", "packed", Token(42), 1);
    assert_eq!(repeat, Err(Reason::OldOperation { last: 2 }));
    Ok(())
}
