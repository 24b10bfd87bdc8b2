//! Individual emails and their bounces: `SetLanguage`, `ResendTickets`, `NoteMailBounce` and `RequestJob`.

use crate::group_state::Events;
use crate::protocol::validation::{check_email, check_text};
use crate::shard::Shard;
use crate::shard::relays::check_response_text;
use crate::{
    Addressee, ERASED_ADDRESS, Event, LanguageCode, NoteMailBounce, OrderChanged, OrderId, OrderState, OrderView,
    Outcome, Refusal, RelayJob, RequestJob, ResendTickets, SetLanguage,
};

pub(crate) fn check_language(language: LanguageCode) -> Result<(), Refusal> {
    if language.is_valid() { Ok(()) } else { Err(Refusal::out_of_bounds("language", "it is not two small letters")) }
}

impl Shard {
    pub(crate) fn set_language(&mut self, args: &SetLanguage) -> Result<Outcome, Refusal> {
        check_language(args.language)?;
        self.order(args.order)?;

        self.notifications.languages.remove(args.order.counter());
        if args.language != LanguageCode::USUAL {
            self.notifications.languages.insert(args.order.counter(), args.language);
        }
        Ok(Outcome::Done)
    }

    /// Whether an order awaits a bank transfer, and the rules let it have emails on request.
    pub(crate) fn is_emailed_while_unpaid(&self, order: &OrderView) -> bool {
        self.state.rules().emails_unpaid_transfers
            && order.state == OrderState::PendingPayment
            && self.transactions.of(order.order).is_some_and(|history| history.awaits_transfer)
    }

    pub(crate) fn resend_tickets(&mut self, args: &ResendTickets, events: &mut Events) -> Result<Outcome, Refusal> {
        let order = self.order(args.order)?;
        if order.state != OrderState::Completed && !self.is_emailed_while_unpaid(order) {
            return Err(Refusal::WrongOrderState { state: order.state });
        }

        events.push(order.showtime, Event::TicketsRequested { order: args.order });
        self.record_order_change(args.order, OrderChanged::Resent { to: order.email.clone() });
        Ok(Outcome::Done)
    }

    pub(crate) fn note_mail_bounce(&mut self, args: &NoteMailBounce) -> Result<Outcome, Refusal> {
        args.address.as_deref().map(|address| check_text("address", address, 1, 254)).transpose()?;
        check_response_text("why", &args.why)?;
        let order = self.order(args.order)?;

        // A bounce can arrive days later, and must not bring an erased address back.
        if order.email == ERASED_ADDRESS && self.state.rules().erases_mentions {
            return Ok(Outcome::Done);
        }
        let address = args.address.as_ref().unwrap_or(&order.email).clone();
        let change = OrderChanged::Bounced { address, why: args.why.clone() };
        if self.order_notes(args.order).last().is_none_or(|last| last.change != change) {
            self.record_order_change(args.order, change);
        }
        Ok(Outcome::Done)
    }

    pub(crate) fn enqueue_relay_job(&mut self, args: &RequestJob, events: &mut Events) -> Result<Outcome, Refusal> {
        if let RelayJob::TrialMail { kind, language, to } = &args.relay_job {
            check_text("kind", kind, 1, 40)?;
            check_language(*language)?;
            check_email(to)?;
        }

        events.push_group(Event::JobRequested {
            organisation: args.organisation,
            relay_job: Box::new(args.relay_job.clone()),
        });
        Ok(Outcome::Stored { version: self.state.journal.last_sequence() + 1 })
    }

    pub(crate) fn addressee(&self, id: OrderId) -> Option<Addressee> {
        let order = self.order(id).ok()?;
        let link = self.link_generation(id).ok()?;
        let language = self.notifications.languages.get(id.counter()).copied().unwrap_or(LanguageCode::USUAL);
        Some(Addressee { bought: self.bought_view(order), language, link })
    }
}
