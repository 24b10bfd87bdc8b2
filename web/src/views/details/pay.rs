//! More for the pages on which buyers pay.

use crate::views::{Awaited, PaymentOptions};
use serde::Serialize;

/// More for the pages on which buyers pay.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct PayDetails {
    /// When the hold ends, in milliseconds since 1970. The form sends it back.
    pub until: u64,
    /// Why the visitor's seats are no longer held, if that is known.
    pub loss: Option<Loss>,
    /// Set if the checkout shows seats that are no longer held: what the visitor can do about it.
    pub retake: Option<Retake>,
    /// The e-mail address that the buyer probably meant.
    pub meant: Option<String>,
    /// Whether the address is valid as it was typed, so that the buyer may insist on it.
    pub may_insist: bool,
    /// What the visitor has bought for this showtime.
    pub bought: Option<Bought>,
    /// How the buyer can pay. Without it there are only the test cards.
    pub ways: Option<PaymentOptions>,
    /// What the order waits for. It takes the place of the form that pays.
    pub awaited: Option<Awaited>,
    /// Whether money may still arrive for an order that has ended.
    pub may_arrive: bool,
    /// Why money has bought no tickets: `late` or `canceled`.
    pub unbought: Option<&'static str>,
    /// How a refund stands, if that is worth a word: `pending`, `failed` or `by_hand`.
    pub repayment: Option<&'static str>,
}

/// Why seats are no longer held.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Loss {
    /// Time ran out.
    Time,
    /// The buyer removed them in another tab or on another device.
    Removed,
    /// The browser has lost the cookie that says whose they are.
    Cookies,
}

/// Whether seats that are no longer held can be taken again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Retake {
    /// All of them are free.
    Free,
    /// Somebody else has at least one.
    Taken,
    /// The visitor may no longer choose seats.
    Outside,
}

/// Tickets that were paid for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Bought {
    /// How many.
    pub quantity: u32,
    /// The address at which they are shown.
    pub href: String,
}
