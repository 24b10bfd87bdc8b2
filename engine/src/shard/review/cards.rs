//! The cards that paid a tour's orders.

use crate::shard::Shard;
use crate::{CardHash, OrderId, OrderView, TourId};

fn key(tour: TourId, counter: u64) -> [u64; 3] {
    [tour.0, 0, counter]
}

impl Shard {
    pub(in crate::shard) fn card_of(&self, order: &OrderView) -> Option<CardHash> {
        self.review.cards.get(&key(order.showtime.tour()?, order.order.counter()))
    }

    /// A tour's cards with the counters of their orders, ascending from this counter.
    pub(super) fn cards_from(&self, tour: TourId, counter: u64) -> impl Iterator<Item = (u64, CardHash)> {
        let own = self.review.cards.iter_from(key(tour, counter)).take_while(move |(key, _)| key[0] == tour.0);
        own.map(|([_, _, counter], card)| (counter, card))
    }

    /// Does nothing unless the order's tour has review on. Sales at the counter are never reviewed.
    pub(in crate::shard) fn store_card(&mut self, order: OrderId, card: CardHash) {
        if let Ok(view) = self.order(order)
            && let Some(tour) = view.showtime.tour()
            && self.review.tours.contains_key(&tour)
            && !view.user.is_counter_customer()
        {
            self.review.cards.insert(key(tour, order.counter()), &card);
            // A payment can arrive after the tour's personal data was erased, which must then be repeated.
            self.identity.erasure_levels.remove([tour.first_round().0]);
        }
    }

    pub(in crate::shard) fn remove_card(&mut self, order: OrderId) {
        if let Some(tour) = self.order(order).ok().and_then(|view| view.showtime.tour()) {
            self.review.cards.remove(key(tour, order.counter()));
        }
    }

    /// Removes up to `count` of a tour's cards, and returns whether any are left.
    pub(in crate::shard) fn forget_cards(&mut self, tour: TourId, count: usize) -> bool {
        for key in Vec::from_iter(self.review.cards.keys_of(tour.0).take(count)) {
            self.review.cards.remove(key);
        }
        self.review.cards.keys_of(tour.0).next().is_some()
    }

    pub(super) fn audit_cards(&self) -> Result<(), String> {
        let key_of_order = |counter| Some(key(self.tour_of_date(self.orders.get(counter)?.showtime)?, counter));
        match self.review.cards.keys().find(|&key| key_of_order(key[2]) != Some(key)) {
            Some([_, _, counter]) => Err(format!("order {counter} has a card, and is missing from its tour")),
            None => Ok(()),
        }
    }
}
