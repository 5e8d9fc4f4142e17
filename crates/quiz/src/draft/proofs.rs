//! Reads the timelines and programs of a question, and a claim's fix.

use super::passages;
use crate::{
    markdown::{
        Node, NodeKind,
        fence::{Fence, Word},
    },
    mistake::Mistake,
};
use fencelab_lesson::{Passage, bilingual};

/// A `timeline` or `program` block.
pub struct DraftProof {
    /// The line of its fence.
    pub line: usize,
    pub text: String,
    pub property: Option<String>,
    pub short_pauses: bool,
    pub is_program: bool,
    pub has_machines: bool,
    pub role: Role,
}

/// What a word after its language says that a block is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// There's no such word: a claim's proof, a prediction's story, or an exercise's start.
    Main,
    Fix,
    Solution,
}

/// A `diff` block, a sentence, and the proof of that sentence.
pub struct DraftFix {
    /// Each line begins with `+`, `-` or a space.
    pub patch: String,
    pub promise: Vec<Passage>,
    /// What else stands between the promise and its proof.
    pub limit: Vec<Passage>,
    pub proof: DraftProof,
}

/// Takes the proofs out of a question's nodes, wherever they stand.
pub fn take(nodes: &mut Vec<Node>) -> Result<Vec<DraftProof>, Mistake> {
    let mut proofs: Vec<DraftProof> = Vec::new();
    for Node { line, kind } in std::mem::take(nodes) {
        match kind {
            NodeKind::Code(fence, text) if fence.is_proof() => {
                let proof = DraftProof::read(fence, text, line)?;
                if proofs.iter().any(|earlier| earlier.role == proof.role) {
                    return Err(Mistake::new(
                        line,
                        bilingual!(
                            zh: "一道题只有一段证明或时间线。如果这是下一道题，请用标题（## …）开头。第二段如果是改法，要写成`timeline fix`或`program fix`；如果是动手题的解法，要写成`timeline solution`",
                            en: "a question has one proof or timeline, so begin the next question with a heading (## …). A fix's begins with `timeline fix` or `program fix`, and an exercise's solution with `timeline solution`",
                        ),
                    ));
                }
                proofs.push(proof);
            }
            kind => nodes.push(Node { line, kind }),
        }
    }
    Ok(proofs)
}

/// A proof that isn't recognised would leave the key unchecked, and readers would see it.
pub fn check_none_is_misspelt(below_options: &[Node]) -> Result<(), Mistake> {
    for Node { line, kind } in below_options {
        let NodeKind::Code(Fence { language, .. }, code) = kind else { continue };
        let is_near = |known| strsim::osa_distance(language, known) <= 2;
        let is_declared = ["lock ", "store ", "worker "].iter().any(|word| code.starts_with(word));
        if is_near("timeline")
            || is_near("program")
            || language == "tl"
            || (language.is_empty() && is_declared)
        {
            return Err(Mistake::new(
                *line,
                bilingual!(
                    zh: "如果这是证明，语言要写`timeline`或`program`；如果只是给读者看的代码，请写`text`",
                    en: "if this is a proof, its language is `timeline` or `program`. If it's only for readers, write `text`",
                ),
            ));
        }
    }
    Ok(())
}

impl DraftProof {
    fn read(fence: Fence, text: String, line: usize) -> Result<Self, Mistake> {
        let is_program = fence.language == "program";
        let mut proof = Self {
            line,
            text,
            property: None,
            short_pauses: false,
            is_program,
            has_machines: false,
            role: Role::Main,
        };
        for Word { name, value } in fence.words {
            match (name.to_lowercase().as_str(), value) {
                ("fix", None) => proof.role = Role::Fix,
                ("solution", None) => proof.role = Role::Solution,
                ("machines", None) => proof.has_machines = true,
                ("short-pauses", None) => proof.short_pauses = true,
                ("property", Some(property)) => proof.property = Some(property),
                _ => {
                    return Err(Mistake::new(
                        line,
                        bilingual!(
                            zh: "不认识`{name}`：证明的语言后面只能写`fix`、`solution`、`machines`、`short-pauses`和`property=名字`",
                            en: "`{name}` means nothing here: a proof's language can be followed by `fix`, `solution`, `machines`, `short-pauses` and `property=NAME`",
                        ),
                    ));
                }
            }
        }
        Ok(proof)
    }

    /// A prediction and an exercise show one run, so they have no use for what only a claim's proof has.
    pub fn into_timeline(self) -> Result<Self, Mistake> {
        if !self.is_program && !self.short_pauses && self.property.is_none() {
            return Ok(self);
        }
        Err(Mistake::new(
            self.line,
            bilingual!(
                zh: "预测题和动手题要用`timeline`，不能用`program`，后面也不写`short-pauses`和`property`",
                en: "a prediction or an exercise needs a `timeline`, not a `program`, and takes neither `short-pauses` nor `property`",
            ),
        ))
    }
}

/// Takes the fix out of the nodes below the options. `listings` has the code that the reader has seen.
pub fn take_fix(
    nodes: &mut Vec<Node>,
    proof: Option<DraftProof>,
    listings: &str,
) -> Result<Option<DraftFix>, Mistake> {
    let is_diff =
        |node: &Node| matches!(&node.kind, NodeKind::Code(fence, _) if fence.language == "diff");
    let incomplete = |line| {
        Mistake::new(
            line,
            bilingual!(
                zh: "改法要有三部分，依次写在选项下面：一段`diff`，一句话说它保证什么，再加一段`timeline fix`或`program fix`来证明",
                en: "a fix has three parts, below the options: a `diff` block, then a sentence that says what it promises, then a `timeline fix` or `program fix` block that proves that",
            ),
        )
    };
    let Some(place) = nodes.iter().position(is_diff) else {
        return proof.map_or(Ok(None), |proof| Err(incomplete(proof.line)));
    };
    let Node { line, kind: NodeKind::Code(_, diff) } = nodes.remove(place) else { return Ok(None) };
    let proof = proof.ok_or_else(|| incomplete(line))?;
    if !nodes.get(place).is_some_and(|node| matches!(node.kind, NodeKind::Paragraph(_))) {
        return Err(incomplete(line));
    }

    let promise = passages::of([nodes.remove(place)])?;
    let limit = passages::of(nodes.extract_if(place.., |node| node.line < proof.line))?;
    Ok(Some(DraftFix { patch: patch(&diff, line, listings)?, promise, limit, proof }))
}

/// People leave out the space before an unchanged line, and paste the headers of `git diff`.
fn patch(diff: &str, fence_line: usize, listings: &str) -> Result<String, Mistake> {
    let is_header = |line: &&str| {
        ["diff --git ", "index ", "--- ", "+++ "].iter().any(|start| line.starts_with(start))
    };
    let has_headers = diff.lines().take_while(is_header).any(|line| line.starts_with("+++ "));
    let headers = if has_headers { diff.lines().take_while(is_header).count() } else { 0 };
    let numbered = (fence_line + 1..).zip(diff.trim_end().lines());
    let lines: Vec<_> =
        numbered.skip(headers).filter(|(_, line)| !line.starts_with("@@")).collect();
    let is_change = |line: &str| line.starts_with(['+', '-']);
    let has_gutter =
        lines.iter().all(|(_, line)| line.is_empty() || line.starts_with(['+', '-', ' ']));
    if !lines.iter().any(|(_, line)| is_change(line)) {
        return Err(Mistake::new(
            fence_line,
            bilingual!(
                zh: "这段`diff`什么也没改：加上的行用`+`开头，删掉的行用`-`开头",
                en: "this `diff` changes nothing: begin an added line with `+`, and a removed one with `-`",
            ),
        ));
    }

    let listed = without_spaces(listings);
    let mut patch = String::new();
    for (number, line) in lines {
        if let Some(removed) = line.strip_prefix('-') {
            check_is_listed(removed, number, &listed)?;
        }
        let has_sign = is_change(line) || (has_gutter && !line.is_empty());
        patch.extend([if has_sign { "" } else { " " }, line, "\n"]);
    }
    Ok(patch)
}

fn without_spaces(code: &str) -> String {
    code.split_whitespace().collect()
}

fn check_is_listed(removed: &str, line: usize, listed: &str) -> Result<(), Mistake> {
    if listed.is_empty() || listed.contains(&without_spaces(removed)) {
        return Ok(());
    }
    Err(Mistake::new(
        line,
        bilingual!(
            zh: "改法要删掉这一行，可题目的代码里没有它",
            en: "the fix removes this line, but the question's code doesn't have it",
        ),
    ))
}
