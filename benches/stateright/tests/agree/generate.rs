//! Small random programs, each a function of its seed.

pub const POLICIES: [&str; 10] = [
    "any",
    "token > seen",
    "token >= seen",
    "token + operation > seen",
    "token >= seen + key",
    "key once",
    "token = holder",
    "version = read",
    "content = read",
    "absent",
];

/// A program whose store S has this policy.
pub fn program(seed: usize, policy: &'static str) -> String {
    let mut it = Generator { state: seed as u64, locks: true, stores: vec![("S", policy)] };
    if it.one_in(3) {
        let policy = it.pick(&POLICIES);
        it.stores.push(("T", policy));
    }
    it.locks = it.stores.iter().any(|(_, policy)| policy.contains("token")) || it.one_in(2);
    let setting = if it.one_in(5) { "tokens sequence from 1 unlogged" } else { "lease 10s" };
    let mut text = if it.locks { format!("lock L  {setting}\n") } else { String::new() };
    for (name, policy) in it.stores.clone() {
        text += &it.store(name, policy);
    }
    let blocks: [&[&str]; 4] = [&["A, B"], &["A, B"], &["A", "B"], &["A, B", "C"]];
    let blocks = it.pick(&blocks);
    for names in blocks {
        // Three workers with long programs would take the naive model too long.
        let parts = if blocks.contains(&"C") { 1 } else { it.pick(&[1, 2]) };
        text += &format!("worker {names}:\n{}", indented(&it.worker(parts)));
    }
    for _ in 0..it.pick(&[0, 0, 1, 2]) {
        let (when, (store, _)) = (it.pick(&["always", "finally"]), it.any_store());
        let bound = it.pick(&[">= 0", "> -2", "<= 2", "< 4", "!= 3", "!= 1", "= 2"]);
        text += &format!("{when} {store} {bound}\n");
    }
    text
}

fn indented(text: &str) -> String {
    text.lines().map(|line| format!("  {line}\n")).collect()
}

/// A store's name and policy.
type Store = (&'static str, &'static str);

struct Generator {
    state: u64,
    locks: bool,
    stores: Vec<Store>,
}

impl Generator {
    /// SplitMix64, so that seeds next to each other give unrelated programs.
    fn below(&mut self, bound: usize) -> usize {
        self.state = self.state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.state ^ (self.state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed >> 40) as usize % bound
    }

    fn one_in(&mut self, times: usize) -> bool {
        self.below(times) == 0
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }

    fn any_store(&mut self) -> Store {
        self.pick(&self.stores.clone())
    }

    fn store(&mut self, name: &str, policy: &str) -> String {
        let start = match policy {
            "absent" => "",
            _ => self.pick(&["", " = \"0\"", " = \"1\"", " = \"2\""]),
        };
        let setting = match policy {
            "token = holder" if self.one_in(2) => "  keeps L",
            _ if policy.contains("token") && self.one_in(3) => "  watermark volatile",
            _ => "",
        };
        format!("store {name}{start}  accepts {policy}{setting}\n")
    }

    fn worker(&mut self, parts: usize) -> String {
        let body: String = (0..parts).map(|_| self.part()).collect();
        if !self.locks {
            return body;
        }
        let body = body + self.pick(&["release\n", "release\n", ""]);
        match self.below(10) {
            0 => format!("try acquire\nif denied: stop\n{body}"),
            1 => format!("try acquire\nif granted:\n{}", indented(&body)),
            2 => format!("repeat 2:\n  try acquire\n  if granted: break\n{body}"),
            3 => format!("acquire\nwork 2s\n{body}"),
            4 => format!("acquire\nrelease\nacquire\n{body}"),
            _ => format!("acquire\n{body}"),
        }
    }

    fn part(&mut self) -> String {
        let (store, other) = (self.any_store(), self.any_store());
        let name = store.0;
        let read = match self.below(4) {
            0 if self.locks => format!("raise {name}\nread {name}\n"),
            1 if self.locks => format!("read {name} fenced\nif rejected: stop\n"),
            _ => format!("read {name}\n"),
        };
        let (blind, informed) = (self.write(store, false), self.write(store, true));
        let second = self.write(other, false);
        let test = self.pick(&[
            "empty",
            "value > 0",
            "value = 1",
            "value != 0",
            "value < 2",
            "value <= 0",
            "value >= 2",
        ]);
        match self.below(10) {
            0 => format!("{read}{informed}"),
            1 => format!("{read}if {test}: {blind}"),
            2 => format!("{read}if {test}:\n  {informed}else:\n  {second}"),
            3 => format!("repeat 2:\n{}  {informed}  if accepted: break\n", indented(&read)),
            4 => format!("{blind}if unanswered: retry\n"),
            5 => format!("{read}{informed}if accepted: stop\nretry\n"),
            6 => format!(
                "{blind}if {}: {second}",
                self.pick(&["accepted", "rejected", "unanswered"])
            ),
            7 | 8 if self.locks => {
                format!("{}\nif granted: {blind}", self.pick(&["check", "renew"]))
            }
            _ => blind,
        }
    }

    fn write(&mut self, (name, policy): Store, from_read: bool) -> String {
        let value = match from_read {
            true => self.pick(&["+1 from read", "-1 from read", "\"1\" from read"]),
            false => self.pick(&["+1", "+1", "-1", "-1 min 0", "\"2\"", "\"x\""]),
        };
        let option = match policy {
            "token + operation > seen" => self.pick(&["", " operation 2", " operation 3"]),
            _ if policy.contains("key") != self.one_in(12) => {
                self.pick(&[" key \"a\"", " key \"b\""])
            }
            _ => "",
        };
        format!("write {value} to {name}{option}\n")
    }
}
