//! Tests mounted components in a real browser: what readers do, and what they then see.
#![cfg(target_arch = "wasm32")]
#![cfg(feature = "csr")]

#[path = "support/browser.rs"]
mod browser;

use browser::{dispatch, event, find, place, settle, translate, wait, words};
use fencelab::wording::Lang;
use fencelab_lesson::question::{
    Change, Choice, Choose, ChooseOption, Claim, ClaimOption, Key, Kind, Order, Question, Step,
};
use fencelab_playground::{
    LabIsland, LabProps, QuizIsland, mount,
    quiz::{Host, QuestionProps, QuestionView, QuizContext, Timeline},
};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{
    Element, HtmlElement, HtmlInputElement, HtmlTextAreaElement, KeyboardEvent, KeyboardEventInit,
    PointerEvent, PointerEventInit,
};
use yew::{AppHandle, Html, Renderer, html};

wasm_bindgen_test_configure!(run_in_browser);

const SEED: &str = include_str!("../../../tests/timelines/ok/seed.tl");

/// After this time, a screen reader has announced a new outcome.
const SPOKEN_MS: i32 = 600;

struct Mounted {
    root: Element,
    app: Option<AppHandle<LabIsland>>,
}

impl Mounted {
    async fn timeline(name: &str) -> Self {
        let root = place();
        let props = LabProps::new("test", name, SEED, Lang::En);
        let app = Renderer::<LabIsland>::with_root_and_props(root.clone(), props).render();
        settle().await;
        Self { root, app: Some(app) }
    }

    fn find<T: JsCast>(&self, selector: &str) -> T {
        find(&self.root, selector)
    }

    fn text(&self) -> String {
        self.find::<HtmlTextAreaElement>("textarea").value()
    }

    fn outcome(&self) -> String {
        self.find::<Element>("[data-outcome]").get_attribute("data-outcome").unwrap_or_default()
    }

    async fn press(&self, selector: &str, key: &str) {
        let init = KeyboardEventInit::new();
        init.set_key(key);
        init.set_bubbles(true);
        init.set_cancelable(true);
        let event = KeyboardEvent::new_with_keyboard_event_init_dict("keydown", &init);
        dispatch(&self.find(selector), &event.expect("a key event"));
        settle().await;
    }

    async fn pointer(&self, kind: &str, x: f64, y: f64) {
        let init = PointerEventInit::new();
        init.set_bubbles(true);
        init.set_pointer_id(1);
        #[expect(clippy::cast_possible_truncation, reason = "places on a screen are small")]
        {
            init.set_client_x(x.round() as i32);
            init.set_client_y(y.round() as i32);
        }
        let event = PointerEvent::new_with_event_init_dict(kind, &init).expect("a pointer event");
        dispatch(&self.find(GRIP_DOT), &event);
        settle().await;
    }

    async fn click(&self, label: &str) {
        let buttons = self.root.query_selector_all("button").expect("a good selector");
        let button = (0..buttons.length())
            .filter_map(|place| buttons.get(place)?.dyn_into::<HtmlElement>().ok())
            .find(|button| words(button) == label);
        button.expect("there is such a button").click();
        settle().await;
    }

    async fn open_more(&self) {
        let more: Element = self.find(".fl-lab-more");
        more.set_attribute("open", "").expect("a good name");
        dispatch(&more, &event("toggle"));
        settle().await;
    }

    async fn type_text(&self, text: &str) {
        let field: HtmlTextAreaElement = self.find("textarea");
        field.set_value(text);
        dispatch(&field, &event("input"));
        settle().await;
    }
}

impl Drop for Mounted {
    fn drop(&mut self) {
        if let Some(app) = self.app.take() {
            app.destroy();
        }
        self.root.remove();
    }
}

const GRIP: &str = "[data-handle=pause-end]";
const GRIP_DOT: &str = "[data-handle=pause-end] circle";

fn forget(name: &str) {
    let storage = web_sys::window().and_then(|it| it.local_storage().ok().flatten());
    storage
        .expect("this browser stores")
        .remove_item(&format!("fencelab:1:test:{name}"))
        .expect("forgotten");
}

#[wasm_bindgen_test]
async fn a_drag_changes_text_and_outcome_and_undo_returns() {
    forget("drag");
    let mounted = Mounted::timeline("drag").await;
    assert_eq!(mounted.outcome(), "late-refused");
    let dot = mounted.find::<Element>(GRIP_DOT).get_bounding_client_rect();
    let (x, y) = (dot.left() + dot.width() / 2.0, dot.top() + dot.height() / 2.0);
    mounted.pointer("pointerdown", x, y).await;
    mounted.pointer("pointermove", x - 60.0, y).await;
    assert!(!mounted.text().contains("A pause 30s"), "the text follows while it is held");
    mounted.pointer("pointermove", 0.0, y).await;
    assert!(mounted.text().contains("A pause 0s"));
    assert_eq!(mounted.outcome(), "in-order");
    mounted.pointer("pointerup", 0.0, y).await;
    mounted.click("Undo").await;
    assert_eq!(mounted.text(), SEED);
    assert_eq!(mounted.outcome(), "late-refused");
    mounted.click("Redo").await;
    assert_eq!(mounted.outcome(), "in-order");
    forget("drag");
}

#[wasm_bindgen_test]
async fn keys_move_a_grip_and_switches_change_the_policy() {
    forget("keys");
    let mounted = Mounted::timeline("keys").await;
    mounted.press(GRIP, " ").await;
    mounted.press(GRIP, "ArrowLeft").await;
    mounted.press(GRIP, "Enter").await;
    assert!(mounted.text().contains("A pause 29.9s"));
    let any: HtmlInputElement = mounted.find("input[value=any]");
    any.click();
    settle().await;
    assert!(mounted.text().contains("store S  accepts any"));
    assert_eq!(mounted.outcome(), "overwritten");
    forget("keys");
}

#[wasm_bindgen_test]
async fn a_text_that_cannot_be_read_keeps_the_picture() {
    forget("text");
    let mounted = Mounted::timeline("text").await;
    mounted.type_text(&SEED.replace("A pause", "A pasue")).await;
    assert_eq!(mounted.outcome(), "late-refused");
    mounted.find::<Element>(".fl-svg.fl-old");
    mounted.find::<Element>("[data-code=unknown-action]");
    mounted.click("change to pause").await;
    assert_eq!(mounted.text(), SEED);
    forget("text");
}

#[wasm_bindgen_test]
async fn a_version_of_the_reader_s_own_survives() {
    forget("kept");
    let mounted = Mounted::timeline("kept").await;
    mounted.press(GRIP, " ").await;
    mounted.press(GRIP, "Home").await;
    mounted.press(GRIP, "Enter").await;
    drop(mounted);
    let again = Mounted::timeline("kept").await;
    assert!(again.text().contains("A pause 0s"));
    again.open_more().await;
    again.click("Reset").await;
    assert_eq!(again.text(), SEED);
    forget("kept");
}

/// One island is translated again and again, the other never: both must show the same text.
#[wasm_bindgen_test]
async fn a_translated_page_says_what_is_true_now() {
    let names = ["as-it-is", "translated"];
    names.into_iter().for_each(forget);
    let [plain, translated] =
        [Mounted::timeline(names[0]).await, Mounted::timeline(names[1]).await];
    let both = [&plain, &translated];
    let compare = |step: &str| {
        let [one, other] = both.map(|it| it.find::<Element>(".fl").children());
        assert_eq!(one.length(), other.length(), "after {step}");
        for (one, other) in
            (0..one.length()).filter_map(|at| Some((one.item(at)?, other.item(at)?)))
        {
            // The announcement comes later.
            if one.class_name() != "fl-said" {
                assert_eq!(words(&other), words(&one), "after {step}");
            }
        }
        translate(&translated.root);
    };
    compare("the start");
    for it in both {
        for key in [" ", "Home", "Enter"] {
            it.press(GRIP, key).await;
        }
    }
    compare("a move by keys");
    let texts = [
        SEED.replace("A pause", "A pasue"),
        SEED.replace("pause 30s", "pause 1s"),
        SEED.replace("accepts token > seen", "accepts any"),
    ];
    for text in &texts {
        for it in both {
            it.type_text(text).await;
        }
        compare(text);
    }
    for it in both {
        it.open_more().await;
    }
    let buttons =
        [".fl-verdict button", "[name=compare]", "[name=undo]", "[name=earlier]", "[name=compare]"];
    for button in buttons {
        for it in both {
            it.find::<HtmlElement>(button).click();
            settle().await;
        }
        compare(button);
    }
    wait(SPOKEN_MS).await;
    let said = both.map(|it| words(&it.find(".fl-said")));
    assert_eq!(said[0], words(&plain.find(".fl-headline")));
    assert_eq!(said[1], said[0]);
    names.into_iter().for_each(forget);
}

/// A stranger's page, which has none of the site's storage or scripts.
struct BarePage;

impl Host for BarePage {
    fn timeline(&self, timeline: Timeline<'_>) -> Html {
        html! { <pre data-timeline={timeline.name.to_owned()} /> }
    }

    fn axis(&self, _: &str, _: &[(String, String)]) -> fencelab_diagram::layout::FigureAxis {
        fencelab_diagram::layout::FigureAxis::default()
    }
}

/// Clicks these elements of a question on a bare page. Returns whether it's right then, and which timeline it shows.
async fn answered(kind: &Kind<String>, clicks: &[&str]) -> (bool, Option<String>) {
    let quiz = Rc::new(QuizContext {
        lang: Lang::En,
        name: "bare".to_owned(),
        questions: vec![Question::new("late", kind.clone())],
        heading: "h3",
        shows_text: false,
        is_still: false,
        host: Box::new(BarePage),
    });
    let props = QuestionProps::alone(quiz, 0, true);
    let root = place();
    let app = Renderer::<QuestionView>::with_root_and_props(root.clone(), props).render();
    settle().await;
    for selector in clicks {
        find::<HtmlElement>(&root, selector).click();
        settle().await;
    }

    let optional = |selector| root.query_selector(selector).expect("it's a selector");
    let is_right = optional("[data-right=true]").is_some();
    let timeline = optional("[data-timeline]").and_then(|pre| pre.get_attribute("data-timeline"));
    app.destroy();
    root.remove();
    (is_right, timeline)
}

#[wasm_bindgen_test]
async fn each_kind_of_question_works_without_the_site() {
    const CHECK: &str = "[type=submit]";
    let stored = || web_sys::window()?.local_storage().ok()??.length().ok();
    let before = stored();
    let choice = |id: &str| Choice { id: id.to_owned(), ..Choice::default() };
    let picture = Some("late.picture".to_owned());

    let option =
        |id, expects: &str| ChooseOption::new(choice(id), Key::Expects(expects.to_owned()));
    let wrong = ChooseOption { refute: Some(SEED.to_owned()), ..option("in", "expect A accepted") };
    let options = vec![wrong, option("out", "expect A rejected")];
    let choose =
        Kind::Choose(Choose { timeline: Some(SEED.to_owned()), options, ..Choose::default() });
    assert_eq!(
        answered(&choose, &["[value=in]", CHECK]).await,
        (false, Some("late-in".to_owned()))
    );
    let again = ["[value=in]", CHECK, "[name=again]", "[value=out]", CHECK];
    assert_eq!(answered(&choose, &again).await, (true, picture.clone()));

    let option = |id, is_right| ClaimOption { choice: choice(id), agrees: false, is_right };
    let options = vec![option("myth", false), option("key", true)];
    let claim = Kind::Claim(Claim { options, ..Claim::default() });
    assert_eq!(answered(&claim, &["[value=myth]", CHECK]).await, (false, None));
    assert_eq!(answered(&claim, &["[value=key]", CHECK]).await, (true, None));

    let step = |id: &str| Step {
        id: id.to_owned(),
        line: format!("A write \"{id}\""),
        text: String::new(),
    };
    let order = Kind::Order(Order {
        timeline: "store S accepts any".to_owned(),
        goal: "expect S = \"a\"".to_owned(),
        steps: vec![step("a"), step("b")],
        ..Order::default()
    });
    assert_eq!(answered(&order, &["[value=a]", "[value=b]", CHECK]).await, (false, None));
    let edited = ["[value=b]", "[value=a]", CHECK, ".fl-edit"];
    assert_eq!(answered(&order, &edited).await, (true, picture));

    let mut change = Change {
        timeline: SEED.to_owned(),
        goal: "expect A accepted".to_owned(),
        solution: SEED.replace("token > seen", "any"),
        ..Change::default()
    };
    change.controls = fencelab_lesson::question::plan(&change, None, Vec::new()).expect("controls");
    let change = Kind::Change(change.in_lang(Lang::En));
    assert_eq!(answered(&change, &[]).await, (false, None));
    assert_eq!(answered(&change, &[".fl-offers button"]).await, (true, None));
    assert_eq!(stored(), before);
}

/// Mounts a quiz of one question without its optional fields, after a script has changed `data`. Returns the error.
async fn quiz_error(change: &str) -> Option<String> {
    let script = format!(
        "const choose = {{ kind: 'marked', names: [], facts: '', hides_picture: false, options: [] }};
        const item = {{ id: 'a', misconception: 'm', stem: 'Why?', explain: '', is_retired: false, formatted: [], kind: {{ choose }} }};
        const data = {{ lang: 'en', lesson: 'test-data', quiz: {{ items: [item] }} }};
        {change};
        return data;"
    );
    let data = js_sys::Function::new_no_args(&script).call0(&JsValue::NULL).expect("it runs");
    let root = place();
    let mounted = mount::<QuizIsland>(root.clone(), &data);
    settle().await;
    let error = mounted.map(|island| island.destroy()).err();
    root.remove();
    error.map(|error| js_sys::Error::from(JsValue::from(error)).message().into())
}

#[wasm_bindgen_test]
async fn optional_fields_may_be_missing_and_errors_name_the_field() {
    for change in ["", "choose.timeline = undefined", "data.lang = 'zh-CN'", "data.words = ['old']"]
    {
        assert_eq!(quiz_error(change).await, None, "{change}");
    }
    for (change, field) in
        [("delete item.stem", "`stem`"), ("choose.facts = 3", "quiz.items[0].kind.choose.facts")]
    {
        let error = quiz_error(change).await.expect("it's refused");
        assert!(error.contains(field), "{error}");
    }
}
