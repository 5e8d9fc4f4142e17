//! The picture shows what caused an accident, and no more than the figure does.

use crate::{paint::drawing, svg::markup};
use fencelab::wording::Lang;

fn drawn(text: &str, lang: Lang, width: u32) -> String {
    markup(&drawing(text, lang, width, false))
}

#[test]
fn a_slow_call_a_wrong_clock_and_a_forgotten_lease_are_named() {
    let slow_call =
        "lock L\nstore S\n0s A acquire\n# 2s A wait 12s\n10s B acquire\n15s A write \"a\"";
    let slow_clock = "lock L\nclient A rate 50%\n0s A acquire\n11s B acquire";
    let fast_lock = "lock L rate 200%\n0s A acquire\n6s B acquire";
    let forgotten = "lock L on 1 nodes\n0s A acquire\n2s L node 1 crash 1s\n4s B acquire";
    for (text, chinese, english) in [
        (slow_call, "耗时12s", "takes 12s"),
        (slow_clock, "时钟慢", "slow clock"),
        (fast_lock, "时钟快", "fast clock"),
        (forgotten, "忘了锁", "forgets"),
        (forgotten, "节点1崩溃1s", "node 1 down for 1s"),
    ] {
        for width in [360, 720] {
            assert!(drawn(text, Lang::Zh, width).contains(chinese), "{chinese} at {width}");
            assert!(drawn(text, Lang::En, width).contains(english), "{english} at {width}");
        }
    }
    assert!(!drawn(forgotten, Lang::En, 720).contains(">expires<"));
}

#[test]
fn a_wait_is_drawn_only_while_it_is_true() {
    for comment in ["# 2s A wait 30s", "# 2s C wait 5s", "# we wait 5s", "# 2s A wait and see"] {
        let text = format!("lock L\nstore S\n0s A acquire\n{comment}\n15s A write \"a\"");
        assert!(!drawn(&text, Lang::En, 720).contains("fl-wait"), "{comment}");
    }
}

#[test]
fn a_file_has_tokens_only_if_the_figure_has_them() {
    let story = |store: &str| format!("lock L\n{store}\n0s A acquire\n1s A write \"a\"");
    assert!(!drawn(&story("store S"), Lang::En, 720).contains("token 1"));
    assert!(drawn(&story("store S accepts token > seen"), Lang::En, 720).contains("token 1"));
}
