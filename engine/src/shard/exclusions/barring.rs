//! Bars a person with their addresses and cards, and ends their part in a tour. Their paid orders stay until the refunds.

use super::{ExcludedPerson, ExclusionId, PersonId, tour_key};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{
    AddressKey, CancelOrder, ERASED_ADDRESS, EntryEnding, Event, Fingerprint, HoldId, OfferId, OrderState, OrderView,
    Outcome, Places, QueueId, Refusal, TourId, UserId,
};
use std::collections::BTreeSet;

impl Shard {
    /// Bars the person who has this id, unless they are barred, or were readmitted from this exclusion.
    pub(super) fn bar_candidate(&mut self, exclusion: ExclusionId, candidate: UserId, events: &mut Events) {
        let ExclusionId { tour, number } = exclusion;
        if candidate.is_counter_customer()
            || self.is_barred(tour, candidate)
            || self.rows_in_exclusion(exclusion, candidate).next().is_some()
        {
            return;
        }

        let user = self.identity.canonical_id(candidate);
        let id = PersonId { exclusion, user };
        let person = ExcludedPerson::default();
        self.exclusions.bars.insert(id.bar_key(), &number);
        self.end_participation(id, person, events);
        self.exclusions.get_mut(exclusion).view.counts.people += 1;
        events.push(tour.first_round(), Event::BuyerExcluded { exclusion: number, user });
    }

    pub(in crate::shard) fn bar_address(
        &mut self,
        tour: TourId,
        user: UserId,
        address: AddressKey,
    ) -> Result<Outcome, Refusal> {
        self.tour(tour)?;

        if let Some((id, mut person)) = self.barring_row(tour, user) {
            self.exclusions.bar_inbox_or_card(tour, &mut person, address.0);
            self.exclusions.people.insert(id.key(), &person);
        }
        Ok(Outcome::Done)
    }

    /// Call this after a merge. If one of the merged ids is barred from a tour, the others lose their part in it too.
    /// `earlier_ids` are those that the account had before the merge.
    pub(in crate::shard) fn extend_bars_to_merged_ids(
        &mut self,
        account: UserId,
        earlier_ids: &[UserId],
        events: &mut Events,
    ) {
        let mut next = self.first_tour_with_bars(0);
        while let Some(tour) = next {
            if let Some((id, person)) = self.barring_row(tour, account) {
                self.end_participation(id, person, events);
                let was_barred =
                    earlier_ids.iter().any(|one| self.exclusions.bars.contains_key(&tour_key(tour, one.0)));
                if !was_barred {
                    let exclusion = id.exclusion.number;
                    events.push(tour.first_round(), Event::BuyerExcluded { exclusion, user: account });
                }
            }
            next = self.first_tour_with_bars(tour.0 + 1);
        }
    }

    /// The first tour that has barred anybody, among those whose id is at least `from`.
    fn first_tour_with_bars(&self, from: u64) -> Option<TourId> {
        self.exclusions.bars.iter_from([from, 0, 0]).next().map(|([tour, ..], _)| TourId(tour))
    }

    /// A person's orders in a tour, oldest first.
    pub(super) fn order_views_in_tour(
        &self,
        tour: TourId,
        user: UserId,
    ) -> impl DoubleEndedIterator<Item = &OrderView> {
        self.orders_in_tour(tour, user).into_iter().filter_map(|id| self.order(id).ok())
    }

    fn inboxes_and_cards(&self, tour: TourId, user: UserId) -> Vec<Fingerprint> {
        let mut keys = Vec::new();
        for order in self.order_views_in_tour(tour, user) {
            // Anybody can type a stranger's address on an order, at no cost. Only a paid order can have lost all its places.
            let was_paid = order.state == OrderState::Completed || order.places == Places::default();
            if was_paid && order.email != ERASED_ADDRESS {
                keys.push(AddressKey::of_inbox(&order.email).0);
            }
            keys.extend(self.card_of(order).map(|card| Fingerprint::from(card.0)));
        }
        keys
    }

    /// Bars the addresses and cards of all of a barred person's ids, ends their waitlist entries, places, baskets and unpaid
    /// orders, and stores the person.
    fn end_participation(&mut self, id: PersonId, mut person: ExcludedPerson, events: &mut Events) {
        let tour = id.exclusion.tour;
        for key in self.inboxes_and_cards(tour, id.user) {
            self.exclusions.bar_inbox_or_card(tour, &mut person, key);
        }

        let users: Vec<UserId> = self.identity.linked_ids(id.user).collect();
        for (entry, user) in self.entries_in_tour(tour, &users) {
            self.revoke_entry(entry, user, EntryEnding::Excluded, events);
        }

        let rounds: Vec<QueueId> = self.showtimes.range(tour.round_ids()).map(|round| round.queue_id()).collect();
        for round in rounds {
            for &user in &users {
                if let Some(ticket) = self.end_place(round, user, events) {
                    person.places.push(ticket);
                    self.exclusions.get_mut(id.exclusion).view.counts.places += 1;
                }
            }
        }

        // A hold can outlast its turn, and a channel code needs none.
        for hold in self.baskets_in_tour(tour, &users) {
            self.release_unordered_hold(hold, events);
        }

        let unpaid = self.order_views_in_tour(tour, id.user).filter(|it| it.state == OrderState::PendingPayment);
        let unpaid: Vec<_> =
            unpaid.map(|it| (CancelOrder { order: it.order, user: it.user }, self.ticket_of_order(it))).collect();
        for (cancellation, ticket) in unpaid {
            self.cancel_order(&cancellation, events).expect("an unpaid order can always be cancelled");
            if let Some(ticket) = ticket {
                person.add_place(ticket);
            }
        }
        self.exclusions.people.insert(id.key(), &person);
    }

    /// The waitlist entries of these ids with their owners, date by date.
    fn entries_in_tour(&self, tour: TourId, users: &[UserId]) -> Vec<(OfferId, UserId)> {
        let mut entries = Vec::new();
        for date in self.showtimes.range(tour.date_ids()) {
            for &user in users {
                entries.extend(date.waitlist.entry_of(user).map(|it| (OfferId::new(self.state.group, it), user)));
            }
        }
        entries
    }

    /// The holds of these ids that have no order.
    fn baskets_in_tour(&self, tour: TourId, users: &[UserId]) -> BTreeSet<HoldId> {
        let dates = self.showtimes.range(tour.date_ids());
        let buyers = dates.flat_map(|date| users.iter().filter_map(move |user| date.buyers.get(user)));
        let holds = buyers.flat_map(|buyer| buyer.holds.iter());
        holds.filter(|&id| self.live_hold(id).is_some_and(|hold| hold.order.is_none())).collect()
    }
}
