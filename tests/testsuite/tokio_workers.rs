//! `fencelab::test` runs ordinary tokio workers. `pauses.rs` tests the rules, and this tests the driver.

use fencelab::{
    Lease, Policy, Store,
    test::{EveryPause, Failure, FailureKind, Fault, LockClient, Pass, Worker},
};
use std::{
    hash::{BuildHasher, RandomState},
    sync::{Arc, Mutex, mpsc},
    time::Duration,
};
use tokio::time::{interval, sleep, timeout};

const SECOND: Duration = Duration::from_secs(1);

/// Nobody can seed this, as with the crate `rand`.
fn random() -> u64 {
    RandomState::new().hash_one(0)
}

async fn wait_for_lock(locks: &LockClient) -> Lease {
    loop {
        match locks.acquire("visits").await {
            Ok(lease) => return lease,
            Err(_) => sleep(SECOND + Duration::from_millis(random() % 2_000)).await,
        }
    }
}

/// Has a jittered backoff, a random key, a spawned heartbeat and a timeout.
async fn count_visit(Worker { locks, store, .. }: Worker<u32>, raises: bool) -> bool {
    let lease = wait_for_lock(&locks).await;
    let token = lease.token;
    let heartbeat = tokio::spawn({
        let (locks, lease) = (locks.clone(), lease.clone());
        async move {
            let mut ticks = interval(3 * SECOND);
            while locks.renew(&lease).await.is_ok() {
                ticks.tick().await;
            }
        }
    });

    let count = async {
        if raises {
            timeout(5 * SECOND, store.raise("visits", token)).await.ok()?.ok()?;
        }
        let visits = store.get("visits").await?;
        sleep(Duration::from_millis(2_000 + random() % 2_000)).await;
        store.write_with_key("visits", visits + 1, token, &random().to_string()).await.ok()
    };
    let is_counted = count.await.is_some();
    heartbeat.abort();
    locks.release(&lease).await.ok();
    is_counted
}

fn store() -> Store<u32> {
    Store::new(Policy::Keyed).with_row("visits", 0)
}

fn test<Work: Future<Output = ()> + 'static>(
    worker: impl Fn(Worker<u32>) -> Work + Send + Sync + 'static,
) -> Result<Pass, Failure> {
    EveryPause::new(store(), ["A", "B"], worker).run()
}

fn kind(result: Result<Pass, Failure>) -> Option<FailureKind> {
    result.err().map(|failure| failure.kind)
}

#[test]
fn an_unfenced_read_is_found_at_its_line_and_replayed() {
    let test = || EveryPause::new(store(), ["A", "B"], |worker| count_visit(worker, false));
    let failure = test().run().expect_err("the read isn't fenced");
    let line = include_str!("tokio_workers.rs")
        .lines()
        .position(|line| line.contains("store.write_with_key"));
    let place = format!(
        "before its write arrives (tests/testsuite/tokio_workers.rs:{}",
        line.expect("it's above") + 1
    );
    assert!(failure.message.contains(&place), "{failure}");

    let again = test().replay(&failure.replay.expect("one run has failed")).run();
    assert_eq!(again.map_err(|failure| (failure.kind, failure.runs)), Err((FailureKind::Harm, 1)));
}

#[test]
fn its_fix_holds_with_crashes_too() -> Result<(), Failure> {
    let mut crashes = 0;
    let pass = EveryPause::new(store(), ["A", "B"], |worker| count_visit(worker, true))
        .faults([Fault::Crash])
        .check(|ending| {
            let counted = ending.results.values().filter(|is_counted| **is_counted).count();
            let unknown = usize::from(ending.crashed.is_some());
            assert!((counted..=counted + unknown).contains(&(ending.rows["visits"] as usize)));
            assert_eq!(ending.results.len() + unknown, 2);
            crashes += unknown;
        })
        .run()?;
    assert!(crashes > 100 && pass.message.contains("one long pause and one crash"), "{pass}");
    Ok(())
}

#[tokio::test]
async fn a_worker_may_panic_after_a_rejection_but_not_without_one() {
    let unwraps = test(async |Worker { locks, store, .. }| {
        let lease = wait_for_lock(&locks).await;
        store
            .write_with_key("visits", 1, lease.token, &random().to_string())
            .await
            .expect("it's not late");
        locks.release(&lease).await.ok();
    });
    assert_eq!(kind(unwraps), None);

    let failure = test(async |worker| assert_eq!(worker.store.get("visits").await, None, "a slip"))
        .expect_err("it panics");
    assert!(failure.kind == FailureKind::Threw && failure.message.contains("a slip"), "{failure}");
}

#[test]
fn a_spawned_task_may_panic_after_a_refusal_but_not_without_one() {
    let with_task = |is_buggy: bool| {
        test(move |worker: Worker<u32>| async move {
            tokio::spawn(async move { assert!(!is_buggy, "a slip") });
            let lease = wait_for_lock(&worker.locks).await;
            let (locks, renewed) = (worker.locks.clone(), lease.clone());
            tokio::spawn(async move { locks.renew(&renewed).await.expect("it's still held") });
            worker.store.write_with_key("visits", 1, lease.token, &worker.name).await.ok();
            sleep(SECOND).await;
            worker.locks.release(&lease).await.ok();
        })
    };

    let pass = with_task(false).expect("a renewal fails only after a pause");
    assert!(pass.message.contains("such as: it's still held"), "{pass}");
    assert!(pass.message.ends_with("std's Instant or SystemTime."), "{pass}");
    let failure = with_task(true).expect_err("nobody awaits the task that panics");
    assert!(failure.kind == FailureKind::Threw && failure.message.contains("a slip"), "{failure}");
}

#[test]
fn a_worker_that_never_ends_is_told_so() {
    let waits = test(async |_| std::future::pending().await).expect_err("it waits for ever");
    assert!(waits.message.starts_with("A never ends"), "{waits}");

    let keeps_lock = test(
        async |Worker { locks, .. }| {
            while locks.acquire_for("visits", Lease::FOREVER).await.is_err() {}
        },
    );
    assert!(
        keeps_lock.is_err_and(|failure| failure.message.starts_with("B keeps sending requests"))
    );

    let (unblock, blocked) = mpsc::channel::<()>();
    let blocked = Arc::new(Mutex::new(blocked));
    let blocks = test(move |_| {
        blocked.lock().expect("nobody panics").recv().ok();
        async {}
    });
    assert_eq!(kind(blocks), Some(FailureKind::NeverEnds));
    drop(unblock);
}

#[test]
fn state_of_the_test_is_reset_or_noticed() {
    let emails = Arc::new(Mutex::new(0));
    let sent = || *emails.lock().expect("nobody panics");
    let test = || {
        let emails = Arc::clone(&emails);
        let worker = move |Worker { locks, .. }| {
            let emails = Arc::clone(&emails);
            async move {
                if locks.acquire_for("email", Lease::FOREVER).await.is_ok() {
                    *emails.lock().expect("nobody panics") += 1;
                }
            }
        };
        let no_store: Store<u32> = Store::new(Policy::Any);
        EveryPause::new(no_store, ["A", "B"], worker).check(|_| assert_eq!(sent(), 1))
    };

    let leaks = test().run().expect_err("the second run counts on");
    assert!(leaks.message.contains("The same run passed the first time"), "{leaks}");
    assert_eq!(kind(test().before_run(|| *emails.lock().expect("nobody panics") = 0).run()), None);
}

#[test]
fn a_task_that_outlives_its_worker_is_paused_too() {
    let result = test(async |Worker { name, locks, store }| {
        let lease = wait_for_lock(&locks).await;
        tokio::spawn(async move {
            let visits = store.get("visits").await?;
            sleep(SECOND).await;
            store.write_with_key("visits", visits + 1, lease.token, &name).await.ok()?;
            locks.release(&lease).await.ok()
        });
    });
    assert_eq!(kind(result), Some(FailureKind::Harm));
}

#[test]
fn a_worker_wakes_right_after_its_own_timeout() {
    let retries_once = async |Worker { locks, store, .. }: Worker<u32>| {
        let lease = locks.acquire("visits").await.ok()?;
        let count = async || {
            store.raise("visits", lease.token).await.ok()?;
            store.write("visits", store.get("visits").await? + 1, lease.token).await.ok()
        };
        if timeout(2 * SECOND, count()).await.is_err() {
            timeout(2 * SECOND, count()).await.ok();
        }
        locks.release(&lease).await.ok()
    };
    let store = Store::new(Policy::GreaterOrEqual).with_row("visits", 0);
    let test = EveryPause::new(store, ["A", "B"], retries_once)
        .check(|ending| assert!(ending.rows["visits"] <= 2));
    assert!(test.run().is_err_and(|failure| failure.message.contains(r#"rows: {"visits": 3}"#)));
}

#[test]
fn a_row_with_a_random_name_is_unrepeatable() {
    let result =
        test(async |worker| assert_eq!(worker.store.get(&random().to_string()).await, None));
    assert_eq!(kind(result), Some(FailureKind::Unrepeatable));
}
