//! The order list of the back office: a search that is also counted, limited to a date range and sorted.

use super::box_office::{CONCURRENCY, LIMIT_MAX, OrderSearch};
use super::service::BackOfficeService;
use crate::common::error::ServiceError;
use crate::common::{time_zones, validation};
use crate::services::context::orders::OrderWithShowtime;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt};
use jiff::civil::Date;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use vestibule_api::rights::Scope;
use vestibule_engine::{
    BY_TRANSFER, OrderId, OrderState, OrderView, PaymentHistory, ShowtimeId, TransactionKind, TransactionState,
    is_same_email,
};

/// The maximum number of search pages that one list reads.
const SEARCHES_MAX: usize = 200;

/// The order of an order list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OrderSort {
    Newest,
    Oldest,
    HighestTotal,
    LowestTotal,
}

impl OrderSort {
    /// An order's position in an ascending list.
    fn key(self, order: &OrderView) -> (i64, OrderId) {
        let value = match self {
            Self::Newest | Self::Oldest => i64::try_from(order.placed_at.0).unwrap_or(i64::MAX),
            Self::HighestTotal | Self::LowestTotal => order.total.amount,
        };
        (value, order.order)
    }

    fn is_descending(self) -> bool {
        matches!(self, Self::Newest | Self::HighestTotal)
    }
}

/// The criteria of an order list.
pub(crate) struct OrderListFilter {
    pub(crate) text: String,
    pub(crate) showtime: Option<ShowtimeId>,
    pub(crate) state: Option<OrderState>,
    /// See [`OrderSearch::has_old_codes`].
    pub(crate) has_old_codes: bool,
    /// The days on which the orders were placed, in the organisation's time zone.
    pub(crate) days: RangeInclusive<Date>,
    pub(crate) sort: OrderSort,
}

/// The orders that match an [`OrderListFilter`].
pub(crate) struct OrderList {
    pub(crate) orders: Vec<OrderWithShowtime>,
    /// `false` if older orders may match as well.
    pub(crate) is_complete: bool,
    /// The organisation's time zone.
    pub(crate) zone: String,
    sort: OrderSort,
}

impl OrderList {
    /// Up to `len` orders after `cursor`, and the cursor of the next page. A cursor holds a sort key, so new orders do not
    /// move the others between pages. An invalid cursor selects the first page.
    pub(crate) fn page(&self, cursor: &str, len: usize) -> (&[OrderWithShowtime], Option<String>) {
        let parse = |(value, id): (&str, &str)| Some((value.parse::<i64>().ok()?, id.parse::<OrderId>().ok()?));
        let start = cursor.split_once('.').and_then(parse).map_or(0, |last| {
            self.orders.partition_point(|it| {
                let key = self.sort.key(&it.order);
                if self.sort.is_descending() { key >= last } else { key <= last }
            })
        });
        let rest = &self.orders[start..];
        let page = &rest[..len.min(rest.len())];
        let last = page.last().filter(|_| rest.len() > len).map(|it| self.sort.key(&it.order));
        (page, last.map(|(value, id)| format!("{value}.{id}")))
    }
}

impl BackOfficeService {
    /// The orders that were placed with exactly this address.
    pub(crate) async fn list_orders_of(
        &self,
        caller: Caller,
        email: &str,
    ) -> Result<Vec<OrderWithShowtime>, ServiceError> {
        caller.require_scope(Scope::Privacy)?;
        let text = validation::parse_stored_email(email)?;
        let filter = OrderListFilter {
            text,
            showtime: None,
            state: None,
            has_old_codes: false,
            days: Date::MIN..=Date::MAX,
            sort: OrderSort::Newest,
        };
        let mut list = self.list_orders(caller, &filter, 10_000).await?;
        list.orders.retain(|it| is_same_email(&it.order.email, &filter.text));
        if list.is_complete { Ok(list.orders) } else { Err(ServiceError::TooManyOrders) }
    }

    /// The newest `len_max` matching orders of the caller's organisation, sorted.
    pub(crate) async fn list_orders(
        &self,
        caller: Caller,
        filter: &OrderListFilter,
        len_max: usize,
    ) -> Result<OrderList, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let name = self.ctx.organisation_time_zone(organisation).await?.unwrap_or_else(|| "UTC".to_owned());
        let zone = time_zones::named(Some(&name));
        let mut search = OrderSearch {
            showtime: filter.showtime,
            text: filter.text.clone(),
            state: filter.state,
            has_old_codes: filter.has_old_codes,
            limit: LIMIT_MAX,
            ..OrderSearch::default()
        };
        let mut orders = Vec::new();
        for _ in 0..SEARCHES_MAX {
            let found = self.search_orders(caller, &search).await?;
            let is_in_range =
                |it: &OrderWithShowtime| filter.days.contains(&time_zones::day(it.order.placed_at, &zone));
            orders.extend(found.orders.into_iter().filter(is_in_range));
            search.cursor = found.next;
            if search.cursor.is_none() || orders.len() >= len_max {
                break;
            }
        }
        let is_complete = search.cursor.is_none() && orders.len() <= len_max;
        orders.truncate(len_max);
        orders.sort_unstable_by_key(|it| filter.sort.key(&it.order));
        if filter.sort.is_descending() {
            orders.reverse();
        }
        Ok(OrderList { orders, is_complete, zone: name, sort: filter.sort })
    }

    /// The payment method of each order that has one. Access to the orders must already have been checked.
    pub(crate) async fn list_payment_methods(&self, orders: Vec<OrderId>) -> BTreeMap<OrderId, String> {
        let methods = stream::iter(orders).map(|id| self.order_payment_method(id)).buffered(CONCURRENCY);
        methods.filter_map(std::future::ready).collect().await
    }

    async fn order_payment_method(&self, id: OrderId) -> Option<(OrderId, String)> {
        let view = self.payments.get_order_transactions(id).await.ok()?;
        let is_free = view.order.user.is_counter_customer() && view.order.total.amount == 0;
        Some((id, payment_method(&view.payment_history).or(is_free.then_some("free"))?.to_owned()))
    }
}

/// The method of an order's first completed payment or, without one, of the transfer that it awaits.
fn payment_method(history: &PaymentHistory) -> Option<&str> {
    let paid = history
        .transactions
        .iter()
        .find(|it| it.kind == TransactionKind::Payment && it.state == TransactionState::Done);
    let method = paid.map(|it| if it.payment_method.is_empty() { "card" } else { it.payment_method.as_str() });
    method.or(history.awaits_transfer.then_some(BY_TRANSFER))
}
