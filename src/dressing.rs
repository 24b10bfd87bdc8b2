//! Gives the shows of the demo what real ones have: a picture, a running time, an address, and somebody to ask.

use anyhow::Context;
use vestibule_client::{Client, EventSearch, Facts, SellerChange, Token, VenueChange};
use vestibule_picture::posters::{self, Motif};

struct Dress {
    title: &'static str,
    motif: Motif,
    picture_text: &'static str,
    /// Length, interval and doors in minutes, and the least age.
    numbers: [u32; 4],
    address: &'static str,
}

const DRESSES: [Dress; 3] = [
    Dress {
        title: "First light",
        motif: Motif::Sunrise,
        picture_text: "A yellow sun rises over dark red hills.",
        numbers: [135, 20, 45, 0],
        address: "Example Street 1",
    },
    Dress {
        title: "The Long Night",
        motif: Motif::Beams,
        picture_text: "Beams of coloured light cross above a crowd.",
        numbers: [600, 0, 90, 18],
        address: "Example Quay 2",
    },
    Dress {
        title: "Small hours",
        motif: Motif::Moon,
        picture_text: "A crescent moon stands over a town in which a few windows are lit.",
        numbers: [80, 0, 30, 12],
        address: "3 Example Lane",
    },
];

pub(crate) async fn dress(client: &Client, token: &Token) -> anyhow::Result<()> {
    let mut seller = SellerChange::default();
    seller.email = Some("tickets@example.org".to_owned());
    client.change_seller(token, &seller, &client.new_key()).await?;
    for event in client.search_events(&EventSearch::default()).await?.items {
        let Some(dress) = DRESSES.iter().find(|dress| dress.title == event.text.title) else { continue };
        let (id, motif) = (&event.event_id, dress.motif);
        let mut facts = Facts::default();
        [facts.length_minutes, facts.interval_minutes, facts.doors_minutes, facts.age_min] = dress.numbers.map(Some);
        facts.picture_text = Some(dress.picture_text.to_owned());
        client.set_facts(token, id, &facts, &client.new_key()).await?;
        let file = tokio::task::spawn_blocking(move || posters::draw(motif)).await?;
        client.set_picture(token, id, file.into(), &client.new_key()).await?;
        let mut change = VenueChange::default();
        change.address = Some(dress.address.to_owned());
        change.access =
            Some("Step-free from the street. Wheelchair spaces have a companion seat beside them.".to_owned());
        let about = client.about(id).await?;
        let venue = about.venues.first().context("a show of the demo has no venue")?;
        client.change_venue(token, &venue.venue_id, &change, &client.new_key()).await?;
    }
    Ok(())
}
