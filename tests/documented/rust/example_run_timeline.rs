//! Runs a timeline and prints its events, its outcome and its verdicts.

use fencelab::{
    timeline::parse,
    wording::{self, Lang},
};

const TEXT: &str = r#"
lock L  lease 10s  tokens from 41
store S  accepts token > seen

t0  A acquire -> token=41
t1  A pause 30s
t2  lease expires
t3  B acquire -> token=42 -> storage accepts
t4  A resumes -> token=41 -> storage rejects

# "holds" means that this harm never happens.
expect acknowledged-write-lost holds
"#;

/// For the same sentences in Chinese, use [`Lang::Zh`].
pub fn main() {
    let parsed = parse(TEXT);
    for diagnostic in &parsed.diagnostics {
        let message = diagnostic.message(Lang::En);
        println!("line {}: {message}", diagnostic.line + 1);
    }
    assert!(parsed.is_readable());

    let run = fencelab::run(&parsed.timeline);
    let cast = &parsed.timeline.cast;
    for event in &run.events {
        println!("{}  {}", event.at, wording::event(event, cast, Lang::En));
    }
    println!("\n{}\n", wording::outcome(run.outcome, cast, Lang::En));
    for verdict in &run.verdicts {
        println!("{:26} {}", verdict.property, wording::judged(verdict, Lang::En));
    }
    assert!(run.all_passed(), "each `->` and `expect` says what happens");
}
