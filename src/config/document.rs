//! A TOML document with line numbers and references to secrets. Errors never quote a value.

use anyhow::{Context, anyhow, bail, ensure};
use std::io::Read;
use std::path::Path;
use toml::de::{DeTable, DeValue};

/// The maximum size of a file, in bytes: enough for thousands of payment accounts.
const FILE_LEN_MAX: u64 = 1 << 20;

/// A key and its value.
pub(super) struct Entry {
    pub(super) key: String,
    /// The line of the key, starting at 1.
    pub(super) line: usize,
    pub(super) value: Value,
}

pub(super) enum Value {
    Text(String),
    /// A number, boolean or date, in TOML syntax.
    Literal(String),
    /// `{ from_file = "PATH" }`.
    FromFile(String),
    /// `{ from_env = "NAME" }`.
    FromEnv(String),
    List(Vec<Value>),
    /// The entries are in the order of their lines.
    Table {
        entries: Vec<Entry>,
        is_inline: bool,
    },
}

/// Reads a text file of limited size.
pub(super) fn read_text(path: &Path) -> anyhow::Result<String> {
    let text = std::io::read_to_string(std::fs::File::open(path)?.take(FILE_LEN_MAX + 1))?;
    ensure!(text.len() as u64 <= FILE_LEN_MAX, "it is longer than {FILE_LEN_MAX} bytes");
    Ok(text)
}

pub(super) fn parse(text: &str) -> anyhow::Result<Vec<Entry>> {
    let source = Source { text, line_ends: text.match_indices('\n').map(|(at, _)| at).collect() };
    match DeTable::parse(text) {
        Ok(table) => Ok(source.entries(table.get_ref())),
        // The error's own text quotes the line.
        Err(error) => bail!("line {}: {}", source.line(error.span().map_or(0, |span| span.start)), error.message()),
    }
}

struct Source<'a> {
    text: &'a str,
    line_ends: Vec<usize>,
}

impl Source<'_> {
    fn line(&self, offset: usize) -> usize {
        self.line_ends.partition_point(|&end| end < offset) + 1
    }

    fn entries(&self, table: &DeTable<'_>) -> Vec<Entry> {
        let mut entries = Vec::new();
        for (key, value) in table {
            entries.push(Entry {
                key: key.get_ref().to_string(),
                line: self.line(key.span().start),
                value: self.value(value),
            });
        }
        entries.sort_by_key(|entry| entry.line);
        entries
    }

    fn value(&self, value: &toml::Spanned<DeValue<'_>>) -> Value {
        let written = self.text.get(value.span()).unwrap_or_default();
        match value.get_ref() {
            DeValue::String(text) => Value::Text(text.to_string()),
            DeValue::Integer(number) => Value::Literal(
                i64::from_str_radix(number.as_str(), number.radix()).map_or(written.to_owned(), |it| it.to_string()),
            ),
            DeValue::Float(_) | DeValue::Boolean(_) | DeValue::Datetime(_) => Value::Literal(written.to_owned()),
            DeValue::Array(items) => Value::List(items.iter().map(|item| self.value(item)).collect()),
            DeValue::Table(table) => {
                let entries = self.entries(table);
                match &entries[..] {
                    [Entry { key, value: Value::Text(it), .. }] if key == "from_file" => Value::FromFile(it.clone()),
                    [Entry { key, value: Value::Text(it), .. }] if key == "from_env" => Value::FromEnv(it.clone()),
                    _ => Value::Table { entries, is_inline: written.starts_with('{') },
                }
            }
        }
    }
}

impl Value {
    /// The text of a single value. A referenced secret is read now.
    pub(super) fn text(&self) -> anyhow::Result<String> {
        match self {
            Self::Text(text) | Self::Literal(text) => Ok(text.clone()),
            Self::FromFile(path) => {
                let text = read_text(path.as_ref()).with_context(|| format!("cannot read {path}"))?;
                let secret = text.trim_end_matches(['\r', '\n']);
                ensure!(!secret.is_empty(), "{path} is empty");
                Ok(secret.to_owned())
            }
            Self::FromEnv(name) => {
                let secret = std::env::var(name).ok().filter(|secret| !secret.is_empty());
                secret.ok_or_else(|| anyhow!("the variable {name} is not set"))
            }
            Self::List(_) | Self::Table { .. } => {
                bail!(r#"expected a single value, {{ from_file = "PATH" }} or {{ from_env = "NAME" }}"#)
            }
        }
    }

    /// Whether the value can be checked without reading a secret.
    pub(super) fn is_self_contained(&self) -> bool {
        match self {
            Self::FromFile(_) | Self::FromEnv(_) => false,
            Self::List(items) => items.iter().all(Self::is_self_contained),
            Self::Text(_) | Self::Literal(_) | Self::Table { .. } => true,
        }
    }

    /// The value as one line of TOML, with secrets in place of the references.
    fn to_toml(&self) -> anyhow::Result<String> {
        let join = |parts: anyhow::Result<Vec<String>>| parts.map(|parts| parts.join(", "));
        let pair = |entry: &Entry| Ok(format!("{} = {}", quote(&entry.key), entry.value.to_toml()?));
        Ok(match self {
            Self::Literal(text) => text.clone(),
            Self::Text(_) | Self::FromFile(_) | Self::FromEnv(_) => quote(&self.text()?),
            Self::List(items) => format!("[{}]", join(items.iter().map(Self::to_toml).collect())?),
            Self::Table { entries, .. } => format!("{{{}}}", join(entries.iter().map(pair).collect())?),
        })
    }
}

/// A JSON string is also a TOML string, except that TOML needs DEL escaped.
fn quote(text: &str) -> String {
    serde_json::Value::from(text).to_string().replace('\x7f', "\\u007f")
}

/// Renders entries as a document of their own, with secrets in place of the references. Every key stays on its line, so
/// the errors of a later parser point into the original file.
pub(super) fn render(entries: &[Entry]) -> anyhow::Result<String> {
    fn flatten(prefix: &str, entries: &[Entry], lines: &mut Vec<(usize, String)>) -> anyhow::Result<()> {
        for Entry { key, line, value } in entries {
            let path = format!("{prefix}{}", quote(key));
            match value {
                Value::Table { entries, is_inline: false } if !entries.is_empty() => {
                    flatten(&format!("{path}."), entries, lines)?;
                }
                _ => {
                    let value = value.to_toml().with_context(|| format!("line {line}: {key}"))?;
                    lines.push((*line, format!("{path} = {value}")));
                }
            }
        }
        Ok(())
    }
    let mut lines = Vec::new();
    let mut output = Vec::new();
    flatten("", entries, &mut lines)?;
    lines.sort();
    for (line, text) in lines {
        output.resize(output.len().max(line - 1), String::new());
        output.push(text);
    }
    Ok(output.join("\n"))
}
