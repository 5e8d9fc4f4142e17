//! The database and the account that a check makes for itself, and the sessions in them.

use super::{
    account::{Account, Administrator, accounts, is_allowed},
    connection::{Connector, ServerError, Setting},
    session::Session,
    settings::Exposure,
    vendor::vendor,
};
use crate::script::file::Exercise;
use std::{
    hash::{BuildHasher, RandomState},
    mem::take,
    sync::{Arc, atomic::AtomicBool},
    time::Duration,
};

/// PostgreSQL writes a checkpoint when it drops a database.
const ADMINISTRATION_TIMEOUT: Duration = Duration::from_secs(30);

/// The connections to the check's database.
pub(super) struct Sessions {
    /// Runs the setup, and reads and restores the tables.
    pub(super) tables: Session,
    pub(super) workers: Vec<Session>,
    /// `None` if the user can't create accounts, so that the other sessions are the user's own.
    pub(super) administrator: Option<Administrator>,
    pub(super) exposure: Option<Exposure>,
}

/// A check's database and account. Both are dropped at the end, also after a panic.
pub(super) struct ScratchDatabase<'s> {
    connector: &'s Arc<dyn Connector>,
    is_interrupted: &'s Arc<AtomicBool>,
    name: String,
    may_exist: bool,
    account: Option<Account>,
    /// What the script's sessions begin with.
    settings: Vec<Setting>,
}

impl<'s> ScratchDatabase<'s> {
    /// With a name that no other run has. It isn't made yet.
    pub(super) fn new(
        connector: &'s Arc<dyn Connector>,
        is_interrupted: &'s Arc<AtomicBool>,
    ) -> Self {
        let name = format!("fencelab_{:016x}", random());
        Self {
            connector,
            is_interrupted,
            name,
            may_exist: false,
            account: None,
            settings: Vec::new(),
        }
    }

    /// The user's own connection. Ctrl+C doesn't interrupt it, since we have to know whether the
    /// database and the account are there.
    pub(super) fn administrator(&self) -> Result<Session, ServerError> {
        self.uninterrupted_session(None)
    }

    fn uninterrupted_session(&self, database: Option<&str>) -> Result<Session, ServerError> {
        let mut session = Session::open(self.connector, database, Arc::default())?;
        session.timeout = ADMINISTRATION_TIMEOUT;
        Ok(session)
    }

    /// Creates the database and, if the user may, the account.
    pub(super) fn create(&mut self, administrator: &Session) -> Result<(), ServerError> {
        let dialect = self.connector.dialect();
        self.settings = accounts(dialect).session_settings(administrator)?;
        let like = self.connector.database();
        let statement =
            vendor(dialect).create_database(administrator, &self.name, like.as_deref())?;
        let reply = administrator.ask(&statement);
        self.may_exist = may_have_run(&reply);
        reply?;

        let account = Account {
            name: self.name.clone(),
            sql: accounts(dialect).name_as_sql(administrator, &self.name)?,
            // A server's password policy may ask for several characters of each kind.
            password: format!("Fl-7Qx+3Zk#9Wm=5Hr%2Tv*8Jp!4Ny~6{:016x}{:016X}", random(), random()),
        };
        let reply = accounts(dialect).create(administrator, &account);
        if may_have_run(&reply) {
            self.account = Some(account);
        }
        is_allowed(reply).map(drop).map_err(account_error)
    }

    pub(super) fn open_sessions(&self, exercise: &Exercise) -> Result<Sessions, ServerError> {
        let count = exercise.workers.len() + 1;
        let administrator = self.grant(exercise).map_err(account_error)?;
        let (mut workers, mut exposure) = match &administrator {
            Some(administrator) => self.open_as_account(administrator, count)?,
            None => (self.open(self.connector, count)?, None),
        };
        let tables = workers.remove(0);

        let names = accounts(self.connector.dialect()).exposed_databases(&tables)?;
        if !names.is_empty() {
            exposure = Some(match administrator {
                Some(_) => Exposure::OpenDatabases(names),
                None => Exposure::OwnDatabases(names),
            });
        }
        Ok(Sessions { tables, workers, administrator, exposure })
    }

    /// Gives the account its rights. `None` if there's no account, or the user may not grant them.
    fn grant(&self, exercise: &Exercise) -> Result<Option<Administrator>, ServerError> {
        let Some(account) = self.account.clone() else { return Ok(None) };
        let dialect = self.connector.dialect();
        // After Ctrl+C, a `GRANT` that is still under way could come after our `DROP USER`.
        let session = self.uninterrupted_session(Some(&self.name))?;
        let is_granted = is_allowed(accounts(dialect).grant(&session, &account, exercise))?
            && is_allowed(self.grant_login(&session, &account))?;
        Ok(is_granted.then_some(Administrator { session, account, dialect }))
    }

    /// These rights reach outside the check's database, so the account only gets them if it has to.
    fn grant_login(&self, administrator: &Session, account: &Account) -> Result<(), ServerError> {
        let grants = accounts(self.connector.dialect()).login_grants(administrator, account)?;
        let connector = self.connector.with_login(&account.name, &account.password);
        if !grants.is_empty() && self.open(&connector, 1).is_err() {
            administrator.run(grants)?;
        }
        Ok(())
    }

    fn open_as_account(
        &self,
        administrator: &Administrator,
        count: usize,
    ) -> Result<(Vec<Session>, Option<Exposure>), ServerError> {
        let Administrator { session, account, dialect } = administrator;
        let connector = self.connector.with_login(&account.name, &account.password);
        let refusal = match self.open(&connector, count) {
            Ok(sessions) => return Ok((sessions, None)),
            Err(
                ServerError::Login(why)
                | ServerError::NoHbaEntry(why)
                | ServerError::NoRight(why)
                | ServerError::Unreachable(why),
            ) => why,
            Err(error) => return Err(error),
        };

        // `pg_hba.conf` may admit only certain users, as it does on a socket with `peer`.
        let Some(switch) = accounts(*dialect).switch_statement(session, account)? else {
            return Err(ServerError::NoAccount(refusal));
        };
        let sessions = self.open(self.connector, count)?;
        for session in &sessions {
            session.ask(&switch).map_err(account_error)?;
        }
        Ok((sessions, Some(Exposure::SwitchedRole(refusal))))
    }

    fn open(
        &self,
        connector: &Arc<dyn Connector>,
        count: usize,
    ) -> Result<Vec<Session>, ServerError> {
        let connector = connector.with_settings(&self.settings);
        (0..count)
            .map(|_| Session::open(&connector, Some(&self.name), Arc::clone(self.is_interrupted)))
            .collect()
    }

    /// Drops the database and the account over a new connection, since the others may be lost.
    /// If something is left, returns the statements that remove it.
    pub(super) fn remove(&mut self) -> Option<String> {
        if !take(&mut self.may_exist) {
            return None;
        }
        let administrator = self.administrator().ok();
        let accounts = accounts(self.connector.dialect());

        let mut left = Vec::new();
        if administrator.as_ref().is_none_or(|own| self.drop_database(own).is_err()) {
            left.push(format!("DROP DATABASE {};", self.name));
        }
        if let Some(account) = &self.account
            && administrator.is_none_or(|own| accounts.remove(&own, account).is_err())
        {
            left.push(format!("DROP USER {};", account.sql));
        }
        (!left.is_empty()).then(|| left.join(" "))
    }

    fn drop_database(&self, administrator: &Session) -> Result<(), ServerError> {
        let vendor = vendor(self.connector.dialect());
        // A user who may create accounts needn't have the right to end their connections.
        if !is_allowed(vendor.end_connections(administrator, &self.name))?
            && let Some(account) = &self.account
        {
            let connector = self.connector.with_login(&account.name, &account.password);
            let session = Session::open(&connector, Some(&self.name), Arc::default())?;
            is_allowed(vendor.end_connections(&session, &self.name))?;
        }
        administrator.ask(&format!("DROP DATABASE IF EXISTS {}", self.name)).map(drop)
    }
}

impl Drop for ScratchDatabase<'_> {
    fn drop(&mut self) {
        self.remove();
    }
}

/// The hash's secret key comes from the operating system's random numbers.
fn random() -> u64 {
    RandomState::new().hash_one(std::process::id())
}

fn may_have_run<T>(reply: &Result<T, ServerError>) -> bool {
    matches!(reply, Ok(_) | Err(ServerError::Unreachable(_) | ServerError::TimedOut))
}

/// Keeps a refusal of the account from reading like one of the database.
fn account_error(error: ServerError) -> ServerError {
    match error {
        ServerError::Rejected(why) | ServerError::Statement { message: why, .. } => {
            ServerError::NoAccount(why)
        }
        other => other,
    }
}
