//! Benchmark fixtures: showtimes, and buyers who hold and release seats.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};
use vestibule_cluster::{Cluster, ProposeError};
use vestibule_engine::*;

/// The layout size, chosen so that a showtime always has more seats than buyers.
const ROWS: usize = 200;
const ACROSS: usize = 100;
/// How long a request may take, elections included.
const TIMEOUT: Duration = Duration::from_secs(30);

/// A layout with one category.
pub(crate) fn layout() -> Arc<SeatMap> {
    layout_of(ROWS)
}

/// A layout with `rows` rows of 100 seats.
pub(crate) fn layout_of(rows: usize) -> Arc<SeatMap> {
    let seat = |row: usize, number: usize| Seat {
        number: number.to_string(),
        guid: format!("{row}-{number}"),
        x: number as i32 * 500,
        y: row as i32 * 900,
        category: CategoryId(0),
        flags: 0,
    };
    let row =
        |row: usize| SeatRow { name: row.to_string(), seats: (1..=ACROSS).map(|number| seat(row, number)).collect() };
    let section = Section { name: "Stalls".into(), rows: (1..=rows).map(row).collect() };
    let category = Category { name: "Stalls".into(), color: String::new() };
    Arc::new(SeatMap::new("Bench".into(), vec![category], vec![section], Vec::new()).expect("a sound plan"))
}

/// The command that creates a showtime on sale without a queue.
pub(crate) fn create(showtime: ShowtimeId, seat_map: Arc<SeatMap>) -> CreateShowtime {
    CreateShowtime {
        showtime,
        organisation: OrganisationId(1),
        seat_map,
        prices: vec![Money { amount: 5_000, currency: Currency(*b"EUR") }],
        sale: Sale { method: Method::Passthrough, opens_at: Some(Timestamp(1)), ..Sale::default() },
        draw_secret: [7; 32],
    }
}

/// Creates a showtime without a queue in `group`.
pub(crate) async fn open_showtime(cluster: &dyn Cluster, group: GroupId) -> ShowtimeId {
    open_showtime_with(cluster, group, layout()).await
}

/// Like [`open_showtime`], with another layout.
pub(crate) async fn open_showtime_with(cluster: &dyn Cluster, group: GroupId, layout: Arc<SeatMap>) -> ShowtimeId {
    // Start far above the ids that the directory assigns.
    static NEXT: AtomicU64 = AtomicU64::new(1_000_000);
    let showtime = ShowtimeId::new(group, NEXT.fetch_add(1, Ordering::Relaxed));
    let command = ShardCommand::CreateShowtime(create(showtime, layout));
    let envelope = Envelope { request: Some(next_request()), command };
    let (reply, _) = cluster.propose::<Shard>(group, &envelope, TIMEOUT).await.expect("the group answers");
    reply.result.expect("the showtime is new");
    showtime
}

/// A request id that is unique across benchmark runs.
pub(crate) fn next_request() -> RequestId {
    static NEXT: AtomicU64 = AtomicU64::new(0);
    let number = u128::from(NEXT.fetch_add(1, Ordering::Relaxed));
    let time = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_nanos());
    RequestId((time << 40 | number).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835))
}

/// A buyer who holds and releases one seat.
pub(crate) struct Buyer {
    cluster: Arc<dyn Cluster>,
    showtime: ShowtimeId,
    number: u32,
}

impl Buyer {
    /// Creates a buyer. Buyers with different numbers use different seats.
    pub(crate) fn new(cluster: Arc<dyn Cluster>, showtime: ShowtimeId, number: u32) -> Self {
        assert!((number as usize) < ROWS * ACROSS, "there is a seat for everybody");
        Self { cluster, showtime, number }
    }

    /// Holds the seat. Returns the hold and the latency.
    pub(crate) async fn hold(&self) -> Result<(HoldId, Duration), ProposeError> {
        let command = ShardCommand::HoldSeats(HoldSeats {
            showtime: self.showtime,
            user: UserId(u128::from(self.number) + 1),
            ticket: None,
            channel: None,
            choice: SeatChoice::Named(vec![SeatId(self.number)]),
        });
        let (outcome, took) = self.propose_timed(command).await?;
        match outcome {
            Outcome::Held { hold } => Ok((hold.hold, took)),
            other => panic!("a hold was answered by {other:?}"),
        }
    }

    /// Releases the seat. Returns the latency.
    pub(crate) async fn release(&self, hold: HoldId) -> Result<Duration, ProposeError> {
        let release = ReleaseHold { hold, user: UserId(u128::from(self.number) + 1) };
        Ok(self.propose_timed(ShardCommand::ReleaseHold(release)).await?.1)
    }

    async fn propose_timed(&self, command: ShardCommand) -> Result<(Outcome, Duration), ProposeError> {
        let begun = Instant::now();
        let envelope = Envelope { request: Some(next_request()), command };
        let (reply, _) = self.cluster.propose::<Shard>(self.showtime.group(), &envelope, TIMEOUT).await?;
        let outcome = reply.result.unwrap_or_else(|refusal| panic!("nobody else wants the seat: {refusal}"));
        Ok((outcome, begun.elapsed()))
    }
}
