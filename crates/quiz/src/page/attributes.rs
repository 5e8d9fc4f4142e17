//! Reads the attributes in a block's first line. Each word is read, refused, or known to be the generator's.

use super::kind::{BlockKind, is_near};
use crate::{markdown::fence::Word, mistake::Mistake};
use fencelab_lesson::{Words, bilingual};

const OF_QUIZ: [&str; 6] = ["id", "lang", "theme", "seed", "attempts", "order"];
const OF_FIGURE: [&str; 17] = [
    "id", "lang", "theme", "ask", "say", "handle", "accepts", "store", "names", "fix", "fixed",
    "verdict", "loading", "editable", "machines", "solution", "slide",
];

/// The attributes that take no value.
const FLAGS: [&str; 4] = ["editable", "machines", "solution", "slide"];

/// What generators take for any code block. These only get a warning, since they decide nothing for a reader.
const OF_GENERATORS: [&str; 6] =
    ["title", "filename", "showlinenumbers", "linenums", "linenos", "hl_lines"];

/// The attributes of a block, and what's wrong with them. All of that is in line 0.
#[derive(Default)]
pub struct Attributes {
    pub values: Vec<(&'static str, String)>,
    pub mistake: Option<Mistake>,
    pub warnings: Vec<Mistake>,
}

impl Attributes {
    /// Stops at the first mistake, since a missing quote makes one of each later word.
    pub fn read(words: &[Word], kind: BlockKind) -> Self {
        let known = match kind {
            BlockKind::Quiz => &OF_QUIZ[..],
            BlockKind::Figure => &OF_FIGURE,
        };
        let mut attributes = Self::default();
        let message = words.iter().find_map(|word| attributes.add(word, known).err());
        attributes.mistake = message.map(|message| Mistake::new(0, message));
        attributes
    }

    fn add(&mut self, word: &Word, known: &[&'static str]) -> Result<(), Words> {
        let typed = word.name.to_lowercase();
        let (typed, value) = match (typed.starts_with('#'), word.value.as_deref()) {
            (true, None) => ("id", word.name.get(1..)),
            (_, value) => (typed.as_str(), value),
        };

        if let Some(name) = known.iter().find(|name| **name == typed.trim_matches(':')) {
            if self.values.iter().any(|(earlier, _)| earlier == name) {
                return Err(
                    bilingual!(zh: "`{name}`写了两次：请删掉一个", en: "`{name}` is given twice: delete one"),
                );
            }
            self.values.push((name, checked_value(name, value)?));
        } else if OF_GENERATORS.contains(&typed) {
            let name = &word.name;
            let message = bilingual!(zh: "`{name}`在这个代码块里不起作用", en: "`{name}` has no effect on this block");
            self.warnings.push(Mistake::new(0, message));
        } else if !is_decoration(word, known) {
            return Err(unknown(word, known));
        }
        Ok(())
    }
}

/// Whether it's a tab's `[label]`, a `:file.name`, `:line-numbers`, or lines to highlight, as in `{1,3-4}`.
fn is_decoration(Word { name, value }: &Word, known: &[&str]) -> bool {
    if let Some(label) = name.strip_prefix('[') {
        return !label.split_once('=').is_some_and(|(start, _)| known.contains(&start.trim()));
    }
    let is_lines = name.chars().all(|sign| sign.is_ascii_digit() || sign == '-');
    name == ":line-numbers" || (value.is_none() && (name.starts_with(':') || is_lines))
}

fn checked_value(name: &str, value: Option<&str>) -> Result<String, Words> {
    if FLAGS.contains(&name) {
        return flag_value(name, value);
    }

    let may_be_empty = ["handle", "accepts", "ask", "say", "names"].contains(&name);
    let Some(value) = value.filter(|value| may_be_empty || !value.is_empty()) else {
        return Err(
            bilingual!(zh: "`{name}`没有值：请写成`{name}=…`", en: "`{name}` has no value: write `{name}=…`"),
        );
    };

    let swallowed = OF_QUIZ.iter().find(|other| value.contains(&format!("{other}=")));
    if let Some(other) = swallowed.filter(|_| OF_QUIZ.contains(&name)) {
        return Err(bilingual!(
            zh: "`{other}`成了`{name}`的值的一部分：请在它前面加一个空格",
            en: "`{other}` has become a part of the value of `{name}`: put a space in front of it",
        ));
    }

    let choices: &[&str] = match name {
        "attempts" => &["first", "best"],
        "order" => &["written"],
        "theme" => &["light", "dark"],
        "loading" => &["eager", "lazy"],
        "verdict" => &["hidden"],
        _ => return Ok(value.to_owned()),
    };
    let choice = value.to_lowercase();
    if choices.contains(&choice.as_str()) {
        return Ok(choice);
    }
    let zh_choices = choices.join("`或`");
    let en_choices = choices.join("` or `");
    Err(bilingual!(
        zh: "不认识`{name}={value}`：`{name}`只能是`{zh_choices}`",
        en: "there is no `{name}={value}`: `{name}` takes `{en_choices}`",
    ))
}

/// An attribute that counts by being there. Some generators write it as `editable=true`.
fn flag_value(name: &str, value: Option<&str>) -> Result<String, Words> {
    if value.is_none_or(|value| value.is_empty() || value.eq_ignore_ascii_case("true")) {
        return Ok(String::new());
    }
    Err(bilingual!(
        zh: "`{name}`不带值：只写`{name}`，不需要就删掉",
        en: "`{name}` takes no value: write only `{name}`, or leave it out",
    ))
}

fn unknown(Word { name, value }: &Word, known: &[&str]) -> Words {
    let meant = known.iter().find(|known| is_near(&name.to_lowercase(), known));
    if let Some(meant) = meant.filter(|meant| value.is_some() || FLAGS.contains(*meant)) {
        return bilingual!(
            zh: "没有叫`{name}`的属性，是不是`{meant}`？",
            en: "there is no attribute `{name}`. Do you mean `{meant}`?",
        );
    }
    let with_values: Vec<&str> =
        known.iter().copied().filter(|name| !FLAGS.contains(name)).collect();
    let Words { zh, en } = if known.contains(&"editable") {
        bilingual!(zh: "，还可以只写`editable`、`machines`或`slide`", en: ", and the words `editable`, `machines` and `slide`")
    } else {
        Words::default()
    };
    let known = with_values.join(", ");
    bilingual!(
        zh: "没有叫`{name}`的属性。这个代码块可以写{known}，写法是`名字=值`{zh}。值里有空格时，两头都要加引号",
        en: "there is no attribute `{name}`. This block takes {known}, each as `name=value`{en}. A value with spaces needs quotes at both ends",
    )
}
