//! Model of changes during a sale: prices, cancellation, order links and pictures.

use super::Model;
use super::validation::{bounds, check_text_len};
use crate::*;

/// A cancelled showtime.
#[derive(Debug, Clone)]
pub(crate) struct ModelCancellation {
    pub(super) details: Cancellation,
    /// The orders not yet processed, oldest first.
    pub(super) remaining_orders: Vec<OrderId>,
    pub(super) step_at: Timestamp,
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_amend(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::CancelShowtime(args) => self.cancel_showtime(args),
            ShardCommand::SetPrices(args) => self.set_prices(args),
            ShardCommand::AmendSale(args) => self.amend_sale(args),
            ShardCommand::RenewLink(args) => self.renew_link(args.order),
            ShardCommand::PutPicture(args) => self.put_picture(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn require_not_cancelled(&self, id: ShowtimeId) -> Result<(), Refusal> {
        if self.show(id)?.cancellation.is_some() { Err(Refusal::ShowtimeCanceled) } else { Ok(()) }
    }

    fn cancel_showtime(&mut self, args: &CancelShowtime) -> Result<Outcome, Refusal> {
        check_text_len("reason", &args.reason, 1, 200)?;
        let id = args.showtime;
        let now = self.now;
        if id.is_rehearsal() {
            return Err(Refusal::NoSuchShowtime);
        }
        if self.show(id)?.cancellation.is_none() {
            let left = self.orders.iter().filter(|order| order.showtime == id).map(|order| order.order).collect();
            let reported = Cancellation { at: now, reason: args.reason.clone() };
            self.show_mut(id).cancellation =
                Some(ModelCancellation { details: reported, remaining_orders: left, step_at: now });
            self.show_mut(id).baskets_due = (self.level >= 7 && !self.baskets(id).is_empty()).then_some(now);
            let was_closed = self.shows[&id].state == QueueState::Closed;
            if !was_closed {
                self.close(id);
            }
            self.begin_waitlist_notice(id);
            self.emit_for(id, Event::ShowtimeCanceled { reason: args.reason.clone() });
            self.announce_cancelled_date(id);
            self.update_ballot_ends(Some(id));
            if was_closed && self.level >= 7 {
                self.end_waiting(id);
            }
        }
        Ok(Outcome::Done)
    }

    /// Refunds the next batch of orders.
    pub(super) fn refund_batch(&mut self, id: ShowtimeId) {
        self.events_before_command = self.records.len() as u64;
        let mut cancellation = self.shows[&id].cancellation.clone().unwrap();
        for _ in 0..self.bounds.refunded_per_step {
            let Some(order) = cancellation.remaining_orders.pop() else { break };
            let OrderView { state, user, .. } = self.orders[self.order_index(order).unwrap()];
            if state == OrderState::PendingPayment {
                self.cancel(&CancelOrder { order, user }).unwrap();
            } else if state == OrderState::Completed {
                self.refund(order, &OrderPart::Whole, false, &cancellation.details.reason).unwrap();
            } else {
                continue;
            }
            self.emit_for(id, Event::BuyerInformed { order, news: News::CalledOff });
        }
        cancellation.step_at = self.now + Millis(20);
        self.show_mut(id).cancellation = Some(cancellation);
    }

    fn set_prices(&mut self, args: &SetPrices) -> Result<Outcome, Refusal> {
        let given: Vec<Money> = args.prices.iter().flatten().copied().collect();
        crate::protocol::validation::check_each_price(&given)?;
        let show = self.show(args.showtime)?;
        let before = show.prices.clone();
        let currency = show.created.prices[0].currency;
        if given.iter().any(|price| price.currency != currency) {
            return Err(bounds("prices", format!("the showtime sells in {currency}")));
        }
        if args.prices.len() != before.len() {
            return Err(bounds("prices", format!("{} prices for {} categories", args.prices.len(), before.len())));
        }
        self.require_not_cancelled(args.showtime)?;
        let prices: Vec<Money> = (0..before.len()).map(|at| args.prices[at].unwrap_or(before[at])).collect();
        if prices != before {
            if show.earlier_prices.len() + super::options::count_price_changes(&show.options.phases) == 100 {
                return Err(Refusal::AtCapacity { what: "changes of prices".into() });
            }
            let last_hold = self.holds_made;
            let show = self.show_mut(args.showtime);
            show.earlier_prices.push(EarlierPrices { last_hold, prices: before });
            show.prices.clone_from(&prices);
            self.emit_for(args.showtime, Event::PricesChanged { prices });
        }
        Ok(Outcome::Done)
    }

    pub(crate) fn sale_digest(&self, id: ShowtimeId) -> Result<u32, Refusal> {
        let show = self.show(id)?;
        Ok(sale_digest(&self.sale_of(id), &show.prices, show.accessible_hours, show.counts_addresses))
    }

    fn amend_sale(&mut self, args: &AmendSale) -> Result<Outcome, Refusal> {
        let showtime = args.showtime;
        let check_digest = |model: &Self| match (args.expected_digest, model.sale_digest(showtime)?) {
            (Some(expected), actual) if expected != actual => {
                Err(Refusal::VersionMismatch { expected: expected.into(), actual: actual.into() })
            }
            _ => Ok(()),
        };
        match args.change.clone() {
            SaleAmendment::Prices(prices) => {
                crate::protocol::validation::check_each_price(&prices.iter().flatten().copied().collect::<Vec<_>>())?;
                check_digest(self)?;
                self.set_prices(&SetPrices { showtime, prices })
            }
            SaleAmendment::SettingsAndPhases { patch, accessible_hours, counts_addresses, phase_starts } => {
                patch.validate()?;
                if let Some(Some(hours @ 8_761..)) = accessible_hours {
                    return Err(bounds("accessibleOpensHours", format!("{hours} is not between 0 and 8760")));
                }
                check_digest(self)?;
                let count = self.shows[&showtime].options.phases.len();
                if count == 0 || count != phase_starts.len() || phase_starts.windows(2).any(|it| it[0] >= it[1]) {
                    return Err(bounds("opensAt", "the phases have changed in the meantime"));
                }
                let change = SaleAmendment::Settings { patch, accessible_hours, counts_addresses };
                let outcome = self.amend_sale(&AmendSale { change, ..args.clone() })?;
                let phases = self.show_mut(showtime).options.phases.iter_mut();
                phases.zip(phase_starts).for_each(|(phase, starts_at)| phase.starts_at = starts_at);
                self.emit_for(showtime, Event::PricingChanged);
                Ok(outcome)
            }
            SaleAmendment::Settings { patch, accessible_hours, counts_addresses } => {
                patch.validate()?;
                if let Some(Some(hours @ 8_761..)) = accessible_hours {
                    return Err(bounds("accessibleOpensHours", format!("{hours} is not between 0 and 8760")));
                }
                check_digest(self)?;
                let outcome = self.update_sale(&UpdateSale { showtime, patch: *patch })?;
                let show = self.show_mut(showtime);
                show.accessible_hours = accessible_hours.unwrap_or(show.accessible_hours);
                show.counts_addresses = counts_addresses.unwrap_or(show.counts_addresses);
                if accessible_hours.is_some() {
                    self.update_accessible_release(args.showtime);
                }
                Ok(outcome)
            }
        }
    }

    fn renew_link(&mut self, order: OrderId) -> Result<Outcome, Refusal> {
        self.order_index(order)?;
        if self.link_generation(order) == 31 {
            return Err(Refusal::AtCapacity { what: "links of the order".into() });
        }
        self.renewed_links.push(order);
        Ok(Outcome::Stored { version: self.link_generation(order).into() })
    }

    pub(crate) fn link_generation(&self, order: OrderId) -> u8 {
        self.renewed_links.iter().filter(|renewed| **renewed == order).count() as u8
    }

    fn put_picture(&mut self, args: &PutPicture) -> Result<Outcome, Refusal> {
        let size = args.picture.as_ref().map_or(0, |picture| picture.small.len() + picture.large.len());
        if size > 163_840 {
            return Err(bounds("picture", format!("{size} bytes are more than 163840")));
        }
        let mut after = self.pictures.clone();
        after.retain(|other| (other.organisation, other.event) != (args.organisation, args.event));
        after.push(args.clone());
        let taken = |is_counted: &dyn Fn(&PutPicture) -> bool| -> usize {
            let pictures = after.iter().filter(|put| is_counted(put)).filter_map(|put| put.picture.as_ref());
            pictures.map(|picture| picture.size().max(1_024)).sum()
        };
        if taken(&|put| put.organisation == args.organisation) > self.bounds.organisation_pictures_len_max {
            return Err(Refusal::AtCapacity { what: "pictures of the organisation".into() });
        }
        if taken(&|_| true) > self.bounds.pictures_len_max {
            return Err(Refusal::AtCapacity { what: "pictures".into() });
        }
        self.pictures = after;
        Ok(Outcome::Done)
    }

    pub(crate) fn terms(&self, id: ShowtimeId) -> ShowtimeTerms {
        let show = &self.shows[&id];
        let view = self.showtime_view(id);
        let supply = self.supply(id);
        ShowtimeTerms {
            prices: show.prices.clone(),
            earlier: show.earlier_prices.clone(),
            cancellation: show.cancellation.as_ref().map(|cancellation| cancellation.details.clone()),
            is_sold_out: supply.is_sold_out() || view.sale.waitlist && supply.shortage == Some(Shortage::InBaskets),
            lets_codes_pass: self.codes_bypass_queue(id),
            transfer: self.transfers.get(&id).copied(),
            updated_at: self.events_of(id).last().unwrap().at,
        }
    }

    /// The amount that buyers paid for the sold seats of a category.
    pub(super) fn revenue(&self, id: ShowtimeId, category: usize) -> i64 {
        let sold = self.sold_lines(id).into_iter().map(|it| it.1);
        sold.filter(|it| usize::from(it.category.0) == category).map(|it| it.price.amount).sum()
    }
}
