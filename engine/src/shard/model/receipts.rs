//! Model of tax terms, receipts, credit notes and invoice addresses. A number is the count of earlier documents.

use super::Model;
use super::money::money_kept;
use super::pricing::split;
use super::validation::{bounds, check_line, check_text_len};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Clone, Default)]
pub(crate) struct ModelReceipts {
    terms: BTreeMap<ShowtimeId, Vec<TaxTerms>>,
    /// All documents of the group, oldest first.
    pub(crate) issued: Vec<TaxReceipt>,
    pub(super) invoices: BTreeMap<OrderId, Invoice>,
}

fn check_party(field: &str, [name, address, tax_id]: [&str; 3]) -> Result<(), Refusal> {
    check_line(field, name, 200)?;
    check_text_len("address", address, 1, 500)?;
    if address.replace('\n', "").contains(char::is_control) || address.lines().count() > 8 {
        return Err(bounds("address", "it has a control character or more than 8 lines"));
    }
    if tax_id.is_empty() { Ok(()) } else { check_line("taxId", tax_id, 50) }
}

/// The tax in a gross amount, rounded half up.
fn tax_in(gross: i64, rate: TaxRate) -> i64 {
    let exact = i128::from(gross) * i128::from(rate.0);
    let whole = 100_000 + i128::from(rate.0);
    (exact / whole + i128::from(exact % whole * 2 >= whole)) as i64
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_receipts(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        match command {
            ShardCommand::SetTaxTerms(args) => self.set_tax_terms(args.showtime, &args.terms)?,
            ShardCommand::SetBillingAddress(args) => self.set_billing_address(args.order, &args.billing)?,
            _ => return Ok(None),
        }
        Ok(Some(Outcome::Done))
    }

    pub(super) fn tax_terms(&self, id: ShowtimeId) -> &[TaxTerms] {
        self.receipts.terms.get(&id).map_or(&[], Vec::as_slice)
    }

    fn set_tax_terms(&mut self, id: ShowtimeId, terms: &TaxTerms) -> Result<(), Refusal> {
        check_party("seller", [&terms.seller, &terms.address, &terms.tax_id])?;
        if !(1..=10).contains(&terms.prefix.len()) || terms.prefix.contains(|it| !matches!(it, 'A'..='Z' | '0'..='9')) {
            return Err(bounds("prefix", "expected 1 to 10 letters from A to Z or digits"));
        }
        if terms.rate.0 > 100_000 {
            return Err(bounds("rate", "it is more than 100 %"));
        }
        self.seated_show(id)?;
        if self.tax_terms(id).last() != Some(terms) {
            if self.tax_terms(id).len() == 100 {
                return Err(Refusal::AtCapacity { what: "versions of the tax terms".into() });
            }
            self.receipts.terms.entry(id).or_default().push(terms.clone());
            self.emit_for(id, Event::PricingChanged);
        }
        Ok(())
    }

    fn set_billing_address(&mut self, id: OrderId, billing: &BillingAddress) -> Result<(), Refusal> {
        check_party("name", [&billing.name, &billing.address, &billing.tax_id])?;
        let OrderView { state, showtime, .. } = self.orders[self.order_index(id)?];
        let has_receipt = !self.receipts_of(id).is_empty();
        if !has_receipt && (state != OrderState::PendingPayment || self.tax_terms(showtime).is_empty()) {
            return Err(Refusal::WrongOrderState { state });
        }
        let corrections = match self.receipts.invoices.get(&id) {
            Some(known) if known.billing == *billing => return Ok(()),
            Some(Invoice { corrections: 5, .. }) => {
                return Err(Refusal::AtCapacity { what: "corrections of the invoice".into() });
            }
            Some(known) if has_receipt => known.corrections + 1,
            _ => 0,
        };
        if has_receipt {
            self.reissue_invoice(id);
        }
        self.receipts.invoices.insert(id, Invoice { billing: billing.clone(), at: self.now, corrections });
        Ok(())
    }

    pub(super) fn has_unused_billing_address(&self, id: OrderId) -> bool {
        self.receipts.invoices.contains_key(&id) && self.receipts_of(id).is_empty()
    }

    pub(super) fn receipts_of(&self, id: OrderId) -> Vec<&TaxReceipt> {
        self.receipts.issued.iter().filter(|it| it.order == id).collect()
    }

    /// The sum of the lines of an order's documents, by rate.
    pub(super) fn gross_by_rate(&self, id: OrderId) -> BTreeMap<TaxRate, i64> {
        let mut sums = BTreeMap::new();
        self.receipts_of(id)
            .iter()
            .flat_map(|it| &it.lines)
            .for_each(|it| *sums.entry(it.rate).or_default() += it.gross);
        sums
    }

    /// Issues a receipt over these lines, if the order's documents then add up to the money that it keeps.
    pub(super) fn issue_receipt(&mut self, id: OrderId, amount: i64, line_ids: &[LineId]) {
        let order = self.orders[self.order_index(id).unwrap()].clone();
        let Some(usual) = self.tax_terms(order.showtime).last().map(|it| it.rate) else { return };
        if amount == 0 {
            return;
        }
        self.fix_prices(&order);
        let mut sold: Vec<OrderLine> = line_ids.iter().map(|&line_id| self.line(&order, line_id).unwrap()).collect();
        if sold.iter().any(|it| it.state != LineState::RefundedButKept) {
            sold.retain(|it| it.state != LineState::RefundedButKept);
        }
        let shares = split(amount, &sold.iter().map(|it| it.price.amount).collect::<Vec<_>>());
        let lines = sold.into_iter().zip(shares).map(|(it, gross)| {
            let rate = self.ticket_type(order.showtime, it.ticket_type).and_then(|it| it.tax_rate).unwrap_or(usual);
            ReceiptLine { line_id: Some(it.line_id), type_name: it.type_name, gross, rate }
        });
        self.append_receipt(id, ReceiptKind::Sale, lines.collect(), Vec::new());
    }

    /// Credits `tickets` up to their prices, and spreads the rest of `amount` over the rates.
    pub(super) fn issue_credit_note(&mut self, id: OrderId, amount: i64, tickets: &[(LineId, i64)]) -> i64 {
        let mut sales = self.receipts_of(id);
        let documented = self.gross_by_rate(id).values().sum::<i64>();
        let kept = money_kept(&self.orders[self.order_index(id).unwrap()]);
        let of_tickets =
            sales.iter().flat_map(|it| &it.lines).filter(|line| tickets.iter().any(|it| line.line_id == Some(it.0)));
        let amount = of_tickets
            .map(|it| it.gross)
            .sum::<i64>()
            .clamp(0, documented.min(amount))
            .max(amount - (kept - documented));
        sales.retain(|it| it.kind == ReceiptKind::Sale);
        if amount == 0 || sales.is_empty() {
            return 0;
        }
        let latest = |is_it: &dyn Fn(&ReceiptLine) -> bool| {
            sales
                .iter()
                .rev()
                .find_map(|sale| Some((sale.number.clone(), sale.lines.iter().find(|it| is_it(it))?.clone())))
        };
        let mut left = self.gross_by_rate(id);
        let mut rest = amount;
        let mut credited = Vec::new();
        for &(line_id, price) in tickets {
            if let Some((number, line)) = latest(&|it| it.line_id == Some(line_id)) {
                let gross = price.min(rest).min(left[&line.rate]);
                rest -= gross;
                *left.get_mut(&line.rate).unwrap() -= gross;
                credited.push((number, ReceiptLine { gross: -gross, ..line }));
            }
        }
        for (&rate, share) in left.keys().zip(split(rest, &left.values().copied().collect::<Vec<_>>())) {
            let line = ReceiptLine { line_id: None, type_name: String::new(), gross: -share, rate };
            credited.extend((share > 0).then(|| (latest(&|it| it.rate == rate).unwrap().0, line)));
        }
        let (corrects, lines): (BTreeSet<_>, _) = credited.into_iter().unzip();
        self.append_receipt(id, ReceiptKind::CreditNote, lines, corrects.into_iter().collect());
        amount
    }

    pub(super) fn append_receipt(
        &mut self,
        id: OrderId,
        kind: ReceiptKind,
        lines: Vec<ReceiptLine>,
        corrects: Vec<String>,
    ) {
        let OrderView { showtime, total, .. } = self.orders[self.order_index(id).unwrap()];
        let before = self.gross_by_rate(id);
        let versions = self.tax_terms(showtime);
        let taxes = lines.iter().map(|it| it.rate).collect::<BTreeSet<_>>().into_iter().map(|rate| {
            let gross = lines.iter().filter(|it| it.rate == rate).map(|it| it.gross).sum();
            let before = before.get(&rate).copied().unwrap_or(0);
            TaxTotal { rate, gross, tax: tax_in(before + gross, rate) - tax_in(before, rate) }
        });
        let sequence = self.receipts.issued.iter().filter(|it| it.showtime == showtime).count() as u64 + 1;
        let original = self.receipts_of(id).into_iter().rfind(|it| corrects.contains(&it.number));
        let terms_version = original.map_or(versions.len() as u32 - 1, |it| it.terms_version);
        let prefix = &versions[terms_version as usize].prefix;
        let receipt = TaxReceipt {
            number: format!("{prefix}-{}-{}-{sequence:05}", showtime.group().0, showtime.counter()),
            series: 0,
            sequence,
            kind,
            at: self.now,
            order: id,
            showtime,
            terms_version,
            currency: total.currency,
            taxes: taxes.collect(),
            lines,
            corrects,
        };
        self.receipts.issued.push(receipt);
    }

    pub(crate) fn order_receipts(&self, id: OrderId) -> OrderReceipts {
        let with_terms = |it: &TaxReceipt| (it.clone(), self.tax_terms(it.showtime)[it.terms_version as usize].clone());
        let receipts = self.receipts_of(id).into_iter().map(with_terms).collect();
        OrderReceipts { receipts, invoice: self.receipts.invoices.get(&id).cloned() }
    }

    /// All matching documents, with the newest order first.
    pub(crate) fn find_receipts(&self, filter: &ReceiptFilter) -> Vec<TaxReceipt> {
        let is_wanted = |it: &&TaxReceipt| {
            self.shows[&it.showtime].created.organisation == filter.organisation
                && filter.showtime.is_none_or(|id| id == it.showtime)
                && (filter.from..filter.until).contains(self.books.paid_at.get(&it.number).unwrap_or(&it.at))
        };
        self.orders.iter().rev().flat_map(|it| self.receipts_of(it.order)).filter(is_wanted).cloned().collect()
    }
}
