//! Reads the statements within statements, for a check in which the server can't confine the script:
//! the bodies of blocks and routines, and the strings that are run as SQL. This catches accidents,
//! but not a script that hides what it does.

use super::{
    context::Context,
    definitions::{DefinitionKind, quoted_text, statements},
    foreign,
    session::Session,
    settings::Exposure,
};
use crate::{
    rule::limit::Halt,
    script::{
        body::{defines_routine, is_complete},
        lex::{Dialect, Kind, Token, after, tokens_in},
        mistake::{Mistake, Problem},
        statement::{Statement, dialect::outside_words, text},
    },
};

/// Within a body, a statement can begin after these.
const BEFORE_STATEMENTS: [&str; 9] =
    [";", ")", "ATOMIC", "BEGIN", "DO", "ELSE", "LOOP", "REPEAT", "THEN"];

/// After these, a string is SQL, or the beginning of it.
const BEFORE_CODE: [&str; 6] = ["AS", "DO", "EXECUTE", "FROM", "IMMEDIATE", "PLPGSQL"];

/// Even a user without further rights can change its own password and settings.
const OWN_ACCOUNT_CHANGES: [&str; 4] = ["ALTER ROLE", "ALTER USER", "DROP OWNED", "SET PASSWORD"];

/// The statements that would give a switched session the user's rights back.
const SWITCHES: [&str; 10] = [
    "DISCARD ALL",
    "RESET ROLE",
    "RESET SESSION",
    "RESET SESSION_AUTHORIZATION",
    "SET LOCAL ROLE",
    "SET LOCAL SESSION",
    "SET ROLE",
    "SET SESSION AUTHORIZATION",
    "SET SESSION ROLE",
    "SET SESSION_AUTHORIZATION",
];

pub(super) struct Guard<'g> {
    pub(super) context: &'g Context<'g>,
    /// `None` if the script runs as a user who can change no other database.
    pub(super) exposure: Option<&'g Exposure>,
}

impl Guard<'_> {
    /// A routine that nothing calls, as a dump may have, isn't read.
    pub(super) fn check_script(&self) -> Result<(), Mistake> {
        for statement in statements(self.context.exercise) {
            if only_defines_routine(statement) {
                continue;
            }
            self.check(&statement.tokens)?;
            for definition in self.context.definitions.reached_by(statement) {
                if [DefinitionKind::Routine, DefinitionKind::Trigger].contains(&definition.kind) {
                    self.check(&definition.tokens)?;
                }
            }
        }
        Ok(())
    }

    /// For MySQL's `PREPARE … FROM @text` in the setup, asks the session what that text is by now.
    pub(super) fn check_prepared(
        &self,
        session: &Session,
        statement: &Statement,
    ) -> Result<(), Halt> {
        let Some(Exposure::OwnDatabases(databases) | Exposure::OpenDatabases(databases)) =
            self.exposure
        else {
            return Ok(());
        };
        let Some(source) = prepared_source(&statement.tokens) else { return Ok(()) };

        let query = format!("SELECT {}", text(source, |_, _| None));
        let code = session.ask_texts(&query).map_err(|error| error.at(statement))?.concat();
        let (mut tokens, _) = tokens_in(Some(Dialect::Mysql), &code, 1);
        tokens.retain(|token| token.kind != Kind::Comment);
        for token in &mut tokens {
            token.line = statement.line();
        }

        Mistake::any(foreign::in_tokens(&tokens, databases))?;
        Ok(self.check(&tokens)?)
    }

    fn check(&self, tokens: &[Token]) -> Result<(), Mistake> {
        let dialect = self.context.translator.dialect;
        for (place, token) in tokens.iter().enumerate() {
            let (before, rest) = tokens.split_at(place);
            if let Some(words) = self.refused_words(before, rest) {
                return Err(Problem::OutsideDatabase(words).at(token.line));
            }

            if let Some((_, code)) = quoted_text(token)
                && self.precedes_code(before)
            {
                let (mut inner, _) = tokens_in(Some(dialect), code, token.line);
                inner.retain(|token| token.kind != Kind::Comment);
                self.check(&inner)?;
            }
        }
        Ok(())
    }

    fn precedes_code(&self, before: &[Token]) -> bool {
        match before {
            [rest @ .., name, open] if name.is_any(&["CONCAT", "FORMAT"]) && open.is("(") => {
                self.precedes_code(rest)
            }
            [.., variable, equals] if equals.is("=") => self.is_executed(variable),
            [.., last] => last.is_any(&BEFORE_CODE),
            [] => false,
        }
    }

    /// Whether this is a variable of MySQL's whose text is run somewhere.
    fn is_executed(&self, variable: &Token) -> bool {
        let all = statements(self.context.exercise);
        let mut pairs = all.flat_map(|statement| statement.tokens.windows(2));
        variable.text.starts_with('@')
            && pairs.any(|pair| {
                pair[0].is_any(&BEFORE_CODE) && pair[1].text.eq_ignore_ascii_case(&variable.text)
            })
    }

    /// What we refuse at the start of `rest`, if anything.
    fn refused_words(&self, before: &[Token], rest: &[Token]) -> Option<String> {
        let is_switched = matches!(self.exposure, Some(Exposure::SwitchedRole(_)));
        if is_switched && let Some([setting, ..]) = after(rest, "set_config (") {
            let name = setting.text.to_lowercase();
            let switches = ["role", "session_authorization"].contains(&&*name);
            return switches.then(|| format!("set_config('{name}', …)"));
        }

        if !begins_statement(before, rest) {
            return None;
        }
        let refused: &[&str] = match self.exposure {
            None => &OWN_ACCOUNT_CHANGES,
            Some(Exposure::SwitchedRole(_)) => &SWITCHES,
            Some(Exposure::OwnDatabases(_) | Exposure::OpenDatabases(_)) => {
                // Further on in a body's `SET`, `password` is more likely a column.
                let length = if rest[0].is("SET") { 2 } else { rest.len() };
                return outside_words(rest.get(..length)?, self.context.translator.dialect);
            }
        };
        refused.iter().find(|words| after(rest, words).is_some()).map(ToString::to_string)
    }
}

fn begins_statement(before: &[Token], rest: &[Token]) -> bool {
    let Some(last) = before.last() else { return true };
    // A `)` ends the head of a procedure, but also the join in `UPDATE … ON (…) SET password = …`.
    if last.is(")") && ["SET PASSWORD", "USE"].iter().any(|words| after(rest, words).is_some()) {
        return false;
    }
    // In `CASE … THEN restart ELSE`, or `restart := 1`, the word is a name.
    let is_name = rest.get(1).is_some_and(|next| {
        next.kind == Kind::Sign || next.is_any(&["ELSE", "END", "FROM", "WHEN"])
    });
    !is_name && (last.is_any(&BEFORE_STATEMENTS) || last.is_inner_semicolon())
}

/// After `DELIMITER`, further statements may follow a body whose end we can't tell.
fn only_defines_routine(statement: &Statement) -> bool {
    let tokens = &statement.tokens;
    defines_routine(tokens)
        && (is_complete(tokens) || !tokens.iter().any(Token::is_inner_semicolon))
}

/// The expression whose value MySQL's `PREPARE` or MariaDB's `EXECUTE IMMEDIATE` takes as a statement.
fn prepared_source(tokens: &[Token]) -> Option<&[Token]> {
    match after(tokens, "PREPARE") {
        Some(rest) => after(rest.get(1..)?, "FROM"),
        None => after(tokens, "EXECUTE IMMEDIATE")?.split(|word| word.is("USING")).next(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::file::Exercise;

    fn is_refused(setup: &str, dialect: Dialect, exposure: Exposure) -> bool {
        let text = format!("{setup};\n-- worker A, B\nUPDATE t SET role = 1;");
        let exercise = Exercise::read_in(Some(dialect), &text);
        assert_eq!(exercise.mistakes, [], "{setup}");
        let context = Context::new(&exercise, dialect, None, 0).expect(setup);
        Guard { context: &context, exposure: Some(&exposure) }.check_script().is_err()
    }

    #[test]
    fn a_body_or_a_string_is_read_if_it_will_run() {
        for (setup, expected) in [
            ("CREATE PROCEDURE p() DROP DATABASE shop; CALL p()", true),
            ("CREATE PROCEDURE p() BEGIN DO 1; SET GLOBAL read_only = 1; END; CALL p()", true),
            ("CREATE EVENT e ON SCHEDULE EVERY 1 DAY DO DROP SCHEMA shop", true),
            ("SET @s = CONCAT('DROP DATABASE ', @name); PREPARE s FROM @s", true),
            ("CREATE PROCEDURE p() DROP DATABASE shop", false),
            (
                "CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW BEGIN SET NEW.password = 1; END",
                false,
            ),
            ("INSERT INTO t SELECT CASE WHEN n THEN restart ELSE 'use it' END FROM t", false),
            ("SET @note = 'kill the job'", false),
        ] {
            let exposure = Exposure::OwnDatabases(vec!["shop".to_owned()]);
            assert_eq!(is_refused(setup, Dialect::Mysql, exposure), expected, "{setup}");
        }
    }

    #[test]
    fn a_switched_session_may_not_switch_back() {
        for (setup, expected) in [
            ("RESET ROLE", true),
            ("DO $$ BEGIN EXECUTE 'RESET SESSION AUTHORIZATION'; END $$", true),
            ("SELECT pg_catalog.set_config('session_authorization', 'postgres', false)", true),
            ("SELECT set_config('app.role', 'reset role', false)", false),
        ] {
            let found =
                is_refused(setup, Dialect::Postgresql, Exposure::SwitchedRole(String::new()));
            assert_eq!(found, expected, "{setup}");
        }
    }
}
