//! The Rust half of `fencelab/test`: converts values for the core's `Search`, which makes every decision.
//!
//! `pauses/` has the other half, which checks the user's arguments, runs the workers and keeps the values of rows.

use crate::{
    error::Outcome,
    machines::{StoreRefusal, duration, ms, policy_named},
    plain::plain,
};
use fencelab::{
    LockError, Store, Token, Versioned, Written,
    ids::ValueId,
    pauses::{
        Call, Driver, Failure, Next, Plan, Reply, Request, RequestId, Search, Thrown, Trial,
        WriteCall,
    },
};
use serde::Serialize;
use std::str::FromStr;
use wasm_bindgen::prelude::*;

/// Mirrors `Next` in `pauses/module.ts`.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
enum NextView {
    Start { worker: u32 },
    Wait { until: u32 },
    End,
    Lease { id: u32, token: Token, number: u32, granted_at: f64, expires_at: f64 },
    Held { id: u32, by: String },
    NotHolder { id: u32 },
    Token { id: u32, token: Token },
    Row { id: u32, value: Option<ValueId>, version: u32 },
    Accepted { id: u32 },
    Recorded { id: u32, value: Option<ValueId> },
    Rejected { id: u32, refusal: StoreRefusal },
    Lost { id: u32 },
}

impl NextView {
    fn of_reply(RequestId(id): RequestId, reply: Reply) -> Self {
        match reply {
            Reply::Lease(lease) => Self::Lease {
                id,
                token: lease.token,
                number: lease.number,
                granted_at: ms(lease.granted_at),
                expires_at: ms(lease.expires_at),
            },
            Reply::Denied(LockError::Held { by }) => Self::Held { id, by },
            // A test's locks have no delay, and their counters don't run out.
            Reply::Denied(_) => Self::NotHolder { id },
            Reply::Token(token) => Self::Token { id, token },
            Reply::Row(Versioned { value, version }) => Self::Row { id, value, version },
            Reply::Raised | Reply::Written(Written::Applied(_)) => Self::Accepted { id },
            Reply::Written(Written::Replayed(value)) => Self::Recorded { id, value: Some(value) },
            Reply::Recorded(value) => Self::Recorded { id, value },
            Reply::Rejected(reason) => Self::Rejected { id, refusal: reason.into() },
            Reply::Lost => Self::Lost { id },
        }
    }
}

/// Mirrors `Failure` in `pauses/module.ts`.
#[derive(Serialize)]
struct FailureView {
    kind: &'static str,
    message: String,
    timeline: Option<String>,
    replay: Option<String>,
    runs: u32,
}

#[derive(Serialize)]
struct PassView {
    runs: u32,
    requests: u32,
    message: String,
}

fn failure(Failure { kind, message, timeline, replay, runs, .. }: Failure) -> Outcome {
    plain(&FailureView { kind: kind.as_text(), message, timeline, replay, runs })
}

#[wasm_bindgen]
extern "C" {
    /// What a failure's message needs of a run.
    pub type Describer;

    #[wasm_bindgen(method, js_name = describe)]
    fn describe_value(this: &Describer, value: u32) -> String;

    #[wasm_bindgen(method, js_name = places)]
    fn places_of(this: &Describer, request: u32) -> Vec<String>;
}

impl Driver for Describer {
    fn describe(&self, value: ValueId) -> String {
        self.describe_value(value.0)
    }

    fn places(&self, request: RequestId) -> Vec<String> {
        self.places_of(request.0)
    }

    fn replay_option(&self, replay: &str) -> String {
        format!("replay: \"{replay}\"")
    }

    fn blind_write_option(&self) -> &'static str {
        "blind: true"
    }
}

fn word<Word: FromStr>(text: &str) -> Word {
    text.parse().ok().expect("`everyPause` has checked its options")
}

#[wasm_bindgen(skip_typescript)]
pub struct RawSearch(Search);

/// Returns a `RawSearch`, or a failure.
#[expect(clippy::too_many_arguments, reason = "the caller passes each option by itself")]
#[wasm_bindgen(js_name = startSearch, skip_typescript)]
pub fn start_search(
    workers: Vec<String>,
    policy: &str,
    rows: Vec<String>,
    values: Vec<u32>,
    faults: Vec<String>,
    allowed: Vec<String>,
    has_check: bool,
    replay: Option<String>,
    lang: &str,
) -> Outcome {
    let mut store = Store::new(policy_named(policy));
    for (row, value) in rows.iter().zip(values) {
        store = store.with_row(row, ValueId(value));
    }
    let faults = faults.iter().map(|fault| word(fault)).collect();
    let allowed = allowed.iter().map(|harm| word(harm)).collect();
    let plan = Plan { workers, store, faults, allowed, has_check, replay, lang: word(lang) };
    Search::new(plan).map_or_else(failure, |search| Ok(RawSearch(search).into()))
}

#[wasm_bindgen]
impl RawSearch {
    #[wasm_bindgen(js_name = nextTrial)]
    pub fn next_trial(&mut self) -> Option<RawTrial> {
        self.0.next_trial().map(RawTrial)
    }

    /// Returns a failure, or `undefined`.
    pub fn judge(
        &mut self,
        trial: &RawTrial,
        check_error: Option<String>,
        describer: &Describer,
    ) -> Outcome {
        let judged = self.0.judge(&trial.0, check_error.as_deref(), describer);
        judged.map_or_else(failure, |()| Ok(JsValue::UNDEFINED))
    }

    /// Returns a pass or a failure.
    pub fn finish(&self) -> Outcome {
        match self.0.finish() {
            Ok(pass) => {
                plain(&PassView { runs: pass.runs, requests: pass.requests, message: pass.message })
            }
            Err(error) => failure(error),
        }
    }
}

#[wasm_bindgen(skip_typescript)]
pub struct RawTrial(Trial);

/// Each method that sends a request returns whether the run's pause or fault hits it.
#[wasm_bindgen]
impl RawTrial {
    /// Sends any request but a write.
    #[expect(clippy::too_many_arguments, reason = "the client passes each property by itself")]
    pub fn send(
        &mut self,
        now: f64,
        worker: usize,
        method: &str,
        target: String,
        grant: u32,
        lease: Option<f64>,
        token: Option<u64>,
    ) -> bool {
        let lease = lease.map(duration);
        let call = match (method, token) {
            ("acquire", _) => Call::Acquire { lease },
            ("renew", _) => Call::Renew { grant, lease },
            ("check", _) => Call::Check { grant },
            ("release", _) => Call::Release { grant },
            ("releaseUnchecked", _) => Call::ReleaseUnchecked,
            ("mint", _) => Call::Mint,
            ("row", _) => Call::Read,
            ("recorded", _) => Call::Recorded,
            ("raise", Some(token)) => Call::Raise { token: Token(token) },
            _ => unreachable!("no client has this method"),
        };
        self.0.send(duration(now), worker, Request { target, call }).is_hit
    }

    #[expect(clippy::too_many_arguments, reason = "the client passes each property by itself")]
    pub fn write(
        &mut self,
        now: f64,
        worker: usize,
        row: String,
        value: u32,
        token: Option<u64>,
        operation: Option<u32>,
        key: Option<String>,
        read_version: Option<u32>,
        read_value: Option<u32>,
        is_blind: bool,
    ) -> bool {
        let read =
            read_version.map(|version| Versioned { value: read_value.map(ValueId), version });
        let write = WriteCall {
            value: ValueId(value),
            token: token.map(Token),
            operation,
            key,
            read,
            is_blind,
        };
        self.0.send(duration(now), worker, Request { target: row, call: Call::Write(write) }).is_hit
    }

    #[wasm_bindgen(js_name = endWorker)]
    pub fn end_worker(&mut self, worker: usize, error: Option<String>, is_slip: bool) -> bool {
        self.0.end_worker(worker, error.map(|message| Thrown { message, is_slip }))
    }

    #[wasm_bindgen(js_name = noteUncaught)]
    pub fn note_uncaught(&mut self, error: String) {
        self.0.note_uncaught(error);
    }

    pub fn next(&mut self, now: f64) -> Outcome {
        plain(&match self.0.next(duration(now)) {
            Next::Start(worker) => NextView::Start { worker: worker.try_into().unwrap_throw() },
            Next::Reply(request, reply) => NextView::of_reply(request, reply),
            Next::Wait(until) => NextView::Wait { until: until.0 },
            Next::End => NextView::End,
        })
    }

    #[wasm_bindgen(js_name = isComplete)]
    pub fn is_complete(&self) -> bool {
        self.0.is_complete()
    }

    /// Each row's name with the id of its value.
    pub fn rows(&self) -> Outcome {
        plain(&Vec::from_iter(self.0.rows()))
    }

    pub fn crashed(&self) -> Option<usize> {
        self.0.crashed()
    }
}
