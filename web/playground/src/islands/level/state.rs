//! The state of a level, and what readers do with it. Everything shown comes from a version and a schedule.

use super::{data::LevelData, link};
use fencelab::{
    explore::game::{Action, Game, Position, schedule_from_text},
    ids::Cast,
    time::Ms,
    timeline::ast::ClientSpec,
    wording::Lang,
};
use fencelab_lesson::{
    level::{Language, Listing, Verdict, Version},
    record::{LevelProgress, LevelStage, Move, Store, key},
    rename,
};
use std::rc::Rc;
use yew::Reducible;

/// What a reader does.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Act {
    Approve,
    /// Asks where the code breaks, or takes that back.
    Reject,
    /// Requests changes at this line of the listing, from 0.
    Point(usize),
    Play(Action),
    Undo,
    Restart,
    Hint,
    /// Chooses the version at this place. With 0, shows all patches.
    Patch(usize),
    /// Shows so many actions of a replay.
    Replay(usize),
    Speak(Language),
    /// Replays how a long pause breaks the right code.
    Pause,
    /// Leaves that replay, or a schedule from a link.
    Leave,
    /// Starts the level over.
    Again,
}

/// What is said in place of the last step.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Notice {
    WronglyApproved,
    /// The line that the reader has requested changes at.
    Pointed(usize, Blame),
    /// The line that the reader has chosen is neither a step nor part of the bug.
    PointAgain,
    Idea,
    Impossible(Action),
    Hint(Action),
    /// A break is possible after undoing so many actions.
    GoBack(usize),
    Unbreakable,
    DamagedLink,
}

impl Notice {
    fn says_it_breaks(self) -> bool {
        matches!(
            self,
            Self::WronglyApproved
                | Self::Pointed(_, Blame::Weak | Blame::Bug)
                | Self::Hint(_)
                | Self::GoBack(_)
        )
    }
}

/// What a line has to do with the break.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Blame {
    /// A pause or a fault there breaks the code.
    Weak,
    /// It's part of the bug, but the pause or the fault has to come elsewhere.
    Bug,
    Harmless,
}

#[derive(Clone)]
pub struct State {
    pub data: Rc<LevelData>,
    pub progress: LevelProgress,
    pub language: Language,
    /// A schedule from a link. While it's shown, the reader's own progress stays as it is.
    pub shared: Option<Vec<Action>>,
    /// Whether the replay of a long pause is shown. That isn't stored.
    pub is_paused: bool,
    /// How many actions of a replay are shown.
    pub replayed: usize,
    pub notice: Option<Notice>,
    /// Whether the reader is choosing a line to request changes at. That isn't stored.
    pub is_pointing: bool,
    /// Whether the first hint has been shown.
    pub has_idea: bool,
    /// Whether the reader has been told that the code breaks, so that approving it makes no sense. That isn't stored.
    pub knows_it_breaks: bool,
    /// The game that's on the board, after the place of its version and `is_paused`.
    game: Option<((usize, bool), Rc<Game>)>,
    /// `None` on screens without a board.
    pub position: Option<Position>,
    pub timeline: Option<(String, Ms)>,
    /// The number of acts so far.
    pub turn: u32,
    /// Whether the last act was a right or a wrong answer, if it was one.
    pub answer: Option<bool>,
    /// What the last act means for the star.
    pub made: Option<Move>,
    pub is_new_screen: bool,
}

impl State {
    pub fn new(data: Rc<LevelData>, store: &impl Store) -> Self {
        let usual = if data.lang == Lang::Zh { Language::Java } else { Language::Python };
        let language = store.load(key::CODE_LANGUAGE).and_then(|name| name.parse().ok());
        let shared = link::from_link(&data.hash, &data.level);
        let is_damaged = shared.is_none() && link::is_link(&data.hash);
        let mut state = Self {
            progress: LevelProgress::load(store, &data.level),
            language: language.unwrap_or(usual),
            shared,
            is_paused: false,
            replayed: 0,
            notice: is_damaged.then_some(Notice::DamagedLink),
            is_pointing: false,
            has_idea: false,
            knows_it_breaks: false,
            game: None,
            position: None,
            timeline: None,
            turn: 0,
            answer: None,
            made: None,
            is_new_screen: false,
            data,
        };
        state.look();
        state
    }

    fn place(&self) -> usize {
        if self.shared.is_some() { 0 } else { self.progress.version }
    }

    /// The version that's shown.
    pub fn version(&self) -> &Version {
        &self.data.level.versions[self.place()]
    }

    /// A version's code in the reader's language, if the level has that.
    pub fn listing<'v>(&self, version: &'v Version) -> &'v Listing {
        let all = &version.listings;
        all.iter().find(|it| it.language == self.language).unwrap_or(&all[0])
    }

    pub fn game(&self) -> Option<&Game> {
        self.game.as_ref().map(|it| &*it.1)
    }

    /// Whether the game on the board rules out long pauses.
    pub fn has_short_pauses(&self) -> bool {
        self.data.level.short_pauses && !self.is_paused
    }

    /// The whole schedule of a link, a failed patch or a long pause, if that's what is shown.
    pub fn replay(&self) -> Option<Vec<Action>> {
        if self.is_paused {
            return schedule_from_text(&self.version().pause.as_ref()?.schedule);
        }
        let has_failed = self.progress.stage == LevelStage::Fix && self.progress.version > 0;
        let attack = || schedule_from_text(&self.version().schedule).filter(|_| has_failed);
        self.shared.clone().or_else(attack)
    }

    /// The actions that have led to the board, if one is shown.
    pub fn schedule(&self) -> Option<Vec<Action>> {
        let replay = self.replay().map(|all| all.into_iter().take(self.replayed).collect());
        replay.or_else(|| {
            (self.progress.stage == LevelStage::Break).then(|| self.progress.schedule.clone())
        })
    }

    pub fn is_broken(&self) -> bool {
        self.position.as_ref().is_some_and(|it| it.is_broken)
    }

    /// Whether a button would do nothing, because there's no step to undo or to show.
    pub fn is_pointless(&self, act: Act) -> bool {
        match act {
            Act::Undo | Act::Restart => self.progress.schedule.is_empty(),
            Act::Replay(count) => {
                count == self.replayed || self.replay().is_none_or(|all| count > all.len())
            }
            _ => false,
        }
    }

    pub fn stage_name(&self) -> &'static str {
        if self.replay().is_some() {
            "replay"
        } else if self.is_pointing {
            "point"
        } else {
            self.progress.stage.as_text()
        }
    }

    fn look(&mut self) {
        let schedule = self.schedule();
        let wanted = (self.place(), self.is_paused);
        if schedule.is_some() && self.game.as_ref().is_none_or(|(has, _)| *has != wanted) {
            let level = &self.data.level;
            let game = if self.is_paused {
                level.game_with_long_pauses(self.version())
            } else {
                level.game(self.version())
            };
            self.game = game.map(|game| (wanted, Rc::new(game)));
        }
        let board = self.game().zip(schedule);
        let position = board.as_ref().and_then(|(game, schedule)| game.position(schedule));
        self.timeline = board.and_then(|(game, schedule)| timeline(game, &schedule));
        self.position = position;
    }

    fn hint(&self) -> Notice {
        let schedule = &self.progress.schedule;
        let from = |undone: usize| {
            let next =
                *self.game()?.shortest_break(&schedule[..schedule.len() - undone])?.first()?;
            Some(if undone == 0 { Notice::Hint(next) } else { Notice::GoBack(undone) })
        };
        let is_broken = self.version().verdict == Verdict::Broken;
        (0..=schedule.len()).filter(|_| is_broken).find_map(from).unwrap_or(Notice::Unbreakable)
    }

    /// Takes a version for the right one.
    fn choose(&mut self, version: usize) {
        let is_right = self.data.level.versions[version].verdict == Verdict::Safe;
        self.answer = Some(is_right);
        self.made = Some(if is_right { Move::Solve } else { Move::WrongAnswer });
        self.progress.version = version;
        if is_right {
            (self.progress.stage, self.progress.is_solved) = (LevelStage::Done, true);
        }
    }

    fn blame(&self, line: usize) -> Blame {
        let listing = self.listing(self.version());
        let mut weak_lines = self.data.level.weak_lines.iter();
        if weak_lines.any(|step| listing.line_of(*step) == Some(line)) {
            Blame::Weak
        } else if listing.bug_lines.contains(&line) {
            Blame::Bug
        } else {
            Blame::Harmless
        }
    }

    fn point(&mut self, line: usize) {
        let blame = self.blame(line);
        let is_safe = self.version().verdict == Verdict::Safe;
        // A finger that slips onto a brace mustn't cost the star. In right code, there's no better line to ask for.
        if blame == Blame::Harmless && !is_safe && !self.listing(self.version()).is_step(line) {
            self.notice = Some(Notice::PointAgain);
            return;
        }
        self.is_pointing = false;
        self.progress.stage = LevelStage::Break;
        self.notice = Some(Notice::Pointed(line, blame));
        // A suspicion is no right answer yet, but it can be a wrong one. The wrong line costs only the star.
        self.answer = is_safe.then_some(false);
        self.made = (blame == Blame::Harmless).then_some(Move::WrongAnswer);
    }

    fn act(&mut self, act: Act) {
        let is_possible =
            |action| self.position.as_ref().is_some_and(|it| it.actions.contains(&action));
        match act {
            Act::Approve => {
                self.progress.stage = LevelStage::Break;
                self.choose(0);
                self.notice = (self.answer == Some(false)).then_some(Notice::WronglyApproved);
            }
            Act::Reject => self.is_pointing = !self.is_pointing,
            Act::Point(line) => self.point(line),
            Act::Play(action) if is_possible(action) => self.progress.schedule.push(action),
            Act::Play(action) => self.notice = Some(Notice::Impossible(action)),
            Act::Undo => drop(self.progress.schedule.pop()),
            Act::Restart => self.progress.schedule.clear(),
            Act::Hint => {
                self.notice = Some(if self.has_idea { self.hint() } else { Notice::Idea });
                self.has_idea = true;
                self.made = Some(Move::Hint);
            }
            Act::Patch(0) => (self.progress.stage, self.progress.version) = (LevelStage::Fix, 0),
            Act::Patch(version) => {
                self.choose(version);
                self.replayed = 0;
            }
            Act::Replay(count) => self.replayed = count.min(self.replay().map_or(0, |it| it.len())),
            Act::Speak(language) => self.language = language,
            Act::Pause => {
                self.is_paused = true;
                self.replayed = 0;
            }
            Act::Leave => {
                self.shared = None;
                self.is_paused = false;
                self.replayed = 0;
            }
            Act::Again => {
                self.progress = LevelProgress {
                    is_solved: self.progress.is_solved,
                    ..LevelProgress::default()
                };
                self.has_idea = false;
                self.knows_it_breaks = false;
                self.made = Some(Move::PlayAgain);
            }
        }
    }
}

/// The game's timeline, with a line that declares each worker. Otherwise the one that acts first would get the first
/// lane and its colour.
fn timeline(game: &Game, schedule: &[Action]) -> Option<(String, Ms)> {
    let (mut text, now) = game.timeline(schedule)?;
    let scene = game.scene();
    for (name, settings) in scene.cast.clients.iter().zip(&scene.clients) {
        // A worker with settings has its line already.
        if *settings == ClientSpec::default() {
            text += &format!("client {name}\n");
        }
    }
    Some((text, now))
}

impl Reducible for State {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        let screen = next.stage_name();
        (next.notice, next.answer) = (None, None);
        next.made = None;
        next.act(act);
        next.look();
        next.turn += 1;
        next.knows_it_breaks |= next.notice.is_some_and(Notice::says_it_breaks);
        // The second "Approve" is far below its answer, and disappears with the focus.
        next.is_new_screen = next.stage_name() != screen || act == Act::Approve;
        Rc::new(next)
    }
}

/// A cast with the level's names for readers.
pub fn named(state: &State, cast: &Cast) -> Cast {
    let mut cast = cast.clone();
    rename(&mut cast, &state.data.level.names_in(state.data.lang));
    cast
}

/// Whether tokens matter: some store looks at them.
pub fn has_tokens(state: &State) -> bool {
    state.game().is_some_and(compares_tokens)
}

pub fn compares_tokens(game: &Game) -> bool {
    game.scene().stores.iter().any(|store| store.policy.value.keeps_token())
}
