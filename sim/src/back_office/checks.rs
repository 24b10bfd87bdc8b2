//! What must hold for the back office.

use super::PAUSE;
use super::staff::{Fault, Staff, venue};
use crate::restore::Outcome;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::{Instant, sleep};
use vestibule_engine::{
    GetJobsFrom, GetShowtime, GetSuccession, GetTerms, OrganisationId, ShowtimeId, ShowtimeRecord, ShowtimeState,
};

/// How long gateways may take to finish all jobs.
const RECOVERY_MAX: Duration = Duration::from_secs(30);
/// How long a request whose client has hung up may still begin a job.
const LATE_REQUESTS_MAX: Duration = Duration::from_secs(3);

/// A venue and its time zone are two commands without a job, so only the request itself can finish them.
pub(super) async fn writes_survive_their_connections(staff: &Staff<'_>) -> Outcome<()> {
    for step in 1..=16 {
        staff.send("/venues", venue(), Fault::HangUp(staff.request_time * step / 32)).await;
    }
    sleep(LATE_REQUESTS_MAX).await;
    let venues = staff.require("/venues", Value::Null).await?;
    match venues["items"].as_array().ok_or("no venues are listed")?.iter().find(|it| it["timeZone"].is_null()) {
        Some(venue) => Err(format!("a write ended with its connection: {} has no time zone", venue["venueId"]).into()),
        None => Ok(()),
    }
}

/// No job stays open, the directory agrees with the shards, and one seat admits one person.
pub(super) async fn at_rest(staff: &Staff<'_>) -> Outcome<()> {
    sleep(LATE_REQUESTS_MAX).await;
    let deadline = Instant::now() + RECOVERY_MAX;
    while let Some(job) = staff.ask(GetJobsFrom(OrganisationId(0))).await?.first() {
        if Instant::now() > deadline {
            return Err(format!("no gateway finishes {job:?}").into());
        }
        sleep(PAUSE).await;
    }
    let behind = staff.require("/tax", Value::Null).await?["showtimesBehind"].take();
    if behind != json!([]) {
        return Err(format!("{behind} lack the tax terms").into());
    }
    let sales = staff.sales().await?;
    let mut performances = BTreeMap::new();
    for record in &sales {
        let mut last = record.showtime;
        while let Some(next) = staff.ask(GetSuccession(last)).await?.successor {
            last = next;
        }
        check_sale(staff, record, sales.iter().find(|it| it.showtime == last).ok_or("a successor is missing")?).await?;
        performances.insert(record.showtime, last);
    }
    check_tickets(staff, &performances).await
}

async fn is_cancelled(staff: &Staff<'_>, id: ShowtimeId) -> Outcome<bool> {
    match staff.ask(GetTerms(id)).await? {
        Some(terms) => Ok(terms.cancellation.is_some()),
        None => Err(format!("{id} is missing from its shard").into()),
    }
}

/// `last` is the newest sale of the same performance.
async fn check_sale(staff: &Staff<'_>, record: &ShowtimeRecord, last: &ShowtimeRecord) -> Outcome<()> {
    let id = record.showtime;
    let Some(view) = staff.ask(GetShowtime(id)).await? else {
        return Err(format!("{id} is missing from its shard").into());
    };
    let takes_place = !is_cancelled(staff, id).await?;
    let fault = match () {
        () if record.state == ShowtimeState::Provisioning => "is not on sale",
        () if record.starts_at != last.starts_at => "has another date than its successor",
        () if takes_place && is_cancelled(staff, last.showtime).await? => {
            "has outlived the cancellation of its successor"
        }
        () if takes_place && view.sale.closes_at != Some(record.starts_at) => "does not close at its start",
        () if staff.require(&format!("/showtimes/{id}/sale"), Value::Null).await?["limitByAddress"] != true => {
            "lacks its limit per address"
        }
        () => return Ok(()),
    };
    Err(format!("{id} {fault}").into())
}

/// Shows every ticket at the door of its performance, including those that a restore has lost.
async fn check_tickets(staff: &Staff<'_>, performances: &BTreeMap<ShowtimeId, ShowtimeId>) -> Outcome<()> {
    let tickets = staff.tickets.borrow().clone();
    let mut orders = BTreeSet::new();
    let mut seats = BTreeMap::new();
    for ticket in &tickets {
        if !orders.insert(&ticket.order) {
            return Err(format!("{} was issued twice", ticket.order).into());
        }
        let Some(door) = performances.get(&ticket.showtime) else { continue };
        let scanned = staff.require(&format!("/showtimes/{door}/checkins"), staff.scan_of(ticket, "in")).await?;
        if matches!(scanned["result"].as_str(), Some("valid" | "alreadyUsed"))
            && let Some(other) = seats.insert((door, &ticket.seat), &ticket.order)
        {
            return Err(format!("{other} and {} both admit to {} of {door}", ticket.order, ticket.seat).into());
        }
    }
    Ok(())
}
