//! Checks the quizzes and the timelines in a page of Markdown.

use super::{
    log::{Log, worse},
    timeline,
};
use crate::{
    UNMET, UNREADABLE, files,
    message::{Message, Severity},
};
use fencelab::{
    explore::{Explorer, Options},
    program::Document,
    say,
    timeline::has_timeline_line,
    wording::Lang,
};
use fencelab_diagram::controls::element_setup;
use fencelab_quiz::{
    Mistake, MistakeKind,
    page::{
        Block, BlockKind, CodeBlock, QUIZ, TIMELINE, code_blocks, stray_fences, too_many_blocks,
    },
};
use std::{collections::BTreeSet, path::Path};

/// Whether a file's name is that of a page.
pub fn is_markdown(file: &Path) -> bool {
    ["md", "markdown", "mdx"].contains(&files::extension(file).as_str())
}

/// Whether a file is a page. A timeline or a program may have been saved under that ending, too.
pub fn is_page(file: &Path, text: &str) -> bool {
    // A page with only headings is a readable timeline too, made of comments.
    let is_something_else = || {
        let document = Document::parse(text);
        document.is_readable() && (document.is_program() || has_timeline_line(text))
    };
    is_markdown(file) && (has_blocks(text) || !is_something_else())
}

/// Whether a page has a block of ours, or what was meant to be one.
pub fn has_blocks(text: &str) -> bool {
    let is_ours = |code: &CodeBlock| BlockKind::of(&code.fence, &code.text).is_some();
    code_blocks(text).iter().any(is_ours) || !stray_fences(text).is_empty()
}

/// Adds at least one line for each of the page's blocks. Returns the exit status, or `None` if it has no such block.
pub fn check(file: &Path, text: &str, log: &mut Log) -> Option<u8> {
    let lang = log.lang;
    if !has_blocks(text) {
        let says = say!(lang,
            zh: "里面没有Fencelab的`{QUIZ}`或`{TIMELINE}`代码块",
            en: "there is no `{QUIZ}` or `{TIMELINE}` block of ours in it");
        log.add(Message::new(Severity::Info, says).in_file(file));
        log.skip(file);
        return None;
    }

    let mut page = Page { file, log, lang, status: 0 };
    if let Some(mistake) = too_many_blocks(text) {
        page.refuse(0, &[mistake]);
        return Some(page.status);
    }

    page.refuse(0, &stray_fences(text));
    let mut ids = BTreeSet::new();
    let mut blocks = code_blocks(text);
    blocks.retain(|code| BlockKind::of(&code.fence, &code.text).is_some());
    for (index, code) in blocks.iter().enumerate() {
        let Some(block) = read_block(code, &mut ids) else { continue };
        page.warn(code.line, &block.warnings);
        match block.kind {
            _ if !block.mistakes.is_empty() => page.refuse(code.line, &block.mistakes),
            BlockKind::Quiz => page.quiz(code),
            // A solution is checked with its task.
            BlockKind::Figure if code.is_solution() => {}
            BlockKind::Figure => page.figure(code, &block.with_solutions(&blocks[index + 1..])),
        }
    }
    Some(page.status)
}

/// Adds the block's id to `ids`. Passing all of them for each block would take quadratic time.
fn read_block(code: &CodeBlock, ids: &mut BTreeSet<String>) -> Option<Block> {
    let block = Block::read(code, &[])?;
    match block.attribute("id").and_then(|id| ids.replace(id)) {
        Some(taken) => Block::read(code, &[taken]),
        None => Some(block),
    }
}

struct Page<'a> {
    file: &'a Path,
    log: &'a mut Log,
    lang: Lang,
    status: u8,
}

impl Page<'_> {
    fn say(&mut self, line: usize, status: u8, message: &str) {
        self.status = worse(self.status, status);
        self.log.add(Message::of_status(status, message).at(self.file, line));
    }

    fn refuse(&mut self, fence_line: usize, mistakes: &[Mistake]) {
        for Mistake { line, message, kind } in mistakes {
            let text = message.in_lang(self.lang);
            // The further lines of a typo are advice, and those of a failed proof are its order.
            let advice = text.split_once('\n').filter(|_| status(*kind) == UNREADABLE);
            let says = advice.map_or(text, |(says, _)| says);
            let help = advice.map(|(_, help)| help.to_owned());

            self.status = worse(self.status, status(*kind));
            let message = Message { help, ..Message::new(Severity::Error, says) };
            self.log.add(message.at(self.file, fence_line + line));
        }
    }

    fn warn(&mut self, fence_line: usize, warnings: &[Mistake]) {
        for warning in warnings {
            let message = Message::new(Severity::Warning, warning.message.in_lang(self.lang));
            self.log.warn(message.at(self.file, fence_line + warning.line));
        }
    }

    fn quiz(&mut self, code: &CodeBlock) {
        match fencelab_quiz::read(&code.text, self.lang) {
            Ok(quiz) if !quiz.unproved().is_empty() => self.refuse(code.line, &quiz.unproved()),
            Ok(quiz) => {
                self.warn(code.line, &quiz.warnings);
                let plain = quiz.questions.iter().filter(|placed| placed.proved.is_empty()).count();
                if plain > 0 {
                    let says = say!(self.lang,
                        zh: "没有证明的题：{plain}",
                        en: "questions without a proof: {plain}");
                    self.say(code.line, 0, &says);
                }
                for (line, sentence) in quiz.questions.iter().flat_map(|placed| &placed.proved) {
                    self.say(code.line + line, 0, sentence.in_lang(self.lang));
                }
            }
            Err(mistakes) => self.refuse(code.line, &mistakes),
        }
    }

    fn figure(&mut self, code: &CodeBlock, block: &Block) {
        let tasks = match element_setup(&code.text, &|name| block.attribute(name), self.lang) {
            Ok(setup) => setup.tasks.len(),
            Err(mistakes) => {
                for mistake in mistakes {
                    self.say(code.line, UNREADABLE, &mistake.message);
                }
                return;
            }
        };
        if tasks > 0 {
            let solved = block.solutions.len();
            let summary = say!(self.lang,
                zh: "任务：{tasks}个，其中{solved}个有解法证明做得到",
                en: "tasks for the reader: {tasks}. Shown to be possible by a `timeline solution`: {solved}");
            self.say(code.line, 0, &summary);
            return;
        }

        let explorer = Explorer::new(Options::default());
        let document = Document::parse(&code.text);
        let status = timeline::judge(&document, explorer, self.file, Some(code.line), self.log);
        self.status = worse(self.status, status);
    }
}

fn status(kind: MistakeKind) -> u8 {
    match kind {
        MistakeKind::Unreadable | MistakeKind::Untried => UNREADABLE,
        MistakeKind::Refuted | MistakeKind::Unproved => UNMET,
    }
}
