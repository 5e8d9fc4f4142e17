//! Says what the symbols in a figure mean.

use fencelab::{Run, say, sim::EventKind, timeline::ast::Timeline, wording::Lang};
use fencelab_lesson::has_tokens;

/// A set of symbols.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Symbols(pub u32);

/// A symbol, and what it means in Chinese and in English.
struct Symbol {
    is_drawn_for: fn(&EventKind) -> bool,
    zh: &'static str,
    en: &'static str,
}

/// The bit of the second symbol.
const TOKEN: u32 = 1 << 1;

const SYMBOLS: [Symbol; 10] = [
    Symbol {
        is_drawn_for: |event| matches!(event, EventKind::Granted { .. }),
        zh: "蓝线：持有锁（虚线：自以为持有）。",
        en: "Blue line: holds the lock (dashed: thinks so).",
    },
    Symbol {
        is_drawn_for: |event| matches!(event, EventKind::Granted { .. }),
        zh: "“·”后面的数：令牌。",
        en: "After “·”: the token.",
    },
    // Dragging can bring this one and the next into any figure with a lock.
    Symbol {
        is_drawn_for: |event| matches!(event, EventKind::Granted { .. }),
        zh: "误放行（三角）：本该拦下的写入成功了。",
        en: "Triangle: shouldn't get in.",
    },
    Symbol {
        is_drawn_for: |event| matches!(event, EventKind::Granted { .. }),
        zh: "虚线圈：问题所在。",
        en: "Dotted ring: the trouble.",
    },
    Symbol {
        is_drawn_for: |event| matches!(event, EventKind::ReadServed { .. }),
        zh: "眼睛：读取。",
        en: "Eye: a read.",
    },
    Symbol {
        is_drawn_for: |event| matches!(event, EventKind::Raised { .. }),
        zh: "向上的粗箭头：抬高水位。",
        en: "Thick arrow up: raises the watermark.",
    },
    Symbol {
        is_drawn_for: |event| matches!(event, EventKind::Checked { .. }),
        zh: "问号：问锁还在不在。",
        en: "Question mark: asks whether it still holds the lock.",
    },
    Symbol {
        is_drawn_for: |event| matches!(event, EventKind::WriteChecked { .. }),
        zh: "空心圆：检查过了，还没写。",
        en: "Hollow circle: checked, but not written yet.",
    },
    Symbol {
        is_drawn_for: |event| {
            matches!(event, EventKind::WriteLost { .. } | EventKind::ReplyLost { .. })
        },
        zh: "向上的细箭头：没等到响应。",
        en: "Thin arrow up: no reply comes.",
    },
    Symbol {
        is_drawn_for: |event| matches!(event, EventKind::WriteReplayed { .. }),
        zh: "等号：返回上次的结果。",
        en: "Equals sign: repeats the earlier result.",
    },
];

impl Symbols {
    /// Those in the figure of a run.
    #[must_use]
    pub fn of(timeline: &Timeline, run: &Run) -> Self {
        let mut bits = 0;
        for (place, symbol) in SYMBOLS.iter().enumerate() {
            if run.events.iter().any(|event| (symbol.is_drawn_for)(&event.kind)) {
                bits |= 1 << place;
            }
        }
        Self(if has_tokens(timeline) { bits } else { bits & !TOKEN })
    }

    /// These and the others.
    #[must_use]
    pub fn with(self, others: Self) -> Self {
        Self(self.0 | others.0)
    }

    /// These, apart from the others.
    #[must_use]
    pub fn without(self, others: Self) -> Self {
        Self(self.0 & !others.0)
    }

    /// What they mean.
    #[must_use]
    pub fn legend(self, lang: Lang) -> String {
        let mut legend = String::new();
        for (place, Symbol { zh, en, .. }) in SYMBOLS.iter().enumerate() {
            if self.0 & 1 << place != 0 {
                legend += &say!(lang, zh: "{zh}", en: "{en} ");
            }
        }
        legend
    }
}
