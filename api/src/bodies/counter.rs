//! Counter sales and seat exchanges.

use crate::bodies::quotes::{QuoteBody, TicketChoice};
use crate::ids::{HoldId, PassId};
use crate::money::{MoneyBody, MoneyInput};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A counter hold with its ticket types and promo code.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CounterQuoteInput {
    pub hold_id: HoldId,
    /// The ticket types. Other places get the current tier, or else the full price.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub tickets: Vec<TicketChoice>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
}

/// A sale at the counter.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CounterSaleInput {
    /// A counter hold.
    pub hold_id: HoldId,
    /// The ticket types. Other places get the current tier, or else the full price.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub tickets: Vec<TicketChoice>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
    /// The quoted total.
    pub expected_total: MoneyInput,
    pub method: CounterSaleMethod,
    /// With `invoice`: the payment deadline. By default that of a bank transfer, or else 14 days, but no later than the
    /// start of the showtime.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pay_by: Option<Time>,
    /// The address that the tickets are sent to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The customer's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// How a counter sale is paid. An invoiced order has no valid passes until its bank transfer is recorded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum CounterSaleMethod {
    Cash,
    Terminal,
    Invoice,
}

/// Complimentary tickets.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ComplimentarySaleInput {
    /// A counter hold.
    pub hold_id: HoldId,
    /// The ticket types. Other places get the current tier, or else the full price.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub tickets: Vec<TicketChoice>,
    /// The quoted total, which is waived.
    pub expected_total: MoneyInput,
    /// Why the tickets are free.
    #[schema(min_length = 1, max_length = 200)]
    pub reason: String,
    /// The address that the tickets are sent to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The guest's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// Passes of an order, and the counter hold whose places would replace them.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ExchangeQuoteInput {
    /// 1 to 100 unused passes that the buyer has.
    #[schema(min_items = 1, max_items = 100)]
    pub pass_ids: Vec<PassId>,
    /// A counter hold in the order's showtime.
    pub hold_id: HoldId,
    /// The types of the new tickets. Other places keep the type of the ticket that they replace, if it is on sale.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub tickets: Vec<TicketChoice>,
}

/// An exchange of seats.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ExchangeInput {
    /// 1 to 100 unused passes that the buyer has.
    #[schema(min_items = 1, max_items = 100)]
    pub pass_ids: Vec<PassId>,
    /// A counter hold in the order's showtime.
    pub hold_id: HoldId,
    /// The types of the new tickets. Other places keep the type of the ticket that they replace, if it is on sale.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub tickets: Vec<TicketChoice>,
    /// The quoted difference, also if it is waived.
    pub expected_difference: MoneyInput,
    pub settlement: ExchangeSettlement,
    /// Why money is waived or paid out, for the audit log.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub reason: Option<String>,
}

/// What happens to the difference: `cash` and `terminal` take it or pay it out at the counter, `refund` makes a negative
/// one due like any refund, and `waive` moves no money.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum ExchangeSettlement {
    Cash,
    Terminal,
    Refund,
    Waive,
}

/// The price of an exchange.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ExchangeQuoteBody {
    /// The new tickets. The order's promo code applies again, but an earlier waiver does not.
    pub quote: QuoteBody,
    /// The price of the old tickets.
    pub old_total: MoneyBody,
    /// Positive if the customer owes it, negative if the customer gets it back.
    pub difference: MoneyBody,
    /// The difference in cash, if the currency's smallest coin requires rounding. Only at the counter.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub cash_difference: Option<MoneyBody>,
}
