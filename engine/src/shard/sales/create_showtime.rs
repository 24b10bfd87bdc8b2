//! `CreateShowtime`: puts a showtime on sale.

use crate::group_state::Events;
use crate::protocol::validation::{check_capacity, check_prices};
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::inventory::block_seats::SEATS_NAMED_MAX;
use crate::shard::showtime::{Showtime, content_hash};
use crate::{CreateShowtime, Event, Outcome, Refusal, SEAT_BLOCKED, Sale, SeatId, StateMachine};
use std::collections::BTreeSet;

/// The kinds of showtimes that a shard limits separately.
#[derive(Debug, Clone, Copy)]
pub(in crate::shard) enum ShowtimeKind {
    Performance,
    /// Rounds have only the limit of their tour, and the directory limits the tours.
    Round,
    /// A room's run or a part of a rehearsal, which the directory does not count.
    Temporary,
}

impl Shard {
    pub(crate) fn create_showtime(&mut self, args: &CreateShowtime, events: &mut Events) -> Result<Outcome, Refusal> {
        self.create_of_kind(ShowtimeKind::Performance, args, events)
    }

    pub(in crate::shard) fn create_of_kind(
        &mut self,
        kind: ShowtimeKind,
        args: &CreateShowtime,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        if args.showtime.group() != self.state.group {
            return Err(Refusal::out_of_bounds("showtimeId", format!("it belongs to {}", args.showtime.group())));
        }
        let known = self.showtimes.get(&args.showtime);
        if let Some(showtime) = known
            && *showtime.created_by() == content_hash(args)
        {
            return Ok(Outcome::ShowtimeCreated { showtime: args.showtime, commitment: showtime.commitment() });
        }
        args.seat_map
            .check_with_rules(self.state.rules())
            .map_err(|error| Refusal::out_of_bounds("plan", error.to_string()))?;
        check_prices(&args.seat_map, &args.prices)?;
        args.sale.validate()?;
        if known.is_some() || self.purges.contains(args.showtime) {
            return Err(Refusal::AlreadyExists);
        }
        self.check_new_member(args.showtime)?;
        self.check_room(kind, 1)?;
        Ok(self.insert_showtime(args, events))
    }

    /// Refuses `more` showtimes that would exceed the shard's limit. Below level 7, all kinds share it.
    pub(in crate::shard) fn check_room(&self, kind: ShowtimeKind, more: usize) -> Result<(), Refusal> {
        let max = self.state.bounds.group_showtimes_max;
        let mut count = self.showtimes.len();
        if count + more > max && self.state.rules().limits_performances_apart {
            // The deadlines name the temporary showtimes without decompressing any.
            let temporary =
                || BTreeSet::from_iter(self.deadlines.purges().filter(|id| self.showtimes.contains_key(id)));
            count = match kind {
                ShowtimeKind::Performance => {
                    let temporary = temporary();
                    self.showtimes.keys().filter(|id| !id.is_round() && !temporary.contains(id)).count()
                }
                ShowtimeKind::Round => return Ok(()),
                ShowtimeKind::Temporary => temporary().len(),
            };
        }
        check_capacity("showtimes", count + more, max + 1)
    }

    /// Creates a showtime that the caller has validated.
    pub(in crate::shard) fn insert_showtime(&mut self, args: &CreateShowtime, events: &mut Events) -> Outcome {
        let rules = self.state.rules();
        let mut showtime = Showtime::new(args, self.layouts.intern(&args.seat_map, rules), &self.state.bounds);
        showtime.queue.set_rules(rules);
        if rules.folds_gmail_dots {
            showtime.set_created_at_level(self.level());
        }
        if self.tour_of_date(args.showtime).is_some() {
            // Code that forgets the tour then finds a queue that admits nobody.
            showtime.set_sale(args.sale.with_queue_of(&Sale::default()));
        }
        let Sale { prequeue_at, opens_at, closes_at, .. } = *showtime.sale();
        let commitment = showtime.commitment();
        self.showtimes.insert(args.showtime, showtime);
        for (at, due) in [
            (prequeue_at, Due::Prequeue(args.showtime)),
            (opens_at, Due::Opening(args.showtime)),
            (closes_at, Due::Closing(args.showtime)),
        ] {
            self.deadlines.replace(None, at, due);
        }

        events.push(args.showtime, Event::ShowtimeCreated { organisation: args.organisation, commitment });
        self.block_plan_seats(args, events);
        self.start_prequeue_if_unscheduled(args.showtime, events);
        Outcome::ShowtimeCreated { showtime: args.showtime, commitment }
    }

    /// Blocks the seats that the seating plan marks as blocked, before any buyer can hold them.
    fn block_plan_seats(&mut self, args: &CreateShowtime, events: &mut Events) {
        let seats =
            args.seat_map.seats().zip(0..).filter(|(seat, _)| seat.flags & SEAT_BLOCKED != 0 || seat.is_removed());
        let seats: Vec<SeatId> = seats.map(|(_, id)| SeatId(id)).collect();
        for seats in seats.chunks(SEATS_NAMED_MAX) {
            let reason = crate::PLAN_BLOCK_REASON.to_owned();
            self.showtime_mut(args.showtime).block(seats, &reason, None);
            events.push(args.showtime, Event::SeatsBlocked { seats: seats.to_vec(), reason });
        }
    }
}
