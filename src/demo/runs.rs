//! The demo's run with a presale, and its festival with entry days and early-bird tiers.

use super::show_details::{describe_show, enable_transfers};
use crate::admin::sale::{DAY, Show, Venue, create_show};
use serde_json::json;
use std::time::{Duration, SystemTime};
use vestibule_client::{
    Audience, Client, EntryRulesChange, EntryWindow, Money, NewArea, NewPhase, Publication, QueueOrder, Sale,
    ShowtimeId, TicketTypeSettings, Token,
};
use vestibule_engine::plan;

const ONE_DAY: Duration = Duration::from_secs(DAY);
const PASSES: [&str; 4] = ["All days", "Day 1", "Day 2", "Day 3"];

async fn create(
    client: &Client,
    token: &Token,
    [title, category, description]: [&str; 3],
    plan: String,
    areas: &[NewArea],
) -> anyhow::Result<ShowtimeId> {
    let venue = Venue { plan, areas, city: "Vienna", country: "AT", time_zone: "Europe/Vienna" };
    let sale = Sale { method: Some("passthrough".to_owned()), ..Sale::default() };
    let show = Show { title, description, category, performers: &[], venue, in_days: 60, top_price: 80, sale };
    let made = create_show(client, token, &show).await?;
    describe_show(client, token, &made.event_id, title).await?;
    enable_transfers(client, token, &made.event_id).await?;
    Ok(ShowtimeId(made.showtime_id))
}

pub(crate) async fn create_run(client: &Client, token: &Token) -> anyhow::Result<()> {
    let texts = [
        "Winter Tales",
        "theatre",
        "Three evenings of stories. The access codes FRIENDS-1 to FRIENDS-9 open the presale.",
    ];
    let id = create(client, token, texts, super::shows::rename(&plan::theatre(), "The Lantern")?, &[]).await?;
    let [mut presale, mut general] = [(); 2].map(|()| EntryRulesChange::default());
    presale.admits = Some(Audience::Invited);
    general.admits = Some(Audience::Anybody);
    client.change_entry_rules(token, &id, &presale).await?;
    let mut phase = NewPhase::new("General sale", (SystemTime::now() + ONE_DAY).into());
    phase.entry = Some(general);
    client.set_phases(token, &id, "Presale", &[phase]).await?;

    let first = client.showtime_details(&id).await?;
    let draft = client
        .copy_showtime(token, &id, &[1, 2].map(|days| first.starts_at + ONE_DAY * days), &client.new_key())
        .await?;
    client.publish_draft(token, &draft.showtime_id, &Publication::default(), None, &client.new_key()).await?;
    let codes: Vec<_> = (1..=9).map(|number| format!("FRIENDS-{number}")).collect();
    for date in client.event_details(&first.event_id).await?.showtimes {
        client.add_invitation_codes(token, &date.showtime_id, &codes, 0, &client.new_key()).await?;
        if date.showtime_id != id {
            client.order_queue(token, &date.showtime_id, QueueOrder::Open, &client.new_key()).await?;
        }
    }
    Ok(())
}

pub(crate) async fn create_festival(client: &Client, token: &Token) -> anyhow::Result<()> {
    let texts = ["Three Days Out", "festival", "Three evenings of music by the river. Come for one, or for all."];
    let categories = PASSES.map(|name| json!({"name": name}));
    let plan =
        json!({"name": "River Meadow", "size": {"width": 100, "height": 100}, "categories": categories, "zones": []});
    let areas = PASSES.map(|name| NewArea { name: name.to_owned(), capacity: 500, category: name.to_owned() });
    let id = create(client, token, texts, plan.to_string(), &areas).await?;
    let start = client.showtime_details(&id).await?.starts_at;
    let days = [0, 1, 2].map(|day| {
        let from = start + ONE_DAY * day;
        EntryWindow::new(from, from + ONE_DAY / 4, [0, day as usize + 1].map(|pass| PASSES[pass].to_owned()).into())
    });
    client.set_entry_windows(token, &id, &days).await?;
    let tiers = [("Early bird", 6_800, 4), ("Second release", 7_400, 100)].map(|(name, amount, quota)| {
        let mut tier = TicketTypeSettings::new(
            name,
            [(PASSES[0].to_owned(), Money { amount, currency: "EUR".to_owned() })].into(),
        );
        tier.quota = Some(quota);
        tier
    });
    client.set_ticket_types(token, &id, 0, &tiers, &client.new_key()).await?;
    Ok(())
}
