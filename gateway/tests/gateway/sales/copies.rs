//! A copy keeps everything with its times moved, except what the review step lists.

use super::runs::{HOUR, add_date, all_differences, open};
use crate::support::browser::{ORIGIN, signed_in};
use crate::support::performance::Performance;
use crate::support::shop::{lines, text};
use crate::support::{START, World, eur};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::convert::time::time_text;
use vestibule_engine::{
    CategoryId, ChangeSettings, EntryWindow, Gate, LEVEL_MAX, Method, Millis, Patch, SaleAudience, SalePhase,
    SettingsChange, ShardCommand, ShowtimeId, ShowtimeSettings, Timestamp, TransferPolicy,
};

const DAY: u64 = 24 * 3_600_000;

/// SplitMix64.
struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: u32) -> u32 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ mixed >> 31) % u64::from(bound)) as u32
    }

    fn flag(&mut self) -> bool {
        self.below(2) == 0
    }

    fn count(&mut self) -> u32 {
        1 + self.below(20)
    }

    fn maybe<T>(&mut self, make: impl FnOnce(&mut Self) -> T) -> Option<T> {
        (self.below(3) > 0).then(|| make(self))
    }

    fn span(&mut self) -> Millis {
        Millis::from_secs(60 + u64::from(self.below(600)))
    }

    /// A time on this day after the start of the test.
    fn time(&mut self, day: u64) -> Timestamp {
        Timestamp(START + day * DAY + u64::from(self.below(12 * 60)) * 60_000)
    }

    fn gate(&mut self) -> Gate {
        let admits =
            [SaleAudience::Anybody, SaleAudience::Confirmed, SaleAudience::Invited][self.below(3) as usize].clone();
        Gate { admits, needs_work: self.flag() }
    }

    /// The performance is on day 36.
    fn change(&mut self, it: &mut ShowtimeSettings) {
        it.method = [Method::Fifo, Method::Draw, Method::Passthrough][self.below(3) as usize];
        it.prequeue_at = self.maybe(|dice| dice.time(2)).filter(|_| it.method != Method::Passthrough);
        it.opens_at = Some(self.time(3));
        it.closes_at = Some(self.time(35));
        it.rate_per_minute = self.count();
        it.active_max = self.count();
        it.claim_ttl = self.span();
        it.session_ttl = self.span();
        it.hold_ttl = self.span();
        it.hold_total_max = Millis(it.hold_ttl.0 + self.span().0);
        it.payment_ttl = self.span();
        it.seats_per_hold_max = self.count();
        it.seats_per_buyer_max = self.count();
        it.counts_addresses = self.flag();
        it.prevent_orphans = self.flag();
        it.area_capacities[0] = 20 + self.count();
        it.area_blocks[0] = self.below(5);
        Gate { admits: it.admits, needs_work: it.needs_work } = self.gate();
        it.message = self.maybe(|dice| format!("Door {}", dice.count()));
        it.phase_name = self.maybe(|_| "Presale".to_owned()).unwrap_or_default();
        for number in 0..self.below(4) {
            it.phases.push(SalePhase {
                name: format!("Phase {number}"),
                starts_at: self.time(5 + u64::from(number)),
                gate: self.maybe(Self::gate),
                prices: BTreeMap::from_iter(self.maybe(|dice| (CategoryId(0), i64::from(dice.count()) * 100))),
                seats_per_buyer_max: self.maybe(Self::count),
                rate_per_minute: self.maybe(Self::count),
            });
        }
        for day in 36..36 + u64::from(self.below(3)) {
            let from = self.time(day);
            it.windows.push(EntryWindow {
                from,
                until: from + self.span(),
                categories: BTreeSet::from([CategoryId(1)]),
            });
        }
        it.transfers_until = self.maybe(|dice| dice.time(30));
        it.transfer_days = it.transfers_until.map(|_| self.count());
        it.returns_until = self.maybe(|dice| dice.time(31));
        it.returns_need_waitlist = it.returns_until.is_some() && self.flag();
        it.waitlist = self.flag();
        it.offer_ttl = self.maybe(|dice| Millis(dice.span().0 * 60));
        it.is_waitlist_open = self.flag();
        it.pass_transfers = [TransferPolicy::Always, TransferPolicy::Never, TransferPolicy::FromHours(self.count())]
            [self.below(3) as usize];
        it.code_hours = self.maybe(Self::count);
        it.checks_names = it.pass_transfers == TransferPolicy::Never && self.flag();
    }
}

pub(super) fn settings_of(it: &Performance, id: &str) -> ShowtimeSettings {
    it.world.cluster.settings(id.trim_start_matches("/showtimes/").parse().unwrap()).settings
}

/// Adds to every number that is a time, so that a new setting with a time is expected to move too.
fn postpone(value: &mut Value, span: u64) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|it| postpone(it, span)),
        Value::Object(fields) => fields.values_mut().for_each(|it| postpone(it, span)),
        _ => {
            if let Some(at) = value.as_u64().filter(|at| *at >= START) {
                *value = json!(at + span);
            }
        }
    }
}

/// All settings as JSON. Each sale hashes its shared code differently.
fn comparable(mut settings: ShowtimeSettings) -> Value {
    settings.shared_code.iter_mut().for_each(|code| code.fingerprint = 0);
    serde_json::to_value(settings).unwrap()
}

/// Adds a sale for 26 December that opens on 1 December, and makes it the newest.
async fn add_unopened_sale(it: &mut Performance) {
    it.body["startsAt"] = json!("2026-12-26T19:30:00Z");
    it.body["sale"] = json!({"opensAt": "2026-12-01T09:00:00Z", "method": "passthrough"});
    it.sales = vec![text(&it.ok("POST /showtimes", it.body.clone()).await["showtimeId"])];
}

async fn random_sale(dice: &mut Dice) -> Performance {
    let mut it = open().await;
    add_unopened_sale(&mut it).await;
    let mut types = Vec::new();
    for number in 0..dice.below(4) {
        let ends_at = dice.maybe(|dice| time_text(dice.time(10)));
        types.push(json!({
            "name": format!("Type {number}"), "prices": {"Stalls": eur(i64::from(dice.count()))},
            "quota": dice.maybe(Dice::count), "endsAt": ends_at, "tier": dice.maybe(Dice::flag),
        }));
    }
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": types})).await;
    for number in 0..dice.below(3) {
        let ends_at = dice.maybe(|dice| time_text(dice.time(12)));
        let code = json!({
            "code": format!("CODE{number}"), "percentOff": dice.count(), "endsAt": ends_at,
            "maxUses": dice.maybe(Dice::count), "maxTickets": dice.maybe(Dice::count),
        });
        it.ok("POST ~/promo-codes", code).await;
    }
    if dice.flag() {
        it.ok("PATCH ~/shared-code", json!({"code": "MEMBERS", "maxOrders": dice.maybe(Dice::count)})).await;
    }
    if dice.flag() {
        it.ok("PATCH ~/tax", json!({"rate": "7"})).await;
        it.ok("POST ~/blocks", json!({"seats": ["Stalls-B-1"], "reason": "Sponsor", "channel": "bank"})).await;
    }
    let showtime: ShowtimeId = it.sales[0].parse().unwrap();
    let before = settings_of(&it, &it.sales[0]);
    let mut after = before.clone();
    dice.change(&mut after);
    let change = SettingsChange::Showtime(Patch::between(&before, &after));
    let command = ShardCommand::ChangeSettings(Box::new(ChangeSettings { showtime, change }));
    it.world.calls().shard_idempotent(showtime.group(), command).await.unwrap().outcome().unwrap();
    it
}

/// The promo codes without their ends, and the holds.
async fn codes_and_holds(it: &Performance, path: &str) -> [Vec<String>; 2] {
    let codes = it.get(&format!("{path}/promo-codes")).await;
    let blocks = it.get(&format!("{path}/blocks")).await;
    [
        lines(&codes["items"], &["/code", "/percentOff", "/maxUses", "/maxTickets"]),
        lines(&blocks["items"], &["/reason", "/channel", "/seats"]),
    ]
}

#[tokio::test(start_paused = true)]
async fn random_settings_survive_a_copy_and_a_replacement() {
    for seed in 0..16 {
        let dice = &mut Dice(seed);
        let mut it = random_sale(dice).await;
        let original = settings_of(&it, &it.sales[0]);
        let others = codes_and_holds(&it, "~").await;

        // The clocks do not change within these days.
        let span = u64::from(1 + dice.below(60)) * DAY;
        let starts_at = Timestamp(START + 36 * DAY + 21 * DAY / 48 + span);
        let copy = text(&it.ok("POST ~/copy", json!({"startsAt": time_text(starts_at)})).await["showtimeId"]);
        let copy = format!("/showtimes/{copy}");
        it.ok(&format!("POST {copy}/publish"), json!({})).await;
        let mut expected = comparable(original.clone());
        postpone(&mut expected, span);
        assert_eq!(comparable(settings_of(&it, &copy)), expected, "the copy of seed {seed}");
        assert_eq!(codes_and_holds(&it, &copy).await, others, "the copy of seed {seed}");

        let [prequeue_at, opens_at] = [original.prequeue_at, original.opens_at].map(|at| at.map(time_text));
        it.body["sale"] = json!({"prequeueAt": prequeue_at, "opensAt": opens_at});
        it.replace().await;
        assert_eq!(settings_of(&it, &it.sales[1]), original, "the replacement of seed {seed}");
        assert_eq!(codes_and_holds(&it, "~").await, others, "the replacement of seed {seed}");
        it.world.cluster.audit();
    }
}

/// A sale that has had a presale with a lower price and limit, an early bird, and two promo codes, of which staff ended one.
async fn past_presale(world: World) -> Performance {
    let mut it = Performance::open(world.with_public_url(ORIGIN)).await;
    add_unopened_sale(&mut it).await;
    let general = json!({
        "name": "General sale", "startsAt": "2026-12-03T09:00:00Z", "entry": {"admits": "anybody"},
        "prices": {"Stalls": eur(6_000)}, "maxSeatsPerBuyer": 8,
    });
    let early = json!({"name": "Early", "prices": {"Stalls": eur(900)}, "endsAt": "2026-12-04T09:00:00Z"});
    for (route, body) in [
        ("PATCH ~/entry", json!({"admits": "invited"})),
        ("PATCH ~/shared-code", json!({"code": "MEMBERS"})),
        ("POST ~/invitation-codes", json!({"codes": ["PERSONAL-1"]})),
        ("POST ~/phases", json!({"currentName": "Presale", "upcoming": [general]})),
        ("POST ~/ticket-types", json!({"version": 0, "items": [early]})),
        ("POST ~/promo-codes", json!({"code": "EXPIRED", "percentOff": 10, "endsAt": "2026-12-05T09:00:00Z"})),
        ("POST ~/promo-codes", json!({"code": "LEAKED", "percentOff": 90})),
    ] {
        it.ok(route, body).await;
    }
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let end = format!("/organiser/showtimes/{}/pricing/code", it.sales[0]);
    staff.send("POST", &end, "key=end&edited=LEAKED&end=1".to_owned()).await;
    it.world.advance(20 * 24 * HOUR).await;
    it.world.cluster.raise_to(LEVEL_MAX);
    assert_eq!(settings_of(&it, &it.sales[0]).phase_name, "General sale");
    it
}

/// Copies the newest sale to the next year in the wizard. Returns the draft's id and its review step.
async fn review_next_year(it: &Performance) -> (String, String) {
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let draft = text(&it.ok("POST ~/copy", json!({"startsAt": []})).await["showtimeId"]);
    for (step, typed) in [("show", ("date", "2027-12-26T19:30")), ("schedule", ("opens", "2027-11-01T09:00"))] {
        let page = format!("/organiser/drafts/{draft}/{step}");
        staff.open(&page).await;
        assert_eq!(staff.submit_as_shown(&page, &[typed]).await.status, 200);
    }
    let review = staff.open(&format!("/organiser/drafts/{draft}/review")).await.html.clone();
    (draft, review)
}

#[tokio::test(start_paused = true)]
async fn copy_of_a_past_sale_begins_with_its_presale() {
    let it = past_presale(World::new()).await;
    let (copy, review) = review_next_year(&it).await;
    for shown in
        ["Personal access codes", "Promo codes that were ended", "not everyone can buy", "EXPIRED", "3 November"]
    {
        assert!(review.contains(shown), "{shown}: {review}");
    }
    assert!(!review.contains("everyone can choose seats") && !review.contains("no record"), "{review}");

    let path = format!("/showtimes/{copy}");
    it.ok(&format!("POST {path}/publish"), json!({})).await;
    let settings = settings_of(&it, &copy);
    assert_eq!((&*settings.phase_name, &settings.admits), ("Presale", &SaleAudience::Invited));
    assert_eq!((settings.prices[0].amount, settings.seats_per_buyer_max), (5_000, 6));
    assert_eq!(time_text(settings.phases[0].starts_at), "2027-11-03T09:00:00Z");
    assert_eq!(settings.types[0].limits.until.map(time_text).unwrap(), "2027-11-04T09:00:00Z");
    let codes = it.get(&format!("{path}/promo-codes")).await;
    assert_eq!(lines(&codes["items"], &["/code", "/endsAt"]), ["EXPIRED 2027-11-05T09:00:00Z"]);
    for (code, is_valid) in [("members", true), ("PERSONAL-1", false)] {
        let entered = it.world.api(&it.world.guest().await, &format!("POST {path}/entry"), json!({"code": code})).await;
        assert_eq!(entered.status.is_success(), is_valid, "{code}");
    }
}

#[tokio::test(start_paused = true)]
async fn review_says_that_an_older_sale_has_no_record_of_its_presale() {
    let it = past_presale(World::at_level(6)).await;
    let (copy, review) = review_next_year(&it).await;
    assert!(review.contains("no record") && review.contains("Start with a presale"), "{review}");
    assert!(!review.contains("not everyone can buy"), "{review}");
    it.ok(&format!("POST /showtimes/{copy}/publish"), json!({})).await;
    assert_eq!(it.get(&format!("/showtimes/{copy}/promo-codes")).await["items"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn date_added_to_a_running_sale_is_in_its_current_phase_with_the_chosen_price() {
    let it = past_presale(World::new()).await;
    for (starts_at, chosen, price) in
        [("2026-12-27T19:30:00Z", None, 6_000), ("2026-12-28T19:30:00Z", Some(7_000), 7_000)]
    {
        let copy = text(&it.ok("POST ~/copy", json!({"startsAt": starts_at})).await["showtimeId"]);
        if let Some(amount) = chosen {
            let prices = json!({"prices": {"Stalls": eur(amount), "Circle": eur(2_500)}});
            it.ok(&format!("PATCH /showtimes/{copy}"), prices).await;
        }
        it.ok(&format!("POST /showtimes/{copy}/publish"), json!({})).await;
        let settings = settings_of(&it, &copy);
        assert_eq!((settings.admits, settings.prices[0].amount), (SaleAudience::Anybody, price));
    }
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn copy_that_replaces_its_original_does_not_return_to_the_presale() {
    let it = past_presale(World::new()).await;
    it.ok("PATCH ~/prices", json!({"prices": {"Stalls": eur(6_500)}})).await;
    let copy = text(&it.ok("POST ~/copy", json!({"startsAt": it.body["startsAt"]})).await["showtimeId"]);
    let published = it.ok(&format!("POST /showtimes/{copy}/publish"), json!({"replaces": it.sales})).await;

    let settings = settings_of(&it, &text(&published["showtimeId"]));
    assert_eq!((&*settings.phase_name, &settings.admits), ("General sale", &SaleAudience::Anybody));
    assert_eq!((settings.prices[0].amount, settings.seats_per_buyer_max), (6_500, 8));
}

#[tokio::test(start_paused = true)]
async fn opening_of_an_unopened_sale_moves_with_the_date() {
    let mut it = open().await;
    add_unopened_sale(&mut it).await;
    let copy = text(&it.ok("POST ~/copy", json!({"startsAt": []})).await["showtimeId"]);
    let path = format!("/showtimes/{copy}");
    assert_eq!(it.get(&path).await["sale"]["opensAt"], Value::Null);
    let dated = it.ok(&format!("PATCH {path}"), json!({"startsAt": "2028-12-26T15:00:00Z"})).await;
    assert_eq!(dated["sale"]["opensAt"], "2028-12-01T09:00:00Z");
}

#[tokio::test(start_paused = true)]
async fn promo_code_that_ends_before_the_opening_is_a_conflict() {
    let mut it = open().await;
    add_unopened_sale(&mut it).await;
    it.ok("POST ~/promo-codes", json!({"code": "EARLY", "percentOff": 10, "endsAt": "2026-12-02T09:00:00Z"})).await;
    let response = it.send("PATCH ~/sale", json!({"opensAt": "2026-12-03T09:00:00Z"})).await;
    let warning = "the end of a promo code (2026-12-02T09:00:00Z) is not after the sale opens";
    assert_eq!(response.header("vestibule-warning"), warning);
}

#[tokio::test(start_paused = true)]
async fn code_that_was_ended_on_all_dates_is_not_copied_from_any() {
    let mut it = open().await;
    it.ok("POST ~/promo-codes", json!({"code": "LEAKED", "percentOff": 90})).await;
    let other = add_date(&it, "2026-12-26T19:30:00Z").await;
    let ended = json!({"code": "LEAKED", "percentOff": 90, "endsAt": time_text(Timestamp(START))});
    it.ok("POST ~/promo-codes", ended).await;
    it.world.advance(HOUR).await;
    it.ok("POST ~/copy-settings", all_differences(&it).await).await;
    assert_eq!(it.get("~/differences").await["items"], json!([]));

    it.sales.push(other.replace("/showtimes/", ""));
    let copy = add_date(&it, "2027-01-26T19:30:00Z").await;
    assert_eq!(it.get(&format!("{copy}/promo-codes")).await["items"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn preview_says_that_a_sponsors_hold_needs_a_code_on_each_date() {
    let it = open().await;
    add_date(&it, "2026-12-26T19:30:00Z").await;
    it.ok("POST ~/blocks", json!({"seats": ["Stalls-B-1"], "reason": "Sponsor", "channel": "bank"})).await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let page = staff.open(&format!("/organiser/showtimes/{}/dates", it.sales[0])).await;
    assert!(page.contains("each date needs its own access code"), "{}", page.html);
}
