//! `CancelOrder`: cancels an order that is not paid.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::attributes::SharedCodeUse;
use crate::{CancelOrder, Event, OrderState, Outcome, Refusal};

impl Shard {
    pub(crate) fn cancel_order(&mut self, args: &CancelOrder, events: &mut Events) -> Result<Outcome, Refusal> {
        let order = self.order_of(args.order, args.user)?;
        match order.state {
            OrderState::PendingPayment => {}
            OrderState::Canceled => return Ok(Outcome::Ordered { order: Box::new(order.clone()) }),
            state => return Err(Refusal::WrongOrderState { state }),
        }

        let hold_id = order.hold;
        let hold = self.free_hold(hold_id);
        self.count_promo_use(args.order, false);
        self.set_shared_code_use(args.order, SharedCodeUse::GivenBack);
        if self.state.rules().ends_are_final {
            self.transactions.change(args.order, |payment_history| payment_history.was_canceled = true);
        }
        let order = self.close_unpaid_order(args.order, OrderState::Canceled).clone();
        let user = order.user;
        let places = order.places.clone();
        let total = order.total;
        events.push(order.showtime, Event::OrderCanceled { order: args.order, user, places, total });
        events.push(order.showtime, Event::HoldReleased { hold: hold_id, places: hold.places.clone() });
        self.emit_blocked_again(order.showtime, &hold.places.seats, events);
        self.block_occupied_seats(args.order, &hold.places.seats, events);
        self.end_admission_after(hold_id, &hold, events);
        Ok(Outcome::Ordered { order: Box::new(order) })
    }
}
