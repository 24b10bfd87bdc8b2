//! A tour's waitlists follow the last round: no offer passes over an entry with a better unused place that it would
//! satisfy. Wheelchair spaces are offered only while that round has nothing open.

use super::Lines;
use super::ranks::{Entry, Place, Ranks};
use super::supply::{SeatStage, Tour};
use crate::checkers::{accepted_command, entered_waitlist, joined_waitlist};
use crate::moment::Moment;
use crate::player::CommandResult;
use vestibule_engine::{Event, OfferId, QueueState, ShardCommand, ShowtimeId, TicketState, UserId};

impl Entry {
    fn waits_for_the_same(&self, offered: &Self) -> bool {
        !self.is_offered
            && self.is_wheelchair == offered.is_wheelchair
            && self.request.showtime == offered.request.showtime
            && self.request.category == offered.request.category
            && self.request.together == offered.request.together
            && self.request.quantity <= offered.request.quantity
    }
}

impl Ranks {
    /// Whether nothing excuses a skip: the entry fits the limit, and neither its buyer nor its address has a decision to make.
    fn is_eligible(&self, tour: &Tour, entry: &Entry) -> bool {
        let mut seats = tour.seats.values().filter(|taker| taker.user == entry.request.user);
        let shares_address = |other: &Entry| other.is_offered && other.email.is_some() && other.email == entry.email;
        seats.clone().count() as u64 + u64::from(entry.request.quantity) <= tour.limit
            && seats.all(|taker| taker.stage == SeatStage::Sold)
            && !self.entries.values().any(shares_address)
    }

    fn revoke_places(&mut self, user: UserId) {
        self.entries.values_mut().filter(|entry| entry.request.user == user).for_each(|entry| entry.place = None);
    }
}

impl Lines {
    /// The round that calls buyers, if no other is still to open.
    fn last_round(&self, id: ShowtimeId) -> Option<ShowtimeId> {
        let unclosed =
            self.lines.iter().filter(|(other, line)| other.is_same_sale(id) && line.state != QueueState::Closed);
        if unclosed.count() == 1 { self.calling_round(id) } else { None }
    }

    fn unused_place(&self, ranks: &Ranks, round: ShowtimeId, user: UserId) -> Option<Place> {
        let (number, ticket) = self.lines[&round].ticket_of(user)?;
        let place = (round, number);
        let is_over = matches!(ticket.state, TicketState::Left | TicketState::Done);
        (!is_over && !ranks.used.contains(&place)).then_some(place)
    }

    /// Applies an event of a round or a date, after the queue and the seats have.
    pub(super) fn rank_offers(
        &mut self,
        id: ShowtimeId,
        event: &Event,
        reported: Option<&CommandResult>,
    ) -> Result<(), String> {
        let Some(mut ranks) = self.tour_mut(id).and_then(|tour| tour.ranks.take()) else { return Ok(()) };
        let ranked = self.rank(&mut ranks, id, event, reported.and_then(accepted_command));
        self.tour_mut(id).ok_or("the tour is unknown")?.ranks = Some(ranks);
        ranked
    }

    fn rank(
        &mut self,
        ranks: &mut Ranks,
        id: ShowtimeId,
        event: &Event,
        command: Option<&ShardCommand>,
    ) -> Result<(), String> {
        let last_round = self.last_round(id);
        if let Some(round) = last_round
            && ranks.round.replace(round) != last_round
        {
            let mut entries = std::mem::take(&mut ranks.entries);
            entries.values_mut().for_each(|entry| entry.place = self.unused_place(ranks, round, entry.request.user));
            ranks.entries = entries;
        }
        match *event {
            Event::WaitlistJoined { entry, user } => {
                let request = command.and_then(joined_waitlist).ok_or("no request created the entry")?.clone();
                let is_wheelchair = matches!(command, Some(ShardCommand::RequestWheelchairSpace(_)));
                let email = command.and_then(entered_waitlist).and_then(|args| args.contact.as_ref()?.email.clone());
                let place = last_round.and_then(|round| self.unused_place(ranks, round, user));
                ranks.entries.insert(entry, Entry { request, is_wheelchair, email, place, is_offered: false });
            }
            Event::WaitlistOffered { entry, .. } => {
                self.check_offer(ranks, id, entry)?;
                let entry = ranks.entries.get_mut(&entry).ok_or("the entry is unknown")?;
                entry.is_offered = true;
                // The buyer may have got another ticket since they entered. The offer uses up the one that counts now.
                if let Some((round, _)) = entry.place {
                    ranks.used.extend(self.lines[&round].current.get(&entry.request.user).map(|&it| (round, it)));
                }
            }
            Event::WaitlistAccepted { entry, user } => {
                ranks.entries.remove(&entry);
                ranks.revoke_places(user);
            }
            Event::WaitlistExpired { entry, .. } | Event::WaitlistLeft { entry, .. } => {
                _ = ranks.entries.remove(&entry)
            }
            Event::SeatsPurchased { order, .. } => {
                let taker =
                    *self.tour_mut(id).and_then(|tour| tour.orders.get(&order)).ok_or("the order is unknown")?;
                ranks.used.extend(taker.round.zip(taker.ticket));
                if taker.ticket.is_some() && taker.round == ranks.round {
                    ranks.revoke_places(taker.user);
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn check_offer(&mut self, ranks: &Ranks, date: ShowtimeId, id: OfferId) -> Result<(), String> {
        let offered = ranks.entries.get(&id).ok_or("the entry is unknown")?;
        if offered.is_wheelchair {
            let open = self.last_round(date).and_then(|round| Some(self.recount(round)?.open(round)));
            if open != Some(0) {
                return Err("a wheelchair space was offered while a round could still call for it".to_owned());
            }
            self.moments.push(Moment::WheelchairOffered);
        }
        let tour = date.tour().and_then(|tour| self.tours.get(&tour)).ok_or("the tour is unknown")?;
        let position =
            |entry: &Entry| entry.place.map_or(u64::MAX, |(round, number)| self.lines[&round].place(number.0));
        let rivals =
            ranks.entries.iter().filter(|(_, it)| it.waits_for_the_same(offered) && ranks.is_eligible(tour, it));
        let mut has_overtaken = false;
        for (&other, rival) in rivals {
            if (position(rival), other) < (position(offered), id) {
                return Err(format!("the offer to {id} passed over {other}, which ranks better"));
            }
            has_overtaken |= other < id;
        }
        self.moments.extend(has_overtaken.then_some(Moment::OfferedByDraw));
        Ok(())
    }
}
