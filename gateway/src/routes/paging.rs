//! Pages of lists that are read as a whole, since a house has few of these things.

use crate::http::extract::Query;
use crate::http::problem::Problem;

/// The longest page.
const LIMIT_MAX: usize = 1_000;

/// The page that a query asks for, of a list that is sorted by `key`, and the key after which the next one begins.
/// Without a limit it is the whole rest of the list.
pub(super) fn page<T, K: Ord>(
    mut items: Vec<T>,
    query: &Query,
    read: impl Fn(&str) -> Option<K>,
    key: impl Fn(&T) -> K,
) -> Result<(Vec<T>, Option<K>), Problem> {
    let fault = |name: &str, detail: String| Problem::malformed(detail).with("field", name);
    if let Some(cursor) = query.text("cursor") {
        let after = read(cursor).ok_or_else(|| fault("cursor", "the parameter cursor is not valid".to_owned()))?;
        items.retain(|item| key(item) > after);
    }
    let Some(limit) = query.parsed::<usize>("limit")? else { return Ok((items, None)) };
    if !(1..=LIMIT_MAX).contains(&limit) {
        return Err(fault("limit", format!("limit is not between 1 and {LIMIT_MAX}")));
    }
    let has_more = items.len() > limit;
    items.truncate(limit);
    let next = items.last().filter(|_| has_more).map(key);
    Ok((items, next))
}
