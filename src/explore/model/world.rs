//! The model that the search sees. Each part that ever occurs gets a number, and a state is the numbers of its parts.

use super::{
    clocks,
    coverage::Coverage,
    futile::{Futile, only_goes_forward},
    judges::{Judges, NONE, Numbers},
    making::{Making, Touched},
    moves::{Kind, Move},
    notes::Notes,
    parts::{Actor, Rules, Service, Stores},
    property::{ModelProperty, PropertySet},
};
use crate::{
    explore::search::{Interned, Model, NumberMap},
    ids::{ClientId, LockId},
    sim::{ClientPart, Event, Place, StorePart, TaskRunner},
    store::FencedStore,
    time::Ms,
    timeline::ast::{Goal, Property},
    verdict::Watch,
};
use std::ops::Range;

/// The words of a state.
const FAULTS: usize = 0;
const SERVICE: usize = 1;
const STORES: usize = 2;
const WATCHES: usize = 3;
const ACTORS: usize = WATCHES + Watch::COUNT;

/// A move by its number, and its variant.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Choice {
    number: u32,
    pub(crate) variant: u32,
}

/// What a move makes of the parts that it touches.
#[derive(Clone, Copy)]
struct Effect {
    actor: u32,
    service: u32,
    stores: u32,
    events: Numbers,
    violated: PropertySet,
    /// The lock of a write that reaches its store.
    writes_under: Option<LockId>,
}

struct ActorFacts {
    moves: Range<u32>,
    is_over: bool,
    wants: Option<LockId>,
    futile: Option<Futile>,
}

struct ServiceFacts {
    moves: Range<u32>,
    /// The number of its valid grants.
    grants: u32,
    has_waiters: bool,
}

struct StoreFacts {
    miss_goal_on_the_way: bool,
    miss_goal_at_end: bool,
}

pub(crate) struct World<'s> {
    pub(crate) rules: Rules<'s>,
    pub(crate) coverage: Coverage,
    runner: TaskRunner<'s, Notes>,
    start: Vec<u32>,
    actors: Interned<Actor>,
    actor_facts: Vec<ActorFacts>,
    services: Interned<Service>,
    service_facts: Vec<ServiceFacts>,
    stores: Interned<Stores>,
    store_facts: Vec<StoreFacts>,
    judges: Judges,
    moves: Vec<Move>,
    /// By choice, the service and the stores if it touches them, and whether a fault may still be added.
    effects: NumberMap<(Choice, u32, u32, bool), Option<Effect>>,
    has_queue: bool,
    only_goes_forward: bool,
}

impl<'s> World<'s> {
    pub(crate) fn new(rules: Rules<'s>) -> Self {
        let (scenario, timeline) = (rules.scenario, &rules.scenario.timeline);
        let mut world = Self {
            rules,
            coverage: Coverage::default(),
            runner: TaskRunner::new(timeline, Notes::default(), scenario.slow_listeners.clone()),
            start: Vec::new(),
            actors: Interned::default(),
            actor_facts: Vec::new(),
            services: Interned::default(),
            service_facts: Vec::new(),
            stores: Interned::default(),
            store_facts: Vec::new(),
            judges: Judges::new(rules),
            moves: Vec::new(),
            effects: NumberMap::default(),
            has_queue: timeline.locks.iter().any(|it| it.queue.is_some()),
            only_goes_forward: only_goes_forward(scenario),
        };
        let stores = Stores { part: StorePart::new(timeline), in_line: Vec::new() };
        let mut start =
            vec![0, world.number_service(Service::new(rules)), world.number_stores(stores)];
        start.extend(world.judges.first);
        let first_rows = world.judges.share(&std::mem::take(&mut world.runner.recorder().0));
        world.judges.judge(&mut start[WATCHES..], first_rows, NONE);
        for index in 0..scenario.scripts.len() {
            let client = scenario.client(index).map(|it| ClientPart::new(timeline, it));
            let mut actor = Actor { index, client: client.unwrap_or_default(), ..Actor::default() };
            actor.settle(rules);
            start.push(world.number_actor(actor));
        }
        Self { start, ..world }
    }

    /// From now on, only these properties are wanted. States that differ only in what the other judges remember are equal.
    pub(crate) fn track(&mut self, properties: PropertySet) {
        self.judges.track(properties);
    }

    fn add_moves(&mut self, moves: Vec<Move>) -> Range<u32> {
        let count = |moves: &[Move]| u32::try_from(moves.len()).unwrap_or(u32::MAX);
        let first = count(&self.moves);
        self.moves.extend(moves);
        first..count(&self.moves)
    }

    fn number_actor(&mut self, actor: Actor) -> u32 {
        let number = self.actors.number(actor);
        if number as usize == self.actor_facts.len() {
            let (actor, scenario) = (&self.actors[number], self.rules.scenario);
            let (is_over, wants) = (actor.is_over(scenario), actor.wants(scenario));
            let futile = Futile::of(actor, scenario).filter(|_| self.only_goes_forward);
            let moves = self.add_moves(self.rules.moves_of_actor(actor));
            self.actor_facts.push(ActorFacts { moves, is_over, wants, futile });
        }
        number
    }

    fn number_service(&mut self, service: Service) -> u32 {
        let number = self.services.number(service);
        if number as usize == self.service_facts.len() {
            let service = &self.services[number];
            let grant = |lock| Some((lock, service.part.leases.holder(Ms::ZERO, lock)?));
            let grants =
                self.judges.grants.number(self.rules.scenario.locks().filter_map(grant).collect());
            let has_waiters = service.part.queued().next().is_some();
            let moves = self.add_moves(self.rules.moves_of_service(service));
            self.service_facts.push(ServiceFacts { moves, grants, has_waiters });
        }
        number
    }

    fn number_stores(&mut self, stores: Stores) -> u32 {
        let number = self.stores.number(stores);
        if number as usize == self.store_facts.len() {
            let (scenario, machines) = (self.rules.scenario, &self.stores[number].part.machines);
            let is_missed = |goal: &&Goal| {
                let value = machines[goal.store.index()].row(goal.row).value;
                !goal.comparison.holds(value, &scenario.timeline.cast)
            };
            let missed = || scenario.timeline.goals.iter().filter(is_missed);
            self.store_facts.push(StoreFacts {
                miss_goal_on_the_way: missed().any(|goal| goal.always),
                miss_goal_at_end: missed().next().is_some(),
            });
        }
        number
    }

    pub(crate) fn move_of(&self, choice: Choice) -> Move {
        self.moves[choice.number as usize]
    }

    pub(crate) fn actor(&self, state: &[u32], index: usize) -> &Actor {
        &self.actors[state[ACTORS + index]]
    }

    pub(crate) fn service(&self, state: &[u32]) -> &Service {
        &self.services[state[SERVICE]]
    }

    pub(crate) fn stores(&self, state: &[u32]) -> &[FencedStore] {
        &self.stores[state[STORES]].part.machines
    }

    pub(crate) fn has_started(&self, state: &[u32], actor: usize) -> bool {
        state[ACTORS + actor] != self.start[ACTORS + actor]
    }

    fn may_fail(&self, state: &[u32]) -> bool {
        state[FAULTS] < self.rules.options.faults.into()
    }

    /// A queue hands the lock to any client, and with short pauses a lease depends on its holder.
    fn touches_all_actors(&self, next: Move) -> bool {
        !self.rules.reductions.remember
            || next.touches_service && self.has_queue
            || matches!(next.kind, Kind::Pass(..)) && self.rules.options.leases_outlast_pauses()
    }

    /// Makes a move on copies of the parts that it touches.
    pub(crate) fn make(&mut self, state: &[u32], choice: Choice) -> Option<Touched> {
        let (next, is_whole) = (self.move_of(choice), !self.rules.reductions.remember);
        let count = if self.touches_all_actors(next) { state.len() - ACTORS } else { 0 };
        let actors = next.actor.into_iter().chain((0..count).filter(|it| Some(*it) != next.actor));
        let parts = Touched {
            actors: actors.map(|it| self.actor(state, it).clone()).collect(),
            service: (is_whole || next.touches_service).then(|| self.service(state).clone()),
            stores: (is_whole || next.touches_stores).then(|| self.stores[state[STORES]].clone()),
            ..Touched::default()
        };
        let may_fail = self.may_fail(state);
        Making { rules: self.rules, runner: &mut self.runner, parts }.make(
            next,
            choice.variant as usize,
            may_fail,
        )
    }

    /// Makes a move, and changes all parts of the state but the watches.
    #[cold]
    fn new_effect(&mut self, state: &mut [u32], choice: Choice) -> Option<Effect> {
        let Touched { actors, service, stores, violated, events, .. } = self.make(state, choice)?;
        self.coverage.note(self.rules.scenario, self.move_of(choice), &events);
        for actor in actors {
            let word = ACTORS + actor.index;
            state[word] = self.number_actor(actor);
        }
        state[SERVICE] = service.map_or(state[SERVICE], |it| self.number_service(it));
        state[STORES] = stores.map_or(state[STORES], |it| self.number_stores(it));
        let at_store = |it: &&Event| matches!(it.kind.place(), Place::Store(_));
        Some(Effect {
            actor: self.move_of(choice).actor.map_or(0, |it| state[ACTORS + it]),
            service: state[SERVICE],
            stores: state[STORES],
            events: self.judges.share(&events),
            violated,
            writes_under: events
                .iter()
                .filter(at_store)
                .find_map(|it| Some(it.kind.request()?.lock)),
        })
    }

    /// The same, unless the move was made with these parts before.
    fn effect(&mut self, state: &mut [u32], choice: Choice, next: Move) -> Option<Effect> {
        if self.touches_all_actors(next) {
            return self.new_effect(state, choice);
        }
        let word = |is_touched, at: usize| if is_touched { state[at] } else { 0 };
        let key = (
            choice,
            word(next.touches_service, SERVICE),
            word(next.touches_stores, STORES),
            self.may_fail(state),
        );
        let Some(known) = self.effects.get(&key) else {
            let effect = self.new_effect(state, choice);
            self.effects.insert(key, effect);
            return effect;
        };
        let effect = (*known)?;
        if let Some(actor) = next.actor {
            state[ACTORS + actor] = effect.actor;
        }
        if next.touches_service {
            state[SERVICE] = effect.service;
        }
        if next.touches_stores {
            state[STORES] = effect.stores;
        }
        Some(effect)
    }

    fn variants(&self, state: &[u32], next: Move) -> Option<usize> {
        let (scenario, service) = (self.rules.scenario, self.service(state));
        let step = &scenario.steps[next.step?];
        Some(match step.failover() {
            Some((lock, _)) => service.part.history.get(&lock)?.len(),
            None => clocks::times(
                scenario,
                service,
                self.actor(state, next.actor?).client.machine.clock,
                step,
            )
            .len(),
        })
    }

    /// The actor that holds this lock.
    pub(crate) fn holder(&self, state: &[u32], lock: LockId) -> Option<usize> {
        Some(self.service(state).part.leases.holder(Ms::ZERO, lock)?.holder.index())
    }

    /// Whether this actor waits for another that, in the end, waits for it.
    pub(crate) fn is_deadlocked(&self, state: &[u32], actor: usize) -> bool {
        let awaited = |by: &usize| {
            self.holder(state, self.actor_facts[state[ACTORS + by] as usize].wants?)
                .filter(|it| it != by)
        };
        std::iter::successors(awaited(&actor), awaited).take(state.len()).any(|it| it == actor)
    }

    /// Whether this actor waits for a lock that never expires.
    pub(crate) fn waits_without_end(&self, state: &[u32], actor: usize) -> bool {
        let wants = self.actor_facts[state[ACTORS + actor] as usize].wants;
        wants.is_some_and(|lock| self.rules.scenario.never_expires(lock))
    }

    /// A step that can't matter, and so needn't be tried in any other order.
    fn futile_step(&self, state: &[u32]) -> Option<Choice> {
        // A refusal ends its client's belief, and one judge cares when.
        let ignores_beliefs =
            !self.judges.tracks(ModelProperty::Verdict(Property::TwoBelieveTheyHold));
        if !self.rules.reductions.futile_first || !ignores_beliefs || self.may_fail(state) {
            return None;
        }
        let (service, stores) = (self.service(state), &self.stores[state[STORES]]);
        // Otherwise, a line could be reported as never reached.
        let is_covered =
            |futile: &Futile| futile.lines.iter().all(|line| self.coverage.has_reached(*line));
        let mut actors = state[ACTORS..].iter().map(|number| &self.actor_facts[*number as usize]);
        let actor = actors.find(|actor| {
            actor
                .futile
                .as_ref()
                .is_some_and(|futile| futile.holds(service, stores) && is_covered(futile))
        })?;
        let is_step = |next: Move| next.kind == Kind::Step && !next.is_fault();
        let number = actor.moves.clone().find(|number| is_step(self.moves[*number as usize]))?;
        Some(Choice { number, variant: 0 })
    }
}

impl Model for World<'_> {
    type Action = Choice;
    type Property = ModelProperty;

    fn init_state(&self) -> Vec<u32> {
        self.start.clone()
    }

    fn actions(&self, state: &[u32], actions: &mut Vec<Choice>) {
        if let Some(futile) = self.futile_step(state) {
            return actions.push(futile);
        }
        let may_fail = self.may_fail(state);
        let mut add = |moves: &Range<u32>| {
            for number in moves.clone() {
                let next = self.moves[number as usize];
                if may_fail || !next.is_fault() {
                    let variants =
                        if next.has_variants { self.variants(state, next) } else { None };
                    let variants = (0..).take(variants.unwrap_or(1));
                    actions.extend(variants.map(|variant| Choice { number, variant }));
                }
            }
        };
        let actors = || state[ACTORS..].iter().map(|it| &self.actor_facts[*it as usize]);
        let service = &self.service_facts[state[SERVICE] as usize];
        // Expiries come first, so that examples have long pauses rather than slow messages.
        if service.has_waiters || !actors().all(|it| it.is_over) {
            add(&service.moves);
        }
        for (actor, script) in actors().zip(&self.rules.scenario.scripts) {
            let twin = script.twin.filter(|_| self.rules.reductions.twins);
            if twin.is_none_or(|twin| self.has_started(state, twin)) {
                add(&actor.moves);
            }
        }
    }

    fn next_state(&mut self, state: &mut [u32], choice: Choice) -> Option<PropertySet> {
        let next = self.move_of(choice);
        let effect = self.effect(state, choice, next)?;
        state[FAULTS] += u32::from(next.is_fault());
        let is_other = |client: ClientId| Some(client.index()) != next.actor;
        let mut grants = self.service_facts[state[SERVICE] as usize].grants;
        // With one lock, judges only ask whether the writer holds it.
        if self.rules.scenario.timeline.locks.len() == 1
            && self.rules.reductions.remember
            && self.judges.grants[grants].iter().all(|it| is_other(it.1.holder))
        {
            grants = NONE;
        }
        let last =
            effect.writes_under.and_then(|it| self.service(state).part.leases.last_holder(it));
        let mut violated = effect.violated;
        violated |= self.judges.judge(&mut state[WATCHES..ACTORS], effect.events, grants);
        if last.is_some_and(is_other) {
            violated |= ModelProperty::LateWrite;
        }
        Some(violated)
    }

    fn is_fault(&self, choice: Choice) -> bool {
        self.move_of(choice).is_fault()
    }

    fn violated_in(&self, state: &[u32], is_terminal: bool) -> PropertySet {
        let mut violated = PropertySet::EMPTY;
        let stores = &self.store_facts[state[STORES] as usize];
        if stores.miss_goal_on_the_way || (is_terminal && stores.miss_goal_at_end) {
            violated |= ModelProperty::GoalMissed;
        }
        if is_terminal && self.judges.watches[state[WATCHES + Watch::STORES]].is_half_done() {
            violated |= ModelProperty::Verdict(Property::PartialEffect);
        }

        let mut actors = 0..state.len() - ACTORS;
        let has_several_locks = self.rules.scenario.timeline.locks.len() > 1;
        if has_several_locks && actors.clone().any(|actor| self.is_deadlocked(state, actor)) {
            violated |= ModelProperty::Deadlock;
        } else if is_terminal && actors.any(|actor| self.waits_without_end(state, actor)) {
            violated |= ModelProperty::Stuck;
        }
        violated
    }

    fn bytes(&self) -> usize {
        let tables = 64 * self.effects.capacity() + size_of_val(&self.moves[..]);
        self.actors.bytes + self.services.bytes + self.stores.bytes + self.judges.bytes() + tables
    }
}
