//! Receipts, invoices and credit notes: their input and their layout. Measurements are in points.
//!
//! ```text
//! seller              HEADING
//!                     facts
//! buyer
//! subject
//! items                          Long tables continue on the next page, below a copy of their first row.
//!              totals            The totals are never split.
//! notes
//! number                   1/2
//! ```

use krilla::configure::{Accessibility, ConfigurationBuilder};
use krilla::destination::XyzDestination;
use krilla::error::KrillaResult;
use krilla::geom::Point;
use krilla::metadata::Metadata;
use krilla::outline::{Outline, OutlineNode};
use krilla::page::PageSettings;
use krilla::tagging::{Tag, TagKind, TagTree};
use krilla::{Document, SerializeSettings};

use crate::DocumentError;
use crate::canvas::Canvas;
use crate::colour::{BORDER_GREY, GREY, INK};
use crate::document::{date, first_text, language};
use crate::page::{PAGE_SIZE, heading};
use crate::paragraph::Fonts;
use crate::text_block::{Block, Style};
use crate::typeface::Weight::{Bold, Regular};

/// One receipt, invoice or credit note, as translated text.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Receipt {
    /// The kind of document, such as `Invoice`.
    pub heading: String,
    /// The number, which every page repeats.
    pub number: String,
    /// The seller's name, followed by the other lines.
    pub seller: Vec<String>,
    /// The buyer's name, followed by the other lines. Empty if the document names no buyer.
    pub buyer: Vec<String>,
    /// The label above the buyer.
    pub buyer_label: String,
    /// Labels and values, such as the date. The first eight are shown.
    pub facts: Vec<(String, String)>,
    /// The event's title, followed by its date and venue.
    pub subject: Vec<String>,
    /// The column headings, followed by the items: description, quantity, unit price, tax rate and amount.
    pub items: Vec<[String; 5]>,
    /// The column headings, the sums by tax rate and the total: label, net, tax and gross.
    pub totals: Vec<[String; 4]>,
    /// The paragraphs at the end.
    pub notes: Vec<String>,
}

const LEFT: f32 = 56.0;
const RIGHT: f32 = PAGE_SIZE.0 - 44.0;
const TOP: f32 = 48.0;
/// The lower edge of the content. The footer is below it.
const BOTTOM: f32 = PAGE_SIZE.1 - 58.0;
const PARTY_WIDTH: f32 = 235.0;
const FACTS_LEFT: f32 = 315.0;
const FACT_LABEL_WIDTH: f32 = 92.0;
const FACTS_MAX: usize = 8;
const ROW_PADDING: f32 = 2.5;
/// The edges of the columns. The first column is aligned left, and the others right.
const ITEM_EDGES: [f32; 6] = [LEFT, 310.0, 350.0, 420.0, 475.0, RIGHT];
const TOTAL_EDGES: [f32; 5] = [235.0, 323.0, 399.0, 475.0, RIGHT];

const HEADING: Style = Style { weight: Bold, size: 20.0, size_min: 10.0, leading: 1.2 };
const NAME: Style = Style { weight: Bold, size: 10.5, size_min: 6.0, leading: 1.35 };
const TEXT: Style = Style { weight: Regular, size: 9.0, size_min: 5.0, leading: 1.35 };
const STRONG: Style = Style { weight: Bold, ..TEXT };
const SMALL: Style = Style { size: 8.0, ..TEXT };

/// The documents as one accessible PDF (PDF/UA-1). Each starts on a new page. `language_tag` is a BCP 47 tag, and
/// `made_at_millis` the creation time in milliseconds since 1970.
pub fn receipts_pdf(receipts: &[Receipt], language_tag: &str, made_at_millis: u64) -> Result<Vec<u8>, DocumentError> {
    // A corrupt system font is detected only when it is embedded.
    write(receipts, language_tag, made_at_millis, Fonts::All)
        .or_else(|_| write(receipts, language_tag, made_at_millis, Fonts::BuiltIn))
        .map_err(DocumentError::unwritable)
}

fn write(receipts: &[Receipt], language_tag: &str, made_at_millis: u64, fonts: Fonts) -> KrillaResult<Vec<u8>> {
    let configuration = ConfigurationBuilder::new()
        .with_accessibility_validator(Accessibility::UA1)
        .finish()
        .expect("PDF/UA-1 has a PDF version");
    let mut document = Document::new_with(SerializeSettings { configuration, ..SerializeSettings::default() });
    let language = language(language_tag);
    let mut tags = TagTree::new().with_lang(Some(language.clone()));
    let mut outline = Outline::new();
    let mut count = 0;
    for receipt in receipts {
        outline.push_child(OutlineNode::new(title(receipt), XyzDestination::new(count, Point::from_xy(0.0, 0.0))));
        for marks in lay_out(receipt, fonts) {
            let settings = PageSettings::from_wh(PAGE_SIZE.0, PAGE_SIZE.1).unwrap_or_default();
            let mut page = document.start_page_with(settings);
            let mut canvas = Canvas::new(page.surface());
            for mark in marks {
                match mark {
                    Mark::Text(block, at, colour, tag) => canvas.text(&block, at, colour, *tag),
                    Mark::Rule(x, y, colour) => canvas.panel((x, y - 0.25), (RIGHT, y + 0.25), colour),
                }
            }
            tags.push(canvas.finish());
            count += 1;
        }
    }
    let title = title(receipts.first().unwrap_or(&Receipt::default()));
    document.set_metadata(Metadata::new().title(title).language(language).creation_date(date(made_at_millis)));
    document.set_tag_tree(tags);
    document.set_outline(outline);
    document.finish()
}

fn title(receipt: &Receipt) -> String {
    first_text([&format!("{} {}", receipt.heading, receipt.number), "Receipt"]).unwrap_or_default()
}

enum Mark {
    Text(Block, (f32, f32), [u8; 3], Box<TagKind>),
    /// A horizontal line from this point to the right margin.
    Rule(f32, f32, [u8; 3]),
}

/// The pages of one document while they are laid out.
struct Pages {
    full: Vec<Vec<Mark>>,
    current: Vec<Mark>,
    /// The top of the free space on the current page.
    y: f32,
    fonts: Fonts,
}

fn lay_out(receipt: &Receipt, fonts: Fonts) -> Vec<Vec<Mark>> {
    let mut pages = Pages { full: Vec::new(), current: Vec::new(), y: TOP, fonts };
    pages.add_facts(receipt);
    let facts_bottom = std::mem::replace(&mut pages.y, TOP + 4.0);
    pages.add_titled(&receipt.seller, PARTY_WIDTH);
    if !receipt.buyer.is_empty() {
        pages.y += 18.0;
        pages.add_text(&[&receipt.buyer_label], SMALL, PARTY_WIDTH, 12.0, GREY);
        pages.add_titled(&receipt.buyer, PARTY_WIDTH);
    }
    pages.y = pages.y.max(facts_bottom) + 22.0;
    pages.require(120.0);
    pages.add_titled(&receipt.subject, RIGHT - LEFT);
    pages.y += 12.0;

    let notes = Block::fit(&receipt.notes, SMALL, RIGHT - LEFT, 80.0, fonts);
    let last = receipt.totals.len().saturating_sub(1);
    let style = |index: usize| if index == 0 || index == last { STRONG } else { TEXT };
    let totals: Vec<_> =
        receipt.totals.iter().enumerate().map(|(index, row)| pages.cells(row, &TOTAL_EDGES, style(index))).collect();
    let ending_height = 28.0 + totals.iter().map(|cells| row_height(cells)).sum::<f32>() + notes.height;
    pages.add_items(&receipt.items, ending_height);
    pages.y += 14.0;
    for (index, cells) in totals.into_iter().enumerate() {
        pages.add_row(cells, &TOTAL_EDGES, if index == 0 || index + 1 >= last { INK } else { BORDER_GREY });
    }
    pages.put(notes, (LEFT, pages.y + 14.0), GREY);
    pages.finish(&title(receipt))
}

fn row_height(cells: &[Block]) -> f32 {
    cells.iter().map(|cell| cell.height).fold(0.0, f32::max) + 2.0 * ROW_PADDING
}

impl Pages {
    fn put(&mut self, block: Block, at: (f32, f32), colour: [u8; 3]) {
        self.current.push(Mark::Text(block, at, colour, Box::new(Tag::P.into())));
    }

    /// Starts a new page unless `height` is free. Returns whether it did.
    fn require(&mut self, height: f32) -> bool {
        let is_full = self.y + height > BOTTOM;
        if is_full {
            self.full.push(std::mem::take(&mut self.current));
            self.y = TOP;
        }
        is_full
    }

    fn add_text(&mut self, texts: &[impl AsRef<str>], style: Style, width: f32, height_max: f32, colour: [u8; 3]) {
        let block = Block::fit(texts, style, width, height_max, self.fonts);
        let top = self.y;
        self.y += block.height;
        self.put(block, (LEFT, top), colour);
    }

    /// Adds lines of which the first is bold. The heights are enough for the longest name and address.
    fn add_titled(&mut self, lines: &[String], width: f32) {
        let (name, rest) = lines.split_at(lines.len().min(1));
        self.add_text(name, NAME, width, 75.0, INK);
        self.add_text(rest, TEXT, width, 200.0, INK);
    }

    fn add_facts(&mut self, receipt: &Receipt) {
        let block = Block::fit(&[&receipt.heading], HEADING, RIGHT - FACTS_LEFT, 25.0, self.fonts);
        self.current.push(Mark::Text(block, (FACTS_LEFT, TOP), INK, Box::new(heading(1, &title(receipt)))));
        self.y = TOP + 32.0;
        let value_left = FACTS_LEFT + FACT_LABEL_WIDTH;
        for (label, value) in receipt.facts.iter().take(FACTS_MAX) {
            let label = Block::fit(&[label], TEXT, FACT_LABEL_WIDTH - 4.0, 25.0, self.fonts);
            let value = Block::fit(&[value], TEXT, RIGHT - value_left, 13.0, self.fonts);
            let top = self.y;
            self.y += label.height.max(value.height) + 2.0;
            self.put(label, (FACTS_LEFT, top), GREY);
            self.put(value, (value_left, top), INK);
        }
    }

    /// Adds the table of items. Its last row stays on one page with the `ending_height` that follows it.
    fn add_items(&mut self, rows: &[[String; 5]], ending_height: f32) {
        let Some((head, items)) = rows.split_first() else { return };
        for (index, item) in items.iter().enumerate() {
            let head = self.cells(head, &ITEM_EDGES, STRONG);
            let cells = self.cells(item, &ITEM_EDGES, TEXT);
            let above = if index == 0 { row_height(&head) } else { 0.0 };
            let below = if index + 1 == items.len() { ending_height } else { 0.0 };
            if self.require(above + row_height(&cells) + below) || index == 0 {
                self.add_row(head, &ITEM_EDGES, INK);
            }
            self.add_row(cells, &ITEM_EDGES, BORDER_GREY);
        }
    }

    /// Only the first cell may wrap: a long amount shrinks instead.
    fn cells(&self, row: &[String], edges: &[f32], style: Style) -> Vec<Block> {
        let cell = |(index, (text, edges)): (usize, (&String, &[f32]))| {
            Block::fit(&[text], style, edges[1] - edges[0] - 4.0, if index == 0 { 62.0 } else { 12.5 }, self.fonts)
        };
        row.iter().zip(edges.windows(2)).enumerate().map(cell).collect()
    }

    fn add_row(&mut self, cells: Vec<Block>, edges: &[f32], rule_colour: [u8; 3]) {
        let top = self.y + ROW_PADDING;
        self.y += row_height(&cells);
        for (index, cell) in cells.into_iter().enumerate() {
            let x = if index == 0 { edges[0] } else { edges[index + 1] - cell.width };
            self.put(cell, (x, top), INK);
        }
        self.current.push(Mark::Rule(edges[0], self.y, rule_colour));
    }

    /// Adds the footers, and returns all pages.
    fn finish(mut self, title: &str) -> Vec<Vec<Mark>> {
        let mut pages = std::mem::take(&mut self.full);
        pages.push(std::mem::take(&mut self.current));
        let count = pages.len();
        for (index, page) in pages.iter_mut().enumerate() {
            let [name, number] = [title.to_owned(), format!("{}/{count}", index + 1)]
                .map(|text| Block::fit(&[text], SMALL, 400.0, 11.0, self.fonts));
            let number_left = RIGHT - number.width;
            self.put(name, (LEFT, BOTTOM + 14.0), GREY);
            self.put(number, (number_left, BOTTOM + 14.0), GREY);
            page.append(&mut self.current);
        }
        pages
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn invoice(tickets: usize, address_line: &str) -> Receipt {
        let party: Vec<_> = std::iter::once("Name ".repeat(40)).chain(vec![address_line.to_owned(); 8]).collect();
        let seats = (1..=tickets).map(|seat| format!("Seat {seat}"));
        let item = |text: String| [text, "1".into(), "€10.00".into(), "7%".into(), "€10.00".into()];
        Receipt {
            heading: "Invoice".into(),
            number: "TR-1-1-00001".into(),
            seller: party.clone(),
            buyer: party,
            items: std::iter::once("Description".to_owned()).chain(seats).map(item).collect(),
            totals: ["Rate", "7%", "Total"].map(|label| [label, "1", "2", "3"].map(str::to_owned)).into(),
            notes: vec!["Prices include VAT.".into()],
            ..Receipt::default()
        }
    }

    #[test]
    fn long_tables_continue_on_the_next_page_and_end_with_the_totals() {
        for tickets in [1, 12, 28, 60] {
            let pages = lay_out(&invoice(tickets, &"Street ".repeat(8)), Fonts::BuiltIn);
            let mut seats = 0;
            for (index, page) in pages.iter().enumerate() {
                let mut texts = Vec::new();
                for mark in &page[..page.len() - 2] {
                    let Mark::Text(block, (_, y), ..) = mark else { continue };
                    assert!(y + block.height <= BOTTOM + 0.01, "{tickets} tickets overflow page {index}");
                    texts.extend(block.paragraphs.iter().map(|lines| lines.text.trim_end_matches('…')));
                }
                let here = texts.iter().filter(|text| text.starts_with("Seat ")).count();
                assert_eq!(texts.contains(&"Description"), here > 0);
                assert_eq!(texts.contains(&"Total") && here > 0, index + 1 == pages.len());
                seats += here;
            }
            assert_eq!(seats, tickets);
        }
    }

    #[test]
    fn pdf_is_tagged_and_deterministic() {
        let receipts = [invoice(28, "1 King Street"), Receipt::default()];
        let file = receipts_pdf(&receipts, "en", 0).unwrap();
        assert_eq!(file, receipts_pdf(&receipts, "en", 0).unwrap());
        assert!(String::from_utf8_lossy(&file).contains("pdfuaid:part"));
    }
}
