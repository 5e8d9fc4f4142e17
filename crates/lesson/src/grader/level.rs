//! A level as an exercise: an answer is judged like one of its patches.

use super::outcome::Outcome;
use crate::{level::Level, timeline::expect::holds};
use fencelab::{
    explore::{Answer, STATES_MAX, game::Game},
    say,
    wording::Lang,
};

/// What a level asks of its program.
pub struct LevelRules {
    pub level: Box<Level>,
    /// The `expect` lines for a run of the workers in turn.
    pub result: String,
}

impl LevelRules {
    /// Grades a program without errors by the level's property, with its faults.
    pub fn grade(&self, text: &str, lang: Lang) -> Outcome {
        let undecided = || {
            Outcome::Stopped(say!(lang,
                zh: "没能按这一关的规则试完所有顺序，没有结论。",
                en: "Not all orders could be tried by the level's rules, so there's no answer."))
        };
        let Some(game) = self.level.terms().and_then(|terms| Game::new(text, terms)) else {
            return undecided();
        };
        let must = self.level.must.in_lang(lang);
        match game.answer(STATES_MAX) {
            Answer::Safe => {}
            Answer::Broken => {
                return Outcome::Fail(say!(lang,
                    zh: "换个顺序，这一条仍会被违反：{must}",
                    en: "Some order still breaks this: {must}"));
            }
            Answer::Stopped | Answer::NothingToBreak => return undecided(),
        }
        let Some((in_turn, _)) = game.timeline(&game.in_turn()) else { return undecided() };
        if holds(&in_turn, &self.result) != Ok(true) {
            let result = self.result.trim().replace('\n', "; ");
            return Outcome::Fail(say!(lang,
                zh: "安全，但worker依次运行时得不到应有的结果：{result}",
                en: "It's safe, but when the workers run in turn, it misses the result: {result}"));
        }
        let condition = self.level.condition(lang);
        Outcome::Pass(say!(lang,
            zh: "只要{condition}，任何顺序都满足这一条：{must}",
            en: "As long as {condition}, this holds in every order: {must}"))
    }
}
