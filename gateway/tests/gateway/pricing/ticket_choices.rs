//! Buyers choose ticket types and promo codes.

use crate::support::browser::{Browser, Page};
use crate::support::identity::PASSWORD;
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{MINUTE, ORGANISATION, Order, SITE, Shop, lines, text};
use crate::support::{TestResponse, World, eur, venue};
use futures::future::join_all;
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_gateway::Gateway;

const CONDITION: &str = "Student <b>ID</b>";
const BUYER: [(&str, &str); 3] = [("name", "Ann"), ("email", "ann@example.org"), ("card", "tok_ok")];

/// Offers five types. The full prices are 50 euros in the stalls, and 25 for a standing place.
async fn offer_types(shop: &Shop) {
    let items = json!([
        {"name": "Concession", "condition": CONDITION, "prices": {"Stalls": eur(3_000), "Circle": eur(1_500)}},
        {"name": "Child", "prices": {"Stalls": eur(0)}, "maxPerOrder": 1},
        {"name": "Member", "prices": {"Stalls": eur(1_000)}, "audience": "promoCode"},
        {"name": "Press", "prices": {"Stalls": eur(0)}, "audience": "counter"},
        {"name": "Patron", "prices": {"Stalls": eur(7_000)}},
    ]);
    let path = format!("/showtimes/{}/ticket-types", shop.showtime);
    let response = shop.staff("POST", &path, json!({"version": 0, "items": items})).await;
    assert!(response.status.is_success(), "{}", response.line());
}

async fn offer_code(shop: &Shop, code: &str, mut terms: Value) {
    terms["code"] = code.into();
    let response = shop.staff("POST", &format!("/showtimes/{}/promo-codes", shop.showtime), terms).await;
    assert!(response.status.is_success(), "{}", response.line());
}

/// A new buyer with a hold.
struct Buyer<'a> {
    world: &'a World,
    token: String,
    hold: String,
}

impl<'a> Buyer<'a> {
    async fn holding(shop: &'a Shop, wish: Value) -> Self {
        let world = &shop.world;
        let token = shop.world.guest().await;
        let call = world.post(&format!("/showtimes/{}/holds", shop.showtime)).token(&token).key("hold");
        let hold = text(&call.json(wish).send().await.expect(StatusCode::CREATED)["holdId"]);
        Self { world, token, hold }
    }

    async fn quote(&self, choice: Value) -> TestResponse {
        self.world.post(&format!("/holds/{}/quote", self.hold)).token(&self.token).json(choice).send().await
    }

    async fn order(&self, mut choice: Value, total: i64) -> TestResponse {
        let key = format!("order-{total}");
        choice["holdId"] = json!(self.hold);
        choice["email"] = json!("ann@example.org");
        choice["expectedTotal"] = eur(total);
        self.world.post("/orders").token(&self.token).key(&key).json(choice).send().await
    }

    fn own(&self, order: &Value) -> Order {
        Order { id: text(&order["orderId"]), token: self.token.clone() }
    }
}

fn two_seats() -> Value {
    json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})
}

fn seat(number: u32, ticket_type: u8) -> Value {
    json!({"seat": format!("Stalls-A-{number}"), "ticketType": ticket_type})
}

#[tokio::test(start_paused = true)]
async fn order_passes_email_scan_and_refund_use_the_quoted_lines() {
    let shop = RelayFixture::open().await;
    offer_types(&shop).await;
    offer_code(&shop, "SPRING", json!({"percentOff": 10})).await;
    let ann = Buyer::holding(&shop, two_seats()).await;
    let choice = json!({"tickets": [seat(2, 1)], "promoCode": "spring"});
    let quote = ann.quote(choice.clone()).await.expect(StatusCode::OK);
    let quoted = lines(&quote["tickets"], &["/seat", "/ticketType", "/price/amount", "/discount/amount"]);
    assert_eq!(quoted, ["Stalls-A-1 0 4500 500", "Stalls-A-2 1 2700 300"]);
    assert_eq!((&quote["total"], &quote["promoCode"]), (&eur(7_200), &json!("SPRING")));
    assert_eq!(ann.order(choice.clone(), 7_000).await.expect_problem(409, "amount_changed")["amount"], eur(7_200));

    let placed = ann.order(choice.clone(), 7_200).await.expect(StatusCode::CREATED);
    assert_eq!(lines(&placed["seats"], &["/price/amount"]), ["4500", "2700"]);
    let order = ann.own(&placed);
    shop.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    assert_eq!(ann.order(choice, 7_200).await.expect(StatusCode::CREATED), placed, "a retry gets the first response");
    let [email] = shop.expect_emails().await;
    assert_contains_all(&email.text, &["(Concession): €27.00", "€72.00", CONDITION]);

    let passes = shop.passes_of(&order).await;
    let described = lines(&passes, &["/price/amount", "/seat/price/amount", "/ticketTypeName"]);
    assert_eq!(described, ["4500 4500 null", "2700 2700 Concession"]);
    let scan = json!({"door": "North", "code": passes[1]["code"], "nonce": "1"});
    let scanned = shop.staff("POST", &format!("/showtimes/{}/checkins", shop.showtime), scan).await.json();
    assert_eq!([&scanned["pass"]["ticketTypeName"], &scanned["pass"]["condition"]], ["Concession", CONDITION]);
    let offline = shop.read(&format!("/showtimes/{}/door", shop.showtime)).await;
    assert_eq!(offline["showtimes"][0]["ticketTypes"][0], json!({"name": "Concession", "condition": CONDITION}));

    let refunded = shop.refund(&order, json!({"seats": ["Stalls-A-2"]})).await;
    assert_eq!(lines(&refunded["seats"], &["/id", "/price/amount"]), ["Stalls-A-1 4500"]);
    (*shop).until(&order, "refunded", eur(2_700)).await;
}

#[tokio::test(start_paused = true)]
async fn orders_list_their_own_prices_even_if_the_total_is_the_full_price() {
    let shop = RelayFixture::without_relay().await;
    offer_types(&shop).await;
    let ann = Buyer::holding(&shop, two_seats()).await;
    let placed = ann.order(json!({"tickets": [seat(1, 5), seat(2, 1)]}), 10_000).await.expect(StatusCode::CREATED);
    assert_eq!(lines(&shop.get_order(&ann.own(&placed)).await["seats"], &["/price/amount"]), ["7000", "3000"]);

    let bob = Buyer::holding(&shop, json!({"area": "Standing", "quantity": 3})).await;
    let choice = json!({"tickets": [{"area": "Standing", "quantity": 2, "ticketType": 1}]});
    bob.order(choice, 5_500).await.expect(StatusCode::CREATED);
    let listed = shop.read("/orders").await;
    assert_eq!(lines(&listed["items"][0]["areas"], &["/quantity", "/price/amount"]), ["2 1500", "1 2500"]);
}

#[tokio::test(start_paused = true)]
async fn invalid_choices_are_refused() {
    let shop = RelayFixture::without_relay().await;
    offer_types(&shop).await;
    let ann = Buyer::holding(&shop, two_seats()).await;
    for (tickets, code) in [
        (json!([seat(1, 3)]), "ticket_type_not_available"),
        (json!([seat(1, 4)]), "ticket_type_not_available"),
        (json!([seat(1, 2), seat(2, 2)]), "ticket_type_limit"),
        (json!([seat(3, 1)]), "not_held"),
        (json!([seat(9, 1)]), "no_such_seat"),
        (json!([seat(1, 1), seat(1, 2)]), "out_of_bounds"),
        (json!([{"ticketType": 1}]), "out_of_bounds"),
        (json!([{"area": "Standing", "quantity": u32::MAX}]), "out_of_bounds"),
    ] {
        assert_eq!(ann.quote(json!({"tickets": tickets})).await.code(), code, "{tickets}");
    }
    let stranger = Buyer { world: &shop.world, token: shop.world.guest().await, hold: ann.hold.clone() };
    stranger.quote(json!({})).await.expect_problem(404, "no_such_hold");
    let without_total = json!({"holdId": ann.hold, "email": "ann@example.org", "tickets": [seat(1, 1)]});
    let response = shop.world.post("/orders").token(&ann.token).key("1").json(without_total).send().await;
    assert_eq!(response.expect_problem(400, "malformed_request")["field"], "expectedTotal");
}

#[tokio::test(start_paused = true)]
async fn free_order_needs_no_payment_provider() {
    let shop = Shop::open(World::new().another_gateway_without_payments(), ORGANISATION).await;
    offer_types(&shop).await;
    let ann = Buyer::holding(&shop, json!({"seats": ["Stalls-A-1"]})).await;
    assert_eq!(ann.order(json!({"tickets": [seat(1, 1)]}), 3_000).await.code(), "no_payment_provider");
    let placed = ann.order(json!({"tickets": [seat(1, 2)]}), 0).await.expect(StatusCode::CREATED);
    assert_eq!((&placed["state"], shop.seat("A-1")), (&json!("completed"), "sold".to_owned()));
}

#[tokio::test(start_paused = true)]
async fn guesses_are_limited_in_quotes_and_orders() {
    let shop = RelayFixture::without_relay().await;
    offer_code(&shop, "SPRING", json!({"amountOff": eur(500)})).await;
    let ann = Buyer::holding(&shop, two_seats()).await;
    let spring = json!({"promoCode": "SPRING"});
    for guess in 0..5 {
        ann.quote(json!({"promoCode": format!("QUOTE{guess}")})).await.expect_problem(422, "promo_code_unknown");
        ann.order(json!({"promoCode": format!("ORDER{guess}")}), guess).await.expect_problem(422, "promo_code_unknown");
    }
    ann.quote(spring.clone()).await.expect_problem(429, "too_many_tries");
    ann.order(spring.clone(), 9_500).await.expect_problem(429, "too_many_tries");
    ann.quote(json!({})).await.expect(StatusCode::OK);
    let bob = Buyer::holding(&shop, json!({"seats": ["Stalls-B-1"]})).await;
    for _ in 0..12 {
        assert_eq!(bob.quote(spring.clone()).await.expect(StatusCode::OK)["total"], eur(4_500));
    }
    shop.world.advance(10 * MINUTE).await;
    assert_eq!(ann.quote(spring).await.code(), "hold_gone");
}

#[tokio::test(start_paused = true)]
async fn new_guests_gain_no_new_guesses_at_promo_codes() {
    let fixture = RelayFixture::open().await;
    let shop = fixture.through(fixture.world.another_gateway_configured(Gateway::with_guess_limits));
    let world = &shop.world;
    offer_code(&shop, "SPRING", json!({"amountOff": eur(500)})).await;
    let quote = async |buyer: &Buyer<'_>, address: &str, choice: Value| {
        world.post(&format!("/holds/{}/quote", buyer.hold)).token(&buyer.token).from(address).json(choice).send().await
    };
    let school = "198.51.100.4";
    for number in 1..=3 {
        let guesser = Buyer::holding(&shop, json!({"seats": [format!("Stalls-A-{number}")]})).await;
        for guess in 0..5 {
            let wrong = json!({"promoCode": format!("QUOTE{guess}")});
            quote(&guesser, school, wrong).await.expect_problem(422, "promo_code_unknown");
            let order = json!({
                "holdId": guesser.hold, "email": "ann@example.org", "expectedTotal": eur(1),
                "promoCode": format!("ORDER{guess}"),
            });
            let call = world.post("/orders").token(&guesser.token).key(&format!("order-{guess}")).from(school);
            call.json(order).send().await.expect_problem(422, "promo_code_unknown");
        }
    }

    let spring = json!({"promoCode": "SPRING"});
    let mut fan = Buyer::holding(&shop, json!({"seats": ["Stalls-B-1"]})).await;
    quote(&fan, school, spring.clone()).await.expect_problem(429, "too_many_tries");
    quote(&fan, school, json!({})).await.expect(StatusCode::OK);
    fan.token = world.register(&fan.token, "fan@example.org", PASSWORD).await.token;
    quote(&fan, school, spring.clone()).await.expect_problem(429, "too_many_tries");
    quote(&fan, "203.0.113.9", spring.clone()).await.expect(StatusCode::OK);
    // The buyer keeps a code that was accepted.
    quote(&fan, school, spring).await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn thousand_simultaneous_orders_use_a_limited_code_exactly() {
    let mut shop = Shop::open(World::new(), ORGANISATION).await;
    let mut venue = venue();
    let prices = json!({"Stalls": eur(5_000), "Circle": eur(2_500)});
    venue["areas"][0]["capacity"] = 1_000.into();
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "limitByAddress": false});
    shop.showtime = shop.world.showtime_of(ORGANISATION, venue, sale, prices).await;
    offer_code(&shop, "FIRST25", json!({"percentOff": 20, "maxUses": 25})).await;
    let other = shop.world.another_gateway();
    let mut buyers = Vec::new();
    for number in 0..1_000 {
        let buyer = Buyer::holding(&shop, json!({"area": "Standing", "quantity": 1})).await;
        buyers.push(Buyer { world: if number % 2 == 0 { &other } else { &shop.world }, ..buyer });
    }
    let responses = join_all(buyers.iter().map(|buyer| buyer.order(json!({"promoCode": "FIRST25"}), 2_000))).await;
    let (placed, refused): (Vec<_>, Vec<_>) = responses.into_iter().partition(|it| it.status == StatusCode::CREATED);
    assert_eq!(placed.len(), 25);
    refused.iter().for_each(|response| assert_eq!(response.code(), "promo_code_used_up"));
    assert_eq!(shop.read(&format!("/showtimes/{}/promo-codes", shop.showtime)).await["items"][0]["uses"], 25);
}

/// A browser at the checkout of the first two seats, and the action of the order form.
async fn at_checkout(shop: &Shop) -> (Browser<'_>, String) {
    let mut browser = Browser::new(&shop.world);
    let path = format!("/showtimes/{}", shop.showtime);
    assert!(browser.open(&path).await.expect(200, "seats").contains("Reduced prices"));
    browser.submit(&format!("{path}/hold"), &[("seats", "Stalls-A-1"), ("seats", "Stalls-A-2")]).await;
    let hold = browser.open(&format!("{path}?pay=1")).await.expect(200, "checkout").hold();
    (browser, format!("/holds/{hold}/order"))
}

fn with_buyer<'a>(fields: &[(&'a str, &'a str)]) -> Vec<(&'a str, &'a str)> {
    BUYER.iter().chain(fields).copied().collect()
}

#[tokio::test(start_paused = true)]
async fn checkout_charges_only_a_total_that_it_has_shown() {
    let shop = Shop::open(World::new().with_public_url(SITE), ORGANISATION).await;
    offer_types(&shop).await;
    offer_code(&shop, "MEMBERS", json!({"unlocksTicketType": 3})).await;
    let (mut ann, order) = at_checkout(&shop).await;
    let aside = format!("/showtimes/{}/checkout", shop.showtime);
    assert!(ann.page.contains("Concession") && !ann.page.contains("Member") && !ann.page.contains("Press"));

    let page = ann.submit(&order, &with_buyer(&[("type-0", "1"), ("promo", "WRONG")])).await.expect(422, "checkout");
    assert_contains_all(&page.html, &["We don’t recognise this promo code", "Pay €80", "value=\"Ann\""]);
    let page = ann.submit(&order, &with_buyer(&[("type-0", "2"), ("type-1", "2")])).await.expect(422, "checkout");
    assert!(page.contains("only one ticket of this type"), "{}", page.html);
    let body = ann.fill(&order, &with_buyer(&[("type-0", "1"), ("promo", "members"), ("go", "look")]));
    assert_contains_all(&ann.send("POST", &aside, body).await.expect(200, "checkout").html, &["Member", "Pay €80"]);

    // The page shows 80 euros, so the full price must be confirmed like any other change.
    assert_contains_all(
        &ann.submit(&order, &BUYER).await.expect(409, "checkout").html,
        &["total has changed", "Pay €100"],
    );
    let choice = with_buyer(&[("type-0", "1"), ("type-1", "3"), ("promo", "members")]);
    assert!(ann.submit(&order, &choice).await.expect(409, "checkout").contains("Pay €40"));
    let body = ann.fill(&order, &choice);
    for _ in 0..2 {
        let page = ann.send("POST", &order, body.clone()).await.expect(200, "paid");
        assert_contains_all(&page.html, &["Concession", "Student &lt;b&gt;ID", "Member", "€40.00"]);
    }
    assert_eq!(lines(&shop.read("/orders").await["items"], &["/captured/amount"]), ["4000"]);
}

#[tokio::test(start_paused = true)]
async fn untouched_checkout_sells_at_the_full_price() {
    let shop = Shop::open(World::new().with_public_url(SITE), ORGANISATION).await;
    offer_types(&shop).await;
    offer_code(&shop, "SPRING", json!({"percentOff": 10})).await;
    let (mut ann, order) = at_checkout(&shop).await;
    ann.submit(&order, &with_buyer(&[("type-0", "0"), ("type-1", "0"), ("promo", "")])).await.expect(200, "paid");
    assert_eq!(lines(&shop.read("/orders").await["items"], &["/captured/amount"]), ["10000"]);
}

/// Presses a checkout button other than the order button, with the fields as the page shows them.
async fn press<'a>(shop: &Shop, browser: &'a mut Browser<'_>, typed: &[(&str, &str)]) -> &'a Page {
    let mut fields = browser.page.controls(&format!("/holds/{}/order", browser.page.hold()));
    fields.retain(|(name, _)| typed.iter().all(|(other, _)| other != name));
    let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).extend_pairs(typed).finish();
    browser.send("POST", &format!("/showtimes/{}/checkout", shop.showtime), body).await
}

#[tokio::test(start_paused = true)]
async fn expired_checkout_keeps_its_total_and_every_choice() {
    let shop = Shop::open(World::new().with_public_url(SITE), ORGANISATION).await;
    offer_types(&shop).await;
    offer_code(&shop, "SPRING", json!({"percentOff": 10})).await;
    let (mut ann, _) = at_checkout(&shop).await;
    let chosen = [("type-0", "1"), ("promo", "SPRING"), ("card", "tok_declined"), ("go", "look")];
    assert!(press(&shop, &mut ann, &chosen).await.expect(200, "checkout").contains("Pay €72"));
    shop.run(11 * MINUTE, MINUTE).await;

    let page = press(&shop, &mut ann, &[("go", "look")]).await.expect(410, "checkout");
    let kept = ["€72.00", "−€8.00", "value=\"1\" selected", "value=\"SPRING\"", "value=\"tok_declined\" checked"];
    assert_contains_all(&page.html, &kept);
    assert_contains_all(&press(&shop, &mut ann, &[("go", "again")]).await.expect(200, "checkout").html, &kept);
}

#[tokio::test(start_paused = true)]
async fn expired_checkout_does_not_guess_the_discount_on_other_prices() {
    let shop = Shop::open(World::new().with_public_url(SITE), ORGANISATION).await;
    offer_types(&shop).await;
    offer_code(&shop, "SPRING", json!({"percentOff": 10})).await;
    let (mut ann, _) = at_checkout(&shop).await;
    press(&shop, &mut ann, &[("promo", "SPRING"), ("go", "look")]).await.expect(200, "checkout");
    shop.run(11 * MINUTE, MINUTE).await;

    let page = press(&shop, &mut ann, &[("type-0", "1"), ("go", "look")]).await.expect(410, "checkout");
    assert!(page.contains("€80.00") && !page.contains("−€"), "{}", page.html);
}
