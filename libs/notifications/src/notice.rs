//! The parts of an email that state what a buyer owes or is owed. Organisations cannot customise them.

use crate::booking_details::BookingDetails;
use vestibule_engine::Timestamp;

/// A bank transfer that the buyer has yet to make.
#[derive(Debug, Clone)]
pub(crate) struct PendingTransfer {
    pub(crate) amount: String,
    pub(crate) pay_by: Timestamp,
    pub(crate) account: Vec<(&'static str, String)>,
    /// The reserved seats and standing places.
    pub(crate) places: Vec<String>,
    /// The payload of the QR code for banking apps.
    pub(crate) code: Option<String>,
}

/// Money that the buyer gets back.
#[derive(Debug, Clone)]
pub(crate) struct Repayment {
    pub(crate) amount: String,
    pub(crate) route: RepaymentRoute,
    /// Whether `amount` is the order's total, part of which another email may have announced.
    pub(crate) is_total: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RepaymentRoute {
    /// The payment provider sends it at once.
    Provider,
    /// Staff have yet to transfer it.
    Manual,
    /// The buyer paid some or all of it at the counter, and collects that part there.
    Counter,
    /// A dispute or an external refund may already have returned it.
    Withdrawn,
}

/// An email without a customisable template.
#[derive(Debug, Clone)]
pub(crate) struct Notice {
    /// The middle of the Fluent keys `email-…-subject`, `-head` and `-text`.
    pub(crate) name: &'static str,
    /// Localised sentences that follow the text.
    pub(crate) lines: Vec<String>,
    pub(crate) transfer: Option<PendingTransfer>,
    /// Whether the email includes the tickets that remain valid.
    pub(crate) shows_tickets: bool,
}

impl PendingTransfer {
    pub(crate) fn sentence(&self, booking: &BookingDetails) -> String {
        let words = booking.words();
        let show = &booking.show;
        let when = words.zoned_date(&booking.local_time(self.pay_by.min(show.starts_at)));
        words.say("email-transfer-by", &[("amount", &self.amount), ("when", &when)])
    }
}

impl Repayment {
    pub(crate) fn sentence(&self, booking: &BookingDetails) -> String {
        let key = match self.route {
            RepaymentRoute::Provider => "email-back",
            RepaymentRoute::Manual => "email-back-manual",
            RepaymentRoute::Counter => "email-back-counter",
            RepaymentRoute::Withdrawn => "email-back-withdrawn",
        };
        let words = booking.words();
        let sentence = words.say(key, &[("amount", &self.amount), ("house", &booking.organisation.name)]);
        if self.is_total { format!("{sentence} {}", words.word("email-back-total")) } else { sentence }
    }
}
