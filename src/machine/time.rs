//! Virtual time in whole milliseconds, for timestamps and durations.

use core::time::Duration;
use std::{error::Error, fmt, str::FromStr};

/// A timestamp (since the start of the timeline) or a duration, in milliseconds.
///
/// There's no clock behind it: the caller of a state machine passes in the time. Sums saturate at
/// [`Ms::MAX`] instead of wrapping, so that no text can make time run backward.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Ms(pub u32);

impl Ms {
    /// The start of the timeline, or an empty duration.
    pub const ZERO: Self = Self(0);
    /// The longest time a timeline can contain: one day.
    pub const MAX: Self = Self(24 * 60 * 60 * 1000);
    /// The length of a lease that never expires, and its end. No run gets there.
    pub const FOREVER: Self = Self(u32::MAX);

    /// Adds a duration, up to [`Ms::MAX`].
    #[must_use]
    pub fn plus(self, length: Self) -> Self {
        Self(self.0.saturating_add(length.0)).min(Self::MAX)
    }

    /// When something of this length ends if it starts now. Unlike a sum, that may be [`Ms::FOREVER`].
    pub(crate) fn end_of(self, length: Self) -> Self {
        if length == Self::FOREVER { length } else { self.plus(length) }
    }

    /// Subtracts a duration, down to zero.
    #[must_use]
    pub fn minus(self, length: Self) -> Self {
        Self(self.0.saturating_sub(length.0))
    }
}

/// Parses a duration as the timeline language writes it: `300ms`, `1.5s`, `2m`, `1h`.
impl FromStr for Ms {
    type Err = MsError;

    fn from_str(text: &str) -> Result<Self, MsError> {
        let split = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
        let (number, unit) = text.split_at(split);
        let scale: u64 = match unit {
            "ms" => 1,
            "s" => 1_000,
            "m" => 60_000,
            "h" => 3_600_000,
            "" => return Err(MsError::NoUnit),
            _ => return Err(MsError::BadUnit),
        };
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        if whole.is_empty() || whole.len() > 9 || number.ends_with('.') {
            return Err(if whole.len() > 9 { MsError::TooLong } else { MsError::BadNumber });
        }
        if fraction.len() > 3 || fraction.contains('.') {
            return Err(MsError::BadNumber);
        }
        let whole: u64 = whole.parse().map_err(|_| MsError::BadNumber)?;
        let thousandths: u64 = format!("{fraction:0<3}").parse().map_err(|_| MsError::BadNumber)?;
        if !(thousandths * scale).is_multiple_of(1_000) {
            return Err(MsError::BadNumber);
        }
        let total = whole * scale + thousandths * scale / 1_000;
        match u32::try_from(total) {
            Ok(ms) if ms <= Self::MAX.0 => Ok(Self(ms)),
            _ => Err(MsError::TooLong),
        }
    }
}

/// Converts a real duration to whole milliseconds, rounded down.
impl TryFrom<Duration> for Ms {
    type Error = MsError;

    fn try_from(length: Duration) -> Result<Self, MsError> {
        let ms = u32::try_from(length.as_millis()).map_err(|_| MsError::TooLong)?;
        if ms <= Self::MAX.0 { Ok(Self(ms)) } else { Err(MsError::TooLong) }
    }
}

impl From<Ms> for Duration {
    fn from(length: Ms) -> Self {
        Self::from_millis(length.0.into())
    }
}

/// The whole milliseconds of a real duration, up to the most that 64 bits hold.
pub(crate) fn millis(length: Duration) -> u64 {
    length.as_secs().saturating_mul(1_000).saturating_add(length.subsec_millis().into())
}

/// Why something isn't a valid duration.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MsError {
    /// A number without a unit.
    NoUnit,
    /// A unit other than `ms`, `s`, `m` and `h`.
    BadUnit,
    /// Not a decimal number, or finer than a millisecond.
    BadNumber,
    /// More than [`Ms::MAX`].
    TooLong,
}

impl fmt::Display for MsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NoUnit => "a time needs a unit, such as 10s",
            Self::BadUnit => "the units of time are ms, s, m and h",
            Self::BadNumber => "a time is a decimal number of whole milliseconds, such as 1.5s",
            Self::TooLong => "a time is at most one day",
        })
    }
}

impl Error for MsError {}

/// Prints the shortest form that parses back: `800ms`, `11s`, `1.5s`. [`Ms::FOREVER`] is `forever`.
impl fmt::Display for Ms {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (seconds, rest) = (self.0 / 1_000, self.0 % 1_000);
        match (seconds, rest) {
            _ if *self == Self::FOREVER => f.write_str("forever"),
            (_, 0) => write!(f, "{seconds}s"),
            (0, _) => write!(f, "{rest}ms"),
            _ => {
                let digits = format!("{rest:03}");
                write!(f, "{seconds}.{}s", digits.trim_end_matches('0'))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths_are_read_exactly_or_not_at_all() {
        assert_eq!("1.5s".parse::<Ms>(), Ok(Ms(1_500)));
        assert_eq!("300ms".parse::<Ms>(), Ok(Ms(300)));
        assert_eq!("2m".parse::<Ms>(), Ok(Ms(120_000)));
        assert_eq!("24h".parse::<Ms>(), Ok(Ms::MAX));
        assert_eq!("30".parse::<Ms>(), Err(MsError::NoUnit));
        assert_eq!("3sec".parse::<Ms>(), Err(MsError::BadUnit));
        assert_eq!("1.s".parse::<Ms>(), Err(MsError::BadNumber));
        assert_eq!("0.5ms".parse::<Ms>(), Err(MsError::BadNumber));
        assert_eq!("25h".parse::<Ms>(), Err(MsError::TooLong));
        assert_eq!("99999999999s".parse::<Ms>(), Err(MsError::TooLong));
    }

    #[test]
    fn what_is_printed_is_read_back() {
        for ms in [0, 1, 999, 1_000, 1_010, 59_999, 86_400_000] {
            assert_eq!(Ms(ms).to_string().parse(), Ok(Ms(ms)));
        }
    }

    #[test]
    fn real_time_is_cut_to_milliseconds_and_goes_up_to_a_day() {
        assert_eq!(Ms::try_from(Duration::from_micros(1_999)), Ok(Ms(1)));
        assert_eq!(Ms::try_from(Duration::from(Ms::MAX)), Ok(Ms::MAX));
        assert_eq!(Ms::try_from(Duration::from_millis(86_400_001)), Err(MsError::TooLong));
        assert_eq!(Ms::try_from(Duration::MAX), Err(MsError::TooLong));
    }

    #[test]
    fn sums_stop_at_the_ends() {
        assert_eq!(Ms::MAX.plus(Ms(1)), Ms::MAX);
        assert_eq!(Ms(3).minus(Ms(5)), Ms::ZERO);
    }
}
