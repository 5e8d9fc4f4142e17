//! Tests the three machines in a real browser: what a reader taps, and what the boxes then show.
#![cfg(target_arch = "wasm32")]
#![cfg(feature = "csr")]

#[path = "support/browser.rs"]
mod browser;

use browser::{dispatch, event, find, place, settle, translate, words};
use fencelab::wording::Lang;
use fencelab_diagram::controls::{Setup, Task};
use fencelab_playground::{FigureProps, LabIsland, LabProps, MachinesIsland};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{Element, HtmlElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::{AppHandle, BaseComponent, Renderer};

wasm_bindgen_test_configure!(run_in_browser);

const LESSON: &str = include_str!("../../../lessons/02-timeline/by-hand.tl");
const SCENE: &str = "lock L  lease 10s  tokens from 41\nstore Database = \"100\"\n";
const LOSE_PRICE: [&str; 7] =
    ["A acquire", "A pause", "expire", "B acquire", "B write", "A wake", "A write"];

struct Mounted<Island: BaseComponent> {
    root: Element,
    app: Option<AppHandle<Island>>,
}

async fn block(text: &str, tasks: Vec<Task>, lang: Lang) -> Mounted<MachinesIsland> {
    let setup =
        Setup { has_machines: true, starts_empty: !tasks.is_empty(), tasks, ..Setup::default() };
    Mounted::new(FigureProps::new("", "machines", text, setup, lang)).await
}

async fn lab(name: &str, text: &str) -> Mounted<LabIsland> {
    let lab = Mounted::new(LabProps::new("machines", name, text, Lang::En)).await;
    lab.click(".fl-panels [value=machines]").await;
    lab
}

impl<Island: BaseComponent> Mounted<Island> {
    async fn new(props: Island::Properties) -> Self {
        let root = place();
        let app = Renderer::<Island>::with_root_and_props(root.clone(), props).render();
        settle().await;
        Self { root, app: Some(app) }
    }

    async fn click(&self, selector: &str) {
        find::<HtmlElement>(&self.root, selector).click();
        settle().await;
    }

    /// Each tap is a button's name, after its worker's if it has one.
    async fn tap(&self, taps: &[&str]) {
        for tap in taps {
            let selector = match tap.split_once(' ') {
                Some((worker, name)) => format!("[aria-label={worker}] [name={name}]"),
                None => format!("[name={tap}]"),
            };
            self.click(&selector).await;
        }
    }

    async fn type_text(&self, text: &str) {
        let field: HtmlTextAreaElement = find(&self.root, "textarea");
        field.set_value(text);
        dispatch(&field, &event("input"));
        settle().await;
    }

    fn text(&self) -> String {
        find::<HtmlTextAreaElement>(&self.root, "textarea").value()
    }

    fn count(&self, selector: &str) -> u32 {
        self.root.query_selector_all(selector).expect("a good selector").length()
    }

    #[track_caller]
    fn shows(&self, selector: &str, expected: &str) {
        let shown = words(&find(&self.root, selector));
        assert!(shown.contains(expected), "{selector} shows {shown:?}, and not {expected:?}");
    }
}

impl<Island: BaseComponent> Drop for Mounted<Island> {
    fn drop(&mut self) {
        if let Some(app) = self.app.take() {
            app.destroy();
        }
        self.root.remove();
        let storage = web_sys::window().and_then(|window| window.local_storage().ok()?);
        storage.expect("this browser stores").clear().expect("it's cleared");
    }
}

const SENTENCE: &str = ".fl-machine-sentence[aria-live=polite]";

#[wasm_bindgen_test]
async fn each_box_shows_the_state_after_a_tap() {
    let block = block(SCENE, Vec::new(), Lang::En).await;
    block.shows(".fl-machine-counter", "41");
    block.tap(&["A acquire", "wait", "wait"]).await;
    block.shows(".fl-machine-lock", "held by Aexpires in 8s");
    block.shows(".fl-machine-counter", "42");
    block.shows(SENTENCE, "2s: Time passes");

    block.tap(&["A pause", "expire"]).await;
    block.shows(".fl-machine-lock[data-changed]", "freeexpired at 10s");
    block.shows("[aria-label=A][data-away]", "token 41is paused, and still sure of its lock");
    block.shows(SENTENCE, "Nobody tells A.");

    block.tap(&["B acquire", "B write", "A wake"]).await;
    block.shows("[aria-label=A]", "is past its lease");
    block.shows(SENTENCE, "A wakes up. Its lease is over");
    block.tap(&["A write"]).await;
    block.shows(".fl-machine-store[data-changed]", "a1before: b1");
    block.shows("[data-impact=harm]", "A's “a1” overwrites B's “b1”.");
}

#[wasm_bindgen_test]
async fn the_sentence_tells_of_a_write_that_arrives_with_another_step() {
    let slow = format!("{SCENE}0s A acquire\n1s A write \"90\" delay 2s\nnow 2s");
    let block = block(&slow, Vec::new(), Lang::En).await;
    block.tap(&["B pause"]).await;
    block.shows(SENTENCE, "B is paused");
    block.shows(SENTENCE, "90");
}

#[wasm_bindgen_test]
async fn switching_the_rule_replays_the_taps_and_undo_takes_each_back() {
    let block = block(SCENE, Vec::new(), Lang::En).await;
    block.tap(&LOSE_PRICE).await;
    block.click("[value='token >= seen']").await;
    block.shows("[data-impact=blocked]", "token 41 is lower than 42.");
    block.shows(SENTENCE, "Replayed: ");
    block.shows(".fl-machine-store", "b1highest 42token 41 ✕");

    block.tap(&["wait", "undo"]).await;
    block.shows(SENTENCE, "14s: Database rejects");
    block.tap(&["undo", "undo"]).await;
    block.shows(SENTENCE, "13s: A wakes up");
    block.tap(&["start-over"]).await;
    block.shows(SENTENCE, "0s: Nothing has happened yet.");
}

#[wasm_bindgen_test]
async fn a_button_that_isnt_allowed_does_nothing_and_keeps_the_focus() {
    let block = block(SCENE, Vec::new(), Lang::En).await;
    block.tap(&["A write", "A release", "expire"]).await;
    block.shows(SENTENCE, "0s: Nothing has happened yet.");

    block.tap(&["B acquire"]).await;
    let expire: HtmlElement = find(&block.root, "[name=expire]");
    expire.focus().expect("it takes the focus");
    block.tap(&["expire"]).await;
    assert_eq!(block.count("[name=expire][aria-disabled]:focus"), 1);
    block.shows(".fl-machine-worker:first-child b", "A");
}

#[wasm_bindgen_test]
async fn each_task_is_ticked_when_a_run_meets_it() {
    let task = |goal: &str, say: &str| Task {
        goal: goal.to_owned(),
        solution: None,
        say: say.to_owned(),
        hint: format!("hint to {say}"),
        finding: format!("about {say}"),
    };
    let tasks = vec![
        task("expect acknowledged-write-lost violated\nexpect S = \"price 90\"", "lose"),
        task("expect A rejected stale", "reject"),
        task("expect non-holder-write-accepted violated", "let in"),
    ];
    let block = block(LESSON, tasks, Lang::En).await;
    block.shows("[aria-label=B] [name=write]", "Write price 95");
    block.tap(&["hint"]).await;
    block.shows(".fl-tasks p", "hint to lose");

    block.tap(&["B acquire", "expire", "A acquire", "A write", "B write"]).await;
    assert_eq!(block.count("[data-done]"), 0, "A's write is lost, and not B's");
    block.tap(&["start-over"]).await;
    block.tap(&LOSE_PRICE).await;
    block.shows(".fl-tasks p", "✓ Done. reject");
    block.click("[value='token >= seen']").await;
    block.tap(&["start-over", "A acquire", "A write"]).await;
    assert_eq!(block.count("[data-done]"), 2, "A still holds the lock");

    block.tap(&["expire", "A write"]).await;
    block.shows(SENTENCE, "it has seen no higher one.");
    block.shows(".fl-tasks p", "All done. about let in");
}

#[wasm_bindgen_test]
async fn only_what_the_story_has_is_shown() {
    let without_tokens = block("lock L\nstore S\nA acquire", Vec::new(), Lang::En).await;
    assert_eq!(without_tokens.count(".fl-machine-counter, .fl-machine-token, [name=read]"), 0);

    let without_lock =
        block("store S = 5\nA read\nA write -1 from read", Vec::new(), Lang::En).await;
    assert_eq!(without_lock.count(".fl-machine-lock, [name=acquire], [name=expire]"), 0);
    without_lock.tap(&["B read"]).await;
    without_lock.shows("[aria-label=B]", "has read 4");

    let text = "lock L tokens from 41\nlock M tokens uuid\nstore S rows x = 1 y accepts token > seen watermark from 7\nstore T\n\
                A acquire L\nA acquire M\nA write \"a\" to S row y under L";
    let several = block(text, Vec::new(), Lang::En).await;
    assert_eq!(
        [".fl-machine-counter", ".fl-machine-store p"].map(|part| several.count(part)),
        [2, 3]
    );
    several.shows("[aria-label='Store S']", "x 1highest 7y ahighest 41");
}

#[wasm_bindgen_test]
async fn a_value_has_its_writers_colour_after_a_rejected_write() {
    let fenced = "lock L  lease 10s\nstore S  accepts token >= seen\n";
    let block = block(fenced, Vec::new(), Lang::En).await;
    let colour = |selector| find::<Element>(&block.root, selector).get_attribute("data-colour");
    block.tap(&LOSE_PRICE).await;
    block.tap(&["B write"]).await;
    assert_eq!(colour(".fl-machine-store b"), colour("[aria-label=B]"));

    block.tap(&["B release", "A acquire", "A write"]).await;
    assert_eq!(colour(".fl-machine-store b"), colour("[aria-label=A]"));
    assert_ne!(colour("[aria-label=A]"), colour("[aria-label=B]"));
}

#[wasm_bindgen_test]
async fn a_story_goes_on_by_hand_after_typing_and_stops_at_a_mistake() {
    let block = block(SCENE, Vec::new(), Lang::Zh).await;
    block.tap(&["text"]).await;
    block.type_text(&format!("{SCENE}5s A aquire")).await;
    block.tap(&["B acquire"]).await;
    block.shows(SENTENCE, "文本有错误");

    block.click(".fl-mistake button").await;
    translate(&block.root);
    block.tap(&["A write"]).await;
    assert_eq!(block.text(), format!("{SCENE}5s A acquire\n6s A write \"a1\"\nnow 6s"));
    block.shows(SENTENCE, "接受A写入的“a1”");
}

#[wasm_bindgen_test]
async fn a_workers_rarer_steps_open_in_a_sheet_that_gives_the_focus_back() {
    let block = block(SCENE, Vec::new(), Lang::En).await;
    block.tap(&["A acquire", "A pause", "A more"]).await;
    assert_eq!(block.count(".fl-machine-sheet:focus [name=renew][aria-disabled]"), 1);
    block.tap(&["crash"]).await;
    assert_eq!(block.count(".fl-machine-sheet"), 0);
    assert_eq!(block.count("[aria-label=A] [name=more]:focus"), 1);
    block.shows(SENTENCE, "2s: A crashes");

    block.tap(&["add-worker", "expire", "C acquire", "A restart"]).await;
    block.shows(".fl-machine-lock", "held by C");
    block.tap(&["C more", "remove"]).await;
    assert_eq!(block.count(".fl-machine-worker"), 2);
    block.shows(".fl-machine-lock", "free");
}

#[wasm_bindgen_test]
async fn a_box_offers_its_settings_and_its_faults() {
    let lab = lab("boxes", SCENE).await;
    lab.tap(&["A acquire"]).await;
    lab.click(".fl-machine-lock [name=more]").await;
    let lease: HtmlSelectElement = find(&lab.root, ".fl-machine-sheet select");
    lease.set_selected_index(2);
    dispatch(&lease, &event("change"));
    settle().await;
    lab.shows(".fl-machine-lock", "expires in 30s");
    lab.tap(&["fault"]).await;
    lab.shows(".fl-machine-lock", "free since 1s");

    lab.click(".fl-machine-store [name=more]").await;
    lab.click(".fl-machine-sheet [value='token >= seen']").await;
    assert!(lab.text().contains("accepts token >= seen"), "{}", lab.text());
}

#[wasm_bindgen_test]
async fn the_board_has_only_the_authors_names() {
    let text = "lock \"Lock service\"\nstore S\nclient 客户端1";
    let block = block(text, Vec::new(), Lang::En).await;
    assert_eq!(block.count(".fl-machine-worker"), 1);
    block.shows(".fl-machine-lock", "Lock servicefree");
    block.tap(&["acquire"]).await;
    block.shows(SENTENCE, "客户端1 gets the lock");
    block.shows("[name=write]", "Write a1");
}

#[wasm_bindgen_test]
async fn in_the_lab_taps_and_typing_share_one_text_and_one_history() {
    let lab = lab("history", LESSON).await;
    lab.shows("[data-impact=harm].fl-machine-sentence", "14s: A's “price 90” overwrites");
    lab.tap(&["start-over"]).await;
    lab.tap(&LOSE_PRICE).await;
    let steps = |text: &str| {
        let lines =
            text.lines().filter(|line| line.starts_with(|sign: char| sign.is_ascii_digit()));
        Vec::from_iter(lines.flat_map(str::split_whitespace)).join(" ")
    };
    assert_eq!(steps(&lab.text()), steps(LESSON));

    lab.type_text(&format!("{}20s B release\n", lab.text())).await;
    lab.tap(&["wait", "wait", "undo", "A acquire"]).await;
    assert!(steps(&lab.text()).ends_with("20s B release 22s A acquire"), "{}", lab.text());
}

#[wasm_bindgen_test]
async fn the_labs_machines_follow_the_playhead_and_a_program_has_no_taps() {
    let lab = lab("playhead", LESSON).await;
    lab.tap(&["earlier"]).await;
    lab.shows(SENTENCE, "14s: A sends");
    lab.tap(&["end", "later", "later"]).await;
    lab.shows(".fl-machine-lock", "held by Aexpires in 10s");
    lab.shows(".fl-machine-store", "price 100");

    lab.tap(&["end"]).await;
    lab.type_text("lock L\nstore S\nworker A, B:\n  acquire\n  write \"x\"\n  release\n").await;
    lab.shows(".fl-machine-lock", "free");
    assert_eq!(lab.count(".fl-machines button"), 0);
}

#[wasm_bindgen_test]
async fn a_long_name_stands_alone_in_the_locks_box() {
    let block = block(&format!("{SCENE}0s Backup acquire\n"), Vec::new(), Lang::En).await;
    block.shows(".fl-machine-lock", "Lock serviceBackupexpires in");
}
