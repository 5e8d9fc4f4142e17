//! The tables on the server: reads them, and restores them. Each content that is kept
//! gets a number.

use super::{
    account::{Administrator, run_or_delegate},
    connection::ServerError,
    context::Context,
    session::Session,
    setup::run_all,
    vendor::{Care, Catalog, Image},
};
use crate::{
    explain::doubt::{Doubt, DoubtKind, TableFeature},
    rule::{
        engine::{Content, Found, START},
        limit::{Halt, Limit},
        rows::{ColumnName, Rows, Table},
    },
    script::{lex::Token, value::Value},
};
use std::{collections::HashMap, time::Duration};

/// Two contents that every order overwrites, so that orders take no memory: that before the
/// retries, and the latest one. Without a clock or a job's end, they can't be restored.
pub(super) const BEFORE_RETRIES: Content = 1;
pub(super) const LATEST: Content = 2;

/// Every so many orders, the restore is thorough.
const THOROUGH_INTERVAL: u32 = 50;

/// Each statement takes this long, so that no two get the same `now()`.
const TICK: Duration = Duration::from_micros(1);

/// How far our clock is.
#[derive(Clone, Copy, Default)]
struct Time {
    /// In long pauses.
    elapsed: Duration,
    /// In statements.
    ticks: Duration,
}

/// What has been committed at some time.
#[derive(Clone, Default)]
pub(super) struct Snapshot {
    image: Image,
    time: Time,
    /// Of the queries below `-- result`.
    pub(super) result: Found,
    pub(super) never: Found,
}

/// The sorted rows, the counters, and the time in long pauses.
type SnapshotKey = (Vec<Rows>, Vec<Vec<Value>>, Duration);

impl Snapshot {
    fn key(&self) -> SnapshotKey {
        (sorted(&self.image.tables), self.image.counters.clone(), self.time.elapsed)
    }
}

pub(super) struct Tables<'t> {
    /// It's no worker's, so it sees only what is committed.
    session: Session,
    administrator: Option<Administrator>,
    context: &'t Context<'t>,
    catalog: Catalog,
    table_queries: Vec<String>,
    snapshots: Vec<Snapshot>,
    numbers: HashMap<SnapshotKey, Content>,
    /// What the tables hold, if no worker has run since they were read.
    current: Option<Content>,
    time: Time,
    orders: u32,
    bytes: usize,
}

impl<'t> Tables<'t> {
    /// The session has run the setup and the migration. What they've left is [`START`].
    pub(super) fn new(
        session: Session,
        administrator: Option<Administrator>,
        context: &'t Context,
    ) -> Result<Self, Halt> {
        let exercise = context.exercise;
        session.reset()?;
        run_all(&session, context, context.session_setup())?;
        let catalog = context.vendor.catalog(&session, exercise)?;
        run_all(&session, context, exercise.result.iter().chain(&exercise.never))?;
        let mut tables = Self {
            session,
            administrator,
            context,
            table_queries: table_queries(&catalog),
            catalog,
            snapshots: Vec::new(),
            numbers: HashMap::new(),
            current: None,
            time: Time::default(),
            orders: 0,
            bytes: 0,
        };
        tables.keep()?;
        tables.snapshots.extend([Snapshot::default(), Snapshot::default()]);
        Ok(tables)
    }

    /// The session that may ask who waits for a lock, and cancel a worker's statement.
    pub(super) fn monitor(&self) -> &Session {
        self.administrator.as_ref().map_or(&self.session, |administrator| &administrator.session)
    }

    /// The doubt about the first statement that reaches a table whose rows we can't see or restore.
    pub(super) fn hidden_rows(&self) -> Option<Doubt> {
        let Context { plan, definitions, .. } = self.context;
        for query in &plan.queries {
            let statement = query.statement;
            let reached = definitions.reached_by(statement);
            let inner_words = reached.iter().flat_map(|definition| &definition.tokens);
            let names: Vec<_> =
                statement.tokens.iter().chain(inner_words).filter_map(Token::name).collect();
            for (table, feature) in &self.catalog.hidden {
                let is_harmless = *feature == TableFeature::MaterializedView
                    && !names.iter().any(|name| name == "refresh");
                if names.contains(&table.to_lowercase()) && !is_harmless {
                    return Some(DoubtKind::HiddenRows(table.clone(), *feature).at(query.line()));
                }
            }
        }
        None
    }

    /// From now on, some writes of the workers wait for a moment. A server may refuse that: then the
    /// races only find less.
    pub(super) fn add_jitter(&self) -> Result<(), Halt> {
        let own = self.session.ask_texts(self.context.vendor.connection_id())?.concat();
        for statement in self.context.vendor.jitter(&self.catalog, own.parse().unwrap_or_default())
        {
            match run_or_delegate(&self.session, self.administrator.as_ref(), &statement) {
                Ok(()) | Err(ServerError::Statement { .. } | ServerError::NoRight(_)) => {}
                Err(error) => return Err(error.into()),
            }
        }
        Ok(())
    }

    /// Locks every row until [`Self::unlock_rows`]. Returns false if the server refuses that.
    pub(super) fn lock_rows(&self) -> Result<bool, Halt> {
        self.session.ask("BEGIN")?;
        for table in &self.catalog.tables {
            match self.session.ask(&format!("SELECT 1 FROM {} FOR UPDATE", table.own_rows())) {
                Ok(_) => {}
                Err(ServerError::Statement { .. } | ServerError::NoRight(_)) => {
                    self.unlock_rows()?;
                    return Ok(false);
                }
                Err(error) => return Err(error.into()),
            }
        }
        Ok(true)
    }

    pub(super) fn unlock_rows(&self) -> Result<(), Halt> {
        self.session.ask("ROLLBACK")?;
        Ok(())
    }

    /// The time since 1970.
    pub(super) fn now(&self) -> Duration {
        self.context.start + self.time.elapsed + self.time.ticks
    }

    /// The time for the next statement.
    pub(super) fn tick(&mut self) -> Duration {
        self.time.ticks += TICK;
        self.now()
    }

    pub(super) fn pass_time(&mut self, wait: Duration) {
        self.time.elapsed += wait;
    }

    pub(super) fn elapsed(&self, content: Content) -> Duration {
        self.snapshot(content).time.elapsed
    }

    /// The same rows, that long after the setup. It may restore them, so no order may be running.
    pub(super) fn at_time(&mut self, content: Content, elapsed: Duration) -> Result<Content, Halt> {
        if self.elapsed(content) == elapsed {
            return Ok(content);
        }
        let mut snapshot = self.snapshot(content).clone();
        snapshot.time.elapsed = elapsed;
        let judges = self.context.clock.is_some_and(|clock| clock.judges);
        if !judges || self.numbers.contains_key(&snapshot.key()) {
            return self.number(snapshot);
        }
        self.restore_for_one_worker(content)?;
        self.time.elapsed = elapsed;
        Ok(self.keep_end()?.unwrap_or(content))
    }

    pub(super) fn snapshot(&self, content: Content) -> &Snapshot {
        &self.snapshots[content as usize]
    }

    pub(super) fn sorted(&self, content: Content) -> Vec<Table> {
        let named = self.catalog.tables.iter().zip(sorted(&self.snapshot(content).image.tables));
        named.map(|(table, rows)| Table { name: table.name.clone(), rows }).collect()
    }

    pub(super) fn id_columns(&self) -> Vec<ColumnName> {
        let mut all = Vec::new();
        for table in &self.catalog.tables {
            let columns = table.columns.iter().filter(|column| column.has_generated_ids);
            all.extend(columns.map(|column| ColumnName::new(&table.name, &column.name)));
        }
        all
    }

    pub(super) fn restore_for_one_worker(&mut self, content: Content) -> Result<(), Halt> {
        let current = self.current.take().map(|current| &self.snapshot(current).image);
        if current == Some(&self.snapshot(content).image) {
            self.time = self.snapshot(content).time;
            return Ok(());
        }
        self.restore(content, Care::ForOneWorker)
    }

    pub(super) fn restore_for_an_order(&mut self) -> Result<(), Halt> {
        self.current = None;
        self.orders += 1;
        let is_thorough = self.orders.is_multiple_of(THOROUGH_INTERVAL);
        self.restore(START, if is_thorough { Care::Thorough } else { Care::ForAnOrder })
    }

    fn restore(&mut self, content: Content, care: Care) -> Result<(), Halt> {
        self.time = self.snapshot(content).time;
        // A `CHECK` may read the clock.
        let mut statements = self.context.set_clock(self.now(), true);
        statements.extend(self.context.vendor.restore(
            &self.catalog,
            &self.snapshot(content).image,
            care,
        ));
        if self.catalog.recreates_triggers {
            for statement in statements {
                run_or_delegate(&self.session, self.administrator.as_ref(), &statement)?;
            }
        } else {
            self.session.run(statements)?;
        }
        Ok(())
    }

    /// Numbers what a worker that has run alone has left.
    pub(super) fn keep_end(&mut self) -> Result<Option<Content>, Halt> {
        self.current = self.keep()?;
        Ok(self.current)
    }

    /// Numbers what is committed now. `None` while a worker has locked a whole table.
    pub(super) fn keep(&mut self) -> Result<Option<Content>, Halt> {
        let Some(snapshot) = self.read(true)? else { return Ok(None) };
        self.number(snapshot).map(Some)
    }

    fn number(&mut self, snapshot: Snapshot) -> Result<Content, Halt> {
        let key = snapshot.key();
        if let Some(&known) = self.numbers.get(&key) {
            return Ok(known);
        }
        self.spend(2 * key.0.iter().map(Rows::bytes).sum::<usize>())?;
        let content = Content::try_from(self.snapshots.len()).unwrap_or(Content::MAX);
        self.snapshots.push(snapshot);
        self.numbers.insert(key, content);
        Ok(content)
    }

    /// Puts what is committed now in the place of [`BEFORE_RETRIES`] or [`LATEST`].
    pub(super) fn overwrite(&mut self, content: Content) -> Result<Option<Content>, Halt> {
        // Polling goes on from such a content, and a job's end is told by its rows.
        let whole = self.context.clock.is_some() || self.context.exercise.script.can_end_job();
        let Some(snapshot) = self.read(whole)? else { return Ok(None) };
        self.snapshots[content as usize] = snapshot;
        Ok(Some(content))
    }

    pub(super) fn spend(&mut self, bytes: usize) -> Result<(), Halt> {
        self.bytes += bytes;
        if self.bytes > Limit::ALL_BYTES {
            return Err(Halt::Limit(Limit::TotalMemory, None));
        }
        Ok(())
    }

    /// In one message. Without `whole`, only what judges an order.
    fn read(&self, whole: bool) -> Result<Option<Snapshot>, Halt> {
        let exercise = self.context.exercise;
        let needs_tables = whole || exercise.result.is_empty();
        let table_count = if needs_tables { self.table_queries.len() } else { 0 };
        let mut statements = vec![self.context.vendor.short_lock_timeout().to_owned()];
        statements.extend(self.context.set_clock(self.now(), true));
        let settings = statements.len();
        for query in exercise.result.iter().chain(&exercise.never) {
            statements.push(self.context.text_at(query, self.now())?);
        }
        statements.extend_from_slice(&self.table_queries[..table_count]);
        if whole {
            statements.extend(self.catalog.counters.iter().map(|counter| counter.query.clone()));
        }
        let results = match self.session.run(statements) {
            Ok(results) => results,
            Err(ServerError::Rejected(_)) => return Ok(None),
            Err(error) => return Err(self.blame(error)),
        };
        if results.iter().any(|rows| rows.rows.len() > Limit::ROWS) {
            return Err(Halt::Limit(Limit::Rows, None));
        }
        let (result, rest) = results[settings..].split_at(exercise.result.len());
        let (never, rest) = rest.split_at(exercise.never.len());
        let (tables, counters) = rest.split_at(table_count);
        let counters = counters.iter().map(|counter| counter.rows.concat()).collect();
        let image = Image { tables: tables.to_vec(), counters };
        Ok(Some(Snapshot {
            image,
            time: self.time,
            result: sorted(result).into(),
            never: sorted(never).into(),
        }))
    }

    /// Finds the query that has failed in a message with several.
    fn blame(&self, error: ServerError) -> Halt {
        if !matches!(error, ServerError::Statement { .. }) {
            return error.into();
        }
        let exercise = self.context.exercise;
        let queries = exercise.result.iter().chain(&exercise.never);
        run_all(&self.session, self.context, queries).err().unwrap_or_else(|| error.into())
    }
}

fn table_queries(catalog: &Catalog) -> Vec<String> {
    let mut queries = Vec::new();
    for table in &catalog.tables {
        let columns: Vec<_> = table.columns.iter().map(|column| &*column.sql).collect();
        let too_many = Limit::ROWS + 1;
        queries.push(format!(
            "SELECT {} FROM {} LIMIT {too_many}",
            columns.join(", "),
            table.own_rows()
        ));
    }
    queries
}

fn sorted(tables: &[Rows]) -> Vec<Rows> {
    let mut tables = tables.to_vec();
    for table in &mut tables {
        table.rows.sort();
        table.changed = 0;
        table.casts.clear();
    }
    tables
}
