//! Habits from other languages that a program can't have. Each explains an error better than that error's own message.

use crate::{
    lang::{Lang, say},
    timeline::{
        PieceKind,
        grammar::{Cursor, SymbolTable},
        words::{find_keyword, first_char},
    },
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Habit {
    Braces,
    TwoStatements,
    Variable,
    Method,
    Loop,
    ElseIf,
    StoreFirst,
    EitherWorker,
    KeywordAsWorker,
}

impl Habit {
    /// The habit in a line that begins with no statement.
    pub(super) fn of_line(mut cursor: Cursor) -> Option<Self> {
        let first = cursor.peek().text;
        if find_keyword(first, &["while", "for", "loop", "continue"]).is_some() {
            return Some(Self::Loop);
        }
        if find_keyword(first, &["elif", "elseif"]).is_some() {
            return Some(Self::ElseIf);
        }
        while !cursor.at_end() {
            let word = cursor.take().text;
            if word == "=" || word.ends_with("--") || word.ends_with("++") {
                return Some(Self::Variable);
            }
        }
        first.contains('.').then_some(Self::Method)
    }

    /// The habit in a `write` with a word in place of its value: a store's name, or any word with a value behind it.
    pub(super) fn of_write(mut cursor: Cursor, names: &SymbolTable) -> Option<Self> {
        cursor.take();
        let is_name = first_char(cursor.peek().text).is_alphabetic();
        let name = cursor.take().text;
        cursor.eat_kind(PieceKind::Comma);
        let habit = if name == "value" { Self::Variable } else { Self::StoreFirst };
        (is_name && (cursor.at_value() || names.is_store(name))).then_some(habit)
    }

    /// What is wrong, and what to write instead.
    pub(super) fn told(self, lang: Lang) -> [String; 2] {
        match self {
            Self::Braces => [
                say!(lang, zh: "程序不用花括号", en: "a program has no braces"),
                say!(lang, zh: "行尾写冒号，下面的语句缩进", en: "end the line with a colon, and indent the block below it"),
            ],
            Self::KeywordAsWorker => [
                say!(lang, zh: "这个关键字被当成了一个worker的名字", en: "this keyword counts as the name of a worker"),
                say!(lang,
                    zh: "冒号前面只写名字，例如“worker A, B:”。如果它确实是一个worker，请换个名字",
                    en: "write only names before the colon, as in `worker A, B:`; if it is a worker, give it another name"),
            ],
            Self::TwoStatements => [
                say!(lang, zh: "一行只能写一条语句", en: "a line has only one statement"),
                say!(lang, zh: "分号后面的语句另起一行", en: "give the one after the semicolon a line of its own"),
            ],
            Self::Variable => [
                say!(lang, zh: "程序里没有变量", en: "a program has no variables"),
                say!(lang,
                    zh: "worker自己记着令牌和读到的值。写read、if value > 0:、write -1，或者write -1 from read",
                    en: "a worker remembers its token and what it has read: use `read`, `if value > 0:`, and `write -1` or `write -1 from read`"),
            ],
            Self::Method => [
                say!(lang, zh: "程序里没有方法调用", en: "a program has no methods"),
                say!(lang, zh: "动作写在前面，例如acquire L", en: "put the action first, as in `acquire L`"),
            ],
            Self::Loop => [
                say!(lang, zh: "循环的次数必须固定", en: "a loop needs a fixed number of rounds"),
                say!(lang, zh: "写“repeat 3:”，用break提前退出", en: "write `repeat 3:`, and leave it early with `break`"),
            ],
            Self::ElseIf => [
                say!(lang, zh: "else和if要分两行写", en: "`else` and `if` need a line each"),
                say!(lang, zh: "写“else:”，把if缩进写在下一行", en: "write `else:`, and indent the `if` below it"),
            ],
            Self::StoreFirst => [
                say!(lang, zh: "write后面先写值，再写存储", en: "a write has its value first, and then the store"),
                say!(lang, zh: "例如write -1 to S", en: "for example `write -1 to S`"),
            ],
            Self::EitherWorker => [
                say!(lang, zh: "每个worker都会运行", en: "each of the workers runs"),
                say!(lang, zh: "名字之间写逗号", en: "put commas between their names"),
            ],
        }
    }
}
