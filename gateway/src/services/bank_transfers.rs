//! Money that moves without a provider: buyers who pay by bank transfer, and refunds that the house pays itself.

use super::write_result::{Conclude, Done};
use super::orders::{OrderHere, ordered};
use super::refund_processing::Repayment;
use super::payments::{payment_id, recorded};
use super::state::Desk;
use crate::common::error::{Fault, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_line;
use crate::common::time_zones;
use crate::cache::Showtime;
use crate::tokens::Caller;
use jiff::civil::Date;
use vestibule_api::time::time_text;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    AwaitTransfer, BoughtView, Dealings, Millis, Money, MoneyView, OfferTransfer, OrderId, OrderState, OrganisationId,
    Profile, ProfileOf, RecordOwnRefund, RecordTransfer, RequestId, ShardCommand, ShowtimeId, Timestamp, TransferTerms,
};
use vestibule_payments::bank::payee::Payee;
use vestibule_payments::bank::reference;

/// A transfer is offered while it has at least this long to arrive.
const NOTICE_MIN: Millis = Millis(24 * 60 * 60 * 1_000);

/// What a buyer has to transfer.
pub(crate) struct Instructions {
    /// `None` if the house has taken its account away since.
    pub(crate) payee: Option<Payee>,
    pub(crate) reference: String,
    /// What has not arrived yet.
    pub(crate) amount: Money,
}

/// An order's money, for its buyer or its house.
pub(crate) struct OrderMoney {
    pub(crate) view: MoneyView,
    /// Set while the order waits for a transfer.
    pub(crate) transfer: Option<Instructions>,
    pub(crate) repayment: Option<Repayment>,
    /// `false` if the provider was asked about the payment under way, and has not answered.
    pub(crate) is_current: bool,
}

/// Money that staff have seen move.
#[derive(Debug, Clone)]
pub(crate) struct Moved {
    pub(crate) amount: Money,
    /// Without one: today.
    pub(crate) day: Option<Date>,
    pub(crate) note: String,
}

fn payee_in(text: impl Fn(&str) -> Option<String>) -> Option<Payee> {
    Some(Payee { holder: text("accountHolder")?, iban: text("iban")?, bic: text("bic").unwrap_or_default() })
}

impl Desk {
    /// The profile of a house, which has its bank account.
    pub(crate) async fn profile_of(&self, house: OrganisationId, consistency: Consistency) -> Result<Profile, Fault> {
        let of = ProfileOf::Organisation(house);
        Ok(self.cluster.profiles(vec![of], consistency).await?.remove(&of).unwrap_or_default())
    }

    async fn payee_of(&self, showtime: &Showtime) -> Result<Option<Payee>, Fault> {
        let (bill, of) =
            (self.on_the_bill(showtime.info.event).await?, ProfileOf::Organisation(showtime.info.organisation));
        Ok(payee_in(|name| bill.text(of, name).map(str::to_owned)))
    }

    /// Until when an order would wait for a transfer, if one is offered now.
    pub(crate) async fn transfer_offer(&self, showtime: &Showtime) -> Result<Option<Timestamp>, Fault> {
        showtime.know_particulars().await?;
        let (now, terms) = (self.clock.now(), showtime.particulars().transfer);
        let deadline = terms.map(|terms| terms.deadline(now).min(showtime.starts_at()));
        let Some(deadline) = deadline.filter(|deadline| *deadline >= now + NOTICE_MIN) else { return Ok(None) };
        Ok(self.payee_of(showtime).await?.map(|_| deadline))
    }

    /// The terms on which a sale of the caller's house takes transfers, and whether the house has a bank account.
    pub(crate) async fn see_transfer_terms(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Option<TransferTerms>, bool), Fault> {
        let (_, showtime) = self.own_showtime(caller, id).await?;
        showtime.read_particulars(Consistency::Linearizable).await?;
        let profile = self.profile_of(showtime.info.organisation, Consistency::Linearizable).await?;
        Ok((showtime.particulars().transfer, payee_in(|name| profile.get(name).cloned()).is_some()))
    }

    /// Lets the buyers of a showtime pay by transfer, or no longer.
    pub(crate) async fn offer_transfer(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        terms: Option<TransferTerms>,
    ) -> Result<Done<()>, Fault> {
        let (organiser, showtime) = self.own_showtime(caller, id).await?;
        if let Some(TransferTerms { until, .. }) = terms {
            if until <= self.clock.now() {
                return Err(out_of_bounds("until", format!("{} has passed", time_text(until))));
            }
            if !self.see_transfer_terms(caller, id).await?.1 {
                return Err(out_of_bounds(
                    "iban",
                    "the seller has no bank account yet: set accountHolder and iban first",
                ));
            }
        }
        let command = ShardCommand::OfferTransfer(OfferTransfer { showtime: id, terms });
        let done = self
            .cluster
            .shard(id.group(), key.request(&*self.ids, organiser.user), command)
            .await?
            .done(None, |_| Ok(()))?;
        showtime.read_particulars(Consistency::AppliedMin(done.index)).await?;
        Ok(done)
    }

    /// Keeps an order open for a transfer. A payment that is open on a provider's page is ended first.
    pub(crate) async fn await_transfer(&self, caller: Caller, id: OrderId) -> Result<Done<OrderHere>, Fault> {
        let BoughtView { order, name, .. } = *self.own_order(caller, id).await?;
        let here = self.here(Box::new(order), name).await?;
        if self.transfer_offer(&here.showtime).await?.is_none() && !self.money_of(id).await?.dealings.awaits_transfer {
            return Err(out_of_bounds("method", "this sale takes no transfers now"));
        }
        let ask = AwaitTransfer { order: id, user: here.order.user, latest: here.showtime.starts_at() };
        // Repeating it changes nothing, so it needs no key.
        let send = async || {
            let command = ShardCommand::AwaitTransfer(ask.clone());
            self.cluster.shard(id.group(), RequestId(self.ids.draw()), command).await?.done(None, ordered)
        };
        let done = match send().await {
            Err(fault) if self.makes_way(&here.order, &fault).await? => send().await,
            done => done,
        };
        Ok(done?.map(|order| OrderHere { order, ..here }))
    }

    /// Whether the buyer of an order has chosen a transfer, as far as that can be read now.
    pub(crate) async fn awaits_transfer(&self, id: OrderId) -> bool {
        self.money_of(id).await.is_ok_and(|view| view.dealings.awaits_transfer)
    }

    /// The money of an order that the caller has found. With `looks`, the provider is asked about the payment under way.
    pub(crate) async fn see_money(&self, here: &OrderHere, looks: bool) -> Result<OrderMoney, Fault> {
        let view = match self.money_of(here.order.order).await {
            Err(Fault::Cluster(CallError::Upgrading)) => {
                MoneyView { order: (*here.order).clone(), dealings: Dealings::default(), payment: None, refund: None }
            }
            view => view?,
        };
        let (view, is_current) = if looks { self.look_for_buyer(view).await? } else { (view, true) };
        let order = &view.order;
        let mut transfer = None;
        if view.dealings.awaits_transfer && order.state == OrderState::PendingPayment {
            let amount = Money { amount: (order.total.amount - order.refund_due.amount).max(0), ..order.total };
            transfer = Some(Instructions {
                payee: self.payee_of(&here.showtime).await?,
                reference: reference::of(order.order),
                amount,
            });
        }
        let repayment = self.repayment_of(here.showtime.info.organisation, &view);
        Ok(OrderMoney { view, transfer, repayment, is_current })
    }

    /// Noon of a day of a house. Without a day, and for today, the engine takes its own time.
    pub(super) async fn noon(&self, house: OrganisationId, day: Option<Date>) -> Result<Timestamp, Fault> {
        let Some(day) = day else { return Ok(Timestamp(u64::MAX)) };
        let zone = time_zones::named(self.zone_of(house).await?.as_deref());
        let noon = time_zones::instant(day.at(12, 0, 0, 0), &zone).filter(|_| day <= time_zones::day(self.clock.now(), &zone));
        noon.ok_or_else(|| out_of_bounds("day", "it is still to come, or before 1970"))
    }

    /// Books a transfer that staff have seen. `line` is its id, if it is a line of a statement that names no order.
    pub(crate) async fn confirm_transfer(
        &self,
        caller: Caller,
        id: OrderId,
        (moved, line): (Moved, Option<&str>),
        key: &IdempotencyKey,
    ) -> Result<Done<OrderHere>, Fault> {
        check_line("note", &moved.note)?;
        let (here, _) = self.see_bought(caller, id).await?;
        if let Some(line) = line {
            self.check_unbooked(line, id).await?;
        }
        let (at, line) =
            (self.noon(here.showtime.info.organisation, moved.day).await?, line.unwrap_or_default().to_owned());
        let payment = payment_id(
            id,
            if line.is_empty() { key.step("transfer").required()?.to_owned() } else { line.clone() }.as_str(),
        );
        let record = RecordTransfer { order: id, payment, amount: moved.amount, at, line, memo: moved.note };
        self.book_by_hand(caller, here, key, ShardCommand::RecordTransfer(record)).await
    }

    /// Books money that the house has paid back itself, so that it is not tried again.
    pub(crate) async fn book_own_refund(
        &self,
        caller: Caller,
        id: OrderId,
        (moved, way): (Moved, &str),
        key: &IdempotencyKey,
    ) -> Result<Done<OrderHere>, Fault> {
        check_line("reference", &moved.note)?;
        let (here, _) = self.see_bought(caller, id).await?;
        let at = self.noon(here.showtime.info.organisation, moved.day).await?;
        let refund = payment_id(id, key.step("own refund").required()?);
        let record =
            RecordOwnRefund { order: id, refund, amount: moved.amount, way: way.to_owned(), at, memo: moved.note };
        self.book_by_hand(caller, here, key, ShardCommand::RecordOwnRefund(record)).await
    }

    async fn book_by_hand(
        &self,
        caller: Caller,
        here: OrderHere,
        key: &IdempotencyKey,
        command: ShardCommand,
    ) -> Result<Done<OrderHere>, Fault> {
        let (order, request) = (here.order.order, key.request(&*self.ids, caller.user));
        let done = self.cluster.shard(order.group(), request, command).await?.done(None, recorded)?;
        tracing::info!(%order, by = %caller.user, "money was booked by hand");
        self.refund_soon(&done.value);
        Ok(done.map(|order| OrderHere { order, ..here }))
    }
}
