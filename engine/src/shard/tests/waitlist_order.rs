//! The order of a tour's waitlists, skipped entries, wheelchair spaces, and what is left of an ended entry.

use super::commands::{apply_request, create_with_wheelchair_space, script};
use super::*;

const FRONT: &str = "A1 A2 A3 A4 A5 A6 A7 A8";

/// A tour with two dates, whose front rows are blocked and whose waitlists are open. Its round calls one buyer at a time.
fn tour(bounds: Bounds, round: &str) -> World {
    let mut world = World::with_bounds(bounds);
    script(&mut world, &format!("0s org tour create {round} room=1"));
    for date in ["date1", "date2"] {
        script(
            &mut world,
            &format!(
                "0s org sale fifo waitlist=yes on={date}; 0s org block {FRONT} on={date}; 0s org tour join on={date}; \
                 0s org offers 600s open on={date}"
            ),
        );
    }
    world
}

fn entry(world: &World, who: &str, date: &str) -> Option<WaitlistView> {
    world.shard.waitlist_entry_of(parse_showtime(date), user_id(who)).map(|it| it.view)
}

/// The position of each buyer's entry, or else `offered` or `gone`.
fn positions(world: &World, buyers: &str, date: &str) -> String {
    let position = |who| match entry(world, who, date).map(|it| it.ahead) {
        Some(Some(ahead)) => (ahead + 1).to_string(),
        Some(None) => "offered".to_owned(),
        None => "gone".to_owned(),
    };
    list(buyers.split(' ').map(position), " ")
}

fn ending(world: &World, counter: u64) -> Option<EntryEnding> {
    world.shard.ended_waitlist_entry(OfferId::new(GROUP, counter)).map(|it| it.ending)
}

/// The buyers of a round, by place.
fn by_place(world: &World, round: &str) -> Vec<String> {
    let round = &world.shard.showtimes[&parse_showtime(round)];
    let tickets = (1..).map_while(|place| round.queue.ticket_at(place, round.sale().method));
    tickets.map(|number| user_name(round.queue.owner(number).unwrap())).collect()
}

/// Orders the hold with the address that `enter` gives for `mail`.
fn order(world: &mut World, who: &str, hold: u64, mail: &str) {
    let order = PlaceOrder { hold: HoldId::new(GROUP, hold), user: user_id(who), email: format!("{mail}@b.example") };
    apply_request(world, None, ShardCommand::PlaceOrder(order)).unwrap();
}

#[test]
fn entries_rank_by_place_and_the_others_by_arrival() {
    let mut world = tour(Bounds::PRODUCTION, "draw opens=10s");
    script(&mut world, "1s repeat 5 u{} join on=round1; 11s bot enter 1 category=front on=date1");
    script(&mut world, "11s eve enter 1 category=front on=date1; 12s repeat 5 u{} enter 1 category=front on=date1");
    let drawn = by_place(&world, "round1").join(" ");
    assert_ne!(drawn, "u1 u2 u3 u4 u5");
    let all = format!("{drawn} bot eve");
    assert_eq!(positions(&world, &all, "date1"), "1 2 3 4 5 6 7");

    script(&mut world, "13s org restart; 13s org unblock A1 A2 on=date1");
    assert_eq!(positions(&world, &all, "date1"), "offered offered 1 2 3 4 5");
}

#[test]
fn purchase_uses_a_place_up() {
    let mut world = tour(Bounds::PRODUCTION, "fifo");
    script(&mut world, "1s ann join on=round1; 1s bob join on=round1; 1s ann claim on=round1");
    script(&mut world, "2s bob enter 1 category=front on=date1; 2s ann enter 1 category=front on=date1");
    assert_eq!(positions(&world, "ann bob", "date1"), "1 2");

    script(&mut world, "3s ann hold B1 on=date2; 3s ann order h1; 3s ann pay o1 p1 ok 3000");
    script(&mut world, "4s ann enter 1 category=front on=date2; 4s bob enter 1 category=front on=date2");
    assert_eq!(positions(&world, "ann bob", "date1"), "2 1");
    assert_eq!(positions(&world, "ann bob", "date2"), "2 1");
}

#[test]
fn buyer_who_declines_does_not_return_to_the_front() {
    let mut world = tour(Bounds::PRODUCTION, "fifo");
    script(&mut world, "1s repeat 3 u{} join on=round1; 2s repeat 3 u{} enter 1 category=front on=date1");
    script(&mut world, "3s org unblock A1 on=date1; 4s u1 unwait w1; 5s u1 enter 1 category=front on=date1");
    assert_eq!(positions(&world, "u1 u2 u3", "date1"), "2 offered 1");
}

/// In tests a step ranks three entries.
#[test]
fn new_last_round_ranks_the_entries_again_before_any_offer() {
    let mut world = tour(Bounds::SMALL, "fifo");
    script(&mut world, "1s repeat 7 u{} enter 1 category=front on=date1; 2s org tour round draw opens=10s room=1");
    script(&mut world, "3s repeat 7 u{} join on=round2; 10s org unblock A1 on=date1");
    let drawn = by_place(&world, "round2").join(" ");
    assert!(!positions(&world, &drawn, "date1").contains("offered"));

    script(&mut world, "10s org restart; 11s org show due");
    assert_eq!(positions(&world, &drawn, "date1"), "offered 1 2 3 4 5 6");
}

#[test]
fn entries_from_before_the_rule_get_their_places() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    script(&mut world, "0s org raise 6; 0s org tour create fifo room=1; 0s org sale fifo waitlist=yes on=date1");
    script(&mut world, &format!("0s org block {FRONT} on=date1; 0s org tour join on=date1"));
    script(&mut world, "0s org offers 600s open on=date1; 1s ann join on=round1");
    script(&mut world, "2s bot enter 1 category=front on=date1; 2s ann enter 1 category=front on=date1");
    assert_eq!(positions(&world, "ann bot", "date1"), "2 1");

    script(&mut world, "3s org raise 7");
    assert_eq!(positions(&world, "ann bot", "date1"), "1 2");
}

#[test]
fn entry_is_skipped_while_its_owner_has_another_offer() {
    let mut world = tour(Bounds::PRODUCTION, "fifo limit=2");
    script(&mut world, "1s ann enter 2 category=front on=date1; 1s ann enter 2 category=front on=date2");
    script(&mut world, "1s bob enter 2 category=front on=date2; 2s org unblock A1 A2 on=date1");
    script(&mut world, "3s org unblock A1 A2 A3 A4 on=date2; 3s org restart");
    assert_eq!(positions(&world, "ann bob", "date2"), "1 offered");

    script(&mut world, "4s ann unwait w1");
    assert_eq!(positions(&world, "ann bob", "date2"), "offered offered");
}

#[test]
fn entry_over_the_limit_waits_for_the_payment_and_then_ends_with_a_reason() {
    let mut world = tour(Bounds::PRODUCTION, "fifo limit=2");
    script(&mut world, "1s ann enter 2 category=front on=date1; 1s ann enter 2 category=front on=date2");
    script(&mut world, "2s org unblock A1 A2 on=date1; 3s org unblock A1 A2 on=date2; 4s ann order h1");
    assert_eq!(positions(&world, "ann", "date2"), "1");

    script(&mut world, "5s ann pay o1 p1 ok 10000");
    assert_eq!([ending(&world, 1), ending(&world, 2)], [None, Some(EntryEnding::OverLimit)]);
}

#[test]
fn address_limit_is_checked_at_joining_and_before_an_offer() {
    let mut world = tour(Bounds::PRODUCTION, "fifo limit=2");
    script(&mut world, "0s org tour limit limit=2 addresses; 1s eve enter 2 category=front mail=ann on=date1");
    script(&mut world, "1s bob enter 2 category=front on=date1; 2s ann join on=round1; 2s ann claim on=round1");
    script(&mut world, "3s ann hold B1 B2 on=date2");
    order(&mut world, "ann", 1, "ann");
    let refusal = Refusal::AddressLimit { max: 2, taken: 2 };
    assert_eq!(world.run("4s fay enter 1 category=front mail=ann on=date2"), format!("refused: {refusal}"));

    script(&mut world, "5s org unblock A1 A2 on=date1");
    assert_eq!(positions(&world, "eve bob", "date1"), "gone offered");
    assert_eq!(ending(&world, 1), Some(EntryEnding::OverLimit));
}

#[test]
fn address_gets_no_more_offers_than_it_could_order() {
    let mut world = tour(Bounds::PRODUCTION, "fifo limit=2");
    script(&mut world, "0s org tour limit limit=2 addresses; 1s ann enter 2 category=front on=date1");
    script(&mut world, "1s eve enter 2 category=front mail=ann on=date2; 2s org unblock A1 A2 on=date1");
    script(&mut world, "3s org unblock A1 A2 on=date2");
    assert_eq!(positions(&world, "eve", "date2"), "1");

    script(&mut world, "4s ann unwait w1");
    assert_eq!(positions(&world, "eve", "date2"), "offered");
}

#[test]
fn offers_stay_within_the_cap_and_follow_when_it_is_raised() {
    let mut world = tour(Bounds::PRODUCTION, "fifo");
    let set_cap = |world: &mut World, tickets| {
        let change = TourChange::SetCap(parse_showtime("round1").own_queue(), Some(RoundCap::Tickets(tickets)));
        let command = ChangeTour { tour: commands::tours::TOUR, change };
        apply_request(world, None, ShardCommand::ChangeTour(Box::new(command))).unwrap();
    };
    set_cap(&mut world, 3);
    script(&mut world, "1s ann enter 2 category=front on=date1; 1s bob enter 2 category=front on=date1");
    script(&mut world, &format!("1s cat enter 1 category=front on=date1; 2s org unblock {FRONT} on=date1"));
    assert_eq!(positions(&world, "ann bob cat", "date1"), "offered 1 offered");

    set_cap(&mut world, 5);
    assert_eq!(positions(&world, "bob", "date1"), "offered");
}

#[test]
fn wheelchair_space_is_offered_in_drawn_order_once_nothing_is_open() {
    let mut world = World::new();
    script(&mut world, "0s org tour create draw opens=10s room=1");
    create_with_wheelchair_space(&mut world, parse_showtime("date1"));
    script(&mut world, "0s org tour join on=date1; 1s repeat 4 u{} join on=round1");
    assert_eq!(world.run("2s bot wheelchair 2 on=date1"), format!("refused: {}", Refusal::NotAdmitted));
    script(&mut world, "2s repeat 4 u{} wheelchair 2 on=date1");
    assert!(world.shard.waitlist_rank(OfferId::new(GROUP, 1)).unwrap().awaits_draw);

    script(&mut world, "11s org show due");
    let drawn = by_place(&world, "round1");
    let all = drawn.join(" ");
    assert_eq!(positions(&world, &all, "date1"), "1 2 3 4");

    script(&mut world, &format!("12s {0} claim on=round1; 12s {0} hold B1 on=date1", drawn[0]));
    assert_eq!(positions(&world, &all, "date1"), "offered 1 2 3");
    let offer = entry(&world, &drawn[0], "date1").unwrap();
    assert_eq!(places_name(&world.shard.live_hold(offer.hold.unwrap()).unwrap().places), "A1 A2");

    script(&mut world, &format!("13s {} unwait w{}", drawn[0], offer.entry.counter()));
    assert_eq!(positions(&world, &all, "date1"), "gone offered 1 2");
    assert_eq!(world.shard.waitlist_records.priorities.get(offer.entry.counter()), None, "the request is deleted");
}

#[test]
fn list_opens_when_only_wheelchair_spaces_are_left_and_offers_them_only_on_request() {
    let mut world = World::new();
    create_with_wheelchair_space(&mut world, showtime_id());
    script(&mut world, "1s ann join; 1s bob join; 1s cat join; 1s ann claim; 2s ann hold B1; 2s ann order h1");
    assert_eq!(world.run("2s bob enter 1"), format!("refused: {}", Refusal::WaitlistNotOpen));

    script(&mut world, "3s ann pay o1 p1 ok 3000; 4s bob enter 1; 4s cat wheelchair 1");
    assert_eq!(positions(&world, "bob cat", "1"), "1 offered");
}

#[test]
fn holds_do_not_visit_waitlists_that_they_cannot_serve() {
    let mut world = World::new();
    script(&mut world, "0s org tour create fifo");
    for date in ["date1", "date2"] {
        create_with_wheelchair_space(&mut world, parse_showtime(date));
        script(&mut world, &format!("0s org tour join on={date}"));
    }
    script(&mut world, "1s ann join on=round1; 1s bob join on=round1; 1s ann claim on=round1; 1s ann hold B1 on=date1");
    script(&mut world, "2s bob wheelchair 1 on=date1; 2s cat enter 1 on=date1");
    assert_eq!(world.shard.dates_to_serve(commands::tours::TOUR), []);

    script(&mut world, "3s ann hold B1 on=date2");
    assert_eq!(positions(&world, "bob cat", "date1"), "offered 1");
}

#[test]
fn band_whose_day_is_over_takes_no_entries() {
    let mut world = World::new();
    script(&mut world, "0s org sale passthrough waitlist=yes; 0s org block B1 B2 B3 B4 B5 B6 B7 B8");
    let day = EntryWindow { from: Timestamp(0), until: Timestamp(10_000), categories: [CategoryId(0)].into() };
    let changes = ApplyChanges::new(showtime_id(), ApplyChanges::NO_JOB, vec![ShowtimeChange::EntryWindows(vec![day])]);
    apply_request(&mut world, None, ShardCommand::ApplyChanges(changes)).unwrap();

    let refusal = "refused: category is out of bounds: its last entry day has ended";
    assert_eq!(world.run("11s ann enter 1 category=front"), refusal);
    assert_eq!(world.run("11s ann enter 1 category=back"), "w1 with 0 ahead");
    assert_eq!(world.shard.waitlist_choices(showtime_id()).unwrap().ended_categories, [CategoryId(0)]);
}

fn sale_with_one_entry() -> World {
    let mut world = World::new();
    script(&mut world, &format!("0s org sale passthrough waitlist=yes; 0s org block {FRONT}"));
    script(&mut world, "0s org people gate invited; 0s org people codes 1; 1s ann people qualify code=1 only");
    script(&mut world, "1s ann enter 1 category=front");
    world
}

#[test]
fn ended_entry_keeps_its_address_and_reason_for_a_week() {
    for (lines, wanted) in [
        ("2s ann unwait w1", EntryEnding::Left),
        ("2s org unblock A1; 3s ann release h1", EntryEnding::Left),
        ("2s org unblock A1; 400s org show due", EntryEnding::OfferExpired),
        ("2s org close", EntryEnding::SaleEnded),
        ("2s org start 100s v1; 2s org apply 1 replace", EntryEnding::Replaced),
        ("2s org people revoke 1", EntryEnding::Revoked),
        ("2s org start 100s v1; 90000s org calloff Storm", EntryEnding::Canceled),
    ] {
        let mut world = sale_with_one_entry();
        script(&mut world, lines);
        world.restart();
        let ended = world.shard.ended_waitlist_entry(OfferId::new(GROUP, 1)).expect(lines);
        assert_eq!((ended.ending, ended.contact.email.as_deref()), (wanted, Some("ann@b.example")), "{lines}");

        script(&mut world, "700000s org show due");
        assert_eq!((ending(&world, 1), world.shard.waitlist_records.contacts.len()), (None, 0), "{lines}");
    }
}

#[test]
fn erasure_leaves_nothing_of_an_entry() {
    for before in ["", "2s ann unwait w1"] {
        let mut world = sale_with_one_entry();
        script(&mut world, before);
        assert_eq!(world.run("3s org people erase ann@b.example"), "1 changed");
        assert_eq!((ending(&world, 1), world.shard.waitlist_records.contacts.len()), (None, 0), "{before}");
    }
}

/// A step examines 64 entries, and no skipped entry is examined again.
#[test]
fn skipped_entries_cost_later_offers_nothing() {
    let mut world = World { is_checked: false, ..tour(Bounds::PRODUCTION, "fifo") };
    let size = AreaSize { capacity: 1_000, kept_back: 0 };
    script(
        &mut world,
        "1s org size capacity=1000 kept=1000 on=date1; 1s repeat 1000 u{} enter 1 category=floor on=date1",
    );
    script(
        &mut world,
        "1s repeat 1000 u{} enter 1 category=front on=date2; 1s repeat 2 v{} enter 1 category=front on=date2",
    );
    let changes = vec![ShowtimeChange::AreaSize(AreaId(0), size)];
    let changes = ApplyChanges::new(parse_showtime("date1"), ApplyChanges::NO_JOB, changes);
    apply_request(&mut world, None, ShardCommand::ApplyChanges(changes)).unwrap();

    script(&mut world, "5s org unblock A1 on=date2");
    assert_eq!(positions(&world, "u1 v1", "date2"), "1 1001");
    script(&mut world, "6s org show due");
    assert_eq!(positions(&world, "u1 v1 v2", "date2"), "1 offered 1001");
    script(&mut world, "7s org unblock A2 on=date2");
    assert_eq!(positions(&world, "u1 v2", "date2"), "1 offered");
    world.shard.audit().unwrap();
}
