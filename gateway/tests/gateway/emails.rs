//! What buyers are sent: mail, their tickets as files, and word of their turn.

use crate::amend::{buyer, event_of};
use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{Post, Receiver, has, link_in};
use crate::support::shop::{DAY, HOUR, HOUSE, MINUTE, Order, SECOND, SITE, lines, text};
use crate::support::{Answer, World, eur, venue};
use http::StatusCode;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use vestibule_engine::{NoteMailBounce, OrderId, SetLimits, ShardCommand, ShowtimeId};

/// An order of one seat by somebody who reads this language. It is paid unless it is free.
async fn bought(post: &Post, showtime: &str, seat: &str, name: &str, language: &str) -> Order {
    let (world, token) = (&post.world, post.world.guest().await);
    let hold = world.post(&format!("/showtimes/{showtime}/holds")).token(&token).key("hold");
    let hold = hold.json(json!({"seats": [seat]})).send().await.expect(StatusCode::CREATED);
    let body = json!({"holdId": hold["holdId"], "name": name, "email": format!("{language}@example.org")});
    let call = world.post("/orders").token(&token).key("order").header("accept-language", language);
    let placed = call.json(body).send().await.expect(StatusCode::CREATED);
    let order = Order { id: text(&placed["orderId"]), token };
    if placed["state"] != "completed" {
        post.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    }
    order
}

/// The staff send something to a path below a showtime.
async fn change(post: &Post, showtime: &str, what: &str, body: Value) {
    let answer = post.staff("POST", &format!("/showtimes/{showtime}/{what}"), body).await;
    assert!(answer.status.is_success(), "{}", answer.line());
}

/// A line that takes people now, and opens in a minute.
async fn line(world: &World) -> String {
    let sale = json!({"method": "fifo", "prequeueAt": "2026-11-20T09:00:00Z", "opensAt": "2026-11-20T09:01:00Z"});
    let showtime = world.showtime(sale).await;
    world.pass(SECOND).await;
    showtime
}

/// A new guest joins a line. Gives their token, and the path of their contact.
async fn joined(world: &World, showtime: &str) -> (String, String) {
    let (token, entries) = (world.guest().await, format!("/showtimes/{showtime}/queue/entries"));
    let ticket = world.post(&entries).token(&token).send().await.expect(StatusCode::CREATED);
    (token, format!("{entries}/{}/contact", text(&ticket["ticketId"])))
}

fn body_text(answer: &Answer) -> &str {
    std::str::from_utf8(&answer.body).unwrap()
}

#[tokio::test(start_paused = true)]
async fn tickets_come_in_the_language_of_the_buyer_and_the_words_of_the_house() {
    let post = Post::open().await;
    assert!(post.staff("PATCH", "/seller", json!({"email": "office@theatre.example"})).await.status.is_success());
    post.staff("PATCH", "/mails", json!({"colour": "crimson"})).await.expect_problem(422, "out_of_bounds");
    post.staff("PATCH", "/mails", json!({"colour": "#7a1f3d"})).await.expect(StatusCode::NO_CONTENT);
    let write = async |text: &str| {
        post.staff("POST", "/mails/tickets/de", json!({"subject": "{show} im {house}", "text": text})).await
    };
    assert_eq!(write("Hallo {Vorname}").await.expect_problem(422, "out_of_bounds")["field"], "text");
    write("Hallo {name},\n\n<b>bis bald</b>").await.expect(StatusCode::NO_CONTENT);
    let all = post.read("/mails").await;
    assert_eq!((&all["sent"], &all["colour"]), (&json!(true), &json!("#7a1f3d")));
    let own = lines(&all["items"], &["/own", "/kind", "/language"]).into_iter().filter(|it| it.starts_with("true"));
    assert_eq!(own.collect::<Vec<_>>(), ["true tickets de"]);

    // A relay learns of a change within a second.
    post.world.pass(SECOND).await;
    post.order("B-1").await;
    let order = bought(&post, &post.showtime, "Stalls-A-1", "Jörg <i>{show}", "de").await;
    bought(&post, &post.showtime, "Stalls-A-2", "Ann Byrne", "en").await;
    let [german, english] = post.mails().await;
    assert_eq!((&*german.to, &*german.subject), ("de@example.org", "Hamlet im Theatre Royal"));
    assert_eq!((&*german.house, german.reply_to.as_deref()), (HOUSE, Some("office@theatre.example")));
    has(&german.text, &["Hallo Jörg <i>{show},", "<b>bis bald</b>", "24. Dezember"]);
    has(&german.html, &["#7a1f3d", "lang=\"de\"", "&lt;b&gt;bis bald", "Jörg &lt;i&gt;", "cid:ticket-1.png"]);
    has(&english.subject, &["Your tickets for Hamlet", "24 December"]);
    has(&english.text, &["Thank you for your order", "€50"]);
    let files = english.attachments().unwrap();
    assert!(files[0].bytes.starts_with(b"%PDF-") && files[1].bytes.starts_with(b"BEGIN:VCALENDAR"));
    let mut elsewhere = Browser::new(&post.world);
    has(&elsewhere.open(link_in(&german.text)).await.html, &["lang=\"de\"", "class=\"qr\""]);

    // The box office corrects the address, and the tickets go there.
    post.staff("DELETE", "/mails/tickets/de", Value::Null).await.expect(StatusCode::NO_CONTENT);
    let path = format!("/orders/{}", order.id);
    post.staff("PATCH", &path, json!({"email": "joerg@example.org"})).await.expect(StatusCode::OK);
    post.world.pass(SECOND).await;
    post.book(&order, "resend", Value::Null).await.expect(StatusCode::ACCEPTED);
    let [again] = post.mails().await;
    assert_eq!(again.to, "joerg@example.org");
    has(&again.subject, &["Ihre Karten für Hamlet"]);
    post.book(&post.order("B-2").await, "resend", Value::Null).await.expect_problem(409, "wrong_order_state");
}

#[tokio::test(start_paused = true)]
async fn the_files_of_an_order_are_for_its_buyer_its_house_and_its_link() {
    let post = Post::without_relay().await;
    let (world, order, unpaid) = (&post.world, post.sold("A-1").await, post.order("A-2").await);
    let (house, stranger) = (world.organizer().await, world.guest().await);
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    let link = post.read(&format!("/orders/{}/short-link", order.id)).await;
    let link = link_in(link["url"].as_str().unwrap());
    let get = async |order: &Order, file: &str, token: &str| {
        world.get(&format!("/orders/{}/{file}", order.id)).token(token).send().await
    };
    let by_link = async |file: &str| world.plain("GET", &format!("{link}/{file}")).send().await;
    let files = [("passes.pdf", "application/pdf", "%PDF-"), ("calendar.ics", "text/calendar", "BEGIN:VCALENDAR")];
    for (file, media, start) in files {
        for answer in [get(&order, file, &order.token).await, get(&order, file, &house).await, by_link(file).await] {
            assert_eq!((answer.status, answer.header("cache-control")), (StatusCode::OK, "no-store"), "{file}");
            assert!(answer.header("content-type").starts_with(media) && answer.body.starts_with(start.as_bytes()));
        }
        assert_eq!(world.get(&format!("/orders/{}/{file}", order.id)).send().await.status, 401);
        get(&order, file, &stranger).await.expect_problem(404, "no_such_order");
        assert!([403, 404].contains(&get(&order, file, &opera).await.status.as_u16()), "{file}");
        get(&unpaid, file, &unpaid.token).await.expect_problem(409, "wrong_order_state");
    }
    let entry = by_link("calendar.ics").await;
    has(body_text(&entry), &["SUMMARY:Hamlet", "DTSTART:20261224T183000Z"]);
    assert!(!body_text(&entry).contains("/t/"), "people share their calendars");
    assert_eq!(by_link("other.pdf").await.status, 404);

    assert!(post.book(&order, "short-link", Value::Null).await.status.is_success());
    assert!(by_link("passes.pdf").await.status.is_client_error(), "the link was replaced");
    change(&post, &post.showtime, "cancel", json!({"reason": "Storm"})).await;
    assert_eq!(get(&order, "passes.pdf", &order.token).await.status, 409);
}

#[tokio::test(start_paused = true)]
async fn money_that_goes_back_is_told_of_but_a_part_of_a_transfer_is_not() {
    let post = Post::open().await;
    let order = post.sold("A-1").await;
    let [_] = post.mails().await;
    post.refund(&order, json!({"amount": eur(1_200)})).await;
    let [part] = post.mails().await;
    assert_eq!(part.subject, "Your refund for Hamlet");
    has(&part.text, &["You get €12 back", "The tickets below stay valid", "Stalls, row"]);
    assert_eq!(part.attachment_names().len(), 1);
    post.refund(&order, json!({})).await;
    let [rest] = post.mails().await;
    has(&rest.text, &["You get €38 back", "no valid tickets"]);

    post.offer_transfers(7).await;
    post.world.pass(SECOND).await;
    let (slow, lost) = (post.order("B-1").await, post.order("B-2").await);
    let reference = text(&post.choose_transfer(&slow).await["reference"]);
    let [details] = post.mails().await;
    has(&details.text, &["Please transfer €50", "Theatre Royal Ltd", "DE89 3704 0044 0532 0130 00", "27 November"]);
    has(&details.text.replace(' ', ""), &[&reference]);
    assert!(details.attachment_names().is_empty());
    post.book(&slow, "transfers", json!({"amount": eur(2_000)})).await.expect(StatusCode::OK);
    let [] = post.mails().await;
    post.book(&slow, "transfers", json!({"amount": eur(3_000)})).await.expect(StatusCode::OK);
    let [tickets] = post.mails().await;
    has(&tickets.subject, &["Your tickets"]);

    // The rest of this one never comes. An order of which nothing was paid ends without a mail.
    post.choose_transfer(&lost).await;
    post.book(&lost, "transfers", json!({"amount": eur(1_000)})).await.expect(StatusCode::OK);
    post.order("B-3").await;
    let [_] = post.mails().await;
    post.run(3 * MINUTE, 4 * SECOND).await;
    post.world.pass(7 * DAY - 3 * MINUTE - 30 * SECOND).await;
    let [back] = post.mails().await;
    has(&back.text, &["You get €10 back"]);
}

#[tokio::test(start_paused = true)]
async fn who_has_yet_to_transfer_hears_of_a_move_of_the_end_and_of_a_cancellation() {
    let post = Post::open().await;
    post.offer_transfers(7).await;
    post.world.pass(SECOND).await;
    post.choose_transfer(&post.order("B-1").await).await;
    // This one is in a checkout, and sees the move there.
    post.order("B-2").await;
    let [_] = post.mails().await;
    change(&post, &post.showtime, "move", json!({"startsAt": "2026-12-27T18:30:00Z", "reason": "Ill"})).await;
    let [moved] = post.mails().await;
    has(&moved.text, &["not paid yet", "Please transfer €50", "DE89 3704"]);

    post.run(3 * MINUTE, 4 * SECOND).await;
    post.world.pass(7 * DAY - 3 * MINUTE - 30 * SECOND).await;
    let [lapsed] = post.mails().await;
    has(&lapsed.subject, &["Your reservation has ended"]);
    has(&lapsed.text, &["don’t pay"]);

    post.choose_transfer(&post.order("B-3").await).await;
    let [_] = post.mails().await;
    change(&post, &post.showtime, "cancel", json!({"reason": "Storm"})).await;
    let [canceled] = post.mails().await;
    has(&canceled.text, &["Reason: Storm", "don’t pay"]);
}

#[tokio::test(start_paused = true)]
async fn holders_hear_of_a_move_and_are_reminded_a_day_before_the_new_start() {
    let post = Post::open().await;
    post.sold("A-1").await;
    let refunded = post.sold("A-2").await;
    let [_, _] = post.mails().await;
    post.refund(&refunded, json!({})).await;
    let [_] = post.mails().await;
    // It is 20 November, 9:00. The show is on 24 December at 18:30.
    post.world.pass(33 * DAY + 9 * HOUR).await;
    let [] = post.mails().await;
    post.world.pass(30 * MINUTE).await;
    let [reminder] = post.mails().await;
    has(&reminder.subject, &["Reminder: Hamlet", "24 December"]);
    has(&reminder.html, &["cid:ticket-1.png"]);

    let start = |day: u32| json!({"startsAt": format!("2026-12-{day}T18:30:00Z"), "reason": "The singer is ill"});
    for day in [27, 29] {
        change(&post, &post.showtime, "move", start(day)).await;
        let [moved] = post.mails().await;
        has(&moved.subject, &["New date for Hamlet", &format!("{day} December")]);
        has(&moved.text, &["It was planned for", "Reason: The singer is ill"]);
        assert_eq!(moved.attachment_names().len(), 2);
    }
    post.world.pass(3 * DAY + HOUR).await;
    let [] = post.mails().await;
    post.world.pass(2 * DAY).await;
    let [reminder] = post.mails().await;
    has(&reminder.subject, &["Reminder: Hamlet", "29 December"]);
}

#[tokio::test(start_paused = true)]
async fn a_cancellation_is_one_mail_for_each_order_also_a_free_one() {
    let post = Post::open().await;
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"});
    let showtime = post.world.priced_showtime(venue(), sale, json!({"Stalls": eur(5_000), "Circle": eur(0)})).await;
    let paid = bought(&post, &showtime, "Stalls-A-1", "Ann Byrne", "en").await;
    bought(&post, &showtime, "Circle-A-1", "Jörg Frei", "de").await;
    post.sold("A-1").await;
    let [_, free, _] = post.mails().await;
    has(&free.subject, &["Ihre Karten"]);

    change(&post, &showtime, "cancel", json!({"reason": "A <storm>"})).await;
    post.until("the money is back", async || post.see(&paid).await["state"] == "refunded").await;
    let [free, paid] = post.mails().await;
    has(&paid.subject, &["Cancelled: Hamlet"]);
    has(&paid.text, &["Reason: A <storm>", "You get €50 back"]);
    has(&free.subject, &["Abgesagt: Hamlet"]);
    assert!(!free.text.contains('€') && !paid.html.contains("cid:"), "{}", free.text);
    let [entry] = paid.attachments().unwrap().try_into().unwrap();
    has(std::str::from_utf8(&entry.bytes).unwrap(), &["STATUS:CANCELLED"]);

    change(&post, &showtime, "messages", json!({"subject": "We play in May", "text": "You book first."})).await;
    let [_, message] = post.mails().await;
    assert_eq!(message.subject, "We play in May");

    // Only the show that takes place has a reminder.
    post.world.pass(33 * DAY + 10 * HOUR).await;
    let [reminder] = post.mails().await;
    assert_eq!(reminder.to, "ann@example.org");
}

#[tokio::test(start_paused = true)]
async fn an_organiser_is_asked_before_a_message_goes_to_all_holders() {
    let post = Post::open().await;
    buyer(&post.world, &post.showtime, &["Stalls-A-1", "Stalls-A-2"]).await;
    post.order("B-1").await;
    let [_] = post.mails().await;
    let (mut office, page) =
        (signed_in(&post.world, HOUSE).await, format!("/organiser/showtimes/{}/messages", post.showtime));
    office.open(&page).await;
    assert_eq!(office.submit(&page, &[("subject", "Parking"), ("text", "Dear {nmae}")]).await.status, 422);
    let typed = [("subject", "Parking for {show}"), ("text", "Dear {name},\r\n\r\nthe \"car park\" is closed.")];
    has(&office.submit(&page, &typed).await.html, &["Send this to 1 order?"]);
    let [] = post.mails().await;
    let sure = office.fill(&page, &[("sure", "1")]);
    for _double_click in 0..2 {
        has(&office.send("POST", &page, sure.clone()).await.html, &["Your message is on its way"]);
    }
    let [message] = post.mails().await;
    assert_eq!(message.subject, "Parking for Hamlet");
    has(&message.text, &["Dear Ann Byrne,", "the \"car park\" is closed."]);

    change(&post, &post.showtime, "messages", json!({"subject": "Coats", "text": "Bring one."})).await;
    let [second] = post.mails().await;
    assert_eq!(second.subject, "Coats");
    let sent = post.read(&format!("/showtimes/{}/messages", post.showtime)).await;
    assert_eq!(lines(&sent["items"], &["/subject"]), ["Parking for {show}", "Coats"]);
}

#[tokio::test(start_paused = true)]
async fn an_organiser_sees_their_words_and_sends_themselves_a_trial() {
    let post = Post::open().await;
    let (mut office, page) = (signed_in(&post.world, HOUSE).await, "/organiser/mail/refund/en");
    office.open("/organiser/mail").await;
    // A browser does not send what follows the # in the address of a form.
    office.send("POST", "/organiser/mail", office.fill("/organiser/mail#look", &[("colour", "#004488")])).await;
    office.open(page).await;
    let typed = [("subject", "Sorry from {house}"), ("text", "<script>Come again</script>")];
    let preview = office.ask("POST", &format!("{page}/preview"), office.fill(page, &typed)).await;
    has(&preview.html, &["Sorry from Theatre Royal", "&lt;script&gt;Come again", "#004488"]);
    has(preview.headers["content-security-policy"].to_str().unwrap(), &["default-src 'none'", "sandbox"]);
    assert!(!office.ask("GET", &format!("{page}/preview"), String::new()).await.says("Sorry from"), "it is not saved");
    assert_eq!(office.submit(page, &[("subject", ""), ("text", "Hello")]).await.status, 422);
    has(&office.submit(page, &typed).await.html, &["Buyers get this text from now on"]);

    let form = format!("{page}/test#test");
    for (to, status) in [("nobody", 422), ("me@theatre.example", 303)] {
        assert_eq!(office.ask("POST", &format!("{page}/test"), office.fill(&form, &[("to", to)])).await.status, status);
    }
    let [trial] = post.mails().await;
    assert_eq!((&*trial.to, &*trial.subject), ("me@theatre.example", "[Test] Sorry from Theatre Royal"));
    has(&office.submit(page, &[("reset", "1")]).await.html, &["the standard text again"]);

    let to = json!({"email": "me@theatre.example"});
    post.staff("POST", "/mails/turn/de/test", to.clone()).await.expect(StatusCode::ACCEPTED);
    let [trial] = post.mails().await;
    has(&trial.subject, &["Sie sind an der Reihe"]);
    for unknown in ["/mails/advert/de/test", "/mails/turn/tlh/test"] {
        post.staff("POST", unknown, to.clone()).await.expect_problem(404, "not_found");
    }
}

#[tokio::test(start_paused = true)]
async fn the_box_office_sees_a_bounce_until_it_sends_the_tickets_again() {
    let post = Post::open().await;
    let id = post.sold("A-1").await.id;
    let [_] = post.mails().await;
    let order: OrderId = id.parse().unwrap();
    let note = NoteMailBounce { order, address: Some("ann@example.org".to_owned()), why: "550 <full>".to_owned() };
    post.world.calls().tell_shard(order.group(), ShardCommand::NoteMailBounce(note)).await.unwrap().outcome().unwrap();
    let bounces = post.read(&format!("/orders/{id}/bounces")).await;
    assert_eq!(lines(&bounces["items"], &["/email", "/reason"]), ["ann@example.org 550 <full>"]);
    let (mut office, page) = (signed_in(&post.world, HOUSE).await, format!("/organiser/orders/{id}"));
    has(&office.open(&page).await.html, &["Our email to", "550 &lt;full&gt;"]);
    assert!(!office.submit(&format!("{page}/resend"), &[]).await.says("Our email to"));
    has(&office.page.html, &["The tickets are on their way"]);
    let [again] = post.mails().await;
    has(&again.subject, &["Your tickets"]);
}

#[tokio::test(start_paused = true)]
async fn a_turn_is_told_by_mail_sms_and_push() {
    const TITLE: &str = r#"A&to=1 "B" \ {link} <i>+%41"#;
    let (mut post, service) = (Post::without_relay().await, Receiver::start().await);
    let (sms, push) = (service.url("/sms"), service.url("/push"));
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
    post.start_relay(&settings).await;
    let (world, showtime) = (&post.world, line(&post.world).await);
    let event = format!("/events/{}", event_of(world, &showtime).await);
    post.staff("PATCH", &event, json!({"title": TITLE})).await.expect(StatusCode::OK);

    let (mut ann, page) = (Browser::new(world), format!("/showtimes/{showtime}"));
    let form = format!("{page}/contact");
    ann.open(&page).await;
    let offer = ann.submit(&format!("{page}/join"), &[]).await.link(&form);
    ann.open(&offer).await;
    assert_eq!(ann.submit(&form, &[("email", ""), ("phone", "07700 900123")]).await.status, 422);
    ann.submit(&form, &[("email", "ann@example.org"), ("phone", "+44 7700 900123")]).await;
    has(&ann.page.html, &["ann@example.org", "+447700900123", "You keep your place"]);

    let leave = async |(token, path): &(String, String), key: &str, ways: Value| {
        world.post(path).token(token).key(key).header("accept-language", "de").json(ways).send().await
    };
    let (abroad, undecided) = (joined(world, &showtime).await, joined(world, &showtime).await);
    let ways = json!({"email": null, "phone": "+4915112345678", "push": "device\"1"});
    assert_eq!(leave(&abroad, "1", ways.clone()).await.expect(StatusCode::OK), ways);
    assert_eq!(world.get(&abroad.1).token(&abroad.0).send().await.expect(StatusCode::OK), ways);
    world.get(&abroad.1).token(&undecided.0).send().await.expect_problem(404, "no_such_ticket");
    leave(&(undecided.0.clone(), abroad.1.clone()), "0", json!({})).await.expect_problem(404, "no_such_ticket");
    leave(&undecided, "1", json!({"email": "bob@example.org"})).await.expect(StatusCode::OK);
    leave(&undecided, "2", json!({})).await.expect(StatusCode::OK);
    let [] = post.mails().await;

    world.pass(MINUTE).await;
    let [pushed] = service.gets(&post, "/push").await;
    let [texted] = service.gets(&post, "/sms").await;
    let [mail] = post.mails().await;
    assert_eq!((&*mail.to, &mail.subject), ("ann@example.org", &format!("It’s your turn: {TITLE}")));
    assert!(!mail.html.contains("<i>"));
    let fields: BTreeMap<String, String> = form_urlencoded::parse(&texted.body).into_owned().collect();
    assert_eq!((fields.len(), &*fields["to"], texted.header("authorization")), (2, "+447700900123", "Basic c21z"));
    assert_eq!(texted.header("content-type"), "application/x-www-form-urlencoded");
    has(&fields["text"], &[&format!("Your turn for {TITLE}.")]);
    let body = pushed.json();
    assert_eq!((&body["devices"], &body["ttl"]), (&json!(["device\"1"]), &json!(60)));
    assert_eq!(body["note"]["title"], "Sie sind an der Reihe");
    has(&text(&body["note"]["text"]), &[TITLE, &text(&body["note"]["url"])]);
    assert_ne!(pushed.header("idempotency-key"), texted.header("idempotency-key"));

    for link in [link_in(&mail.text), link_in(&fields["text"]), link_in(&text(&body["note"]["url"]))] {
        let mut fresh = Browser::new(world);
        fresh.open(link).await.expect(200, "place");
        fresh.submit(link.split('?').next().unwrap(), &[]).await.expect(200, "called");
    }
}

#[tokio::test(start_paused = true)]
async fn nothing_is_promised_before_a_relay_has_run() {
    let mut post = Post::without_relay().await;
    let (order, showtime) = (post.sold("B-1").await, line(&post.world).await);
    let (token, contact) = joined(&post.world, &showtime).await;
    let promises = async |post: &Post, seat: &str| {
        let (mut waiting, page) = (Browser::new(&post.world), format!("/showtimes/{showtime}"));
        waiting.open(&page).await;
        [
            waiting.submit(&format!("{page}/join"), &[]).await.says("/contact?"),
            buyer(&post.world, &post.showtime, &[seat]).await.page.says("We also email them"),
            !signed_in(&post.world, HOUSE).await.open("/organiser/mail").await.says("No emails are sent yet"),
            post.read("/mails").await["sent"] == true,
        ]
    };
    let leave = async |post: &Post, ways: Value| post.world.post(&contact).token(&token).json(ways).send().await;
    assert_eq!(promises(&post, "Stalls-A-1").await, [false; 4]);
    let (email, message) = (json!({"email": "ann@example.org"}), json!({"subject": "Coats", "text": "Bring one."}));
    for refused in [
        leave(&post, email.clone()).await,
        post.book(&order, "resend", Value::Null).await,
        post.staff("POST", "/mails/tickets/en/test", email).await,
        post.staff("POST", &format!("/showtimes/{}/messages", post.showtime), message).await,
    ] {
        assert_eq!(refused.code(), "not_relayed");
    }

    post.start_relay("").await;
    post.world.pass(5 * SECOND).await;
    assert_eq!(promises(&post, "Stalls-A-2").await, [true; 4]);
    assert_eq!(leave(&post, json!({"phone": "+447700900123"})).await.code(), "not_relayed");
}

#[tokio::test(start_paused = true)]
async fn the_mailbox_is_only_for_this_machine() {
    let post = Post::open().await;
    post.sold("A-1").await;
    let [mail] = post.mails().await;
    let one = format!("/mailbox/{}", post.mailbox.all()[0].0);
    let without = post.world.another_gateway().found_at(SITE);
    let get = async |world: &World, path: &str, host: &str| world.plain("GET", path).header("host", host).send().await;
    for (path, part) in [
        ("/mailbox".to_owned(), "Your tickets for Hamlet"),
        (one.clone(), "ann@example.org"),
        (format!("{one}/html"), "src=\"data:image/png;base64,"),
    ] {
        has(body_text(&get(&post.world, &path, "localhost:8080").await), &[part]);
        for host in ["tickets.example", "localhost.tickets.example", "127.0.0.1.tickets.example"] {
            assert_eq!(get(&post.world, &path, host).await.status, 404, "{path} at {host}");
        }
        let proxied = post.world.plain("GET", &path).header("host", "localhost").header("x-forwarded-for", "192.0.2.1");
        assert_eq!(proxied.send().await.status, 404, "{path} through a proxy");
        assert_eq!(get(&without, &path, "localhost").await.status, 404, "{path} without a mailbox");
    }
    let entry = get(&post.world, &format!("{one}/{}", mail.attachment_names()[1]), "127.0.0.1").await;
    has(body_text(&entry), &["SUMMARY:Hamlet"]);
    assert_eq!(get(&post.world, "/mailbox/0-0", "localhost").await.status, 404);
}

#[tokio::test(start_paused = true)]
async fn tickets_are_mailed_though_their_events_were_dropped() {
    let mut post = Post::open().await;
    post.sold("A-1").await;
    let [_] = post.mails().await;
    post.kill_relay().await;
    post.world.pass(MINUTE).await;
    bought(&post, &post.showtime, "Stalls-A-2", "Jörg Frei", "de").await;
    post.order("A-3").await;

    // Each change of the limits is an event itself.
    post.world.cluster.audits.store(false, Ordering::SeqCst);
    let (cluster, group) = (post.world.calls(), post.showtime.parse::<ShowtimeId>().unwrap().group());
    for round in 0..1_100 {
        let limits = SetLimits { events_max: Some(1_000 + round % 2), ..SetLimits::default() };
        cluster.tell_shard(group, ShardCommand::SetLimits(limits)).await.unwrap().outcome().unwrap();
    }
    post.world.pass(SECOND).await;
    post.start_relay("").await;
    let [late] = post.mails().await;
    assert_eq!(late.to, "de@example.org");
    has(&late.subject, &["Ihre Karten"]);
    assert_eq!(post.mailbox.all()[0].0.split('-').count(), 3, "it is a part of what stands for the gap");
    post.sold("B-1").await;
    let [_] = post.mails().await;
}
