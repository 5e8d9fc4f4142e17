//! What a check assumes.

/// What to assume, and how far to go.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Settings {
    /// No lease expires while its worker is running.
    pub short_pauses: bool,
    /// At most this many faults in one order.
    pub faults: u8,
    /// A fault may be a crash.
    pub crashes: bool,
    /// A fault may be a lost answer.
    pub lost_answers: bool,
    /// A script that can deadlock doesn't pass, even if its rows end up right.
    pub denies_deadlock: bool,
    /// Stop after this many states.
    pub states_max: u32,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            short_pauses: false,
            faults: 0,
            crashes: true,
            lost_answers: true,
            denies_deadlock: false,
            states_max: 1_000_000,
        }
    }
}

/// A run of a statement takes about as long as so many states.
const STATES_PER_RUN: u32 = 80;

impl Settings {
    /// For [`crate::Limit::Statements`]. It grows with the limit on states.
    pub(crate) fn runs_max(self) -> usize {
        (self.states_max.max(Self::default().states_max) / STATES_PER_RUN) as usize
    }

    /// With one fault of these kinds, or with none if the list is empty. `None` unless each is `crash` or `reply-lost`.
    #[must_use]
    pub fn with_one_fault(self, kinds: &[String]) -> Option<Self> {
        let mut settings = Self { faults: 0, crashes: false, lost_answers: false, ..self };
        for kind in kinds {
            settings.faults = 1;
            match kind.as_str() {
                "crash" => settings.crashes = true,
                "reply-lost" => settings.lost_answers = true,
                _ => return None,
            }
        }
        Some(settings)
    }
}
