//! Finds out whether a tour has barred a person, an address or a card. Joins, holds and orders of every sale ask, so a shard
//! without bars answers at once.

use super::{ExcludedPerson, ExclusionId, PersonId, tour_key};
use crate::shard::Shard;
use crate::{AddressKey, CardHash, Fingerprint, OrderView, Refusal, ShowtimeId, TourId, UserId};

impl Shard {
    /// The tour of a round or a date, unless the shard has barred nobody.
    pub(in crate::shard) fn tour_to_check_for_bars(&self, id: ShowtimeId) -> Option<TourId> {
        if self.exclusions.bars.len() == 0 { None } else { id.tour() }
    }

    /// Whether any of the person's ids is barred.
    pub(in crate::shard) fn is_barred(&self, tour: TourId, user: UserId) -> bool {
        let bars = &self.exclusions.bars;
        bars.len() > 0 && self.identity.linked_ids(user).any(|one| bars.contains_key(&tour_key(tour, one.0)))
    }

    /// Whether the tour of a showtime has barred the person.
    pub(in crate::shard) fn is_barred_from(&self, id: ShowtimeId, user: UserId) -> bool {
        self.tour_to_check_for_bars(id).is_some_and(|tour| self.is_barred(tour, user))
    }

    pub(in crate::shard) fn require_not_barred(&self, id: ShowtimeId, user: UserId) -> Result<(), Refusal> {
        if self.is_barred_from(id, user) { Err(Refusal::Excluded) } else { Ok(()) }
    }

    pub(in crate::shard) fn is_inbox_barred(&self, tour: TourId, inbox: AddressKey) -> bool {
        self.exclusions.barred_keys.contains_key(&tour_key(tour, inbox.0))
    }

    pub(in crate::shard) fn require_email_not_barred(&self, id: ShowtimeId, email: &str) -> Result<(), Refusal> {
        match self.tour_to_check_for_bars(id) {
            Some(tour) if self.is_inbox_barred(tour, AddressKey::of_inbox(email)) => Err(Refusal::Excluded),
            _ => Ok(()),
        }
    }

    /// Whether a payment must not buy an order, because its buyer or the card is barred.
    pub(in crate::shard) fn is_payment_barred(&self, order: &OrderView, card: Option<CardHash>) -> bool {
        let Some(tour) = self.tour_to_check_for_bars(order.showtime) else { return false };
        let is_card_barred =
            |card: CardHash| self.exclusions.barred_keys.contains_key(&tour_key(tour, Fingerprint::from(card.0)));
        !order.user.is_counter_customer() && (self.is_barred(tour, order.user) || card.is_some_and(is_card_barred))
    }

    /// Like [`Self::is_payment_barred`], for an order that has lost its hold. Like a new order, it needs an unbarred address.
    pub(in crate::shard) fn is_rebooking_barred(&self, order: &OrderView, card: Option<CardHash>) -> bool {
        self.is_payment_barred(order, card)
            || !order.user.is_counter_customer() && self.require_email_not_barred(order.showtime, &order.email).is_err()
    }

    /// The row of the first of a person's ids that is barred.
    pub(super) fn barring_row(&self, tour: TourId, user: UserId) -> Option<(PersonId, ExcludedPerson)> {
        self.identity.linked_ids(user).find_map(|user| {
            let number = self.exclusions.bars.get(&tour_key(tour, user.0))?;
            let id = PersonId { exclusion: ExclusionId { tour, number }, user };
            Some((id, self.exclusions.people.get(&id.key())?))
        })
    }

    /// A person's rows in an exclusion. They have several if their ids were merged after it had barred them.
    pub(super) fn rows_in_exclusion(
        &self,
        exclusion: ExclusionId,
        user: UserId,
    ) -> impl Iterator<Item = (PersonId, ExcludedPerson)> {
        let ids = self.identity.linked_ids(user).map(move |user| PersonId { exclusion, user });
        ids.filter_map(|id| Some((id, self.exclusions.people.get(&id.key())?)))
    }
}
