//! Two large sales that open together. Their buyers never come, but the controller separates their shards before the
//! opening, and freezes those shards' nodes around it.

use super::setup::{create_club, prices};
use super::{Client, SaleCatalogue, Shop, Stage};
use crate::clock::EPOCH;
use crate::dice::Dice;
use crate::venue::club;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    ActivateShowtime, BeginJob, CreateShowtime, DirectoryCommand, FinishJob, FirstCommand, GetJobsFrom, JobOption,
    LARGE_SALE_BUYERS, Method, Outcome, PlannedDate, PublishDraft, PutDraft, PutDraftWithDemand, Sale, SeatMap,
    ShardCommand, ShowtimeId, ShowtimeRecord, Timestamp, UserId,
};

const BY: UserId = UserId(1);
/// The days from the start of the run to each performance, and the buyers that it expects.
const SALES: [(u64, u64); 2] = [(300, LARGE_SALE_BUYERS), (301, 3 * LARGE_SALE_BUYERS)];
/// The gateways' payload for a publication without further settings.
const PUBLISH_TASK: &str = r#"{"Publish":{}}"#;
const READ_TIMEOUT: Duration = Duration::from_secs(2);

/// Announces the sales. An attempt fails during a fault, and until a rolling upgrade has finished.
pub(crate) async fn announce_large_sales(client: Client, shop: Shop, mut dice: Dice) {
    let catalogue = shop.await_catalogue().await;
    loop {
        sleep(dice.millis(500..=3_000)).await;
        if shop.stage() >= Stage::Closing {
            return;
        }
        // The run must not end while the directory is changing.
        let _running = shop.cancellation.try_read();
        if announce(&client, &catalogue, dice.millis(3_000..=8_000)).await.is_some() {
            return;
        }
    }
}

async fn announce(client: &Client, catalogue: &SaleCatalogue, notice: Duration) -> Option<()> {
    let organisation = catalogue.organisation;
    let mut drafts = Vec::new();
    for (_, buyers) in SALES {
        drafts.push(put_draft(client, catalogue, buyers).await?);
    }
    let map = Arc::new(club());
    let venue = create_club(client, organisation, map.clone()).await?;
    let after = |span: Duration| Timestamp((EPOCH + span).as_millis() as u64);
    let opens_at = Some(after(turmoil::sim_elapsed().unwrap_or_default() + notice));
    let sale = Sale { method: Method::Fifo, opens_at, ..Sale::default() };
    for (draft, (days, buyers)) in drafts.into_iter().zip(SALES) {
        let date =
            PlannedDate { starts_at: after(Duration::from_hours(24 * days)), sale: sale.clone(), draw_secret: [0; 32] };
        let publish = PublishDraft {
            by: BY,
            draft,
            expected_version: None,
            event: None,
            venue,
            seat_map_version: None,
            prices: prices(&map),
            dates: vec![date],
        };
        let begin = BeginJob {
            organisation,
            first: Some(FirstCommand::PublishDraft(publish)),
            payload: PUBLISH_TASK.to_owned(),
            options: vec![JobOption::ExpectedBuyers(buyers)],
        };
        let published = client.directory(DirectoryCommand::BeginJob(Box::new(begin))).await?.ok()?;
        let Outcome::DraftPublished { showtimes } = published else { return None };
        for record in showtimes {
            // A gateway finishes the job if this fails.
            provision(client, record, map.clone()).await;
        }
    }
    Some(())
}

/// Creates a published showtime in its shard, activates it, and deletes its job.
async fn provision(client: &Client, record: ShowtimeRecord, seat_map: Arc<SeatMap>) -> Option<()> {
    let ShowtimeRecord { showtime, organisation, prices, sale, draw_secret, .. } = record;
    let create = CreateShowtime { showtime, organisation, seat_map, prices, sale, draw_secret };
    client.shard(showtime.group(), ShardCommand::CreateShowtime(create)).await?.ok()?;
    let activate = ActivateShowtime { showtime, expected_version: None };
    client.directory(DirectoryCommand::ActivateShowtime(activate)).await?.ok()?;
    let jobs = client.cluster.ask(GetJobsFrom(organisation), Consistency::Linearizable, READ_TIMEOUT).await.ok()?;
    let job = jobs.iter().find(|job| job.showtimes.contains(&showtime))?.number;
    client.directory(DirectoryCommand::FinishJob(FinishJob { organisation, job })).await.map(drop)
}

async fn put_draft(client: &Client, catalogue: &SaleCatalogue, buyers: u64) -> Option<ShowtimeId> {
    let draft = PutDraft {
        by: BY,
        organisation: catalogue.organisation,
        draft: None,
        expected_version: None,
        event: Some(catalogue.event),
        plan: "{}".to_owned(),
    };
    let request = PutDraftWithDemand { draft, expected_buyers: Some(buyers), venue: None };
    match client.directory(DirectoryCommand::PutDraftWithDemand(request)).await?.ok()? {
        Outcome::DraftStored { draft, .. } => Some(draft),
        _ => None,
    }
}
