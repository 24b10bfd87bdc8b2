//! Name search, for guests who arrive without their code.

use super::pass_places::PassPlace;
use super::service::CheckInService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::normalise_search;
use crate::services::inventory::seat_notation;
use crate::tokens::Caller;
use vestibule_api::convert::orders::contact_email;
use vestibule_engine::{
    BoughtView, ExactAddress, GetAddressRecords, GetOrders, InGroup, OrderFilter, OrderId, OrderState, PassHolder,
    SeatId, ShowtimeId, order_part,
};
use vestibule_notifications::links::parse_order_number;

const TEXT_LEN_MIN: usize = 2;
const TEXT_LEN_MAX: usize = 254;
/// The maximum number of orders in a result.
const ORDERS_MAX: usize = 20;
/// The maximum number of queries per showtime. Each query scans a bounded number of orders.
const QUERIES_MAX: usize = 500;

/// A valid pass with its buyer or recipient.
pub(crate) struct FoundPass {
    pub(crate) place: PassPlace,
    pub(crate) name: Option<String>,
    pub(crate) email: String,
    /// Whether this person has sent the pass to somebody else.
    pub(crate) is_transferred: bool,
    pub(crate) is_inside: bool,
}

impl CheckInService {
    /// Finds the valid passes of buyers whose name or email address contains `text`, and those that were
    /// transferred to the address `text`.
    pub(crate) async fn search_passes(
        &self,
        caller: Caller,
        id: ShowtimeId,
        text: &str,
    ) -> Result<Vec<FoundPass>, ServiceError> {
        let showtimes = self.admitted_showtimes(caller, id).await?;
        let text = text.trim();
        if !(TEXT_LEN_MIN..=TEXT_LEN_MAX).contains(&text.chars().count()) {
            return Err(out_of_bounds("q", format!("expected {TEXT_LEN_MIN} to {TEXT_LEN_MAX} characters")));
        }
        let (order, position) = parse_order_number(text).unzip();
        let numbered = match order.filter(|order| showtimes.iter().any(|it| it.group() == order.group())) {
            Some(order) => match self.ctx.find_order(order).await {
                Err(error) if error.is_server_error() => return Err(error),
                found => found.ok().map(|bought| *bought),
            },
            None => None,
        };
        let mut found = Vec::new();
        let mut orders_left = ORDERS_MAX;
        for showtime in &showtimes {
            let received =
                if text.contains('@') { self.find_received_passes(showtime, text).await? } else { Vec::new() };
            let senders: Vec<OrderId> = received.iter().map(|it| it.place.order).collect();
            found.extend(received);
            let mut seats = seat_notation::search(text, &showtime.layout);
            if seats.len() > ORDERS_MAX {
                seats.clear();
            }
            let orders = match &numbered {
                Some(bought) => Vec::from_iter((bought.order.showtime == showtime.id()).then(|| bought.clone())),
                None => self.search_paid_orders(showtime, &normalise_search(text), &seats, orders_left).await?,
            };
            orders_left = orders_left.saturating_sub(orders.len());
            for BoughtView { order, name, .. } in orders {
                // The search also finds an order by its recipients, whose own passes are listed above.
                if senders.contains(&order.order) && !order.email.eq_ignore_ascii_case(text) {
                    continue;
                }
                let Some(lines) = self.ctx.cluster.order(order.order, order_part::Lines).await? else { continue };
                let mut meant = Vec::from_iter(
                    (1..).zip(&lines.lines).filter(|(at, _)| position.flatten().is_none_or(|it| it == *at)),
                );
                meant.sort_by_key(|(_, line)| line.line_id.as_seat().is_none_or(|seat| !seats.contains(&seat)));
                found.extend(meant.into_iter().filter(|(_, line)| line.state.is_valid()).filter_map(|(_, line)| {
                    Some(FoundPass {
                        place: PassPlace::new(&showtime.layout, order.order, line.line_id)?
                            .with_type(&line.type_name, &line.condition),
                        name: name.clone(),
                        email: contact_email(&order).to_owned(),
                        is_transferred: !line.shows_code_to(PassHolder::Buyer),
                        is_inside: line.inside.is_some(),
                    })
                }));
            }
        }
        Ok(found)
    }

    async fn find_received_passes(&self, showtime: &Showtime, email: &str) -> Result<Vec<FoundPass>, ServiceError> {
        let cluster = &self.ctx.cluster;
        let address = ExactAddress::of(email);
        let records = cluster.read(InGroup(showtime.group(), GetAddressRecords(address))).await?;
        let received = records.transfers.into_iter().filter(|it| it.showtime == showtime.id() && it.is_current);
        let mut found = Vec::new();
        for it in received.take(ORDERS_MAX) {
            let holder = PassHolder::Recipient(it.transfer.number);
            let all = cluster.order(it.order, order_part::Lines).await?;
            let mut lines = all.iter().flat_map(|all| &all.lines);
            let Some(line) = lines.find(|line| line.holder == holder && line.state.is_valid()) else { continue };
            found.extend(PassPlace::new(&showtime.layout, it.order, line.line_id).map(|place| FoundPass {
                place: place.with_type(&line.type_name, &line.condition),
                name: None,
                email: it.transfer.email,
                is_transferred: !line.shows_code_to(holder),
                is_inside: line.inside.is_some(),
            }));
        }
        Ok(found)
    }

    async fn search_paid_orders(
        &self,
        showtime: &Showtime,
        text: &str,
        seats: &[SeatId],
        limit: usize,
    ) -> Result<Vec<BoughtView>, ServiceError> {
        let mut found = Vec::new();
        let mut before = None;
        for _ in 0..QUERIES_MAX {
            if found.len() >= limit {
                break;
            }
            let filter = OrderFilter {
                organisation: showtime.info.organisation,
                showtime: Some(showtime.id()),
                state: Some(OrderState::Completed),
                text: Some(text.to_owned()),
                seats: seats.iter().map(|seat| (showtime.id(), *seat)).collect(),
                before,
                limit: (limit - found.len()) as u32,
            };
            let (orders, next) = self.ctx.cluster.read(InGroup(showtime.group(), GetOrders(filter))).await?;
            found.extend(orders);
            before = next;
            if before.is_none() {
                break;
            }
        }
        Ok(found)
    }
}
