//! Conversions for [`bodies::quotes`](crate::bodies::quotes).

use super::seating::Seating;
use crate::bodies::quotes::{QuoteBody, QuotedTicketBody};
use vestibule_engine::{Money, Quote, QuotedLine};

impl QuoteBody {
    /// Describes a quote. The prices of `seating` are not used.
    pub fn new(quote: &Quote, seating: Seating<'_>) -> Self {
        let money = |amount| Money { amount, ..quote.total }.into();
        let ticket = |line: &QuotedLine| QuotedTicketBody {
            seat: line.line_id.as_seat().and_then(|seat| seating.index.label(seat)).map(str::to_owned),
            area: line.line_id.as_standing().and_then(|(area, _)| seating.map.area(area)).map(|area| area.name.clone()),
            category: seating.map.category(line.category).map(|it| it.name.clone()).unwrap_or_default(),
            ticket_type: line.ticket_type.0,
            price: money(line.price),
            discount: money(line.discount),
        };
        Self {
            tickets: quote.lines.iter().map(ticket).collect(),
            total: quote.total.into(),
            cash_total: None,
            discount: quote.discount.into(),
            promo_code: quote.promo.as_ref().filter(|_| quote.uses_promo).map(|promo| promo.code.clone()),
        }
    }
}
