//! Complete responses as JSON. A test overrides the fields that matter to it.

use serde_json::{Value, json};

const TIME: &str = "2026-11-20T10:00:00.123Z";

/// `sample` with `fields` added or replaced.
pub(crate) fn with(mut sample: Value, fields: Value) -> Value {
    let Value::Object(fields) = fields else { panic!("not an object: {fields}") };
    sample.as_object_mut().unwrap().extend(fields);
    sample
}

pub(crate) fn euros(amount: usize) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

pub(crate) fn queue_status() -> Value {
    json!({
        "showtimeId": "showtime_1", "state": "open", "method": "fifo", "entrants": 0, "joined": 0, "cursor": 0,
        "active": 0, "waitsForSeats": false, "ratePerMinute": 60_000, "rateAchieved": 0, "availability": [],
        "commitment": "00", "history": "00", "sequence": 1, "lastUpdated": TIME, "refreshIntervalSeconds": 5,
        "detailsVersion": "1", "waiting": 0, "returned": 0, "aheadAt": [], "upcomingPhases": [], "tiers": [],
        "entry": {"admits": "anybody", "proofOfWork": false}, "maxSeatsPerHold": 10, "termsVersion": "1"
    })
}

pub(crate) fn order() -> Value {
    json!({
        "orderId": "order_1", "holdId": "hold_1", "showtimeId": "showtime_1", "state": "pendingPayment",
        "email": "ann@example.org", "seats": [], "areas": [], "total": euros(0), "placedAt": TIME, "payBy": TIME,
        "captured": euros(0), "refundDue": euros(0), "refunded": euros(0), "payments": []
    })
}

pub(crate) fn pass() -> Value {
    json!({
        "passId": "pass_1", "showtimeId": "showtime_1", "orderId": "order_1", "code": "6BF", "holder": "Ann",
        "generation": 1, "state": "valid", "lineState": "valid", "ticketType": 0, "used": false, "transferred": false
    })
}
