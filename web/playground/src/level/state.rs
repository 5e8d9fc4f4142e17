//! The state of a level, and what readers do with it. Everything shown comes from a version and a schedule.

use super::{
    LevelData,
    code::LANGUAGE_KEY,
    progress::{self, Progress, Stage},
};
use crate::ui::{stars::Move, storage};
use fencelab::{
    explore::game::{Action, Game, Position, schedule_from_text},
    time::Ms,
    timeline::ast::ClientSpec,
    wording::Lang,
};
use fencelab_lesson::level::{Language, Listing, Verdict, Version};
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
    /// The line that the reader has requested changes at, and whether a pause or a fault there breaks the code.
    Pointed(usize, bool),
    /// The line that the reader has chosen makes no request, or it's the one to fix but not where the trouble starts.
    PointAgain {
        is_bug: bool,
    },
    Idea,
    Impossible(Action),
    Hint(Action),
    /// A break is possible after undoing so many actions.
    GoBack(usize),
    Unbreakable,
    DamagedLink,
}

#[derive(Clone)]
pub struct State {
    pub data: Rc<LevelData>,
    pub progress: Progress,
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
    /// With what this browser has stored.
    pub fn load(data: Rc<LevelData>) -> Self {
        let kept = storage::load(&fencelab_lesson::level::progress_key(&data.level.id));
        Self::new(data, kept.as_deref(), storage::load(LANGUAGE_KEY).as_deref())
    }

    pub fn new(data: Rc<LevelData>, kept: Option<&str>, language: Option<&str>) -> Self {
        let usual = if data.lang == Lang::Zh { Language::Java } else { Language::Python };
        let shared = progress::from_link(&data.hash, &data.level);
        let is_damaged = shared.is_none() && progress::is_link(&data.hash);
        let mut state = Self {
            progress: kept.map(|it| Progress::from_text(it, &data.level)).unwrap_or_default(),
            language: language.and_then(|it| it.parse().ok()).unwrap_or(usual),
            shared,
            is_paused: false,
            replayed: 0,
            notice: is_damaged.then_some(Notice::DamagedLink),
            is_pointing: false,
            has_idea: false,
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
        let has_failed = self.progress.stage == Stage::Fix && self.progress.version > 0;
        let attack = || schedule_from_text(&self.version().schedule).filter(|_| has_failed);
        self.shared.clone().or_else(attack)
    }

    /// The actions that have led to the board, if one is shown.
    pub fn schedule(&self) -> Option<Vec<Action>> {
        let replay = self.replay().map(|all| all.into_iter().take(self.replayed).collect());
        replay.or_else(|| {
            (self.progress.stage == Stage::Break).then(|| self.progress.schedule.clone())
        })
    }

    pub fn is_broken(&self) -> bool {
        self.position.as_ref().is_some_and(|it| it.is_broken)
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
            (self.progress.stage, self.progress.is_solved) = (Stage::Done, true);
        }
    }

    /// Whether a line of the code under review is in the diff of a patch that passes.
    fn is_changed_by_a_fix(&self, line: usize) -> bool {
        let text = self.listing(self.version()).code.lines().nth(line);
        let fixes = self.data.level.versions.iter().filter(|fix| fix.verdict == Verdict::Safe);
        let mut changes = fixes.flat_map(|fix| self.listing(fix).diff.lines());
        changes.any(|change| change.get(1..) == text)
    }

    fn point(&mut self, line: usize) {
        let listing = self.listing(self.version());
        let mut weak_lines = self.data.level.weak_lines.iter();
        let is_weak = weak_lines.any(|step| listing.line_of(*step) == Some(line));
        let is_bug = self.is_changed_by_a_fix(line);
        if !is_weak && (is_bug || !listing.is_step(line)) {
            self.notice = Some(Notice::PointAgain { is_bug });
            return;
        }
        self.is_pointing = false;
        self.progress.stage = Stage::Break;
        self.notice = Some(Notice::Pointed(line, is_weak));
        // A suspicion is no right answer yet, but it can be a wrong one. The wrong line costs only the star.
        self.answer = (self.version().verdict == Verdict::Safe).then_some(false);
        self.made = (!is_weak).then_some(Move::WrongAnswer);
    }

    fn act(&mut self, act: Act) {
        let is_possible =
            |action| self.position.as_ref().is_some_and(|it| it.actions.contains(&action));
        match act {
            Act::Approve => {
                self.progress.stage = Stage::Break;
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
            Act::Patch(0) => (self.progress.stage, self.progress.version) = (Stage::Fix, 0),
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
                self.progress =
                    Progress { is_solved: self.progress.is_solved, ..Progress::default() };
                self.has_idea = false;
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
        next.is_new_screen = next.stage_name() != screen;
        Rc::new(next)
    }
}
