//! The course's beliefs, which an option on anybody's page can name.

use fencelab::wording::Lang;
use fencelab_lesson::{question::Question, review::BeliefView};
use std::collections::BTreeMap;

/// Each text is there in Chinese, and then in English.
struct CourseBelief {
    id: &'static str,
    belief: [&'static str; 2],
    answer: [&'static str; 2],
    fix: [&'static str; 2],
}

const BELIEFS: &[CourseBelief] = include!(concat!(env!("OUT_DIR"), "/beliefs.rs"));

/// The beliefs of the course that these questions name, by id. They have no figure and no section.
#[must_use]
pub fn course_beliefs(questions: &[Question<String>], lang: Lang) -> BTreeMap<String, BeliefView> {
    let text = |[zh, en]: [&str; 2]| if lang == Lang::Zh { zh } else { en }.to_owned();
    let view = |known: &CourseBelief| BeliefView {
        belief: text(known.belief),
        answer: text(known.answer),
        fix: text(known.fix),
        figure: None,
        section: None,
    };
    let is_named =
        |known: &&CourseBelief| questions.iter().any(|question| question.offers(known.id));
    BELIEFS.iter().filter(is_named).map(|known| (known.id.to_owned(), view(known))).collect()
}

/// The course's id that this one misspells. Any other id is the author's own.
pub fn misspelt(id: &str) -> Option<&'static str> {
    let distance = |known: &&str| strsim::osa_distance(&id.to_lowercase().replace('_', "-"), known);
    let closest = BELIEFS.iter().map(|known| known.id).min_by_key(distance)?;
    // Short words are often a letter apart.
    (closest != id && distance(&closest) <= closest.len() / 6).then_some(closest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_belief_has_the_tokens_or_the_prices_of_our_own_story() {
        for CourseBelief { id, belief, answer, fix } in BELIEFS {
            let words = [*belief, *answer, *fix].concat().concat();
            for ours in ["41", "42", "90", "95", "price", "价格"] {
                assert!(!words.contains(ours), "{id} says {ours}");
            }
        }
    }
}
