//! An organisation's receipts and credit notes in a date range, with their tax totals.

use super::service::{CONCURRENCY, ReceiptService};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::spreadsheet::{Cell, Table, export_text, headers};
use crate::common::time_zones;
use crate::common::validation::order_number;
use crate::services::back_office::ledger::{LedgerPeriod, LedgerSelection};
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{
    BookedReceipt, Currency, GetBookedReceipts, GroupId, InGroup, Money, ReceiptFilter, ReceiptKind, ShowtimeId,
    TaxRate, TaxTotal,
};
use vestibule_web::Language;

/// The maximum number of documents in a date range.
const DOCUMENTS_MAX: usize = 200_000;

pub(crate) struct ReceiptJournal {
    pub(crate) period: LedgerPeriod,
    /// The documents without their lines, by booking time.
    pub(crate) receipts: Vec<BookedReceipt>,
}

/// The net, tax and gross amounts.
pub(crate) fn tax_columns(currency: Currency, total: &TaxTotal) -> [Money; 3] {
    [total.gross.saturating_sub(total.tax), total.tax, total.gross].map(|amount| Money { amount, currency })
}

/// A rate in percent, with the language's decimal separator and without the sign.
pub(crate) fn rate_text(rate: TaxRate, language: Language) -> String {
    TaxPercent::from(rate).to_string().replace('.', if language == Language::German { "," } else { "." })
}

impl ReceiptJournal {
    /// The sums by currency and rate.
    pub(crate) fn totals(&self) -> Vec<(Currency, TaxTotal)> {
        let receipts = || self.receipts.iter().map(|it| &it.receipt);
        let currencies: BTreeSet<Currency> = receipts().map(|it| it.currency).collect();
        let of_currency = |currency: Currency| {
            let taxes = receipts().filter(|it| it.currency == currency).flat_map(|it| &it.taxes);
            TaxTotal::sum(taxes).into_iter().map(move |total| (currency, total))
        };
        currencies.into_iter().flat_map(of_currency).collect()
    }

    /// An export with one row for each document and rate.
    pub(crate) fn table(&self, titles: &BTreeMap<ShowtimeId, String>, language: Language) -> Table {
        let zone = time_zones::named(Some(&self.period.zone));
        let [sale, credit_note] = ["kind-receipt", "kind-creditNote"].map(|key| export_text("receipts", key, language));
        let mut rows = Vec::new();
        for BookedReceipt { booked_at, receipt } in &self.receipts {
            let local = time_zones::local(*booked_at, &zone).unwrap_or_default();
            for total in &receipt.taxes {
                let before = [
                    local.strftime("%H:%M:%S").to_string(),
                    receipt.number.clone(),
                    if receipt.kind == ReceiptKind::Sale { sale.clone() } else { credit_note.clone() },
                ];
                let after = [
                    receipt.currency.to_string(),
                    order_number(receipt.order),
                    titles.get(&receipt.showtime).cloned().unwrap_or_else(|| receipt.showtime.to_string()),
                    receipt.corrects.join(" "),
                    receipt.order.to_string(),
                ];
                let cells = std::iter::once(Cell::Day(local.date())).chain(before.map(Cell::Text));
                let cells = cells.chain([Cell::Rate(total.rate)]);
                let cells = cells.chain(tax_columns(receipt.currency, total).map(Cell::Money));
                let issued_on = Cell::Day(time_zones::day(receipt.at, &zone));
                rows.push(cells.chain(after.map(Cell::Text)).chain([issued_on]).collect());
            }
        }
        let columns = "day time number kind rate net tax gross currency order show corrects order-id issued-on";
        let mut heads = headers("receipts", columns, language);
        heads[1] += &format!(" ({})", self.period.zone);
        Table { heads, rows, language }
    }
}

impl ReceiptService {
    /// Fails if a group is unreachable, because incomplete totals would mislead. Documents have no payment method, so
    /// that filter is ignored.
    pub(crate) async fn get_journal(
        &self,
        caller: Caller,
        span: &LedgerSelection,
    ) -> Result<ReceiptJournal, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let period = self.back_office.resolve_period(organisation, span).await?;
        let filter =
            ReceiptFilter { organisation, from: period.start, until: period.until, ..ReceiptFilter::default() };
        let groups = stream::iter(self.ctx.organisation_groups(organisation).await?);
        let mut groups = groups.map(|group| self.read_receipts(group, filter)).buffered(CONCURRENCY);
        let mut receipts = Vec::new();
        while let Some(more) = groups.try_next().await? {
            receipts.extend(more);
            if receipts.len() > DOCUMENTS_MAX {
                let reason = format!("the date range has more than {DOCUMENTS_MAX} receipts: choose a shorter range");
                return Err(out_of_bounds("from", reason));
            }
        }
        receipts.sort_by_key(|BookedReceipt { booked_at, receipt }| {
            (*booked_at, receipt.showtime, receipt.series, receipt.sequence)
        });
        Ok(ReceiptJournal { period, receipts })
    }

    /// The titles that an export shows.
    pub(crate) async fn journal_titles(&self, journal: &ReceiptJournal) -> BTreeMap<ShowtimeId, String> {
        let showtimes: BTreeSet<ShowtimeId> = journal.receipts.iter().map(|it| it.receipt.showtime).collect();
        self.back_office.showtime_titles(showtimes).await
    }

    async fn read_receipts(
        &self,
        group: GroupId,
        mut filter: ReceiptFilter,
    ) -> Result<Vec<BookedReceipt>, ServiceError> {
        let mut receipts = Vec::new();
        loop {
            let (page, next) = self.ctx.cluster.read(InGroup(group, GetBookedReceipts(filter))).await?;
            for mut booked in page {
                booked.receipt.lines = Vec::new();
                receipts.push(booked);
            }
            filter.before = next;
            if next.is_none() || receipts.len() > DOCUMENTS_MAX {
                return Ok(receipts);
            }
        }
    }
}
