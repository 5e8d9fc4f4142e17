//! Figures that stand in a lesson's prose as `timeline` blocks.

use super::{assert_links_work, built, built_bytes, markdown_lessons::lessons, problems_of};
use std::io::{Cursor, read_to_string};

const LATE: &str = "```timeline
lock L  lease 10s
store S  accepts any
0s   A acquire
1s   A pause 15s
2s   A write \"price 90\"
11s  B acquire
13s  B write \"price 95\"
```
";

const UNMOVED_WRITE: &str = "```timeline\nlock L\nstore S\n0s A acquire\n2s A pause 20s\n12s B acquire\n\
                             14s B write \"B\"\n23s A write \"A\"\n```";

const TOML: &str = "title = 'T'\ndescription = 'D'\n";

fn with_attributes(attributes: &str) -> String {
    LATE.replace("```timeline", &format!("```timeline {attributes}"))
}

fn figures_in(page: &str) -> usize {
    page.matches("<fencelab-timeline").count()
}

#[test]
fn a_block_is_a_figure_in_its_language_with_an_embed() {
    let named = with_attributes("id=late ask=\"How long?\" names=\"S=the shop\" accepts=\"\"");
    let english = format!("# T\n\nBefore.\n\n{named}\nBetween.\n\n{LATE}\nAfter.\n");
    let chinese = english.replace("price ", "价格").replace("How long?", "多久？");
    let files = [("01-first/en.md", &*english), ("01-first/zh.md", &*chinese)];
    assert_eq!(problems_of(lessons("figure-told", &files)), "");

    let site = built(&lessons("figure", &files));
    assert_links_work(&site);
    let page = &site["en/01-first/index.html"];
    let order = ["<p>Before.", "name=\"late\"", "Between.", "name=\"figure-2\"", "After."];
    assert!(order.map(|piece| page.find(piece).expect(piece)).is_sorted());
    assert!(page.contains("\"accepts\":[]") && page.contains("the shop"), "{page}");
    for (lang, own, other) in [("zh", "价格90", "price 90"), ("en", "price 90", "价格90")] {
        for path in ["01-first", "embed/01-first/late", "embed/01-first/figure-2"] {
            let page = &site[&format!("{lang}/{path}/index.html")];
            assert!(page.contains("<svg") && page.contains(own) && !page.contains(other), "{path}");
        }
    }
    assert!(site["zh/teach/index.html"].contains("01-first/figure-2"));
    assert!(site["zh/teach/index.html"].contains("多久？"));
}

#[test]
fn a_block_is_in_the_package_and_on_the_slides() {
    let lesson = format!("# T\n\n{LATE}");
    let class = format!(
        "# C\n\n## Own (5 min)\n\n{LATE}\n## Lent (5 min)\n\n{{{{timeline 01-first/figure-1}}}}\n"
    );
    let files = [("01-first/en.md", &*lesson), ("teach/class/en.md", &*class)];
    assert_eq!(problems_of(lessons("figure-class-told", &files)), "");

    let site = built_bytes(&lessons("figure-class", &files));
    let slides = String::from_utf8_lossy(&site["en/teach/slides/index.html"]);
    assert_eq!((figures_in(&slides), slides.matches("class=\"printed\"").count()), (2, 2));
    let package = Cursor::new(&site["en/scorm/01-first.zip"]);
    let mut package = zip::ZipArchive::new(package).expect("a zip");
    let page = read_to_string(package.by_name("index.html").expect("its page")).expect("text");
    assert_eq!(figures_in(&page), 1);
}

#[test]
fn a_mistake_stops_a_markdown_lesson_and_leaves_code_in_one_with_toml() {
    for (block, line, said) in [
        (LATE.replace("B acquire", "B aquire"), 9, "aquire"),
        (LATE.replace("B acquire", "B acquire -> denied"), 9, ""),
        (with_attributes("aks=a"), 3, "Do you mean `ask`?"),
        (with_attributes("handle=\"C pause\""), 3, "handle"),
        (with_attributes("id=Big"), 3, "`Big` becomes part of an address"),
        (LATE.replace("timeline", "timelnie"), 3, "Do you mean `timeline`?"),
        (LATE.replace("\n```\n", "\n"), 3, "this block never ends"),
        ("```timeline\nlock L\nworker A:\n  acquire\n```".to_owned(), 3, "This is a program"),
    ] {
        let text = format!("# T\n\n{block}");
        let found = problems_of(lessons("figure-mistake", &[("01-first/en.md", &text)]));
        assert!(found.contains(&format!("en.md:{line}: ")) && found.contains(said), "{found}");
        assert!(!found.contains("warning") && found.lines().count() == 1, "{found}");

        let files = [("01-first/en.md", &*text), ("01-first/lesson.toml", TOML)];
        let found = problems_of(lessons("figure-code-told", &files));
        assert!(found.contains(&format!("en.md:{line}: warning: this block is shown as code")));
        assert!(found.lines().all(|problem| problem.contains("warning")), "{found}");
        let page = &built(&lessons("figure-code", &files))["en/01-first/index.html"];
        assert!(figures_in(page) == 0 && page.contains("<pre"), "{page}");
    }
}

#[test]
fn a_doubtful_block_gets_a_warning_with_its_line() {
    for (block, said) in [
        (
            format!("> {}", LATE.replace('\n', "\n> ")),
            "en.md:3: warning: a figure can't stand inside",
        ),
        (with_attributes("theme=dark"), "en.md:3: warning: `theme` is ignored"),
        (UNMOVED_WRITE.to_owned(), "en.md:10: warning: "),
    ] {
        let text = format!("# T\n\n{block}");
        let found = problems_of(lessons("figure-warning", &[("01-first/en.md", &text)]));
        assert!(found.contains(said) && found.lines().count() == 1, "{said}: {found}");
    }
    let other_tool = "# T\n\n```timeline\n2024: First release\n```\n";
    assert_eq!(problems_of(lessons("figure-other", &[("01-first/en.md", other_tool)])), "");
}

#[test]
fn blocks_are_paired_by_their_place() {
    let one = format!("# T\n\n{LATE}");
    let two = format!("{one}\n{LATE}");
    let files = [("01-first/en.md", &*one), ("01-first/zh.md", &*two)];
    let found = problems_of(lessons("figure-pairs", &files));
    assert!(found.contains("zh.md:13: zh.md and en.md need the same `timeline` blocks"), "{found}");

    let files = [files[0], files[1], ("01-first/lesson.toml", "")];
    let site = built(&lessons("figure-unpaired", &files));
    assert_eq!(figures_in(&site["en/embed/01-first/figure-2/index.html"]), 1);
}

#[test]
fn a_block_takes_nothing_from_what_toml_has() {
    let toml = format!(
        "{TOML}timelines.figure-1 = 'a.tl'\n[[predict]]\nid = 'p'\ntimeline = 'figure-1'\nquestion = 'Q'\ncovers_until = 'end'\n\
         choices = [{{ text = 'Yes', claim = 'expect A accepted' }}, {{ text = 'No', claim = 'expect A rejected' }}]"
    );
    let text = format!("{LATE}\n{{{{predict p}}}}\n\n{LATE}\n## End\n\n{LATE}");
    let files = [
        ("01-first/lesson.toml", &*toml),
        ("01-first/en.md", &*text),
        ("01-first/a.tl", "lock L\nstore S\nA acquire\nA write \"of the file\"\n"),
    ];
    let found = problems_of(lessons("figure-taken-told", &files));
    assert!(found.lines().all(|problem| problem.contains("warning")), "{found}");
    assert!(found.contains("`figure-1` is there twice") && found.contains("`covers_until` hides"));

    let site = built(&lessons("figure-taken", &files));
    assert!(site["en/embed/01-first/figure-1/index.html"].contains("of the file"));
    assert!(site["en/embed/01-first/figure-3/index.html"].contains("price 90"));
}

#[test]
fn captions_are_steps_unless_the_verdict_is_hidden() {
    let page = |attributes: &str| {
        let block =
            with_attributes(attributes).replace("A acquire", "A acquire caption \"A <gets> it.\"");
        let site =
            built(&lessons("figure-captions", &[("01-first/en.md", &format!("# T\n\n{block}"))]));
        site["en/01-first/index.html"].clone()
    };
    let step = "<div class=\"fl-case-text\">A &lt;gets&gt; it.</div>";

    let narrated = page("editable");
    assert!(narrated.contains(step) && narrated.contains("\"captions\":true"), "{narrated}");
    let hidden = page("verdict=hidden");
    assert!(hidden.contains("data-untold") && !hidden.contains(step), "{hidden}");
}
