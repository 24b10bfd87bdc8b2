//! Model of bars: who and what a tour refuses. A bar is a record of an exclusion whose person was not readmitted.

use super::Model;
use super::exclusions::{ModelExclusion, RecordKey};
use crate::*;

impl Model {
    /// The record of the first of a person's ids that is barred.
    pub(super) fn bar_on(&self, tour: TourId, user: UserId) -> Option<RecordKey> {
        self.linked_users(user).into_iter().find_map(|user| {
            let bars = |it: &&ModelExclusion| it.people.get(&user).is_some_and(|it| it.readmitted_at.is_none());
            Some(RecordKey { tour, number: self.exclusions_of(tour).find(bars)?.view.number, user })
        })
    }

    pub(crate) fn is_barred(&self, tour: TourId, user: UserId) -> bool {
        self.bar_on(tour, user).is_some()
    }

    /// Whether the tour of this round or date has barred the person.
    pub(super) fn is_barred_from(&self, id: ShowtimeId, user: UserId) -> bool {
        self.tour_of(id).is_some_and(|tour| self.is_barred(tour, user))
    }

    pub(super) fn require_not_barred(&self, id: ShowtimeId, user: UserId) -> Result<(), Refusal> {
        if self.is_barred_from(id, user) { Err(Refusal::Excluded) } else { Ok(()) }
    }

    fn is_key_barred(&self, id: ShowtimeId, key: u128) -> bool {
        let exclusions = self.tour_of(id).into_iter().flat_map(|tour| self.exclusions_of(tour));
        exclusions.flat_map(|exclusion| exclusion.people.values()).any(|person| person.keys.contains(&key))
    }

    pub(crate) fn is_inbox_barred(&self, id: ShowtimeId, email: &str) -> bool {
        self.is_key_barred(id, AddressKey::of_inbox(email).0)
    }

    pub(crate) fn is_card_barred(&self, id: ShowtimeId, card: CardHash) -> bool {
        self.is_key_barred(id, card.0.into())
    }

    /// Whether an order is a barred person's, or is paid with a barred card.
    pub(super) fn is_payer_barred(&self, order: &OrderView, card: Option<CardHash>) -> bool {
        let has_barred_card = card.is_some_and(|card| self.is_card_barred(order.showtime, card));
        !order.user.is_counter_customer() && (has_barred_card || self.is_barred_from(order.showtime, order.user))
    }

    /// Whether an order has a barred address.
    pub(super) fn is_addressee_barred(&self, id: ShowtimeId, user: UserId, email: &str) -> bool {
        !user.is_counter_customer() && self.is_inbox_barred(id, email)
    }

    /// Whether a buyer shows a barred address, or anything with which a barred person has passed one of the tour's gates.
    pub(super) fn are_credentials_barred(&self, id: ShowtimeId, shown: &Credentials) -> bool {
        let Some(tour) = self.tour_of(id) else { return false };
        let address = shown.address.map(|address| address.0);
        let mut keys = address.into_iter().chain(shown.logins.iter().map(|login| login.key.0)).chain(shown.code);
        let has_barred_holder = |key: u128| {
            let mut holders =
                self.rounds(tour).into_iter().filter_map(|round| *self.identity.claims.get(&(round, key))?);
            holders.any(|holder| self.is_barred(tour, holder))
        };
        address.is_some_and(|address| self.is_key_barred(id, address)) || keys.any(has_barred_holder)
    }

    pub(super) fn bar_address(&mut self, tour: TourId, user: UserId, address: AddressKey) -> Result<Outcome, Refusal> {
        self.require_tour(tour)?;
        if let Some(key) = self.bar_on(tour, user) {
            self.record_mut(key).keys.insert(address.0);
        }
        Ok(Outcome::Done)
    }

    /// Records in an order's history that a bar has made this amount due for refund.
    pub(super) fn note_barred_payment(&mut self, order: &OrderView, amount: Money) {
        let exclusions = self.tour_of(order.showtime).into_iter().flat_map(|tour| self.exclusions_of(tour));
        let in_force = exclusions.filter(|it| it.view.counts.people > it.view.counts.readmitted);
        let contact = in_force.max_by_key(|it| it.view.number).map(|it| it.view.contact.clone()).unwrap_or_default();
        self.note_change(order.order, OrderChanged::PaymentBarred { amount, contact });
    }

    pub(super) fn tours_that_bar(&self, user: UserId) -> Vec<TourId> {
        self.tours.keys().copied().filter(|&tour| self.is_barred(tour, user)).collect()
    }

    /// Ends what the other ids of a barred person had, after they were merged. `barred_before` lists the tours that had
    /// barred the account already.
    pub(super) fn apply_bars_after_merge(&mut self, account: UserId, barred_before: &[TourId]) {
        for tour in Vec::from_iter(self.tours.keys().copied()) {
            if let Some(key) = self.bar_on(tour, account) {
                self.end_participation(key);
                if !barred_before.contains(&tour) {
                    self.emit_for(tour.first_round(), Event::BuyerExcluded { exclusion: key.number, user: account });
                }
            }
        }
    }
}
