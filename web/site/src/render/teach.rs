//! The page for instructors: slides, self-tests, packages, embeds, homework, and other questions for each student.

mod packages;
mod picker;

use crate::{
    content::{book::Book, class, lesson::Lesson, variants::Variants},
    render::{manual, public_address},
};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};

/// The most students that a test is made for.
const STUDENTS_MAX: usize = 200;

/// The title and description of the page.
pub fn about(book: &Book, lang: Lang) -> (&'static str, &'static str) {
    let description = if book.class.is_some() {
        pick!(lang,
            zh: "直接讲一节现成的课，或者把图和题目嵌入你的页面，再看看全班有哪些误解。学生不用安装，也不用注册。",
            en: "Teach a ready-made class or embed a part of the course, and see what your students believe. Students don't install anything or sign up.",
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
pub fn body(book: &Book, lang: Lang) -> Html {
    let (title, about) = about(book, lang);
    let has_packages = book.packaged().next().is_some();
    html! {
        h1 { (title) }
        div.short { p { (about) } }
        @if book.manual.is_some() {
            p {
                (pick!(lang,
                    zh: "想用自己的图、测验和课？请看",
                    en: "For figures, quizzes and lessons of your own, see "))
                (manual::see("#teach", pick!(lang, zh: "手册", en: "the manual"), book, lang))
                (pick!(lang, zh: "。", en: "."))
            }
        }
        div.teach-start {
            @if let Some(class) = &book.class { (plan(class, lang)) }
            @if book.self_tests().next().is_some() { (self_tests(book, lang)) }
        }
        @if book.course().next().is_some() || !book.levels.is_empty() { (first_answers(lang)) }
        @if has_packages { (packages::section(book, lang)) }
        @if has_packages || !book.levels.is_empty() {
            (picker::section(book, lang))
        } @else {
            (public_address::form(book, lang))
        }
        @if book.class.is_some() || book.variants.is_some() { (homework(book, lang)) }
        @if let Some(variants) = &book.variants { (questions(variants, lang)) }
    }
}

/// One setting for the packages and the embeds below it.
fn first_answers(lang: Lang) -> Html {
    html! {
        section #scoring {
            h2 { (pick!(lang, zh: "怎样计分", en: "Which answer counts")) }
            label.setting {
                input type="checkbox" name="first-answers" autocomplete="off" checked; " "
                (pick!(lang, zh: "选择题只算第一次作答", en: "Score the first answer to a choice question, not the best"))
            }
            p.hint {
                (pick!(lang,
                    zh: "对下面的课件包和嵌入代码都有效。不勾选的话，把选项挨个试一遍就能得满分。自测总是只算第一次作答。",
                    en: "This applies to the packages and the snippets below. Without it, a student who tries each option gets a full score. A self-test always scores first answers."))
            }
        }
    }
}

fn self_tests(book: &Book, lang: Lang) -> Html {
    html! {
        section #self-test {
            h2 { (pick!(lang, zh: "自测", en: "Self-test")) }
            p {
                (pick!(lang,
                    zh: "做完才给反馈，只算第一次作答。可以发链接、打印（答案在最后一页），或者用下面的课件包。",
                    en: "Feedback comes at the end, and only first answers score. Send its link, print it with its key on the last page, or use its package below."))
            }
            @for lesson in book.self_tests() {
                p {
                    @if lesson.follows.is_some() { (pick!(lang, zh: "学完以后：", en: "After the course: ")) }
                    a.go[lesson.follows.is_none()] href={ "../" (lesson.id) "/" } { (lesson.title.in_lang(lang)) }
                    " "
                    a href={ "../" (lesson.id) "/#Print" } { (pick!(lang, zh: "打印", en: "Print")) }
                }
            }
        }
    }
}

/// The statement on the slides doesn't solve this challenge.
fn homework(book: &Book, lang: Lang) -> Html {
    let command = pick!(lang,
        zh: "fencelab grade sql-null \\\n  作业.zip --lang zh \\\n  -o 成绩.csv",
        en: "fencelab grade sql-null \\\n  class.zip -o grades.csv",
    );
    html! {
        section #homework {
            h2 { (pick!(lang, zh: "布置作业，自动评分", en: "Set homework, and have it graded")) }
            p {
                (pick!(lang,
                    zh: "让学生修好一段SQL、一个程序或一条时间线，交文件、文字或页面上分享的链接。从Moodle、Canvas或学习通下载全班的压缩包，交给fencelab命令。下面的作业是SQL关卡“给旧表加栅栏”：",
                    en: "Have students repair an SQL script, a program or a timeline, and hand in a file, a text or the link that the page shares. Download the class's zip from Moodle, Canvas or Xuexitong, and give it to the fencelab command. Here, the homework is the SQL challenge “Fence a table that has old rows”:"))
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
                    zh: "关卡的页面里有答案，所以正式的作业请自己出题。",
                    en: "A level's page has its solution, so write your own exercise for marks that matter. "))
                (manual::see("homework/", pick!(lang, zh: "怎样出题和评分", en: "How to set and grade homework"), book, lang))
            }
        }
    }
}

/// The class at a glance, with the minute at which each part begins.
fn plan(class: &Lesson, lang: Lang) -> Html {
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
            h2 { (pick!(lang, zh: "幻灯片", en: "Slides")) }
            p { (class.title.in_lang(lang)) }
            p {
                a.go href="slides/" { (pick!(lang, zh: "打开幻灯片", en: "Open the slides")) }
                " "
                a href={ (class.id) "/" } { (pick!(lang, zh: "怎么讲", en: "How to teach it")) }
            }
            details {
                summary { (pick!(lang, zh: "时间安排", en: "The timetable")) }
                p { (class.description.in_lang(lang)) }
                table {
                    @for (start, heading, part) in &parts {
                        tr {
                            th scope="row" { (start) (pick!(lang, zh: "分", en: " min")) }
                            td { a href={ (class.id) "/#" (heading.id) } { (part.title) } }
                        }
                    }
                }
            }
        }
    }
}

fn questions(variants: &Variants, lang: Lang) -> Html {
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
