//! Personal data ends: when somebody asks for it, and some months after a show.

use super::account_store::is_refusal;
use crate::services::state::AppState;
use crate::common::error::{ServiceError, unexpected};
use crate::common::validation;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_api::rights::Scope;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    AccountChange, Denial, Erasure, ExactAddress, ErasureLevel, GroupId, Millis, OrganisationId, Outcome, PeopleAnswer,
    PeopleCommand, PeopleQuery, MemberRole, ShowtimeId, StaffAnswer, StaffCommand, StaffQuery, Timestamp, UserId,
};

/// So long after a show, its gate is forgotten, and if its house keeps names only for a time, those of who never paid.
const UNPAID_RETENTION: Millis = Millis::from_secs(28 * 24 * 60 * 60);
/// How often each gateway looks for what is due. The first look comes after a quarter of that.
const INTERVAL: Duration = Duration::from_secs(60 * 60);
const PREFIX: &str = "erasure:";

/// An erasure as one word.
pub(crate) fn format_tombstone(at: Timestamp, erasure: Erasure) -> String {
    match erasure {
        Erasure::Orders(organisation, address) => format!("{PREFIX}{}:{organisation}:{:032x}", at.0, address.0),
        Erasure::Account(user) => format!("{PREFIX}{}:{user}", at.0),
    }
}

/// All such words in any text, such as a log.
pub(crate) fn parse_tombstones(text: &str) -> std::collections::BTreeSet<(Timestamp, Erasure)> {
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

/// How much of a show that began at this time is to be forgotten by now.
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

impl AppState {
    /// Takes name and address out of all orders that the caller's house has from an address. Gives how many, and whether that was
    /// all. The rest follows by itself.
    pub(crate) async fn erase_person(&self, caller: Caller, email: &str) -> Result<(u64, bool), ServiceError> {
        let erasure =
            Erasure::Orders(caller.require_scope(Scope::Privacy)?.organisation()?, ExactAddress::of(&validation::parse_email(email)?));
        self.begin_erasure(self.clock.now(), erasure).await
    }

    /// Removes the caller's account. Orders stay with the houses that have sold them.
    pub(crate) async fn close_account(&self, caller: Caller) -> Result<(), ServiceError> {
        let (user, ..) = self.require_recent_auth(caller).await?;
        let organisations = self.list_memberships(user).await?;
        for (organisation, ..) in organisations.iter().filter(|(.., rank)| *rank == MemberRole::Admin) {
            if self.cluster.team(*organisation).await?.members.values().filter(|member| member.rank == MemberRole::Admin).count()
                == 1
            {
                return Err(Denial::LastAdmin.into());
            }
        }
        self.begin_erasure(self.clock.now(), Erasure::Account(user)).await.map(drop)
    }

    /// Notes an erasure, so that it is finished whatever happens, and carries it out.
    pub(crate) async fn begin_erasure(&self, at: Timestamp, erasure: Erasure) -> Result<(u64, bool), ServiceError> {
        self.send_staff_command(StaffCommand::NoteErasure(erasure, at, false)).await?;
        tracing::info!(what = format_tombstone(at, erasure), "somebody is erased");
        self.execute_erasure(at, erasure).await
    }

    async fn execute_erasure(&self, at: Timestamp, erasure: Erasure) -> Result<(u64, bool), ServiceError> {
        let (count, is_complete) = match erasure {
            Erasure::Account(user) => (self.erase_account(user).await?, true),
            Erasure::Orders(organisation, address) => self.erase_orders(organisation, address, at).await?,
        };
        if is_complete {
            self.send_staff_command(StaffCommand::NoteErasure(erasure, at, true)).await?;
        }
        Ok((count, is_complete))
    }

    async fn erase_account(&self, user: UserId) -> Result<u64, ServiceError> {
        let account = self.read_account(user).await?;
        if let Some(account) = &account {
            self.change_account(user, AccountChange::Close).await?;
            self.evict_cached_sessions(user, account);
        }
        for key in account.iter().flat_map(|account| account.keys()).collect::<Vec<_>>() {
            self.release_address(key, user).await;
        }
        for (organisation, ..) in self.list_memberships(user).await? {
            // In a restored cluster they may be the last admin again. Nobody can sign in as them, and an operator invites another.
            self.end_membership(user, organisation)
                .await
                .or_else(|error| if is_refusal(&error, Denial::LastAdmin) { Ok(()) } else { Err(error) })?;
        }
        Ok(account.iter().count() as u64)
    }

    async fn erase_orders(
        &self,
        organisation: OrganisationId,
        address: ExactAddress,
        at: Timestamp,
    ) -> Result<(u64, bool), ServiceError> {
        let (answers, mut is_complete) = self.query_identity_shards(&PeopleQuery::Orders(address), Consistency::Linearizable).await?;
        let mut all = 0;
        for (group, _) in answers.into_iter().filter(|(_, answer)| *answer != PeopleAnswer::Orders(Vec::new())) {
            loop {
                // The clock of this gateway may be a little behind log time.
                let (count, has_more) =
                    self.send_erasure_batch(group, PeopleCommand::Erase(organisation, address, at + Millis::from_secs(2))).await?;
                all += count;
                if count == 0 || !has_more {
                    is_complete &= !has_more;
                    break;
                }
            }
        }
        Ok((all, is_complete))
    }

    async fn send_erasure_batch(&self, group: GroupId, command: PeopleCommand) -> Result<(u64, bool), ServiceError> {
        match self.send_identity_command(group, command).await? {
            Outcome::Mended { count, has_more } => Ok((count, has_more)),
            other => Err(unexpected(&other)),
        }
    }

    /// The erasures that the cluster remembers, the oldest first: all, or those that are not carried out.
    pub(crate) async fn list_erasures(&self, only_pending: bool) -> Result<Vec<(Timestamp, Erasure)>, ServiceError> {
        let mut all = Vec::new();
        loop {
            match self
                .cluster
                .ask_staff(StaffQuery::Erasures(all.last().copied(), only_pending), Consistency::Linearizable)
                .await?
            {
                StaffAnswer::Erasures(page) if !page.is_empty() => all.extend(page),
                _ => return Ok(all),
            }
        }
    }

    /// When each show begins, of those from this time on.
    pub(super) async fn list_showtime_starts(&self, from: Timestamp) -> Result<BTreeMap<ShowtimeId, Timestamp>, ServiceError> {
        let (mut all, mut after) = (BTreeMap::new(), None);
        loop {
            let page = self.cluster.starts(from, after).await?;
            all.extend(page.starts.iter().map(|start| (start.showtime, start.starts_at)));
            let Some(next) = page.next else { return Ok(all) };
            after = Some(next);
        }
    }

    /// Finishes erasures, and forgets what is due of past shows. Several gateways may do it at once.
    pub(crate) async fn erase_expired_data(&self) -> Result<(), ServiceError> {
        let mut result = Ok(());
        for (at, erasure) in self.list_erasures(true).await? {
            result = result.and(self.execute_erasure(at, erasure).await.map(drop));
        }
        let months: BTreeMap<_, _> =
            self.list_team_summaries().await?.into_iter().filter_map(|(organisation, it)| Some((organisation, it.retention_months?))).collect();
        let (answers, _) = self
            .query_identity_shards(&PeopleQuery::Unforgotten(months.keys().copied().collect()), Consistency::AppliedMin(0))
            .await?;
        let shows: Vec<_> = answers
            .into_iter()
            .flat_map(|(_, it)| if let PeopleAnswer::Unforgotten(shows) = it { shows } else { Vec::new() })
            .collect();
        let starts = if shows.is_empty() { BTreeMap::new() } else { self.list_showtime_starts(Timestamp(0)).await? };
        for (id, organisation, written) in shows {
            let due = starts
                .get(&id)
                .and_then(|at| due_erasure(*at, organisation.and_then(|organisation| months.get(&organisation).copied()), self.clock.now()));
            let Some(due) = due.filter(|due| Some(*due) > written) else { continue };
            let mut step = Ok((0, true));
            while let Ok((from, true)) = step {
                step = self.send_erasure_batch(id.group(), PeopleCommand::Forget(id, due, from)).await;
            }
            result = result.and(step.map(drop));
        }
        result
    }

    /// Does that again and again, and never ends.
    pub(crate) async fn run_data_retention(&self) {
        tokio::time::sleep(INTERVAL / 4).await;
        loop {
            match self.erase_expired_data().await {
                Ok(()) | Err(ServiceError::Cluster(CallError::Upgrading)) => {}
                Err(error) => {
                    tracing::warn!(code = %error.code(), "personal data that is due could not be erased: it is tried again in an hour")
                }
            }
            tokio::time::sleep(INTERVAL).await;
        }
    }
}
