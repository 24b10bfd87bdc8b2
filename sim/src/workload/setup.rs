//! Workload setup: creates the catalogue and puts showtimes on sale.

use super::{Client, SaleCatalogue, Shop};
use crate::clock::EPOCH;
use crate::dice::Dice;
use crate::options::Options;
use crate::options::market::{BEACON_ROUND, Opening};
use crate::venue::layout;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    ActivateShowtime, BeaconPlan, CreateEvent, CreateOrganisation, CreateShowtime, CreateVenue, Currency,
    DirectoryCommand, EventDetails, Method, Millis, Money, OrganisationId, Outcome, Sale, ScheduleShowtime, SeatMap,
    ShardCommand, Timestamp, UserId, VenueId,
};

/// Each showtime is on a different day.
const DAY: Duration = Duration::from_secs(86_400);

/// The organisation that sells.
pub const ORGANISATION: &str = "The House";

/// A different price for each category, so that mixing up categories is detected.
pub(crate) fn prices(map: &SeatMap) -> Vec<Money> {
    let amounts = (2_400..).step_by(100).take(map.categories.len());
    amounts.map(|amount| Money { amount, currency: Currency(*b"EUR") }).collect()
}

/// Puts everything on sale. Repeats every call until it has succeeded.
pub(super) async fn create_catalogue(client: Client, options: Options, shop: Shop) {
    let mut seat_map = layout(options.seats);
    if options.market.sells_out {
        seat_map.areas.iter_mut().for_each(|area| area.capacity = 0);
    }
    let seat_map = Arc::new(seat_map);
    let by = UserId(1);
    let organisation = loop {
        let request = CreateOrganisation { by, name: ORGANISATION.to_owned() };
        if let Some(Ok(Outcome::OrganisationCreated { organisation })) =
            client.directory(DirectoryCommand::CreateOrganisation(request)).await
        {
            break organisation;
        }
        pause().await;
    };
    let venue = loop {
        let request = CreateVenue {
            by,
            organisation,
            name: "The Hall".to_owned(),
            city: "Here".to_owned(),
            country: "There".to_owned(),
            map: seat_map.clone(),
        };
        if let Some(Ok(Outcome::VenueCreated { venue, .. })) =
            client.directory(DirectoryCommand::CreateVenue(request)).await
        {
            break venue;
        }
        pause().await;
    };
    let event = loop {
        let details = EventDetails { title: "The Play".to_owned(), ..EventDetails::default() };
        let request = CreateEvent { by, organisation, details };
        if let Some(Ok(Outcome::EventStored { event, .. })) =
            client.directory(DirectoryCommand::CreateEvent(request)).await
        {
            break event;
        }
        pause().await;
    };
    let prices = prices(&seat_map);
    let mut dice = Dice::new(options.seed, "house");
    let mut showtimes = Vec::new();
    while showtimes.len() < options.showtimes {
        let sale = sale(&options, showtimes.len(), *dice.pick(&[4, 200]));
        let mut draw_secret = [0; 32];
        draw_secret[..16].copy_from_slice(&dice.wide().to_le_bytes());
        let request = ScheduleShowtime {
            by,
            event,
            venue,
            seat_map_version: None,
            starts_at: Timestamp((EPOCH + DAY * (1 + showtimes.len() as u32)).as_millis() as u64),
            prices: prices.clone(),
            sale: sale.clone(),
            draw_secret,
        };
        let Some(Ok(Outcome::ShowtimeStored { showtime: record })) =
            client.directory(DirectoryCommand::ScheduleShowtime(request)).await
        else {
            pause().await;
            continue;
        };
        let showtime = record.showtime;
        loop {
            let request = CreateShowtime {
                showtime,
                organisation,
                seat_map: seat_map.clone(),
                prices: prices.clone(),
                sale: sale.clone(),
                draw_secret,
            };
            let created = client.shard(showtime.group(), ShardCommand::CreateShowtime(request)).await;
            if let Some(Ok(_)) = created {
                break;
            }
            pause().await;
        }
        loop {
            let request = ActivateShowtime { showtime, expected_version: None };
            if let Some(Ok(_)) = client.directory(DirectoryCommand::ActivateShowtime(request)).await {
                break;
            }
            pause().await;
        }
        showtimes.push(showtime);
    }
    shop.set_catalogue(SaleCatalogue { organisation, venue, event, seat_map, showtimes });
}

/// Creates a second venue, for sales beside the main one.
pub(super) async fn create_club(client: &Client, organisation: OrganisationId, map: Arc<SeatMap>) -> Option<VenueId> {
    let [name, city, country] = ["The Club", "Here", "There"].map(str::to_owned);
    let request = CreateVenue { by: UserId(1), organisation, name, city, country, map };
    match client.directory(DirectoryCommand::CreateVenue(request)).await?.ok()? {
        Outcome::VenueCreated { venue, .. } => Some(venue),
        _ => None,
    }
}

fn sale(options: &Options, number: usize, seats_per_buyer_max: u32) -> Sale {
    let millis = |span: Duration| Millis(span.as_millis() as u64);
    let start = Timestamp(EPOCH.as_millis() as u64);
    let method = options.market.methods[number];
    let opening = options.market.openings[number];
    let now = EPOCH + turmoil::sim_elapsed().unwrap_or_default();
    let after = |span: Duration| Some(Timestamp((now + span).as_millis() as u64));
    Sale {
        method,
        prequeue_at: Some(start),
        opens_at: match opening {
            _ if method == Method::Passthrough => Some(start),
            Opening::ByCommand => None,
            Opening::After(span) | Opening::Beacon(span) => after(span),
        },
        beacon: matches!(opening, Opening::Beacon(_) if method == Method::Draw)
            .then(|| BeaconPlan { source: "a public beacon".to_owned(), round: BEACON_ROUND }),
        admission: options.market.admission,
        hold_ttl: millis(options.hold_ttl),
        hold_total_max: millis(options.hold_ttl * 3),
        payment_ttl: millis(options.payment_ttl),
        seats_per_buyer_max,
        waitlist: options.market.waitlist,
        ..Sale::default()
    }
}

async fn pause() {
    tokio::time::sleep(Duration::from_millis(100)).await;
}
