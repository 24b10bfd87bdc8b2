//! A buyer's stage in a sale, for the pages that mention the sale: the event, *My tickets*, and links from other devices.

use crate::cache::Status;
use crate::pages::shared::showtime_context::{path_of, pay_path_of};
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, BuyerStage, BuyerState, quantity};
use futures::FutureExt;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::{OrderId, ShowtimeId, TourId};
use vestibule_web::views::{Bought, BuyerStatus, BuyerStatusKind};

/// After this timeout a page omits the status.
const TIMEOUT: Duration = Duration::from_millis(500);

/// The stage in words, with the page on which the buyer continues. `None` if they have nothing in the sale.
pub(super) fn status_view(
    buyer: &BuyerState,
    id: ShowtimeId,
    status: &Status,
    zone: Option<&str>,
) -> Option<BuyerStatus> {
    let (kind, href) = match buyer.stage(status) {
        BuyerStage::Offered(hold) => {
            (BuyerStatusKind::Offered { until: moment(hold.expires_at, zone) }, pay_path_of(hold.showtime))
        }
        BuyerStage::Basket(hold) => (BuyerStatusKind::Basket { count: quantity(&hold.places) }, path_of(hold.showtime)),
        BuyerStage::Paying(order) => {
            (BuyerStatusKind::Paying { total: money(order.total) }, format!("/orders/{}", order.order))
        }
        BuyerStage::Invited(ticket) => {
            let until = moment(ticket.claim_by.or(ticket.session_expires_at)?, zone);
            (BuyerStatusKind::Invited { until }, path_of(ticket.queue.showtime()))
        }
        BuyerStage::Choosing(_) => (BuyerStatusKind::Choosing, path_of(id)),
        BuyerStage::Called(_) => (BuyerStatusKind::Called, path_of(id)),
        BuyerStage::Queued(_) => (BuyerStatusKind::Queued, path_of(id)),
        BuyerStage::Waitlisted(entry) => {
            let position = entry.view.ahead.unwrap_or_default() + 1;
            (BuyerStatusKind::Waitlisted { position }, format!("{}/waitlist", path_of(id)))
        }
        BuyerStage::Missed | BuyerStage::Ticketed | BuyerStage::Outside => {
            let Bought { quantity, href } = bought(buyer)?;
            (BuyerStatusKind::Ticketed { count: quantity }, href)
        }
    };
    Some(BuyerStatus { kind, href })
}

/// The tickets that the buyer has in the sale.
pub(super) fn bought(buyer: &BuyerState) -> Option<Bought> {
    let paid: Vec<_> = buyer.paid_orders().collect();
    let href = match paid[..] {
        [] => return None,
        [order] => format!("/orders/{}", order.order),
        _ => "/tickets".to_owned(),
    };
    Some(Bought { quantity: paid.iter().map(|order| quantity(&order.places)).sum(), href })
}

/// The unpaid order to which the pages of a sale lead. A bank transfer does not count: it takes days, and the buyer may
/// want more seats meanwhile.
pub(super) async fn order_to_pay(app: &AppState, buyer: &BuyerState, status: &Status) -> Option<OrderId> {
    let BuyerStage::Paying(order) = buyer.stage(status) else { return None };
    (!app.bank_transfers.is_awaiting_transfer(order.order).boxed().await).then_some(order.order)
}

/// How recent a buyer's state must be.
#[derive(Clone, Copy)]
pub(super) enum Freshness {
    /// As on the queue page, where waiting costs the cluster nothing.
    Cached,
    Latest,
}

/// Reads the visitor's status in a sale. `None` also if it cannot be read in time.
pub(super) async fn load_status(
    visit: &Visit,
    status: &Status,
    zone: Option<&str>,
    freshness: Freshness,
) -> Option<BuyerStatus> {
    let id = status.view.showtime;
    let queue = &visit.app.queue;
    let read = async {
        let caller = visit.caller_in(id).await.ok()??;
        let buyer = match freshness {
            Freshness::Cached => queue.get_buyer_state(caller, status, visit.index_min(id.group())).await.ok()?,
            Freshness::Latest => queue.get_latest_buyer_state(caller, status).await.ok()?.0.into(),
        };
        status_view(&buyer, id, status, zone)
    };
    tokio::time::timeout(TIMEOUT, read.boxed()).await.ok()?
}

/// The visitor's invitations to the ballots of one page. An entrant signs in on any device, so no cookie names their ballot.
#[derive(Default)]
pub(super) struct Invitations(BTreeMap<TourId, Option<BuyerStatus>>);

impl Invitations {
    /// The invitation with which the visitor can buy the date of this status. It is read once for each tour.
    pub(super) async fn load(&mut self, visit: &Visit, status: &Status, zone: Option<&str>) -> Option<BuyerStatus> {
        visit.signed_in()?;
        let tour = status.tour()?;
        let mut inviting = tour.rounds.iter().filter(|it| it.ballot.is_some_and(|ballot| ballot.invited > 0));
        if !inviting.any(|it| status.is_sold_by_ballot(it.round.own_queue())) {
            return None;
        }
        if let Some(known) = self.0.get(&tour.tour) {
            return known.clone();
        }
        let own = load_status(visit, status, zone, Freshness::Cached).await;
        let invitation = own.filter(|own| matches!(own.kind, BuyerStatusKind::Invited { .. }));
        self.0.insert(tour.tour, invitation.clone());
        invitation
    }
}
