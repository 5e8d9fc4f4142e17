//! Turns nested blocks into a list of instructions whose jumps only go forward.

use super::{
    block::{Kind, Node},
    code::{Instruction, Op},
    statement::Simple,
};
use crate::{
    ids::ClientId,
    timeline::{
        ast::{Action, Line, Span, Statement, When},
        limits::INSTRUCTIONS_MAX,
    },
};

/// An instruction before its text is copied, which is only worth it within the limits.
pub(super) struct Step<'n> {
    /// The statement that it comes from.
    pub(super) node: &'n Node<'n>,
    /// It's the jump over the `else` block of that statement.
    pub(super) skips_else: bool,
    /// Where it jumps, if it does.
    pub(super) target: usize,
}

impl Step<'_> {
    pub(super) fn instruction(&self) -> Instruction {
        let line = self.node.at.line;
        match &self.node.kind {
            Kind::Simple(Simple::Do { action: Action::Pause(length), text, .. }) => {
                Instruction::Wait { line, text: text.clone(), length: length.value }
            }
            Kind::Simple(Simple::Do { text, tries, .. }) => {
                Instruction::Do { line, text: text.clone(), tries: *tries }
            }
            Kind::Simple(Simple::Check(lock)) => Instruction::Check { line, lock: *lock },
            Kind::If { condition, .. } if !self.skips_else => {
                Instruction::Unless(condition.clone(), self.target)
            }
            Kind::Simple(Simple::Stop | Simple::Break) | Kind::If { .. } | Kind::Repeat(..) => {
                Instruction::Jump(self.target)
            }
        }
    }

    /// The instruction as this client runs it. Its statement is added to `lines`.
    pub(super) fn op(&self, client: ClientId, lines: &mut Vec<Line>) -> Op {
        match &self.node.kind {
            Kind::Simple(Simple::Do { action, span, tries, .. }) => {
                lines.push(Line {
                    number: self.node.at.line,
                    span: *span,
                    when: When::Next(Span::default()),
                    statement: Statement::Do(client, action.clone()),
                    expected: Vec::new(),
                });
                let index = lines.len() - 1;
                if *tries { Op::Try(index) } else { Op::Do(index) }
            }
            Kind::Simple(Simple::Check(lock)) => Op::Check(*lock),
            Kind::If { condition, .. } if !self.skips_else => {
                Op::Unless(condition.clone(), self.target)
            }
            Kind::Simple(Simple::Stop | Simple::Break) | Kind::If { .. } | Kind::Repeat(..) => {
                Op::Jump(self.target)
            }
        }
    }
}

/// `None` as soon as there are too many. No block may be empty, or its rounds wouldn't count.
pub(super) fn unroll<'n>(block: &'n [Node]) -> Option<Vec<Step<'n>>> {
    let mut unrolled = Unrolled::default();
    unrolled.block(block, &mut Vec::new())?;
    let stops = std::mem::take(&mut unrolled.stops);
    unrolled.land(&stops);
    Some(unrolled.steps)
}

#[derive(Default)]
struct Unrolled<'n> {
    steps: Vec<Step<'n>>,
    stops: Vec<usize>,
}

impl<'n> Unrolled<'n> {
    fn block(&mut self, block: &'n [Node], breaks: &mut Vec<usize>) -> Option<()> {
        for node in block {
            match &node.kind {
                Kind::Simple(simple) => {
                    let place = self.push(node, false)?;
                    match simple {
                        Simple::Stop => self.stops.push(place),
                        Simple::Break => breaks.push(place),
                        Simple::Do { .. } | Simple::Check(_) => {}
                    }
                }
                Kind::If { then, otherwise, .. } => {
                    let test = self.push(node, false)?;
                    self.block(then, breaks)?;
                    let skip =
                        if otherwise.is_empty() { None } else { Some(self.push(node, true)?) };
                    self.land(&[test]);
                    self.block(otherwise, breaks)?;
                    self.land(skip.as_slice());
                }
                Kind::Repeat(rounds, body) => {
                    let mut breaks = Vec::new();
                    (0..*rounds).try_for_each(|_| self.block(body, &mut breaks))?;
                    self.land(&breaks);
                }
            }
        }
        Some(())
    }

    fn push(&mut self, node: &'n Node, skips_else: bool) -> Option<usize> {
        let place = self.steps.len();
        self.steps.push(Step { node, skips_else, target: 0 });
        (place < INSTRUCTIONS_MAX).then_some(place)
    }

    /// Points these jumps at whatever comes next.
    fn land(&mut self, jumps: &[usize]) {
        let next = self.steps.len();
        jumps.iter().for_each(|jump| self.steps[*jump].target = next);
    }
}
