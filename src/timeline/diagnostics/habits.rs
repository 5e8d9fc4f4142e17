//! The message and help for each habit, in both languages.

use crate::{
    lang::{Lang, say},
    timeline::grammar::Habit,
};

/// What is wrong and how to fix it.
pub(super) fn habit_message(habit: &Habit, lang: Lang) -> [String; 2] {
    match habit {
        Habit::NameNeedsQuotes { word } => [
            say!(lang, zh: "名字“{word}”要放在引号里", en: "the name `{word}` needs quotes"),
            say!(lang,
                zh: "有空格或符号的名字，每次都要带引号：\"{word}\"",
                en: "a name with spaces or signs is in quotes wherever it's used: \"{word}\""),
        ],
        Habit::Mermaid => [
            say!(lang, zh: "这是Mermaid的写法，时间线里不画箭头", en: "this is Mermaid's notation, but a timeline has no arrows between names"),
            say!(lang,
                zh: "只写每个客户端做什么，例如A acquire、A write \"x\"；回复和箭头由运行得出。说明写在行尾：note \"……\"",
                en: "say what each client does, as in `A acquire` or `A write \"x\"`: the answers and arrows follow from the run. A remark goes at the end of its line, as `note \"…\"`"),
        ],
        Habit::NoteOnOwnLine => [
            say!(lang, zh: "note不能单独占一行", en: "a note can't have a line of its own"),
            say!(lang,
                zh: "写在它说明的那一行末尾，例如A pause 15s  note \"GC\"",
                en: "put it at the end of the line that it's about, as in `A pause 15s  note \"GC\"`"),
        ],
        Habit::CaptionOnOwnLine => [
            say!(lang, zh: "caption不能单独占一行", en: "a caption can't have a line of its own"),
            say!(lang,
                zh: "写在它讲的那一行末尾，例如A acquire  caption \"A拿到了锁。\"",
                en: "put it at the end of the line that it tells of, as in `A acquire  caption \"A gets the lock.\"`"),
        ],
        Habit::CaptionWithoutEvent => [
            say!(lang, zh: "这一行没有事件发生，不能带caption", en: "nothing happens in this line, so it can't have a caption"),
            say!(lang,
                zh: "把caption移到有事件的一行末尾，例如A acquire。要说明这一行，请写note \"……\"",
                en: "move the caption to a line such as `A acquire`, or write `note \"…\"` for a remark on this line"),
        ],
        Habit::EmptyCaption => [
            say!(lang, zh: "caption是空的", en: "this caption is empty"),
            say!(lang, zh: "在引号里写下这一步发生了什么", en: "say between the quotes what happens in this step"),
        ],
        Habit::TooManyCaptions { most } => [
            say!(lang, zh: "一条时间线最多有{most}个caption", en: "a timeline has at most {most} captions"),
            say!(lang, zh: "只给关键的几行写caption，或者分成几张图", en: "keep those of the lines that matter most, or split the story into several figures"),
        ],
        Habit::Remark { word } => [
            say!(lang, zh: "“{word}”像是一句说明", en: "`{word}` looks like a remark"),
            say!(lang,
                zh: "要画在图上，写note \"……\"；不用画，写在“#”后面",
                en: "to show it in the picture, write `note \"…\"`; otherwise put it after `#`"),
        ],
        Habit::NodeList { word } => [
            say!(lang, zh: "锁的节点不能写成“{word}”", en: "the nodes of a lock can't be written as `{word}`"),
            say!(lang,
                zh: "写lock L  on 5 nodes，节点从1编号。客户端总是问所有节点；要让它拿不到某个节点，给每个节点写一行，例如L node 4 crash 1s",
                en: "write `lock L  on 5 nodes`, which numbers them from 1. A client always asks all nodes; to keep one out, give it a line such as `L node 4 crash 1s`"),
        ],
        Habit::StoreFailover => [
            say!(lang, zh: "只有锁有failover，存储没有", en: "only a lock can fail over, and this is a store"),
            say!(lang,
                zh: "要让存储丢掉最近的写入：在从节点最后同步的时刻写S snapshot，在切换的时刻写S restore  note \"主从切换\"",
                en: "to make a store lose its last writes, write `S snapshot` where the replica was last in sync, and `S restore  note \"failover\"` where it takes over"),
        ],
        Habit::LockWithoutNodes => [
            say!(lang, zh: "这把锁没有节点", en: "this lock has no nodes"),
            say!(lang, zh: "在lock那一行加上节点数，例如on 5 nodes", en: "add their number to its `lock` line, such as `on 5 nodes`"),
        ],
        Habit::NotDraggable => [
            say!(lang, zh: "这一处不能拖动", en: "this can't be dragged"),
            say!(lang,
                zh: "drag紧跟在一个时间后面：行首的时间，或者pause、crash、work、delay、after、lease、lock-delay、gap的时长",
                en: "put `drag` right behind a line's time, or behind that of pause, crash, work, delay, after, lease, lock-delay or gap"),
        ],
        Habit::TextNeedsQuotes { word } => [
            say!(lang, zh: "“{word}”后面的话要放在引号里", en: "the words after `{word}` need quotes"),
            say!(lang, zh: "写成{word} \"……\"，里面不能再有\"", en: "write {word} \"…\", with no further \" inside"),
        ],
        Habit::UnwantedDuration => [
            say!(lang, zh: "这里不能指定时长", en: "this can't be given a length of time"),
            say!(lang,
                zh: "partition和split持续到heal为止，另写一行，例如+40s A heal。租期写在lock那一行",
                en: "a partition or a split lasts until a line such as `+40s A heal`; a lease's length is on the lock's line"),
        ],
        Habit::Watchdog { option } => [
            say!(lang,
                zh: "看门狗（后台续期）要写成work的选项：{option}",
                en: "a watchdog is an option of `work`: `{option}`"),
            say!(lang,
                zh: "例如work 1m {option}，任务执行多久就续期多久。单独的renew只续期一次",
                en: "`work 1m {option}` renews the lease until that job ends; a plain `renew` renews it once"),
        ],
        Habit::TokenSynonym { word, keyword } => [
            say!(lang, zh: "“{word}”在这里要写成{keyword}", en: "`{word}` is written `{keyword}` here"),
            say!(lang,
                zh: "随锁发出的编号都写token，不管你的系统叫它epoch、term还是revision",
                en: "the number that comes with a grant is a token, whether your system calls it an epoch, a term or a revision"),
        ],
        Habit::ControlFlow { word } => [
            say!(lang,
                zh: "这里不能写“{word}”：条件和循环要写成程序，各占一行",
                en: "`{word}` can't be here: conditions and loops are lines of a program"),
            say!(lang,
                zh: "程序写在“worker A:”下面，可以用try acquire、if granted:和repeat 3:",
                en: "below `worker A:`, a program can have `try acquire`, `if granted:` and `repeat 3:`"),
        ],
        Habit::AmbiguousComma { word } => [
            say!(lang,
                zh: "“{word}”有歧义：逗号可能是小数点，也可能是千位分隔符",
                en: "`{word}` is ambiguous: the comma could be a decimal point or separate thousands"),
            say!(lang, zh: "不用逗号，例如1.5s或1500s", en: "write it without a comma, as in 1.5s or 1500s"),
        ],
        Habit::TimeOfDay { word } => [
            say!(lang,
                zh: "“{word}”像钟点，但时间线从0s开始计时",
                en: "`{word}` looks like a time of day, but a timeline counts from 0s"),
            say!(lang, zh: "写从开头算起的时长，带上单位，例如1s或1m30s", en: "write the time since the start with units, as in 1s or 1m30s"),
        ],
        Habit::EndlessTime { word } => [
            say!(lang, zh: "“{word}”不是时长：没有终点的只有lease forever", en: "`{word}` isn't a time: only `lease forever` has no end"),
            say!(lang, zh: "永不到期的锁写lease forever。其他时长最长24h", en: "for a lock that never expires, write `lease forever`; other times are at most 24h"),
        ],
        Habit::Braces => [
            say!(lang, zh: "程序不用花括号", en: "a program has no braces"),
            say!(lang, zh: "行尾写冒号，下面的语句缩进", en: "end the line with a colon, and indent the block below it"),
        ],
        Habit::KeywordAsWorker => [
            say!(lang, zh: "这个关键字被当成了一个worker的名字", en: "this keyword counts as the name of a worker"),
            say!(lang,
                zh: "冒号前面只写名字，例如“worker A, B:”。如果它确实是一个worker，请换个名字",
                en: "write only names before the colon, as in `worker A, B:`; if it is a worker, give it another name"),
        ],
        Habit::TwoStatements => [
            say!(lang, zh: "一行只能写一条语句", en: "a line has only one statement"),
            say!(lang, zh: "分号后面的语句另起一行", en: "give the one after the semicolon a line of its own"),
        ],
        Habit::Variable => [
            say!(lang, zh: "程序里没有变量", en: "a program has no variables"),
            say!(lang,
                zh: "worker自己记着令牌和读到的值。写read、if value > 0:、write -1，或者write -1 from read",
                en: "a worker remembers its token and what it has read: use `read`, `if value > 0:`, and `write -1` or `write -1 from read`"),
        ],
        Habit::Method => [
            say!(lang, zh: "程序里没有方法调用", en: "a program has no methods"),
            say!(lang, zh: "动作写在前面，例如acquire L", en: "put the action first, as in `acquire L`"),
        ],
        Habit::Loop => [
            say!(lang, zh: "循环的次数必须固定", en: "a loop needs a fixed number of rounds"),
            say!(lang, zh: "写“repeat 3:”，用break提前退出", en: "write `repeat 3:`, and leave it early with `break`"),
        ],
        Habit::ElseIf => [
            say!(lang, zh: "else和if要分两行写", en: "`else` and `if` need a line each"),
            say!(lang, zh: "写“else:”，把if缩进写在下一行", en: "write `else:`, and indent the `if` below it"),
        ],
        Habit::StoreFirst => [
            say!(lang, zh: "write后面先写值，再写存储", en: "a write has its value first, and then the store"),
            say!(lang, zh: "例如write -1 to S", en: "for example `write -1 to S`"),
        ],
        Habit::EitherWorker => [
            say!(lang, zh: "每个worker都会运行", en: "each of the workers runs"),
            say!(lang, zh: "名字之间写逗号", en: "put commas between their names"),
        ],
    }
}
