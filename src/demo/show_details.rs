//! Gives one of the demo's shows its picture, running time, address and bank transfers.

use crate::admin::sale::DAY;
use anyhow::Context;
use vestibule_client::bodies::about::{FactsInput, VenuePatch};
use vestibule_client::bodies::money::TransferTermsInput;
use vestibule_client::bodies::showtimes::{ShowtimeBody, ShowtimeOrDraft};
use vestibule_client::{Client, EventId, ShowtimeId, Time, Token, endpoints};
use vestibule_cluster::seams::{Clock, SystemClock};
use vestibule_engine::Millis;
use vestibule_picture::posters::{self, Motif};

/// How many days an order waits for its transfer.
const TRANSFER_DAYS: u32 = 7;
/// How long before the showtime a transfer must arrive.
const TRANSFER_MARGIN: Millis = Millis::from_secs(2 * DAY);

struct ShowDetails {
    title: &'static str,
    poster: fn() -> Vec<u8>,
    picture_text: &'static str,
    /// Length, interval and doors in minutes, and the minimum age.
    numbers: [u32; 4],
    /// `None` for a tour, which has several venues.
    address: Option<&'static str>,
}

const SHOW_DETAILS: [ShowDetails; 7] = [
    ShowDetails {
        title: "Winter Tales",
        poster: posters::draw_stage,
        picture_text: "An empty chair stands in a spotlight between red curtains.",
        numbers: [120, 20, 30, 0],
        address: Some("Theatergasse 1"),
    },
    ShowDetails {
        title: "Three Days Out",
        poster: || posters::draw(Motif::Sunrise),
        picture_text: "A yellow sun rises over dark red hills.",
        numbers: [54 * 60, 0, 0, 0],
        address: Some("Uferweg 9"),
    },
    ShowDetails {
        title: "First Light",
        poster: || posters::draw(Motif::Sunrise),
        picture_text: "A yellow sun rises over dark red hills.",
        numbers: [135, 20, 45, 0],
        address: Some("Theatergasse 1"),
    },
    ShowDetails {
        title: "The Long Night",
        poster: || posters::draw(Motif::Beams),
        picture_text: "Beams of coloured light cross above a crowd.",
        numbers: [600, 0, 90, 18],
        address: Some("Am Hafenkai 2"),
    },
    ShowDetails {
        title: "Small Hours",
        poster: || posters::draw(Motif::Moon),
        picture_text: "A crescent moon stands over a town in which a few windows are lit.",
        numbers: [80, 0, 30, 12],
        address: Some("3 Playhouse Lane"),
    },
    ShowDetails {
        title: "Eight Chairs",
        poster: posters::draw_stage,
        picture_text: "An empty chair stands in a spotlight between red curtains.",
        numbers: [70, 0, 20, 12],
        address: Some("Theatergasse 3"),
    },
    ShowDetails {
        title: "Northern Lights Tour",
        poster: || posters::draw(Motif::Aurora),
        picture_text: "Green and violet northern lights hang above dark mountains.",
        numbers: [110, 0, 60, 0],
        address: None,
    },
];

pub(crate) fn has_details(title: &str) -> bool {
    SHOW_DETAILS.iter().any(|details| details.title == title)
}

/// Adds the poster, the facts and the venue's address of the show with this title.
pub(crate) async fn describe_show(client: &Client, token: &Token, id: &EventId, title: &str) -> anyhow::Result<()> {
    let Some(details) = SHOW_DETAILS.iter().find(|details| details.title == title) else { return Ok(()) };
    let [length, interval, doors, age] = details.numbers;
    let facts = FactsInput {
        length_minutes: Some(length),
        interval_minutes: Some(interval),
        doors_minutes: Some(doors),
        age_min: Some(age),
        picture_text: Some(details.picture_text.to_owned()),
    };
    client.call(&endpoints::SET_FACTS, id).json(&facts).token(token).key(&client.new_key()).await?;
    let file = tokio::task::spawn_blocking(details.poster).await?;
    client.call(&endpoints::SET_PICTURE, id).file(file).token(token).key(&client.new_key()).await?;
    let Some(address) = details.address else { return Ok(()) };
    let change = VenuePatch {
        address: Some(address.to_owned()),
        access: Some("Step-free from the street. Wheelchair spaces have a companion seat beside them.".to_owned()),
        ..VenuePatch::default()
    };
    let about = client.call(&endpoints::GET_ABOUT, id).await?;
    let venue = about.venues.first().context("a show of the demo has no venue")?;
    client.call(&endpoints::CHANGE_VENUE, &venue.venue_id).json(&change).token(token).key(&client.new_key()).await?;
    Ok(())
}

pub(crate) async fn enable_transfers(client: &Client, token: &Token, event: &EventId) -> anyhow::Result<()> {
    // In the last day before `until`, buyers are not offered a transfer.
    let tomorrow = Time::from(SystemClock.now() + Millis::from_secs(DAY));
    for showtime in client.call(&endpoints::GET_EVENT, event).await?.showtimes {
        let until = Time::from_unix_millis(showtime.starts_at.unix_millis().saturating_sub(TRANSFER_MARGIN.0));
        let offer = TransferTermsInput { days: TRANSFER_DAYS, until };
        if offer.until > tomorrow {
            client
                .call(&endpoints::OFFER_TRANSFER, &showtime.showtime_id)
                .json(&offer)
                .token(token)
                .key(&client.new_key())
                .await?;
        }
    }
    Ok(())
}

/// Reads a showtime that is not a draft.
pub(crate) async fn get_published(client: &Client, id: &ShowtimeId) -> anyhow::Result<ShowtimeBody> {
    match client.call(&endpoints::GET_SHOWTIME, id).await? {
        ShowtimeOrDraft::Showtime(showtime) => Ok(showtime),
        ShowtimeOrDraft::Draft(_) => anyhow::bail!("{id} is still a draft"),
    }
}
