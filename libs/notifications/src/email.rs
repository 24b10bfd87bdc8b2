//! One mail, as text and as HTML.

use crate::error::LetterError;
use crate::booking_details::Facts;
use crate::attachments::{File, picture_name};
use crate::organisation::colour_text;
use crate::email_template::{Kind, Wording, fill};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use vestibule_engine::{OrderId, Timestamp};
use vestibule_web::Language;
use vestibule_web::views::{LetterTicket, LetterView};

/// Of more tickets a mail shows no codes: they are in its PDF.
const PICTURES_MAX: usize = 10;
/// Of more tickets it has no PDF: that is behind its link. So a mail stays below a megabyte.
const ATTACHED_MAX: usize = 50;

/// What a buyer has yet to transfer.
#[derive(Debug, Clone)]
pub(crate) struct Owed {
    pub(crate) amount: String,
    pub(crate) pay_by: Timestamp,
    pub(crate) account: Vec<(&'static str, String)>,
}

/// Why a mail is written, with what only such a mail says. Amounts are in the buyer's language.
#[derive(Debug, Clone)]
pub(crate) enum Occasion {
    Tickets,
    Transfer(Owed),
    Lapsed,
    Turn {
        claim_by: Timestamp,
    },
    Reminder,
    Moved(Option<Owed>),
    Canceled {
        back: Option<String>,
    },
    Refund {
        amount: String,
    },
    /// The organiser's own.
    Message(Wording),
}

/// One mail.
#[derive(Debug, Clone)]
pub struct Letter {
    /// The address.
    pub to: String,
    /// Whose that is.
    pub to_name: Option<String>,
    /// The name of the sender.
    pub house: String,
    /// The address of the house.
    pub reply_to: Option<String>,
    /// Its language.
    pub language: Language,
    /// One line.
    pub subject: String,
    /// As plain text.
    pub text: String,
    /// As HTML. It refers to its [pictures](Self::pictures) as `cid:NAME`.
    pub html: String,
    /// The order that it is about, and the tag by which its bounce names that.
    pub order: Option<(OrderId, String)>,
    /// When it was written.
    pub written_at: Timestamp,
    /// What its files are made from, and which it has. They take time, so they are made only for who wants them.
    facts: Option<Facts>,
    pictures: usize,
    has_pdf: bool,
    has_calendar: bool,
}

impl Occasion {
    fn kind(&self) -> Option<Kind> {
        Some(match self {
            Self::Tickets => Kind::Tickets,
            Self::Transfer(_) => Kind::Transfer,
            Self::Lapsed => Kind::Lapsed,
            Self::Turn { .. } => Kind::Turn,
            Self::Reminder => Kind::Reminder,
            Self::Moved(_) => Kind::Moved,
            Self::Canceled { .. } => Kind::Canceled,
            Self::Refund { .. } => Kind::Refund,
            Self::Message(_) => return None,
        })
    }

    fn owed(&self) -> Option<&Owed> {
        match self {
            Self::Transfer(owed) | Self::Moved(Some(owed)) => Some(owed),
            _ => None,
        }
    }

    /// The sentences that a house cannot change, and the words on the button.
    fn said(&self, facts: &Facts) -> (Vec<String>, Option<&'static str>) {
        let (words, show) = (facts.words(), &facts.show);
        let date = |at| words.date(&facts.moment(at));
        let reason = (!show.reason.is_empty()).then(|| words.say("letter-reason", &[("reason", &show.reason)]));
        let tickets = facts.has_tickets().then_some("letter-open-tickets");
        let transfer = self.owed().map(|Owed { amount, pay_by, .. }| {
            words.say("letter-transfer-by", &[("amount", amount), ("when", &date((*pay_by).min(show.starts_at)))])
        });
        let do_not_pay = facts.paid.is_none().then(|| words.word("letter-do-not-pay"));
        let (lines, button) = match self {
            Self::Tickets | Self::Reminder | Self::Message(_) => (vec![], tickets),
            Self::Transfer(_) => (vec![transfer], None),
            Self::Lapsed => (vec![do_not_pay], None),
            Self::Turn { claim_by } => {
                let clock = words.clock(&facts.moment(*claim_by));
                (vec![Some(words.say("letter-turn-by", &[("clock", &clock)]))], Some("letter-open-place"))
            }
            Self::Moved(_) => {
                let before = show.moved.map(|(before, _)| words.say("letter-moved-from", &[("when", &date(before))]));
                let unpaid = transfer.map(|transfer| format!("{} {transfer}", words.word("letter-still-unpaid")));
                (vec![before, reason, unpaid], tickets)
            }
            Self::Canceled { back: Some(amount) } => {
                (vec![reason, Some(words.say("letter-back", &[("amount", amount)]))], None)
            }
            Self::Canceled { back: None } => (vec![reason, do_not_pay], None),
            Self::Refund { amount } => {
                let left = words.word(if facts.has_tickets() { "letter-tickets-left" } else { "letter-no-tickets" });
                (vec![Some(words.say("letter-back", &[("amount", amount)])), Some(left)], tickets)
            }
        };
        (lines.into_iter().flatten().collect(), button)
    }
}

/// A text in paragraphs of lines.
fn paragraphs(text: &str) -> Vec<Vec<String>> {
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    let paragraphs = lines.split(|line| line.is_empty()).filter(|lines| !lines.is_empty());
    paragraphs.map(|lines| lines.iter().map(|&line| line.to_owned()).collect()).collect()
}

/// A mail of this house with nothing in it yet.
pub(crate) fn blank(house: &crate::House, language: Language, subject: String) -> LetterView {
    let (colour, ink) = (colour_text(house.colour), colour_text(vestibule_documents::text_colour_on(house.colour)));
    LetterView { language, house: house.name.clone(), colour, ink, subject, ..LetterView::default() }
}

impl Letter {
    /// `wording` stands in for that of the house. A mail to nobody is a preview.
    pub(crate) fn write(
        facts: Facts,
        occasion: &Occasion,
        wording: Option<&Wording>,
        to: String,
    ) -> Result<Self, LetterError> {
        let (words, house, show, date) = (facts.words(), &facts.house, &facts.show, facts.date());
        let (wording, head) = match (occasion, occasion.kind()) {
            (Occasion::Message(own), _) => (own.clone(), None),
            (_, kind) => {
                let kind = kind.unwrap_or(Kind::Tickets);
                let day = words.day(&facts.moment(show.starts_at));
                let head = words.say(&format!("letter-{}-head", kind.name()), &[("day", &day)]);
                (wording.cloned().unwrap_or_else(|| house.wording(kind, facts.language)), Some(head))
            }
        };
        let (name, number) = (facts.name.as_deref().unwrap_or_default(), facts.number.as_deref().unwrap_or_default());
        let values = [
            ("name", name),
            ("show", &show.title),
            ("date", &date),
            ("venue", &show.venue),
            ("house", &house.name),
            ("order", number),
        ];
        let subject = fill(&wording.subject, &values);
        let (said, button) = occasion.said(&facts);
        let shows_tickets =
            matches!(occasion, Occasion::Tickets | Occasion::Reminder | Occasion::Moved(_) | Occasion::Refund { .. });
        let count = if shows_tickets { facts.tickets.len() } else { 0 };
        let pictures = if count <= PICTURES_MAX { count } else { 0 };
        let has_pdf = (1..=ATTACHED_MAX).contains(&count) && !matches!(occasion, Occasion::Reminder);
        let has_calendar = facts.paid.is_some()
            && matches!(occasion, Occasion::Tickets | Occasion::Moved(_) | Occasion::Canceled { .. });
        let ticket = |(index, ticket): (usize, &crate::booking_details::Ticket)| LetterTicket {
            place: ticket.place.clone(),
            mark: ticket.mark.clone(),
            picture: (index < pictures)
                .then(|| (picture_name(index), words.say("letter-code", &[("seat", &ticket.place)]))),
        };
        let is_at_door = facts.has_tickets() || occasion.owed().is_some();
        let order = match facts.paid.as_ref().filter(|_| matches!(occasion, Occasion::Tickets)) {
            Some(paid) => Some(words.say("letter-paid", &[("number", number), ("amount", paid)])),
            None => facts.number.as_ref().map(|number| format!("{} {number}.", words.word("order"))),
        };
        let account = occasion.owed().map_or(&[][..], |owed| &owed.account);
        let notes = [
            has_pdf.then_some("letter-attached"),
            (button == Some("letter-open-tickets")).then_some("link-secret"),
            (button == Some("letter-open-place")).then_some("letter-place-secret"),
            (!account.is_empty()).then_some("transfer-reference-why"),
        ];
        let view = LetterView {
            shows_subject: to.is_empty(),
            head: head.unwrap_or_else(|| subject.clone()),
            paragraphs: paragraphs(&fill(&wording.text, &values)),
            said,
            show: [
                Some(show.title.clone()),
                Some(date),
                facts.doors().filter(|_| is_at_door),
                Some(show.place.clone()),
            ]
            .into_iter()
            .flatten()
            .collect(),
            fields: account
                .iter()
                .map(|(name, value)| (words.word(&format!("transfer-{name}")), value.clone()))
                .collect(),
            tickets: facts.tickets.iter().take(count.min(ATTACHED_MAX)).enumerate().map(ticket).collect(),
            button: button.map(|id| (words.word(id), facts.link.clone())),
            notes: notes.into_iter().flatten().map(|id| words.word(id)).collect(),
            foot: order.into_iter().chain(facts.questions()).collect(),
            ..blank(house, facts.language, subject)
        };
        let plain = Self::of(&view, house, to, facts.now)?;
        Ok(Self { to_name: facts.name.clone(), facts: Some(facts), pictures, has_pdf, has_calendar, ..plain })
    }

    /// A mail to a house itself, in every language: we do not know which its staff read.
    pub(crate) fn notice(
        house: &crate::House,
        id: &str,
        values: &[(&str, &str)],
        link: String,
        now: Timestamp,
    ) -> Result<Option<Self>, LetterError> {
        let Some(to) = house.text("email") else { return Ok(None) };
        let say = |language, part| vestibule_web::Words::of(language).say(&format!("{id}-{part}"), values);
        let (language, subject) = (Language::default(), say(Language::default(), "subject"));
        let view = LetterView {
            head: subject.clone(),
            paragraphs: Language::OFFERED.map(|language| vec![say(language, "text")]).to_vec(),
            button: Some((say(language, "button"), link)),
            ..blank(house, language, subject)
        };
        Self::of(&view, house, to.to_owned(), now).map(Some)
    }

    pub(crate) fn of(
        view: &LetterView,
        house: &crate::House,
        to: String,
        written_at: Timestamp,
    ) -> Result<Self, LetterError> {
        Ok(Self {
            to,
            to_name: None,
            house: house.name.clone(),
            reply_to: house.text("email").map(str::to_owned),
            language: view.language,
            subject: view.subject.clone(),
            text: view.as_text(),
            html: vestibule_web::render_letter(view).map_err(LetterError::unmade)?,
            order: None,
            written_at,
            facts: None,
            pictures: 0,
            has_pdf: false,
            has_calendar: false,
        })
    }

    /// A mail of this kind with sample facts. `wording` stands in for that of the house.
    pub fn sample(kind: Kind, mut facts: Facts, wording: Option<&Wording>, to: String) -> Result<Self, LetterError> {
        let (words, soon) = (facts.words(), |millis| Timestamp(facts.now.0 + millis));
        let amount = facts.paid.clone().unwrap_or_default();
        let occasion = match kind {
            Kind::Tickets => Occasion::Tickets,
            Kind::Transfer => {
                let account = crate::composer::account(&facts.house, OrderId::new(vestibule_engine::GroupId(1), 1));
                Occasion::Transfer(Owed { amount, pay_by: soon(7 * 24 * 3_600_000), account })
            }
            Kind::Lapsed => Occasion::Lapsed,
            Kind::Turn => Occasion::Turn { claim_by: soon(120_000) },
            Kind::Reminder => Occasion::Reminder,
            Kind::Moved => Occasion::Moved(None),
            Kind::Canceled => Occasion::Canceled { back: Some(amount) },
            Kind::Refund => Occasion::Refund { amount },
        };
        match kind {
            Kind::Moved => facts.show.moved = Some((Timestamp(facts.show.starts_at.0 - 7 * 24 * 3_600_000), facts.now)),
            Kind::Turn => (facts.name, facts.number, facts.tickets) = (None, None, Vec::new()),
            Kind::Lapsed => (facts.paid, facts.tickets) = (None, Vec::new()),
            Kind::Canceled | Kind::Refund => facts.tickets.clear(),
            _ => {}
        }
        (facts.show.reason, facts.show.is_canceled) = (words.word("letter-sample-reason"), kind == Kind::Canceled);
        Self::write(facts, &occasion, wording, to)
    }

    /// The pictures that its HTML shows.
    pub fn pictures(&self) -> Result<Vec<File>, LetterError> {
        self.facts.as_ref().map_or(Ok(Vec::new()), |facts| facts.pictures(self.pictures))
    }

    /// The names of the files that it carries.
    pub fn attachment_names(&self) -> Vec<String> {
        let names = self
            .facts
            .iter()
            .flat_map(|facts| [(self.has_pdf, facts.pdf_name()), (self.has_calendar, facts.calendar_name())]);
        names.filter(|(has, _)| *has).map(|(_, name)| name).collect()
    }

    /// The files that it carries. They belong on a thread that may block.
    pub fn attachments(&self) -> Result<Vec<File>, LetterError> {
        let Some(facts) = &self.facts else { return Ok(Vec::new()) };
        let pdf = self.has_pdf.then(|| facts.pdf()).transpose()?;
        Ok(pdf.into_iter().chain(self.has_calendar.then(|| facts.calendar())).collect())
    }

    /// Its HTML with the pictures inside, for a browser.
    pub fn html_alone(&self) -> Result<String, LetterError> {
        Ok(self.pictures()?.iter().fold(self.html.clone(), |html, File { name, bytes, .. }| {
            html.replace(
                &format!("src=\"cid:{name}\""),
                &format!("src=\"data:image/png;base64,{}\"", BASE64_STANDARD.encode(bytes)),
            )
        }))
    }
}

#[cfg(test)]
mod tests;
