//! The list of events, and the page of one event with its showtimes.

use super::buyer_status::{Freshness, Invitations, load_status};
use super::saved_links::SavedLinks;
use crate::cache::{CachedEvent, DateOptions, Status};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::picture;
use crate::pages::shared::about::show_with_changes;
use crate::pages::shared::about::{event_facts, venue_directions};
use crate::pages::shared::chances::supply_view;
use crate::pages::shared::pager::Pager;
use crate::pages::shared::sale_schedule::sale_schedule;
use crate::pages::shared::showtime_context::stale_notice;
use crate::pages::shared::tour::later_round;
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::AppState;
use axum::response::Response;
use futures::future::join_all;
use http::{HeaderMap, StatusCode};
use std::collections::BTreeSet;
use std::sync::LazyLock;
use vestibule_api::convert::time::{day_begins, day_ends};
use vestibule_engine::{EventFilter, EventId, QueueState, SEARCH_LEN_MAX, Shortage, ShowtimeRecord, Timestamp};
use vestibule_web::views::{
    Card, EventPage, Filters, Home, KINDS, PriceRange, ShowtimeRow, ShowtimeState, VenueAccess,
};
use vestibule_web::{Language, word};

/// The number of events on a page.
const PAGE_LEN: u32 = 24;
/// How many upcoming showtimes of each event are read to find its lowest price and whether it is sold out.
const SUMMARIES_MAX: usize = 8;

/// `GET /`
pub(crate) async fn home(mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let app = visit.app.clone();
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
    let now = app.ctx.clock.now();
    let calendar = DateOptions::new([Some(&filters.from), Some(&filters.to)], Some(now));
    let (events, next) = search(&app, filter, calendar).await?;
    let cached_events = join_all(events.iter().map(|&event| app.ctx.cached_event(event))).await;
    let cached_events: Vec<_> = cached_events.into_iter().flatten().collect();
    let mut cards = join_all(cached_events.iter().map(|cached_event| card(&app, cached_event, now, calendar))).await;
    if next.is_none() && query.text("cursor").is_none() {
        visit.add_common_seller(&cached_events);
    }
    let [cities, categories] = app.catalogue.event_facets();
    // Needed when the results came from the directory instead of the cache.
    cards.sort_by_key(|card| card.next_at.as_ref().map_or(i64::MAX, |at| at.millis));
    let view = Home {
        query_without_category: query_without_category(&filters),
        filters,
        cities,
        categories,
        events: cards,
        next: next.map(|next| next_page_url(&visit.path, next)),
    };
    visit.render(StatusCode::OK, view, FrameSettings::default()).await
}

/// Returns a page of events and the cursor of the next page. The text search does not cover categories, so a text that
/// names one searches that category for its other words. Its first page also has the first matches of the whole text
/// in other categories.
async fn search(
    app: &AppState,
    filter: EventFilter,
    calendar: DateOptions,
) -> Result<(Vec<EventId>, Option<EventId>), Problem> {
    let found = app.ctx.list_events_by_calendar(filter.clone(), calendar).await?;
    let named = filter.text.as_deref().and_then(|text| split_category(app, text));
    let is_allowed = |category: &str| filter.category.as_ref().is_none_or(|it| it.to_lowercase() == category);
    let Some((category, rest)) = named.filter(|(category, _)| is_allowed(category)) else {
        return Ok((found.events.iter().map(|entry| entry.event).collect(), found.next));
    };
    let is_first_page = filter.after.is_none();
    let others = found.events.iter().filter(|entry| entry.details.category.trim().to_lowercase() != category);
    let mut events: Vec<EventId> = others.filter(|_| is_first_page).map(|entry| entry.event).collect();
    let filter = EventFilter { text: non_empty(&rest), category: Some(category), ..filter };
    let listed = app.ctx.list_events_by_calendar(filter, calendar).await?;
    events.extend(listed.events.iter().map(|entry| entry.event));
    Ok((events, listed.next))
}

/// The category that a search text or one of its words names, and the remaining words: "concerts in Vienna" gives
/// "concert" and "Vienna".
fn split_category(app: &AppState, text: &str) -> Option<(String, String)> {
    if text.len() > SEARCH_LEN_MAX {
        return None;
    }
    let [_, categories] = app.catalogue.event_facets();
    if let Some(category) = named_category(&categories, text) {
        return Some((category, String::new()));
    }
    let words = || text.split([' ', ',']).filter(|word| !word.is_empty() && !word.eq_ignore_ascii_case("in"));
    let (name, category) = words().find_map(|word| Some((word, named_category(&categories, word)?)))?;
    Some((category, words().filter(|word| *word != name).collect::<Vec<_>>().join(" ")))
}

/// The category that a search text names, in any offered language and in the singular or plural.
fn named_category(categories: &[String], text: &str) -> Option<String> {
    /// Pairs of a category and a word of its label, except short ones such as "and".
    static LABELS: LazyLock<BTreeSet<(String, String)>> = LazyLock::new(|| {
        let mut labels = BTreeSet::new();
        for (kind, language) in KINDS.into_iter().flat_map(|kind| Language::OFFERED.map(|language| (kind, language))) {
            let label = word(&format!("kind-{kind}"), language).unwrap_or_default().to_lowercase();
            labels
                .extend(label.split(' ').filter(|part| part.len() > 3).map(|part| (kind.to_owned(), part.to_owned())));
        }
        labels
    });
    let text = text.to_lowercase();
    let names = [text.as_str(), text.strip_suffix(['s', 'e', 'n']).unwrap_or(&text)];
    let named = categories.iter().find(|&category| {
        names.iter().any(|&name| name == category.as_str() || LABELS.contains(&(category.clone(), name.to_owned())))
    });
    named.cloned()
}

/// The query string of a search, for the links that change only its category.
fn query_without_category(filters: &Filters) -> String {
    let pairs = [("q", &filters.q), ("city", &filters.city), ("from", &filters.from), ("to", &filters.to)];
    let pairs = pairs.into_iter().filter(|(_, value)| !value.is_empty());
    form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
}

/// Pagination: the URL of the next page of the same search.
fn next_page_url(path: &str, next: EventId) -> String {
    let query = path.split_once('?').map_or("", |(_, query)| query);
    let mut pairs = form_urlencoded::Serializer::new(String::new());
    pairs.extend_pairs(crate::http::language::pairs(query).filter(|(name, _)| name != "cursor"));
    format!("/?{}", pairs.append_pair("cursor", &next.to_string()).finish())
}

fn non_empty(text: &str) -> Option<String> {
    Some(text.to_owned()).filter(|text| !text.is_empty())
}

async fn card(
    app: &AppState,
    cached_event: &CachedEvent,
    now: Timestamp,
    DateOptions { days: [first, _], .. }: DateOptions,
) -> Card {
    let details = &cached_event.event.details;
    let current: Vec<&ShowtimeRecord> = cached_event.on_offer().filter(|it| cached_event.is_current(it, now)).collect();
    let skipped = first.map_or(0, |day| cached_event.position_of_day(&current, day));
    let later = &current[skipped..];
    let summaries =
        join_all(later.iter().take(SUMMARIES_MAX).map(|showtime| app.catalogue.showtime_summary(showtime))).await;
    let is_on = |at: &usize| summaries.get(*at).is_none_or(|summary| summary.terms.cancellation.is_none());
    let on: Vec<usize> = (0..later.len()).filter(is_on).collect();
    let is_sold_out =
        !on.is_empty() && on.iter().all(|&at| summaries.get(at).is_some_and(|summary| summary.terms.is_sold_out));
    let is_canceled = on.is_empty() && !later.is_empty();
    let selling = summaries.iter().filter(|summary| summary.terms.cancellation.is_none() && !summary.terms.is_sold_out);
    let prices = selling.filter_map(|summary| summary.price_from).map(money);
    let mut known = on.iter().filter_map(|&at| summaries.get(at)).peekable();
    let is_upcoming = known.peek().is_some() && known.all(|summary| summary.is_upcoming);
    let later: Vec<&ShowtimeRecord> = on.iter().map(|&at| later[at]).collect();
    let venue = later.first().and_then(|next| cached_event.venues().find(|venue| venue.venue == next.venue));
    Card {
        event: cached_event.event.event.to_string(),
        title: details.title.clone(),
        category: non_empty(&details.category),
        city: non_empty(&details.city),
        next_at: later.first().map(|showtime| moment(showtime.starts_at, cached_event.zone(showtime.venue))),
        more: u32::try_from(later.len().saturating_sub(1)).unwrap_or(u32::MAX),
        price_from: prices.min_by_key(|money| money.amount),
        performers: details.performers.clone(),
        venue: venue.map(|venue| venue.name.clone()),
        is_upcoming,
        searched_day: if skipped > 0 { first.map(|day| day.to_string()) } else { None },
        picture: picture(app, cached_event),
        is_sold_out,
        is_canceled,
    }
}

/// The lowest and the highest price.
fn price_range(prices: &[vestibule_engine::Money]) -> Option<PriceRange> {
    let lowest = prices.iter().min_by_key(|price| price.amount)?;
    let highest = prices.iter().max_by_key(|price| price.amount)?;
    Some(PriceRange { low: money(*lowest), high: money(*highest) })
}

/// The event of the sale that has replaced this event's last date, if it has no other left.
async fn replacing_event(app: &AppState, event: &CachedEvent) -> Result<Option<EventId>, Problem> {
    let (None, Some(last)) = (event.on_offer().next(), event.showtimes.last()) else { return Ok(None) };
    let sale = app.inventory.sale_for_code(last.showtime).await?;
    if sale == last.showtime {
        return Ok(None);
    }
    Ok(Some(app.ctx.cache.showtime(sale).await?.info.event).filter(|id| *id != last.event))
}

/// `GET /events/{event}`
pub(crate) async fn event(Id(id): Id<EventId>, mut visit: Visit, headers: HeaderMap) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let cached_event = app.ctx.cached_event(id).await?;
    if let Some(event) = Box::pin(replacing_event(&app, &cached_event)).await? {
        return visit.redirect(&format!("/events/{event}"), None, None);
    }
    let now = app.ctx.clock.now();
    let mut showtimes = Vec::new();
    let mut notice = None;
    // Past showtimes come last.
    let (later, earlier): (Vec<_>, Vec<_>) =
        cached_event.on_offer().partition(|showtime| cached_event.is_current(showtime, now));
    let all = [&later[..], &earlier[..]].concat();
    let page = Pager::of(&visit.path).by_date(&all, |day| match cached_event.position_of_day(&later, day) {
        position if position < later.len() => position,
        _ => all.len(),
    });
    let mut directions = VenueAccess::default();
    let waitlists = SavedLinks::read(&visit, &headers).waitlists();
    let mut invitations = Invitations::default();
    for &record in page.items {
        let Some((mut row, status)) = row(&app, &cached_event, record).await else { continue };
        let Ok(showtime) = app.ctx.cache.showtime(record.showtime).await else { continue };
        if showtimes.is_empty() {
            directions = venue_directions(&cached_event, &showtime);
        }
        row.is_only_accessible_left = status.as_ref().is_some_and(|status| status.sale.has_only_accessible);
        if let Some(status) = status.as_ref().filter(|status| status.sale.supply.open == 0) {
            row.invites_to_waitlist = visit.invites_to_waitlist(record.showtime, status, false).await;
        }
        if let Some(status) = &status
            && (visit.knows_sale(record.showtime) || waitlists.contains(&record.showtime))
            && showtime.terms().cancellation.is_none()
        {
            let zone = cached_event.zone(record.venue);
            row.buyer_status = load_status(&visit, status, zone, Freshness::Cached).await;
        } else if let Some(status) = &status {
            row.buyer_status = invitations.load(&visit, status, cached_event.zone(record.venue)).await;
        }
        let is_selling = matches!(row.state, ShowtimeState::Open | ShowtimeState::Soon { .. } | ShowtimeState::Paused);
        if is_selling && status.as_ref().is_some_and(|status| status.stale_age().is_none()) {
            row.has_reduced_prices = visit.has_reduced_prices(&showtime).await;
            row.schedule = sale_schedule(&app, &showtime, Some(&cached_event)).await;
        }
        let as_of = status.and_then(|status| stale_notice(&status, now, cached_event.zone(record.venue)));
        notice = notice.or(as_of);
        showtimes.push(row);
    }
    visit.add_seller(&cached_event);
    let details = &cached_event.event.details;
    let view = EventPage {
        event: id.to_string(),
        title: details.title.clone(),
        description: details.description.clone(),
        category: non_empty(&details.category),
        performers: details.performers.clone(),
        showtimes,
        facts: event_facts(&cached_event),
        url: Some(app.ctx.site().url(&format!("/events/{id}"))),
        directions,
        picture: picture(&app, &cached_event),
        pager: page.pager,
    };
    visit.render(StatusCode::OK, view, FrameSettings { notice, ..FrameSettings::default() }).await
}

/// Builds a showtime's row on the event page, and returns the status used for it. Without a status, the row omits the
/// sale's state.
async fn row(
    app: &AppState,
    cached_event: &CachedEvent,
    record: &ShowtimeRecord,
) -> Option<(ShowtimeRow, Option<Status>)> {
    let showtime = app.ctx.cache.showtime(record.showtime).await.ok()?;
    let status = showtime.status().await.ok();
    let opens_at = record.sale.opens_at.map(|at| moment(at, cached_event.zone(record.venue)));
    let state = match &status {
        None => ShowtimeState::Soon { opens_at },
        Some(status) => match status.view.state {
            QueueState::Closed => ShowtimeState::Closed,
            QueueState::Scheduled | QueueState::Prequeue => ShowtimeState::Soon {
                opens_at: status.view.sale.opens_at.map(|at| moment(at, cached_event.zone(record.venue))),
            },
            _ if status.sale.supply.is_sold_out() => ShowtimeState::SoldOut,
            _ if let Some(round) = later_round(status)
                && status.sale.supply.shortage == Some(Shortage::CapReached) =>
            {
                ShowtimeState::Soon { opens_at: round.opens_at.map(|at| moment(at, cached_event.zone(record.venue))) }
            }
            // Held seats that are released go to the waitlist, which opens with the last round.
            _ if status.view.sale.waitlist
                && status.sale.supply.shortage == Some(Shortage::InBaskets)
                && later_round(status).is_none() =>
            {
                ShowtimeState::SoldOut
            }
            QueueState::Paused => ShowtimeState::Paused,
            QueueState::Open => ShowtimeState::Open,
        },
    };
    let row = ShowtimeRow {
        show: show_with_changes(&showtime, Some(cached_event)),
        state,
        prices: match &status {
            Some(status) => price_range(status.sale.prices.range(&status.view.availability).as_slice().as_flattened()),
            None => price_range(&showtime.terms().prices),
        },
        left: status.as_ref().map(|status| status.sale.supply.open),
        supply: status.as_ref().map(supply_view).unwrap_or_default(),
        ..ShowtimeRow::default()
    };
    Some((row, status))
}
