//! The demo's tour: three cities with one limit, a presale that is open, and a general sale with a draw.

use super::show_details::{describe_show, enable_transfers};
use crate::admin::sale::start_time;
use std::time::{Duration, SystemTime};
use vestibule_client::{
    Audience, Client, EntryRulesChange, Money, NewEvent, NewRound, NewTour, NewVenue, QueueOrder, SaleMethod,
    ShowtimeRequest, Token,
};
use vestibule_engine::plan;

const TITLE: &str = "Northern Lights Tour";
const GENERAL_SALE_IN: Duration = Duration::from_secs(60 * 60);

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

fn rounds() -> Vec<NewRound> {
    let mut invited = EntryRulesChange::default();
    invited.admits = Some(Audience::Invited);
    let mut presale = NewRound::default();
    presale.name = "Presale".to_owned();
    presale.sale.method = Some(SaleMethod::Fifo);
    presale.entry = Some(invited);
    let mut general = NewRound::default();
    general.name = "General sale".to_owned();
    general.sale.opens_at = Some(Some((SystemTime::now() + GENERAL_SALE_IN).into()));
    vec![presale, general]
}

pub(crate) async fn create_tour(client: &Client, token: &Token) -> anyhow::Result<()> {
    let event = NewEvent {
        title: TITLE.to_owned(),
        description:
            "Three cities, one queue and four tickets per person. The access codes TOURFAN-1 to TOURFAN-9 open \
                      the presale, and anybody can join the draw for the general sale."
                .to_owned(),
        category: "concert".to_owned(),
        city: String::new(),
        performers: Vec::new(),
    };
    let event = client.create_event(token, &event, &client.new_key()).await?;
    let mut new = NewTour::new(event.clone(), rounds());
    new.limit.max_seats_per_buyer = Some(Some(4));
    new.limit.limit_by_address = Some(true);
    let tour = client.create_tour(token, &new, &client.new_key()).await?;

    for (days, stop) in (90..).step_by(2).zip(&STOPS) {
        let text = super::shows::rename(&plan::theatre(), stop.venue)?;
        let categories = plan::import(text.as_bytes())?.categories;
        let raw: Box<serde_json::value::RawValue> = serde_json::from_str(&text)?;
        let venue = NewVenue { name: stop.venue, city: stop.city, country: stop.country, plan: &raw, areas: &[] };
        let venue = client.create_venue_in_zone(token, &venue, stop.time_zone, &client.new_key()).await?.venue_id;
        let price = |rank: i64| Money { amount: (stop.top_price - 10 * rank) * 100, currency: "EUR".to_owned() };
        let prices = (0..).zip(categories).map(|(rank, category)| (category.name, price(rank))).collect();
        let date = ShowtimeRequest::new(event.clone(), venue, start_time(days)?.into(), prices);
        client.add_tour_date(token, &tour.tour_id, &date, &client.new_key()).await?;
    }
    describe_show(client, token, &event, TITLE).await?;
    enable_transfers(client, token, &event).await?;

    let presale = &tour.rounds[0].round_id;
    let codes: Vec<_> = (1..=9).map(|number| format!("TOURFAN-{number}")).collect();
    client.add_invitation_codes(token, presale, &codes, 0, &client.new_key()).await?;
    client.order_queue(token, presale, QueueOrder::Open, &client.new_key()).await?;
    Ok(())
}
