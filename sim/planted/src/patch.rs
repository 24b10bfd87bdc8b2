//! Inserts planted bugs into source text, each behind a runtime switch.

use crate::{Bug, Edit};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::ops::Range;
use std::path::Path;

/// Returns the mutated text of every file that the bugs change. A file's `Err` names the bugs that no longer apply to
/// it.
pub fn bent_files(root: &Path, bugs: &[Bug]) -> Vec<Result<(&'static str, String), String>> {
    let mut files: BTreeMap<&'static str, Vec<(&str, &Edit)>> = BTreeMap::new();
    for bug in bugs {
        bug.edits.iter().for_each(|edit| files.entry(edit.file).or_default().push((bug.name, edit)));
    }
    let bent = files.into_iter().map(|(file, edits)| {
        let text =
            std::fs::read_to_string(root.join(file)).map_err(|error| format!("{}: {file}: {error}", edits[0].0))?;
        mutate(&text, &edits).map(|text| (file, text)).map_err(|error| format!("{error} in {file}"))
    });
    bent.collect()
}

/// An edit and its location in the source text.
struct LocatedEdit<'a> {
    range: Range<usize>,
    bug: &'a str,
    edit: &'a Edit,
}

/// Returns `text` with every edit inserted behind its bug's switch.
fn mutate(text: &str, edits: &[(&str, &Edit)]) -> Result<String, String> {
    let cut = |&(bug, edit)| match locate(text, edit) {
        Ok(range) => Ok(LocatedEdit { range, bug, edit }),
        Err(error) => Err(format!("{bug}: `{}` {error}", edit.old.trim())),
    };
    let (cuts, errors): (Vec<_>, Vec<_>) = edits.iter().map(cut).partition(Result::is_ok);
    if !errors.is_empty() {
        return Err(errors.into_iter().filter_map(Result::err).collect::<Vec<_>>().join("\n"));
    }
    let mut cuts: Vec<LocatedEdit<'_>> = cuts.into_iter().flatten().collect();
    cuts.sort_by_key(|cut| (cut.range.start, Reverse(cut.range.end)));
    let mut bent = String::with_capacity(2 * text.len());
    write_mutated(text, 0..text.len(), &cuts, &mut bent)?;
    Ok(bent)
}

/// Writes `part` of the text with the edits applied. `cuts` must be sorted, and may be nested.
fn write_mutated(
    text: &str,
    part: Range<usize>,
    mut cuts: &[LocatedEdit<'_>],
    bent: &mut String,
) -> Result<(), String> {
    let mut at = part.start;
    while let Some((LocatedEdit { range, bug, edit }, others)) = cuts.split_first() {
        let (inner, behind) = others.split_at(others.partition_point(|other| other.range.start < range.end));
        if let Some(other) = inner.iter().find(|other| other.range.end > range.end) {
            return Err(format!("{bug}: its piece overlaps that of {}", other.bug));
        }
        *bent += &text[at..range.start];
        // An expression may be a part of a larger one.
        let is_expression = !edit.old.ends_with([';', '}']);
        let (open, close) = if is_expression { ("(", ")") } else { ("", "") };
        let _ = write!(bent, "{open}if ::vestibule_planted::is({bug:?}) {{{} }} else {{ ", edit.new);
        write_mutated(text, range.clone(), inner, bent)?;
        let _ = write!(bent, " }}{close}");
        at = range.end;
        cuts = behind;
    }
    *bent += &text[at..part.end];
    Ok(())
}

/// Finds an edit's snippet. White space is ignored, so reformatting does not break the match.
fn locate(text: &str, edit: &Edit) -> Result<Range<usize>, String> {
    let item = edit.item.map_or(Ok(0..text.len()), |head| locate_item(text, head))?;
    let signs: Vec<(usize, char)> =
        text[item.clone()].char_indices().filter(|(_, sign)| !sign.is_whitespace()).collect();
    let piece: Vec<char> = edit.old.chars().filter(|sign| !sign.is_whitespace()).collect();
    let found = signs.windows(piece.len().max(1)).filter(|there| there.iter().map(|(_, sign)| sign).eq(&piece));
    let ranges = found.map(|there| {
        let (last, sign) = there[there.len() - 1];
        item.start + there[0].0..item.start + last + sign.len_utf8()
    });
    only(ranges.filter(|range| is_at_word_boundaries(text, range)))
}

/// Finds the item that starts with `head`. The item ends at the closing brace with the same indentation.
fn locate_item(text: &str, head: &str) -> Result<Range<usize>, String> {
    let heads = text.match_indices(head).map(|(start, _)| start..start + head.len());
    let head_range =
        only(heads.filter(|range| is_at_word_boundaries(text, range))).map_err(|error| format!("({head}) {error}"))?;
    let start = text[..head_range.start].rfind('\n').map_or(0, |at| at + 1);
    let indent = text[start..].len() - text[start..].trim_start().len();
    let end = format!("\n{}}}", &text[start..start + indent]);
    let len = text[start..].find(&end).ok_or_else(|| format!("({head}) is no item"))?;
    Ok(start..start + len + end.len())
}

fn only(mut ranges: impl Iterator<Item = Range<usize>>) -> Result<Range<usize>, String> {
    let first = ranges.next().ok_or("is not there")?;
    match ranges.count() {
        0 => Ok(first),
        more => Err(format!("is there {} times", more + 1)),
    }
}

/// Whether the range starts and ends at word boundaries.
fn is_at_word_boundaries(text: &str, range: &Range<usize>) -> bool {
    let is_word = |sign: Option<char>| sign.is_some_and(|sign| sign.is_alphanumeric() || sign == '_');
    let piece = &text[range.clone()];
    !(is_word(text[..range.start].chars().next_back()) && is_word(piece.chars().next())
        || is_word(piece.chars().next_back()) && is_word(text[range.end..].chars().next()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "fn one() {\n    let taken = mistaken + 1;\n    go();\n}\n\nfn two() {\n    go();\n}\n";

    fn edit(item: Option<&'static str>, old: &str, new: &str) -> Edit {
        Edit { file: "", item, old: old.to_owned(), new: new.to_owned() }
    }

    #[test]
    fn snippets_are_switched_and_may_nest() {
        let whole = edit(None, " mistaken\n+1", " 0");
        let part = edit(None, " mistaken", " 7");
        let call = edit(Some("fn two"), " go();", "");
        let bent = mutate(TEXT, &[("part", &part), ("call", &call), ("whole", &whole)]).expect("all are there once");
        let expected = TEXT
            .replace(
                "mistaken + 1",
                "(if ::vestibule_planted::is(\"whole\") { 0 } else { \
                 (if ::vestibule_planted::is(\"part\") { 7 } else { mistaken }) + 1 })",
            )
            .replace("two() {\n    go();", "two() {\n    if ::vestibule_planted::is(\"call\") { } else { go(); }");
        assert_eq!(bent, expected);
    }

    #[test]
    fn missing_or_ambiguous_snippet_error_names_the_bug() {
        let refused = |edits: &[(&str, &Edit)]| mutate(TEXT, edits).expect_err("it does not apply");
        assert_eq!(refused(&[("a", &edit(None, " go();", ""))]), "a: `go();` is there 2 times");
        assert_eq!(refused(&[("a", &edit(None, " stop()", ""))]), "a: `stop()` is not there");
        assert_eq!(refused(&[("a", &edit(Some("fn three"), " go()", ""))]), "a: `go()` (fn three) is not there");
        let left = edit(None, " mistaken + 1", "");
        let right = edit(None, " 1; go()", "");
        assert_eq!(refused(&[("a", &left), ("b", &right)]), "a: its piece overlaps that of b");
    }
}
