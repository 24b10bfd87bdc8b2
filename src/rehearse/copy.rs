//! The temporary copy of a showtime: where it is placed, what it contains, and its purge.

use crate::admin::cluster_admin::utc;
use crate::cli::RehearseArgs;
use anyhow::{Context, anyhow, bail, ensure};
use std::cmp::Reverse;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::admin::{Admin, Overview, is_short_of_memory};
use vestibule_cluster::seams::{Clock, IdSource, SystemClock, SystemIds};
use vestibule_cluster::succession::Inheritance;
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::{
    ChangeTour, CountAddresses, CountsAddresses, Envelope, Gate, GetBusyQueues, GetEvent, GetGroups, GetOrganisation,
    GetPublicStatus, GetSeatMap, GetSeats, GetShowtime, GetShowtimeRecord, GetShowtimes, GetVenueDetails, GroupId,
    GroupRecord, InGroup, Method, Millis, NewRound, OpenQueue, OrganisationId, PurgeShowtime, PutRehearsal, Refusal,
    RequestId, RoutedQuery, Sale, Shard, ShardCommand, ShowtimeId, Timestamp, TourChange, TourId, TourLimit,
};

const TIMEOUT: Duration = Duration::from_secs(10);
/// The cluster purges a copy that has not been renewed for this long, for example because the command was killed.
const LEASE: Millis = Millis::from_secs(30);
/// A rehearsal needs `--force` if the opening of a real sale is this close.
const OPENING_DISTANCE_MIN: Millis = Millis::from_secs(30 * 60);
/// A rehearsal also needs `--force` while this many people wait in a real queue that is open.
const BUSY_QUEUE_LEN: u64 = 100;
const PURGE_TIMEOUT: Duration = Duration::from_secs(60);

/// The copy of a showtime.
pub(super) struct Rehearsal {
    pub(super) cluster: Arc<dyn Cluster>,
    pub(super) id: ShowtimeId,
    pub(super) copy: PutRehearsal,
    /// For a tour's date or a run with a tout, the command that copies its current round and the tour's limit.
    round: Option<ShardCommand>,
    /// The commands that copy the remaining settings.
    settings: Vec<ShardCommand>,
    /// The number of other showtimes in the copy's group.
    pub(super) neighbours: u64,
    pub(super) planned_at: Timestamp,
    /// The title of the original's event.
    pub(super) title: String,
    pub(super) venue: String,
    /// The name of the original's organisation.
    pub(super) organisation: String,
    /// When the original show starts.
    pub(super) starts_at: Timestamp,
}

impl Rehearsal {
    /// Reads the showtime and chooses a group for its copy. Changes nothing.
    pub(super) async fn plan(cluster: Arc<dyn Cluster>, admin: &Admin, args: &RehearseArgs) -> anyhow::Result<Self> {
        let original = args.showtime;
        let now = SystemClock.now();
        let found = read(&*cluster, GetShowtimeRecord(original)).await;
        let found = found.map_err(|error| cluster.isolation().map_or(error, |isolation| anyhow!("{isolation}")))?;
        let Some(record) = found else {
            ensure!(!original.is_round(), "{original} is a round: name one of its tour's dates");
            bail!("there is no showtime {original}")
        };
        let event = read(&*cluster, GetEvent(record.event)).await?;
        let title = event.map_or_else(|| original.to_string(), |event| event.details.title);
        let venue = read(&*cluster, GetVenueDetails(record.venue)).await?;
        let venue = venue.map_or_else(|| record.venue.to_string(), |venue| venue.name);
        let Some(owner) = read(&*cluster, GetOrganisation(record.organisation)).await? else {
            bail!("the organisation of {original} does not exist")
        };
        let overview = admin.overview().await;
        check_groups(&overview)?;
        if let Some(danger) = danger_to_real_sales(&*cluster, &overview, now, args.force).await {
            bail!("{danger}");
        }
        let (group, neighbours) = choose_group(&*cluster, admin, original.group(), args.force).await?;
        let has_followers = overview.placements.get(&group).is_some_and(|placement| placement.voters.len() > 1);
        ensure!(has_followers || !args.transfer_leadership, "--transfer-leadership needs at least two nodes");

        let view = read(&*cluster, GetShowtime(original)).await?;
        let Some((view, seat_map)) = view.zip(read(&*cluster, GetSeatMap(original)).await?) else {
            bail!("{original} is still being put on sale: try again in a moment");
        };
        ensure!(view.sale.method != Method::Reject, "{original} rejects all buyers: choose another queue method first");
        ensure!(seat_map.seat_count() > 0, "{original} has only standing places, but simulated buyers choose seats");

        let tour = TourId::rehearsal(group, SystemIds.draw() as u64);
        let mut tour_limit = read_tour_limit(&*cluster, original, now).await?;
        if args.tout.is_some() {
            ensure!(view.sale.method != Method::Passthrough, "--tout needs a queue, and {original} has none");
            // Only a tour has review. The copy of a single date keeps its own limit.
            tour_limit.get_or_insert_default();
        }
        let id = if tour_limit.is_some() { tour.date(0) } else { ShowtimeId::rehearsal(group, random_counter()) };
        let inheritance = Inheritance::of_copy(&*cluster, original, TIMEOUT).await?;
        let mut settings: Vec<_> = inheritance.blocks(id, &seat_map).collect();
        if read(&*cluster, CountsAddresses(original)).await? {
            settings.push(ShardCommand::CountAddresses(CountAddresses { showtime: id, counts: true }));
        }
        if args.tout.is_some() {
            settings.push(ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change: TourChange::SetReview(true) })));
        }
        // An announced opening would stop rebalancing in the whole cluster, so the copy opens by command.
        let mut sale =
            Sale { prequeue_at: None, opens_at: None, closes_at: None, beacon: None, waitlist: false, ..view.sale };
        let mut round = None;
        if let Some(limit) = tour_limit {
            // Simulated buyers ask for at most what a hold may have.
            sale.seats_per_hold_max = sale.seats_per_hold_max.min(limit.seats_max.unwrap_or(u32::MAX));
            let rounds = vec![NewRound::new(String::new(), sale.clone(), Gate::default(), [0; 32])];
            let create = ChangeTour { tour, change: TourChange::Create(OrganisationId(0), limit, rounds) };
            round = Some(ShardCommand::ChangeTour(Box::new(create)));
        }
        let prices = view.availability.iter().map(|category| category.price).collect();
        let copy = PutRehearsal { showtime: id, seat_map, prices, sale, draw_secret: [0; 32], purge_after: LEASE };
        Ok(Self {
            cluster,
            id,
            copy,
            round,
            settings,
            neighbours,
            planned_at: now,
            title,
            venue,
            organisation: owner.name,
            starts_at: record.starts_at,
        })
    }

    /// Whether buyers join before the opening, which then draws their positions.
    pub(super) fn is_draw(&self) -> bool {
        self.copy.sale.method == Method::Draw
    }

    /// Creates the copy, and opens it unless it is a draw.
    pub(super) async fn create(&self) -> anyhow::Result<()> {
        let create = ShardCommand::PutRehearsal(Box::new(self.copy.clone()));
        for command in self.round.iter().chain([&create]).chain(&self.settings) {
            self.send(command.clone()).await?.context("the cluster refused the copy")?;
        }
        ensure!(self.seats().await?.free > 0, "all seats of the showtime are blocked, so there is nothing to sell");
        if self.is_draw() { Ok(()) } else { self.open().await }
    }

    pub(super) async fn open(&self) -> anyhow::Result<()> {
        Ok(self.send(ShardCommand::OpenQueue(OpenQueue { showtime: self.id })).await??)
    }

    /// Postpones the purge. Returns `false` if it has already happened.
    pub(super) async fn renew(&self) -> anyhow::Result<bool> {
        let renewal = PutRehearsal::renewal(self.id, LEASE);
        Ok(self.send(ShardCommand::PutRehearsal(Box::new(renewal))).await?.is_ok())
    }

    pub(super) async fn seats(&self) -> anyhow::Result<SeatTotals> {
        let Some(seats) = read(&*self.cluster, GetSeats(self.id)).await? else {
            bail!("the copy is gone");
        };
        let count = |wanted: &[u8]| seats.states.iter().filter(|state| wanted.contains(state)).count() as u32;
        Ok(SeatTotals { free: count(&[0]), taken: count(&[1, 2]) })
    }

    /// Purges the copy, and waits until it is gone.
    pub(super) async fn purge(&self) -> anyhow::Result<()> {
        // A round's purge includes its dates.
        let showtime = self.id.tour().map_or(self.id, TourId::first_round);
        // The only possible refusal says that the copy does not exist.
        let _ = self.send(ShardCommand::PurgeShowtime(PurgeShowtime { showtime })).await?;
        let wait = async {
            while read(&*self.cluster, GetShowtime(showtime)).await?.is_some() {
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
            Ok(())
        };
        tokio::time::timeout(PURGE_TIMEOUT, wait).await.context("it is still running")?
    }

    pub(super) async fn send(&self, command: ShardCommand) -> anyhow::Result<Result<(), Refusal>> {
        let envelope = Envelope { request: Some(RequestId(SystemIds.draw())), command };
        Ok(self.cluster.propose::<Shard>(self.id.group(), &envelope, TIMEOUT).await?.0.result.map(drop))
    }
}

/// The numbered seats of a copy.
pub(super) struct SeatTotals {
    pub(super) free: u32,
    /// Held or sold.
    pub(super) taken: u32,
}

pub(super) async fn read<Q: RoutedQuery>(cluster: &dyn Cluster, query: Q) -> anyhow::Result<Q::Answer> {
    Ok(cluster.ask(query, Consistency::Linearizable, TIMEOUT).await?)
}

/// A random part for the id of a rehearsal, too short to name a tour.
fn random_counter() -> u64 {
    SystemIds.draw() as u64 & ((1 << 40) - 1)
}

/// `None` unless the showtime is a date of a tour.
async fn read_tour_limit(cluster: &dyn Cluster, date: ShowtimeId, now: Timestamp) -> anyhow::Result<Option<TourLimit>> {
    if date.tour().is_none() {
        return Ok(None);
    }
    match read(cluster, GetPublicStatus(date, now)).await? {
        Some(status) => Ok(status.sale.tour.map(|tour| tour.limit)),
        None => bail!("{date} is still being put on sale: try again in a moment"),
    }
}

/// Refuses a cluster that cannot hold a rehearsal.
fn check_groups(overview: &Overview) -> anyhow::Result<()> {
    for (group, led) in overview.led() {
        ensure!(led.is_some(), "{group} has no leader: see `vestibule ctl status`");
    }
    Ok(())
}

/// Why a rehearsal must not start or continue at this time.
pub(super) async fn danger_to_real_sales(
    cluster: &dyn Cluster,
    overview: &Overview,
    now: Timestamp,
    force: bool,
) -> Option<String> {
    if let Some(report) = overview.answers().find(|report| is_short_of_memory(report)) {
        return Some(format!("node {} is short of memory, and a rehearsal needs more", report.node));
    }
    if !force && let Some(id) = find_busy_queue(cluster, overview, now).await {
        return Some(format!(
            "at least {BUSY_QUEUE_LEN} people wait for {id}, and a rehearsal could slow them down: wait, or use --force"
        ));
    }
    let openings = overview.answers().flat_map(|report| &report.groups).flat_map(|group| &group.openings);
    let openings = openings.map(|opening| opening.at);
    let opening = Timestamp(openings.filter(|at| !force && at.abs_diff(now.0) < OPENING_DISTANCE_MIN.0).max()?);
    Some(format!(
        "a real sale has its opening at {}, and a rehearsal could slow it down: wait until {}, or use --force",
        utc(opening),
        utc(opening + OPENING_DISTANCE_MIN)
    ))
}

/// Finds a sale that was opened by hand, or that is still busy long after its opening.
async fn find_busy_queue(cluster: &dyn Cluster, overview: &Overview, now: Timestamp) -> Option<ShowtimeId> {
    let query = GetBusyQueues(BUSY_QUEUE_LEN, Timestamp(now.0.saturating_sub(OPENING_DISTANCE_MIN.0)));
    let mut groups = overview.led();
    groups.retain(|group, led| *group != GroupId::DIRECTORY && led.is_some());
    let reads = Vec::from_iter(
        groups.into_keys().map(|group| cluster.ask(InGroup(group, query.clone()), Consistency::AppliedMin(0), TIMEOUT)),
    );
    // A group that does not answer is asked again while the rehearsal runs.
    futures::future::join_all(reads).await.into_iter().find_map(|ids| ids.ok()?.first().copied())
}

/// The emptiest group that is not the original's, is not reserved and has no other rehearsal, with its number of
/// showtimes.
async fn choose_group(
    cluster: &dyn Cluster,
    admin: &Admin,
    original: GroupId,
    force: bool,
) -> anyhow::Result<(GroupId, u64)> {
    let reserved = admin.group_plan().await?.kept;
    let mut groups = read(cluster, GetGroups).await?;
    groups.retain(|it| it.group != original && !reserved.contains_key(&it.group));
    // New showtimes go to the last groups least often.
    groups.sort_by_key(|it| (it.showtimes, Reverse(it.group)));
    for GroupRecord { group, showtimes } in groups {
        let stored = read(cluster, InGroup(group, GetShowtimes)).await?;
        if !stored.iter().any(|id| id.is_rehearsal()) {
            ensure!(
                showtimes == 0 || force,
                "no group is empty: add one with `vestibule ctl groups`, or use --force to share {group} with its showtimes"
            );
            return Ok((group, showtimes));
        }
    }
    bail!("no group is free for the copy: add one with `vestibule ctl groups`")
}
