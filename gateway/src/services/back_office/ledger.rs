//! An organisation's ledger: transactions in a date range, and reconciliation of provider payouts.

use super::service::BackOfficeService;
use super::totals::{Amounts, Totals};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::spreadsheet::{Cell, Table, export_text, headers};
use crate::common::time_zones;
use crate::common::validation::order_number;
use crate::services::catalogue::venues::time_zone;
use crate::services::payments::refund_routing::{is_staff_method, tender_of};
use crate::tokens::Caller;
use bytes::Bytes;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::civil::Date;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    BY_OFFSET, BY_TRANSFER, BY_WRITE_OFF, Currency, GetMovements, InGroup, LedgerFilter, LedgerLine, Millis, Money,
    MoneyMovement, OrganisationId, ShowtimeId, Timestamp, TransactionKind,
};
use vestibule_payments::bank::line_report::LineReport;
use vestibule_payments::bank::payout::{self, Comparison, ParsedPayout, Row, Verdict};
use vestibule_payments::bank::reference;
use vestibule_web::Language;

/// The maximum number of ledger lines.
const LINES_MAX: usize = 200_000;
/// How many groups or showtimes are queried concurrently.
const CONCURRENCY: usize = 8;
/// The maximum number of showtime titles looked up per ledger. Other showtimes appear by id.
const TITLES_MAX: usize = 500;
/// How far the ledger search extends before and after a payout report's date range.
const PAYOUT_MARGIN: Millis = Millis(45 * 24 * 60 * 60 * 1_000);

/// The date range and filters of a ledger request.
#[derive(Debug, Clone, Default)]
pub(crate) struct LedgerSelection {
    /// The first day. Defaults to the first of the month of `to`.
    pub(crate) from: Option<Date>,
    /// The last day. Defaults to today.
    pub(crate) to: Option<Date>,
    /// Defaults to the organisation's time zone.
    pub(crate) zone: Option<String>,
    /// Restricts the ledger to one payment method or account.
    pub(crate) method: Option<String>,
}

/// A range of days, and the times at which it starts and ends.
pub(crate) struct LedgerPeriod {
    pub(crate) from: Date,
    pub(crate) to: Date,
    pub(crate) zone: String,
    pub(in crate::services) start: Timestamp,
    /// Exclusive.
    pub(in crate::services) until: Timestamp,
}

pub(crate) struct Ledger {
    pub(crate) from: Date,
    pub(crate) to: Date,
    pub(crate) zone: String,
    /// The oldest first.
    pub(crate) movements: Vec<MoneyMovement>,
    pub(crate) titles: BTreeMap<ShowtimeId, String>,
}

/// A provider's payout report compared with the ledger.
pub(crate) struct PayoutReconciliation {
    rows: Vec<Row>,
    ledger: Vec<LedgerLine>,
    comparison: Comparison,
    pub(crate) report: LineReport,
    /// Whether the file does not give the fees of its payments.
    pub(crate) lacks_fees: bool,
}

/// A line's payment method. Payments that predate stored transactions have none and were made by card.
pub(crate) fn ledger_line_method(line: &LedgerLine) -> &str {
    if line.payment_method.is_empty() { "card" } else { &line.payment_method }
}

/// A line's kind, as named in the API and in translation keys.
pub(crate) fn ledger_line_kind(line: &LedgerLine) -> &'static str {
    match (line.kind, line.amount.amount > 0) {
        (_, true) if line.payment_method == BY_WRITE_OFF => "shortfall",
        (_, false) if line.payment_method == BY_WRITE_OFF => "writeOff",
        (TransactionKind::Payment, true) => "payment",
        (TransactionKind::Payment, false) => "reversal",
        (TransactionKind::Refund, true) if is_staff_method(&line.payment_method) => "reversal",
        (TransactionKind::Refund, false) => "refund",
        (TransactionKind::OutsideRefund, true) if line.payment_method == BY_OFFSET => "offset",
        (TransactionKind::Refund | TransactionKind::OutsideRefund, true) => "bounce",
        (TransactionKind::OutsideRefund, false) => "outsideRefund",
        (TransactionKind::Dispute, false) => "dispute",
        (TransactionKind::Dispute, true) => "disputeWon",
    }
}

/// The organisation's or provider's reference for a line. An imported transfer, or one without a note, has the payment
/// reference of its order.
pub(crate) fn ledger_line_reference(line: &LedgerLine) -> String {
    let is_transfer = line.kind == TransactionKind::Payment && line.payment_method == BY_TRANSFER;
    if is_transfer && (line.memo.is_empty() || !line.reference.is_empty()) {
        format!("{} {}", reference::of(line.order), line.memo).trim_end().to_owned()
    } else if is_staff_method(&line.payment_method) {
        line.memo.clone()
    } else if line.charge.is_empty() {
        line.reference.clone()
    } else {
        line.charge.clone()
    }
}

/// The sums of some ledger lines in one currency.
#[derive(Debug, Clone, Copy)]
pub(crate) struct LedgerTotals {
    /// The received, refunded, charged back and net amounts.
    pub(crate) columns: [Money; 4],
    /// No part of the columns, because a write-off moves no money.
    pub(crate) written_off: Money,
}

fn ledger_totals(totals: Totals, currency: Currency) -> LedgerTotals {
    let Amounts { gross, refunded, withdrawn, net, .. } = Totals { written_off: 0, ..totals }.amounts(currency);
    let net = Money { amount: net.amount.saturating_sub(withdrawn.amount), currency };
    let written_off = Money { amount: totals.written_off, currency };
    LedgerTotals { columns: [gross, refunded, withdrawn, net], written_off }
}

impl Ledger {
    /// Selects the same days, even after midnight has passed.
    pub(crate) fn selection(&self) -> LedgerSelection {
        LedgerSelection { from: Some(self.from), to: Some(self.to), zone: Some(self.zone.clone()), method: None }
    }

    /// The sums by currency and payment method. The method `None` is the total across all methods.
    pub(crate) fn sums(&self) -> BTreeMap<(Currency, Option<&str>), LedgerTotals> {
        let mut sums = BTreeMap::<_, Totals>::new();
        for MoneyMovement { line, .. } in &self.movements {
            for method in [None, Some(ledger_line_method(line))] {
                *sums.entry((line.amount.currency, method)).or_default() += Totals::of_line(line);
            }
        }
        sums.into_iter().map(|(key, totals)| (key, ledger_totals(totals, key.0))).collect()
    }

    /// Builds the export.
    pub(crate) fn table(&self, language: Language) -> Table {
        let zone = time_zones::named(Some(&self.zone));
        let mut words = BTreeMap::new();
        let rows = self.movements.iter().map(|MoneyMovement { line, recorded_at }| {
            let local = time_zones::local(line.at, &zone).unwrap_or_default();
            let kind = ledger_line_kind(line);
            let sums = ledger_totals(Totals::of_line(line), line.amount.currency);
            let title = self.titles.get(&line.showtime).cloned().unwrap_or_else(|| line.showtime.to_string());
            let recorded_on = time_zones::day(*recorded_at, &zone);
            let mut what =
                words.entry(kind).or_insert_with(|| export_text("ledger", &format!("kind-{kind}"), language)).clone();
            // A cash-up lists only what was entered on its own day.
            if tender_of(&line.payment_method).is_some() && recorded_on != local.date() {
                what = format!("{what} ({})", export_text("ledger", "not-in-cash-up", language));
            }
            let texts = [local.strftime("%H:%M:%S").to_string(), ledger_line_method(line).to_owned(), what];
            let ids = [
                line.amount.currency.to_string(),
                order_number(line.order),
                title,
                ledger_line_reference(line),
                line.id.to_string(),
                line.order.to_string(),
            ];
            let cells = std::iter::once(Cell::Day(local.date())).chain(texts.map(Cell::Text));
            let cells = cells.chain(sums.columns.map(Cell::Money)).chain(ids.map(Cell::Text));
            cells.chain([Cell::Money(sums.written_off), Cell::Day(recorded_on)]).collect()
        });
        let columns = "day time method kind paid refunded withdrawn net currency order show reference id order-id written-off recorded-on";
        let mut heads = headers("ledger", columns, language);
        heads[1] += &format!(" ({})", self.zone);
        Table { rows: rows.collect(), heads, language }
    }
}

impl BackOfficeService {
    /// Applies the defaults of a date range.
    pub(in crate::services) async fn resolve_period(
        &self,
        organisation: OrganisationId,
        span: &LedgerSelection,
    ) -> Result<LedgerPeriod, ServiceError> {
        let name = match &span.zone {
            Some(name) => time_zone(name)?,
            None => self.ctx.organisation_time_zone(organisation).await?.unwrap_or_else(|| "UTC".to_owned()),
        };
        let zone = time_zones::named(Some(&name));
        let to = span.to.unwrap_or_else(|| time_zones::day(self.ctx.clock.now(), &zone));
        let from = span.from.unwrap_or(to.first_of_month());
        if from > to {
            return Err(out_of_bounds("from", "must not be after the end of the date range"));
        }
        let begin = |day: Date| time_zones::instant(day.at(0, 0, 0, 0), &zone);
        let until =
            to.tomorrow().ok().and_then(begin).unwrap_or(Timestamp(if to.year() < 1971 { 0 } else { u64::MAX }));
        Ok(LedgerPeriod { from, to, zone: name, start: begin(from).unwrap_or_default(), until })
    }

    pub(crate) async fn get_ledger(&self, caller: Caller, span: &LedgerSelection) -> Result<Ledger, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let LedgerPeriod { from, to, zone, start, until } = self.resolve_period(organisation, span).await?;
        let mut movements = self.money_movements(organisation, start, until).await?;
        movements.retain(|it| span.method.as_deref().is_none_or(|method| method == ledger_line_method(&it.line)));
        let showtimes: BTreeSet<ShowtimeId> = movements.iter().map(|it| it.line.showtime).collect();
        let titles = self.showtime_titles(showtimes).await;
        Ok(Ledger { from, to, zone, movements, titles })
    }

    /// The title and start of each showtime that can be read, for exports.
    pub(in crate::services) async fn showtime_titles(&self, ids: BTreeSet<ShowtimeId>) -> BTreeMap<ShowtimeId, String> {
        let titles = stream::iter(ids).take(TITLES_MAX).map(|id| self.ledger_showtime_title(id)).buffered(CONCURRENCY);
        titles.filter_map(std::future::ready).collect().await
    }

    async fn ledger_showtime_title(&self, id: ShowtimeId) -> Option<(ShowtimeId, String)> {
        let showtime = self.ctx.cache.showtime(id).await.ok()?;
        let cached_event = self.ctx.cached_event(showtime.info.event).await.ok()?;
        let starts =
            time_zones::local(showtime.starts_at(), &time_zones::named(cached_event.zone(showtime.info.venue)))?;
        Some((id, format!("{}, {}", cached_event.event.details.title, starts.strftime("%Y-%m-%d %H:%M"))))
    }

    /// The ledger lines of the organisation's groups, oldest first. Fails if one is unreachable, because an incomplete ledger
    /// would mislead.
    async fn money_movements(
        &self,
        organisation: OrganisationId,
        from: Timestamp,
        until: Timestamp,
    ) -> Result<Vec<MoneyMovement>, ServiceError> {
        let of_group = async |group| {
            let mut filter = LedgerFilter { organisation, from, until, before: None };
            let mut lines = Vec::new();
            loop {
                let (page, next) = self.ctx.cluster.read(InGroup(group, GetMovements(filter))).await?;
                lines.extend(page);
                filter.before = next;
                if next.is_none() || lines.len() > LINES_MAX {
                    return Ok::<_, ServiceError>(lines);
                }
            }
        };
        let mut groups =
            stream::iter(self.ctx.organisation_groups(organisation).await?).map(of_group).buffered(CONCURRENCY);
        let mut lines = Vec::new();
        while let Some(more) = groups.try_next().await? {
            lines.extend(more);
            if lines.len() > LINES_MAX {
                return Err(out_of_bounds(
                    "from",
                    format!("the date range has more than {LINES_MAX} lines: choose a shorter range"),
                ));
            }
        }
        lines.sort_by_key(|it| (it.line.at, it.line.order));
        Ok(lines)
    }

    /// Compares a provider's payout list with the ledger. Changes nothing.
    pub(crate) async fn compare_payout(
        &self,
        caller: Caller,
        file: Bytes,
    ) -> Result<PayoutReconciliation, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let parsed = self.ctx.file_pool.run(move || payout::parse(&file)).await?;
        let ParsedPayout { rows, report, lacks_fees } = parsed.map_err(ServiceError::BadStatement)?;
        let days =
            || rows.iter().filter_map(|row| time_zones::instant(row.day?.at(0, 0, 0, 0), &time_zones::named(None)));
        let from = days().min().map_or(Timestamp(0), |first| Timestamp(first.0.saturating_sub(PAYOUT_MARGIN.0)));
        let until = days().max().map_or(Timestamp(u64::MAX), |last| last + PAYOUT_MARGIN);
        let movements = self.money_movements(organisation, from, until).await?;
        let mut ledger: Vec<LedgerLine> = movements.into_iter().map(|it| it.line).collect();
        // Rows can match by order, and a provider never sees the money that an order moved at the counter, or a write-off.
        ledger.retain(|line| tender_of(&line.payment_method).is_none() && line.payment_method != BY_WRITE_OFF);
        self.ctx
            .file_pool
            .run(move || PayoutReconciliation {
                comparison: payout::compare(&rows, &ledger),
                rows,
                ledger,
                report,
                lacks_fees,
            })
            .await
    }
}

/// A payout row with the ledger line that it matches.
pub(crate) struct PayoutMatch<'a> {
    pub(crate) row: &'a Row,
    /// The match status, as named in the API and in translation keys.
    pub(crate) result: &'static str,
    pub(crate) line: Option<&'a LedgerLine>,
}

impl PayoutReconciliation {
    /// Each payout row with its match status and its ledger line.
    pub(crate) fn compared(&self) -> impl Iterator<Item = PayoutMatch<'_>> {
        self.rows.iter().zip(&self.comparison.verdicts).map(|(row, verdict)| match *verdict {
            Verdict::Same(at) => PayoutMatch { row, result: "same", line: self.ledger.get(at) },
            Verdict::Differs(at) => PayoutMatch { row, result: "differs", line: self.ledger.get(at) },
            Verdict::Unknown => PayoutMatch { row, result: "unknown", line: None },
            Verdict::OfAccount => PayoutMatch { row, result: "account", line: None },
        })
    }

    /// The ledger lines that are missing from the payout report.
    pub(crate) fn missing(&self) -> impl Iterator<Item = &LedgerLine> {
        self.comparison.missing.iter().filter_map(|&at| self.ledger.get(at))
    }

    /// Gross, fees and net of the whole list, for each currency.
    pub(crate) fn sums(&self) -> Vec<[Money; 3]> {
        let mut sums = BTreeMap::<Currency, (i64, i64)>::new();
        for Row { gross, fee, .. } in self.rows.iter().filter(|row| !row.is_of_account || row.fee.amount != 0) {
            let sum = &mut sums.entry(gross.currency).or_default().0;
            *sum = sum.saturating_add(gross.amount);
            let sum = &mut sums.entry(fee.currency).or_default().1;
            *sum = sum.saturating_add(fee.amount);
        }
        let money = |(currency, (gross, fee)): (_, (i64, i64))| {
            [gross, fee, gross.saturating_sub(fee)].map(|amount| Money { amount, currency })
        };
        sums.into_iter().map(money).collect()
    }
}
