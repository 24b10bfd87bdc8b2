//! Converts the JSON API's bodies to messages. A function returns `None` if a required field is missing, so that an
//! amount or a state is never replaced by a default.

use crate::v1;
use prost_types::Timestamp;
use serde_json::Value;
use vestibule_api::time::parse_time;
use vestibule_dispatch::{AreaAvailability, SeatAvailability};

pub(crate) fn guest(body: &Value) -> Option<v1::Guest> {
    Some(v1::Guest { access_token: text(&body["accessToken"])?, expires_in: body["expiresIn"].as_u64()? })
}

pub(crate) fn showtime(body: &Value) -> Option<v1::Showtime> {
    let prices = body["prices"].as_object()?.iter();
    Some(v1::Showtime {
        showtime_id: text(&body["showtimeId"])?,
        event_id: text(&body["eventId"])?,
        venue_id: text(&body["venueId"])?,
        organisation_id: text(&body["organisationId"])?,
        starts_at: Some(time(&body["startsAt"])?),
        prices: prices.map(|(category, price)| Some((category.clone(), money(price)?))).collect::<Option<_>>()?,
        state: v1::QueueState::from_str_name(&variant("QUEUE_STATE", &body["state"])?)?.into(),
        canceled: !body["cancellation"].is_null(),
    })
}

pub(crate) fn queue(body: &Value) -> Option<v1::Queue> {
    Some(v1::Queue {
        showtime_id: text(&body["showtimeId"])?,
        state: v1::QueueState::from_str_name(&variant("QUEUE_STATE", &body["state"])?)?.into(),
        method: text(&body["method"])?,
        opens_at: time(&body["opensAt"]),
        joined: body["joined"].as_u64()?,
        cursor: body["cursor"].as_u64()?,
        waits_for_seats: body["waitsForSeats"].as_bool()?,
        rate_achieved: count(&body["rateAchieved"])?,
        message: text(&body["message"]),
        availability: list(&body["availability"], availability)?,
        refresh_interval_seconds: body["refreshIntervalSeconds"].as_u64()?,
    })
}

fn availability(body: &Value) -> Option<v1::Availability> {
    Some(v1::Availability {
        category: text(&body["category"])?,
        available: count(&body["available"])?,
        price: Some(money(&body["price"])?),
    })
}

pub(crate) fn queue_ticket(body: &Value) -> Option<v1::QueueTicket> {
    Some(v1::QueueTicket {
        ticket_id: text(&body["ticketId"])?,
        showtime_id: text(&body["showtimeId"])?,
        state: v1::TicketState::from_str_name(&variant("TICKET_STATE", &body["state"])?)?.into(),
        place: body["place"].as_u64(),
        ahead: body["ahead"].as_u64(),
        eta_seconds: body["etaSeconds"].as_u64(),
        claim_by: time(&body["claimBy"]),
        poll_after_seconds: body["pollAfterSeconds"].as_u64()?,
        ticket_token: text(&body["ticketToken"]),
    })
}

pub(crate) fn admission(body: &Value) -> Option<v1::Admission> {
    Some(v1::Admission { admission_token: text(&body["admissionToken"])?, expires_at: Some(time(&body["expiresAt"])?) })
}

pub(crate) fn seats(seats: SeatAvailability) -> v1::Seats {
    let SeatAvailability { showtime_id, cursor, snapshot, available, held, sold, blocked, areas, .. } = seats;
    let areas = areas.into_iter().map(|AreaAvailability { name, capacity, available, held, sold, .. }| v1::Area {
        name,
        capacity,
        available,
        held,
        sold,
    });
    v1::Seats { showtime_id, cursor, snapshot, available, held, sold, blocked, areas: areas.collect() }
}

pub(crate) fn hold(body: &Value) -> Option<v1::Hold> {
    Some(v1::Hold {
        hold_id: text(&body["holdId"])?,
        showtime_id: text(&body["showtimeId"])?,
        seats: list(&body["seats"], seat)?,
        areas: list(&body["areas"], area_places)?,
        total: Some(money(&body["total"])?),
        expires_at: Some(time(&body["expiresAt"])?),
        order_id: text(&body["orderId"]),
    })
}

fn seat(body: &Value) -> Option<v1::Seat> {
    Some(v1::Seat { id: text(&body["id"])?, category: text(&body["category"])?, price: money(&body["price"]) })
}

fn area_places(body: &Value) -> Option<v1::AreaPlaces> {
    Some(v1::AreaPlaces {
        area: text(&body["area"])?,
        quantity: count(&body["quantity"])?,
        category: text(&body["category"])?,
        price: money(&body["price"]),
    })
}

pub(crate) fn order(body: &Value) -> Option<v1::Order> {
    Some(v1::Order {
        order_id: text(&body["orderId"])?,
        hold_id: text(&body["holdId"])?,
        showtime_id: text(&body["showtimeId"])?,
        state: v1::OrderState::from_str_name(&variant("ORDER_STATE", &body["state"])?)?.into(),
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

pub(crate) fn payment(body: &Value) -> Option<v1::Payment> {
    Some(v1::Payment {
        payment_id: text(&body["paymentId"]),
        status: v1::PaymentStatus::from_str_name(&variant("PAYMENT_STATUS", &body["status"])?)?.into(),
        amount: Some(money(&body["amount"])?),
        redirect_url: text(&body["redirectUrl"]),
        transfer: bank_transfer(&body["transfer"]),
        order: Some(order(&body["order"])?),
    })
}

fn bank_transfer(body: &Value) -> Option<v1::BankTransfer> {
    Some(v1::BankTransfer {
        account_holder: text(&body["accountHolder"])?,
        iban: text(&body["iban"])?,
        bic: text(&body["bic"]),
        reference: text(&body["reference"])?,
        amount: Some(money(&body["amount"])?),
    })
}

pub(crate) fn passes(body: &Value) -> Option<v1::PassList> {
    Some(v1::PassList { items: list(&body["items"], pass)? })
}

fn pass(body: &Value) -> Option<v1::Pass> {
    Some(v1::Pass {
        pass_id: text(&body["passId"])?,
        code: text(&body["code"]),
        seat: seat(&body["seat"]),
        area: seat(&body["area"]),
        holder: text(&body["holder"])?,
        used: body["used"].as_bool()?,
    })
}

pub(crate) fn check_in(body: &Value) -> Option<v1::CheckInResult> {
    let verdict = match body["result"].as_str() {
        // The generated enum is released, and cannot grow.
        Some("wrongTime") => v1::ScanVerdict::WrongShowtime,
        _ => v1::ScanVerdict::from_str_name(&variant("SCAN_VERDICT", &body["result"])?)?,
    };
    Some(v1::CheckInResult {
        result: verdict.into(),
        pass: scanned_pass(&body["pass"]),
        first_door: text(&body["firstDoor"]),
        first_at: time(&body["firstAt"]),
    })
}

fn scanned_pass(body: &Value) -> Option<v1::ScannedPass> {
    Some(v1::ScannedPass {
        pass_id: text(&body["passId"])?,
        seat: text(&body["seat"])?,
        category: text(&body["category"])?,
    })
}

fn money(body: &Value) -> Option<v1::Money> {
    Some(v1::Money { amount: body["amount"].as_i64()?, currency: text(&body["currency"])? })
}

fn text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}

fn count(value: &Value) -> Option<u32> {
    value.as_u64()?.try_into().ok()
}

fn time(value: &Value) -> Option<Timestamp> {
    let millis = parse_time(value.as_str()?)?.0;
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
