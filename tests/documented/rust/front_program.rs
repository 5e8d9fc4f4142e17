//! From the crate's front page.

pub fn main() -> Result<(), fencelab::Unreadable> {
    let program = "
lock L  lease 10s
store Stock = 1
worker A, B:
  acquire
  read
  if value > 0: write -1
  release
always Stock >= 0";
    let report = fencelab::check(program, Default::default())?.report.expect("it's a program");
    let printed = report.to_string();
    assert!(printed.starts_with("It can go wrong: Stock is -1"));
    assert!(printed.contains("A pause") && printed.contains("Not tried:"));
    Ok(())
}
