//! Notices where a page won't show what its author meant, and says what to type instead.

use super::nesting::CALLOUT;
use crate::{
    content::facts::{self, FACTS},
    problem::Problem,
};
use fencelab_lesson::{Words, bilingual};

/// A heading that Markdown takes for a sentence.
pub fn in_line(line: &str) -> Option<Problem> {
    let rest = line.trim_start_matches(['#', '＃']);
    let signs = "#".repeat(line.chars().count() - rest.chars().count());
    // `#1` is a number.
    let is_meant = match signs.len() {
        1 => rest.starts_with(char::is_alphabetic),
        2..=6 => rest.starts_with(|it: char| !it.is_whitespace()),
        _ => false,
    };
    is_meant.then(|| {
        Problem::warning(bilingual!(
            zh: "这一行不是标题：在{signs}后面加一个空格",
            en: "this isn't a heading: put a space after `{signs}`",
        ))
    })
}

/// Markdown that the parser has left as text.
pub fn in_text(text: &str) -> Option<Problem> {
    let has =
        |open: &str, close: &str| text.split_once(open).is_some_and(|it| it.1.contains(close));
    let message = if text.contains("**") && !text.contains(" ** ") {
        bilingual!(
            zh: "**会原样显示：把紧挨着它的标点或空格移到外面",
            en: "`**` is shown as it stands: move the punctuation or the space next to it outside",
        )
    } else if ["%%", "[//]:", "<!--"]
        .iter()
        .any(|it| text.starts_with(it) || has(it, it) || text.contains(&format!(" {it}")))
    {
        bilingual!(
            zh: "这些内容读者能看到：注释要写成<!-- … -->",
            en: "readers see this: a comment is written `<!-- … -->`",
        )
    } else if text.starts_with("···") {
        bilingual!(
            zh: "这里会原样显示：代码块以```开头",
            en: "this is shown as typed: code begins with ```",
        )
    } else if has("![[", "]]") {
        bilingual!(
            zh: "这张图片不会显示：写成![图片说明](文件.png)",
            en: "this picture isn't shown: write ![what it shows](file.png)",
        )
    } else if has("[", "]（") || has("【", "】(") || has("！【", "】（") {
        bilingual!(
            zh: "这不是链接：括号要用半角的，写成[文字](地址)",
            en: "this isn't a link: type its brackets as [text](address)",
        )
    } else if text.split_once("](").is_some_and(|(_, to)| {
        to.split(')').next().is_some_and(|it| it.contains(' ') && it.contains('.'))
    }) {
        bilingual!(
            zh: "地址里有空格，这里不会成为链接或图片：写成(<my file.png>)",
            en: "this isn't a link or a picture, because its address has a space: write (<my file.png>)",
        )
    } else if has("[^", "]") {
        bilingual!(
            zh: "这个脚注没有内容：另起一行写[^名字]: ……，冒号用半角",
            en: "this footnote has no text: add a line `[^name]: …`",
        )
    } else if has("{", "}}")
        && !text.contains("{{")
        && text.matches('{').count() < text.matches('}').count()
    {
        Words {
            zh: "{{和}}要成对，这一行缺了一个".to_owned(),
            en: "`{{` and `}}` belong together: one is missing here".to_owned(),
        }
    } else {
        return None;
    };
    Some(Problem::warning(message))
}

/// `dropped` names tags and attributes.
pub fn dropped_html(dropped: &str) -> Problem {
    Problem::warning(bilingual!(
        zh: "页面只保留简单的HTML，{dropped}已去掉：请删除；要原样显示，就用反引号括起来",
        en: "{dropped} is left out, since pages keep only plain HTML: remove it, or put it between backticks to show it",
    ))
}

pub fn unreadable_html() -> Problem {
    Problem::warning(bilingual!(
        zh: "这不是完整的HTML标签，已去掉：请补全；要原样显示，就用反引号括起来",
        en: "this isn't a whole HTML tag, so it's left out: complete it, or put it between backticks to show it",
    ))
}

pub fn markdown_in_html() -> Problem {
    Problem::warning(bilingual!(
        zh: "紧挨着HTML的Markdown会原样显示：在两者之间空一行",
        en: "Markdown next to a line of HTML is shown as typed: put an empty line between them",
    ))
}

pub fn stray_end(name: &str) -> Problem {
    Problem::warning(bilingual!(
        zh: "这里没有尚未结束的<{name}>，</{name}>已去掉：请删除",
        en: "no `<{name}>` is open here, so `</{name}>` is left out: remove it",
    ))
}

/// An element or a callout that has to end in the line `last`.
pub fn missing_end(name: &str, last: usize) -> Problem {
    let (start, end) = match name {
        CALLOUT => (name.to_owned(), name.to_owned()),
        _ => (format!("<{name}>"), format!("</{name}>")),
    };
    Problem::warning(bilingual!(
        zh: "这个{start}到第{last}行就结束了：请用{end}结束它，指令要写在它外面",
        en: "this `{start}` ends at line {last}: close it with `{end}`, and keep directives outside of it",
    ))
}

pub fn unknown_callout(name: &str) -> Problem {
    Problem::warning(bilingual!(
        zh: "没有“{name}”这种提示框，会显示成“说明”：请写note、tip、important、warning、danger或details",
        en: "there is no callout `{name}`, so it's shown as a note: write note, tip, important, warning, danger or details",
    ))
}

pub fn remote_picture(address: &str) -> Problem {
    Problem::warning(bilingual!(
        zh: "页面不从别处加载文件，图片“{address}”会变成链接：要显示图片，就把它复制到这一课的文件夹里",
        en: "pages load nothing from elsewhere, so the picture `{address}` becomes a link: to show it, copy it into this lesson's folder",
    ))
}

pub fn in_code(asked: &str) -> Option<Problem> {
    let (name, of) = facts::split(asked);
    (FACTS.contains(&&*name) && of.starts_with(char::is_alphanumeric)).then(|| {
        Problem::warning(bilingual!(
            zh: "{{{{{asked}}}}}在代码里，会原样显示：要显示它的值，就移到代码外面",
            en: "`{{{{{asked}}}}}` is in code, so it's shown as typed: for its value, move it out of the code",
        ))
    })
}

/// A comment that hides more or less than was meant. `after` is what follows its end, if it has one.
pub fn in_comment(inside: &str, after: Option<&str>) -> Option<Problem> {
    let Some(after) = after else {
        return Some(Problem::new(bilingual!(
            zh: "这条注释没有结束：在末尾写-->",
            en: "this comment never ends: close it with `-->`",
        )));
    };
    if inside[..inside.len() - after.len()].contains("<!--") {
        return Some(Problem::warning(bilingual!(
            zh: "这条注释到下一条注释的末尾才结束，中间的内容都不会显示：在它的末尾写-->",
            en: "this comment ends only with the next one, and hides everything between them: close it with `-->`",
        )));
    }
    let shown = after.lines().next()?.split("<!--").next()?;
    shown.contains("-->").then(|| {
        Problem::warning(bilingual!(
            zh: "这条注释在第一个-->处就结束了，后面的内容读者能看到：注释里的箭头写成->",
            en: "this comment ends at its first `-->`, and readers see the rest: write `->` inside a comment",
        ))
    })
}

/// A block of code with this source that takes the rest of the file.
pub fn in_fence(source: &str) -> Option<Problem> {
    let last = source.trim_end().lines().skip(1).last().unwrap_or_default();
    (!last.ends_with("```") && !last.ends_with("~~~")).then(|| {
        Problem::warning(bilingual!(
            zh: "这段代码没有结束，后面的内容连同注释都会当作代码显示：在末尾单独写一行```",
            en: "this code never ends, so readers see all that follows as code, comments too: close it with ```",
        ))
    })
}

pub fn open_mark() -> Problem {
    Problem::new(Words {
        zh: "{{和}}要成对，这一行缺了一个。要显示{{本身，就用反引号括起来".to_owned(),
        en: "`{{` and `}}` belong together: one is missing here. To show `{{`, put it between backticks".to_owned(),
    })
}

pub fn too_many_marks(most: usize) -> Problem {
    Problem::new(bilingual!(
        zh: "{{{{…}}}}超过了{most}处：请拆成两课",
        en: "more than {most} `{{{{…}}}}`: make two lessons of it",
    ))
}

pub fn open_front_matter(fence: &str) -> Problem {
    Problem::warning(bilingual!(
        zh: "front matter没有结束，读者能看到它：在它下面单独写一行{fence}",
        en: "readers see this front matter, since it never ends: put a line with `{fence}` below it",
    ))
}

pub fn prose_in_front_matter(last_line: usize) -> Problem {
    Problem::warning(bilingual!(
        zh: "从这里到第{last_line}行都是front matter，读者看不到：如果其中有正文，请在正文之前结束front matter",
        en: "everything down to line {last_line} is front matter, which readers don't see: if some of it is your text, end the front matter above it",
    ))
}

pub fn second_title() -> Problem {
    Problem::warning(bilingual!(
        zh: "这一课已经有标题了，这一行会显示成小标题：请以##开头",
        en: "the lesson has a title already, so this is shown as a heading below it: begin it with `##`",
    ))
}

pub fn title_in_toml() -> Problem {
    Problem::warning(bilingual!(
        zh: "标题已经写在lesson.toml里，这一行会显示成小标题：删掉它，或者以##开头",
        en: "the title comes from lesson.toml, so this is shown as a heading below it: remove this line, or begin it with `##`",
    ))
}

pub fn no_former_section(slug: &str) -> Problem {
    Problem::new(bilingual!(
        zh: "lesson.toml的former_sections里有{slug}：在一个标题末尾写上{{#{slug}}}",
        en: "`former_sections` in lesson.toml names `{slug}`: end a heading with {{#{slug}}}",
    ))
}

pub fn unused_footnote(label: &str) -> Problem {
    Problem::warning(bilingual!(
        zh: "读者看不到这个脚注：在句子里写上[^{label}]，它的内容只能写一处",
        en: "no reader sees this footnote: write [^{label}] in a sentence, and only one text for it",
    ))
}
