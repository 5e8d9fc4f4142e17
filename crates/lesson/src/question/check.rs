//! Checks a quiz by running it: exactly the right answers, and a timeline that refutes each wrong
//! one.

mod problem;
#[cfg(test)]
mod tests;

pub use problem::{Problem, ProblemCode};

use super::{
    change::Change,
    choose::{Choose, ChooseKind, ChooseOption},
    order::Order,
    quiz::{Kind, Question, Quiz},
    texts::TextRole,
};
use crate::{
    judge::{Grade, Reason, Start, judge, rules},
    text::Words,
    timeline::{
        expect::{advice_on_moment, holds},
        lines::has_line,
    },
};
use fencelab::{
    explore::STATES_MAX,
    timeline::parse,
    wording::{self, Lang},
};
use problem::{STEPS, WRONG_MAX, message};

/// Finds all problems of a quiz in a site with these languages.
#[must_use]
pub fn check(quiz: &Quiz, langs: &[Lang]) -> Vec<Problem> {
    let mut problems = Problems { langs, found: Vec::new() };
    problems.ids(&quiz.id, quiz.items.iter().map(|question| question.id.as_str()));
    for question in &quiz.items {
        let path = format!("{}/{}", quiz.id, question.id);
        problems.words(&path, question);
        problems.ids(&path, question.choices().iter().map(|choice| choice.id.as_str()));
        problems.lengths(&path, question);
        match &question.kind {
            Kind::Choose(choose) if choose.kind == ChooseKind::Marked => {
                let is_unmarked = question.right_choices().is_empty();
                problems.add_if(is_unmarked, ProblemCode::NoneMarked, &path);
            }
            Kind::Choose(choose) => problems.choose(&path, choose),
            Kind::Claim(_) => {
                let has_one_key = question.right_choices().len() == 1;
                problems.add_if(!has_one_key, ProblemCode::NotOneVerdict, &path);
            }
            Kind::Change(change) => problems.change(&path, change),
            Kind::Order(order) => problems.order(&path, order),
        }
        let has_no_choice = question.has_options() && question.choices().len() < 2;
        problems.add_if(has_no_choice, ProblemCode::OneAnswer, &path);
        problems.found.extend(all_right(question).map(|message| Problem {
            code: ProblemCode::AllRight,
            path,
            message,
        }));
    }
    problems.found
}

/// Says that a question asks nothing, if readers have to tick every option.
#[must_use]
pub fn all_right<Text>(question: &Question<Text>) -> Option<Words> {
    let Kind::Choose(choose) = &question.kind else { return None };
    let is_all_right = choose.has_several_answers()
        && choose.options.iter().all(|option| option.key.mark() == Some(true));
    is_all_right.then(|| Words::of(|lang| message(ProblemCode::AllRight, "", lang)))
}

struct Problems<'a> {
    langs: &'a [Lang],
    found: Vec<Problem>,
}

impl Problems<'_> {
    fn add(&mut self, code: ProblemCode, path: &str, detail: &Words) {
        let message = Words::of(|lang| message(code, detail.in_lang(lang), lang));
        self.found.push(Problem { code, path: path.to_owned(), message });
    }

    fn add_if(&mut self, is_so: bool, code: ProblemCode, path: &str) {
        if is_so {
            self.add(code, path, &Words::default());
        }
    }

    fn ids<'a>(&mut self, path: &str, ids: impl Iterator<Item = &'a str>) {
        let mut seen = Vec::new();
        for id in ids {
            self.add_if(seen.contains(&id), ProblemCode::SameId, &format!("{path}/{id}"));
            seen.push(id);
        }
    }

    fn words(&mut self, path: &str, question: &Question) {
        let mut lacks_reason = false;
        let mut is_missing = false;
        let mut names_others = false;
        let mut checked = question.clone();
        if question.is_prediction() {
            // Published lessons explain a prediction in one of their two languages.
            checked.explain = Words::default();
        }
        for (role, words) in checked.texts() {
            let is_left_out = words == Words::default();
            let needs_all_langs = match role {
                TextRole::Needed | TextRole::Answer => true,
                TextRole::Reason | TextRole::Optional => !is_left_out,
                TextRole::Verbatim => false,
            };
            lacks_reason |= role == TextRole::Reason && is_left_out;
            is_missing |= needs_all_langs && words.missing(self.langs).is_some();
            names_others |= role == TextRole::Answer && is_about_the_others(&words);
        }

        self.add_if(lacks_reason, ProblemCode::NoFeedback, path);
        self.add_if(is_missing, ProblemCode::MissingWords, path);
        self.add_if(names_others, ProblemCode::AboutTheOthers, path);
        self.add_if(asks_for_not(&question.stem), ProblemCode::AsksForNot, path);
    }

    fn lengths(&mut self, path: &str, question: &Question) {
        let choices = question.choices();
        for lang in self.langs {
            let lengths = choices.iter().map(|choice| choice.text.in_lang(*lang).chars().count());
            let differ = lengths.clone().max().unwrap_or(0) > 2 * lengths.min().unwrap_or(0);
            self.add_if(differ, ProblemCode::LengthsDiffer, &format!("{path} ({})", lang.as_tag()));
        }
    }

    fn choose(&mut self, path: &str, choose: &Choose) {
        let mut right = 0;
        let mut wrong = 0;
        for option in &choose.options {
            let path = format!("{path}/{}", option.choice.id);
            let timeline = choose.timeline_of(option);
            match holds(timeline, option.key.expects()) {
                Err(error) => self.add(ProblemCode::Unreadable, &path, &error.message),
                Ok(is_met) if option.key.mark() == Some(!is_met) => {
                    let advice = advice_on_moment(timeline, option.key.expects());
                    self.add(ProblemCode::WrongMark, &path, &advice);
                }
                Ok(true) => {
                    right += 1;
                    // The other kinds are about one run.
                    if choose.kind == ChooseKind::Answer {
                        self.orders(&path, timeline, option.key.expects());
                    }
                }
                Ok(false) => {
                    wrong += 1;
                    // A prediction's own run is shown next.
                    if !choose.kind.is_prediction() {
                        self.refutation(&path, option);
                    }
                }
            }
        }
        self.add_if(wrong == choose.options.len(), ProblemCode::NoRightAnswer, path);
        let is_ambiguous = right > 1 && !choose.has_several_answers();
        self.add_if(is_ambiguous, ProblemCode::SeveralRightAnswers, path);
        self.add_if(wrong > WRONG_MAX, ProblemCode::TooManyWrongAnswers, path);
    }

    fn refutation(&mut self, path: &str, option: &ChooseOption) {
        let Some(timeline) = &option.refute else {
            return self.add(ProblemCode::NoRefutation, path, &Words::default());
        };
        match holds(timeline, option.key.expects()) {
            // It has to parse on its own, because a learner can open it.
            Ok(false) => self.add_if(!parse(timeline).is_readable(), ProblemCode::Unreadable, path),
            Ok(true) => self.add(ProblemCode::RefutesNothing, path, &Words::default()),
            Err(error) => self.add(ProblemCode::Unreadable, path, &error.message),
        }
    }

    fn change(&mut self, path: &str, change: &Change) {
        let is_met_already = match holds(&change.timeline, &change.goal) {
            Ok(is_met) => is_met,
            Err(error) => return self.add(ProblemCode::Unreadable, path, &error.message),
        };
        for version in &change.controls.versions {
            if let Err(error) = holds(&version.timeline, &change.goal) {
                self.add(ProblemCode::Unreadable, path, &error.message);
            }
        }

        let is_there = |words: &String| has_line(&change.timeline, words);
        self.add_if(is_met_already, ProblemCode::ThereAlready, path);
        self.add_if(!change.keep.iter().all(is_there), ProblemCode::KeepsNothing, path);

        // `orders` says more about a solution that fails in another order.
        let grade = change.grade(&change.solution);
        let is_refused =
            grade.reason().is_some_and(|reason| !matches!(reason, Reason::AnotherOrder(..)));
        self.add_if(is_refused, ProblemCode::NoSolution, path);
        self.orders(path, &change.solution, &change.goal);
    }

    fn orders(&mut self, path: &str, timeline: &str, expects: &str) {
        let key = Start::with_goal(timeline, expects, STATES_MAX);
        let Some(&first) = key.ruled_out().first() else { return };
        let grade = judge(&key, &key.document, rules::EVERY_ORDER);
        let (code, harm) = match (&grade, grade.reason()) {
            (Grade::Pass(_), _) => return,
            (_, Some(Reason::AnotherOrder(harm, _))) => (ProblemCode::InOneOrderOnly, *harm),
            _ => (ProblemCode::Unexplored, first),
        };
        let harm = Words::of(|lang| wording::property(harm, lang).to_owned());
        self.add(code, path, &harm);
    }

    fn order(&mut self, path: &str, order: &Order) {
        self.ids(path, order.steps.iter().map(|step| step.id.as_str()));
        if !STEPS.contains(&order.steps.len()) {
            return self.add(ProblemCode::StepCount, path, &Words::default());
        }
        match holds(&order.timeline_of(&order.listed()), &order.goal) {
            Ok(is_met) => self.add_if(is_met, ProblemCode::ThereAlready, path),
            Err(error) => return self.add(ProblemCode::Unreadable, path, &error.message),
        }
        let has_solution = order.orders().iter().any(|places| order.is_right(places));
        self.add_if(!has_solution, ProblemCode::NoSolution, path);
    }
}

/// "All of the above": learners can guess that without knowing anything.
fn is_about_the_others(words: &Words) -> bool {
    let en = ["of the above", "of these", "both are right", "both are true", "neither of"];
    has_any(&words.in_lang(Lang::En).to_lowercase(), &en)
        || has_any(words.in_lang(Lang::Zh), &["以上", "都对", "都不对", "都错"])
}

/// "Which of these is not …?"
fn asks_for_not(stem: &Words) -> bool {
    let en = stem.in_lang(Lang::En).to_lowercase();
    let mut sentences = en.split_inclusive(['.', '?', ':']).map(str::trim_start);
    let is_negative = sentences.any(|sentence| {
        let asks_which = sentence.starts_with("which") || sentence.starts_with("what");
        asks_which && sentence.ends_with('?') && has_any(sentence, &[" not ", "n't ", " except "])
    });
    is_negative
        || has_any(stem.in_lang(Lang::Zh), &["哪个不", "哪项不", "哪一项不", "哪一个不", "哪种不"])
}

fn has_any(text: &str, phrases: &[&str]) -> bool {
    phrases.iter().any(|phrase| text.contains(phrase))
}
