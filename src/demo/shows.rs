//! The demo's two additional shows: one with a draw, and one without a queue.

use crate::admin::sale::{Show, Venue, create_show, sale_with_hold_ttl};
use vestibule_client::bodies::sale::{SaleInput, SaleMethod};
use vestibule_client::bodies::venues::AreaInput;
use vestibule_client::{Client, Token};
use vestibule_cluster::seams::{Clock, SystemClock};
use vestibule_engine::{Millis, plan};

/// Enough time to join the draw and see it open.
const DRAW_OPENS_IN: Millis = Millis::from_secs(180);
const STANDING_PLACES: u32 = 400;

/// Puts both shows on sale.
pub(crate) async fn create_extra_shows(client: &Client, token: &Token, hold_seconds: u32) -> anyhow::Result<()> {
    let now = SystemClock.now();
    let draw = Show {
        title: "The Long Night",
        description: "Three bands and one stage, from dusk until sunrise. Everyone who is waiting when tickets go on sale \
                      gets a random place in the queue.",
        category: "festival",
        performers: &["Night Trams", "Low Tide", "The Second Encore"],
        venue: Venue {
            plan: super::arena::plan(),
            areas: &[],
            city: "Hamburg",
            country: "DE",
            time_zone: "Europe/Berlin",
        },
        in_days: 45,
        top_price: 119,
        sale: SaleInput {
            method: Some(SaleMethod::Draw),
            prequeue_at: Some(Some(now.into())),
            opens_at: Some(Some((now + DRAW_OPENS_IN).into())),
            ..sale_with_hold_ttl(hold_seconds)
        },
    };
    let standing =
        [AreaInput { name: "Standing".to_owned(), capacity: STANDING_PLACES, category: "Balcony".to_owned() }];
    let open = Show {
        title: "Small Hours",
        description: "An acoustic late set of piano, double bass and two voices. Choose a seat, or stand by the bar.",
        category: "concert",
        performers: &["Half Past Late"],
        venue: Venue {
            plan: rename(&plan::theatre(), "The Old Playhouse")?,
            areas: &standing,
            city: "Dublin",
            country: "IE",
            time_zone: "Europe/Dublin",
        },
        in_days: 20,
        top_price: 42,
        sale: SaleInput { method: Some(SaleMethod::Passthrough), ..sale_with_hold_ttl(hold_seconds) },
    };
    for show in [draw, open] {
        create_show(client, token, &show).await?;
    }
    Ok(())
}

/// Replaces the name in a seating plan, which is also the venue's name.
pub(crate) fn rename(plan: &str, name: &str) -> serde_json::Result<String> {
    let mut plan: serde_json::Map<String, serde_json::Value> = serde_json::from_str(plan)?;
    plan.insert("name".to_owned(), name.into());
    serde_json::to_string(&plan)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renamed_plan_keeps_its_seats() {
        let renamed = rename(&plan::arena(100).unwrap(), "Harbour Arena").unwrap();
        let map = plan::import(renamed.as_bytes()).unwrap();
        assert_eq!((map.name.as_str(), map.seats().count()), ("Harbour Arena", 100));
    }
}
