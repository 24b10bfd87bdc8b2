//! The queries about exclusions: the lists for staff, the preview, and what an excluded person is told.

use super::{ExcludedPerson, ExclusionId, PersonId};
use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::shard::holds::count;
use crate::shard::queue::TicketStanding;
use crate::shard::showtime::Showtime;
use crate::{
    ERASED_ADDRESS, ExclusionImpact, ExclusionNotice, ExclusionNumber, ExclusionView, LanguageCode, Money, OrderState,
    OrderView, PEOPLE_PER_QUERY_MAX, QueryStep, ShardAnswer, ShowtimeId, TicketId, TourId, UserId,
};
use std::collections::BTreeSet;

/// Adds an amount to the sum of its currency. The sums are in the order of their currencies.
fn add_amount(sums: &mut Vec<Money>, amount: Money) {
    match sums.binary_search_by_key(&amount.currency, |sum| sum.currency) {
        Ok(index) => sums[index].amount = sums[index].amount.saturating_add(amount.amount),
        Err(index) => sums.insert(index, amount),
    }
}

/// Whether one id has a turn in a round, or waits for one that can still come.
fn has_place(round: &Showtime, user: UserId) -> bool {
    match round.queue.ticket_of(user).map(|number| round.queue.standing(number)) {
        Some(TicketStanding::Called { .. } | TicketStanding::Shopping { .. }) => true,
        Some(TicketStanding::Prequeue | TicketStanding::Waiting) => !round.is_superseded(),
        Some(TicketStanding::Done | TicketStanding::Left | TicketStanding::Expired) | None => false,
    }
}

impl Shard {
    pub(in crate::shard) fn exclusion_views(&self, tour: TourId) -> Vec<ExclusionView> {
        self.exclusions.of_tour(tour).map(|(_, exclusion)| exclusion.view.clone()).collect()
    }

    /// The number of places that a tour's exclusions have ended, including those that were given back.
    pub(in crate::shard) fn excluded_places(&self, tour: TourId) -> u32 {
        self.exclusions.of_tour(tour).map(|(_, exclusion)| exclusion.view.counts.places).fold(0, u32::saturating_add)
    }

    /// Where to object to a barred address or card: the contact of the tour's latest exclusion that still bars anybody.
    pub(in crate::shard) fn contact_for_objections(&self, id: ShowtimeId) -> String {
        let Some(tour) = id.tour() else { return String::new() };
        let mut views = self.exclusions.of_tour(tour).map(|(_, exclusion)| &exclusion.view);
        let latest = views.rfind(|view| view.counts.people > view.counts.readmitted);
        latest.map(|view| view.contact.clone()).unwrap_or_default()
    }

    pub(in crate::shard) fn excluded_people(
        &self,
        tour: TourId,
        number: ExclusionNumber,
        after: Option<UserId>,
        limit: u32,
    ) -> Vec<UserId> {
        let people = self.exclusions.people_of(ExclusionId { tour, number }, after.unwrap_or(UserId(0)));
        let later = people.map(|(id, _)| id.user).filter(|&user| Some(user) != after);
        later.take(PEOPLE_PER_QUERY_MAX.min(limit as usize)).collect()
    }

    /// Whether an exclusion has ended this place, or has taken what its turn had bought, and has not given it back.
    pub(in crate::shard) fn was_ended_by_exclusion(&self, ticket: TicketId) -> bool {
        let Some(tour) = ticket.queue.tour() else { return false };
        let Some(owner) = self.queue(ticket.queue).queue.owner(ticket.number) else { return false };
        let is_barred = self.is_barred(tour, owner);
        let exclusions = self.exclusions.of_tour(tour).filter(|(_, it)| is_barred || it.view.counts.readmitted > 0);
        exclusions.flat_map(|(id, _)| self.rows_in_exclusion(id, owner)).any(|(_, it)| it.places.contains(&ticket))
    }

    pub(in crate::shard) fn exclusion_notice(&self, tour: TourId, user: UserId) -> Option<ExclusionNotice> {
        let (id, person) = self.barring_row(tour, user).or_else(|| self.latest_readmission(tour, user))?;
        let has_place_in = |round: &Showtime| self.identity.linked_ids(user).any(|one| has_place(round, one));
        let paid = self.order_views_in_tour(tour, user).filter(|order| order.state == OrderState::Completed);
        Some(ExclusionNotice {
            exclusion: self.exclusions.all.get(&id.exclusion.key())?.view.clone(),
            user: self.identity.canonical_id(user),
            readmitted_at: person.readmitted_at,
            ticket: self.latest_place(tour, user),
            has_place: self.showtimes.range(tour.round_ids()).any(has_place_in),
            tickets: paid.map(|order| count(&order.places)).sum(),
            refunded_tickets: person.refunded_tickets,
            email: self.email_of_queue_contact(tour, user).or_else(|| self.email_of_latest_order(tour, user)),
        })
    }

    /// The row in the latest exclusion of a person who is not barred.
    fn latest_readmission(&self, tour: TourId, user: UserId) -> Option<(PersonId, ExcludedPerson)> {
        let latest_first = self.exclusions.of_tour(tour).rev();
        let mut possible = latest_first.filter(|(_, it)| !it.view.is_erased && it.view.counts.readmitted > 0);
        possible.find_map(|(id, _)| self.rows_in_exclusion(id, user).next())
    }

    fn email_of_queue_contact(&self, tour: TourId, user: UserId) -> Option<(String, LanguageCode)> {
        self.showtimes.range(tour.round_ids()).rev().find_map(|round| {
            let mut contacts = self.identity.linked_ids(user).filter_map(|one| self.buyer_contact(round.id, one));
            contacts.find_map(|contact| Some((contact.email?, contact.language)))
        })
    }

    fn email_of_latest_order(&self, tour: TourId, user: UserId) -> Option<(String, LanguageCode)> {
        let order = self.order_views_in_tour(tour, user).rfind(|order| order.email != ERASED_ADDRESS)?;
        let language = self.notifications.languages.get(order.order.counter()).copied();
        Some((order.email.clone(), language.unwrap_or(LanguageCode::USUAL)))
    }

    pub(in crate::shard) fn exclusion_impact(&self, tour: TourId, people: &[UserId]) -> QueryStep<Self> {
        let people = people.iter().take(PEOPLE_PER_QUERY_MAX).filter(|user| !user.is_counter_customer());
        let people = people.map(|&user| self.identity.canonical_id(user)).collect();
        self.sum_impact(tour, people, ExclusionImpact::default())
    }

    fn sum_impact(&self, tour: TourId, mut people: BTreeSet<UserId>, mut impact: ExclusionImpact) -> QueryStep<Self> {
        if self.tour(tour).is_err() {
            return QueryStep::Answer(ShardAnswer::ExclusionImpact(ExclusionImpact::default()));
        }
        let mut budget = QueryBudget::new(&self.state.bounds);
        let showtimes = self.showtimes.range(tour.round_ids()).chain(self.showtimes.range(tour.date_ids())).count();
        while let Some(user) = people.pop_first() {
            if self.is_barred(tour, user) {
                impact.already_excluded += 1;
            } else {
                impact.people += 1;
                impact.places += self.unused_places(tour, user);
                for order in self.order_views_in_tour(tour, user) {
                    self.add_order_to_impact(order, &mut impact);
                    let lines = count(&order.places) as usize;
                    budget.spend(3 * self.orders.read_cost(order.order.counter()) + cost::COPY * lines);
                }
            }
            budget.spend(cost::READ * showtimes * self.identity.linked_ids(user).count());
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.sum_impact(tour, people, impact)));
            }
        }
        QueryStep::Answer(ShardAnswer::ExclusionImpact(impact))
    }

    /// The number of a person's places that are neither used nor given up.
    fn unused_places(&self, tour: TourId, user: UserId) -> u32 {
        let mut places = 0;
        for round in self.showtimes.range(tour.round_ids()) {
            let tickets = self.identity.linked_ids(user).filter_map(|one| round.queue.ticket_of(one));
            places += tickets.filter(|&number| round.queue.is_unused(number)).count() as u32;
        }
        places
    }

    fn add_order_to_impact(&self, order: &OrderView, impact: &mut ExclusionImpact) {
        match order.state {
            OrderState::PendingPayment => impact.unpaid_orders += 1,
            OrderState::Completed => {
                let passes = self.passes_by_use(order);
                impact.used_tickets += passes.used;
                let lines = passes.unused;
                if !lines.is_empty()
                    && let Ok(refund) = self.refund_of_places(order, lines.iter().copied().collect(), Some(&lines))
                {
                    impact.orders += 1;
                    impact.tickets += lines.len() as u32;
                    impact.transferred_tickets += passes.transferred;
                    add_amount(&mut impact.amounts, refund.amount);
                }
            }
            OrderState::Canceled | OrderState::Expired | OrderState::RefundDue | OrderState::Refunded => {}
        }
    }
}
