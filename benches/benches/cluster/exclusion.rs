//! The latency of holds while an exclusion ends a tout's places in the same shard, against the latency just before.
//!
//! Entrants join a drawn round through the nodes' interface. The first fans in drawn order then hold and release seats at a
//! steady rate, while the queue goes on calling. A hold's latency counts from its scheduled time.

use crate::buyers::{create, layout, next_request};
use crate::processes::{Nodes, TIMEOUT};
use crate::{millis, quantile};
use clap::Args;
use futures::{StreamExt, future, stream};
use std::cell::Cell;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep, sleep_until};
use vestibule_cluster::ClusterCalls;
use vestibule_engine::*;

const TOUR: TourId = TourId::new(GroupId(1), 1_000);
const ROUND: ShowtimeId = TOUR.first_round();
const DATE: ShowtimeId = TOUR.date(0);
const TOUT_NETWORK: [u8; 6] = [0xff; 6];
const JOINS_IN_FLIGHT: usize = 2_000;
/// The number of fans who hold seats.
const SHOPPERS: u32 = 200;
/// How much the exclusion may add to the p99 of holds.
const SLOWDOWN_MAX: Duration = Duration::from_millis(50);
/// Enough for the largest group, at a tenth of the usual pace.
const BARRING_TIMEOUT: Duration = Duration::from_secs(1_800);
const POLL_PAUSE: Duration = Duration::from_millis(100);

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Number of entrants in the draw, including the tout's.
    #[arg(long, default_value_t = 1_000_000)]
    entrants: u64,
    /// Number of entrants who share the tout's network.
    #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..=i64::from(EXCLUSION_GROUP_LEN_MAX)))]
    touts: u32,
    /// Holds a second. Each is released at once.
    #[arg(long, default_value_t = 500, value_parser = clap::value_parser!(u32).range(1..))]
    rate: u32,
    /// Measurement time before the exclusion, in seconds.
    #[arg(long, default_value_t = 20)]
    seconds: u64,
}

impl Sizes {
    /// The tout's entrants are spread evenly, so that the exclusion scans the whole round.
    fn is_tout(&self, entrant: u64) -> bool {
        entrant * u64::from(self.touts) % self.entrants < u64::from(self.touts)
    }
}

/// A fan who is choosing seats.
struct Shopper {
    user: UserId,
    ticket: TicketNumber,
}

/// One hold.
struct Sample {
    scheduled_at: Instant,
    latency: Duration,
}

async fn send(cluster: &ClusterCalls, command: ShardCommand) -> Outcome {
    let applied = cluster.shard(TOUR.group(), next_request(), command).await.expect("the group answers");
    applied.result.expect("the benchmark sends valid commands")
}

async fn change_tour(cluster: &ClusterCalls, change: TourChange) -> Outcome {
    send(cluster, ShardCommand::ChangeTour(Box::new(ChangeTour { tour: TOUR, change }))).await
}

/// Waits until the controller has raised the new groups to the level that has exclusions.
async fn await_latest_level(nodes: &Nodes) {
    let client = nodes.client();
    let deadline = Instant::now() + TIMEOUT;
    for address in nodes.addresses().split(',') {
        while !client.status(address, TIMEOUT).await.is_ok_and(|it| it.groups.iter().all(|it| it.level == LEVEL_MAX)) {
            assert!(Instant::now() < deadline, "the groups do not reach level {LEVEL_MAX}");
            sleep(POLL_PAUSE).await;
        }
    }
}

/// Creates a tour with review, one date, and a draw that waits to be opened.
async fn create_tour(cluster: &ClusterCalls) {
    let session_ttl = Millis::from_secs(86_400);
    let admission = Admission { rate_per_minute: 6_000, active_max: 15_000, session_ttl, ..Admission::default() };
    let sale = Sale { method: Method::Draw, admission, ..Sale::default() };
    let round = NewRound::new(String::new(), sale, Gate::default(), [7; 32]);
    let date = CreateShowtime { sale: Sale::default(), ..create(DATE, layout()) };
    let limit = TourLimit { seats_max: Some(4), counts_addresses: false };
    change_tour(cluster, TourChange::Create(date.organisation, limit, vec![round])).await;
    change_tour(cluster, TourChange::SetReview(true)).await;
    send(cluster, ShardCommand::CreateShowtime(date)).await;
    let on_sale = ApplyChanges::new(DATE, ApplyChanges::NO_JOB, vec![ShowtimeChange::JoinTour]);
    send(cluster, ShardCommand::ApplyChanges(on_sale)).await;
}

/// The lower half of an entrant's user id is their number.
async fn enter(cluster: &ClusterCalls, sizes: &Sizes, entrant: u64) {
    let random = fingerprint(&[&entrant.to_be_bytes()]);
    let own_network = *random.to_be_bytes().first_chunk().expect("6 is less than 16");
    let network = if sizes.is_tout(entrant) { TOUT_NETWORK } else { own_network };
    let user = UserId(random << 64 | u128::from(entrant));
    let join =
        JoinRound { showtime: ROUND, user, credentials: None, signals: Signals { network, ..Signals::default() } };
    let applied = cluster.shard_idempotent(TOUR.group(), ShardCommand::JoinRound(Box::new(join))).await;
    applied.expect("the group answers").result.expect("the entry is accepted");
}

/// Claims the turns of the first fans in drawn order.
async fn admit_shoppers(cluster: &ClusterCalls, sizes: &Sizes) -> Vec<Shopper> {
    let deadline = Instant::now() + TIMEOUT;
    let mut shoppers = Vec::new();
    let mut place = 1;
    while shoppers.len() < SHOPPERS as usize {
        assert!(Instant::now() < deadline, "only {} fans were called", shoppers.len());
        let ticket = cluster.read(GetTicketAt { showtime: ROUND, place }).await.expect("the group answers");
        let TicketView { user, number: ticket, state, .. } = ticket.expect("the round has enough fans");
        if state != TicketState::Called {
            sleep(POLL_PAUSE).await;
            continue;
        }
        if !sizes.is_tout(user.0 as u64) {
            send(cluster, ShardCommand::ClaimAdmission(ClaimAdmission { showtime: ROUND, user, ticket })).await;
            shoppers.push(Shopper { user, ticket });
        }
        place += 1;
    }
    shoppers
}

/// Holds and releases a seat at each of these times, until the measurement is over.
async fn shop(
    cluster: &ClusterCalls,
    &Shopper { user, ticket }: &Shopper,
    seat: SeatId,
    schedule: impl Iterator<Item = Instant>,
    ended_at: &Cell<Option<Instant>>,
) -> Vec<Sample> {
    let mut samples = Vec::new();
    for scheduled_at in schedule.take_while(|&at| ended_at.get().is_none_or(|end| at < end)) {
        sleep_until(scheduled_at).await;
        let choice = SeatChoice::Named(vec![seat]);
        let hold = HoldSeats { showtime: DATE, user, ticket: Some(ticket), channel: None, choice };
        let Outcome::Held { hold } = send(cluster, ShardCommand::HoldSeats(hold)).await else {
            unreachable!("the hold was granted")
        };
        samples.push(Sample { scheduled_at, latency: scheduled_at.elapsed() });
        send(cluster, ShardCommand::ReleaseHold(ReleaseHold { hold: hold.hold, user })).await;
    }
    samples
}

fn tout_filter() -> SignalFilter {
    let network = Signals { network: TOUT_NETWORK, ..Signals::default() }.value(SignalKind::Network);
    SignalFilter { network, ..SignalFilter::default() }
}

/// Sends the queries with which a gateway previews the exclusion of the tout's network, and prints how long they take.
async fn time_preview(cluster: &ClusterCalls, touts: u32) {
    let cluster = cluster.with_read_barrier();
    let begun = Instant::now();
    let cutoff = cluster.read(GetReviewCutoff(TOUR)).await.expect("the group answers");
    let mut people = Vec::new();
    let mut pages = 0;
    let mut next = Some(ScanCursor::default());
    while let Some(from) = next {
        let limit = GROUP_MEMBERS_PER_ANSWER_MAX;
        let query = GetGroupMembers { tour: TOUR, filter: tout_filter(), cutoff: cutoff.clone(), from, limit };
        let page = cluster.read(query).await.expect("the group answers");
        people.extend(page.people);
        pages += 1;
        next = page.next;
    }
    println!("the preview's scan found {} people with {pages} queries in {:.1?}", people.len(), begun.elapsed());
    assert_eq!(people.len(), touts as usize, "the preview finds exactly the tout's entrants");

    let begun = Instant::now();
    for chunk in people.chunks(PEOPLE_PER_QUERY_MAX) {
        cluster.read(GetExclusionImpact(TOUR, chunk.to_vec())).await.expect("the group answers");
    }
    println!("counting their places and orders took {:.1?} more, with one query at a time", begun.elapsed());
}

/// Excludes the tout's network, and returns the counts once all his places have ended.
async fn exclude_tout(cluster: &ClusterCalls, people_max: u32) -> ExclusionCounts {
    let cutoff = cluster.read(GetReviewCutoff(TOUR)).await.expect("the group answers").expect("the tour exists");
    let exclusion = NewExclusion {
        target: ExclusionTarget::Group { filter: tout_filter(), cutoff, people_max },
        reason: "Many entries from one network".into(),
        contact: "help@example.org".into(),
        refund_delay: REFUND_DELAY_DEFAULT,
    };
    change_tour(cluster, TourChange::Exclude(exclusion)).await;
    let deadline = Instant::now() + BARRING_TIMEOUT;
    loop {
        let exclusion = cluster.read(GetExclusions(TOUR)).await.expect("the group answers").remove(0);
        if exclusion.stage != ExclusionStage::Barring {
            return exclusion.counts;
        }
        assert!(Instant::now() < deadline, "only {} places have ended", exclusion.counts.places);
        sleep(POLL_PAUSE).await;
    }
}

/// Prints the latencies of some holds, and returns their p99.
fn report(when: &str, samples: &[Sample]) -> Duration {
    let mut times: Vec<_> = samples.iter().map(|sample| sample.latency).collect();
    times.sort_unstable();
    let [p50, p99, max] = [0.5, 0.99, 1.0].map(|share| millis(quantile(&times, share)));
    println!("{} holds {when} the exclusion: p50 {p50:.1} ms, p99 {p99:.1} ms, max {max:.1} ms", times.len());
    quantile(&times, 0.99)
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(sizes: &Sizes) {
    let entrants_min = u64::from(sizes.touts + SHOPPERS);
    assert!(sizes.entrants >= entrants_min, "--entrants must be at least {entrants_min}, to leave {SHOPPERS} fans");
    let nodes = Nodes::start(1);
    nodes.settle(&nodes.client()).await;
    await_latest_level(&nodes).await;
    let cluster = ClusterCalls::new(nodes.client(), Arc::new(()), TIMEOUT, TIMEOUT);
    create_tour(&cluster).await;

    let begun = Instant::now();
    stream::iter(0..sizes.entrants).for_each_concurrent(JOINS_IN_FLIGHT, |it| enter(&cluster, sizes, it)).await;
    println!("{} entrants joined in {:.0?}, {} of them from one network", sizes.entrants, begun.elapsed(), sizes.touts);
    nodes.settle(&nodes.client()).await;
    send(&cluster, ShardCommand::OpenQueue(OpenQueue { showtime: ROUND })).await;
    let shoppers = admit_shoppers(&cluster, sizes).await;
    time_preview(&cluster, sizes.touts).await;

    let begun = Instant::now();
    let excluded_at = begun + Duration::from_secs(sizes.seconds);
    let ended_at = Cell::new(None);
    let pause = Duration::from_secs(1) / sizes.rate;
    let shopping = shoppers.iter().zip(0..).map(|(shopper, index)| {
        let schedule = (index..).step_by(SHOPPERS as usize).map(move |turn: u32| begun + pause * turn);
        shop(&cluster, shopper, SeatId(index), schedule, &ended_at)
    });
    let excluding = async {
        sleep_until(excluded_at).await;
        let counts = exclude_tout(&cluster, sizes.touts).await;
        ended_at.set(Some(Instant::now()));
        println!("{} places ended in {:.1?}", counts.places, excluded_at.elapsed());
        counts
    };
    let (samples, counts) = future::join(future::join_all(shopping), excluding).await;

    let (before, during): (Vec<_>, Vec<_>) =
        samples.into_iter().flatten().partition(|it| it.scheduled_at < excluded_at);
    let p99_before = report("before", &before);
    let slowdown = report("during", &during).saturating_sub(p99_before);
    assert_eq!(counts.places, sizes.touts, "exactly the tout's places have ended");
    assert!(slowdown <= SLOWDOWN_MAX, "the p99 rose by {slowdown:?}, which is more than {SLOWDOWN_MAX:?}");
}
