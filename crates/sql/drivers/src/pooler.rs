//! Notices PgBouncer between us and PostgreSQL. A pooler doesn't know the check's database, and with
//! transaction pooling a worker would lose its session between two statements.

use postgres::{Client, Config, NoTls, SimpleQueryMessage};

/// How PgBouncer's own refusals begin. PostgreSQL words each of them differently.
const REFUSALS: [&str; 3] =
    ["no such database", "unsupported startup parameter", "no more connections allowed"];

pub(crate) fn is_refusal(message: &str) -> bool {
    REFUSALS.iter().any(|start| message.starts_with(start))
}

/// Whether a second connection gets the same server process as this one. That finds a pooler that
/// passes every database on, and so refuses nothing.
pub(crate) fn shares_sessions(client: &mut Client, config: &Config) -> bool {
    let Ok(mut second) = config.connect(NoTls) else { return false };
    let own = process(client);
    own.is_some() && own == process(&mut second)
}

fn process(client: &mut Client) -> Option<String> {
    let messages = client.simple_query("SELECT pg_backend_pid()").ok()?;
    messages.iter().find_map(|message| match message {
        SimpleQueryMessage::Row(row) => row.get(0).map(str::to_owned),
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// PgBouncer's messages are those of version 1.18.
    #[test]
    fn a_pooler_has_words_of_its_own() {
        for (message, expected) in [
            ("no such database: fencelab_5b1e0c6d2f7a9e34", true),
            ("unsupported startup parameter: options", true),
            ("no more connections allowed (max_client_conn)", true),
            ("database \"shop\" does not exist", false),
            ("sorry, too many clients already", false),
        ] {
            assert_eq!(is_refusal(message), expected, "{message}");
        }
    }
}
