//! A showtime's sales by ticket type, promo code and tax rate.

use super::pricing::TaxPercent;
use crate::money::MoneyBody;
use serde::Serialize;
use utoipa::ToSchema;
use vestibule_engine::{Currency, Money, SalesBreakdown, SeatMap, TicketType};

/// The response to `GET /showtimes/{id}/sales/breakdown`. Returned, voided and exchanged tickets are left out.
#[derive(Debug, Serialize, ToSchema)]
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
#[derive(Debug, Serialize, ToSchema)]
pub struct TicketSalesBody {
    pub quantity: u64,
    /// The sum of the prices, after discounts.
    pub revenue: MoneyBody,
    /// The discounts of promo codes, complimentary tickets and exchanges.
    pub discount: MoneyBody,
}

/// The sales of one ticket type in one category.
#[derive(Debug, Serialize, ToSchema)]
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
#[derive(Debug, Serialize, ToSchema)]
pub struct PromoCodeSalesBody {
    pub code: String,
    pub sales: TicketSalesBody,
}

/// A showtime's sales at one tax rate.
#[derive(Debug, Serialize, ToSchema)]
pub struct SalesTaxBody {
    pub rate: TaxPercent,
    pub net: MoneyBody,
    pub tax: MoneyBody,
    pub gross: MoneyBody,
}

impl SalesBreakdownBody {
    /// Describes the sales of a showtime with these ticket types and this seat map.
    pub fn new(sold: &SalesBreakdown, types: &[TicketType], map: &SeatMap, currency: Currency) -> Self {
        let money = |amount: i64| MoneyBody::from(Money { amount, currency });
        let sales = |it: &vestibule_engine::TypeSales| TicketSalesBody {
            quantity: it.quantity,
            revenue: money(it.revenue),
            discount: money(it.discount),
        };
        let ticket_types = sold.by_type.iter().map(|(&(id, category), sums)| TicketTypeSalesBody {
            ticket_type: id.0.into(),
            name: id.find_in(types).map(|it| it.name.clone()),
            category: map.categories.get(usize::from(category.0)).map(|it| it.name.clone()).unwrap_or_default(),
            sales: sales(sums),
        });
        let promo_codes =
            sold.by_promo_code.iter().map(|(code, sums)| PromoCodeSalesBody { code: code.clone(), sales: sales(sums) });
        let taxes = sold.taxes.iter().map(|it| SalesTaxBody {
            rate: TaxPercent(it.rate),
            net: money(it.gross.saturating_sub(it.tax)),
            tax: money(it.tax),
            gross: money(it.gross),
        });
        Self {
            ticket_types: ticket_types.collect(),
            promo_codes: promo_codes.collect(),
            counter: sales(&sold.at_counter),
            taxes: taxes.collect(),
        }
    }
}
