//! The row of buttons below a figure.

use super::step_list::step_list;
use crate::{
    figures::FigureProps,
    ui::{
        events::{FigureState, PageEvent},
        hooks::wants_less_motion,
        storage::Area,
    },
};
use fencelab_diagram::{
    controls::{Act, Figure},
    story::is_one_run,
    words::words,
};
use fencelab_lesson::record::{KeptText, key};
use yew::prelude::*;

pub(super) fn view(
    props: &FigureProps,
    figure: &Figure,
    act: &Callback<Act>,
    root: &NodeRef,
) -> Html {
    let (words, still) = (words(props.lang), props.still);
    let is_playing = figure.is_playing();
    let (back, on_back) =
        if figure.playing.is_some() { (words.stop, Act::Stop) } else { (words.reset, Act::Reset) };
    let on_play = act.reform(move |_: MouseEvent| match is_playing {
        true => Act::Pause,
        false => Act::Play(wants_less_motion()),
    });
    let (play, class) =
        if is_playing { (words.pause, "fl-main fl-playing") } else { (words.play, "fl-main") };
    let is_unchanged = on_back == Act::Reset && !figure.is_changed();
    let is_case = !props.setup.steps.is_empty();
    let arrows = is_case.then(|| step_list(props, figure, act).arrows());
    let step = button(words.step, "", still, act.reform(|_| Act::Step(wants_less_motion())));
    let [own, leave] =
        if props.setup.is_standalone { Default::default() } else { exits(props, figure, root) };
    let edit = (!props.setup.is_standalone).then(|| edit_button(props, figure, root));
    let [before_reset, after_own] = if props.setup.is_folded {
        let fold = html! {
            <details class="fl-more"><summary>{ words.more }</summary><div>{ step }{ leave }</div></details>
        };
        [Html::default(), fold]
    } else {
        [step, leave]
    };
    html! {
        <>
            { button(play, class, still, on_play) }
            { arrows }
            { before_reset }
            { edit }
            { button(back, "fl-back", is_unchanged, act.reform(move |_| on_back)) }
            { own }
            { after_own }
        </>
    }
}

/// Asks the page for the editor, with the figure as it is now. `web/styles/figure-editor.css` says which pages hide it.
fn edit_button(props: &FigureProps, figure: &Figure, root: &NodeRef) -> Html {
    let state = FigureState {
        text: figure.story.parsed.text().to_owned(),
        is_retold: figure.is_retold(),
        slider: figure.slider.handle(),
        typed: None,
    };
    let onclick = PageEvent::Edit(state).on_click(root);
    button(words(props.lang).edit, "fl-edit", props.still, onclick)
}

/// The button to the reader's last version, and those to the explorer and the lab.
fn exits(props: &FigureProps, figure: &Figure, root: &NodeRef) -> [Html; 2] {
    let (words, still) = (words(props.lang), props.still);
    let open = |text| PageEvent::Open(text).on_click(root);
    let key = key::edit(&props.lesson, &props.name);
    let on_explore = PageEvent::Explore(figure.text().to_owned()).on_click(root);
    let last_version = KeptText::load(&Area::Browser, &key).last_version();
    let has_own = !still && last_version.is_some_and(|own| own != figure.text());
    let own = button(words.own, if has_own { "" } else { "fl-hidden" }, still, open(None));
    let explore_class = if is_one_run(figure.text()) { "fl-hidden" } else { "fl-break" };
    let leave = html! {
        <>
            { button(words.explore, explore_class, still, on_explore) }
            { button(words.lab, "fl-open", still, open(Some(figure.text().to_owned()))) }
        </>
    };
    [own, leave]
}

fn button(
    label: &'static str,
    class: &'static str,
    disabled: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! { <button type="button" {class} {disabled} {onclick}>{ label }</button> }
}
