//! Puts a showtime on sale through a gateway, as an organiser would.

use crate::cli::SaleArgs;
use anyhow::Context;
use serde::Serialize;
use std::collections::BTreeMap;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use vestibule_client::{
    AdmissionSettings, Client, EventId, Money, NewArea, NewEvent, NewShowtime, NewVenue, QueueOrder, Sale, Token,
    VenueId,
};
use vestibule_engine::plan;

/// Seconds in a day.
pub(crate) const DAY: u64 = 24 * 3_600;
/// The lower bound for a hold's total duration, including extensions.
const HOLD_TOTAL_SECONDS: u64 = 900;

/// The showtime that was put on sale.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct OnSale {
    /// The showtime's id.
    pub(crate) showtime_id: String,
    /// The venue's name.
    pub(crate) venue: String,
    /// Seats on sale.
    pub(crate) seats: u64,
    #[serde(skip)]
    pub(crate) event_id: EventId,
}

/// A show to put on sale.
pub(crate) struct Show<'a> {
    pub(crate) title: &'a str,
    pub(crate) description: &'a str,
    pub(crate) category: &'a str,
    pub(crate) performers: &'a [&'a str],
    pub(crate) venue: Venue<'a>,
    /// Days until the show, which starts in the evening.
    pub(crate) in_days: u64,
    /// The first category's price in euros. Each further one costs less.
    pub(crate) top_price: i64,
    pub(crate) sale: Sale,
}

/// The venue of a [`Show`].
pub(crate) struct Venue<'a> {
    /// A venue plan, as JSON. It includes the venue's name.
    pub(crate) plan: String,
    /// Areas in addition to those of the plan.
    pub(crate) areas: &'a [NewArea],
    pub(crate) city: &'a str,
    /// ISO 3166.
    pub(crate) country: &'a str,
    /// The IANA name of its time zone.
    pub(crate) time_zone: &'a str,
}

/// Puts the show described by the command line on sale.
pub(crate) async fn put_on_sale(client: &Client, token: &Token, args: &SaleArgs) -> anyhow::Result<OnSale> {
    let plan = match &args.plan {
        Some(file) => {
            let bytes = crate::tools::plan::read(file)?;
            let text = vestibule_text::decode(&bytes).into_unicode();
            text.with_context(|| format!("{} is in another encoding than UTF-8: save it as UTF-8", file.display()))?
                .into_owned()
        }
        None => plan::theatre(),
    };
    let show = Show {
        title: "First Light",
        description: "The Early Birds bring their new album to the stage for one night, with a string section and the \
                      songs that started it all.",
        category: "concert",
        performers: &["The Early Birds"],
        venue: Venue { plan, areas: &[], city: "Vienna", country: "AT", time_zone: "Europe/Vienna" },
        in_days: 30,
        top_price: 89,
        sale: Sale {
            method: Some(args.method.clone()),
            admission: Some(AdmissionSettings {
                rate_per_minute: Some(args.rate_per_minute),
                max_active: Some(args.max_active),
                ..AdmissionSettings::default()
            }),
            ..sale_with_hold_ttl(args.hold_seconds)
        },
    };
    create_show(client, token, &show).await.map_err(|error| match &args.plan {
        Some(file) => error.context(format!("{}", file.display())),
        None => error,
    })
}

/// A sale whose holds last this long, and can be extended ten times.
pub(crate) fn sale_with_hold_ttl(seconds: u32) -> Sale {
    let seconds = u64::from(seconds);
    let total = (11 * seconds).clamp(HOLD_TOTAL_SECONDS, DAY).max(seconds);
    Sale { hold_seconds: Some(seconds), hold_total_seconds: Some(total), ..Sale::default() }
}

/// 18:30 UTC, this many days from now.
pub(crate) fn start_time(days: u64) -> anyhow::Result<SystemTime> {
    let today = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs() / DAY;
    Ok(UNIX_EPOCH + Duration::from_secs((today + days) * DAY + 18 * 3_600 + 1_800))
}

/// Creates a venue, an event and a showtime. The queue opens immediately, unless the sale has an opening time.
pub(crate) async fn create_show(client: &Client, token: &Token, show: &Show<'_>) -> anyhow::Result<OnSale> {
    let venue = &show.venue;
    let extra = |area: &NewArea| plan::ExtraArea {
        name: area.name.clone(),
        capacity: area.capacity,
        category: area.category.clone(),
    };
    let map = plan::import_with_areas(venue.plan.as_bytes(), &venue.areas.iter().map(extra).collect::<Vec<_>>())?;
    let raw: Box<serde_json::value::RawValue> = serde_json::from_str(&venue.plan)?;
    let name = map.name.as_str();
    let new = NewVenue { name, city: venue.city, country: venue.country, plan: &raw, areas: venue.areas };
    let made = client.create_venue_in_zone(token, &new, venue.time_zone, &client.new_key()).await;
    let venue = made.context("the venue was refused")?;

    let event = NewEvent {
        title: show.title.to_owned(),
        description: show.description.to_owned(),
        category: show.category.to_owned(),
        city: show.venue.city.to_owned(),
        performers: show.performers.iter().map(|&name| name.to_owned()).collect(),
    };
    let event_id = client.create_event(token, &event, &client.new_key()).await.context("the event was refused")?;

    let count = i64::try_from(map.categories.len().max(1))?;
    let prices: BTreeMap<String, Money> = (0..)
        .zip(&map.categories)
        .map(|(rank, category)| {
            let euros = show.top_price - show.top_price * rank * 3 / (4 * count);
            (category.name.clone(), Money { amount: euros * 100, currency: "EUR".to_owned() })
        })
        .collect();
    let showtime = NewShowtime {
        event_id: event_id.clone(),
        venue_id: VenueId(venue.venue_id.0.clone()),
        starts_at: start_time(show.in_days)?.into(),
        prices,
        sale: show.sale.clone(),
    };
    let made = client.create_showtime(token, &showtime, &client.new_key()).await.context("the showtime was refused")?;
    if show.sale.opens_at.is_none() {
        let order = client.order_queue(token, &made.showtime_id, QueueOrder::Open, &client.new_key()).await;
        order.context("the queue could not be opened")?;
    }
    Ok(OnSale { showtime_id: made.showtime_id.0, venue: name.to_owned(), seats: venue.seats, event_id })
}
