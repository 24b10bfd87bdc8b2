//! The layout of a ticket page. Measurements are in points.
//!
//! ```text
//! ┌───────────────┬─────────┐
//! │ organisation  ┆  code   │   The code is above the folds that divide a sheet into halves or thirds,
//! │ show, when    ┆         │   and to the right of the lengthwise fold. Its position is fixed.
//! │ PLACE         ┆  count  │   Long texts make the card grow downwards.
//! └───────────────┴─────────┘
//! fact     fact     fact
//! artwork  lines
//!
//! notes
//! ```
//!
//! Each text has a maximum height, chosen so that the notes always have room.

use std::num::NonZeroU16;

use krilla::image::Image;
use krilla::tagging::{Tag, TagKind};

use crate::canvas::Canvas;
use crate::colour::{BORDER_GREY, GREY, INK, text_colour_on};
use crate::paragraph::{Fonts, Paragraph, sanitise};
use crate::qr_code::{Code, QUIET_MODULES};
use crate::text_block::{Block, Style};
use crate::typeface::Weight::{Bold, Regular};
use crate::{FACTS_MAX, Ticket, TicketDocument, TicketImages};

/// The page has the width of A4 and the height of US Letter, so that it prints on both without scaling.
pub(crate) const PAGE_SIZE: (f32, f32) = (595.0, 792.0);

const LEFT: f32 = 36.0;
const RIGHT: f32 = PAGE_SIZE.0 - 36.0;
const TOP: f32 = 36.0;
const BOTTOM: f32 = PAGE_SIZE.1 - 36.0;
const WIDTH: f32 = RIGHT - LEFT;
const PADDING: f32 = 18.0;
const BORDER: f32 = 1.0;
const LOGO_SIDE: f32 = 30.0;
const ARTWORK_WIDTH_MAX: f32 = 164.0;
/// The maximum height of the artwork and of the lines beside it.
const DETAILS_HEIGHT_MAX: f32 = 92.0;

/// The side length of the QR code: 67 mm.
const CODE_SIDE: f32 = 190.0;
/// The white part of the card, which holds the code.
const STUB_WIDTH: f32 = CODE_SIDE + 2.0 * PADDING;
const STUB_LEFT: f32 = RIGHT - STUB_WIDTH;
const CARD_TEXT_WIDTH: f32 = STUB_LEFT - LEFT - 2.0 * PADDING;
const CARD_BOTTOM_MIN: f32 = TOP + STUB_WIDTH + 28.0;

const FACT_COLUMNS: usize = 3;
const FACTS_HEIGHT_MAX: f32 = 150.0;

const ORGANISATION: Style = Style { weight: Bold, size: 11.0, size_min: 7.0, leading: 1.25 };
const SHOW: Style = Style { weight: Bold, size: 24.0, size_min: 8.0, leading: 1.18 };
const WHEN: Style = Style { weight: Regular, size: 14.0, size_min: 8.0, leading: 1.25 };
const PLACE: Style = Style { weight: Bold, size: 22.0, size_min: 8.0, leading: 1.14 };
const COUNT: Style = Style { weight: Regular, size: 11.0, size_min: 7.0, leading: 1.25 };
const LABEL: Style = Style { weight: Regular, size: 9.5, size_min: 6.0, leading: 1.3 };
const VALUE: Style = Style { weight: Bold, size: 14.0, size_min: 7.0, leading: 1.3 };
const LINES: Style = Style { weight: Regular, size: 12.0, size_min: 7.5, leading: 1.5 };
const NOTES: Style = Style { weight: Regular, size: 9.0, size_min: 7.0, leading: 1.45 };

/// An image, scaled to fit a box.
struct Scaled {
    image: Image,
    size: (f32, f32),
}

impl Scaled {
    fn new(jpeg: Option<&[u8]>, (width_max, height_max): (f32, f32)) -> Option<Self> {
        let image = Image::from_jpeg(jpeg?.to_vec().into(), true).ok()?;
        let width = image.size().0.max(1) as f32;
        let height = image.size().1.max(1) as f32;
        let scale = (width_max / width).min(height_max / height);
        Some(Self { image, size: (width * scale, height * scale) })
    }
}

/// How far text moves to the right to make room for an image.
fn indent(image: Option<&Scaled>) -> f32 {
    image.map_or(0.0, |image| image.size.0 + 12.0)
}

/// The content that all pages share, laid out once.
pub(crate) struct Layout {
    colour: [u8; 3],
    fonts: Fonts,
    logo: Option<Scaled>,
    artwork: Option<Scaled>,
    organisation: Block,
    show: Block,
    show_title: String,
    when: Block,
    lines: Block,
    notes: Block,
}

impl Layout {
    pub(crate) fn new(document: &TicketDocument, images: &TicketImages, fonts: Fonts) -> Self {
        let logo = Scaled::new(images.logo.as_deref(), (3.0 * LOGO_SIDE, LOGO_SIDE));
        let artwork = Scaled::new(images.artwork.as_deref(), (ARTWORK_WIDTH_MAX, DETAILS_HEIGHT_MAX));
        Self {
            colour: document.colour,
            fonts,
            organisation: Block::fit(
                &[&document.organiser],
                ORGANISATION,
                CARD_TEXT_WIDTH - indent(logo.as_ref()),
                36.0,
                fonts,
            ),
            show: Block::fit(&[&document.show], SHOW, CARD_TEXT_WIDTH, 100.0, fonts),
            show_title: sanitise(&document.show),
            when: Block::fit(&[&document.when], WHEN, CARD_TEXT_WIDTH, 36.0, fonts),
            lines: Block::fit(&document.lines, LINES, WIDTH - indent(artwork.as_ref()), DETAILS_HEIGHT_MAX, fonts),
            notes: Block::fit(&document.notes, NOTES, WIDTH, 92.0, fonts),
            logo,
            artwork,
        }
    }

    /// `name` must not be empty. It is the fallback for an empty heading or alternative text.
    pub(crate) fn draw(&self, canvas: &mut Canvas<'_>, ticket: &Ticket, code: &Code, name: &str) {
        let card_bottom = self.draw_card(canvas, ticket, name);
        self.draw_stub(canvas, ticket, code, name);
        let facts_bottom = self.draw_facts(canvas, ticket, card_bottom + 18.0);
        if self.lines.height > 0.0 {
            canvas.panel((LEFT, facts_bottom + 4.0), (RIGHT, facts_bottom + 4.5), BORDER_GREY);
            canvas.text(&self.lines, (LEFT + indent(self.artwork.as_ref()), facts_bottom + 16.0), INK, Tag::P);
        }
        if let Some(artwork) = &self.artwork {
            canvas.image(&artwork.image, (LEFT, facts_bottom + 16.0), artwork.size);
        }
        if self.notes.height > 0.0 {
            let top = BOTTOM - self.notes.height;
            canvas.panel((LEFT, top - 7.0), (RIGHT, top - 6.5), BORDER_GREY);
            canvas.text(&self.notes, (LEFT, top), INK, Tag::P);
        }
    }

    /// Draws the card and returns its bottom edge.
    fn draw_card(&self, canvas: &mut Canvas<'_>, ticket: &Ticket, name: &str) -> f32 {
        let place = Block::fit(&[&ticket.place], PLACE, CARD_TEXT_WIDTH, 100.0, self.fonts);
        let head_top = TOP + PADDING - 2.0;
        let head_height = self.logo.as_ref().map_or(0.0, |logo| logo.size.1).max(self.organisation.height);
        let organisation_top = head_top + (head_height - self.organisation.height) / 2.0;
        let show_top = head_top + head_height + 12.0;
        let when_top = show_top + self.show.height + 4.0;
        let place_top = (when_top + self.when.height + 12.0).max(CARD_BOTTOM_MIN - 14.0 - place.height);
        let bottom = place_top + place.height + 14.0;

        canvas.panel((LEFT, TOP), (STUB_LEFT, bottom), self.colour);
        canvas.dashes((STUB_LEFT, TOP), (STUB_LEFT, bottom), BORDER);
        canvas.frame((LEFT, TOP), (RIGHT, bottom), BORDER);

        let x = LEFT + PADDING;
        let ink = text_colour_on(self.colour);
        // Headings must start at the first level.
        let place_level = if self.show.height > 0.0 { 2 } else { 1 };
        if let Some(logo) = &self.logo {
            canvas.image(&logo.image, (x, head_top), logo.size);
        }
        canvas.text(&self.organisation, (x + indent(self.logo.as_ref()), organisation_top), ink, Tag::P);
        canvas.text(&self.show, (x, show_top), ink, heading(1, &self.show_title));
        canvas.text(&self.when, (x, when_top), ink, Tag::P);
        canvas.text(&place, (x, place_top), ink, heading(place_level, name));
        bottom
    }

    fn draw_stub(&self, canvas: &mut Canvas<'_>, ticket: &Ticket, code: &Code, name: &str) {
        // A short code has large modules, and must shrink to keep its margin.
        let modules = code.modules() as f32;
        let module = (CODE_SIDE / modules).min((STUB_WIDTH - BORDER) / (modules + 2.0 * QUIET_MODULES as f32));
        let margin = (STUB_WIDTH - module * modules) / 2.0;
        let alternative = Some(sanitise(&ticket.code_text)).filter(|text| !text.trim().is_empty());
        canvas.code(code, (STUB_LEFT + margin, TOP + margin), module, alternative.unwrap_or_else(|| name.to_owned()));

        let count = Block::fit(&[&ticket.count], COUNT, CODE_SIDE, 20.0, self.fonts);
        canvas.text(&count, (STUB_LEFT + (STUB_WIDTH - count.width) / 2.0, TOP + STUB_WIDTH), INK, Tag::P);
    }

    /// Draws the facts in rows and returns their bottom edge. A long value spans several columns.
    fn draw_facts(&self, canvas: &mut Canvas<'_>, ticket: &Ticket, mut top: f32) -> f32 {
        const GAP: f32 = 12.0;
        const COLUMN: f32 = (WIDTH + GAP) / FACT_COLUMNS as f32;
        let facts = &ticket.facts[..ticket.facts.len().min(FACTS_MAX)];
        let span = |value: &str| {
            ((Paragraph::new(value, Bold, self.fonts).width() * VALUE.size + GAP) / COLUMN).ceil() as usize
        };

        let mut rows: Vec<Vec<_>> = Vec::new();
        let mut column = FACT_COLUMNS;
        for (at, fact) in facts.iter().enumerate() {
            // More than four rows would be illegible, so a fact spans extra columns only if the later facts still fit.
            let taken = (rows.len() * FACT_COLUMNS + column).saturating_sub(FACT_COLUMNS);
            let room = (4 * FACT_COLUMNS).saturating_sub(taken + facts.len() - at - 1);
            let mut span = span(&fact.1).clamp(1, FACT_COLUMNS);
            let left = FACT_COLUMNS - column;
            if span + if span > left { left } else { 0 } > room {
                span = 1;
            }
            if span > left {
                rows.push(Vec::new());
                column = 0;
            }
            if let Some(row) = rows.last_mut() {
                row.push((fact, LEFT + column as f32 * COLUMN, span as f32 * COLUMN - GAP));
            }
            column += span;
        }

        let value_height = (FACTS_HEIGHT_MAX / rows.len().max(1) as f32 - 13.0 - 5.0).min(44.0);
        let row_gap = if rows.len() > 2 { 5.0 } else { 12.0 };
        for row in rows {
            let mut height = 0.0_f32;
            for ((label, value), x, width) in row {
                let label = Block::fit(&[label], LABEL, width, 13.0, self.fonts);
                let value = Block::fit(&[value], VALUE, width, value_height, self.fonts);
                canvas.text(&label, (x, top), GREY, Tag::P);
                canvas.text(&value, (x, top + 13.0), INK, Tag::P);
                height = height.max(13.0 + value.height);
            }
            top += height + row_gap;
        }
        top
    }
}

pub(crate) fn heading(level: u16, title: &str) -> TagKind {
    Tag::Hn(NonZeroU16::new(level).unwrap_or(NonZeroU16::MIN), Some(title.to_owned())).into()
}
