//! A level: review the code, break it, fix it, and take it along. The view only offers what the game's model allows.

mod board;
mod code;
mod copied;
mod data;
mod ending;
mod harm;
mod link;
mod patches;
mod stages;
mod state;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod view;
mod words;

pub use data::{LevelData, LevelProps};

use crate::{
    surface::{
        use_surface,
        viewport::{WIDTH, use_view},
    },
    ui::{
        credits::{CREDITS_CHANGED, credit_note, credits_on_page},
        events::PageEvent,
        hooks::use_redraw_on,
        list::each,
        note::note,
        storage::{Area, memory},
        translatable::translatable,
    },
};
use fencelab::time::Ms;
use fencelab_diagram::{
    paint::{scene, shape::Shape},
    story::{Frame, Reveal, Story},
};
use fencelab_lesson::record::{LevelProgress, LevelStage, Stars};
use state::{State, has_tokens};
use view::LevelView;
use words::words;
use yew::prelude::*;

/// A level.
#[component]
pub fn LevelIsland(props: &LevelProps) -> Html {
    let data = &*props.data;
    let state = use_reducer(|| State::new(props.data.clone(), &Area::Browser));
    let (root, place, surface) = (use_node_ref(), use_node_ref(), use_surface());
    let stars = use_state_eq(|| Stars::load(&Area::Browser, &data.level.id).unwrap_or_default());
    let is_saved = use_effects(&state, &stars, &root);
    let width = use_view(&place, WIDTH).width;
    let act = {
        let dispatcher = state.dispatcher();
        Callback::from(move |act| dispatcher.dispatch(act))
    };
    let (lang, level) = (data.lang, &data.level);
    let parts = LevelView { state: &state, data, stars: &stars, lang, act, root: &root };
    let (said, mood) = words::said(&state);
    use_redraw_on(CREDITS_CHANGED);
    let credit = credits_on_page().and_then(|all| all.get(&level.question_id()).copied());
    let is_right = (state.stage_name() == "done").then_some(true);
    let figure = match drawing(&parts, width) {
        Some(drawing) => {
            surface.show(html! { <div class="fl-figure" ref={place} /> }, drawing, None)
        }
        None => html! { <div class="fl-figure" ref={place}><span /></div> },
    };
    translatable(html! {
        <section class="fl fl-level" ref={root.clone()} lang={lang.as_tag()} tabindex="-1" aria-label={level.title.in_lang(lang).to_owned()}
            data-item={level.question_id()} data-kind="level" data-stage={state.stage_name()}>
            <div class="fl-level-top">{ progress_bar(&parts) }{ code::languages(&parts) }</div>
            { credit_note(credit.unwrap_or_default(), is_right, lang) }
            <div class="fl-level-lead">{ stages::lead(&parts) }</div>
            <p class={if state.stage_name() == "done" { "fl-hidden" } else { "fl-must" }} data-broken={state.is_broken().then_some("")}>
                <b>{ words(lang).must_hold }</b>{ level.must.in_lang(lang) }
            </p>
            <div class="fl-level-main">
                <div class="fl-level-code">{ code::view(&parts) }</div>
                <div class="fl-level-side">
                    <p class="fl-level-said" role="status" data-mood={mood}>{ said }</p>
                    <div>{ stages::controls(&parts) }</div>
                </div>
            </div>
            <div class="fl-fig">{ figure }</div>
            <div class="fl-level-copied" role="status"></div>
            <div class="fl-level-foot">{ stages::foot(&parts) }</div>
            { note(if is_saved { "" } else { crate::ui::words::words(lang).not_saved }) }
        </section>
    })
}

/// After each act: saves the progress, and then tells the page. Returns whether saving works.
#[hook]
fn use_effects(
    state: &UseReducerHandle<State>,
    stars: &UseStateHandle<Stars>,
    root: &NodeRef,
) -> bool {
    let is_saved = use_state_eq(|| true);
    let stars = stars.clone();
    let (state, root, set_saved) = (state.clone(), root.clone(), is_saved.setter());
    use_effect_with(state.turn, move |turn| {
        if *turn == 0 {
            return;
        }
        let LevelData { lesson, level, .. } = &*state.data;
        if state.shared.is_none() && state.progress != LevelProgress::default() {
            stars.set(stars.saved_after(state.made, &Area::Browser, &level.id));
            set_saved.set(state.progress.save(&Area::Browser, level));
        }
        if state.answer == Some(false)
            && let Some(topic) = &state.data.misconception
        {
            memory().missed(topic);
        }
        if let Some(correct) = state.answer {
            PageEvent::level_answer(lesson, &level.id, "level", correct).send_to_window();
        }
        if state.is_new_screen {
            PageEvent::LevelScreen.send_from(&root);
        }
    });
    *is_saved
}

fn progress_bar(LevelView { state, lang, .. }: &LevelView) -> Html {
    let stages = [
        (LevelStage::Review, words(*lang).stage_review),
        (LevelStage::Break, words(*lang).stage_break),
        (LevelStage::Fix, words(*lang).stage_fix),
    ];
    let items = stages.into_iter().map(|(stage, name)| {
        let is_now = state.shared.is_none() && state.progress.stage == stage;
        html! { <li aria-current={is_now.then_some("step")}>{ name }</li> }
    });
    html! { <ol class="fl-stages">{ each(items) }</ol> }
}

/// The timeline so far. What the simulator goes on to do after the last action is hidden.
fn drawing(LevelView { state, lang, .. }: &LevelView, width: f64) -> Option<Shape> {
    let (text, now) = state.timeline.as_ref()?;
    let is_broken = state.is_broken();
    // The timeline ends here, but the game doesn't.
    let lines = text
        .split_inclusive('\n')
        .filter(|it| is_broken || !it.trim_start().starts_with("finally"));
    let names = state.data.level.names_in(*lang);
    let mut story = Story::with_names(&lines.collect::<String>(), &names);
    story.draws_tokens = has_tokens(state);
    story.draws_harm = is_broken;
    // What the last action leads to takes a moment.
    let seen = now.plus(if is_broken { Ms((now.0 / 8).max(1_000)) } else { Ms(400) });
    let frame = Frame { now: *now, told: story.seen_at(seen), travelled: 1.0 };
    Some(scene::without_grip(&story, Reveal::SoFar(frame), width, *lang))
}
