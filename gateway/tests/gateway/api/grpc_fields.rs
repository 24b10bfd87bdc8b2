//! The gRPC API has the fields and enum values of the JSON API.

use crate::support::World;
use crate::support::protocols::{assert_has_api_fields, presale, v1};
use crate::support::shop::text;
use crate::support::tour::Tour;
use prost::Message;
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn eur(amount: i64) -> v1::Money {
    v1::Money { amount, currency: "EUR".into() }
}

/// The JSON names of the fields of these messages.
fn fields_of(messages: &[&str]) -> BTreeSet<String> {
    let files = prost_types::FileDescriptorSet::decode(vestibule_grpc::DESCRIPTORS).unwrap().file;
    let file = files.iter().find(|file| file.package() == "vestibule.api.v1").unwrap();
    let mut names = BTreeSet::new();
    for wanted in messages {
        let message = file.message_type.iter().find(|it| it.name() == *wanted).expect(wanted);
        names.extend(message.field.iter().map(|field| field.json_name().to_owned()));
        names.extend(message.oneof_decl.iter().map(|oneof| oneof.name().to_owned()));
    }
    names
}

#[test]
fn requests_have_every_field_of_the_json_api() {
    assert_has_api_fields("HoldInput", &fields_of(&["HoldSeatsRequest", "SeatSelection", "AreaSelection"]), &[]);
    assert_has_api_fields("BestInput", &fields_of(&["BestSelection"]), &[]);
    assert_has_api_fields("QuoteInput", &fields_of(&["QuoteHoldRequest"]), &[]);
    assert_has_api_fields("OrderInput", &fields_of(&["PlaceOrderRequest"]), &[]);
    assert_has_api_fields("TicketChoice", &fields_of(&["TicketChoice"]), &[]);
    assert_has_api_fields("PaymentInput", &fields_of(&["PayOrderRequest", "CardMethod"]), &[]);
    // Offline scanning needs the HTTP API's list of passes anyway.
    assert_has_api_fields("ScanInput", &fields_of(&["CheckInRequest"]), &["offlineAt"]);
}

#[test]
fn responses_have_every_field_of_the_json_api() {
    for name in ["Hold", "QuotedTicket", "Phase", "Entry", "ScannedPass"] {
        assert_has_api_fields(name, &fields_of(&[name]), &[]);
    }
    assert_has_api_fields("Phases", &fields_of(&["GetPhasesResponse"]), &[]);
    assert_has_api_fields("ScanResult", &fields_of(&["CheckInResult"]), &[]);
    // Only the box office and the accounts need these.
    assert_has_api_fields("Quote", &fields_of(&["QuoteHoldResponse"]), &["cashTotal"]);
    assert_has_api_fields("TicketType", &fields_of(&["TicketType"]), &["taxRate"]);
}

#[test]
fn enums_have_every_value_of_the_json_api() {
    let document: Value = serde_json::from_str(&vestibule_gateway::openapi().unwrap()).unwrap();
    let files = prost_types::FileDescriptorSet::decode(vestibule_grpc::DESCRIPTORS).unwrap().file;
    let enums = &files.iter().find(|file| file.package() == "vestibule.api.v1").unwrap().enum_type;
    let plain = |name: &str| name.replace('_', "").to_lowercase();
    for (name, schema) in [
        ("QueueState", "QueueState"),
        ("TicketState", "TicketState"),
        ("Shortage", "Shortage"),
        ("Chance", "Chance"),
        ("OrderState", "OrderState"),
        ("PaymentStatus", "PaymentStatus"),
        ("PaymentStatus", "PaymentProgress"),
        ("TicketAudience", "TicketAudienceName"),
        ("Admits", "AdmitsName"),
        ("ScanVerdict", "ScanVerdictName"),
    ] {
        let values = &enums.iter().find(|it| it.name() == name).unwrap().value;
        for word in document["components"]["schemas"][schema]["enum"].as_array().expect(schema) {
            let wanted = plain(&format!("{name}{}", text(word).replace("wrongTime", "wrongShowtime")));
            assert!(values.iter().any(|value| plain(value.name()) == wanted), "{name} lacks {word}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn concession_is_quoted_ordered_and_named_at_the_door() {
    let (it, token, hold) = presale(World::new().with_grpc()).await;
    let as_buyer = |method: &str| it.world.rpc(method).token(&token).key(method);
    let showtime = v1::ShowtimeRequest { showtime_id: it.sales[0].clone() };

    let phases: v1::GetPhasesResponse = it.world.rpc("GetPhases").grpc(&showtime).await.message().await;
    assert_eq!(phases.current_name, "Presale");
    assert_eq!(phases.upcoming[0].prices["Stalls"], eur(6_000));
    assert_eq!(phases.upcoming[0].entry.as_ref().unwrap().admits(), v1::Admits::Confirmed);
    let types: v1::ListTicketTypesResponse = as_buyer("ListTicketTypes").grpc(&showtime).await.message().await;
    let student = &types.items[0];
    assert_eq!((student.name.as_str(), student.remaining), ("Student", Some(3)));

    let seat = Some("Stalls-A-1".to_owned());
    let request = v1::QuoteHoldRequest {
        hold_id: text(&hold["holdId"]),
        tickets: vec![v1::TicketChoice { seat, ticket_type: student.ticket_type, ..Default::default() }],
        promo_code: Some("HALF".into()),
        apply_tiers: true,
    };
    let quote: v1::QuoteHoldResponse = as_buyer("QuoteHold").grpc(&request).await.message().await;
    assert_eq!(quote.total, Some(eur(1_000)));
    assert_eq!(quote.tickets[0].discount, Some(eur(1_000)));
    let request = v1::PlaceOrderRequest {
        hold_id: request.hold_id,
        email: "ann@example.org".into(),
        tickets: request.tickets,
        promo_code: quote.promo_code,
        expected_total: quote.total,
        marketing_consent: Some("Send me news".into()),
        ..Default::default()
    };
    let order: v1::Order = as_buyer("PlaceOrder").grpc(&request).await.message().await;
    let export = it.ok("POST /address-records/export", json!({"email": "ann@example.org"})).await;
    assert_eq!(export["marketingConsents"][0]["text"], "Send me news");

    let card = json!({"method": {"type": "card", "token": "tok_ok"}});
    it.world.ok(&token, &format!("POST /orders/{}/payments", order.order_id), card).await;
    let passes = it.get(&format!("/orders/{}/passes", order.order_id)).await;
    let scan = v1::CheckInRequest {
        showtime_id: showtime.showtime_id,
        door: "North".into(),
        code: Some(text(&passes["items"][0]["code"])),
        nonce: "1".into(),
        ..Default::default()
    };
    let staff = it.world.organizer().await;
    let reply = it.world.rpc("CheckIn").token(&staff).grpc(&scan).await.next().await.unwrap();
    let scanned = v1::CheckInResult::decode(&reply[..]).unwrap();
    assert_eq!(scanned.result(), v1::ScanVerdict::Valid);
    let pass = scanned.pass.unwrap();
    assert_eq!((pass.ticket_type_name(), pass.condition()), ("Student", "Student ID"));
}

#[tokio::test(start_paused = true)]
async fn tour_is_found_through_any_of_its_dates() {
    let world = World::new().with_grpc();
    let tour = Tour::with_presale(&world).await;
    let request = v1::GetTourRequest { showtime_id: tour.dates[1].clone() };
    let found: v1::GetTourResponse = world.rpc("GetTour").grpc(&request).await.message().await;
    let found = found.tour.unwrap();
    assert_eq!(found.max_seats_per_buyer, Some(4));
    assert_eq!(Vec::from_iter(found.rounds.iter().map(|it| it.round_id.clone())), tour.rounds);
    assert_eq!((found.dates[2].available, found.dates[2].min_price.clone()), (15, Some(eur(2_500))));
}
