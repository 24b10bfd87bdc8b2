//! Organisers correct what is on sale: they move a showtime, change its prices, or call it off.

use super::done::{Conclude, Done};
use super::state::Desk;
use crate::ground::fault::{Fault, no_such_showtime, out_of_bounds};
use crate::ground::idempotency::IdempotencyKey;
use crate::ground::typed::check_name;
use crate::mirror::{OnTheBill, Showtime};
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_api::time::time_text;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    CancelShowtime, DirectoryCommand, Money, MoveShowtime, QueueState, Refusal, Repayment, SalePatch, SetPrices,
    ShardCommand, ShowtimeId, Timestamp, UserId,
};

/// Another start for a showtime.
#[derive(Debug, Clone)]
pub(crate) struct NewStart {
    pub(crate) starts_at: Timestamp,
    /// For buyers. It may be empty.
    pub(crate) reason: String,
    /// Whether another show of the venue at that time takes place as well.
    pub(crate) alongside: bool,
}

impl Desk {
    /// A showtime of the caller's house with its event, and all that can change about both as of now.
    pub(crate) async fn own_show_now(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Arc<Showtime>, Arc<OnTheBill>), Fault> {
        let (_, showtime) = self.own_showtime(caller, id).await?;
        showtime.read_billing(Consistency::Linearizable).await?;
        showtime.read_particulars(Consistency::Linearizable).await?;
        let bill = self.playbill.event_now(&self.cluster, showtime.info.event).await?;
        Ok((showtime, bill))
    }

    /// Calls a showtime off. Its group then makes all money due, and every gateway pays it back.
    pub(crate) async fn cancel_showtime(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        reason: &str,
    ) -> Result<Done<()>, Fault> {
        check_name("reason", reason)?;
        let (organiser, showtime) = self.own_showtime(caller, id).await?;
        let command = ShardCommand::CancelShowtime(CancelShowtime { showtime: id, reason: reason.to_owned() });
        let done = self.amend(&showtime, organiser.user, key, command).await?;
        tracing::info!(showtime = %id, by = %organiser.user, "a showtime was called off");
        self.due_groups.add(id.group());
        Ok(done)
    }

    /// How far the buyers of a showtime have got their money back.
    pub(crate) async fn see_repayment(&self, caller: Caller, id: ShowtimeId) -> Result<Box<Repayment>, Fault> {
        self.own_showtime(caller, id).await?;
        self.cluster.repayment(id).await?.ok_or_else(no_such_showtime)
    }

    /// Changes the prices of these categories, for holds that are made from now on.
    pub(crate) async fn change_prices(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        mut given: BTreeMap<String, Money>,
    ) -> Result<Done<()>, Fault> {
        let (organiser, showtime) = self.own_showtime(caller, id).await?;
        let prices: Vec<_> =
            showtime.layout.map.categories.iter().map(|category| given.remove(&category.name)).collect();
        if let Some(category) = given.into_keys().next() {
            return Err(Fault::UnknownCategory { category });
        }
        self.amend(&showtime, organiser.user, key, ShardCommand::SetPrices(SetPrices { showtime: id, prices })).await
    }

    async fn amend(
        &self,
        showtime: &Showtime,
        by: UserId,
        key: &IdempotencyKey,
        command: ShardCommand,
    ) -> Result<Done<()>, Fault> {
        let applied = self.cluster.shard(showtime.group(), key.request(&*self.ids, by), command).await?;
        let done = applied.done(None, |_| Ok(()))?;
        showtime.changed(done.index);
        self.glances.forget(showtime.id());
        showtime.read_particulars(Consistency::AppliedMin(done.index)).await?;
        Ok(done)
    }

    /// Gives a showtime another start. Tickets stay valid. The end of the sale moves along if it was at the old start, or
    /// would lie behind the new one: that is a second command, and repeating the call finishes both.
    pub(crate) async fn move_showtime(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        NewStart { starts_at, reason, alongside }: NewStart,
    ) -> Result<Done<()>, Fault> {
        check_name("reason", &reason)?;
        let (organiser, showtime) = self.own_showtime(caller, id).await?;
        self.check_not_replaced(id).await?;
        let status = showtime.status_now().await?;
        if showtime.particulars().cancellation.is_some() {
            return Err(Refusal::ShowtimeCanceled.into());
        }
        if starts_at <= self.clock.now() {
            return Err(out_of_bounds("startsAt", format!("{} has passed", time_text(starts_at))));
        }
        if let Some(opens_at) = status.view.sale.opens_at.filter(|opens_at| *opens_at >= starts_at) {
            return Err(out_of_bounds("startsAt", format!("the sale opens later, at {}", time_text(opens_at))));
        }

        let ask = MoveShowtime { by: organiser.user, showtime: id, starts_at, reason, may_overlap: alongside };
        let request = key.request(&*self.ids, organiser.user);
        let applied = self.cluster.directory(request, DirectoryCommand::MoveShowtime(ask)).await?;
        if applied.result == Err(Refusal::VenueTaken) {
            return Err(match self.venue_taken(showtime.info.venue, &[starts_at]).await {
                Fault::VenueTaken(others) => Fault::VenueTaken(others.into_iter().filter(|it| it.0 != id).collect()),
                other => other,
            });
        }
        let done = applied.done(None, |_| Ok(()))?;
        self.playbill.forget(showtime.info.event);
        showtime.read_billing(Consistency::AppliedMin(done.index)).await?;

        let billing = showtime.billing();
        let (before, now_at) = (billing.moved.as_ref().map(|moved| moved.from), billing.starts_at);
        let follows = status.view.sale.closes_at.is_some_and(|at| at > now_at || Some(at) == before);
        if follows && status.view.state != QueueState::Closed {
            let patch = SalePatch { closes_at: Some(Some(now_at)), ..SalePatch::default() };
            self.change_sale(caller, id, &key.step("end"), patch).await?;
        }
        Ok(done)
    }
}
