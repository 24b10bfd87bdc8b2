//! A high-demand sale gets a dedicated Raft group, either when it is planned or by moving before any buyer arrives.

use super::concurrent_edits::{created, planned, with};
use crate::support::browser::ORIGIN;
use crate::support::browser::{Browser, signed_in};
use crate::support::checkout::hold;
use crate::support::shop::text;
use crate::support::{InjectedFault, TestResponse, World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::atomic::Ordering;
use std::time::Duration;
use vestibule_engine::{
    ActivateShowtime, DirectoryCommand, FinishJob, GetJobsFrom, GetProvisioning, GetSettings, GetShowtimeRecord,
    GroupId, OrganisationId, PutSetting, RequestId, Secret,
};

/// Returns the body with its start on the evening of that day in December.
fn on(body: &Value, day: u32) -> Value {
    with(body, json!({"startsAt": format!("2026-12-{day}T19:30:00Z")}))
}

async fn read(world: &World, token: &str, path: &str) -> Value {
    world.get(path).token(token).send().await.expect(StatusCode::OK)
}

async fn choose(world: &World, token: &str, id: &str, own: bool, key: &str) -> TestResponse {
    world.post(&format!("/showtimes/{id}/group")).token(token).key(key).json(json!({"own": own})).send().await
}

/// A show that shares the first group, while the second is empty.
async fn crowded(world: &World, token: &str, body: &Value) -> String {
    let first = created(world, token, body).await;
    crowded_beside(world, token, body).await;
    first
}

/// Puts a second showtime into the first group. A temporary draft uses up the other group's turn.
async fn crowded_beside(world: &World, token: &str, body: &Value) {
    let draft = created(world, token, &with(&on(body, 25), json!({"draft": true, "sale": {}}))).await;
    created(world, token, &on(body, 26)).await;
    world.call("DELETE", &format!("/showtimes/{draft}")).token(token).send().await.expect(StatusCode::NO_CONTENT);
}

#[tokio::test(start_paused = true)]
async fn hot_sale_gets_dedicated_group() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let group = async |id: &str| read(&world, &token, &format!("/showtimes/{id}/group")).await;
    let small = created(&world, &token, &with(&body, json!({"expectedBuyers": 9_999}))).await;
    assert_eq!(group(&small).await, json!({"showtimeId": small, "group": 1, "own": false, "until": null, "others": 0}));
    let later = json!({"sale": {"opensAt": "2026-12-10T09:00:00Z"}, "expectedBuyers": 10_000});
    let hot = created(&world, &token, &with(&on(&body, 25), later)).await;
    for day in 26..29 {
        assert_eq!(group(&created(&world, &token, &on(&body, day)).await).await["group"], 1);
    }
    let kept = json!({"showtimeId": hot, "group": 2, "own": true, "until": "2026-12-17T09:00:00Z", "others": 0});
    assert_eq!(group(&hot).await, kept);

    let postpone = world.call("PATCH", &format!("/showtimes/{hot}/sale")).token(&token);
    postpone.json(json!({"opensAt": "2026-12-12T09:00:00Z"})).send().await.expect(StatusCode::OK);
    assert_eq!(group(&hot).await["until"], "2026-12-19T09:00:00Z");
    let refused = choose(&world, &token, &small, true, "second").await.expect_problem(409, "cannot_move");
    assert!(refused["detail"].as_str().unwrap().contains("ctl groups"), "{refused}");
    assert_eq!(choose(&world, &token, &hot, false, "back").await.expect(StatusCode::OK)["own"], false);
    assert_eq!(group(&created(&world, &token, &on(&body, 29)).await).await["group"], 2);
}

#[tokio::test(start_paused = true)]
async fn a_hot_draft_is_published_in_the_emptiest_group_and_found_under_its_old_id() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let draft = created(&world, &token, &with(&on(&body, 23), json!({"draft": true}))).await;
    crowded_beside(&world, &token, &body).await;
    let change =
        world.call("PATCH", &format!("/showtimes/{draft}")).token(&token).json(json!({"expectedBuyers": 50_000}));
    assert_eq!(change.send().await.expect(StatusCode::OK)["ownGroup"], true);
    let publish =
        async || world.post(&format!("/showtimes/{draft}/publish")).token(&token).send().await.expect(StatusCode::OK);
    let published = publish().await;
    assert_eq!(published["group"], 2);
    assert_ne!(published["showtimeId"], draft);
    assert_eq!(publish().await["showtimeId"], published["showtimeId"]);
    for gateway in [&world, &world.another_gateway()] {
        assert_eq!(read(gateway, &token, &format!("/showtimes/{draft}")).await["showtimeId"], published["showtimeId"]);
    }
}

#[tokio::test(start_paused = true)]
async fn unused_sale_moves_with_its_settings() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let by_hand =
        json!({"sale": {"opensAt": null, "method": "passthrough", "holdSeconds": 77, "limitByAddress": true}});
    let old = crowded(&world, &token, &with(&body, by_hand)).await;
    let tell = async |method: &str, call: &str, body: Value| {
        let answer = world.call(method, &format!("/showtimes/{old}/{call}")).token(&token).json(body).send().await;
        answer.expect(StatusCode::OK)
    };
    tell("POST", "blocks", json!({"seats": ["Circle-A-1"], "reason": "press"})).await;
    tell("PATCH", "prices", json!({"prices": {"Stalls": eur(9_000)}})).await;
    let child = json!({"name": "Child", "prices": {"Stalls": eur(2_000)}});
    let types = tell("POST", "ticket-types", json!({"version": 0, "items": [child]})).await;
    let code = tell("POST", "promo-codes", json!({"code": "KIDS", "unlocksTicketType": 1, "maxUses": 5})).await;
    world.post(&format!("/showtimes/{old}/queue/open")).token(&token).send().await.expect(StatusCode::OK);
    let before = read(&world, &token, &format!("/showtimes/{old}")).await;

    // The new group is unreachable, so the move stops after closing the old sale. A retry resumes from there.
    world.cluster.unreachable_groups.lock().insert(GroupId(2));
    assert!(choose(&world, &token, &old, true, "move").await.status.is_server_error());
    world.cluster.unreachable_groups.lock().clear();
    // The gateway fails fast until it has reached the group again.
    choose(&world, &token, &old, true, "move").await;
    world.advance(Duration::from_secs(5)).await;
    let moved = choose(&world, &token, &old, true, "move").await.expect(StatusCode::OK);
    assert_eq!([&moved["group"], &moved["own"], &moved["others"]], [&json!(2), &json!(true), &json!(0)]);
    assert_eq!(choose(&world, &token, &old, true, "move").await.expect(StatusCode::OK), moved);
    let new = moved["showtimeId"].as_str().unwrap();
    assert_eq!(choose(&world, &token, &old, true, "again").await.expect(StatusCode::OK), moved);

    let after = read(&world, &token, &format!("/showtimes/{new}")).await;
    for member in
        ["/eventId", "/startsAt", "/prices", "/state", "/sale/holdSeconds", "/sale/limitByAddress", "/sale/closesAt"]
    {
        assert_eq!(after.pointer(member).unwrap(), before.pointer(member).unwrap(), "{member}");
    }
    assert_eq!(read(&world, &token, &format!("/showtimes/{new}/ticket-types")).await, types);
    assert_eq!(read(&world, &token, &format!("/showtimes/{new}/promo-codes")).await["items"], json!([code]));
    assert_eq!(world.actual_seats(new)["states"]["Circle-A-1"], "blocked");
    let mut buyer = Browser::new(&world);
    assert!(buyer.open(&format!("/showtimes/{old}")).await.contains(new), "the old page leads to the new one");
    hold(&world, new, json!({"seats": ["Stalls-A-1"]})).await.1.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn live_sale_is_not_moved() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let live = crowded(&world, &token, &planned(&world, &token).await).await;
    let mut ann = signed_in(&world, "Theatre Royal").await;
    let terms = format!("/organiser/showtimes/{live}/sale");
    assert!(ann.open(&terms).await.contains("Its page will get a new URL"));
    hold(&world, &live, json!({"seats": ["Stalls-A-1"]})).await.1.expect(StatusCode::CREATED);
    assert!(ann.submit(&format!("{terms}/rush"), &[("rush", "yes")]).await.contains("customers have already joined"));
    choose(&world, &token, &live, true, "move").await.expect_problem(409, "cannot_move");
    hold(&world, &live, json!({"seats": ["Stalls-A-2"]})).await.1.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn organiser_requests_dedicated_group_in_form() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let old = crowded(&world, &token, &planned(&world, &token).await).await;
    let mut ann = signed_in(&world, "Theatre Royal").await;
    let terms = format!("/organiser/showtimes/{old}/sale");
    ann.open(&terms).await;
    let page = ann.submit(&format!("{terms}/rush"), &[("rush", "yes")]).await;
    assert!(
        page.contains("This performance now has dedicated capacity.")
            && page.contains("Release dedicated capacity")
            && !page.contains(&old)
    );
}

#[tokio::test(start_paused = true)]
async fn refused_move_leaves_sale_unchanged() {
    for (sale, state) in [
        (json!({"opensAt": "2026-11-20T09:00:00Z"}), "open"),
        (json!({"opensAt": "2026-12-10T09:00:00Z"}), "scheduled"),
        (json!({"opensAt": null}), "scheduled"),
    ] {
        let world = World::new().with_public_url(ORIGIN);
        let token = world.organizer().await;
        let id = crowded(&world, &token, &with(&planned(&world, &token).await, json!({"sale": sale}))).await;
        let before = read(&world, &token, &format!("/showtimes/{id}")).await;
        // The first commands store the intent and close the sale. The third would schedule the successor.
        *world.cluster.injected_fault.lock() = Some((2, InjectedFault::ShortOfMemory));
        choose(&world, &token, &id, true, "move").await.expect_problem(503, "short_of_memory");
        let after = read(&world, &token, &format!("/showtimes/{id}")).await;
        assert_eq!((&after, &after["state"]), (&before, &json!(state)));
        choose(&world, &token, &id, true, "move").await.expect_problem(409, "cannot_move");
        assert_eq!(choose(&world, &token, &id, true, "another").await.expect(StatusCode::OK)["group"], 2);
    }
}

#[tokio::test(start_paused = true)]
async fn cancellation_releases_dedicated_group() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let hot = created(&world, &token, &with(&planned(&world, &token).await, json!({"ownGroup": true}))).await;
    assert_eq!(read(&world, &token, &format!("/showtimes/{hot}/group")).await["own"], true);
    let cancel =
        world.post(&format!("/showtimes/{hot}/cancel")).token(&token).key("off").json(json!({"reason": "rain"}));
    assert!(cancel.send().await.status.is_success());
    assert_eq!(read(&world, &token, &format!("/showtimes/{hot}/group")).await["own"], false);
    choose(&world, &token, &hot, true, "again").await.expect_problem(409, "cannot_move");
}

/// An open sale that shares its group.
struct CrowdedSale {
    world: World,
    token: String,
    /// The id that the sale has before it moves.
    old: String,
    event: String,
}

/// The settings that only a showtime's shard stores, as the subpaths that return them.
const SHARD_SETTINGS: [&str; 4] = ["transfer", "returns", "waitlist", "blocks"];

impl CrowdedSale {
    async fn open() -> Self {
        let world = World::new().with_public_url(ORIGIN);
        let token = world.organizer().await;
        let body = planned(&world, &token).await;
        let old = crowded(&world, &token, &body).await;
        Self { world, token, old, event: text(&body["eventId"]) }
    }

    /// Sends a staff request such as `PATCH prices` to the old id.
    async fn change(&self, gateway: &World, call: &str, body: Value) -> Value {
        gateway.ok(&self.token, &call.replacen(' ', &format!(" /showtimes/{}/", self.old), 1), body).await
    }

    /// Changes every setting that only the shard stores.
    async fn customise(&self) {
        let account = json!({"accountHolder": "Theatre Royal", "iban": "DE89370400440532013000"});
        self.world.ok(&self.token, "PATCH /seller", account).await;
        for (call, body) in [
            ("POST transfer", json!({"days": 7, "until": "2026-12-20T00:00:00Z"})),
            ("PATCH returns", json!({"until": "2026-12-21T00:00:00Z"})),
            ("PATCH waitlist", json!({"offerSeconds": 777})),
            ("POST blocks", json!({"seats": ["Circle-A-1"], "reason": "press"})),
            ("PATCH sale", json!({"limitByAddress": true})),
            ("POST queue/message", json!({"text": "Doors open at six"})),
        ] {
            self.change(&self.world, call, body).await;
        }
    }

    async fn settings(&self, gateway: &World, id: &str) -> Vec<Value> {
        let showtime = read(gateway, &self.token, &format!("/showtimes/{id}")).await;
        let queue = read(gateway, &self.token, &format!("/showtimes/{id}/queue")).await;
        let mut settings = vec![showtime["sale"].clone(), showtime["state"].clone(), queue["message"].clone()];
        for path in SHARD_SETTINGS {
            let mut body = read(gateway, &self.token, &format!("/showtimes/{id}/{path}")).await;
            body.as_object_mut().unwrap().remove("showtimeId");
            settings.push(body);
        }
        settings
    }

    async fn relocate(&self) -> String {
        let moved = choose(&self.world, &self.token, &self.old, true, "move").await.expect(StatusCode::OK);
        assert_ne!(moved["showtimeId"], self.old);
        text(&moved["showtimeId"])
    }

    /// Starts a move that fails after `commands` commands. Returns whether the move was interrupted.
    async fn interrupt_move(&self, commands: u32, fault: InjectedFault) -> bool {
        *self.world.cluster.injected_fault.lock() = Some((commands, fault));
        choose(&self.world, &self.token, &self.old, true, "move").await;
        self.world.cluster.injected_fault.lock().take().is_none()
    }

    /// Starts another gateway, and lets it look for interrupted moves once.
    async fn recover(&self) -> World {
        let other = self.world.another_gateway();
        let gateway = other.gateway.clone();
        let task = tokio::spawn(async move { gateway.finish_jobs().await });
        tokio::task::yield_now().await;
        for _ in 0..25 {
            self.world.advance(Duration::from_secs(1)).await;
        }
        task.abort();
        other
    }

    async fn organisation(&self) -> OrganisationId {
        self.world.calls().read(GetShowtimeRecord(self.old.parse().unwrap())).await.unwrap().unwrap().organisation
    }

    /// Stores the intent of an interrupted move as releases before 0.5.0 did, which had no jobs.
    async fn move_intent_to_settings(&self) {
        let cluster = self.world.calls();
        let organisation = self.organisation().await;
        for job in cluster.read(GetJobsFrom(organisation)).await.unwrap() {
            let mut commands = vec![DirectoryCommand::FinishJob(FinishJob { organisation, job: job.number })];
            if let Some(intent) = job.payload.strip_prefix(r#"{"Relocate":"#).and_then(|it| it.strip_suffix('}')) {
                let name = format!("move_{}", self.old);
                let value = Some(Secret(intent.to_owned()));
                commands.push(DirectoryCommand::PutSetting(PutSetting {
                    organisation,
                    name,
                    expected_version: None,
                    value,
                }));
            }
            for (index, command) in (0..).zip(commands) {
                let request = RequestId(u128::from(job.number) << 64 | index);
                cluster.directory(request, command).await.unwrap().outcome().unwrap();
            }
        }
    }

    async fn has_intent(&self) -> bool {
        let organisation = self.organisation().await;
        self.world.calls().read(GetSettings(organisation)).await.unwrap().keys().any(|name| name.starts_with("move_"))
            || !self.world.calls().read(GetJobsFrom(organisation)).await.unwrap().is_empty()
    }
}

#[tokio::test(start_paused = true)]
async fn changes_to_the_old_id_reach_the_new_one_through_any_gateway() {
    let sale = CrowdedSale::open().await;
    // This gateway has just seen the sale under its old id.
    let other = sale.world.another_gateway();
    read(&other, &sale.token, &format!("/showtimes/{}", sale.old)).await;
    let new = sale.relocate().await;

    sale.change(&other, "PATCH prices", json!({"prices": {"Stalls": eur(9_000)}})).await;
    sale.change(&other, "POST blocks", json!({"seats": ["Stalls-A-1"], "reason": "press"})).await;
    sale.change(&sale.world, "PATCH entry", json!({"admits": "invited"})).await;
    sale.change(&sale.world, "POST cancel", json!({"reason": "storm"})).await;

    let fresh = sale.world.another_gateway();
    let showtime = read(&fresh, &sale.token, &format!("/showtimes/{new}")).await;
    assert!(showtime["prices"].to_string().contains("9000"), "{showtime}");
    assert_eq!(showtime["cancellation"]["reason"], "storm");
    assert_eq!(read(&fresh, &sale.token, &format!("/showtimes/{new}/entry")).await["admits"], "invited");
    assert_eq!(fresh.actual_seats(&new)["states"]["Stalls-A-1"], "blocked");
}

#[tokio::test(start_paused = true)]
async fn buyers_reach_the_sale_by_its_old_id() {
    let sale = CrowdedSale::open().await;
    let other = sale.world.another_gateway();
    let path = format!("/showtimes/{}", sale.old);
    read(&other, &sale.token, &format!("{path}/queue")).await;
    let new = sale.relocate().await;
    // The moving gateway has a fresh status of the closed sale, which the fast path must not serve.
    assert_eq!(read(&sale.world, &sale.token, &format!("{path}/queue")).await["state"], "open");

    sale.world.advance(Duration::from_secs(10)).await;
    assert_eq!(read(&other, &sale.token, &path).await["showtimeId"], new);
    let (guest, held) = hold(&other, &sale.old, json!({"seats": ["Stalls-A-1"]})).await;
    let order = json!({"holdId": held.expect(StatusCode::CREATED)["holdId"], "email": "ann@example.org"});
    let order = other.ok(&guest, "POST /orders", order).await;
    assert_eq!(order["showtimeId"], new);
    let listed = read(&other, &sale.token, &format!("/orders?showtimeId={}", sale.old)).await;
    assert_eq!(listed["items"][0]["orderId"], order["orderId"]);
    let figures = read(&other, &sale.token, &format!("/api/v1/figures?showtimeIds={}", sale.old)).await;
    assert_eq!(figures["items"][0]["showtimeId"], new);

    let mut browser = Browser::new(&sale.world);
    browser.open(&path).await.expect(200, "seats");
    // A form that was loaded before the move still names the old id.
    let form = browser.fill(&format!("/showtimes/{new}/hold"), &[("seats", "Stalls-B-1")]);
    browser.send("POST", &format!("{path}/hold"), form).await;
    assert_eq!(other.actual_seats(&new)["states"]["Stalls-B-1"], "held");
}

#[tokio::test(start_paused = true)]
async fn api_keys_and_access_codes_follow_the_move() {
    let sale = CrowdedSale::open().await;
    let world = &sale.world;
    let old = &sale.old;
    let key = json!({"name": "Shop", "scopes": ["reports"], "expiresAt": "2027-01-01T00:00:00Z", "showtimeIds": [old]});
    let key = text(&world.ok(&sale.token, "POST /api-keys", key).await["key"]);
    let scanner = text(&sale.change(world, "POST scanners", json!({"door": "North"})).await["key"]);
    sale.change(world, "POST blocks", json!({"seats": ["Circle-A-1"], "reason": "press", "channel": "press"})).await;
    let code = sale.change(world, "POST channels/press/codes", json!({})).await["code"].take();
    let new = sale.relocate().await;

    for id in [old, &new] {
        assert_eq!(world.result(&key, &format!("GET /showtimes/{id}/report")).await, "200");
        assert_eq!(world.result(&scanner, &format!("GET /showtimes/{id}/arrivals")).await, "200");
    }
    let unrelated = created(world, &sale.token, &planned(world, &sale.token).await).await;
    let refused = world.api(&key, &format!("GET /showtimes/{unrelated}/report"), Value::Null).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN);
    assert_eq!(read(world, &sale.token, &format!("/showtimes/{new}/scanners")).await["items"][0]["door"], "North");
    hold(world, &new, json!({"seats": ["Circle-A-1"], "code": code})).await.1.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn lists_omit_the_old_id() {
    let sale = CrowdedSale::open().await;
    let new = sale.relocate().await;
    let event = read(&sale.world, &sale.token, &format!("/events/{}", sale.event)).await.to_string();
    assert!(event.contains(&new) && !event.contains(&sale.old), "{event}");
    let mut ann = signed_in(&sale.world, "Theatre Royal").await;
    for path in ["/organiser".to_owned(), format!("/organiser/showtimes/{new}/guests")] {
        let page = ann.open(&path).await;
        assert!(page.contains(&new) && !page.contains(&sale.old), "{}", page.html);
    }
}

#[tokio::test(start_paused = true)]
async fn another_gateway_finishes_a_move_that_was_interrupted_at_any_step() {
    for (is_in_settings, fault) in
        [true, false].into_iter().flat_map(|it| [(it, InjectedFault::LostReply), (it, InjectedFault::NoLeader)])
    {
        // If the first command fails, the move has not begun.
        for commands in u32::from(fault == InjectedFault::NoLeader).. {
            let sale = CrowdedSale::open().await;
            sale.customise().await;
            let before = sale.settings(&sale.world, &sale.old).await;
            if !sale.interrupt_move(commands, fault).await {
                assert!(commands >= 10, "the move took only {commands} commands");
                break;
            }
            if is_in_settings {
                sale.move_intent_to_settings().await;
            }
            let other = sale.recover().await;
            let group = read(&other, &sale.token, &format!("/showtimes/{}/group", sale.old)).await;
            assert_eq!([&group["group"], &group["own"]], [&json!(2), &json!(true)], "{fault:?} after {commands}");
            assert_eq!(sale.settings(&other, &text(&group["showtimeId"])).await, before, "{fault:?} after {commands}");
            assert!(!sale.has_intent().await, "{fault:?} after {commands}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn settings_are_copied_after_the_controller_has_activated_the_successor() {
    let sale = CrowdedSale::open().await;
    sale.customise().await;
    let before = sale.settings(&sale.world, &sale.old).await;
    // The successor exists in its shard and has the blocked seats. The controller would activate it like this.
    assert!(sale.interrupt_move(7, InjectedFault::NoLeader).await);
    sale.move_intent_to_settings().await;
    let cluster = sale.world.calls();
    let unfinished = cluster.read(GetProvisioning).await.unwrap();
    let showtime = unfinished[0].showtime;
    let activate = DirectoryCommand::ActivateShowtime(ActivateShowtime { showtime, expected_version: None });
    cluster.directory(RequestId(u128::MAX - 1), activate).await.unwrap().outcome().unwrap();

    let other = sale.recover().await;
    assert_eq!(sale.settings(&other, &showtime.to_string()).await, before);
}

#[tokio::test(start_paused = true)]
async fn change_during_an_interrupted_move_reaches_the_new_id() {
    // The move stops after closing the sale, or after scheduling its successor.
    for commands in [2, 3] {
        let sale = CrowdedSale::open().await;
        assert!(sale.interrupt_move(commands, InjectedFault::NoLeader).await);
        let other = sale.world.another_gateway();
        sale.change(&other, "PATCH entry", json!({"admits": "invited"})).await;
        let showtime = read(&other, &sale.token, &format!("/showtimes/{}", sale.old)).await;
        assert_eq!([&showtime["group"], &showtime["state"]], [&json!(2), &json!("open")]);
        let entry = format!("/showtimes/{}/entry", text(&showtime["showtimeId"]));
        assert_eq!(read(&other, &sale.token, &entry).await["admits"], "invited");
    }
}

#[tokio::test(start_paused = true)]
async fn interrupted_move_is_abandoned_if_the_sale_can_no_longer_move() {
    // A change of the entry rules finishes a job first, but overtakes an intent in the settings.
    for (has_buyer, is_in_settings) in [(true, false), (true, true), (false, true)] {
        let sale = CrowdedSale::open().await;
        // The intent is stored, but the sale is still open.
        assert!(sale.interrupt_move(1, InjectedFault::NoLeader).await);
        if is_in_settings {
            sale.move_intent_to_settings().await;
        }
        if has_buyer {
            let other = sale.world.another_gateway();
            hold(&other, &sale.old, json!({"seats": ["Stalls-A-1"]})).await.1.expect(StatusCode::CREATED);
        } else {
            sale.change(&sale.world.another_gateway(), "PATCH entry", json!({"admits": "invited"})).await;
        }
        assert!(sale.has_intent().await);
        let other = sale.recover().await;
        let showtime = read(&other, &sale.token, &format!("/showtimes/{}", sale.old)).await;
        assert_eq!([&showtime["showtimeId"], &showtime["state"]], [&json!(sale.old), &json!("open")]);
        assert!(!sale.has_intent().await);
    }
}

#[tokio::test(start_paused = true)]
async fn unmoved_sale_does_not_depend_on_the_directory() {
    let sale = CrowdedSale::open().await;
    hold(&sale.world, &sale.old, json!({"seats": ["Stalls-A-1"]})).await.1.expect(StatusCode::CREATED);
    sale.world.cluster.unreachable_groups.lock().insert(GroupId::DIRECTORY);
    sale.world.advance(Duration::from_secs(20)).await;
    let started = tokio::time::Instant::now();
    for seat in ["Stalls-A-2", "Stalls-A-3", "Stalls-B-1"] {
        hold(&sale.world, &sale.old, json!({"seats": [seat]})).await.1.expect(StatusCode::CREATED);
    }
    assert!(started.elapsed() < Duration::from_secs(1), "the holds took {:?}", started.elapsed());
    assert!(sale.world.cluster.unanswered_requests.load(Ordering::SeqCst) > 0);
}
