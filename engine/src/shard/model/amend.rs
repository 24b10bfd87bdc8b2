//! Model of changes during a sale: prices, cancellation, order links and pictures.

use super::{Model, bounds, check_typed};
use crate::*;

/// A cancelled showtime.
#[derive(Debug, Clone)]
pub(crate) struct ModelCancellation {
    pub(super) told: Cancellation,
    /// The orders not yet processed, oldest first.
    pub(super) left: Vec<OrderId>,
    pub(super) step_at: Timestamp,
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_amend(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::CancelShowtime(ask) => self.cancel_showtime(ask),
            ShardCommand::SetPrices(ask) => self.set_prices(ask),
            ShardCommand::RenewLink(ask) => self.renew_link(ask.order),
            ShardCommand::PutPicture(ask) => self.put_picture(ask),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn require_not_cancelled(&self, id: ShowtimeId) -> Result<(), Refusal> {
        if self.show(id)?.called_off.is_some() { Err(Refusal::ShowtimeCanceled) } else { Ok(()) }
    }

    fn cancel_showtime(&mut self, ask: &CancelShowtime) -> Result<Outcome, Refusal> {
        check_typed(self.level, "reason", &ask.reason, 1, 200)?;
        let (id, now) = (ask.showtime, self.now);
        if self.show(id)?.called_off.is_none() {
            if self.shows[&id].state != QueueState::Closed {
                self.close(id);
            }
            let left = self.orders.iter().filter(|order| order.showtime == id).map(|order| order.order).collect();
            let told = Cancellation { at: now, reason: ask.reason.clone() };
            self.show_mut(id).called_off = Some(ModelCancellation { told, left, step_at: now });
            self.emit_for(id, Event::ShowtimeCanceled { reason: ask.reason.clone() });
        }
        Ok(Outcome::Done)
    }

    /// Refunds the next batch of orders.
    pub(super) fn refund_batch(&mut self, id: ShowtimeId) {
        self.told_before = self.records.len() as u64;
        let mut called_off = self.shows[&id].called_off.clone().unwrap();
        for _ in 0..self.bounds.refunded_per_step {
            let Some(order) = called_off.left.pop() else { break };
            let OrderView { state, user, .. } = self.orders[self.order_index(order).unwrap()];
            if state == OrderState::PendingPayment {
                self.cancel(&CancelOrder { order, user }).unwrap();
            } else if state == OrderState::Completed {
                self.refund(order, &OrderPart::Whole, false, &called_off.told.reason).unwrap();
            } else {
                continue;
            }
            self.emit_for(id, Event::BuyerInformed { order, news: News::CalledOff });
        }
        called_off.step_at = self.now + Millis(20);
        self.show_mut(id).called_off = Some(called_off);
    }

    fn set_prices(&mut self, ask: &SetPrices) -> Result<Outcome, Refusal> {
        let given: Vec<Money> = ask.prices.iter().flatten().copied().collect();
        crate::shard::check_each_price(&given)?;
        let show = self.show(ask.showtime)?;
        let (before, currency) = (show.prices.clone(), show.created.prices[0].currency);
        if given.iter().any(|price| price.currency != currency) {
            return Err(bounds("prices", format!("the showtime sells in {currency}")));
        }
        if ask.prices.len() != before.len() {
            return Err(bounds("prices", format!("{} prices for {} categories", ask.prices.len(), before.len())));
        }
        self.require_not_cancelled(ask.showtime)?;
        let prices: Vec<Money> = (0..before.len()).map(|at| ask.prices[at].unwrap_or(before[at])).collect();
        if prices != before {
            if show.earlier_prices.len() == 100 {
                return Err(Refusal::AtCapacity { what: "changes of prices".into() });
            }
            let last_hold = self.holds_made;
            let show = self.show_mut(ask.showtime);
            show.earlier_prices.push(EarlierPrices { last_hold, prices: before });
            show.prices.clone_from(&prices);
            self.emit_for(ask.showtime, Event::PricesChanged { prices });
        }
        Ok(Outcome::Done)
    }

    fn renew_link(&mut self, order: OrderId) -> Result<Outcome, Refusal> {
        self.order_index(order)?;
        if self.link_of(order) == 31 {
            return Err(Refusal::AtCapacity { what: "links of the order".into() });
        }
        self.renewed_links.push(order);
        Ok(Outcome::Stored { version: self.link_of(order).into() })
    }

    pub(crate) fn link_of(&self, order: OrderId) -> u8 {
        self.renewed_links.iter().filter(|renewed| **renewed == order).count() as u8
    }

    fn put_picture(&mut self, ask: &PutPicture) -> Result<Outcome, Refusal> {
        let size = ask.picture.as_ref().map_or(0, |picture| picture.small.len() + picture.large.len());
        if size > 163_840 {
            return Err(bounds("picture", format!("{size} bytes are more than 163840")));
        }
        let mut after = self.pictures.clone();
        after.retain(|other| (other.organisation, other.event) != (ask.organisation, ask.event));
        after.push(ask.clone());
        let taken = |is_counted: &dyn Fn(&PutPicture) -> bool| -> usize {
            let pictures = after.iter().filter(|put| is_counted(put)).filter_map(|put| put.picture.as_ref());
            pictures.map(|picture| picture.size().max(1_024)).sum()
        };
        if taken(&|put| put.organisation == ask.organisation) > self.bounds.organisation_pictures_len_max {
            return Err(Refusal::AtCapacity { what: "pictures of the organisation".into() });
        }
        if taken(&|_| true) > self.bounds.pictures_len_max {
            return Err(Refusal::AtCapacity { what: "pictures".into() });
        }
        self.pictures = after;
        Ok(Outcome::Done)
    }

    pub(crate) fn terms(&self, id: ShowtimeId) -> ShowtimeTerms {
        let (show, view) = (&self.shows[&id], self.showtime_view(id));
        ShowtimeTerms {
            prices: show.prices.clone(),
            earlier: show.earlier_prices.clone(),
            cancellation: show.called_off.as_ref().map(|called_off| called_off.told.clone()),
            is_sold_out: view.availability.iter().all(|counts| counts.available + counts.held == 0),
            lets_codes_pass: self.lets_codes_pass(id),
            transfer: self.transfers.get(&id).copied(),
            updated_at: view.updated_at,
        }
    }

    /// The amount that buyers paid for the sold seats of a category.
    pub(super) fn revenue(&self, id: ShowtimeId, category: usize) -> i64 {
        let show = &self.shows[&id];
        let sold = self.orders.iter().filter(|order| order.showtime == id && order.state == OrderState::Completed);
        let worth = |order: &OrderView| {
            let mut only: Vec<Money> = show.prices.iter().map(|price| Money::zero(price.currency)).collect();
            only[category] = self.hold_prices[&order.hold][category];
            show.price(&order.places, &only).amount
        };
        sold.map(worth).sum()
    }
}
