//! Reads doc comments from source files, because a compiled program does not contain them. Relies on rustfmt's layout.

use std::path::Path;

/// A struct field or an enum variant.
#[derive(Default)]
pub(super) struct Member {
    pub(super) name: String,
    /// Empty for a variant.
    pub(super) rust_type: String,
    pub(super) doc: String,
    /// Whether the field has `#[serde(default)]`.
    pub(super) has_default: bool,
}

/// The members of a top-level item such as `struct Settings`. Each must have a doc comment.
pub(super) fn members(file: &str, item: &str) -> Vec<Member> {
    let source = std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(file)).expect(file);
    let (_, body) = source.split_once(&format!("{item} {{")).unwrap_or_else(|| panic!("{file} has no {item}"));
    let mut all = Vec::new();
    let mut member = Member::default();
    for line in body.lines().take_while(|line| *line != "}").map(str::trim) {
        if let Some(doc) = line.strip_prefix("///") {
            member.doc = format!("{}{doc}", member.doc).trim().to_owned();
        } else if line.starts_with("#[serde(") {
            assert!(line.starts_with("#[serde(default"), "{file}: the reference does not support {line}");
            member.has_default = true;
        } else if line.starts_with(char::is_alphabetic) {
            let line = line.trim_start_matches("pub(crate) ").trim_start_matches("pub ").trim_end_matches(',');
            let (name, rust_type) = line.split_once(": ").unwrap_or((line, ""));
            assert!(!member.doc.is_empty(), "{file}: `{name}` in {item} needs a doc comment for the reference");
            all.push(Member { name: name.to_owned(), rust_type: rust_type.to_owned(), ..std::mem::take(&mut member) });
        }
    }
    all
}
