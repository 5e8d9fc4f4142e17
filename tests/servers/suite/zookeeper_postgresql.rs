//! ZooKeeper grants the lock, and PostgreSQL stores.

use crate::{POSTGRESQL, ZOOKEEPER, workers};
use fencelab::store::Policy;
use fencelab_test_servers::{recording::Recording, system::zookeeper::SESSION, worker::Worker};

/// A lock lasts as long as its holder's session.
fn begin(policy: Policy) -> (Recording, Worker, Worker) {
    let (run, a, b) = workers::begin(&ZOOKEEPER, &POSTGRESQL, policy);
    (run.with_lease(SESSION), a, b)
}

#[test]
fn a_late_write_is_rejected_with_a_fence() {
    let run = begin(Policy::Greater);
    let story =
        "SIGSTOP stopped A until its session had expired. PostgreSQL rejects its late write.";
    assert_eq!(workers::late_write(run, "zookeeper-postgresql-fence", story), "stale");
}

#[test]
fn a_late_write_overwrites_without_a_fence() {
    let run = begin(Policy::Any);
    let story =
        "SIGSTOP stopped A until its session had expired. Without a fence, B's balance is gone.";
    assert_eq!(workers::late_write(run, "zookeeper-postgresql-no-fence", story), "accepted");
}
