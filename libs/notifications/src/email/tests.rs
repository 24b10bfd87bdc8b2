use super::*;
use crate::OrganisationSettings;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{OrganisationId, Profile};

fn sample_booking(language: Language) -> BookingDetails {
    let profile = Profile::from([("email".to_owned(), "box@theatre.example".to_owned())]);
    let organisation =
        OrganisationSettings::new(OrganisationId(1), "Tom & <Jerry>".to_owned(), profile, &BTreeMap::new());
    BookingDetails::sample(
        Arc::new(organisation),
        language,
        Timestamp(1_800_000_000_000),
        "https://tickets.example/t/A".to_owned(),
    )
}

#[test]
fn every_kind_is_fully_translated() {
    for (kind, language) in
        EmailKind::ALL.into_iter().flat_map(|kind| Language::OFFERED.map(|language| (kind, language)))
    {
        let letter = Email::sample(kind, sample_booking(language), None, "ann@example.org".to_owned()).unwrap();
        for part in [&letter.subject, &letter.text, &letter.html] {
            assert!(!part.contains("email-") && !part.contains(['{', '}']), "{kind:?} {language:?}: {part}");
        }
        let has = letter.attachments().unwrap().into_iter().map(|file| file.media_type).collect::<Vec<_>>();
        let wanted: &[&str] = match kind {
            EmailKind::Tickets | EmailKind::Moved => &["application/pdf", "text/calendar"],
            EmailKind::Canceled => &["text/calendar"],
            _ => &[],
        };
        assert_eq!(has, wanted, "{kind:?}");
    }
}

#[test]
fn user_input_is_escaped() {
    let wording =
        EmailTemplate { subject: "{name} & co".to_owned(), text: "<b>Hi</b> {name}\n\nhttps://a.example".to_owned() };
    let facts = BookingDetails {
        name: Some("<img src=\"cid:ticket-1.png\">{show}".to_owned()),
        ..sample_booking(Language::English)
    };
    let letter = Email::sample(EmailKind::Tickets, facts, Some(&wording), String::new()).unwrap();
    let html = letter.html_alone().unwrap();
    assert_eq!(letter.subject, "<img src=\"cid:ticket-1.png\">{show} & co");
    assert!(letter.text.contains("<b>Hi</b> <img") && letter.text.contains("Tom & <Jerry>"), "{}", letter.text);
    assert!(!html.contains("<b>Hi") && !html.contains("<Jerry>"), "{html}");
    assert_eq!((html.matches("<img").count(), html.matches("src=\"data:").count()), (2, 2));
}

#[test]
fn email_with_many_tickets_stays_small() {
    let sizes = [10, 11, 51].map(|count| {
        let mut facts = sample_booking(Language::English);
        facts.tickets = vec![facts.tickets[0].clone(); count];
        let letter = Email::sample(EmailKind::Tickets, facts, None, String::new()).unwrap();
        (letter.pictures, letter.has_pdf, letter.text.contains("https://tickets.example/t/A"))
    });
    assert_eq!(sizes, [(10, true, true), (0, true, true), (0, false, true)]);
}

#[test]
fn turn_email_states_a_countdown_and_no_street_address() {
    let mut booking = sample_booking(Language::English);
    booking.show.zone = Some("Europe/Berlin".to_owned());
    booking.show.location = "Quay 2, Hamburg".to_owned();
    let text = Email::sample(EmailKind::Turn, booking, None, String::new()).unwrap().text;
    assert!(text.contains("Start within 2 minutes (by 09:02 CET)") && !text.contains("Quay 2"), "{text}");
}

#[test]
fn ticket_email_has_a_receipt_and_captioned_codes() {
    let email = Email::sample(EmailKind::Tickets, sample_booking(Language::English), None, String::new()).unwrap();
    assert!(email.text.contains("7: €45.00") && email.text.contains("Total paid: €90.00"), "{}", email.text);
    assert!(email.html.contains("Ticket number 1-0001-2"), "{}", email.html);
    let calendar = sample_booking(Language::English).calendar().bytes;
    assert!(String::from_utf8(calendar).unwrap().contains("URL:https://tickets.example/tickets\r\n"));
}

#[test]
fn transfer_email_has_the_order_link_the_seats_and_a_payment_code() {
    let booking = BookingDetails { tickets: Vec::new(), paid: None, ..sample_booking(Language::English) };
    let transfer = PendingTransfer {
        amount: "€90".to_owned(),
        pay_by: booking.now,
        account: vec![("iban", "DE89".to_owned())],
        places: vec!["2 × Standing".to_owned()],
        code: Some("BCD\n002".to_owned()),
    };
    let email = Email::compose(booking, &EmailReason::Transfer(transfer), None, String::new()).unwrap();
    assert!(
        email.text.contains("2 × Standing") && email.text.contains("https://tickets.example/t/A"),
        "{}",
        email.text
    );
    assert!(email.html.contains("cid:payment.png") && email.pictures().unwrap()[0].bytes.starts_with(b"\x89PNG"));
}
