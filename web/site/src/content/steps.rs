//! Connects the cases in a lesson's prose with their figures.

use crate::{
    content::{
        connections::{Connections, Story},
        lesson::Lesson,
        prose::Directive,
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::{WrongStep, step_events};

impl Lesson {
    /// The name and the text of the timeline that a directive shows, at once or after a guess.
    pub fn timeline_of(&self, directive: &Directive, lang: Lang) -> Option<(&String, &String)> {
        match directive.name.as_str() {
            "timeline" => self.timeline(&directive.argument, lang),
            "predict" => {
                let predicted = self.predictions.get(&directive.argument)?.timeline()?;
                self.timelines.iter().find(|(_, text)| *text == predicted)
            }
            _ => None,
        }
    }

    /// The figure of connections that a directive shows.
    pub fn connections_of(&self, directive: &Directive) -> Option<&Connections> {
        self.connections.get(&directive.argument).filter(|_| directive.name == "sql")
    }

    /// The directives that have steps, each with the name of its figure.
    pub fn cases(&self, lang: Lang) -> impl Iterator<Item = (&String, &Directive)> {
        let cases = self.prose(lang).directives().filter(|directive| !directive.steps.is_empty());
        cases.filter_map(move |case| match self.timeline_of(case, lang) {
            Some((name, _)) => Some((name, case)),
            None => self.connections_of(case).map(|_| (&case.argument, case)),
        })
    }

    /// For each step of a case, the number of its timeline's event, or of its connection's turn.
    ///
    /// # Errors
    /// The first step that the figure doesn't bear out.
    pub fn step_events(&self, case: &Directive, lang: Lang) -> Result<Vec<u32>, Problem> {
        let Some((_, text)) = self.timeline_of(case, lang) else {
            return Ok(self.story(case, lang)?.last_turns);
        };
        let events = step_events(text, &event_names(case))
            .map_err(|wrong| self.at_step(wrong, case, lang))?;
        Ok(events.iter().map(|event| event.0).collect())
    }

    /// The order in which a case's connections run. It's empty for any other directive.
    ///
    /// # Errors
    /// As [`Self::step_events`].
    pub fn story(&self, case: &Directive, lang: Lang) -> Result<Story, Problem> {
        let Some(connections) = self.connections_of(case) else { return Ok(Story::default()) };
        connections.story(&event_names(case)).map_err(|wrong| self.at_step(wrong, case, lang))
    }

    fn at_step(&self, wrong: WrongStep, case: &Directive, lang: Lang) -> Problem {
        Problem::from(wrong.message).at(self.prose(lang).place(case.steps[wrong.index].line))
    }
}

fn event_names(case: &Directive) -> Vec<&str> {
    case.steps.iter().map(|step| step.event.as_str()).collect()
}
