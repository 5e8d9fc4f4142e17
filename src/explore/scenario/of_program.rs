//! The scenario of a program.

use super::{
    build::Scenario,
    step::{Op, Step},
};
use crate::{
    program::{Instruction, Program},
    timeline::parse,
};

pub(crate) fn of_program(program: &Program) -> Option<Scenario> {
    let mut text = program.scene.clone();
    for worker in &program.workers {
        // This makes a client even of a worker without statements.
        text += &["0s ", &worker.name, " heal\n"].concat();
        for instruction in &worker.code {
            if let Instruction::Do { text: statement, .. } = instruction {
                text += &["0s ", &worker.name, " ", statement, "\n"].concat();
            }
        }
    }
    let parsed = Some(parse(&text)).filter(|it| it.is_readable())?;
    let mut statements = parsed.timeline.lines.iter().map(|it| &it.statement);
    let (mut steps, mut codes) = (Vec::new(), vec![Vec::new(); parsed.timeline.clients.len()]);
    for worker in &program.workers {
        let code = &mut codes[statements.next()?.subject()?.index()];
        for instruction in &worker.code {
            code.push(match instruction {
                Instruction::Do { line, tries, .. } => {
                    let step = Step::new(statements.next()?.clone(), *line);
                    steps.push(Step { insists: !tries && step.acquires().is_some(), ..step });
                    Op::Do(steps.len() - 1)
                }
                Instruction::Check { lock, .. } => Op::Check(*lock),
                Instruction::Unless(condition, to) => Op::Unless(condition.clone(), *to),
                Instruction::Jump(to) => Op::Jump(*to),
            });
        }
    }
    Some(Scenario {
        is_program: true,
        ..Scenario::new(&parsed, program.scene.clone(), steps, codes)
    })
}
