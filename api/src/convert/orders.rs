//! Holds and orders.

use super::seating::Seating;
use crate::bodies::holds::HoldBody;
use crate::bodies::orders::{OrderBody, PaymentBody};
use crate::bodies::seating::PlacesBody;
use crate::money::MoneyBody;
use crate::time::Time;
use vestibule_engine::{HoldView, OrderView, ShopData, UserId};

/// An order's email address. It is empty for a counter sale without one, which the engine stores like an erased one.
pub fn contact_email(order: &OrderView) -> &str {
    if order.user.is_counter_customer() && order.email == vestibule_engine::ERASED_ADDRESS { "" } else { &order.email }
}

impl OrderBody {
    pub fn new(order: &OrderView, name: Option<&str>, seating: Seating<'_>) -> Self {
        let payments = order.payments.iter().map(|payment| PaymentBody {
            payment_id: payment.payment.into(),
            status: payment.outcome.into(),
            amount: payment.amount.into(),
            at: Time::from(payment.at),
            refund: payment.refund,
        });
        Self {
            order_id: order.order.into(),
            hold_id: order.hold.into(),
            showtime_id: order.showtime.into(),
            state: order.state.into(),
            email: contact_email(order).to_owned(),
            name: name.map(str::to_owned),
            places: PlacesBody::new(&order.places, seating),
            total: order.total.into(),
            placed_at: Time::from(order.placed_at),
            pay_by: Time::from(order.pay_by),
            captured: order.captured.into(),
            refund_due: order.refund_due.into(),
            refunded: order.refunded.into(),
            payments: payments.collect(),
            user_id: None,
            current_total: None,
            external_reference: None,
            return_url: None,
        }
    }

    /// Adds the fields that an order has when it is placed, read, listed or exported.
    #[must_use]
    pub fn with_shop_data(self, user: UserId, data: ShopData) -> Self {
        let seats = self.places.seats.iter().map(|it| Some(it.price.as_ref()?.amount));
        let places = self.places.areas.iter().map(|it| Some(it.price.as_ref()?.amount * i64::from(it.quantity)));
        let amount = seats.chain(places).sum::<Option<i64>>();
        Self {
            user_id: Some(user.into()),
            current_total: amount.map(|amount| MoneyBody { amount, ..self.total.clone() }),
            external_reference: data.reference,
            return_url: data.return_url.map(|(_, url)| url),
            ..self
        }
    }
}

impl HoldBody {
    pub fn new(hold: &HoldView, seating: Seating<'_>) -> Self {
        Self {
            hold_id: hold.hold.into(),
            showtime_id: hold.showtime.into(),
            places: PlacesBody::new(&hold.places, seating),
            total: hold.total.into(),
            expires_at: Time::from(hold.expires_at),
            order_id: hold.order.map(Into::into),
        }
    }
}
