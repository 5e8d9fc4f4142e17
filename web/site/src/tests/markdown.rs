//! Markdown as authors write it, and as their programs save it.

use super::{append, assert_links_work, built, copy, put, starter, told};
use crate::{
    content::{
        attachment::Attachments,
        prose::{Block, Prose},
    },
    render::markdown::Markdown,
};
use fencelab::wording::Lang;
use std::{collections::BTreeMap, fs};

const TIMELINE: &str = "lock L lease 10s\nstore S accepts any\nA acquire\nA write \"*a* __b__ [c](https://example.edu) <i>\"\n";

/// The HTML of a text, with `[name argument]` for each directive, and its problems.
pub fn read(text: &str) -> (String, String) {
    let (prose, files) =
        (Prose::parse("en.md".into(), text, "Title", Lang::En), Attachments::new());
    let timelines = BTreeMap::from([("late".to_owned(), TIMELINE.to_owned())]);
    let mut markdown = Markdown::new(&files, &[], Lang::En);
    let blocks =
        prose.filled(&timelines, Lang::En).expect(text).into_iter().map(|block| match block {
            Block::Directive(it) => format!("[{} {}]", it.name, it.argument),
            _ => markdown.html(block.events()).into_string(),
        });
    let html = blocks.collect::<String>().replace(" translate=\"no\"", "").replace(">\n", ">");
    (html, prose.problems.iter().map(|it| it.in_lang(Lang::En) + "\n").collect())
}

#[test]
fn a_page_shows_what_was_meant() {
    for (text, html) in [
        // Comments
        ("a\n\n<!-- answer: B -->\n\nb", "<p>a</p><p>b</p>"),
        ("a <!-- A -> B --> b", "<p>a  b</p>"),
        ("a <!-- one\n\n## two\n{{quiz none}} {{ --> b", "<p>a  b</p>"),
        ("<!--\n```\nanswer\n-->\na <!---->", "<p>a</p>"),
        ("a<！-- 答案：B --》b<!—C—>c＜！－－D－－＞", "<p>abc</p>"),
        ("a<!-- A —> B -->b", "<p>ab</p>"),
        ("{{timeline late}} <!-- B -->", "[timeline late]"),
        ("`<!-- a -->` b", "<p><code>&lt;!-- a --&gt;</code> b</p>"),
        // Code
        (
            "```c\nx = {{a,b},{c,d}};\n```",
            "<pre><code class=\"language-c\">x = {{a,b},{c,d}};\n</code></pre>",
        ),
        ("~~~\n##a\n{{timeline late}}\n~~~", "<pre><code>##a\n{{timeline late}}\n</code></pre>"),
        (
            "a\n\n    {{timeline late}}\n    a ** b**",
            "<p>a</p><pre><code>{{timeline late}}\na ** b**\n</code></pre>",
        ),
        ("- a\n\n  ```\n  {{x\n  ```", "<ul><li><p>a</p><pre><code>{{x\n</code></pre></li></ul>"),
        ("`{{timeline late}}` \\{{ a", "<p><code>{{timeline late}}</code> {{ a</p>"),
        (
            "```Java\na(); // b\n```",
            "<pre><code class=\"language-Java\">a(); <span class=\"comment\">// b</span></code></pre>",
        ),
        // Directives and facts
        ("a\n{{ Timeline\u{a0} late }}\u{3000}\nb", "<p>a</p>[timeline late]<p>b</p>"),
        ("- a\n｛｛timeline　late｝｝", "<ul><li>a</li></ul>[timeline late]"),
        (
            "[a][b]\n\n{{cards}}\n\n[b]: https://b.org",
            "<p><a href=\"https://b.org\">a</a></p>[cards ]",
        ),
        ("{{lease late L}}", "<p>10\u{a0}s</p>"),
        ("租约**{{lease late L}}**到期", "<p>租约<strong>10\u{a0}s</strong>到期</p>"),
        ("V {{value late S}}", "<p>V *a* __b__ [c](https://example.edu) &lt;i&gt;</p>"),
        // The top of the file
        ("---\ntitle: Week 7\ntags:\n  - a\n---\n\na", "<p>a</p>"),
        ("+++\ntitle = \"{{ x\"\n+++\na", "<p>a</p>"),
        ("---\nJust a line.\n\n---\na", "<hr /><p>Just a line.</p><hr /><p>a</p>"),
        ("# Title\n\na", "<p>a</p>"),
        // Spaces
        ("##\u{a0}a\n\u{3000}\n＃＃\u{3000}b", "<h2 id=\"s1\">a</h2><h2 id=\"s2\">b</h2>"),
        ("a\u{2028}{{cards}}\u{b}b", "<p>a</p>[cards ]<p>b</p>"),
        ("-\u{a0}a\n-\u{3000}b", "<ul><li>a</li><li>b</li></ul>"),
        ("甲，\n乙\n`a`\nb", "<p>甲，乙<code>a</code>b</p>"),
        ("#1 is `a`, and List<String>", "<p>#1 is <code>a</code>, and List&lt;String&gt;</p>"),
        (
            "**注意：**不要**“这样”**做，**一**。",
            "<p><strong>注意：</strong>不要<strong>“这样”</strong>做，<strong>一</strong>。</p>",
        ),
        ("1、一\n2、二\n\n1、2都对", "<ol><li>一</li><li>二</li></ol><p>1、2都对</p>"),
        ("<img src=\"a.png\" alt=\"b\" />\n\n！[c](d.png)", "<p>b</p><p>c</p>"),
        // Links, lists and tables
        (
            "[a](mailto:a@b.edu) <c@d.edu>",
            "<p><a href=\"mailto:a@b.edu\">a</a> <a href=\"mailto:c@d.edu\">c@d.edu</a></p>",
        ),
        ("[a](javascript:b()) [c](< java\tscript:d>) [e](JavaScript&colon;f)", "<p>a c e</p>"),
        ("- [x] a", "<ul><li>☑ a</li></ul>"),
        (
            "|a<br>b|\n|-:|",
            "<div class=\"wide table\" tabindex=\"0\"><table><thead><tr><th data-align=\"right\">a<br />b</th></tr></thead><tbody></tbody></table></div>",
        ),
    ] {
        assert_eq!(read(text), (html.to_owned(), String::new()), "{text}");
    }
}

#[test]
fn what_a_page_would_not_show_as_meant_is_pointed_out() {
    for (text, told) in [
        ("##What", "warning: this isn't a heading: put a space after `##`"),
        ("＃＃标题", "warning: this isn't a heading"),
        ("# Other", "warning: the title comes from lesson.toml"),
        ("**Note: **text", "warning: `**` is shown"),
        ("a %%note%% b", "warning: readers see this"),
        ("\\<!-- note --\\>", "warning: readers see this"),
        ("<!-- A --> B -->", "warning: this comment ends at its first"),
        ("<!-- a\n\n## b\n<!-- c -->", "warning: this comment ends only with the next"),
        ("```java\na();\n\nb", "warning: this code never ends"),
        ("$$a^2$$", "warning: formulas aren't typeset"),
        ("![[a.png]]", "warning: this picture isn't shown"),
        ("![a](my picture.png)", "warning: this isn't a link or a picture"),
        ("[a]（https://b.org）", "warning: this isn't a link"),
        ("a[^b]", "warning: this footnote has no text"),
        ("[^b]: c", "warning: no reader sees this footnote"),
        ("`{{lease late L}}`", "warning: `{{lease late L}}` is in code"),
        ("{timeline late}}", "warning: `{{` and `}}` belong together"),
        ("{{timeline late}", "`{{` and `}}` belong together"),
        ("<!-- answer: B", "this comment never ends"),
    ] {
        let (html, found) = read(&format!("---\na: b\n---\n<!--\n-->\n{{{{cards}}}}\n\n{text}\n"));
        assert!(
            found.starts_with(&format!("en.md:8: {told}")) && found.lines().count() == 1,
            "{text}: {found}"
        );
        assert!(!["answer", "<h1"].iter().any(|it| html.contains(it)), "{html}");
    }
}

#[test]
fn links_to_headings_footnotes_and_other_lessons_work() {
    let folder = starter("anchors", "en");
    let lessons = folder.join("lessons");
    put(&lessons.join("2-next/lesson.toml"), "title = \"t\"\ndescription = \"d\"\n");
    put(&lessons.join("2-next/en.md"), "## 为什么？ `A & B`\n## Same\n## Same\n## Own {#mine}\n");
    append(
        &lessons.join("01-first/en.md"),
        "\n[^Late]: Second[^z].\n\n[a](#what-the-store-can-do)[^b] [b](../2-next/en.md#same-1)[^late] [c](../2-next#mine)[^b]\n\n\
         {{timeline late}}\n\n[d](..\\2-next\\en.md#为什么-a--b) [e](../lab/)\n\n[^b]: First: {{lease late L}}.\n[^z]: Third.\n<!-- answer: B -->\n",
    );
    assert_eq!(told(&folder), "");
    append(&lessons.join("01-first/en.md"), "\n[f](../2-next/#soon)\n");
    assert!(told(&folder).contains(
        "warning: that page has no heading `#soon`; it has: #为什么-a--b #same #same-1 #mine"
    ));
    let prose = lessons.join("01-first/en.md");
    put(&prose, fs::read_to_string(&prose).expect("it is there").replace("#soon", "#s2"));
    let site = built(&folder);
    assert_links_work(&site);
    let notes = ["fn:1\"><p>First: 10\u{a0}s.", "fn:2\"><p>Second", "fn:3\"><p>Third"];
    let page = &site["en/01-first/index.html"];
    assert!(
        notes.iter().all(|it| page.contains(it)) && page.matches("id=\"fnref:1\"").count() == 1,
        "{page}"
    );
    assert!(site.values().all(|text| !text.contains("answer: B")));
}

#[test]
fn lessons_are_in_the_order_of_their_numbers() {
    let folder = starter("order", "en");
    for id in ["10-week", "2-week"] {
        put(
            &folder.join("lessons").join(id).join("lesson.toml"),
            "title = \"t\"\ndescription = \"d\"\n",
        );
        put(&folder.join("lessons").join(id).join("en.md"), "a");
    }
    let list = &built(&folder)["en/index.html"];
    assert!(["01-first", "2-week", "10-week"].map(|id| list.find(id).expect(id)).is_sorted());
}

#[test]
fn a_file_that_is_not_read_is_pointed_out() {
    let folder = starter("strays", "en");
    let first = folder.join("lessons/01-first");
    put(&first.join("README.md"), "");
    put(&first.join("fr.md"), "");
    assert!(
        told(&folder).contains("fr.md: warning: this file isn't read")
            && !told(&folder).contains("README")
    );
    fs::remove_file(first.join("fr.md")).expect("removed");
    for (right, wrong, message) in [
        ("en.md", "EN.md", "EN.md: the prose has to be in a file called exactly `en.md`"),
        ("en.md", "en.md.txt", "exactly `en.md`"),
        ("en.md", "zh-CN.md", "exactly `zh.md`"),
        ("en.md", "fr.md", "fr.md: this file isn't read"),
        ("lesson.toml", "lesson.toml.txt", "rename that to `lesson.toml`"),
        ("late.tl", "late.tl.txt", "there's `late.tl.txt`"),
    ] {
        fs::rename(first.join(right), first.join(wrong)).expect("renamed");
        assert!(
            told(&folder).replace("warning: the prose", "the prose").contains(message),
            "{}",
            told(&folder)
        );
        fs::rename(first.join(wrong), first.join(right)).expect("renamed");
    }
    fs::remove_dir_all(folder).expect("removed");
}

#[test]
fn a_lesson_that_windows_has_saved_gives_the_same_site() {
    let folder = starter("utf-16", "zh");
    for (name, bytes) in crate::content::files::all(&folder).expect("it is there") {
        let text = format!("\u{feff}{}", String::from_utf8_lossy(&bytes).replace('\n', "\r\n"));
        put(&folder.join(name), text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>());
    }
    assert_eq!(told(&folder), "");
    assert!(built(&folder) == built(&starter("utf-8", "zh")));
}

#[test]
fn a_class_in_one_language_has_slides_and_questions_with_links_that_work() {
    let folder = starter("teach", "en");
    let (lessons, class) = (folder.join("lessons"), folder.join("lessons/teach/week-1"));
    let ours = include_str!("../../../../lessons/teach/variants.toml");
    let first_idea = ours.split("[[ideas]]").take(2).collect::<Vec<_>>().join("[[ideas]]");
    let english = first_idea.lines().map(|line| {
        match line.split_once("{ zh = ").zip(line.split_once(", en = ")) {
            Some(((key, _), (_, text))) => format!("{key}{}\n", text.trim_end_matches(" }")),
            None => format!("{line}\n"),
        }
    });
    put(&lessons.join("teach/variants.toml"), english.collect::<String>());
    assert_eq!(told(&folder), "", "without a class");
    copy(&lessons.join("01-first"), &class);
    put(
        &class.join("en.md"),
        "## One (1 min)\n### Note\nMine.\n> Theirs.\n```\n## no (9 min)\n> no\n```\n## Two (2 min)\n{{quiz check}}\n",
    );
    assert_eq!(told(&folder), "");
    let site = built(&folder);
    assert_links_work(&site);
    let slides = &site["en/teach/slides/index.html"];
    assert!(
        slides.contains("Theirs.")
            && !slides.contains("Mine.")
            && slides.matches("<section id=").count() == 3
    );
    assert!(site["en/teach/index.html"].contains("week-1/#s3\">Two"));
    assert!(site["en/teach/variants.json"].contains("garbage collection"));
}

#[test]
fn front_matter_is_hidden_however_it_was_typed() {
    for top in [
        "---\n\tprivate: exam\n---",
        "---\n\n\u{3000}私密：考试\n\n---",
        " \n    ---\n    private: exam\n    ---",
        "\u{200b}---\u{a0}\nprivate: exam\n ----",
        "<!-- generated -->\n---\n  # a comment\n  private: exam\n...",
        "---yaml\n\"exam date\": Friday\n---",
        "---\nDate of the exam (private): Friday\n---",
        "---\n- private: exam\n---",
        "---\nnotes: |\n  ---\n\n  ...\n  exam\n---",
        "---\n{\n  \"private\": \"exam\"\n}\n---",
        "—\nprivate: exam\n—",
        "－－－\nprivate：exam\n－－－",
        "+++\n[extra]\n  exam.day = \"Friday\"\n+++",
    ] {
        let (html, problems) = read(&format!("{top}\n\na\n\n---\n\nb"));
        assert_eq!((&*html, &*problems), ("<p>a</p><hr /><p>b</p>", ""), "{top}");
    }
}

#[test]
fn prose_between_two_rules_is_no_front_matter() {
    for prose in ["\nRead this first: leases", "**Topic**: leases", "See https://b.org on leases"] {
        let (html, _) = read(&format!("---\n{prose}\n\n---\n"));
        assert!(html.contains("leases"), "{prose}");
    }
}

#[test]
fn front_matter_without_an_end_gets_a_warning() {
    let (_, problems) = read("\n---\nprivate: exam\n\na");
    assert!(problems.starts_with("en.md:2: warning: readers see this front matter"), "{problems}");
}

#[test]
fn front_matter_that_hides_a_paragraph_gets_a_warning() {
    let (_, problems) = read("---\nprivate: exam\n\nLeases expire.\n\n---\n\nb");
    assert!(problems.starts_with("en.md:1: warning: everything down to line 6"), "{problems}");
}

#[test]
fn indented_front_matter_is_in_no_file_of_the_site() {
    let folder = starter("front-matter", "en");
    let file = folder.join("lessons/01-first/en.md");
    let prose = fs::read_to_string(&file).expect("the starter has prose");
    put(&file, format!("---\n    private: exam on Friday\n---\n\n{prose}"));

    for (path, content) in built(&folder) {
        assert!(!content.contains("exam on Friday"), "{path}");
    }
}
