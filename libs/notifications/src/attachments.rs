//! An order's attachments: the ticket PDF, QR code images and the calendar entry.

use crate::booking_details::{BookingDetails, Ticket, with_marks};
use crate::error::ComposeError;
use std::sync::Arc;
use vestibule_documents::{Appointment, TicketDocument, TicketImages};
use vestibule_engine::Picture;
use vestibule_web::views::EmailImages;

/// A generated file and its download name.
#[derive(Debug, Clone)]
pub struct File {
    /// Only ASCII letters, digits, hyphens and a dot.
    pub name: String,
    /// Its media type.
    pub media_type: &'static str,
    /// The file's contents.
    pub bytes: Vec<u8>,
}

/// The content id of the QR code image for the ticket with this index.
pub(crate) fn qr_image_name(index: usize) -> String {
    format!("ticket-{}.png", index + 1)
}

/// The sources of an email's logo, artwork and payment code, and the captions of its tickets' codes.
#[derive(Debug, Clone, Default)]
pub(crate) struct InlineImages {
    pub(crate) logo: Option<Arc<Picture>>,
    pub(crate) artwork: Option<Arc<Picture>>,
    pub(crate) payment_code: Option<String>,
    pub(crate) captions: Vec<String>,
}

impl InlineImages {
    pub(crate) fn content_ids(&self) -> EmailImages {
        let mut ids = EmailImages {
            logo: self.logo.is_some().then_some("logo.jpg"),
            artwork: self.artwork.is_some().then_some("artwork.jpg"),
            payment_code: self.payment_code.is_some().then_some("payment.png"),
            ..EmailImages::default()
        };
        ids.captions.clone_from(&self.captions);
        ids
    }

    pub(crate) fn files(&self) -> Result<Vec<File>, ComposeError> {
        let ids = self.content_ids();
        let code = self.payment_code.as_deref().map(vestibule_documents::payment_code_png);
        let all = [
            (ids.logo, "image/jpeg", thumbnail(self.logo.as_deref())),
            (ids.artwork, "image/jpeg", thumbnail(self.artwork.as_deref())),
            (ids.payment_code, "image/png", code.transpose().map_err(ComposeError::internal)?),
        ];
        let files = all
            .into_iter()
            .filter_map(|(id, media_type, bytes)| Some(File { name: id?.to_owned(), media_type, bytes: bytes? }));
        Ok(files.collect())
    }
}

fn thumbnail(picture: Option<&Picture>) -> Option<Vec<u8>> {
    picture.map(|picture| picture.small.clone())
}

fn code_of(ticket: &Ticket) -> Result<&str, ComposeError> {
    ticket.code.as_deref().ok_or_else(|| ComposeError::internal("the entry codes are withheld"))
}

impl BookingDetails {
    /// Renders the valid tickets, one per page. Each takes a few milliseconds, so call this on a blocking thread.
    pub fn pdf(&self) -> Result<File, ComposeError> {
        let words = self.words();
        let ticket = |ticket: &Ticket| {
            let number = Some(ticket.number.clone());
            let validity = ticket.validity.clone().map(|it| it.1);
            let facts = [
                ("valid", &validity),
                ("pass-type", &ticket.type_name),
                ("pass-condition", &ticket.condition),
                ("pass-name", &self.name),
                ("price", &ticket.price),
                ("order", &self.number),
                ("pass-number", &number),
            ];

            Ok(vestibule_documents::Ticket {
                count: words.say("email-pass-number", &[("number", &ticket.number)]),
                place: with_marks(ticket.place.clone(), ticket.marks.as_deref()),
                facts: facts.into_iter().filter_map(|(id, value)| Some((words.word(id), value.clone()?))).collect(),
                code: code_of(ticket)?.to_owned(),
                code_text: words.say("pass-code", &[("seat", &ticket.place)]),
            })
        };
        let notes = [
            Some(words.word("email-paper-how")),
            self.name_check_sentence(),
            self.organisation.text("returns").map(str::to_owned),
            self.contact_sentence(),
        ];
        let document = TicketDocument {
            language: self.language.code().to_owned(),
            title: words.say("email-paper-title", &[("show", &self.show.title), ("date", &self.date())]),
            organiser: self.organisation.name.clone(),
            colour: self.organisation.colour,
            show: self.show.title.clone(),
            when: self.date(),
            lines: self.doors_sentence().into_iter().chain([self.show.location.clone()]).collect(),
            tickets: self.tickets.iter().map(ticket).collect::<Result<_, ComposeError>>()?,
            notes: notes.into_iter().flatten().collect(),
            made_at_millis: self.now.0,
        };
        let images = TicketImages {
            logo: thumbnail(self.organisation.logo.as_deref()),
            artwork: thumbnail(self.show.artwork.as_deref()),
        };
        let bytes = vestibule_documents::pdf(&document, &images).map_err(ComposeError::internal)?;
        Ok(File { name: self.pdf_name(), media_type: "application/pdf", bytes })
    }

    /// Renders the iCalendar entry. It links to "My tickets" and not to the secret ticket link, because people share
    /// their calendars.
    pub fn calendar(&self) -> File {
        let origin = self.link.split('/').take(3).collect::<Vec<_>>().join("/");
        let url = format!("{origin}/tickets");
        let link = format!("{}: {url}", self.words().word("email-open-tickets"));
        let lines = self.doors_sentence().into_iter().chain(self.tickets.iter().map(|ticket| ticket.place.clone()));
        let order = self.number.iter().map(|number| format!("{} {number}", self.words().word("order")));
        // Day tickets cover only their own days.
        let ends: Option<Vec<_>> = self.tickets.iter().map(|it| it.valid_until).collect();
        let start = self.visit_at();
        let end = ends.and_then(|ends| ends.into_iter().max()).or(self.show.ends_at);
        let appointment = Appointment {
            uid: self.show.uid.clone(),
            sequence: self.show.sequence,
            stamp_millis: self.now.0,
            starts_millis: start.0,
            minutes: end.map(|end| (end.0.saturating_sub(start.0) / 60_000) as u32),
            title: self.show.title.clone(),
            location: self.show.location.clone(),
            description: lines.chain(order).chain([link]).collect::<Vec<_>>().join("\n"),
            url,
            is_canceled: self.show.is_canceled,
        };
        let name = self.calendar_name();
        let bytes = vestibule_documents::calendar(&appointment).into_bytes();
        File { name, media_type: "text/calendar", bytes }
    }

    /// Renders the QR codes of the first `count` tickets.
    pub(crate) fn qr_images(&self, count: usize) -> Result<Vec<File>, ComposeError> {
        let picture = |(index, ticket): (usize, &Ticket)| {
            let bytes = vestibule_documents::code_png(code_of(ticket)?).map_err(ComposeError::internal)?;
            Ok(File { name: qr_image_name(index), media_type: "image/png", bytes })
        };
        self.tickets.iter().take(count).enumerate().map(picture).collect()
    }

    pub(crate) fn pdf_name(&self) -> String {
        self.file_name("email-file-tickets", "pdf")
    }

    pub(crate) fn calendar_name(&self) -> String {
        self.file_name("email-file-calendar", "ics")
    }

    fn file_name(&self, id: &str, ending: &str) -> String {
        format!("{}-{}.{ending}", self.words().word(id), self.number.as_deref().unwrap_or_default())
    }
}
