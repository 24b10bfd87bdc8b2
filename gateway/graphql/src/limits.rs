//! Limits on a document that are checked before async-graphql validates it.
//!
//! The library's parser recurses into nested values without a limit, and its own depth and cost checks expand every
//! fragment first, which takes exponential time if each fragment uses the next one twice.

use crate::errors::malformed;
use async_graphql::Request;
use async_graphql::parser::types::{ExecutableDocument, Selection, SelectionSet};
use vestibule_dispatch::ApiError;

/// The maximum length of a document, in bytes.
const DOCUMENT_LEN_MAX: usize = 16 << 10;
/// The maximum nesting of brackets, and of fields and fragments. The usual introspection query has about 18 levels.
const DEPTH_MAX: usize = 24;
/// The maximum number of fields and fragment spreads, with fragments expanded.
const SELECTIONS_MAX: usize = 1_000;
const ALIASES_MAX: usize = 20;
/// Introspection is the only cyclic part of the schema. Each of these lists multiplies the size of the response.
const INTROSPECTION_LISTS: [&str; 4] = ["fields", "inputFields", "interfaces", "possibleTypes"];
const INTROSPECTION_DEPTH_MAX: usize = 2;

/// Parses the request's document, and checks it against the limits.
pub(crate) fn check(request: &mut Request) -> Result<&ExecutableDocument, ApiError> {
    if request.query.len() > DOCUMENT_LEN_MAX {
        return Err(malformed(format!("the query is longer than {DOCUMENT_LEN_MAX} bytes")));
    }
    check_brackets(request.query.as_bytes())?;
    let document = request.parsed_query().map_err(|error| malformed(error.message))?;
    let mut walk = Walk { document, selections: 0, aliases: 0 };
    for (_, operation) in document.operations.iter() {
        walk.visit(&operation.node.selection_set.node, 1, 0)?;
    }
    // Validation also reads the fragments that no operation uses.
    let mut walk = Walk { document, selections: 0, aliases: 0 };
    for fragment in document.fragments.values() {
        walk.visit(&fragment.node.selection_set.node, 1, 0)?;
    }
    Ok(document)
}

fn too_deep() -> ApiError {
    malformed(format!("the query is nested more than {DEPTH_MAX} levels deep"))
}

/// Bounds the parser's recursion. Brackets in strings and comments do not count.
fn check_brackets(mut rest: &[u8]) -> Result<(), ApiError> {
    let mut depth = 0_usize;
    loop {
        rest = match rest {
            [] => return Ok(()),
            [b'"', b'"', b'"', rest @ ..] => skip_string(rest, b"\"\"\"", b"\\\"\"\"")?,
            [b'"', rest @ ..] => skip_string(rest, b"\"", b"\\")?,
            [b'#', rest @ ..] => &rest[rest.iter().position(|byte| b"\r\n".contains(byte)).unwrap_or(rest.len())..],
            [b'{' | b'[', ..] if depth == DEPTH_MAX => return Err(too_deep()),
            [b'{' | b'[', rest @ ..] => {
                depth += 1;
                rest
            }
            [b'}' | b']', rest @ ..] => {
                depth = depth.saturating_sub(1);
                rest
            }
            [_, rest @ ..] => rest,
        };
    }
}

/// Returns the text after the closing `quote`. An `escape` hides the quote in it, or else the byte after it.
fn skip_string<'a>(mut rest: &'a [u8], quote: &[u8], escape: &[u8]) -> Result<&'a [u8], ApiError> {
    while !rest.starts_with(quote) {
        let len = if rest.starts_with(escape) { 1 + quote.len() } else { 1 };
        rest = rest.get(len..).ok_or_else(|| malformed("a string in the query has no closing quote"))?;
    }
    Ok(&rest[quote.len()..])
}

/// Expands fragments until a limit is exceeded, which also ends a cycle.
struct Walk<'a> {
    document: &'a ExecutableDocument,
    selections: usize,
    aliases: usize,
}

impl Walk<'_> {
    /// `lists` counts the introspection lists around `set`.
    fn visit(&mut self, set: &SelectionSet, depth: usize, lists: usize) -> Result<(), ApiError> {
        let document = self.document;
        for selection in &set.items {
            self.selections += 1;
            let (inner, lists) = match &selection.node {
                Selection::Field(field) => {
                    self.aliases += usize::from(field.node.alias.is_some());
                    let is_list = INTROSPECTION_LISTS.contains(&field.node.name.node.as_str());
                    (Some(&field.node.selection_set), lists + usize::from(is_list))
                }
                Selection::InlineFragment(fragment) => (Some(&fragment.node.selection_set), lists),
                Selection::FragmentSpread(spread) => {
                    let fragment = document.fragments.get(&spread.node.fragment_name.node);
                    (fragment.map(|fragment| &fragment.node.selection_set), lists)
                }
            };
            if depth > DEPTH_MAX {
                return Err(too_deep());
            }
            if self.selections > SELECTIONS_MAX {
                return Err(malformed(format!(
                    "the query has more than {SELECTIONS_MAX} fields, counting each use of a fragment"
                )));
            }
            if self.aliases > ALIASES_MAX {
                return Err(malformed(format!("the query has more than {ALIASES_MAX} aliases")));
            }
            if lists > INTROSPECTION_DEPTH_MAX {
                return Err(malformed(format!(
                    "the query nests more than {INTROSPECTION_DEPTH_MAX} introspection lists"
                )));
            }
            if let Some(inner) = inner {
                self.visit(&inner.node, depth + 1, lists)?;
            }
        }
        Ok(())
    }
}
