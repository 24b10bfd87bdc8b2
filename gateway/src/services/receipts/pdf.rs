//! Words an order's stored receipts and credit notes, and renders them as one PDF.

use super::journal::{rate_text, tax_columns};
use super::service::ReceiptService;
use crate::cache::Layout;
use crate::common::error::ServiceError;
use crate::common::time_zones;
use crate::common::validation::order_number;
use jiff::SignedDuration;
use jiff::tz::TimeZone;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_documents::{Receipt, isolate, receipts_pdf};
use vestibule_engine::{
    CategoryId, Currency, DocumentContent, DocumentDetails, GetDocumentContents, GetShowtimeRecord, Invoice, OrderView,
    ReceiptKind, ReceiptLine, Refusal, ShowtimeOptions, TaxRate, TaxReceipt, TaxTerms, Timestamp,
};
use vestibule_notifications::{File, seats};
use vestibule_web::views::{Moment, Money};
use vestibule_web::{Language, Words};

/// The maximum number of seats that one row of a document lists.
const ROW_SEATS_MAX: usize = 20;

impl ReceiptService {
    /// Renders the documents of an order whose access has already been checked.
    pub(crate) async fn render_receipts(&self, order: &OrderView, language: Language) -> Result<File, ServiceError> {
        let found = self.get_order_receipts(order).await?;
        let Some((last, _)) = found.receipts.last() else {
            return Err(match order.state {
                vestibule_engine::OrderState::Completed => ServiceError::NoTaxReceipt,
                state => Refusal::WrongOrderState { state }.into(),
            });
        };
        let made_at = found.invoice.as_ref().map_or(last.at, |invoice| invoice.at.max(last.at));
        let showtime = self.ctx.cache.showtime(order.showtime).await?;
        let mut contents = self.ctx.cluster.read(GetDocumentContents(order.order)).await?;
        // A receipt may have been issued between the two reads.
        let mut unstored = DocumentContent::default();
        unstored.invoice.clone_from(&found.invoice);
        contents.resize(found.receipts.len(), unstored);
        let mut current = Box::default();
        if contents.iter().any(|it| it.details.is_none()) {
            let record =
                self.ctx.cluster.read(GetShowtimeRecord(order.showtime)).await?.ok_or(Refusal::NoSuchShowtime)?;
            current = self
                .ctx
                .document_details(&record, self.ctx.organisation_tax_terms(record.organisation).await?.as_ref())
                .await?;
        }
        let words = Words::of(language);
        let layout = showtime.layout.clone();
        let zone = time_zones::named(showtime.schedule().venue.time_zone.as_deref());
        let entry_days = EntryDays::new(&*showtime.options().await?, showtime.starts_at(), &zone);
        let render = move || {
            let word = |((receipt, terms), content): (&(TaxReceipt, TaxTerms), &DocumentContent)| {
                let details = content.details.as_ref().unwrap_or(&current);
                Wording::new(language, details, &entry_days.of(receipt, &layout))
                    .receipt(receipt, terms, content, &layout)
            };
            receipts_pdf(
                &found.receipts.iter().zip(&contents).map(word).collect::<Vec<_>>(),
                language.code(),
                made_at.0,
            )
        };
        let bytes = self.notifications.render_pool.run(render).await?.map_err(ServiceError::internal)?;
        let name = format!("{}-{}.pdf", words.word("export-receipts-file"), order_number(order.order));
        Ok(File { name, media_type: "application/pdf", bytes })
    }
}

/// What a line is for.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Place {
    Row {
        section: String,
        row: String,
    },
    Area(String),
    /// A refund that names no ticket.
    WholeOrder,
}

/// A line's place, and its seat number if it has one.
fn place_of(line: &ReceiptLine, layout: &Layout) -> (Place, String) {
    let Some(line_id) = line.line_id else { return (Place::WholeOrder, String::new()) };
    if let Some(name) = line_id.as_seat().and_then(|seat| seats::name_of(&layout.map, &layout.index, seat)) {
        return (Place::Row { section: isolate(name.section), row: isolate(name.row) }, name.seat);
    }
    let area = line_id.as_standing().and_then(|(area, _)| layout.map.area(area));
    (Place::Area(area.map(|area| isolate(area.name.clone())).unwrap_or_default()), String::new())
}

/// The entry days of each price band that has any, counted from the day of the start. A document stores the start, so
/// its days stay the same when the performance is rescheduled.
struct EntryDays(BTreeMap<CategoryId, BTreeSet<i64>>);

impl EntryDays {
    fn new(options: &ShowtimeOptions, starts_at: Timestamp, zone: &TimeZone) -> Self {
        let mut days = BTreeMap::<_, BTreeSet<_>>::new();
        for window in &options.windows {
            let distance = time_zones::day(window.from, zone).duration_since(time_zones::day(starts_at, zone));
            for &category in &window.categories {
                days.entry(category).or_default().insert(distance.as_hours() / 24);
            }
        }
        Self(days)
    }

    /// The days of a document's tickets.
    fn of(&self, receipt: &TaxReceipt, layout: &Layout) -> BTreeSet<i64> {
        let bands = receipt.lines.iter().filter_map(|line| layout.category_of(line.line_id?));
        bands.flat_map(|band| self.0.get(&band).cloned().unwrap_or_else(|| [0].into())).collect()
    }
}

/// The date of supply: the start or, for tickets of other days, those days.
fn performance_date(words: Words, details: &DocumentDetails, days: &BTreeSet<i64>) -> String {
    let zone = time_zones::named(details.venue_zone.as_deref());
    let moment =
        |at: Timestamp| Moment { millis: i64::try_from(at.0).unwrap_or(i64::MAX), zone: details.venue_zone.clone() };
    if days.iter().all(|day| *day == 0) {
        return words.date(&moment(details.starts_at));
    }
    let named = days.iter().filter_map(|&day| {
        let later =
            time_zones::local(details.starts_at, &zone)?.checked_add(SignedDuration::from_hours(24 * day)).ok()?;
        Some(words.day(&moment(time_zones::instant(later, &zone)?)))
    });
    named.collect::<Vec<_>>().join("; ")
}

/// What all documents of an order share.
struct Wording {
    words: Words,
    language: Language,
    zone: TimeZone,
    subject: Vec<String>,
    exemption_note: String,
}

impl Wording {
    fn new(language: Language, details: &DocumentDetails, days: &BTreeSet<i64>) -> Self {
        let words = Words::of(language);
        let place = [&details.venue, &details.city].map(|text| isolate(text.clone())).join(", ");
        let subject = vec![
            details.title.clone(),
            words.say("export-receipt-performance", &[("date", &performance_date(words, details, days))]),
            place,
        ];
        Self {
            words,
            language,
            zone: time_zones::named(details.issue_zone.as_deref()),
            subject,
            exemption_note: details.exemption_note.clone(),
        }
    }

    fn receipt(&self, stored: &TaxReceipt, terms: &TaxTerms, content: &DocumentContent, layout: &Layout) -> Receipt {
        let invoice = content.invoice.as_ref();
        let is_sale = stored.kind == ReceiptKind::Sale;
        let kind = match (stored.kind, invoice) {
            (ReceiptKind::CreditNote, _) => "creditNote",
            (ReceiptKind::Sale, Some(_)) => "invoice",
            (ReceiptKind::Sale, None) => "receipt",
        };
        let mut receipt = Receipt {
            heading: self.text(kind),
            number: stored.number.clone(),
            seller: self.party(&terms.seller, &terms.address, &terms.tax_id),
            ..Receipt::default()
        };
        let facts =
            [("number", stored.number.clone()), ("date", self.day(stored.at)), ("order", order_number(stored.order))];
        receipt.facts.extend(facts.map(|(label, value)| (self.text(label), value)));
        let paid_on = content.paid_at.map(|at| self.day(at)).filter(|day| *day != self.day(stored.at));
        receipt.facts.extend(paid_on.map(|day| (self.text("paid-on"), day)));
        receipt.subject.clone_from(&self.subject);
        if !stored.corrects.is_empty() {
            receipt.subject.push(self.say(
                if is_sale { "replaces" } else { "corrects" },
                "numbers",
                &stored.corrects.join(", "),
            ));
        }
        receipt.items = self.items(stored, invoice.is_some(), layout);
        receipt.totals = self.totals(stored);
        let exempt = stored.taxes.iter().filter(|it| it.rate.0 == 0).count();
        if exempt > 0 {
            let note = if self.exemption_note.is_empty() { self.text("no-vat") } else { self.exemption_note.clone() };
            receipt.notes.push(self.say("exempt", "note", &isolate(note)));
        }
        receipt.notes.push(self.text(match (is_sale, exempt == stored.taxes.len()) {
            (true, false) => "note-sale",
            (false, false) => "note-credit",
            (true, true) => "note-paid",
            (false, true) => "note-credited",
        }));
        if let Some(Invoice { billing, at, corrections, .. }) = invoice {
            receipt.buyer_label = self.text("buyer");
            receipt.buyer = self.party(&billing.name, &billing.address, &billing.tax_id);
            if *at > stored.at || *at == stored.at && stored.corrects.is_empty() {
                let note = if *corrections == 0 { "note-invoice" } else { "note-corrected" };
                receipt.notes.push(self.say(note, "date", &self.day(*at)));
            }
        }
        receipt
    }

    /// Tickets of one type and price share a row if they are in the same seating row or standing area.
    fn items(&self, stored: &TaxReceipt, is_invoice: bool, layout: &Layout) -> Vec<[String; 5]> {
        let mut groups = BTreeMap::<_, Vec<String>>::new();
        for line in &stored.lines {
            let (place, seat) = place_of(line, layout);
            groups.entry((line.rate, line.type_name.as_str(), place, line.gross)).or_default().push(seat);
        }
        let mut rows = vec![["description", "quantity", "price", "rate", "amount"].map(|key| self.text(key))];
        for ((rate, type_name, place, price), mut seats) in groups {
            seats.sort_by_cached_key(|seat| (seat.len(), seat.clone()));
            for seats in seats.chunks(if matches!(place, Place::Row { .. }) { ROW_SEATS_MAX } else { usize::MAX }) {
                let net = self.money(price - price.signum() * rate.included_in(price.abs()), stored.currency);
                let amounts = [price, price.saturating_mul(seats.len() as i64)];
                let [price, amount] = amounts.map(|amount| self.money(amount, stored.currency));
                let mut description = self.describe(type_name, &place, seats);
                if is_invoice && rate.0 > 0 {
                    description = format!("{description}. {}", self.say("net-price", "amount", &net));
                }
                rows.push([description, seats.len().to_string(), price, self.rate(rate), amount]);
            }
        }
        rows
    }

    fn describe(&self, type_name: &str, place: &Place, seats: &[String]) -> String {
        let place = match place {
            Place::Row { section, row } => {
                let key = if seats.len() == 1 { "export-receipt-seat" } else { "export-receipt-seats" };
                self.words.say(key, &[("section", section), ("row", row), ("seats", &seats.join(", "))])
            }
            Place::Area(name) => name.clone(),
            Place::WholeOrder => return self.text("refund"),
        };
        let kind = if type_name.is_empty() { self.text("full-price") } else { isolate(type_name.to_owned()) };
        self.words.say("export-receipt-ticket", &[("place", &place), ("type", &kind)])
    }

    fn totals(&self, stored: &TaxReceipt) -> Vec<[String; 4]> {
        let row = |label: String, amounts: [i64; 3]| {
            let [net, tax, gross] = amounts.map(|amount| self.money(amount, stored.currency));
            [label, net, tax, gross]
        };
        let mut rows = vec![["vat-rate", "net", "tax", "gross"].map(|key| self.text(key))];
        let mut sums = [0_i64; 3];
        for total in &stored.taxes {
            let amounts = tax_columns(stored.currency, total).map(|it| it.amount);
            sums = [0, 1, 2].map(|column| sums[column].saturating_add(amounts[column]));
            rows.push(row(self.rate(total.rate), amounts));
        }
        rows.push(row(self.say("total", "currency", &stored.currency.to_string()), sums));
        rows
    }

    fn party(&self, name: &str, address: &str, tax_id: &str) -> Vec<String> {
        let tax_id = (!tax_id.is_empty()).then(|| self.say("tax-id", "id", tax_id));
        std::iter::once(name).chain(address.lines()).map(str::to_owned).chain(tax_id).collect()
    }

    fn day(&self, at: Timestamp) -> String {
        let day = time_zones::day(at, &self.zone);
        let month = self.words.word(&format!("month-{}", day.month()));
        let year = day.year().to_string();
        self.words.say("export-receipt-day", &[("day", &day.day().to_string()), ("month", &month), ("year", &year)])
    }

    fn money(&self, amount: i64, currency: Currency) -> String {
        self.words.money_column(&Money { amount, currency: currency.to_string() })
    }

    fn rate(&self, rate: TaxRate) -> String {
        self.say("percent", "rate", &rate_text(rate, self.language))
    }

    fn text(&self, key: &str) -> String {
        self.words.word(&format!("export-receipt-{key}"))
    }

    fn say(&self, key: &str, name: &str, value: &str) -> String {
        self.words.say(&format!("export-receipt-{key}"), &[(name, value)])
    }
}
