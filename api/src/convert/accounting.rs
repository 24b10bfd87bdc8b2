//! What orders owe, unmatched payments and postal addresses.

use crate::bodies::accounting::{CancellationTasksBody, OrderBalanceBody, PostalAddressBody};
use crate::bodies::ledger::UnmatchedPaymentBody;
use crate::time::Time;
use vestibule_engine::{CancellationTasks, Currency, Money, OrderAccount, PostalAddress, UnmatchedPayment};

impl From<OrderAccount> for OrderBalanceBody {
    fn from(it: OrderAccount) -> Self {
        Self {
            order_id: it.order.into(),
            outstanding: it.outstanding.into(),
            shortfall: it.shortfall.into(),
            written_off: it.written_off.into(),
        }
    }
}

impl From<PostalAddress> for PostalAddressBody {
    fn from(PostalAddress { line1, line2, postal_code, city, country, .. }: PostalAddress) -> Self {
        Self { line1, line2, postal_code, city, country }
    }
}

impl From<PostalAddressBody> for PostalAddress {
    fn from(body: PostalAddressBody) -> Self {
        let mut it = Self::default();
        PostalAddressBody {
            line1: it.line1,
            line2: it.line2,
            postal_code: it.postal_code,
            city: it.city,
            country: it.country,
        } = body;
        it
    }
}

impl CancellationTasksBody {
    pub fn new(tasks: &CancellationTasks, currency: Currency) -> Self {
        let [cash, terminal, transfer] = tasks.payouts.map(|amount| Money { amount, currency }.into());
        Self { unreachable_order_ids: tasks.unreachable.iter().map(Into::into).collect(), cash, terminal, transfer }
    }
}

impl UnmatchedPaymentBody {
    /// Describes a payment.
    pub fn new(id: String, order_number: String, payment: UnmatchedPayment) -> Self {
        let UnmatchedPayment { account, reference, amount, begun_at, .. } = payment;
        Self { id, order_number, account, reference, amount: amount.into(), begun_at: Time::from(begun_at) }
    }
}
