//! The page for instructors: what a course page can embed, a class, homework, and other questions for each student.

use crate::{
    content::{
        book::Book,
        class,
        lesson::{Lesson, case_page},
        prose::Directive,
        variants::Variants,
    },
    render::{level_pages, package::Attempts, public_address},
};
use fencelab::{
    pick, timeline,
    wording::{self, Lang},
};
use fencelab_lesson::{Item, Kind};
use maud::{Markup, html};

/// The most students that a test is made for.
const STUDENTS_MAX: usize = 200;

/// The title and description of the page.
pub fn about(book: &Book, lang: Lang) -> (&'static str, &'static str) {
    let description = if book.class.is_some() {
        pick!(lang,
            zh: "把图、题目或整课放进你的课程页面，或者直接讲一节现成的课。学生不用安装，也不用注册。",
            en: "Put a figure, a question or a lesson into your course page, or teach a ready-made class. Students don't install anything or sign up.",
        )
    } else {
        pick!(lang,
            zh: "把图、题目或整课放进你的课程页面，或者下载SCORM课件包。学生不用安装，也不用注册。",
            en: "Put a figure, a question or a lesson into your course page, or download it as a SCORM package. Students don't install anything or sign up.",
        )
    };
    (pick!(lang, zh: "用它来讲课", en: "Teach with Fencelab"), description)
}

/// The content of the page.
pub fn body(book: &Book, lang: Lang) -> Markup {
    let (title, about) = about(book, lang);
    html! {
        h1 { (title) }
        div.short { p { (about) } }
        (public_address::form(lang))
        (embeds(book, lang))
        @if let Some(class) = &book.class { (plan(class, lang)) }
        @if book.class.is_some() || book.variants.is_some() { (homework(lang)) }
        @if let Some(variants) = &book.variants { (questions(variants, lang)) }
    }
}

/// Something to embed: its name within the lesson, and what it asks or shows.
struct Embed {
    name: String,
    says: String,
    /// Whether it counts for a score.
    is_scored: bool,
}

fn embeds(book: &Book, lang: Lang) -> Markup {
    let lessons: Vec<_> = book
        .lessons
        .iter()
        .filter(|lesson| !lesson.is_front())
        .map(|lesson| (lesson, parts(lesson, lang)))
        .collect();
    let whole = pick!(lang, zh: "整课", en: "The whole lesson");
    html! {
        section #embed data-embeds {
            h2 { (pick!(lang, zh: "放进你的课程页面", en: "Put it in your course page")) }
            label {
                (pick!(lang,
                    zh: "选一张图、一道题、一个关卡或者一整课",
                    en: "Choose a figure, a question, a level or a lesson"))
                select {
                    @for (place, (lesson, parts)) in lessons.iter().enumerate() {
                        optgroup label=(lesson.title.in_lang(lang)) {
                            option value=(lesson.id) data-scored { (whole) }
                            @for (part, embed) in parts.iter().enumerate() {
                                option value={ (lesson.id) "/" (embed.name) } data-scored[embed.is_scored] selected[(place, part) == (0, 0)] { (embed.says) }
                            }
                        }
                    }
                    @if !book.levels.is_empty() {
                        optgroup label=(level_pages::about(lang).0) {
                            @for filed in &book.levels {
                                option value={ "levels/" (filed.id()) } data-scored { (level_pages::name(filed, lang)) }
                            }
                        }
                    }
                }
            }
            label {
                input type="checkbox" name="attempts" checked; " "
                (pick!(lang, zh: "选择题只算第一次作答", en: "First attempt counts for choice questions"))
            }
            p.copies {}
            p.hint {
                (pick!(lang,
                    zh: "Moodle、Canvas这类教学平台的编辑器通常会删掉脚本，请用第二个按钮。Moodle只在“网页”“图书”等资源里保留iframe。",
                    en: "Editors in Moodle, Canvas and other LMSs usually remove scripts. Use the second button there. Moodle keeps the frame only in places such as a Page or a Book."))
            }
            div.preview role="region" tabindex="0" aria-label=(pick!(lang, zh: "预览", en: "Preview")) {}
            noscript {
                @for (lesson, parts) in &lessons {
                    h3 { a href={ "../" (lesson.id) "/" } { (lesson.title.in_lang(lang)) } }
                    ul { @for embed in parts { li { a href={ "../embed/" (lesson.id) "/" (embed.name) "/" } { (embed.says) } } } }
                }
            }
            // Without a class, the packages are most of what an instructor comes for.
            details open[book.class.is_none()] {
                summary { (pick!(lang,
                    zh: "要把成绩记到教学平台？下载SCORM课件包",
                    en: "Do you want scores in your LMS? Download a SCORM package")) }
                p {
                    (pick!(lang,
                        zh: "先下载SCORM 1.2课件包，再上传到教学平台，一课一个。成绩是答对的题占全部题目的比例。复习和预览不改变成绩。",
                        en: "Download a SCORM 1.2 package, and upload it to your LMS. There's one for each lesson. The score is the share of questions that a student has answered correctly. Reviews and previews don't change it."))
                }
                @for attempts in Attempts::ALL {
                    div data-packages=(attempts.as_text()) {
                        p { (what_counts(attempts, lang)) }
                        ul { @for (lesson, _) in &lessons { li { a href={ "../" (attempts.path(lesson)) } download { (lesson.title.in_lang(lang)) } } } }
                    }
                }
            }
        }
    }
}

fn homework(lang: Lang) -> Markup {
    let command = pick!(lang,
        zh: "fencelab grade sql-price \\\n  作业.zip --lang zh \\\n  -o 成绩.csv",
        en: "fencelab grade sql-price \\\n  class.zip -o grades.csv",
    );
    html! {
        section #homework {
            h2 { (pick!(lang, zh: "布置作业，自动评分", en: "Set homework, and have it graded")) }
            p {
                (pick!(lang,
                    zh: "让学生修好一段SQL、一个程序或一条时间线，交文件、文字或页面上分享的链接。从Moodle、Canvas或学习通下载全班的压缩包，交给fencelab命令。下面的作业是SQL关卡“发布价格”：",
                    en: "Have students repair an SQL script, a program or a timeline, and hand in a file, a text or the link that the page shares. Download the class's zip from Moodle, Canvas or Xuexitong, and give it to the fencelab command. Here, the homework is the SQL challenge “Publish a price”:"))
            }
            pre { code translate="no" { (command) } }
            p {
                (pick!(lang,
                    zh: "每名学生一行，有分数，也有原因。看不出是谁的作业、哪一段是答案，就不给分，列出来请你查看。作业来自别的平台或微信群时，用",
                    en: "Each student gets a row with a score and its reason. Where it isn't clear whose work it is or which part is the answer, there's no score, and you're told where to look. For work from any other platform, name your class list with "))
                code translate="no" { "--roster" }
                (pick!(lang, zh: "给出全班名单。加上", en: ". With "))
                code translate="no" { "--gradebook" }
                (pick!(lang,
                    zh: "和Moodle或Canvas导出的评分表，分数就会填进去，可以直接上传。",
                    en: " and the sheet that Moodle or Canvas exports, you get that sheet back with the points, ready to upload."))
            }
            p.hint {
                (pick!(lang,
                    zh: "关卡的页面里有答案，所以正式的作业请自己出题。做法在随命令附带的docs/homework.md里。",
                    en: "A level's page has its solution, so write your own exercise for marks that matter. docs/homework.md, which comes with the command, says how."))
            }
        }
    }
}

fn what_counts(attempts: Attempts, lang: Lang) -> &'static str {
    match attempts {
        Attempts::First => pick!(lang,
            zh: "按上面的选择，这些课件包的选择题只算第一次作答：",
            en: "As you chose above, the first answer to a choice question counts in these:",
        ),
        Attempts::Best => pick!(lang,
            zh: "按上面的选择，这些课件包可以反复作答，答对就算：",
            en: "As you chose above, students can retry in these until they're right:",
        ),
    }
}

/// What a lesson has to embed, in the order of its prose, and then its cases.
fn parts(lesson: &Lesson, lang: Lang) -> Vec<Embed> {
    let question = |name: String, item: &Item| {
        let words = item.claim.as_ref().map_or(&item.stem, |claim| &claim.says);
        let text = words.in_lang(lang).replace('`', "");
        let is_scored = item.kind() != Kind::Predict;
        // Long enough to tell one question from another.
        let most = match lang {
            Lang::Zh => 36,
            Lang::En => 80,
        };
        let short = match text.char_indices().nth(most) {
            Some((end, _)) => format!("{}…", text[..end].trim_end()),
            None => text,
        };
        Embed {
            name,
            says: format!("{}{short}", pick!(lang, zh: "题：", en: "Question: ")),
            is_scored,
        }
    };
    let embeds = lesson.prose(lang).directives().flat_map(
        |Directive { name: kind, argument: name, .. }| match kind.as_str() {
            "timeline" => {
                let says = lesson.timelines.get(name).map(|text| figure(lesson, name, text, lang));
                says.map(|says| Embed { name: name.clone(), says, is_scored: false })
                    .into_iter()
                    .collect()
            }
            "predict" => {
                let item = lesson.predictions.get(name);
                item.map(|item| question(format!("predict-{name}"), item)).into_iter().collect()
            }
            "quiz" => {
                let items = lesson.quizzes.get(name).into_iter().flat_map(|quiz| &quiz.items);
                items.map(|item| question(item.id.clone(), item)).collect()
            }
            _ => Vec::new(),
        },
    );
    let cases = lesson.cases(lang).map(|(name, directive)| {
        let mut headings = lesson.prose(lang).headings.iter();
        let section = headings.rfind(|heading| heading.line < directive.line);
        let title = section.map_or(lesson.title.in_lang(lang), |heading| &heading.text);
        let says = format!("{}{title}", pick!(lang, zh: "分步案例：", en: "Case with steps: "));
        Embed { name: case_page(name), says, is_scored: false }
    });
    embeds.chain(cases).collect()
}

/// What a figure asks or, if it asks nothing, what it shows.
fn figure(lesson: &Lesson, name: &str, text: &str, lang: Lang) -> String {
    let says = match lesson.figure(name).embedded().asks(lang) {
        Some(question) => question.to_owned(),
        None => {
            let parsed = timeline::parse(text);
            let headline = fencelab::Headline::of(&parsed, &fencelab::run(&parsed.timeline));
            wording::headline(&headline, &parsed.timeline.cast, lang)
        }
    };
    format!("{}{says}", pick!(lang, zh: "图：", en: "Figure: "))
}

/// The class at a glance, with the minute at which each part begins.
fn plan(class: &Lesson, lang: Lang) -> Markup {
    let mut start = 0;
    let parts: Vec<_> = class::parts(class, lang)
        .map(|(heading, part)| {
            let at = start;
            start = part.minutes.saturating_add(start);
            (at, heading, part)
        })
        .collect();
    html! {
        section #class {
            h2 { (class.title.in_lang(lang)) }
            p { (class.description.in_lang(lang)) }
            table {
                @for (start, heading, part) in &parts {
                    tr {
                        th scope="row" { (start) (pick!(lang, zh: "分", en: " min")) }
                        td { a href={ (class.id) "/#" (heading.id) } { (part.title) } }
                    }
                }
            }
            p {
                a.go href="slides/" { (pick!(lang, zh: "打开幻灯片", en: "Open the slides")) }
                " "
                a href={ (class.id) "/" } { (pick!(lang, zh: "怎么讲", en: "How to teach it")) }
            }
        }
    }
}

fn questions(variants: &Variants, lang: Lang) -> Markup {
    html! {
        section #questions data-variants="variants.json" {
            h2 { (pick!(lang, zh: "每个学生一份不同的试卷", en: "A different test for each student")) }
            p {
                (pick!(lang,
                    zh: "考的内容相同，数字和场景每人不同，答案由模拟器算出来。可以打印，也可以导入Moodle的题库，再从每个分类随机抽一题。",
                    en: "Everybody gets the same ideas with other numbers and names. The simulator works out each answer key. Print the sheets, or import the questions into Moodle and add one random question from each category to your quiz."))
            }
            fieldset {
                legend { (pick!(lang, zh: "考什么", en: "What to ask about")) }
                @for idea in &variants.ideas {
                    label { input type="checkbox" name="idea" value=(idea.id) checked[!idea.further]; " " (idea.title.in_lang(lang)) }
                }
            }
            p.fields {
                label {
                    (pick!(lang, zh: "学生人数", en: "Students")) " "
                    input type="number" name="students" value="30" min="1" max=(STUDENTS_MAX) required;
                }
                label {
                    (pick!(lang, zh: "口令", en: "Secret word")) " "
                    input type="text" name="word" maxlength="40" autocomplete="off" autocapitalize="off" spellcheck="false";
                }
                button type="button" name="renew" disabled { (pick!(lang, zh: "换一套题", en: "New questions")) }
            }
            p.hint {
                (pick!(lang,
                    zh: "口令相同，题目就相同，所以别告诉学生。这个浏览器会记住口令，重印的试卷和原来一样。课后测换一套题。",
                    en: "The same word makes the same questions, so keep it to yourself. This browser remembers it, so a reprint matches. Take new questions for the post-test."))
            }
            p.actions {
                button type="button" name="print" disabled { (pick!(lang, zh: "打印试卷", en: "Print sheets")) }
                button type="button" name="save" disabled { (pick!(lang, zh: "下载试卷", en: "Download sheets")) }
            }
            p.actions {
                button type="button" name="print-key" disabled { (pick!(lang, zh: "打印答案", en: "Print answer key")) }
                button type="button" name="save-key" disabled { (pick!(lang, zh: "下载答案", en: "Download answer key")) }
            }
            p.actions {
                button type="button" name="gift" disabled { (pick!(lang,
                    zh: "存成Moodle题库（GIFT）",
                    en: "Save for Moodle (GIFT)")) }
            }
            (public_address::reminder(lang))
            p.used {}
            p role="status" {}
            div.sheets {}
        }
    }
}
