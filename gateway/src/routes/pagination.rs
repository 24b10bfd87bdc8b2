//! In-memory cursor pagination, for lists that a service returns whole.

use crate::common::idempotency::digest;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json};
use axum::response::IntoResponse;
use http::StatusCode;
use serde::Serialize;
use vestibule_api::hex::hex;

/// Optional pagination of a list in any order. Without `limit`, the response is the whole list and has no `nextCursor`.
#[derive(Default)]
pub(super) struct Page {
    pub(super) limit: Option<usize>,
    /// The request's cursor, until it is used.
    cursor: Option<String>,
    pub(super) next_cursor: Option<String>,
}

impl Page {
    pub(super) fn of(query: &Query) -> Self {
        Self { limit: limit(query), cursor: query.text("cursor").map(str::to_owned), next_cursor: None }
    }

    /// Parses the cursor. An invalid one stays, and fails the [check](Self::check_cursor).
    pub(super) fn take_cursor<T>(&mut self, parse: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        parse(self.cursor.as_deref()?).inspect(|_| self.cursor = None)
    }

    /// Refuses a cursor that was not used, because the client would get the first items again.
    pub(super) fn check_cursor(&self) -> Result<(), Problem> {
        if self.cursor.is_none() {
            return Ok(());
        }
        let detail = "the parameter cursor is not valid: expected the nextCursor of this list, and a limit";
        Err(Problem::malformed(detail).with("field", "cursor"))
    }

    /// Reduces `items` to the requested page. A cursor has the position and a hash of the `id` of the last item, so the
    /// next page follows that item even if others were added or removed, and takes its place if it is gone.
    pub(super) fn select<T>(&mut self, items: &mut Vec<T>, id: impl Fn(&T) -> String) {
        let Some(limit) = self.limit else { return };
        let mark = |item: &T| hex(&digest(&[id(item).as_bytes()])[..8]);
        let start = self.take_cursor(|cursor| {
            let (position, last) = cursor.split_once('.')?;
            let position = position.parse::<usize>().ok()?.min(items.len());
            let found = (position..items.len()).chain(0..position).find(|&at| mark(&items[at]) == last);
            Some(found.map_or(position, |at| at + 1))
        });
        let start = start.unwrap_or(0);
        let end = start.saturating_add(limit).min(items.len());
        self.next_cursor = (end < items.len()).then(|| format!("{}.{}", end - 1, mark(&items[end - 1])));
        items.truncate(end);
        items.drain(..start);
    }

    /// Responds with a list, and adds `nextCursor` to it. The `next_cursor` of `list` must be `None`.
    pub(super) fn respond<T: Serialize>(self, list: &T) -> ApiResult<T> {
        #[derive(Serialize)]
        struct Paged<'a, T> {
            #[serde(flatten)]
            list: &'a T,
            #[serde(rename = "nextCursor", skip_serializing_if = "Option::is_none")]
            next_cursor: Option<Option<String>>,
        }
        self.check_cursor()?;
        let paged = Paged { list, next_cursor: self.limit.map(|_| self.next_cursor) };
        Ok(Reply::encoded(json(StatusCode::OK, &paged)?.into_response()))
    }
}

fn limit(query: &Query) -> Option<usize> {
    query.text("limit").and_then(|limit| limit.parse().ok()).filter(|&limit| limit > 0)
}

/// Returns the requested page of a list sorted by `key`, and the cursor for the next page. Without a limit, returns all
/// remaining items.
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
    let Some(limit) = limit(query) else { return Ok((items, None)) };
    let has_more = items.len() > limit;
    items.truncate(limit);
    let next = items.last().filter(|_| has_more).map(key);
    Ok((items, next))
}
