//! Types the commands that pages show for Redis: on default settings, after a crash, and on a cluster.

use crate::pages::{self, block};
use fencelab_test_servers::{
    server::{Restart, Server, Setup, data},
    system::redis::SETUP,
};
use std::{
    fs,
    thread::sleep,
    time::{Duration, Instant},
};

/// `CONFIG REWRITE` needs a file to write to.
const DEFAULTS: Setup = Setup {
    prepare: "touch $data/redis.conf",
    serve: "redis-server $data/redis.conf --bind 127.0.0.1 --port $port --dir $data",
    ..SETUP
};

const NODE: Setup = Setup {
    serve: "redis-server --bind 127.0.0.1 --port $port --dir $data --cluster-enabled yes \
            --cluster-port $peer_port --cluster-announce-ip 127.0.0.1",
    ..SETUP
};

/// Runs commands, with only the server's port added.
fn run(server: &Server, commands: &str) -> String {
    pages::shell(
        "redis",
        &commands.replace("redis-cli", &format!("redis-cli -p {}", server.port())),
    )
}

fn call(recipe: &str) -> String {
    pages::call(&format!("redis/{recipe}.lua"))
}

fn call_with(server: &Server, recipe: &str, token: &str) -> String {
    run(server, &call(recipe).replace("42", token))
}

/// Takes the lock and gives it back. Returns the token.
fn grant(server: &Server) -> String {
    let token = run(server, &call("acquire"));
    assert_eq!(call_with(server, "release", &token), "1");
    token
}

fn wait_for(server: &Server, command: &str, line: &str) {
    let start = Instant::now();
    while !run(server, command).contains(line) {
        assert!(start.elapsed() < Duration::from_secs(60), "{command} never says {line}");
        sleep(Duration::from_millis(100));
    }
}

/// Two nodes. The first has only one slot, so it redirects its clients.
pub fn cluster() -> [Server; 2] {
    let nodes = [(); 2].map(|()| Server::start(&NODE));
    let [first, second] = &nodes;
    run(first, "redis-cli CLUSTER ADDSLOTS 0");
    run(second, "redis-cli CLUSTER ADDSLOTSRANGE 1 16383");
    let bus = run(second, "redis-cli CONFIG GET cluster-port | tail -n 1");
    run(first, &format!("redis-cli CLUSTER MEET 127.0.0.1 {} {bus}", second.port()));
    for node in &nodes {
        wait_for(node, "redis-cli CLUSTER INFO", "cluster_state:ok");
    }
    nodes
}

fn apply_settings(server: &Server) {
    assert_eq!(run(server, &block("systems/redis", "sh", "CONFIG")), ["OK"; 4].join("\n"));
    wait_for(server, "redis-cli INFO persistence", "aof_rewrite_in_progress:0");
}

#[test]
fn the_counter_survives_a_crash_only_with_the_settings() {
    let mut server = Server::start(&DEFAULTS);
    assert_eq!([(); 3].map(|()| grant(&server)), ["1", "2", "3"]);
    server.restart(Restart::KeepingData);
    assert_eq!(grant(&server), "1");
    apply_settings(&server);
    assert_eq!(grant(&server), "2");
    server.restart(Restart::KeepingData);
    assert_eq!(grant(&server), "3");
}

#[test]
fn the_counter_survives_full_memory_only_with_the_settings() {
    let server = Server::start(&DEFAULTS);
    let fill =
        "redis-cli CONFIG SET maxmemory 1; redis-cli SET a b; redis-cli CONFIG SET maxmemory 0";
    run(&server, "redis-cli CONFIG SET maxmemory-policy allkeys-lru");
    assert_eq!(grant(&server), "1");
    run(&server, fill);
    assert_eq!(grant(&server), "1");
    apply_settings(&server);
    run(&server, fill);
    assert_eq!(grant(&server), "2");
}

#[test]
fn after_a_restore_skipping_and_raising_reject_old_tokens() {
    let mut server = Server::start(&DEFAULTS);
    assert_eq!(call_with(&server, "write", &grant(&server)), "accepted");
    run(&server, "redis-cli SAVE");
    server.restart(Restart::SavingData);
    let [.., old] = [(); 3].map(|()| grant(&server));
    server.restart(Restart::RestoringData);
    assert_eq!([&old, &grant(&server)], ["4", "2"]);
    run(&server, &block("systems/redis", "sh", "INCRBY"));
    assert_eq!(call_with(&server, "raise", &grant(&server)), "accepted");
    assert_eq!(call_with(&server, "write", &old), "stale");
    assert_eq!(call_with(&server, "write", &grant(&server)), "accepted");
}

#[test]
fn every_call_works_on_a_cluster() {
    let [node, _other] = &cluster();
    assert_eq!([(); 2].map(|()| grant(node)), ["1", "2"]);
    for recipe in ["write", "raise", "write-numbered", "write-once", "decrement"] {
        assert_eq!(run(node, &call(recipe)).lines().next(), Some("accepted"), "{recipe}");
    }
    for recipe in ["acquire", "write-once"] {
        let answer = run(node, &call(recipe).replace(['{', '}'], ""));
        assert!(answer.contains("CROSSSLOT"), "{recipe} without braces: {answer}");
    }

    let (script, folder) = (block("questions/04-oversell", "lua", "sell.lua"), data(&node.port()));
    fs::write(folder.join("sell.lua"), &script).expect("it can be written");
    let sell = script.lines().find_map(|line| line.strip_prefix("-- ")).expect("it has its call");
    let twice = format!("cd '{}'; redis-cli -c SET stock:7 1; {sell}; {sell}", folder.display());
    assert_eq!(run(node, &twice), "OK\nsold\nsold out");
}

#[test]
fn the_self_tests_script_for_a_cached_fee_rejects_an_older_number() {
    let lesson = pages::text("self-test-2/lesson.toml");
    let (_, question) = lesson.split_once("id = \"cached-fee\"").expect("it has that question");
    let script = question.split("'''").nth(1).expect("the question has code");
    let server = Server::start(&DEFAULTS);
    let file = data(&server.port()).join("fee.lua");
    fs::write(&file, script).expect("it can be written");

    run(&server, "redis-cli SET turn 40");
    for arguments in ["42 8", "41 6"] {
        assert_eq!(
            run(&server, &format!("redis-cli --eval '{}' , {arguments}", file.display())),
            ""
        );
    }
    assert_eq!(run(&server, "redis-cli MGET turn fee"), "42\n8");
}

#[test]
fn a_counter_that_has_had_an_expiry_goes_on_above_its_fence() {
    let server = Server::start(&DEFAULTS);
    let listings = pages::listings("counter-with-expiry", "en");
    let draw = |script: &str| {
        let file = data(&server.port()).join("token.lua");
        fs::write(&file, script).expect("it can be written");
        run(&server, &format!("redis-cli --eval '{}' 'token:{{report}}'", file.display()))
    };
    let time_to_live = || run(&server, "redis-cli TTL 'token:{report}'");

    let repair = block("systems/redis", "sh", "PERSIST");
    let on_card = repair.replace("redis-cli -c", "--  ").replace("'token:{report}'", "key");
    assert!(listings.fixed.contains(&on_card.replace("$((", "<").replace("))", ">")), "{on_card}");
    let repair = format!("fence=42\n{repair}");

    // The counter still exists, and a paused holder has 43.
    run(&server, "redis-cli SET 'token:{report}' 42");
    assert_eq!([draw(&listings.wrong), draw(&listings.fixed)], ["43", "44"]);
    assert_ne!(time_to_live(), "-1", "the new script leaves the expiry");
    run(&server, &repair);
    assert_eq!([draw(&listings.fixed), time_to_live()], ["1087", "-1"]);

    // The counter has expired, and the first repair crashes before its last command.
    run(&server, "redis-cli EXPIRE 'token:{report}' 0");
    let (unfinished, _) = repair.rsplit_once('\n').expect("it has several commands");
    run(&server, unfinished);
    assert_eq!(draw(&listings.fixed), "1", "the row would reject the next 42 holders");
    run(&server, &repair);
    assert_eq!([draw(&listings.fixed), time_to_live()], ["1044", "-1"]);

    run(&server, &repair);
    assert_eq!(draw(&listings.fixed), "2087", "a repeated repair only skips more");
}
