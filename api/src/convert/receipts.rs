//! Conversions for [`bodies::receipts`](crate::bodies::receipts).

use crate::bodies::pricing::TaxPercent;
use crate::bodies::receipts::{
    BillingAddressBody, BillingAddressInput, TaxReceiptBody, TaxSettingsBody, TaxSumBody, TaxTermsBody, TaxTermsInput,
};
use crate::ids::ShowtimeId;
use crate::time::Time;
use vestibule_engine::{BillingAddress, Currency, Money, OrderId, ReceiptKind, TaxReceipt, TaxTerms, TaxTotal};

impl From<TaxTermsInput> for TaxTerms {
    fn from(TaxTermsInput { seller, address, tax_id, prefix, rate, .. }: TaxTermsInput) -> Self {
        Self { seller, address, tax_id: tax_id.unwrap_or_default(), prefix, rate: rate.into() }
    }
}

impl TaxSettingsBody {
    pub fn new(terms: Option<TaxTerms>, showtimes_behind: Vec<ShowtimeId>) -> Self {
        let terms = terms.map(|TaxTerms { seller, address, tax_id, prefix, rate }| TaxTermsBody {
            seller,
            address,
            tax_id,
            prefix,
            rate: TaxPercent::from(rate),
            postal_address: None,
            exemption_note: None,
        });
        Self { terms, showtimes_behind, missing: Vec::new() }
    }
}

impl TaxSumBody {
    pub fn new(currency: Currency, total: &TaxTotal) -> Self {
        let [net, tax, gross] = [total.gross.saturating_sub(total.tax), total.tax, total.gross]
            .map(|amount| Money { amount, currency }.into());
        Self { rate: TaxPercent::from(total.rate), net, tax, gross }
    }
}

impl From<&TaxReceipt> for TaxReceiptBody {
    fn from(receipt: &TaxReceipt) -> Self {
        Self {
            number: receipt.number.clone(),
            kind: if receipt.kind == ReceiptKind::Sale { "receipt" } else { "creditNote" }.to_owned(),
            issued_at: Time::from(receipt.at),
            booked_at: None,
            order_id: receipt.order.into(),
            showtime_id: receipt.showtime.into(),
            gross: Money { amount: receipt.gross(), currency: receipt.currency }.into(),
            taxes: receipt.taxes.iter().map(|total| TaxSumBody::new(receipt.currency, total)).collect(),
            corrects: receipt.corrects.clone(),
        }
    }
}

impl From<&vestibule_engine::BookedReceipt> for TaxReceiptBody {
    fn from(booked: &vestibule_engine::BookedReceipt) -> Self {
        Self { booked_at: Some(Time::from(booked.booked_at)), ..Self::from(&booked.receipt) }
    }
}

impl From<BillingAddressInput> for BillingAddress {
    fn from(BillingAddressInput { name, address, tax_id, .. }: BillingAddressInput) -> Self {
        Self { name, address, tax_id: tax_id.unwrap_or_default() }
    }
}

impl BillingAddressBody {
    pub fn new(order: OrderId, BillingAddress { name, address, tax_id }: BillingAddress) -> Self {
        Self { order_id: order.into(), name, address, tax_id, postal_address: None }
    }
}
