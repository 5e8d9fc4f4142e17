//! Runs the statements that are no worker's, at the time of the setup.

use super::{
    account::run_or_delegate, context::Context, gate, guard::Guard, scratch::Sessions,
    session::Session,
};
use crate::{rule::limit::Halt, script::statement::Statement};

/// Runs the setup and the migration.
pub(super) fn set_up(sessions: &Sessions, context: &Context) -> Result<(), Halt> {
    let exposure = sessions.exposure.as_ref();
    let is_confined = sessions.administrator.is_some() && exposure.is_none();
    let guard = (!is_confined).then_some(Guard { context, exposure });
    if let Some(guard) = &guard {
        guard.check_script()?;
    }

    let session = &sessions.tables;
    if context.translator.sets_clock {
        for statement in context.vendor.install_clock() {
            session.ask(&statement)?;
        }
    }
    if context.can_pause_inside.contains(&true) {
        session.run(gate::install())?;
    }
    start_clock(session, context)?;

    for statement in context.exercise.setup.iter().chain(&context.exercise.script.migration) {
        if let Some(guard) = &guard {
            guard.check_prepared(session, statement)?;
        }
        let text = context.text_at(statement, context.start)?;
        run_or_delegate(session, sessions.administrator.as_ref(), &text)
            .map_err(|error| error.at(statement))?;
    }
    Ok(())
}

/// Runs settings or queries one by one, so that an error has its line.
pub(super) fn run_all<'s>(
    session: &Session,
    context: &Context,
    statements: impl Iterator<Item = &'s Statement>,
) -> Result<(), Halt> {
    start_clock(session, context)?;
    for statement in statements {
        let text = context.text_at(statement, context.start)?;
        session.ask(&text).map_err(|error| error.at(statement))?;
    }
    Ok(())
}

fn start_clock(session: &Session, context: &Context) -> Result<(), Halt> {
    for setting in context.set_clock(context.start, true) {
        session.ask(&setting)?;
    }
    Ok(())
}
