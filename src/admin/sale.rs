//! Puts a showtime on sale through a gateway, as an organiser would.

use crate::cli::SaleArgs;
use anyhow::Context;
use serde::Serialize;
use std::collections::BTreeMap;
use vestibule_client::bodies::catalogue::EventInput;
use vestibule_client::bodies::sale::{AdmissionInput, SaleInput, SaleMethod};
use vestibule_client::bodies::showtimes::{ShowtimeInput, ShowtimeOrDraftInput};
use vestibule_client::bodies::venues::{AreaInput, VenueInput};
use vestibule_client::{Client, EventId, MoneyInput, Time, Token, endpoints};
use vestibule_cluster::seams::{Clock, SystemClock};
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
    pub(crate) sale: SaleInput,
}

/// The venue of a [`Show`].
pub(crate) struct Venue<'a> {
    /// A venue plan, as JSON. It includes the venue's name.
    pub(crate) plan: String,
    /// Areas in addition to those of the plan.
    pub(crate) areas: &'a [AreaInput],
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
    let method: SaleMethod = serde_json::from_value(args.method.as_str().into()).context("invalid --method")?;
    let show = Show {
        title: "First Light",
        description: "The Early Birds bring their new album to the stage for one night, with a string section and the \
                      songs that started it all.",
        category: "concert",
        performers: &["The Early Birds"],
        venue: Venue { plan, areas: &[], city: "Vienna", country: "AT", time_zone: "Europe/Vienna" },
        in_days: 30,
        top_price: 89,
        sale: SaleInput {
            method: Some(method),
            admission: Some(AdmissionInput {
                rate_per_minute: Some(args.rate_per_minute),
                max_active: Some(args.max_active),
                ..AdmissionInput::default()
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
pub(crate) fn sale_with_hold_ttl(seconds: u32) -> SaleInput {
    let seconds = u64::from(seconds);
    let total = (11 * seconds).clamp(HOLD_TOTAL_SECONDS, DAY).max(seconds);
    SaleInput { hold_seconds: Some(seconds), hold_total_seconds: Some(total), ..SaleInput::default() }
}

/// 18:30 UTC, this many days from now.
pub(crate) fn start_time(days: u64) -> Time {
    let today = SystemClock.now().0 / 1_000 / DAY;
    Time::from_unix_millis(((today + days) * DAY + 18 * 3_600 + 1_800) * 1_000)
}

/// Creates a venue, an event and a showtime. The queue opens immediately, unless the sale has an opening time.
pub(crate) async fn create_show(client: &Client, token: &Token, show: &Show<'_>) -> anyhow::Result<OnSale> {
    let venue = &show.venue;
    let extra = |area: &AreaInput| plan::ExtraArea {
        name: area.name.clone(),
        capacity: area.capacity,
        category: area.category.clone(),
    };
    let map = plan::import_with_areas(venue.plan.as_bytes(), &venue.areas.iter().map(extra).collect::<Vec<_>>())?;
    let name = map.name.as_str();
    let input = VenueInput {
        name: name.to_owned(),
        city: venue.city.to_owned(),
        country: venue.country.to_owned(),
        plan: Some(serde_json::from_str(&venue.plan)?),
        areas: venue.areas.to_vec(),
        time_zone: Some(venue.time_zone.to_owned()),
    };
    let made = client.call(&endpoints::CREATE_VENUE, ()).json(&input).token(token).key(&client.new_key()).await;
    let venue = made.context("the venue was refused")?;

    let event = EventInput {
        title: show.title.to_owned(),
        description: show.description.to_owned(),
        category: show.category.to_owned(),
        city: show.venue.city.to_owned(),
        performers: show.performers.iter().map(|&name| name.to_owned()).collect(),
    };
    let made = client.call(&endpoints::CREATE_EVENT, ()).json(&event).token(token).key(&client.new_key()).await;
    let event_id = made.context("the event was refused")?.event_id;

    let count = i64::try_from(map.categories.len().max(1))?;
    let prices: BTreeMap<String, MoneyInput> = (0..)
        .zip(&map.categories)
        .map(|(rank, category)| {
            let euros = show.top_price - show.top_price * rank * 3 / (4 * count);
            (category.name.clone(), MoneyInput { amount: euros * 100, currency: "EUR".to_owned() })
        })
        .collect();
    let showtime = ShowtimeOrDraftInput::Showtime(ShowtimeInput {
        event_id: event_id.clone(),
        venue_id: venue.venue_id,
        starts_at: start_time(show.in_days),
        prices,
        sale: show.sale.clone(),
        ..ShowtimeInput::default()
    });
    let made = client.call(&endpoints::CREATE_SHOWTIME, ()).json(&showtime).token(token).key(&client.new_key()).await;
    let made = made.context("the showtime was refused")?;
    if show.sale.opens_at.is_none() {
        let order = client.call(&endpoints::OPEN_LINE, &made.showtime_id).token(token).key(&client.new_key()).await;
        order.context("the queue could not be opened")?;
    }
    Ok(OnSale { showtime_id: made.showtime_id.0, venue: name.to_owned(), seats: venue.seats as u64, event_id })
}
