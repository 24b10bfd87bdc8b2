//! `PlaceOrder`: turns a hold into an order. The seats stay held until the payment deadline.

use crate::group_state::Events;
use crate::protocol::validation::check_email;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::holds::{Hold, count};
use crate::{Event, Money, OrderId, OrderState, OrderView, Outcome, PlaceOrder, Refusal};

impl Shard {
    pub(crate) fn place_order(&mut self, args: &PlaceOrder, events: &mut Events) -> Result<Outcome, Refusal> {
        let hold = self.check_order(args)?;
        let quote = self.quote_at_tiers(args.hold, hold);
        let total = quote.as_ref().map_or(hold.total, |quote| quote.total);
        let id = self.insert_order(args, total, events)?;
        if let Some(quote) = quote {
            self.store_quote(id, &quote);
        }
        Ok(self.ordered(id))
    }

    /// Checks that a hold can be ordered, and returns it.
    pub(crate) fn check_order(&self, args: &PlaceOrder) -> Result<&Hold, Refusal> {
        check_email(&args.email)?;
        let hold = self.hold_of(args.hold, args.user)?;
        if !args.user.is_counter_customer() {
            self.require_email_not_barred(hold.showtime, &args.email)?;
        }
        self.showtime(hold.showtime)?.require_not_cancelled()?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        self.require_entry_ahead(hold.showtime, &hold.places)?;
        if !args.user.is_counter_customer() {
            self.check_address_limit(hold.showtime, &args.email, count(&hold.places))?;
        }
        self.check_shared_code(args.hold, hold)?;
        Ok(hold)
    }

    /// Places an order that has passed [`Self::check_order`], unless the buyer has too many.
    pub(crate) fn insert_order(
        &mut self,
        args: &PlaceOrder,
        total: Money,
        events: &mut Events,
    ) -> Result<OrderId, Refusal> {
        let hold = self.hold_of(args.hold, args.user)?;
        let showtime = self.showtime(hold.showtime)?;
        let orders_len = showtime.buyers.get(&args.user).map_or(0, |buyer| buyer.orders.len());
        if orders_len >= showtime.sale().seats_per_buyer_max as usize + self.state.bounds.spare_orders_max {
            return Err(Refusal::AtCapacity { what: "orders of the buyer".into() });
        }
        let uses_shared_code = self.check_shared_code(args.hold, hold)?;

        let now = self.state.now;
        let is_promised = hold.offer.is_some() && self.state.rules().keeps_offer_deadlines;
        let pay_by = (now + showtime.sale().payment_ttl).max(if is_promised { hold.expires_at } else { now });
        let before = hold.expires_at;
        self.begin_restore_epoch();
        self.counters.order += 1;
        self.counters_dirty = true;
        let id = OrderId::new(self.state.group, self.counters.order);
        let hold = self.holds.get_mut(args.hold.counter()).expect("validation found the hold");
        hold.order = Some(id);
        hold.total = total;
        let offer = hold.offer.take();
        hold.expires_at = pay_by;
        let nothing = Money::zero(hold.total.currency);
        let order = OrderView {
            order: id,
            hold: args.hold,
            showtime: hold.showtime,
            user: hold.user,
            email: args.email.clone(),
            places: hold.places.clone(),
            channel: hold.channel.clone(),
            ticket: hold.ticket,
            total: hold.total,
            state: OrderState::PendingPayment,
            placed_at: now,
            pay_by,
            captured: nothing,
            refund_due: nothing,
            refunded: nothing,
            payments: Vec::new(),
            foreign: Vec::new(),
        };
        self.deadlines.remove(before, Due::Hold(args.hold));
        self.deadlines.insert(pay_by, Due::Order(id));
        let showtime = self.showtime_mut(order.showtime);
        showtime.buyers.get_mut(&order.user).expect("a buyer with a hold is known").orders.push(id);
        showtime.orders.push(id.counter());
        self.orders.insert(id.counter(), order.clone());
        self.mark_changed(id);
        self.shops.index_buyer(&order);
        self.identity.index_order(&order, self.showtimes[&order.showtime].organisation(), true);
        self.update_address_count(id, |taken| taken + count(&order.places));
        if uses_shared_code {
            self.begin_shared_code_use(id);
        }

        let user = order.user;
        events.push(order.showtime, Event::OrderPlaced { order: id, user, places: order.places, total, pay_by });
        self.accept_offer(offer, events);
        Ok(id)
    }
}
