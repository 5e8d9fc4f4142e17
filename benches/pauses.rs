//! What a passing test of tokio workers costs. `web/npm/bench/pauses.mjs` does the same in JavaScript.

use fencelab::{
    Policy, Store,
    test::{EveryPause, Failure, Fault, Worker},
};
use std::time::{Duration, Instant};
use tokio::time::sleep;

/// Waits for the lock, and keeps it with a heartbeat while it adds 1 to this many rows.
async fn count_visits(Worker { locks, store, .. }: Worker<u32>, rows: u32) -> Option<()> {
    let lease = loop {
        match locks.acquire("visits").await {
            Ok(lease) => break lease,
            Err(_) => sleep(Duration::from_secs(2)).await,
        }
    };
    let heartbeat = async {
        loop {
            sleep(Duration::from_secs(3)).await;
            locks.renew(&lease).await.ok();
        }
    };
    let work = async {
        sleep(Duration::from_secs(4)).await;
        for row in (0..rows).map(|row| format!("row {row}")) {
            store.raise(&row, lease.token).await.ok()?;
            let visits = store.get(&row).await.unwrap_or(0);
            store.write(&row, visits + 1, lease.token).await.ok()?;
        }
        Some(())
    };

    let counted = tokio::select! { counted = work => counted, never = heartbeat => never };
    locks.release(&lease).await.ok();
    counted
}

fn main() -> Result<(), Failure> {
    let tests: [(&str, &[&str], u32, &[Fault]); 4] = [
        ("two workers", &["A", "B"], 1, &[]),
        ("three workers", &["A", "B", "C"], 1, &[]),
        ("two workers, with both faults", &["A", "B"], 1, &Fault::ALL),
        ("two workers, with ten rows", &["A", "B"], 10, &[]),
    ];
    println!("\n| passing test in Rust | runs | ms | µs for each request |\n|---|---|---|---|");
    for (name, workers, rows, faults) in tests {
        let store = Store::new(Policy::GreaterOrEqual);
        let test = EveryPause::new(store, workers.iter().copied(), move |worker| {
            count_visits(worker, rows)
        });

        let start = Instant::now();
        let pass = test.faults(faults.iter().copied()).run()?;
        let time = start.elapsed();
        println!(
            "| {name} | {} | {} | {} |",
            pass.runs,
            time.as_millis(),
            (time / pass.requests).as_micros()
        );
    }
    Ok(())
}
