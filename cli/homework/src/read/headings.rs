//! What the headings and the extra rows of a list or a roster mean, in Chinese and English.

use crate::words::{digits, is_chinese};

/// Words in the heading of a column of ids, the surest first.
pub const IDS: [&[&str]; 3] = [
    &[
        "student id",
        "studentid",
        "student number",
        "id number",
        "idnumber",
        "user id",
        "sid",
        "学号",
    ],
    &["id", "identifier", "orgdefinedid", "工号"],
    &["username", "login", "netid", "email", "e mail", "邮箱", "账号", "用户名"],
];

/// Columns with these words are about something that students share.
pub const SHARED: &[&str] =
    &["assignment", "class", "course", "form", "group", "section", "team", "班", "组", "课程"];

/// Columns with these words are about somebody else than the student.
pub const OTHER_PEOPLE: &[&str] = &[
    "advisor",
    "grader",
    "guardian",
    "instructor",
    "parent",
    "partner",
    "teacher",
    "tutor",
    "教师",
    "老师",
    "导师",
    "辅导员",
];

pub const NAMES: &[&str] = &["name", "surname", "who", "student", "姓名", "名字"];

/// Columns with these words are where a student's answer belongs.
pub const RESPONSES: &[&str] = &["answer", "response", "答案", "回答", "作答"];

/// Other words that show a row to be the header.
pub const OTHERS: &[&str] =
    &["code", "link", "links", "sql", "submission", "timestamp", "url", "代码", "链接", "网址"];

/// Columns and files with these words in their names are the instructor's.
pub const FEEDBACK: &[&str] = &[
    "feedback",
    "answer key",
    "correct answer",
    "right answer",
    "model answer",
    "sample answer",
    "model solution",
    "评语",
    "批语",
    "批改",
    "反馈",
    "参考答案",
    "标准答案",
    "正确答案",
];

pub const TEACHERS: &[&str] = &[
    "grader",
    "instructor",
    "lecturer",
    "marker",
    "professor",
    "ta",
    "teacher",
    "tutor",
    "教师",
    "老师",
    "助教",
];

/// What only an instructor writes about an answer.
const ASSESSMENTS: &[&str] =
    &["feedback", "评语", "批语", "批注", "批改", "批阅", "评阅", "点评", "反馈"];

/// What anybody may write about an answer.
const REMARKS: &[&str] = &[
    "comment",
    "comments",
    "correction",
    "note",
    "notes",
    "remark",
    "remarks",
    "reply",
    "意见",
    "建议",
    "评论",
    "评价",
    "回复",
    "留言",
    "备注",
    "订正",
];

/// With one of these words, it's the student who speaks: `Note to the teacher`.
pub const ADDRESSING: &[&str] = &[
    "after",
    "dear",
    "for the",
    "hello",
    "hi",
    "my",
    "to",
    "老师好",
    "您好",
    "给",
    "请",
    "谢",
    "按",
    "根据",
];

/// The first cell of a row that is about all students.
const TOTALS: &[&str] = &[
    "total",
    "totals",
    "grand total",
    "sum",
    "average",
    "averages",
    "mean",
    "overall average",
    "group average",
    "class average",
    "points possible",
    "count",
    "date",
    "points",
    "合计",
    "总计",
    "平均",
    "平均分",
    "总人数",
    "总平均",
    "共人",
    "以下空白",
];

/// Words in the headings of first names and of last names.
const FIRST_NAMES: &[&str] =
    &["first name", "firstname", "given name", "forename", "vorname", "prénom", "nombre", "名字"];

const LAST_NAMES: &[&str] = &[
    "last name",
    "lastname",
    "family name",
    "surname",
    "nachname",
    "nom",
    "apellido",
    "apellidos",
    "姓氏",
];

/// The same as a whole heading: `Last Access` and `姓名` are neither.
const SHORT_FIRST_NAMES: [&str; 2] = ["first", "名"];

const SHORT_LAST_NAMES: [&str; 2] = ["last", "姓"];

/// Whether a heading has one of these words.
pub fn has_any(heading: &str, words: &[&str]) -> bool {
    let spaced = format!(" {} ", letters(heading));
    words.iter().any(|word| {
        spaced.contains(&if word.is_ascii() { format!(" {word} ") } else { (*word).to_owned() })
    })
}

/// Whether a heading is that of the student's own id or address.
pub fn is_id(heading: &str) -> bool {
    has_any(heading, &IDS.concat()) && !is_about_others(heading)
}

/// Whether a heading is that of the student's own name, or of a part of it.
pub fn is_name(heading: &str) -> bool {
    let others = [&IDS.concat(), RESPONSES, OTHERS].concat();
    has_any(heading, NAMES) && !has_any(heading, &others) && !is_about_others(heading)
}

pub fn is_about_others(heading: &str) -> bool {
    has_any(heading, SHARED) || has_any(heading, OTHER_PEOPLE)
}

/// Whether a heading or a label announces an instructor's remark: `批语`, `Teacher's comment` or `Feedback from Dr. Lee`.
pub fn is_teachers_remark(label: &str) -> bool {
    let kinds = [TEACHERS, ASSESSMENTS, REMARKS].into_iter().filter(|words| has_any(label, words));
    ASSESSMENTS.contains(&&*letters(label))
        || !has_any(label, ADDRESSING)
            && (kinds.count() > 1
                || has_any(label, &["feedback from", "comment from", "comment by"]))
}

/// Whether a row is a total or an average, such as `Total: 30 students`.
pub fn is_total(cells: &[String]) -> bool {
    let first = cells.iter().map(|cell| cell.trim()).find(|cell| !cell.is_empty());
    let first = first.unwrap_or_default();
    let label = first.split([':', '：', '(', '（']).next().unwrap_or_default();
    let label = letters(&label.replace(|sign: char| sign.is_ascii_digit(), ""));
    let label = label.trim_end_matches(" students");
    // Sum is a last name, too.
    let personal = cells.iter().filter(|cell| cell.trim() != first && may_be_personal(cell.trim()));
    TOTALS.contains(&label) && personal.count() == 0
}

/// A name or an address, but not `30 students` or `(read only)`.
fn may_be_personal(cell: &str) -> bool {
    cell.starts_with(char::is_alphabetic) && digits(cell) == 0 || cell.contains('@')
}

/// The words of a heading, in small letters and with single spaces. Chinese has none: printed
/// lists pad `姓名` to `姓  名`.
pub fn letters(heading: &str) -> String {
    let lower = heading.to_lowercase();
    let words = lower.split(|sign: char| !sign.is_alphabetic()).filter(|word| !word.is_empty());
    let mut joined = String::new();
    for word in words {
        let is_padding = joined.ends_with(is_chinese) && word.starts_with(is_chinese);
        if !joined.is_empty() && !is_padding {
            joined.push(' ');
        }
        joined += word;
    }
    joined
}

pub fn is_name_part(heading: &str) -> bool {
    let is_last_name =
        has_any(heading, LAST_NAMES) || SHORT_LAST_NAMES.contains(&&*letters(heading));
    (is_first_name(heading) || is_last_name) && !is_about_others(heading)
}

pub fn is_first_name(heading: &str) -> bool {
    has_any(heading, FIRST_NAMES) || SHORT_FIRST_NAMES.contains(&&*letters(heading))
}
