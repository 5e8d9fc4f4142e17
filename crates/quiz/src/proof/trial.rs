//! Judges what the explorer has found in a timeline or a program.

use super::{
    claim::with_goals_of,
    verdict::{Flaw, Spot, Verdict},
};
use fencelab::{
    explore::{Answer, Caveat, Problem, Report, game::Stake, program_of},
    pick,
    program::Document,
    sim::EventKind,
    timeline::{ast::Property, parse},
    wording,
};
use fencelab_lesson::{Words, bilingual};

/// What counts if a proof has neither goals nor a property.
const HARMS: [Problem; 7] = [
    Problem::Property(Property::AcknowledgedWriteLost),
    Problem::Property(Property::EffectDoubled),
    Problem::Property(Property::Oversold),
    Problem::Property(Property::PartialEffect),
    Problem::Property(Property::JobRanTwice),
    Problem::Property(Property::StaleReadServed),
    Problem::Deadlock,
];

/// A timeline or a program of which every order was tried.
pub(super) struct Trial {
    pub(super) document: Document,
    pub(super) report: Report,
    pub(super) stake: Stake,
}

impl Trial {
    /// `unfixed` is the same without the fix, if this is the proof of one.
    pub(super) fn verdict(&self, unfixed: Option<&Self>) -> Verdict {
        let report = &self.report;
        if let Some(first) = report.broken.first() {
            let mut harm = Words::of(|lang| wording::report::long_answer(report, lang));
            let is_denial = |caveat: &Caveat| matches!(caveat, Caveat::IgnoredDenial { .. });
            if unfixed.is_some() && report.caveats.iter().any(is_denial) && !report.is_program {
                harm.zh += "时间线里的客户端被拒绝以后照样会写：请改成`check then write`，或者等锁空出来再`acquire`。";
                harm.en += " A timeline's client writes even then: make that a `check then write`, or let it `acquire` once the lock is free.";
            }
            if report.needs_long_pause
                && unfixed.is_some_and(|unfixed| !unfixed.report.needs_long_pause)
            {
                harm.zh += "如果你的故事里没有这样的暂停，请给原来的证明加上`short-pauses`。";
                harm.en +=
                    " If your story has no such pause, give the claim's proof `short-pauses`.";
            }
            return Verdict::Fails { harm, order: Words::alike(&first.text) };
        }

        let ruled_out: Vec<Problem> =
            report.risks.problems.iter().copied().filter(|risk| self.denies(*risk)).collect();
        let flaw = self.idle_part(unfixed).or_else(|| match unfixed {
            Some(unfixed) => self.flaw_of_fix(unfixed),
            None => self.flaw_of_claim(&ruled_out),
        });
        if let Some(flaw) = flaw {
            return Verdict::Empty(flaw);
        }

        Verdict::Holds(
            self.sentence(&unfixed.map_or(ruled_out, |unfixed| unfixed.harms().collect())),
        )
    }

    /// Says that no order has these problems, or misses a goal.
    fn sentence(&self, problems: &[Problem]) -> Words {
        let report = &self.report;
        let Words { zh, en } = Words::of(|lang| {
            let named =
                problems.iter().copied().filter(|problem| !matches!(problem, Problem::Goal(_)));
            let all = named.chain((0..report.goals.len()).map(Problem::Goal));
            let sentences: Vec<_> =
                all.map(|problem| wording::report::ruled_out(problem, report, lang)).collect();
            sentences.join(pick!(lang, zh: "", en: " "))
        });
        let states = report.states;
        let holds = if report.options.short_pauses {
            bilingual!(
                zh: "{zh}只要暂停不超过租约，全部{states}个状态都是如此。",
                en: "{en} That holds in all {states} states, if no pause outlasts a lease.",
            )
        } else {
            bilingual!(zh: "{zh}全部{states}个状态都是如此。", en: "{en} That holds in all {states} states.")
        };
        Words::of(|lang| match wording::report::allowed(report, lang) {
            Some(allowed) => [holds.in_lang(lang), &allowed].join(pick!(lang, zh: "", en: " ")),
            None => holds.to_lang(lang),
        })
    }

    /// What makes the text broken.
    pub(super) fn harms(&self) -> impl Iterator<Item = Problem> {
        self.report.broken.iter().map(|finding| finding.problem)
    }

    fn denies(&self, problem: Problem) -> bool {
        match (self.stake, problem) {
            (_, Problem::Goal(_)) | (Stake::ForeignRelease, Problem::ForeignRelease) => true,
            (Stake::Property(denied), Problem::Property(property)) => denied == property,
            (Stake::Goals, _) => {
                self.report.goals.is_empty()
                    && HARMS.contains(&problem)
                    && !self.report.allows(problem)
            }
            _ => false,
        }
    }

    /// Why the text gives its answer for another reason than its author means, whichever answer that is.
    pub(super) fn slip(&self) -> Option<Flaw> {
        if let Some(line) = self.report.risks.impossible_goal {
            return Some(Flaw::unproved(
                Spot::Line(line + 1),
                bilingual!(
                    zh: "不管哪些写入生效，都达不到这个目标，所以它会把任何说法都判为错：请检查它的值，以及存储的初始值",
                    en: "this goal is missed whichever writes take effect, so it would make any claim wrong: check its value, and what the store holds at the start",
                ),
            ));
        }
        if self.stake == Stake::Goals
            && !self.report.goals.is_empty()
            && self.rejects_all_in_turns()
        {
            return Some(Flaw::unproved(
                Spot::Whole,
                bilingual!(
                    zh: "即使轮流执行，也没有任何写入被接受：请检查存储的条件和初始值。如果要说明的正是这一点，请把目标换成`property=rightful-holder-refused`",
                    en: "no write is ever accepted, even when the workers take turns: check what the store accepts, and what it holds at the start. If that's your point, use `property=rightful-holder-refused` instead of a goal",
                ),
            ));
        }
        self.report.caveats.contains(&Caveat::ShortPausesDropped).then(|| Flaw::unproved(Spot::Whole, bilingual!(
            zh: "这段证明假定暂停都很短，可它自己就有一次超过租约的暂停或延迟：请缩短它，或者去掉这个假定",
            en: "this proof assumes short pauses, but has a pause or a delay that outlasts a lease: shorten it, or drop the assumption",
        )))
    }

    /// Whether the text is broken, and its stores reject every write even if nobody gets in another's way.
    fn rejects_all_in_turns(&self) -> bool {
        let Some(in_turns) = self.in_turns().filter(|_| self.report.answer == Answer::Broken)
        else {
            return false;
        };
        let events = fencelab::run(&parse(&in_turns).timeline).events;
        events.iter().any(|event| matches!(event.kind, EventKind::WriteRejected { .. }))
            && !events.iter().any(|event| matches!(event.kind, EventKind::WriteAccepted { .. }))
    }

    /// A goal that's missed although nobody gets in another's way probably has the wrong value. It counts if that run
    /// also shows an accident, such as a retry that's applied twice, or has the proof's `property`.
    pub(super) fn goal_missed_in_turns(&self) -> Option<Flaw> {
        let in_turns = with_goals_of(self.document.parsed().text(), &self.in_turns()?);
        let timeline = parse(&in_turns).timeline;
        let run = fencelab::run(&timeline);
        let missed = run.missed_goals.first()?;
        let mut violated = run.verdicts.iter().filter(|verdict| !verdict.holds());
        let is_accident = violated.any(|verdict| {
            HARMS.contains(&Problem::Property(verdict.property))
                || self.stake == Stake::Property(verdict.property)
        });
        if is_accident {
            return None;
        }

        let Words { zh, en } = Words::of(|lang| {
            wording::missed_goal(&missed.goal, missed.value, &timeline.cast, lang)
        });
        let place = timeline.goals.iter().position(|goal| goal.line == missed.goal.line)?;
        Some(Flaw::unproved(
            Spot::Line(self.document.parsed().timeline.goals.get(place)?.line + 1),
            bilingual!(
                zh: "即使轮流执行也达不到这个目标，所以它证明不了说法是错的：请检查目标的值。{zh}如果要说明的正是同一件事做了两次，请给这些写入加上同一个`key`；如果是别的问题，请用`property`写明",
                en: "this goal is missed even when the workers take turns, so it doesn't prove the claim wrong: check its value. {en} If your point is that one thing is done twice, give those writes one `key`. For another harm, name it as the `property`",
            ),
        ))
    }

    /// The timeline in which its workers run one after the other, without a timeline's pauses and faults.
    fn in_turns(&self) -> Option<String> {
        match self.document.program() {
            Some(program) => Some(program.in_turn()),
            None => Some(program_of(self.document.parsed())?.in_turn()),
        }
    }

    /// A part of the text that no order has put to the test.
    fn idle_part(&self, unfixed: Option<&Self>) -> Option<Flaw> {
        let report = &self.report;
        if let Some(open) = &report.open {
            // These happen or don't, whatever a client does after its answer.
            let at_once = [
                Property::StaleReadServed,
                Property::TwoBelieveTheyHold,
                Property::GrantOrderBroken,
            ];
            let is_decided = match (unfixed, self.stake) {
                (Some(unfixed), _) => {
                    unfixed.harms().all(|harm| at_once.map(Problem::Property).contains(&harm))
                }
                (None, stake) => {
                    report.goals.is_empty() && at_once.map(Stake::Property).contains(&stake)
                }
            };
            return (!is_decided).then(|| Flaw::unproved(Spot::Line(open.line + 1), bilingual!(
                zh: "换个顺序，这一行会得到别的回答，时间线却没说客户端那时怎么做：请补上它的下一步，或者把证明改写成带`if`的程序（`worker A, B:`）",
                en: "in another order, this line gets another answer, and the timeline doesn't say what its client does then: add its next step, or write the proof as a program (`worker A, B:`) with an `if`",
            )));
        }
        if report.answer != Answer::Safe {
            let Words { zh, en } = Words::of(|lang| wording::report::short_answer(report, lang));
            return Some(Flaw::unproved(
                Spot::Whole,
                bilingual!(
                    zh: "这段证明既没找到问题，也不能说明安全。{zh}",
                    en: "this proof neither finds harm nor rules it out. {en}",
                ),
            ));
        }
        if let Some(line) = report.unreached().first() {
            return Some(Flaw::unproved(
                Spot::Line(line + 1),
                bilingual!(
                    zh: "没有哪种顺序执行到这一行，所以它没有得到证明：请删掉它，或者让它能被执行到。要让响应丢失，就在那次写入后面加上`reply lost`",
                    en: "no order reaches this line, so the proof says nothing about it: take it out, or let an order get here. For an answer that gets lost, add `reply lost` after the write",
                ),
            ));
        }
        report.caveats.contains(&Caveat::NoWriteAccepted).then(|| Flaw::unproved(Spot::Whole, bilingual!(
            zh: "没有任何写入被接受过，所以什么也没证明：请检查存储的条件和初始值",
            en: "no write is ever accepted, so this proves nothing: check what the store accepts, and what it holds at the start",
        )))
    }

    fn flaw_of_claim(&self, ruled_out: &[Problem]) -> Option<Flaw> {
        if let Some(harm) = self.report.unallowed_harm().next() {
            let name = harm.problem.as_text();
            let Words { zh, en } = Words::of(|lang| wording::report::finding(harm, lang));
            let message = bilingual!(
                zh: "目标或`property`成立，可这段证明会出别的问题：请把同事说的话写全，删掉和它无关的步骤，或者加上`allow {name}`。{zh}",
                en: "the goals or the `property` hold, but the proof goes wrong in another way: make them say all that the colleague claims, take out the steps that aren't about that, or add `allow {name}`. {en}",
            );
            return Some(Flaw::unproved(
                Spot::Whole,
                with_order(&message, &Words::alike(&harm.text)),
            ));
        }
        if ruled_out.is_empty() {
            let goal = (!self.report.goals.is_empty()).then_some(Problem::Goal(0));
            let named = match self.stake {
                Stake::Property(property) => Some(Problem::Property(property)),
                Stake::ForeignRelease => Some(Problem::ForeignRelease),
                _ => goal,
            };
            return Some(nothing_to_break(named));
        }
        if let Some(writer) = self.report.risks.rejected_writer {
            let name = self.report.cast.client(writer);
            return Some(Flaw::unproved(
                Spot::Whole,
                bilingual!(
                    zh: "不管什么顺序，{name}的写入都不会被接受，所以它妨碍不了谁：请检查它的写入，以及存储的条件",
                    en: "no order accepts a write of {name}, so that worker gets in nobody's way: check its writes, and what the store accepts",
                ),
            ));
        }
        self.report.risks.unused_read.map(|line| Flaw::unproved(Spot::Line(line + 1), bilingual!(
            zh: "读到的值没有用到，所以它过时了也看不出来：请在用它算出的写入后面加上`from read`，或者用`if value …`判断它，或者删掉这一行",
            en: "nothing uses what is read here, so a stale value couldn't show: end the write that's computed from it with `from read`, test it with `if value …`, or take it out",
        )))
    }

    /// A fix may promise less than its claim, but mustn't trade its harm for another, or hide it from the search.
    fn flaw_of_fix(&self, unfixed: &Self) -> Option<Flaw> {
        let known = unfixed.report.broken.iter().chain(&unfixed.report.harm);
        let known: Vec<_> = known.map(|finding| finding.problem).collect();
        if let Some(harm) = self.report.unallowed_harm().find(|harm| !known.contains(&harm.problem))
        {
            let Words { zh, en } = Words::of(|lang| wording::report::finding(harm, lang));
            let message = bilingual!(
                zh: "改法兑现了承诺，却带来了原来没有的问题。{zh}",
                en: "the fix keeps its promise, but goes wrong in a way that the claim's proof doesn't. {en}",
            );
            return Some(Flaw::unproved(
                Spot::Whole,
                with_order(&message, &Words::alike(&harm.text)),
            ));
        }

        // To do without the cache or the second lock is itself the fix.
        let may_go = [Problem::Property(Property::StaleReadServed), Problem::Deadlock];
        let is_hidden = |harm: &Problem| {
            unfixed.report.risks.problems.contains(harm)
                && !self.report.risks.problems.contains(harm)
        };
        let hidden = unfixed.harms().filter(|harm| !may_go.contains(harm)).find(is_hidden)?;
        Some(nothing_to_break(Some(hidden)))
    }
}

/// Says what it takes to put this problem at risk or, for `None`, any harm.
fn nothing_to_break(problem: Option<Problem>) -> Flaw {
    use Property::{
        EffectDoubled, GrantOrderBroken, JobRanTwice, Oversold, PartialEffect,
        RightfulHolderRefused, StaleReadServed, TokensRegressed, TwoBelieveTheyHold,
    };
    let Words { zh, en } = match problem {
        None => bilingual!(
            zh: "两个worker在同一把锁下写同一行，或者做同一个任务，或者有请求在`reply lost`以后重发",
            en: "two workers that write one row under one lock, or do one job, or a request that's repeated after `reply lost`",
        ),
        Some(Problem::Goal(_)) => bilingual!(
            zh: "两个worker写目标的那一行，或者有写入在`reply lost`以后重发，而且这些写入要有可能违反目标",
            en: "two workers that write the goal's row, or a write that's repeated after `reply lost`, and values that could miss the goal",
        ),
        Some(Problem::Property(EffectDoubled)) => bilingual!(
            zh: "一次在`reply lost`以后重发的写入，或者两次`key`相同的写入",
            en: "a write that's repeated after `reply lost`, or two writes with one `key`",
        ),
        Some(Problem::Property(Oversold)) => bilingual!(
            zh: "两个worker让存储减同一行（不带`from read`），而且加起来超过它的初始值",
            en: "two workers that have the store subtract more from one row than it holds, without `from read`",
        ),
        Some(Problem::Property(PartialEffect)) => bilingual!(
            zh: "一个写两处的`task`，其中一处还有别的worker在写，而且可能拒绝写入",
            en: "a `task` that writes to two places, one of which another worker writes too, and can reject a write",
        ),
        Some(Problem::Property(JobRanTwice)) => bilingual!(
            zh: "两个worker做同名的任务（`work 5s task daily`），或者在同一把锁下做任务",
            en: "two workers whose jobs have one name (`work 5s task daily`), or one lock",
        ),
        Some(Problem::Property(StaleReadServed)) => bilingual!(
            zh: "一次`read from cache`，读的是另一个worker写的行",
            en: "a `read from cache` of a row that another worker writes",
        ),
        Some(Problem::Property(TokensRegressed)) => bilingual!(
            zh: "两个worker带着同一把锁的令牌写同一行。多节点的锁没有令牌",
            en: "two workers that write one row with the tokens of one lock. A lock on several nodes has no tokens",
        ),
        Some(Problem::Property(RightfulHolderRefused)) => bilingual!(
            zh: "两个worker先申请同一把锁，再写同一行，而且存储会检查写入",
            en: "two workers that acquire one lock, and then write one row of a store that checks them",
        ),
        Some(Problem::Property(GrantOrderBroken)) => {
            bilingual!(zh: "两个worker申请同一把有令牌的锁", en: "two workers that acquire one lock that has tokens")
        }
        Some(Problem::Property(TwoBelieveTheyHold)) => {
            bilingual!(zh: "两个worker申请同一把锁", en: "two workers that acquire one lock")
        }
        Some(Problem::ForeignRelease) => {
            bilingual!(zh: "两个worker申请并释放同一把锁", en: "two workers that acquire and release one lock")
        }
        Some(_) => bilingual!(
            zh: "两个worker先申请同一把锁，再写同一行",
            en: "two workers that acquire one lock, and then write one row",
        ),
    };
    Flaw::unproved(
        Spot::Whole,
        bilingual!(
            zh: "这段证明里没有什么可能出错，所以什么也没证明：它需要{zh}",
            en: "there's nothing to break in this proof, so it proves nothing: it needs {en}",
        ),
    )
}

/// A message, and below it an order.
pub(super) fn with_order(message: &Words, order: &Words) -> Words {
    Words::of(|lang| {
        let lines = order.in_lang(lang).lines().filter(|line| !line.is_empty());
        lines.fold(message.to_lang(lang), |text, line| format!("{text}\n    {line}"))
    })
}
