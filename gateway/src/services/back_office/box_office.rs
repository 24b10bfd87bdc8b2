//! The box office: order search and customer support for organisers.

use super::service::BackOfficeService;
use crate::cache::Layout;
use crate::common::cluster_level::Feature;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::services::context::calendar::{Performance, Period};
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::inventory::seat_notation;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::cmp::Reverse;
use std::collections::btree_map::{BTreeMap, Entry};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BoughtView, CorrectEmail, CorrectionOption, GetBookedReceipts, GetOrdersWithOldCodes, GetTicket, GroupId, InGroup,
    OrderFilter, OrderId, OrderKey, OrderNote, OrderState, OrderView, OrganisationId, ReceiptFilter, RenameOrder,
    SeatId, ShardCommand, ShowtimeId, Timestamp, order_part,
};
use vestibule_notifications::links::parse_order_number;
use vestibule_payments::bank::reference;

/// The maximum page size.
pub(super) const LIMIT_MAX: u32 = 1_000;
/// The maximum search length in characters, equal to that of an email address.
const TEXT_LEN_MAX: usize = 254;
/// The maximum number of queries per group and page. Each query scans a bounded number of orders.
const QUERIES_MAX: usize = 20;
/// How many groups or showtimes are queried concurrently.
pub(super) const CONCURRENCY: usize = 8;
/// A text without a number is usually a name, so it is tried as a seat only on the next dates.
const UNNUMBERED_SEAT_DATES_MAX: usize = 200;
/// A search that matches more seats than this, such as a whole row, applies only to names and email addresses.
const MATCHING_SEATS_MAX: usize = 20;
/// The maximum length in bytes of a search that is parsed as a seat name. It is parsed once per plan.
const SEAT_LEN_MAX: usize = 200;
/// A shorter search text is not tried as a ticket link code.
const LINK_CODE_LEN_MIN: usize = 16;

/// The criteria of an order search.
#[derive(Debug, Clone, Default)]
pub(crate) struct OrderSearch {
    pub(crate) showtime: Option<ShowtimeId>,
    /// Part of a name or email address, a seat, a user id, an external reference, or an order's id, number, payment
    /// reference, receipt number or ticket link code.
    pub(crate) text: String,
    pub(crate) key: OrderKey,
    pub(crate) state: Option<OrderState>,
    /// Only the orders whose entry codes were emailed to a former address, and are still valid.
    pub(crate) has_old_codes: bool,
    pub(crate) limit: u32,
    /// The pagination cursor: `next` from the previous page.
    pub(crate) cursor: Option<String>,
}

/// What staff change about an order's buyer. `None` leaves a field as it is.
#[derive(Debug, Clone, Copy)]
pub(crate) struct BuyerChange<'a> {
    pub(crate) email: Option<&'a str>,
    pub(crate) name: Option<&'a str>,
    /// Whether the entry codes stay valid although the address changes.
    pub(crate) keeps_codes: bool,
}

/// One page of an organisation's orders, newest first.
#[derive(Default)]
pub(crate) struct OrderSearchResults {
    pub(crate) orders: Vec<OrderWithShowtime>,
    /// The cursor of the next page, if there is one.
    pub(crate) next: Option<String>,
}

impl BackOfficeService {
    /// Searches the orders of the caller's organisation, with cursor pagination.
    pub(crate) async fn search_orders(
        &self,
        caller: Caller,
        search: &OrderSearch,
    ) -> Result<OrderSearchResults, ServiceError> {
        if !(1..=LIMIT_MAX).contains(&search.limit) {
            return Err(ServiceError::Malformed(format!("limit must be between 1 and {LIMIT_MAX}")).for_field("limit"));
        }
        let (organisation, groups) = match search.showtime {
            Some(id) => (self.ctx.get_own_showtime(caller, id).await?.1.info.organisation, vec![id.group()]),
            None => (caller.organiser()?.organisation()?, self.ctx.all_groups().await?.collect()),
        };
        let text = search.text.trim();
        if text.chars().count() > TEXT_LEN_MAX {
            let detail = format!("the search text must be at most {TEXT_LEN_MAX} characters");
            return Err(ServiceError::Malformed(detail).for_field("q"));
        }
        let (text, key) = match text.parse() {
            Ok(user) if search.key.user.is_none() => ("", OrderKey { user: Some(user), ..search.key.clone() }),
            _ => (text, search.key.clone()),
        };
        let identified = match self.find_receipt(organisation, &groups, text).await? {
            None => self.identify_order(text).await,
            found => found,
        };
        if let Some(id) = identified
            && key == OrderKey::default()
            && !search.has_old_codes
        {
            let found = self.search_orders_by_id(caller, id, search).await?;
            // If the text looks like an order id but no such order is found, it may be part of an address.
            if !found.orders.is_empty() {
                return Ok(found);
            }
        }
        let filter = OrderFilter {
            organisation,
            showtime: search.showtime,
            state: search.state,
            text: Some(validation::normalise_search(text)).filter(|text| !text.is_empty()),
            seats: self.find_matching_seats(organisation, search.showtime, text).await?,
            before: None,
            limit: search.limit,
        };
        let mut group_cursors = parse_cursor(search.cursor.as_deref(), &groups)?;
        if search.showtime.is_none() && search.cursor.is_none() {
            // The other groups start exhausted, so neither this page nor a later one queries them.
            let own = self.ctx.organisation_groups(organisation).await?;
            for group_cursor in group_cursors.iter_mut().filter(|it| !own.contains(&it.group())) {
                *group_cursor = OrderId::new(group_cursor.group(), 0);
            }
        }
        let pages = stream::iter(group_cursors.clone())
            .map(|group_cursor| self.search_orders_in_group(&filter, &key, search.has_old_codes, group_cursor))
            .buffered(CONCURRENCY);
        let (orders, group_cursors) = merge_pages(pages.try_collect().await?, &group_cursors, search.limit as usize);
        let next = group_cursors.iter().any(|group_cursor| group_cursor.counter() > 0).then(|| {
            let group_cursors: Vec<String> =
                group_cursors.iter().map(|group_cursor| format!("{:x}", group_cursor.counter())).collect();
            group_cursors.join("-")
        });
        let orders = stream::iter(orders).map(|bought| self.ctx.with_showtime(Box::new(bought.order), bought.name));
        let orders = orders.buffered(CONCURRENCY);
        Ok(OrderSearchResults { orders: orders.try_collect().await?, next })
    }

    /// The order of a receipt or credit note. A number such as `TR-3-17-00042` names its group and showtime.
    async fn find_receipt(
        &self,
        organisation: OrganisationId,
        groups: &[GroupId],
        text: &str,
    ) -> Result<Option<OrderId>, ServiceError> {
        let [_, group, counter, _] = Vec::from_iter(text.splitn(4, '-'))[..] else { return Ok(None) };
        let group = group.parse().ok().map(GroupId).filter(|it| groups.contains(it));
        let Some((group, counter)) = group.zip(counter.parse::<u32>().ok()) else { return Ok(None) };
        let showtime = Some(ShowtimeId::new(group, counter.into()));
        let mut filter =
            ReceiptFilter { organisation, showtime, until: Timestamp(u64::MAX), ..ReceiptFilter::default() };
        loop {
            let (page, next) = self.ctx.cluster.read(InGroup(group, GetBookedReceipts(filter))).await?;
            let found = page.iter().find(|it| it.receipt.number.eq_ignore_ascii_case(text));
            if found.is_some() || next.is_none() {
                return Ok(found.map(|it| it.receipt.order));
            }
            filter.before = next;
        }
    }

    /// The order that a text identifies by its id, number, payment reference or ticket link code.
    async fn identify_order(&self, text: &str) -> Option<OrderId> {
        let named = parse_order_number(text)
            .map(|it| it.0)
            .or_else(|| parse_order_id(text))
            .or_else(|| reference::orders_in(text).first().copied());
        if named.is_some() || text.len() < LINK_CODE_LEN_MIN || text.contains('@') {
            return named;
        }
        let code = text.rsplit('/').next()?;
        self.ctx.link_key().await.ok()?.read(code).map(|(id, _)| id)
    }

    /// The order with this id, if it matches the search.
    async fn search_orders_by_id(
        &self,
        caller: Caller,
        id: OrderId,
        search: &OrderSearch,
    ) -> Result<OrderSearchResults, ServiceError> {
        let found = match self.ctx.get_organisation_order(caller, id).await.map(|(loaded, _)| loaded) {
            Err(error) if !error.is_server_error() => None,
            found => Some(found?),
        };
        let is_meant = |loaded: &OrderWithShowtime| {
            search.showtime.is_none_or(|showtime| showtime == loaded.order.showtime)
                && search.state.is_none_or(|state| state == loaded.order.state)
        };
        Ok(OrderSearchResults { orders: found.into_iter().filter(is_meant).collect(), next: None })
    }

    /// Returns one group's orders before a cursor, and the next cursor, whose counter is 0 if no orders remain.
    async fn search_orders_in_group(
        &self,
        filter: &OrderFilter,
        key: &OrderKey,
        has_old_codes: bool,
        group_cursor: OrderId,
    ) -> Result<(Vec<BoughtView>, OrderId), ServiceError> {
        let mut found = Vec::new();
        let mut group_cursor = group_cursor;
        let limit = filter.limit as usize;
        for _ in 0..QUERIES_MAX {
            if found.len() >= limit || group_cursor.counter() == 0 {
                break;
            }
            let limit = (limit - found.len()) as u32;
            let filter = OrderFilter { before: Some(group_cursor), limit, ..filter.clone() };
            let (orders, next) = match has_old_codes {
                true => {
                    let query = GetOrdersWithOldCodes(Box::new(filter), key.clone());
                    self.ctx.cluster.read(InGroup(group_cursor.group(), query)).await?
                }
                false => self.ctx.cluster.orders_by_key(group_cursor.group(), filter, key).await?,
            };
            found.extend(orders);
            group_cursor = next.unwrap_or(OrderId::new(group_cursor.group(), 0));
        }
        Ok((found, group_cursor))
    }

    /// The seats that match a search text, in one showtime or in all upcoming ones.
    async fn find_matching_seats(
        &self,
        organisation: OrganisationId,
        only: Option<ShowtimeId>,
        text: &str,
    ) -> Result<Vec<(ShowtimeId, SeatId)>, ServiceError> {
        if text.is_empty() || text.len() > SEAT_LEN_MAX || text.contains(['@', '\n']) {
            return Ok(Vec::new());
        }
        let search = |layout: &Layout| {
            let seats = seat_notation::search(text, layout);
            if seats.len() <= MATCHING_SEATS_MAX { seats } else { Vec::new() }
        };
        if let Some(id) = only {
            let showtime = self.ctx.cache.showtime(id).await?;
            return Ok(search(&showtime.layout).into_iter().map(|seat| (id, seat)).collect());
        }
        let mut dates = self.ctx.calendar(organisation, Period::Current(self.ctx.clock.now())).await?;
        if !text.contains(char::is_numeric) {
            dates.truncate(UNNUMBERED_SEAT_DATES_MAX);
        }
        let mut by_plan = BTreeMap::new();
        let mut meant = Vec::new();
        for Performance { record, .. } in self.ctx.performances_on(&dates).await? {
            let seats = match by_plan.entry((record.venue, record.seat_map_version)) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(new) => {
                    new.insert(search(&*self.ctx.cache.layout_version(record.venue, record.seat_map_version).await?))
                }
            };
            meant.extend(seats.iter().map(|&seat| (record.showtime, seat)));
        }
        Ok(meant)
    }

    /// The change history of an order, oldest first. Access to the order must already have been checked.
    pub(crate) async fn list_order_notes(&self, order: &OrderView) -> Result<Vec<OrderNote>, ServiceError> {
        self.ctx.read_order(order.order, order_part::Notes).await
    }

    /// The buyer's queue position, if the sale had a queue.
    pub(crate) async fn buyer_queue_position(&self, order: &OrderView) -> Option<u64> {
        let query = GetTicket { showtime: order.showtime, number: order.ticket? };
        self.ctx.cluster.ask(query, Consistency::AppliedMin(0)).await.ok()??.place
    }

    /// Updates an order's email address, buyer name, or both. A new address replaces the ticket link and entry codes.
    pub(crate) async fn update_order_buyer(
        &self,
        caller: Caller,
        id: OrderId,
        BuyerChange { email, name, keeps_codes }: BuyerChange<'_>,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let organiser = caller.organiser()?;
        let email = email.map(validation::parse_email).transpose()?;
        let name = name.map(validation::parse_buyer_name).transpose()?;
        let (before, _) = self.ctx.get_organisation_order(caller, id).await?;
        let changed = match (email, name.clone()) {
            (Some(email), name) => {
                let mut options = Vec::from_iter(name.map(CorrectionOption::Name));
                if keeps_codes && self.ctx.level.supports(Feature::Reissue).await? {
                    options.push(CorrectionOption::KeepCodes);
                }
                let correction = CorrectEmail { order: id, email, options };
                self.ctx.correct_email(caller, correction, key).await?
            }
            (None, Some(name)) => {
                let command = ShardCommand::RenameOrder(RenameOrder { order: id, name });
                let request = key.step("name").request_id(&*self.ctx.ids, organiser.user);
                self.ctx.cluster.shard(id.group(), request, command).await?.into_write_result(None, extract_order)?
            }
            (None, None) => {
                return Err(ServiceError::Malformed("at least one of email and name is required".to_owned()));
            }
        };
        Ok(changed.map(|order| OrderWithShowtime { order, name: name.or(before.name), showtime: before.showtime }))
    }
}

/// Parses an order id, with or without its prefix, or an order number as printed on tickets: `1-0042`.
pub(crate) fn parse_order_id(text: &str) -> Option<OrderId> {
    if let Some((id, None)) = parse_order_number(text) {
        return Some(id);
    }
    let text = text.to_lowercase();
    text.parse().or_else(|_| format!("order_{text}").parse()).ok()
}

/// Splits a pagination cursor into an exclusive upper bound per group. With no cursor, each group starts at its newest
/// order.
fn parse_cursor(cursor: Option<&str>, groups: &[GroupId]) -> Result<Vec<OrderId>, ServiceError> {
    let Some(cursor) = cursor else { return Ok(groups.iter().map(|&group| OrderId::new(group, u64::MAX)).collect()) };
    let counters: Option<Vec<u64>> =
        cursor.split('-').map(|group_cursor| u64::from_str_radix(group_cursor, 16).ok()).collect();
    let error = || {
        ServiceError::Malformed("invalid cursor: use the one from the previous page of this list".to_owned())
            .for_field("cursor")
    };
    let counters = counters.filter(|counters| counters.len() == groups.len()).ok_or_else(error)?;
    Ok(groups.iter().zip(counters).map(|(&group, counter)| OrderId::new(group, counter)).collect())
}

/// Returns the newest `limit` orders across all groups, and each group's next cursor.
fn merge_pages(
    pages: Vec<(Vec<BoughtView>, OrderId)>,
    before: &[OrderId],
    limit: usize,
) -> (Vec<BoughtView>, Vec<OrderId>) {
    let lens: Vec<usize> = pages.iter().map(|(orders, _)| orders.len()).collect();
    let mut group_cursors: Vec<OrderId> = pages.iter().map(|(_, group_cursor)| *group_cursor).collect();
    let orders =
        pages.into_iter().enumerate().flat_map(|(group, (orders, _))| orders.into_iter().map(move |it| (group, it)));
    let mut orders: Vec<(usize, BoughtView)> = orders.collect();
    orders.sort_by_key(|(group, it)| (Reverse(it.order.placed_at), *group, Reverse(it.order.order)));
    orders.truncate(limit);
    for (group, group_cursor) in group_cursors.iter_mut().enumerate() {
        let mut taken = orders.iter().filter(|(of, _)| *of == group);
        if taken.clone().count() < lens[group] {
            *group_cursor = taken.next_back().map_or(before[group], |(_, it)| it.order.order);
        }
    }
    (orders.into_iter().map(|(_, order)| order).collect(), group_cursors)
}
