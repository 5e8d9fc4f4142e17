//! The scenario of a program.

use super::{build::Scenario, step::Step};
use crate::program::{Op, Program};

pub(crate) fn of_program(program: &Program) -> Scenario {
    let statements = program.statements();
    let lines = statements.timeline.lines.iter();
    let mut steps: Vec<_> =
        lines.map(|line| Step::new(line.statement.clone(), line.number)).collect();
    let mut codes = vec![Vec::new(); statements.timeline.clients.len()];
    for worker in &program.workers {
        for op in &worker.ops {
            if let Op::Do(step) = *op {
                steps[step].insists = steps[step].acquires().is_some();
            }
        }
        codes[worker.client.index()].clone_from(&worker.ops);
    }
    Scenario { is_program: true, ..Scenario::new(statements, program.scene.clone(), steps, codes) }
}
