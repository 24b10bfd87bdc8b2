//! Architecture tests. A `layers.txt` lists its folder's modules, lowest layer first, and each module may use only
//! those before it. No crate may have an import cycle. Test code is exempt.
//!
//! The code is read as text, so this program needs none of the crates that it checks.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

const SERVICE_METHODS_MAX: usize = 60;

#[test]
fn no_crate_has_an_import_cycle() {
    let roots = crate_roots();
    assert!(roots.len() > 30, "crates were missed: {roots:?}");
    let cycles = |root: &String| {
        let cycles = Source::read(root).cycles();
        cycles.into_iter().map(|cycle| format!("{root}: {cycle}")).collect::<Vec<_>>()
    };
    assert_none(roots.iter().flat_map(cycles).collect());
}

#[test]
fn engine_follows_its_layers() {
    assert_none(Source::read("engine/src/lib.rs").upward_uses(""));
}

#[test]
fn reference_models_have_no_import_cycles() {
    assert_none(Source::read("engine/src/shard/model/mod.rs").cycles());
    assert_none(Source::read("engine/src/directory/model/mod.rs").cycles());
}

#[test]
fn program_follows_its_layers() {
    assert_none(Source::read("src/main.rs").upward_uses(""));
}

#[test]
fn raft_follows_its_layers() {
    assert_none(Source::read("raft/src/lib.rs").upward_uses(""));
}

#[test]
fn simulator_follows_its_layers() {
    assert_none(Source::read("sim/src/lib.rs").upward_uses(""));
}

#[test]
fn gateway_follows_its_layers() {
    assert_none(Source::read("gateway/src/lib.rs").upward_uses(""));
}

#[test]
fn services_follow_their_layers() {
    assert_none(Source::read("gateway/src/lib.rs").upward_uses("services"));
}

#[test]
fn pages_follow_their_layers() {
    assert_none(Source::read("gateway/src/lib.rs").upward_uses("pages"));
}

#[test]
fn services_stay_within_the_method_limit() {
    let mut counts = Source::read("gateway/src/lib.rs").method_counts("services");
    assert!(counts["CheckoutService"] > 10, "the parser missed methods: {counts:?}");
    counts.retain(|_, count| *count > SERVICE_METHODS_MAX);
    assert!(counts.is_empty(), "split these types, which have more than {SERVICE_METHODS_MAX} methods: {counts:?}");
}

#[test]
fn lower_gateway_layers_do_not_depend_on_http() {
    let layers = parse_layers(&read(&repository().join("gateway/src/layers.txt")));
    let below: Vec<&str> =
        layers.iter().map(|(layer, _)| layer.as_str()).take_while(|layer| *layer != "http").collect();
    assert!(below.contains(&"services"), "{below:?}");
    let crates = ["http::", "axum::", "hyper::", "hyper_util::", "http_body_util::", "cookie::"];
    assert_none(Source::read("gateway/src/lib.rs").mentions(&below, &crates));
}

#[test]
fn security_policy_cites_existing_tests() {
    let code_in = |path: &Path| rust_files(path).iter().map(|file| read(file)).collect::<String>();
    let code = ["gateway", "libs", "relay", "tests"];
    let code = code.map(|folder| code_in(&repository().join(folder))).concat();
    let page = read(&repository().join("SECURITY.md"));
    let cells = page.lines().filter_map(|line| line.rsplit('|').nth(1));
    let tests: Vec<_> = cells.flat_map(|cell| cell.split('`').skip(1).step_by(2)).collect();
    assert!(tests.len() > 50, "{tests:?}");
    assert_none(tests.into_iter().filter(|test| !code.contains(&format!("fn {test}()"))).map(str::to_owned).collect());
}

/// `just long` runs ignored tests named `long_…`, `just nightly` those named `nightly_…`, and `just integration` all others.
#[test]
fn no_test_is_skipped_silently() {
    let mut wrong = Vec::new();
    for file in rust_files(repository()).into_iter().filter(|file| !file.ends_with(file!())) {
        let text = read(&file);
        let name = file.strip_prefix(repository()).expect("the file is inside the repository").display().to_string();
        for ignored in text.split("#[ignore").skip(1) {
            let (reason, rest) = ignored.split_once('\n').expect("a test follows");
            let test = rest.split_once("fn ").and_then(|(_, rest)| rest.split('(').next()).expect("a test follows");
            let recipe = ["long", "nightly"].into_iter().find(|recipe| test.contains(&format!("{recipe}_")));
            let recipe = recipe.unwrap_or("integration");
            let is_separate = [
                "tests/chaos",
                "tests/browser",
                "tests/program/brokers",
                "tests/program/backup_storage/encryption",
                "src/ctl/backup/encryption",
                "relay/brokers/tests",
            ];
            if is_separate.iter().any(|place| name.starts_with(place)) {
                wrong.push(format!("{name}: no recipe runs ignored tests here, so {test} would never run"));
            } else if !reason.ends_with(&format!("just {recipe}\"]")) {
                wrong.push(format!("{name}: by its name, {test} needs #[ignore = \"…: just {recipe}\"]"));
            }
        }
        let prints_skip = |line: &str| line.contains("println!") && line.to_lowercase().contains("\"skip");
        if !name.starts_with("benches") && text.lines().any(prints_skip) {
            wrong.push(format!("{name}: report a skip with vestibule_servers::skip_test"));
        }
    }
    assert_none(wrong);
}

#[test]
fn one_statement_does_one_thing() {
    let mut found = Vec::new();
    for file in rust_files(repository()) {
        let name = file.strip_prefix(repository()).expect("the file is inside the repository").display().to_string();
        if name.contains("/generated/") {
            continue;
        }
        let statements = packed_statements(&tokens(&read(&file)));
        found.extend(
            statements.into_iter().map(|start| format!("{name}: write one statement for each value: {start} …")),
        );
    }
    assert_none(found);
}

#[test]
fn packed_statements_are_recognised() {
    let count = |body: &str| packed_statements(&tokens(&format!("fn f() {{ {body} }}"))).len();
    for packed in [
        "let (a, mut b) = (x(1, 2), y);",
        r#"let (a, b): (A, B) = ("x", "y");"#,
        "let [a, b] = [x, y];",
        "let (a, b) = Default::default();",
        "(it.a, it.b) = (x, y);",
        "g(); [it.a, it.b] = f()",
        "match it { A => (a, b) = (b, a), }",
        "all.for_each(|it| (it.a, it.b) = (x, y));",
    ] {
        assert_eq!(count(packed), 1, "{packed}");
    }
    for plain in [
        "let (a, b) = f(x, y);",
        "let (a, b) = (x + y).split(1, 2);",
        "let [a, b] = [x, y].map(f);",
        "let (Some(a), Some(b)) = (x, y) else { return };",
        "if let (A, B) = (x, y) { (a, b) == (x, y) }",
        "match it { (a, b) => {} }",
        "select! { (a, b) = next() => g(a, b), }",
    ] {
        assert_eq!(count(plain), 0, "{plain}");
    }
}

/// Finds `let (a, b) = (x, y);` and `(a, b) = …`, also with arrays, and returns the first tokens of each.
fn packed_statements(code: &[String]) -> Vec<String> {
    let is_at = |at: usize, token: &str| code.get(at).is_some_and(|found| found == token);
    let is_arrow = |at: usize| is_at(at, "=") && is_at(at + 1, ">");
    let mut found = Vec::new();
    for start in 2..code.len() {
        let is_let = is_at(start - 1, "let");
        let is_statement = [";", "{", "}", "|"].contains(&code[start - 1].as_str()) || is_arrow(start - 2);
        if !is_let && !is_statement {
            continue;
        }
        let Some(mut equals) = end_of_list(code, start) else { continue };
        if is_let && is_at(equals, ":") {
            equals = end_of_list(code, equals + 1).unwrap_or(equals);
        }
        if !is_at(equals, "=") || is_at(equals + 1, "=") || is_arrow(equals) {
            continue;
        }
        let is_packed = if is_let {
            is_at(equals + 1, "Default") || end_of_list(code, equals + 1).is_some_and(|end| is_at(end, ";"))
        } else {
            // A branch of `select!` looks like an assignment, but its value ends with an arrow.
            !is_arrow(end_of_value(code, equals + 1))
        };
        if is_packed {
            found.push(code[start..equals].join(" "));
        }
    }
    found
}

/// The position after the tuple or array that begins at `start`. `None` unless one with a comma begins there.
fn end_of_list(code: &[String], start: usize) -> Option<usize> {
    if !["(", "["].contains(&code.get(start)?.as_str()) {
        return None;
    }
    let mut at = end_of_value(code, start + 1);
    if code.get(at)? != "," {
        return None;
    }
    while code.get(at)? == "," {
        at = end_of_value(code, at + 1);
    }
    Some(at + 1)
}

/// The position of the first `,`, `;`, `=>` or closing bracket that is outside the brackets opened from `start` on.
fn end_of_value(code: &[String], start: usize) -> usize {
    let mut depth = 0;
    for at in start..code.len() {
        match code[at].as_str() {
            "(" | "[" | "{" => depth += 1,
            ")" | "]" | "}" if depth > 0 => depth -= 1,
            ")" | "]" | "}" | "," | ";" if depth == 0 => return at,
            "=" if depth == 0 && code.get(at + 1).is_some_and(|next| next == ">") => return at,
            _ => {}
        }
    }
    code.len()
}

/// The `lib.rs` or `main.rs` of every library, program and benchmark, as a path in the repository.
fn crate_roots() -> Vec<String> {
    let is_root = |file: &&Path| {
        let is_benchmark = file.starts_with("benches") && file.ends_with("main.rs");
        is_benchmark || file.ends_with("src/lib.rs") || file.ends_with("src/main.rs")
    };
    let files = rust_files(repository());
    let paths = files.iter().map(|file| file.strip_prefix(repository()).expect("the file is inside the repository"));
    paths.filter(is_root).map(|file| file.display().to_string()).collect()
}

fn rust_files(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(_) if path.ends_with("target") || path.ends_with(".git") => Vec::new(),
        Ok(entries) => entries.flatten().flat_map(|entry| rust_files(&entry.path())).collect(),
        Err(_) => Vec::from_iter(path.extension().filter(|ending| *ending == "rs").map(|_| path.to_owned())),
    }
}

#[test]
fn parser_finds_every_form_of_path() {
    let text = r##"
        use crate::{wal, state::{A, b as c}, node::{self, Node}};
        use super::super::stop::Stop;
        mod child;
        mod inner { use super::super::sibling::X; }
        fn f<'a>(_: &'a str) { ('"', "crate::no \" //", r#"" crate::no"#, crate::data::open(), child::g()); } // crate::no
        #[cfg(test)]
        #[allow(unused, reason = "a test")]
        mod tests { use crate::no; }
        const LAST: u8 = /* crate::no */ super::LAST;
    "##;
    let uses: Vec<String> = Module::parse(&name("host/own"), text).uses.iter().map(|used| used.join("/")).collect();
    let expected = "wal state/A state/b node node/Node stop/Stop host/sibling/X data/open host/own/child/g host/LAST";
    assert_eq!(uses.join(" "), expected);
}

#[test]
fn violations_are_reported() {
    let files = [
        ("", "mod low; mod high; mod stray;"),
        ("low", "use crate::high::B; fn f() -> http::Uri {}"),
        ("high", "mod a; mod b; pub use b::B; use crate::low; // http::Uri"),
        ("high/a", "use super::B;"),
        ("high/b", "use super::a::A;"),
        ("stray", ""),
    ];
    let modules = files.map(|(module, text)| (name(module), Module::parse(&name(module), text))).into();
    let source = Source { folder: PathBuf::new(), modules };
    assert_eq!(
        source.layer_violations("", "low lowest\nhigh highest\ngone deleted"),
        [
            "gone is in layers.txt, but is not a module",
            "low uses high/B: high is above low",
            "low uses high/b: high is above low",
            "stray is not in layers.txt"
        ]
    );
    assert_eq!(source.layer_violations("high", "a first\nb second"), ["high/a uses high/b/B: b is above a"]);
    assert_eq!(
        source.cycles(),
        ["high → low → high", "high/a → high/b → high/a", "high/b → high/a → high/b", "low → high → low"]
    );
    assert_eq!(source.mentions(&["low", "high"], &["axum::", "http::"]), ["low names http::"]);
}

#[test]
fn glob_reexports_do_not_hide_cycles() {
    let files = [
        ("", "mod a; mod b; pub use a::*; pub use b::*;"),
        ("a", "use crate::B; pub struct A; impl A { pub const B: u8 = 0; }"),
        ("b", "mod inner; pub use inner::*;"),
        ("b/inner", "use crate::A; id! { B, u64 }"),
    ];
    let modules = files.map(|(module, text)| (name(module), Module::parse(&name(module), text))).into();
    let source = Source { folder: PathBuf::new(), modules };
    assert_eq!(source.cycles(), ["a → b → a", "b → a → b"]);
    assert_eq!(source.layer_violations("", "b first\na second"), ["b/inner uses a/A: a is above b"]);
}

#[test]
fn methods_are_counted_across_files() {
    let files = [
        ("services/a", "impl A { fn one(_: impl Copy) { fn nested() {} } async fn two() {} } fn free() -> impl B {}"),
        ("services/b", "impl super::A { const N: u8 = 1; fn three() {} } impl Drop for A { fn drop() {} }"),
        ("other", "impl A { fn unrelated() {} }"),
    ];
    let modules = files.map(|(module, text)| (name(module), Module::parse(&name(module), text))).into();
    assert_eq!(Source { folder: PathBuf::new(), modules }.method_counts("services"), [("A".to_owned(), 3)].into());
}

#[track_caller]
fn assert_none(violations: Vec<String>) {
    assert!(violations.is_empty(), "\n{}", violations.join("\n"));
}

/// A path from the root of a crate. This file writes it with slashes: `services/checkout`. The root is empty.
type Name = Vec<String>;

/// The modules of one crate, except test modules.
struct Source {
    folder: PathBuf,
    modules: BTreeMap<Name, Module>,
}

impl Source {
    /// Reads the crate, or the module with its submodules, whose root is this file of the repository.
    fn read(root: &str) -> Self {
        let root = repository().join(root);
        let folder = root.parent().expect("a file is in a folder").to_owned();
        let mut modules = BTreeMap::new();
        let mut unread = vec![(Name::new(), root)];
        while let Some((own, file)) = unread.pop() {
            let module = Module::parse(&own, &read(&file));
            for child in &module.children {
                let path = folder.join(child.join("/"));
                let file = Some(path.with_extension("rs")).filter(|file| file.exists());
                unread.push((child.clone(), file.unwrap_or_else(|| path.join("mod.rs"))));
            }
            modules.insert(own, module);
        }
        Self { folder, modules }
    }

    /// Lists the violations of a folder's `layers.txt`.
    fn upward_uses(&self, folder: &str) -> Vec<String> {
        let found: usize = self.modules.values().map(|module| module.uses.len()).sum();
        assert!(found > 2 * self.modules.len(), "only {found} uses were found: the parser is missing imports");
        self.layer_violations(folder, &read(&self.folder.join(folder).join("layers.txt")))
    }

    fn layer_violations(&self, folder: &str, list: &str) -> Vec<String> {
        let folder = name(folder);
        let layers = parse_layers(list);
        let layer = |module: &String| layers.iter().position(|(listed, _)| listed == module);
        let inside = |path: &Name| path.strip_prefix(&folder[..]).and_then(<[String]>::first).cloned();
        let present: BTreeSet<String> = self.modules.keys().filter_map(inside).collect();
        let mut violations = BTreeSet::new();
        for module in present.iter().filter(|module| layer(module).is_none()) {
            violations.insert(format!("{module} is not in layers.txt"));
        }
        for (module, _) in layers.iter().filter(|(module, _)| !present.contains(module)) {
            violations.insert(format!("{module} is in layers.txt, but is not a module"));
        }
        for (user, used) in self.uses() {
            let (Some(own), Some(other)) = (inside(user), inside(&used)) else { continue };
            let user = user.join("/");
            let used = used[..used.len().min(folder.len() + 2)].join("/");
            // A folder's modules may use the items of its `mod.rs`, but the crate root is above every layer.
            // A name that the root only re-exports is judged by its origin.
            if folder.is_empty() && !present.contains(&other) && self.origin(&vec![other.clone()]).is_none() {
                violations.insert(format!("{user} uses {used}, which is in no layer"));
            } else if layer(&own).is_some() && layer(&other) > layer(&own) {
                violations.insert(format!("{user} uses {used}: {other} is above {own}"));
            }
        }
        violations.into_iter().collect()
    }

    /// Lists the shortest import cycle through each module and its siblings. Needs no `layers.txt`.
    fn cycles(&self) -> Vec<String> {
        let mut edges: BTreeMap<Name, BTreeSet<Name>> = BTreeMap::new();
        for (user, used) in self.uses() {
            let fork = user.iter().zip(&used).position(|(own, other)| own != other);
            if let Some(fork) = fork.filter(|&fork| self.modules.contains_key(&used[..=fork])) {
                edges.entry(user[..=fork].to_vec()).or_default().insert(used[..=fork].to_vec());
            }
        }
        let cycle = |start: &Name| {
            let mut chains = vec![(start, start.join("/"))];
            let mut seen = BTreeSet::new();
            while !chains.is_empty() {
                let (end, chain) = chains.remove(0);
                for next in edges.get(end).into_iter().flatten().filter(|&next| seen.insert(next)) {
                    let chain = format!("{chain} → {}", next.join("/"));
                    if next == start {
                        return Some(chain);
                    }
                    chains.push((next, chain));
                }
            }
            None
        };
        edges.keys().filter_map(cycle).collect()
    }

    /// Searches these layers and their submodules for token sequences such as `axum::`.
    fn mentions(&self, layers: &[&str], words: &[&str]) -> Vec<String> {
        let mut violations = Vec::new();
        for layer in layers {
            assert!(self.modules.contains_key(&name(layer)), "{layer} is not a module");
            for (own, module) in self.modules.iter().filter(|(own, _)| own.starts_with(&name(layer))) {
                let is_there = |word: Vec<String>| module.code.windows(word.len()).any(|code| code == word);
                let found = words.iter().filter(|word| is_there(tokens(word)));
                violations.extend(found.map(|word| format!("{} names {word}", own.join("/"))));
            }
        }
        violations
    }

    /// Counts the functions in the inherent `impl` blocks of each non-generic type in a folder.
    fn method_counts(&self, folder: &str) -> BTreeMap<String, usize> {
        let mut counts = BTreeMap::new();
        for (_, Module { code, .. }) in self.modules.iter().filter(|(own, _)| own.starts_with(&name(folder))) {
            for start in (0..code.len()).filter(|&at| code[at] == "impl") {
                let mut at = start + 1;
                while code[at + 1] == "::" {
                    at += 2;
                }
                if code[at + 1] != "{" {
                    continue;
                }
                let mut depth = 0;
                for token in &code[at..end_of_item(code, at)] {
                    depth += i32::from(token == "{") - i32::from(token == "}");
                    if depth == 1 && token == "fn" {
                        *counts.entry(code[at].clone()).or_default() += 1;
                    }
                }
            }
        }
        counts
    }

    /// Pairs each module with the paths it uses: as written, and again after resolving each re-export.
    fn uses(&self) -> impl Iterator<Item = (&Name, Name)> {
        self.modules.iter().flat_map(move |(user, module)| {
            let steps = |used: &Name| std::iter::successors(Some(used.clone()), |path| self.origin(path)).take(8);
            module.uses.iter().flat_map(steps).map(move |used| (user, used))
        })
    }

    /// Resolves one re-export, if `path` names one.
    fn origin(&self, path: &Name) -> Option<Name> {
        let known = (0..=path.len()).rev().find(|&len| self.modules.contains_key(&path[..len]))?;
        let (item, rest) = path[known..].split_first()?;
        let module = &self.modules[&path[..known]];
        match module.imports.get(item) {
            Some(imported) => Some([imported, rest].concat()),
            None => Some([self.glob_with(module, item)?, &path[known..]].concat()),
        }
    }

    /// The module from which `pub use …::*` re-exports an item.
    fn glob_with<'a>(&self, module: &'a Module, item: &String) -> Option<&'a Name> {
        let exports = |source: &Module| source.exports.contains(item) || self.glob_with(source, item).is_some();
        module.globs.iter().find(|glob| self.modules.get(*glob).is_some_and(exports))
    }
}

/// One parsed source file.
#[derive(Default)]
struct Module {
    code: Vec<String>,
    /// The submodules that have their own files.
    children: Vec<Name>,
    /// Every path into the crate, in a `use` or in the code.
    uses: Vec<Name>,
    /// The imported paths, by local name.
    imports: BTreeMap<String, Name>,
    /// The modules that it re-exports with `pub use …::*`.
    globs: Vec<Name>,
    /// The names that it defines or re-exports.
    exports: BTreeSet<String>,
}

impl Module {
    fn parse(own: &Name, text: &str) -> Self {
        let code = without_exempt_items(&tokens(text));
        let declared: Vec<&String> = code.windows(2).filter(|pair| pair[0] == "mod").map(|pair| &pair[1]).collect();
        let mut module = Self::default();
        // `here` differs from `own` inside `mod name { … }`. `ends` is the stack of those blocks' end positions.
        let mut here = own.clone();
        let mut ends = Vec::new();
        let mut at = 0;
        while at < code.len() {
            match &code[at..] {
                [word, child, next, ..] if word == "mod" && next == ";" => {
                    module.children.push([&here[..], std::slice::from_ref(child)].concat());
                }
                [word, child, ..] if word == "mod" => {
                    here.push(child.clone());
                    ends.push(end_of_item(&code, at) - 1);
                }
                [first, next, ..] if next == "::" && is_word(first) => {
                    let is_import = at > 0 && code[at - 1] == "use";
                    let is_export = is_import && at > 1 && ["pub", ")"].contains(&code[at - 2].as_str());
                    let paths = paths(&code, &mut at, Name::new());
                    if ["crate", "super", "self"].contains(&first.as_str()) || declared.contains(&first) {
                        for (path, local_name) in paths {
                            if is_export && local_name == "*" {
                                module.globs.push(absolute_path(&here, &path[..path.len() - 1].to_vec()));
                            } else if is_export {
                                module.exports.insert(local_name.clone());
                            }
                            module.uses.push(absolute_path(&here, &path));
                            module.imports.extend(is_import.then(|| (local_name, absolute_path(&here, &path))));
                        }
                    }
                    continue;
                }
                [item, ..] if names_an_item(&code[..at]) => drop(module.exports.insert(item.clone())),
                _ if ends.pop_if(|end| *end == at).is_some() => drop(here.pop()),
                _ => {}
            }
            at += 1;
        }
        Self { code, ..module }
    }
}

/// Whether the token after this code is the name of a visible item, or of one that a macro declares: `id! { Name, … }`.
fn names_an_item(before: &[String]) -> bool {
    let [.., first, second] = before else { return false };
    let is_visible = ["pub", ")", "const"].contains(&first.as_str())
        && ["struct", "enum", "trait", "type", "const", "fn"].contains(&second.as_str());
    let count = |brace: &str| before.iter().filter(|token| *token == brace).count();
    // No `impl` block contains an enum or a struct, so one in braces is declared through a macro.
    let is_declared = is_visible && (second == "enum" || second == "struct" || count("{") == count("}"));
    // `patchable!` declares the enum of a struct's values: `pub struct Name => Value`.
    let follows_struct =
        matches!(before, [.., word, _, equals, arrow] if [word, equals, arrow] == ["struct", "=", ">"]);
    is_declared || follows_struct || first == "!" && second == "{"
}

/// Parses `a::{b, c::d as e}` and advances `at` past it. Returns each path with its local name.
fn paths(code: &[String], at: &mut usize, mut path: Name) -> Vec<(Name, String)> {
    let is_at = |at: usize, token: &str| code.get(at).is_some_and(|found| found == token);
    while is_word(&code[*at]) || is_at(*at, "*") {
        path.extend((code[*at] != "self").then(|| code[*at].clone()));
        *at += 1;
        if !is_at(*at, "::") {
            let local_name = if is_at(*at, "as") { code.get(*at + 1) } else { path.last() };
            return vec![(path.clone(), local_name.cloned().unwrap_or_default())];
        }
        *at += 1;
    }
    if !is_at(*at, "{") {
        return vec![(path, String::new())];
    }
    let mut found = Vec::new();
    while !is_at(*at, "}") {
        *at += 1;
        if !is_at(*at, "}") {
            found.extend(paths(code, at, path.clone()));
            *at += if is_at(*at, "as") { 2 } else { 0 };
        }
    }
    *at += 1;
    found
}

fn absolute_path(here: &Name, path: &Name) -> Name {
    let mut name = here.clone();
    for part in path {
        match part.as_str() {
            "crate" => name.clear(),
            "super" => drop(name.pop()),
            _ => name.push(part.clone()),
        }
    }
    name
}

/// Removes each `mod` and `use` that only tests and the reference models compile.
fn without_exempt_items(code: &[String]) -> Vec<String> {
    let marks = ["#[cfg(test)]", "#[cfg(any(test, feature = \"model\"))]"].map(tokens);
    let mut kept = Vec::new();
    let mut at = 0;
    while at < code.len() {
        let is_visibility = |token: &&String| ["pub", "(", "crate", "super", ")"].contains(&token.as_str());
        let marked = marks.iter().find_map(|mark| code[at..].strip_prefix(&mark[..]));
        let item = marked.and_then(|rest| without_attributes(rest).iter().find(|token| !is_visibility(token)));
        if item.is_some_and(|item| item == "mod" || item == "use") {
            at = end_of_item(code, at);
        } else {
            kept.push(code[at].clone());
            at += 1;
        }
    }
    kept
}

/// Skips the `#[…]` at the start of the code.
fn without_attributes(mut code: &[String]) -> &[String] {
    while code.first().is_some_and(|token| token == "#") {
        code = &code[end_of_value(code, 2) + 1..];
    }
    code
}

/// The position after the first `;` or the first pair of braces from `start` on.
fn end_of_item(code: &[String], start: usize) -> usize {
    let mut depth = 0;
    let is_last = |token: &String| {
        depth += i32::from(token == "{") - i32::from(token == "}");
        depth == 0 && (token == ";" || token == "}")
    };
    start + code[start..].iter().position(is_last).expect("the item ends") + 1
}

/// Splits code into words, `::` and punctuation, skipping comments and string and character literals.
fn tokens(mut text: &str) -> Vec<String> {
    let mut tokens = Vec::new();
    while let Some(first) = text.chars().next() {
        let after = |start: usize, end: &str| text[start..].find(end).map_or(text.len(), |at| start + at + end.len());
        let word = text.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(text.len());
        let hashes = text[word..].bytes().take_while(|&byte| byte == b'#').count();
        let (len, is_code) = match first {
            '/' if text.starts_with("//") => (after(2, "\n"), false),
            '/' if text.starts_with("/*") => (after(2, "*/"), false),
            '"' => {
                let mut is_escaped = false;
                let is_end = |byte: u8| {
                    let was_escaped = is_escaped;
                    is_escaped = byte == b'\\' && !was_escaped;
                    byte == b'"' && !was_escaped
                };
                (text.bytes().skip(1).position(is_end).expect("the text ends") + 2, false)
            }
            '\'' if text.starts_with("'\\") => (after(3, "'"), false),
            '\'' if text.chars().nth(2) == Some('\'') => (after(1, "'"), false),
            _ if ["r", "br"].contains(&&text[..word]) && text[word + hashes..].starts_with('"') => {
                (after(word + hashes + 1, &format!("\"{}", "#".repeat(hashes))), false)
            }
            ':' if text.starts_with("::") => (2, true),
            _ => (word.max(first.len_utf8()), !first.is_whitespace()),
        };
        tokens.extend(is_code.then(|| text[..len].to_owned()));
        text = &text[len..];
    }
    tokens
}

fn is_word(token: &str) -> bool {
    token.starts_with(|c: char| c.is_alphabetic() || c == '_')
}

/// The modules of a `layers.txt` in its order, with their descriptions.
fn parse_layers(list: &str) -> Vec<(String, String)> {
    let line = |line: &str| {
        let (module, about) = line.split_once(' ').expect("a module and its description");
        (module.to_owned(), about.trim().to_owned())
    };
    list.lines().map(line).collect()
}

fn name(path: &str) -> Name {
    path.split_terminator('/').map(str::to_owned).collect()
}

fn repository() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|error| panic!("{} cannot be read: {error}", file.display()))
}
