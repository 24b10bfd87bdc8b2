//! The content of documents besides their amounts: the buyer's address, and the details of the performance. Each document
//! keeps what applied when it was issued.

use super::Shard;
use super::attributes::{FormerInvoice, OwnTax};
use super::deadlines::Due;
use super::pricing::check_tax_rate;
use super::shops::check_line;
use super::tax::check_party;
use crate::{
    BillingAddress, DocumentContent, DocumentDetails, EXEMPTION_NOTE_LEN_MAX, INVOICE_CORRECTIONS_MAX,
    INVOICE_RETENTION, Invoice, OrderId, OrderState, Outcome, PostalAddress, ReceiptKind, ReceiptLine, Refusal,
    ShowtimeId, TaxRate, TaxReceipt, Timestamp, allocate, codec,
};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum encoded size of an address or of a showtime's details. Gateways check the single fields.
const CONTENT_LEN_MAX: usize = 8_192;

fn check_size(field: &str, content: &impl serde::Serialize) -> Result<(), Refusal> {
    match codec::encode(content).len() {
        ..=CONTENT_LEN_MAX => Ok(()),
        _ => Err(Refusal::out_of_bounds(field, format!("it has more than {CONTENT_LEN_MAX} bytes"))),
    }
}

impl Shard {
    pub(super) fn set_invoice_address(
        &mut self,
        id: OrderId,
        billing: &BillingAddress,
        fields: Option<&PostalAddress>,
    ) -> Result<Outcome, Refusal> {
        check_size("postalAddress", &fields)?;
        check_party(self.state.rules(), ("name", &billing.name), &billing.address, &billing.tax_id)?;
        let order = self.order(id)?;
        let is_coming = order.state == OrderState::PendingPayment && self.receipts.terms_of(order.showtime).is_some();
        if !is_coming && self.receipts.of(id).is_empty() {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        let known = self.receipts.invoices.get(&[id.counter()]);
        if known.is_some_and(|known| known.billing == *billing) {
            return Ok(Outcome::Done);
        }
        // Until a receipt exists, no invoice has shown the address.
        let corrections = known.map_or(0, |known| known.corrections + u32::from(!self.receipts.of(id).is_empty()));
        if corrections > INVOICE_CORRECTIONS_MAX {
            return Err(Refusal::AtCapacity { what: "corrections of the invoice".into() });
        }

        let before = known.map(|known| known.at + INVOICE_RETENTION);
        let at = self.state.now;
        if !self.receipts.of(id).is_empty() && self.state.rules().freezes_documents {
            self.reissue_invoice(id, known.cloned());
        }
        if fields.is_some() || self.attributes_of(id).is_some() {
            self.attributes_mut(id).buyer_address = fields.cloned().map(Box::new);
        }
        self.receipts.invoices.insert([id.counter()], Invoice { billing: billing.clone(), at, corrections });
        self.deadlines.replace(before, Some(at + INVOICE_RETENTION), Due::Invoice(id));
        Ok(Outcome::Done)
    }

    /// Deletes an invoice's address at the end of its retention period. The caller has already removed the deadline.
    pub(super) fn expire_invoice(&mut self, id: OrderId) {
        self.receipts.invoices.remove([id.counter()]);
        self.erase_address_details(id);
    }

    /// Whether an order has a billing address that no document shows, so that an erasure removes it.
    pub(super) fn has_unused_billing_address(&self, id: OrderId) -> bool {
        self.receipts.invoices.contains_key(&[id.counter()]) && self.receipts.of(id).is_empty()
    }

    pub(super) fn erase_unused_billing_address(&mut self, id: OrderId) {
        if self.has_unused_billing_address(id)
            && let Some(invoice) = self.receipts.invoices.remove([id.counter()])
        {
            self.deadlines.remove(invoice.at + INVOICE_RETENTION, Due::Invoice(id));
            self.erase_address_details(id);
        }
    }

    fn erase_address_details(&mut self, id: OrderId) {
        if let Some(it) = self.order_attributes.get_mut([id.counter()]) {
            it.buyer_address = Default::default();
            it.former_invoices = Default::default();
        }
    }

    /// Credits all that an order's documents add up to, and issues it again. The credit note keeps the `former` address.
    fn reissue_invoice(&mut self, id: OrderId, former: Option<Invoice>) {
        let issued = self.receipts.of(id);
        let mut sums = BTreeMap::<_, i64>::new();
        for line in issued.iter().flat_map(|it| &it.lines) {
            *sums.entry((line.rate, line.line_id, &line.type_name)).or_default() += line.gross;
        }
        let mut lines = Vec::new();
        for total in self.receipts.balance_of(id).into_iter().filter(|it| it.gross > 0) {
            let (tickets, weights): (Vec<_>, Vec<i64>) = sums
                .iter()
                .filter(|(key, sum)| key.0 == total.rate && **sum > 0)
                .map(|(key, sum)| (*key, *sum))
                .unzip();
            for ((rate, line_id, name), gross) in tickets.into_iter().zip(allocate(total.gross, &weights)) {
                lines.push(ReceiptLine { line_id, type_name: name.clone(), gross, rate });
            }
        }
        let sold_by = |line: &ReceiptLine| {
            let is_same = |it: &ReceiptLine| (it.line_id, it.rate) == (line.line_id, line.rate);
            issued.iter().rposition(|it| it.kind == ReceiptKind::Sale && it.lines.iter().any(is_same))
        };
        let sales: BTreeSet<usize> = lines.iter().filter_map(sold_by).collect();
        let corrects: Vec<String> = sales.into_iter().map(|index| issued[index].number.clone()).collect();
        let count = issued.len() as u32 + u32::from(!lines.is_empty());
        if !lines.is_empty() {
            let credited = lines.iter().map(|it| ReceiptLine { gross: -it.gross, ..it.clone() }).collect();
            self.append_receipt(id, ReceiptKind::CreditNote, credited, corrects.clone());
            self.append_receipt(id, ReceiptKind::Sale, lines, corrects);
        }
        let stored = self.attributes_mut(id);
        let address = stored.buyer_address.take().map(|it| *it);
        stored.former_invoices.push(FormerInvoice { document_count: count, invoice: former, address });
    }

    pub(super) fn set_document_details(&mut self, id: ShowtimeId, details: &DocumentDetails) -> Result<(), Refusal> {
        check_size("details", details)?;

        self.attributes.get_or_default(id).documents = Some(details.clone());
        self.append_details_version(id);
        Ok(())
    }

    pub(super) fn set_own_tax_rate(&mut self, id: ShowtimeId, own: Option<&(TaxRate, String)>) -> Result<(), Refusal> {
        self.check_own_tax_rate(own)?;

        self.attributes.get_or_default(id).own_tax =
            own.cloned().map(|(rate, exemption_note)| OwnTax { rate, exemption_note });
        self.append_details_version(id);
        Ok(())
    }

    pub(in crate::shard) fn check_own_tax_rate(&self, own: Option<&(TaxRate, String)>) -> Result<(), Refusal> {
        if let Some((rate, note)) = own {
            check_tax_rate("rate", *rate)?;
            if rate.0 == 0 || !note.is_empty() {
                check_line(self.state.rules(), "exemptionNote", note, EXEMPTION_NOTE_LEN_MAX)?;
            }
        }
        Ok(())
    }

    /// Stores the current details for the next document. This replaces a version that no document has used.
    fn append_details_version(&mut self, id: ShowtimeId) {
        let stored = &self.attributes[&id];
        let Some(mut details) = stored.documents.clone() else { return };
        if let Some(OwnTax { exemption_note: note, .. }) = &stored.own_tax
            && !note.is_empty()
        {
            details.exemption_note.clone_from(note);
        }
        let latest = self.receipts.details.with_prefix(&[id.0]).next_back().map(|it| it.1);
        let series = match self.receipts.series.get(&[id.0]) {
            Some(series) if latest.is_some() => series.as_slice(),
            _ => &[],
        };
        if latest != Some(&details) {
            self.receipts.details.insert([id.0, series.len() as u64, series.last().map_or(0, |it| it.last)], details);
        }
    }

    /// The receipt that a chain of corrections began with, or the document itself.
    fn first_version<'a>(&'a self, document: &'a TaxReceipt) -> &'a TaxReceipt {
        let chain = std::iter::successors(Some(document), |it| self.receipts.original_of(it.order, &it.corrects));
        chain.take(INVOICE_CORRECTIONS_MAX as usize + 3).last().unwrap_or(document)
    }

    /// A reissued invoice states when the receipt that it replaces was paid.
    fn original_paid_at(&self, document: &TaxReceipt) -> Option<Timestamp> {
        if document.corrects.is_empty() {
            return None;
        }
        let first = self.first_version(document);
        let index = self.receipts.of(first.order).iter().position(|it| it.number == first.number)?;
        self.backdated_to(first.order, index as u32).or(Some(first.at))
    }

    /// A credit note repeats the document that it corrects. A reissued invoice names the performance as it is now, but keeps
    /// the seller and the tax treatment of its first version.
    fn details_of(&self, document: &TaxReceipt) -> Option<DocumentDetails> {
        let at_issue_of = |it: &TaxReceipt| {
            let before = [it.showtime.0, 0, 0]..[it.showtime.0, u64::from(it.series) + 1, it.sequence];
            self.receipts.details.range(before).next_back().map(|it| it.1.clone())
        };
        let credited = if document.kind != ReceiptKind::Sale {
            self.receipts.original_of(document.order, &document.corrects)
        } else {
            None
        };
        let DocumentDetails { exemption_note, seller_address, .. } = at_issue_of(self.first_version(document))?;
        Some(DocumentDetails { exemption_note, seller_address, ..at_issue_of(credited.unwrap_or(document))? })
    }

    pub(super) fn backdated_to(&self, id: OrderId, document: u32) -> Option<Timestamp> {
        self.attributes_of(id)?.booked_at.get(&document).copied()
    }

    pub(super) fn document_contents(&self, id: OrderId) -> Vec<DocumentContent> {
        let stored = self.attributes_of(id);
        let issued = self.receipts.of(id);
        let content = |index: u32| {
            let (invoice, buyer_address) =
                match stored.and_then(|it| it.former_invoices.iter().find(|it| index < it.document_count)) {
                    Some(former) => (former.invoice.as_ref(), former.address.as_ref()),
                    None => {
                        (self.receipts.invoices.get(&[id.counter()]), stored.and_then(|it| it.buyer_address.as_deref()))
                    }
                };
            let details = issued.get(index as usize).and_then(|it| self.details_of(it));
            let receipt = issued.get(index as usize).filter(|it| it.kind == ReceiptKind::Sale);
            DocumentContent {
                details,
                invoice: invoice.cloned(),
                buyer_address: buyer_address.cloned(),
                paid_at: receipt.and_then(|it| self.backdated_to(id, index).or_else(|| self.original_paid_at(it))),
            }
        };
        (0..=issued.len() as u32).map(content).collect()
    }
}
