//! A connection on a thread of its own. So one worker can wait for a lock while others go on, and
//! neither a statement nor a server can hold us up for ever.

use super::{
    connection::{Connection, Connector, ServerError},
    named_locks::hide_own_names,
};
use crate::{
    rule::{
        limit::{Halt, Limit},
        rows::Rows,
    },
    script::{mistake::Problem, statement::Statement, value::Value},
};
use std::{
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
        mpsc::{Receiver, RecvTimeoutError, Sender, channel},
    },
    thread,
    time::{Duration, Instant},
};

/// For a connection, and for a statement of the text.
pub(super) const STATEMENT_TIMEOUT: Duration = Duration::from_secs(Limit::SERVER_SECONDS);

/// How soon we notice Ctrl+C.
const INTERRUPT_INTERVAL: Duration = Duration::from_millis(50);

/// Waking a thread can take longer than a local server's answer, so we stay awake this long.
const AWAKE_TIME: Duration = Duration::from_micros(300);

pub(super) type Reply = Result<Vec<Rows>, ServerError>;

enum Request {
    Run(Vec<String>),
    Reset,
}

pub(super) struct Session {
    requests: Sender<Request>,
    replies: Receiver<Reply>,
    is_interrupted: Arc<AtomicBool>,
    /// For each reply.
    pub(super) timeout: Duration,
}

impl Session {
    pub(super) fn open(
        connector: &Arc<dyn Connector>,
        database: Option<&str>,
        is_interrupted: Arc<AtomicBool>,
    ) -> Result<Self, ServerError> {
        let (requests, incoming) = channel();
        let (outgoing, replies) = channel();
        let connector = Arc::clone(connector);
        let database = database.map(str::to_owned);
        thread::spawn(move || match connector.connect(database.as_deref()) {
            Ok(connection) => serve(connection, &incoming, &outgoing),
            Err(error) => drop(outgoing.send(Err(error))),
        });
        let session = Self { requests, replies, is_interrupted, timeout: STATEMENT_TIMEOUT };
        session.wait()?;
        Ok(session)
    }

    /// Doesn't wait for the reply.
    pub(super) fn send(&self, statements: Vec<String>) {
        // If the thread has ended, the wait for the reply says so.
        drop(self.requests.send(Request::Run(statements)));
    }

    /// The reply, if it comes within this time.
    pub(super) fn poll(&self, patience: Duration) -> Option<Reply> {
        if self.is_interrupted.load(Ordering::Relaxed) {
            return Some(Err(ServerError::Interrupted));
        }
        let awake_time = patience.min(AWAKE_TIME);
        if let Some(reply) = receive_awake(&self.replies, awake_time) {
            return Some(reply);
        }
        match self.replies.recv_timeout(patience.saturating_sub(awake_time)) {
            Ok(reply) => Some(reply),
            Err(RecvTimeoutError::Timeout) => None,
            Err(error) => Some(Err(ServerError::Unreachable(error.to_string()))),
        }
    }

    pub(super) fn wait(&self) -> Reply {
        let start = Instant::now();
        while start.elapsed() < self.timeout {
            if let Some(reply) = self.poll(INTERRUPT_INTERVAL) {
                return reply;
            }
        }
        Err(ServerError::TimedOut)
    }

    pub(super) fn run(&self, statements: Vec<String>) -> Reply {
        self.send(statements);
        self.wait()
    }

    /// The rows of one statement.
    pub(super) fn ask(&self, statement: &str) -> Result<Vec<Vec<Value>>, ServerError> {
        let mut results = self.run(vec![statement.to_owned()])?;
        Ok(results.pop().unwrap_or_default().rows)
    }

    /// The first cell of each row, as text.
    pub(super) fn ask_texts(&self, statement: &str) -> Result<Vec<String>, ServerError> {
        Ok(self.ask(statement)?.iter().filter_map(|row| row.first().map(text)).collect())
    }

    pub(super) fn reset(&self) -> Result<(), ServerError> {
        drop(self.requests.send(Request::Reset));
        self.wait().map(drop)
    }
}

/// The first reply says that the connection stands.
fn serve(mut connection: Box<dyn Connection>, requests: &Receiver<Request>, out: &Sender<Reply>) {
    let mut reply = Ok(Vec::new());
    while out.send(reply).is_ok() {
        let request = receive_awake(requests, AWAKE_TIME).map_or_else(|| requests.recv(), Ok);
        reply = match request {
            Ok(Request::Run(statements)) => connection.run(&statements),
            Ok(Request::Reset) => connection.reset().map(|()| Vec::new()),
            Err(_) => return,
        };
        reply.iter_mut().flatten().for_each(hide_own_names);
    }
}

fn receive_awake<T>(messages: &Receiver<T>, time: Duration) -> Option<T> {
    let start = Instant::now();
    while start.elapsed() < time {
        if let Ok(message) = messages.try_recv() {
            return Some(message);
        }
        thread::yield_now();
    }
    None
}

/// A cell without quotes. MySQL has some of its own texts as bytes.
pub(super) fn text(cell: &Value) -> String {
    match cell {
        Value::Text(text) => text.clone(),
        Value::Blob(bytes) => String::from_utf8_lossy(bytes).into_owned(),
        Value::Null | Value::Integer(_) | Value::Real(_) => cell.to_string(),
    }
}

impl ServerError {
    /// What it means for the check, if it's the answer to this statement of the text.
    pub(super) fn at(self, statement: &Statement) -> Halt {
        match self {
            Self::Statement { message, line } => {
                let line = (statement.line() + line).min(statement.last_line());
                Problem::Server(message).at(line).into()
            }
            Self::Rejected(message) | Self::Deadlock(message) => {
                Problem::Server(message).at(statement.line()).into()
            }
            Self::NoRight(message) => Problem::NoRight(message).at(statement.line()).into(),
            Self::TimedOut => Halt::Limit(Limit::ServerTime, Some(statement.line())),
            Self::Unreachable(_)
            | Self::NeedsTls(_)
            | Self::NoHbaEntry(_)
            | Self::NoAccount(_)
            | Self::Login(_)
            | Self::PlaceholderPassword(_)
            | Self::ExposedPasswordFile { .. }
            | Self::NoDatabase(_)
            | Self::Full(_)
            | Self::Pooler(_)
            | Self::Interrupted => self.into(),
        }
    }
}

/// For a statement of our own.
impl From<ServerError> for Halt {
    fn from(error: ServerError) -> Self {
        match error {
            ServerError::Statement { message, .. }
            | ServerError::Rejected(message)
            | ServerError::Deadlock(message)
            | ServerError::NoRight(message) => Problem::OwnStatement(message).at(1).into(),
            ServerError::TimedOut => Self::Limit(Limit::ServerTime, None),
            ServerError::Interrupted => Self::Limit(Limit::Interrupted, None),
            ServerError::Unreachable(_)
            | ServerError::NeedsTls(_)
            | ServerError::NoHbaEntry(_)
            | ServerError::NoAccount(_)
            | ServerError::Login(_)
            | ServerError::PlaceholderPassword(_)
            | ServerError::ExposedPasswordFile { .. }
            | ServerError::NoDatabase(_)
            | ServerError::Full(_)
            | ServerError::Pooler(_) => Self::Limit(Limit::Connection, None),
        }
    }
}
