//! Payment pages without JavaScript: the messages that buyers see for each failure, and manual bookings by staff.

use crate::support::browser::{Browser, Page, signed_in};
use crate::support::shop::{MINUTE, ORGANISATION, Order, SECOND, SERVICES, SITE, Shop, TIME_TO_PAY, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::json;
use vestibule_fakes::{Fake, RefundFate, Service, Trouble};

/// Orders a seat in the stalls with this payment method. Returns the browser and the order's id.
pub(crate) async fn ordered<'a>(shop: &'a Shop, seat: &str, payment_method: &str) -> (Browser<'a>, String) {
    let mut browser = Browser::new(&shop.world);
    let path = format!("/showtimes/{}", shop.showtime);
    browser.open(&path).await;
    browser.submit(&format!("{path}/hold"), &[("seats", &format!("Stalls-{seat}"))]).await.expect(200, "seats");
    let hold = browser.open(&format!("{path}?pay=1")).await.expect(200, "checkout").hold();
    assert!(browser.page.contains(&format!("name=\"card\" value=\"{payment_method}\"")), "{}", browser.page.html);
    let typed = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", payment_method)];
    browser.submit(&format!("/holds/{hold}/order"), &typed).await;
    let order = browser.path.trim_start_matches("/orders/").split('?').next().unwrap().to_owned();
    (browser, order)
}

/// Follows the return URL from the provider's hosted page.
async fn return_from_provider<'a>(browser: &'a mut Browser<'_>, fake: &Fake) -> &'a Page {
    browser.open(fake.return_url_of(&fake.last_payment()).strip_prefix(SITE).unwrap()).await
}

async fn reload<'a>(browser: &'a mut Browser<'_>) -> &'a Page {
    browser.open(&browser.path.clone()).await
}

/// Uploads a file through the form on the finance page.
pub(crate) async fn upload(shop: &Shop, what: &str, file: &str) -> Page {
    let part = |head: &str, text: &str| format!("--x\r\nContent-Disposition: form-data; {head}\r\n\r\n{text}\r\n");
    let body = part("name=\"key\"", "1") + &part("name=\"file\"; filename=\"a.csv\"", file) + "--x--";
    let call = shop.world.plain("POST", &format!("/organiser/money/{what}")).token(&shop.world.organizer().await);
    let answer = call.header("content-type", "multipart/form-data; boundary=x").body(body).send().await;
    Page {
        status: answer.status.as_u16(),
        html: String::from_utf8(answer.body.to_vec()).unwrap(),
        headers: answer.headers,
    }
}

#[track_caller]
fn assert_text(page: &Page, words: &str) {
    assert!(page.contains(words), "no {words:?} in {}", page.html);
}

#[tokio::test(start_paused = true)]
async fn redirected_buyer_returns_before_webhook() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        shop.stop_reconciling();
        let (mut ann, order) = ordered(&shop, "A-1", "page").await;
        let reference = fake.last_payment();
        assert_eq!(ann.page.link("0;url="), format!("0;url={}", fake.url_of(&reference)));
        assert_text(return_from_provider(&mut ann, &fake).await.expect(200, "to_pay"), "haven’t finished paying");
        assert_text(ann.submit(&format!("/orders/{order}/pay"), &[("card", "page")]).await, "Redirecting to payment");
        assert_eq!(fake.payments().len(), 1);

        assert!(fake.pay(&reference));
        fake.trouble(Trouble::Down, u32::MAX);
        let page = return_from_provider(&mut ann, &fake).await;
        assert!(page.contains("We’re checking your payment") && !page.contains("data-order"), "{}", page.html);
        fake.recover();
        reload(&mut ann).await.expect(200, "paid");

        let mut other = Browser::new(&shop.world);
        let page = return_from_provider(&mut other, &fake).await;
        assert!(
            page.contains("Payment received") && !page.contains("Ann Byrne") && !page.contains("class=\"qr\""),
            "{}",
            page.html
        );
        assert_eq!(other.open(&format!("/paid/{order}/pay_0000000000001")).await.status, 404);
    }
}

#[tokio::test(start_paused = true)]
async fn a_provider_that_is_down_or_slow_costs_no_seats() {
    for trouble in [Trouble::Down, Trouble::Stored500, Trouble::Slow(25 * SECOND)] {
        let (shop, fake) = Shop::at(Service::Stripe).await;
        fake.trouble(trouble, u32::MAX);
        let (mut ann, order) = ordered(&shop, "A-1", "page").await;
        assert_text(ann.page.expect(200, "to_pay"), "can’t reach our payment provider");
        // The payment script loads the page twice.
        assert_text(reload(&mut ann).await, "can’t reach our payment provider");
        fake.recover();
        assert_text(ann.submit(&format!("/orders/{order}/pay"), &[("card", "page")]).await, "Redirecting to payment");
    }
}

#[tokio::test(start_paused = true)]
async fn a_bank_that_answers_too_late_is_explained() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let (mut ann, _) = ordered(&shop, "A-1", "page").await;
    let reference = fake.last_payment();
    assert!(fake.pay_later(&reference));
    assert_text(return_from_provider(&mut ann, &fake).await, "waiting for your bank");
    shop.run(TIME_TO_PAY + 5 * SECOND, SECOND).await;
    let page = reload(&mut ann).await;
    assert!(page.contains("please don’t pay again") && !page.contains("haven’t been charged"), "{}", page.html);

    let _other = shop.order("A-1").await;
    fake.next_refunds(RefundFate::Hangs);
    fake.settle(&reference, true);
    shop.deliver_webhooks(&fake).await;
    shop.run(10 * SECOND, SECOND).await;
    assert_text(reload(&mut ann).await, "didn’t receive the full amount while the seats were available");
    assert_text(&ann.page, "Your refund is being processed");
    assert_text(signed_in(&shop.world, ORGANISATION).await.open("/organiser/money").await, "Refund pending");
    fake.end_refunds(true);
    shop.deliver_webhooks(&fake).await;
    assert_text(reload(&mut ann).await, "We’ve refunded €50");
}

#[tokio::test(start_paused = true)]
async fn wrong_amount_and_cancelled_order_are_explained() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let (mut ann, order) = ordered(&shop, "A-1", "page").await;
    assert!(fake.pay_other(&fake.last_payment(), 4_000, "EUR"));
    assert_text(return_from_provider(&mut ann, &fake).await.expect(200, "to_pay"), "didn’t match your order total");
    ann.submit(&format!("/orders/{order}/pay"), &[("card", "page")]).await;
    assert!(fake.pay_later(&fake.last_payment()));
    return_from_provider(&mut ann, &fake).await;
    ann.submit(&format!("/orders/{order}/cancel"), &[]).await;
    fake.settle(&fake.last_payment(), true);
    shop.deliver_webhooks(&fake).await;
    shop.run(MINUTE, SECOND).await;
    assert_text(reload(&mut ann).await, "wasn’t completed because it was cancelled");
    assert_eq!(fake.kept(), 0);
}

#[tokio::test(start_paused = true)]
async fn the_sandbox_has_a_page() {
    let shop = Shop::open(World::new().another_gateway_with_sandbox(), ORGANISATION).await;
    let (mut ann, order) = ordered(&shop, "A-1", "page").await;
    let sandbox = ann.page.link("/sandbox/");
    ann.open(&sandbox).await;
    assert_eq!(ann.submit(&sandbox, &[("action", "steal")]).await.status, 400);
    ann.open(&sandbox).await;
    assert_text(ann.submit(&sandbox, &[("action", "bank"), ("notices", "never")]).await, "Verify your payment");
    // The step has a URL of its own, so going back to it sends no form.
    let step = format!("{sandbox}?step=bank&notices=never&refunds=");
    assert_eq!(ann.path, step);
    assert!(ann.open(&step).await.contains("name=\"notices\" value=\"never\""));
    assert_text(ann.submit(&step, &[("action", "decline")]).await.expect(200, "to_pay"), "declined the card");
    assert_text(Browser::new(&shop.world).open(&step).await, "This payment is closed");
    assert_text(Browser::new(&shop.world).open(&sandbox).await, "This payment is closed");
    let sandbox = ann.submit(&format!("/orders/{order}/pay"), &[("card", "page")]).await.link("/sandbox/");
    ann.open(&sandbox).await;
    ann.submit(&sandbox, &[("action", "pay")]).await.expect(200, "paid");
}

/// A shop whose staff have enabled bank transfers in the back office.
async fn with_transfers() -> (Shop, Fake) {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let sale = format!("/organiser/showtimes/{}/sale", shop.showtime);
    assert_text(staff.open(&sale).await, "Add your bank account first");
    staff.open("/organiser/money").await;
    for (iban, status) in [("DE89 3704 0044 0532 0130 01", 422), ("de89 3704 0044 0532 0130 00", 200)] {
        let body = staff.fill("/organiser/money/bank#bank", &[("accountHolder", "Theatre Royal Ltd"), ("iban", iban)]);
        assert_eq!(staff.send("POST", "/organiser/money/bank", body).await.status, status);
    }
    staff.open(&sale).await;
    for (days, status) in [("91", 422), ("10", 200)] {
        let body = staff.fill(&format!("{sale}/transfers#transfers"), &[("days", days), ("until", "2026-12-20T12:00")]);
        assert_eq!(staff.send("POST", &format!("{sale}/transfers"), body).await.status, status);
    }
    drop(staff);
    (shop, fake)
}

#[tokio::test(start_paused = true)]
async fn unpaid_order_is_linked_from_other_pages_until_it_ends() {
    for payment_method in ["page", "transfer"] {
        let (shop, _fake) = with_transfers().await;
        let (mut ann, order) = ordered(&shop, "A-1", payment_method).await;
        let path = format!("/orders/{order}");
        assert!(!ann.page.contains("data-turn="), "{}", ann.page.html);
        let event = ann.open("/").await.link("/events/event_");
        for page in ["/", &event] {
            assert_text(ann.open(page).await, "data-turn=\"unpaid\"");
            assert_eq!(ann.page.link("/orders/"), path);
        }
        assert!(!Browser::new(&shop.world).open("/").await.contains("data-turn="));
        if payment_method == "transfer" {
            assert_text(ann.open(&format!("/showtimes/{}", shop.showtime)).await.expect(200, "seats"), "data-unpaid");
            assert_eq!(ann.page.link("/orders/"), path);
        }
        ann.open(&path).await;
        ann.submit(&format!("{path}/cancel"), &[]).await;
        assert!(!ann.open("/").await.contains("data-turn=") && !ann.cookies.contains_key("__Host-queues"));
    }
}

#[tokio::test(start_paused = true)]
async fn buyer_corrects_the_email_of_an_unpaid_order() {
    let (shop, _fake) = with_transfers().await;
    let (mut ann, order) = ordered(&shop, "A-1", "transfer").await;
    let action = format!("/orders/{order}/email");
    let read = format!("/orders/{order}");
    let link = format!("/t/{}", text(&shop.read(&format!("{read}/short-link")).await["code"]));
    assert_eq!(ann.submit(&action, &[("email", "ann.example.org")]).await.status, 422);
    assert_text(&ann.page, "value=\"ann.example.org\"");
    let body = ann.fill(&action, &[("email", "bob@example.org")]);
    let (mut bob, _) = ordered(&shop, "A-2", "transfer").await;
    assert_eq!(bob.send("POST", &action, body).await.status, 404);
    assert_eq!(shop.read(&read).await["email"], "ann@example.org");

    let too_late = ann.fill(&action, &[("email", "ann4@example.org")]);
    for email in ["ann1@example.org", "ann2@example.org", "ann3@example.org"] {
        assert_text(ann.submit(&action, &[("email", email)]).await, "We’ve changed your email");
        assert_eq!(shop.read(&read).await["email"], email);
    }
    assert_eq!(Browser::new(&shop.world).open(&link).await.status, 410, "the old address may have this link");
    assert!(!ann.page.contains("name=\"email\""), "{}", ann.page.html);
    assert_eq!(ann.send("POST", &action, too_late).await.status, 422);
    assert_eq!(shop.read(&read).await["email"], "ann3@example.org");
}

#[tokio::test(start_paused = true)]
async fn email_correction_cannot_evade_the_limit_per_address() {
    let (shop, _fake) = with_transfers().await;
    let (mut ann, order) = ordered(&shop, "A-1", "transfer").await;
    let other = shop.order("A-2").await;
    let full = json!({"email": "bob@example.org"});
    shop.staff("PATCH", &format!("/orders/{}", other.id), full.clone()).await.expect(StatusCode::OK);
    let limit = json!({"limitByAddress": true, "maxSeatsPerBuyer": 1, "maxSeatsPerHold": 1});
    shop.staff("PATCH", &format!("/showtimes/{}/sale", shop.showtime), limit).await.expect(StatusCode::OK);
    let action = format!("/orders/{order}/email");
    let read = format!("/orders/{order}");

    let page = ann.submit(&action, &[("email", "bob+2@example.org")]).await;
    assert!(page.status == 422 && page.contains("over the ticket limit"), "{}", page.html);
    shop.staff("PATCH", &read, full).await.expect_problem(422, "address_limit");
    assert_eq!(shop.read(&read).await["email"], "ann@example.org");

    assert_text(ann.submit(&action, &[("email", "anna@example.org")]).await, "We’ve changed your email");
    assert_eq!(shop.read(&read).await["email"], "anna@example.org");
}

#[tokio::test(start_paused = true)]
async fn paid_order_is_confirmed_and_its_ticket_names_the_event() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let (mut ann, _) = ordered(&shop, "A-1", "page").await;
    assert!(fake.pay(&fake.last_payment()));
    let html = &return_from_provider(&mut ann, &fake).await.expect(200, "paid").html;
    let (first_screen, rest) = html.split_once("<article class=\"ticket").unwrap();
    assert!(first_screen.contains("Order confirmed") && rest.contains("passes.pdf") && rest.contains("calendar.ics"));
    let (ticket, rest) = rest.split_once("</article>").unwrap();
    let title = first_screen.split_once("</title>").unwrap().0.rsplit(", ").next().unwrap();
    assert!(ticket.contains(title) && ticket.contains("ticket-number") && !ticket.contains("print-only"), "{ticket}");
    assert!(rest.contains("Can’t go?") && rest.contains("non-refundable"), "{rest}");
}

#[tokio::test(start_paused = true)]
async fn staff_confirm_transfer_once_and_refund_manually() {
    let (shop, _) = with_transfers().await;
    let (mut ann, order) = ordered(&shop, "A-1", "transfer").await;
    assert_text(&ann.page, "Please transfer €50");
    assert_text(&ann.page, "DE89 3704 0044 0532 0130 00");
    // She can buy more while that order waits.
    ann.at(&shop.world).open(&format!("/showtimes/{}", shop.showtime)).await.expect(200, "seats");

    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let path = format!("/organiser/orders/{order}");
    let confirm = format!("{path}/transfer");
    let mut colleague = staff.at(&shop.world);
    staff.open(&path).await;
    colleague.open(&path).await;
    assert_eq!(staff.submit(&confirm, &[("arrived", "0")]).await.status, 422);
    assert_eq!(staff.submit(&confirm, &[("arrived", "20"), ("arrivedOn", "2030-01-01")]).await.status, 422);
    assert_text(staff.submit(&confirm, &[("arrived", "20,00")]).await, "Part payment: €20");
    assert_eq!(colleague.submit(&confirm, &[("arrived", "20")]).await.status, 409);
    assert_text(reload(&mut ann).await, "Please transfer €30");
    assert_text(staff.submit(&confirm, &[("arrived", "35")]).await, "Manual refund due: €5");
    assert_text(reload(&mut ann).await.expect(200, "paid"), "send this refund manually");

    let book = format!("{path}/own-refund");
    assert_text(staff.submit(&book, &[("returned", "6"), ("way", "cash")]).await, "more than the refund due");
    staff.submit(&book, &[("returned", "5"), ("way", "cash"), ("receipt", "Receipt 114")]).await;
    assert_text(reload(&mut ann).await, "We’ve refunded €5");
    let books = staff.open("/organiser/money?way=cash").await;
    assert!(
        books.contains("Receipt 114") && !books.contains("€35") && !books.contains("id=\"owing\""),
        "{}",
        books.html
    );
    assert_eq!(staff.open("/organiser/money?from=2030-01-01").await.status, 422);
    assert!(!signed_in(&shop.world, "Opera").await.open("/organiser/money").await.contains("Receipt 114"));

    let (mut bob, order) = ordered(&shop, "A-2", "transfer").await;
    staff.open(&format!("/organiser/orders/{order}")).await;
    staff.submit(&format!("/organiser/orders/{order}/cancel"), &[]).await;
    assert_text(reload(&mut bob).await, "<h1>Order cancelled");
}

#[tokio::test(start_paused = true)]
async fn unreferenced_statement_line_is_booked_by_order_number() {
    let (shop, _) = with_transfers().await;
    let (mut ann, order) = ordered(&shop, "A-1", "transfer").await;
    let file = "Date;Name;Reference;Amount\n20.11.2026;Ann <b>Byrne;for Hamlet;50,00\n";
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    staff.page = upload(&shop, "statement", file).await;
    assert_text(&staff.page, "Ann &lt;b&gt;Byrne");
    staff.submit("/organiser/money/statement", &[("action", "book")]).await;
    assert_eq!(staff.submit("/organiser/money/lines", &[("order-0", "1-9999")]).await.status, 422);
    assert_text(staff.submit("/organiser/money/lines", &[("order-0", &order)]).await, "Nothing has been recorded yet");
    assert_text(reload(&mut ann).await, "Please transfer €50");
    assert_text(staff.submit("/organiser/money/lines", &[("order-0", &order)]).await, "on good\">Paid<");
    reload(&mut ann).await.expect(200, "paid");
    assert_text(&upload(&shop, "statement", file).await, "Already recorded");
    let refused = upload(&shop, "statement", "%PDF-1.7").await;
    assert!(refused.status == 422 && refused.contains("Nothing was imported"), "{}", refused.html);
}

#[tokio::test(start_paused = true)]
async fn possible_duplicate_payment_needs_manual_review() {
    let (shop, _) = with_transfers().await;
    let by_hand = shop.order("A-1").await;
    let by_file = shop.order("A-2").await;
    let load = async |order: &Order, lines: &[(&str, &str)]| {
        let path = format!("/orders/{}/transactions", order.id);
        let reference = text(&shop.read(&path).await["transfer"]["reference"]);
        let lines: String = lines.iter().map(|(day, sum)| format!("{day}.11.2026;Ann;{reference};{sum}\n")).collect();
        let loaded = shop.staff("POST", "/statements", format!("Date;Name;Reference;Amount\n{lines}").into()).await;
        crate::support::shop::lines(&loaded.expect(StatusCode::OK)["items"], &["/result"])
    };
    for order in [&by_hand, &by_file] {
        shop.choose_transfer(order).await;
    }
    shop.book(&by_hand, "transfers", json!({"amount": eur(3_000)})).await.expect(StatusCode::OK);
    assert_eq!(load(&by_hand, &[("19", "29,50")]).await, ["doubtful"], "a payment short by a fee is doubtful");
    assert_eq!(load(&by_hand, &[("18", "20,00"), ("19", "30,00")]).await, ["paid", "bookedBefore"]);

    assert_eq!(load(&by_file, &[("19", "25,00")]).await, ["part"]);
    assert_eq!(load(&by_file, &[("18", "25,00")]).await, ["doubtful"], "the value date makes the payment doubtful");
    let all = [("19", "25,00"), ("20", "25,00"), ("20", "7,00"), ("20", "8,00")];
    assert_eq!(load(&by_file, &all).await[0], "bookedBefore");
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let path = format!("/organiser/orders/{}", by_file.id);
    assert_text(staff.open(&path).await, "Manual refund due: €15");
    assert_text(staff.submit(&format!("{path}/own-refund"), &[("returned", "15")]).await, "recorded the refund");
    assert_eq!(shop.get_order(&by_file).await["refundDue"], eur(0));
}

#[tokio::test(start_paused = true)]
async fn staff_see_refund_not_accepted_by_provider() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let order = shop.order("A-1").await;
    shop.buy(&fake, &order).await;
    fake.trouble(Trouble::Status(401), u32::MAX);
    shop.refund(&order, json!({})).await;
    for (wait, words) in [(MINUTE, "Refund in progress"), (10 * MINUTE, "Refund delayed")] {
        shop.run(wait, 5 * SECOND).await;
        assert_text(signed_in(&shop.world, ORGANISATION).await.open("/organiser/money").await, words);
    }
}

#[tokio::test(start_paused = true)]
async fn a_payout_list_shows_what_the_ledger_lacks() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let reference = shop.buy(&fake, &shop.order("A-1").await).await;
    assert_text(&upload(&shop, "payout", &fake.payout_csv()).await, "The report matches the ledger");
    fake.refund_outside(&reference, 1_000);
    let page = upload(&shop, "payout", &fake.payout_csv()).await;
    assert!(page.contains("1 transaction needs review") && page.contains("Not in the ledger"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn refused_payout_report_names_the_cell() {
    let (shop, _) = Shop::at(Service::Stripe).await;
    let page = upload(&shop, "payout", "ID,Amount,Currency,Fee\nch_1,45.50,eur,unknown").await;
    assert!(page.contains("Line 2, column 4:") && page.contains("<bdi>unknown</bdi>"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn the_organiser_is_told_when_the_queue_is_faster_than_the_provider() {
    let (shop, _) = Shop::at(Service::Stripe).await;
    let showtime = shop.world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z"})).await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let path = format!("/organiser/showtimes/{showtime}");
    staff.open(&path).await;
    for (rate, is_told) in [("5000", true), ("100", false)] {
        let page = staff.submit(&format!("{path}/pace"), &[("rate", rate), ("inside", "50")]).await;
        assert_eq!(page.expect(200, "console").contains("above your payment provider’s limit"), is_told);
    }
}

#[tokio::test(start_paused = true)]
async fn awaited_transfer_is_paid_or_cancelled_by_its_link() {
    let (shop, _fake) = with_transfers().await;
    for (seat, action, outcome) in [("A-1", "pay", "Redirecting to payment"), ("A-2", "cancel", "cancelled")] {
        let order = ordered(&shop, seat, "transfer").await.1;
        let mut phone = Browser::new(&shop.world);
        let link = format!("/t/{}", text(&shop.read(&format!("/orders/{order}/short-link")).await["code"]));
        phone.open(&link).await;
        let fields: &[_] = if action == "pay" { &[("card", "page")] } else { &[] };
        assert_text(phone.submit(&format!("{link}/{action}"), fields).await, outcome);
        assert_eq!(phone.open(&format!("/orders/{order}")).await.status, 404, "the link signs nobody in");
    }
}
