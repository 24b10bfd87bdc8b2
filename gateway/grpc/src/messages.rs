//! Converts the JSON API's bodies to messages. A function returns `None` if a required field is missing, so that an
//! amount or a state is never replaced by a default.

use crate::proto;
use prost_types::Timestamp;
use serde_json::Value;
use std::collections::BTreeMap;
use vestibule_api::time::Time;
use vestibule_dispatch::{AreaAvailability, SeatAvailability};

pub(crate) fn guest(body: &Value) -> Option<proto::Guest> {
    Some(proto::Guest { access_token: text(&body["accessToken"])?, expires_in: body["expiresIn"].as_u64()? })
}

pub(crate) fn showtime(body: &Value) -> Option<proto::Showtime> {
    Some(proto::Showtime {
        showtime_id: text(&body["showtimeId"])?,
        event_id: text(&body["eventId"])?,
        venue_id: text(&body["venueId"])?,
        organisation_id: text(&body["organisationId"])?,
        starts_at: Some(time(&body["startsAt"])?),
        prices: prices(&body["prices"])?,
        state: proto::QueueState::from_str_name(&variant("QUEUE_STATE", &body["state"])?)?.into(),
        canceled: !body["cancellation"].is_null(),
    })
}

pub(crate) fn ticket_types(body: &Value) -> Option<proto::ListTicketTypesResponse> {
    Some(proto::ListTicketTypesResponse { items: list(&body["items"], ticket_type)? })
}

fn ticket_type(body: &Value) -> Option<proto::TicketType> {
    Some(proto::TicketType {
        ticket_type: count(&body["ticketType"])?,
        name: text(&body["name"])?,
        condition: text(&body["condition"])?,
        prices: prices(&body["prices"])?,
        max_per_order: count(&body["maxPerOrder"]),
        audience: proto::TicketAudience::from_str_name(&variant("TICKET_AUDIENCE", &body["audience"])?)?.into(),
        retired: body["retired"].as_bool()?,
        quota: count(&body["quota"]),
        ends_at: time(&body["endsAt"]),
        remaining: count(&body["remaining"]),
        tier: body["tier"].as_bool(),
    })
}

pub(crate) fn phases(body: &Value) -> Option<proto::GetPhasesResponse> {
    Some(proto::GetPhasesResponse {
        current_name: text(&body["currentName"])?,
        upcoming: list(&body["upcoming"], phase)?,
    })
}

fn phase(body: &Value) -> Option<proto::Phase> {
    Some(proto::Phase {
        name: text(&body["name"])?,
        starts_at: Some(time(&body["startsAt"])?),
        entry: if body["entry"].is_null() { None } else { Some(entry(&body["entry"])?) },
        prices: prices(&body["prices"])?,
        max_seats_per_buyer: count(&body["maxSeatsPerBuyer"]),
        rate_per_minute: count(&body["ratePerMinute"]),
    })
}

fn entry(body: &Value) -> Option<proto::Entry> {
    Some(proto::Entry {
        admits: proto::Admits::from_str_name(&variant("ADMITS", &body["admits"])?)?.into(),
        provider: text(&body["provider"]),
        proof_of_work: body["proofOfWork"].as_bool()?,
    })
}

pub(crate) fn queue(body: &Value) -> Option<proto::Queue> {
    Some(proto::Queue {
        showtime_id: text(&body["showtimeId"])?,
        state: proto::QueueState::from_str_name(&variant("QUEUE_STATE", &body["state"])?)?.into(),
        method: text(&body["method"])?,
        opens_at: time(&body["opensAt"]),
        joined: body["joined"].as_u64()?,
        cursor: body["cursor"].as_u64()?,
        waits_for_seats: body["waitsForSeats"].as_bool()?,
        rate_achieved: count(&body["rateAchieved"])?,
        message: text(&body["message"]),
        availability: list(&body["availability"], availability)?,
        refresh_interval_seconds: body["refreshIntervalSeconds"].as_u64()?,
        supply: supply(&body["supply"]),
        chances: chances(&body["chances"]),
    })
}

fn supply(body: &Value) -> Option<proto::Supply> {
    Some(proto::Supply {
        open: body["open"].as_u64()?,
        held: body["held"].as_u64()?,
        promised: body["promised"].as_u64()?,
        reserved: body["reserved"].as_u64()?,
        shortage: shortage(&body["shortage"])?.into(),
    })
}

fn shortage(word: &Value) -> Option<proto::Shortage> {
    if word.is_null() {
        Some(proto::Shortage::Unspecified)
    } else {
        proto::Shortage::from_str_name(&variant("SHORTAGE", word)?)
    }
}

fn chances(body: &Value) -> Option<proto::Chances> {
    Some(proto::Chances { likely_until: body["likelyUntil"].as_u64()?, unlikely_from: body["unlikelyFrom"].as_u64() })
}

fn chance(word: &Value) -> Option<proto::Chance> {
    if word.is_null() {
        Some(proto::Chance::Unspecified)
    } else {
        proto::Chance::from_str_name(&variant("CHANCE", word)?)
    }
}

pub(crate) fn tour_of_queue(body: &Value) -> Option<proto::GetTourResponse> {
    Some(proto::GetTourResponse { tour: if body["tour"].is_null() { None } else { Some(tour(&body["tour"])?) } })
}

fn tour(body: &Value) -> Option<proto::Tour> {
    Some(proto::Tour {
        tour_id: text(&body["tourId"])?,
        max_seats_per_buyer: count(&body["maxSeatsPerBuyer"]),
        current_round_id: text(&body["currentRoundId"])?,
        rounds: list(&body["rounds"], round)?,
        dates: list(&body["dates"], tour_date)?,
    })
}

fn round(body: &Value) -> Option<proto::Round> {
    Some(proto::Round {
        round_id: text(&body["roundId"])?,
        name: text(&body["name"])?,
        state: proto::QueueState::from_str_name(&variant("QUEUE_STATE", &body["state"])?)?.into(),
        entry: Some(entry(&body["entry"])?),
        prequeue_at: time(&body["prequeueAt"]),
        opens_at: time(&body["opensAt"]),
    })
}

fn tour_date(body: &Value) -> Option<proto::TourDate> {
    Some(proto::TourDate {
        showtime_id: text(&body["showtimeId"])?,
        starts_at: Some(time(&body["startsAt"])?),
        time_zone: text(&body["timeZone"]),
        venue: text(&body["venue"])?,
        city: text(&body["city"])?,
        available: count(&body["available"])?,
        held: count(&body["held"])?,
        min_price: money(&body["minPrice"]),
        max_price: money(&body["maxPrice"]),
        waitlist: body["waitlist"].as_bool()?,
        shortage: shortage(&body["shortage"])?.into(),
    })
}

fn availability(body: &Value) -> Option<proto::Availability> {
    Some(proto::Availability {
        category: text(&body["category"])?,
        available: count(&body["available"])?,
        reserved: count(&body["reserved"])?,
        price: Some(money(&body["price"])?),
    })
}

pub(crate) fn queue_ticket(body: &Value) -> Option<proto::QueueTicket> {
    Some(proto::QueueTicket {
        ticket_id: text(&body["ticketId"])?,
        showtime_id: text(&body["showtimeId"])?,
        state: proto::TicketState::from_str_name(&variant("TICKET_STATE", &body["state"])?)?.into(),
        place: body["place"].as_u64(),
        ahead: body["ahead"].as_u64(),
        eta_seconds: body["etaSeconds"].as_u64(),
        claim_by: time(&body["claimBy"]),
        poll_after_seconds: body["pollAfterSeconds"].as_u64()?,
        ticket_token: text(&body["ticketToken"]),
        chance: chance(&body["chance"])?.into(),
        supply: supply(&body["supply"]),
    })
}

pub(crate) fn admission(body: &Value) -> Option<proto::Admission> {
    Some(proto::Admission {
        admission_token: text(&body["admissionToken"])?,
        expires_at: Some(time(&body["expiresAt"])?),
    })
}

pub(crate) fn seats(seats: SeatAvailability) -> proto::Seats {
    let SeatAvailability { showtime_id, cursor, snapshot, available, held, sold, blocked, areas, .. } = seats;
    let areas = areas.into_iter().map(|AreaAvailability { name, capacity, available, held, sold, .. }| proto::Area {
        name,
        capacity,
        available,
        held,
        sold,
    });
    proto::Seats { showtime_id, cursor, snapshot, available, held, sold, blocked, areas: areas.collect() }
}

pub(crate) fn hold(body: &Value) -> Option<proto::Hold> {
    Some(proto::Hold {
        hold_id: text(&body["holdId"])?,
        showtime_id: text(&body["showtimeId"])?,
        seats: list(&body["seats"], seat)?,
        areas: list(&body["areas"], area_places)?,
        total: Some(money(&body["total"])?),
        expires_at: Some(time(&body["expiresAt"])?),
        order_id: text(&body["orderId"]),
    })
}

fn seat(body: &Value) -> Option<proto::Seat> {
    Some(proto::Seat { id: text(&body["id"])?, category: text(&body["category"])?, price: money(&body["price"]) })
}

fn area_places(body: &Value) -> Option<proto::AreaPlaces> {
    Some(proto::AreaPlaces {
        area: text(&body["area"])?,
        quantity: count(&body["quantity"])?,
        category: text(&body["category"])?,
        price: money(&body["price"]),
    })
}

pub(crate) fn quote(body: &Value) -> Option<proto::QuoteHoldResponse> {
    Some(proto::QuoteHoldResponse {
        tickets: list(&body["tickets"], quoted_ticket)?,
        total: Some(money(&body["total"])?),
        discount: Some(money(&body["discount"])?),
        promo_code: text(&body["promoCode"]),
    })
}

fn quoted_ticket(body: &Value) -> Option<proto::QuotedTicket> {
    Some(proto::QuotedTicket {
        seat: text(&body["seat"]),
        area: text(&body["area"]),
        category: text(&body["category"])?,
        ticket_type: count(&body["ticketType"])?,
        price: Some(money(&body["price"])?),
        discount: Some(money(&body["discount"])?),
    })
}

pub(crate) fn order(body: &Value) -> Option<proto::Order> {
    Some(proto::Order {
        order_id: text(&body["orderId"])?,
        hold_id: text(&body["holdId"])?,
        showtime_id: text(&body["showtimeId"])?,
        state: proto::OrderState::from_str_name(&variant("ORDER_STATE", &body["state"])?)?.into(),
        email: text(&body["email"])?,
        name: text(&body["name"]),
        seats: list(&body["seats"], seat)?,
        areas: list(&body["areas"], area_places)?,
        total: Some(money(&body["total"])?),
        placed_at: Some(time(&body["placedAt"])?),
        pay_by: Some(time(&body["payBy"])?),
        captured: Some(money(&body["captured"])?),
        refund_due: Some(money(&body["refundDue"])?),
        refunded: Some(money(&body["refunded"])?),
        external_reference: text(&body["externalReference"]),
    })
}

pub(crate) fn payment(body: &Value) -> Option<proto::Payment> {
    Some(proto::Payment {
        payment_id: text(&body["paymentId"]),
        status: proto::PaymentStatus::from_str_name(&variant("PAYMENT_STATUS", &body["status"])?)?.into(),
        amount: Some(money(&body["amount"])?),
        redirect_url: text(&body["redirectUrl"]),
        transfer: bank_transfer(&body["transfer"]),
        order: Some(order(&body["order"])?),
    })
}

fn bank_transfer(body: &Value) -> Option<proto::BankTransfer> {
    Some(proto::BankTransfer {
        account_holder: text(&body["accountHolder"])?,
        iban: text(&body["iban"])?,
        bic: text(&body["bic"]),
        reference: text(&body["reference"])?,
        amount: Some(money(&body["amount"])?),
    })
}

pub(crate) fn passes(body: &Value) -> Option<proto::PassList> {
    Some(proto::PassList { items: list(&body["items"], pass)? })
}

fn pass(body: &Value) -> Option<proto::Pass> {
    Some(proto::Pass {
        pass_id: text(&body["passId"])?,
        code: text(&body["code"]),
        seat: seat(&body["seat"]),
        area: seat(&body["area"]),
        holder: text(&body["holder"])?,
        used: body["used"].as_bool()?,
        code_available_at: time(&body["codeAvailableAt"]),
    })
}

pub(crate) fn check_in(body: &Value) -> Option<proto::CheckInResult> {
    let verdict = match body["result"].as_str() {
        // Released scanners know no other verdict for it.
        Some("wrongTime") => proto::ScanVerdict::WrongShowtime,
        _ => proto::ScanVerdict::from_str_name(&variant("SCAN_VERDICT", &body["result"])?)?,
    };
    Some(proto::CheckInResult {
        result: verdict.into(),
        pass: scanned_pass(&body["pass"]),
        first_door: text(&body["firstDoor"]),
        first_at: time(&body["firstAt"]),
        lead_booker: text(&body["leadBooker"]),
    })
}

fn scanned_pass(body: &Value) -> Option<proto::ScannedPass> {
    Some(proto::ScannedPass {
        pass_id: text(&body["passId"])?,
        seat: text(&body["seat"])?,
        category: text(&body["category"])?,
        ticket_type_name: text(&body["ticketTypeName"]),
        condition: text(&body["condition"]),
    })
}

fn prices(body: &Value) -> Option<BTreeMap<String, proto::Money>> {
    body.as_object()?.iter().map(|(category, price)| Some((category.clone(), money(price)?))).collect()
}

fn money(body: &Value) -> Option<proto::Money> {
    Some(proto::Money { amount: body["amount"].as_i64()?, currency: text(&body["currency"])? })
}

fn text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}

fn count(value: &Value) -> Option<u32> {
    value.as_u64()?.try_into().ok()
}

fn time(value: &Value) -> Option<Timestamp> {
    let millis = Time::parse(value.as_str()?)?.unix_millis();
    Some(Timestamp { seconds: (millis / 1_000).try_into().ok()?, nanos: (millis % 1_000 * 1_000_000).try_into().ok()? })
}

fn list<T>(value: &Value, item: fn(&Value) -> Option<T>) -> Option<Vec<T>> {
    value.as_array()?.iter().map(item).collect()
}

/// The protobuf name of an enum value: `pendingPayment` becomes `ORDER_STATE_PENDING_PAYMENT`.
fn variant(prefix: &str, value: &Value) -> Option<String> {
    let mut name = format!("{prefix}_");
    for letter in value.as_str()?.chars() {
        if letter.is_ascii_uppercase() {
            name.push('_');
        }
        name.push(letter.to_ascii_uppercase());
    }
    Some(name)
}
