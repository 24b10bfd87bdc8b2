//! The entry rules and invitation codes of a sale.

use super::InvitationCodeId;
use serde::{Deserialize, Serialize};

/// The buyers who may enter a sale.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Audience {
    /// Everybody, including guests.
    Anybody,
    /// Accounts with a confirmed email address.
    Confirmed,
    /// Buyers with an invitation code.
    Invited,
    /// Accounts of one identity provider.
    Provider,
    /// Buyers whom the organisation's shop has authenticated.
    Shop,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}

/// The entry rules of a sale.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct EntryRules {
    /// The buyers who may enter.
    pub admits: Audience,
    /// The identity provider's name, for [`Audience::Provider`].
    pub provider: Option<String>,
    /// Whether buyers must solve a challenge.
    pub proof_of_work: bool,
}

/// A partial update of entry rules. `None` fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct EntryRulesChange {
    /// The buyers who may enter.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admits: Option<Audience>,
    /// The identity provider's name, for [`Audience::Provider`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provider: Option<String>,
    /// Whether buyers must solve a challenge.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof_of_work: Option<bool>,
}

/// The invitation codes of a sale.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct InvitationCodes {
    /// The codes that this call generated.
    pub codes: Vec<String>,
    /// The number of codes.
    pub total: u64,
    /// The number of used codes.
    pub used: u64,
    /// Every code that this call added, or a page of the unused codes.
    #[serde(default)]
    pub items: Vec<InvitationCode>,
    /// The cursor of the next page, if there is one.
    pub next_cursor: Option<String>,
}

/// An invitation code.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct InvitationCode {
    /// Its id.
    pub code_id: InvitationCodeId,
    /// The code. Lists omit it, because only its hash is stored.
    pub code: Option<String>,
}

/// What the holder of an invitation code has in a sale.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct InvitationCodeUse {
    /// The code's id.
    pub code_id: InvitationCodeId,
    /// `unused`, `entered` (it moves to the next buyer who enters it) or `inUse`.
    pub state: String,
    /// The holder's queue ticket, while it has a place.
    pub ticket_id: Option<crate::TicketId>,
    /// That ticket's position, from 1, once the queue has opened.
    pub position: Option<u64>,
    /// Whether the holder has a hold without an order.
    pub has_hold: bool,
    /// Whether the holder is on the waitlist.
    pub is_on_waitlist: bool,
    /// The holder's orders that were not cancelled.
    pub order_ids: Vec<crate::OrderId>,
}

/// The access code that admits any number of buyers.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SharedCode {
    /// The code, if the sale has one.
    pub code: Option<String>,
    /// How many orders its buyers may place.
    pub max_orders: Option<u32>,
    /// The orders that count against the limit.
    pub orders: u32,
}
