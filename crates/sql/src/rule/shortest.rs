//! Finds the shortest pauses with which an order still goes wrong. It tries lengths, so that no
//! script's intervals have to be parsed.

use super::{action::Move, limit::Halt};
use std::time::Duration;

const FIRST_GUESS: Duration = Duration::from_secs(1);
const PRECISION: Duration = Duration::from_millis(1);

/// Runs a way, and says whether it ends as the one that has gone wrong.
pub(crate) type EndsAlike<'e> = dyn FnMut(&[Move]) -> Result<bool, Halt> + 'e;

/// Makes each wait of a way as short as it can be, one after the other.
pub(crate) fn shorten_waits(way: &mut [Move], ends_alike: &mut EndsAlike) -> Result<(), Halt> {
    for place in 0..way.len() {
        let Some(mut enough) = way[place].wait else { continue };
        let mut too_short = None;
        while let Some(guess) = next_guess(too_short, enough) {
            way[place].wait = Some(guess);
            if ends_alike(way)? {
                enough = guess;
            } else {
                too_short = Some(guess);
            }
        }
        way[place].wait = Some(enough);
    }
    Ok(())
}

/// Most leases are far shorter than a long pause, so it doubles before it halves.
fn next_guess(too_short: Option<Duration>, enough: Duration) -> Option<Duration> {
    let Some(too_short) = too_short else { return (!enough.is_zero()).then_some(Duration::ZERO) };
    let half_of_gap = enough.saturating_sub(too_short).as_millis() / 2;
    let middle = too_short + Duration::from_millis(u64::try_from(half_of_gap).ok()?);
    (middle >= too_short + PRECISION).then(|| middle.min((2 * too_short).max(FIRST_GUESS)))
}
