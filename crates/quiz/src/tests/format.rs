//! What a block's Markdown means, however it's typed.

use super::{assert_mistake, changed, claim, claim_with, manual_quiz, question, read, told};
use crate::{course_beliefs, page::code_blocks};
use fencelab::wording::Lang;
use fencelab_lesson::{Passage, question::Answer};
use proptest::{prelude::*, test_runner::RngSeed};

const CHOICE: &str = "Who tells the holder?\n\n- [ ] The lock service\n- [x] Nobody\n";

#[test]
fn each_part_finds_its_field() {
    let read = question(&manual_quiz()[0]);
    assert_eq!(read.id, "q1");
    assert_eq!(read.stem, "A's lock lasts 10 s, and a process can be paused.");
    assert_eq!(read.explain, "Only the database can check at the moment of writing.");
    let wrong = read.choices()[0];
    assert_eq!([&wrong.id, &wrong.text], ["a", "A has ten fresh seconds."]);
    assert_eq!(wrong.feedback, "A pause fits between any renewal and any write.");
    assert!(read.is_solved_by(&Answer::Chosen("b".to_owned())));
    assert!(course_beliefs(&[read], Lang::En)["renew-first"].belief.contains("renewed"));

    let claim = claim(&manual_quiz()[0]);
    assert_eq!(claim.code, "if lock.renew():\n    save(price)");
    assert!(claim.says.starts_with("We've just renewed"));
}

#[test]
fn what_people_type_reads_like_the_clean_block() {
    let clean = question(&manual_quiz()[0]);
    let says = "We've just renewed, so this never overwrites the next holder's price.";
    let quoted = format!("“{says}”");
    for changes in [
        &[("[x]", "[X]")][..],
        &[("- [", "* [")],
        &[("- [ ]", "1. [ ]"), ("- [x]", "2. [x]")],
        &[("- [ ]", "1、［\u{3000}］"), ("- [x] ", "2）【ｘ】")],
        &[("- [ ]", "+ []"), ("- [x]", "  －[√]")],
        &[("- [x]", "\n- [x]"), ("\n  > A pause", "\n\n> A pause")],
        &[("  > A pause", "> A pause")],
        &[("  > A pause", "\t\t＞A pause")],
        &[("  > A pause", "\u{3000}> A pause")],
        &[("Yes. ", "**Yes,** "), ("No. H", "**No**: h")],
        &[("Yes. ", "**yes！**"), ("No. ", "NO — ")],
        &[("Yes. ", "**对。**"), ("No. ", "不对，")],
        &[("{belief=renew-first}", "｛ belief ＝ “renew-first” ｝")],
        &[("{belief=renew-first}", "{: #a belief=\"renew-first\" }")],
        &[("```timeline", "``` Timeline")],
        &[("\n", "\r\n"), ("A's lock", "\u{feff}A's lock")],
        &[("\n", "\n    "), ("A's lock", "    A's lock")],
        &[("paused.\n", "paused. <!-- a note -->\n\n<!--\nanother\n-->\n")],
        &[(says, &quoted)],
        &[("- [x] ", "\u{200b}- [x] \u{200b}"), ("first}", "first}\u{200b}")],
        &[("```timeline", "\u{feff}```timeline"), ("> We've", "\u{2060}> We've")],
    ] {
        assert_eq!(question(&claim_with(changes)), clean, "{changes:?}");
    }
}

#[test]
fn a_heading_begins_a_question_and_can_name_it() {
    let block =
        read(&format!("＃＃租约｛＃lease｝\n{CHOICE}\n### {{#Who_2}}\n{CHOICE}# Third\n{CHOICE}"));
    let questions = block.expect("no mistakes").questions;
    let ids: Vec<_> =
        questions.iter().map(|placed| (placed.question.id.as_str(), placed.line)).collect();
    assert_eq!(ids, [("lease", 1), ("Who_2", 7), ("q3", 12)]);
    assert_eq!(questions[0].question.stem, "租约 Who tells the holder?");
    assert_eq!(questions[1].question.stem, "Who tells the holder?");
}

#[test]
fn a_reason_keeps_its_first_signs() {
    for (typed, reason) in [
        ("No, -1 is possible.", "-1 is possible."),
        ("No, `--force` helps.", "`--force` helps."),
        ("No, lock.renew() is late.", "lock.renew() is late."),
        ("No", ""),
    ] {
        let text = claim_with(&[("No. However A renews, its write can be late.", typed)]);
        assert_eq!(claim(&text).options[1].choice.text, reason);
    }
}

#[test]
fn a_typo_is_a_mistake_with_its_line() {
    for (piece, by, place, words) in [
        ("[x]", "[ ]", "Yes.", "which option is right?"),
        (
            "[ ] Yes. A has ten fresh seconds. {belief=renew-first}",
            "[x] Yes.",
            "No.",
            "second `[x]`",
        ),
        ("- [ ]", "-", "Yes.", "an option begins with"),
        ("- [ ]", "* [y]", "Yes.", "an option begins with"),
        ("No. ", "Nobody knows. ", "Nobody", "“Yes.” or “No.”"),
        ("No. ", "No one knows. ", "No one", "“Yes.” or “No.”"),
        ("No. ", "No-op. ", "No-op", "“Yes.” or “No.”"),
        ("Yes. ", "对象，", "对象", "“Yes.” or “No.”"),
        ("belief=", "beleif=", "beleif", "`beleif` means nothing"),
        ("renew-first", "renew-frist", "frist", "Do you mean `renew-first`?"),
        ("first}", "first", "belief", "with both braces"),
        ("be late.", "be late. {#a}", "{#a}", "another option has the id"),
        ("be late.", "be late. {belief=uuid}", "uuid", "can't state a mistaken belief"),
        ("> We've", "We've", "```timeline", "which claim does this prove?"),
        ("```timeline", "```timline", "timline", "if this is a proof"),
        ("```timeline", "```timeline proprety=x", "proprety", "`proprety` means nothing"),
        ("```timeline", "```timeline property=lost", "=lost", "there are foreign-release"),
        ("```timeline", "```timeline fix", "timeline fix", "nothing proves the claim wrong"),
        ("B acquire", "B aquire", "aquire", "aquire"),
        ("95\"\n```", "95\"", "```timeline", "with ~~~"),
        ("Only the", "Next?\n\n- [x] One\n\nOnly the", "One", "begin that with a heading"),
        ("A's lock", "# Week 7\n## A's lock", "Week 7", "has no options"),
        ("A's lock", "<!-- A's lock", "<!--", "comment never ends"),
    ] {
        assert_mistake(&claim_with(&[(piece, by)]), place, words);
    }
    assert_mistake(
        &format!("# One {{#a}}\n{CHOICE}# Two {{#a}}\n{CHOICE}"),
        "Two",
        "another question has the id",
    );
}

#[test]
fn each_question_reports_its_own_mistake() {
    let wrong = CHOICE.replace("[x]", "[ ]");
    let mistakes =
        read(&format!("# A\n{wrong}# B\n{CHOICE}# C\n{wrong}")).expect_err("two are wrong");
    assert_eq!(Vec::from_iter(mistakes.iter().map(|mistake| mistake.line)), [4, 14]);
}

#[test]
fn a_claim_without_a_proof_is_a_plain_question_with_a_warning() {
    let text = manual_quiz()[0].split("```timeline").next().map(str::to_owned).expect("its start");
    let block = read(&text).expect("no mistakes");
    assert!(told(&block.warnings).starts_with("8: this claim has no proof"));
    assert_eq!(block.questions[0].question.choices()[0].text, "Yes. A has ten fresh seconds.");
}

#[test]
fn html_stays_text_and_no_link_runs_a_script() {
    let html = "<img src=x onerror=alert(1)> and `<b>` {1, 2}";
    let read_html = question(&changed(
        CHOICE,
        &[("Who tells the holder?", "<script>\nx()\n</script>"), ("Nobody", html)],
    ));
    assert_eq!(read_html.stem, "<script> x() </script>");
    assert_eq!(read_html.choices()[1].text, html);

    for (address, stays) in [
        ("https://example.org/a:b", true),
        ("../notes#a:b", true),
        ("javascript:alert(1)", false),
        ("< JaVaScRiPt:alert(1)>", false),
        ("java&#9;script&colon;alert(1)", false),
        ("data:text/html,x", false),
    ] {
        let block =
            read(&CHOICE.replace("holder", &format!("[holder]({address})"))).expect(address);
        let formatted = &block.questions[0].question.formatted;
        let mut spans = formatted.iter().flat_map(|text| &text.passages).flat_map(Passage::spans);
        assert_eq!(spans.any(|span| span.link.is_some()), stays, "{address}");
        assert_eq!(block.warnings.is_empty(), stays, "{address}");
    }
}

#[test]
fn a_stem_keeps_its_order_and_its_styles() {
    let stem = "一个**进程。**暂停\n了。\n\n```sh\nkill -STOP 7\n```\n\n3. Then\n\n> this\n\nWho?";
    let read = question(&CHOICE.replace("Who tells the holder?", stem));
    assert_eq!(read.stem, "一个进程。暂停了。 `kill -STOP 7` Then this Who?");
    let passages = read.format_of(&read.stem).expect("it has styles");
    assert!(passages[0].spans()[1].is_strong);
    assert!(matches!(
        passages,
        [_, Passage::Listing { .. }, Passage::ListItem { marker, .. }, Passage::Quotation { .. }, _] if marker == "3."
    ));
}

#[test]
fn a_page_has_its_blocks_in_lists_and_callouts_but_not_in_examples() {
    let page = "```a\r\n```\r\n\r\n> ~~~b x=1\n> y\n> ~~~\n\n!!! note\n\n    Try:\n\n    ```c\n    z\n    ```\n\n````d\n```e\n```\n````\n\
                === \"Tab\"\n    ```f\n    !!! x\n    ```\n<Tabs>\n  <TabItem>\n    ```g\n    ```\n\nProse\n\n    ```h\n    ```";
    let found: Vec<_> = code_blocks(page)
        .into_iter()
        .map(|block| format!("{} {}", block.line, block.fence.language))
        .collect();
    assert_eq!(found, ["1 a", "4 b", "12 c", "16 d", "21 f", "26 g"]);
    assert_eq!(code_blocks(page)[4].text, "!!! x\n");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_block_is_read_or_refused_in_one_of_its_lines(
        edits in prop::collection::vec((any::<prop::sample::Index>(), 0..4_usize, "[-*>#`{}\\[\\]<!=|x对。｛＞ \n\t]{0,4}"), 1..6),
    ) {
        let mut signs: Vec<char> = manual_quiz().join("\n").chars().collect();
        for (place, removed, added) in edits {
            let start = place.index(signs.len());
            signs.splice(start..signs.len().min(start + removed), added.chars());
        }
        let text = String::from_iter(signs);
        for mistake in read(&text).map_or_else(|mistakes| mistakes, |block| block.warnings) {
            prop_assert!((1..=text.lines().count()).contains(&mistake.line));
        }
    }
}
