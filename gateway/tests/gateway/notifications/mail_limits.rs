//! A mail server's limits and refusals cost nobody a ticket or a turn.

use crate::support::World;
use crate::support::notifications::RelayFixture;
use crate::support::shop::{DAY, HOUR, MINUTE, SECOND, lines};
use crate::support::tour::{IN_AN_HOUR, Tour};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use vestibule_engine::{GetSinks, InGroup, RequestId, ShowtimeId};
use vestibule_notifications::sinks;
use vestibule_notifications::site_settings::{self, MAIL_PER_DAY};
use vestibule_servers::FakeSmtp;

fn settings(server: &FakeSmtp, limits: &str) -> String {
    format!("[mail]\nhost = '127.0.0.1'\nport = {}\nsecurity = 'none'\nfrom = 'a@b.example'\n{limits}", server.port())
}

/// The number of different emails that the server has accepted.
fn accepted(server: &FakeSmtp) -> usize {
    server.mails().into_iter().map(|mail| mail.message_id).collect::<BTreeSet<_>>().len()
}

/// The sinks that have unsent events of the shop's performance.
async fn waiting_sinks(fixture: &RelayFixture) -> Vec<String> {
    let group = fixture.showtime.parse::<ShowtimeId>().unwrap().group();
    let view = fixture.world.calls().read(InGroup(group, GetSinks(None))).await.unwrap();
    view.sinks.into_iter().filter(|sink| sink.waits_since.is_some()).map(|sink| sink.sink).collect()
}

/// With a limit of ten a day, four tickets and the first of four messages to their holders have been sent.
async fn used_up_bulk_share(server: &FakeSmtp) -> RelayFixture {
    let mut fixture = RelayFixture::without_relay().await;
    fixture.start_relay(&settings(server, "per_day = 10")).await;
    for seat in ["A-1", "A-2", "A-3", "B-1"] {
        fixture.sold(seat).await;
    }
    fixture.until("the tickets arrive", async || accepted(server) == 4).await;
    let call = format!("POST /showtimes/{}/messages", fixture.showtime);
    let message = json!({"subject": "Parking", "text": "The car park is closed."});
    fixture.world.ok(&fixture.world.organizer().await, &call, message).await;
    fixture.until("the first message arrives", async || accepted(server) > 4).await;
    fixture.run(MINUTE, SECOND).await;
    assert_eq!(accepted(server), 5);
    fixture
}

#[tokio::test(start_paused = true)]
async fn bulk_email_leaves_half_of_the_daily_limit_even_after_a_crash() {
    let server = FakeSmtp::start().await;
    let mut fixture = used_up_bulk_share(&server).await;
    fixture.kill_relay().await;
    fixture.start_relay(&settings(&server, "per_day = 10")).await;
    fixture.run(MINUTE, SECOND).await;
    assert_eq!(server.mails().len(), 5);

    fixture.sold("B-2").await;
    fixture.until("the new ticket arrives", async || accepted(&server) == 6).await;
    fixture.world.advance(DAY + 2 * HOUR).await;
    fixture.until("the other messages arrive", async || accepted(&server) >= 9).await;
}

#[tokio::test(start_paused = true)]
async fn cancellation_overtakes_waiting_bulk_email() {
    let server = FakeSmtp::start().await;
    let fixture = used_up_bulk_share(&server).await;
    let call = format!("POST /showtimes/{}/cancel", fixture.showtime);
    fixture.world.ok(&fixture.world.organizer().await, &call, json!({"reason": "The singer is ill."})).await;
    fixture.until("the holders are told", async || accepted(&server) >= 9).await;
    fixture.until("only bulk email waits", async || waiting_sinks(&fixture).await == [sinks::MAIL_BULK]).await;
}

/// Enters these people into a ballot that is drawn in an hour, and then stops the relay.
async fn entered<'a>(fixture: &mut RelayFixture, world: &'a World, addresses: &[&str]) -> Tour<'a> {
    let round = json!({"name": "Ballot", "ballot": {}, "sale": {"opensAt": IN_AN_HOUR, "beacon": null}});
    let tour = Tour::with_rounds(world, json!([round])).await;
    let mut people = Vec::new();
    for address in addresses {
        people.push(fixture.person(address).await);
    }
    for person in people {
        world.ok(&person.token, &format!("POST /showtimes/{}/entry", tour.rounds[0]), json!({})).await;
        tour.join(&person.token, &tour.rounds[0]).await;
    }
    fixture.settle().await;
    fixture.kill_relay().await;
    tour
}

fn ballot_path(tour: &Tour<'_>) -> String {
    format!("/tours/{}/rounds/{}/ballot", tour.id, tour.rounds[0])
}

/// The numbers of unsent and of undeliverable invitations.
async fn counts(tour: &Tour<'_>) -> String {
    let ballot = tour.staff(&format!("GET {}", ballot_path(tour)), Value::Null).await;
    lines(&json!([ballot]), &["/unsent", "/undeliverable"]).remove(0)
}

#[tokio::test(start_paused = true)]
async fn refused_invitation_is_undeliverable_only_if_the_recipient_is_blamed_and_arrives_later() {
    for (reply, wanted) in [
        ("554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "1 0"),
        ("554 Message rejected: Email address is not verified.", "1 0"),
        ("550 5.7.26 This mail is not accepted", "1 0"),
        ("550 5.2.1 The user is receiving too many messages", "0 1"),
    ] {
        let server = FakeSmtp::start().await;
        let mut fixture = RelayFixture::open().await;
        let world = &fixture.world.another_gateway();
        let tour = entered(&mut fixture, world, &["ann@example.org"]).await;
        server.refuse_messages(Some(reply));
        fixture.start_relay(&settings(&server, "")).await;
        world.advance(HOUR).await;
        fixture.run(3 * MINUTE, SECOND).await;
        assert_eq!(counts(&tour).await, wanted, "{reply}");

        server.refuse_messages(None);
        world.advance(6 * MINUTE).await;
        fixture.until("the invitation arrives", async || accepted(&server) == 1).await;
    }
}

#[tokio::test(start_paused = true)]
async fn invitation_that_staff_gave_up_is_sent_while_its_turn_is_valid() {
    let mut fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway();
    let tour = entered(&mut fixture, world, &["ann@example.org"]).await;
    world.advance(HOUR).await;
    fixture.until("the winner is called", async || counts(&tour).await == "1 0").await;
    tour.staff(&format!("POST {}/stop-waiting", ballot_path(&tour)), Value::Null).await;
    assert_eq!(counts(&tour).await, "0 1");

    let server = FakeSmtp::start().await;
    fixture.start_relay(&settings(&server, "")).await;
    fixture.until("the invitation arrives", async || accepted(&server) == 1).await;
    fixture.settle().await;
    assert_eq!(server.mails().len(), 1);
}

#[tokio::test(start_paused = true)]
async fn readiness_warns_of_more_entries_than_a_day_allows() {
    let mut fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway();
    let tour = entered(&mut fixture, world, &["ann@example.org", "bob@example.org"]).await;
    for (per_day, warns) in [(4, false), (3, true)] {
        site_settings::store(&world.calls(), RequestId(per_day), MAIL_PER_DAY, Some(&per_day)).await.unwrap();
        world.advance(20 * SECOND).await;
        let report = tour.staff(&format!("GET /showtimes/{}/readiness", tour.rounds[0]), Value::Null).await;
        let warnings = lines(&report["items"], &["/code", "/actor"]);
        assert_eq!(warnings.contains(&"above_daily_email_limit operator".to_owned()), warns, "{warnings:?}");
    }
}
