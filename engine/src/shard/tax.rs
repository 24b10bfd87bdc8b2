//! `SetTaxTerms`, and the receipts and credit notes that sales and refunds issue.
//!
//! A number is drawn in the command that moves the money, so a crash leaves no gap. An order's documents always add up to
//! the money that it keeps, and their tax at each rate is the rounded tax on that sum. The last credit note therefore
//! returns exactly the tax that is left.

use super::Shard;
use super::deadlines::Due;
use super::orders::net_captured;
use super::pricing::check_tax_rate;
use super::shops::check_line;
use crate::group_state::Events;
use crate::incremental::{QueryBudget, cost};
use crate::protocol::validation::check_user_text;
use crate::storage::stored_map::StoredMap;
use crate::storage::table::Table;
use crate::{
    BookedReceipt, Event, GroupId, INVOICE_RETENTION, Invoice, LineId, OrderId, OrderReceipts, Outcome, ReceiptFilter,
    ReceiptKind, ReceiptLine, Refusal, Rules, Sequence, SetTaxTerms, ShowtimeId, TAX_VERSIONS_MAX, TaxRate, TaxReceipt,
    TaxTerms, TaxTotal, Timestamp, allocate,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Default)]
pub(super) struct Receipts {
    /// The versions of each showtime's terms, oldest first.
    pub(super) terms: StoredMap<[u64; 1], Vec<TaxTerms>>,
    /// By order counter.
    pub(super) issued: Table<Vec<TaxReceipt>>,
    /// By order counter.
    pub(super) invoices: StoredMap<[u64; 1], Invoice>,
    /// The series of each showtime, oldest first.
    pub(super) series: StoredMap<[u64; 1], Vec<Series>>,
    /// By showtime, number of series and last sequence number at the change. They apply to the documents after that.
    pub(super) details: StoredMap<[u64; 3], crate::DocumentDetails>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Series {
    /// The first event of the group's history. A restore begins a new history, in which the numbers that were issued
    /// after the backup are unknown.
    history_from: Sequence,
    /// When its first number was drawn. This tells apart the series of two restores from one backup.
    begun_at: Timestamp,
    pub(super) last: u64,
}

impl Receipts {
    pub(super) fn terms_of(&self, id: ShowtimeId) -> Option<&TaxTerms> {
        self.terms.get(&[id.0])?.last()
    }

    pub(super) fn of(&self, order: OrderId) -> &[TaxReceipt] {
        self.issued.get(order.counter()).map_or(&[], Vec::as_slice)
    }

    /// The latest of the documents that another one corrects.
    pub(super) fn original_of(&self, order: OrderId, corrects: &[String]) -> Option<&TaxReceipt> {
        self.of(order).iter().rfind(|it| corrects.contains(&it.number))
    }

    /// What an order's documents add up to, by rate.
    pub(super) fn balance_of(&self, order: OrderId) -> Vec<TaxTotal> {
        TaxTotal::sum(self.of(order).iter().flat_map(|receipt| &receipt.taxes))
    }

    /// What an order's documents add up to.
    pub(super) fn gross_of(&self, order: OrderId) -> i64 {
        self.of(order).iter().fold(0, |sum, receipt| sum.saturating_add(receipt.gross()))
    }

    pub(super) fn deadlines(&self, group: GroupId) -> impl Iterator<Item = (Timestamp, Due)> {
        self.invoices
            .iter()
            .map(move |(&[counter], it)| (it.at + INVOICE_RETENTION, Due::Invoice(OrderId::new(group, counter))))
    }
}

/// Checks the seller or the buyer of a document.
pub(super) fn check_party(
    rules: Rules,
    (field, name): (&str, &str),
    address: &str,
    tax_id: &str,
) -> Result<(), Refusal> {
    check_line(rules, field, name, 200)?;
    check_user_text(rules, "address", address, 1, 500)?;
    if address.contains(|letter: char| letter.is_control() && letter != '\n') || address.lines().count() > 8 {
        return Err(Refusal::out_of_bounds("address", "it has a control character or more than 8 lines"));
    }
    if tax_id.is_empty() { Ok(()) } else { check_line(rules, "taxId", tax_id, 50) }
}

/// A line that a credit note takes back.
#[derive(Debug, Clone, Copy)]
pub(super) struct CreditedLine {
    pub(super) id: LineId,
    pub(super) price: i64,
}

impl Shard {
    pub(super) fn set_tax_terms(&mut self, args: &SetTaxTerms, events: &mut Events) -> Result<Outcome, Refusal> {
        let SetTaxTerms { showtime: id, ref terms } = *args;
        check_party(self.state.rules(), ("seller", &terms.seller), &terms.address, &terms.tax_id)?;
        let is_allowed = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
        if !(1..=10).contains(&terms.prefix.len()) || !terms.prefix.bytes().all(is_allowed) {
            return Err(Refusal::out_of_bounds("prefix", "expected 1 to 10 letters from A to Z or digits"));
        }
        check_tax_rate("rate", terms.rate)?;
        self.seated_showtime(id)?;
        if self.receipts.terms_of(id) == Some(terms) {
            return Ok(Outcome::Done);
        }
        if self.receipts.terms.get(&[id.0]).is_some_and(|versions| versions.len() >= TAX_VERSIONS_MAX) {
            return Err(Refusal::AtCapacity { what: "versions of the tax terms".into() });
        }

        let mut versions = self.receipts.terms.remove([id.0]).unwrap_or_default();
        versions.push(terms.clone());
        self.receipts.terms.insert([id.0], versions);
        events.push(id, Event::PricingChanged);
        Ok(Outcome::Done)
    }

    /// Issues a receipt for `amount`, spread by price over the order's lines or over `only` of them. It does nothing
    /// without an amount or tax terms, or if the order keeps other money for which it has no receipt.
    pub(super) fn issue_receipt(&mut self, id: OrderId, amount: i64, only: Option<&[LineId]>) {
        let order = self.order(id).expect("the caller found the order");
        let Some(terms) = self.receipts.terms_of(order.showtime) else { return };
        if amount == 0 || self.receipts.gross_of(id) + self.undocumented(id) + amount != net_captured(order) {
            return;
        }
        let mut prices = self.line_prices(order);
        prices.retain(|(line_id, _)| only.is_none_or(|only| only.contains(line_id)));
        // An order that is paid again after a reversal may have refunded tickets.
        if self.state.rules().reversals_keep_seats && prices.iter().any(|(_, it)| !it.is_refunded) {
            prices.retain(|(_, it)| !it.is_refunded);
        }
        let own_rate = self.attributes.get(&order.showtime).and_then(|it| Some(it.own_tax.as_ref()?.rate));
        let shares = allocate(amount, &prices.iter().map(|(_, it)| it.price).collect::<Vec<_>>());
        let lines = prices.iter().zip(shares).map(|(&(line_id, price), gross)| {
            let ticket_type = price.ticket_type.find_in(self.pricing.types_of(order.showtime));
            let type_name = self.sold_type(order, line_id, price.ticket_type).name.to_owned();
            let rate = ticket_type.and_then(|it| it.tax_rate).or(own_rate).unwrap_or(terms.rate);
            ReceiptLine { line_id: Some(line_id), type_name, gross, rate }
        });
        let lines = lines.collect();
        self.store_line_prices(id);
        self.append_receipt(id, ReceiptKind::Sale, lines, Vec::new());
    }

    fn undocumented(&self, id: OrderId) -> i64 {
        self.attributes_of(id).map_or(0, |it| it.undocumented)
    }

    /// Issues the receipt for an exchange's new lines, even if the order was paid before its showtime had tax terms.
    pub(super) fn issue_exchange_receipt(&mut self, id: OrderId, amount: i64, added: &[LineId]) {
        let order = self.order(id).expect("the caller found the order");
        if self.receipts.terms_of(order.showtime).is_some() && (amount > 0 || !self.receipts.of(id).is_empty()) {
            let undocumented = net_captured(order) - self.receipts.gross_of(id) - amount;
            self.attributes_mut(id).undocumented = undocumented;
            self.issue_receipt(id, amount, Some(added));
        }
    }

    /// Issues a credit note for `amount`, if the order has receipts. It credits `tickets` up to their prices, at the
    /// rates of their receipts, and spreads the rest over the rates in proportion to what the order keeps.
    /// Returns the credited amount, which leaves out money that had no receipt.
    pub(super) fn issue_credit_note(&mut self, id: OrderId, mut amount: i64, tickets: &[CreditedLine]) -> i64 {
        if self.undocumented(id) > 0 {
            let lines = self.receipts.of(id).iter().flat_map(|it| &it.lines);
            let of_tickets: i64 =
                lines.filter(|line| tickets.iter().any(|it| Some(it.id) == line.line_id)).map(|it| it.gross).sum();
            let without_receipt =
                (amount - of_tickets.clamp(0, self.receipts.gross_of(id))).clamp(0, self.undocumented(id));
            self.attributes_mut(id).undocumented -= without_receipt;
            amount -= without_receipt;
        }
        let issued = self.receipts.of(id);
        if amount == 0 || issued.is_empty() {
            return 0;
        }
        let sales = || issued.iter().filter(|receipt| receipt.kind == ReceiptKind::Sale);
        let mut left: BTreeMap<TaxRate, i64> =
            self.receipts.balance_of(id).iter().map(|it| (it.rate, it.gross)).collect();
        let mut lines = Vec::new();
        let mut corrects = BTreeSet::new();
        let mut rest = amount;
        for &CreditedLine { id: line_id, price } in tickets {
            let mut all = sales().rev().flat_map(|receipt| receipt.lines.iter().map(move |line| (receipt, line)));
            let Some((receipt, line)) = all.find(|(_, line)| line.line_id == Some(line_id)) else { continue };
            let left = left.entry(line.rate).or_default();
            let gross = price.min(*left).min(rest);
            *left -= gross;
            rest -= gross;
            lines.push(ReceiptLine { gross: -gross, ..line.clone() });
            corrects.insert(&receipt.number);
        }
        let shares = allocate(rest, &left.values().copied().collect::<Vec<_>>());
        for (&rate, gross) in left.keys().zip(shares).filter(|(_, gross)| *gross > 0) {
            lines.push(ReceiptLine { line_id: None, type_name: String::new(), gross: -gross, rate });
            corrects.extend(sales().rfind(|it| it.taxes.iter().any(|it| it.rate == rate)).map(|it| &it.number));
        }
        let corrects = corrects.into_iter().cloned().collect();
        self.append_receipt(id, ReceiptKind::CreditNote, lines, corrects);
        amount
    }

    pub(super) fn append_receipt(
        &mut self,
        id: OrderId,
        kind: ReceiptKind,
        lines: Vec<ReceiptLine>,
        corrects: Vec<String>,
    ) {
        let order = self.order(id).expect("the caller found the order");
        let showtime = order.showtime;
        let currency = order.total.currency;
        let at = self.state.now;
        let balance = self.receipts.balance_of(id);
        let totals: Vec<_> = lines.iter().map(|it| TaxTotal { rate: it.rate, gross: it.gross, tax: 0 }).collect();
        let mut taxes = TaxTotal::sum(&totals);
        for total in &mut taxes {
            let before = balance.iter().find(|it| it.rate == total.rate).copied().unwrap_or_default();
            total.tax = total.rate.included_in(before.gross + total.gross) - before.tax;
        }

        let history_from = self.state.histories().last().map_or(1, |history| history.0);
        let mut all = self.receipts.series.remove([showtime.0]).unwrap_or_default();
        if all.last().is_none_or(|last| last.history_from != history_from) {
            all.push(Series { history_from, begun_at: at, last: 0 });
        }
        let series = all.len() - 1;
        all[series].last += 1;
        let Series { begun_at, last: sequence, .. } = all[series];
        self.receipts.series.insert([showtime.0], all);

        let versions = &self.receipts.terms[&[showtime.0]];
        let original =
            if self.state.rules().freezes_documents { self.receipts.original_of(id, &corrects) } else { None };
        let terms_version = original.map_or(versions.len() - 1, |it| it.terms_version as usize);
        let restore = if history_from > 1 { format!("R{:X}-", begun_at.0 / 1_000) } else { String::new() };
        let prefix = &versions[terms_version].prefix;
        let group = showtime.group().0;
        let counter = showtime.counter();
        let receipt = TaxReceipt {
            number: format!("{prefix}-{group}-{counter}-{restore}{sequence:05}"),
            series: series as u32,
            sequence,
            kind,
            at,
            order: id,
            showtime,
            terms_version: terms_version as u32,
            currency,
            lines,
            taxes,
            corrects,
        };
        let mut issued = self.receipts.issued.remove(id.counter()).unwrap_or_default();
        issued.reserve_exact(1);
        issued.push(receipt);
        self.receipts.issued.insert(id.counter(), issued);
    }

    pub(super) fn order_receipts(&self, id: OrderId) -> Option<OrderReceipts> {
        let versions = self.receipts.terms.get(&[self.order(id).ok()?.showtime.0]);
        let with_terms = |it: &TaxReceipt| Some((it.clone(), versions?.get(it.terms_version as usize)?.clone()));
        let receipts = self.receipts.of(id).iter().filter_map(with_terms).collect();
        Some(OrderReceipts { receipts, invoice: self.receipts.invoices.get(&[id.counter()]).cloned() })
    }

    /// One page of documents, and the next cursor. It ends with the query's first step.
    pub(super) fn receipt_page(&self, filter: &ReceiptFilter) -> (Vec<BookedReceipt>, Option<OrderId>) {
        let is_wanted = |id: &ShowtimeId| {
            filter.showtime.is_none_or(|wanted| wanted == *id) && self.receipts.series.contains_key(&[id.0])
        };
        let showtimes: BTreeSet<_> = self.showtimes.of_organisation(filter.organisation).filter(is_wanted).collect();
        let before = if showtimes.is_empty() { 0 } else { filter.before.map_or(u64::MAX, |order| order.counter()) };
        let mut page = Vec::new();
        let mut budget = QueryBudget::new(&self.state.bounds);
        for (counter, issued) in self.receipts.issued.iter_before(before) {
            for (receipt, index) in issued.iter().zip(0..).filter(|(it, _)| showtimes.contains(&it.showtime)) {
                // Tax is due for the period in which the money arrived.
                let booked_at = self.backdated_to(receipt.order, index).unwrap_or(receipt.at);
                if (filter.from..filter.until).contains(&booked_at) {
                    budget.spend(cost::COPY * (1 + receipt.lines.len()));
                    page.push(BookedReceipt { booked_at, receipt: receipt.clone() });
                }
            }
            budget.spend(self.receipts.issued.read_cost(counter));
            if budget.is_spent() {
                return (page, Some(OrderId::new(self.state.group, counter)));
            }
        }
        (page, None)
    }

    /// Verifies that no series has a gap, and that each order's documents add up to the money that it keeps.
    pub(super) fn audit_receipts(&self) -> Result<(), String> {
        let Receipts { terms, issued, invoices, series, .. } = &self.receipts;
        let mut drawn: BTreeMap<(u64, usize), Vec<u64>> = BTreeMap::new();
        for (counter, receipts) in issued.iter() {
            let order =
                self.orders.get(counter).ok_or_else(|| format!("order {counter} has receipts and is missing"))?;
            let id = order.order;
            let versions = terms.get(&[order.showtime.0]).map_or(0, Vec::len);
            for it in receipts {
                let totals: Vec<_> =
                    it.lines.iter().map(|it| TaxTotal { rate: it.rate, gross: it.gross, tax: 0 }).collect();
                let adds_up = it.taxes.iter().map(|it| TaxTotal { tax: 0, ..*it }).eq(TaxTotal::sum(&totals));
                if (it.order, it.showtime) != (id, order.showtime) || it.terms_version as usize >= versions || !adds_up
                {
                    return Err(format!("receipt {} does not match {id} or its own lines", it.number));
                }
                drawn.entry((it.showtime.0, it.series as usize)).or_default().push(it.sequence);
            }
            let is_taxed = |it: &TaxTotal| it.gross >= 0 && it.tax == it.rate.included_in(it.gross);
            let adds_up = self.receipts.gross_of(id).saturating_add(self.undocumented(id)) == net_captured(order);
            if !adds_up || !self.receipts.balance_of(id).iter().all(is_taxed) || !self.has_line_prices(id) {
                return Err(format!("the receipts of {id} do not add up to the money that it keeps"));
            }
        }
        for (&[id], all) in series.iter() {
            for (index, it) in all.iter().enumerate() {
                let mut numbers = drawn.remove(&(id, index)).unwrap_or_default();
                numbers.sort_unstable();
                if !numbers.into_iter().eq(1..=it.last) {
                    return Err(format!("receipt series {index} of {} has a gap or a duplicate", ShowtimeId(id)));
                }
            }
        }
        let has_no_showtime =
            terms.iter().any(|(&[id], it)| it.is_empty() || self.seated_showtime(ShowtimeId(id)).is_err());
        if has_no_showtime || !drawn.is_empty() || invoices.keys().any(|&[counter]| self.orders.get(counter).is_none())
        {
            return Err("tax terms, a receipt or an invoice refer to something that is missing".into());
        }
        Ok(())
    }
}
