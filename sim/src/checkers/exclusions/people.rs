//! What the buyers of a tour have, who belongs to a group, and who and what is barred.

use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    AddressKey, CardHash, Credentials, ExclusionNumber, ExclusionTarget, HoldId, LineId, OfferId, OrderId,
    ReviewCutoff, ShowtimeId, Signals, TicketId, TicketNumber, UserId,
};

#[derive(Default)]
pub(super) struct People {
    pub(super) places: BTreeMap<TicketId, Place>,
    /// Who has passed the gate with each code or address.
    pub(super) claims: BTreeMap<u128, UserId>,
    /// The live holds, including those of unpaid orders.
    pub(super) holds: BTreeMap<HoldId, UserId>,
    pub(super) entries: BTreeMap<OfferId, UserId>,
    pub(super) orders: BTreeMap<OrderId, Order>,
    pub(super) bars: BTreeMap<UserId, Bar>,
}

pub(super) struct Place {
    pub(super) user: UserId,
    pub(super) signals: Signals,
    pub(super) restored_turns: usize,
}

pub(super) struct Order {
    pub(super) user: UserId,
    pub(super) hold: HoldId,
    pub(super) inbox: AddressKey,
    /// Whether it has bought its seats, even if they were refunded since.
    pub(super) was_paid: bool,
    /// The card that bought it while review was on.
    pub(super) card: Option<CardHash>,
    /// The paid tickets that were neither refunded nor scanned.
    pub(super) unused: BTreeSet<LineId>,
}

pub(super) struct Bar {
    pub(super) exclusion: ExclusionNumber,
    pub(super) inboxes: BTreeSet<AddressKey>,
    pub(super) cards: BTreeSet<CardHash>,
}

fn is_before(ticket: TicketId, cutoff: &ReviewCutoff) -> bool {
    let index = ticket.queue.tour().map(|tour| (ticket.queue.showtime().0 - tour.first_round().0) as usize);
    index.and_then(|index| cutoff.joined.get(index)).is_some_and(|&joined| ticket.number.0 <= joined)
}

impl People {
    pub(super) fn place(&mut self, round: ShowtimeId, number: TicketNumber) -> Result<&mut Place, String> {
        let ticket = TicketId { queue: round.own_queue(), number };
        self.places.get_mut(&ticket).ok_or_else(|| format!("there is no ticket {number}"))
    }

    pub(super) fn order(&mut self, id: OrderId) -> Result<&mut Order, String> {
        self.orders.get_mut(&id).ok_or_else(|| format!("{id} was never placed"))
    }

    pub(super) fn orders_of(&self, user: UserId) -> impl Iterator<Item = (&OrderId, &Order)> {
        self.orders.iter().filter(move |(_, order)| order.user == user)
    }

    /// The people of a target, whether they are barred or not. In the simulator, a group with a card has no other signal.
    pub(super) fn members(&self, target: &ExclusionTarget) -> BTreeSet<UserId> {
        match target {
            ExclusionTarget::People(people) => people.iter().copied().collect(),
            ExclusionTarget::Group { filter, cutoff, .. } if filter.card.is_some() => {
                let orders = self.orders.iter().filter(|(id, _)| id.counter() <= cutoff.last_order);
                let paid = orders.filter(|(_, order)| order.card.map(|card| card.0) == filter.card);
                paid.map(|(_, order)| order.user).collect()
            }
            ExclusionTarget::Group { filter, cutoff, .. } => {
                let places = self.places.iter().filter(|(ticket, _)| is_before(**ticket, cutoff));
                let matching = places.filter(|(_, place)| filter.matches(&place.signals, None));
                matching.map(|(_, place)| place.user).collect()
            }
        }
    }

    pub(super) fn barred_by(&self, exclusion: ExclusionNumber) -> impl Iterator<Item = UserId> {
        self.bars.iter().filter(move |(_, bar)| bar.exclusion == exclusion).map(|(&user, _)| user)
    }

    pub(super) fn require_not_barred(&self, user: UserId) -> Result<(), String> {
        if self.bars.contains_key(&user) { Err(format!("{user} is barred")) } else { Ok(()) }
    }

    pub(super) fn require_inbox_not_barred(&self, inbox: AddressKey) -> Result<(), String> {
        match self.bars.iter().find(|(_, bar)| bar.inboxes.contains(&inbox)) {
            Some((user, _)) => Err(format!("the address is barred with {user}")),
            None => Ok(()),
        }
    }

    pub(super) fn require_card_not_barred(&self, card: CardHash) -> Result<(), String> {
        match self.bars.iter().find(|(_, bar)| bar.cards.contains(&card)) {
            Some((user, _)) => Err(format!("the card is barred with {user}")),
            None => Ok(()),
        }
    }

    pub(super) fn require_credentials_not_barred(&self, credentials: &Credentials) -> Result<(), String> {
        credentials.address.map_or(Ok(()), |address| self.require_inbox_not_barred(address))?;
        let shown = credentials.code.into_iter().chain(credentials.address.map(|address| address.0));
        match shown.filter_map(|claim| self.claims.get(&claim)).find(|holder| self.bars.contains_key(holder)) {
            Some(holder) => Err(format!("the code or address belongs to {holder}, who is barred")),
            None => Ok(()),
        }
    }
}
