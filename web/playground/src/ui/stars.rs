//! Says which star a level or a challenge can still earn, or has earned.

use fencelab::{say, wording::Lang};
use fencelab_lesson::record::{Star, Stars};
use yew::prelude::*;

/// What there is to win or, once the level is solved, what was won.
pub fn view(stars: &Stars, is_solved: bool, lang: Lang) -> Html {
    let sentence = if is_solved { won(stars, lang) } else { to_win(stars, lang) };
    html! { <p class="fl-stars" data-star={is_solved.then_some(stars.best.as_text())}>{ sentence }</p> }
}

/// The sign of a solved level.
pub fn sign(stars: &Stars) -> &'static str {
    match stars.best {
        Star::First => "★",
        Star::Again => "☆",
        Star::None => "✓",
    }
}

fn to_win(stars: &Stars, lang: Lang) -> String {
    match stars.at_stake() {
        star if star <= stars.best => String::new(),
        Star::First => {
            say!(lang, zh: "一次答对、不看提示，可得一颗星★。", en: "Earn a star ★: get it right first try, no hints.")
        }
        Star::Again | Star::None => {
            say!(lang, zh: "不答错、不看提示，可得一颗重玩星☆。", en: "Solve it without a wrong answer or a hint to earn a replay star ☆.")
        }
    }
}

fn won(stars: &Stars, lang: Lang) -> String {
    let how = match stars.best {
        Star::First => {
            return say!(lang, zh: "★ 一次答对，没看提示。", en: "★ Solved at the first try, without hints.");
        }
        Star::Again => {
            return say!(lang, zh: "☆ 重玩通关，没答错，也没看提示。", en: "☆ Solved again, with no wrong answer and no hint.");
        }
        Star::None if stars.was_wrong() => {
            say!(lang, zh: "，中途答错过", en: ", after a wrong answer")
        }
        Star::None if stars.was_hinted() => say!(lang, zh: "，看过提示", en: ", with a hint"),
        Star::None => String::new(),
    };
    say!(lang,
        zh: "✓ 已通关{how}。重玩时不答错、不看提示，可得一颗重玩星☆。",
        en: "✓ Solved{how}. Start over, with no wrong answer and no hint, to earn a replay star ☆.")
}
