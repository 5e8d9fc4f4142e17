//! `explore`: tries every order of a program or a timeline, as `fencelab explore` does.

pub(crate) mod view;

use crate::{
    argument::{self, Properties},
    error::{Outcome, bad_argument, thrown_by_caller},
    source::readable,
};
use fencelab::{
    explore::{self, Explorer, FaultKind, Options},
    ids::StoreId,
    say,
};
use js_sys::Function;
use std::ops::ControlFlow;
use view::ExploredView;
use wasm_bindgen::prelude::*;

/// The highest number of faults and of states.
const FAULTS_MAX: u32 = 8;
const STATES_MAX: u32 = 20_000_000;

const KNOWN: [&str; 10] = [
    "shortPauses",
    "clocksAgree",
    "inOrder",
    "faults",
    "faultKinds",
    "onlyClientsFail",
    "statesMax",
    "fix",
    "policies",
    "onProgress",
];

struct Wanted {
    explorer: Explorer,
    fix: bool,
    policies: bool,
    on_progress: Option<Function>,
}

impl Wanted {
    fn of(given: &JsValue) -> Outcome<Self> {
        let mut options = Options::default();
        if given.is_undefined() {
            let explorer = Explorer::new(options);
            return Ok(Self { explorer, fix: false, policies: false, on_progress: None });
        }
        let given = Properties::only(given, "options", &KNOWN)?;
        let or = |key, default| {
            let given = given.if_there(key, argument::yes_or_no)?;
            Outcome::<bool>::Ok(given.unwrap_or(default))
        };
        options.short_pauses = or("shortPauses", options.short_pauses)?;
        options.clocks_agree = or("clocksAgree", options.clocks_agree)?;
        options.in_order = or("inOrder", options.in_order)?;
        options.only_clients_fail = or("onlyClientsFail", options.only_clients_fail)?;
        let kinds = given.if_there("faultKinds", fault_kinds)?;
        let faults = given.if_there("faults", up_to(FAULTS_MAX))?.unwrap_or(kinds.is_some().into());
        options.faults = u8::try_from(faults).unwrap_or_default();
        let states = given.if_there("statesMax", up_to(STATES_MAX))?;
        options.states_max = states.unwrap_or(options.states_max);
        Ok(Self {
            explorer: Explorer::new(options).only(kinds.as_deref().unwrap_or(&FaultKind::ALL)),
            fix: or("fix", false)?,
            policies: or("policies", false)?,
            on_progress: given.if_there("onProgress", argument::function)?,
        })
    }
}

fn fault_kinds(value: &JsValue, name: &str) -> Outcome<Vec<FaultKind>> {
    argument::some_of(value, name, &FaultKind::ALL.map(|kind| (kind.as_text(), kind)))
}

fn up_to(max: u32) -> impl FnOnce(&JsValue, &str) -> Outcome<u32> {
    move |value, name| argument::within(value, name, &(0..=max))
}

/// Tries every order of a program or a timeline: each client's lines keep their order, and their times are ignored. Says
/// whether something can go wrong, and shows an order in which it does.
///
/// Throws the same errors as `run`.
#[wasm_bindgen(unchecked_return_type = "Explored")]
pub fn explore(
    #[wasm_bindgen(unchecked_param_type = "string")] text: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "ExploreOptions")] options: &JsValue,
) -> Outcome {
    let Wanted { explorer, fix, policies, on_progress } = Wanted::of(options)?;
    let source = readable(text)?;
    let naming = source.naming();
    let mut thrown = None;
    let mut progress = |states: u32| {
        let Some(tell) = &on_progress else { return ControlFlow::Continue(()) };
        match tell.call1(&JsValue::UNDEFINED, &states.into()) {
            Ok(answer) if answer.as_bool() == Some(false) => ControlFlow::Break(()),
            Ok(_) => ControlFlow::Continue(()),
            Err(error) => {
                thrown = Some(error);
                ControlFlow::Break(())
            }
        }
    };
    let tried = explorer.report(source.document.parsed(), &mut progress);
    let tried = tried.ok_or_else(|| {
        bad_argument(
            "text",
            &|lang| say!(lang, zh: "text是一个有错误的程序", en: "text is a program with errors"),
        )
    })?;
    let store = StoreId(0);
    let table =
        policies.then(|| explorer.policy_reports(source.document.parsed(), store, &mut progress));
    let wants_fix = fix && tried.answer == explore::Answer::Broken;
    let fixed =
        if wants_fix { explorer.remedy(source.document.parsed(), &mut progress) } else { None };
    if let Some(error) = thrown {
        return Err(thrown_by_caller(&error));
    }
    let table = table.flatten().unwrap_or_default();
    naming.shape(&ExploredView::of(&tried, fixed.as_ref(), (store, &table)))
}
