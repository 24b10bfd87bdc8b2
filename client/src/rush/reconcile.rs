//! Consistency checks on a load test's recorded responses. A pure function from the record to violations.

use super::check_input::CheckInput;
use super::payment_checks::check_payments;
use super::record::{HoldEnd, HoldRecord, OrderRecord, Record};
use super::report::{Check, Findings, Violation};
use super::{SeatTally, clock};
use crate::{OrderState, SeatState};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;

/// The tolerated clock skew between this machine and the server.
const CLOCK_MARGIN: Duration = Duration::from_secs(5);

/// Runs every check.
pub(super) fn reconcile(input: &CheckInput) -> (Vec<Check>, Vec<Violation>) {
    let mut findings = Findings::default();
    check_responses(input, &mut findings);
    if input.has_queue {
        check_admission(input, &mut findings);
        check_join_order(input, &mut findings);
        check_positions_are_stable(input, &mut findings);
        check_rejoin_priority(input, &mut findings);
        check_cursor_is_monotonic(input, &mut findings);
    }
    check_holds_match_requests(input, &mut findings);
    check_one_hold_per_seat(input, &mut findings);
    check_order_seats(input, &mut findings);
    check_one_order_per_seat(input, &mut findings);
    if input.final_snapshot.complete {
        check_sold_seats_are_paid(input, &mut findings);
        check_held_seats_are_known(input, &mut findings);
        check_seat_counts(input, &mut findings);
        check_deltas_match_snapshot(input, &mut findings);
    }
    check_holds_expire(input, &mut findings);
    if input.has_redirects {
        check_payments(&input.record.visits, input.ledger_snapshot.as_ref(), &mut findings);
    }
    (findings.checks, findings.violations)
}

/// Every request got a documented response.
fn check_responses(input: &CheckInput, findings: &mut Findings) {
    let record = &input.record;
    let mut found = record.unexpected.clone();
    let more = record.unexpected_count - found.len() as u64;
    if more > 0 {
        found.push(format!("and {more} more unexpected responses"));
    }
    for hold in &record.holds {
        if matches!(hold.end, HoldEnd::Unknown) {
            found.push(format!("the outcome of a hold on {} is unknown", hold.requested.join(" ")));
        }
    }
    let observations = record.joins.len() + record.claims.len() + record.holds.len() + record.orders.len();
    findings.add("every call is answered as the contract says", observations, false, found);
}

/// Nobody is admitted without having been called.
fn check_admission(input: &CheckInput, findings: &mut Findings) {
    let record = &input.record;
    let mut found = Vec::new();
    for probe in &record.probes {
        if let Err(hold) = &probe.refused {
            found.push(format!("{hold} was wrongly granted to a request with {}", probe.token_kind));
        }
    }
    findings.add("seats open to admitted buyers only", record.probes.len(), false, found);

    let mut found = Vec::new();
    for claim in &record.claims {
        // The first sample that must show the claim.
        let later = record.samples.partition_point(|sample| sample.sent < claim.acked + input.staleness_max);
        let cursor = record.samples.get(later).map(|sample| sample.cursor);
        let cursor = cursor.or_else(|| input.final_snapshot.complete.then_some(input.final_snapshot.cursor));
        if cursor.is_some_and(|cursor| claim.place > cursor) {
            found.push(format!(
                "ticket {} was admitted at position {}, but the queue had only reached position {}",
                claim.number,
                claim.place,
                cursor.unwrap_or_default()
            ));
        }
    }
    findings.add("who shops was called", record.claims.len(), true, found);

    // A buyer who is still waiting well after another was admitted must have a later queue position.
    let mut found = Vec::new();
    let mut claims: Vec<_> = record.claims.iter().map(|claim| (claim.acked, claim.place)).collect();
    claims.sort_unstable();
    for index in 1..claims.len() {
        claims[index].1 = claims[index].1.max(claims[index - 1].1);
    }
    let mut observations = 0;
    for join in &record.joins {
        let (Some(place), Some(waited_until)) = (join.place, join.waited_until) else { continue };
        let before = claims.partition_point(|(acked, _)| *acked + input.staleness_max < waited_until);
        let Some((_, largest)) = before.checked_sub(1).map(|last| claims[last]) else { continue };
        observations += 1;
        if largest > place {
            found.push(format!(
                "ticket {} is still waiting at position {place}, but position {largest} was admitted",
                join.number
            ));
        }
    }
    findings.add("nobody is called before a smaller place", observations, false, found);
}

/// Ticket numbers follow join order. In a FIFO queue, positions follow ticket numbers.
fn check_join_order(input: &CheckInput, findings: &mut Findings) {
    let joins = &input.record.joins;
    let mut found = Vec::new();
    let mut numbers = BTreeSet::new();
    let mut places = BTreeMap::new();
    for join in joins {
        if !numbers.insert(join.number) {
            found.push(format!("ticket number {} was issued twice", join.number));
        }
        if let Some(place) = join.place
            && let Some(other) = places.insert(place, join.number)
        {
            found.push(format!("position {place} was assigned to tickets {other} and {}", join.number));
        }
    }
    findings.add("every number and place is given once", joins.len(), false, found);

    // A buyer who received a ticket number before another buyer sent a join request must have the smaller number.
    let mut found = Vec::new();
    let mut moments: Vec<(Instant, bool, u64)> = Vec::with_capacity(2 * joins.len());
    for join in joins {
        // If timestamps are equal, requests sort before responses.
        moments.push((join.sent, false, join.number));
        moments.push((join.acked, true, join.number));
    }
    moments.sort_unstable();
    let mut largest_issued = 0;
    for (_, is_response, number) in moments {
        if is_response {
            largest_issued = largest_issued.max(number);
        } else if number < largest_issued {
            found.push(format!("ticket {number} was requested after ticket {largest_issued} had been issued"));
        }
    }
    findings.add("numbers follow the order of joining", joins.len(), false, found);

    if input.fifo {
        let by_number: BTreeMap<u64, u64> = joins.iter().filter_map(|join| Some((join.number, join.place?))).collect();
        let in_order: Vec<_> = by_number.iter().collect();
        let found = in_order.windows(2).filter(|pair| pair[0].1 >= pair[1].1).map(|pair| {
            let (a, at_a) = pair[0];
            let (b, at_b) = pair[1];
            format!("ticket {a} has position {at_a}, and ticket {b} has position {at_b}")
        });
        findings.add("places follow numbers", by_number.len(), false, found.collect());
    }
}

fn check_positions_are_stable(input: &CheckInput, findings: &mut Findings) {
    let moved = input.record.position_changes.clone();
    findings.add("a ticket keeps its number and place", input.record.joins.len(), false, moved);
}

/// A buyer who missed their turn and rejoined is called before anyone new. Until then, the queue cursor does not
/// advance.
fn check_rejoin_priority(input: &CheckInput, findings: &mut Findings) {
    let Record { completed_rejoins: returns, samples, .. } = &input.record;
    if returns.is_empty() {
        return;
    }
    let mut found = Vec::new();
    for rejoin in returns {
        let Some(waited_until) = rejoin.waited_until else { continue };
        // Find the first sample that certainly includes the rejoin, and the last that certainly predates the call. A
        // sample's data is no newer than the next sample's request.
        let first = samples.partition_point(|sample| sample.sent < rejoin.acked + input.staleness_max);
        let last = samples.partition_point(|sample| sample.sent + input.staleness_max < waited_until).saturating_sub(2);
        if let (Some(first), Some(last)) = (samples.get(first), samples.get(last))
            && first.sent < last.sent
            && first.cursor < last.cursor
        {
            let from = first.cursor;
            let to = last.cursor;
            found.push(format!(
                "ticket {} rejoined and waited while the queue advanced from {from} to {to}",
                rejoin.number
            ));
        }
    }
    findings.add("who missed a call is called next", returns.len(), false, found);
}

/// The queue cursor (the last position called) never decreases as the sequence number increases.
fn check_cursor_is_monotonic(input: &CheckInput, findings: &mut Findings) {
    let samples = &input.record.samples;
    let mut by_sequence: Vec<(u64, u64)> = samples.iter().map(|sample| (sample.sequence, sample.cursor)).collect();
    by_sequence.sort_unstable();
    let mut found = Vec::new();
    for pair in by_sequence.windows(2) {
        let (before, from) = pair[0];
        let (after, to) = pair[1];
        if to < from {
            found.push(format!("the cursor was {from} at sequence {before}, and {to} at sequence {after}"));
        }
    }
    // Samples are taken sequentially, so of two with the same sequence number, the later must not have a lower cursor.
    for pair in samples.windows(2) {
        if pair[0].sequence == pair[1].sequence && pair[1].cursor < pair[0].cursor {
            found.push(format!("the cursor went from {} back to {}", pair[0].cursor, pair[1].cursor));
        }
    }
    found.extend(input.record.cursor_regressions.iter().cloned());
    let observations = samples.len() + input.record.cursor_observations as usize;
    findings.add("the cursor never goes back", observations, false, found);
}

/// Every hold contains exactly the requested seats.
fn check_holds_match_requests(input: &CheckInput, findings: &mut Findings) {
    let holds = input.record.holds.iter().filter(|hold| hold.hold.is_some());
    let found = holds.filter(|hold| sorted(&hold.requested) != sorted(&hold.seats)).map(|hold| {
        format!("{}: requested seats {}, but got {}", hold_label(hold), hold.requested.join(" "), hold.seats.join(" "))
    });
    let found = found.collect();
    findings.add("a hold is on the seats asked for", input.record.holds.len(), false, found);
}

/// No seat is in two holds at once. A hold is known to be active from its response until its release request, and no
/// other hold on the same seat may be both requested and granted in that period.
fn check_one_hold_per_seat(input: &CheckInput, findings: &mut Findings) {
    let mut by_seat: BTreeMap<&str, Vec<&HoldRecord>> = BTreeMap::new();
    let refunded: BTreeSet<&str> = input.record.orders.iter().flat_map(OrderRecord::refunded_seats).collect();
    let holds = input.record.holds.iter().filter(|hold| hold.hold.is_some());
    for hold in holds {
        for seat in &hold.seats {
            by_seat.entry(seat).or_default().push(hold);
        }
    }
    let mut found = Vec::new();
    for (seat, holds) in &mut by_seat {
        holds.sort_by_key(|hold| hold.acked);
        for (position, first) in holds.iter().enumerate() {
            for second in &holds[position + 1..] {
                let still_held = match &first.end {
                    HoldEnd::Paid => !refunded.contains(*seat),
                    HoldEnd::Released { asked } => second.acked < *asked,
                    HoldEnd::Left | HoldEnd::Vanished(_) | HoldEnd::Unknown | HoldEnd::Expired => false,
                };
                if still_held && second.sent > first.acked {
                    found.push(format!(
                        "{seat} was granted to {} while still held by {}",
                        hold_label(second),
                        hold_label(first)
                    ));
                }
            }
        }
    }
    findings.add("a seat is in one hold at a time", by_seat.len(), false, found);
}

/// After the load test, every paid order exists, is completed and contains the seats that were held for it.
fn check_order_seats(input: &CheckInput, findings: &mut Findings) {
    let mut found = Vec::new();
    for paid in &input.record.orders {
        let order = &paid.order;
        match &paid.fetched {
            None => found.push(format!("{order} was not checked")),
            Some(Err(error)) => found.push(format!("failed to fetch paid order {order}: {error}")),
            Some(Ok(now)) if now.is_refunded && input.allow_other_buyers => {
                if let Some(seat) = now.seats.iter().find(|seat| !paid.seats.contains(seat)) {
                    found.push(format!("{order} was placed for {}, but contains {seat}", paid.seats.join(" ")));
                }
            }
            Some(Ok(now)) if now.is_refunded => {
                found.push(format!("{order} was refunded. If an organiser did that, run with --allow-other-buyers"));
            }
            Some(Ok(now)) if now.state != OrderState::Completed => {
                found.push(format!("{order} was paid, but its state is {:?}", now.state));
            }
            Some(Ok(now)) if sorted(&now.seats) != sorted(&paid.seats) => {
                found.push(format!(
                    "{order} was placed for {}, but contains {}",
                    paid.seats.join(" "),
                    now.seats.join(" ")
                ));
            }
            Some(Ok(_)) => {}
        }
    }
    findings.add("a paid order has its seats", input.record.orders.len(), false, found);
}

/// No seat is in two paid orders.
fn check_one_order_per_seat(input: &CheckInput, findings: &mut Findings) {
    let mut owners: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for paid in &input.record.orders {
        let found = paid.fetched.iter().flatten().flat_map(|found| &found.seats);
        for seat in paid.seats.iter().chain(found).filter(|seat| paid.has_seat(seat)) {
            owners.entry(seat).or_default().insert(&paid.order.0);
        }
    }
    let observations = owners.len();
    let found = owners
        .into_iter()
        .filter(|(_, orders)| orders.len() > 1)
        .map(|(seat, orders)| format!("{seat} is in {}", orders.into_iter().collect::<Vec<_>>().join(" and ")));
    let found = found.collect();
    findings.add("a seat is in one order", observations, false, found);
}

/// The seats sold during the load test are exactly the seats in paid orders.
fn check_sold_seats_are_paid(input: &CheckInput, findings: &mut Findings) {
    let record = &input.record;
    let paid: BTreeSet<&str> = record.orders.iter().flat_map(OrderRecord::kept_seats).collect();
    let unknown = seats_of(record, |end| matches!(end, HoldEnd::Unknown));
    let mut found = Vec::new();
    let mut observations = 0;
    for (seat, state) in &input.final_snapshot.states {
        let before = record.initial_seats.get(seat);
        let sold_before = before == Some(&SeatState::Sold);
        let is_sold = *state == SeatState::Sold;
        let is_paid = paid.contains(seat.as_str());
        observations += usize::from(is_sold || is_paid);
        if before.is_none() {
            found.push(format!("{seat} is missing from the initial snapshot"));
        }
        if is_paid && !is_sold {
            found.push(format!("{seat} was paid for, but its state is {state:?}"));
        }
        if is_paid && sold_before && !input.allow_other_buyers {
            found.push(format!("{seat} was sold before the load test and has been sold again"));
        }
        if input.allow_other_buyers {
            continue;
        }
        if is_sold && !is_paid && !sold_before && !unknown.contains(seat.as_str()) {
            found.push(format!("{seat} is sold, but no paid order contains it"));
        }
        if sold_before && !is_sold {
            found.push(format!("{seat} was sold before the load test, but is now {state:?}"));
        }
    }
    found.extend(
        paid.iter()
            .filter(|seat| !input.final_snapshot.states.contains_key(**seat))
            .map(|seat| format!("{seat} was paid for, but is missing from the final snapshot")),
    );
    findings.add("sold is what was paid", observations, true, found);
}

/// Every seat that is still held belongs to an abandoned hold.
fn check_held_seats_are_known(input: &CheckInput, findings: &mut Findings) {
    if input.allow_other_buyers {
        return;
    }
    let now = input.final_snapshot.now;
    let possibly_held = seats_of(&input.record, |end| match end {
        HoldEnd::Vanished(vanished) => !vanished.gone && !vanished.overdue && vanished.expires_at > now,
        HoldEnd::Unknown => true,
        _ => false,
    });
    let certainly_held = seats_of(&input.record, |end| match end {
        HoldEnd::Vanished(vanished) => !vanished.gone && clock::between(now, vanished.expires_at) > CLOCK_MARGIN,
        _ => false,
    });
    let mut found = Vec::new();
    let mut observations = 0;
    for (seat, state) in &input.final_snapshot.states {
        let before = input.record.initial_seats.get(seat);
        match state {
            SeatState::Held => {
                observations += 1;
                if !possibly_held.contains(seat.as_str()) && before != Some(&SeatState::Held) {
                    found.push(format!("{seat} is held, but no known hold contains it"));
                }
            }
            SeatState::Blocked if before != Some(&SeatState::Blocked) => {
                found.push(format!("{seat} became blocked during the load test"));
            }
            SeatState::Available | SeatState::Sold | SeatState::Blocked | SeatState::Unknown => {
                if certainly_held.contains(seat.as_str()) && *state == SeatState::Available {
                    found.push(format!("{seat} is available, but its hold has not expired"));
                }
            }
        }
    }
    findings.add(
        "every seat is sold, free, or in a known hold",
        input.final_snapshot.states.len().max(observations),
        true,
        found,
    );
}

fn check_seat_counts(input: &CheckInput, findings: &mut Findings) {
    let Some(claimed) = input.final_snapshot.counts else { return };
    let counted = SeatTally::of(input.final_snapshot.states.values());
    let mut found = Vec::new();
    if counted != claimed {
        found.push(format!("the seat states add up to {counted:?}, but the server reported {claimed:?}"));
    }
    if input.final_snapshot.states.len() != input.record.initial_seats.len() {
        found.push(format!(
            "the seat count changed from {} to {}",
            input.record.initial_seats.len(),
            input.final_snapshot.states.len()
        ));
    }
    findings.add("counts are those of the states", input.final_snapshot.states.len(), true, found);
}

/// Applying the deltas gives the same seat states as a full snapshot.
fn check_deltas_match_snapshot(input: &CheckInput, findings: &mut Findings) {
    let Some(from_deltas) = &input.final_snapshot.from_deltas else { return };
    let differing = input.final_snapshot.states.iter().filter(|(seat, state)| from_deltas.get(*seat) != Some(state));
    let found = differing.map(|(seat, state)| {
        let from_deltas = from_deltas.get(seat).map_or("missing".to_owned(), |state| format!("{state:?}"));
        format!("{seat} is {state:?}, but {from_deltas} according to the deltas")
    });
    findings.add("changes add up to the whole", input.final_snapshot.states.len(), true, found.collect());
}

/// Abandoned holds expire at their `expiresAt`.
fn check_holds_expire(input: &CheckInput, findings: &mut Findings) {
    let mut observations = 0;
    let mut found = Vec::new();
    for hold in &input.record.holds {
        if let HoldEnd::Vanished(vanished) = &hold.end {
            observations += usize::from(vanished.gone || vanished.overdue);
            if vanished.overdue {
                found.push(format!("{} still exists after its expiry at {}", hold_label(hold), vanished.expires_at));
            }
        }
    }
    findings.add("holds expire when they should", observations, false, found);
}

fn seats_of(record: &Record, wanted: impl Fn(&HoldEnd) -> bool) -> BTreeSet<&str> {
    let holds = record.holds.iter().filter(|hold| wanted(&hold.end));
    holds.flat_map(|hold| &hold.seats).map(String::as_str).collect()
}

fn hold_label(hold: &HoldRecord) -> &str {
    hold.hold.as_ref().map_or("a hold", |hold| &hold.0)
}

fn sorted(seats: &[String]) -> Vec<&str> {
    let mut seats: Vec<_> = seats.iter().map(String::as_str).collect();
    seats.sort_unstable();
    seats
}

#[cfg(test)]
mod tests {
    use super::super::check_input::FinalSnapshot;
    use super::super::record::FoundOrder;
    use super::*;
    use crate::{MoneyBody, OrderId, Token};

    /// The checks that fail when a buyer paid for A1 and A2, and the server then returned `found`.
    fn failed_checks(allow_other_buyers: bool, found: FoundOrder) -> Vec<&'static str> {
        let seats: Vec<String> = ["A1", "A2"].map(str::to_owned).into();
        let state = |seat: &String| match found.seats.contains(seat) && found.state == OrderState::Completed {
            true => SeatState::Sold,
            false => SeatState::Available,
        };
        let states = seats.iter().map(|seat| (seat.clone(), state(seat))).collect();
        let order = OrderRecord {
            buyer: 0,
            order: OrderId("order_1".to_owned()),
            access: Token::new("token"),
            seats: seats.clone(),
            paid: MoneyBody { amount: 2, currency: "EUR".to_owned() },
            fetched: Some(Ok(found)),
        };
        let before = seats.into_iter().map(|seat| (seat, SeatState::Available)).collect();
        let input = CheckInput {
            fifo: true,
            has_queue: false,
            has_redirects: false,
            allow_other_buyers,
            staleness_max: Duration::ZERO,
            record: Record { initial_seats: before, orders: vec![order], ..Record::default() },
            final_snapshot: FinalSnapshot { complete: true, states, ..FinalSnapshot::default() },
            ledger_snapshot: None,
        };
        reconcile(&input).1.into_iter().map(|violation| violation.check).collect()
    }

    #[test]
    fn refunds_are_allowed_with_allow_other_buyers() {
        let found = |state, seats: &[&str], is_refunded| FoundOrder {
            state,
            seats: seats.iter().map(|seat| (*seat).to_owned()).collect(),
            is_refunded,
        };
        let completed = OrderState::Completed;
        let refunded = OrderState::Refunded;
        assert_eq!(failed_checks(false, found(completed, &["A1", "A2"], false)), [""; 0]);
        assert_eq!(failed_checks(true, found(completed, &["A2"], true)), [""; 0], "one seat went back");
        assert_eq!(failed_checks(true, found(refunded, &["A1", "A2"], true)), [""; 0], "both seats were returned");
        assert_eq!(failed_checks(false, found(completed, &["A2"], true)), ["a paid order has its seats"]);
        assert_eq!(
            failed_checks(true, found(completed, &["A2"], false)),
            ["a paid order has its seats", "sold is what was paid"],
            "no money went back for A1"
        );
    }
}
