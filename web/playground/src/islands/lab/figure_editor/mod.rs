//! What "Edit" shows in a figure's place: the lab's picture and text, and the story's main numbers.
//!
//! `web/styles/figure-editor.css` arranges the parts.

pub mod figure_story;

use super::{
    LabView,
    action::Action,
    change::{self, denied, inspector, moved, policy},
    head, text,
};
use crate::ui::{
    events::{FigureState, PageEvent},
    list::each,
    note::unsaved_warning,
};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    say,
    sim::Place,
    timeline::ast::{Action as Do, AskKind, Statement},
    verdict::Impact,
};
use fencelab_diagram::story::{HandleId, Story, names_with_articles};
use figure_story::EditedFigure;
use yew::prelude::*;

/// This many fields fit side by side on a phone. Any other number has the slider and the text.
const FIELDS_MAX: usize = 3;

pub(super) fn view(
    parts: &LabView,
    figure: &EditedFigure,
    outcome: (String, Impact),
    picture: Html,
    root: &NodeRef,
) -> Html {
    let LabView { model, context, .. } = *parts;
    let words = context.words();
    let fields = main_numbers(&model.story).into_iter().map(|handle| field(parts, handle));
    let is_changed = *model.text != *model.original;
    // If an edit makes a denied worker write anyway, a verdict would mislead. The offer takes its place.
    let offer = denied::view(parts)
        .filter(|_| Story::with_names(&model.original, &[]).ignored_denial().is_none());
    html! {
        <div class="fl-figure-editor" data-denied={offer.is_some().then_some("")}>
            <div class="fl-editor-head">
                { unsaved_warning(parts.autosave.is_saved(), context.lang) }
                { offer.unwrap_or_else(|| verdict(parts, figure, outcome)) }
            </div>
            { picture }
            <div class="fl-fields" role="group" aria-label={words.numbers}>{ each(fields) }</div>
            { moved::view(parts) }
            { text::view(parts, None) }
            <div class="fl-editor-rest">
                <div>{ change::notes(model, context) }</div>
                <div class="fl-policies">{ policy::view(parts) }</div>
            </div>
            <div class="fl-lab-foot">
                { back_buttons(parts) }
                { parts.button("reset", fencelab_diagram::words::words(context.lang).reset, is_changed.then_some(Action::Reset)) }
                <button type="button" name="done" onclick={close(parts, figure, root)}>{ words.done }</button>
            </div>
        </div>
    }
}

/// The headline, with the figure's names.
fn verdict(
    parts: &LabView,
    figure: &EditedFigure,
    (mut sentence, impact): (String, Impact),
) -> Html {
    let LabView { model, context, .. } = *parts;
    if impact != Impact::Nothing && !model.document.is_program() {
        let named = Story::with_names(&model.text, &names_with_articles(&figure.names));
        if let Some(resent) = named.resend_sentence(context.lang) {
            return head::view(parts, &resent, Impact::Risk);
        }
        sentence = named.capitalised(named.sentence(context.lang), context.lang);
    }
    head::view(parts, &sentence, impact)
}

/// Undo, and the reader's last version while the editor shows another text. The next change will replace that version.
fn back_buttons(parts: &LabView) -> Html {
    let LabView { model, context, .. } = *parts;
    let own = parts.autosave.last_version().filter(|own| own != model.settled_text());
    let offers_undo = model.can_undo() || own.is_none();
    let own_label = fencelab_diagram::words::words(context.lang).own;
    html! {
        <>
            if offers_undo { { parts.button("undo", context.words().undo, model.can_undo().then_some(Action::Undo)) } }
            if let Some(own) = own { { parts.button("own", own_label, Some(Action::Follow(own))) } }
        </>
    }
}

/// What learners ask about: the lease, how long the first client takes, and when the second one comes.
fn main_numbers(picture: &Story) -> Vec<&Handle> {
    let request = second_clients_request(picture);
    let lengths_max = if request.is_some() { FIELDS_MAX - 1 } else { FIELDS_MAX };

    let mut numbers: Vec<&Handle> = picture
        .handles
        .iter()
        .filter(|handle| handle.is_written() && handle.kind != HandleKind::Start)
        .collect();
    numbers.sort_by_key(|handle| {
        !matches!(handle.kind, HandleKind::LeaseEnd | HandleKind::PauseEnd | HandleKind::JobEnd)
    });
    numbers.truncate(lengths_max);
    numbers.extend(request);
    numbers
}

/// The second client's last `acquire`. Its earlier ones are usually denied tries.
fn second_clients_request(picture: &Story) -> Option<&Handle> {
    let is_acquire = |handle: &&Handle| {
        let line = picture.timeline().lines.iter().find(|line| line.number == handle.line);
        let statement =
            line.map(|line| &line.statement).filter(|_| handle.kind == HandleKind::Start);
        matches!(statement, Some(Statement::Do(_, Do::Ask(ask))) if ask.kind == AskKind::Acquire)
    };
    let mut requests = picture.handles.iter().filter(is_acquire);
    let first_client = requests.next()?.place;
    let second_client = requests.clone().find(|request| request.place != first_client)?.place;
    requests.rfind(|request| request.place == second_client)
}

/// The only start among the main numbers is that of a request for the lock.
fn field(parts: &LabView, handle: &Handle) -> Html {
    let LabView { model, context, .. } = *parts;
    let (HandleKind::Start, Place::Client(client)) = (handle.kind, handle.place) else {
        return inspector::field(model, context, handle);
    };
    let who = model.story.cast().client(client);
    let name = say!(context.lang, zh: "{who}申请锁的时刻", en: "When {who} asks for the lock");
    let id = HandleId::of(handle);
    inspector::named_number(model, context, handle, name, move |value| Action::Set(id, value))
}

/// Asks the page for the figure again. `typed` is what the next "Edit" goes on with, since it may have a mistake.
fn close(parts: &LabView, figure: &EditedFigure, root: &NodeRef) -> Callback<MouseEvent> {
    let model = parts.model.clone();
    let original = parts.props.text.clone();
    let figure = figure.clone();
    let root = root.clone();
    Callback::from(move |_| {
        let state = figure.after(&model, &original);
        let typed = (!model.takes_statements()).then(|| model.text.clone());
        PageEvent::EditDone(FigureState { slider: None, typed, ..state }).send_from(&root);
    })
}
