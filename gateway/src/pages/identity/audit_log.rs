//! The audit log of a house.

use super::shared::Answer;
use crate::services::Desk;
use crate::http::extract::Query;
use crate::pages::showtime_context::bill_of;
use crate::pages::view_models::{moment, order_number};
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{Actor, Deed, OrderId, OrganisationId, ShowtimeId};
use vestibule_web::views::{DeedRow, Forms, Topic};

const PAGE_LEN: usize = 50;
/// How many of the subjects of an entry are named.
const NAMED_MAX: usize = 5;
/// After this long the remaining shows stand there by their ids: a group may be dead.
const NAMING_PATIENCE: Duration = Duration::from_secs(2);

/// An entry without its subjects, with its time in this zone.
pub(crate) fn row(deed: Deed, zone: Option<&str>) -> DeedRow {
    let (actor, name) = match deed.by {
        Actor::Person(_, name) => ("person", name),
        Actor::Key(_, name) => ("key", name),
        Actor::Operator => ("operator", String::new()),
    };
    let Deed { at, action, detail, is_done, .. } = deed;
    DeedRow { at: moment(at, zone), actor, name, action, detail, subjects: Vec::new(), more: 0, is_done }
}

/// `GET /organiser/log`
pub(crate) async fn show(caller: Caller, visit: Visit, query: Query) -> Answer {
    let (desk, house, before) = (visit.desk.clone(), caller.organiser()?.organisation()?, query.parsed("before")?);
    let mut found = patiently(|| desk.see_deeds(house, before, None, PAGE_LEN as u32 + 1)).await?;
    let older = (found.len() > PAGE_LEN).then(|| format!("/organiser/log?before={}", found[PAGE_LEN - 1].0));
    found.truncate(PAGE_LEN);
    let until = Instant::now() + NAMING_PATIENCE;
    let (mut deeds, mut known) = (Vec::new(), BTreeMap::new());
    for (_, mut deed) in found {
        let (ids, mut subjects) = (std::mem::take(&mut deed.subjects), Vec::new());
        for id in ids.iter().take(NAMED_MAX) {
            if !known.contains_key(id) {
                let named = tokio::time::timeout_at(until, subject(&desk, house, id)).await;
                known.insert(id.clone(), named.unwrap_or_else(|_| (id.clone(), None)));
            }
            subjects.extend(known.get(id).cloned());
        }
        deeds.push(DeedRow { subjects, more: ids.len().saturating_sub(NAMED_MAX) as u64, ..row(deed, None) });
    }
    visit.sheet(Topic::Log { deeds, older }, Forms::default()).await
}

/// What something is called, and its page.
async fn subject(desk: &Desk, house: OrganisationId, id: &str) -> (String, Option<String>) {
    if let Ok(order) = id.parse::<OrderId>() {
        return (order_number(order), Some(format!("/organiser/orders/{order}")));
    }
    if let Ok(showtime) = id.parse::<ShowtimeId>()
        && let Ok(showtime) = desk.mirror.showtime(showtime).await
        && showtime.info.organisation == house
        && let Some(bill) = bill_of(desk, &showtime).await
    {
        // All who may read the log may see the report.
        return (bill.event.details.title.clone(), Some(format!("/organiser/showtimes/{id}/report")));
    }
    (id.to_owned(), None)
}
