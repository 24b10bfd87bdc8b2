//! The final phase of a load test: waits for abandoned holds to expire, then rereads all seats and orders.

use super::check_input::{CheckInput, FinalSnapshot};
use super::clock::{between, now};
use super::reconcile::reconcile;
use super::record::{FoundOrder, HoldEnd, Record, Vanished};
use super::report::{RushReport, Step};
use super::{LoadTest, fetch_seats, lock, settling, stock};
use crate::client::Connector;
use crate::{Error, HoldId, OrderState, Time, endpoints};
use futures::stream::{self, StreamExt};
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// The grace period after a hold's `expiresAt`. It allows for clock skew and for an idle leader's delay in processing
/// expiries.
const EXPIRY_MARGIN: Duration = Duration::from_secs(5);
/// The pause before repeating the final checks, while gateways may still serve stale data.
const RECHECK_PAUSE: Duration = Duration::from_millis(500);

/// Waits for abandoned holds to expire, for at most `wait_expiry`.
pub(super) async fn wait_for_expiry<C: Connector>(rush: &LoadTest<C>) {
    let give_up = Instant::now() + rush.options.wait_expiry;
    loop {
        poll_abandoned_holds(rush).await;
        let (count, next) = next_to_expire(&rush.record());
        let Some(next) = next else { return };
        let wait = between(now(), next).max(Duration::from_millis(300));
        if Instant::now() + wait > give_up {
            return;
        }
        rush.progress.set_message(format!("waiting for {count} abandoned holds to expire"));
        sleep(wait.min(EXPIRY_MARGIN)).await;
    }
}

/// Reads every abandoned hold that should have expired.
async fn poll_abandoned_holds<C: Connector>(rush: &LoadTest<C>) {
    let due: Vec<(usize, HoldId, Vanished)> = {
        let record = rush.record();
        let due = abandoned_holds(&record).filter(|(_, vanished)| !vanished.gone && vanished.expires_at <= now());
        due.filter_map(|(position, vanished)| Some((position, record.holds[position].hold.clone()?, vanished.clone())))
            .collect()
    };
    let answers = stream::iter(due).map(|(position, hold, vanished)| async move {
        let (gone, expires_at) = if let Some(order) = &vanished.order {
            let (answer, ..) =
                rush.step_with_retry(Step::Check, || rush.client.get_order(&vanished.access, order)).await;
            match answer {
                Ok(order) if order.state == OrderState::PendingPayment => (false, Some(order.pay_by)),
                answer => (answer.is_ok(), None),
            }
        } else {
            let get_hold = || rush.client.call(&endpoints::GET_HOLD, &hold).token(&vanished.access);
            let (answer, ..) = rush.step_with_retry(Step::Check, get_hold).await;
            let gone = matches!(&answer, Err(Error::Refused(problem)) if matches!(problem.status, 404 | 410));
            (gone, answer.ok().map(|hold| hold.expires_at))
        };
        // An outage extends deadlines, so the expiry in the latest response counts.
        let overdue = expires_at.is_some_and(|at| between(at, now()) > EXPIRY_MARGIN);
        (position, Vanished { gone, overdue, expires_at: expires_at.unwrap_or(vanished.expires_at), ..vanished })
    });
    let mut answers = answers.buffer_unordered(rush.options.concurrency.max(1) as usize);
    while let Some((position, vanished)) = answers.next().await {
        rush.record().holds[position].end = HoldEnd::Vanished(vanished);
    }
}

/// How many abandoned holds still exist, and when the next one expires.
fn next_to_expire(record: &Record) -> (usize, Option<Time>) {
    let open = abandoned_holds(record).filter(|(_, vanished)| !vanished.gone && !vanished.overdue);
    let due: Vec<_> = open.map(|(_, vanished)| vanished.expires_at).collect();
    (due.len(), due.into_iter().min())
}

fn abandoned_holds(record: &Record) -> impl Iterator<Item = (usize, &Vanished)> {
    record.holds.iter().enumerate().filter_map(|(position, hold)| match &hold.end {
        HoldEnd::Vanished(vanished) => Some((position, vanished)),
        _ => None,
    })
}

/// Fetches every paid order and every seat, then runs all consistency checks.
pub(super) async fn run_final_checks<C: Connector>(rush: &LoadTest<C>, buying: Duration) -> RushReport {
    let elapsed = rush.started.elapsed();
    rush.progress.set_message("checking the results");
    fetch_paid_orders(rush).await;
    let deadline = Instant::now() + rush.options.staleness_max;
    loop {
        let last_time = Instant::now() >= deadline;
        let mut record = rush.record().clone();
        let last = match fetch_final_snapshot(rush).await {
            Ok(last) => last,
            Err(error) => {
                record.unexpected(format!("failed to fetch the final snapshot: {error}"));
                FinalSnapshot::default()
            }
        };
        let ledger_snapshot = settling::fetch_ledger_snapshot(rush).await;
        let lacks_accounts = ledger_snapshot.as_ref().is_err_and(Error::is_worth_repeating);
        let ledger_snapshot = ledger_snapshot.unwrap_or_else(|error| {
            record.unexpected(format!("failed to fetch the ledger: {error}"));
            None
        });
        let input = CheckInput {
            fifo: rush.fifo,
            has_queue: rush.has_queue,
            has_redirects: rush.redirects.is_enabled(),
            allow_other_buyers: rush.options.not_alone || rush.options.tout > 0,
            staleness_max: rush.options.staleness_max,
            record,
            final_snapshot: last,
            ledger_snapshot,
        };
        let (checks, violations) = reconcile(&input);
        let may_pass =
            !input.final_snapshot.complete || lacks_accounts || violations.iter().any(|violation| violation.may_pass);
        if !may_pass || last_time {
            let outcomes = lock(&rush.outcomes).clone();
            let steps = lock(&rush.steps).stats();
            let http = rush.client_stats();
            return RushReport::new(
                &rush.options,
                [buying, elapsed],
                &input,
                http,
                outcomes,
                steps,
                checks,
                violations,
            );
        }
        sleep(RECHECK_PAUSE).await;
        // An exclusion may have refunded more orders meanwhile.
        if rush.options.tout > 0 {
            fetch_paid_orders(rush).await;
        }
    }
}

async fn fetch_final_snapshot<C: Connector>(rush: &LoadTest<C>) -> Result<FinalSnapshot, Error> {
    let showtime = &rush.options.showtime;
    let since = rush.seat_cache().sequence();
    let changes = fetch_seats(&rush.client, showtime, Some(since)).await?;
    rush.seat_cache().apply(&changes)?;
    let all = fetch_seats(&rush.client, showtime, None).await?;
    let status = rush.client.call(&endpoints::GET_LINE, showtime).await?;
    let answer = stock::parse(&all)?;
    let sequence = answer.sequence;
    let counts = (!answer.has_areas()).then_some(answer.counts);
    let states = answer.states.into_iter().map(|(label, state)| (label.into_owned(), state)).collect();
    let followed = {
        let stock = rush.seat_cache();
        (stock.sequence() == sequence).then(|| stock.states())
    };
    Ok(FinalSnapshot { complete: true, states, counts, cursor: status.cursor, from_deltas: followed, now: now() })
}

async fn fetch_paid_orders<C: Connector>(rush: &LoadTest<C>) {
    let orders: Vec<_> = rush.record().orders.iter().map(|paid| (paid.order.clone(), paid.access.clone())).collect();
    let answers = stream::iter(orders.into_iter().enumerate()).map(|(position, (order, access))| async move {
        let (answer, ..) = rush.step_with_retry(Step::Check, || rush.client.get_order(&access, &order)).await;
        let found = answer
            .map(|order| {
                let is_refunded = order.refunded.amount > 0 || order.refund_due.amount > 0;
                FoundOrder {
                    state: order.state,
                    seats: order.places.seats.into_iter().map(|seat| seat.id).collect(),
                    is_refunded,
                }
            })
            .map_err(|error| error.to_string());
        (position, found)
    });
    let mut answers = answers.buffer_unordered(rush.options.concurrency.max(1) as usize);
    while let Some((position, found)) = answers.next().await {
        rush.record().orders[position].fetched = Some(found);
    }
}
