//! Model of session extensions and the seat limit per email address.

use super::show::{ModelShowtime, ModelTicketState};
use super::{Model, count_places};
use crate::*;

impl ModelShowtime {
    /// An email address in lower case, without its `+tag`, and without Gmail's dots.
    fn normalise_email(&self, email: &str) -> String {
        let email = email.to_ascii_lowercase();
        let (name, domain) = email.split_at(email.rfind('@').expect("an address has an at sign"));
        let is_gmail = matches!(domain, "@gmail.com" | "@googlemail.com");
        let name: String = name.chars().filter(|&it| !is_gmail || it != '.').collect();
        let end = name.find('+').filter(|end| *end > 0).unwrap_or(name.len());
        format!("{}{}", &name[..end], if is_gmail { "@gmail.com" } else { domain })
    }

    /// The remaining extension allowance of a session.
    fn time_left(&self, number: u64) -> u64 {
        let hold = self.sale.hold_ttl.0;
        let session = self.sale.admission.session_ttl.0;
        let in_all = session * self.sale.hold_total_max.0 / hold;
        in_all.saturating_sub(session + self.tickets[number as usize - 1].extended)
    }
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_buyer_limits(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::ExtendSession(args) => self.extend_session(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// Extends a session to `wanted`, or as far as allowed.
    fn extend_session_to(&mut self, id: ShowtimeId, number: u64, wanted: Timestamp) {
        let show = self.show_mut(id);
        let left = show.time_left(number);
        let ticket = &mut show.tickets[number as usize - 1];
        let ModelTicketState::Shopping(until) = ticket.at else { panic!() };
        let more = wanted.0.saturating_sub(until.0).min(left);
        if more > 0 {
            let expires_at = until + Millis(more);
            ticket.extended += more;
            ticket.at = ModelTicketState::Shopping(expires_at);
            self.emit_for(id, Event::AdmissionExtended { ticket: TicketNumber(number), expires_at });
        }
    }

    pub(super) fn extend_session(&mut self, args: &ExtendSession) -> Result<Outcome, Refusal> {
        let show = self.show(args.showtime)?;
        let index = show.ticket_of(args.ticket, args.user)?;
        if show.has_stopped_turns() {
            return Err(show.wrong_state());
        }
        match show.tickets[index].at {
            ModelTicketState::Shopping(_) => {}
            ModelTicketState::Done | ModelTicketState::Left | ModelTicketState::Missed | ModelTicketState::Expired => {
                return Err(Refusal::TicketOver);
            }
            _ => return Err(Refusal::NotAdmitted),
        }
        if show.time_left(args.ticket.0) == 0 {
            return Err(Refusal::SessionTotalReached);
        }
        let wanted = self.now + show.sale.admission.session_ttl;
        self.extend_session_to(args.showtime, args.ticket.0, wanted);
        let ticket = Box::new(self.ticket_view(args.showtime, args.ticket.0));
        let ModelTicketState::Shopping(expires_at) = self.shows[&args.showtime].tickets[index].at else { panic!() };
        Ok(Outcome::Claimed { ticket, expires_at })
    }

    /// Whether a session continues past its deadline because it has a hold.
    pub(super) fn continues_for_hold(&mut self, id: ShowtimeId, number: u64) -> bool {
        let holds = self.holds_of_ticket(id, TicketNumber(number));
        let holds = holds.into_iter().map(|(_, hold)| hold).filter(|hold| hold.order.is_none());
        let Some(until) = holds.map(|hold| hold.expires_at).max() else { return false };
        let before = self.shows[&id].tickets[number as usize - 1].extended;
        self.extend_session_to(id, number, until);
        self.shows[&id].tickets[number as usize - 1].extended > before
    }

    /// Refuses `more` places in exchange for `returned` ones, if they exceed a limit per buyer.
    pub(super) fn check_buyer_limit(
        &self,
        id: ShowtimeId,
        user: UserId,
        more: u32,
        returned: u32,
    ) -> Result<(), Refusal> {
        self.check_tour_limit(id, user, more, returned)?;
        let max = self.shows[&id].sale.seats_per_buyer_max;
        let taken = self.with_former_sales(id).into_iter().map(|sale| self.taken_towards_limit(id, sale, user)).sum();
        if taken + more > max + returned { Err(Refusal::BuyerLimit { max, taken }) } else { Ok(()) }
    }

    /// Counts the places in all orders with this email address, if the sale has a limit per address.
    pub(crate) fn taken_by_address(&self, id: ShowtimeId, email: &str) -> u32 {
        let show = &self.shows[&id];
        let orders = self.orders.iter().filter(|order| {
            let counts = matches!(order.state, OrderState::PendingPayment | OrderState::Completed);
            order.showtime == id && counts && show.normalise_email(&order.email) == show.normalise_email(email)
        });
        orders.map(|order| count_places(&order.places)).sum()
    }

    /// Applies the limit to places that move to another mailbox.
    pub(super) fn check_email_change(
        &self,
        id: ShowtimeId,
        from: &str,
        to: &str,
        places: &Places,
    ) -> Result<(), Refusal> {
        let show = &self.shows[&id];
        if show.normalise_email(from) == show.normalise_email(to) {
            Ok(())
        } else {
            self.check_email_limit(id, to, places)
        }
    }

    /// Refuses more places for an address than the sale allows.
    pub(super) fn check_email_limit(&self, id: ShowtimeId, email: &str, places: &Places) -> Result<(), Refusal> {
        if let Some(tour) = self.tour_of(id)
            && let TourLimit { seats_max: Some(max), counts_addresses: true } = self.tours[&tour].limit
        {
            let taken = self.sales_of_tour(tour).into_iter().map(|sale| self.taken_by_address(sale, email)).sum();
            if taken + count_places(places) > max {
                return Err(Refusal::AddressLimit { max, taken });
            }
        }
        let max = self.shows[&id].sale.seats_per_buyer_max;
        let taken = self.with_former_sales(id).into_iter().map(|sale| self.taken_by_address(sale, email)).sum();
        if self.shows[&id].counts_addresses && taken + count_places(places) > max {
            return Err(Refusal::AddressLimit { max, taken });
        }
        Ok(())
    }
}
