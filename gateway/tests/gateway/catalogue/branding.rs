//! A seller's name, logo and colour, and an event's artwork, on pages, in emails and on tickets.

use crate::sales::amend::{CACHE_EXPIRY, event_of};
use crate::support::browser::{Browser, Page, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::ORGANISATION;
use crate::support::{TestResponse, World};
use http::StatusCode;
use serde_json::json;
use vestibule_picture::posters::draw_logo;

const PATH: &str = "/organiser/settings/branding";

async fn upload(world: &World, colour: &str, logo: &[u8]) -> TestResponse {
    let part = |name: &str| format!("--boundary\r\nContent-Disposition: form-data; name={name}\r\n\r\n");
    let head = format!("{}1\r\n{}{colour}\r\n{}", part("key"), part("colour"), part("logo; filename=\"logo.jpg\""));
    let call = world.plain("POST", PATH).token(&world.organizer().await);
    let call = call.header("content-type", "multipart/form-data; boundary=boundary");
    call.body([head.as_bytes(), logo, b"\r\n--boundary--\r\n"].concat()).send().await
}

fn logo_path(page: &Page) -> Option<String> {
    page.html.replace("&#x2f;", "/").split('"').find(|value| value.starts_with("/pictures/org_")).map(str::to_owned)
}

#[tokio::test(start_paused = true)]
async fn logo_and_colour_appear_on_every_buyer_page_until_removed() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    assert_eq!(upload(world, "#7a1f3d", &draw_logo()).await.status, StatusCode::SEE_OTHER);
    let mut visitor = Browser::new(world);
    let sheet = vestibule_web::brand_sheet_path([0x7a, 0x1f, 0x3d]);
    let showtime = format!("/showtimes/{}", fixture.showtime);
    for path in ["/", showtime.as_str(), "/tickets", "/account/sign-in", "/no-such-page"] {
        let page = visitor.open(path).await;
        assert!(page.html.contains(ORGANISATION) && logo_path(page).is_some(), "{path}: {}", page.html);
        assert!(page.html.replace("&#x2f;", "/").contains(&sheet), "{path}: {}", page.html);
    }
    let logo = logo_path(&visitor.page).unwrap();
    for (path, media_type) in [(&logo, "image/jpeg"), (&sheet, "text/css; charset=utf-8")] {
        let answer = world.plain("GET", path).send().await;
        assert!(answer.header("content-type") == media_type && answer.header("cache-control").contains("immutable"));
    }

    let mut office = signed_in(world, ORGANISATION).await;
    office.open(PATH).await;
    assert_eq!(office.submit(PATH, &[("colour", "#7a1f3d"), ("remove", "yes")]).await.status, 200);
    assert_eq!(logo_path(visitor.open("/").await), None);
    assert_eq!(world.plain("GET", &logo).send().await.status, StatusCode::NOT_FOUND);
}

#[tokio::test(start_paused = true)]
async fn invalid_logo_or_colour_changes_nothing() {
    let fixture = RelayFixture::without_relay().await;
    for (colour, logo) in [("#7a1f3d", b"<svg/>".to_vec()), ("red", draw_logo())] {
        assert_eq!(upload(&fixture.world, colour, &logo).await.status, StatusCode::UNPROCESSABLE_ENTITY);
    }
    let page = Browser::new(&fixture.world).open("/").await.clone();
    assert!(logo_path(&page).is_none() && !page.html.contains("7a1f3d"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn site_is_named_after_its_seller_only_while_there_is_one() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let mut visitor = Browser::new(world);
    assert!(visitor.open("/account/sign-in").await.contains(ORGANISATION));
    fixture.sold("A-1").await;
    let [tickets] = fixture.expect_emails().await;
    visitor.open("/tickets/find").await;
    visitor.submit("/tickets/find", &[("email", tickets.to.as_str())]).await;
    let [links] = fixture.expect_emails().await;
    assert!(links.from_name == ORGANISATION && links.subject.contains(ORGANISATION), "{}", links.subject);

    world.gateway.organizer_token("Opera").await.unwrap();
    world.advance(CACHE_EXPIRY).await;
    assert!(!visitor.open("/account/sign-in").await.contains(ORGANISATION));
}

#[tokio::test(start_paused = true)]
async fn logo_and_artwork_appear_in_the_ticket_email_and_its_pdf() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    world.gateway.set_branding(ORGANISATION, "#7a1f3d", draw_logo()).await.unwrap();
    let event = event_of(world, &fixture.showtime).await;
    let call = world.post(&format!("/events/{event}/picture")).token(&world.organizer().await);
    let call = call.header("content-type", "application/octet-stream").body(draw_logo());
    assert_eq!(call.send().await.status, StatusCode::NO_CONTENT);
    assert_eq!(fixture.read("/mails").await["colour"], json!("#7a1f3d"));
    world.advance(CACHE_EXPIRY).await;

    fixture.sold("A-1").await;
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.html, &["#7a1f3d", "cid:logo.jpg", "cid:artwork.jpg"]);
    let names: Vec<_> = email.pictures().unwrap().into_iter().map(|file| file.name).collect();
    assert_eq!(names, ["ticket-1.png", "logo.jpg", "artwork.jpg"]);
    let pdf = email.attachments().unwrap().remove(0).bytes;
    assert!(pdf.windows(9).any(|bytes| bytes == b"DCTDecode"), "the PDF embeds a JPEG");
}
