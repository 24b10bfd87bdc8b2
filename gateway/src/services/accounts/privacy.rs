//! Erasure of personal data (GDPR), on request and when the retention period after a show ends.

use super::credit_erasure::{erase_credits_of_orders, erase_expired_credits};
use super::service::AccountService;
use crate::common::error::{ServiceError, unexpected};
use crate::common::validation;
use crate::services::organisations::team::Membership;
use crate::services::sessions::account_store::{ShardResponses, is_refusal};
use crate::tokens::Caller;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_api::rights::Scope;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    AccountChange, Denial, Erasure, ErasureLevel, ExactAddress, GetAddressOrders, GetErasures, GetTeam, GetTraces,
    GetUnforgotten, GroupId, IdentityCommand, MemberRole, Millis, OrganisationId, Outcome, ShowtimeId, StaffCommand,
    Timestamp, UserId,
};

/// The delay after a show starts until its invitation codes and gate records are erased. If the organisation has a
/// retention period, names and addresses on unpaid orders are erased then too.
const UNPAID_RETENTION: Millis = Millis::from_secs(28 * 24 * 60 * 60);
/// How often each gateway runs the retention job. The first run is after a quarter of this interval.
const INTERVAL: Duration = Duration::from_secs(60 * 60);
const PREFIX: &str = "erasure:";

/// Formats an erasure as a tombstone: a single token without whitespace.
pub(crate) fn format_tombstone(at: Timestamp, erasure: Erasure) -> String {
    match erasure {
        Erasure::Orders(organisation, address) => format!("{PREFIX}{}:{organisation}:{:032x}", at.0, address.0),
        Erasure::Account(user) => format!("{PREFIX}{}:{user}", at.0),
    }
}

/// Extracts all tombstones from arbitrary text, such as a log.
pub(crate) fn parse_tombstones(text: &str) -> BTreeSet<(Timestamp, Erasure)> {
    let read = |rest: &str| {
        let word = rest.split(|letter: char| !letter.is_ascii_alphanumeric() && !matches!(letter, ':' | '_')).next()?;
        let (at, erasure) = match word.split(':').collect::<Vec<_>>()[..] {
            [at, organisation, address] => {
                (at, Erasure::Orders(organisation.parse().ok()?, ExactAddress(u128::from_str_radix(address, 16).ok()?)))
            }
            [at, user] => (at, Erasure::Account(user.parse().ok()?)),
            _ => return None,
        };
        Some((Timestamp(at.parse().ok()?), erasure))
    };
    text.split(PREFIX).skip(1).filter_map(read).collect()
}

/// Which data is due for erasure for a show that started at `starts_at`.
fn due_erasure(starts_at: Timestamp, months: Option<u16>, now: Timestamp) -> Option<ErasureLevel> {
    let end = |months: u16| {
        let utc = jiff::tz::Offset::UTC;
        let start = utc.to_datetime(jiff::Timestamp::from_millisecond(starts_at.0.try_into().ok()?).ok()?);
        u64::try_from(
            utc.to_timestamp(start.checked_add(jiff::Span::new().try_months(months).ok()?).ok()?)
                .ok()?
                .as_millisecond(),
        )
        .ok()
    };
    match months {
        Some(months) if end(months).is_some_and(|end| end <= now.0) => Some(ErasureLevel::All),
        _ if now < starts_at + UNPAID_RETENTION => None,
        Some(_) => Some(ErasureLevel::Unpaid),
        None => Some(ErasureLevel::Entries),
    }
}

/// A showtime's start. A round keeps its codes and contacts as long as the last date of its tour.
fn last_start(starts: &BTreeMap<ShowtimeId, Timestamp>, id: ShowtimeId) -> Option<Timestamp> {
    match id.tour() {
        Some(tour) if id.is_round() => starts.range(tour.date(0)..=tour.date(u16::MAX)).map(|(_, at)| *at).max(),
        _ => starts.get(&id).copied(),
    }
}

/// How many records an erasure step processed, and whether none remain.
pub(crate) struct ErasureProgress {
    pub(crate) count: u64,
    pub(crate) is_complete: bool,
    /// Whether a group did not answer, or needs an upgrade. Otherwise, the remaining orders await a payment or a refund.
    pub(in crate::services) is_delayed: bool,
}

impl AccountService {
    /// Erases the name and email address from all orders, waitlist entries, queue contacts and ticket transfers with
    /// `email` at the caller's organisation, and the payers of those orders' unmatched credits. Any gateway finishes the remainder.
    pub(crate) async fn erase_person(&self, caller: Caller, email: &str) -> Result<ErasureProgress, ServiceError> {
        let erasure = Erasure::Orders(
            caller.require_scope(Scope::Privacy)?.organisation()?,
            ExactAddress::of(&validation::parse_stored_email(email)?),
        );
        self.begin_erasure(self.ctx.clock.now(), erasure).await
    }

    /// Deletes the caller's account. Organisations keep the orders they sold.
    /// Returns whether the links of its tickets are being emailed.
    pub(crate) async fn close_account(&self, caller: Caller) -> Result<bool, ServiceError> {
        let user = self.sessions.require_recent_auth(caller).await?.user;
        let organisations = self.organisations.list_memberships(user).await?;
        for Membership { organisation, .. } in organisations.iter().filter(|it| it.role == MemberRole::Admin) {
            if self
                .ctx
                .cluster
                .read(GetTeam(*organisation))
                .await?
                .members
                .values()
                .filter(|member| member.rank == MemberRole::Admin)
                .count()
                == 1
            {
                return Err(Denial::LastAdmin.into());
            }
        }
        let notices = self.prepare_closure_notices(caller).await?;
        self.begin_erasure(self.ctx.clock.now(), Erasure::Account(user)).await?;
        Ok(self.send_closure_notices(notices).await)
    }

    /// Records an erasure, so that it is resumed after any failure, and then executes it.
    pub(crate) async fn begin_erasure(&self, at: Timestamp, erasure: Erasure) -> Result<ErasureProgress, ServiceError> {
        self.sessions.send_staff_command(StaffCommand::NoteErasure(erasure, at, false)).await?;
        tracing::info!(event = "erasure_started", what = format_tombstone(at, erasure), "erasing personal data");
        self.execute_erasure(at, erasure).await
    }

    pub(in crate::services) async fn execute_erasure(
        &self,
        at: Timestamp,
        erasure: Erasure,
    ) -> Result<ErasureProgress, ServiceError> {
        let progress = match erasure {
            Erasure::Account(user) => {
                let count = self.erase_account(user).await?;
                let is_complete = self.withdraw_ballot_entries(user).await?;
                ErasureProgress { count, is_complete, is_delayed: !is_complete }
            }
            Erasure::Orders(organisation, address) => self.erase_orders(organisation, address, at).await?,
        };
        if progress.is_complete {
            self.sessions.send_staff_command(StaffCommand::NoteErasure(erasure, at, true)).await?;
        }
        Ok(progress)
    }

    async fn erase_account(&self, user: UserId) -> Result<u64, ServiceError> {
        let account = self.sessions.read_account(user).await?;
        if let Some(email) = account.as_ref().and_then(|account| account.confirmed()) {
            self.end_waitlist_entries(ExactAddress::of_confirmed(email)).await?;
        }
        if let Some(account) = &account {
            self.sessions.change_account(user, AccountChange::Close).await?;
            self.sessions.evict_cached_sessions(user, account);
        }
        for key in account.iter().flat_map(|account| account.keys()).collect::<Vec<_>>() {
            self.sessions.release_address(key, user).await;
        }
        for Membership { organisation, .. } in self.organisations.list_memberships(user).await? {
            // After a restore, the user may be the last admin again. That is harmless: the account cannot sign in, and
            // an operator can invite another admin.
            self.organisations
                .end_membership(user, organisation)
                .await
                .or_else(|error| if is_refusal(&error, Denial::LastAdmin) { Ok(()) } else { Err(error) })?;
        }
        Ok(account.iter().count() as u64)
    }

    /// Returns whether every shard did it. One that is unavailable must not keep an account from closing.
    async fn withdraw_ballot_entries(&self, user: UserId) -> Result<bool, ServiceError> {
        let ShardResponses { answers, mut is_complete } =
            self.sessions.query_identity_shards(GetTraces(user), Consistency::Linearizable).await?;
        for (group, showtimes) in answers {
            if showtimes.iter().any(|id| id.tour().is_some()) {
                let withdrawn = self.sessions.send_identity_command(group, IdentityCommand::WithdrawEntries(user));
                is_complete &= withdrawn.await.is_ok();
            }
        }
        Ok(is_complete)
    }

    async fn erase_orders(
        &self,
        organisation: OrganisationId,
        address: ExactAddress,
        at: Timestamp,
    ) -> Result<ErasureProgress, ServiceError> {
        let ShardResponses { answers, mut is_complete } =
            self.sessions.query_identity_shards(GetAddressOrders(address), Consistency::Linearizable).await?;
        // The clock of this gateway may be a little behind log time.
        let until = at + Millis::from_secs(2);
        // The credits go first, because an erased order is no longer found by its address.
        let orders = answers.iter().flat_map(|(_, orders)| orders).filter(|(order, _)| order.placed_at <= until);
        let orders: BTreeSet<_> = orders.map(|(order, _)| order.order).collect();
        erase_credits_of_orders(self, organisation, &orders).await?;
        // A shard that has not listed its orders waits for the next attempt, or their credits would be missed.
        let answered: BTreeSet<GroupId> = answers.iter().map(|(group, _)| *group).collect();
        let with_orders = answers.into_iter().filter(|(_, orders)| !orders.is_empty());
        let mut groups: BTreeSet<GroupId> = with_orders.map(|(group, _)| group).collect();
        for (group, records) in
            self.query_address_records(self.ctx.all_groups().await?.collect(), address, Consistency::Linearizable).await
        {
            is_complete &= records.is_ok();
            let records = records.unwrap_or_default();
            let is_mentioned = records.mentioned_by.contains(&organisation);
            if answered.contains(&group)
                && (is_mentioned || !records.entries.is_empty() || !records.transfers.is_empty())
            {
                groups.insert(group);
            }
        }
        let mut all = 0;
        let is_delayed = !is_complete;
        for group in groups {
            loop {
                let batch =
                    self.send_erasure_batch(group, IdentityCommand::Erase(organisation, address, until)).await?;
                all += batch.count;
                if batch.count == 0 || batch.is_complete {
                    is_complete &= batch.is_complete;
                    break;
                }
            }
        }
        Ok(ErasureProgress { count: all, is_complete, is_delayed })
    }

    async fn send_erasure_batch(
        &self,
        group: GroupId,
        command: IdentityCommand,
    ) -> Result<ErasureProgress, ServiceError> {
        match self.sessions.send_identity_command(group, command).await? {
            Outcome::DeadLettersResolved { count, has_more } => {
                Ok(ErasureProgress { count, is_complete: !has_more, is_delayed: false })
            }
            other => Err(unexpected(&other)),
        }
    }

    /// The recorded erasures, oldest first, optionally only the pending ones.
    pub(crate) async fn list_erasures(&self, only_pending: bool) -> Result<Vec<(Timestamp, Erasure)>, ServiceError> {
        let mut all = Vec::new();
        loop {
            let page = self.ctx.cluster.read(GetErasures(all.last().copied(), only_pending)).await?;
            if page.is_empty() {
                return Ok(all);
            }
            all.extend(page);
        }
    }

    /// Completes pending erasures and erases expired data of past shows. Safe to run on several gateways concurrently.
    pub(crate) async fn erase_expired_data(&self) -> Result<(), ServiceError> {
        let mut result = Ok(());
        for (at, erasure) in self.list_erasures(true).await? {
            result = result.and(self.execute_erasure(at, erasure).await.map(drop));
        }
        let months: BTreeMap<_, _> = self
            .organisations
            .list_team_summaries()
            .await?
            .into_iter()
            .filter_map(|(organisation, it)| Some((organisation, it.retention_months?)))
            .collect();
        for (&organisation, &months) in &months {
            result = result.and(erase_expired_credits(self, organisation, months).await);
        }
        let ShardResponses { answers, .. } = self
            .sessions
            .query_identity_shards(GetUnforgotten(months.keys().copied().collect()), Consistency::AppliedMin(0))
            .await?;
        let shows: Vec<_> = answers.into_iter().flat_map(|(_, shows)| shows).collect();
        let starts = if shows.is_empty() {
            BTreeMap::new()
        } else {
            self.organisations.list_showtime_starts(Timestamp(0)).await?
        };
        for (id, organisation, written) in shows {
            let due = last_start(&starts, id).and_then(|at| {
                due_erasure(
                    at,
                    organisation.and_then(|organisation| months.get(&organisation).copied()),
                    self.ctx.clock.now(),
                )
            });
            let Some(due) = due.filter(|due| Some(*due) > written) else { continue };
            // `Forget` counts the orders that it has visited, which is where the next batch starts.
            let mut step = Ok(ErasureProgress { count: 0, is_complete: false, is_delayed: false });
            while let Ok(ErasureProgress { count: from, is_complete: false, .. }) = step {
                step = self.send_erasure_batch(id.group(), IdentityCommand::Forget(id, due, from)).await;
            }
            result = result.and(step.map(drop));
        }
        result
    }

    /// Runs `erase_expired_data` periodically. Never returns.
    pub(crate) async fn run_data_retention(&self) {
        tokio::time::sleep(INTERVAL / 4).await;
        loop {
            match self.erase_expired_data().await {
                Ok(()) => {}
                Err(error) => {
                    tracing::warn!(
                        event = "erasure_failed",
                        code = %error.code(),
                        "failed to erase expired personal data; retrying in an hour"
                    )
                }
            }
            tokio::time::sleep(INTERVAL).await;
        }
    }
}
