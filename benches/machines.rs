//! What 100,000 grants and writes cost in Rust. `web/npm/bench/speed.mjs` does the same in JavaScript, and compares.

use fencelab::{LockService, Policy, Store};
use std::{
    error::Error,
    hint::black_box,
    time::{Duration, Instant},
};

const ROUNDS: u32 = 100_000;
const TRIES: usize = 9;
const LEASE: Duration = Duration::from_millis(10);

/// Two clients take turns. Each gets the lock after the other's lease has expired, and writes once.
fn grants_and_writes() -> Result<Duration, Box<dyn Error>> {
    let locks = LockService::new(LEASE)?.tokens_from(41);
    let mut prices = Store::new(Policy::Greater);

    let start = Instant::now();
    for round in 0..ROUNDS {
        locks.advance(LEASE)?;
        let client = if round % 2 == 0 { "A" } else { "B" };
        let lease = locks.acquire(black_box("product 7"), client)?;
        prices.write(black_box("product 7"), "95", lease.token)?;
    }
    Ok(start.elapsed())
}

/// Prints the median in milliseconds, and nothing else, because the script reads it.
fn main() -> Result<(), Box<dyn Error>> {
    let mut times = (0..TRIES).map(|_| grants_and_writes()).collect::<Result<Vec<_>, _>>()?;
    times.sort();
    println!("{:.1}", times[TRIES / 2].as_secs_f64() * 1e3);
    Ok(())
}
