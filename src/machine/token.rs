//! Fencing tokens, and the sources that mint them.

use crate::{ids::LockId, time::millis};
use core::time::Duration;
use litemap::LiteMap;
use std::{fmt, num::ParseIntError, ops::RangeInclusive, str::FromStr};

/// A fencing token: the number that comes with a grant and travels with every write made under it.
///
/// It is 64 bits wide and serializes as a plain `u64`. No other number in this crate is
/// serialized with 64 bits. So a JSON writer can print each `u64` as a decimal string, a JavaScript binding can turn
/// each `u64` into a `bigint`, and both are exact. A JavaScript `number` would merge 2^53 with
/// 2^53 + 1.
///
/// ```
/// use fencelab::Token;
///
/// let token: Token = "42".parse()?;
/// assert!(token > Token(41));
/// assert_eq!(token.0, 42);
/// # Ok::<(), std::num::ParseIntError>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Token(pub u64);

impl From<u64> for Token {
    fn from(number: u64) -> Self {
        Self(number)
    }
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Parses a decimal number, as the timeline language and JSON write it.
impl FromStr for Token {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<Self, ParseIntError> {
        text.parse().map(Self)
    }
}

/// Where a lock's tokens come from. Each variant's description begins with its spelling in a timeline.
///
/// ```
/// use fencelab::{LockService, Token, TokenSource};
/// use core::time::Duration;
///
/// let shared_counter = TokenSource::Global(Token(41));
/// let locks = LockService::new(Duration::from_secs(10))?.token_source(shared_counter);
/// assert_eq!(locks.acquire("order 1", "A")?.token, Token(41));
/// assert_eq!(locks.acquire("order 2", "B")?.token, Token(42));
/// # Ok::<(), fencelab::LockError>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
pub enum TokenSource {
    /// `from 41`: one counter for this lock; 41 is the first token.
    PerKey(Token),
    /// `global from 41`: one counter shared by all locks that say `global`.
    Global(Token),
    /// `sequence from 41 ahead 32`: a database sequence. When it logs a number, it logs the next 32
    /// with it, as PostgreSQL does. A restart skips what's left of them.
    Sequence {
        /// The first token.
        first: Token,
        /// How many numbers are logged besides the one that's handed out. With 0, not even that one
        /// is, so a restart hands it out again (PostgreSQL bug 6748).
        ahead: u32,
    },
    /// `log from 41`: the index of the grant in a consensus log. The end of a grant takes an index
    /// too, so tokens go up, but with gaps. A renewal takes none. ZooKeeper's zxid behaves like
    /// this. So does the creation revision of an etcd key, although it isn't etcd's log index.
    Log(Token),
    /// `uuid`: unique, but in no meaningful order.
    Uuid,
    /// `client-time`: what the client's clock shows when it asks for the lock, in milliseconds.
    ClientTime,
}

/// A counter for each lock, from 1.
impl Default for TokenSource {
    fn default() -> Self {
        Self::PerKey(Token(1))
    }
}

/// What happens when a counter runs out of bits.
///
/// ```
/// use fencelab::{AtEnd, LockError, LockService};
/// use core::time::Duration;
///
/// let locks = LockService::new(Duration::from_secs(10))?.token_bits(8, AtEnd::Refuse)?;
/// locks.skip_tokens("report", 255)?;
/// assert_eq!(locks.acquire("report", "A"), Err(LockError::NoTokenLeft));
/// # Ok::<(), LockError>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
pub enum AtEnd {
    /// No more grants.
    Refuse,
    /// It restarts from zero, and every old token outranks the new ones.
    Wrap,
    /// It restarts from zero in the next epoch. Tokens compare by epoch first, then by number, like
    /// one number with more bits: with 8 bits, 256 follows 255.
    Epoch,
}

/// The width of a counter with fewer than 64 bits.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Width {
    /// Number of bits: 1 to 63.
    pub bits: u32,
    /// What happens after the last number.
    pub at_end: AtEnd,
}

impl Width {
    /// The numbers of bits that a width can have.
    pub const BITS: RangeInclusive<u32> = 1..=63;

    /// The token for the count `n`; `None` if the bits can't hold it.
    fn fit(self, n: u64) -> Option<u64> {
        let last = 1_u64.checked_shl(self.bits).map_or(u64::MAX, |end| end - 1);
        match self.at_end {
            _ if n <= last => Some(n),
            AtEnd::Refuse => None,
            AtEnd::Wrap => Some(n & last),
            AtEnd::Epoch => Some(n),
        }
    }
}

/// One lock's counter in a snapshot of the lock service.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct CounterImage(Option<u64>);

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Counter {
    source: TokenSource,
    width: Option<Width>,
    /// The next number to mint. Unused by `Global`, `Uuid` and `ClientTime`. `None` once 64 bits
    /// are used up.
    next: Option<u64>,
    /// How many numbers a sequence can still hand out without logging more.
    logged: u32,
}

impl Counter {
    fn new(source: TokenSource) -> Self {
        Self { source, width: None, next: first(source), logged: 0 }
    }

    /// A lock without settings counts from 1.
    fn unset() -> Self {
        Self::new(TokenSource::default())
    }

    /// The token for the count `n`; `None` if the counter's bits can't hold it.
    fn token(self, n: u64) -> Option<Token> {
        self.width.map_or(Some(n), |width| width.fit(n)).map(Token)
    }
}

/// The higher of two counters' next numbers. A counter that has run out stays that way.
fn further(one: Option<u64>, other: Option<u64>) -> Option<u64> {
    Some(one?.max(other?))
}

fn first(source: TokenSource) -> Option<u64> {
    match source {
        TokenSource::PerKey(first) | TokenSource::Global(first) | TokenSource::Log(first) => {
            Some(first.0)
        }
        TokenSource::Sequence { first, .. } => Some(first.0),
        TokenSource::Uuid | TokenSource::ClientTime => Some(0),
    }
}

/// Mints a token for each grant. Only a counter that goes up with every grant is fit for fencing;
/// the other sources are there to show why.
///
/// A [`LeaseManager`](crate::lease::LeaseManager) has its own generator. Use one directly to see
/// what happens to a counter, for example after a restore:
///
/// ```
/// use fencelab::{
///     ids::LockId,
///     time::Ms,
///     token::{Token, TokenGenerator, TokenSource},
/// };
///
/// let lock = LockId(0);
/// let client_clock = Ms(0); // Only `TokenSource::ClientTime` reads it.
/// let mut tokens = TokenGenerator::default();
/// tokens.set_source(lock, TokenSource::PerKey(Token(41)));
///
/// let backup = tokens.image(lock);
/// assert_eq!(tokens.mint(lock, client_clock), Some(Token(41)));
/// assert_eq!(tokens.mint(lock, client_clock), Some(Token(42)));
///
/// // A restored counter repeats its tokens, until you skip those that it may have handed out.
/// tokens.restore(lock, backup);
/// assert_eq!(tokens.mint(lock, client_clock), Some(Token(41)));
/// tokens.skip(lock, 1_000);
/// assert_eq!(tokens.mint(lock, client_clock), Some(Token(1_042)));
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TokenGenerator {
    counters: LiteMap<LockId, Counter>,
    /// The counter shared by all locks that say `global`, once there is one.
    global: Option<Option<u64>>,
    pub(super) uuids_minted: u64,
}

impl TokenGenerator {
    /// Sets the source of this lock's tokens. A counter never moves back: a lock that has one goes on
    /// from there, or from the source's first token if that is higher. Likewise, of several `Global`
    /// sources the highest start wins. To start over, call [`Self::reset`].
    pub fn set_source(&mut self, lock: LockId, source: TokenSource) {
        let mut counter = Counter::new(source);
        if self.counters.contains_key(&lock) {
            counter.next = further(counter.next, self.image(lock).0);
        }
        if let TokenSource::Global(_) = source {
            self.global = Some(further(counter.next, self.global.unwrap_or(counter.next)));
        }
        self.counters.insert(lock, counter);
    }

    /// The locks that have a source, or have been given a token.
    pub fn locks(&self) -> impl Iterator<Item = LockId> + '_ {
        self.counters.keys().copied()
    }

    /// The token that [`Self::mint`] would give next. `None` if the counter has run out, and for
    /// UUIDs and clients' clocks, which have no counter.
    #[must_use]
    pub fn next_token(&self, lock: LockId) -> Option<Token> {
        self.token_after(lock, 0)
    }

    /// The token that a new lock would give first. With a global counter, that depends on the other locks.
    pub(super) fn first_token(&self, source: TokenSource, width: Option<Width>) -> Option<Token> {
        let lock = LockId::default();
        let mut alone = Self { global: self.global, ..Self::default() };
        alone.set_source(lock, source);
        alone.set_width(lock, width);
        alone.next_token(lock)
    }

    /// The next token, once this many other entries have gone into the lock's log, if it has one.
    pub(super) fn token_after(&self, lock: LockId, log_entries: u64) -> Option<Token> {
        let counter = self.counters.get(&lock).copied().unwrap_or_else(Counter::unset);
        let next = self.image(lock).0?;
        match counter.source {
            TokenSource::Uuid | TokenSource::ClientTime => None,
            TokenSource::Log(_) => counter.token(next.checked_add(log_entries)?),
            TokenSource::PerKey(_) | TokenSource::Global(_) | TokenSource::Sequence { .. } => {
                counter.token(next)
            }
        }
    }

    /// Sets the width of this lock's tokens; `None` is 64 bits.
    pub fn set_width(&mut self, lock: LockId, width: Option<Width>) {
        self.counter(lock).width = width;
    }

    fn counter(&mut self, lock: LockId) -> &mut Counter {
        self.counters.entry(lock).or_insert_with(Counter::unset)
    }

    /// The next number to mint, from the lock's own counter or the shared one.
    fn next(&mut self, lock: LockId) -> &mut Option<u64> {
        let Self { counters, global, .. } = self;
        let counter = counters.entry(lock).or_insert_with(Counter::unset);
        match counter.source {
            TokenSource::Global(first) => global.get_or_insert(Some(first.0)),
            _ => &mut counter.next,
        }
    }

    /// Mints the token for a grant of `lock` to a client whose own clock shows `client_clock`.
    ///
    /// [`crate::lease::LeaseManager`] calls this in the same step as the grant, so that tokens are
    /// in grant order (if the source has an order at all), unless the lock is set to mint later.
    ///
    /// Returns `None` when the counter has run out of bits: wrapping around would let every old
    /// holder back in, so the grant has to fail instead.
    pub fn mint(&mut self, lock: LockId, client_clock: impl Into<Duration>) -> Option<Token> {
        let counter = *self.counter(lock);
        match counter.source {
            TokenSource::Uuid => {
                self.uuids_minted += 1;
                return Some(Token(unordered(self.uuids_minted)));
            }
            TokenSource::ClientTime => return counter.token(millis(client_clock.into())),
            TokenSource::Sequence { ahead, .. } => {
                let counter = self.counter(lock);
                counter.logged = counter.logged.checked_sub(1).unwrap_or(ahead);
            }
            TokenSource::PerKey(_) | TokenSource::Global(_) | TokenSource::Log(_) => {}
        }
        let next = self.next(lock);
        let n = (*next)?;
        let token = counter.token(n)?;
        *next = n.checked_add(1);
        Some(token)
    }

    /// The lock's consensus log got an entry that isn't a grant, which takes an index: a grant or a
    /// place in the queue ended.
    pub fn log_entry(&mut self, lock: LockId) {
        if matches!(self.counter(lock).source, TokenSource::Log(_)) {
            self.skip(lock, 1);
        }
    }

    /// Skips this many numbers: the fix after a restore, which an operator types as `bump`. At the
    /// end of 64 bits, there's nothing left to mint.
    pub fn skip(&mut self, lock: LockId, numbers: u64) {
        let next = self.next(lock);
        *next = next.and_then(|n| n.checked_add(numbers));
    }

    /// Resets the counter to its first number, as when it's deleted together with its lock.
    pub fn reset(&mut self, lock: LockId) {
        let source = self.counter(lock).source;
        *self.next(lock) = first(source);
        self.counter(lock).logged = 0;
    }

    /// The service that keeps the counter crashes and restarts. This only affects a sequence: see
    /// [`TokenSource::Sequence`].
    pub fn restart(&mut self, lock: LockId) {
        let counter = self.counter(lock);
        if let TokenSource::Sequence { first, ahead } = counter.source {
            let left = u64::from(std::mem::take(&mut counter.logged));
            counter.next = match ahead {
                0 => counter.next.map(|n| n.saturating_sub(1).max(first.0)),
                _ => counter.next.and_then(|n| n.checked_add(left)),
            };
        }
    }

    /// Takes a snapshot of the counter.
    #[must_use]
    pub fn image(&self, lock: LockId) -> CounterImage {
        let counter = self.counters.get(&lock).copied().unwrap_or_else(Counter::unset);
        CounterImage(match counter.source {
            TokenSource::Global(first) => self.global.unwrap_or(Some(first.0)),
            _ => counter.next,
        })
    }

    /// Copies the counter of `lock` to `half`. From here on, each counts on its own.
    pub fn copy(&mut self, lock: LockId, half: LockId) {
        let mut counter = *self.counter(lock);
        counter.next = *self.next(lock);
        // The half of a shared counter isn't shared any more.
        if let TokenSource::Global(first) = counter.source {
            counter.source = TokenSource::PerKey(first);
        }
        self.counters.insert(half, counter);
    }

    /// Restores the counter from a snapshot: it will mint the same numbers again.
    pub fn restore(&mut self, lock: LockId, image: CounterImage) {
        *self.next(lock) = image.0;
    }
}

/// A stand-in for a UUID: the n-th number of a fixed sequence with no repeats and no order, short
/// enough for the diagram. Multiplying by an odd number permutes the 32-bit numbers, so no two are
/// equal.
fn unordered(n: u64) -> u64 {
    let low = n.wrapping_mul(0x9E37_79B1) & 0xFFFF_FFFF;
    low ^ (low >> 15)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::Ms;

    const L: LockId = LockId(0);
    const M: LockId = LockId(1);

    fn minted(source: TokenSource, clocks: &[u32]) -> Vec<u64> {
        let mut generator = TokenGenerator::default();
        generator.set_source(L, source);
        clocks.iter().filter_map(|&at| generator.mint(L, Ms(at))).map(|token| token.0).collect()
    }

    #[test]
    fn a_counter_follows_the_grants() {
        assert_eq!(minted(TokenSource::PerKey(Token(41)), &[0, 0, 0]), [41, 42, 43]);
    }

    #[test]
    fn keys_count_apart_and_a_global_counter_counts_together() {
        let mut apart = TokenGenerator::default();
        apart.set_source(L, TokenSource::PerKey(Token(100)));
        apart.set_source(M, TokenSource::PerKey(Token(5)));
        assert_eq!(apart.mint(L, Ms(0)), Some(Token(100)));
        assert_eq!(apart.mint(M, Ms(0)), Some(Token(5)));

        let mut together = TokenGenerator::default();
        together.set_source(L, TokenSource::Global(Token(41)));
        together.set_source(M, TokenSource::Global(Token(1)));
        assert_eq!(together.mint(L, Ms(0)), Some(Token(41)));
        assert_eq!(together.mint(M, Ms(0)), Some(Token(42)));
    }

    #[test]
    fn a_counter_goes_on_whatever_source_is_set_next() {
        let sequence = |first| TokenSource::Sequence { first, ahead: 32 };
        let sources = [TokenSource::PerKey, TokenSource::Global, TokenSource::Log, sequence];
        for before in sources {
            for after in sources {
                let mut generator = TokenGenerator::default();
                generator.set_source(L, before(Token(41)));
                assert_eq!(generator.mint(L, Ms(0)), Some(Token(41)));
                generator.set_source(L, TokenSource::Uuid);
                assert_eq!(generator.next_token(L), None);
                generator.set_source(L, after(Token(41)));
                assert_eq!(generator.next_token(L), Some(Token(42)));
                assert_eq!(generator.mint(L, Ms(0)), Some(Token(42)));
                generator.set_source(L, after(Token(100)));
                assert_eq!(generator.mint(L, Ms(0)), Some(Token(100)));
            }
        }
    }

    #[test]
    fn uuids_differ_and_have_no_order() {
        let tokens = minted(TokenSource::Uuid, &[0; 10_000]);
        let mut sorted = tokens.clone();
        sorted.sort_unstable();
        assert_ne!(tokens, sorted);
        sorted.dedup();
        assert_eq!(sorted.len(), 10_000);
        assert!(sorted.iter().all(|token| *token < 1 << 32), "short enough to be drawn");
    }

    #[test]
    fn a_client_clock_that_is_behind_mints_a_smaller_token_later() {
        assert_eq!(minted(TokenSource::ClientTime, &[5_000, 4_000]), [5_000, 4_000]);
    }

    #[test]
    fn the_end_of_64_bits_is_an_end() {
        let tokens = minted(TokenSource::PerKey(Token(u64::MAX - 1)), &[0; 4]);
        assert_eq!(tokens, [u64::MAX - 1, u64::MAX]);
    }

    #[test]
    fn a_sequence_leaves_a_gap_after_a_restart_or_hands_a_number_out_twice() {
        let after_restart = |ahead| {
            let mut generator = TokenGenerator::default();
            generator.set_source(L, TokenSource::Sequence { first: Token(41), ahead });
            let mut tokens = vec![generator.mint(L, Ms(0)), generator.mint(L, Ms(0))];
            generator.restart(L);
            tokens.push(generator.mint(L, Ms(0)));
            tokens.into_iter().flatten().map(|token| token.0).collect::<Vec<_>>()
        };
        assert_eq!(after_restart(10), [41, 42, 52], "what was logged is skipped");
        assert_eq!(after_restart(1), [41, 42, 43], "42 was the last one logged");
        assert_eq!(after_restart(0), [41, 42, 42], "the latest was not");
    }

    #[test]
    fn only_a_log_counts_other_entries() {
        for (source, second) in
            [(TokenSource::Log(Token(41)), 43), (TokenSource::PerKey(Token(41)), 42)]
        {
            let mut generator = TokenGenerator::default();
            generator.set_source(L, source);
            assert_eq!(generator.mint(L, Ms(0)), Some(Token(41)));
            generator.log_entry(L);
            generator.restart(L);
            assert_eq!(generator.mint(L, Ms(0)), Some(Token(second)));
        }
    }

    #[test]
    fn the_end_of_a_width_refuses_wraps_or_begins_an_epoch() {
        let around_the_end = |at_end| {
            let mut generator = TokenGenerator::default();
            generator.set_source(L, TokenSource::PerKey(Token(254)));
            generator.set_width(L, Some(Width { bits: 8, at_end }));
            let tokens = [(); 4].map(|()| {
                let announced = generator.next_token(L);
                assert_eq!(generator.mint(L, Ms(0)), announced);
                announced
            });
            tokens.map(|token| token.map(|token| token.0))
        };
        assert_eq!(around_the_end(AtEnd::Refuse), [Some(254), Some(255), None, None]);
        assert_eq!(around_the_end(AtEnd::Wrap), [Some(254), Some(255), Some(0), Some(1)]);
        assert_eq!(around_the_end(AtEnd::Epoch), [Some(254), Some(255), Some(256), Some(257)]);
    }

    #[test]
    fn a_counter_that_is_reset_or_restored_mints_the_same_again_and_one_that_skips_does_not() {
        for source in [TokenSource::PerKey(Token(41)), TokenSource::Global(Token(41))] {
            let mut generator = TokenGenerator::default();
            generator.set_source(L, source);
            generator.mint(L, Ms(0));
            let image = generator.image(L);
            assert_eq!(generator.mint(L, Ms(0)), Some(Token(42)));
            generator.restore(L, image);
            assert_eq!(generator.mint(L, Ms(0)), Some(Token(42)));
            generator.reset(L);
            assert_eq!(generator.mint(L, Ms(0)), Some(Token(41)));
            generator.skip(L, 1_000);
            assert_eq!(generator.mint(L, Ms(0)), Some(Token(1_042)));
            generator.skip(L, u64::MAX);
            assert_eq!(generator.mint(L, Ms(0)), None);
        }
    }
}
