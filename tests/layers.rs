//! The modules of a crate stand on floors. A `layers.txt` in a folder lists the folder's modules from the ground up,
//! one a line with its description, and each uses only those before it. Tests may use every module.
//!
//! The code is read as text, so this program needs none of the crates that it checks.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

#[test]
fn raft_has_floors() {
    // The list of former names, like the root of the crate, names all modules.
    assert_none(Source::read("raft/src/lib.rs").without("former_names").upward_uses(""));
}

#[test]
fn the_simulator_has_floors() {
    let source = Source::read("sim/src/lib.rs");
    assert_none(source.upward_uses(""));
    assert_none(source.circles());
}

#[test]
fn the_gateway_has_floors() {
    let source = Source::read("gateway/src/lib.rs");
    assert_none(source.upward_uses(""));
    assert_none(source.circles());
}

#[test]
fn below_its_faces_the_gateway_knows_no_http() {
    let floors = layers(&read(&repository().join("gateway/src/layers.txt")));
    let below: Vec<&str> =
        floors.iter().map(|(floor, _)| floor.as_str()).take_while(|floor| *floor != "http").collect();
    assert!(below.contains(&"desk"), "{below:?}");
    let crates = ["http::", "axum::", "hyper::", "hyper_util::", "http_body_util::", "cookie::"];
    assert_none(Source::read("gateway/src/lib.rs").mentions(&below, &crates));
}

#[test]
fn the_contract_has_no_circles() {
    assert_none(Source::read("api/src/lib.rs").circles());
}

#[test]
fn the_map_shows_the_floors() {
    let map = read(&repository().join("ARCHITECTURE.md"));
    let row = |(module, about): &(String, String)| format!("| `{module}` | {about} |");
    for list in ["raft/src/layers.txt", "gateway/src/layers.txt"] {
        let rows = layers(&read(&repository().join(list))).iter().map(row).collect::<Vec<_>>().join("\n");
        assert!(map.contains(&rows), "ARCHITECTURE.md lacks these lines:\n{rows}");
    }
}

#[test]
fn the_rules_of_rights_name_tests_that_exist() {
    let code_in = |path: &Path| rust_files(path).iter().map(|file| read(file)).collect::<String>();
    let code = ["gateway", "outbound", "picture", "proofs", "relay", "seatlist", "letters", "tests"];
    let (code, page) =
        (code.map(|folder| code_in(&repository().join(folder))).concat(), read(&repository().join("docs/rights.md")));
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
        let (text, name) = (read(&file), file.strip_prefix(repository()).expect("it is inside").display().to_string());
        for ignored in text.split("#[ignore").skip(1) {
            let (reason, rest) = ignored.split_once('\n').expect("a test follows");
            let test = rest.split_once("fn ").and_then(|(_, rest)| rest.split('(').next()).expect("a test follows");
            let recipe = ["long", "nightly"].into_iter().find(|recipe| test.contains(&format!("{recipe}_")));
            let recipe = recipe.unwrap_or("integration");
            let is_separate = ["tests/chaos", "tests/browser", "tests/program/brokers", "relay/brokers/tests"];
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

fn rust_files(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(_) if path.ends_with("target") || path.ends_with(".git") => Vec::new(),
        Ok(entries) => entries.flatten().flat_map(|entry| rust_files(&entry.path())).collect(),
        Err(_) => Vec::from_iter(path.extension().filter(|ending| *ending == "rs").map(|_| path.to_owned())),
    }
}

#[test]
fn uses_are_found_however_they_are_written() {
    let text = r##"
        use crate::{wal, state::{A, b as c}, node::{self, Node}};
        use super::super::stop::Stop;
        mod child;
        mod inner { use super::super::sibling::X; }
        fn f<'a>(_: &'a str) { ('"', "crate::no \" //", r#"" crate::no"#, crate::data::open(), child::g()); } // crate::no
        #[cfg(test)]
        mod tests { use crate::no; }
        const LAST: u8 = /* crate::no */ super::LAST;
    "##;
    let uses: Vec<String> = Module::parse(&name("host/own"), text).uses.iter().map(|used| used.join("/")).collect();
    let expected = "wal state/A state/b node node/Node stop/Stop host/sibling/X data/open host/own/child/g host/LAST";
    assert_eq!(uses.join(" "), expected);
}

#[test]
fn what_is_wrong_is_told() {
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
        source.against("", "low the ground\nhigh the roof\ngone no more"),
        [
            "gone is in layers.txt, but is no module",
            "low uses high/B: high stands above low",
            "low uses high/b: high stands above low",
            "stray is not in layers.txt"
        ]
    );
    assert_eq!(source.against("high", "a first\nb second"), ["high/a uses high/b/B: b stands above a"]);
    assert_eq!(
        source.circles(),
        ["high → low → high", "high/a → high/b → high/a", "high/b → high/a → high/b", "low → high → low"]
    );
    assert_eq!(source.mentions(&["low", "high"], &["axum::", "http::"]), ["low names http::"]);
}

#[track_caller]
fn assert_none(faults: Vec<String>) {
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

/// A path from the root of a crate. This file writes it with slashes: `desk/holds`, and nothing for the root.
type Name = Vec<String>;

/// The modules of one crate, without those that only tests have.
struct Source {
    folder: PathBuf,
    modules: BTreeMap<Name, Module>,
}

impl Source {
    /// Reads the crate whose root is this file of the repository.
    fn read(root: &str) -> Self {
        let root = repository().join(root);
        let folder = root.parent().expect("a file is in a folder").to_owned();
        let (mut modules, mut unread) = (BTreeMap::new(), vec![(Name::new(), root)]);
        while let Some((own, file)) = unread.pop() {
            let module = Module::parse(&own, &read(&file));
            for child in &module.children {
                let path = folder.join(child.join("/"));
                let file = Some(path.with_extension("rs")).filter(|file| file.exists());
                unread.push((child.clone(), file.unwrap_or_else(|| path.join("mod.rs"))));
            }
            modules.insert(own, module);
        }
        let found: usize = modules.values().map(|module| module.uses.len()).sum();
        assert!(found > 100, "only {found} uses were found: this test does not read the code");
        Self { folder, modules }
    }

    /// Leaves a module out.
    fn without(mut self, module: &str) -> Self {
        self.modules.retain(|own, _| !own.starts_with(&name(module)));
        self
    }

    /// What contradicts the `layers.txt` of a folder.
    fn upward_uses(&self, folder: &str) -> Vec<String> {
        self.against(folder, &read(&self.folder.join(folder).join("layers.txt")))
    }

    fn against(&self, folder: &str, list: &str) -> Vec<String> {
        let (folder, layers) = (name(folder), layers(list));
        let floor = |module: &String| layers.iter().position(|(listed, _)| listed == module);
        let inside = |path: &Name| path.strip_prefix(&folder[..]).and_then(<[String]>::first).cloned();
        let present: BTreeSet<String> = self.modules.keys().filter_map(inside).collect();
        let mut faults = BTreeSet::new();
        for module in present.iter().filter(|module| floor(module).is_none()) {
            faults.insert(format!("{module} is not in layers.txt"));
        }
        for (module, _) in layers.iter().filter(|(module, _)| !present.contains(module)) {
            faults.insert(format!("{module} is in layers.txt, but is no module"));
        }
        for (user, used) in self.uses() {
            let (Some(own), Some(other)) = (inside(user), inside(&used)) else { continue };
            let (user, used) = (user.join("/"), used[..used.len().min(folder.len() + 2)].join("/"));
            // What a folder's own file defines is there for all of its modules. The root of a crate stands above all.
            if folder.is_empty() && !present.contains(&other) {
                faults.insert(format!("{user} uses {used}, which is on no floor"));
            } else if floor(&own).is_some() && floor(&other) > floor(&own) {
                faults.insert(format!("{user} uses {used}: {other} stands above {own}"));
            }
        }
        faults.into_iter().collect()
    }

    /// For each module that uses itself by way of others in its folder, the shortest such way. Needs no list.
    fn circles(&self) -> Vec<String> {
        let mut arrows: BTreeMap<Name, BTreeSet<Name>> = BTreeMap::new();
        for (user, used) in self.uses() {
            let fork = user.iter().zip(&used).position(|(own, other)| own != other);
            if let Some(fork) = fork.filter(|&fork| self.modules.contains_key(&used[..=fork])) {
                arrows.entry(user[..=fork].to_vec()).or_default().insert(used[..=fork].to_vec());
            }
        }
        let circle = |start: &Name| {
            let (mut ways, mut seen) = (vec![(start, start.join("/"))], BTreeSet::new());
            while !ways.is_empty() {
                let (end, way) = ways.remove(0);
                for next in arrows.get(end).into_iter().flatten().filter(|&next| seen.insert(next)) {
                    let way = format!("{way} → {}", next.join("/"));
                    if next == start {
                        return Some(way);
                    }
                    ways.push((next, way));
                }
            }
            None
        };
        arrows.keys().filter_map(circle).collect()
    }

    /// Where the code of these modules, or of those inside them, has one of these words, such as `axum::`.
    fn mentions(&self, floors: &[&str], words: &[&str]) -> Vec<String> {
        let mut faults = Vec::new();
        for floor in floors {
            assert!(self.modules.contains_key(&name(floor)), "{floor} is no module");
            for (own, module) in self.modules.iter().filter(|(own, _)| own.starts_with(&name(floor))) {
                let is_there = |word: Vec<String>| module.code.windows(word.len()).any(|code| code == word);
                let found = words.iter().filter(|word| is_there(tokens(word)));
                faults.extend(found.map(|word| format!("{} names {word}", own.join("/"))));
            }
        }
        faults
    }

    /// Who uses what: each path as it is written, and again for each `use` that it leads through.
    fn uses(&self) -> impl Iterator<Item = (&Name, Name)> {
        self.modules.iter().flat_map(move |(user, module)| {
            let steps = |used: &Name| std::iter::successors(Some(used.clone()), |path| self.origin(path)).take(8);
            module.uses.iter().flat_map(steps).map(move |used| (user, used))
        })
    }

    /// Where a path leads, if the module that it names only imports the item.
    fn origin(&self, path: &Name) -> Option<Name> {
        let known = (0..=path.len()).rev().find(|&len| self.modules.contains_key(&path[..len]))?;
        let (item, rest) = path[known..].split_first()?;
        Some([self.modules[&path[..known]].imports.get(item)?, rest].concat())
    }
}

/// What one file says about the other modules of its crate.
#[derive(Default)]
struct Module {
    code: Vec<String>,
    /// The modules that it declares and that have files of their own.
    children: Vec<Name>,
    /// Every path into the crate, in a `use` or in the code.
    uses: Vec<Name>,
    /// The paths of its `use`s, by the names that they have here.
    imports: BTreeMap<String, Name>,
}

impl Module {
    fn parse(own: &Name, text: &str) -> Self {
        let code = without_tests(&tokens(text));
        let declared: Vec<&String> = code.windows(2).filter(|pair| pair[0] == "mod").map(|pair| &pair[1]).collect();
        let mut module = Self::default();
        // `here` differs from `own` inside `mod name { … }`, which `ends` says where to leave.
        let (mut here, mut ends, mut at) = (own.clone(), Vec::new(), 0);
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
                    let paths = paths(&code, &mut at, Name::new());
                    if ["crate", "super", "self"].contains(&first.as_str()) || declared.contains(&first) {
                        for (path, known_as) in paths {
                            module.uses.push(from_the_root(&here, &path));
                            module.imports.extend(is_import.then(|| (known_as, from_the_root(&here, &path))));
                        }
                    }
                    continue;
                }
                _ if ends.pop_if(|end| *end == at).is_some() => drop(here.pop()),
                _ => {}
            }
            at += 1;
        }
        Self { code, ..module }
    }
}

/// Reads `a::{b, c::d as e}` at `at`, and moves behind it. Gives each path with the name that it gets.
fn paths(code: &[String], at: &mut usize, mut path: Name) -> Vec<(Name, String)> {
    let is_at = |at: usize, token: &str| code.get(at).is_some_and(|found| found == token);
    while is_word(&code[*at]) || is_at(*at, "*") {
        path.extend((code[*at] != "self").then(|| code[*at].clone()));
        *at += 1;
        if !is_at(*at, "::") {
            let known_as = if is_at(*at, "as") { code.get(*at + 1) } else { path.last() };
            return vec![(path.clone(), known_as.cloned().unwrap_or_default())];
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

fn from_the_root(here: &Name, path: &Name) -> Name {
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

/// Leaves out each `mod` and `use` that is under `#[cfg(test)]`.
fn without_tests(code: &[String]) -> Vec<String> {
    let (mark, mut kept, mut at) = (tokens("#[cfg(test)]"), Vec::new(), 0);
    while at < code.len() {
        let is_visibility = |token: &&String| ["pub", "(", "crate", "super", ")"].contains(&token.as_str());
        let item = code[at..].strip_prefix(&mark[..]).and_then(|rest| rest.iter().find(|token| !is_visibility(token)));
        if item.is_some_and(|item| item == "mod" || item == "use") {
            at = end_of_item(code, at);
        } else {
            kept.push(code[at].clone());
            at += 1;
        }
    }
    kept
}

/// The position behind the first `;` or the first pair of braces from `start` on.
fn end_of_item(code: &[String], start: usize) -> usize {
    let mut depth = 0;
    let is_last = |token: &String| {
        depth += i32::from(token == "{") - i32::from(token == "}");
        depth == 0 && (token == ";" || token == "}")
    };
    start + code[start..].iter().position(is_last).expect("the item ends") + 1
}

/// Words, `::` and single signs, without comments and without what is in quotes.
fn tokens(mut text: &str) -> Vec<String> {
    let mut tokens = Vec::new();
    while let Some(first) = text.chars().next() {
        let behind = |start: usize, end: &str| text[start..].find(end).map_or(text.len(), |at| start + at + end.len());
        let word = text.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(text.len());
        let hashes = text[word..].bytes().take_while(|&byte| byte == b'#').count();
        let (len, is_code) = match first {
            '/' if text.starts_with("//") => (behind(2, "\n"), false),
            '/' if text.starts_with("/*") => (behind(2, "*/"), false),
            '"' => {
                let mut is_escaped = false;
                let is_end = |byte: u8| {
                    let was_escaped = is_escaped;
                    is_escaped = byte == b'\\' && !was_escaped;
                    byte == b'"' && !was_escaped
                };
                (text.bytes().skip(1).position(is_end).expect("the text ends") + 2, false)
            }
            '\'' if text.starts_with("'\\") => (behind(3, "'"), false),
            '\'' if text.chars().nth(2) == Some('\'') => (behind(1, "'"), false),
            _ if ["r", "br"].contains(&&text[..word]) && text[word + hashes..].starts_with('"') => {
                (behind(word + hashes + 1, &format!("\"{}", "#".repeat(hashes))), false)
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
fn layers(list: &str) -> Vec<(String, String)> {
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
