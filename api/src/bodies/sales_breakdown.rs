//! A showtime's sales by ticket type, promo code and tax rate.

use super::pricing::TaxPercent;
use crate::money::MoneyBody;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The response to `GET /showtimes/{id}/sales/breakdown`. Returned, voided and exchanged tickets are left out.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SalesBreakdownBody {
    pub ticket_types: Vec<TicketTypeSalesBody>,
    pub promo_codes: Vec<PromoCodeSalesBody>,
    /// The tickets of the orders that were sold at the counter.
    pub counter: TicketSalesBody,
    /// The sums of all receipts and credit notes.
    pub taxes: Vec<SalesTaxBody>,
}

/// A number of tickets and their price.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TicketSalesBody {
    pub quantity: u64,
    /// The sum of the prices, after discounts.
    pub revenue: MoneyBody,
    /// The discounts of promo codes, complimentary tickets and exchanges.
    pub discount: MoneyBody,
}

/// The sales of one ticket type in one category.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TicketTypeSalesBody {
    /// The type's number; 0 for the full price.
    pub ticket_type: u32,
    /// `null` for the full price.
    pub name: Option<String>,
    pub category: String,
    pub sales: TicketSalesBody,
}

/// The tickets of the orders that used a promo code.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PromoCodeSalesBody {
    pub code: String,
    pub sales: TicketSalesBody,
}

/// A showtime's sales at one tax rate.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SalesTaxBody {
    pub rate: TaxPercent,
    pub net: MoneyBody,
    pub tax: MoneyBody,
    pub gross: MoneyBody,
}
