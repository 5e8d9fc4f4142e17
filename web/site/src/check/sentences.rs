//! Executes what figures say about their outcomes, in each state that a reader can bring them into.

use crate::{
    check::report::Report,
    content::{book::Book, figure::Figure, spot},
    problem::Problem,
};
use fencelab::{Headline, Run, timeline::parse};
use fencelab_lesson::holds;
use fencelab_playground::{Setup, sweep};
use std::{cell::RefCell, collections::BTreeSet};

/// Checks each figure that has `[figures.NAME.outcomes]`.
pub fn check(book: &Book, report: &mut Report) {
    for (_, lesson) in book.prose() {
        for (name, text) in &lesson.timelines {
            let figure = lesson.figure(name);
            // A setup that fails is reported when the figure's page is made.
            if !figure.outcomes.is_empty()
                && let Ok(setup) = lesson.setup(name, text, book.langs[0])
            {
                report.counts.add("sentences of figures", figure.outcomes.len());
                let place = spot::of(&lesson.file, &format!("figures.{name}.outcomes"));
                report
                    .problems
                    .extend(first_problem(&figure, text, setup).map(|why| why.at(place)));
            }
        }
    }
}

fn first_problem(figure: &Figure, text: &str, setup: Setup) -> Option<Problem> {
    let reached = RefCell::new(BTreeSet::new());
    let found = sweep(text, setup, |text: &str, run: &Run| {
        let outcome = Headline::of(&parse(text), run).as_text();
        reached.borrow_mut().insert(outcome);
        untrue(figure, outcome, text)
    });
    if let Some((problem, _)) = found {
        return Some(problem);
    }
    let unused = figure.outcomes.keys().find(|word| !reached.borrow().contains(word.as_str()))?;
    let reached = Vec::from_iter(reached.take()).join(", ");
    Some(Problem::new(
        format!("the figure never has the outcome `{unused}`. It can have: {reached}"),
        format!("这张图不会出现结果“{unused}”。可能出现的是：{reached}"),
    ))
}

/// What's wrong with the figure's sentence for this state of its text.
fn untrue(figure: &Figure, outcome: &str, text: &str) -> Option<Problem> {
    let Some(sentence) = figure.outcomes.get(outcome) else {
        return Some(Problem::new(
            format!("add a sentence for the outcome `{outcome}`. A reader can get here:\n{text}"),
            format!("给结果“{outcome}”也写一句话。读者可以把图改成这样：\n{text}"),
        ));
    };
    let is_true = !sentence.claim.trim().is_empty() && holds(text, &sentence.claim) == Ok(true);
    (!is_true).then(|| {
        Problem::new(
            format!(
                "`{outcome}` needs a `claim` of `expect` lines that is true here, too:\n{text}"
            ),
            format!("“{outcome}”的claim要写成expect行，而且在这里也要成立：\n{text}"),
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::wording::Lang;
    use std::collections::BTreeMap;

    const LATE: &str = "lock L\nstore S\n0s A acquire\n1s A pause 18s\n2s A write \"a\"\n11s B acquire\n13s B write \"b\"";
    const TRUE: &str = r#"
        handle = "A pause"
        accepts = []
        outcomes.in-order = { text = "x", claim = 'expect S = "b"' }
        outcomes.let-in = { text = "x", claim = 'expect S = "b"' }
        outcomes.overwritten = { text = "x", claim = 'expect S = "a"' }
    "#;

    fn problem(settings: &str) -> String {
        let figure: Figure = toml::from_str(settings).expect("it's a figure");
        let setup = figure.setup(LATE, &BTreeMap::new(), Lang::En).expect("it fits");
        first_problem(&figure, LATE, setup).map(|why| why.to_string()).unwrap_or_default()
    }

    #[test]
    fn each_outcome_needs_a_sentence_that_is_true_wherever_it_is_shown() {
        assert_eq!(problem(TRUE), "");
        let only_at_first = TRUE.replace("= \"a\"'", "= \"a\" at 19s'");
        assert!(problem(&only_at_first).contains("`overwritten` needs a `claim`"));
        assert!(
            problem(&TRUE.replace("let-in", "doubled"))
                .contains("add a sentence for the outcome `let-in`")
        );
        let unused = format!("{TRUE}outcomes.doubled = {{ text = \"x\", claim = \"\" }}");
        assert!(problem(&unused).contains("never has the outcome `doubled`"));
    }
}
