//! The queries of support: who a reference, an order or an address stands for, and what that person has and had.

use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::shard::queue::TicketStanding;
use crate::{
    ExactAddress, PARTICIPANTS_PER_ANSWER_MAX, PEOPLE_PER_QUERY_MAX, PLACE_HISTORY_LEN_MAX, Participant, PersonKey,
    PlaceEnding, PlaceRecord, QueryStep, ShardAnswer, TicketId, TourId, UserId,
};
use std::collections::BTreeSet;

/// The maximum number of an address's orders, of its contacts and of its waitlist entries that a search reads.
const ADDRESS_RECORDS_MAX: usize = 200;
/// The cost of looking for a person in all rounds and dates of a large tour.
const PERSON_COST: usize = 64 * cost::READ;
/// The cost of describing a place, which needs its position several times.
const PLACE_COST: usize = 6 * cost::DRAW_POSITION;

/// The progress of [`GetParticipants`](crate::GetParticipants).
struct Description {
    tour: TourId,
    people: std::vec::IntoIter<UserId>,
    /// The places that the last of `found` still lacks.
    places: std::vec::IntoIter<TicketId>,
    found: Vec<Participant>,
}

impl Shard {
    pub(in crate::shard) fn find_people(&self, tour: TourId, keys: &[PersonKey]) -> QueryStep<Self> {
        let keys = Vec::from_iter(keys.iter().copied().take(PEOPLE_PER_QUERY_MAX));
        let find = move |shard: &Self, key, budget: &mut QueryBudget| {
            shard.tour(tour).ok()?;
            budget.spend(PERSON_COST);
            let ids = shard.ids_with_key(tour, key, budget).into_iter().filter(|id| !id.is_counter_customer());
            let people: BTreeSet<_> = ids.map(|id| shard.identity.canonical_id(id)).collect();
            Some(Vec::from_iter(people))
        };
        self.collect_in_steps(keys.into_iter(), find, Vec::new(), ShardAnswer::People)
    }

    fn ids_with_key(&self, tour: TourId, key: PersonKey, budget: &mut QueryBudget) -> Vec<UserId> {
        match key {
            PersonKey::User(user) => Vec::from_iter(self.has_taken_part(tour, user).then_some(user)),
            PersonKey::Ticket(ticket) => Vec::from_iter(self.owner_in_tour(tour, ticket)),
            PersonKey::Order(id) => {
                let order = self.order(id).ok().filter(|order| order.showtime.tour() == Some(tour));
                Vec::from_iter(order.map(|order| order.user))
            }
            PersonKey::Address(address) => self.ids_with_address(tour, address, budget),
        }
    }

    fn ids_with_address(&self, tour: TourId, address: ExactAddress, budget: &mut QueryBudget) -> Vec<UserId> {
        let orders = self.orders_of_address(address).take(ADDRESS_RECORDS_MAX).map(|it| (it.showtime, it.user));
        let contacts = self.contacts_of_address(address).take(ADDRESS_RECORDS_MAX);
        let entries = self.entries_of_address(address).take(ADDRESS_RECORDS_MAX);
        let mut ids = Vec::new();
        for (showtime, user) in orders.chain(contacts).chain(entries.map(|(_, it)| (it.view.showtime, it.view.user))) {
            budget.spend(cost::READ_COMPRESSED);
            if showtime.tour() == Some(tour) {
                ids.push(user);
            }
        }
        ids
    }

    fn has_taken_part(&self, tour: TourId, user: UserId) -> bool {
        let mut dates = self.showtimes.range(tour.date_ids());
        self.latest_place(tour, user).is_some()
            || dates.any(|date| {
                self.identity.linked_ids(user).any(|id| date.buyers.contains_key(&id) || date.waitlist.has(id))
            })
            || self.exclusion_notice(tour, user).is_some()
    }

    pub(in crate::shard) fn participants(&self, tour: TourId, people: &[UserId]) -> QueryStep<Self> {
        let people = Vec::from_iter(people.iter().copied().take(PARTICIPANTS_PER_ANSWER_MAX)).into_iter();
        self.describe_people(Description { tour, people, places: Vec::new().into_iter(), found: Vec::new() })
    }

    fn describe_people(&self, mut progress: Description) -> QueryStep<Self> {
        let tour = progress.tour;
        if self.tour(tour).is_err() {
            return QueryStep::Answer(ShardAnswer::Participants(Vec::new()));
        }
        let mut budget = QueryBudget::new(&self.state.bounds);
        loop {
            if let Some(ticket) = progress.places.next()
                && let Some(person) = progress.found.last_mut()
            {
                person.places.extend(self.place_record(tour, ticket));
                budget.spend(PLACE_COST);
            } else if let Some(user) = progress.people.next() {
                progress.places = self.places_in_tour(tour, user).into_iter();
                progress.found.push(Participant {
                    user: self.identity.canonical_id(user),
                    places: Vec::new(),
                    orders: self.orders_in_tour(tour, user),
                    exclusion: self.exclusion_notice(tour, user),
                });
                budget.spend(3 * PERSON_COST);
            } else {
                return QueryStep::Answer(ShardAnswer::Participants(progress.found));
            }
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.describe_people(progress)));
            }
        }
    }

    /// See [`Participant::places`].
    fn places_in_tour(&self, tour: TourId, user: UserId) -> Vec<TicketId> {
        let rounds = self.showtimes.range(tour.round_ids());
        let mut places = Vec::from_iter(rounds.flat_map(|round| self.places_in_round(round.queue_id(), user)));
        places.sort_unstable_by_key(|ticket| (ticket.queue, ticket.number));
        places.split_off(places.len().saturating_sub(PLACE_HISTORY_LEN_MAX))
    }

    /// `None` if the ticket was purged since an earlier step found it.
    fn place_record(&self, tour: TourId, ticket: TicketId) -> Option<PlaceRecord> {
        self.owner_in_tour(tour, ticket)?;
        let round = self.queue(ticket.queue);
        let view = self.ticket_view(round, ticket.number);
        let passed = view.place.filter(|&place| place <= round.queue.head.cursor);
        Some(PlaceRecord {
            ticket: view,
            reached_at: passed.and_then(|place| self.place_history.call_minute(ticket.queue, place)),
            has_chosen_seats: round.tickets_that_held.get(ticket.number.0).is_some(),
            ending: self.place_ending(ticket),
            restored_turns: self.place_history.restored_turns_of(ticket),
            obstacle: self.turn_obstacle(ticket, false),
            signals: self.signals_of(ticket),
        })
    }

    fn place_ending(&self, ticket: TicketId) -> Option<PlaceEnding> {
        let round = self.queue(ticket.queue);
        match round.queue.standing(ticket.number) {
            TicketStanding::Left if self.was_ended_by_exclusion(ticket) => Some(PlaceEnding::Excluded),
            TicketStanding::Left if round.queue.has_left_waiting(ticket.number) => Some(PlaceEnding::GivenUp),
            TicketStanding::Left => Some(PlaceEnding::TurnGivenUp),
            TicketStanding::Expired if round.queue.is_unused(ticket.number) => Some(PlaceEnding::MissedCall),
            TicketStanding::Expired => Some(PlaceEnding::TimedOut),
            TicketStanding::Done => Some(PlaceEnding::Bought),
            TicketStanding::Prequeue | TicketStanding::Waiting => {
                round.is_superseded().then_some(PlaceEnding::RoundEnded)
            }
            TicketStanding::Called { .. } | TicketStanding::Shopping { .. } => None,
        }
    }
}
