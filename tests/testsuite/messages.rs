//! Tests that diagnostics fit the line that they are about, in both languages.

use fencelab::{timeline::parse, wording::Lang};

/// A line, its diagnostic, and the label of the fix.
const TABLE: [(&str, [&str; 2], [&str; 2]); 20] = [
    (
        "L",
        ["L发生了什么？这里缺一个词", "what happens to L? A word is missing"],
        ["可以写：", "write one of these: "],
    ),
    (
        "1s S -> accepted",
        ["S发生了什么？这里缺一个词", "what happens to S? A word is missing"],
        ["可以写：snapshot, ", "write one of these: snapshot, "],
    ),
    (
        "A",
        ["A要做什么？这里缺一个动作", "what does A do? The action is missing"],
        ["例如A acquire", "for example A acquire"],
    ),
    (
        "lease",
        ["这里缺“expires”", "`expires` is missing here"],
        ["可以写：expires, of A expires", "write one of these: expires, of A expires"],
    ),
    (
        "lease of A -> accepted",
        ["这里缺“expires”", "`expires` is missing here"],
        ["可以写：expires\n", "write one of these: expires\n"],
    ),
    (
        "A acquire -> denied stale",
        ["锁服务不会以“stale”为由拒绝", "locks never deny with the reason `stale`"],
        ["理由有：held, ", "the reasons are: held, "],
    ),
    (
        "A write \"x\" -> rejected held",
        ["存储不会以“held”为由拒绝", "stores never reject with the reason `held`"],
        ["理由有：stale, ", "the reasons are: stale, "],
    ),
    (
        "A resumes -> S",
        ["这个预期没有写完", "this expectation is incomplete"],
        ["可以写：accepts, rejects", "write one of these: accepts, rejects"],
    ),
    (
        "3s",
        ["这里缺客户端、锁或存储的名字", "the name of a client, lock or store is missing here"],
        ["例如A acquire、L failover", "for example A acquire or L failover"],
    ),
    (
        "expect L holder =",
        ["这里缺客户端的名字", "the name of a client is missing here"],
        ["名字由字母", "names consist of letters"],
    ),
    ("expect S =", ["这里缺一个值", "a value is missing here"], ["例如\"x\"", "for example \"x\""]),
    (
        "A write \"x\" key",
        ["这里缺一个值", "a value is missing here"],
        ["例如\"x\"", "for example \"x\""],
    ),
    (
        "A write \"x\" reply -> accepted",
        ["这里缺一个词", "a word is missing here"],
        ["可以写：lost", "write one of these: lost"],
    ),
    (
        "lock M -> granted",
        ["这里不能写“->”", "`->` doesn't belong here"],
        ["可以写：lease, ", "write one of these: lease, "],
    ),
    (
        "A write \"x\" operation 4294967296",
        ["4294967296太大", "4294967296 is too large"],
        ["最大是4294967295", "at most 4294967295"],
    ),
    (
        "A acquire -> token=18446744073709551616",
        ["18446744073709551616太大", "18446744073709551616 is too large"],
        ["最大是18446744073709551615", "at most 18446744073709551615"],
    ),
    (
        "lock M  tokens sequence from 1 ahead 0",
        ["这里不能是0", "this can't be 0"],
        ["写一个整数", "write a whole number"],
    ),
    (
        "A acquire -> token=x",
        ["“x”不是整数", "`x` is not a whole number"],
        ["写一个整数", "write a whole number"],
    ),
    (
        "L falls",
        ["没有“falls”这个动作", "there's no action `falls`"],
        ["可以写：", "write one of these: "],
    ),
    (
        "A read from",
        ["这里缺一个词", "a word is missing here"],
        ["可以写：cache", "write one of these: cache"],
    ),
];

#[test]
fn a_message_fits_its_line() {
    for (line, messages, helps) in TABLE {
        let parsed = parse(&format!("lock L\nstore S\n{line}\n"));
        assert_eq!(parsed.diagnostics.len(), 1, "{line}: {:?}", parsed.diagnostics);
        let found = &parsed.diagnostics[0];
        for (lang, (message, help)) in
            [Lang::Zh, Lang::En].into_iter().zip(messages.into_iter().zip(helps))
        {
            assert_eq!(found.message(lang), message, "{line}");
            let helped = found.help(lang) + "\n";
            assert!(helped.contains(help), "{line}: {helped}");
        }
    }
}
