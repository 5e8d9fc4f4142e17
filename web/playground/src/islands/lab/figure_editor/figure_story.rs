//! The text that "Edit" shows for a figure, and the text that the figure gets back.

use crate::{
    islands::lab::{model::Model, names::renamed},
    ui::events::FigureState,
};
use fencelab::{
    ids::Cast,
    run::without_expectations,
    timeline::{Edit, Parsed, PieceKind, ast::Span, parse, spell_name},
};
use fencelab_diagram::story::{HandleId, Story, without_article};
use fencelab_lesson::rename;
use serde::Deserialize;

/// The figure whose place an editor has taken.
#[derive(Clone, PartialEq, Debug, Default, Deserialize)]
#[serde(default)]
pub struct EditedFigure {
    /// The figure as the reader left it.
    pub state: FigureState,
    /// The heading that it stands under. May be empty.
    pub section: String,
    /// Names in the page's timeline, and what the figure calls them.
    pub names: Vec<(String, String)>,
}

impl EditedFigure {
    /// The editor at first. `original` is the page's timeline.
    pub fn model(&self, original: &str) -> Model {
        let model = Model::new(&self.named_story(original), &self.first_text());

        // The story has other lines than the figure's text, but the same handles.
        let old = Story::with_names(&self.state.text, &[]).handles;
        let place = old.iter().position(|handle| Some(HandleId::of(handle)) == self.state.slider);
        let slider = place.and_then(|place| model.story.handles.get(place)).map(HandleId::of);
        model.of_figure(slider, self.state.typed.clone())
    }

    fn first_text(&self) -> String {
        if self.state.is_retold {
            self.state.text.clone()
        } else {
            self.named_story(&self.state.text)
        }
    }

    /// The story with its section as the first line, by which the lab calls its draft.
    fn named_story(&self, text: &str) -> String {
        let story = story_to_edit(text, &self.names);
        if self.section.is_empty() { story } else { format!("# {}\n{story}", self.section) }
    }

    /// The figure after the editor: the last timeline without a mistake.
    pub fn after(&self, model: &Model, original: &str) -> FigureState {
        let text = model.own_story.parsed.text();
        if *text == *model.original || model.own_story.is_of_other_text() {
            FigureState { text: original.to_owned(), ..FigureState::default() }
        } else if text == self.first_text() {
            self.state.clone()
        } else {
            FigureState { text: text.to_owned(), is_retold: true, ..FigureState::default() }
        }
    }
}

/// A lesson's timeline with the names of its picture. Its comments and expectations would be untrue after an edit.
#[must_use]
pub fn story_to_edit(text: &str, names: &[(String, String)]) -> String {
    let mut parsed = parse(text);
    for span in remarks(&parsed).into_iter().rev() {
        let shorter = Edit { span, text: String::new() }.apply(parsed.text());
        // An expectation such as `storage accepts` also causes its write.
        parsed = with_same_run(&parsed, &shorter).unwrap_or(parsed);
    }
    for pair in renames(&parsed.timeline.cast, names) {
        parsed = with_same_run(&parsed, &renamed(parsed.text(), &vec![pair])).unwrap_or(parsed);
    }

    let lines = parsed.text().lines().map(str::trim_end).filter(|line| !line.is_empty());
    lines.map(|line| narrowed(line) + "\n").collect()
}

/// Lessons put two spaces between a declaration's settings, with which the line would wrap on a phone.
fn narrowed(line: &str) -> String {
    if !line.starts_with("lock ") && !line.starts_with("store ") {
        return line.to_owned();
    }
    let mut parts: Vec<String> = line.split('"').map(str::to_owned).collect();
    for unquoted in parts.iter_mut().step_by(2) {
        *unquoted = unquoted.replace("  ", " ");
    }
    parts.join("\"")
}

fn with_same_run(old: &Parsed, text: &str) -> Option<Parsed> {
    let new = parse(text);
    let [before, after] = [old, &new].map(|parsed| without_expectations(&parsed.timeline));
    let [steps_before, steps_after] = [&before, &after]
        .map(|run| run.events.iter().map(|event| (event.at, std::mem::discriminant(&event.kind))));
    (new.is_readable() && steps_before.eq(steps_after)).then_some(new)
}

/// The comments and expectations, in text order.
fn remarks(parsed: &Parsed) -> Vec<Span> {
    let mut spans = Vec::new();
    for line in parsed.pieces.split(|piece| piece.kind == PieceKind::Newline) {
        let Some(first) = line.first() else { continue };
        let number = parsed.line_of(first.span.start);
        let is_expect = parsed.timeline.expects.iter().any(|expect| expect.number == number);
        let has_remark = line
            .iter()
            .any(|piece| parsed.is_about_figure(piece) && piece.kind == PieceKind::Quoted);

        let code_end = line.iter().position(|piece| piece.kind == PieceKind::Comment);
        let (code, comment) = line.split_at(code_end.unwrap_or(line.len()));
        let start =
            code.iter().find(|piece| is_expect || (piece.kind == PieceKind::Arrow && !has_remark));
        spans.extend(start.zip(code.last()).map(|(start, end)| start.span.to(end.span)));
        spans.extend(comment.first().map(|comment| comment.span));
    }
    spans
}

/// Each name and value that the picture shows differently, as a text spells them.
fn renames(cast: &Cast, names: &[(String, String)]) -> Vec<(String, String)> {
    let mut shown = cast.clone();
    rename(&mut shown, names);

    let mut pairs = Vec::new();
    let [old, new] = [cast, &shown]
        .map(|cast| [&cast.locks, &cast.clients, &cast.stores, &cast.rows, &cast.tasks]);
    for (old, new) in
        old.into_iter().flatten().zip(new.into_iter().flatten()).filter(|(old, new)| old != new)
    {
        pairs.push((spell_name(old), spell_name(&without_article(new))));
    }
    let [old, new] = [cast, &shown].map(|cast| cast.values.iter().chain(&cast.keys));
    for (old, new) in old.zip(new).filter(|(old, new)| old != new) {
        pairs.push((format!("\"{old}\""), format!("\"{new}\"")));
    }
    pairs
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::islands::lab::action::Action;
    use fencelab::edit::drag::HandleKind;
    use std::rc::Rc;
    use yew::Reducible;

    const LESSON: &str = "# A is late.\nlock L  lease 10s\nstore S\n\n0s A acquire -> token=1 # first\n1s A pause 20s\n\
                          2s A write \"old\" to S\n11s B acquire -> storage accepts\nexpect S = \"old\"\n";

    fn figure(text: &str) -> EditedFigure {
        let names = [("L", "锁"), ("S", "the database"), ("old", "price 90")];
        EditedFigure {
            state: FigureState {
                text: text.to_owned(),
                is_retold: false,
                slider: Some(HandleId { kind: HandleKind::Start, line: 7 }),
                typed: None,
            },
            section: "A late write".to_owned(),
            names: names.map(|(old, new)| (old.to_owned(), new.to_owned())).to_vec(),
        }
    }

    #[test]
    fn the_editor_has_the_figures_names_numbers_and_slider() {
        let model = figure(&LESSON.replace("20s", "5s")).model(LESSON);
        let story = "# A late write\nlock 锁 lease 10s\nstore database\n0s A acquire\n1s A pause 5s\n2s A write \"price 90\" to database\n\
                     11s B acquire -> storage accepts\n";
        assert_eq!(model.text, story);
        assert_eq!(*model.original, story.replace("5s", "20s"));
        assert_eq!(model.slider.handle(), Some(HandleId { kind: HandleKind::Start, line: 6 }));
    }

    #[test]
    fn the_figure_gets_back_its_own_text_unless_the_story_was_edited() {
        let figure = figure(&LESSON.replace("20s", "5s"));
        let model = Rc::new(figure.model(LESSON));
        assert_eq!(figure.after(&model, LESSON), figure.state);

        let edited = model.text.replace("5s", "7s");
        let model =
            model.reduce(Action::Type(edited.clone())).reduce(Action::Type("A pasue".to_owned()));
        assert_eq!(
            figure.after(&model, LESSON),
            FigureState { text: edited, is_retold: true, ..FigureState::default() }
        );
        assert_eq!(figure.after(&model.reduce(Action::Reset), LESSON).text, LESSON);
    }
}
