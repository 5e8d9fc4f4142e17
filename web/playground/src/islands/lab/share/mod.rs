//! Permalinks, imports and exports of the lab. The page's loader creates the links and files on request.

mod slider_mark;

use super::{LabView, action::Action, model::Model};
use crate::{
    explorer::{Assumptions, Example},
    ui::{
        events::{ExportRequest, PageEvent, SharedState},
        menu::drop_down,
        props::to_object,
        share::buttons,
        words::words,
    },
};
use fencelab::{program::Instruction, time::Ms, wording};
use fencelab_diagram::story::one_run_comment;
use serde::Deserialize;
use yew::prelude::*;

/// What a permalink contains.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub struct Opened {
    /// The text of the timeline.
    pub text: String,
    /// The text of the pinned run.
    pub pinned: Option<String>,
    /// The position of the playhead.
    pub at: Option<Ms>,
    /// The order of the text's events that the picture shows, as a timeline.
    pub example: Option<String>,
}

impl Opened {
    /// The editor of a lesson's text, in the state of the permalink.
    pub(crate) fn model(&self, original: &str, lang: wording::Lang) -> Model {
        let mut model = Model::new(original, &self.text);
        if let Some(text) = self.example.clone() {
            model =
                model.on_example(Example { text, title: words(lang).example_of_link.to_owned() });
        }
        model.at(self.pinned.as_deref(), self.at)
    }
}

/// A text from the page. The count tells apart two imports of the same text.
#[derive(Clone, PartialEq, Debug)]
pub struct Given {
    text: String,
    count: u32,
}

impl Given {
    /// A new import of `text`, after `last`.
    #[must_use]
    pub fn after(last: Option<&Self>, text: String) -> Self {
        Self { text, count: last.map_or(0, |last| last.count) + 1 }
    }
}

/// Opens each text that the page passes in.
#[hook]
pub fn use_given(given: &Option<Given>, model: &UseReducerHandle<Model>) {
    let dispatcher = model.dispatcher();
    use_effect_with(given.clone(), move |given| {
        if let Some(given) = given {
            dispatcher.dispatch(Action::Open(given.text.clone()));
        }
    });
}

/// Notifies the page of each change; of a drag, when it ends.
#[hook]
pub fn use_changes(
    root: &NodeRef,
    name: &str,
    model: &UseReducerHandle<Model>,
    assumptions: Option<Assumptions>,
) {
    let (root, name, now) = (root.clone(), name.to_owned(), model.clone());
    let pinned = model.pinned.as_ref().map(|pinned| pinned.story.source().text().to_owned());
    let stand = model.stand.filter(|_| !model.is_playing());
    let state =
        (model.text.clone(), pinned, stand, example(model), assumptions, model.drag.is_none());
    use_effect_with(state, move |(.., assumptions, settled)| {
        if *settled {
            PageEvent::LabChange(shared_state(&name, &now, assumptions.as_ref())).send_from(&root);
        }
    });
}

/// The menu "Share". The page shows the result below its buttons.
pub(super) fn menu(parts: &LabView) -> Html {
    let name = parts.props.name.clone();
    let model = parts.model.clone();
    let lang = parts.context.lang;
    let assumptions = parts.assumed.for_link();
    let request = move |format| {
        export_request(format, shared_state(&name, &model, assumptions.as_ref()), &model, lang)
    };
    let words = parts.context.words();
    let buttons = (!parts.props.still).then(|| buttons(&words.formats, Box::new(request)));
    let note = html! { <p hidden={parts.model.example.is_none()}>{ words.shares_example }</p> };
    drop_down(words.share, html! { <>{ note }{ buttons.unwrap_or_default() }</> })
}

fn export_request(
    format: String,
    mut state: SharedState,
    model: &Model,
    lang: wording::Lang,
) -> ExportRequest {
    if !model.is_current() {
        return ExportRequest { state, format, ..ExportRequest::default() };
    }

    let slider = model.slider.handle();
    let figure = slider_mark::for_figures(&figure_text(model, lang), slider);
    match (format.as_str(), slider) {
        ("link", Some(slider)) => state.text = slider_mark::for_lab(&model.story, slider),
        ("tl", Some(_)) => state.text.clone_from(&figure),
        _ => {}
    }
    // The trace is long, and no other format needs it.
    let trace = (format == "trace").then(|| lines(model, lang));
    ExportRequest { state, figure: Some(figure), trace, format }
}

/// A figure can't show a program, so others get the run that's in the picture.
fn figure_text(model: &Model, lang: wording::Lang) -> String {
    let text = model.story.parsed.text();
    let workers = model.document.program().into_iter().flat_map(|program| &program.workers);
    let mut instructions = workers.flat_map(|worker| &worker.code);
    let has_condition = instructions.any(|it| matches!(it, Instruction::Unless(..)));
    if has_condition { format!("{}\n{text}", one_run_comment(lang)) } else { text.to_owned() }
}

/// The events, one per line.
fn lines(model: &Model, lang: wording::Lang) -> String {
    let cast = model.story.cast();
    let mut lines = String::new();
    for event in &model.story.run.events {
        let (at, place) = (event.at.to_string(), wording::place(event.kind.place(), cast, lang));
        let sentence = model.story.event_sentence(event, lang);
        lines += &[at.as_str(), "\t", place.as_str(), "\t", sentence.as_str(), "\n"].concat();
    }
    lines
}

fn shared_state(name: &str, model: &Model, assumptions: Option<&Assumptions>) -> SharedState {
    SharedState {
        name: name.to_owned(),
        text: model.text.clone(),
        pinned: model.pinned.as_ref().map(|pinned| pinned.story.source().text().to_owned()),
        at: model.stand.map(|stand| stand.at),
        assumptions: assumptions.map(to_object).unwrap_or_default(),
        example: example(model),
    }
}

/// The order that the picture shows, unless it's of an earlier text.
fn example(model: &Model) -> Option<String> {
    model.example.as_ref().filter(|_| !model.is_example_old).map(|example| example.text.clone())
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab_diagram::{
        controls::{NOTHING, Setup, planned},
        story::Story,
    };

    #[test]
    fn a_shared_run_has_controls_only_if_its_program_has_no_condition() {
        let controls = |last_step: &str, lang| {
            let text = format!(
                "lock L  lease 10s\nstore S  accepts token > seen\nworker A, B:\n  acquire\n  write \"a\"\n  {last_step}\n"
            );
            let figure = figure_text(&Model::new(&text, &text), lang);
            let setup = planned(&figure, Setup::default());
            (setup.handle != Some(NOTHING), setup.store.is_some())
        };
        for lang in wording::Lang::ALL {
            assert!(controls("write \"b\"", lang).1);
            assert_eq!(controls("if accepted: write \"b\"", lang), (false, false));
        }
    }

    #[test]
    fn a_shared_run_that_meets_its_goals_is_headed_by_them() {
        let text =
            "store Paid = \"0\"\nworker A:\n  write +30\nalways Paid <= 30\nfinally Paid = 30\n";
        let figure = figure_text(&Model::new(text, text), wording::Lang::En);
        assert_eq!(
            wording::Lang::ALL.map(|lang| Story::with_names(&figure, &[]).sentence(lang)),
            [
                "Paid始终不超过30，符合要求。Paid最后等于30，符合要求。",
                "Paid is always at most 30, as it should be. Paid is 30 at the end, as it should be."
            ]
        );
    }
}
