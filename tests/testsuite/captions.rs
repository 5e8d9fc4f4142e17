//! `caption "…"` in a timeline's text: how it's read and formatted, and its mistakes.

use fencelab::{
    timeline::{format, parse},
    wording::Lang,
};

const SCENE: &str = "lock L\nstore S\n";

fn captions(text: &str) -> Vec<(u32, String)> {
    let parsed = parse(text);
    assert_eq!(parsed.diagnostics, [], "{text}");
    parsed.figure().captions.iter().map(|caption| (caption.line, caption.text.clone())).collect()
}

#[test]
fn a_caption_goes_with_results_notes_and_comments_and_survives_fmt() {
    let text = "lock L\n0s A acquire -> granted Caption： “A拿到了锁，# 不是注释” # why\n\
                1s A pause 15s drag caption 'a -> b' note \"GC\"\n11s B acquire caption \"B\" -> granted";
    let neat = "lock L\n0s   A acquire -> granted  caption \"A拿到了锁，# 不是注释\"  # why\n\
                1s   A pause 15s drag  caption \"a -> b\"  note \"GC\"\n11s  B acquire  caption \"B\" -> granted";
    let expected = [(1, "A拿到了锁，# 不是注释"), (2, "a -> b"), (3, "B")];
    assert_eq!(captions(text), expected.map(|(line, words)| (line, words.to_owned())));
    assert_eq!(format(text), neat);
    assert_eq!(captions(neat), captions(text));
}

#[test]
fn caption_is_still_a_name() {
    for text in [
        "lock L\nstore S\ncaption acquire\n2s caption write \"x\"",
        "lock caption\nA acquire caption  note \"n\"",
        "store caption\nA write \"x\" to caption\nA write \"y\" row caption key \"k\"\nexpect caption = \"x\"",
        "lock caption\nstore \"the store\"\nA partition from caption \"the store\"",
    ] {
        assert_eq!(captions(text), [], "{text}");
    }
}

#[test]
fn a_wrong_caption_has_one_error_in_both_languages() {
    let many = "A acquire  caption \"x\"\n".repeat(100);
    for (lines, english, chinese) in [
        ("lock M  caption \"x\"", "nothing happens in this line", "这一行没有事件"),
        ("title \"T\"  caption \"x\"", "nothing happens in this line", "这一行没有事件"),
        ("always S >= 0  caption \"x\"", "nothing happens in this line", "这一行没有事件"),
        ("A acquire\ncaption \"x\"", "a line of its own", "不能单独占一行"),
        ("A acquire  caption \"x\"  caption \"y\"", "twice", "两次"),
        ("A acquire  caption \" \"", "is empty", "是空的"),
        ("A acquire  caption \"A gets it", "quote", "引号"),
        ("A pause 1s  note \"n\"  caption “A停了", "quote", "引号"),
        ("A write \"x\" -> accepted  caption A writes", "need quotes", "要放在引号里"),
        ("A pause 1s  caption", "caption", "caption"),
        (&many, "at most 99", "最多有99个"),
    ] {
        let found = parse(&format!("{SCENE}{lines}")).diagnostics;
        assert_eq!(found.len(), 1, "{lines}: {found:?}");
        assert!(
            found[0].message(Lang::En).contains(english),
            "{lines}: {}",
            found[0].message(Lang::En)
        );
        assert!(
            found[0].message(Lang::Zh).contains(chinese),
            "{lines}: {}",
            found[0].message(Lang::Zh)
        );
    }
}

#[test]
fn a_repair_gives_a_caption_its_quotes_and_its_line() {
    for typed in [
        "A acquire  caption \"A gets it",
        "A acquire  caption “A gets it",
        "A acquire  caption A gets it",
        "A acquire\ncaption \"A gets it\"",
    ] {
        let text = format!("{SCENE}{typed}");
        let fix = parse(&text).diagnostics[0].fix.clone().expect(typed);
        assert_eq!(captions(&fix.apply(&text)), [(2, "A gets it".to_owned())]);
    }
}
