//! Validates the pages of queries whose work is limited by cost. Compressed orders cost more to read, so such a page may
//! end sooner on one node than on another.

use vestibule_engine::{CounterFilter, ReceiptFilter, ShardAnswer, ShardQuery};

/// Whether `page` is a correct prefix of the query's list, and its cursor continues the list without a gap or a repetition.
/// `read` answers a query from the log.
pub(super) fn is_valid_page(
    query: &ShardQuery,
    page: &ShardAnswer,
    read: impl Fn(&ShardQuery) -> Option<ShardAnswer>,
) -> bool {
    if let (&ShardQuery::OrderChanges { limit, .. }, ShardAnswer::OrderChanges(Some(changes))) = (query, page)
        && changes.orders.len() > limit.max(1) as usize
    {
        return false;
    }
    let Some(expected) = read(query).and_then(|first| whole_list(query, first, &read)) else { return false };
    whole_list(query, page.clone(), &read) == Some(expected)
}

/// Joins the first page with all later ones. Returns `None` if a cursor does not advance, or a page is of another kind.
fn whole_list(
    query: &ShardQuery,
    mut list: ShardAnswer,
    read: impl Fn(&ShardQuery) -> Option<ShardAnswer>,
) -> Option<ShardAnswer> {
    let mut query = query.clone();
    while let Some(next) = next_query(&query, &list) {
        if next == query {
            return None;
        }
        append(&mut list, read(&next)?)?;
        query = next;
    }
    Some(list)
}

/// The query for the page after `page`, unless that is the last.
fn next_query(query: &ShardQuery, page: &ShardAnswer) -> Option<ShardQuery> {
    match (query, page) {
        (&ShardQuery::Passes { showtime, .. }, ShardAnswer::Passes(Some(page))) => {
            Some(ShardQuery::Passes { showtime, from: page.next? })
        }
        (&ShardQuery::CheckInCounts(showtime, _), &ShardAnswer::CheckInCounts(_, next)) => {
            Some(ShardQuery::CheckInCounts(showtime, next?))
        }
        (&ShardQuery::CancellationTasks(showtime, _), ShardAnswer::CancellationTasks(page)) => {
            Some(ShardQuery::CancellationTasks(showtime, page.next?))
        }
        (&ShardQuery::ProviderUse(since, _), ShardAnswer::ProviderUse(page)) => {
            Some(ShardQuery::ProviderUse(since, page.next?))
        }
        (&ShardQuery::CounterEntries(filter), ShardAnswer::CounterEntries(page)) => {
            Some(ShardQuery::CounterEntries(CounterFilter { after: Some(page.next?), ..filter }))
        }
        (&ShardQuery::Receipts(filter), ShardAnswer::Receipts(page)) => {
            Some(ShardQuery::Receipts(ReceiptFilter { before: Some(page.next?), ..filter }))
        }
        (&ShardQuery::OrderChanges { organisation, after, limit }, ShardAnswer::OrderChanges(Some(page)))
            if page.has_more =>
        {
            let after = page.orders.last().map_or(after, |(position, _)| *position);
            Some(ShardQuery::OrderChanges { organisation, after, limit })
        }
        _ => None,
    }
}

/// Appends a page to a list, which takes over the page's cursor.
fn append(list: &mut ShardAnswer, page: ShardAnswer) -> Option<()> {
    match (list, page) {
        (ShardAnswer::Passes(Some(list)), ShardAnswer::Passes(Some(page))) => {
            list.passes.extend(page.passes);
            list.next = page.next;
        }
        (ShardAnswer::CheckInCounts(list, cursor), ShardAnswer::CheckInCounts(counts, next)) => {
            list.extend(counts);
            *cursor = next;
        }
        (ShardAnswer::CancellationTasks(list), ShardAnswer::CancellationTasks(page)) => {
            list.unreachable.extend(page.unreachable);
            for (sum, payout) in list.payouts.iter_mut().zip(page.payouts) {
                *sum = sum.saturating_add(payout);
            }
            list.next = page.next;
        }
        (ShardAnswer::ProviderUse(list), ShardAnswer::ProviderUse(page)) => {
            list.methods.extend(page.methods);
            list.disputed.extend(page.disputed);
            list.next = page.next;
        }
        (ShardAnswer::CounterEntries(list), ShardAnswer::CounterEntries(page)) => {
            list.entries.extend(page.entries);
            list.next = page.next;
        }
        (ShardAnswer::Receipts(list), ShardAnswer::Receipts(page)) => {
            list.receipts.extend(page.receipts);
            list.next = page.next;
        }
        (ShardAnswer::OrderChanges(Some(list)), ShardAnswer::OrderChanges(Some(page))) => {
            list.orders.extend(page.orders);
            list.has_more = page.has_more;
        }
        _ => return None,
    }
    Some(())
}

#[cfg(test)]
mod tests;
