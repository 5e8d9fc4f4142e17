//! The message and help for a line that tests nothing, in both languages.

use crate::{
    lang::{Lang, say},
    timeline::ast::{IgnoredFault, NoEffectKind},
};

/// Why the line about `name` has no effect, and which line does what was meant.
pub(crate) fn no_effect_message(kind: NoEffectKind, name: &str, lang: Lang) -> [String; 2] {
    let NoEffectKind::IgnoredFault(fault) = kind else {
        return [
            say!(lang,
                zh: "{name}从不发请求，也不做任务，所以它出什么事都考验不了设计",
                en: "{name} never sends a request or does a job, so what happens to it tests nothing"),
            say!(lang,
                zh: "如果指的是另一个客户端，请改正名字。否则给{name}加一步，例如“{name} acquire”",
                en: "if you mean another client, correct the name; otherwise give {name} a step, such as `{name} acquire`"),
        ];
    };
    match fault {
        IgnoredFault::LockRestart => [
            say!(lang,
                zh: "“{name} restart”对这把锁不起作用，租约和计数器都原样保留",
                en: "`{name} restart` does nothing to this lock, whose lease and counter stay as they are"),
            say!(lang,
                zh: "锁服务重启后丢了内存里的数据，写“{name} restore”：它回到上一次“{name} snapshot”，没有快照就回到最初。只丢租约，写“{name} revoke”。只丢计数器，写“{name} reset”",
                en: "for a server that loses its memory, write `{name} restore`, which goes back to the last `{name} snapshot`, or else to the start. To lose only the lease, write `{name} revoke`, and only the counter, `{name} reset`"),
        ],
        IgnoredFault::SplitWithoutHalf => [
            say!(lang,
                zh: "“{name} split”不起作用：没有哪个客户端向{name}的另一半申请锁",
                en: "`{name} split` does nothing: no client asks a half of {name} for the lock"),
            say!(lang,
                zh: "先声明另一半，例如“lock L2 half of L”。再写“L split”，并让一个客户端“acquire L2”",
                en: "declare the other side, as in `lock L2 half of L`; then write `L split`, and let one client `acquire L2`"),
        ],
        IgnoredFault::HealWithoutSplit => [
            say!(lang,
                zh: "“{name} heal”不起作用：{name}从没有脑裂",
                en: "`{name} heal` does nothing: {name} is never split"),
            say!(lang,
                zh: "heal要和split写同一把锁。要结束客户端的断网，写客户端的名字，例如“A heal”",
                en: "name the same lock as the `split` does; to end a client's partition, name the client, as in `A heal`"),
        ],
        IgnoredFault::HealWithoutPartition => [
            say!(lang,
                zh: "“{name} heal”不起作用：{name}从没有断网",
                en: "`{name} heal` does nothing: {name} is never partitioned"),
            say!(lang,
                zh: "写断网的那个客户端，或者在前面加一行“{name} partition”。暂停和崩溃不靠heal结束",
                en: "name the client that is cut off, or add `{name} partition` before it; `heal` doesn't end a pause or a crash"),
        ],
        IgnoredFault::UnusedStore => [
            say!(lang,
                zh: "这个故障不起作用：没有哪个客户端用到{name}",
                en: "this fault does nothing: no client uses {name}"),
            say!(lang,
                zh: "写客户端写入的那个存储，或者让一次写入发往它：“to {name}”",
                en: "name the store that the clients write to, or send a write there with `to {name}`"),
        ],
        IgnoredFault::UnusedRow => [
            say!(lang,
                zh: "这个故障对{name}不起作用：它针对的那一行数据没有哪个客户端用到",
                en: "this fault does nothing to {name}: no client uses the row that it's about"),
            say!(lang,
                zh: "写明客户端写入的那一行，例如“{name} delete row order”。不带row的“{name} delete”只删除默认行",
                en: "name the row that the clients write, as in `{name} delete row order`; without a `row`, `{name} delete` deletes only the default row"),
        ],
        IgnoredFault::ForgettingKeys => [
            say!(lang,
                zh: "这个故障对{name}不起作用：它只清掉水位，幂等键都还在",
                en: "this fault does nothing to {name}: it only drops watermarks, and every idempotency key stays"),
            say!(lang,
                zh: "要表示键已经被忘掉，让后一次写入换一个key。要连数据一起丢，写“{name} restore”",
                en: "for a key that was forgotten, give the later write another key; to lose the rows as well, write `{name} restore`"),
        ],
    }
}
