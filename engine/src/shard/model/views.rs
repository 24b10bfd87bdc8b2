//! The model's answers to all queries.

use super::Model;
use super::show::{ModelShowtime, ModelTicketState};
use crate::*;
use std::collections::BTreeMap;

impl Model {
    pub(crate) fn ticket_view(&self, id: ShowtimeId, number: u64) -> TicketView {
        let show = &self.shows[&id];
        let ticket = &show.tickets[number as usize - 1];
        let place = show.position_of(number);
        let is_closed = match ticket.at {
            ModelTicketState::InLine | ModelTicketState::Requeued => show.state == QueueState::Closed,
            ModelTicketState::Called(_) => show.has_stopped_turns(),
            _ => false,
        };
        let ahead = if is_closed { None } else { place.map(|place| show.ahead(place)) };
        let moves = matches!(ticket.at, ModelTicketState::InLine | ModelTicketState::Requeued)
            && show.state == QueueState::Open
            && show.free > 0
            && !self.ballots.contains_key(&id);
        TicketView {
            queue: id.own_queue(),
            number: TicketNumber(number),
            user: ticket.user,
            state: match ticket.at {
                _ if is_closed => TicketState::Closed,
                ModelTicketState::InLine | ModelTicketState::Requeued if show.is_before_opening() => {
                    TicketState::Prequeue
                }
                ModelTicketState::InLine | ModelTicketState::Requeued => TicketState::Waiting,
                ModelTicketState::Called(_) => TicketState::Called,
                ModelTicketState::Shopping(_) => TicketState::Shopping,
                ModelTicketState::Done => TicketState::Done,
                ModelTicketState::Left => TicketState::Left,
                ModelTicketState::Missed | ModelTicketState::Expired => TicketState::Expired,
            },
            place,
            ahead,
            eta_secs: match ahead {
                Some(ahead) if moves => Some(show.eta(ahead, self.now) + show.stalled_secs(self.now).unwrap_or(0)),
                _ => None,
            },
            claim_by: match ticket.at {
                ModelTicketState::Called(by) if !is_closed => Some(self.usable_until(id, by)),
                _ => None,
            },
            session_expires_at: match ticket.at {
                ModelTicketState::Shopping(until) => Some(self.usable_until(id, until)),
                _ => None,
            },
        }
    }

    /// The view of the ticket that counts for a user.
    pub(crate) fn current_ticket_view(&self, id: ShowtimeId, user: UserId) -> Option<TicketView> {
        self.shows[&id].last_ticket(user).map(|(number, _)| self.ticket_view(id, number))
    }

    pub(crate) fn ticket_views(&self, id: ShowtimeId) -> Vec<TicketView> {
        (1..=self.shows[&id].tickets.len() as u64).map(|number| self.ticket_view(id, number)).collect()
    }

    pub(crate) fn hold_view(&self, id: HoldId) -> HoldView {
        let hold = &self.holds[&id];
        HoldView {
            hold: id,
            showtime: hold.showtime,
            user: hold.user,
            places: hold.places.clone(),
            total: match hold.order {
                Some(order) => self.orders[self.order_index(order).unwrap()].total,
                None => self.shows[&hold.showtime].price(&hold.places, &self.hold_prices[&id]),
            },
            expires_at: hold.expires_at,
            order: hold.order,
        }
    }

    pub(crate) fn hold_answer(&self, id: HoldId) -> HoldAnswer {
        match self.holds.contains_key(&id) {
            true => HoldAnswer::Live(Box::new(self.hold_view(id))),
            false if self.was_held(id) => HoldAnswer::Gone,
            false => HoldAnswer::Unknown,
        }
    }

    /// Orders with a payment or refund in progress.
    pub(crate) fn payments_under_way(&self) -> Vec<MoneyUnderWay> {
        let views = self.orders.iter().map(|order| MoneyUnderWay {
            order: order.clone(),
            payment: self.pending_payments.get(&order.order).copied(),
            refund: self.due_refunds.get(&order.order).copied(),
        });
        views.filter(|view| view.payment.is_some() || view.refund.is_some()).collect()
    }

    /// An order with the data that is stored beside it.
    pub(crate) fn bought_view(&self, order: &OrderView) -> BoughtView {
        let refunded = self.refunded.get(&order.order).cloned().unwrap_or_default();
        BoughtView { order: order.clone(), refunded, name: self.names.get(&order.order).cloned() }
    }

    /// All matching orders, newest first, ignoring the limit.
    pub(crate) fn find_orders(&self, filter: &OrderFilter) -> Vec<BoughtView> {
        let is_wanted = |order: &&OrderView| {
            let has_seat =
                filter.seats.iter().any(|(of, seat)| *of == order.showtime && order.places.seats.contains(seat));
            let has_text = filter.text.as_ref().is_some_and(|text| {
                let name = self.names.get(&order.order).map(|name| name.to_lowercase()).unwrap_or_default();
                let words = || text.split([' ', ',']);
                let mut transfers = self.passes.transfers.get(&order.order).into_iter().flatten();
                words().all(|word| order.email.to_lowercase().contains(word) || name.contains(word))
                    || transfers.any(|it| words().all(|word| it.email.to_lowercase().contains(word)))
            });
            let reference = self.shop_data.get(&order.order).and_then(|data| data.reference.as_ref());
            let has_text = has_text || reference.is_some() && reference == filter.text.as_ref();
            self.shows[&order.showtime].created.organisation == filter.organisation
                && filter.showtime.is_none_or(|showtime| order.showtime == showtime)
                && filter.state.is_none_or(|state| order.state == state)
                && (filter.text.is_none() && filter.seats.is_empty() || has_text || has_seat)
        };
        self.orders.iter().rev().filter(is_wanted).map(|order| self.bought_view(order)).collect()
    }

    /// Sales, counted seat by seat, of the orders placed on each of these days.
    pub(crate) fn sales(&self, id: ShowtimeId, days: &[Timestamp]) -> SalesView {
        let show = &self.shows[&id];
        let mut sales = SalesView::default();
        for day in 0..days.len() as u32 {
            let from = if day == 0 { Timestamp(0) } else { days[day as usize] };
            let until = days.get(day as usize + 1).copied().unwrap_or(Timestamp(u64::MAX));
            let of_day = || {
                let orders = self.orders.iter().filter(|order| order.showtime == id);
                orders.filter(|order| order.placed_at >= from && order.placed_at < until)
            };
            let orders = || of_day().filter(|order| order.state == OrderState::Completed);
            let mut channels: Vec<_> = of_day().map(|order| order.channel.clone()).collect();
            channels.sort();
            channels.dedup();
            for channel in channels {
                let back = of_day().filter(|order| order.channel == channel);
                let back: i64 = back.map(|order| order.refunded.amount + order.refund_due.amount).sum();
                if back > 0 {
                    let amount = Money { amount: back, currency: show.created.prices[0].currency };
                    sales.returned.push(ReturnedOnDay { day, channel: channel.clone(), amount });
                }
                for category in 0..show.seat_map.categories.len() as u16 {
                    let places = orders().filter(|order| order.channel == channel).map(|order| &order.places);
                    let count = |places: &Places| {
                        let is_it = |seat: &&SeatId| show.layout.seat_attributes[seat.0 as usize].category == category;
                        let areas = places.areas.iter();
                        let areas =
                            areas.filter(|(area, _)| show.seat_map.areas[area.0 as usize].category.0 == category);
                        places.seats.iter().filter(is_it).count() as u64
                            + areas.map(|area| u64::from(area.1)).sum::<u64>()
                    };
                    let quantity = places.map(count).sum();
                    if quantity > 0 {
                        sales.sold.push(SoldOnDay {
                            day,
                            channel: channel.clone(),
                            category: CategoryId(category),
                            quantity,
                        });
                    }
                }
            }
        }
        sales
    }

    /// The blocks, in order of their first seats.
    pub(crate) fn block_views(&self, id: ShowtimeId) -> Vec<BlockView> {
        let blocks = self.shows[&id].blocks.iter();
        let mut blocks: Vec<_> = blocks
            .map(|block| {
                let mut seats = block.seats.clone();
                seats.retain(|&seat| !self.is_removed(id, seat));
                seats.sort();
                BlockView { reason: block.reason.clone(), channel: block.channel.clone(), seats }
            })
            .filter(|block| !block.seats.is_empty())
            .collect();
        blocks.sort_by_key(|block| block.seats[0]);
        blocks
    }

    /// The command that made a showtime.
    pub(crate) fn create_command(&self, id: ShowtimeId) -> CreateShowtime {
        self.shows[&id].created.clone()
    }

    pub(crate) fn holds_made(&self) -> u64 {
        self.holds_made
    }

    /// The buyer of an active or recently ended hold.
    pub(crate) fn holder(&self, id: HoldId) -> Option<Holder> {
        let live = self.holds.get(&id).map(|hold| Holder { showtime: hold.showtime, user: hold.user });
        let is_new = id.counter() + self.bounds.past_holders_max > self.holds_made;
        let past = if is_new { self.past_holders.get(&id) } else { None };
        live.or(past.copied())
    }

    pub(crate) fn entry_views(&self) -> Vec<WaitlistView> {
        let views = self.entries.iter().map(|entry| WaitlistView {
            entry: entry.id,
            showtime: entry.showtime,
            user: entry.user,
            quantity: entry.wish.quantity,
            category: entry.wish.category.map(CategoryId),
            together: entry.wish.together,
            ahead: entry.hold.is_none().then(|| self.ahead(entry.showtime, entry.id)),
            hold: entry.hold,
        });
        views.collect()
    }

    pub(crate) fn seats_view(&self, id: ShowtimeId) -> SeatsView {
        let show = &self.shows[&id];
        let seats = (0..show.layout.seat_attributes.len() as u32).map(SeatId);
        let areas = (0..show.seat_map.areas.len() as u16).map(AreaId);
        SeatsView {
            sequence: self.last_sequence(),
            states: seats.map(|seat| self.seat_state(id, seat) as u8).collect(),
            areas: areas.map(|area| self.area(id, area)).collect(),
        }
    }

    pub(crate) fn buyer_view(&self, id: ShowtimeId, user: UserId) -> BuyerView {
        let holds = self.holds.iter().filter(|(_, hold)| hold.showtime == id && hold.user == user);
        let orders = self.orders.iter().filter(|order| order.showtime == id && order.user == user);
        let earlier =
            self.shows[&id].settings.former_sales.iter().map(|&sale| self.taken_towards_limit(id, sale, user));
        BuyerView {
            taken: self.taken(id, user) + earlier.sum::<u32>(),
            holds: holds.map(|(id, _)| *id).collect(),
            orders: orders.map(|order| order.order).collect(),
        }
    }

    /// A buyer's holdings in all showtimes. Tests never have enough orders for the answer to be truncated.
    pub(crate) fn holdings(&self, user: UserId) -> BuyerHoldings {
        let is_there = |id: ShowtimeId, user: UserId| {
            let ticket = self.current_ticket_view(id, user);
            let is_over = |state| matches!(state, TicketState::Done | TicketState::Left | TicketState::Expired);
            ticket.is_some_and(|ticket| !is_over(ticket.state)) || !self.buyer_view(id, user).holds.is_empty()
        };
        let selves = self.with_merged_guests(user);
        let orders = selves.iter().rev().flat_map(|&user| self.shows.keys().map(move |&id| (id, user)));
        let orders = orders.flat_map(|key| self.orders.iter().filter(move |it| (it.showtime, it.user) == key));
        let places = self.shows.keys().copied().filter(|&id| selves.iter().any(|user| is_there(id, *user))).collect();
        BuyerHoldings { orders: orders.cloned().collect(), places }
    }

    pub(super) fn category_counts(&self, id: ShowtimeId) -> Vec<CategoryCounts> {
        let show = &self.shows[&id];
        let map = &show.seat_map;
        let view = self.seats_view(id);
        let count = |category: u16, state: SeatState| {
            let seats = show.layout.seat_attributes.iter().zip(&view.states);
            let seats =
                seats.filter(|(attributes, of)| attributes.category == category && **of == state as u8).count() as u32;
            let areas =
                map.areas.iter().zip(view.areas.iter().zip(0..)).filter(|(area, _)| area.category.0 == category);
            let areas = areas.map(|(_, (counts, area))| match state {
                SeatState::Available => counts.available(),
                SeatState::Held => counts.held,
                SeatState::Sold => counts.sold,
                SeatState::Blocked => self.area_size(id, AreaId(area)).kept_back,
            });
            seats + areas.sum::<u32>()
        };
        let categories = map.categories.iter().zip(&show.prices).zip(0..);
        let counts = categories.map(|((category, price), number)| CategoryCounts {
            category: CategoryId(number),
            name: category.name.clone(),
            price: *price,
            available: count(number, SeatState::Available),
            held: count(number, SeatState::Held),
            sold: count(number, SeatState::Sold),
            blocked: count(number, SeatState::Blocked)
                .saturating_sub(map.seats().filter(|it| it.category.0 == number && it.is_removed()).count() as u32),
        });
        counts.collect()
    }

    pub(crate) fn showtime_view(&self, id: ShowtimeId) -> ShowtimeView {
        let show = &self.shows[&self.queue_of(id)];
        let last = self.events_of(id).last().unwrap();
        let own_state = self.shows[&id].state;
        let shown = if own_state == QueueState::Open { self.queue_of(id) } else { id };
        ShowtimeView {
            showtime: id,
            organisation: show.created.organisation,
            state: self.shows[&shown].state,
            entrants: show.entrants,
            joined: show.tickets.len() as u64,
            cursor: show.cursor,
            active: show.active(),
            rate_achieved: if show.stalled_secs(self.now).is_some() { 0 } else { show.rate_achieved(self.now) },
            message: self.message_of(id),
            availability: self.availability(id),
            sale: self.sale_of(id),
            commitment: show.commitment(),
            sequence: self.last_sequence(),
            updated_at: last.at.max(self.events_of(shown).last().unwrap().at),
            chain: last.chain,
        }
    }

    pub(super) fn events_of(&self, id: ShowtimeId) -> impl Iterator<Item = &EventRecord> {
        self.records.iter().filter(move |record| record.showtime == Some(id))
    }

    pub(crate) fn report(&self, id: ShowtimeId) -> Report {
        let show = &self.shows[&id];
        let money = |amount| Money { amount, currency: show.created.prices[0].currency };
        let categories = self.category_counts(id);
        let revenue = (0..categories.len()).map(|category| money(self.revenue(id, category)));
        let orders = || self.orders.iter().filter(|order| order.showtime == id);
        let sum = |of: fn(&OrderView) -> Money| money(orders().map(|order| of(order).amount).sum());
        let mut by_state = BTreeMap::new();
        orders().for_each(|order| *by_state.entry(order.state).or_insert(0) += 1);
        Report {
            revenue: revenue.collect(),
            categories,
            orders: by_state,
            captured: sum(|order| order.captured),
            refund_due: sum(|order| order.refund_due),
            refunded: sum(|order| order.refunded),
            holds: self.holds.values().filter(|hold| hold.showtime == id).count() as u64,
            queue: QueueReport {
                joined: show.tickets.len() as u64,
                called: show.called,
                claimed: show.claimed,
                done: show.count_in_state(ModelTicketState::Done),
                left: show.count_in_state(ModelTicketState::Left),
                missed: show.missed,
                expired: show.count_in_state(ModelTicketState::Expired),
            },
        }
    }

    /// The public randomness for draws of queues that have not opened yet.
    pub(crate) fn planned_beacons(&self) -> Vec<PlannedBeacon> {
        let shows = self.shows.iter().filter(|(_, show)| show.is_before_opening() && show.lacks_beacon());
        let mut planned: Vec<_> = shows
            .map(|(&showtime, show)| PlannedBeacon {
                showtime,
                opens_at: show.sale.opens_at,
                plan: show.sale.beacon.clone().unwrap(),
            })
            .collect();
        planned.sort_by_key(|beacon| beacon.opens_at);
        planned
    }

    pub(crate) fn draw_view(&self, id: ShowtimeId) -> DrawView {
        let show = &self.shows[&self.queue_of(id)];
        DrawView { commitment: show.commitment(), bundle: show.bundle.clone().map(Box::new) }
    }
}

impl ModelShowtime {
    fn commitment(&self) -> [u8; 32] {
        <sha2::Sha256 as sha2::Digest>::digest(self.created.draw_secret).into()
    }

    /// Whether this is the correct inclusion proof for a ticket in the draw.
    pub(crate) fn check_inclusion(
        &self,
        entrants: Option<&Entrants>,
        number: TicketNumber,
        inclusion: Option<&Inclusion>,
    ) -> bool {
        match (entrants.filter(|entrants| number.0 <= entrants.count), inclusion) {
            (Some(&Entrants { count, merkle_root }), Some(found)) => {
                (found.number, found.leaf, found.merkle_root) == (number, self.leaf(number.0 - 1), merkle_root)
                    && merkle::verify(&found.leaf, number.0 - 1, count, &found.proof, &merkle_root)
            }
            (None, None) => true,
            _ => false,
        }
    }

    /// Whether this is the right receipt for a ticket.
    pub(crate) fn check_receipt(&self, number: TicketNumber, receipt: Option<&Receipt>) -> bool {
        match (&self.bundle, receipt) {
            (Some(bundle), Some(receipt)) => {
                let leaf = self.leaf(number.0 - 1);
                number.0 <= bundle.entrants
                    && (receipt.number, receipt.leaf, receipt.merkle_root) == (number, leaf, bundle.merkle_root)
                    && Some(receipt.place) == self.position_of(number.0)
                    && merkle::verify(&leaf, number.0 - 1, bundle.entrants, &receipt.proof, &bundle.merkle_root)
            }
            (Some(bundle), None) => number.0 > bundle.entrants,
            (None, receipt) => receipt.is_none(),
        }
    }
}
