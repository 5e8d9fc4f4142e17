//! Reads the proof of a claim, and its fix.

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
    pub is_fix: bool,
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
                if proofs.iter().any(|earlier| earlier.is_fix == proof.is_fix) {
                    return Err(Mistake::new(
                        line,
                        bilingual!(
                            zh: "一道题只有一段证明，改法再有一段。改法的那段要写成`timeline fix`或`program fix`",
                            en: "a question has one proof, and one more for its fix. That one begins with `timeline fix` or `program fix`",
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
        let mut proof = Self { line, text, property: None, short_pauses: false, is_fix: false };
        for Word { name, value } in fence.words {
            match (name.to_lowercase().as_str(), value) {
                ("fix", None) => proof.is_fix = true,
                ("short-pauses", None) => proof.short_pauses = true,
                ("property", Some(property)) => proof.property = Some(property),
                _ => {
                    return Err(Mistake::new(
                        line,
                        bilingual!(
                            zh: "不认识`{name}`：证明的语言后面只能写`fix`、`short-pauses`和`property=名字`",
                            en: "`{name}` means nothing here: a proof's language can be followed by `fix`, `short-pauses` and `property=NAME`",
                        ),
                    ));
                }
            }
        }
        Ok(proof)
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
