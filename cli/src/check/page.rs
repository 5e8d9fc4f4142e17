//! Checks the quizzes and the timelines in a page of Markdown.

use super::{text_line, worse};
use crate::{Answer, UNMET, UNREADABLE, files, sql};
use fencelab::{
    explore::{Explorer, Options},
    printable::visible,
    program::Document,
    say,
    timeline::{Diagnostic, Severity},
    wording::Lang,
};
use fencelab_diagram::controls::element_setup;
use fencelab_quiz::{
    Mistake, MistakeKind, QuizBlock,
    page::{CodeBlock, QUIZ, TIMELINE, Word, code_blocks, stray_fences},
};
use std::path::Path;

/// Whether a file is such a page. A timeline or a script may have been saved under that ending, too.
pub fn is_page(file: &Path, text: &str) -> bool {
    let ending = file.extension().unwrap_or_default().to_ascii_lowercase();
    let is_markdown = ["md", "markdown", "mdx"].iter().any(|own| ending == *own);
    let is_ours = |block: &CodeBlock| [QUIZ, TIMELINE].contains(&block.fence.language.as_str());
    let is_something_else = || sql::is_sql(file, text) || Document::parse(text).is_readable();
    is_markdown && (code_blocks(text).iter().any(is_ours) || !is_something_else())
}

/// Adds at least one line for each of the page's blocks to the answer. Returns whether there is such a block.
pub fn check(file: &Path, text: &str, answer: &mut Answer, lang: Lang) -> bool {
    let mut page = Page { name: files::name(file), answer, lang };
    let mut has_blocks = false;
    for line in stray_fences(text) {
        let message = say!(lang,
            zh: "Markdown不把这里当成代码块：请用半角的~~~{QUIZ}开头，并在它上面空一行",
            en: "Markdown doesn't read this as a code block: begin it with a plain ~~~{QUIZ}, below an empty line");
        page.say(line, UNREADABLE, &message);
        has_blocks = true;
    }
    for block in code_blocks(text) {
        let language = &block.fence.language;
        match language.as_str() {
            QUIZ if !block.is_closed => {
                let message = say!(lang,
                    zh: "这个测验没有结束：请在末尾再写一行和开头一样的~~~",
                    en: "this quiz never ends: close it with the same ~~~ that it begins with");
                page.say(block.line, UNREADABLE, &message);
            }
            QUIZ => page.quiz(&block),
            TIMELINE => page.timeline(&block),
            _ if block.fence.misspells_quiz() => {
                let message = say!(lang,
                    zh: "不认识`{language}`，是不是`{QUIZ}`？",
                    en: "there is no language `{language}`. Do you mean `{QUIZ}`?");
                page.say(block.line, UNREADABLE, &message);
            }
            _ => continue,
        }
        has_blocks = true;
    }

    if !has_blocks {
        let name = page.name;
        answer.out += &say!(lang,
            zh: "{name}: 里面没有`{QUIZ}`或`{TIMELINE}`代码块\n",
            en: "{name}: there is no `{QUIZ}` or `{TIMELINE}` block in it\n");
    }
    has_blocks
}

struct Page<'a> {
    name: String,
    answer: &'a mut Answer,
    lang: Lang,
}

impl Page<'_> {
    fn say(&mut self, line: usize, status: u8, message: &str) {
        self.answer.status = worse(self.answer.status, status);
        self.answer.out += &visible(&format!("{}:{line}: {message}\n", self.name));
    }

    fn warn(&mut self, line: usize, message: &str) {
        let place = format!("{}:{line}", self.name);
        self.answer.err += &visible(
            &say!(self.lang, zh: "{place}: 警告：{message}\n", en: "{place}: warning: {message}\n"),
        );
    }

    fn quiz(&mut self, block: &CodeBlock) {
        for word in block.fence.words.iter().filter(|word| is_misspelt(word)) {
            let typed = format!("{}={}", word.name, word.value.as_deref().unwrap_or_default());
            self.warn(block.line, &say!(self.lang, zh: "不认识`{typed}`，它不起作用", en: "`{typed}` is unknown, and is ignored"));
        }
        match fencelab_quiz::read(&block.text) {
            Ok(quiz) => {
                for warning in &quiz.warnings {
                    self.warn(block.line + warning.line, warning.message.in_lang(self.lang));
                }
                self.say(block.line, 0, &summary(&quiz, self.lang));
                for (line, sentence) in quiz.questions.iter().flat_map(|placed| &placed.proved) {
                    self.say(block.line + line, 0, sentence.in_lang(self.lang));
                }
            }
            Err(mistakes) => {
                for Mistake { line, message, kind } in mistakes {
                    self.say(block.line + line, status(kind), message.in_lang(self.lang));
                }
            }
        }
    }

    fn timeline(&mut self, block: &CodeBlock) {
        let lang = self.lang;
        // With the page's lines above it left empty, messages count lines as the page does.
        let document = Document::parse(&("\n".repeat(block.line) + &block.text));
        let told = |found: &Diagnostic| format!("{}: {}", found.message(lang), found.help(lang));
        for found in &document.diagnostics {
            match found.severity {
                Severity::Error => self.say(found.line as usize + 1, UNREADABLE, &told(found)),
                _ => self.warn(found.line as usize + 1, &told(found)),
            }
        }
        if !document.is_readable() {
            return;
        }

        let attribute = |name: &str| block.fence.value(name).map(str::to_owned);
        if let Err(mistakes) = element_setup(&block.text, &attribute, lang) {
            for mistake in mistakes {
                self.say(block.line, UNREADABLE, &mistake.message);
            }
            return;
        }

        let expectations = fencelab::run(&document.parsed.timeline).expectations;
        let unmet = expectations.iter().find(|expected| !expected.passed);
        let (status, message) = text_line(&document, Explorer::new(Options::default()), lang);
        self.say(unmet.map_or(block.line, |unmet| unmet.line as usize + 1), status, &message);
    }
}

/// Whether the plugins would ignore this attribute of a quiz (`web/npm/plugins/quiz.ts`).
fn is_misspelt(Word { name, value }: &Word) -> bool {
    let Some(value) = value.as_deref().map(str::to_lowercase) else { return false };
    match name.as_str() {
        "attempts" => value != "first" && value != "best",
        "theme" => value != "light" && value != "dark",
        "id" | "lang" | "seed" => false,
        _ => true,
    }
}

fn status(kind: MistakeKind) -> u8 {
    match kind {
        MistakeKind::Unreadable => UNREADABLE,
        MistakeKind::Unproved => UNMET,
    }
}

/// Says what was proved, and what wasn't.
fn summary(quiz: &QuizBlock, lang: Lang) -> String {
    let keys = quiz.questions.iter().filter(|placed| !placed.proved.is_empty()).count();
    let fixes = quiz.questions.iter().filter(|placed| placed.proved.len() > 1).count();
    let unchecked = quiz.questions.len() - keys;
    say!(lang,
        zh: "测验没有错误。已证明的答案：{keys}，已证明的改法：{fixes}，没有证明的题：{unchecked}",
        en: "no mistakes in this quiz. Keys proved: {keys}, fixes proved: {fixes}, questions without a proof: {unchecked}")
}
