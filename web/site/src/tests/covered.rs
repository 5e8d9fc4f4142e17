//! What a lesson keeps out of sight: covered sections, former predictions and the interview's answer.

use super::{append, assert_links_work, built, put, starter, told};

const INTERVIEW: &str = r#"
[interview]
question = "Why?"
answer = "Because of pauses."

[[interview.points]]
id = "pause"
misconception = "nothing-like-it"
text = "The pause"
follow_up = "And a watchdog?"
follow_up_answer = "It's paused, too."
"#;

#[test]
fn a_covered_section_ends_at_the_next_heading_or_rule_and_keeps_its_anchors() {
    let folder = starter("covered", "en");
    let more = "\n## One {#one} {.covered}\n\nfirst\n\n### Inner\n\n## Two {.covered}\n\n{{cards}}\n\nsecond\n\n---\n\n[credit](#one)\n";
    append(&folder.join("lessons/01-first/en.md"), more);
    assert_eq!(told(&folder), "");
    let site = built(&folder);
    assert_links_work(&site);
    let page = &site["en/01-first/index.html"];
    let sections = page.split("<details class=\"covered\"><summary>").skip(1);
    let sections: Vec<&str> =
        sections.filter_map(|section| Some(section.rsplit_once("</details>")?.0)).collect();
    let [one, two] = sections[..] else { unreachable!("{sections:?}") };
    assert!(one.contains("One</h2>") && one.contains("first") && one.contains("Inner"), "{one}");
    assert!(two.contains("second") && !two.contains("credit"), "{two}");
    assert!(!page.contains("{.covered}"));
}

#[test]
fn a_former_prediction_keeps_its_page_for_frames() {
    let folder = starter("former", "en");
    let file = folder.join("lessons/01-first/lesson.toml");
    let choices = "choices = [{ text = \"A\", claim = 'expect S = \"a\"' }, { text = \"B\", claim = 'expect S = \"b\"' }]";
    let text = format!(
        "title = \"t\"\ndescription = \"d\"\n[timelines]\nx = \"x.tl\"\n[[predict]]\nid = \"old\"\ntimeline = \"x\"\nquestion = \"Who?\"\n{choices}\n"
    );
    put(&folder.join("lessons/01-first/x.tl"), "store S\nA write \"a\"\n");
    put(&folder.join("lessons/01-first/en.md"), "Text.\n");
    put(&file, &text);
    assert!(told(&folder).contains("name it in `former_predictions`"));
    put(&file, format!("former_predictions = [\"old\", \"nope\"]\n{text}"));
    assert!(told(&folder).contains("there is no prediction `nope`"));
    put(&file, format!("former_predictions = [\"old\"]\n{text}"));
    assert_eq!(told(&folder), "");

    let site = built(&folder);
    assert!(site.contains_key("en/embed/01-first/predict-old/index.html"));
    let anchor = r#"id="fl-01-first-old-stem"><a href="../embed/01-first/predict-old/""#;
    assert!(site["en/01-first/index.html"].contains(anchor));
}

#[test]
fn a_guess_covers_the_sections_before_the_one_that_it_names() {
    let folder = starter("covers-until", "en");
    let choices = "choices = [{ text = \"A\", claim = 'expect S = \"a\"' }, { text = \"B\", claim = 'expect S = \"b\"' }]";
    let settings = format!(
        "title = \"t\"\ndescription = \"d\"\n[timelines]\nx = \"x.tl\"\n[[predict]]\nid = \"who\"\ntimeline = \"x\"\nquestion = \"Who?\"\ncovers_until = \"open\"\n{choices}\n"
    );
    put(&folder.join("lessons/01-first/lesson.toml"), settings);
    put(&folder.join("lessons/01-first/x.tl"), "store S\nA write \"a\"\n");
    let prose = folder.join("lessons/01-first/en.md");
    for (text, problem) in [
        ("{{predict who}}\n\n## Other\n", "names no section"),
        ("## Open\n\n{{predict who}}\n", "names no section"),
        ("{{predict who}}\n\n{{timeline x}}\n\n## Open\n", "names no section"),
        ("## One {.covered}\n\n{{predict who}}\n\n## Open\n", "in a covered section"),
    ] {
        put(&prose, text);
        assert!(told(&folder).contains(problem), "{text}");
    }
    put(&prose, "{{predict who}}\n\n## Why\n\nfirst\n\n## More {.covered}\n\nsecond\n\n## Open\n");
    assert_eq!(told(&folder), "");
    let page = &built(&folder)["en/01-first/index.html"];
    let (_, below) = page.split_once("class=\"after-guess\"").expect("it has a cover");
    let (covered, open) = below.split_once("</details></div>").expect("the cover ends");
    assert!(covered.contains("first") && covered.contains("second"), "{covered}");
    assert!(open.contains("Open</h2>"), "{open}");
}

#[test]
fn an_interview_folds_its_answer_away_and_needs_questions_for_the_review() {
    let folder = starter("interview", "en");
    append(&folder.join("lessons/01-first/en.md"), "\n{{interview}}\n");
    assert!(told(&folder).contains("there is no [interview]"));
    append(&folder.join("lessons/01-first/lesson.toml"), INTERVIEW);
    assert!(
        told(&folder).contains("no question has the misconception or the id `nothing-like-it`")
    );
    let page = built(&folder).remove("en/01-first/index.html").expect("it's there");
    let (open, folded) = page.split_once("fl-interview-still").expect("it's folded");
    assert!(open.contains("Why?") && !open.contains("Because of pauses"));
    assert!(folded.contains("Because of pauses") && folded.contains("And a watchdog?"));
}

#[test]
fn a_former_number_leads_to_its_section_wherever_that_is_now() {
    let folder = starter("sections", "en");
    let (file, prose) =
        ["lesson.toml", "en.md"].map(|name| folder.join("lessons/01-first").join(name)).into();
    let (settings, text) =
        [&file, &prose].map(|path| std::fs::read_to_string(path).expect("it is there")).into();
    put(&prose, format!("{text}\n## Later {{#later}}\n\n[a](#s1) [b](#later)\n"));
    put(&file, format!("former_sections = [\"gone\"]\n{settings}"));
    assert!(told(&folder).contains("end a heading with {#gone}"));
    put(&file, format!("former_sections = [\"later\", \"later\"]\n{settings}"));
    let page = &built(&folder)["en/01-first/index.html"];
    assert!(page.contains("<h2 id=\"later\"><span id=\"s1\"></span><span id=\"s2\"></span>Later"));
    assert_eq!(page.matches("id=\"s1\"").count(), 1);
}
