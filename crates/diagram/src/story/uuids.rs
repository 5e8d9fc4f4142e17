//! Spells UUIDs in hexadecimal. The core's stand-ins for them are numbers, which would look like a counter's.

use super::{Story, has_uuids};
use fencelab::{timeline::ast::Timeline, token::Token};
use std::ops::RangeInclusive;

/// The stand-ins have 32 bits. A small token comes from another lock's counter.
const STAND_INS: RangeInclusive<u64> = 1_000_000..=0xFFFF_FFFF;

/// A whole token. UUIDs sort the same way as their numbers.
#[must_use]
pub fn token_text(token: Token, timeline: &Timeline) -> String {
    if has_uuids(timeline) && STAND_INS.contains(&token.0) {
        format!("{:08x}", token.0)
    } else {
        token.to_string()
    }
}

impl Story {
    /// One of the core's sentences about this run, with its UUIDs spelled as in the picture.
    #[must_use]
    pub fn with_uuids(&self, mut sentence: String) -> String {
        if !has_uuids(self.timeline()) {
            return sentence;
        }
        let numbers = sentence.split(|sign: char| !sign.is_ascii_digit());
        let mut tokens: Vec<Token> =
            numbers.filter_map(|digits| digits.parse().ok().map(Token)).collect();
        tokens.retain(|token| {
            STAND_INS.contains(&token.0)
                && self.run.events.iter().any(|event| event.kind.token() == Some(*token))
        });
        for token in tokens {
            sentence = sentence.replace(&token.to_string(), &token_text(token, self.timeline()));
        }
        sentence
    }
}
