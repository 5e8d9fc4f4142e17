//! Generates random timelines and programs that are short enough to explore.

use super::random::{lock, statement, store_settings, word};
use proptest::{prelude::*, sample::select};

/// A timeline that is short enough to explore. Its clients meet at one lock and one store more often than not, and it
/// also has gateways, requests to the other half of a lock, and implied writes.
pub fn timeline() -> impl Strategy<Value = String> {
    let usual = word(&[
        "acquire L",
        "acquire L",
        "acquire L",
        "acquire L -> S accepts",
        "renew L -> S accepts",
        "acquire H",
        "release L",
        "release L unchecked",
        "read S under L",
        "write -1 from read to S under L",
        "write \"z\" to S under L",
        "check then write \"z\" to S under L after 3s",
        "work 12s under L then release -> S accepts",
        "pause 12s",
        "resumes -> S accepts",
    ]);
    let usual = (word(&["A", "B"]), usual).prop_map(|(client, act)| format!("{client} {act}"));
    let step = prop_oneof![3 => Just(0u32), 6 => Just(1_000), 2 => 0..6_000u32, 2 => Just(10_000)];
    let lines = prop::collection::vec((step, prop_oneof![2 => usual, 3 => statement()]), 3..10);
    let gateway =
        word(&["forwards to T", "forwards to T after 2s", "forwards to T after 2s in order"]);
    let settings = prop_oneof![3 => Just(String::new()), 5 => store_settings(), 1 => gateway];
    let policy = || {
        let all = fencelab::store::Policy::ALL.map(fencelab::store::Policy::as_text).to_vec();
        prop_oneof![1 => Just("any"), 2 => select(all)]
    };
    let clients = word(&["", "client A  clock -3s\n", "client B  rate 80%  counts from request\n"]);
    let scene = (lock(), lock(), word(&["", "= \"1\""]), policy(), settings, policy(), clients);
    (scene, lines, 0..6u8).prop_map(|((l, m, first, policy, settings, other, clients), lines, crowd)| {
        let mut text = format!(
            "lock L  {l}\nlock M  {m}\nlock H  half of L\nlock N  on 3 nodes\nstore S {first} accepts {policy}  {settings}\nstore T  accepts {other}\n{clients}"
        );
        let mut now = 0;
        for (step, line) in lines {
            now += step;
            let on_nodes = crowd == 0 && !line.starts_with(['L', 'M']) && !line.contains("mint");
            let line = match crowd {
                _ if on_nodes => line.replace(['L', 'M'], "N"),
                1..=3 => line.replace('M', "L").replace("to T", "to S").replace('丙', "A"),
                _ => line,
            };
            text += &format!("{now}ms {line}\n");
        }
        text
    })
}

/// A program of two workers, with conditions, loops and perhaps a goal.
pub fn program() -> impl Strategy<Value = String> {
    let part = word(&[
        "acquire L",
        "acquire M",
        "try acquire L\n  if denied: stop",
        "release L",
        "release L unchecked",
        "raise S under L",
        "mint L",
        "check L\n  if denied: stop",
        "renew L\n  if granted: write \"x\" to S under L",
        "read S under L\n  if value > 0: write -1 to S under L",
        "read S under L fenced\n  write +1 from read to S under L",
        "read T under L\n  if empty: write +1 to T under L\n  else: stop",
        "write -1 min 0 to S under L key \"k\" task t\n  if accepted: write +1 to T under L task t",
        "write +1 to T under L\n  if unanswered: retry",
        "repeat 2:\n    read S under L\n    write -1 from read to S under L\n    if accepted: break",
        "work 4s under L task daily",
        "work 14s under L",
        "work 14s under L renewing every 3s",
        "work 4s under L renewing every 3s while held then release",
    ]);
    let block = (word(&["", "acquire L\n  ", "acquire L\n  "]), prop::collection::vec(part, 1..4));
    let block = block.prop_map(|(first, parts)| first + &parts.join("\n  ")).boxed();
    let policy =
        select(fencelab::store::Policy::ALL.map(fencelab::store::Policy::as_text).to_vec());
    let goal = word(&["", "", "always S >= 0", "always T <= 1", "finally S = 0"]);
    (lock(), policy, store_settings(), block.clone(), prop::option::of(block), goal).prop_map(|(lock, policy, settings, first, second, goal)| {
        let workers = match second {
            Some(second) => format!("worker A:\n  {first}\nworker B:\n  {second}"),
            None => format!("worker A, B:\n  {first}"),
        };
        format!("lock L  {lock}\nlock M\nstore S = \"1\" accepts {policy}  {settings}\nstore T\n{workers}\n{goal}\n")
    })
}
