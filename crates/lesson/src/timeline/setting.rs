//! What a picture doesn't show of a timeline, in plain words: leases, tokens, what stores check, clocks and delays.

mod deciding;

pub use deciding::only_deciding;

use super::names::rename;
use fencelab::{
    clock::Clock,
    ids::{Cast, ClientId, LockId, StoreId},
    lease::{Minting, Reentry},
    say,
    store::{Policy, Scope, Start},
    time::Ms,
    timeline::ast::{
        Action, AskKind, ClientFault, LockFault, LockSpec, Peer, Statement, StoreFault, StoreSpec,
        Timeline, Travel,
    },
    token::{AtEnd, TokenSource},
    wording::Lang,
};

/// Adds a sentence.
macro_rules! tell {
    ($facts:expr, $($words:tt)*) => { $facts.add(say!($facts.lang, $($words)*)) };
}

/// The facts of a timeline, a sentence each. They come from its text alone, so they can't tell how it ends.
pub fn facts_of(mut timeline: Timeline, names: &[(String, String)], lang: Lang) -> Vec<String> {
    rename(&mut timeline.cast, names);
    let timeline = &timeline;
    let cast = &timeline.cast;
    let mut facts = Facts { cast, lang, all: Vec::new() };
    for (lock, spec) in (0..).map(LockId).zip(&timeline.locks) {
        facts.lock(lock, spec);
        if has_tokens(timeline) {
            facts.tokens(spec);
        }
    }
    for (store, spec) in (0..).map(StoreId).zip(&timeline.stores) {
        facts.store(store, spec);
    }
    for (client, spec) in (0..).map(ClientId).zip(&timeline.clients) {
        let name = cast.client(client).to_string();
        facts.clock(&name, spec.clock);
        if spec.counts_from_request == Some(true) {
            tell!(facts, zh: "{name}从发出申请时算租约。", en: "{name} counts its lease from its request.");
        }
    }
    for line in &timeline.lines {
        facts.statement(&line.statement);
    }
    facts.all
}

/// Whether tokens matter: the text says where they come from, or a store looks at them.
#[must_use]
pub fn has_tokens(timeline: &Timeline) -> bool {
    use Policy::{Greater, GreaterOrEqual, Holder, Keyed, Operation};
    let looks = |store: &StoreSpec| {
        matches!(store.policy.value, Greater | GreaterOrEqual | Operation | Keyed | Holder)
    };
    timeline.locks.iter().any(|lock| lock.spans.tokens.start < lock.spans.tokens.end)
        || timeline.stores.iter().any(looks)
}

struct Facts<'a> {
    cast: &'a Cast,
    lang: Lang,
    all: Vec<String>,
}

impl Facts<'_> {
    fn add(&mut self, mut fact: String) {
        // A name such as "the database" can begin a sentence.
        if fact.starts_with("the ") {
            fact.replace_range(..1, "T");
        }
        if !self.all.contains(&fact) {
            self.all.push(fact);
        }
    }

    fn lock(&mut self, lock: LockId, spec: &LockSpec) {
        let name = self.cast.lock(lock);
        let lease = spec.lease.value;
        let nodes = spec.nodes;
        match spec.half_of.map(|whole| self.cast.lock(whole)) {
            Some(whole) => {
                tell!(self, zh: "{name}是{whole}的另一半。", en: "{name} is the other half of {whole}.")
            }
            None if lease == Ms::FOREVER => {
                tell!(self, zh: "{name}永不到期。", en: "{name} never expires.")
            }
            None if self.cast.locks.len() == 1 => {
                tell!(self, zh: "锁{lease}后过期。", en: "The lock expires after {lease}.")
            }
            None => {
                tell!(self, zh: "{name}的租约是{lease}。", en: "Leases on {name} last {lease}.")
            }
        }
        if let Some(delay) = spec.lock_delay.map(|delay| delay.value) {
            tell!(self, zh: "到期后{delay}内不授予锁。", en: "Lock delay after expiry: {delay}.");
        }
        if nodes > 0 {
            tell!(self, zh: "加锁要{nodes}个节点过半同意。", en: "A grant needs a majority of {nodes} nodes.");
        }
        match spec.queue.map(|queue| queue.trusts_lapsed) {
            Some(true) => {
                tell!(self, zh: "申请要排队，轮到时不查资格。", en: "Clients queue, and aren't checked when it's their turn.")
            }
            Some(false) => tell!(self, zh: "申请要排队。", en: "Clients queue for the lock."),
            None => {}
        }
        self.clock(&name.to_string(), spec.clock);
    }

    fn tokens(&mut self, spec: &LockSpec) {
        match spec.tokens.value {
            // The picture shows the numbers.
            TokenSource::PerKey(_) if self.cast.locks.len() == 1 => {}
            TokenSource::PerKey(_) => {
                tell!(self, zh: "每把锁各自计数。", en: "Each lock counts its own tokens.")
            }
            TokenSource::Global(_) => {
                tell!(self, zh: "令牌来自全局计数器。", en: "Tokens come from one global counter.")
            }
            TokenSource::Sequence { ahead: 0, .. } => {
                tell!(self, zh: "令牌来自先发号、后记日志的序列。", en: "A sequence hands out tokens before it logs them.")
            }
            TokenSource::Sequence { .. } => {
                tell!(self, zh: "令牌来自先记日志、后发号的序列。", en: "A sequence logs tokens before it hands them out.")
            }
            TokenSource::Log(_) => {
                tell!(self, zh: "令牌是共识日志的序号。", en: "Tokens are indexes in a consensus log.")
            }
            TokenSource::Uuid => tell!(self, zh: "令牌是UUID。", en: "Tokens are UUIDs."),
            TokenSource::ClientTime => {
                tell!(self, zh: "令牌是客户端的时间。", en: "Tokens are the client's time.")
            }
        }
        match spec.width.map(|width| (width.bits, width.at_end)) {
            Some((bits, AtEnd::Wrap)) => {
                tell!(self, zh: "令牌有{bits}位，用完从0开始。", en: "They have {bits} bits, and wrap around.")
            }
            Some((bits, AtEnd::Refuse)) => {
                tell!(self, zh: "令牌有{bits}位，用完为止。", en: "They have {bits} bits, and can run out.")
            }
            Some((bits, AtEnd::Epoch)) => {
                tell!(self, zh: "令牌有{bits}位，用完就进入下一个epoch。", en: "They have {bits} bits and an epoch.")
            }
            None => {}
        }
        if spec.minting == Minting::Later {
            tell!(self, zh: "加锁和取号分两步。", en: "Getting a token is a separate step.");
        }
        if spec.regrants_same_token || spec.reentry == Reentry::SameToken {
            tell!(self, zh: "同一客户端再次加锁，令牌不变。", en: "A client that acquires again keeps its token.");
        }
        if spec.reentry == Reentry::NewToken {
            tell!(self, zh: "持有者重入时换新令牌。", en: "A holder that acquires again gets a new token.");
        }
    }

    fn store(&mut self, store: StoreId, spec: &StoreSpec) {
        let name = self.cast.store(store);
        match spec.policy.value {
            Policy::Any => {
                tell!(self, zh: "{name}不检查，谁写都接受。", en: "{name} checks nothing.")
            }
            Policy::Greater => {
                tell!(self, zh: "{name}只接受高于水位的令牌。", en: "{name} accepts only tokens above its watermark.")
            }
            Policy::GreaterOrEqual => {
                tell!(self, zh: "{name}接受等于或高于水位的令牌。", en: "{name} accepts tokens at or above its watermark.")
            }
            Policy::Operation => {
                tell!(self, zh: "{name}先比令牌，令牌相同再比操作编号。", en: "{name} compares tokens, and operation numbers if those are equal.")
            }
            Policy::Keyed => {
                tell!(self, zh: "{name}拒绝低于水位的令牌，还按幂等键去重。", en: "{name} rejects tokens below its watermark, and remembers idempotency keys.")
            }
            Policy::KeyOnce => {
                tell!(self, zh: "{name}不看令牌，只按幂等键去重。", en: "{name} ignores tokens, and remembers idempotency keys.")
            }
            Policy::Holder if spec.keeps.is_some() => {
                tell!(self, zh: "锁就存在{name}里，只有持有者能写。", en: "{name} keeps the lock, and accepts only its holder.")
            }
            Policy::Holder => {
                tell!(self, zh: "{name}只认最后单独发来的令牌。", en: "{name} accepts only the token it was told last.")
            }
            Policy::Version => {
                tell!(self, zh: "{name}要求版本和读到的一样。", en: "{name} requires the version that was read.")
            }
            Policy::Content => {
                tell!(self, zh: "{name}要求内容和读到的一样。", en: "{name} requires the content that was read.")
            }
            Policy::Absent => {
                tell!(self, zh: "{name}只允许创建新的行。", en: "{name} only creates rows that don't exist.")
            }
        }
        match spec.scope {
            Scope::Row if self.cast.rows.len() <= 2 => {}
            Scope::Row => tell!(self, zh: "每行单独检查。", en: "Each row stands alone."),
            Scope::Shared => {
                tell!(self, zh: "所有行共用一个水位。", en: "All rows share one watermark.")
            }
            Scope::Lock => {
                tell!(self, zh: "每把锁各有一个水位。", en: "Each lock has its own watermark.")
            }
        }
        match spec.start {
            Start::Nothing => {}
            Start::Null => tell!(self, zh: "水位起初是NULL。", en: "The watermark starts as NULL."),
            Start::Seen(token) => {
                tell!(self, zh: "水位起初是{token}。", en: "The watermark starts at {token}.")
            }
        }
        if spec.volatile {
            tell!(self, zh: "水位只在内存里。", en: "The watermark is only in memory.");
        }
        for row in spec.rows.iter().flatten().map(|row| self.cast.row(*row)) {
            tell!(self, zh: "{name}里有{row}这一行。", en: "{name} has the row {row}.");
        }
        for value in spec.data.iter().map(|(_, value)| self.cast.value(*value)) {
            tell!(self, zh: "{name}里原来存的是{value}。", en: "{name} starts with “{value}”.");
        }
        if let Some(gap) = spec.gap.map(|gap| gap.value) {
            tell!(self, zh: "{name}先检查，{gap}后才写入。", en: "{name} checks first, and writes {gap} later.");
        }
        if let Some(forward) = &spec.forwards {
            let to = self.cast.store(forward.to);
            let after = forward.after.map_or(Ms::ZERO, |after| after.value);
            if forward.in_order {
                tell!(self, zh: "{name}把请求逐个转给{to}，每个要{after}。", en: "{name} forwards to {to} in order, which takes {after}.");
            } else {
                tell!(self, zh: "{name}把请求转给{to}，要{after}才到。", en: "{name} forwards to {to}, which takes {after}.");
            }
        }
    }

    fn clock(&mut self, name: &str, Clock { offset_ms, rate_percent }: Clock) {
        let by = Ms(offset_ms.unsigned_abs());
        match offset_ms {
            ..0 => tell!(self, zh: "{name}的时钟慢{by}。", en: "{name}'s clock is {by} behind."),
            0 => {}
            1.. => tell!(self, zh: "{name}的时钟快{by}。", en: "{name}'s clock is {by} ahead."),
        }
        if rate_percent != 100 {
            tell!(self, zh: "{name}的时钟是正常速度的{rate_percent}%。", en: "{name}'s clock runs at {rate_percent}%.");
        }
    }

    fn statement(&mut self, statement: &Statement) {
        let name = statement
            .subject()
            .map(|client| self.cast.client(client).to_string())
            .unwrap_or_default();
        match statement {
            Statement::Do(_, action) => self.action(&name, action),
            Statement::ClientFault(_, ClientFault::Partition { from, .. }) => {
                for peer in from {
                    let peer = match *peer {
                        Peer::Lock(lock) => self.cast.lock(lock),
                        Peer::Store(store) => self.cast.store(store),
                    };
                    tell!(self, zh: "{name}断网后连不上{peer}。", en: "{name} gets cut off from {peer}.");
                }
            }
            Statement::LockFault(_, LockFault::Failover { losing: lag @ Ms(1..), .. }, _) => {
                tell!(self, zh: "副本落后{lag}。", en: "The replica is {lag} behind.")
            }
            Statement::LockFault(_, LockFault::Restore { bump: bump @ 1.. }, _) => {
                tell!(self, zh: "恢复时跳过{bump}个令牌。", en: "The restore skips {bump} tokens.")
            }
            Statement::StoreFault(_, StoreFault::Restore { raising: true }) => {
                tell!(self, zh: "恢复时保留较高的水位。", en: "The restore keeps the higher watermark.")
            }
            // The picture has all there is to say.
            _ => {}
        }
    }

    fn action(&mut self, name: &str, action: &Action) {
        let write = match action {
            Action::Write(write) => write,
            Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded) => {
                tell!(self, zh: "{name}先问锁服务，确认持锁才写。", en: "{name} writes only if the lock service says yes.");
                &guarded.write
            }
            Action::Ask(ask) => {
                if ask.kind == AskKind::ReleaseUnchecked {
                    tell!(self, zh: "{name}释放时不核对持有者。", en: "{name} releases without checking the owner.");
                }
                if let Some(delay) = ask.reply_delay.map(|delay| delay.value) {
                    tell!(self, zh: "给{name}的响应要{delay}才到。", en: "The reply to {name} takes {delay}.");
                }
                return self.travel(
                    &say!(self.lang, zh: "{name}的请求", en: "{name}'s request"),
                    &ask.travel,
                );
            }
            Action::Retry(travel) => {
                return self
                    .travel(&say!(self.lang, zh: "{name}的重试", en: "{name}'s retry"), travel);
            }
            Action::Work(job) => {
                let length = job.length.value;
                tell!(self, zh: "{name}的任务要{length}。", en: "{name}'s job takes {length}.");
                if let Some(every) = job.renewing.map(|every| every.value) {
                    tell!(self, zh: "{name}每{every}续期一次。", en: "{name} renews every {every}.");
                }
                if job.while_held {
                    tell!(self, zh: "{name}发现丢了锁就停下。", en: "{name} stops if it finds that it lost the lock.");
                }
                return;
            }
            Action::Mint(_)
            | Action::Check(_)
            | Action::Raise { .. }
            | Action::Pause(_)
            | Action::Read { .. } => {
                return;
            }
        };
        let value = self.cast.value(write.value);
        let amount = write.value.number().unsigned_abs();
        let what = if !write.adds {
            say!(self.lang, zh: "{name}写“{value}”的请求", en: "{name}'s write of “{value}”")
        } else if write.value.number() < 0 {
            say!(self.lang, zh: "{name}扣{amount}的请求", en: "{name}'s request to take {amount}")
        } else {
            say!(self.lang, zh: "{name}加{amount}的请求", en: "{name}'s request to add {amount}")
        };
        if write.from_read {
            tell!(self, zh: "{name}用先前读到的值算出新值。", en: "{name} computes its new value from what it read.");
        }
        if let Some(number) = write.operation {
            tell!(self, zh: "{what}是第{number}号操作。", en: "{what} is operation {number}.");
        }
        if let Some(key) = write.key.map(|key| self.cast.key(key)) {
            tell!(self, zh: "{what}以{key}为幂等键。", en: "{what} has the key {key}.");
        }
        self.travel(&what, &write.travel);
    }

    fn travel(&mut self, what: &str, travel: &Travel) {
        if let Some(delay) = travel.delay.map(|delay| delay.value) {
            tell!(self, zh: "{what}要{delay}才到。", en: "{what} takes {delay} to arrive.");
        }
        if let Some(after) = travel.copy.map(|copy| copy.value) {
            tell!(self, zh: "{what}在{after}后再次送达。", en: "{what} arrives again {after} later.");
        }
        if travel.lost {
            tell!(self, zh: "{what}在路上丢了。", en: "{what} is lost on the way.");
        }
        if travel.reply_lost {
            tell!(self, zh: "{what}送到了，但响应丢了。", en: "{what} arrives, but the reply is lost.");
        }
    }
}

#[cfg(test)]
mod tests {
    use fencelab::{timeline::parse, wording::Lang};

    #[test]
    fn a_lost_reply_that_decides_nothing_is_left_out() {
        let text = "store S = \"100\" accepts key once\nA write -30 key \"a\" reply lost\nA retry\nB write -50 key \"b\"";
        let simplest = super::deciding::only_deciding(text, "expect S = \"20\"");
        assert_eq!(
            super::facts_of(simplest, &[], Lang::Zh).concat(),
            "S不看令牌，只按幂等键去重。S里原来存的是100。A扣30的请求以a为幂等键。B扣50的请求以b为幂等键。"
        );
    }

    #[test]
    fn each_setting_changes_the_facts() {
        let settings = [
            ("lock L", "lease 3s,tokens uuid,tokens client-time,lock-delay 2s,queue,rate 60%"),
            ("lock L", "tokens log from 5,tokens uuid minted later,tokens uuid regrant same-token"),
            (
                "store S",
                "accepts token > seen,accepts token >= seen,accepts absent,gap 2s,watermark shared",
            ),
            ("A write \"x\"", "delay 2s,lost,reply lost,copy after 2s,key \"k\",operation 2"),
        ];
        let plain = "lock L\nstore S\nA acquire\nA write \"x\"";
        for lang in Lang::ALL {
            let mut seen = vec![super::facts_of(parse(plain).timeline, &[], lang)];
            for (line, all) in settings {
                for setting in all.split(',') {
                    let parsed = parse(&plain.replace(line, &format!("{line} {setting}")));
                    let facts = super::facts_of(parsed.timeline.clone(), &[], lang);
                    assert!(parsed.is_readable() && !seen.contains(&facts), "{setting}: {facts:?}");
                    seen.push(facts);
                }
            }
        }
    }
}
