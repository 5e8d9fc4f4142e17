//! The result of a test, and its sentences.

use super::{
    plan::{Fault, LEASE_MAX, Plan, REQUESTS_MAX, STEPS_MAX, TURNS_MAX},
    step::Trouble,
};
use crate::{
    lang::{Lang, pick, say},
    printable::Printable,
    time::Ms,
    timeline::{ast::Harm, limits::WORKERS_MAX, spell_time},
    word::words,
    wording::grouped,
};
use std::{error::Error, fmt};

/// A longer timeline is shown without its middle.
const SHOWN_LINES_MAX: usize = 60;
/// Enough lines of the user's code to get through an adapter and a helper to the worker.
const PLACES_MAX: usize = 3;

/// No run went wrong. Print this to see what was tried, and what wasn't.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Pass {
    /// How many runs were tried.
    pub runs: u32,
    /// How many requests the workers sent in all of those.
    pub requests: u32,
    /// What was tried, and what wasn't.
    pub message: String,
}

words! {
    /// Why a test failed.
    #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
    #[non_exhaustive]
    pub enum FailureKind;

    /// A run has harm that isn't allowed, such as a lost write.
    Harm = "harm",
    /// Your own check failed after a run.
    Check = "check",
    /// A worker threw or panicked, although nothing had gone wrong for it.
    Threw = "threw",
    /// A worker never ends, or waits for real I/O.
    NeverEnds = "never-ends",
    /// No two workers met, so no run could have failed.
    NothingAtRisk = "nothing-at-risk",
    /// The same run sent other requests when it was repeated.
    Unrepeatable = "unrepeatable",
    /// The test reached a limit, and proves nothing.
    Stopped = "stopped",
    /// A setting of the test, or a request of a worker, is wrong.
    BadSetup = "bad-setup",
}

/// A test has failed. `Debug` prints the message too, so a test can return this, or call `unwrap`.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Failure {
    /// Why it has failed.
    pub kind: FailureKind,
    /// The headline, the pause and its place in your code, the steps, and how to run them again.
    pub message: String,
    /// The run that has failed, as a timeline for `fencelab draw`, the lab or a figure.
    pub timeline: Option<String>,
    /// The value that replays only that run.
    pub replay: Option<String>,
    /// How many runs were tried.
    pub runs: u32,
}

impl fmt::Display for Pass {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl fmt::Debug for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl Error for Failure {}

/// What is wrong, apart from harm.
pub(super) enum Complaint<'c> {
    WorkerCount,
    SameName(&'c str),
    UsedStore,
    UnreadableReplay(&'c str),
    UnreachedReplay,
    InvalidLease(&'c str),
    Check(&'c str),
    Threw { worker: &'c str, error: &'c str },
    Slip { worker: &'c str, error: &'c str },
    Uncaught(&'c str),
    TaskPanicked(&'c str),
    KeepsSending(&'c str),
    Stuck(&'c str),
    Blocked,
    Unrepeatable { worker: &'c str, call: &'c str, target: &'c str },
    NeverMet,
    MetOnlyOnLock,
    NothingWritten,
    TooManyRequests { runs: u32 },
    TooLarge(&'c str),
    Disagreement,
}

impl Complaint<'_> {
    pub(super) fn kind(&self) -> FailureKind {
        match self {
            Self::WorkerCount
            | Self::SameName(_)
            | Self::UsedStore
            | Self::UnreadableReplay(_)
            | Self::UnreachedReplay
            | Self::InvalidLease(_) => FailureKind::BadSetup,
            Self::Check(_) => FailureKind::Check,
            Self::Threw { .. } | Self::Slip { .. } | Self::Uncaught(_) | Self::TaskPanicked(_) => {
                FailureKind::Threw
            }
            Self::KeepsSending(_) | Self::Stuck(_) | Self::Blocked => FailureKind::NeverEnds,
            Self::Unrepeatable { .. } => FailureKind::Unrepeatable,
            Self::NeverMet | Self::MetOnlyOnLock | Self::NothingWritten => {
                FailureKind::NothingAtRisk
            }
            Self::TooManyRequests { .. } | Self::TooLarge(_) | Self::Disagreement => {
                FailureKind::Stopped
            }
        }
    }

    pub(super) fn sentence(&self, lang: Lang) -> String {
        match *self {
            Self::WorkerCount => say!(lang,
                zh: "测试需要2到{WORKERS_MAX}个worker。",
                en: "A test needs from 2 to {WORKERS_MAX} workers."),
            Self::SameName(name) => say!(lang,
                zh: "有两个worker都叫“{name}”。请给每个worker起不同的名字。",
                en: "Two workers are called \"{name}\". Give each its own name."),
            Self::UsedStore => say!(lang,
                zh: "测试要从没写过的存储开始。初始值请用with_row设置。",
                en: "A test starts with a store that hasn't been written to. Set its first values with `with_row`."),
            Self::UnreadableReplay(text) => say!(lang,
                zh: "replay的值“{text}”不属于这个测试。请照抄失败信息里的值，比如“turns 1, pause 1.3”。",
                en: "The replay \"{text}\" isn't a run of this test. Copy it from a failure, such as \"turns 1, pause 1.3\"."),
            Self::UnreachedReplay => say!(lang,
                zh: "这次运行没有走到replay指定的暂停或故障，可能是worker改过了。请去掉replay，重新试所有运行。",
                en: "This run never reached the pause or the fault that its replay names, so the worker has probably changed. Remove the replay to try every run."),
            Self::InvalidLease(worker) => {
                let longest = spell_time(LEASE_MAX);
                say!(lang,
                    zh: "{worker}申请的租约不能用。测试里的租约必须是整数毫秒，从1ms到{longest}，或者永不过期。",
                    en: "{worker} asked for a lease that a test can't have. A lease lasts whole milliseconds from 1ms to {longest}, or for ever.")
            }
            Self::Check(error) => {
                say!(lang, zh: "你的检查没有通过：{error}", en: "Your check failed: {error}")
            }
            Self::Threw { worker, error } => say!(lang,
                zh: "{worker}没有被暂停，也没有被拒绝，却出错了：{error}\n如果这是正常结果，请在测试里捕获，再作为返回值。",
                en: "{worker} threw, although it wasn't paused or refused anything: {error}\nIf that's an ordinary result, catch it in the test, and return it."),
            Self::Slip { worker, error } => {
                say!(lang, zh: "{worker}的代码有错：{error}", en: "{worker}'s code has a mistake: {error}")
            }
            Self::Uncaught(error) => say!(lang,
                zh: "定时器的回调抛出了错误，没有人捕获，真实的进程会因此退出：{error}",
                en: "A timer's callback threw, and nothing caught it, which would end a real process: {error}"),
            Self::TaskPanicked(error) => say!(lang,
                zh: "没有worker被暂停或被拒绝，却有个后台任务panic了：{error}",
                en: "A spawned task panicked, although no worker was paused or refused anything: {error}"),
            Self::KeepsSending(worker) => {
                let (steps, requests) = (grouped(STEPS_MAX as u64), grouped(TURNS_MAX.into()));
                say!(lang,
                    zh: "{worker}一直在发请求，没有结束。它可能在等一把不会释放的锁（比如死锁），在死循环，或者一边续期一边等真实的I/O。一次运行最多24小时虚拟时间、{steps}步、{requests}个请求。",
                    en: "{worker} keeps sending requests, and never ends. It may wait for a lock that is never released, as in a deadlock. Or it may loop for ever, or wait for real I/O while its heartbeat goes on. A run has at most 24 hours of virtual time, {steps} steps and {requests} requests.")
            }
            Self::Stuck(worker) => say!(lang,
                zh: "{worker}一直没有结束，也不再发请求。它可能在死循环，在等真实的I/O，或者在用不受测试控制的定时器。真实的I/O请换成假的实现。",
                en: "{worker} never ends, and sends no more requests. It may loop for ever, or wait for real I/O or a timer that the test doesn't control. Give it a fake in place of real I/O."),
            Self::Blocked => say!(lang,
                zh: "有个worker连续2秒真实时间没有让出线程：它可能在死循环，或者用了thread::sleep这类阻塞调用。真实的I/O请换成假的实现。",
                en: "A worker has kept its thread for 2 seconds of real time. It may loop for ever, or block, as thread::sleep does. Give it a fake in place of real I/O."),
            Self::NothingWritten => say!(lang,
                zh: "什么也没测到：测试用到了存储，却没有哪次运行写入成功。请检查行名，以及worker为什么提前返回。比如等真实的I/O时，虚拟时间会让超时立刻触发。",
                en: "Nothing was at risk: the test uses the store, but no write was accepted in any run. Check the rows' names, and why the workers return early. For example, a timeout on real I/O fires at once in virtual time."),
            Self::Unrepeatable { worker, call, target } => {
                let target = Printable(target);
                say!(lang,
                    zh: "同样的运行重复一遍，请求却变了：{worker}对“{target}”的{call}只在其中一次出现。请在每次运行前重置测试自己的状态，锁名和行名不要用随机值。",
                    en: "The same run sent other requests when it was repeated: {worker}'s {call} of \"{target}\" came only in one of them. Reset your own state before each run, and don't give locks and rows random names.")
            }
            Self::NeverMet => say!(lang,
                zh: "什么也没测到：没有哪两个worker用了同一把锁，或者用了同一个被写过的行。请让它们通过测试给的客户端，处理同一件事。",
                en: "Nothing was at risk: no two workers met on a lock, or on a row that was written. Let them work on the same thing, through the clients that the test gives them."),
            Self::MetOnlyOnLock => say!(lang,
                zh: "什么也没测到：worker争的是同一把锁，却没有用同一个被写过的行。请让它们写同一行，或者加上你自己的检查。",
                en: "Nothing was at risk: the workers met on a lock, but on no row that was written. Let them write to one row, or add a check of your own."),
            Self::TooManyRequests { runs } => {
                let (runs, requests) = (grouped(runs.into()), grouped(REQUESTS_MAX.into()));
                say!(lang,
                    zh: "试了{runs}次运行，请求达到了{requests}个的上限，提前停止。还没有出错，但这不能证明什么。请减少worker、请求或故障，或者拉长轮询间隔。",
                    en: "Stopped after {runs} runs, at the limit of {requests} requests. Nothing went wrong so far, but that proves nothing. Use fewer workers, requests or faults, or poll less often.")
            }
            Self::TooLarge(error) => say!(lang,
                zh: "这次运行写不成时间线，无法判定：{error}",
                en: "This run can't be written as a timeline, so it can't be judged: {error}"),
            Self::Disagreement => say!(lang,
                zh: "这是Fencelab的bug：模拟器给的应答和worker收到的不一样，无法判定。",
                en: "This is a bug in Fencelab: its simulator doesn't give the answers that the workers got, so the run can't be judged."),
        }
    }

    /// The failure of a test that no single run is to blame for.
    pub(super) fn failure(&self, runs: u32, lang: Lang) -> Failure {
        Failure {
            kind: self.kind(),
            message: self.sentence(lang),
            timeline: None,
            replay: None,
            runs,
        }
    }
}

/// What it takes for a run to fail. `places` are where the user's code sent the request that is hit.
pub(super) fn trouble(trouble: &Trouble, plan: &Plan, pause: Ms, places: &[String]) -> String {
    let (worker, call) = (Printable(&plan.workers[trouble.point.worker]), trouble.call);
    let lang = plan.lang;
    let length = if pause == Ms::ZERO {
        say!(lang, zh: "一瞬间", en: "a moment")
    } else {
        spell_time(pause)
    };
    let what = match (trouble.fault, trouble.point.is_after) {
        (None, false) => say!(lang,
            zh: "暂停一次：{worker}的{call}到达之前，停了{length}",
            en: "One pause: {worker}, for {length}, before its {call} arrives"),
        (None, true) => say!(lang,
            zh: "暂停一次：{worker}的{call}成功之后，停了{length}",
            en: "One pause: {worker}, for {length}, right after its {call} has succeeded"),
        (Some(Fault::Crash), true) => say!(lang,
            zh: "崩溃一次：{worker}，就在它的{call}成功之后",
            en: "One crash: {worker}, right after its {call} has succeeded"),
        (Some(Fault::Crash), false) => say!(lang,
            zh: "崩溃一次：{worker}，在它的{call}之前",
            en: "One crash: {worker}, before its {call}"),
        (Some(Fault::LostReply), _) => say!(lang,
            zh: "丢一次应答：{worker}的{call}已经生效",
            en: "One lost reply: to {worker}'s {call}, which was applied"),
    };
    if places.is_empty() {
        return say!(lang, zh: "{what}。", en: "{what}.");
    }
    let place = places[..places.len().min(PLACES_MAX)]
        .join(pick!(lang, zh: "，调用自", en: ", called from "));
    say!(lang, zh: "{what}（{place}）。", en: "{what} ({place}).")
}

pub(super) fn no_trouble(lang: Lang) -> String {
    say!(lang, zh: "这次运行没有暂停，也没有故障。", en: "This run has no pause and no fault.")
}

/// `option` is how the user's language says that a write depends on no read.
pub(super) fn rests_on_read(option: &str, lang: Lang) -> String {
    say!(lang,
        zh: "这里假定：先读后写同一行，写的值就是根据读到的值算的。如果不是，请在写入时用`{option}`。",
        en: "This assumes that a write to a row depends on its worker's read of that row. If it doesn't, write with `{option}`.")
}

pub(super) fn passed_at_first(lang: Lang) -> String {
    say!(lang,
        zh: "同样的运行，第一遍是通过的。请在每次运行前重置测试自己的状态。",
        en: "The same run passed the first time. Reset your own state before each run.")
}

/// `option` is the replay as the user's language writes it.
pub(super) fn how_to_replay(option: &str, lang: Lang) -> String {
    say!(lang, zh: "只重放这一次：加上`{option}`", en: "To run only this, add `{option}`")
}

/// The timeline without its middle, if it's long.
pub(super) fn shown_steps(timeline: &str, lang: Lang) -> String {
    let lines: Vec<&str> = timeline.lines().collect();
    if lines.len() <= SHOWN_LINES_MAX {
        return lines.join("\n");
    }
    let half = SHOWN_LINES_MAX / 2;
    let left_out = lines.len() - SHOWN_LINES_MAX;
    let gap = say!(lang,
        zh: "# 省略了{left_out}行，全文见失败结果的timeline",
        en: "# … {left_out} more lines, which the failure's `timeline` has");
    [&lines[..half], &[gap.as_str()], &lines[lines.len() - half..]].concat().join("\n")
}

/// The runs in which a worker threw after trouble or a refusal.
#[derive(Default)]
pub(super) struct Excused {
    pub(super) runs: u32,
    pub(super) first_error: Option<String>,
}

/// What a test that has passed has tried, and what it hasn't.
pub(super) fn passed(plan: &Plan, runs: u32, excused: &Excused) -> String {
    let lang = plan.lang;
    if let Some(replay) = &plan.replay {
        return say!(lang,
            zh: "只试了一次运行（{replay}），没有出错。去掉replay，才会试其他运行。",
            en: "Held in only one run ({replay}). Remove the replay to try the others.");
    }

    let (runs, workers) = (grouped(runs.into()), plan.workers.len());
    let tried = match (plan.tries(Fault::Crash), plan.tries(Fault::LostReply)) {
        (false, false) => "",
        (true, false) => pick!(lang, zh: "、一次崩溃", en: " and one crash"),
        (false, true) => pick!(lang, zh: "、一次应答丢失", en: " and one lost reply"),
        (true, true) => {
            pick!(lang, zh: "、一次崩溃或应答丢失", en: " and one crash or lost reply")
        }
    };
    let mut lines = vec![
        say!(lang,
            zh: "{workers}个worker的{runs}次运行都没有出错，每次最多有一次长暂停{tried}。",
            en: "Held in {runs} runs of {workers} workers, each with at most one long pause{tried}."),
        not_tried(plan),
    ];
    if let Some(error) = &excused.first_error {
        let runs = grouped(excused.runs.into());
        let error = error.lines().next().unwrap_or_default();
        lines.push(say!(lang,
            zh: "有{runs}次运行里，worker在暂停、故障或被拒绝之后抛出了错误，比如：{error}",
            en: "In {runs} of them, a worker threw after a pause, a fault or a refusal, such as: {error}"));
    }
    if !plan.has_check {
        lines.push(say!(lang,
            zh: "只判定了写入丢失、同一个幂等键生效两次，以及持有者被拒绝，并假定写入的值是根据最近一次读取算的。重试多扣一次、用了更早读到的值、返回值不对这类问题，要靠你自己的检查。",
            en: "Only lost writes, keys that were applied twice and rejected lock holders were judged, and each write was taken to come from its worker's latest read. A wrong total, a value from an older read or a wrong result takes a check of your own."));
    }
    if !plan.allowed.is_empty() {
        let allowed =
            plan.allowed.iter().copied().map(Harm::as_text).collect::<Vec<_>>().join(", ");
        lines.push(say!(lang, zh: "已允许：{allowed}。", en: "Allowed: {allowed}."));
    }
    lines.join("\n")
}

fn not_tried(plan: &Plan) -> String {
    let lang = plan.lang;
    let faults = match (plan.tries(Fault::Crash), plan.tries(Fault::LostReply)) {
        (false, false) => pick!(lang, zh: "崩溃和应答丢失", en: "crashes and lost replies"),
        (true, false) => pick!(lang, zh: "应答丢失、两次崩溃", en: "lost replies, and two crashes"),
        (false, true) => {
            pick!(lang, zh: "崩溃、两次应答丢失", en: "crashes, and two lost replies")
        }
        (true, true) => pick!(lang, zh: "两次故障", en: "two faults"),
    };

    let mut items = vec![
        pick!(lang,
            zh: "两次暂停，或者在第三遍及以后的轮询、续期处暂停",
            en: "two pauses, or a pause at a third or later poll or heartbeat"),
        pick!(lang,
            zh: "租约过期之后仍不醒来、超过1小时（或约100次续期）的暂停",
            en: "a pause that outlasts both its leases and an hour, or about 100 heartbeats"),
        faults,
    ];
    if !plan.faults.is_empty() {
        items.push(pick!(lang,
            zh: "故障加上长达1小时的暂停，或者加上请求刚成功时的暂停",
            en: "a fault together with an hour-long pause, or with a pause right after a request"));
    }
    items.push(pick!(lang,
        zh: "锁服务或存储的故障，以及你真正的数据库",
        en: "faults of the lock service or the store, and your real database"));
    let list = items.join("\n- ");
    say!(lang, zh: "没有试：\n- {list}", en: "Not tried:\n- {list}")
}
