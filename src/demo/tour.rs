//! The demo's tour: three cities with one limit, a presale that is open, and a general sale with a draw, which a
//! tout has entered many times.

use super::show_details::{describe_show, enable_transfers};
use crate::admin::sale::start_time;
use std::net::Ipv4Addr;
use vestibule_client::bodies::catalogue::EventInput;
use vestibule_client::bodies::sale::{SaleInput, SaleMethod};
use vestibule_client::bodies::showtimes::ShowtimeInput;
use vestibule_client::bodies::teams::{AdmitsName, CodesInput, EntryInput};
use vestibule_client::bodies::tours::{TourInput, TourRoundInput};
use vestibule_client::bodies::venues::VenueInput;
use vestibule_client::{Client, MoneyInput, ShowtimeId, Token, endpoints};
use vestibule_cluster::seams::{Clock, SystemClock};
use vestibule_engine::{Millis, plan};

const TITLE: &str = "Northern Lights Tour";
const GENERAL_SALE_IN: Millis = Millis::from_secs(60 * 60);
/// The entrants of the general sale. Each fan has an address of their own, and the tout's guests share one.
const FANS: u8 = 35;
const TOUT_GUESTS: usize = 60;
const TOUT_ADDRESS: Ipv4Addr = Ipv4Addr::new(203, 0, 113, 7);

struct Stop {
    venue: &'static str,
    city: &'static str,
    country: &'static str,
    time_zone: &'static str,
    /// The price of the best seats, in euros.
    top_price: i64,
}

const STOPS: [Stop; 3] = [
    Stop { venue: "Harbour Hall", city: "Hamburg", country: "DE", time_zone: "Europe/Berlin", top_price: 90 },
    Stop { venue: "Canal House", city: "Amsterdam", country: "NL", time_zone: "Europe/Amsterdam", top_price: 95 },
    Stop { venue: "Riverside Hall", city: "Lisbon", country: "PT", time_zone: "Europe/Lisbon", top_price: 70 },
];

fn rounds() -> Vec<TourRoundInput> {
    let presale = TourRoundInput {
        name: "Presale".to_owned(),
        sale: SaleInput { method: Some(SaleMethod::Fifo), ..SaleInput::default() },
        entry: Some(EntryInput { admits: Some(AdmitsName::Invited), ..EntryInput::default() }),
        ..TourRoundInput::default()
    };
    let opens_at = SystemClock.now() + GENERAL_SALE_IN;
    let general = TourRoundInput {
        name: "General sale".to_owned(),
        sale: SaleInput { opens_at: Some(Some(opens_at.into())), ..SaleInput::default() },
        ..TourRoundInput::default()
    };
    vec![presale, general]
}

pub(crate) async fn create_tour(client: &Client, token: &Token) -> anyhow::Result<()> {
    let event = EventInput {
        title: TITLE.to_owned(),
        description:
            "Three cities, one queue and four tickets per person. The access codes TOURFAN-1 to TOURFAN-9 open \
                      the presale, and anybody can join the draw for the general sale."
                .to_owned(),
        category: "concert".to_owned(),
        city: String::new(),
        performers: Vec::new(),
    };
    let event = client.call(&endpoints::CREATE_EVENT, ()).json(&event).token(token).key(&client.new_key()).await?;
    let event = event.event_id;
    let tour = TourInput {
        event_id: event.clone(),
        max_seats_per_buyer: Some(4),
        limit_by_address: Some(true),
        review: Some(true),
        rounds: rounds(),
        ..TourInput::default()
    };
    let tour = client.call(&endpoints::CREATE_TOUR, ()).json(&tour).token(token).key(&client.new_key()).await?;

    for (days, stop) in (90..).step_by(2).zip(&STOPS) {
        let text = super::shows::rename(&plan::theatre(), stop.venue)?;
        let categories = plan::import(text.as_bytes())?.categories;
        let venue = VenueInput {
            name: stop.venue.to_owned(),
            city: stop.city.to_owned(),
            country: stop.country.to_owned(),
            plan: Some(serde_json::from_str(&text)?),
            areas: Vec::new(),
            time_zone: Some(stop.time_zone.to_owned()),
        };
        let venue = client.call(&endpoints::CREATE_VENUE, ()).json(&venue).token(token).key(&client.new_key()).await?;
        let price = |rank: i64| MoneyInput { amount: (stop.top_price - 10 * rank) * 100, currency: "EUR".to_owned() };
        let prices = (0..).zip(categories).map(|(rank, category)| (category.name, price(rank))).collect();
        let date = ShowtimeInput {
            event_id: event.clone(),
            venue_id: venue.venue_id,
            starts_at: start_time(days),
            prices,
            ..ShowtimeInput::default()
        };
        client.call(&endpoints::ADD_TOUR_DATE, &tour.tour_id).json(&date).token(token).key(&client.new_key()).await?;
    }
    describe_show(client, token, &event, TITLE).await?;
    enable_transfers(client, token, &event).await?;

    let presale = &tour.rounds[0].round_id;
    let codes = CodesInput { count: 0, codes: (1..=9).map(|number| format!("TOURFAN-{number}")).collect() };
    client.call(&endpoints::ADD_INVITATION_CODES, presale).json(&codes).token(token).key(&client.new_key()).await?;
    client.call(&endpoints::OPEN_LINE, presale).token(token).key(&client.new_key()).await?;
    enter_draw(client, &tour.rounds[1].round_id).await
}

async fn enter_draw(client: &Client, round: &ShowtimeId) -> anyhow::Result<()> {
    let fans = (1..=FANS).map(|host| Ipv4Addr::new(198, 51, 100, host));
    let joins = fans.chain([TOUT_ADDRESS; TOUT_GUESTS]).map(async |address| {
        let client = client.clone().forwarding_for(address.into());
        client.join(&client.guest().await?.access_token, round).await
    });
    futures::future::try_join_all(joins).await?;
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn tour_has_a_picture() {
        assert!(crate::demo::show_details::has_details(super::TITLE));
    }
}
