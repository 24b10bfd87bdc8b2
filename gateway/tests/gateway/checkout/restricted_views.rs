//! A restricted view is named from the seat list to the ticket.

use crate::support::browser::{Browser, Page};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::ORGANISATION;
use crate::support::{eur, venue};
use serde_json::json;

/// Opens a sale in which Stalls-A-1 and all of row B have a restricted view, and returns its path.
async fn open_sale(fixture: &RelayFixture) -> String {
    let mut venue = venue();
    let rows = &mut venue["plan"]["zones"][0]["rows"];
    rows[0]["seats"][0]["x-vestibule"]["restrictedView"] = true.into();
    for seat in rows[1]["seats"].as_array_mut().unwrap() {
        seat["x-vestibule"]["restrictedView"] = true.into();
    }
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"});
    let prices = json!({"Stalls": eur(5_000), "Circle": eur(2_500)});
    format!("/showtimes/{}", fixture.world.showtime_of(ORGANISATION, venue, sale, prices).await)
}

/// The text of the first element that begins with `start` and ends with `end`.
#[track_caller]
fn text_of(page: &Page, start: &str, end: &str) -> String {
    let (_, rest) = page.html.split_once(start).unwrap_or_else(|| panic!("no {start}: {}", page.html));
    let inside = rest.split(end).next().unwrap();
    let text: String = inside.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[tokio::test(start_paused = true)]
async fn seat_list_and_offer_name_a_restricted_view() {
    let fixture = RelayFixture::without_relay().await;
    let path = open_sale(&fixture).await;
    let mut ann = Browser::new(&fixture.world);
    let page = ann.open(&path).await.expect(200, "seats");
    assert!(text_of(page, "data-row=\"A\"", "</summary>").ends_with("some seats with restricted view"));
    assert!(text_of(page, "data-row=\"B\"", "</summary>").ends_with("together restricted view"));
    assert!(text_of(page, "value=\"Stalls-A-1\"", "</label>").ends_with("restricted view"));
    assert!(!text_of(page, "value=\"Stalls-A-2\"", "</label>").contains("restricted"));
    assert_eq!(text_of(page, "muted marks", "</p>"), "* restricted view");

    let page = ann.open(&format!("{path}?offer=wishes&quantity=3&in=Stalls&category=Stalls")).await;
    assert!(text_of(page, "id=\"offer\"", "</section>").contains("1 (restricted view)"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn basket_checkout_ticket_and_email_name_a_restricted_view() {
    let fixture = RelayFixture::open().await;
    let path = open_sale(&fixture).await;
    let mut ann = Browser::new(&fixture.world);
    ann.open(&path).await;
    let page = ann.submit(&format!("{path}/hold"), &[("seats", "Stalls-A-1"), ("seats", "Stalls-A-2")]).await;
    let lines = "Stalls, row A, seat 1, restricted view €50.00 × Stalls, row A, seat 2 €50.00 ×";
    assert_eq!(text_of(page, "id=\"chosen\"", "</ul>"), lines);

    let page = ann.open(&format!("{path}?pay=1")).await.expect(200, "checkout");
    let lines = "Stalls, row A, seat 1, restricted view€50.00 Stalls, row A, seat 2€50.00";
    assert_eq!(text_of(page, "prices items", "</table>"), lines);
    assert!(text_of(page, "class=\"order stack", "</p>").contains("restricted view"), "beside the pay button");

    let order = format!("/holds/{}/order", page.hold());
    let page = ann.submit(&order, &[("name", "Ann"), ("email", "ann@example.org"), ("card", "tok_ok")]).await;
    assert!(text_of(page.expect(200, "paid"), "id=\"pass-1\"", "</div>").contains("Restricted view"));
    assert!(!text_of(page, "id=\"pass-2\"", "</div>").contains("Restricted view"));

    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["seat\u{a0}1 (Restricted view)"]);
    assert_eq!(email.text.matches("Restricted view").count(), 1);
    assert_eq!(email.html.matches("Restricted view").count(), 1);
    // The document's outline names each page as its ticket does, in UTF-16.
    let pdf = email.attachments().unwrap().remove(0).bytes;
    let utf16: Vec<_> = "(Restricted view)".encode_utf16().map(|unit| format!("{unit:04X}")).collect();
    assert!(String::from_utf8_lossy(&pdf).contains(&utf16.concat()));
}
