//! The receipts on the order pages and the finance page.

use super::view_models::{moment, money, order_number};
use crate::cache::Showtime;
use crate::common::time_zones;
use crate::services::AppState;
use crate::services::{ReceiptJournal, rate_text, tax_columns};
use vestibule_engine::{INVOICE_CORRECTIONS_MAX, Money, OrderState, OrderView, ReceiptKind, TaxReceipt, Timestamp};
use vestibule_web::Language;
use vestibule_web::views::{Forms, Moment, OrderLink, OrderReceiptsView, ReceiptJournalView, ReceiptRow, TaxRow};

/// The form fields of a billing address, each with its name in the API.
pub(crate) const BILLING_FIELDS: [(&str, &str); 3] =
    [("billingName", "name"), ("billingAddress", "address"), ("billingTaxId", "taxId")];
/// The maximum number of documents on the finance page.
const ROWS_MAX: usize = 100;

/// The time `at`, if it is not on the day of `booked_at`.
pub(crate) fn moment_if_other_day(at: Timestamp, booked_at: Timestamp, zone: &str) -> Option<Moment> {
    let day = |at| time_zones::day(at, &time_zones::named(Some(zone)));
    (day(at) != day(booked_at)).then(|| moment(at, Some(zone)))
}

fn row(receipt: &TaxReceipt, zone: Option<&str>) -> ReceiptRow {
    ReceiptRow {
        number: receipt.number.clone(),
        is_credit_note: receipt.kind == ReceiptKind::CreditNote,
        at: moment(receipt.at, zone),
        issued_at: None,
        order: OrderLink { id: receipt.order.to_string(), number: order_number(receipt.order) },
        amount: money(Money { amount: receipt.gross(), currency: receipt.currency }),
    }
}

/// An order's documents for its page at `base`. `forms` has the input of a rejected form. `None` if there are no documents,
/// or they cannot be read.
pub(crate) async fn receipts_view(
    app: &AppState,
    order: &OrderView,
    showtime: &Showtime,
    base: String,
    zone: Option<&str>,
    forms: Forms,
) -> Option<Box<OrderReceiptsView>> {
    if !app.ctx.pricing_options(showtime).await.is_ok_and(|options| options.tax.is_some()) {
        return None;
    }
    let found = app.receipts.get_order_receipts(order).await.ok()?;
    if found.receipts.is_empty() && order.state != OrderState::PendingPayment {
        return None;
    }
    let mut view = OrderReceiptsView {
        base,
        rows: found.receipts.iter().map(|(receipt, _)| row(receipt, zone)).collect(),
        billing: Vec::new(),
        can_change: found.invoice.as_ref().is_none_or(|invoice| invoice.corrections < INVOICE_CORRECTIONS_MAX),
        forms,
    };
    if let Some(invoice) = found.invoice {
        let values = [invoice.billing.name, invoice.billing.address, invoice.billing.tax_id];
        view.billing = values.iter().flat_map(|value| value.lines()).map(str::to_owned).collect();
        for ((field, _), value) in BILLING_FIELDS.into_iter().zip(values) {
            view.forms.values.entry(field.to_owned()).or_insert(value);
        }
        for (field, value) in
            super::address_form::values(app.receipts.get_postal_address(order).await.ok().flatten(), "billing")
        {
            view.forms.values.entry(field).or_insert(value);
        }
    }
    Some(Box::new(view))
}

/// `None` if there are no documents.
pub(crate) fn journal_view(journal: &ReceiptJournal, language: Language) -> Option<Box<ReceiptJournalView>> {
    let period = &journal.period;
    let mut view = Box::<ReceiptJournalView>::default();
    view.query = format!("from={}&to={}", period.from, period.to);
    for (currency, total) in journal.totals() {
        let [net, tax, gross] = tax_columns(currency, &total).map(money);
        view.totals.push(TaxRow { rate: rate_text(total.rate, language), net, tax, gross });
    }
    let booked_row = |booked: &vestibule_engine::BookedReceipt| ReceiptRow {
        at: moment(booked.booked_at, Some(&period.zone)),
        issued_at: moment_if_other_day(booked.receipt.at, booked.booked_at, &period.zone),
        ..row(&booked.receipt, Some(&period.zone))
    };
    view.rows = journal.receipts.iter().rev().take(ROWS_MAX).map(booked_row).collect();
    view.count = journal.receipts.len() as u64;
    (view.count > 0).then_some(view)
}
