//! Conversions for [`bodies::counter`](crate::bodies::counter).

use super::seating::Seating;
use crate::bodies::counter::{CounterSaleMethod, ExchangeQuoteBody, ExchangeSettlement};
use crate::bodies::quotes::QuoteBody;
use vestibule_engine::{ExchangeQuote, Settlement, Tender};

impl CounterSaleMethod {
    /// How the money changes hands. `None` for an invoice.
    pub const fn tender(self) -> Option<Tender> {
        match self {
            Self::Cash => Some(Tender::Cash),
            Self::Terminal => Some(Tender::Terminal),
            Self::Invoice => None,
        }
    }
}

impl From<ExchangeSettlement> for Settlement {
    fn from(settlement: ExchangeSettlement) -> Self {
        match settlement {
            ExchangeSettlement::Cash => Self::Now(Tender::Cash),
            ExchangeSettlement::Terminal => Self::Now(Tender::Terminal),
            ExchangeSettlement::Refund => Self::Refund,
            ExchangeSettlement::Waive => Self::Waive,
        }
    }
}

impl ExchangeQuoteBody {
    /// Describes a quote. The prices of `seating` are not used.
    pub fn new(quote: &ExchangeQuote, seating: Seating<'_>) -> Self {
        let old_total = quote.old.into();
        let difference = quote.difference.into();
        Self { quote: QuoteBody::new(&quote.new, seating), old_total, difference, cash_difference: None }
    }
}
