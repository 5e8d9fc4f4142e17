//! Shows what a safe program's check is for. Its workers' run in turn can't, since nothing is rejected there.

use super::words;
use crate::draw::action::Example;
use fencelab::{
    explore::game::{Game, Stake, Terms},
    ids::ClientId,
    wording::Lang,
};

/// The order in which the first worker is overtaken, and then rejected. `None` for a timeline.
pub fn example(text: &str, lang: Lang) -> Option<Example> {
    let game = Game::new(text, Terms::new(Stake::Goals, false, Vec::new()))?;
    let text = game.overtaken()?;
    let worker = game.scene().cast.client(ClientId(0)).to_string();
    Some(Example { text, title: words::overtaken(&worker, lang) })
}
