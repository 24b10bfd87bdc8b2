//! Waits for redirect payments to be booked after the last buyer finishes, and reads the ledger.
//!
//! Nothing here triggers a provider status query. The gateway must reconcile the payments of buyers who never returned
//! on its own.

use super::LoadTest;
use super::check_input::LedgerSnapshot;
use super::record::{HoldEnd, OrderPayments, OrderRecord};
use super::report::Step;
use crate::bodies::passes::PassState;
use crate::client::Connector;
use crate::{Error, OrderId, OrderState, PaymentStatus, Token, endpoints};
use futures::stream::{self, StreamExt};
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// The timeout for a payment to be booked. Without a provider webhook, a gateway first polls after a minute.
pub(super) const SETTLE_MAX: Duration = Duration::from_secs(150);
const SETTLE_PAUSE: Duration = Duration::from_secs(1);
/// A date before any sale. A showtime's report covers all time, so the ledger query must too.
const FIRST_DAY: &str = "2000-01-01";

/// Polls each redirect payment's order until it reaches a final state, and records the completed purchases.
pub(super) async fn wait_for_payments<C: Connector>(rush: &LoadTest<C>) {
    let give_up = Instant::now() + SETTLE_MAX;
    loop {
        poll_unsettled_orders(rush).await;
        let open = rush.record().visits.iter().filter(|visit| !visit.is_settled()).count();
        if open == 0 || Instant::now() >= give_up {
            break;
        }
        rush.progress.set_message(format!("waiting for {open} payments to be booked"));
        sleep(SETTLE_PAUSE).await;
    }
    let record = &mut *rush.record();
    for visit in record.visits.iter().filter(|visit| !visit.paid.is_empty()) {
        let hold = &mut record.holds[visit.hold];
        let found = visit.payments();
        let is_bought = visit.saw_completed || found.is_some_and(|found| found.state == OrderState::Completed);
        hold.end =
            if is_bought && !found.is_some_and(|found| found.is_late) { HoldEnd::Paid } else { HoldEnd::Expired };
        if is_bought {
            let order = visit.order.clone();
            let access = visit.access.clone();
            let paid = visit.total.clone();
            record.orders.push(OrderRecord {
                buyer: visit.buyer,
                order,
                access,
                seats: hold.seats.clone(),
                paid,
                fetched: None,
            });
        }
    }
}

/// Fetches the ledger and reports, if redirects are enabled and there is an organiser's token.
pub(super) async fn fetch_ledger_snapshot<C: Connector>(rush: &LoadTest<C>) -> Result<Option<LedgerSnapshot>, Error> {
    let Some(token) = rush.redirects.organiser.as_ref().filter(|_| rush.redirects.is_enabled()) else {
        return Ok(None);
    };
    let report = || rush.client.call(&endpoints::GET_REPORT, &rush.options.showtime).token(token);
    let before = report().await?;
    let ledger = rush.client.call(&endpoints::GET_LEDGER, ()).query("from", FIRST_DAY).token(token).await?;
    let after = report().await?;
    Ok(Some(LedgerSnapshot { ledger, reports: [before, after] }))
}

async fn poll_unsettled_orders<C: Connector>(rush: &LoadTest<C>) {
    let open: Vec<_> = {
        let record = rush.record();
        let open = record.visits.iter().enumerate().filter(|(_, visit)| !visit.is_settled());
        open.map(|(position, visit)| (position, visit.order.clone(), visit.access.clone())).collect()
    };
    let answers = stream::iter(open)
        .map(|(position, order, access)| async move { (position, fetch_order_payments(rush, &access, &order).await) });
    let mut answers = answers.buffer_unordered(rush.options.concurrency.max(1) as usize);
    while let Some((position, found)) = answers.next().await {
        rush.record().visits[position].fetched = Some(found.map_err(|error| error.to_string()));
    }
}

async fn fetch_order_payments<C: Connector>(
    rush: &LoadTest<C>,
    access: &Token,
    id: &OrderId,
) -> Result<OrderPayments, Error> {
    let order = rush.step_with_retry(Step::Check, || rush.client.get_order(access, id)).await.0?;
    let has_tickets = order.state == OrderState::Completed && {
        let get_passes = || rush.client.call(&endpoints::GET_PASSES, id).token(access);
        let passes = rush.step_with_retry(Step::Check, get_passes).await.0?.items;
        let is_refunded = order.refunded.amount > 0 || order.refund_due.amount > 0;
        let valid = passes.iter().filter(|pass| pass.state != PassState::Void).count();
        // An organiser may have refunded some of the seats.
        valid == order.places.seats.len() || (is_refunded && valid > 0)
    };
    let mut payments = order.payments.iter().filter(|it| !it.refund && it.status == PaymentStatus::Succeeded);
    let is_late = payments.any(|payment| payment.at >= order.pay_by);
    let captured = order.captured.amount;
    let refunded = order.refunded.amount;
    Ok(OrderPayments { state: order.state, captured, refunded, has_tickets, is_late })
}
