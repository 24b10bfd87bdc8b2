//! Personal data ends: when somebody asks for it, and some months after a show.

use super::account_store::is_refusal;
use crate::services::state::Desk;
use crate::common::error::{Fault, unexpected};
use crate::common::validation;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_api::rights::Scope;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    AccountChange, Denial, Erasure, ExactAddress, Forgotten, GroupId, Millis, OrganisationId, Outcome, PeopleAnswer,
    PeopleCommand, PeopleQuery, Rank, ShowtimeId, StaffAnswer, StaffCommand, StaffQuery, Timestamp, UserId,
};

/// So long after a show, its gate is forgotten, and if its house keeps names only for a time, those of who never paid.
const UNPAID_FOR: Millis = Millis::from_secs(28 * 24 * 60 * 60);
/// How often each gateway looks for what is due. The first look comes after a quarter of that.
const INTERVAL: Duration = Duration::from_secs(60 * 60);
const PREFIX: &str = "erasure:";

/// An erasure as one word.
pub(crate) fn erasure_line(at: Timestamp, erasure: Erasure) -> String {
    match erasure {
        Erasure::Orders(house, address) => format!("{PREFIX}{}:{house}:{:032x}", at.0, address.0),
        Erasure::Account(user) => format!("{PREFIX}{}:{user}", at.0),
    }
}

/// All such words in any text, such as a log.
pub(crate) fn erasures_in(text: &str) -> std::collections::BTreeSet<(Timestamp, Erasure)> {
    let read = |rest: &str| {
        let word = rest.split(|letter: char| !letter.is_ascii_alphanumeric() && !matches!(letter, ':' | '_')).next()?;
        let (at, erasure) = match word.split(':').collect::<Vec<_>>()[..] {
            [at, house, address] => {
                (at, Erasure::Orders(house.parse().ok()?, ExactAddress(u128::from_str_radix(address, 16).ok()?)))
            }
            [at, user] => (at, Erasure::Account(user.parse().ok()?)),
            _ => return None,
        };
        Some((Timestamp(at.parse().ok()?), erasure))
    };
    text.split(PREFIX).skip(1).filter_map(read).collect()
}

/// How much of a show that began at this time is to be forgotten by now.
fn due(starts_at: Timestamp, months: Option<u16>, now: Timestamp) -> Option<Forgotten> {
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
        Some(months) if end(months).is_some_and(|end| end <= now.0) => Some(Forgotten::All),
        _ if now < starts_at + UNPAID_FOR => None,
        Some(_) => Some(Forgotten::Unpaid),
        None => Some(Forgotten::Entries),
    }
}

impl Desk {
    /// Takes name and address out of all orders that the caller's house has from an address. Gives how many, and whether that was
    /// all. The rest follows by itself.
    pub(crate) async fn erase_person(&self, caller: Caller, email: &str) -> Result<(u64, bool), Fault> {
        let erasure =
            Erasure::Orders(caller.may(Scope::Privacy)?.organisation()?, ExactAddress::of(&validation::address(email)?));
        self.begin_erasure(self.clock.now(), erasure).await
    }

    /// Removes the caller's account. Orders stay with the houses that have sold them.
    pub(crate) async fn close_account(&self, caller: Caller) -> Result<(), Fault> {
        let (user, ..) = self.fresh_account(caller).await?;
        let houses = self.memberships(user).await?;
        for (house, ..) in houses.iter().filter(|(.., rank)| *rank == Rank::Admin) {
            if self.cluster.team(*house).await?.members.values().filter(|member| member.rank == Rank::Admin).count()
                == 1
            {
                return Err(Denial::LastAdmin.into());
            }
        }
        self.begin_erasure(self.clock.now(), Erasure::Account(user)).await.map(drop)
    }

    /// Notes an erasure, so that it is finished whatever happens, and carries it out.
    pub(crate) async fn begin_erasure(&self, at: Timestamp, erasure: Erasure) -> Result<(u64, bool), Fault> {
        self.send_staff(StaffCommand::NoteErasure(erasure, at, false)).await?;
        tracing::info!(what = erasure_line(at, erasure), "somebody is erased");
        self.carry_out(at, erasure).await
    }

    async fn carry_out(&self, at: Timestamp, erasure: Erasure) -> Result<(u64, bool), Fault> {
        let (count, is_complete) = match erasure {
            Erasure::Account(user) => (self.erase_account(user).await?, true),
            Erasure::Orders(house, address) => self.erase_orders(house, address, at).await?,
        };
        if is_complete {
            self.send_staff(StaffCommand::NoteErasure(erasure, at, true)).await?;
        }
        Ok((count, is_complete))
    }

    async fn erase_account(&self, user: UserId) -> Result<u64, Fault> {
        let account = self.read_account(user).await?;
        if let Some(account) = &account {
            self.change_account(user, AccountChange::Close).await?;
            self.forget_sessions(user, account);
        }
        for key in account.iter().flat_map(|account| account.keys()).collect::<Vec<_>>() {
            self.release_address(key, user).await;
        }
        for (house, ..) in self.memberships(user).await? {
            // In a restored cluster they may be the last admin again. Nobody can sign in as them, and an operator invites another.
            self.end_membership(user, house)
                .await
                .or_else(|fault| if is_refusal(&fault, Denial::LastAdmin) { Ok(()) } else { Err(fault) })?;
        }
        Ok(account.iter().count() as u64)
    }

    async fn erase_orders(
        &self,
        house: OrganisationId,
        address: ExactAddress,
        at: Timestamp,
    ) -> Result<(u64, bool), Fault> {
        let (answers, mut is_complete) = self.ask_all(&PeopleQuery::Orders(address), Consistency::Linearizable).await?;
        let mut all = 0;
        for (group, _) in answers.into_iter().filter(|(_, answer)| *answer != PeopleAnswer::Orders(Vec::new())) {
            loop {
                // The clock of this gateway may be a little behind log time.
                let (count, has_more) =
                    self.mend_people(group, PeopleCommand::Erase(house, address, at + Millis::from_secs(2))).await?;
                all += count;
                if count == 0 || !has_more {
                    is_complete &= !has_more;
                    break;
                }
            }
        }
        Ok((all, is_complete))
    }

    async fn mend_people(&self, group: GroupId, command: PeopleCommand) -> Result<(u64, bool), Fault> {
        match self.send_people(group, command).await? {
            Outcome::Mended { count, has_more } => Ok((count, has_more)),
            other => Err(unexpected(&other)),
        }
    }

    /// The erasures that the cluster remembers, the oldest first: all, or those that are not carried out.
    pub(crate) async fn erasures(&self, only_undone: bool) -> Result<Vec<(Timestamp, Erasure)>, Fault> {
        let mut all = Vec::new();
        loop {
            match self
                .cluster
                .ask_staff(StaffQuery::Erasures(all.last().copied(), only_undone), Consistency::Linearizable)
                .await?
            {
                StaffAnswer::Erasures(page) if !page.is_empty() => all.extend(page),
                _ => return Ok(all),
            }
        }
    }

    /// When each show begins, of those from this time on.
    pub(super) async fn all_starts(&self, from: Timestamp) -> Result<BTreeMap<ShowtimeId, Timestamp>, Fault> {
        let (mut all, mut after) = (BTreeMap::new(), None);
        loop {
            let page = self.cluster.starts(from, after).await?;
            all.extend(page.starts.iter().map(|start| (start.showtime, start.starts_at)));
            let Some(next) = page.next else { return Ok(all) };
            after = Some(next);
        }
    }

    /// Finishes erasures, and forgets what is due of past shows. Several gateways may do it at once.
    pub(crate) async fn forget_due(&self) -> Result<(), Fault> {
        let mut result = Ok(());
        for (at, erasure) in self.erasures(true).await? {
            result = result.and(self.carry_out(at, erasure).await.map(drop));
        }
        let months: BTreeMap<_, _> =
            self.teams().await?.into_iter().filter_map(|(house, it)| Some((house, it.retention_months?))).collect();
        let (answers, _) = self
            .ask_all(&PeopleQuery::Unforgotten(months.keys().copied().collect()), Consistency::AppliedMin(0))
            .await?;
        let shows: Vec<_> = answers
            .into_iter()
            .flat_map(|(_, it)| if let PeopleAnswer::Unforgotten(shows) = it { shows } else { Vec::new() })
            .collect();
        let starts = if shows.is_empty() { BTreeMap::new() } else { self.all_starts(Timestamp(0)).await? };
        for (id, house, done) in shows {
            let due = starts
                .get(&id)
                .and_then(|at| due(*at, house.and_then(|house| months.get(&house).copied()), self.clock.now()));
            let Some(due) = due.filter(|due| Some(*due) > done) else { continue };
            let mut step = Ok((0, true));
            while let Ok((from, true)) = step {
                step = self.mend_people(id.group(), PeopleCommand::Forget(id, due, from)).await;
            }
            result = result.and(step.map(drop));
        }
        result
    }

    /// Does that again and again, and never ends.
    pub(crate) async fn keep_forgetting(&self) {
        tokio::time::sleep(INTERVAL / 4).await;
        loop {
            match self.forget_due().await {
                Ok(()) | Err(Fault::Cluster(CallError::Upgrading)) => {}
                Err(fault) => {
                    tracing::warn!(code = %fault.code(), "personal data that is due could not be erased: it is tried again in an hour")
                }
            }
            tokio::time::sleep(INTERVAL).await;
        }
    }
}
