//! `explore`: tries every order of a program or a timeline, and prints one in which something goes wrong.

mod json;

use crate::{Answer, UNMET, files, report, sql};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use fencelab::{
    explore::{self, Explorer, FaultKind, Options, PolicyReport, Report},
    ids::StoreId,
    printable::visible,
    say,
    store::Policy,
    wording::{self, Lang},
};
use fencelab_sql::Settings;
use std::{fmt::Write as _, ops::ControlFlow, path::Path};

/// The exit status for a search that stopped before its end.
pub const STOPPED: u8 = 3;

/// The exit status for a text in which nothing goes wrong, but that proves nothing.
const NOTHING_TO_BREAK: u8 = 4;

/// What to assume, and how far to go.
#[derive(Clone, clap::Args)]
pub struct Assumptions {
    /// Assume that no pause and no message outlasts a lease
    #[arg(long)]
    short_pauses: bool,
    /// Don't assume that clocks agree
    #[arg(long)]
    clocks_differ: bool,
    /// Don't assume that messages arrive in order
    #[arg(long)]
    out_of_order: bool,
    /// Also try up to this many faults that the text doesn't have, such as a crash or a failover
    #[arg(long, value_parser = clap::value_parser!(u8).range(..=8))]
    faults: Option<u8>,
    /// Only try faults of these kinds, with commas between them. Without --faults, that's one in each order
    #[arg(long, value_name = "KINDS", value_delimiter = ',', value_parser = fault_kind())]
    fault_kinds: Vec<FaultKind>,
    /// Of these faults, only try those of clients and messages: the lock service and the stores never fail
    #[arg(long, requires = "faults", conflicts_with = "fault_kinds")]
    only_clients_fail: bool,
    /// Stop after this many states or, with --on, orders [default: 1000000]
    #[arg(long)]
    states: Option<u32>,
}

fn fault_kind() -> impl TypedValueParser<Value = FaultKind> {
    PossibleValuesParser::new(FaultKind::ALL.map(FaultKind::as_text)).try_map(|name| name.parse())
}

impl Assumptions {
    /// The names of the flags that were given.
    pub fn given(&self) -> impl Iterator<Item = &'static str> {
        let flags = [
            ("--short-pauses", self.short_pauses),
            ("--clocks-differ", self.clocks_differ),
            ("--out-of-order", self.out_of_order),
            ("--faults", self.faults.is_some()),
            ("--fault-kinds", !self.fault_kinds.is_empty()),
            ("--only-clients-fail", self.only_clients_fail),
            ("--states", self.states.is_some()),
        ];
        flags.into_iter().filter_map(|(flag, is_given)| is_given.then_some(flag))
    }

    /// The same, with this limit unless `--states` was given.
    pub fn or_states(&self, states: u32) -> Self {
        Self { states: self.states.or(Some(states)), ..self.clone() }
    }

    /// Refuses a search of a timeline that would try no fault, although faults were asked for.
    pub fn fit_timeline(&self, lang: Lang) -> Result<(), String> {
        if self.fault_kinds != [FaultKind::RequestLost] {
            return Ok(());
        }
        Err(say!(lang,
            zh: "--fault-kinds request-lost只用于程序：时间线里的客户端不会对丢失的写入作出反应",
            en: "--fault-kinds request-lost is only for programs, since a timeline's client can't react to a lost write"))
    }

    /// The explorer that makes them.
    pub fn explorer(&self) -> Explorer {
        let names_kinds = !self.fault_kinds.is_empty();
        let explorer = Explorer::new(Options {
            short_pauses: self.short_pauses,
            clocks_agree: !self.clocks_differ,
            in_order: !self.out_of_order,
            faults: self.faults.unwrap_or(names_kinds.into()),
            only_clients_fail: self.only_clients_fail,
            states_max: self.states.unwrap_or(Options::default().states_max),
        });
        if names_kinds { explorer.only(&self.fault_kinds) } else { explorer }
    }

    /// The same for an SQL script, or which flag it can't take. If that were ignored, "safe" would claim too much.
    pub fn for_sql(&self, lang: Lang) -> Result<Settings, String> {
        let is_tried = |kind| self.fault_kinds.is_empty() || self.fault_kinds.contains(&kind);
        let mut kinds = self.fault_kinds.iter();
        if let Some(kind) =
            kinds.find(|kind| ![FaultKind::Crash, FaultKind::ReplyLost].contains(kind))
        {
            return Err(not_for_sql(&format!("--fault-kinds {}", kind.as_text()), lang));
        }
        if self.clocks_differ {
            return Err(not_for_sql("--clocks-differ", lang));
        }
        if self.out_of_order {
            return Err(not_for_sql("--out-of-order", lang));
        }
        Ok(Settings {
            short_pauses: self.short_pauses,
            faults: self.explorer().options().faults,
            crashes: is_tried(FaultKind::Crash),
            lost_answers: is_tried(FaultKind::ReplyLost),
            states_max: self.explorer().options().states_max,
            ..Settings::default()
        })
    }
}

/// Says that this flag is only for programs and timelines.
pub fn not_for_sql(flag: &str, lang: Lang) -> String {
    say!(lang,
        zh: "{flag}不能用于SQL脚本。脚本里会发生的是暂停，加上--faults还有崩溃（crash）和响应丢失（reply-lost）",
        en: "{flag} isn't for SQL scripts. They have pauses and, with --faults, the kinds `crash` and `reply-lost`")
}

/// Other texts that the answer points to.
#[derive(serde::Serialize)]
#[serde(rename_all = "camelCase")]
struct Changes {
    #[serde(skip_serializing_if = "Option::is_none")]
    fix: Option<Change>,
    #[serde(skip_serializing_if = "Option::is_none")]
    from_read: Option<Change>,
    #[serde(skip_serializing_if = "Option::is_none")]
    program: Option<Change>,
}

#[derive(serde::Serialize)]
struct Change {
    says: String,
    text: String,
}

/// Explores one file.
pub fn file(
    file: &Path,
    assumptions: &Assumptions,
    flags: &sql::server::Flags,
    (policies, as_json): (bool, bool),
    lang: Lang,
) -> Answer {
    let text = match crate::read_text(file, lang) {
        Ok(text) => text,
        Err(error) => return Answer::failure(error),
    };
    let server = match flags.server(lang) {
        Ok(server) => server,
        Err(why) => return Answer::failure(format!("fencelab: {why}\n")),
    };
    if sql::is_sql(file, &text) {
        let settings =
            if policies { Err(not_for_sql("--policies", lang)) } else { assumptions.for_sql(lang) };
        return match settings {
            Ok(settings) => sql::Checker::new(settings, flags, server.as_ref())
                .explore(file, &text, as_json, lang),
            Err(why) => Answer::failure(files::about(file, &why, lang)),
        };
    }
    if let Some(why) = flags.only_for_sql(lang) {
        return Answer::failure(files::about(file, &why, lang));
    }
    let document = match crate::parse(file, &text, lang, as_json) {
        Ok(document) => document,
        Err(answer) => return answer,
    };
    if !document.is_program()
        && let Err(why) = assumptions.fit_timeline(lang)
    {
        return Answer::failure(files::about(file, &why, lang));
    }
    if policies && document.parsed().timeline.stores.is_empty() {
        let why = say!(lang,
            zh: "--policies试的是存储的规则，可是这里没有存储",
            en: "--policies tries the rules of a store, and this text has no store");
        return Answer::failure(files::about(file, &why, lang));
    }
    let warnings = report::warnings(&document, file, lang);
    let parsed = document.parsed();
    let explorer = assumptions.explorer();
    let go_on = &mut |_: u32| ControlFlow::Continue(());
    let Some(explored) = explorer.report(parsed, go_on) else {
        return Answer::failure(
            say!(lang, zh: "这个程序读不懂。\n", en: "This program can't be read.\n"),
        );
    };
    let table = policies.then(|| explorer.policy_reports(parsed, StoreId(0), go_on));
    let table = table.flatten().unwrap_or_default();
    let is_broken = explored.answer == explore::Answer::Broken;
    let fix = if is_broken { explorer.remedy(parsed, go_on) } else { None };
    let change = |says: &str, text: &str| Change { says: says.to_owned(), text: text.to_owned() };
    let changes = Changes {
        fix: fix.map(|fix| change(&wording::remedy(&fix, &explored.cast, lang), &fix.text)),
        from_read: explored
            .from_read
            .as_ref()
            .map(|unused| change(wording::from_read(lang), &unused.text)),
        program: explored
            .open
            .as_ref()
            .map(|open| change(wording::report::to_complete(lang), &open.program)),
    };
    let output = match as_json {
        true => json::explored(&explored, &changes, &table, lang),
        false => words(&explored, changes, lang) + &rows(&table, lang),
    };
    Answer { err: warnings, ..Answer::new(output, status(explored.answer)) }
}

/// The exit status for an answer.
pub fn status(answer: explore::Answer) -> u8 {
    match answer {
        explore::Answer::Safe => 0,
        explore::Answer::Broken => UNMET,
        explore::Answer::Stopped => STOPPED,
        explore::Answer::NothingToBreak => NOTHING_TO_BREAK,
    }
}

/// The answer as a timeline or a program with comments, so that it can be kept as a file.
fn words(explored: &Report, changes: Changes, lang: Lang) -> String {
    let mut out = comment(&wording::report::long_answer(explored, lang));
    match (explored.first_example(), changes.program) {
        (Some(first), _) => out += &["\n", first.text.trim_end(), "\n"].concat(),
        (None, Some(program)) => out += &[&comment(&program.says), "\n", &program.text].concat(),
        (None, None) => {}
    }
    if let Some(near) = &explored.near {
        out += &["\n", &comment(&wording::near(near, lang))].concat();
        // The lock and the stores are the same as above.
        let lines = near.text.split_once("\n\n").map_or("", |(_, lines)| lines);
        lines.lines().for_each(|line| out += &comment(line));
    }
    if let Some(Change { says, .. }) = changes.fix {
        out += &["\n", &comment(&says)].concat();
    }
    out.push('\n');
    let harm = wording::report::other_harm(explored, lang);
    let causes = wording::report::names(&explored.possible, lang);
    if !harm.is_empty() && explored.answer != explore::Answer::Safe && explored.reason.is_none() {
        out +=
            &comment(&say!(lang, zh: "还可能发生：{harm}。", en: "This can happen, too: {harm}."));
    }
    if !causes.is_empty() {
        out += &comment(
            &say!(lang, zh: "本身不算损害，仍然可能：{causes}。", en: "No harm by itself, and still possible: {causes}."),
        );
    }
    let assumed = wording::report::assumptions(explored, lang);
    out += &comment(&match lang {
        Lang::Zh => format!("规则：{}。", assumed.join("；")),
        Lang::En => format!("Rules: {}", assumed.join(" ")),
    });
    out + &comment(&wording::report::faults(explored, lang))
}

fn comment(text: &str) -> String {
    format!("# {}\n", visible(text))
}

/// What can go wrong under each policy.
fn rows(table: &[PolicyReport], lang: Lang) -> String {
    let mut out = String::new();
    let width = Policy::ALL.iter().map(|policy| policy.as_text().len()).max().unwrap_or(0);
    for row in table {
        let policy = row.policy.as_text();
        let says = match row.fits {
            true => wording::report::answer(&row.report, lang),
            false => wording::unfit(lang).to_owned(),
        };
        let _ = writeln!(out, "# {policy:width$}  {says}");
    }
    if out.is_empty() { out } else { ["\n", &out].concat() }
}
