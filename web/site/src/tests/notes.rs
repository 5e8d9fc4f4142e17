//! Notes that were written for another tool: each construct is shown, or gets a warning.

use super::{append, assert_links_work, built, markdown::read, put, starter, told};
use crate::render::place::CARD;

fn callout(tone: &str, label: &str, body: &str) -> String {
    format!(
        "<div class=\"callout callout-{tone}\"><p class=\"callout-label\">{label}</p>{body}</div>"
    )
}

fn folded(open: &str, label: &str, body: &str) -> String {
    format!(
        "<details class=\"callout callout-note\"{open}><summary class=\"callout-label\">{label}</summary>{body}</details>"
    )
}

fn assert_shown(text: &str, html: &str) {
    assert_eq!(read(text), (html.to_owned(), String::new()), "{text}");
}

#[test]
fn bare_addresses_become_links() {
    for (before, address, after) in [
        ("See ", "https://a.org/b_c_d?e=1#f", "."),
        ("(", "https://a.org/Lease_(law)", "), b"),
        ("见", "https://a.org/leases", "了解更多。"),
        ("（", "https://a.org", "）和"),
        ("见：", "https://a.org/", "，再"),
    ] {
        assert_shown(
            &format!("{before}{address}{after}"),
            &format!("<p>{before}<a href=\"{address}\">{address}</a>{after}</p>"),
        );
    }
    assert_shown(
        "https://a.org/wiki/租约。",
        "<p><a href=\"https://a.org/wiki/%E7%A7%9F%E7%BA%A6\">https://a.org/wiki/租约</a>。</p>",
    );
    assert_shown("www.a.org", "<p><a href=\"https://www.a.org\">www.a.org</a></p>");
    assert_shown(
        "`https://a.org` <code>https://b.org</code> https://",
        "<p><code>https://a.org</code> <code>https://b.org</code> https://</p>",
    );
    for text in ["[https://a.org](https://b.org)", "<a href='https://b.org'>https://a.org</a>"] {
        assert_shown(text, "<p><a href=\"https://b.org\">https://a.org</a></p>");
    }
}

#[test]
fn callouts_have_a_label_and_markdown_inside() {
    let body = "<p><em>a</em></p>";
    for (text, html) in [
        ("> [!NOTE]\n> *a*", callout("note", "Note", body)),
        ("> [!caution] `b` c\n>\n> *a*", callout("danger", "Caution: <code>b</code> c", body)),
        ("::: tip Renew\n*a*\n:::", callout("tip", "Tip: Renew", body)),
        (":::tip[Tip]\n*a*\n:::", callout("tip", "Tip", body)),
        ("::: details Answer\n*a*\n:::", folded("", "Answer", body)),
        (
            "!!! warning \"B\"\n\n    *a*<!-- c -->\nd",
            callout("warning", "Warning: B", body) + "<p>d</p>",
        ),
        ("??? note\n\t*a*", folded("", "Note", body)),
        ("???+ note\n    *a*", folded(" open=\"\"", "Note", body)),
        (
            "!!! note\n    !!! tip\n        *a*",
            callout("note", "Note", &callout("tip", "Tip", body)),
        ),
        (
            ":::: note\n::: tip\n*a*\n:::\n::::",
            callout("note", "Note", &callout("tip", "Tip", body)),
        ),
        ("::: tip\n```\n:::\n```\n:::", callout("tip", "Tip", "<pre><code>:::\n</code></pre>")),
        (
            "!!! tip\n    ```\n    {{x\n    ```",
            callout("tip", "Tip", "<pre><code>{{x\n</code></pre>"),
        ),
        (
            "- b\n\n    !!! tip\n        *a*",
            format!("<ul><li><p>b</p>{}</li></ul>", callout("tip", "Tip", body)),
        ),
        ("```\n!!! note\n```", "<pre><code>!!! note\n</code></pre>".to_owned()),
    ] {
        assert_shown(text, &html);
    }
}

#[test]
fn harmless_html_and_plain_text_stay() {
    for (text, html) in [
        ("a <ins>*b*</ins> <kbd>C</kbd><BR>d", "<p>a <ins><em>b</em></ins> <kbd>C</kbd><br>d</p>"),
        (
            "<center>a &lt; b</center>",
            "<div class=\"authored\" data-align=\"center\">a &lt; b</div>",
        ),
        (
            "<details>\n<summary>a</summary>\n\n## b\n\nc</details>\n\nd",
            "<details class=\"authored\"><summary>a</summary><h2 id=\"s1\">b</h2><p>c</p></details><p>d</p>",
        ),
        ("a <b>b *c</b> d* e", "<p>a <b>b <em>c d</em></b> e</p>"),
        ("<ul><li>a<li>b</ul>", "<ul><li>a</li><li>b</li></ul>"),
        ("GET <key>, Vec<B>", "<p>GET &lt;key&gt;, Vec&lt;B&gt;</p>"),
    ] {
        assert_shown(text, html);
    }
    for text in [
        "$5 and $10",
        "$5-$10, US$3 or 4$",
        "从$5涨到$10",
        "$HOME/$USER",
        "a==b, c==d, C++",
        "lock:order:1 {a, b} [[1, 2], [3]]",
    ] {
        assert_shown(text, &format!("<p>{text}</p>"));
    }
}

#[test]
fn the_rest_gets_a_warning_with_its_line() {
    for (text, html, warning) in [
        ("<script>\nif (a<b) c()\n</script>", "", "`<script>` is left out"),
        ("a<script>b()</script>c", "<p>ac</p>", "`<script>` is left out"),
        ("<iframe src=\"https://a.org\"></iframe>", "", "`<iframe>` is left out"),
        ("<fencelab-quiz>a</fencelab-quiz>", "<p>a</p>", "`<fencelab-quiz>` is left out"),
        ("a <Badge text=\"b\" />", "<p>a </p>", "`<badge>` is left out"),
        ("<p\n style=\"top:0\" onclick=a>b</p>", "<p>b</p>", "`<p style=…>`, `<p onclick=…>` is"),
        ("<a href=\"java&#9;script:a()\">b</a>", "<p>b</p>", "`<a href=…>` is left out"),
        ("<div class=\"a", "", "this isn't a whole HTML tag"),
        ("a <b>c\n\nd", "<p>a <b>c</b></p><p>d</p>", "this `<b>` ends at line 3"),
        ("</div>", "", "no `<div>` is open here"),
        (
            "<dl>\n\n## a",
            "<dl class=\"authored\"></dl><h2 id=\"s1\">a</h2>",
            "this `<dl>` ends at line 5",
        ),
        ("<p>**a** `b`</p>", "<p>**a** `b`</p>", "Markdown next to a line of HTML"),
        (
            "![a](https://b.org/c.png)",
            "<p><a href=\"https://b.org/c.png\">a</a></p>",
            "the picture `https://b.org/c.png` becomes",
        ),
        (
            "<img src=//b.org/c>",
            "<p><a href=\"https://b.org/c\">https://b.org/c</a></p>",
            "the picture `https://b.org/c` becomes",
        ),
        (
            "[![a](https://b.org/c)](https://d.org)",
            "<p><a href=\"https://d.org\">a</a></p>",
            "the picture `https://b.org/c`",
        ),
        ("[a]({{ site.url }}/b)", "<p>a</p>", "`{{ site.url }}` looks like"),
        ("{{< ref a >}}", "<p>{{&lt; ref a &gt;}}</p>", "another tool's template"),
        (
            "```mermaid\nA\n```",
            "<pre><code class=\"language-mermaid\">A\n</code></pre>",
            "`mermaid` isn't drawn",
        ),
        ("$t={{lease late L}}$", "<p>$t=10\u{a0}s$</p>", "formulas aren't typeset"),
        ("$$a<!-- b -->$$", "<p>$$a$$</p>", "formulas aren't typeset"),
        ("::: tabs\n:::", &callout("note", "Note", ""), "there is no callout `tabs`"),
        (
            "::: tip\n{{cards}}\n:::",
            &(callout("tip", "Tip", "") + "[cards ]"),
            "this `:::` ends at line 4",
        ),
    ] {
        let (shown, told) = read(&format!("\n\n{text}"));
        assert_eq!(shown, html, "{text}");
        assert!(
            told.lines().all(|line| line.starts_with("en.md:3: warning: "))
                && told.contains(warning),
            "{text}: {told}"
        );
    }
}

#[test]
fn formulas_and_other_markup_are_shown_as_typed() {
    for text in [
        "$x$",
        "设$a*b*c$为",
        "$\\frac{{a}+1}{\\{b\\}}$",
        "$$\na_1\n$$",
        "\\(a^2\\)",
        "[[clocks]]",
        "[[toc]]",
        "[TOC]",
        "{% include a.html %}",
        "{{ message }}",
        "{{ time }}",
        "a {{ value }}",
        "{{ value | upper }}",
        "{{% note %}}",
        "{{#include a.rs}}",
        "{{ if draft }}",
        "{/* a */}",
        "import A from './a'",
        "{: .note }",
        "a{ width=50% }",
        "==a==",
        ":::",
        ":smile:",
    ] {
        let (shown, told) = read(&format!("\n\n{text}"));
        assert_eq!(shown, format!("<p>{text}</p>"));
        assert!(
            told.starts_with("en.md:3: warning: ") && told.lines().count() == 1,
            "{text}: {told}"
        );
    }
}

#[test]
fn a_misspelled_directive_is_an_error() {
    let folder = starter("misspelled", "en");
    let typos = [
        "{{timelin late}}",
        "{{ tiemline late }}",
        "{{card}}",
        "{{figure late}}",
        "{{timelinelate}}",
        "a {{tokn late A}}",
    ];
    put(&folder.join("lessons/01-first/en.md"), typos.join("\n") + "\n{{quiz check}}\n");
    let told = told(&folder);
    let is_error = |line: usize| told.contains(&format!("en.md:{line}: "));
    assert!((1..=typos.len()).all(is_error) && !told.contains("warning"), "{told}");
    std::fs::remove_dir_all(folder).expect("removed");
}

#[test]
fn a_site_with_such_notes_is_built() {
    let folder = starter("notes", "zh");
    put(&folder.join("lessons/01-first/a.png"), CARD);
    put(&folder.join("lessons/above.png"), CARD);
    let remote = format!("https://example.org/{}.png", "b".repeat(100));
    append(
        &folder.join("lessons/01-first/zh.md"),
        &format!(
            "\n!!! warning\n    {{{{lease late L}}}}\n\n<div align=\"center\">\n  <img src=\"a.png\" alt=\"图\" width=\"300\">\n</div>\n\n![c]({remote})\n\n<a href=\"old.html\">d</a>\n\n<p><img src=\"../above.png\" alt=\"上面\"></p>\n\n!!! tip\n\n    [e](gone.pdf) ![f](gone.png)\n\n[g](other.md) [h](/2015/a.html)\n\n=== \"Java\"\n\n    *i*\n"
        ),
    );
    let told = told(&folder);
    assert!(
        told.contains(&remote)
            && told.matches("warning: ").count() == 7
            && told.lines().count() == 7,
        "{told}"
    );
    let site = built(&folder);
    assert_links_work(&site);
    let page = &site["zh/01-first/index.html"];
    for part in [
        ">警告</p>\n<p>10",
        "<p>上面</p>",
        "<p>g h</p>",
        ">Java</summary>\n<p><em>i</em>",
        "data-align=\"center\">\n  <img src=\"pictures/a-",
        "alt=\"图\" width=\"300\" loading",
    ] {
        assert!(page.contains(part), "{part}: {page}");
    }
}
