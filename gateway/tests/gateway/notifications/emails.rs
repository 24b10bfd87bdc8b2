//! Notifications to buyers: emails, ticket attachments and turn alerts.

use crate::sales::amend::{buyer, event_of};
use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{Receiver, RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{DAY, HOUR, MINUTE, ORGANISATION, Order, SECOND, SITE, lines, text};
use crate::support::{TestResponse, World, eur, venue};
use http::StatusCode;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use vestibule_engine::{NoteMailBounce, OrderId, SetLimits, ShardCommand, ShowtimeId};

/// Orders one seat as a buyer with this language, and pays unless the seat is free.
async fn bought(fixture: &RelayFixture, showtime: &str, seat: &str, name: &str, language: &str) -> Order {
    let world = &fixture.world;
    let token = fixture.world.guest().await;
    let hold = world.post(&format!("/showtimes/{showtime}/holds")).token(&token).key("hold");
    let hold = hold.json(json!({"seats": [seat]})).send().await.expect(StatusCode::CREATED);
    let body = json!({"holdId": hold["holdId"], "name": name, "email": format!("{language}@example.org")});
    let call = world.post("/orders").token(&token).key("order").header("accept-language", language);
    let placed = call.json(body).send().await.expect(StatusCode::CREATED);
    let order = Order { id: text(&placed["orderId"]), token };
    if placed["state"] != "completed" {
        fixture.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    }
    order
}

/// Sends a staff request to a subpath of a showtime.
async fn change(fixture: &RelayFixture, showtime: &str, what: &str, body: Value) {
    let answer = fixture.staff("POST", &format!("/showtimes/{showtime}/{what}"), body).await;
    assert!(answer.status.is_success(), "{}", answer.line());
}

/// A queue that can be joined now and opens in a minute.
async fn queued_sale(world: &World) -> String {
    let sale = json!({"method": "fifo", "prequeueAt": "2026-11-20T09:00:00Z", "opensAt": "2026-11-20T09:01:00Z"});
    let showtime = world.showtime(sale).await;
    world.advance(SECOND).await;
    showtime
}

/// Joins a queue as a new guest. Returns the token and the path of the contact details.
async fn joined(world: &World, showtime: &str) -> (String, String) {
    let token = world.guest().await;
    let entries = format!("/showtimes/{showtime}/queue/entries");
    let ticket = world.post(&entries).token(&token).send().await.expect(StatusCode::CREATED);
    (token, format!("{entries}/{}/contact", text(&ticket["ticketId"])))
}

fn body_text(answer: &TestResponse) -> &str {
    std::str::from_utf8(&answer.body).unwrap()
}

#[tokio::test(start_paused = true)]
async fn ticket_email_uses_buyer_language_and_custom_template() {
    let fixture = RelayFixture::open().await;
    assert!(fixture.staff("PATCH", "/seller", json!({"email": "office@theatre.example"})).await.status.is_success());
    fixture.staff("PATCH", "/mails", json!({"colour": "crimson"})).await.expect_problem(422, "out_of_bounds");
    fixture.staff("PATCH", "/mails", json!({"colour": "#7a1f3d"})).await.expect(StatusCode::NO_CONTENT);
    let write = async |text: &str| {
        fixture.staff("POST", "/mails/tickets/de", json!({"subject": "{show} im {house}", "text": text})).await
    };
    for mistyped in ["Hallo {Vorname}", "Hallo {first_name}", "Hallo {{name}}", "Hallo *|FNAME|*"] {
        assert_eq!(write(mistyped).await.expect_problem(422, "out_of_bounds")["field"], "text");
    }
    write("Hallo {name},\n\n<b>bis bald</b>").await.expect(StatusCode::NO_CONTENT);
    let all = fixture.read("/mails").await;
    assert_eq!((&all["sent"], &all["colour"]), (&json!(true), &json!("#7a1f3d")));
    let own = lines(&all["items"], &["/own", "/kind", "/language"]).into_iter().filter(|it| it.starts_with("true"));
    assert_eq!(own.collect::<Vec<_>>(), ["true tickets de"]);

    // The relay picks up a change within a second.
    fixture.world.advance(SECOND).await;
    fixture.order("B-1").await;
    let order = bought(&fixture, &fixture.showtime, "Stalls-A-1", "Jörg <i>{show}", "de").await;
    bought(&fixture, &fixture.showtime, "Stalls-A-2", "Ann Byrne", "en").await;
    let [german, english] = fixture.expect_emails().await;
    assert_eq!((&*german.to, &*german.subject), ("de@example.org", "Hamlet im Theatre Royal"));
    assert_eq!((&*german.from_name, german.reply_to.as_deref()), (ORGANISATION, Some("office@theatre.example")));
    assert_contains_all(&german.text, &["Hallo Jörg <i>{show},", "<b>bis bald</b>", "24. Dezember"]);
    assert_contains_all(
        &german.html,
        &["#7a1f3d", "lang=\"de\"", "&lt;b&gt;bis bald", "Jörg &lt;i&gt;", "cid:ticket-1.png"],
    );
    assert_contains_all(&english.subject, &["Your tickets for Hamlet", "24 December"]);
    assert_contains_all(&english.text, &["Thank you for your order", "€50"]);
    let files = english.attachments().unwrap();
    assert!(files[0].bytes.starts_with(b"%PDF-") && files[1].bytes.starts_with(b"BEGIN:VCALENDAR"));
    let mut elsewhere = Browser::new(&fixture.world);
    assert_contains_all(&elsewhere.open(link_in(&german.text)).await.html, &["lang=\"de\"", "class=\"qr\""]);

    // The box office corrects the address, and the tickets go there.
    fixture.staff("DELETE", "/mails/tickets/de", Value::Null).await.expect(StatusCode::NO_CONTENT);
    let path = format!("/orders/{}", order.id);
    fixture.world.advance(SECOND).await;
    fixture.staff("PATCH", &path, json!({"email": "joerg@example.org"})).await.expect(StatusCode::OK);
    let [notice, again] = fixture.expect_emails().await;
    assert_eq!([&notice.to, &again.to], ["de@example.org", "joerg@example.org"]);
    assert_contains_all(&again.subject, &["Ihre Tickets für Hamlet"]);
    fixture.book(&order, "resend", Value::Null).await.expect(StatusCode::ACCEPTED);
    let [resent] = fixture.expect_emails().await;
    assert_eq!((&resent.to, &resent.subject), (&again.to, &again.subject));
    fixture.book(&fixture.order("B-2").await, "resend", Value::Null).await.expect_problem(409, "wrong_order_state");
}

#[tokio::test(start_paused = true)]
async fn order_documents_require_buyer_staff_or_link() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let order = fixture.sold("A-1").await;
    let unpaid = fixture.order("A-2").await;
    let staff_token = world.organizer().await;
    let stranger = world.guest().await;
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    let link = fixture.read(&format!("/orders/{}/short-link", order.id)).await;
    let link = link_in(link["url"].as_str().unwrap());
    let get = async |order: &Order, file: &str, token: &str| {
        world.get(&format!("/orders/{}/{file}", order.id)).token(token).send().await
    };
    let by_link = async |file: &str| world.plain("GET", &format!("{link}/{file}")).send().await;
    let files = [("passes.pdf", "application/pdf", "%PDF-"), ("calendar.ics", "text/calendar", "BEGIN:VCALENDAR")];
    for (file, media, start) in files {
        for answer in
            [get(&order, file, &order.token).await, get(&order, file, &staff_token).await, by_link(file).await]
        {
            assert_eq!(
                (answer.status, answer.header("cache-control")),
                (StatusCode::OK, "private, no-store"),
                "{file}"
            );
            assert!(answer.header("content-type").starts_with(media) && answer.body.starts_with(start.as_bytes()));
        }
        assert_eq!(world.get(&format!("/orders/{}/{file}", order.id)).send().await.status, 401);
        get(&order, file, &stranger).await.expect_problem(404, "no_such_order");
        assert!([403, 404].contains(&get(&order, file, &opera).await.status.as_u16()), "{file}");
        get(&unpaid, file, &unpaid.token).await.expect_problem(409, "wrong_order_state");
    }
    let entry = by_link("calendar.ics").await;
    assert_contains_all(body_text(&entry), &["SUMMARY:Hamlet", "DTSTART:20261224T183000Z"]);
    assert!(!body_text(&entry).contains("/t/"), "people share their calendars");
    assert_eq!(by_link("other.pdf").await.status, 404);

    assert!(fixture.book(&order, "short-link", Value::Null).await.status.is_success());
    assert!(by_link("passes.pdf").await.status.is_client_error(), "the link was replaced");
    change(&fixture, &fixture.showtime, "cancel", json!({"reason": "Storm"})).await;
    assert_eq!(get(&order, "passes.pdf", &order.token).await.status, 409);
}

#[tokio::test(start_paused = true)]
async fn refund_is_announced_only_once_it_is_owed() {
    let fixture = RelayFixture::open().await;
    let order = fixture.sold("A-1").await;
    let [_] = fixture.expect_emails().await;
    fixture.refund(&order, json!({"amount": eur(1_200)})).await;
    let [part] = fixture.expect_emails().await;
    assert_eq!(part.subject, "Your refund for Hamlet");
    assert_contains_all(&part.text, &["We’re refunding €12", "The tickets below remain valid", "Stalls, row"]);
    assert_eq!(part.attachment_names().len(), 1);
    fixture.refund(&order, json!({})).await;
    let [rest] = fixture.expect_emails().await;
    assert_contains_all(&rest.text, &["We’re refunding €38", "tickets in this order have been cancelled"]);

    fixture.offer_transfers(7).await;
    fixture.world.advance(SECOND).await;
    let slow = fixture.order("B-1").await;
    let lost = fixture.order("B-2").await;
    let reference = text(&fixture.choose_transfer(&slow).await["reference"]);
    let [details] = fixture.expect_emails().await;
    assert_contains_all(
        &details.text,
        &["Please transfer €50", "Theatre Royal Ltd", "DE89 3704 0044 0532 0130 00", "27 November"],
    );
    assert_contains_all(&details.text.replace(' ', ""), &[&reference]);
    assert!(details.attachment_names().is_empty());
    fixture.book(&slow, "transfers", json!({"amount": eur(2_000)})).await.expect(StatusCode::OK);
    let [short] = fixture.expect_emails().await;
    assert!(!short.text.contains("back"), "{}", short.text);
    fixture.book(&slow, "transfers", json!({"amount": eur(3_000)})).await.expect(StatusCode::OK);
    let [tickets] = fixture.expect_emails().await;
    assert_contains_all(&tickets.subject, &["Your tickets"]);

    // The rest of this payment never arrives. A completely unpaid order expires without an email.
    fixture.choose_transfer(&lost).await;
    fixture.book(&lost, "transfers", json!({"amount": eur(1_000)})).await.expect(StatusCode::OK);
    fixture.order("B-3").await;
    let [_, _] = fixture.expect_emails().await;
    fixture.run(3 * MINUTE, 4 * SECOND).await;
    fixture.world.advance(6 * DAY).await;
    let [_reminder] = fixture.expect_emails().await;
    fixture.world.advance(2 * DAY).await;
    let [back] = fixture.expect_emails().await;
    assert_contains_all(&back.text, &["will refund €10"]);
}

#[tokio::test(start_paused = true)]
async fn pending_transfer_is_notified_of_reschedule_expiry_and_cancellation() {
    let fixture = RelayFixture::open().await;
    fixture.offer_transfers(7).await;
    fixture.world.advance(SECOND).await;
    fixture.choose_transfer(&fixture.order("B-1").await).await;
    // This buyer is at checkout, and sees the new date there.
    fixture.order("B-2").await;
    let [_] = fixture.expect_emails().await;
    change(&fixture, &fixture.showtime, "move", json!({"startsAt": "2026-12-27T18:30:00Z", "reason": "Ill"})).await;
    let [moved] = fixture.expect_emails().await;
    assert_contains_all(&moved.text, &["hasn’t been paid yet", "Please transfer €50", "DE89 3704"]);

    fixture.run(3 * MINUTE, 4 * SECOND).await;
    fixture.world.advance(6 * DAY).await;
    let [_reminder] = fixture.expect_emails().await;
    fixture.world.advance(2 * DAY).await;
    let [lapsed] = fixture.expect_emails().await;
    assert_contains_all(&lapsed.subject, &["Your reservation has expired"]);
    assert_contains_all(&lapsed.text, &["don’t pay"]);

    fixture.choose_transfer(&fixture.order("B-3").await).await;
    let [_] = fixture.expect_emails().await;
    change(&fixture, &fixture.showtime, "cancel", json!({"reason": "Storm"})).await;
    let [canceled] = fixture.expect_emails().await;
    assert_contains_all(&canceled.text, &["Reason: Storm", "don’t pay"]);
}

#[tokio::test(start_paused = true)]
async fn rescheduling_notifies_holders_and_moves_reminder() {
    let fixture = RelayFixture::open().await;
    fixture.sold("A-1").await;
    let refunded = fixture.sold("A-2").await;
    let [_, _] = fixture.expect_emails().await;
    fixture.refund(&refunded, json!({})).await;
    let [_] = fixture.expect_emails().await;
    // It is 20 November, 9:00. The show is on 24 December at 18:30.
    fixture.world.advance(33 * DAY + 9 * HOUR).await;
    let [] = fixture.expect_emails().await;
    fixture.world.advance(30 * MINUTE).await;
    let [reminder] = fixture.expect_emails().await;
    assert_contains_all(&reminder.subject, &["Reminder: Hamlet", "24 December"]);
    assert_contains_all(&reminder.html, &["cid:ticket-1.png"]);

    let start = |day: u32| json!({"startsAt": format!("2026-12-{day}T18:30:00Z"), "reason": "The singer is ill"});
    for day in [27, 29] {
        change(&fixture, &fixture.showtime, "move", start(day)).await;
        let [moved] = fixture.expect_emails().await;
        assert_contains_all(&moved.subject, &["New date for Hamlet", &format!("{day} December")]);
        assert_contains_all(&moved.text, &["Originally scheduled for", "Reason: The singer is ill"]);
        assert_eq!(moved.attachment_names().len(), 2);
    }
    fixture.world.advance(3 * DAY + HOUR).await;
    let [] = fixture.expect_emails().await;
    fixture.world.advance(2 * DAY).await;
    let [reminder] = fixture.expect_emails().await;
    assert_contains_all(&reminder.subject, &["Reminder: Hamlet", "29 December"]);
}

#[tokio::test(start_paused = true)]
async fn cancellation_sends_one_email_per_order_including_free() {
    let fixture = RelayFixture::open().await;
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"});
    let showtime = fixture.world.priced_showtime(venue(), sale, json!({"Stalls": eur(5_000), "Circle": eur(0)})).await;
    let paid = bought(&fixture, &showtime, "Stalls-A-1", "Ann Byrne", "en").await;
    bought(&fixture, &showtime, "Circle-A-1", "Jörg Frei", "de").await;
    fixture.sold("A-1").await;
    let [_, free, _] = fixture.expect_emails().await;
    assert_contains_all(&free.subject, &["Ihre Tickets"]);

    change(&fixture, &showtime, "cancel", json!({"reason": "A <storm>"})).await;
    fixture.until("the money is back", async || fixture.get_order(&paid).await["state"] == "refunded").await;
    let [free, paid] = fixture.expect_emails().await;
    assert_contains_all(&paid.subject, &["Cancelled: Hamlet"]);
    assert_contains_all(&paid.text, &["Reason: A <storm>", "We’re refunding €50"]);
    assert_contains_all(&free.subject, &["Abgesagt: Hamlet"]);
    assert!(!free.text.contains('€') && !paid.html.contains("cid:"), "{}", free.text);
    let [entry] = paid.attachments().unwrap().try_into().unwrap();
    assert_contains_all(std::str::from_utf8(&entry.bytes).unwrap(), &["STATUS:CANCELLED"]);

    change(&fixture, &showtime, "messages", json!({"subject": "We play in May", "text": "You book first."})).await;
    let [_, message] = fixture.expect_emails().await;
    assert_eq!(message.subject, "We play in May");

    // Only the show that takes place has a reminder.
    fixture.world.advance(33 * DAY + 10 * HOUR).await;
    let [reminder] = fixture.expect_emails().await;
    assert_eq!(reminder.to, "ann@example.org");
}

#[tokio::test(start_paused = true)]
async fn announcement_needs_confirmation() {
    let fixture = RelayFixture::open().await;
    buyer(&fixture.world, &fixture.showtime, &["Stalls-A-1", "Stalls-A-2"]).await;
    fixture.order("B-1").await;
    let [_] = fixture.expect_emails().await;
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let page = format!("/organiser/showtimes/{}/messages", fixture.showtime);
    office.open(&page).await;
    assert_eq!(office.submit(&page, &[("subject", "Parking"), ("text", "Dear {nmae}")]).await.status, 422);
    let typed = [("subject", "Parking for {show}"), ("text", "Dear {name},\r\n\r\nthe \"car park\" is closed.")];
    assert_contains_all(&office.submit(&page, &typed).await.html, &["Email the ticket holders of 1 order?"]);
    let [] = fixture.expect_emails().await;
    let sure = office.fill(&page, &[("sure", "1")]);
    for _double_click in 0..2 {
        assert_contains_all(&office.send("POST", &page, sure.clone()).await.html, &["Your message is on its way"]);
    }
    let [message] = fixture.expect_emails().await;
    assert_eq!(message.subject, "Parking for Hamlet");
    assert_contains_all(&message.text, &["Dear Ann Byrne,", "the \"car park\" is closed."]);

    change(&fixture, &fixture.showtime, "messages", json!({"subject": "Coats", "text": "Bring one."})).await;
    let [second] = fixture.expect_emails().await;
    assert_eq!(second.subject, "Coats");
    let sent = fixture.read(&format!("/showtimes/{}/messages", fixture.showtime)).await;
    assert_eq!(lines(&sent["items"], &["/subject"]), ["Parking for {show}", "Coats"]);
}

#[tokio::test(start_paused = true)]
async fn organiser_previews_template_and_sends_test_email() {
    let fixture = RelayFixture::open().await;
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let page = "/organiser/mail/refund/en";
    let branding = office.open("/organiser/mail").await.link("/organiser/settings/branding");
    office.open(&branding).await;
    office.send("POST", "/organiser/mail", office.fill(&branding, &[("colour", "#004488")])).await;
    office.open(page).await;
    let typed = [("subject", "Sorry from {house}"), ("text", "<script>Come again</script>")];
    let preview = office.send_once("POST", &format!("{page}/preview"), office.fill(page, &typed)).await;
    assert_contains_all(&preview.html, &["Sorry from Theatre Royal", "&lt;script&gt;Come again", "#004488"]);
    assert_contains_all(
        preview.headers["content-security-policy"].to_str().unwrap(),
        &["default-src 'none'", "sandbox"],
    );
    assert!(
        !office.send_once("GET", &format!("{page}/preview"), String::new()).await.contains("Sorry from"),
        "the previewed text is not saved"
    );
    assert_eq!(office.submit(page, &[("subject", ""), ("text", "Hello")]).await.status, 422);
    assert_contains_all(&office.submit(page, &typed).await.html, &["Template saved"]);

    let form = format!("{page}/test#test");
    for (to, status) in [("nobody", 422), ("me@theatre.example", 303)] {
        assert_eq!(
            office.send_once("POST", &format!("{page}/test"), office.fill(&form, &[("to", to)])).await.status,
            status
        );
    }
    let [trial] = fixture.expect_emails().await;
    assert_eq!((&*trial.to, &*trial.subject), ("me@theatre.example", "[Test] Sorry from Theatre Royal"));
    assert_contains_all(&office.submit(page, &[("reset", "1")]).await.html, &["restored the default template"]);

    let to = json!({"email": "me@theatre.example"});
    fixture.staff("POST", "/mails/turn/de/test", to.clone()).await.expect(StatusCode::ACCEPTED);
    let [trial] = fixture.expect_emails().await;
    assert_contains_all(&trial.subject, &["Sie sind an der Reihe"]);
    for unknown in ["/mails/advert/de/test", "/mails/turn/tlh/test"] {
        fixture.staff("POST", unknown, to.clone()).await.expect_problem(404, "not_found");
    }
}

#[tokio::test(start_paused = true)]
async fn the_box_office_sees_a_bounce_until_it_sends_the_tickets_again() {
    let fixture = RelayFixture::open().await;
    let id = fixture.sold("A-1").await.id;
    let [_] = fixture.expect_emails().await;
    let order: OrderId = id.parse().unwrap();
    let note = NoteMailBounce { order, address: Some("ann@example.org".to_owned()), why: "550 <full>".to_owned() };
    fixture
        .world
        .calls()
        .shard_idempotent(order.group(), ShardCommand::NoteMailBounce(note))
        .await
        .unwrap()
        .outcome()
        .unwrap();
    let bounces = fixture.read(&format!("/orders/{id}/bounces")).await;
    assert_eq!(lines(&bounces["items"], &["/email", "/reason"]), ["ann@example.org 550 <full>"]);
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let page = format!("/organiser/orders/{id}");
    assert_contains_all(&office.open(&page).await.html, &["Our email to", "550 &lt;full&gt;"]);
    assert!(!office.submit(&format!("{page}/resend"), &[]).await.contains("Our email to"));
    assert_contains_all(&office.page.html, &["The tickets are on their way"]);
    let [again] = fixture.expect_emails().await;
    assert_contains_all(&again.subject, &["Your tickets"]);
}

#[tokio::test(start_paused = true)]
async fn turn_alert_is_skipped_when_too_little_time_is_left() {
    for (delay_secs, is_sent) in [(50, true), (70, false)] {
        let mut fixture = RelayFixture::without_relay().await;
        let showtime = queued_sale(&fixture.world).await;
        fixture.start_relay("").await;
        let (token, contact) = joined(&fixture.world, &showtime).await;
        let email = json!({"email": "ann@example.org"});
        fixture.world.post(&contact).token(&token).json(email).send().await.expect(StatusCode::OK);
        fixture.kill_relay().await;
        fixture.world.advance(MINUTE).await;
        fixture.world.advance(SECOND * delay_secs).await;
        fixture.start_relay("").await;
        if is_sent {
            let [_] = fixture.expect_emails().await;
        } else {
            let [] = fixture.expect_emails().await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn turn_alert_is_sent_by_email_sms_and_push() {
    const TITLE: &str = r#"A&to=1 "B" \ {link} <i>+%41"#;
    let mut fixture = RelayFixture::without_relay().await;
    let service = Receiver::start().await;
    let sms = service.url("/sms");
    let push = service.url("/push");
    let settings = format!(
        r#"
        [sms]
        url = "{sms}"
        format = "form"
        countries = ["+44"]
        headers = {{ authorization = "Basic c21z" }}
        body = {{ to = "{{to}}", text = "{{text}}" }}
        [push]
        url = "{push}"
        body = {{ devices = ["{{to}}"], ttl = 60, note = {{ title = "{{title}}", text = "{{text}}", url = "{{link}}" }} }}
        "#
    );
    fixture.start_relay(&settings).await;
    let world = &fixture.world;
    let showtime = queued_sale(&fixture.world).await;
    let event = format!("/events/{}", event_of(world, &showtime).await);
    fixture.staff("PATCH", &event, json!({"title": TITLE})).await.expect(StatusCode::OK);

    let mut ann = Browser::new(world);
    let page = format!("/showtimes/{showtime}");
    let form = format!("{page}/contact");
    ann.open(&page).await;
    let offer = ann.submit(&format!("{page}/join"), &[]).await.link(&form);
    ann.open(&offer).await;
    assert_eq!(ann.submit(&form, &[("email", ""), ("phone", "07700 900123")]).await.status, 422);
    ann.submit(&form, &[("email", "ann@example.org"), ("phone", "+44 7700 900123")]).await;
    assert_contains_all(&ann.page.html, &["ann@example.org", "+447700900123", "You won’t lose your place"]);

    let leave = async |(token, path): &(String, String), key: &str, contact_details: Value| {
        world.post(path).token(token).key(key).header("accept-language", "de").json(contact_details).send().await
    };
    let abroad = joined(world, &showtime).await;
    let undecided = joined(world, &showtime).await;
    let contact_details = json!({"email": null, "phone": "+4915112345678", "push": "device\"1"});
    assert_eq!(leave(&abroad, "1", contact_details.clone()).await.expect(StatusCode::OK), contact_details);
    assert_eq!(world.get(&abroad.1).token(&abroad.0).send().await.expect(StatusCode::OK), contact_details);
    world.get(&abroad.1).token(&undecided.0).send().await.expect_problem(404, "no_such_ticket");
    leave(&(undecided.0.clone(), abroad.1.clone()), "0", json!({})).await.expect_problem(404, "no_such_ticket");
    leave(&undecided, "1", json!({"email": "bob@example.org"})).await.expect(StatusCode::OK);
    leave(&undecided, "2", json!({})).await.expect(StatusCode::OK);
    let [] = fixture.expect_emails().await;

    world.advance(MINUTE).await;
    let [pushed] = service.expect_requests(&fixture, "/push").await;
    let [texted] = service.expect_requests(&fixture, "/sms").await;
    let [mail] = fixture.expect_emails().await;
    assert_eq!((&*mail.to, &mail.subject), ("ann@example.org", &format!("It’s your turn: {TITLE}")));
    assert!(!mail.html.contains("<i>"));
    let fields: BTreeMap<String, String> = form_urlencoded::parse(&texted.body).into_owned().collect();
    assert_eq!((fields.len(), &*fields["to"], texted.header("authorization")), (2, "+447700900123", "Basic c21z"));
    assert_eq!(texted.header("content-type"), "application/x-www-form-urlencoded");
    assert_contains_all(&fields["text"], &[&format!("Your turn for {TITLE}.")]);
    let body = pushed.json();
    assert_eq!((&body["devices"], &body["ttl"]), (&json!(["device\"1"]), &json!(60)));
    assert_eq!(body["note"]["title"], "Sie sind an der Reihe");
    assert_contains_all(&text(&body["note"]["text"]), &[TITLE, &text(&body["note"]["url"])]);
    assert_ne!(pushed.header("idempotency-key"), texted.header("idempotency-key"));

    for link in [link_in(&mail.text), link_in(&fields["text"]), link_in(&text(&body["note"]["url"]))] {
        let mut fresh = Browser::new(world);
        fresh.open(link).await.expect(200, "place");
        fresh.submit(link.split('?').next().unwrap(), &[]).await.expect(200, "called");
    }
}

#[tokio::test(start_paused = true)]
async fn notifications_are_not_offered_without_relay() {
    let mut fixture = RelayFixture::without_relay().await;
    let order = fixture.sold("B-1").await;
    let showtime = queued_sale(&fixture.world).await;
    let (token, contact) = joined(&fixture.world, &showtime).await;
    let promises = async |fixture: &RelayFixture, seat: &str| {
        let mut waiting = Browser::new(&fixture.world);
        let page = format!("/showtimes/{showtime}");
        waiting.open(&page).await;
        [
            waiting.submit(&format!("{page}/join"), &[]).await.contains("/contact?"),
            buyer(&fixture.world, &fixture.showtime, &[seat]).await.page.contains("We’ve emailed your tickets"),
            !signed_in(&fixture.world, ORGANISATION)
                .await
                .open("/organiser/mail")
                .await
                .contains("Email isn’t set up yet"),
            fixture.read("/mails").await["sent"] == true,
        ]
    };
    let leave = async |fixture: &RelayFixture, contact_details: Value| {
        fixture.world.post(&contact).token(&token).json(contact_details).send().await
    };
    assert_eq!(promises(&fixture, "Stalls-A-1").await, [false; 4]);
    let email = json!({"email": "ann@example.org"});
    let message = json!({"subject": "Coats", "text": "Bring one."});
    for refused in [
        leave(&fixture, email.clone()).await,
        fixture.book(&order, "resend", Value::Null).await,
        fixture.staff("POST", "/mails/tickets/en/test", email).await,
        fixture.staff("POST", &format!("/showtimes/{}/messages", fixture.showtime), message).await,
    ] {
        assert_eq!(refused.code(), "not_relayed");
    }

    fixture.start_relay("").await;
    fixture.world.advance(5 * SECOND).await;
    assert_eq!(promises(&fixture, "Stalls-A-2").await, [true; 4]);
    assert_eq!(leave(&fixture, json!({"phone": "+447700900123"})).await.code(), "not_relayed");
}

#[tokio::test(start_paused = true)]
async fn mailbox_is_localhost_only() {
    let fixture = RelayFixture::open().await;
    fixture.sold("A-1").await;
    let [mail] = fixture.expect_emails().await;
    let one = format!("/mailbox/{}", fixture.mailbox.all()[0].0);
    let without = fixture.world.another_gateway().with_public_url(SITE);
    let get = async |world: &World, path: &str, host: &str| world.plain("GET", path).header("host", host).send().await;
    for (path, part) in [
        ("/mailbox".to_owned(), "Your tickets for Hamlet"),
        (one.clone(), "ann@example.org"),
        (format!("{one}/html"), "src=\"data:image/png;base64,"),
    ] {
        assert_contains_all(body_text(&get(&fixture.world, &path, "localhost:8080").await), &[part]);
        for host in ["tickets.example", "localhost.tickets.example", "127.0.0.1.tickets.example"] {
            assert_eq!(get(&fixture.world, &path, host).await.status, 404, "{path} at {host}");
        }
        let proxied =
            fixture.world.plain("GET", &path).header("host", "localhost").header("x-forwarded-for", "192.0.2.1");
        assert_eq!(proxied.send().await.status, 404, "{path} through a proxy");
        assert_eq!(get(&without, &path, "localhost").await.status, 404, "{path} without a mailbox");
    }
    let entry = get(&fixture.world, &format!("{one}/{}", mail.attachment_names()[1]), "127.0.0.1").await;
    assert_contains_all(body_text(&entry), &["SUMMARY:Hamlet"]);
    assert_eq!(get(&fixture.world, "/mailbox/0-0", "localhost").await.status, 404);
}

#[tokio::test(start_paused = true)]
async fn tickets_are_mailed_though_their_events_were_dropped() {
    let mut fixture = RelayFixture::open().await;
    fixture.sold("A-1").await;
    let [_] = fixture.expect_emails().await;
    fixture.kill_relay().await;
    fixture.world.advance(MINUTE).await;
    bought(&fixture, &fixture.showtime, "Stalls-A-2", "Jörg Frei", "de").await;
    fixture.order("A-3").await;

    // Each change of the limits is an event itself.
    fixture.world.cluster.audits.store(false, Ordering::SeqCst);
    let cluster = fixture.world.calls();
    let group = fixture.showtime.parse::<ShowtimeId>().unwrap().group();
    for round in 0..1_100 {
        let limits = SetLimits { events_max: Some(1_000 + round % 2), ..SetLimits::default() };
        cluster.shard_idempotent(group, ShardCommand::SetLimits(limits)).await.unwrap().outcome().unwrap();
    }
    fixture.world.advance(SECOND).await;
    fixture.start_relay("").await;
    let [late] = fixture.expect_emails().await;
    assert_eq!(late.to, "de@example.org");
    assert_contains_all(&late.subject, &["Ihre Tickets"]);
    assert_eq!(fixture.mailbox.all()[0].0.split('-').count(), 3, "the email's id has three parts");
    fixture.sold("B-1").await;
    let [_] = fixture.expect_emails().await;
}

#[tokio::test(start_paused = true)]
async fn showtime_published_and_rescheduled_without_a_relay_notifies_holders_later() {
    let mut fixture = RelayFixture::open().await;
    fixture.kill_relay().await;
    let showtime = fixture.world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    bought(&fixture, &showtime, "Stalls-A-1", "Ann", "en").await;
    change(&fixture, &showtime, "move", json!({"startsAt": "2026-12-27T18:30:00Z", "reason": "Illness"})).await;

    fixture.start_relay("").await;
    let emails: [_; 2] = fixture.expect_emails().await;
    let moved = emails.iter().find(|email| email.subject.contains("New date")).expect("an email announces the date");
    assert_contains_all(&moved.text, &["27 December", "Reason: Illness"]);
}

#[tokio::test(start_paused = true)]
async fn organiser_pages_warn_while_email_waits_for_a_relay() {
    let mut fixture = RelayFixture::open().await;
    let console = format!("/organiser/showtimes/{}", fixture.showtime);
    let warnings = async |fixture: &RelayFixture| {
        let mut office = signed_in(&fixture.world, ORGANISATION).await;
        let mut count = 0;
        for path in ["/organiser", &console, &format!("{console}/change")] {
            count += usize::from(office.open(path).await.contains("Emails are delayed"));
        }
        count
    };
    fixture.settle().await;
    fixture.world.advance(10 * MINUTE).await;
    assert_eq!(warnings(&fixture).await, 0, "an idle relay holds no lease");

    fixture.kill_relay().await;
    fixture.sold("A-1").await;
    fixture.world.advance(MINUTE).await;
    assert_eq!(warnings(&fixture).await, 0, "a relay may just be restarting");
    fixture.world.advance(2 * MINUTE).await;
    assert_eq!(warnings(&fixture).await, 3);

    fixture.start_relay("").await;
    let [_] = fixture.expect_emails().await;
    fixture.world.advance(10 * SECOND).await;
    assert_eq!(warnings(&fixture).await, 0);
}

#[tokio::test(start_paused = true)]
async fn calendar_entry_keeps_a_typed_end_across_a_change_of_clocks() {
    let fixture = RelayFixture::without_relay().await;
    fixture.set_venue_time_zone("Europe/Berlin").await;
    let mut staff = crate::support::browser::signed_in(&fixture.world, ORGANISATION).await;
    let about = format!("/organiser/showtimes/{}/about", fixture.showtime);
    staff.open(&about).await;
    let body = staff.fill(&format!("{about}/show#show"), &[("title", "Hamlet"), ("ends", "2026-12-25T05:00")]);
    staff.send("POST", &format!("{about}/show"), body).await;
    change(&fixture, &fixture.showtime, "move", json!({"startsAt": "2027-03-27T19:30:00+01:00"})).await;
    fixture.world.advance(60 * SECOND).await;

    let order = fixture.sold("A-1").await;
    let entry = fixture.world.get(&format!("/orders/{}/calendar.ics", order.id)).token(&order.token).send().await;
    assert_contains_all(body_text(&entry), &["DTSTART:20270327T183000Z", "DTEND:20270328T030000Z"]);
}
