//! The demo's sold-out performance. Its waitlist is on and its buyers may return tickets, so a visitor can join the waitlist
//! and then release seats from a ticket email in the mailbox.

use super::show_details::describe_show;
use crate::admin::sale::{DAY, Show, Venue, create_show, sale_with_hold_ttl};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use vestibule_client::bodies::orders::OrderInput;
use vestibule_client::bodies::sale::{SaleInput, SaleMethod};
use vestibule_client::{Client, HoldRequest, ShowtimeId, Token, endpoints};
use vestibule_cluster::ClusterCalls;
use vestibule_engine::plan::{self, ListedSeat};
use vestibule_engine::{ReturnTerms, SetReturnTerms, ShardCommand, Timestamp};

const IN_DAYS: u64 = 25;
const SECTION: &str = "Studio";
const SEATS_PER_ROW: u32 = 4;
/// Each buyer has bought one row: the row, the buyer's name and the email address.
const BUYERS: [(&str, &str, &str); 2] =
    [("A", "Mia Example", "mia@example.org"), ("B", "Noah Example", "noah@example.org")];

/// Creates the show and sells all of its seats.
pub(crate) async fn create_sold_out_show(
    client: &Client,
    token: &Token,
    cluster: &ClusterCalls,
    hold_seconds: u32,
) -> anyhow::Result<()> {
    let seats = BUYERS.iter().flat_map(|(row, ..)| {
        (1..=SEATS_PER_ROW).map(|number| ListedSeat {
            section: SECTION.to_owned(),
            row: (*row).to_owned(),
            number: number.to_string(),
            category: SECTION.to_owned(),
            flags: 0,
        })
    });
    let show = Show {
        title: "Eight Chairs",
        description: "An intimate reading of new plays for an audience of eight.\n\nTo try the waiting list, join it, then \
                      open Mia’s tickets in the demo’s mailbox (/mailbox) and return one. Your offer will arrive there too.",
        category: "theatre",
        performers: &["The Back Room Readers"],
        venue: Venue {
            plan: plan::lay_out("The Back Room", &seats.collect::<Vec<_>>()),
            areas: &[],
            city: "Vienna",
            country: "AT",
            time_zone: "Europe/Vienna",
        },
        in_days: IN_DAYS,
        top_price: 24,
        sale: SaleInput {
            method: Some(SaleMethod::Passthrough),
            waitlist: Some(true),
            ..sale_with_hold_ttl(hold_seconds)
        },
    };
    let on_sale = create_show(client, token, &show).await?;
    describe_show(client, token, &on_sale.event_id, show.title).await?;
    let showtime = ShowtimeId(on_sale.showtime_id);
    allow_returns(cluster, &showtime).await?;
    futures::future::try_join_all(BUYERS.map(|buyer| buy_row(client, &showtime, buyer))).await?;
    Ok(())
}

async fn allow_returns(cluster: &ClusterCalls, showtime: &ShowtimeId) -> anyhow::Result<()> {
    let showtime: vestibule_engine::ShowtimeId = showtime.0.parse()?;
    let until = (SystemTime::now() + Duration::from_secs((IN_DAYS - 1) * DAY)).duration_since(UNIX_EPOCH)?;
    let terms = Some(ReturnTerms { until: Timestamp(until.as_secs() * 1_000), only_with_waitlist: false });
    cluster
        .shard_idempotent(showtime.group(), ShardCommand::SetReturnTerms(SetReturnTerms { showtime, terms }))
        .await?
        .outcome()?;
    Ok(())
}

async fn buy_row(client: &Client, showtime: &ShowtimeId, (row, name, email): (&str, &str, &str)) -> anyhow::Result<()> {
    let access = client.guest().await?.access_token;
    let seats = (1..=SEATS_PER_ROW).map(|number| format!("{SECTION}-{row}-{number}")).collect();
    let hold = client.hold(&access, showtime, &HoldRequest::Seats { seats }, &client.new_key()).await?;
    let order = OrderInput {
        hold_id: hold.hold_id,
        email: email.to_owned(),
        name: Some(name.to_owned()),
        ..OrderInput::default()
    };
    let order = client.call(&endpoints::PLACE_ORDER, ()).json(&order).token(&access).key(&client.new_key()).await?;
    client.pay(&access, &order.order_id, "tok_ok", &client.new_key()).await?;
    Ok(())
}
