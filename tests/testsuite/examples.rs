//! Runs the programs in `examples/` to the end. They check themselves.

#[path = "../../examples/compare_policies.rs"]
mod compare_policies;
#[path = "../../examples/every_pause.rs"]
mod every_pause;
#[path = "../../examples/fenced_store.rs"]
mod fenced_store;
#[path = "../../examples/run_timeline.rs"]
mod run_timeline;

#[test]
fn compare_policies_runs() {
    compare_policies::main();
}

#[test]
fn every_pause_runs() {
    every_pause::main().expect("a key makes each payment count once");
}

#[test]
fn fenced_store_runs() {
    fenced_store::main().expect("B's two writes are accepted");
}

#[test]
fn run_timeline_runs() {
    run_timeline::main();
}
