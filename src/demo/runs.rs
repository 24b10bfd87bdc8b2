//! The demo's run with a presale, and its festival with entry days and early-bird tiers.

use super::show_details::{describe_show, enable_transfers, get_published};
use crate::admin::sale::{DAY, Show, Venue, create_show};
use serde_json::json;
use vestibule_client::bodies::drafts::{CopyInput, PublishInput, Times};
use vestibule_client::bodies::pricing::{TicketTypeInput, TicketTypesInput};
use vestibule_client::bodies::runs::{EntryWindowInput, EntryWindowsInput, PhaseInput, PhasesInput};
use vestibule_client::bodies::sale::{SaleInput, SaleMethod};
use vestibule_client::bodies::teams::{AdmitsName, CodesInput, EntryInput};
use vestibule_client::bodies::venues::AreaInput;
use vestibule_client::{Client, MoneyInput, ShowtimeId, Time, Token, endpoints};
use vestibule_cluster::seams::{Clock, SystemClock};
use vestibule_engine::{Millis, Timestamp, plan};

const PASSES: [&str; 4] = ["All days", "Day 1", "Day 2", "Day 3"];

fn seconds_after(time: impl Into<Timestamp>, seconds: u64) -> Time {
    (time.into() + Millis::from_secs(seconds)).into()
}

async fn create(
    client: &Client,
    token: &Token,
    [title, category, description]: [&str; 3],
    plan: String,
    areas: &[AreaInput],
) -> anyhow::Result<ShowtimeId> {
    let venue = Venue { plan, areas, city: "Vienna", country: "AT", time_zone: "Europe/Vienna" };
    let sale = SaleInput { method: Some(SaleMethod::Passthrough), ..SaleInput::default() };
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
    let presale = EntryInput { admits: Some(AdmitsName::Invited), ..EntryInput::default() };
    client.call(&endpoints::CHANGE_ENTRY, &id).json(&presale).token(token).await?;
    let general = PhaseInput {
        name: "General sale".to_owned(),
        starts_at: seconds_after(SystemClock.now(), DAY),
        entry: Some(EntryInput { admits: Some(AdmitsName::Anybody), ..EntryInput::default() }),
        ..PhaseInput::default()
    };
    let phases = PhasesInput { current_name: "Presale".to_owned(), upcoming: vec![general] };
    client.call(&endpoints::SET_PHASES, &id).json(&phases).token(token).await?;

    let first = get_published(client, &id).await?;
    let times = [1, 2].map(|days| seconds_after(first.starts_at, days * DAY));
    let copy = CopyInput { starts_at: Times::Several(times.into()) };
    let draft = client.call(&endpoints::COPY_SHOWTIME, &id).json(&copy).token(token).key(&client.new_key()).await?;
    let publish = client.call(&endpoints::PUBLISH_DRAFT, &draft.showtime_id).json(&PublishInput::default());
    publish.token(token).key(&client.new_key()).await?;
    let codes = CodesInput { count: 0, codes: (1..=9).map(|number| format!("FRIENDS-{number}")).collect() };
    for date in client.call(&endpoints::GET_EVENT, &first.event_id).await?.showtimes {
        let add = client.call(&endpoints::ADD_INVITATION_CODES, &date.showtime_id).json(&codes);
        add.token(token).key(&client.new_key()).await?;
        if date.showtime_id != id {
            client.call(&endpoints::OPEN_LINE, &date.showtime_id).token(token).key(&client.new_key()).await?;
        }
    }
    Ok(())
}

pub(crate) async fn create_festival(client: &Client, token: &Token) -> anyhow::Result<()> {
    let texts = ["Three Days Out", "festival", "Three evenings of music by the river. Come for one, or for all."];
    let categories = PASSES.map(|name| json!({"name": name}));
    let plan =
        json!({"name": "River Meadow", "size": {"width": 100, "height": 100}, "categories": categories, "zones": []});
    let areas = PASSES.map(|name| AreaInput { name: name.to_owned(), capacity: 500, category: name.to_owned() });
    let id = create(client, token, texts, plan.to_string(), &areas).await?;
    let start = get_published(client, &id).await?.starts_at;
    let days = [0, 1, 2].map(|day| {
        let from = seconds_after(start, day * DAY);
        let categories = [0, day as usize + 1].map(|pass| PASSES[pass].to_owned()).into();
        EntryWindowInput { from, until: seconds_after(from, DAY / 4), categories }
    });
    let windows = EntryWindowsInput { items: days.into() };
    client.call(&endpoints::SET_ENTRY_WINDOWS, &id).json(&windows).token(token).await?;
    let tiers = [("Early bird", 6_800, 4), ("Second release", 7_400, 100)].map(|(name, amount, quota)| {
        let prices = [(PASSES[0].to_owned(), MoneyInput { amount, currency: "EUR".to_owned() })].into();
        TicketTypeInput { name: name.to_owned(), prices, quota: Some(quota), ..TicketTypeInput::default() }
    });
    let types = TicketTypesInput { version: 0, items: tiers.into() };
    client.call(&endpoints::SET_TICKET_TYPES, &id).json(&types).token(token).key(&client.new_key()).await?;
    Ok(())
}
