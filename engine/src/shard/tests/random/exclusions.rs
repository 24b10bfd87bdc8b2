//! The invariants in `docs/engine/exclusions.md`, which every step of a random run must keep. The machine equals the model.
//!
//! The invariants of tours already require that no position changes, and every step verifies the proofs of the draw.

use super::commands::review::REASON;
use super::commands::tours::TOUR;
use super::*;

fn require(holds: bool, what: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(what.to_owned()) }
}

pub(super) fn check_invariants(before: &Model, after: &Model, command: &ShardCommand) -> Result<(), String> {
    let events = after.events(before.last_sequence() + 1).unwrap_or_default();
    check_barred_have_nothing(after)?;
    check_purchases(before, after, command)?;
    check_refund_times(before, after)?;
    check_refunded_passes(before, events)?;
    check_targets(after, events)?;
    check_restored_places(before, after, events)?;
    check_single_places(before, after, events)?;
    check_endings(before, after)
}

fn check_barred_have_nothing(model: &Model) -> Result<(), String> {
    for round in model.rounds(TOUR) {
        let mut live = model.shows[&round].tickets.iter().filter(|ticket| ticket.is_live());
        require(!live.any(|ticket| model.is_barred(TOUR, ticket.user)), "a barred person has a place")?;
    }
    let is_barred = |showtime: ShowtimeId, user| showtime.tour() == Some(TOUR) && model.is_barred(TOUR, user);
    let mut baskets = model.holds.values().filter(|hold| hold.order.is_none());
    require(!baskets.any(|hold| is_barred(hold.showtime, hold.user)), "a barred person has a basket")?;
    let entries = model.entry_views();
    require(!entries.iter().any(|entry| is_barred(entry.showtime, entry.user)), "a barred person is on a waitlist")
}

/// A command that places or pays an order changes no bar, so the bars after it are those that it met.
fn check_purchases(before: &Model, after: &Model, command: &ShardCommand) -> Result<(), String> {
    for order in after.orders.iter().filter(|it| it.showtime.tour() == Some(TOUR) && !it.user.is_counter_customer()) {
        let earlier = before.orders.iter().find(|it| it.order == order.order).map(|it| it.state);
        require(earlier.is_some() || !after.is_inbox_barred(order.showtime, &order.email), "a barred address ordered")?;
        if order.state == OrderState::Completed && earlier != Some(OrderState::Completed) {
            require(!after.is_barred(TOUR, order.user), "a barred person bought")?;
            if let ShardCommand::RecordCardPayment(args) = command {
                require(!after.is_card_barred(order.showtime, args.card), "a barred card bought")?;
            }
        }
    }
    Ok(())
}

fn check_refund_times(before: &Model, after: &Model) -> Result<(), String> {
    let mut earlier = before.exclusions_of(TOUR);
    for new in after.exclusions_of(TOUR) {
        let Some(old) = earlier.next() else {
            require(new.view.counts.refunded_orders == 0, "an exclusion refunded in its first step")?;
            continue;
        };
        if new.view.counts.refunded_orders > old.view.counts.refunded_orders {
            let has_barred_all = matches!(old.view.stage, ExclusionStage::Waiting | ExclusionStage::Refunding);
            require(has_barred_all && after.now >= old.view.refund_at, "an exclusion refunded at the wrong time")?;
        }
        for (user, person) in old.people.iter().filter(|(_, person)| person.readmitted_at.is_some()) {
            let is_spared = new.people.get(user).is_none_or(|it| it.refunded_tickets == person.refunded_tickets);
            require(is_spared, "a readmitted person was refunded")?;
        }
    }
    Ok(())
}

/// A refund voids its passes, and then releases their seats with its reason.
fn check_refunded_passes(before: &Model, events: &[EventRecord]) -> Result<(), String> {
    let mut voided = None;
    for record in events {
        match (&record.event, voided) {
            (Event::PassesVoided { order, line_ids, .. }, _) => voided = Some((*order, line_ids)),
            (Event::SeatsReleased { reason, .. }, Some((id, line_ids))) if reason == REASON => {
                let order = before.orders.iter().find(|order| order.order == id).ok_or("a new order was refunded")?;
                let valid = before.live_line_ids(order);
                require(line_ids.iter().all(|line_id| valid.contains(line_id)), "a ticket was refunded twice")?;
                require(!line_ids.iter().any(|&line_id| before.is_used(id, line_id)), "a used ticket was refunded")?;
            }
            _ => {}
        }
    }
    Ok(())
}

fn check_targets(model: &Model, events: &[EventRecord]) -> Result<(), String> {
    for record in events {
        let Event::BuyerExcluded { exclusion, user } = record.event else { continue };
        let exclusion = model.exclusions_of(TOUR).find(|it| it.view.number == exclusion).ok_or("no such exclusion")?;
        let ids = model.linked_users(user);
        let is_target = match &exclusion.target {
            ExclusionTarget::People(people) => people.iter().any(|listed| ids.contains(listed)),
            ExclusionTarget::Group { filter, cutoff, .. } if filter.card.is_some() => {
                model.orders_in_tour(TOUR, user).iter().any(|order| order.order.counter() <= cutoff.last_order)
            }
            ExclusionTarget::Group { cutoff, .. } => {
                model.rounds(TOUR).iter().zip(&cutoff.joined).any(|(round, &joined)| {
                    model.shows[round].tickets.iter().take(joined as usize).any(|ticket| ids.contains(&ticket.user))
                })
            }
        };
        require(is_target, "an exclusion barred somebody outside its target")?;
        require(exclusion.view.counts.people <= exclusion.view.selected, "an exclusion barred more than its preview")?;
    }
    Ok(())
}

fn check_restored_places(before: &Model, after: &Model, events: &[EventRecord]) -> Result<(), String> {
    for round in after.rounds(TOUR) {
        let show = &after.shows[&round];
        for (ticket, number) in show.tickets.iter().zip(1..) {
            let needs_call = ticket.is_admitted() || ticket.at == ModelTicketState::Requeued;
            require(!needs_call || show.has_passed(number), "a place got a turn before the queue reached it")?;
            require(ticket.at != ModelTicketState::InLine || !show.has_passed(number), "the queue skipped a place")?;
            let is_current = show.last_ticket(ticket.user).is_some_and(|(current, _)| current == number);
            require(!ticket.is_live() || is_current, "a buyer has a second place in a round")?;
        }
    }
    let restored_turns = |model: &Model| -> usize {
        let tickets = model.rounds(TOUR).into_iter().flat_map(|round| &model.shows[&round].tickets);
        tickets.map(|ticket| ticket.restored_turns.len()).sum()
    };
    let passed = events.iter().filter(|it| matches!(it.event, Event::PlaceRestored { is_passed: true, .. })).count();
    require(
        events.is_empty() || restored_turns(after) == restored_turns(before) + passed,
        "a restored turn is not recorded",
    )
}

/// A merge can leave a person with two places, so this checks those who got one back, and the ids that they had before.
fn check_single_places(before: &Model, after: &Model, events: &[EventRecord]) -> Result<(), String> {
    for record in events {
        let (Some(round), Event::PlaceRestored { ticket, .. }) = (record.showtime, &record.event) else { continue };
        let tickets = &after.shows[&round].tickets;
        let ids = before.linked_users(tickets[ticket.0 as usize - 1].user);
        let live = tickets.iter().filter(|it| it.is_live() && ids.contains(&it.user));
        require(live.count() <= 1, "a person kept another place beside a restored one")?;
    }
    Ok(())
}

fn check_endings(before: &Model, after: &Model) -> Result<(), String> {
    for (old, new) in before.exclusions_of(TOUR).zip(after.exclusions_of(TOUR)) {
        let barred =
            Vec::from_iter(new.people.iter().filter(|(_, it)| it.readmitted_at.is_none()).map(|(&user, _)| user));
        require(new.view.stage != ExclusionStage::Undone || barred.is_empty(), "an undone exclusion bars somebody")?;
        if new.view.stage == ExclusionStage::Finished && old.view.stage != ExclusionStage::Finished {
            // A scan can be undone after its pass was spared.
            let is_scanned = |id: OrderId| {
                let mut events = crate::model::Model::records(after).iter().map(|record| &record.event);
                events.any(|event| matches!(event, Event::PassScanned { order, .. } if *order == id))
            };
            let mut theirs =
                after.orders.iter().filter(|it| it.showtime.tour() == Some(TOUR) && barred.contains(&it.user));
            let keeps_tickets = theirs.any(|order| order.state == OrderState::Completed && !is_scanned(order.order));
            require(!keeps_tickets, "a finished exclusion left an unused ticket")?;
        }
    }
    Ok(())
}
