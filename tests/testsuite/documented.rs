//! The Rust examples of the released user docs still compile, and their assertions hold (tests/documented/README.md).

#[path = "../documented/rust/example_compare_policies.rs"]
mod example_compare_policies;
#[path = "../documented/rust/example_fenced_store.rs"]
#[expect(unused_mut, reason = "a `LockService` needed it in 0.2.0")]
mod example_fenced_store;
#[path = "../documented/rust/example_run_timeline.rs"]
mod example_run_timeline;
#[path = "../documented/rust/front_late_write.rs"]
#[expect(unused_mut, reason = "a `LockService` needed it in 0.2.0")]
mod front_late_write;
#[path = "../documented/rust/front_program.rs"]
mod front_program;
#[path = "../documented/rust/front_raise.rs"]
mod front_raise;
#[path = "../documented/rust/front_timeline.rs"]
mod front_timeline;
#[path = "../documented/rust/library_equal_tokens.rs"]
mod library_equal_tokens;
#[path = "../documented/rust/library_late_write.rs"]
#[expect(unused_mut, reason = "a `LockService` needed it in 0.2.0")]
mod library_late_write;
#[path = "../documented/rust/library_own_worker.rs"]
#[expect(clippy::unwrap_used, reason = "the manual's test has it")]
mod library_own_worker;
#[path = "../documented/rust/library_renewal.rs"]
#[expect(unused_mut, reason = "a `LockService` needed it in 0.2.0")]
mod library_renewal;
#[path = "../documented/rust/library_restore.rs"]
#[expect(unused_mut, unused_must_use, reason = "`skip_tokens` returned nothing in 0.2.0")]
mod library_restore;
#[path = "../documented/rust/library_retried_payment.rs"]
mod library_retried_payment;
#[path = "../documented/rust/library_token_order.rs"]
#[expect(unused_mut, reason = "a `LockService` needed it in 0.2.0")]
mod library_token_order;
#[path = "../documented/rust/readme.rs"]
#[expect(unused_mut, reason = "a `LockService` needed it in 0.2.0")]
mod readme;
#[path = "../documented/rust/readme_default_tokens.rs"]
#[expect(unused_mut, reason = "a `LockService` needed it in 0.2.0")]
mod readme_default_tokens;

use std::error::Error;

#[test]
fn the_readme_and_the_front_page() -> Result<(), Box<dyn Error>> {
    front_late_write::main()?;
    front_program::main()?;
    front_raise::main()?;
    front_timeline::main()?;
    readme::main()?;
    readme_default_tokens::main()?;
    Ok(())
}

#[test]
fn the_manual() -> Result<(), Box<dyn Error>> {
    library_equal_tokens::main()?;
    library_late_write::main()?;
    library_renewal::main()?;
    library_restore::main()?;
    library_retried_payment::main()?;
    library_token_order::main()?;
    Ok(())
}

#[test]
fn the_examples() -> Result<(), Box<dyn Error>> {
    example_compare_policies::main();
    example_fenced_store::main()?;
    example_run_timeline::main();
    Ok(())
}
