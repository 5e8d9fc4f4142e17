//! Tests a payment worker under every pause and with lost replies. Without an idempotency key, a retry pays twice.
//!
//! Run it with `cargo run --example every_pause --features tokio`.

use fencelab::{
    Lease, Policy, Store, Token,
    test::{EveryPause, Failure, Fault, Pass, Worker},
};
use std::time::Duration;
use tokio::time::sleep;

// Your code, which knows nothing of Fencelab.

/// A lock service and a database. A call that fails may or may not have taken effect.
trait Backend {
    type Lock;
    async fn lock(&self) -> Option<(Self::Lock, u64)>;
    async fn unlock(&self, lock: Self::Lock);
    /// Shuts out older tokens, and then reads the balance.
    async fn balance(&self, token: u64) -> Option<u32>;
    async fn set_balance(&self, balance: u32, token: u64, key: &str) -> Option<()>;
}

async fn pay(backend: impl Backend, payment: &str, amount: u32) {
    loop {
        if let Some((lock, token)) = backend.lock().await {
            let paid = withdraw(&backend, token, payment, amount).await;
            backend.unlock(lock).await;
            if paid.is_some() {
                return;
            }
        }
        sleep(Duration::from_secs(1)).await;
    }
}

async fn withdraw(backend: &impl Backend, token: u64, payment: &str, amount: u32) -> Option<()> {
    let balance = backend.balance(token).await?;
    backend.set_balance(balance - amount, token, payment).await
}

// Your test.

impl Backend for Worker<u32> {
    type Lock = Lease;

    async fn lock(&self) -> Option<(Lease, u64)> {
        let lease = self.locks.acquire("account").await.ok()?;
        let token = lease.token.0;
        Some((lease, token))
    }

    async fn unlock(&self, lock: Lease) {
        self.locks.release(&lock).await.ok();
    }

    async fn balance(&self, token: u64) -> Option<u32> {
        self.store.raise("account", Token(token)).await.ok()?;
        self.store.get("account").await
    }

    async fn set_balance(&self, balance: u32, token: u64, key: &str) -> Option<()> {
        self.store.write_with_key("account", balance, Token(token), key).await.ok().map(drop)
    }
}

fn each_payment_counts_once(policy: Policy) -> Result<Pass, Failure> {
    let store = Store::new(policy).with_row("account", 100);
    let worker = |worker: Worker<u32>| async move {
        let payment = format!("payment {}", worker.name);
        pay(worker, &payment, 30).await;
    };
    EveryPause::new(store, ["A", "B"], worker)
        .faults([Fault::LostReply])
        .check(|ending| assert_eq!(ending.rows["account"], 40))
        .run()
}

/// Prints the run in which a payment counts twice, and then the pass of the fix.
pub fn main() -> Result<(), Failure> {
    // This store checks the token, and ignores the key.
    let failure = each_payment_counts_once(Policy::GreaterOrEqual).expect_err("a retry pays twice");
    println!("{failure}\n");

    println!("{}", each_payment_counts_once(Policy::Keyed)?);
    Ok(())
}
