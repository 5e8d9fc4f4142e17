//! The message and help for each problem, in both languages.

use super::{habits::habit_message, mistakes::mistake_message, no_effect::no_effect_message};
use crate::{
    lang::{Lang, pick, say},
    store::Policy,
    timeline::{
        ast::{Harm, NoEffectKind},
        grammar::{NameKind, Problem, Quote},
    },
};

/// What is wrong and how to fix it.
pub(super) fn problem_message(problem: &Problem, lang: Lang) -> [String; 2] {
    match problem {
        Problem::Habit(habit) => habit_message(habit, lang),
        Problem::Mistake(mistake, word) => mistake_message(*mistake, word, lang),
        Problem::IdleClient { name } => no_effect_message(NoEffectKind::IdleClient, name, lang),
        Problem::IgnoredFault { fault, name } => {
            no_effect_message(NoEffectKind::IgnoredFault(*fault), name, lang)
        }
        Problem::UnknownStatement { word } => [
            say!(lang, zh: "一行不能以“{word}”开头", en: "a line can't start with `{word}`"),
            say!(lang,
                    zh: "行首可以是客户端的名字、t3或11s这样的时间，或者lock、store、client、step、expect、lease",
                    en: "start it with a client, a time such as t3 or 11s, or with lock, store, client, step, expect or lease"),
        ],
        Problem::MissingAction { name, known } if known.is_empty() => [
            say!(lang, zh: "{name}要做什么？这里缺一个动作", en: "what does {name} do? The action is missing"),
            say!(lang,
                    zh: "例如{name} acquire、{name} pause 30s、{name} write \"x\"，或者等待：{name} resumes",
                    en: "for example {name} acquire, {name} pause 30s, {name} write \"x\", or to wait: {name} resumes"),
        ],
        Problem::MissingAction { name, known } => [
            say!(lang, zh: "{name}发生了什么？这里缺一个词", en: "what happens to {name}? A word is missing"),
            write_one_of(known, lang),
        ],
        Problem::UnknownAction { word, known } if word.is_empty() => [
            say!(lang, zh: "这里缺“expires”", en: "`expires` is missing here"),
            write_one_of(known, lang),
        ],
        Problem::UnknownAction { word, known } => [
            say!(lang, zh: "没有“{word}”这个动作", en: "there's no action `{word}`"),
            write_one_of(known, lang),
        ],
        Problem::MissingName { kind } => {
            let what = kind_in_words(*kind, lang);
            let help = match kind {
                NameKind::Subject => say!(lang,
                        zh: "先写名字，再写动作或故障，例如A acquire、L failover",
                        en: "write a name, then what it does or what happens to it, for example A acquire or L failover"),
                _ => say!(lang,
                        zh: "名字由字母、汉字、数字、_和-组成；别的名字放在引号里，例如\"Client 1\"",
                        en: "names consist of letters of any script, digits, _ and -; put any other in quotes, such as \"Client 1\""),
            };
            [say!(lang, zh: "这里缺{what}的名字", en: "the name of a {what} is missing here"), help]
        }
        Problem::BadName { word } => [
            say!(lang, zh: "“{word}”不能作名字", en: "`{word}` can't be a name"),
            say!(lang,
                    zh: "名字以字母或汉字开头，不能是lock、token这样的关键词或t3这样的标签。放在引号里就没有这些限制，但不能是空的",
                    en: "start it with a letter, and avoid keywords such as lock or token and labels such as t3; in quotes, any name will do unless it's empty"),
        ],
        Problem::NameTaken { name, kind } => {
            let what = kind_in_words(*kind, lang);
            [
                say!(lang, zh: "“{name}”已经是{what}的名字", en: "`{name}` is already the name of a {what}"),
                say!(lang, zh: "换一个名字", en: "choose another name"),
            ]
        }
        Problem::LookalikeName { name } => [
            say!(lang,
                zh: "这个名字和“{name}”只有大小写、全角半角或Unicode形式不同",
                en: "this name and `{name}` differ only in case, width or Unicode form"),
            say!(lang,
                zh: "它们算两个名字。如果指的是同一个，写成一样的",
                en: "they count as two names; if you mean one, spell both the same"),
        ],
        Problem::DeclaredTwice { name } => [
            say!(lang, zh: "“{name}”声明了两次", en: "`{name}` is declared twice"),
            say!(lang, zh: "删掉其中一行，或者换一个名字", en: "remove one of the lines, or choose another name"),
        ],
        Problem::GivenTwice { word } => [
            say!(lang, zh: "“{word}”写了两次", en: "`{word}` is given twice"),
            say!(lang, zh: "只有一个能生效，删掉另一个", en: "only one can apply: remove the other"),
        ],
        Problem::UnknownSetting { word, known } if word.is_empty() => [
            say!(lang, zh: "这里缺一个词", en: "a word is missing here"),
            write_one_of(known, lang),
        ],
        Problem::UnknownSetting { word, known } => [
            say!(lang, zh: "这里不能写“{word}”", en: "`{word}` doesn't belong here"),
            write_one_of(known, lang),
        ],
        Problem::UnknownPolicy { text } => {
            let all = Policy::ALL.map(Policy::as_text).join(", ");
            let message = if text.is_empty() {
                say!(lang, zh: "存储接受什么？", en: "what does the store accept?")
            } else {
                say!(lang, zh: "存储没有这种检查", en: "stores have no such check")
            };
            [message, say!(lang, zh: "可以写：{all}", en: "write one of these: {all}")]
        }
        Problem::UnknownTokenSource { word } => [
            if word.is_empty() {
                say!(lang, zh: "令牌从哪里来？", en: "where do tokens come from?")
            } else {
                say!(lang, zh: "没有这种令牌来源", en: "tokens can't come from this")
            },
            say!(lang,
                    zh: "可以写from 41、global from 41、sequence from 41、log from 41、uuid或client-time",
                    en: "write from 41, global from 41, sequence from 41, log from 41, uuid or client-time"),
        ],
        Problem::MissingDuration { example } => [
            say!(lang, zh: "这里缺一段时间", en: "a time is missing here"),
            say!(lang, zh: "例如{example}", en: "for example {example}"),
        ],
        Problem::NoUnit { number } => [
            say!(lang, zh: "“{number}”缺少单位", en: "`{number}` has no unit"),
            say!(lang, zh: "写成{number}s、{number}ms或{number}m", en: "write {number}s, {number}ms or {number}m"),
        ],
        Problem::BadDuration { word } => [
            say!(lang, zh: "“{word}”不是时间", en: "`{word}` is not a time"),
            say!(lang,
                    zh: "时间写作数字加单位：300ms、10s、1.5s、1m30s、1h，最细到毫秒，最长24h",
                    en: "write a number with a unit: 300ms, 10s, 1.5s, 1m30s, 1h; nothing finer than a millisecond, or longer than 24h"),
        ],
        Problem::DurationTooLong { word } => [
            say!(lang, zh: "“{word}”超过了一天", en: "`{word}` is longer than a day"),
            say!(lang, zh: "一条时间线最长24h。更长的故事，可以把时间缩短，再用note写明实际多久", en: "a timeline lasts at most 24h. Tell a longer story with shorter times, and give the real ones in a `note`"),
        ],
        Problem::BadNumber { word } => [
            match &**word {
                "" => say!(lang, zh: "这里缺一个整数", en: "a whole number is missing here"),
                "0" => say!(lang, zh: "这里不能是0", en: "this can't be 0"),
                _ => say!(lang, zh: "“{word}”不是整数", en: "`{word}` is not a whole number"),
            },
            say!(lang, zh: "写一个整数，例如41", en: "write a whole number, such as 41"),
        ],
        Problem::NumberTooLarge { number, most } => [
            say!(lang, zh: "{number}太大", en: "{number} is too large"),
            say!(lang, zh: "最大是{most}", en: "at most {most}"),
        ],
        Problem::BadRate { word } => [
            if word.is_empty() {
                say!(lang, zh: "时钟走多快？", en: "how fast does the clock run?")
            } else {
                say!(lang, zh: "“{word}”不是有效的时钟速率", en: "`{word}` isn't a clock rate")
            },
            say!(lang, zh: "写1%到1000%之间的百分数，例如90%", en: "write a percentage from 1% to 1000%, such as 90%"),
        ],
        Problem::ZeroLease { word } => [
            say!(lang, zh: "租约不能是{word}", en: "a lease can't last {word}"),
            say!(lang, zh: "最短1ms，常用10s", en: "at least 1ms; 10s is typical"),
        ],
        Problem::ZeroInterval { word } => [
            say!(lang, zh: "续期的间隔不能是{word}", en: "a client can't renew every {word}"),
            say!(lang, zh: "常用租约的三分之一，例如10s", en: "a third of the lease is typical, such as 10s"),
        ],
        Problem::BadWidth { word } => [
            say!(lang, zh: "位数不能是“{word}”", en: "a counter can't have `{word}` bits"),
            say!(lang, zh: "写1到63之间的整数，例如bits 16", en: "write a whole number from 1 to 63, such as bits 16"),
        ],
        Problem::Chained { name } => [
            say!(lang, zh: "这里不能用“{name}”", en: "`{name}` can't be used here"),
            say!(lang,
                    zh: "已经是一半的锁不能再分，转发的目标也不能再转发",
                    en: "half a lock can't be split again, and a store that gets forwarded writes can't forward them again"),
        ],
        Problem::NotOnNodes { word } => [
            say!(lang, zh: "多个节点上的锁不能用“{word}”", en: "a lock on several nodes can't have `{word}`"),
            say!(lang,
                    zh: "可用的设置：lease、clock、rate；故障：revoke、node 1 crash 5s、node 1 clock +10s",
                    en: "its settings: lease, clock, rate; its faults: revoke, node 1 crash 5s, node 1 clock +10s"),
        ],
        Problem::WhichClient => [
            say!(lang, zh: "谁来写？", en: "whose write is this?"),
            say!(lang,
                    zh: "写明是谁的租约：lease of A expires -> storage accepts",
                    en: "say whose lease it is: lease of A expires -> storage accepts"),
        ],
        Problem::UnknownLock { name, known } => [
            say!(lang, zh: "没有名叫“{name}”的锁", en: "there's no lock `{name}`"),
            declared(known, lang),
        ],
        Problem::UnknownStore { name, known } => [
            say!(lang, zh: "没有名叫“{name}”的存储", en: "there's no store `{name}`"),
            declared(known, lang),
        ],
        Problem::NoLock { line } => {
            [say!(lang, zh: "还没有锁", en: "there's no lock yet"), at_the_top(line, lang)]
        }
        Problem::NoStore { line } => {
            [say!(lang, zh: "还没有存储", en: "there's no store yet"), at_the_top(line, lang)]
        }
        Problem::WhichLock { known } => [
            say!(lang, zh: "有几把锁，这里指哪一把？", en: "which lock? There are several"),
            say!(lang,
                    zh: "写出名字（write后面写under L）。已声明：{known}",
                    en: "name it (after write: `under L`); declared: {known}"),
        ],
        Problem::WhichStore { known } => [
            say!(lang, zh: "有几个存储，这里指哪一个？", en: "which store? There are several"),
            say!(lang,
                    zh: "写出名字（write后面写to S）。已声明：{known}",
                    en: "name it (after write: `to S`); declared: {known}"),
        ],
        Problem::MissingValue => [
            say!(lang, zh: "这里缺一个值", en: "a value is missing here"),
            say!(lang, zh: "例如\"x\"", en: "for example \"x\""),
        ],
        Problem::WrongQuotes => [
            say!(lang, zh: "值要放在引号里，里面不能有\"", en: "a value needs quotes around it, and can't contain \""),
            say!(lang, zh: "例如\"x\"", en: "for example \"x\""),
        ],
        Problem::UnclosedQuote => [
            say!(lang, zh: "缺少右引号", en: "the closing quote is missing"),
            say!(lang, zh: "在值的末尾加上\"", en: "add a \" at the end of the value"),
        ],
        Problem::MissingThenWrite { word } => [
            say!(lang, zh: "“{word}”后面缺“then write”", en: "`{word}` needs `then write` after it"),
            say!(lang,
                    zh: "例如：{word} then write \"x\" after 2s",
                    en: "for example {word} then write \"x\" after 2s"),
        ],
        Problem::Leftover { text } => [
            say!(lang, zh: "“{text}”是多余的", en: "`{text}` doesn't belong here"),
            say!(lang,
                    zh: "删掉它；预期写在“->”后面，注释写在“#”后面，图上的说明写成note \"……\"",
                    en: "remove it; expectations go after `->`, comments after `#`, and words for the picture in `note \"…\"`"),
        ],
        Problem::UnknownClaim { word, known } => [
            if word.is_empty() {
                say!(lang, zh: "这个预期没有写完", en: "this expectation is incomplete")
            } else {
                say!(lang, zh: "不能预期“{word}”", en: "`{word}` isn't something you can expect")
            },
            if known.is_empty() { claims(lang) } else { write_one_of(known, lang) },
        ],
        Problem::MissingEquals { example } => [
            say!(lang, zh: "这里缺“=”", en: "an `=` is missing here"),
            say!(lang, zh: "例如{example}", en: "for example {example}"),
        ],
        Problem::MissingArrow { word } => [
            say!(lang, zh: "预期“{word}”前面缺箭头", en: "an arrow is missing before `{word}`"),
            arrows(lang),
        ],
        Problem::WrongArrow { arrow } => [
            say!(lang, zh: "箭头不能写成“{arrow}”", en: "`{arrow}` isn't an arrow here"),
            arrows(lang),
        ],
        Problem::MissingClaim => [
            say!(lang, zh: "箭头后面缺一个预期", en: "an expectation is missing here"),
            claims(lang),
        ],
        Problem::UnknownReason { word, known, by_store } => [
            if *by_store {
                say!(lang, zh: "存储不会以“{word}”为由拒绝", en: "stores never reject with the reason `{word}`")
            } else {
                say!(lang, zh: "锁服务不会以“{word}”为由拒绝", en: "locks never deny with the reason `{word}`")
            },
            say!(lang, zh: "理由有：{known}", en: "the reasons are: {known}"),
        ],
        Problem::UnknownExpectation { word } => [
            if word.is_empty() {
                say!(lang, zh: "预期什么？", en: "expect what?")
            } else {
                say!(lang,
                        zh: "“{word}”不是判定结果、存储、客户端或锁",
                        en: "`{word}` isn't a verdict, store, client or lock")
            },
            say!(lang,
                    zh: "例如expect acknowledged-write-lost holds、expect S = \"x\"、expect A rejected",
                    en: "for example: expect acknowledged-write-lost holds, expect S = \"x\", expect A rejected"),
        ],
        Problem::IncompleteExpectation { about, known } => [
            say!(lang, zh: "预期{about}怎么样？", en: "what do you expect of {about}?"),
            write_one_of(known, lang),
        ],
        Problem::UnusedLock => [
            say!(lang,
                    zh: "这种检查用不到锁",
                    en: "this check doesn't use the lock"),
            say!(lang,
                    zh: "要和锁比较，写accepts token = holder；否则删掉keeps",
                    en: "to compare with the lock, write accepts token = holder; otherwise, remove keeps"),
        ],
        Problem::OutOfOrder { time, above } => [
            say!(lang, zh: "{time}比上面的{above}早", en: "{time} is earlier than {above} above"),
            say!(lang,
                    zh: "顺序只看时间，不看行的先后；有意这样写就不用改",
                    en: "lines run in order of time, not of position; if you meant that, leave it"),
        ],
        Problem::TextTooLong { most } => [
            say!(lang, zh: "文本太长", en: "the text is too long"),
            say!(lang, zh: "最多{most}字节", en: "at most {most} bytes"),
        ],
        Problem::TooManyLines { most } => [
            say!(lang, zh: "行数太多", en: "there are too many lines"),
            say!(lang, zh: "最多{most}行", en: "at most {most} lines"),
        ],
        Problem::NameTooLong { most } => [
            say!(lang, zh: "名字太长", en: "the name is too long"),
            say!(lang, zh: "最多{most}个字", en: "at most {most} characters"),
        ],
        Problem::TooManyNames { most } => [
            say!(lang, zh: "名字太多", en: "there are too many names"),
            say!(lang, zh: "每种最多{most}个", en: "at most {most} of each kind"),
        ],
        Problem::MisspeltName { word, name, kind } => {
            let what = kind_in_words(*kind, lang);
            let declaration = match kind {
                NameKind::Row => {
                    say!(lang, zh: "，或者在store那一行写rows {name}, {word}", en: ", or add `rows {name}, {word}` to the store's line")
                }
                NameKind::Client => {
                    say!(lang, zh: "，或者各写一行client声明", en: ", or declare each in a `client` line")
                }
                _ => String::new(),
            };
            [
                say!(lang, zh: "“{word}”像是“{name}”写错了", en: "`{word}` looks like a misspelling of `{name}`"),
                say!(lang,
                    zh: "它们算两个{what}。如果确实是两个，把名字改得差别大一些{declaration}",
                    en: "they count as two {what}s; if you mean two, give them names that differ more{declaration}"),
            ]
        }
        Problem::LockExpires => [
            say!(lang, zh: "锁过期要写成“lease expires”", en: "a lock's expiry is written `lease expires`"),
            say!(lang,
                zh: "这一行会等到当前的租约到期。要指明是谁的租约，写lease of A expires",
                en: "that line waits until the current lease ends; to say whose, write `lease of A expires`"),
        ],
        Problem::ArrivesAtOnce { word } => [
            say!(lang,
                zh: "这里不能写“{word}”：只有acquire、renew、release、write和retry会丢失、延迟或重复",
                en: "`{word}` can't be here: only acquire, renew, release, write and retry can be lost, delayed or copied"),
            say!(lang,
                zh: "要让别的请求到不了，在它前面加一行，例如A partition from S，之后再写A heal",
                en: "to keep another request from arriving, put a line such as `A partition from S` before it, and `A heal` after it"),
        ],
        Problem::UnknownHarm { word } if word.is_empty() => [
            say!(lang, zh: "allow后面缺损失的名字", en: "`allow` needs the name of a harm"),
            name_a_harm(lang),
        ],
        Problem::UnknownHarm { word } => [
            say!(lang, zh: "没有叫“{word}”的损失", en: "there's no harm called `{word}`"),
            name_a_harm(lang),
        ],
        Problem::AllowedCause { cause } => {
            let harms = name_a_harm(lang);
            [
                say!(lang,
                    zh: "“{cause}”是起因，不是损失，本身不会让设计不安全",
                    en: "`{cause}` is a cause, not a harm: by itself, it never makes a design broken"),
                say!(lang,
                    zh: "删掉这一行，或者改成它造成的损失。{harms}",
                    en: "remove the line, or allow the harm that comes of it; {harms}"),
            ]
        }
        Problem::SeveralHarms => [
            say!(lang, zh: "一行allow只能写一种损失", en: "an `allow` line names only one harm"),
            say!(lang, zh: "每种损失各写一行allow", en: "give each harm an `allow` line of its own"),
        ],
    }
}

fn write_one_of(known: &Quote, lang: Lang) -> String {
    say!(lang, zh: "可以写：{known}", en: "write one of these: {known}")
}

fn declared(known: &Quote, lang: Lang) -> String {
    say!(lang, zh: "已声明：{known}", en: "declared: {known}")
}

fn at_the_top(line: &str, lang: Lang) -> String {
    say!(lang, zh: "在开头加一行：{line}", en: "add a line at the top: {line}")
}

fn arrows(lang: Lang) -> String {
    say!(lang,
        zh: "预期写在“->”后面，多个预期之间用“->”或逗号",
        en: "put `->` before expectations, and `->` or a comma between them")
}

fn claims(lang: Lang) -> String {
    say!(lang,
        zh: "可以预期token=41、lease=10s、granted、denied、queued、accepted、rejected、replayed、unanswered、skipped、value=\"x\"、empty、storage accepts、storage rejects",
        en: "you can expect token=41, lease=10s, granted, denied, queued, accepted, rejected, replayed, unanswered, skipped, value=\"x\", empty, storage accepts, storage rejects")
}

/// The word for a kind of name.
fn kind_in_words(kind: NameKind, lang: Lang) -> &'static str {
    match kind {
        NameKind::Client => pick!(lang, zh: "客户端", en: "client"),
        NameKind::Lock => pick!(lang, zh: "锁", en: "lock"),
        NameKind::Store => pick!(lang, zh: "存储", en: "store"),
        NameKind::Subject => pick!(lang, zh: "客户端、锁或存储", en: "client, lock or store"),
        NameKind::Task => pick!(lang, zh: "任务", en: "task"),
        NameKind::Row => pick!(lang, zh: "行", en: "row"),
    }
}

fn name_a_harm(lang: Lang) -> String {
    let harms = Harm::ALL.map(Harm::as_text).join(pick!(lang, zh: "、", en: ", "));
    say!(lang, zh: "可以写{harms}", en: "write one of {harms}")
}
