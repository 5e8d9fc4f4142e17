//! `--on`: checks SQL scripts on the user's own server.

use fencelab::{printable::visible, say, wording::Lang};
use fencelab_sql::{
    Dialect, Exercise, Settings,
    server::{self, Connector, Exposure, Notice, Outcome, ServerError, ServerSettings},
};
use indicatif::{ProgressBar, ProgressStyle};
use std::{
    sync::{
        Arc, Once,
        atomic::{AtomicBool, Ordering},
    },
    time::{Duration, Instant},
};

/// A quicker check shows no progress.
const QUIET_TIME: Duration = Duration::from_secs(1);

/// A message names at most this many databases.
const NAMES_MAX: usize = 5;

/// Each address that `--on` takes has one of these, unless it's in Go's form.
const ADDRESS_WORDS: [&str; 8] =
    ["postgres", "postgis", "pgsql", "psql", "mysql", "mariadb", "trilogy", "host="];

/// The flags that only SQL scripts take.
#[derive(clap::Args)]
pub struct Flags {
    /// Run SQL scripts on this PostgreSQL, MySQL or MariaDB, in a database that is made for them and dropped:
    /// postgresql://user@localhost/postgres or mysql://root@127.0.0.1:3306. They run as a temporary account, or as
    /// a user who can change nothing else. Use a test server. Your application's DATABASE_URL, a JDBC URL and
    /// 'host=… port=…' work too. The password can be in PGPASSWORD, ~/.pgpass or MYSQL_PWD
    #[arg(long, value_name = "URL")]
    on: Option<String>,
    /// With --on, try every order with up to this many pauses [default: 2]
    #[arg(long, value_name = "N", requires = "on", value_parser = clap::value_parser!(u8).range(1..=100))]
    pauses: Option<u8>,
    /// With --on, run a script even if the server can't keep it away from other databases
    #[arg(long, requires = "on")]
    unconfined: bool,
    /// Fail if an SQL script can deadlock, even if a retry puts that right. Only --on can try deadlocks
    #[arg(long, value_name = "WHAT", value_parser = ["deadlock"])]
    deny: Option<String>,
}

impl Flags {
    pub fn denies_deadlock(&self) -> bool {
        self.deny.is_some()
    }

    /// The names of those that were given. `--pauses` and `--unconfined` come only with `--on`.
    pub fn given(&self) -> impl Iterator<Item = &'static str> {
        let flags = [("--on", self.on.is_some()), ("--deny", self.deny.is_some())];
        flags.into_iter().filter_map(|(flag, is_given)| is_given.then_some(flag))
    }

    /// Why a file that is no SQL script can't be checked. If a flag were ignored, a pass would
    /// claim too much.
    pub fn only_for_sql(&self, lang: Lang) -> Option<String> {
        let flag = self.given().next()?;
        Some(say!(lang,
            zh: "{flag}只能用于SQL脚本，文件名要以.sql结尾",
            en: "{flag} is only for SQL scripts, whose names end in .sql"))
    }

    /// Nothing connects yet. From now on, Ctrl+C lets a check drop its database and its account first.
    pub fn server(&self, lang: Lang) -> Result<Option<Server>, String> {
        let Some(url) = &self.on else { return Ok(None) };
        let connector = fencelab_sql_drivers::connector(url, &|name| std::env::var(name).ok())
            .map_err(|error| format!("--on: {}", error.message(lang)))?;
        let is_interrupted = Arc::new(AtomicBool::new(false));
        let flag = Arc::clone(&is_interrupted);
        // `try_set_handler` would refuse a background job, and leave its database after a SIGTERM.
        ctrlc::set_handler(move || flag.store(true, Ordering::Relaxed))
            .map_err(|error| error.to_string())?;
        let pauses = self.pauses.unwrap_or(ServerSettings::PAUSES);
        Ok(Some(Server {
            connector,
            pauses,
            runs_unconfined: self.unconfined,
            is_interrupted,
            warning: Once::new(),
            has_partial_revokes: AtomicBool::new(false),
        }))
    }
}

pub struct Server {
    connector: Arc<dyn Connector>,
    pauses: u8,
    runs_unconfined: bool,
    is_interrupted: Arc<AtomicBool>,
    /// One warning about the user's rights is enough for all files.
    warning: Once,
    has_partial_revokes: AtomicBool,
}

impl Server {
    pub fn is_interrupted(&self) -> bool {
        self.is_interrupted.load(Ordering::Relaxed)
    }

    /// In a terminal, a bar shows how far it is.
    pub fn check(&self, text: &str, assumptions: Settings, lang: Lang) -> Outcome {
        let is_interrupted = Arc::clone(&self.is_interrupted);
        let settings = ServerSettings {
            assumptions,
            pauses: self.pauses,
            runs_unconfined: self.runs_unconfined,
            is_interrupted,
        };
        let exercise = Exercise::read_in(Some(self.connector.dialect()), text);
        let start = Instant::now();
        let mut bar = None;
        let outcome =
            server::check(&self.connector, &exercise, &settings, &mut |notice| match notice {
                Notice::PartialRevokes => self.has_partial_revokes.store(true, Ordering::Relaxed),
                Notice::Exposure(exposure) => self.warning.call_once(|| warn(&exposure, lang)),
                Notice::Progress(progress) if start.elapsed() > QUIET_TIME => {
                    let bar = bar.get_or_insert_with(|| progress_bar(lang));
                    bar.set_length(progress.known_orders.into());
                    bar.set_position(progress.orders.into());
                }
                Notice::Progress(_) => {}
            });
        if let Some(bar) = bar {
            bar.finish_and_clear();
        }
        outcome
    }

    /// How to get a user who can run a check, and can change nothing else.
    fn advice_on_rights(&self, lang: Lang) -> String {
        if self.has_partial_revokes.load(Ordering::Relaxed) {
            return say!(lang,
                zh: "这台服务器开启了partial_revokes，授权时的%不是通配符，没法只授予检查用的数据库。请用能创建账号的管理员连接，脚本会以临时账号运行；或者换一台没开这个选项的测试服务器",
                en: "This server has partial_revokes on, so % is no wildcard in a grant, and no grant covers just the checks' databases. Connect as an administrator who can create the script's temporary account, or use a test server without that option");
        }
        let rights = match self.connector.dialect() {
            Dialect::Postgresql => "CREATE ROLE … LOGIN CREATEDB PASSWORD '…';",
            Dialect::Mysql => {
                "CREATE USER … IDENTIFIED BY '…'; GRANT ALL ON `fencelab\\_%`.* TO …; GRANT PROCESS ON *.* TO …;"
            }
        };
        say!(lang,
            zh: "请新建一个只有这两项权限的用户，用它连接：{rights}",
            en: "Connect as a new user with just these two rights: {rights}")
    }

    /// Why a script hasn't run, how to make it safe, and how to run it anyway.
    pub fn unconfined(&self, exposure: &Exposure, lang: Lang) -> String {
        let address = self.connector.address();
        let danger = danger(exposure, lang);
        let advice = match exposure {
            Exposure::OwnDatabases(_) => self.advice_on_rights(lang),
            // A new user would have the same right.
            Exposure::OpenDatabases(_) => say!(lang,
                zh: "请收回这个权限，或者换一台没有这些数据库的测试服务器",
                en: "Revoke that right, or use a test server without those databases"),
            Exposure::SwitchedRole(_) => {
                let advice = self.advice_on_rights(lang);
                say!(lang,
                    zh: "请改用pg_hba.conf允许所有用户凭密码登录的地址，通常是127.0.0.1。或者在pg_hba.conf里允许下面这个用户。\n{advice}",
                    en: "Use an address at which pg_hba.conf admits every user with a password, usually 127.0.0.1. Or have it admit the following user.\n{advice}")
            }
        };
        say!(lang,
            zh: "{address}没法把脚本限制在检查用的数据库里，所以脚本没有运行：{danger}。\n{advice}\n如果仍要运行，请加上--unconfined",
            en: "{address} can't confine the script, so nothing of it has run: {danger}.\n{advice}\nTo run it anyway, add --unconfined")
    }

    /// Why a check couldn't begin, and the way out.
    pub fn refusal(&self, error: &ServerError, lang: Lang) -> String {
        let address = self.connector.address();
        let advice = self.advice_on_rights(lang);
        let variable = match self.connector.dialect() {
            Dialect::Postgresql => "PGPASSWORD",
            Dialect::Mysql => "MYSQL_PWD",
        };
        let usual_database = match self.connector.dialect() {
            Dialect::Postgresql => "postgres",
            Dialect::Mysql => "mysql",
        };
        visible(&match error {
            ServerError::Unreachable(why) => say!(lang,
                zh: "连不上{address}：{why}。服务器在运行吗？端口对吗？",
                en: "can't reach {address}: {why}. Is the server running, and on this port?"),
            ServerError::TimedOut => say!(lang,
                zh: "{address}没有响应。端口对吗？那里是这种数据库吗？",
                en: "{address} doesn't answer. Is that the port, and this kind of server?"),
            ServerError::NeedsTls(why) => say!(lang,
                zh: "{address}不接受不加密的连接：{why}。fencelab不支持TLS，请用本机的测试服务器",
                en: "{address} takes no connection without TLS: {why}. fencelab doesn't speak TLS, so use a test server on your own machine"),
            ServerError::NoHbaEntry(why) => say!(lang,
                zh: "{address}的pg_hba.conf不允许这个连接：{why}。请给这个用户加一行host规则（不是hostssl；套接字用local）。检查要自己建数据库，所以数据库一栏写all",
                en: "pg_hba.conf on {address} doesn't allow this connection: {why}. Add a `host` line for this user (not `hostssl`; `local` for a socket). A check makes a database of its own, so write `all` for the database"),
            ServerError::NoAccount(why) => say!(lang,
                zh: "{address}不接受脚本的临时账号：{why}。脚本没有运行。{advice}",
                en: "{address} refuses the script's temporary account: {why}. The script hasn't run. {advice}"),
            ServerError::Login(why) => say!(lang,
                zh: "{address}拒绝登录：{why}。用户名写在地址里（://user@host），密码可以放进{variable}",
                en: "{address} refuses the login: {why}. Name the user in the address (://user@host); the password can be in {variable}"),
            ServerError::PlaceholderPassword(why) => say!(lang,
                zh: "{address}拒绝登录：{why}。密码像是没展开的变量，形如${{NAME}}。请换成变量的值，或把密码放进{variable}",
                en: "{address} refuses the login: {why}. The password looks like a variable such as ${{NAME}}; put its value there, or into {variable}"),
            ServerError::ExposedPasswordFile { why, file } => say!(lang,
                zh: "{address}拒绝登录：{why}。其他用户也能访问{file}，所以没有读取它。请运行：chmod 600 {file}",
                en: "{address} refuses the login: {why}. {file} was ignored, because other users have access to it: chmod 600 {file}"),
            ServerError::NoDatabase(why) => say!(lang,
                zh: "{address}上没有这个数据库：{why}。请在地址里写一个已有的数据库，比如{usual_database}。脚本在检查自己建的数据库里运行",
                en: "{address} doesn't have that database: {why}. Name one that exists, such as {usual_database}; the script runs in a database of its own anyway"),
            ServerError::Full(why) => say!(lang,
                zh: "{address}的连接数满了：{why}。检查要给每个worker开一个连接，另外再开一个，使用临时账号时再多一个。请关掉别的客户端，或调高服务器或这个用户的连接数上限",
                en: "{address} has no connection left: {why}. A check needs one for each worker, plus one, and another if it uses a temporary account. Close other clients, or raise the connection limit of the server or the user"),
            ServerError::Pooler(why) => {
                let why = why.clone().unwrap_or_else(|| {
                    say!(lang, zh: "两个连接分到了同一个会话", en: "two connections got the same session")
                });
                say!(lang,
                    zh: "{address}是PgBouncer之类的连接池：{why}。连接池不认识检查自己建的数据库，按事务复用连接还会让结论出错。请改用PostgreSQL自己的端口，通常是5432",
                    en: "{address} is a pooler such as PgBouncer: {why}. A pooler doesn't know the database that a check makes, and transaction pooling would make the verdict wrong. Use PostgreSQL's own port, usually 5432")
            }
            ServerError::NoRight(why) => say!(lang,
                zh: "在{address}上权限不够：{why}。检查要自己建一个数据库，还要查看谁在等锁。{advice}",
                en: "a right is missing on {address}: {why}. A check makes a database of its own, and asks who waits for a lock. {advice}"),
            ServerError::Rejected(why)
            | ServerError::Deadlock(why)
            | ServerError::Statement { message: why, .. } => say!(lang,
                zh: "没能在{address}上新建数据库：{why}",
                en: "no database could be made on {address}: {why}"),
            ServerError::Interrupted => say!(lang, zh: "检查被中断了", en: "it was interrupted"),
        })
    }

    /// For standard error.
    pub fn left_behind(&self, statements: &str, lang: Lang) -> String {
        let address = self.connector.address();
        say!(lang,
            zh: "fencelab: 这次检查的数据库或账号可能还留在{address}上。请这样删除：{statements}\n",
            en: "fencelab: this check's database or account may be left on {address}. To clean up: {statements}\n")
    }
}

fn warn(exposure: &Exposure, lang: Lang) {
    let danger = danger(exposure, lang);
    eprintln!("fencelab: {}", say!(lang, zh: "警告：{danger}", en: "warning: {danger}"));
}

/// What a script could reach, and why.
fn danger(exposure: &Exposure, lang: Lang) -> String {
    visible(&match exposure {
        Exposure::OwnDatabases(names) => {
            let names = first_names(names, lang);
            say!(lang,
                zh: "脚本有权修改其他数据库：{names}。这个用户不能创建临时账号并授权，所以脚本只能以这个用户的身份运行",
                en: "the script has the right to change other databases: {names}. It runs as this user, who can't set up a temporary account")
        }
        Exposure::OpenDatabases(names) => {
            let names = first_names(names, lang);
            say!(lang,
                zh: "脚本有权修改其他数据库：{names}。服务器把这个权限给了所有账号，或者登录时的init_connect要用到它，所以脚本的临时账号也有",
                en: "the script has the right to change other databases: {names}. The server gives that right to every account, or its init_connect needs it for a login. So the script's temporary account has it too")
        }
        Exposure::SwitchedRole(why) => say!(lang,
            zh: "脚本的临时账号无法登录：{why}。所以只能由你的连接切换到这个账号，而脚本可以切换回来",
            en: "the script's temporary account can't log in: {why}. So your own connections have to switch to that account, and a script could switch back"),
    })
}

/// `a, b, c, …`
fn first_names(names: &[String], lang: Lang) -> String {
    let mut shown: Vec<_> = names.iter().take(NAMES_MAX).map(String::as_str).collect();
    if names.len() > NAMES_MAX {
        shown.push("…");
    }
    shown.join(&say!(lang, zh: "、", en: ", "))
}

/// It's drawn on standard error, and only if that's a terminal.
fn progress_bar(lang: Lang) -> ProgressBar {
    let style = ProgressStyle::with_template("{bar:30} {pos}/{len} {msg}, {elapsed}");
    let orders = say!(lang, zh: "种顺序", en: "orders");
    let style = style.unwrap_or_else(|_| ProgressStyle::default_bar());
    ProgressBar::no_length().with_style(style).with_message(orders)
}

/// Whether an address with a password stands anywhere but after `--on`. Each message about such
/// an argument would repeat it.
pub fn has_stray_password(arguments: &[String]) -> bool {
    arguments.windows(2).any(|pair| {
        let is_after_flag = pair[0] == "--on" || pair[1].starts_with("--on=");
        !is_after_flag && has_password(&pair[1].to_lowercase())
    })
}

/// `://li:secret@host`, `?password=secret`, Go's `li:secret@tcp(host)`, or libpq's
/// `host=db password = secret`.
fn has_password(argument: &str) -> bool {
    let is_go = ["@tcp(", "@unix("].iter().any(|network| argument.contains(network));
    let is_address = is_go || ADDRESS_WORDS.iter().any(|word| argument.contains(word));
    let after_scheme = argument.split_once("://").map(|(_, rest)| rest);
    let login = after_scheme.or(is_go.then_some(argument)).and_then(|rest| rest.rsplit_once('@'));
    let mut names = argument.rsplit('=').skip(1).filter_map(last_word);
    is_address && login.is_some_and(|(login, _)| login.contains(':'))
        || names.any(|name| {
            name.ends_with("password") || is_address && ["pass", "passwd", "pwd"].contains(&name)
        })
}

fn last_word(text: &str) -> Option<&str> {
    text.trim_end().rsplit(['?', '&', ';', ' ']).next()
}
