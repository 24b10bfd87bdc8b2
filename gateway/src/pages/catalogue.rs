//! The list of events, and the page of one event with its showtimes.

use super::about::{facts, seller, way};
use super::showtime_context::{as_of, is_sold_out, left};
use super::view_models::{moment, money, show};
use super::visit::{FrameSettings, Visit};
use crate::services::Desk;
use crate::common::time_zones;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::cache::{Calendar, EventsFound, OnTheBill, Status};
use axum::response::Response;
use futures::future::join_all;
use http::StatusCode;
use vestibule_api::time::{day_begins, day_ends};
use vestibule_engine::{EventFilter, EventId, QueueState, ShowtimeRecord, Timestamp};
use vestibule_web::View;
use vestibule_web::views::{Card, EventPage, Filters, Home, Money, ShowtimeRow, ShowtimeState};

/// The number of events on a page.
const PAGE_LEN: u32 = 24;
/// At how many of an event's next showtimes the list of events looks, for prices and for what is sold out.
const GLANCES_MAX: usize = 8;
/// How many showtimes of an event are listed.
const SHOWTIMES_MAX: usize = 100;

/// `GET /`
pub(super) async fn home(mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let typed = |name: &str| query.text(name).unwrap_or_default().trim().to_owned();
    let filters = Filters {
        q: typed("q"),
        city: typed("city"),
        category: typed("category"),
        from: typed("from"),
        to: typed("to"),
    };
    let text = |text: &str| Some(text.to_owned()).filter(|text| !text.is_empty());
    let filter = EventFilter {
        organisation: None,
        text: text(&filters.q),
        city: text(&filters.city),
        category: text(&filters.category),
        // An invalid date does not filter anything; its field keeps what was typed.
        from: day_begins(&filters.from),
        to: day_ends(&filters.to),
        after: query.parsed("cursor").ok().flatten(),
        limit: PAGE_LEN,
    };
    let now = desk.clock.now();
    let calendar = Calendar::new([Some(&filters.from), Some(&filters.to)], Some(now));
    let EventsFound { events, next, .. } = desk.see_programme(filter, calendar).await?;
    let bills = join_all(events.iter().map(|event| desk.on_the_bill(event.event))).await;
    let bills: Vec<_> = bills.into_iter().flatten().collect();
    let mut cards = Vec::with_capacity(bills.len());
    for (card, offer) in join_all(bills.iter().map(|bill| card(&desk, bill, now, calendar))).await {
        match offer {
            Offer::SoldOut => visit.details.about.sold_out.push(card.event.clone()),
            Offer::Canceled => visit.details.about.canceled.push(card.event.clone()),
            Offer::Other => {}
        }
        cards.push(card);
    }
    bills.iter().for_each(|bill| visit.tell_picture(bill));
    if next.is_none() && query.text("cursor").is_none() {
        visit.tell_common_seller(&bills);
    }
    let [cities, categories] = desk.facets();
    // For a page that the directory has answered.
    cards.sort_by_key(|card| card.next_at.as_ref().map_or(i64::MAX, |at| at.millis));
    let view = Home { filters, cities, categories, events: cards, next: next.map(|next| next_page(&visit.path, next)) };
    visit.page(StatusCode::OK, &View::Home(view), FrameSettings::default()).await
}

/// The address of the next page of the same search.
fn next_page(path: &str, next: EventId) -> String {
    let query = path.split_once('?').map_or("", |(_, query)| query);
    let mut pairs = form_urlencoded::Serializer::new(String::new());
    pairs.extend_pairs(crate::http::language::pairs(query).filter(|(name, _)| name != "cursor"));
    format!("/?{}", pairs.append_pair("cursor", &next.to_string()).finish())
}

fn given(text: &str) -> Option<String> {
    Some(text.to_owned()).filter(|text| !text.is_empty())
}

/// What the dates of an event that are still to come have in common.
enum Offer {
    SoldOut,
    Canceled,
    Other,
}

async fn card(
    desk: &Desk,
    bill: &OnTheBill,
    now: Timestamp,
    Calendar { days: [first, _], .. }: Calendar,
) -> (Card, Offer) {
    let day = |showtime: &ShowtimeRecord| time_zones::day(showtime.starts_at, &time_zones::named(bill.zone(showtime.venue)));
    let is_later =
        |showtime: &&ShowtimeRecord| showtime.starts_at > now && first.is_none_or(|first| day(showtime) >= first);
    let details = &bill.event.details;
    let later: Vec<&ShowtimeRecord> = bill.on_offer().filter(is_later).collect();
    let glances = join_all(later.iter().take(GLANCES_MAX).map(|showtime| desk.glance(showtime))).await;
    let is_on = |at: &usize| glances.get(*at).is_none_or(|glance| glance.cancellation.is_none());
    let on: Vec<usize> = (0..later.len()).filter(is_on).collect();
    let offer = match on.iter().all(|&at| glances.get(at).is_some_and(|glance| glance.is_sold_out)) {
        _ if later.is_empty() => Offer::Other,
        _ if on.is_empty() => Offer::Canceled,
        true => Offer::SoldOut,
        false => Offer::Other,
    };
    let selling = glances.iter().filter(|glance| glance.cancellation.is_none() && !glance.is_sold_out);
    let prices = selling.filter_map(|glance| price_span(&glance.prices)).map(|(lowest, _)| lowest);
    let later: Vec<&ShowtimeRecord> = on.into_iter().map(|at| later[at]).collect();
    let card = Card {
        event: bill.event.event.to_string(),
        title: details.title.clone(),
        category: given(&details.category),
        city: given(&details.city),
        next_at: later.first().map(|showtime| moment(showtime.starts_at, bill.zone(showtime.venue))),
        more: u32::try_from(later.len().saturating_sub(1)).unwrap_or(u32::MAX),
        price_from: prices.min_by_key(|money| money.amount),
    };
    (card, offer)
}

/// The lowest and the highest price.
fn price_span(prices: &[vestibule_engine::Money]) -> Option<(Money, Money)> {
    let lowest = prices.iter().min_by_key(|price| price.amount)?;
    let highest = prices.iter().max_by_key(|price| price.amount)?;
    Some((money(*lowest), money(*highest)))
}

/// `GET /events/{event}`
pub(super) async fn event(Id(id): Id<EventId>, mut visit: Visit) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let bill = desk.on_the_bill(id).await?;
    let now = desk.clock.now();
    let (mut showtimes, mut notice) = (Vec::new(), None);
    // Past showtimes come last.
    let (later, earlier): (Vec<_>, Vec<_>) = bill.on_offer().partition(|showtime| showtime.starts_at > now);
    for record in later.into_iter().chain(earlier).take(SHOWTIMES_MAX) {
        let Some((row, status)) = row(&desk, &bill, record).await else { continue };
        let Ok(showtime) = desk.mirror.showtime(record.showtime).await else { continue };
        visit.tell_change(&showtime, Some(&bill));
        if showtimes.is_empty() {
            visit.details.about.way = way(&bill, &showtime);
        }
        if let Some(status) = &status
            && desk.is_only_accessible_left(&showtime, status).await
        {
            visit.details.only_accessible.push(record.showtime.to_string());
        }
        let as_of = status.and_then(|status| as_of(&status, now, bill.zone(record.venue)));
        notice = notice.or(as_of);
        showtimes.push(row);
    }
    visit.tell_picture(&bill);
    let about = &mut visit.details.about;
    (about.seller, about.facts) = (Some(seller(&bill)), facts(&bill));
    about.url = Some(desk.site().url(&format!("/events/{id}")));
    let details = &bill.event.details;
    let view = EventPage {
        event: id.to_string(),
        title: details.title.clone(),
        description: details.description.clone(),
        category: given(&details.category),
        performers: details.performers.clone(),
        showtimes,
    };
    visit.page(StatusCode::OK, &View::Event(view), FrameSettings { notice, ..FrameSettings::default() }).await
}

/// A showtime in the list of its event, and the status that it shows. Without one, the state of the sale is left out.
async fn row(desk: &Desk, bill: &OnTheBill, record: &ShowtimeRecord) -> Option<(ShowtimeRow, Option<Status>)> {
    let showtime = desk.mirror.showtime(record.showtime).await.ok()?;
    let status = showtime.status().await.ok();
    let opens_at = record.sale.opens_at.map(|at| moment(at, bill.zone(record.venue)));
    let state = match &status {
        None => ShowtimeState::Soon { opens_at },
        Some(status) => match status.view.state {
            QueueState::Closed => ShowtimeState::Closed,
            QueueState::Scheduled | QueueState::Prequeue => ShowtimeState::Soon {
                opens_at: status.view.sale.opens_at.map(|at| moment(at, bill.zone(record.venue))),
            },
            _ if is_sold_out(&status.view) => ShowtimeState::SoldOut,
            QueueState::Paused => ShowtimeState::Paused,
            QueueState::Open => ShowtimeState::Open,
        },
    };
    let row = ShowtimeRow {
        show: show(&showtime, Some(bill)),
        state,
        prices: price_span(&showtime.particulars().prices),
        left: status.as_ref().map(|status| left(&status.view)),
    };
    Some((row, status))
}
