//! The verdicts: goals, violated properties, each with a button that highlights the events blamed for it, and a
//! collapsible list of the others.

use crate::{
    islands::lab::{action::Action, context::Context, model::Model},
    surface::{Input, ShapeListener},
};
use fencelab::{printable::Printable, timeline::ast::Goal, verdict::Verdict, wording};
use fencelab_diagram::{
    paint::{Target, shape::Shape},
    words::colon,
};
use std::rc::Rc;

pub fn view(model: &Model, context: &Context) -> Shape {
    let words = context.words();
    let all = &model.story.run.verdicts;
    let items = |holds: bool| {
        let some = all.iter().filter(move |verdict| verdict.holds() == holds);
        Shape::new("ul").with_all(some.map(|verdict| item(model, context, verdict)))
    };
    let kept = all.iter().filter(|verdict| verdict.holds()).count();
    let goals = model.story.parsed.timeline.goals.iter().map(|it| goal(model, context, it));
    let title = if model.document.is_program() && model.example.is_none() {
        "fl-title"
    } else {
        "fl-hidden"
    };
    let passed = [words.passed, colon(context.lang), &kept.to_string()].concat();
    Shape::new("div")
        .class("fl-verdicts")
        .with(Shape::new("p").class(title).says(words.in_turn))
        .with(Shape::new("ul").with_all(goals))
        .with(items(false))
        .with(Shape::new("details").with(Shape::new("summary").says(passed)).with(items(true)))
}

/// An item of a list: a sign, and what's said beside it.
fn signed(class: &'static str, said: Shape) -> Shape {
    let sign = Shape::new("span").whether("aria-hidden", true).class("fl-sign");
    Shape::new("li").class(class).with(sign).with(said)
}

fn goal(model: &Model, context: &Context, goal: &Goal) -> Shape {
    let (story, words) = (&model.story, context.words());
    let missed = story.run.missed_goals.iter().find(|missed| missed.goal == *goal);
    let (class, judged) = match missed {
        Some(_) => ("fl-verdict fl-broken", words.goal_missed),
        None if story.run.cut => ("fl-verdict fl-seen", words.goal_open),
        None => ("fl-verdict fl-kept", words.goal_met),
    };
    let why =
        missed.map(|missed| wording::missed_goal(goal, missed.value, story.cast(), context.lang));
    let text = Printable(goal.span.of(story.parsed.text())).to_string();
    let said = Shape::new("div")
        .with(Shape::new("strong").word("translate", "no").says(text))
        .with(Shape::new("em").says(judged))
        .with(Shape::new("p").says(why.unwrap_or_default()));
    signed(class, said).word("data-goal", "")
}

fn item(model: &Model, context: &Context, verdict: &Verdict) -> Shape {
    let (property, lang) = (verdict.property, context.lang);
    let cast = &model.story.parsed.timeline.cast;
    let class = match (verdict.holds(), property.is_harm()) {
        (true, _) => "fl-verdict fl-kept",
        (false, true) => "fl-verdict fl-broken",
        (false, false) => "fl-verdict fl-seen",
    };
    let said = Shape::new("div")
        .with(Shape::new("strong").says(wording::property(property, lang)))
        .with(Shape::new("em").says(wording::judged(verdict, lang)))
        .with(Shape::new("p").says(wording::verdict(verdict, &model.story.run, cast, lang)))
        .with(Shape::new("span").with(light(model, context, verdict)));
    signed(class, said)
        .key(property as u64)
        .word("data-property", property.as_text())
        .whether("data-holds", verdict.holds())
}

fn light(model: &Model, context: &Context, verdict: &Verdict) -> Shape {
    if verdict.holds() || context.act.is_none() {
        return Shape::new("span");
    }
    let property = verdict.property;
    let lit = model.lit.or_else(|| model.story.first_harm()) == Some(property);
    let words = context.words();
    let label = if lit { words.events_shown } else { words.show_events };
    let name = [label, colon(context.lang), wording::property(property, context.lang)].concat();
    Shape::new("button")
        .word("type", "button")
        .whether("aria-pressed", lit)
        .attribute("aria-label", name)
        .says(label)
        .target(Target::Verdict(property))
}

/// A click on a verdict's button highlights its events, and another click ends that.
pub fn listener(model: &Model, context: &Context) -> ShapeListener {
    let context = context.clone();
    let lit = model.lit;
    Rc::new(move |target, input| {
        if let (Target::Verdict(property), Input::Click) = (target, input) {
            let next = if lit == Some(property) { None } else { Some(property) };
            context.tell(Action::Light(next));
        }
    })
}
