//! From docs/library.md, "Test your own worker".

use fencelab::{LockService, Policy, Store, Token};
use std::{cell::RefCell, error::Error, time::Duration};

// Your code, which knows nothing of Fencelab.

trait Backend {
    fn lock(&self, worker: &str) -> Result<u64, Box<dyn Error>>;
    fn save(&self, price: u32, token: u64) -> Result<(), Box<dyn Error>>;
}

fn copy_price(
    backend: &impl Backend,
    worker: &str,
    fetch: impl Fn() -> u32,
) -> Result<(), Box<dyn Error>> {
    let token = backend.lock(worker)?;
    let price = fetch();
    backend.save(price, token)
}

// Your test.

struct FakeBackend {
    locks: RefCell<LockService>,
    prices: RefCell<Store<u32>>,
}

impl Backend for FakeBackend {
    fn lock(&self, worker: &str) -> Result<u64, Box<dyn Error>> {
        Ok(self.locks.borrow_mut().acquire("product 7", worker)?.token.0)
    }

    fn save(&self, price: u32, token: u64) -> Result<(), Box<dyn Error>> {
        Ok(self.prices.borrow_mut().write("product 7", price, Token(token))?)
    }
}

fn assert_newer_price_stays(policy: Policy) {
    let backend = FakeBackend {
        locks: RefCell::new(LockService::new(Duration::from_secs(10)).unwrap()),
        prices: RefCell::new(Store::new(policy)),
    };

    let slow_fetch = || {
        backend.locks.borrow_mut().advance(Duration::from_secs(30)).unwrap();
        copy_price(&backend, "B", || 95).unwrap();
        90
    };
    let late = copy_price(&backend, "A", slow_fetch);

    assert_eq!(backend.prices.borrow().get("product 7"), Some(&95), "A overwrote B's price");
    assert!(late.is_err(), "A has to report that its write was rejected");
}

#[test]
fn passes_with_the_fence() {
    assert_newer_price_stays(Policy::Greater);
}

#[test]
#[should_panic(expected = "A overwrote B's price")]
fn fails_without_the_fence() {
    assert_newer_price_stays(Policy::Any);
}
