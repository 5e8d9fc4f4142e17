//! The parts of a lesson that other sites can show in a frame.

use crate::{content::lesson::Lesson, problem::Problem};
use fencelab::wording::Lang;
use fencelab_lesson::{
    bilingual,
    question::{Question, Quiz},
};
use std::collections::BTreeMap;

impl Lesson {
    /// The figures, questions and quizzes that have a page for frames, by the name of that page.
    ///
    /// # Errors
    /// When two of them have the same name.
    pub fn embeds(&self) -> Result<BTreeMap<String, Embed<'_>>, Problem> {
        let of_blocks = self.block_figures.iter().flat_map(BTreeMap::keys);
        let figures = self.timelines.keys().chain(of_blocks);
        let mut all: BTreeMap<_, _> = figures.map(|name| (name.clone(), Embed::Figure)).collect();
        // A prediction's timeline may have the same name.
        let predictions = self.predictions.iter().map(|(id, item)| {
            (format!("predict-{}", item.id), self.embedded_predictions.get(id).unwrap_or(item))
        });
        let questions = self.items().map(|item| (self.question_name(item).clone(), item));
        for (name, item) in predictions.chain(questions) {
            if all.insert(name.clone(), Embed::Question(item)).is_some() {
                return Err(Problem::new(bilingual!(
                    zh: "时间线和题目都叫“{name}”：给其中一个改名",
                    en: "`{name}` is a timeline and a question: give one of them another name",
                ))
                .at(self.place_of(&name)));
            }
        }

        // A case has a page of its own, so that a published figure keeps its size when it gets steps.
        let cases =
            Lang::ALL.into_iter().flat_map(|lang| self.cases(lang)).map(|(figure, _)| figure);
        for figure in cases.chain(self.connections.keys()) {
            let name = case_page(figure);
            if let Some(Embed::Figure | Embed::Question(_)) =
                all.insert(name.clone(), Embed::Case(figure))
            {
                return Err(Problem::new(bilingual!(
                    zh: "“{name}”是案例“{figure}”的网址：请换一个名字",
                    en: "`{name}` is the address of the case `{figure}`: choose another name",
                ))
                .at(self.place_of(&name)));
            }
        }

        // Quizzes got their pages last, so any other part keeps its name.
        for quiz in self.quizzes.values() {
            let names = [quiz.id.clone(), format!("quiz-{}", quiz.id)];
            if let Some(name) = names.into_iter().find(|name| !all.contains_key(name)) {
                all.insert(name, Embed::Quiz(quiz));
            }
        }
        Ok(all)
    }
}

/// What a frame in another site can show of a lesson.
pub enum Embed<'a> {
    /// The figure of a timeline that has the embed's name.
    Figure,
    /// The timeline or the connections with this name, and their steps.
    Case(&'a str),
    Question(&'a Question),
    Quiz(&'a Quiz),
}

/// The name of the page that shows a figure with its steps in a frame.
pub fn case_page(figure: &str) -> String {
    format!("case-{figure}")
}
