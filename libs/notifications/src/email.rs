//! Renders one email as plain text and HTML.

mod saved;

use crate::attachments::{File, InlineImages, qr_image_name};
use crate::booking_details::BookingDetails;
use crate::email_template::{EmailKind, EmailTemplate, fill};
use crate::error::ComposeError;
use crate::notice::{Notice, PendingTransfer, Repayment, RepaymentRoute};
use crate::organisation::{bank_details, colour_text};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use vestibule_engine::{OrderId, TicketId, Timestamp};
use vestibule_web::Language;
use vestibule_web::views::{EmailButton, EmailField, EmailPicture, EmailTicketView, EmailView};

/// With more tickets than this, QR codes appear only in the PDF, not inline.
const INLINE_CODES_MAX: usize = 10;
/// With more tickets than this, the PDF is linked instead of attached, which keeps an email below 1 MB.
const ATTACHED_TICKETS_MAX: usize = 50;

/// The reason for an email, with the data specific to it. Amounts are already localised.
#[derive(Debug, Clone)]
pub(crate) enum EmailReason {
    /// With the overpayment, if an earlier part payment was not needed.
    Tickets(Option<Repayment>),
    Transfer(PendingTransfer),
    Lapsed,
    Turn {
        claim_by: Timestamp,
        /// `None` in a sample.
        ticket: Option<TicketId>,
    },
    Reminder,
    Moved(Option<PendingTransfer>),
    Canceled {
        back: Option<Repayment>,
    },
    Refund(Repayment),
    Notice(Notice),
    /// A notice about a transferred pass, with the Fluent key of its button label.
    PassTransfer {
        notice: Notice,
        button: Option<&'static str>,
        has_calendar: bool,
    },
    /// A message written by the organiser.
    Message(EmailTemplate),
}

/// A rendered email.
#[derive(Debug, Clone)]
pub struct Email {
    /// The recipient's address.
    pub to: String,
    /// The recipient's name.
    pub to_name: Option<String>,
    /// The name of the sender.
    pub from_name: String,
    /// The organisation's email address.
    pub reply_to: Option<String>,
    /// Its language.
    pub language: Language,
    /// The subject line.
    pub subject: String,
    /// The plain-text body.
    pub text: String,
    /// The HTML body. It refers to its [inline images](Self::pictures) as `cid:NAME`.
    pub html: String,
    /// The order that the email is about, and the tag that identifies the order in a bounce.
    pub order: Option<(OrderId, String)>,
    /// The URL that unsubscribes the recipient, if the email is optional.
    pub unsubscribe_url: Option<String>,
    /// When the email was composed.
    pub written_at: Timestamp,
    /// The source data for images and attachments. Rendering those is slow, so it happens on demand.
    booking: Option<BookingDetails>,
    images: InlineImages,
    pictures: usize,
    has_pdf: bool,
    has_calendar: bool,
    /// The attachments of an email that was restored without its source data.
    saved_attachments: Vec<File>,
}

impl EmailReason {
    fn kind(&self) -> Option<EmailKind> {
        Some(match self {
            Self::Tickets(_) => EmailKind::Tickets,
            Self::Transfer(_) => EmailKind::Transfer,
            Self::Lapsed => EmailKind::Lapsed,
            Self::Turn { .. } => EmailKind::Turn,
            Self::Reminder => EmailKind::Reminder,
            Self::Moved(_) => EmailKind::Moved,
            Self::Canceled { .. } => EmailKind::Canceled,
            Self::Refund(_) => EmailKind::Refund,
            Self::Notice(_) | Self::PassTransfer { .. } | Self::Message(_) => return None,
        })
    }

    fn pending_transfer(&self) -> Option<&PendingTransfer> {
        match self {
            Self::Transfer(owed) | Self::Moved(Some(owed)) => Some(owed),
            Self::Notice(notice) => notice.transfer.as_ref(),
            _ => None,
        }
    }

    /// Returns the sentences that an organisation cannot customise, and the Fluent key of the button label.
    fn fixed_text(&self, booking: &BookingDetails) -> (Vec<String>, Option<&'static str>) {
        let words = booking.words();
        let show = &booking.show;
        let date = |at| words.date(&booking.local_time(at));
        let reason = (!show.reason.is_empty()).then(|| words.say("email-reason", &[("reason", &show.reason)]));
        let order = self.pending_transfer().map(|_| "email-open-order");
        let tickets = booking.has_tickets().then_some("email-open-tickets");
        let transfer = self.pending_transfer().map(|transfer| transfer.sentence(booking));
        let do_not_pay = booking.paid.is_none().then(|| words.word("email-do-not-pay"));
        let (lines, button) = match self {
            Self::Tickets(back) => (vec![back.as_ref().map(|back| back.sentence(booking))], tickets),
            Self::Reminder | Self::Message(_) => (vec![], tickets),
            Self::Transfer(_) => (vec![transfer], order),
            Self::Lapsed => (vec![do_not_pay], None),
            Self::Turn { claim_by, .. } => {
                let (left, clock) = booking.countdown_to(*claim_by);
                let deadline = words.say("email-turn-by", &[("left", &left), ("clock", &clock)]);
                (vec![Some(deadline), Some(words.word("email-turn-missed"))], Some("email-open-place"))
            }
            Self::Moved(_) => {
                let before =
                    booking.former_visit_at().map(|before| words.say("email-moved-from", &[("when", &date(before))]));
                let unpaid = transfer.map(|transfer| format!("{} {transfer}", words.word("email-still-unpaid")));
                (vec![before, reason, unpaid], tickets.or(order))
            }
            Self::Canceled { back: Some(back) } => (vec![reason, Some(back.sentence(booking))], None),
            Self::Canceled { back: None } => (vec![reason, do_not_pay], None),
            Self::Notice(notice) => {
                let lines = notice.lines.iter().cloned().map(Some).chain([transfer]);
                (lines.collect(), tickets.filter(|_| notice.shows_tickets).or(order))
            }
            Self::PassTransfer { notice, button, .. } => (notice.lines.iter().cloned().map(Some).collect(), *button),
            Self::Refund(back) => {
                (vec![Some(back.sentence(booking)), Some(booking.remaining_tickets_sentence())], tickets)
            }
        };
        (lines.into_iter().flatten().collect(), button)
    }
}

/// The receipt of a paid order: each valid ticket with its price, and the amount paid.
fn order_summary(booking: &BookingDetails) -> Vec<(String, String)> {
    let Some(paid) = &booking.paid else { return Vec::new() };
    let tickets = booking.tickets.iter().filter(|_| booking.tickets.len() <= ATTACHED_TICKETS_MAX);
    let lines = tickets.filter_map(|ticket| {
        let label = ticket.type_name.iter().fold(ticket.place.clone(), |place, name| format!("{place} ({name})"));
        Some((label, ticket.price.clone()?))
    });
    lines
        .chain(booking.adjustments.discount.clone())
        .chain([(booking.words().word("email-paid"), booking.words().money_column(paid))])
        .collect()
}

/// Splits text into paragraphs of lines.
pub(crate) fn paragraphs(text: &str) -> Vec<Vec<String>> {
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    let paragraphs = lines.split(|line| line.is_empty()).filter(|lines| !lines.is_empty());
    paragraphs.map(|lines| lines.iter().map(|&line| line.to_owned()).collect()).collect()
}

/// Returns an empty email with the organisation's branding.
pub(crate) fn blank_view(organisation: &crate::OrganisationSettings, language: Language, subject: String) -> EmailView {
    let colour = colour_text(organisation.colour);
    let ink = colour_text(vestibule_documents::text_colour_on(organisation.colour));
    EmailView { language, organisation_name: organisation.name.clone(), colour, ink, subject, ..EmailView::default() }
}

impl Email {
    /// `template` overrides the organisation's template. An empty `to` produces a preview.
    pub(crate) fn compose(
        booking: BookingDetails,
        occasion: &EmailReason,
        template: Option<&EmailTemplate>,
        to: String,
    ) -> Result<Self, ComposeError> {
        Self::compose_with_link(booking, occasion, template, to, None)
    }

    /// Like [`compose`](Self::compose), with an optional unsubscribe link in the footer.
    pub(crate) fn compose_with_link(
        booking: BookingDetails,
        occasion: &EmailReason,
        template: Option<&EmailTemplate>,
        to: String,
        unsubscribe_url: Option<String>,
    ) -> Result<Self, ComposeError> {
        let words = booking.words();
        let organisation = &booking.organisation;
        let show = &booking.show;
        let date = booking.date();
        let (template, head) = match (occasion, occasion.kind()) {
            (EmailReason::Message(own), _) => (own.clone(), None),
            (
                EmailReason::Notice(Notice { name, .. })
                | EmailReason::PassTransfer { notice: Notice { name, .. }, .. },
                _,
            ) => (EmailTemplate::built_in(name, booking.language), Some(words.word(&format!("email-{name}-head")))),
            (_, kind) => {
                let kind = kind.unwrap_or(EmailKind::Tickets);
                let day = words.day(&booking.local_time(booking.visit_at()));
                let is_unsent = matches!(occasion, EmailReason::Refund(back) if back.route != RepaymentRoute::Provider);
                let name = if is_unsent { "refund-due" } else { kind.name() };
                let head = words.say(&format!("email-{name}-head"), &[("day", &day)]);
                (template.cloned().unwrap_or_else(|| organisation.wording(kind, booking.language)), Some(head))
            }
        };
        let name = booking.name.as_deref().unwrap_or_default();
        let number = booking.number.as_deref().unwrap_or_default();
        let values = [
            ("name", name),
            ("show", &show.title),
            ("date", &date),
            ("venue", &show.venue),
            ("house", &organisation.name),
            ("order", number),
        ];
        let subject = fill(&template.subject, &values);
        let (mut said, button) = occasion.fixed_text(&booking);
        let shows_tickets = matches!(
            occasion,
            EmailReason::Tickets(_)
                | EmailReason::Reminder
                | EmailReason::Moved(_)
                | EmailReason::Refund(_)
                | EmailReason::Notice(Notice { shows_tickets: true, .. })
                | EmailReason::PassTransfer { notice: Notice { shows_tickets: true, .. }, .. }
        );
        let count = if shows_tickets { booking.tickets.len() } else { 0 };
        if count > 0 {
            said.extend(booking.codes_sentence());
            said.extend(booking.name_check_sentence());
        }
        let codes = if booking.withholds_codes() { 0 } else { count };
        let pictures = if codes <= INLINE_CODES_MAX { codes } else { 0 };
        let has_pdf = (1..=ATTACHED_TICKETS_MAX).contains(&codes) && !matches!(occasion, EmailReason::Reminder);
        let has_calendar = booking.paid.is_some()
            && matches!(occasion, EmailReason::Tickets(_) | EmailReason::Moved(_) | EmailReason::Canceled { .. })
            || matches!(occasion, EmailReason::PassTransfer { has_calendar: true, .. });
        let ticket = |(index, ticket): (usize, &crate::booking_details::Ticket)| EmailTicketView {
            place: ticket.place.clone(),
            mark: ticket.labels(words),
            picture: (index < pictures).then(|| EmailPicture {
                content_id: qr_image_name(index),
                alt: words.say("email-code", &[("seat", &ticket.place)]),
            }),
        };
        let is_at_door = booking.has_tickets() || occasion.pending_transfer().is_some();
        let order = booking.number.as_ref().map(|number| format!("{} {number}.", words.word("order")));
        let reference = match occasion {
            &EmailReason::Turn { ticket: Some(ticket), .. } => booking.reference_sentence(ticket),
            _ => None,
        };
        let transfer = occasion.pending_transfer();
        let account = transfer.map_or(&[][..], |owed| &owed.account);
        let fields = match occasion {
            EmailReason::Tickets(_) => order_summary(&booking),
            _ => account.iter().map(|(name, value)| (words.word(&format!("transfer-{name}")), value.clone())).collect(),
        };
        // A turn is not a time to arrive, so that email leaves out the street address.
        let location = if matches!(occasion, EmailReason::Turn { .. }) { &show.venue } else { &show.location };
        let notes = [
            has_pdf.then_some("email-attached"),
            matches!(button, Some("email-open-tickets" | "email-open-order")).then_some("link-secret"),
            (button == Some("email-open-place")).then_some("email-place-secret"),
            (!account.is_empty()).then_some("transfer-reference-why"),
        ];
        let unsubscribe = unsubscribe_url.iter().flat_map(|url| [words.word("email-unsubscribe"), url.clone()]);
        let view = EmailView {
            shows_subject: to.is_empty(),
            head: head.unwrap_or_else(|| subject.clone()),
            paragraphs: paragraphs(&fill(&template.text, &values)),
            said,
            show: [
                Some(show.title.clone()),
                (!show.has_other_dates).then_some(date),
                booking.doors_sentence().filter(|_| is_at_door),
                (!show.has_other_dates).then(|| location.clone()),
            ]
            .into_iter()
            .flatten()
            .chain(transfer.iter().flat_map(|owed| owed.places.iter().take(ATTACHED_TICKETS_MAX).cloned()))
            .collect(),
            fields: fields.into_iter().map(|(label, value)| EmailField { label, value }).collect(),
            tickets: booking.tickets.iter().take(count.min(ATTACHED_TICKETS_MAX)).enumerate().map(ticket).collect(),
            button: button.map(|id| EmailButton { label: words.word(id), url: booking.link.clone() }),
            notes: notes.into_iter().flatten().map(|id| words.word(id)).collect(),
            foot: order.into_iter().chain(reference).chain(booking.contact_sentence()).chain(unsubscribe).collect(),
            ..blank_view(organisation, booking.language, subject)
        };
        let plain = Self::about_booking(&view, &booking, to, transfer.and_then(|owed| owed.code.clone()))?;
        Ok(Self {
            to_name: booking.name.clone(),
            booking: Some(booking),
            pictures,
            has_pdf,
            has_calendar,
            unsubscribe_url,
            ..plain
        })
    }

    /// Composes an email to the organisation itself. It contains every language, because the staff's language is
    /// unknown.
    pub(crate) fn organiser_alert(
        organisation: &crate::OrganisationSettings,
        to: String,
        id: &str,
        values: &[(&str, &str)],
        link: String,
        now: Timestamp,
    ) -> Result<Self, ComposeError> {
        let say = |language, part| vestibule_web::Words::of(language).say(&format!("{id}-{part}"), values);
        let language = Language::default();
        let subject = say(Language::default(), "subject");
        let view = EmailView {
            head: subject.clone(),
            paragraphs: Language::OFFERED.map(|language| vec![say(language, "text")]).to_vec(),
            button: Some(EmailButton { label: say(language, "button"), url: link }),
            ..blank_view(organisation, language, subject)
        };
        Self::from_view(&view, organisation, to, now)
    }

    pub(crate) fn from_view(
        view: &EmailView,
        organisation: &crate::OrganisationSettings,
        to: String,
        written_at: Timestamp,
    ) -> Result<Self, ComposeError> {
        Self::render(view, organisation, InlineImages::default(), to, written_at)
    }

    /// Like [`from_view`](Self::from_view), with the event's artwork and optionally a bank transfer's QR code.
    pub(crate) fn about_booking(
        view: &EmailView,
        booking: &BookingDetails,
        to: String,
        payment_code: Option<String>,
    ) -> Result<Self, ComposeError> {
        let label = booking.words().word("pass-number");
        let tickets = booking.tickets.iter().take(view.tickets.len());
        let captions = tickets.map(|ticket| format!("{label} {}", ticket.number)).collect();
        let images = InlineImages { logo: None, artwork: booking.show.artwork.clone(), payment_code, captions };
        Self::render(view, &booking.organisation, images, to, booking.now)
    }

    fn render(
        view: &EmailView,
        organisation: &crate::OrganisationSettings,
        images: InlineImages,
        to: String,
        written_at: Timestamp,
    ) -> Result<Self, ComposeError> {
        let images = InlineImages { logo: organisation.logo.clone(), ..images };
        Ok(Self {
            to,
            to_name: None,
            from_name: organisation.name.clone(),
            reply_to: organisation.text("email").map(str::to_owned),
            language: view.language,
            subject: view.subject.clone(),
            text: view.as_text(),
            html: vestibule_web::render_email(view, &images.content_ids()).map_err(ComposeError::internal)?,
            order: None,
            unsubscribe_url: None,
            written_at,
            booking: None,
            images,
            pictures: 0,
            has_pdf: false,
            has_calendar: false,
            saved_attachments: Vec::new(),
        })
    }

    /// Composes an email of this kind from sample data. `template` overrides the organisation's template.
    pub fn sample(
        kind: EmailKind,
        mut booking: BookingDetails,
        template: Option<&EmailTemplate>,
        to: String,
    ) -> Result<Self, ComposeError> {
        let words = booking.words();
        let soon = |millis| Timestamp(booking.now.0 + millis);
        let amount = booking.paid.as_ref().map(|paid| words.money(paid)).unwrap_or_default();
        let back = Repayment { amount: amount.clone(), route: RepaymentRoute::Provider, is_total: false };
        let occasion = match kind {
            EmailKind::Tickets => EmailReason::Tickets(None),
            EmailKind::Transfer => {
                let account = bank_details(&booking.organisation, OrderId::new(vestibule_engine::GroupId(1), 1));
                let places = booking.tickets.iter().map(|ticket| ticket.place.clone()).collect();
                EmailReason::Transfer(PendingTransfer {
                    amount,
                    pay_by: soon(7 * 24 * 3_600_000),
                    account,
                    places,
                    code: None,
                })
            }
            EmailKind::Lapsed => EmailReason::Lapsed,
            EmailKind::Turn => EmailReason::Turn { claim_by: soon(120_000), ticket: None },
            EmailKind::Reminder => EmailReason::Reminder,
            EmailKind::Moved => EmailReason::Moved(None),
            EmailKind::Canceled => EmailReason::Canceled { back: Some(back) },
            EmailKind::Refund => EmailReason::Refund(back),
        };
        match kind {
            EmailKind::Moved => {
                booking.show.moved = Some((Timestamp(booking.show.starts_at.0 - 7 * 24 * 3_600_000), booking.now))
            }
            EmailKind::Turn => {
                booking.name = None;
                booking.number = None;
                booking.tickets = Vec::new();
            }
            EmailKind::Lapsed => {
                booking.paid = None;
                booking.tickets = Vec::new();
            }
            EmailKind::Canceled | EmailKind::Refund => booking.tickets.clear(),
            _ => {}
        }
        booking.show.reason = words.word("email-sample-reason");
        booking.show.is_canceled = kind == EmailKind::Canceled;
        Self::compose(booking, &occasion, template, to)
    }

    /// Renders the inline images of the HTML body.
    pub fn pictures(&self) -> Result<Vec<File>, ComposeError> {
        let mut files = self.booking.as_ref().map_or(Ok(Vec::new()), |booking| booking.qr_images(self.pictures))?;
        files.extend(self.images.files()?);
        Ok(files)
    }

    /// The attachments' file names.
    pub fn attachment_names(&self) -> Vec<String> {
        let names = self
            .booking
            .iter()
            .flat_map(|booking| [(self.has_pdf, booking.pdf_name()), (self.has_calendar, booking.calendar_name())]);
        let saved = self.saved_attachments.iter().map(|file| file.name.clone());
        names.filter(|(has, _)| *has).map(|(_, name)| name).chain(saved).collect()
    }

    /// Renders the attachments. Call this on a blocking thread.
    pub fn attachments(&self) -> Result<Vec<File>, ComposeError> {
        let Some(booking) = &self.booking else { return Ok(self.saved_attachments.clone()) };
        let pdf = self.has_pdf.then(|| booking.pdf()).transpose()?;
        Ok(pdf.into_iter().chain(self.has_calendar.then(|| booking.calendar())).collect())
    }

    /// Returns the HTML with its images embedded as data URLs, for display in a browser.
    pub fn html_alone(&self) -> Result<String, ComposeError> {
        Ok(self.pictures()?.iter().fold(self.html.clone(), |html, File { name, media_type, bytes }| {
            html.replace(
                &format!("src=\"cid:{name}\""),
                &format!("src=\"data:{media_type};base64,{}\"", BASE64_STANDARD.encode(bytes)),
            )
        }))
    }
}

#[cfg(test)]
mod tests;
