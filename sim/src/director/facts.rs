//! Evaluates a scenario's expectations against the log and the payment provider, not against buyers' responses.

use crate::checkers::Observation;
use crate::plant::Plant;
use crate::sentence::{Fact, Meaning, Sentence, Who};
use crate::venue::find_seat;
use crate::visits::{self, Charged, Refunded};
use crate::workload::SaleCatalogue;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Event, GroupId, HoldId, OrderId, PaymentId, PaymentOutcome, Places, SeatId, ShowtimeId, UserId,
};

#[derive(Default)]
pub(super) struct Facts {
    /// Active holds, with their buyers and seats.
    holds: BTreeMap<HoldId, (UserId, Places)>,
    buyers: BTreeMap<OrderId, UserId>,
    sold: BTreeMap<(ShowtimeId, SeatId), OrderId>,
    drawn: BTreeSet<ShowtimeId>,
    /// The provider's charges and refunds, each with its order.
    charges: BTreeMap<PaymentId, (OrderId, i64)>,
    refunds: BTreeMap<PaymentId, (OrderId, i64)>,
}

impl Facts {
    pub(super) fn observe(&mut self, observation: &Observation) {
        for record in observation.played.iter().flat_map(|played| played.events()) {
            let Some(showtime) = record.showtime else { continue };
            match &record.event {
                Event::SeatsHeld { hold, user, places, .. } => drop(self.holds.insert(*hold, (*user, places.clone()))),
                Event::HoldReleased { hold, .. } | Event::HoldExpired { hold, .. } => drop(self.holds.remove(hold)),
                Event::OrderPlaced { order, user, .. } => drop(self.buyers.insert(*order, *user)),
                // No event identifies the hold that was bought. Named buyers never change their holds, so match by
                // seats.
                Event::OrderCompleted { user, places, .. } => {
                    self.holds.retain(|_, (of, held)| (&*of, &*held) != (user, places))
                }
                Event::DrawPublished(_) => drop(self.drawn.insert(showtime)),
                Event::SeatsPurchased { order, places } => {
                    self.sold.extend(places.seats.iter().map(|seat| ((showtime, *seat), *order)));
                }
                Event::SeatsReleased { places, .. } => {
                    for seat in &places.seats {
                        self.sold.remove(&(showtime, *seat));
                    }
                }
                _ => {}
            }
        }
        for event in &observation.visits {
            let (books, id, order, amount) = match *event {
                visits::Event::Charged(Charged { payment, order, amount, outcome: PaymentOutcome::Succeeded }) => {
                    (&mut self.charges, payment, order, amount)
                }
                visits::Event::Refunded(Refunded {
                    refund, order, amount, outcome: PaymentOutcome::Succeeded, ..
                }) => (&mut self.refunds, refund, order, amount),
                _ => continue,
            };
            books.insert(id, (order, amount.amount));
        }
    }

    pub(super) fn last_order_of(&self, user: UserId) -> Option<OrderId> {
        self.buyers.iter().rev().find(|(_, buyer)| **buyer == user).map(|(order, _)| *order)
    }

    /// Returns whether a fact holds, and a description of the actual state. `user` is the buyer that the fact names.
    pub(super) fn evaluate(
        &self,
        fact: &Sentence,
        user: Option<UserId>,
        catalogue: &SaleCatalogue,
        plant: &Plant,
    ) -> (bool, String) {
        let Meaning::Fact(meant) = fact.meaning else { return (true, String::new()) };
        let is_theirs = |order: &OrderId| user.is_some() && self.buyers.get(order) == user.as_ref();
        let amounts = |books: &BTreeMap<PaymentId, (OrderId, i64)>| -> Vec<i64> {
            books.values().filter(|(order, _)| is_theirs(order)).map(|(_, amount)| *amount).collect()
        };
        let leader = |group| plant.leader(group).map(|(node, _)| Who::Node(node));
        let who = match &fact.who {
            Some(Who::Leader(group)) => leader(*group),
            who => who.clone(),
        };
        match meant {
            Fact::HasHold(wanted) => {
                let holds = self.holds.values().filter(|(of, _)| Some(*of) == user).count();
                ((holds > 0) == wanted, format!("holds of theirs: {holds}"))
            }
            Fact::HasTickets(wanted) => {
                let seats = self.sold.values().filter(|order| is_theirs(order)).count();
                let orders: Vec<String> =
                    self.buyers.keys().filter(|it| is_theirs(it)).map(OrderId::to_string).collect();
                let orders = if orders.is_empty() { "none".to_owned() } else { orders.join(", ") };
                ((seats > 0) == wanted, format!("seats sold to them: {seats}; their orders: {orders}"))
            }
            Fact::Charged(_) | Fact::HasMoneyBack => {
                let charges = amounts(&self.charges);
                let back = amounts(&self.refunds).iter().sum::<i64>();
                let is_so = match meant {
                    Fact::Charged(times) => charges.len() as u64 == times,
                    _ => back > 0 && back == charges.iter().sum::<i64>(),
                };
                (is_so, format!("the provider took {charges:?} cents and gave {back} back"))
            }
            Fact::SoldMin | Fact::SoldMax => {
                let sold = self.sold.len() as i64;
                let bound = fact.amount.unwrap_or_default();
                (if meant == Fact::SoldMin { sold >= bound } else { sold <= bound }, format!("{sold} seats are sold"))
            }
            Fact::OwnsSeats | Fact::SeatsSold(_) => {
                let order_of = |name| self.sold.get(&(catalogue.showtimes[0], find_seat(&catalogue.seat_map, name)?));
                let is_so = fact.seats.iter().map(|name| order_of(name)).all(|order| match meant {
                    Fact::SeatsSold(wanted) => order.is_some() == wanted,
                    _ => order.is_some_and(is_theirs),
                });
                let state = |name| match order_of(name) {
                    Some(order) => format!("{name} is sold with {order}"),
                    None => format!("{name} is not sold"),
                };
                (is_so, fact.seats.iter().map(|name| state(name)).collect::<Vec<_>>().join(", "))
            }
            Fact::DrawPublished(wanted) => {
                let is_drawn = self.drawn.contains(&catalogue.showtimes[0]);
                (is_drawn == wanted, if is_drawn { "it is published" } else { "it is not published" }.to_owned())
            }
            Fact::HasLeader(_) | Fact::Leads(_) | Fact::IsLedByOther => {
                let leader = fact.group.and_then(leader);
                let is_so = match meant {
                    Fact::HasLeader(wanted) => leader.is_some() == wanted,
                    Fact::Leads(wanted) => (leader.is_some() && leader == who) == wanted,
                    _ => leader.is_some() && leader != who,
                };
                (is_so, leader.map_or("nobody leads it".to_owned(), |leader| format!("{leader} leads it")))
            }
            Fact::IsReplicated(wanted) => {
                let lacks_one = |group: &GroupId| {
                    let views = plant.views(*group);
                    let voters = plant.leader(*group).map(|(leader, _)| &views[&leader].voters);
                    voters.is_none_or(|voters| voters.iter().filter(|voter| views.contains_key(voter)).count() < 3)
                };
                let weak: Vec<String> = plant.groups().into_iter().filter(lacks_one).map(|it| it.to_string()).collect();
                (weak.is_empty() == wanted, format!("groups that lack a live replica: [{}]", weak.join(", ")))
            }
            Fact::IsBalanced => plant.unbalanced().map_or((true, String::new()), |why| (false, why)),
            Fact::Runs(wanted) => {
                let runs = who.and_then(|who| who.host()).is_some_and(|host| plant.is_up(&host));
                (runs == wanted, if runs { "it runs" } else { "it is down" }.to_owned())
            }
        }
    }
}
