//! Conversions for [`bodies::sales_breakdown`](crate::bodies::sales_breakdown).

use crate::bodies::pricing::TaxPercent;
use crate::bodies::sales_breakdown::{
    PromoCodeSalesBody, SalesBreakdownBody, SalesTaxBody, TicketSalesBody, TicketTypeSalesBody,
};
use crate::money::MoneyBody;
use vestibule_engine::{Currency, Money, SalesBreakdown, SeatMap, TicketType};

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
            rate: TaxPercent::from(it.rate),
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
