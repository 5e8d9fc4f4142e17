//! The sentences of a grade, for the page and for the command.

use super::grade::{Departure, Evidence, Grade, Limit, Reason};
use fencelab::{
    pick, say,
    verdict::Expected,
    wording::{self, Lang},
};

impl Grade {
    /// Says why the answer has this grade.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        match self {
            Self::Pass(evidence) => passed(evidence, lang),
            Self::Fail(_) => self.reason().map(|reason| reason.message(lang)).unwrap_or_default(),
            Self::Undecided(Limit::Events) => say!(lang,
                zh: "事件太多，没有运行完，所以没有结论。",
                en: "The run has too many events and was cut short, so there's no answer."),
            Self::Undecided(Limit::States(most)) => say!(lang,
                zh: "搜索到{most}个状态的上限就停止了，没有结论。",
                en: "The search stopped at its limit of {most} states, without an answer."),
            Self::Undecided(Limit::Search(report)) => wording::report::answer(report, lang),
            Self::Undecided(Limit::Level) => say!(lang,
                zh: "没能按这一关的规则试完所有顺序，没有结论。",
                en: "Not all orders could be tried by the level's rules, so there's no answer."),
        }
    }
}

fn passed(evidence: &Evidence, lang: Lang) -> String {
    match evidence {
        Evidence::Story => String::new(),
        Evidence::Goals(parsed) => {
            let timeline = &parsed.timeline;
            let expects = timeline.expects.iter().map(|expect| Expected::Final(expect.kind));
            let mut goals: Vec<_> =
                expects.map(|goal| wording::expected(goal, &timeline.cast, lang)).collect();
            goals.extend(timeline.goals.iter().map(|goal| goal.span.of(parsed.text()).to_owned()));
            let goals = goals.join(pick!(lang, zh: "；", en: "; "));
            say!(lang, zh: "达到目标：{goals}。", en: "Goals met: {goals}.")
        }
        Evidence::Search(report) => wording::report::answer(report, lang),
        Evidence::Level(condition, must) => {
            let [condition, must] = [condition, must].map(|words| words.in_lang(lang));
            say!(lang,
                zh: "只要{condition}，任何顺序都满足这一条：{must}",
                en: "As long as {condition}, this holds in every order: {must}")
        }
    }
}

impl Reason {
    /// The reason in a sentence or two.
    #[must_use]
    pub fn message(&self, lang: Lang) -> String {
        match self {
            Self::Unreadable(error) => {
                let line = error.line + 1;
                let what = error.message(lang);
                say!(lang, zh: "第{line}行读不懂：{what}", en: "Line {line} can't be read: {what}")
            }
            Self::NoTimeline => say!(lang,
                zh: "交上来的是程序，题目要的是时间线。",
                en: "This is a program, and the exercise asks for a timeline."),
            Self::NoProgram => say!(lang,
                zh: "交上来的是时间线，题目要的是程序。",
                en: "This is a timeline, and the exercise asks for a program."),
            Self::NotOffered => say!(lang,
                zh: "这道题只认它提供的改法。",
                en: "This exercise only grades the changes that it offers."),
            Self::LineChanged(line) => say!(lang,
                zh: "这一行要保留：`{line}`", en: "This line has to stay: `{line}`"),
            Self::NameAdded(name) => say!(lang,
                zh: "题目里没有{name}。", en: "The exercise has no {name}."),
            Self::NameRemoved(name) => say!(lang,
                zh: "{name}被删掉或改名了。", en: "{name} was removed or renamed."),
            Self::DataChanged(store) => say!(lang,
                zh: "{store}的初始数据被改动了。", en: "What {store} holds at the start was changed."),
            Self::ClockChanged(name) => say!(lang,
                zh: "{name}的时钟被改动了。", en: "The clock of {name} was changed."),
            Self::Step { how, text, .. } => departure(*how, text, lang),
            Self::Moved(first, second) => say!(lang,
                zh: "`{first}`和`{second}`的先后被改动了。原来的次序仍可能发生。",
                en: "`{first}` and `{second}` were moved against each other. The old order is still possible."),
            Self::MovedPastLease(step, acquire) => say!(lang,
                zh: "`{step}`和`{acquire}`的租约到期，先后被改动了。原来的次序仍可能发生。",
                en: "`{step}` was moved across the end of the lease from `{acquire}`. The old order is still possible."),
            Self::LockFaultDropped(fault, line) => say!(lang,
                zh: "原来的`{fault}`在这里没有对应的故障：请在时间线里加一行`{line}`。",
                en: "Nothing here stands for `{fault}`: in a timeline, add a line `{line}`."),
            Self::SharedKey(key) => say!(lang,
                zh: "两个worker共用key“{key}”，只有一个的写入会生效。请各用各的key，除非原来就是同一个请求。",
                en: "Two workers share the key “{key}”, so only one of their writes takes effect. Give each its own, unless they had one key from the start."),
            Self::Unlocked(name) => say!(lang,
                zh: "{name}明知没有锁还写入，什么都挡不住它覆盖较新的结果。",
                en: "{name} writes without the lock, and knows it, so nothing keeps it from overwriting a newer result."),
            Self::Unread(name) => say!(lang,
                zh: "{name}拿到锁以后没有读过，却按读到的值写入，那样什么设计都会出错。",
                en: "{name} writes `from read`, but hasn't read since it got the lock. That would break any design."),
            Self::RetryRejected(name) => say!(lang,
                zh: "如果丢的是请求而不是响应，{name}的重试也会被拒绝，这次写入就永远不会生效。",
                en: "If the request is lost instead of its reply, {name}'s retry is rejected too, so the write never takes effect."),
            Self::SeparateLocks => say!(lang,
                zh: "各个worker用的不是同一把锁，什么都挡不住它们互相覆盖。",
                en: "The workers no longer share their lock, so nothing keeps them from overwriting each other."),
            Self::NoTurns => say!(lang,
                zh: "没法让这些客户端轮流执行：请改写成程序（worker A, B:）。",
                en: "These clients can't be run in turns: write them as a program (`worker A, B:`)."),
            Self::OtherResult { workers, row, found, wanted } => {
                let when = in_turns(workers, lang);
                let [found, wanted] = [found, wanted].map(|value| match value {
                    Some(value) => format!("\"{value}\""),
                    None => say!(lang, zh: "空", en: "nothing"),
                });
                say!(lang,
                    zh: "{when}，{row}最后是{found}，应该是{wanted}。",
                    en: "{when}, {row} ends with {found} instead of {wanted}.")
            }
            Self::NothingWritten(workers, row) => {
                let when = in_turns(workers, lang);
                say!(lang, zh: "{when}，{row}没有被写入。", en: "{when}, nothing is written to {row}.")
            }
            Self::JobUndone(workers) => {
                let when = in_turns(workers, lang);
                say!(lang, zh: "{when}，有任务没有做完。", en: "{when}, a job doesn't get done.")
            }
            Self::LockedOut(name) => say!(lang,
                zh: "{name}再也拿不到锁了。", en: "{name} no longer gets the lock."),
            Self::NoWriteAccepted => say!(lang,
                zh: "没有一次写入被接受。", en: "No write is accepted any more."),
            Self::NoJobDone => {
                say!(lang, zh: "没有一个任务做完。", en: "No job gets done any more.")
            }
            Self::NewHarm(harm) => {
                let harm = wording::property(*harm, lang);
                say!(lang, zh: "它带来了原来没有的问题：{harm}。", en: "It brings a new harm: {harm}.")
            }
            Self::EndlessLock(lock) => say!(lang,
                zh: "{lock}永不过期，持有者一旦崩溃，就没有人能接手。请保留会过期的租约，另想办法拦住旧持有者。",
                en: "{lock} never expires, so nobody could take over from a holder that crashes. \
                     Keep a lease that expires, and stop the old holder in another way."),
            Self::Postpones(reason) => {
                let why = reason.message(lang);
                say!(lang,
                    zh: "延长租约或锁延迟只是把问题推后，不算修好。换回题目里的时长，这个答案就通不过了。{why}",
                    en: "A longer lease or lock delay only puts the problem off. With the exercise's lengths, this answer fails. {why}")
            }
            Self::NoTakeover(holder, statement) => say!(lang,
                zh: "如果{holder}在`{statement}`之后崩溃，没有人能接手把工作做完。题目里租约会过期，别的worker可以接手，这一点要保留。旧持有者的写入，让存储来拒绝。",
                en: "If {holder} crashes after `{statement}`, nobody takes over and finishes the work. In the exercise, \
                     the lease expires and another worker goes on. Keep that, and have the store reject the old holder."),
            Self::GoalUnreadable(goal, error) => {
                let why = error.message(lang);
                say!(lang, zh: "没法检查`{goal}`：{why}", en: "`{goal}` can't be checked: {why}")
            }
            Self::GoalMissed(missed) => {
                let (missed, cast) = &**missed;
                wording::missed_goal(&missed.goal, missed.value, cast, lang)
            }
            Self::Unmet(unmet) => {
                let what = wording::expectation(&unmet.0, &unmet.1, lang);
                say!(lang, zh: "没有达到目标。{what}", en: "Goal not met. {what}")
            }
            Self::AnotherOrder(harm, _) => {
                let harm = wording::property(*harm, lang);
                say!(lang,
                    zh: "按这里写的次序可以，但换个次序仍可能出现：{harm}。",
                    en: "It works in the order as written, but another order may still lead to: {harm}.")
            }
            Self::Broken(report) => wording::report::answer(report, lang),
            Self::Spoilt(finding) => {
                let what = wording::report::finding(finding, lang);
                say!(lang,
                    zh: "这样改不算数，可能出错：{what}",
                    en: "This repair doesn't count. It can go wrong: {what}")
            }
            Self::LevelBroken(must) => {
                let must = must.in_lang(lang);
                say!(lang, zh: "换个顺序，这一条仍会被违反：{must}", en: "Some order still breaks this: {must}")
            }
            Self::LevelIdle(unmet) => {
                let what = wording::expectation(&unmet.0, &unmet.1, lang);
                say!(lang,
                    zh: "安全，但worker依次运行时得不到应有的结果。{what}",
                    en: "It's safe, but when the workers run in turn, it misses the result. {what}")
            }
        }
    }
}

fn departure(how: Departure, step: &str, lang: Lang) -> String {
    match how {
        Departure::Removed => say!(lang, zh: "`{step}`被删掉了。", en: "`{step}` was removed."),
        Departure::Changed => {
            say!(lang, zh: "`{step}`被改动或挪走了。", en: "`{step}` was changed or moved.")
        }
        Departure::Delayed => say!(lang,
            zh: "`{step}`在路上的延迟被改动了。", en: "The delay of `{step}` was changed."),
        Departure::Mishap => say!(lang,
            zh: "`{step}`的请求或响应会不会丢失、重复，由原来的故事决定，不能改。",
            en: "The story decides whether `{step}` or its reply gets lost or repeated."),
        Departure::Added => say!(lang,
            zh: "`{step}`是原来的故事里没有的。", en: "`{step}` isn't part of the story."),
        Departure::Sabotage => say!(lang,
            zh: "`{step}`伪造了令牌或破坏了存储，那样什么设计都会出错。",
            en: "`{step}` forges a token or damages a store. That would break any design."),
        Departure::BeforeAcquire => say!(lang,
            zh: "`{step}`跑到了它自己的acquire前面，那时它还没有锁。",
            en: "`{step}` comes before its own client's `acquire`, so it ignores the lock."),
    }
}

fn in_turns(workers: &[String], lang: Lang) -> String {
    let who = workers.join(pick!(lang, zh: "、", en: ", "));
    match workers {
        [_] => say!(lang, zh: "{who}单独运行时", en: "When {who} runs alone"),
        _ => say!(lang, zh: "{who}依次运行时", en: "When {who} run in turn"),
    }
}
