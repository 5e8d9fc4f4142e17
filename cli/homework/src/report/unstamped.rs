//! Works out which grade we gave in a table without stamps, from release 64b823dc or earlier. The
//! instructor may have changed `result` and `score`, so only `why` can tell.
//!
//! These are the sentences of those releases. Don't update them when today's sentences change.

use super::grade_table::GradeRow;
use crate::judge::grade::GradeKind;

const PASS_BEGINNINGS: [&str; 9] = [
    "Safe ",
    "Goals met",
    "As long as ",
    "达到目标",
    "任何顺序都安全",
    "不管暂停多久都安全",
    "不管怎样交错都安全",
    "只在暂停不超过租约时安全",
    "只要",
];

const STOPPED_BEGINNINGS: [&str; 16] = [
    "Not proved safe",
    "Not checked",
    "Nothing to break",
    "Stopped early",
    "The search stopped",
    "The run has too many events",
    "Not all orders could be tried",
    "Fencelab had an internal error",
    "不能证明安全",
    "没能检查",
    "没有可破坏的",
    "提前停止",
    "搜索到",
    "事件太多",
    "没能按这一关的规则",
    "Fencelab在这份作业上",
];

/// For "There are 2 different answers", c7b2835c gave 0 and 64b823dc no score. Such a 0 may be the
/// instructor's, so it's kept.
const UNREAD_BEGINNINGS: [&str; 33] = [
    "A .",
    "It isn't clear",
    "Only zip archives",
    "The file ",
    "The folder ",
    "The link",
    "The submission is empty",
    "The zip ",
    "There are ",
    "There is no link",
    "There's no code",
    "This is a symbolic link",
    "This isn't a text file",
    "This may be the work",
    "This text has ",
    "Zips are nested",
    "读不了.",
    "不确定哪些内容",
    "只能读zip",
    "文件太长",
    "文件读不了",
    "文件夹",
    "链接",
    "作业是空的",
    "压缩包",
    "这里有",
    "这里的文件",
    "这里可能有",
    "这一行没有",
    "这段文字",
    "这是符号链接",
    "这不是文本文件",
    "文字里有几段",
];

/// The grade that this row had when it was written.
pub fn grade(row: &GradeRow) -> GradeKind {
    let kinds = [
        (GradeKind::Pass, &PASS_BEGINNINGS[..]),
        (GradeKind::Stopped, &STOPPED_BEGINNINGS),
        (GradeKind::Unread, &UNREAD_BEGINNINGS),
    ];
    for (kind, beginnings) in kinds {
        if beginnings.iter().any(|beginning| row.why.starts_with(beginning)) {
            return kind;
        }
    }
    // No instructor corrects a grade to this.
    if row.result == "stopped" && row.score.is_empty() {
        return GradeKind::Stopped;
    }
    GradeKind::Fail
}
