//! The verdicts: goals, violated properties, each with a button that highlights the events blamed for it, and a
//! collapsible list of the others.

use crate::{action::Action, context::Context, list::each, model::Model, words::colon};
use fencelab::{Headline, printable::Printable, timeline::ast::Goal, verdict::Verdict, wording};
use yew::prelude::*;

pub fn view(model: &Model, context: &Context) -> Html {
    let words = context.words();
    let all = &model.picture.run.verdicts;
    let items = |holds: bool| {
        let some = all.iter().filter(move |verdict| verdict.holds() == holds);
        each(some.map(|verdict| item(model, context, verdict)))
    };
    let kept = all.iter().filter(|verdict| verdict.holds()).count();
    let goals = model.picture.parsed.goals().iter().map(|it| goal(model, context, it));
    html! {
        <div class="fl-verdicts">
            <p class={if model.picture.is_of_program() { "fl-title" } else { "fl-hidden" }}>{ words.in_turn }</p>
            <ul>{ each(goals) }</ul>
            <ul>{ items(false) }</ul>
            <details>
                <summary>{ words.passed }{ colon(context.lang) }{ kept }</summary>
                <ul>{ items(true) }</ul>
            </details>
        </div>
    }
}

fn goal(model: &Model, context: &Context, goal: &Goal) -> Html {
    let (picture, words) = (&model.picture, context.words());
    let missed = Headline::of_goal(&picture.parsed, &picture.run, goal);
    let (class, judged) = match missed {
        Some(_) => ("fl-verdict fl-broken", words.goal_missed),
        None if picture.run.cut => ("fl-verdict fl-seen", words.goal_open),
        None => ("fl-verdict fl-kept", words.goal_met),
    };
    let why = missed.map(|it| wording::headline(&it, picture.cast(), context.lang));
    html! {
        <li key={goal.line} {class} data-goal="">
            <span class="fl-sign" aria-hidden="true"></span>
            <div>
                <strong translate="no">{ Printable(goal.span.of(picture.parsed.text())).to_string() }</strong>
                <em>{ judged }</em>
                <p>{ why.unwrap_or_default() }</p>
            </div>
        </li>
    }
}

fn item(model: &Model, context: &Context, verdict: &Verdict) -> Html {
    let (property, lang) = (verdict.property, context.lang);
    let cast = &model.picture.parsed.timeline.cast;
    let class = match (verdict.holds(), property.is_harm()) {
        (true, _) => "fl-verdict fl-kept",
        (false, true) => "fl-verdict fl-broken",
        (false, false) => "fl-verdict fl-seen",
    };
    html! {
        <li key={property.as_text()} {class} data-property={property.as_text()}
            data-holds={verdict.holds().to_string()}>
            <span class="fl-sign" aria-hidden="true"></span>
            <div>
                <strong>{ wording::property(property, lang) }</strong>
                <em>{ wording::judged(verdict, lang) }</em>
                <p>{ wording::verdict(verdict, &model.picture.run, cast, lang) }</p>
                <span>{ light(model, context, verdict) }</span>
            </div>
        </li>
    }
}

fn light(model: &Model, context: &Context, verdict: &Verdict) -> Html {
    if verdict.holds() || context.act.is_none() {
        return html! { <span /> };
    }
    let (context_now, property) = (context.clone(), verdict.property);
    let lit = model.lit.or_else(|| model.picture.first_harm()) == Some(property);
    let words = context.words();
    let label = if lit { words.events_shown } else { words.show_events };
    let name = [label, colon(context.lang), wording::property(property, context.lang)].concat();
    let next = if model.lit == Some(property) { None } else { Some(property) };
    let onclick = Callback::from(move |_: MouseEvent| context_now.tell(Action::Light(next)));
    html! {
        <button type="button" aria-pressed={lit.to_string()} aria-label={name} {onclick}>{ label }</button>
    }
}
