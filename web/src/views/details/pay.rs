//! Optional data for the payment pages.

use crate::views::{Awaited, Moment, Money, PaymentOptions};
use serde::Serialize;

/// Optional data for the payment pages.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PayDetails {
    /// When the hold ends, in milliseconds since 1970. The form sends it back.
    pub until: u64,
    /// Why the visitor's seats are no longer held, if that is known.
    pub loss: Option<Loss>,
    /// Whether the seats can be held again. Set only if the hold has ended.
    pub retake: Option<Retake>,
    /// A suggested correction of the email address.
    pub meant: Option<String>,
    /// Whether the address is valid as entered, so that the buyer may decline the correction.
    pub may_insist: bool,
    /// The visitor's existing tickets for this showtime.
    pub bought: Option<Bought>,
    /// The available payment methods. If `None`, only the test cards are offered.
    pub ways: Option<PaymentOptions>,
    /// The payment in progress, shown instead of the payment form.
    pub awaited: Option<Awaited>,
    /// Whether money may still arrive for an order that has ended.
    pub may_arrive: bool,
    /// Why a payment resulted in no tickets: `late` or `canceled`.
    pub unbought: Option<&'static str>,
    /// The refund status, if it needs explaining: `pending`, `failed` or `by_hand`.
    pub repayment: Option<&'static str>,
    /// The visitor's unpaid order for this showtime, on the queue and seat pages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unpaid: Option<UnpaidOrder>,
    /// The form that corrects the email address of an unpaid order.
    #[serde(skip_serializing_if = "OrderEmailForm::is_unused")]
    pub email_form: OrderEmailForm,
    /// The checkout's fields for ticket types and a promo code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub choices: Option<super::TicketChoices>,
    /// The lines to show instead of the view's items.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub priced: Option<super::PricedItems>,
    /// The ids of the page's showtimes that offer reduced prices at checkout.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub reduced: Vec<String>,
    /// Whether tickets can be returned: `never`, `always`, or only while somebody is on the `waitlist`. `None` if unknown.
    pub returns: Option<&'static str>,
    /// Whether the buyer has ticked the marketing consent on an earlier visit to the checkout.
    pub is_consent_ticked: bool,
}

/// An order that is awaiting payment, as other pages mention it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnpaidOrder {
    /// The URL of the order's page.
    pub href: String,
    /// The price of the whole order.
    pub total: Money,
    /// The payment deadline.
    pub pay_by: Moment,
    /// The seconds left to pay.
    pub left: u64,
}

/// The state of the form that corrects an order's email address.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderEmailForm {
    /// Whether the visitor may use the form.
    pub is_offered: bool,
    /// Whether the address was changed just now.
    pub is_saved: bool,
    /// The submitted text, if it was not accepted.
    pub rejected: Option<String>,
    /// Whether that text is an address with too many tickets.
    pub is_over_limit: bool,
    /// Whether the form was refused because only the box office can change the address.
    pub is_refused: bool,
}

impl OrderEmailForm {
    fn is_unused(&self) -> bool {
        *self == Self::default()
    }
}

/// Why seats are no longer held.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Loss {
    /// The hold expired.
    Time,
    /// The buyer removed the seats in another tab or on another device.
    Removed,
    /// The browser has lost the cookie that identifies the buyer.
    Cookies,
}

/// Whether seats that are no longer held can be taken again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Retake {
    /// All of the seats are available.
    Free,
    /// Another buyer has taken at least one of the seats.
    Taken,
    /// The visitor may no longer choose seats.
    Outside,
}

/// Tickets that were paid for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Bought {
    /// The number of tickets.
    pub quantity: u32,
    /// The URL of the tickets.
    pub href: String,
}
