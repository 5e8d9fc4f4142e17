//! ZooKeeper: a lock that is a line of nodes, and versioned nodes, through `zkCli.sh`.

use super::{Lock, Store, recipe_text};
use crate::{answer::Answer, server::Setup, session::Session};
use fencelab::{
    ids::RowId,
    store::{Policy, WriteRequest},
    time::Ms,
    token::Token,
};
use std::{collections::HashMap, process::Command};

/// How to run the server. The client is too slow to ask whether it's ready.
pub const SETUP: Setup = Setup {
    name: "zookeeper",
    prepare: "printf '%s\\n' dataDir=$data clientPort=$port clientPortAddress=127.0.0.1 \
        tickTime=50 maxSessionTimeout=60000 admin.enableServer=false >$data/zoo.cfg",
    // A crash of the process loses nothing without fsync, only one of the machine would.
    serve: "env JVMFLAGS=-Dzookeeper.forceSync=no zkServer.sh start-foreground $data/zoo.cfg",
    ready: "bash -c 'exec 3<>/dev/tcp/127.0.0.1/'$port'; echo srvr >&3; timeout 0.2 grep Mode <&3'",
    crash: "KILL",
};

/// How long a session lasts after the server has last heard of it. The client has to connect within that time too, and
/// on a busy machine, Java takes seconds to start.
pub const SESSION: Ms = Ms(10_000);

/// An open `zkCli.sh`, which is a session.
pub struct Client {
    /// The client program.
    pub session: Session,
    /// The nodes that brought a token.
    nodes: HashMap<Token, String>,
}

impl Client {
    /// Connects to the server on this port, with a [`SESSION`].
    #[must_use]
    pub fn connect(port: &str) -> Self {
        Self::with_timeout(port, SESSION.0)
    }

    /// Connects with another timeout, in milliseconds.
    #[must_use]
    pub fn with_timeout(port: &str, ms: u32) -> Self {
        let mut cli = Command::new("sh");
        let start = concat!(include_str!("../path.sh"), "exec zkCli.sh \"$@\"");
        cli.args(["-c", start, "sh", "-waitforconnection", "-timeout", &ms.to_string()])
            .args(["-server", &format!("127.0.0.1:{port}")]);
        let mut session = Session::start(cli, "get /end");
        session.send("create -- /end --end--\nprintwatches off");
        session.answer();
        Self { session, nodes: HashMap::new() }
    }

    /// Runs a recipe line by line, and returns the answers.
    pub fn run(&mut self, name: &str, variables: &[(&str, &str)]) -> Vec<String> {
        let recipe = recipe_text(&format!("zookeeper/{name}.txt"));
        let mut answers: Vec<String> = Vec::new();
        for line in recipe.lines().filter(|line| !line.starts_with('#')) {
            let mut line = line.to_owned();
            for (name, value) in variables {
                line = line.replace(&format!("${name}"), value);
            }
            // A line after `create` may need the node that this has created.
            if let Some(node) = answers.iter().find_map(|answer| node(answer)) {
                line = line.replace("$node", node);
            }
            answers.push(self.session.ask(&line));
        }
        answers
    }

    /// A number that ZooKeeper keeps with a node.
    fn number(&mut self, path: &str, field: &str) -> u64 {
        let start = format!("{field} = ");
        let stat = self.session.ask(&format!("stat {path}"));
        let number = stat.lines().find_map(|line| line.strip_prefix(&start)).expect(&stat);
        number.parse().expect("it's a number")
    }
}

/// The name in `Created /lock/report/n-0000000007`.
fn node(answer: &str) -> Option<&str> {
    answer.strip_prefix("Created ")?.rsplit('/').next().filter(|node| node.starts_with("n-"))
}

/// The number in the log that created a node, as `stat` tells it.
#[must_use]
pub fn created_by(stat: &str) -> Token {
    let zxid = stat.lines().find_map(|line| line.strip_prefix("cZxid = 0x")).expect(stat);
    Token(u64::from_str_radix(zxid, 16).expect("it's hexadecimal"))
}

impl Lock for Client {
    /// How long the lock lasts was said when the session began. Whoever isn't the first in line
    /// leaves it.
    fn acquire(&mut self, name: &str, _ms: u32) -> Option<Token> {
        let answers = self.run("acquire", &[("name", name)]);
        let [_, created, line, stat] = &answers[..] else { unreachable!("it has four lines") };
        let node = node(created).expect(created);
        if !line.starts_with(&format!("[{node}")) {
            self.run("release", &[("name", name), ("node", node)]);
            return None;
        }
        let token = created_by(stat);
        self.nodes.insert(token, node.to_owned());
        Some(token)
    }

    /// This deletes the node, which is what the server does when a session expires.
    fn acquire_briefly(&mut self, name: &str) -> Option<Token> {
        let token = self.acquire(name, 0)?;
        self.release(name, token).then_some(token)
    }

    fn release(&mut self, name: &str, token: Token) -> bool {
        let Some(node) = self.nodes.get(&token).cloned() else { return false };
        self.run("release", &[("name", name), ("node", &node)]) == [""]
    }

    fn version(&mut self) -> String {
        version(self)
    }
}

impl Store for Client {
    fn create(&mut self, row: RowId) {
        self.session.ask(&format!("create /account/{} 0", row.0));
    }

    fn write(&mut self, policy: Policy, offer: &WriteRequest) -> Answer {
        let (row, balance) = (offer.row.0.to_string(), offer.value.number().to_string());
        let answer = match (policy, offer.read) {
            (Policy::Version, Some(read)) => {
                let version = read.version.to_string();
                let variables = [("id", &*row), ("version", &version), ("balance", &balance)];
                self.run("write-if-unchanged", &variables).join("\n")
            }
            (Policy::Version | Policy::Any, _) => {
                self.session.ask(&format!("set /account/{row} {balance}"))
            }
            (other, _) => unreachable!("there is no recipe for `{other}`"),
        };
        match &*answer {
            "" => "accepted".to_owned(),
            _ if answer.starts_with("version No is not valid") => "changed".to_owned(),
            _ => answer,
        }
    }

    fn raise(&mut self, _row: RowId, _token: Token) -> Answer {
        unreachable!("ZooKeeper compares no tokens")
    }

    fn read(&mut self, row: RowId) -> (i64, Token) {
        let path = format!("/account/{}", row.0);
        let balance = self.session.ask(&format!("get {path}"));
        (balance.parse().expect(&balance), Token(self.number(&path, "dataVersion")))
    }

    fn version(&mut self) -> String {
        version(self)
    }
}

fn version(client: &mut Client) -> String {
    let version = client.session.ask("version");
    let number =
        version.strip_prefix("ZooKeeper CLI version: ").and_then(|it| it.split('-').next());
    format!("ZooKeeper {}", number.expect(&version))
}
