//! The layers of every folder in one table, and the test that imports only point down.

use super::{
    imports::{used_paths, used_scripts, used_submodules},
    sources,
};
use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

const LAYERS: [Folder; 17] = [
    Folder {
        path: "src",
        layers: &[
            "UnknownWord",
            "word",
            "lang | printable | text",
            // The names under which `lib.rs` re-exports the machines.
            "client | clock | ids | lease | rows | store | time | token",
            "machine",
            "facade",
            "timeline/limits",
            "timeline/words",
            "timeline/ast",
            "timeline/grammar",
            "timeline/diagnostics",
            "timeline/editor",
            "sim",
            "verdict",
            "run | Run | Headline",
            "edit",
            "timeline",
            "program",
            "explore",
            "wording",
            "check | pauses",
            "test",
        ],
        // The exported macro `say!` needs the public path of `Lang`.
        exceptions: &[("lang", "wording/Lang")],
        exempt: &["lib"],
        imports_min: 500,
        ..Folder::DEFAULT
    },
    Folder {
        path: "src/timeline",
        cycles: Cycles::NoneBetweenFiles,
        imports_min: 200,
        ..Folder::DEFAULT
    },
    Folder {
        path: "src/explore",
        layers: &[
            // The rest of the core.
            "word | client | clock | ids | lease | store | time | token | timeline | sim | verdict | run | program",
            "explore/search",
            "explore/scenario",
            "explore/model",
            "explore/timed",
            "explore/findings",
            "explore/example",
            "explore/game",
            "explore/answer",
            "explore/remedy",
        ],
        exempt: &["explore"],
        cycles: Cycles::NoneBetweenFiles,
        includes_submodules: false,
        ..Folder::DEFAULT
    },
    Folder {
        path: "cli/homework/src",
        layers: &["words", "listing", "read", "assign", "extract", "judge", "report"],
        cycles: Cycles::NoneBetweenFiles,
        may_use_parent: false,
        ..Folder::DEFAULT
    },
    Folder {
        path: "crates/sql/src",
        layers: &["script", "rule", "explain", "embedded | server"],
        cycles: Cycles::NoneBetweenParts,
        includes_submodules: false,
        includes_tests: true,
        imports_min: 200,
        ..Folder::DEFAULT
    },
    Folder {
        path: "crates/lesson/src",
        layers: &[
            // The macros, and the type that one of them makes.
            "bilingual | texts | Words",
            "text",
            "timeline | sql",
            "judge",
            "level",
            "question",
            "record",
            "review",
        ],
        ..Folder::DEFAULT
    },
    Folder {
        path: "crates/lesson/src/question",
        cycles: Cycles::NoneBetweenFiles,
        imports_min: 50,
        ..Folder::DEFAULT
    },
    Folder {
        path: "crates/lesson/src/judge",
        cycles: Cycles::NoneBetweenFiles,
        may_use_parent: false,
        imports_min: 20,
        ..Folder::DEFAULT
    },
    Folder {
        path: "crates/quiz/src",
        layers: &[
            "limits | mistake | beliefs",
            "markdown",
            "draft | page",
            "proof",
            "question",
            "quiz",
        ],
        cycles: Cycles::NoneBetweenFiles,
        imports_min: 30,
        ..Folder::DEFAULT
    },
    Folder {
        path: "web/site/src",
        layers: &["problem", "content", "check", "render", "output"],
        // `serve` is part of the program, which uses only what the library exports.
        exempt: &["lib", "main", "serve"],
        cycles: Cycles::NoneBetweenFiles,
        // Each of these closes a cycle.
        exceptions: &[
            ("content/prose/containers", "content/prose/marks"),
            ("content/prose/nesting", "content/prose/blocks"),
            ("content/prose/slips", "content/prose/nesting"),
        ],
        includes_submodules: false,
        ..Folder::DEFAULT
    },
    Folder {
        path: "web/loader",
        layers: &[
            "generated",
            "attempt",
            "page",
            "link",
            "sql",
            "editor",
            "islands",
            "explore",
            "lab",
            "course",
            "frame",
            "teach",
            "search",
            "tests",
        ],
        exempt: &["main"],
        includes_tests: true,
        imports_min: 50,
        ..Folder::DEFAULT
    },
    Folder {
        path: "crates/diagram/src",
        layers: &["words", "story", "controls", "layout", "paint", "svg"],
        imports_min: 300,
        ..Folder::DEFAULT
    },
    Folder {
        path: "web/playground/src",
        layers: &[
            "ui/words",
            "ui/list",
            "ui/phrases",
            "ui/spans",
            "ui/text_area",
            "ui/note",
            "ui/menu",
            "ui/props",
            "ui/translatable",
            "ui/listing",
            "ui/step_list",
            "ui/onward",
            "ui/storage",
            "ui/stars",
            "ui/win",
            "ui/hooks",
            "ui/credits",
            "ui/events",
            "ui/share",
            "surface",
            "figures",
            "machines",
            "board",
            "editor",
            "explorer",
            "opener",
            "sql",
            "islands/figure | islands/lab | islands/quiz | islands/level | islands/challenge | islands/check_sql | \
             islands/connections | islands/interview",
        ],
        exempt: &["lib", "mount", "islands", "ui"],
        includes_tests: true,
        imports_min: 500,
        ..Folder::DEFAULT
    },
    Folder {
        path: "web/playground/src/islands/figure",
        cycles: Cycles::NoneBetweenFiles,
        imports_min: 20,
        ..Folder::DEFAULT
    },
    Folder {
        path: "web/playground/src/islands/level",
        cycles: Cycles::NoneBetweenFiles,
        imports_min: 50,
        ..Folder::DEFAULT
    },
    Folder {
        path: "web/playground/src/islands/quiz",
        cycles: Cycles::NoneBetweenFiles,
        imports_min: 100,
        ..Folder::DEFAULT
    },
    // A question's view needs neither the site nor its storage, so it may use only these.
    Folder {
        path: "web/playground/src/islands/quiz/kinds",
        layers: &[
            "ui/words | ui/list | ui/listing | ui/spans | ui/note | ui/translatable | ui/hooks",
            "ui/share/use_changes | ui/credits/credit_note | ui/credits/exercise_note | surface | board",
            "islands/quiz/kinds",
        ],
        imports_min: 50,
        ..Folder::DEFAULT
    },
];

/// The rules for the imports in one folder. Modules are written as paths from the root of their crate.
struct Folder {
    path: &'static str,
    /// From bottom to top. Each may use only those before it, so `a | b` may not use each other.
    layers: &'static [&'static str],
    /// Pairs of a module and what it may use in spite of layers and cycles.
    exceptions: &'static [(&'static str, &'static str)],
    /// The modules that tie the layers together, and may use them all.
    exempt: &'static [&'static str],
    cycles: Cycles,
    /// Whether it counts towards a cycle that a file imports or re-exports from its own submodules.
    includes_submodules: bool,
    may_use_parent: bool,
    includes_tests: bool,
    /// With fewer imports than this, the test has probably stopped finding them.
    imports_min: usize,
}

/// Which import cycles there may be within a layer.
#[derive(Clone, Copy)]
enum Cycles {
    Allowed,
    /// A part is a file of a layer, together with its submodules.
    NoneBetweenParts,
    NoneBetweenFiles,
}

/// Each module with what it imports.
type Imports = BTreeMap<String, BTreeSet<String>>;

impl Folder {
    const DEFAULT: Self = Self {
        path: "",
        layers: &[],
        exceptions: &[],
        exempt: &["lib"],
        cycles: Cycles::Allowed,
        includes_submodules: true,
        may_use_parent: true,
        includes_tests: false,
        imports_min: 100,
    };

    fn imports(&self) -> Imports {
        let repository = Path::new(env!("CARGO_MANIFEST_DIR"));
        let folder = repository.join(self.path);
        let src = Path::new(self.path).ancestors().find(|path| path.ends_with("src"));
        let root = src.map_or(folder.clone(), |src| repository.join(src));
        let extension = if src.is_some() { "rs" } else { "ts" };

        let mut imports = Imports::new();
        for (path, text) in sources(&[extension]) {
            if !path.starts_with(&folder) {
                continue;
            }
            let file = path.strip_prefix(&root).expect("the folder is in its crate");
            let file = file.with_extension("").to_string_lossy().replace('\\', "/");
            let module = file.trim_end_matches("/mod");
            if !self.applies_to(module) {
                continue;
            }

            let used = if extension == "ts" {
                used_scripts(&text)
            } else {
                self.rust_imports(module, &text)
            };
            imports.insert(module.to_owned(), used);
        }
        imports
    }

    fn applies_to(&self, module: &str) -> bool {
        let is_test = module.split('/').any(|name| name == "tests");
        let is_type_declaration = module.ends_with(".d");
        !self.exempt.contains(&module) && !is_type_declaration && (self.includes_tests || !is_test)
    }

    fn rust_imports(&self, module: &str, text: &str) -> BTreeSet<String> {
        let code = match text.split_once("#[cfg(test)]") {
            Some((code, _)) if !self.includes_tests => code,
            _ => text,
        };
        let mut used = used_paths(module, code);
        if self.includes_submodules {
            used.extend(used_submodules(module, code));
        }
        used
    }

    /// The innermost layer that a path such as `surface/patch` is in, and its height.
    fn layer_of(&self, path: &str) -> Option<(usize, &'static str)> {
        let levels = self.layers.iter().enumerate();
        let layers =
            levels.flat_map(|(height, level)| level.split(" | ").map(move |layer| (height, layer)));
        layers.filter(|(_, layer)| is_within(path, layer)).max_by_key(|(_, layer)| layer.len())
    }

    /// A path outside of all layers is refused, since a re-export of `lib.rs` or a glob such as `ui::*` would hide
    /// what is used.
    fn may_use(&self, module: &str, path: &str) -> bool {
        let Some((own_height, own)) = self.layer_of(module) else { return false };
        let Some((height, layer)) = self.layer_of(path) else { return false };
        layer == own || height < own_height || self.is_exception(module, path)
    }

    fn is_exception(&self, module: &str, path: &str) -> bool {
        self.exceptions.iter().any(|(from, to)| is_within(module, from) && is_within(path, to))
    }

    /// A sentence for each rule that these imports break.
    fn violations(&self, imports: &Imports) -> Vec<String> {
        let has_layers = !self.layers.is_empty();
        let mut violations = Vec::new();
        for (module, used) in imports {
            if has_layers && self.layer_of(module).is_none() {
                violations.push(format!("{module} is in no layer"));
            }
            for path in used {
                if has_layers && !self.may_use(module, path) {
                    violations
                        .push(format!("{module} uses `{path}`, which is in no layer below it"));
                }
                if !self.may_use_parent && is_from_parent(module, path, imports) {
                    violations.push(format!("{module} uses `{path}` of its parent"));
                }
            }
        }

        let in_cycles = modules_in_cycles(self.graph(imports));
        if !in_cycles.is_empty() {
            violations.push(format!("some of these import each other: {in_cycles:?}"));
        }
        violations
    }

    /// The imports that must not form a cycle.
    fn graph(&self, imports: &Imports) -> Imports {
        let mut graph = Imports::new();
        for (module, used) in imports {
            for path in used {
                if self.is_exception(module, path) {
                    continue;
                }
                match self.cycles {
                    Cycles::NoneBetweenParts if part_of(module) != part_of(path) => {
                        graph.entry(part_of(module)).or_default().insert(part_of(path));
                    }
                    Cycles::NoneBetweenFiles => {
                        graph
                            .entry(module.clone())
                            .or_default()
                            .extend(files_used(module, path, imports));
                    }
                    _ => {}
                }
            }
        }
        graph
    }
}

fn is_within(path: &str, module: &str) -> bool {
    path.strip_prefix(module).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn part_of(path: &str) -> String {
    path.split('/').take(2).collect::<Vec<_>>().join("/")
}

/// The file that has the item at `path`, and those on the way there from `module`.
fn files_used(module: &str, path: &str, imports: &Imports) -> Vec<String> {
    let mut files: Vec<String> =
        imports.keys().filter(|file| is_within(path, file)).cloned().collect();
    let innermost = files.pop();
    files.retain(|file| !is_within(module, file));
    files.extend(innermost);
    files
}

fn is_from_parent(module: &str, path: &str, imports: &Imports) -> bool {
    let outermost = module.split('/').next().unwrap_or_default();
    is_within(path, outermost)
        && files_used(module, path, imports).iter().all(|file| is_within(module, file))
}

/// Removes each module that imports none of the others, or that none imports, until only cycles are left.
fn modules_in_cycles(mut graph: Imports) -> Vec<String> {
    loop {
        let loose_end = graph.keys().find(|module| {
            let imports_none = graph[*module].iter().all(|used| !graph.contains_key(used));
            imports_none || graph.values().all(|used| !used.contains(*module))
        });
        let Some(module) = loose_end.cloned() else { return graph.into_keys().collect() };
        graph.remove(&module);
    }
}

#[test]
fn imports_point_down() {
    let mut violations = BTreeMap::new();
    for folder in &LAYERS {
        let imports = folder.imports();
        let count = imports.values().flatten().count();
        assert!(count > folder.imports_min, "{}: are its imports still found?", folder.path);
        violations.insert(folder.path, folder.violations(&imports));
    }
    assert!(violations.values().all(Vec::is_empty), "{violations:#?}");
}

fn row(path: &str) -> &'static Folder {
    LAYERS.iter().find(|folder| folder.path == path).expect("the folder is in the table")
}

#[test]
fn one_wrong_import_in_any_folder_is_found() {
    for (path, module, wrong) in [
        ("src", "timeline/grammar/parser", "timeline/editor/format"),
        ("src", "timeline/grammar/parser", "timeline/Edit"),
        ("src", "timeline/ast", "edit/drag"),
        ("src", "edit/insert", "timeline/Edit"),
        ("src/timeline", "timeline/words/spelling", "timeline/words/lexer/lex"),
        ("src/timeline", "timeline/words/lexer", "timeline/words/Span"),
        ("src/explore", "explore/model/world", "explore/timed/Timed"),
        ("cli/homework/src", "read", "report"),
        ("cli/homework/src", "read/new", "read/Item"),
        ("crates/sql/src", "server", "embedded"),
        ("crates/lesson/src/judge", "judge/new", "judge/Item"),
        ("crates/lesson/src", "question/claim", "record/key"),
        ("web/playground/src/islands/quiz/kinds", "islands/quiz/kinds/claim", "ui/storage"),
        ("web/site/src", "content", "render"),
        ("crates/diagram/src", "story", "layout"),
        ("web/playground/src/islands/level", "islands/level/state", "islands/level/words"),
        ("web/loader", "page/new", "lab/new.ts"),
    ] {
        let folder = row(path);
        let mut imports = folder.imports();
        imports.entry(module.to_owned()).or_default().insert(wrong.to_owned());
        assert!(!folder.violations(&imports).is_empty(), "{module} gets away with `{wrong}`");
    }
}

#[test]
fn an_import_that_does_not_point_down_is_found() {
    let playground = row("web/playground/src");
    let is_allowed = |module: &str, code: &str| {
        let used = used_paths(module, code);
        assert!(!used.is_empty(), "no import is found in {code}");
        used.iter().all(|path| playground.may_use(module, path))
    };
    let order = "islands/quiz/order";
    assert!(is_allowed(order, "use crate::{surface::{self, grip}, ui::list::each as all};"));
    assert!(is_allowed("surface/patch", "use super::super::ui::list::*;"));
    assert!(is_allowed("surface/grip", "\nmod tests { use super::*; }"));
    for (module, code) in [
        (order, "use crate::islands::lab::model::Model;"),
        (order, "use crate::{\n    ui::{list::each as all, note},\n    islands::lab,\n};"),
        (order, "use crate::LabProps;"),
        (order, "let model = crate::model::Model::new(text, text);"),
        (order, "use super::super::lab;"),
        (order, "use super::{answer, super::lab};"),
        (order, "use crate::*;"),
        ("islands/level", "#[cfg(test)]\nmod tests;\nuse super::quiz;"),
        ("islands/figure/foot", "use crate::islands::quiz::QuizData;"),
        ("surface/grip", "use crate::islands::lab::model::Model;"),
        ("surface", "use super::editor::Editor;"),
        ("surface", "use super::*;"),
        ("surface", "\nmod tests { use super::super::editor; }"),
        ("ui/hooks", "use crate::surface::Surface;"),
    ] {
        assert!(!is_allowed(module, code), "{module} gets away with {code}");
    }
}
