//! The policies of a store: what it compares before it accepts a write.

use crate::word::words;

words! {
    /// What a store compares before it accepts a write. The texts follow `accepts` in the timeline
    /// language. [`Store`](crate::Store#choosing-a-policy) says which policy to choose.
    ///
    /// ```
    /// use fencelab::Policy;
    ///
    /// assert!(Policy::Greater.is_fence());
    /// assert!(!Policy::Version.is_fence());
    /// ```
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
    #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
    #[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum Policy;

    /// `any`: nothing. Tokens are ignored.
    Any = "any",
    /// `token > seen`: each token is good for one write to a row, and for none after a raise.
    Greater = "token > seen",
    /// `token >= seen`: the newest token can be used for any number of writes, including a repeated
    /// one.
    GreaterOrEqual = "token >= seen",
    /// `token + operation > seen`: the newest token can be used for any number of writes. The client
    /// numbers them from 1, and each number must be higher than the last.
    Operation = "token + operation > seen",
    /// `token >= seen + key`: like `>=`, but a write with a known idempotency key is accepted
    /// without being applied again, whether its token is stale or not.
    Keyed = "token >= seen + key",
    /// `key once`: tokens are ignored, and each idempotency key can be used for one write. Repeats
    /// are accepted without being applied. Many payment providers work like this.
    KeyOnce = "key once",
    /// `token = holder`: only the token last announced to the store. Tokens aren't ordered, so
    /// every takeover has to be announced ([`super::FencedStore::raise`]).
    Holder = "token = holder",
    /// `version = read`: no write since the client read (compare-and-set, an object's generation).
    /// This prevents lost updates, but doesn't check who holds the lock. A write that names no
    /// version is always accepted.
    Version = "version = read",
    /// `content = read`: the row still has the value the client read (an ETag made from the
    /// content). A value that was changed and changed back passes (ABA).
    Content = "content = read",
    /// `absent`: the row has no value yet (`If-None-Match: *`).
    Absent = "absent",
}

impl Policy {
    /// Whether accepted tokens can't go backward on a row, which makes the store a fence. This
    /// holds as long as check and write are one atomic step and the watermark isn't lost.
    #[must_use]
    pub fn is_fence(self) -> bool {
        matches!(self, Self::Greater | Self::GreaterOrEqual | Self::Operation | Self::Keyed)
    }

    /// Whether the store keeps a token for each row.
    #[must_use]
    pub fn keeps_token(self) -> bool {
        self.is_fence() || self == Self::Holder
    }

    /// Whether the store records idempotency keys.
    #[must_use]
    pub fn keeps_keys(self) -> bool {
        matches!(self, Self::Keyed | Self::KeyOnce)
    }
}
