//! The model's answers about the people of a tour: what they have and had, and what an exclusion takes from them.

use super::exclusions::RecordKey;
use super::identity::has_address;
use super::show::ModelTicketState;
use super::support::ticket_id;
use super::{Model, count_places};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

impl Model {
    pub(crate) fn find_people(&self, tour: TourId, key: PersonKey) -> Vec<UserId> {
        let orders = self.orders.iter().filter(|order| order.showtime.tour() == Some(tour));
        let found: Vec<UserId> = match key {
            PersonKey::User(user) => self.has_taken_part(tour, user).then_some(user).into_iter().collect(),
            PersonKey::Ticket(id) => self.is_place_of(tour, id).then(|| self.ticket(id).user).into_iter().collect(),
            PersonKey::Order(id) => orders.filter(|order| order.order == id).map(|order| order.user).collect(),
            PersonKey::Address(address) => {
                let is_meant = |email: Option<&str>| email.map(ExactAddress::of) == Some(address);
                let buyers = orders.filter(|order| has_address(order, address)).map(|order| order.user);
                let contacts = self.rounds(tour).into_iter().flat_map(|it| &self.shows[&it].notifications.contacts);
                let contacts =
                    contacts.filter(|(_, contact)| is_meant(contact.email.as_deref())).map(|(&user, _)| user);
                let entries = self.entries.iter().filter(|it| it.showtime.tour() == Some(tour) && is_meant(it.email()));
                buyers.chain(contacts).chain(entries.map(|entry| entry.user)).collect()
            }
        };
        let people = found.into_iter().filter(|user| !user.is_counter_customer()).map(|it| self.owning_account(it));
        BTreeSet::from_iter(people).into_iter().collect()
    }

    fn has_taken_part(&self, tour: TourId, user: UserId) -> bool {
        let ids = self.linked_users(user);
        let is_theirs = |showtime: ShowtimeId, owner| showtime.tour() == Some(tour) && ids.contains(&owner);
        self.latest_place(tour, user).is_some()
            || !self.orders_in_tour(tour, user).is_empty()
            || self.holds.values().any(|hold| is_theirs(hold.showtime, hold.user))
            || self.entries.iter().any(|entry| is_theirs(entry.showtime, entry.user))
            || self.exclusion_notice(tour, user).is_some()
    }

    /// Tests never have enough places for the answer to be truncated.
    pub(crate) fn participant(&self, tour: TourId, user: UserId) -> Participant {
        let of_round = |round| self.places_in_round(round, user).into_iter().map(move |it| ticket_id(round, it));
        Participant {
            user: self.owning_account(user),
            places: self.rounds(tour).into_iter().flat_map(of_round).map(|id| self.place_record(tour, id)).collect(),
            orders: self.orders_in_tour(tour, user).iter().map(|order| order.order).collect(),
            exclusion: self.exclusion_notice(tour, user),
        }
    }

    fn place_record(&self, tour: TourId, id: TicketId) -> PlaceRecord {
        let ticket = self.ticket(id);
        PlaceRecord {
            ticket: self.ticket_view(id.queue.showtime(), id.number.0),
            reached_at: ticket.reached_at.map(|at| Timestamp(at.0 - at.0 % 60_000)),
            has_chosen_seats: ticket.has_held,
            ending: self.place_ending(tour, id),
            restored_turns: ticket.restored_turns.clone(),
            obstacle: self.turn_obstacle(id, false),
            signals: ticket.signals,
        }
    }

    pub(crate) fn place_ending(&self, tour: TourId, id: TicketId) -> Option<PlaceEnding> {
        let ticket = self.ticket(id);
        let mut records = self.exclusions_of(tour).flat_map(|exclusion| exclusion.people.values());
        match ticket.at {
            ModelTicketState::Left if records.any(|record| record.places.contains(&id)) => Some(PlaceEnding::Excluded),
            ModelTicketState::Left if ticket.has_left_before_call() => Some(PlaceEnding::GivenUp),
            ModelTicketState::Left => Some(PlaceEnding::TurnGivenUp),
            ModelTicketState::Missed => Some(PlaceEnding::MissedCall),
            ModelTicketState::Expired => Some(PlaceEnding::TimedOut),
            ModelTicketState::Done => Some(PlaceEnding::Bought),
            ModelTicketState::InLine | ModelTicketState::Requeued => {
                self.shows[&id.queue.showtime()].is_superseded.then_some(PlaceEnding::RoundEnded)
            }
            ModelTicketState::Called(_) | ModelTicketState::Shopping(_) => None,
        }
    }

    /// A person's record in the latest exclusion that has one, and is not erased.
    fn latest_record(&self, tour: TourId, user: UserId) -> Option<RecordKey> {
        let kept = self.exclusions_of(tour).filter(|exclusion| !exclusion.view.is_erased);
        let records = kept.filter_map(|exclusion| {
            let user = self.linked_users(user).into_iter().find(|id| exclusion.people.contains_key(id))?;
            Some(RecordKey { tour, number: exclusion.view.number, user })
        });
        records.max_by_key(|key| key.number)
    }

    pub(crate) fn exclusion_notice(&self, tour: TourId, user: UserId) -> Option<ExclusionNotice> {
        let key = self.bar_on(tour, user).or_else(|| self.latest_record(tour, user))?;
        let exclusion = &self.exclusions[&(tour, key.number)];
        let record = &exclusion.people[&key.user];
        let mut places = self.rounds(tour).into_iter().flat_map(|round| self.current_places(round, user));
        let paid = self.orders_in_tour(tour, user).into_iter().filter(|order| order.state == OrderState::Completed);
        Some(ExclusionNotice {
            exclusion: exclusion.view.clone(),
            user: self.owning_account(user),
            readmitted_at: record.readmitted_at,
            ticket: self.latest_place(tour, user),
            has_place: places.any(|place| self.place_ending(tour, place).is_none()),
            tickets: paid.map(|order| count_places(&order.places)).sum(),
            refunded_tickets: record.refunded_tickets,
            email: self.given_address(tour, user),
        })
    }

    /// The address of a person's queue contact in the latest round that has one, or else that of their latest order.
    fn given_address(&self, tour: TourId, user: UserId) -> Option<(String, LanguageCode)> {
        for round in self.rounds(tour).into_iter().rev() {
            for id in self.linked_users(user) {
                if let Some(Contact { email: Some(email), language, .. }) =
                    self.shows[&round].notifications.contacts.get(&id)
                {
                    return Some((email.clone(), *language));
                }
            }
        }
        let order = self.orders_in_tour(tour, user).into_iter().rfind(|order| order.email != ERASED_ADDRESS)?;
        Some((order.email.clone(), self.addressee(&order).language))
    }

    /// Finds the amounts by refunding the orders in a copy.
    pub(crate) fn exclusion_impact(&self, tour: TourId, people: &[UserId]) -> ExclusionImpact {
        let mut impact = ExclusionImpact::default();
        if !self.tours.contains_key(&tour) {
            return impact;
        }
        let mut copy = self.clone();
        let mut sums = BTreeMap::<[u8; 3], i64>::new();
        let people = people.iter().filter(|user| !user.is_counter_customer()).map(|&user| self.owning_account(user));
        for user in BTreeSet::from_iter(people) {
            if self.is_barred(tour, user) {
                impact.already_excluded += 1;
                continue;
            }
            impact.people += 1;
            let places = self.rounds(tour).into_iter().flat_map(|round| self.current_places(round, user));
            let unused =
                places.map(|id| self.ticket(id)).filter(|it| it.is_live() || it.at == ModelTicketState::Missed);
            impact.places += unused.count() as u32;
            for order in self.orders_in_tour(tour, user) {
                impact.unpaid_orders += u32::from(order.state == OrderState::PendingPayment);
                let line_ids = self.lines_to_refund(&order);
                if order.state == OrderState::Completed {
                    impact.used_tickets += count_places(&order.places) - line_ids.len() as u32;
                }
                if line_ids.is_empty() {
                    continue;
                }
                let lines = line_ids.iter().filter_map(|&line_id| self.line(&order, line_id));
                impact.orders += 1;
                impact.tickets += line_ids.len() as u32;
                impact.transferred_tickets += lines.filter(|line| line.holder != PassHolder::Buyer).count() as u32;
                let (_, amount) = copy.refund_lines(&order, &line_ids, "").unwrap();
                *sums.entry(amount.currency.0).or_default() += amount.amount;
            }
        }
        impact.amounts = sums.into_iter().map(|(code, amount)| Money { amount, currency: Currency(code) }).collect();
        impact
    }

    pub(crate) fn ballot_entrants(&self, round: ShowtimeId) -> Option<Vec<BallotEntrant>> {
        self.ballots.get(&round)?;
        let entrants = self.ticket_views(round).into_iter().map(|view| BallotEntrant {
            number: view.number,
            account: self.owning_account(view.user),
            state: view.state,
            place: view.place,
            is_excluded: self.is_barred_from(round, view.user),
        });
        Some(entrants.collect())
    }
}
