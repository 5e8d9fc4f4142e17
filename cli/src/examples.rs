//! A short example for each diagnostic code.

use fencelab::{
    program::{self, Document},
    timeline::Code,
};

/// A text with this mistake, parsed. `None` for limits, which no short text exceeds.
pub fn example(code: Code) -> Option<Document> {
    let text = text(code)?;
    // Without a worker, a text is a valid timeline.
    Some(if code == Code::NoWorker {
        Document::Program(Box::new(program::parse(text)))
    } else {
        Document::parse(text)
    })
}

fn text(code: Code) -> Option<&'static str> {
    Some(match code {
        Code::UnknownStatement => "lock L\nstpe 2s\n",
        Code::MissingAction => "lock L\nA\n",
        Code::UnknownAction => "lock L\nA pasue 30s\n",
        Code::MissingName => "lock L\n1s acquire\n",
        Code::BadName => "lock lease\n",
        Code::NameTaken => "lock L\nstore L\n",
        Code::DeclaredTwice => "store S\nstore S\n",
        Code::GivenTwice => "lock L  lease 10s  lease 20s\n",
        Code::UnknownSetting => "lock L  leese 10s\n",
        Code::UnknownPolicy => "store S  accepts token > sean\n",
        Code::UnknownTokenSource => "lock L  tokens 41\n",
        Code::MissingDuration => "lock L\nA work\n",
        Code::NoUnit => "lock L\nA pause 30\n",
        Code::BadDuration => "lock L\nA pause 1,500s\n",
        Code::DurationTooLong => "lock L\nA pause 25h\n",
        Code::BadNumber => "lock L  tokens from x\n",
        Code::NumberTooLarge => "lock L  tokens from 18446744073709551616\n",
        Code::BadRate => "client A  rate 90\n",
        Code::ZeroLease => "lock L  lease 0s\n",
        Code::ZeroInterval => "lock L\nA work 1m renewing every 0s\n",
        Code::BadWidth => "lock L  bits 64\n",
        Code::Chained => "lock L\nlock M  half of L\nlock N  half of M\n",
        Code::NotOnNodes => "lock L  on 5 nodes  queue\n",
        Code::WhichClient => "lock  L\nstore S\nA acquire\nlease expires -> storage accepts\n",
        Code::UnknownLock => "lock L\nA acquire M\n",
        Code::UnknownStore => "lock L\nstore S\nA write \"x\" to T\n",
        Code::NoLock => "A acquire\n",
        Code::NoStore => "lock L\nA write \"x\"\n",
        Code::WhichLock => "lock L\nlock M\nA acquire\n",
        Code::WhichStore => "lock L\nstore S\nstore T\nA write \"x\"\n",
        Code::MissingValue => "lock L\nstore S\nA write\n",
        Code::WrongQuotes => "lock L\nstore S\nA write x\n",
        Code::UnclosedQuote => "lock L\nstore S\nA write \"x\n",
        Code::MissingThenWrite => "lock L\nstore S\nA check \"x\"\n",
        Code::Leftover => "lock L\nA pause 30s now\n",
        Code::UnknownClaim => "lock L\nA acquire -> grnated\n",
        Code::MissingEquals => "lock L\nA acquire -> token 1\n",
        Code::MissingArrow => "lock L\nA acquire granted\n",
        Code::WrongArrow => "lock L\nA acquire => granted\n",
        Code::MissingClaim => "lock L\nA acquire ->\n",
        Code::UnknownReason => "lock L\nstore S\nA write \"x\" -> rejected old\n",
        Code::UnknownExpectation => "expect tokens-regresed holds\n",
        Code::IncompleteExpectation => "expect tokens-regressed\n",
        Code::UnusedLock => "lock L\nstore S  accepts token > seen  keeps L\n",
        Code::OutOfOrder => "lock L\n5s A acquire\n3s B acquire\n",
        Code::MisspeltName => "lock L\nworker1 acquire\nwroker1 pause 30s\n",
        Code::LockExpires => "lock L\nA acquire\nlock expires\n",
        Code::ArrivesAtOnce => "lock L\nstore S\nA acquire\nA raise lost\n",
        Code::UnknownHarm => "allow job-run-twice\n",
        Code::AllowedCause => "allow tokens-regressed\n",
        Code::SeveralHarms => "allow job-ran-twice, oversold\n",
        Code::IdleClient => "lock L\nA acquire\nB pause 30s\n",
        Code::IgnoredFault => "lock L\nA acquire\nL restart\n",
        Code::NoWorker => "lock L\n",
        Code::OutsideWorker => "lock L\nworker A, B:\n  acquire\nrelease\n",
        Code::InsideWorker => "lock L\nworker A, B:\n  acquire\n  store S\n",
        Code::MissingColon => "store S\nworker A, B:\n  read\n  if empty\n    write \"x\"\n",
        Code::EmptyBlock => "store S\nworker A, B:\n  read\n  if empty:\n  write \"x\"\n",
        Code::BadIndent => "lock L\nworker A, B:\n  acquire\n    release\n",
        Code::MixedIndent => {
            "store S\nworker A, B:\n  read\n  if empty:\n    write \"x\"\n\twrite \"y\"\n"
        }
        Code::InlineBlock => "store S\nworker A, B:\n  read\n  if empty: repeat 2: write +1\n",
        Code::StrayElse => "store S\nworker A, B:\n  read\n  else: stop\n",
        Code::StrayBreak => "store S\nworker A, B:\n  read\n  if empty: break\n",
        Code::UnknownCondition => "store S\nworker A, B:\n  read\n  if not empty: stop\n",
        Code::TimeInProgram => "lock L\nworker A, B:\n  5s acquire\n",
        Code::FaultInProgram => "lock L\nworker A, B:\n  acquire\n  pause 30s\n",
        Code::ExpectationInProgram => "lock L\nworker A, B:\n  acquire -> granted\n",
        Code::NameInFront => "lock L\nworker A, B:\n  A acquire\n",
        Code::ThenWrite => "store S\nlock L\nworker A, B:\n  acquire\n  check then write \"x\"\n",
        Code::OptionOfTimelines => "lock L\nworker A, B:\n  acquire lease 5s\n  release\n",
        Code::NoRead => "store S\nworker A, B:\n  if value > 0: write -1\n",
        Code::NoWrite => "store S\nworker A, B:\n  retry\n",
        Code::ImpossibleAnswer => "store S\nworker A, B:\n  write \"x\"\n  if denied: stop\n",
        Code::NeverDenied => "lock L\nworker A, B:\n  acquire\n  if denied: stop\n",
        Code::NeverRuns => "lock L\nworker A, B:\n  acquire\n  stop\n  release\n",
        Code::UnwrittenGoal => "store S\nworker A, B:\n  write -1 row X\nalways S >= 0\n",
        Code::TooManyWorkers => "lock L\nworker A, B, C, D, E, F, G, H, I:\n  acquire\n",
        Code::TooDeep => {
            "lock L\nworker A:\n repeat 1:\n  repeat 1:\n   repeat 1:\n    repeat 1:\n     repeat 1:\n      repeat 1:\n       repeat 1:\n        repeat 1:\n         repeat 1:\n          acquire\n"
        }
        Code::TooManySteps => "store S\nworker A, B:\n  repeat 20:\n    repeat 20: read\n",
        Code::TooManyRenewals => "lock L\nworker A, B:\n  acquire\n  work 1h renewing every 1ms\n",
        Code::NoVersionSent => {
            "store S  accepts version = read\nworker A, B:\n  read\n  write \"x\"\n"
        }
        Code::ReadNotUsed => "store S = 0\nworker A, B:\n  read\n  write +1\n",
        Code::FailoverLosesNothing => "lock L\n0s A acquire\n1s L failover\n2s B acquire\n",
        Code::RevokeFreesNothing => "lock L\n0s A acquire\n15m L revoke\n",
        Code::DragChangesNothing => "store S\n0s A write \"a\"\n1s A pause 5s drag\n",
        Code::BlindWrite => "store S\nA read\nB write \"b\"\nA write \"a\"\n",
        Code::WatchdogNeverRenews => {
            "lock L\n0s A acquire\n1s A release\n2s A work 30s renewing every 3s\n"
        }
        Code::TextTooLong | Code::TooManyLines | Code::NameTooLong | Code::TooManyNames => {
            return None;
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_example_shows_its_code_and_no_other() {
        let mut shown = 0;
        for code in Code::ALL {
            let Some(example) = example(code) else { continue };
            let codes: Vec<Code> = example.diagnostics().iter().map(|it| it.code()).collect();
            assert_eq!(codes, [code], "{}", example.parsed().text());
            shown += 1;
        }
        assert_eq!(shown, Code::ALL.len() - 4, "all but the limits");
    }
}
