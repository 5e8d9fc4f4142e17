//! The message and help for each mistake of a program and each pitfall, in both languages.

use crate::{
    lang::{Lang, say},
    timeline::{
        grammar::Mistake,
        limits::{INSTRUCTIONS_MAX, NESTING_MAX, RENEWALS_MAX, WORKERS_MAX},
    },
};

/// What is wrong at this word, and how to fix it.
pub(super) fn mistake_message(mistake: Mistake, word: &str, lang: Lang) -> [String; 2] {
    match mistake {
        Mistake::NoWorker => [
            say!(lang, zh: "程序里还没有worker", en: "the program has no worker yet"),
            say!(lang,
                zh: "加一行“worker A, B:”，在下面缩进写出要做的事",
                en: "add `worker A, B:`, and indent what they do below it"),
        ],
        Mistake::OutsideWorker => [
            say!(lang, zh: "worker块外面的行不能以“{word}”开头", en: "outside a worker's block, a line can't start with `{word}`"),
            say!(lang,
                zh: "语句缩进写在“worker A:”下面，前面不加名字。其他行以lock、store、client、worker、always、finally或allow开头",
                en: "indent statements below `worker A:`, without a name in front; other lines start with lock, store, client, worker, always, finally or allow"),
        ],
        Mistake::InsideWorker => [
            say!(lang, zh: "“{word}”不能写在worker块里", en: "`{word}` can't be inside a worker's block"),
            say!(lang, zh: "另起一行，和worker对齐", en: "give it a line of its own, lined up with `worker`"),
        ],
        Mistake::MissingColon => [
            say!(lang, zh: "这里缺冒号", en: "a colon is missing here"),
            say!(lang,
                zh: "例如“worker A, B:”“if accepted:”“repeat 3:”",
                en: "for example `worker A, B:`, `if accepted:` or `repeat 3:`"),
        ],
        Mistake::EmptyBlock => [
            say!(lang, zh: "“{word}”下面没有语句", en: "this `{word}` has no statements"),
            say!(lang,
                zh: "在下面缩进写语句，或者在冒号后面写一条",
                en: "indent them below it, or write one after the colon"),
        ],
        Mistake::BadIndent => [
            say!(lang, zh: "这一行没有和所在的块对齐", en: "this line isn't lined up with its block"),
            say!(lang,
                zh: "同一块的行缩进相同。上一行以冒号结尾，才能多缩进一层",
                en: "indent the lines of a block alike, and go deeper only below a line that ends with a colon"),
        ],
        Mistake::MixedIndent => [
            say!(lang, zh: "缩进混用了制表符和空格，看不出这一行属于哪一块", en: "tabs and spaces are mixed, so it's unclear which block this line is in"),
            say!(lang, zh: "只用空格，或者只用制表符", en: "indent with spaces only, or with tabs only"),
        ],
        Mistake::InlineBlock => [
            say!(lang, zh: "“{word}”要另起一行", en: "this `{word}` needs a line of its own"),
            say!(lang,
                zh: "用冒号结束这一行，把“{word}”缩进写在下一行",
                en: "end this line with a colon, and indent the `{word}` below it"),
        ],
        Mistake::StrayElse => [
            say!(lang, zh: "这个else没有对应的if", en: "this `else` has no `if`"),
            say!(lang, zh: "紧接在if块后面写，和if对齐", en: "put it right below the block of an `if`, lined up with that `if`"),
        ],
        Mistake::StrayBreak => [
            say!(lang, zh: "break不在repeat里", en: "this `break` isn't inside a `repeat`"),
            say!(lang, zh: "要让worker结束，写stop", en: "to end the worker, write `stop`"),
        ],
        Mistake::UnknownCondition => [
            match word {
                "" => say!(lang, zh: "这里缺一个条件", en: "a condition is missing here"),
                _ => {
                    say!(lang, zh: "条件里不能写“{word}”", en: "a condition can't have `{word}`")
                }
            },
            say!(lang,
                zh: "可以写granted、denied、accepted、rejected、unanswered、empty或value > 0。取反用else，多个条件用多个if",
                en: "write granted, denied, accepted, rejected, unanswered, empty or value > 0; use `else` for the opposite, and one `if` for each condition"),
        ],
        Mistake::TimeInProgram => [
            say!(lang, zh: "程序里不写时间", en: "a program's lines have no times"),
            say!(lang,
                zh: "删掉“{word}”，搜索会尝试所有顺序。耗时的任务写work 5s，只是等待写wait 5s",
                en: "remove `{word}`: the explorer tries every order; write `work 5s` for a job, or `wait 5s` to let time pass"),
        ],
        Mistake::FaultInProgram => [
            say!(lang, zh: "程序里不能写“{word}”，暂停和故障由搜索安排", en: "a program can't have `{word}`: the explorer chooses pauses and faults"),
            say!(lang,
                zh: "删掉这一行，worker在任何一步都可能暂停。要试崩溃，允许一次额外故障（在“假定”里，命令行是--faults 1）。耗时的任务写work 30s，只是等待写wait 30s",
                en: "remove the line: a worker can be paused anywhere; for crashes, allow an extra fault (under Assumptions, or with --faults 1); write `work 30s` for a job, or `wait 30s` to let time pass"),
        ],
        Mistake::ExpectationInProgram => [
            say!(lang, zh: "程序里不写预期，每次运行得到的回复可能不同", en: "a program has no expectations: answers differ from run to run"),
            say!(lang,
                zh: "在下一行用“if granted:”处理回复，或者写目标，例如finally S = 1",
                en: "react to an answer on the next line, as in `if granted:`, or state a goal, as in `finally S = 1`"),
        ],
        Mistake::NameInFront => [
            say!(lang, zh: "程序的语句前面不写名字", en: "a program's statements have no name in front"),
            say!(lang,
                zh: "删掉“{word}”。只让{word}做的事，写在单独的“worker {word}:”块里",
                en: "remove `{word}`; if only {word} does this, give it a block of its own: `worker {word}:`"),
        ],
        Mistake::ThenWrite => [
            say!(lang, zh: "在程序里，{word}和write是两条语句", en: "in a program, `{word}` and `write` are two statements"),
            say!(lang,
                zh: "先写{word}，下一行写if granted: write \"x\"",
                en: "write `{word}`, and on the next line `if granted: write \"x\"`"),
        ],
        Mistake::NoRead => [
            say!(lang, zh: "“{word}”要用读到的值，但前面没有读过", en: "`{word}` needs a value that the worker hasn't read yet"),
            say!(lang, zh: "在前面加一条read", en: "add a `read` before it"),
        ],
        Mistake::NoWrite => [
            say!(lang, zh: "前面没有可以重试的写入", en: "there's no write to retry yet"),
            say!(lang,
                zh: "retry只重发上一次写入。重做其他语句，用“repeat 3:”",
                en: "`retry` sends the last write again; to try anything else again, use `repeat 3:`"),
        ],
        Mistake::ImpossibleAnswer => [
            say!(lang, zh: "这里的上一个回复不可能是{word}", en: "the last answer is never `{word}` here"),
            say!(lang,
                zh: "把if紧接在要判断的请求后面。锁服务回复granted或denied，存储回复accepted或rejected。普通的read不会被拒绝",
                en: "put the `if` right after its request: locks answer granted or denied, stores answer accepted or rejected, and a plain read is never rejected"),
        ],
        Mistake::NeverDenied => [
            say!(lang, zh: "acquire会一直等到加锁成功，不会得到denied", en: "`acquire` waits until it's granted, so it's never denied"),
            say!(lang, zh: "只尝试一次，写try acquire", en: "to ask only once, write `try acquire`"),
        ],
        Mistake::NeverRuns => [
            say!(lang, zh: "这一行永远不会执行", en: "this line never runs"),
            say!(lang,
                zh: "把上面的stop或break放进if，或者删掉这一行",
                en: "move the `stop` or `break` above it into an `if`, or remove the line"),
        ],
        Mistake::UnwrittenGoal => [
            say!(lang, zh: "没有谁写这个目标检查的数据", en: "nobody writes to the row that this goal is about"),
            say!(lang,
                zh: "目标里的存储和行要和write一致，例如always S row X >= 0",
                en: "name the same store and row as the writes do, as in `always S row X >= 0`"),
        ],
        Mistake::TooManyWorkers => [
            say!(lang, zh: "worker太多", en: "there are too many workers"),
            say!(lang, zh: "最多{WORKERS_MAX}个，建议先用两个", en: "at most {WORKERS_MAX}; start with two"),
        ],
        Mistake::TooDeep => [
            say!(lang, zh: "嵌套太深", en: "the blocks are nested too deeply"),
            say!(lang,
                zh: "最多{NESTING_MAX}层。可以提前结束，例如if rejected: stop",
                en: "at most {NESTING_MAX} levels; leave early instead, as in `if rejected: stop`"),
        ],
        Mistake::TooManySteps => [
            say!(lang, zh: "这个worker的步骤太多", en: "this worker has too many steps"),
            say!(lang,
                zh: "最多{INSTRUCTIONS_MAX}步，repeat的每一轮都算。请减少重复次数",
                en: "at most {INSTRUCTIONS_MAX}, counting each round of a `repeat`; use fewer rounds"),
        ],
        Mistake::OptionOfTimelines => [
            say!(lang,
                zh: "程序里的请求不能自带租约，raise也不能写明令牌",
                en: "in a program, a request can't name its lease, and a raise can't name its token"),
            say!(lang,
                zh: "租约写在锁的那一行，比如lock L lease 5s。raise发的是worker自己的令牌",
                en: "set the lease in the lock's line, as in `lock L lease 5s`. A raise sends the worker's own token"),
        ],
        Mistake::TooManyRenewals => [
            say!(lang, zh: "续期太频繁", en: "this job renews too often"),
            say!(lang,
                zh: "一个租期内最多{RENEWALS_MAX}次。间隔常用租约的三分之一",
                en: "at most {RENEWALS_MAX} times per lease; every third of the lease is typical"),
        ],
        Mistake::NoVersionSent => [
            say!(lang,
                zh: "{word}的检查从不生效：没有哪条写入带“from read”，所以它全都接受",
                en: "{word}'s check never applies: no write has `from read`, so it accepts them all"),
            say!(lang,
                zh: "先read，再在写入后面加上“from read”。这样写入才会带上读到的版本，{word}才有东西可比",
                en: "read first, and end the write with `from read`: only then does it carry what was read, for {word} to compare"),
        ],
        Mistake::ReadNotUsed => [
            say!(lang,
                zh: "“{word}”没有用到读到的值：加减由存储原子地完成，所以不会丢失更新",
                en: "`{word}` doesn't use the value that was read: the store adds atomically, so no update can get lost"),
            say!(lang,
                zh: "如果你的代码是用读到的值自己算出结果再写回，就在写入后面加上“from read”",
                en: "if your code computes the sum from what it has read, end the write with `from read`"),
        ],
        Mistake::BlindWrite => [
            say!(lang,
                zh: "“{word}”没有用到读到的值。没有锁的时候，这样的写入覆盖了谁都不算丢失更新",
                en: "`{word}` doesn't use the value that was read. Without a lock, such a write may replace any other, so no update counts as lost"),
            say!(lang,
                zh: "如果写什么取决于读到的值，就在写入后面加上“from read”",
                en: "if the write depends on what was read, end it with `from read`"),
        ],
        Mistake::RevokeFreesNothing => [
            say!(lang, zh: "这时没有人持锁，revoke不起作用", en: "nobody holds the lock at this time, so `revoke` does nothing"),
            say!(lang,
                zh: "lock那一行没写lease，租约就是10s。永不到期的锁写lease forever",
                en: "a lease lasts 10s unless the `lock` line says otherwise; for a lock that never expires, write `lease forever`"),
        ],
        Mistake::WatchdogNeverRenews => [
            say!(lang,
                zh: "这个看门狗一次也不会续期：{word}已经释放了锁，或者还没申请过",
                en: "this watchdog never renews: {word} has released the lock, or hasn't asked for it"),
            say!(lang,
                zh: "客户端只给自以为持有的锁续期，释放请求丢了也不例外。在任务之前加锁，把release放到任务之后，或者删掉它",
                en: "a client only renews a lock that it believes it holds, even if its release was lost. Acquire before the job, and put the `release` after it, or leave it out"),
        ],
        Mistake::DragChangesNothing => [
            say!(lang,
                zh: "无论把{word}拖到哪里，结果都不会更好或更坏",
                en: "wherever {word} is dragged, the story ends no better and no worse"),
            say!(lang,
                zh: "没拿到锁的客户端也会照常执行每一行。要让它看锁行事，就写“B check then write …”或“B work 20s while held”。然后把drag挪到租约后面，或者删掉它，让图自己选",
                en: "a client runs its lines even if it was denied the lock. To make it depend on the lock, write `B check then write …` or `B work 20s while held`. Then put `drag` behind the lease, or remove it to let the figure choose"),
        ],
        Mistake::FailoverLosesNothing => [
            say!(lang,
                zh: "这次主从切换什么都没丢：新的主节点知道此前发生的一切",
                en: "this failover loses nothing: the replica knows everything that has happened"),
            say!(lang,
                zh: "写明从节点落后多久。写“failover losing {word}”，它就不知道锁最近的那次变化",
                en: "say how far the replica lags: with `failover losing {word}`, it misses the last change of the lock"),
        ],
    }
}
