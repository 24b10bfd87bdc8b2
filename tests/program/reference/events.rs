//! The events reference, from serialising an example of each published event type.

use super::{Page, code_list};
use serde_json::Value;
use std::collections::BTreeSet;
use vestibule_api::event_types::{TRIAL_TYPE, published_event_types};
use vestibule_api::events::{Audience, EventEnvelope};
use vestibule_engine::{
    CheckIn, Currency, DrawBundle, Event, EventRecord, ExclusionNumber, GroupId, HoldId, LineId, Money, OfferId,
    OrderId, OrganisationId, PassTransferState, PaymentId, Places, ScanAction, ScanVerdict, SeatId, SeatIndex,
    ShowtimeId, Timestamp, TransactionKind, UserId, plan,
};

const GROUP: GroupId = GroupId(1);
const NOW: Timestamp = Timestamp(1_795_165_200_000);
const PLAN: &str = r##"{"name": "Hall", "categories": [{"name": "All", "color": "#8b1a1a"}], "zones": [
    {"name": "Stalls", "position": {"x": 0, "y": 0}, "rows": [
        {"row_number": "A", "position": {"x": 0, "y": 0}, "seats": [
            {"seat_guid": "1", "seat_number": "1", "position": {"x": 0, "y": 0}, "category": "All"},
            {"seat_guid": "2", "seat_number": "2", "position": {"x": 50, "y": 0}, "category": "All"}]}]}]}"##;

#[test]
fn page_is_current() {
    let map = plan::read(PLAN.as_bytes(), &[]).expect("a valid plan").map;
    let index = SeatIndex::new(&map);
    let showtime = ShowtimeId::new(GROUP, 1);
    let envelope = |event: Event| {
        let record = EventRecord { sequence: 42, at: NOW, showtime: Some(showtime), event, chain: [0xab; 32] };
        // The relay assigns the id.
        EventEnvelope::of(&record, 0, &map, &index, Audience::Organisation).expect("a published event").with_id("…")
    };

    let mut page = Page::new("Events");
    page.text(
        "[Relays](../operations/relay.md) deliver these events to webhook endpoints and brokers. Types and fields may \
         be added but are never renamed.",
    );
    page.text("## Event types");
    page.text(
        "`data` always includes `showtimeId`. Standing places appear next to `seatIds` as `areas`, a list of `area` \
         and `quantity`. `total` and `amount` are in minor units.",
    );
    let rows = published_event_types().map(|kind| {
        let (event, meaning) = example(kind);
        let json = serde_json::to_value(envelope(event)).expect("JSON");
        let data = json["data"].as_object().expect("an object");
        let fields: BTreeSet<&str> = data.keys().map(String::as_str).filter(|field| *field != "showtimeId").collect();
        [format!("`{kind}`"), meaning.to_owned(), code_list(fields)]
    });
    page.table(["Type", "Meaning", "Fields of `data`"], rows);
    page.text(&format!(
        "Testing an endpoint sends `{TRIAL_TYPE}`, with only `id`, `type`, `at` and `data.endpointId`."
    ));

    let document: Value = serde_json::from_str(&vestibule_gateway::openapi().expect("a document")).expect("JSON");
    assert_eq!(document["webhooks"].as_object().expect("webhooks").len(), published_event_types().count() + 1);
    for kind in published_event_types() {
        check_schema(&document, &serde_json::to_value(envelope(example(kind).0)).expect("JSON"));
    }

    let completed = envelope(example("orders.completed").0);
    page.text("## Webhook format");
    page.text(
        "An event may arrive more than once, so deduplicate by `id`. `sequence` counts all events of a shard, \
         including unpublished ones, so it has gaps. `chain` is the event's hash in the showtime's hash chain.",
    );
    page.code("json", &serde_json::to_string_pretty(&completed).expect("JSON"));
    page.text("## Broker format");
    page.text(
        "Brokers receive CloudEvents 1.0. `source` is the showtime's public URL, and `type` begins with the relay's \
         [`event_type_prefix`](configuration.md#relay-file).",
    );
    let cloud_event = completed.in_cloud("https://tickets.example/…", "example.tickets", OrganisationId(1));
    page.code("json", &serde_json::to_string_pretty(&cloud_event).expect("JSON"));
    page.check("events.md");
}

/// Requires that the OpenAPI document lists all fields of an event's `data`, and requires no others.
fn check_schema(document: &Value, event: &Value) {
    let request = &document["webhooks"][event["type"].as_str().expect("a type")]["post"]["requestBody"];
    let to = request["content"]["application/json"]["schema"]["$ref"].as_str().expect("the type is described");
    let schema = &document.pointer(&to[1..]).expect("a schema")["properties"]["data"];
    let data = event["data"].as_object().expect("an object");
    assert!(data.keys().all(|field| schema["properties"].get(field).is_some()), "{event} has more than {schema}");
    let mut required = schema["required"].as_array().expect("a list").iter().filter_map(Value::as_str);
    assert!(required.all(|field| data.contains_key(field)), "{event} has less than {schema}");
}

/// An event of this type, and the type's meaning.
fn example(kind: &str) -> (Event, &'static str) {
    let hold = HoldId::new(GROUP, 3);
    let order = OrderId::new(GROUP, 5);
    let entry = OfferId::new(GROUP, 6);
    let user = UserId(7);
    let payment = PaymentId(9);
    let seat = || Places { seats: [SeatId(0)].into_iter().collect(), areas: Vec::new() };
    let total = Money { amount: 12_050, currency: Currency(*b"EUR") };
    let draw = DrawBundle {
        entrants: 2,
        commitment: [1; 32],
        secret: [2; 32],
        merkle_root: [3; 32],
        beacon: None,
        seed: [4; 32],
        rounds: 90,
    };
    let line_id = LineId::seat(SeatId(0));
    let scanned = |action, verdict| {
        let scan = Box::new(CheckIn { door: "North".into(), at: NOW, nonce: 1 });
        Event::PassScanned { order, line_id, action, verdict, scan }
    };
    let transfer = |state| Event::PassTransferChanged { order, line_id, transfer: 0, state };
    let examples = [
        (Event::SeatsHeld { hold, user, places: seat(), expires_at: NOW }, "Seats were held for a buyer."),
        (
            Event::HoldChanged { hold, user, added: seat(), removed: seat() },
            "A hold gained the seats in `seatIds` and lost those in `removed`.",
        ),
        (Event::HoldReleased { hold, places: seat() }, "A hold was released."),
        (Event::HoldExpired { hold, places: seat() }, "A hold expired."),
        (Event::SeatsPurchased { order, places: seat() }, "Seats were sold."),
        (Event::SeatsBlocked { seats: vec![SeatId(0)], reason: String::new() }, "Seats were blocked from sale."),
        (Event::SeatsReleased { places: seat(), reason: String::new() }, "Blocked or sold seats were released."),
        (Event::OrderPlaced { order, user, places: seat(), total, pay_by: NOW }, "An order was placed."),
        (Event::OrderCompleted { order, user, places: seat(), total }, "An order was completed."),
        (Event::OrderCanceled { order, user, places: seat(), total }, "An order was cancelled."),
        (Event::OrderExpired { order, user, places: seat(), total }, "An order was not paid in time."),
        (Event::PaymentSucceeded { order, payment, amount: total }, "A payment succeeded."),
        (Event::PaymentFailed { order, payment, amount: total }, "A payment failed."),
        (Event::PaymentRefunded { order, refund: payment, amount: total }, "The refund `paymentId` succeeded."),
        (Event::QueueOpened, "The queue opened."),
        (Event::QueuePaused, "The queue was paused."),
        (Event::QueueResumed, "The queue was resumed."),
        (Event::QueueClosed, "The queue closed."),
        (Event::DrawPublished(Box::new(draw)), "The result of the draw was published."),
        (Event::QueueAdmitted { from: 1, to: 2, claim_by: NOW }, "An inclusive range of queue positions was called."),
        (Event::ShowtimeCanceled { reason: String::new() }, "The showtime was cancelled. Refunds follow separately."),
        (Event::StartChanged { starts_at: NOW, before: NOW }, "The showtime has a new start time."),
        (Event::ReminderDue { starts_at: NOW }, "The showtime starts in a day."),
        (Event::WaitlistJoined { entry, user }, "A buyer joined the waitlist."),
        (Event::WaitlistOffered { entry, user, hold, places: seat(), expires_at: NOW }, "A buyer was offered seats."),
        (Event::WaitlistAccepted { entry, user }, "A buyer accepted an offer."),
        (Event::WaitlistExpired { entry, user }, "An offer expired, or the sale closed before one was made."),
        (Event::WaitlistLeft { entry, user }, "A buyer left the waitlist or declined an offer."),
        (scanned(ScanAction::In, ScanVerdict::Valid), "A pass was admitted."),
        (scanned(ScanAction::Out, ScanVerdict::Valid), "A pass's holder left."),
        (scanned(ScanAction::Undo(None), ScanVerdict::Valid), "A check-in was undone."),
        (scanned(ScanAction::In, ScanVerdict::AlreadyUsed), "An offline door admitted a pass that `result` refuses."),
        (transfer(PassTransferState::Pending), "A pass was sent to somebody. Its old code is void."),
        (transfer(PassTransferState::Accepted), "The recipient accepted a pass."),
        (transfer(PassTransferState::Cancelled), "The sender took a pass back, and has a new code."),
        (
            Event::PassesReturned { order, line_ids: vec![line_id], amount: total },
            "A buyer returned passes for `amount`.",
        ),
        (
            Event::EntryReversed { order, id: payment, kind: TransactionKind::Payment, amount: total },
            "Staff reversed the bank transfer or manual refund `paymentId`.",
        ),
        (Event::PassesVoided { order, line_ids: vec![line_id], places: seat() }, "Passes were refunded or withdrawn."),
        (Event::OrderRefunded { order, user, amount: total }, "An order has no seats left and is owed nothing."),
        (
            Event::OrderReopened { order, hold, places: seat(), pay_by: NOW },
            "An order's payment was reversed. Its passes are invalid until it is paid.",
        ),
        (Event::BuyerChanged { order }, "Staff changed an order's name or email address."),
        (Event::TicketsReleased { order }, "The withheld entry codes of an order have appeared."),
        (Event::SaleVoided { order }, "A box office sale was voided."),
        (
            Event::SeatsExchanged { order, voided: vec![line_id], added: vec![line_id], difference: total },
            "Staff replaced `voidedPassIds` with `passIds`. `amount` was paid, or is refunded if it is negative.",
        ),
        (Event::PricesChanged { prices: vec![total] }, "The prices for new holds changed."),
        (
            Event::ShowtimeRestored { complete_until: vestibule_engine::Timestamp(0) },
            "The cluster was restored from a backup. Changes after `completeUntil` may be lost, so read the orders again.",
        ),
        (
            Event::BuyerExcluded { exclusion: ExclusionNumber(1), user },
            "Staff excluded a buyer from a tour. `showtimeId` is its first round. Refunds follow separately.",
        ),
        (
            Event::BuyerReadmitted { exclusion: ExclusionNumber(1), user },
            "Staff lifted a buyer's last exclusion. An account stands for the guests that were merged into it.",
        ),
    ];
    examples.into_iter().find(|(event, _)| event.kind() == kind).unwrap_or_else(|| panic!("add an example of {kind}"))
}
