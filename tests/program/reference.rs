//! Generates the pages in `docs/reference/`, and fails if a committed page is stale.
//!
//! Each page has a module with one test. `UPDATE_EXPECT=1 cargo test --test program reference::` rewrites the pages.

mod cli;
mod configuration;
mod errors;
mod events;
mod log_events;
mod metrics;
mod permissions;
mod source;

use std::path::Path;

const UPDATE: &str = "UPDATE_EXPECT=1 cargo test --test program reference::";

/// A Markdown page under construction.
struct Page(String);

impl Page {
    fn new(title: &str) -> Self {
        Self(format!("# {title}\n\n<!-- Generated from the code. To update: {UPDATE} -->\n"))
    }

    /// Appends a heading or a paragraph.
    fn text(&mut self, text: &str) {
        self.0 += &format!("\n{text}\n");
    }

    fn code(&mut self, language: &str, code: &str) {
        self.text(&format!("```{language}\n{code}\n```"));
    }

    /// Appends a table, unless it has no rows.
    fn table<const N: usize>(&mut self, header: [&str; N], rows: impl IntoIterator<Item = [String; N]>) {
        let line = |row: [String; N]| format!("| {} |", row.map(|cell| cell.replace('|', "\\|")).join(" | "));
        let lines: Vec<String> = rows.into_iter().map(line).collect();
        if !lines.is_empty() {
            self.text(&format!("| {} |\n|{}\n{}", header.join(" | "), "---|".repeat(N), lines.join("\n")));
        }
    }

    /// Compares the page with the committed file, or rewrites the file under `UPDATE_EXPECT`.
    fn check(&self, file: &str) {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/reference").join(file);
        if std::env::var_os("UPDATE_EXPECT").is_some() {
            std::fs::write(&path, &self.0).expect("the page is writable");
        }
        let committed = std::fs::read_to_string(&path).unwrap_or_default();
        let equal_lines = committed.lines().zip(self.0.lines()).take_while(|(old, new)| old == new).count();
        assert_eq!(
            committed.lines().nth(equal_lines),
            self.0.lines().nth(equal_lines),
            "docs/reference/{file} is stale at line {}: run `{UPDATE}`",
            equal_lines + 1
        );
    }
}

/// Formats values as inline code, separated by commas.
fn code_list<T: std::fmt::Display>(values: impl IntoIterator<Item = T>) -> String {
    values.into_iter().map(|value| format!("`{value}`")).collect::<Vec<_>>().join(", ")
}
