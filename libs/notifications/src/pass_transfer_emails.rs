//! Emails to the senders and recipients of transferred passes, and the booking details that a recipient may see.

use crate::booking_details::{self, BookingDetails, Show};
use crate::composer::{Composer, language_of};
use crate::email::{Email, EmailReason};
use crate::email_template::EmailTemplate;
use crate::error::ComposeError;
use crate::links::{order_number, received_pass_path};
use crate::notice::Notice;
use vestibule_engine::{
    Addressee, ERASED_ADDRESS, Event, GetAddressee, LineState, News, OrderId, OrderLines, PassHolder, PassTransfer,
    PassTransferState, canonical_email, order_part,
};
use vestibule_web::Language;

const OPEN_BUTTON: &str = "email-open-tickets";
const ACCEPT_BUTTON: &str = "email-pass-accept";
/// A reminder is outdated unless the show begins within this time.
const REMINDER_LEAD_MAX_MS: u64 = 25 * 60 * 60_000;

/// A transfer in its current state, with its order.
struct TransferFacts {
    buyer: Box<Addressee>,
    lines: Box<OrderLines>,
    transfer: PassTransfer,
}

impl TransferFacts {
    /// The earlier transfer through which the sender got the pass; `None` if the buyer sent it.
    fn sender(&self) -> Option<&PassTransfer> {
        let PassHolder::Recipient(number) = self.transfer.from else { return None };
        self.lines.transfers.get(number as usize)
    }

    /// Whether the pass is valid, and the recipient has it or can accept it.
    fn is_live(&self) -> bool {
        let PassTransfer { number, line_id, .. } = self.transfer;
        self.lines.lines.iter().find(|line| line.line_id == line_id).is_some_and(|line| {
            line.state.is_valid()
                && (line.holder == PassHolder::Recipient(number) || line.pending_transfer == Some(number))
        })
    }
}

fn notice(name: &'static str, lines: Vec<String>, shows_tickets: bool) -> Notice {
    Notice { name, lines, transfer: None, shows_tickets }
}

impl Composer {
    /// Loads the booking details for the recipient of a transfer: one ticket at most, and no name or price.
    pub async fn recipient_facts(
        &self,
        lines: &OrderLines,
        transfer: &PassTransfer,
        language: Language,
    ) -> Result<BookingDetails, ComposeError> {
        let order = lines.order;
        let reader = self.reader();
        let seating = reader.showtime_seats(lines.showtime).await?;
        let info = reader.showtime_info(lines.showtime).await?;
        let keys = reader.keys().await?;
        // An invitation has no ticket yet, but must name a day ticket's own day.
        let categories = lines.lines.iter().filter(|it| it.line_id == transfer.line_id).map(|it| it.category);
        let show = Show::new(&info, format!("{order}@{}", self.host())).for_places(&info, categories);
        let passes = keys.0.of_lines(lines, PassHolder::Recipient(transfer.number))?;
        let passes = passes.into_iter().filter(|_| !show.is_canceled).collect();
        let path = received_pass_path(order, transfer.line_id, &keys.1.transfer_token(order, transfer));
        let booking = BookingDetails {
            organisation: reader.organisation(seating.organisation).await?,
            language,
            now: self.now(),
            show,
            name: None,
            number: Some(order_number(order)),
            paid: None,
            tickets: booking_details::tickets(passes, &seating, &info, language),
            has_sent_tickets: false,
            pass_rules: lines.rules,
            adjustments: Default::default(),
            link: self.url(&format!("{path}?lang={}", language.code())),
        };
        Ok(booking.into_gift())
    }

    /// Composes the email about an event to the recipient of this transfer, if one is needed.
    pub async fn to_pass_recipient(
        &self,
        order: OrderId,
        number: u32,
        event: &Event,
    ) -> Result<Option<Email>, ComposeError> {
        let Some(facts) = self.transfer_facts(order, number).await? else { return Ok(None) };
        let TransferFacts { lines, transfer, .. } = &facts;
        if transfer.email == ERASED_ADDRESS {
            return Ok(None);
        }
        let booking = self.recipient_facts(lines, transfer, language_of(transfer.language)).await?;
        let reason = match *event {
            Event::RecipientInformed { news, .. }
                if self.has_opted_out(news, lines.showtime, &transfer.email).await? =>
            {
                None
            }
            Event::RecipientInformed { news: News::Message(index), .. } => {
                let message = self.reader().message(lines.showtime, index).await?;
                (booking.show.is_canceled || facts.is_live())
                    .then(|| EmailReason::Message(EmailTemplate::clone(&message)))
            }
            _ => recipient_reason(event, &facts, &booking, self.place_name(&facts, booking.language).await?),
        };
        let Some(reason) = reason else { return Ok(None) };
        self.compose_for(event, booking, &reason, transfer.email.clone()).await.map(Some)
    }

    /// Composes the email that tells the sender that a transfer was accepted, or gives them their new code after they
    /// took it back.
    pub async fn to_pass_sender(&self, order: OrderId, number: u32) -> Result<Option<Email>, ComposeError> {
        let Some(facts) = self.transfer_facts(order, number).await? else { return Ok(None) };
        let TransferFacts { buyer, lines, transfer } = &facts;
        let (booking, to) = match facts.sender() {
            Some(own) => (self.recipient_facts(lines, own, language_of(own.language)).await?, &own.email),
            None => {
                (self.facts(&buyer.bought, buyer.link, language_of(buyer.language)).await?, &buyer.bought.order.email)
            }
        };
        let place = self.place_name(&facts, booking.language).await?;
        let say = |key| vec![booking.words().say(key, &[("email", &transfer.email), ("seat", &place)])];
        let has_code =
            lines.lines.iter().any(|line| line.line_id == transfer.line_id && line.shows_code_to(transfer.from));
        let notice = match transfer.state {
            PassTransferState::Accepted => notice("pass-accepted", say("email-pass-accepted-by"), false),
            PassTransferState::Cancelled if has_code && booking.has_tickets() => {
                notice("pass-new-code", say("email-pass-new-code-for"), true)
            }
            _ => return Ok(None),
        };
        let mut email = Email::compose(booking, &EmailReason::Notice(notice), None, canonical_email(to))?;
        // Only a bounce from the buyer's address belongs in the order's history.
        if transfer.from == PassHolder::Buyer {
            email.order = Some((order, self.reader().keys().await?.1.tag(order)));
        }
        Ok(Some(email))
    }

    async fn transfer_facts(&self, order: OrderId, number: u32) -> Result<Option<TransferFacts>, ComposeError> {
        let found =
            self.cluster().read(GetAddressee(order)).await?.zip(self.cluster().order(order, order_part::Lines).await?);
        let Some((buyer, lines)) = found else { return Ok(None) };
        Ok(lines.transfers.get(number as usize).cloned().map(|transfer| TransferFacts { buyer, lines, transfer }))
    }

    async fn place_name(&self, facts: &TransferFacts, language: Language) -> Result<String, ComposeError> {
        let seating = self.reader().showtime_seats(facts.lines.showtime).await?;
        let words = vestibule_web::Words::of(language);
        let line_id = facts.transfer.line_id;
        let Some((place, _)) = booking_details::place_of(line_id.into(), &seating, words) else {
            return Ok(String::new());
        };
        let seat = line_id.as_seat().and_then(|seat| crate::seats::name_of(&seating.map, &seating.index, seat));
        Ok(booking_details::with_marks(place, seat.and_then(|name| words.seat_marks(&name)).as_deref()))
    }
}

/// Decides which email the recipient needs, from the current state of the transfer.
fn recipient_reason(
    event: &Event,
    facts: &TransferFacts,
    booking: &BookingDetails,
    place: String,
) -> Option<EmailReason> {
    let words = booking.words();
    let show = &booking.show;
    let has_ticket = booking.has_tickets();
    let is_live = facts.is_live() && !show.is_canceled;
    let is_pending = facts.transfer.state == PassTransferState::Pending;
    let reason = (!show.reason.is_empty()).then(|| words.say("email-reason", &[("reason", &show.reason)]));
    let seat = words.say("email-pass-seat", &[("seat", &place)]);
    let email = |name, lines: Vec<Option<String>>, button, has_calendar| {
        let notice = notice(name, lines.into_iter().flatten().collect(), button == Some(OPEN_BUTTON));
        EmailReason::PassTransfer { notice, button, has_calendar }
    };
    match *event {
        Event::PassTransferChanged { state: PassTransferState::Pending, .. } if is_live && is_pending => {
            let sender = facts.sender().map(|it| &it.email).filter(|email| *email != ERASED_ADDRESS);
            let sender = if facts.sender().is_some() { sender } else { facts.buyer.bought.name.as_ref() };
            let from = sender.map(|name| words.say("email-pass-from", &[("name", name)]));
            Some(email("pass-invitation", vec![Some(seat), from], Some(ACCEPT_BUTTON), false))
        }
        Event::PassTransferChanged { state: PassTransferState::Accepted, .. }
        | Event::TransferredPassReleased { .. }
            if has_ticket =>
        {
            Some(email("pass-received", Vec::new(), Some(OPEN_BUTTON), true))
        }
        Event::PassTransferChanged { state: PassTransferState::Cancelled, .. } => {
            Some(email("pass-taken-back", vec![Some(seat)], None, false))
        }
        Event::TransferredPassVoided { .. } => {
            match facts.lines.lines.iter().find(|it| it.line_id == facts.transfer.line_id)?.state {
                LineState::Void => Some(email("pass-voided", vec![Some(seat)], None, false)),
                LineState::Unpaid => Some(email("pass-unpaid", vec![Some(seat)], None, false)),
                LineState::Valid | LineState::RefundedButKept => None,
            }
        }
        Event::TransferredPassRestored { .. } if is_live => Some(email(
            "pass-restored",
            vec![Some(seat)],
            Some(if is_pending { ACCEPT_BUTTON } else { OPEN_BUTTON }),
            false,
        )),
        Event::RecipientInformed { news: News::CalledOff, .. } => {
            Some(email("pass-canceled", vec![reason], None, !is_pending))
        }
        Event::RecipientInformed { news: News::Moved, .. } if is_live && !booking.is_unaffected_by_move() => {
            let date = |before| words.date(&booking.local_time(before));
            let before =
                booking.former_visit_at().map(|moved| words.say("email-moved-from", &[("when", &date(moved))]));
            let button = if is_pending { ACCEPT_BUTTON } else { OPEN_BUTTON };
            Some(email("pass-moved", vec![before, reason], Some(button), !is_pending))
        }
        Event::RecipientInformed { news: News::Reminder, .. }
            if is_live && (1..=REMINDER_LEAD_MAX_MS).contains(&show.starts_at.0.saturating_sub(booking.now.0)) =>
        {
            match is_pending {
                true => Some(email("pass-invitation", vec![Some(seat)], Some(ACCEPT_BUTTON), false)),
                false => has_ticket.then_some(EmailReason::Reminder),
            }
        }
        _ => None,
    }
}
