//! `test`: runs the quick checks or all of them, step by step. Each step can also run alone.

mod rust;
pub mod web;

use crate::{
    background::{Background, Priority},
    lint, notices,
    run::{Failure, Outcome},
    servers, setup, times,
};
use std::time::Instant;

/// How much `cargo xtask test` checks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tier {
    /// What needs no server and no optimised module.
    Quick,
    /// `--all`.
    All,
}

const BOTH: &[Tier] = &[Tier::Quick, Tier::All];
const ALL: &[Tier] = &[Tier::All];
const NEITHER: &[Tier] = &[];

struct Step {
    name: &'static str,
    about: &'static str,
    tiers: &'static [Tier],
    run: fn() -> Outcome,
}

const fn step(
    name: &'static str,
    tiers: &'static [Tier],
    about: &'static str,
    run: fn() -> Outcome,
) -> Step {
    Step { name, about, tiers, run }
}

/// The step whose test programs run one after another, and often leave a core idle. In the quick tier, it runs beside the others.
const NATIVE: &str = "native";

/// The step that mostly waits for leases, and so runs beside the others.
const REAL: &str = "real";

/// The first step that needs the site's optimised modules, which are built beside the steps before it.
const SITE: &str = "site";

/// The first step that needs the npm package's optimised modules. Their build starts when the site's has ended.
const TYPES: &str = "types";

/// The step that only compresses the site. It fills the idle time of the steps from [`TYPES`] on.
const MEASURE: &str = "measure";

/// The step for somebody who works on the npm package.
const PACKAGE: &str = "package";

static STEPS: [Step; 20] = [
    step("fmt", ALL, "the Rust code is formatted", rust::fmt),
    step("lint", ALL, "newer scripts are formatted, and have no warnings", lint::check),
    step("notices", ALL, "the licences that we hand out are current", notices::check),
    step("clippy", ALL, "no warnings, natively and for browsers", rust::clippy),
    step("command", ALL, "the command compiles by itself", rust::command_alone),
    step("doc", ALL, "the core crate's rustdoc has no warnings", rust::doc),
    step(NATIVE, BOTH, "all Rust tests without a server or a browser", rust::native),
    step(REAL, ALL, "databases and lock services agree with the model", servers::test),
    step("lessons", BOTH, "everything in the lessons is executed", rust::lessons),
    step("wasm", ALL, "components and bindings in a headless browser", rust::wasm_tests),
    step("journeys", BOTH, "`serve` shows the course, and the main journeys work", web::journeys),
    step(SITE, ALL, "the optimised site is built", web::build_site),
    step("browser", ALL, "every page in a headless browser", web::pages),
    step(TYPES, ALL, "TypeScript agrees", web::types),
    // These two use the command as `browser` has built it. `node` builds it without the bundle.
    step("stored", ALL, "what users stored with a release still opens", web::stored),
    step("documented", ALL, "the released docs' examples still work", web::documented),
    step("node", ALL, "the optimised npm package and the links in Node", web::node),
    step("engines", ALL, "the main journeys in Firefox and WebKit", web::engines),
    step(MEASURE, ALL, "sizes keep within the budgets", web::sizes),
    step(PACKAGE, NEITHER, "as `node`, but sooner, with unoptimised modules", web::package),
];

impl Tier {
    /// The tier of a plain `cargo xtask test`.
    pub fn by_default() -> Self {
        if setup::is_ci() { Self::All } else { Self::Quick }
    }

    fn steps(self) -> impl Iterator<Item = &'static Step> {
        STEPS.iter().filter(move |step| step.tiers.contains(&self))
    }
}

/// Lists the steps.
pub fn list() {
    let print = |step: &Step| println!("{:<8} {}", step.name, step.about);
    println!("cargo xtask test runs these steps:");
    Tier::Quick.steps().for_each(print);
    println!("\ncargo xtask test --all runs these:");
    Tier::All.steps().for_each(print);
    println!("\nThis runs only with --only:");
    STEPS.iter().filter(|step| step.tiers.is_empty()).for_each(print);
}

/// Installs what a step needs, and runs it.
pub fn only(name: &str) -> Outcome {
    let step = named(name)?;
    match name {
        REAL => servers::install()?,
        "fmt" | "command" | "doc" | NATIVE | "lessons" => {}
        "wasm" | "journeys" | PACKAGE => setup::for_quick_tests()?,
        _ => setup::for_tests()?,
    }
    perform_alone(step)
}

/// Runs a step with what is installed.
pub fn without_setup(name: &str) -> Outcome {
    perform_alone(named(name)?)
}

fn perform_alone(step: &Step) -> Outcome {
    times::measure(step.name, || perform(step))?;
    if step.name == REAL
        && let Some(skipped) = servers::skipped()?
    {
        println!("`{REAL}` {skipped}");
    }
    Ok(())
}

fn named(name: &str) -> Outcome<&'static Step> {
    STEPS.iter().find(|step| step.name == name).ok_or_else(|| {
        list();
        Failure(format!("there is no step `{name}`"))
    })
}

/// Runs the steps of a tier, and stops at the first that fails.
pub fn run(tier: Tier) -> Outcome {
    let start = Instant::now();
    let result = match tier {
        Tier::Quick => quick(),
        Tier::All => all(),
    };
    times::print_table(start.elapsed());
    result?;

    match tier {
        Tier::Quick => println!("\n{}", last_quick_line()),
        Tier::All => println!("\n{}", last_line(servers::skipped()?.as_deref())),
    }
    Ok(())
}

fn quick() -> Outcome {
    times::measure("(installing)", setup::for_quick_tests)?;
    times::measure("(compiling the Rust tests)", rust::compile_native)?;
    let mut native = Some(Background::start(NATIVE, &["step", NATIVE], &[], Priority::Normal)?);
    for step in Tier::Quick.steps().filter(|step| step.name != NATIVE) {
        if let Err(failure) = times::measure(step.name, || perform(step)) {
            // A failed Rust test may be the cause, so it's reported first.
            if let Some(native) = native {
                println!("\n`{}` has failed. Waiting for `{NATIVE}` to end.", step.name);
                native.wait_quietly()?;
            }
            return Err(failure);
        }
        if let Some(native) = native.take_if(|native| native.has_ended()) {
            native.wait()?;
        }
    }
    native.map_or(Ok(()), Background::wait)
}

fn all() -> Outcome {
    let (mut bundle, mut real) = times::measure("(installing)", || {
        setup::for_the_site_and_rust_tests()?;
        let bundle = Background::start("bundle", &["bundle"], &[], Priority::Low)?;
        setup::for_tests()?;
        servers::install_if_possible()?;
        let real = Background::start(REAL, &["step", REAL], &[], Priority::Normal)?;
        // Installed now, so that both background jobs can compile while apt waits for the network.
        setup::engines()?;
        Ok((Some(bundle), Some(real)))
    })?;
    let mut modules = None;
    let mut sizes = None;
    for step in Tier::All.steps().filter(|step| ![REAL, MEASURE].contains(&step.name)) {
        if step.name == TYPES {
            sizes = Some(Background::start(MEASURE, &["step", MEASURE], &[], Priority::Low)?);
        }
        times::measure(step.name, || {
            if let Some(bundle) = bundle.take_if(|bundle| step.name == SITE || bundle.has_ended()) {
                bundle.wait()?;
                modules = Some(Background::start("modules", &["modules"], &[], Priority::Low)?);
            }
            if let Some(modules) = modules.take_if(|_| step.name == TYPES) {
                modules.wait()?;
            }
            perform(step)
        })?;
        if let Some(real) = real.take_if(|real| real.has_ended()) {
            real.wait()?;
        }
    }
    [real, sizes].into_iter().flatten().try_for_each(Background::wait)
}

fn last_quick_line() -> String {
    format!(
        "{} passed, 0 failed. `cargo xtask test --all` adds the linters, the database servers, \
         the WebAssembly tests, the optimised site with every page, the npm package, \
         the programs and data of earlier releases, Firefox and WebKit, and the size budgets.",
        Tier::Quick.steps().count()
    )
}

/// A step that has skipped tests doesn't count as passed.
fn last_line(skipped: Option<&str>) -> String {
    let count = Tier::All.steps().count();
    match skipped {
        None => format!("{count} passed, 0 failed"),
        Some(skipped) => {
            format!("{} passed, 0 failed, 1 incomplete: `{REAL}` {skipped}", count - 1)
        }
    }
}

fn perform(step: &Step) -> Outcome {
    println!("\n== {}: {}", step.name, step.about);
    (step.run)().map_err(|Failure(why)| {
        Failure(format!("{why}\nThis step alone: cargo xtask test --only {}", step.name))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(tier: Tier) -> String {
        tier.steps().map(|step| step.name).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn the_quick_tier_needs_no_server_and_the_other_drops_no_step() {
        assert_eq!(names(Tier::Quick), "native lessons journeys");
        assert_eq!(
            names(Tier::All),
            "fmt lint notices clippy command doc native real lessons wasm journeys site browser \
             types stored documented node engines measure"
        );
    }

    #[test]
    fn the_last_line_names_what_was_left_out() {
        assert!(last_quick_line().starts_with("3 passed, 0 failed. `cargo xtask test --all` adds"));
        assert_eq!(last_line(None), "19 passed, 0 failed");
        assert_eq!(
            last_line(Some("skipped 2 of 3 tests (redis)")),
            "18 passed, 0 failed, 1 incomplete: `real` skipped 2 of 3 tests (redis)"
        );
    }
}
