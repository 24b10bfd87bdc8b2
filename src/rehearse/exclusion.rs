//! Finds and excludes the simulated tout as staff would, because no organiser's page can show a rehearsal.

use super::copy::{Rehearsal, read};
use anyhow::{Context, bail, ensure};
use serde::Serialize;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use vestibule_engine::{
    ChangeTour, ExclusionCounts, ExclusionImpact, ExclusionStage, ExclusionTarget, GROUP_MEMBERS_PER_ANSWER_MAX,
    GetExclusionImpact, GetExclusions, GetGroupMembers, GetReviewCutoff, GetSignals, Millis, NewExclusion,
    PEOPLE_PER_QUERY_MAX, ReviewCutoff, ScanCursor, ShardCommand, SignalFilter, SignalKind, TourChange, TourId, UserId,
};

const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Barring and refunding the largest tout takes about a minute and a half.
const EXCLUSION_TIMEOUT: Duration = Duration::from_secs(3 * 60);

/// The places that share a network.
pub(super) struct NetworkGroup {
    network: u64,
    pub(super) places: usize,
}

/// An exclusion that has finished.
#[derive(Serialize)]
pub(super) struct ExclusionReport {
    pub(super) preview: Preview,
    pub(super) counts: ExclusionCounts,
    /// The time from the decision until the last refund was due.
    #[serde(skip)]
    pub(super) lasted: Duration,
}

/// What staff would have seen before their decision.
#[derive(Default, Serialize)]
pub(super) struct Preview {
    pub(super) people: u32,
    places: u32,
    orders: u32,
    tickets: u32,
}

/// The staff of a rehearsed tour.
pub(super) struct Staff<'a> {
    rehearsal: &'a Rehearsal,
    tour: TourId,
}

impl<'a> Staff<'a> {
    pub(super) fn of(rehearsal: &'a Rehearsal) -> anyhow::Result<Self> {
        Ok(Self { rehearsal, tour: rehearsal.id.tour().context("the copy is not a tour")? })
    }

    /// The first row of *Review*. `None` unless two places share a network.
    pub(super) async fn largest_network(&self) -> anyhow::Result<Option<NetworkGroup>> {
        let mut networks = Vec::new();
        let mut next = Some(ScanCursor::default());
        while let Some(from) = next {
            let query =
                GetSignals { tour: self.tour, kind: SignalKind::Network, filter: SignalFilter::default(), from };
            let page = read(&*self.rehearsal.cluster, query).await?;
            networks.extend(page.values);
            next = page.next;
        }
        networks.sort_unstable();
        let largest = networks.chunk_by(u64::eq).filter(|group| group.len() > 1).max_by_key(|group| group.len());
        Ok(largest.map(|group| NetworkGroup { network: group[0], places: group.len() }))
    }

    /// Previews the group, excludes it without a delay, and waits until its orders are refunded.
    pub(super) async fn exclude(&self, group: &NetworkGroup) -> anyhow::Result<ExclusionReport> {
        let filter = SignalFilter::default().with(SignalKind::Network, group.network);
        let cutoff = read(&*self.rehearsal.cluster, GetReviewCutoff(self.tour)).await?.context("the copy is gone")?;
        let preview = self.preview(&self.members(filter, &cutoff).await?).await?;
        let exclusion = NewExclusion {
            target: ExclusionTarget::Group { filter, cutoff, people_max: preview.people },
            reason: "This is a rehearsal.".to_owned(),
            contact: "The operator".to_owned(),
            refund_delay: Millis(0),
        };
        let decided_at = Instant::now();
        let change = ChangeTour { tour: self.tour, change: TourChange::Exclude(exclusion) };
        self.rehearsal.send(ShardCommand::ChangeTour(Box::new(change))).await??;
        loop {
            let Some(view) = read(&*self.rehearsal.cluster, GetExclusions(self.tour)).await?.pop() else {
                bail!("the copy is gone");
            };
            let lasted = decided_at.elapsed();
            if view.stage == ExclusionStage::Finished {
                return Ok(ExclusionReport { preview, counts: view.counts, lasted });
            }
            ensure!(lasted < EXCLUSION_TIMEOUT, "it had not finished after {} s", lasted.as_secs());
            sleep(POLL_INTERVAL).await;
        }
    }

    async fn members(&self, filter: SignalFilter, cutoff: &ReviewCutoff) -> anyhow::Result<Vec<UserId>> {
        let mut people = BTreeSet::new();
        let mut next = Some(ScanCursor::default());
        while let Some(from) = next {
            let cutoff = Some(cutoff.clone());
            let query = GetGroupMembers { tour: self.tour, filter, cutoff, from, limit: GROUP_MEMBERS_PER_ANSWER_MAX };
            let page = read(&*self.rehearsal.cluster, query).await?;
            people.extend(page.people);
            next = page.next;
        }
        Ok(Vec::from_iter(people))
    }

    async fn preview(&self, members: &[UserId]) -> anyhow::Result<Preview> {
        let mut preview = Preview::default();
        for chunk in members.chunks(PEOPLE_PER_QUERY_MAX) {
            let ExclusionImpact { people, places, orders, tickets, .. } =
                read(&*self.rehearsal.cluster, GetExclusionImpact(self.tour, chunk.to_vec())).await?;
            preview.people += people;
            preview.places += places;
            preview.orders += orders;
            preview.tickets += tickets;
        }
        Ok(preview)
    }
}
