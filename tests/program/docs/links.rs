//! Checks the relative links, images and anchors of Markdown files, and the manual pages that source files mention.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Build output, local data, and snapshots of releases, which refer to the manual of their time.
const SKIPPED: [&str; 6] = [".git", "target", "node_modules", "./data", "vestibule-data", "tests/released"];

#[test]
fn links_resolve() {
    let root = Path::new(".");
    assert!(root.join("README.md").exists(), "tests run in the repository's root");
    let broken = broken_links(root);
    assert!(broken.is_empty(), "broken links:\n{}", broken.join("\n"));
}

fn broken_links(root: &Path) -> Vec<String> {
    let mut broken = Vec::new();
    for file in files(root) {
        let Ok(text) = String::from_utf8(fs::read(&file).expect("the file is readable")) else { continue };
        let (base, targets) = if is_markdown(&file) {
            (file.parent().expect("a file has a directory"), relative_links(&text))
        } else {
            (root, mentioned_pages(&text))
        };
        for target in targets {
            let (path, anchor) = target.split_once('#').unwrap_or((target.as_str(), ""));
            let path = if path.is_empty() { file.clone() } else { base.join(path) };
            let resolves = if is_markdown(&path) && !anchor.is_empty() {
                fs::read_to_string(&path).is_ok_and(|page| anchors(&page).contains(anchor))
            } else {
                path.exists()
            };
            if !resolves {
                broken.push(format!(
                    "{}: {target}",
                    file.strip_prefix(root).expect("the file is inside the repository").display()
                ));
            }
        }
    }
    broken.sort();
    broken
}

fn files(directory: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(directory).expect("the directory is readable") {
        let path = entry.expect("the entry is readable").path();
        if path.is_symlink() || SKIPPED.iter().any(|skipped| path.ends_with(skipped)) {
            continue;
        }
        if path.is_dir() {
            found.extend(files(&path));
        } else if path.is_file() {
            found.push(path);
        }
    }
    found
}

fn is_markdown(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "md")
}

/// The lines outside fenced code blocks.
fn prose(markdown: &str) -> Vec<&str> {
    let lines: Vec<&str> = markdown.lines().collect();
    lines.split(|line| line.trim_start().starts_with("```")).step_by(2).flatten().copied().collect()
}

/// The targets of inline links, images, reference definitions and HTML attributes, outside code.
fn relative_links(markdown: &str) -> Vec<String> {
    let mut targets = Vec::new();
    for paragraph in prose(markdown).join("\n").split("\n\n") {
        let text: String = paragraph.split('`').step_by(2).collect();
        let inline = ["](", "src=\"", "href=\""].into_iter().flat_map(|opening| text.split(opening).skip(1));
        let definitions = text.lines().filter(|line| line.starts_with('[') && !line.starts_with("[^"));
        for rest in inline.chain(definitions.filter_map(|line| line.split("]: ").nth(1))) {
            let target = rest.split([')', '"', ' ', '\n']).next().unwrap_or_default();
            if !target.contains(':') {
                targets.push(target.to_owned());
            }
        }
    }
    targets
}

/// Paths of Markdown files under `docs/`, with their anchors.
fn mentioned_pages(source: &str) -> Vec<String> {
    source
        .lines()
        .filter(|line| line.contains("docs/"))
        .flat_map(|line| line.split(|c: char| !c.is_ascii_alphanumeric() && !"/._-#".contains(c)))
        .map(|word| word.trim_start_matches(['.', '/']).trim_end_matches('.'))
        .filter(|word| word.starts_with("docs/") && (word.ends_with(".md") || word.contains(".md#")))
        .map(str::to_owned)
        .collect()
}

/// The anchors that GitHub derives from headings. Repeated headings get `-1`, `-2` and so on.
fn anchors(markdown: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for heading in prose(markdown).into_iter().filter(|line| line.starts_with('#')) {
        let mut slug = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        slug.retain(|c| c.is_alphanumeric() || "-_".contains(c));
        let mut anchor = slug.clone();
        let mut repeats = 0;
        while !found.insert(anchor) {
            repeats += 1;
            anchor = format!("{slug}-{repeats}");
        }
    }
    found
}

#[test]
fn missing_files_and_anchors_are_reported() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let page = "# Run `it`!\n# Run it\n```sh\n# Comment [a](no)\n```\n`[a](no)` [a](https://example.org) [`a`](b.rs)\n\
                [a](#run-it) [a](a.md#run-it-1) [a](#comment) ![a](c.png) <img src=\"d.png\">\n[a]: e.md";
    // Built from two parts, so that this file does not mention a missing page.
    let missing = ["docs", "missing.md"].join("/");
    fs::write(root.path().join("a.md"), page).expect("files can be written");
    fs::write(root.path().join("b.rs"), format!("// See {missing}.")).expect("files can be written");
    let expected = format!("a.md: #comment, a.md: c.png, a.md: d.png, a.md: e.md, b.rs: {missing}");
    assert_eq!(broken_links(root.path()).join(", "), expected);
}
