//! The PDF as a whole: pages, outline, tags and metadata.

use krilla::configure::{Accessibility, ConfigurationBuilder};
use krilla::destination::XyzDestination;
use krilla::error::KrillaResult;
use krilla::geom::Point;
use krilla::metadata::{DateTime, Metadata};
use krilla::outline::{Outline, OutlineNode};
use krilla::page::PageSettings;
use krilla::tagging::TagTree;
use krilla::{Document, SerializeSettings};

use crate::canvas::Canvas;
use crate::page::{Layout, PAGE_SIZE};
use crate::paragraph::{Fonts, sanitise};
use crate::qr_code::Code;
use crate::time::utc;
use crate::{DocumentError, TICKETS_MAX, TicketDocument, TicketImages};

/// The tickets as an accessible PDF (PDF/UA-1), one to a page.
pub fn pdf(content: &TicketDocument, images: &TicketImages) -> Result<Vec<u8>, DocumentError> {
    if !(1..=TICKETS_MAX).contains(&content.tickets.len()) {
        return Err(DocumentError::TicketCount(content.tickets.len()));
    }
    let codes = content.tickets.iter().map(|ticket| Code::new(&ticket.code)).collect::<Result<Vec<_>, _>>()?;
    // A corrupt system font or image is detected only when it is embedded. Retry without them: placeholder boxes in a
    // name are better than no ticket.
    write(content, images, &codes, Fonts::All)
        .or_else(|_| write(content, &TicketImages::default(), &codes, Fonts::BuiltIn))
        .map_err(DocumentError::unwritable)
}

fn write(content: &TicketDocument, images: &TicketImages, codes: &[Code], fonts: Fonts) -> KrillaResult<Vec<u8>> {
    let configuration = ConfigurationBuilder::new()
        .with_accessibility_validator(Accessibility::UA1)
        .finish()
        .expect("PDF/UA-1 has a PDF version");
    let mut document = Document::new_with(SerializeSettings { configuration, ..SerializeSettings::default() });
    let layout = Layout::new(content, images, fonts);
    let language = language(&content.language);
    let mut tags = TagTree::new().with_lang(Some(language.clone()));
    let mut outline = Outline::new();

    for (at, (ticket, code)) in content.tickets.iter().zip(codes).enumerate() {
        let name = first_text([&ticket.place, &ticket.count]).unwrap_or_else(|| (at + 1).to_string());
        let mut page = document.start_page_with(PageSettings::from_wh(PAGE_SIZE.0, PAGE_SIZE.1).unwrap_or_default());
        let mut canvas = Canvas::new(page.surface());
        layout.draw(&mut canvas, ticket, code, &name);
        tags.push(canvas.finish());
        outline.push_child(OutlineNode::new(name, XyzDestination::new(at, Point::from_xy(0.0, 0.0))));
    }

    let title = first_text([&content.title, &content.show]).unwrap_or_else(|| "Tickets".to_owned());
    document.set_metadata(Metadata::new().title(title).language(language).creation_date(date(content.made_at_millis)));
    document.set_tag_tree(tags);
    document.set_outline(outline);
    document.finish()
}

/// Returns the first non-blank text. PDF/UA forbids empty titles.
pub(crate) fn first_text(texts: [&str; 2]) -> Option<String> {
    texts.into_iter().map(sanitise).find(|text| !text.trim().is_empty())
}

/// Returns the language tag, or `und` (undetermined) if it is malformed.
pub(crate) fn language(tag: &str) -> String {
    let is_part = |part: &str| (1..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
    if tag.len() <= 35 && tag.split('-').all(is_part) { tag } else { "und" }.to_owned()
}

pub(crate) fn date(millis: u64) -> DateTime {
    let time = utc(millis);
    DateTime::new(time.year().unsigned_abs())
        .month(time.month().unsigned_abs())
        .day(time.day().unsigned_abs())
        .hour(time.hour().unsigned_abs())
        .minute(time.minute().unsigned_abs())
        .second(time.second().unsigned_abs())
}
