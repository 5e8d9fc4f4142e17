//! Shows what a safe program's check is for. When the workers take turns, the check never has to reject anything.

use super::{Example, words};
use fencelab::{
    explore::game::{Game, Stake, Terms},
    ids::ClientId,
    wording::Lang,
};

/// The order in which the first worker is overtaken, and then rejected. `None` for a timeline.
pub fn example(text: &str, lang: Lang) -> Option<Example> {
    let game = Game::new(text, Terms::new(Stake::Goals, false, Vec::new()))?;
    let timeline = game.overtaken()?;
    let worker = game.scene().cast.client(ClientId(0)).to_string();
    Some(Example { text: timeline, title: words::overtaken(&worker, lang) })
}
