//! Says what a code block is: ours or not, its attributes, and its mistakes.

use super::{attributes::Attributes, code_block::CodeBlock, figure, kind::BlockKind};
use crate::mistake::Mistake;
use fencelab_lesson::bilingual;

/// A block of ours. The lines of its mistakes count from its fence, which is line 0.
pub struct Block {
    /// What it was meant to be.
    pub kind: BlockKind,
    /// Those of its element, each with its value.
    pub attributes: Vec<(&'static str, String)>,
    /// What's wrong in its fences, or else in a figure's timeline. Two checks take longer, and wait until a block is
    /// shown: [`read`](crate::read) proves a quiz, and `element_setup` fits a figure's controls to its timeline.
    pub mistakes: Vec<Mistake>,
    /// What its author may not have meant.
    pub warnings: Vec<Mistake>,
    /// The texts that its element gets as `solution-1`, `solution-2` and so on.
    pub solutions: Vec<String>,
}

impl Block {
    /// `None` for a block that isn't ours. `taken_ids` are those of the page's other blocks so far.
    #[must_use]
    pub fn read(code: &CodeBlock, taken_ids: &[String]) -> Option<Self> {
        let kind = BlockKind::of(&code.fence, &code.text)?;
        let Attributes { values, mistake, warnings } = Attributes::read(&code.fence.words, kind);
        let mut block = Self {
            kind,
            attributes: values,
            mistakes: Vec::new(),
            warnings,
            solutions: Vec::new(),
        };

        let wrong_fence = fence_mistake(code, kind).or(mistake);
        if let Some(mistake) = wrong_fence.or_else(|| block.id_mistake(taken_ids)) {
            block.mistakes.push(mistake);
        } else if kind == BlockKind::Figure {
            let has_machines = block.attribute("machines").is_some();
            block.mistakes = figure::check(&code.text, has_machines, &mut block.warnings);
        }
        Some(block)
    }

    /// Adds the solutions that the page's later blocks of ours begin with.
    #[must_use]
    pub fn with_solutions<'a>(self, later: impl IntoIterator<Item = &'a CodeBlock>) -> Self {
        let solutions = later.into_iter().take_while(|code| code.is_solution());
        Self { solutions: solutions.map(|code| code.text.clone()).collect(), ..self }
    }

    /// The value of the attribute with this name.
    #[must_use]
    pub fn attribute(&self, name: &str) -> Option<String> {
        if let Some(number) = name.strip_prefix("solution-") {
            let index = number.parse::<usize>().ok()?.checked_sub(1)?;
            return self.solutions.get(index).cloned();
        }
        let (_, value) = self.attributes.iter().find(|(own, _)| *own == name)?;
        Some(value.clone())
    }

    /// Two quizzes with one id would overwrite each other's stored attempts.
    fn id_mistake(&self, taken_ids: &[String]) -> Option<Mistake> {
        let id = self.attribute("id").filter(|id| taken_ids.contains(id))?;
        let message = bilingual!(
            zh: "这一页已经有一个代码块的id是`{id}`：请换一个",
            en: "another block on this page has the id `{id}`: choose one of its own",
        );
        Some(Mistake::new(0, message))
    }
}

fn fence_mistake(code: &CodeBlock, kind: BlockKind) -> Option<Mistake> {
    let typed = &code.fence.language;
    let meant = kind.language();
    let message = if typed != meant {
        bilingual!(
            zh: "不认识`{typed}`，是不是`{meant}`？",
            en: "there is no language `{typed}`. Do you mean `{meant}`?",
        )
    } else if !code.is_closed {
        bilingual!(
            zh: "这个代码块没有结束：请在末尾再写一行，用和开头一样的波浪线或反引号",
            en: "this block never ends: close it with a line of the same tildes or backticks that it begins with",
        )
    } else {
        return None;
    };
    Some(Mistake::new(0, message))
}
