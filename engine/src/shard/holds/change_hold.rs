//! `ChangeHold`: atomically changes a hold's places, keeping its id and deadline.

use super::hold_seats::check_choice;
use super::{apply_place_changes, count, sorted_union};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{ChangeHold, Event, HoldId, Outcome, Places, Refusal, SeatChoice, SeatId, SeatState};

impl Shard {
    pub(crate) fn change_hold(&mut self, args: &ChangeHold, events: &mut Events) -> Result<Outcome, Refusal> {
        check_change(&args.add, &args.remove)?;
        let hold = self.hold_of(args.hold, args.user)?;
        let id = hold.showtime;
        let channel = hold.channel.as_deref();
        let showtime = self.showtime(id)?;
        let sale = showtime.sale();
        let mut added = match &args.add {
            Some(choice) => showtime.named_places(choice).map_err(|refusal| prefix_field("add", refusal))?,
            None => Places::default(),
        };
        let (mut removed, kept) = split_removed_places(&hold.places, args.remove.as_ref())?;
        if args.add.is_none() && kept == Places::default() {
            return Err(Refusal::out_of_bounds("remove", "nothing would be left: release the hold instead"));
        }

        if let Some(choice) = &args.add {
            let turn = self.live_turn(showtime, self.ticket_of_hold(args.hold, hold), args.user)?;
            self.check_may_hold(id, turn, hold.channel.as_deref())?;
            let more = match choice {
                SeatChoice::Best(best) => best.quantity,
                SeatChoice::Named(_) | SeatChoice::Area { .. } => count(&added),
            };
            if count(&kept).saturating_add(more) > sale.seats_per_hold_max {
                return Err(Refusal::TooManySeats { max: sale.seats_per_hold_max });
            }
            self.check_buyer_limit(showtime, args.user, more, count(&removed))?;
        }
        let unavailable = showtime.unavailable_seats(&added.seats, channel);
        if !unavailable.is_empty() {
            return Err(Refusal::SeatsUnavailable { seats: unavailable });
        }
        if sale.prevent_orphans {
            // Check the resulting seats like a new hold. Existing orphan seats do not count.
            let seats = sorted_union(&kept.seats, &added.seats);
            let mut alone = showtime.orphaned_by(&seats, channel, &removed.seats);
            alone.retain(|&seat| !showtime.is_orphan(seat, channel));
            if !alone.is_empty() && showtime.can_avoid_orphans(seats.len() as u32, channel, &hold.places.seats) {
                return Err(Refusal::LeavesOrphan { seats: alone });
            }
        }
        if let Some(SeatChoice::Best(best)) = &args.add {
            let seats = showtime.best_free_seats(best, channel, &removed.seats, self.state.rules())?;
            // The best seats may include some that the hold is releasing.
            let is_back = |seat: &SeatId| seats.binary_search(seat).is_ok();
            added.seats = seats.iter().copied().filter(|seat| removed.seats.binary_search(seat).is_err()).collect();
            removed.seats.retain(|seat| !is_back(seat));
        }
        for &(area, quantity) in &added.areas {
            let available = showtime.free_places(area);
            if available < quantity {
                return Err(Refusal::AreaFull { available });
            }
        }
        self.check_supply(showtime, self.claimant_of(args.hold, hold.ticket), &added, &removed)?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        if hold.offer.is_some() {
            return Err(Refusal::HoldIsOffer);
        }
        self.require_not_withheld(hold.showtime, &added)?;

        if (&added, &removed) != (&Places::default(), &Places::default()) {
            self.apply_hold_change(args.hold, added, removed, events);
        }
        let hold = self.live_hold(args.hold).expect("validation found the hold");
        Ok(Outcome::Held { hold: Box::new(hold.view(args.hold)) })
    }

    /// Applies a validated change to a hold.
    pub(crate) fn apply_hold_change(&mut self, hold_id: HoldId, added: Places, removed: Places, events: &mut Events) {
        let hold = self.live_hold(hold_id).expect("the caller found the hold");
        let id = hold.showtime;
        let user = hold.user;
        let places = apply_place_changes(&hold.places, &added, &removed);
        let showtime = self.showtime_mut(id);
        showtime.release(&removed);
        showtime.hold(&added);
        showtime.change_taken(user, |taken| taken - count(&removed) + count(&added));
        let total = showtime.price_of(hold_id, &places);
        let hold = self.holds.get_mut(hold_id.counter()).expect("the caller found the hold");
        hold.places = places;
        hold.total = total;
        self.count_hold_places(hold_id, SeatState::Held, SeatState::Available, count(&removed));
        self.count_hold_places(hold_id, SeatState::Available, SeatState::Held, count(&added));
        self.resume_entries_skipped_for(hold_id);
        if removed != Places::default() {
            self.freed.insert(id);
        }

        let back = removed.seats.clone();
        events.push(id, Event::HoldChanged { hold: hold_id, user, added, removed });
        self.emit_blocked_again(id, &back, events);
    }
}

/// Validates the parts of a change that do not depend on the hold.
pub(crate) fn check_change(add: &Option<SeatChoice>, remove: &Option<SeatChoice>) -> Result<(), Refusal> {
    for (part, choice) in [("add", add), ("remove", remove)] {
        choice.as_ref().map_or(Ok(()), |choice| check_choice(choice).map_err(|refusal| prefix_field(part, refusal)))?;
    }
    let is_twice = match (add, remove) {
        (None, None) => return Err(Refusal::out_of_bounds("add", "nothing is to be added, and nothing removed")),
        (_, Some(SeatChoice::Best(_))) => {
            return Err(Refusal::out_of_bounds("remove.best", "say which seats are to be given back"));
        }
        (Some(SeatChoice::Named(added)), Some(SeatChoice::Named(removed))) => {
            added.iter().any(|seat| removed.contains(seat))
        }
        (Some(SeatChoice::Area { area, .. }), Some(SeatChoice::Area { area: other, .. })) => area == other,
        _ => false,
    };
    if is_twice { Err(Refusal::out_of_bounds("remove", "the same is to be added")) } else { Ok(()) }
}

/// Prefixes the field name in a refusal with its parent field.
fn prefix_field(part: &str, refusal: Refusal) -> Refusal {
    match refusal {
        Refusal::OutOfBounds { field, reason } => Refusal::out_of_bounds(format!("{part}.{field}"), reason),
        refusal => refusal,
    }
}

/// Splits a hold's places into those removed and those kept.
pub(crate) fn split_removed_places(places: &Places, choice: Option<&SeatChoice>) -> Result<(Places, Places), Refusal> {
    let mut removed = Places::default();
    let mut kept = places.clone();
    match choice {
        Some(SeatChoice::Named(seats)) => {
            removed.seats = sorted_union(seats, &[]);
            if let Some(&seat) = removed.seats.iter().find(|seat| !places.seats.contains(seat)) {
                return Err(Refusal::NoSuchSeat(seat));
            }
            kept.seats.retain(|seat| removed.seats.binary_search(seat).is_err());
        }
        Some(&SeatChoice::Area { area, quantity }) => {
            let (_, held) = kept.areas.iter_mut().find(|(other, _)| *other == area).ok_or(Refusal::NoSuchArea(area))?;
            let less = held.checked_sub(quantity);
            *held = less.ok_or_else(|| Refusal::out_of_bounds("remove.quantity", format!("the hold has {held}")))?;
            kept.areas.retain(|&(_, count)| count > 0);
            removed.areas = vec![(area, quantity)];
        }
        Some(SeatChoice::Best(_)) | None => {}
    }
    Ok((removed, kept))
}
