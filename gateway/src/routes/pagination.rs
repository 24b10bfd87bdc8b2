//! In-memory cursor pagination, for an organisation's short lists.

use crate::http::extract::Query;
use crate::http::problem::Problem;

/// Returns the requested page of a list sorted by `key`, and the cursor for the next page. Without a limit, returns all
/// remaining items. An invalid limit is ignored, because these lists were released without pagination and ignored the
/// parameter then.
pub(super) fn paginate<T, K: Ord>(
    mut items: Vec<T>,
    query: &Query,
    parse_cursor: impl Fn(&str) -> Option<K>,
    key: impl Fn(&T) -> K,
) -> Result<(Vec<T>, Option<K>), Problem> {
    if let Some(cursor) = query.text("cursor") {
        let invalid = || Problem::malformed("the parameter cursor is not valid").with("field", "cursor");
        let after = parse_cursor(cursor).ok_or_else(invalid)?;
        items.retain(|item| key(item) > after);
    }
    let limit = query.text("limit").and_then(|limit| limit.parse::<usize>().ok()).filter(|&limit| limit > 0);
    let Some(limit) = limit else { return Ok((items, None)) };
    let has_more = items.len() > limit;
    items.truncate(limit);
    let next = items.last().filter(|_| has_more).map(key);
    Ok((items, next))
}
