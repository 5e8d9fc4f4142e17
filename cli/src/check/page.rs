//! Checks the quizzes and the timelines in a page of Markdown.

use super::{text_line, worse};
use crate::{Answer, UNMET, UNREADABLE, files, sql};
use fencelab::{
    explore::{Explorer, Options},
    printable::visible,
    program::Document,
    say,
    wording::Lang,
};
use fencelab_diagram::controls::element_setup;
use fencelab_quiz::{
    Mistake, MistakeKind, QuizBlock,
    page::{Block, BlockKind, CodeBlock, QUIZ, TIMELINE, code_blocks, stray_fences},
};
use std::path::Path;

/// Whether a file is such a page. A timeline or a script may have been saved under that ending, too.
pub fn is_page(file: &Path, text: &str) -> bool {
    let ending = file.extension().unwrap_or_default().to_ascii_lowercase();
    let is_markdown = ["md", "markdown", "mdx"].iter().any(|own| ending == *own);
    let is_ours = |code: &CodeBlock| BlockKind::of(&code.fence, &code.text).is_some();
    let is_something_else = || sql::is_sql(file, text) || Document::parse(text).is_readable();
    is_markdown && (code_blocks(text).iter().any(is_ours) || !is_something_else())
}

/// Adds at least one line for each of the page's blocks to the answer. Returns whether there is such a block.
pub fn check(file: &Path, text: &str, answer: &mut Answer, lang: Lang) -> bool {
    let mut page = Page { name: files::name(file), answer, lang };
    let stray = stray_fences(text);
    page.refuse(0, &stray);

    let mut has_blocks = !stray.is_empty();
    let mut ids = Vec::new();
    for code in code_blocks(text) {
        let Some(block) = Block::read(&code, &ids) else { continue };
        has_blocks = true;
        ids.extend(block.attribute("id"));
        page.warn(code.line, &block.warnings);
        match block.kind {
            _ if !block.mistakes.is_empty() => page.refuse(code.line, &block.mistakes),
            BlockKind::Quiz => page.quiz(&code),
            BlockKind::Figure => page.figure(&code, &block),
        }
    }

    if !has_blocks {
        let name = page.name;
        answer.out += &say!(lang,
            zh: "{name}: 里面没有Fencelab的`{QUIZ}`或`{TIMELINE}`代码块\n",
            en: "{name}: there is no `{QUIZ}` or `{TIMELINE}` block of ours in it\n");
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

    fn refuse(&mut self, fence_line: usize, mistakes: &[Mistake]) {
        for Mistake { line, message, kind } in mistakes {
            self.say(fence_line + line, status(*kind), message.in_lang(self.lang));
        }
    }

    fn warn(&mut self, fence_line: usize, warnings: &[Mistake]) {
        for warning in warnings {
            let place = format!("{}:{}", self.name, fence_line + warning.line);
            let message = warning.message.in_lang(self.lang);
            self.answer.err += &visible(
                &say!(self.lang, zh: "{place}: 警告：{message}\n", en: "{place}: warning: {message}\n"),
            );
        }
    }

    fn quiz(&mut self, code: &CodeBlock) {
        match fencelab_quiz::read(&code.text, self.lang) {
            Ok(quiz) => {
                self.warn(code.line, &quiz.warnings);
                self.say(code.line, 0, &summary(&quiz, self.lang));
                for (line, sentence) in quiz.questions.iter().flat_map(|placed| &placed.proved) {
                    self.say(code.line + line, 0, sentence.in_lang(self.lang));
                }
            }
            Err(mistakes) => self.refuse(code.line, &mistakes),
        }
    }

    fn figure(&mut self, code: &CodeBlock, block: &Block) {
        if let Err(mistakes) = element_setup(&code.text, &|name| block.attribute(name), self.lang) {
            for mistake in mistakes {
                self.say(code.line, UNREADABLE, &mistake.message);
            }
            return;
        }
        let explorer = Explorer::new(Options::default());
        let (status, message) = text_line(&Document::parse(&code.text), explorer, self.lang);
        self.say(code.line, status, &message);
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
