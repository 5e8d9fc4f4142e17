//! Why a call to a `LockService` failed.

use crate::{
    lang::{Lang, say},
    time::millis,
};
use core::time::Duration;
use std::{error::Error, fmt};

/// Why a [`LockService`](super::LockService) denied a request, or refused an argument.
///
/// ```
/// use fencelab::{LockError, LockService};
/// use core::time::Duration;
///
/// let locks = LockService::new(Duration::from_secs(10))?;
/// locks.acquire("report", "A")?;
/// assert_eq!(locks.acquire("report", "B"), Err(LockError::Held { by: "A".into() }));
/// # Ok::<(), LockError>(())
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
pub enum LockError {
    /// A lease on this lock is still valid.
    Held {
        /// The holder, which may be the client that asks.
        by: String,
    },
    /// A lease has expired, and the [lock delay](super::LockOptions::lock_delay) after it isn't over.
    LockDelay {
        /// When the delay ends.
        until: Duration,
    },
    /// The lease has expired, was released, was lost in a restore, or is another service's.
    NotHolder,
    /// The lock's counter has run out of numbers.
    NoTokenLeft,
    /// Neither the request, the lock nor the service says how long the lease lasts.
    NoLease,
    /// No lock has this name, and the service has no lease for new locks.
    UnknownLock(String),
    /// The client holds the lock, and also has an earlier lease that it never released.
    Ambiguous,
    /// The request's time, or what the clock shows, is earlier than the service's time.
    TimeWentBack {
        /// The service's time.
        now: Duration,
    },
    /// The time would go beyond [the limit](super::LockService::TIME_MAX).
    TimeLimit,
    /// This lease length isn't whole milliseconds from 1 ms to 45 days, or [for ever](super::Lease::FOREVER).
    InvalidLease(Duration),
    /// This lock delay isn't whole milliseconds up to 24 hours.
    InvalidLockDelay(Duration),
    /// This number of bits isn't from 1 to 63.
    InvalidBits(u32),
}

impl LockError {
    /// The message in Chinese or English. `Display` prints the English one.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        match self {
            Self::Held { by } => {
                say!(lang, zh: "“{by}”持有这把锁", en: "the lock is held by \"{by}\"")
            }
            Self::LockDelay { until } => {
                let until = millis(*until);
                say!(lang, zh: "锁延迟到{until} ms才结束", en: "the lock delay lasts until {until} ms")
            }
            Self::NotHolder => say!(lang,
                zh: "租约已经结束，或者是别的锁服务发的",
                en: "the lease has ended, or is another service's"),
            Self::NoTokenLeft => {
                say!(lang, zh: "令牌已经用完", en: "the lock's counter has run out of tokens")
            }
            Self::NoLease => say!(lang,
                zh: "这把锁没有租约长度：请在请求里、define里，或者创建锁服务时写明",
                en: "this lock has no lease length: name one in the request, in define, or when you create the lock service"),
            Self::UnknownLock(lock) => say!(lang,
                zh: "没有叫“{lock}”的锁：请先用define定义",
                en: "there is no lock \"{lock}\": define it first"),
            Self::Ambiguous => say!(lang,
                zh: "这个客户端还有另一个没释放的租约（也可能是恢复备份带回的），只凭名字分不清是哪一个：请传入acquire返回的租约",
                en: "this client has another lease that it never released, or that a restore brought back, so its name could mean either: pass the lease that acquire returned"),
            Self::TimeWentBack { now } => {
                let now = millis(*now);
                say!(lang,
                    zh: "时间不能倒流：锁服务的时间已经是{now} ms。如果测试重置了时钟，请新建一个锁服务",
                    en: "time can't go backward: the lock service is already at {now} ms. If your test has reset its clock, make a new lock service")
            }
            Self::TimeLimit => say!(lang,
                zh: "时间最多到一亿天（8.64e15 ms）",
                en: "time ends after 100 million days (8.64e15 ms)"),
            Self::InvalidLease(lease) if !lease.subsec_nanos().is_multiple_of(1_000_000) => {
                say!(lang,
                zh: "租约必须是整数毫秒：请先取整",
                en: "a lease lasts whole milliseconds: round it first")
            }
            Self::InvalidLease(_) => say!(lang,
                zh: "租约必须是1 ms到45天，或者永不过期（Lease::FOREVER，JavaScript里是Infinity）",
                en: "a lease lasts from 1 ms to 45 days, or for ever (Lease::FOREVER, or Infinity in JavaScript)"),
            Self::InvalidLockDelay(_) => say!(lang,
                zh: "锁延迟必须是整数毫秒，最长24小时",
                en: "a lock delay lasts whole milliseconds, up to 24 hours"),
            Self::InvalidBits(bits) => say!(lang,
                zh: "令牌的位数必须在1到63之间，不能是{bits}",
                en: "a narrow counter has from 1 to 63 bits, not {bits}"),
        }
    }
}

impl fmt::Display for LockError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence(Lang::En))
    }
}

impl Error for LockError {}
