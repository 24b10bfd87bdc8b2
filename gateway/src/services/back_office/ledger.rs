//! An organisation's ledger: transactions in a date range, outstanding refunds, and reconciliation of provider payouts.

use super::service::BackOfficeService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::spreadsheet::{Cell, Table, export_text, headers};
use crate::common::time_zones;
use crate::common::validation::order_number;
use crate::services::catalogue::venues::time_zone;
use crate::services::payments::refund_processing::{NextRefundStatus, OFFSET_METHOD};
use crate::tokens::Caller;
use bytes::Bytes;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::civil::Date;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Currency, GroupId, LedgerFilter, LedgerLine, Millis, Money, MoneyFilter, OrderId, OrderState, OrganisationId,
    ShowtimeId, Timestamp, TransactionKind,
};
use vestibule_payments::bank::payout::{self, Comparison, Row, Verdict};
use vestibule_web::Language;

/// The maximum number of ledger lines, and of outstanding refunds.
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

/// Totals for one payment method and currency, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct PaymentMethodTotals {
    pub(crate) paid: i64,
    /// Net of bounced refunds.
    pub(crate) refunded: i64,
    /// Disputes and external refunds. Showtime reports do not include these.
    pub(crate) withdrawn: i64,
}

pub(crate) struct Ledger {
    pub(crate) from: Date,
    pub(crate) to: Date,
    pub(crate) zone: String,
    /// The oldest first.
    pub(crate) lines: Vec<LedgerLine>,
    pub(crate) titles: BTreeMap<ShowtimeId, String>,
}

/// An order with a refund due.
pub(crate) struct OutstandingRefund {
    pub(crate) order: OrderId,
    pub(crate) email: String,
    pub(crate) amount: Money,
    pub(crate) repayment: NextRefundStatus,
    /// Whether the amount is a partial payment on an order that awaits the balance.
    pub(crate) is_partial_payment: bool,
}

/// A provider's payout report compared with the ledger.
pub(crate) struct PayoutReconciliation {
    rows: Vec<Row>,
    ledger: Vec<LedgerLine>,
    comparison: Comparison,
}

/// A line's payment method. Payments that predate stored transactions have none and were made by card.
pub(crate) fn ledger_line_method(line: &LedgerLine) -> &str {
    if line.way.is_empty() { "card" } else { &line.way }
}

/// A line's kind, as named in the API and in translation keys.
pub(crate) fn ledger_line_kind(line: &LedgerLine) -> &'static str {
    match (line.kind, line.amount.amount > 0) {
        (TransactionKind::Payment, _) => "payment",
        (TransactionKind::Refund, false) => "refund",
        (TransactionKind::OutsideRefund, true) if line.way == OFFSET_METHOD => "offset",
        (TransactionKind::Refund | TransactionKind::OutsideRefund, true) => "bounce",
        (TransactionKind::OutsideRefund, false) => "outsideRefund",
        (TransactionKind::Dispute, false) => "dispute",
        (TransactionKind::Dispute, true) => "disputeWon",
    }
}

/// The organisation's or provider's reference for a line.
pub(crate) fn ledger_line_reference(line: &LedgerLine) -> &str {
    match &*line.way {
        vestibule_engine::BY_TRANSFER | "cash" => &line.memo,
        _ if line.charge.is_empty() => &line.reference,
        _ => &line.charge,
    }
}

impl PaymentMethodTotals {
    fn add(&mut self, line: &LedgerLine) {
        let amount = line.amount.amount;
        match line.kind {
            TransactionKind::Payment => self.paid = self.paid.saturating_add(amount),
            TransactionKind::Refund => self.refunded = self.refunded.saturating_sub(amount),
            TransactionKind::Dispute | TransactionKind::OutsideRefund => {
                self.withdrawn = self.withdrawn.saturating_sub(amount)
            }
        }
    }

    /// The paid, refunded, withdrawn and net amounts.
    pub(crate) fn money(self, currency: Currency) -> [Money; 4] {
        let net = self.paid.saturating_sub(self.refunded).saturating_sub(self.withdrawn);
        [self.paid, self.refunded, self.withdrawn, net].map(|amount| Money { amount, currency })
    }
}

impl Ledger {
    /// Totals by currency and payment method. The method `None` is the total across all methods.
    pub(crate) fn sums(&self) -> BTreeMap<(Currency, Option<&str>), PaymentMethodTotals> {
        let mut sums = BTreeMap::<_, PaymentMethodTotals>::new();
        for line in &self.lines {
            for method in [None, Some(ledger_line_method(line))] {
                sums.entry((line.amount.currency, method)).or_default().add(line);
            }
        }
        sums
    }

    /// Builds an export table with the same labels as the page.
    pub(crate) fn table(&self, language: Language) -> Table {
        let (zone, mut words) = (time_zones::named(Some(&self.zone)), BTreeMap::new());
        let rows = self.lines.iter().map(|line| {
            let (local, kind) = (time_zones::local(line.at, &zone).unwrap_or_default(), ledger_line_kind(line));
            let mut sums = PaymentMethodTotals::default();
            sums.add(line);
            let title = self.titles.get(&line.showtime).cloned().unwrap_or_else(|| line.showtime.to_string());
            let texts = [
                local.strftime("%H:%M:%S").to_string(),
                ledger_line_method(line).to_owned(),
                words.entry(kind).or_insert_with(|| export_text("ledger", &format!("kind-{kind}"), language)).clone(),
            ];
            let ids = [
                line.amount.currency.to_string(),
                order_number(line.order),
                title,
                ledger_line_reference(line).to_owned(),
                line.id.to_string(),
            ];
            let cells = std::iter::once(Cell::Day(local.date())).chain(texts.map(Cell::Text));
            cells.chain(sums.money(line.amount.currency).map(Cell::Money)).chain(ids.map(Cell::Text)).collect()
        });
        let columns = "day time method kind paid refunded withdrawn net currency order show reference id";
        let mut heads = headers("ledger", columns, language);
        heads[1] += &format!(" ({})", self.zone);
        Table { rows: rows.collect(), heads, language }
    }
}

impl BackOfficeService {
    pub(crate) async fn get_ledger(&self, caller: Caller, span: &LedgerSelection) -> Result<Ledger, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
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
        let mut lines = self.ledger_lines(organisation, begin(from).unwrap_or_default(), until).await?;
        lines.retain(|line| span.method.as_deref().is_none_or(|method| method == ledger_line_method(line)));
        let showtimes: BTreeSet<ShowtimeId> = lines.iter().map(|line| line.showtime).collect();
        let titles =
            stream::iter(showtimes).take(TITLES_MAX).map(|id| self.ledger_showtime_title(id)).buffered(CONCURRENCY);
        let titles = titles.filter_map(std::future::ready).collect().await;
        Ok(Ledger { from, to, zone: name, lines, titles })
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
    async fn ledger_lines(
        &self,
        organisation: OrganisationId,
        from: Timestamp,
        until: Timestamp,
    ) -> Result<Vec<LedgerLine>, ServiceError> {
        let of_group = async |group| {
            let (mut filter, mut lines) = (LedgerFilter { organisation, from, until, before: None }, Vec::new());
            loop {
                let (page, next) = self.ctx.cluster.ledger(group, filter).await?;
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
        // An offset refund moves no money: it reclassifies an earlier withdrawal as a refund.
        let counterpart = |line: &LedgerLine| {
            let amount = Money { amount: -line.amount.amount, ..line.amount };
            LedgerLine { kind: TransactionKind::OutsideRefund, amount, ..line.clone() }
        };
        lines.extend(lines.iter().filter(|line| line.way == OFFSET_METHOD).map(counterpart).collect::<Vec<_>>());
        lines.sort_by_key(|line| (line.at, line.order));
        Ok(lines)
    }

    /// The orders of the caller's organisation that have a refund due.
    pub(crate) async fn list_outstanding_refunds(
        &self,
        caller: Caller,
    ) -> Result<Vec<OutstandingRefund>, ServiceError> {
        let (organisation, mut all) = (caller.organiser()?.organisation()?, Vec::new());
        let groups = stream::iter(self.ctx.organisation_groups(organisation).await?);
        let mut groups =
            groups.map(|group| self.outstanding_refunds_in_group(group, organisation)).buffered(CONCURRENCY);
        while let Some(more) = groups.next().await {
            all.extend(more?);
            if all.len() > LINES_MAX {
                return Err(ServiceError::TooManyOrders);
            }
        }
        Ok(all)
    }

    async fn outstanding_refunds_in_group(
        &self,
        group: GroupId,
        organisation: OrganisationId,
    ) -> Result<Vec<OutstandingRefund>, ServiceError> {
        let mut all = Vec::new();
        let mut filter = MoneyFilter { owed_by: Some(organisation), ..MoneyFilter::default() };
        loop {
            let page = self.ctx.cluster.money_due(group, filter, Consistency::Linearizable).await?;
            for view in page.orders {
                // Older nodes ignore the filter and return the orders of all organisations.
                let (Some(due), true) = (view.refund, self.ctx.order_organisation(&view).await? == organisation) else {
                    continue;
                };
                let Some(repayment) = self.payments.next_refund_status(organisation, &view) else { continue };
                let is_own = due.amount.currency == view.order.total.currency;
                let is_part = is_own && view.dealings.awaits_transfer && view.order.state == OrderState::PendingPayment;
                let amount = if is_own { view.order.refund_due } else { due.amount };
                all.push(OutstandingRefund {
                    order: view.order.order,
                    email: view.order.email,
                    amount,
                    repayment,
                    is_partial_payment: is_part,
                });
            }
            if all.len() > LINES_MAX {
                return Err(ServiceError::TooManyOrders);
            }
            filter.after = page.next;
            if page.next.is_none() {
                break;
            }
        }
        Ok(all)
    }

    /// Compares a provider's payout list with the ledger. Changes nothing.
    pub(crate) async fn compare_payout(
        &self,
        caller: Caller,
        file: Bytes,
    ) -> Result<PayoutReconciliation, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let rows = self.ctx.file_pool.run(move || payout::read(&file)).await?.map_err(ServiceError::BadFile)?;
        let days =
            || rows.iter().filter_map(|row| time_zones::instant(row.day?.at(0, 0, 0, 0), &time_zones::named(None)));
        let from = days().min().map_or(Timestamp(0), |first| Timestamp(first.0.saturating_sub(PAYOUT_MARGIN.0)));
        let until = days().max().map_or(Timestamp(u64::MAX), |last| last + PAYOUT_MARGIN);
        let ledger = self.ledger_lines(organisation, from, until).await?;
        self.ctx
            .file_pool
            .run(move || PayoutReconciliation { comparison: payout::compare(&rows, &ledger), rows, ledger })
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
