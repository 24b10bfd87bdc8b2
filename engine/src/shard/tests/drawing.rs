//! The draw: buyers who join before the opening get random, verifiable queue positions.

use super::*;
use expect_test::expect;

#[test]
fn entrants_are_drawn_and_late_joiners_follow() {
    check(expect![[r#"
        0s org sale draw prequeue=0s opens=10s rate=60 room=10 => created 1
        1s ann join                                            => #1 prequeue
        1s bob join                                            => #2 prequeue
        1s cat join                                            => #3 prequeue
        1s dan join                                            => #4 prequeue
        1s eve join                                            => #5 prequeue
        2s ann show draw                                       => not drawn
        2s ann show receipt                                    => no receipt
        9s bob claim                                           => refused: the queue is prequeue
        10s ann show ticket                                    => #1 waiting, place 5, 4 ahead, eta 4s
        10s bob show ticket                                    => #2 waiting, place 2, 1 ahead, eta 1s
        10s cat show ticket                                    => #3 waiting, place 4, 3 ahead, eta 3s
        10s dan show ticket                                    => #4 called, place 1, 0 ahead, claim by 130s
        10s eve show ticket                                    => #5 waiting, place 3, 2 ahead, eta 2s
        10s fay join                                           => #6 waiting, place 6, 5 ahead, eta 5s
        10s org show draw                                      => 5 entrants, seed 4285edd5…
        10s ann show receipt                                   => #1 proved by 3 hashes, place 5
        10s eve show receipt                                   => #5 proved by 1 hashes, place 3
        10s fay show receipt                                   => no receipt
        11s org show line                                      => open, 6 joined, 5 entrants, cursor 2, 2 active
        14s org show line                                      => open, 6 joined, 5 entrants, cursor 5, 5 active
        15s fay show ticket                                    => #6 called, place 6, 0 ahead, claim by 135s
        16s org show events                                    => showtimes.created queue.prequeue.started queue.joined queue.joined queue.joined queue.joined queue.joined queue.draw.published queue.opened queue.admitted queue.joined queue.admitted queue.admitted queue.admitted queue.admitted queue.admitted
    "#]]);
}

#[test]
fn entrants_who_left_before_the_draw_are_skipped() {
    check(expect![[r#"
        0s org sale draw prequeue=0s opens=10s rate=6000 room=2 => created 1
        1s ann join                                             => #1 prequeue
        1s bob join                                             => #2 prequeue
        1s cat join                                             => #3 prequeue
        1s dan join                                             => #4 prequeue
        1s eve join                                             => #5 prequeue
        2s bob leave                                            => done
        2s eve leave                                            => done
        2s eve join                                             => #6 prequeue
        10s org show draw                                       => 6 entrants, seed 7642c264…
        10s org show line                                       => open, 6 joined, 6 entrants, cursor 2, 2 active
        10s ann show ticket                                     => #1 waiting, place 6, 2 ahead, eta 1s
        10s bob show ticket                                     => #2 left, place 3, 1 ahead
        10s cat show ticket                                     => #3 waiting, place 5, 1 ahead, eta 1s
        10s dan show ticket                                     => #4 called, place 1, 0 ahead, claim by 130s
        10s eve show ticket                                     => #6 called, place 2, 0 ahead, claim by 130s
        10s eve show receipt                                    => #6 proved by 2 hashes, place 2
        11s org restart                                         => restarted
        131s org show line                                      => open, 6 joined, 6 entrants, cursor 6, 2 active
    "#]]);
}

#[test]
fn draw_waits_for_its_planned_beacon() {
    check(expect![[r#"
        0s org sale draw opens=10s beacon=77       => created 1
        0s org beacon 77 tooearlyisfine showtime=2 => refused: there is no such showtime
        1s org beacon 76 abc                       => refused: round is out of bounds: round 77 is planned
        10s ann join                               => #1 prequeue
        10s org show line                          => prequeue, 1 joined, 0 entrants, cursor 0, 0 active
        11s org open                               => refused: the draw's randomness beacon is not available yet
        11s org update opens=20s                   => refused: opensAt is out of bounds: it is too late to change it
        12s bob join                               => #2 prequeue
        13s org beacon 77 abc                      => done
        13s org beacon 77 abc                      => done
        13s org beacon 77 abd                      => refused: the resource already exists with different content
        13s org show line                          => open, 2 joined, 0 entrants, cursor 2, 2 active
        13s org show draw                          => 0 entrants, seed b59b7a48…
        13s ann show receipt                       => no receipt
        13s org show events                        => showtimes.created queue.prequeue.started queue.entrants.fixed queue.joined queue.joined queue.draw.published queue.opened queue.admitted
    "#]]);
}

#[test]
fn a_beacon_is_refused_while_entrants_may_join() {
    check(expect![[r#"
        0s org sale draw opens=10s prequeue=0s beacon=77 => created 1
        1s ann join                                      => #1 prequeue
        2s org beacon 77 abc                             => refused: the queue is prequeue
        3s bob join                                      => #2 prequeue
        4s org update opens=20s                          => refused: opensAt is out of bounds: it is too late to change it
        10s org beacon 77 abc                            => done
        10s org show line                                => open, 2 joined, 2 entrants, cursor 2, 2 active
        10s org show draw                                => 2 entrants, seed 92b92082…
    "#]]);
    check(expect![[r#"
        0s org sale draw opens=10s prequeue=5s beacon=77 => created 1
        2s org beacon 77 abc                             => refused: the queue is scheduled
    "#]]);
}

#[test]
fn joining_while_awaiting_the_beacon_misses_the_draw() {
    check(expect![[r#"
        0s org sale draw opens=10s prequeue=0s beacon=77 rate=1 room=100 => created 1
        1s ann join                                                      => #1 prequeue
        1s bob join                                                      => #2 prequeue
        1s cat join                                                      => #3 prequeue
        10s dan join                                                     => #4 prequeue
        11s eve join                                                     => #5 prequeue
        11s fay join                                                     => #6 prequeue
        11s org show line                                                => prequeue, 6 joined, 3 entrants, cursor 0, 0 active
        12s bob leave                                                    => done
        12s eve leave                                                    => done
        12s eve show ticket                                              => #5 left
        12s org restart                                                  => restarted
        13s org beacon 77 abc                                            => done
        13s org show draw                                                => 3 entrants, seed 37c2fd80…
        13s ann show ticket                                              => #1 called, place 2, 0 ahead, claim by 133s
        13s bob show ticket                                              => #2 left, place 1, 0 ahead
        13s cat show ticket                                              => #3 waiting, place 3, 1 ahead, eta 60s
        13s dan show ticket                                              => #4 waiting, place 4, 2 ahead, eta 120s
        13s eve show ticket                                              => #5 left, place 5, 3 ahead
        13s fay show ticket                                              => #6 waiting, place 6, 3 ahead, eta 180s
        13s cat show receipt                                             => #3 proved by 1 hashes, place 3
        13s dan show receipt                                             => no receipt
        13s org show place4                                              => #4 of dan
        200s org show line                                               => open, 6 joined, 3 entrants, cursor 6, 2 active
    "#]]);
}

#[test]
fn entrants_are_published_before_the_beacon() {
    check(expect![[r#"
        0s org sale draw opens=10s beacon=77 => created 1
        1s ann join                          => #1 prequeue
        1s bob join                          => #2 prequeue
        1s cat join                          => #3 prequeue
        9s org show entrants                 => not fixed
        9s bob show proof                    => no proof
        10s dan join                         => #4 prequeue
        10s org show entrants                => 3 entrants, root 0ccea715…
        10s bob show proof                   => #2 proved by 2 hashes
        10s dan show proof                   => no proof
        10s org show draw                    => not drawn
        10s bob show receipt                 => no receipt
        11s eve join                         => #5 prequeue
        11s bob leave                        => done
        12s org close                        => done
        12s org open                         => done
        12s org restart                      => restarted
        12s org show entrants                => 3 entrants, root 0ccea715…
        13s org beacon 77 abc                => done
        13s org show entrants                => 3 entrants, root 0ccea715…
        13s bob show proof                   => #2 proved by 2 hashes
        13s org show draw                    => 3 entrants, seed 37c2fd80…
        13s org show events                  => showtimes.created queue.prequeue.started queue.joined queue.joined queue.joined queue.entrants.fixed queue.joined queue.joined queue.left queue.closed queue.prequeue.started queue.draw.published queue.opened queue.admitted
    "#]]);
}

#[test]
fn upcoming_openings_are_listed_earliest_first() {
    let mut world = World::new();
    for (showtime, opens) in [(1, 30), (2, 20), (3, 5), (4, 90)] {
        assert!(world.run(&format!("0s org sale draw opens={opens}s showtime={showtime}")).starts_with("created"));
    }
    world.run("10s org tick");
    let ShardAnswer::Openings(all) = world.shard.query(&ShardQuery::Openings(Timestamp(60_000))) else { panic!() };
    assert_eq!(all.iter().map(|it| it.at.0).collect::<Vec<_>>(), [20_000, 30_000]);
}

#[test]
fn planned_beacons_can_be_queried() {
    let mut world = World::new();
    for line in [
        "0s org sale draw opens=20s beacon=7",
        "0s org sale draw opens=10s beacon=8 showtime=2",
        "0s org sale draw opens=10s showtime=3",
        "0s org sale fifo opens=10s beacon=9 showtime=4",
    ] {
        assert!(world.run(line).starts_with("created"), "{line}");
    }
    let planned = |world: &World| -> Vec<(u64, u64)> {
        let ShardAnswer::Beacons(planned) = world.shard.query(&ShardQuery::Beacons) else { panic!() };
        planned.iter().map(|beacon| (beacon.opens_at.unwrap().0, beacon.plan.round)).collect()
    };
    assert_eq!(planned(&world), [(10_000, 8), (20_000, 7)]);
    world.run("11s org beacon 8 abc showtime=2");
    assert_eq!(planned(&world), [(20_000, 7)]);
    world.run("12s org close");
    assert_eq!(planned(&world), []);
}

#[test]
fn draw_does_not_open_before_its_announced_time() {
    check(expect![[r#"
        0s org sale draw opens=100s prequeue=0s beacon=77 => created 1
        1s org open                                       => refused: the draw was announced for a later time: to draw earlier, change the opening time
        1s ann join                                       => #1 prequeue
        3s org open                                       => refused: the draw was announced for a later time: to draw earlier, change the opening time
        3s bob join                                       => #2 prequeue
        4s org show line                                  => prequeue, 2 joined, 0 entrants, cursor 0, 0 active
        4s ann show ticket                                => #1 prequeue
        4s bob show ticket                                => #2 prequeue
    "#]]);
    check(expect![[r#"
        0s org sale draw opens=never beacon=77 => refused: beacon is out of bounds: a draw with planned randomness needs opensAt
        0s org sale draw opens=5s beacon=77    => created 1
        1s org update opens=never              => refused: beacon is out of bounds: a draw with planned randomness needs opensAt
    "#]]);
}

#[test]
fn queue_closed_before_its_draw_has_no_positions() {
    check(expect![[r#"
        0s org sale draw opens=10s prequeue=0s => created 1
        1s ann join                            => #1 prequeue
        1s bob join                            => #2 prequeue
        2s org close                           => done
        3s ann show ticket                     => #1 closed
        3s bob claim                           => refused: the queue is closed
        3s org show place1                     => no ticket
        3s ann leave                           => done
        3s ann show ticket                     => #1 left
        3s ann show receipt                    => no receipt
    "#]]);
    check(expect![[r#"
        0s org sale draw opens=10s prequeue=0s beacon=7 => created 1
        1s ann join                                     => #1 prequeue
        11s bob join                                    => #2 prequeue
        12s org close                                   => done
        13s ann show ticket                             => #1 closed
        13s org beacon 7 abc                            => refused: the queue is closed
    "#]]);
}

#[test]
fn awaited_beacon_cannot_be_changed_or_removed() {
    check(expect![[r#"
        0s org sale draw opens=10s beacon=7 => created 1
        10s ann join                        => #1 prequeue
        11s org update beacon=none          => refused: beacon is out of bounds: it is too late to change it
        11s org update beacon=8             => refused: beacon is out of bounds: it is too late to change it
        12s org beacon 7 abc                => done
        12s ann show ticket                 => #1 called, place 1, 0 ahead, claim by 132s
    "#]]);
    check(expect![[r#"
        0s org sale draw opens=10s beacon=7 => created 1
        11s org update beacon=none          => refused: beacon is out of bounds: it is too late to change it
        11s org update method=fifo          => refused: method is out of bounds: it is too late to change it
        12s org beacon 7 abc                => done
        12s org show line                   => open, 0 joined, 0 entrants, cursor 0, 0 active
    "#]]);
}

#[test]
fn queue_without_entrants_is_fifo() {
    check(expect![[r#"
        0s org sale draw    => created 1
        0s org show draw    => 0 entrants, seed 05bf521b…
        1s ann join         => #1 called, place 1, 0 ahead, claim by 121s
        1s bob join         => #2 waiting, place 2, 1 ahead, eta 1s
        1s ann show receipt => no receipt
    "#]]);
}

/// Opens a queue of `count` entrants, of whom one in every `leaver` has already left.
fn opened_queue(count: u64, leaver: u64, bounds: Bounds) -> Shard {
    let showtime = showtime_id();
    let mut shard = new_shard(bounds);
    let sale = Sale {
        method: Method::Draw,
        prequeue_at: Some(Timestamp(0)),
        opens_at: Some(Timestamp(10_000)),
        admission: Admission { rate_per_minute: 60_000, active_max: 500, ..Admission::default() },
        ..Sale::default()
    };
    // A queue calls no more buyers than there are free places.
    let mut map = Arc::unwrap_or_clone(small_venue());
    map.areas[0].capacity = 1_000;
    let create = CreateShowtime {
        showtime,
        organisation: OrganisationId(1),
        seat_map: Arc::new(map),
        prices: vec![eur(1), eur(1), eur(1)],
        sale,
        draw_secret: [3; 32],
    };
    let mut batch = vec![ShardCommand::CreateShowtime(create)];
    batch.extend((1..=count).map(|user| ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(user.into()) })));
    batch.extend((1..=count).filter(|number| number % leaver == 0).map(|number| {
        let user = UserId(number.into());
        let ticket = TicketNumber(number);
        ShardCommand::LeaveQueue(LeaveQueue { showtime, user, ticket })
    }));
    let batch: Vec<_> = batch.into_iter().map(|command| Envelope { request: None, command }).collect();
    assert!(shard.apply(Timestamp(1), &batch).iter().all(|reply| reply.result.is_ok()));
    shard
}

#[test]
fn inclusion_proofs_span_pages() {
    let mut shard = opened_queue(3_000, 3_000, Bounds::PRODUCTION);
    shard.apply(Timestamp(10_000), &[]);
    shard.audit().unwrap();
    let showtime = showtime_id();
    let ShardAnswer::Draw(Some(DrawView { bundle: Some(bundle), .. })) = shard.query(&ShardQuery::Draw(showtime))
    else {
        panic!()
    };
    let mut places = std::collections::BTreeSet::new();
    for number in (1..=3_000).map(TicketNumber) {
        let query = ShardQuery::Receipt { showtime, number };
        if number.0 % 97 == 1 || number.0 > 2_990 {
            let ShardAnswer::Receipt(Some(receipt)) = shard.query(&query) else { panic!() };
            let index = number.0 - 1;
            let root = &bundle.merkle_root;
            assert!(merkle::verify(&receipt.leaf, index, 3_000, &receipt.proof, root), "{number}");
        }
        let ShardAnswer::Ticket(Some(view)) = shard.query(&ShardQuery::Ticket { showtime, number }) else { panic!() };
        places.insert(view.place.unwrap());
    }
    assert_eq!((places.len(), places.first(), places.last()), (3_000, Some(&1), Some(&3_000)));
}

#[test]
fn a_receipt_hashes_no_more_than_the_leaves_of_its_page() {
    // 35 full pages and a partial one: this covers Merkle roots over 1, 2, 4 and up to 32 pages, and within the partial
    // page.
    let count = 35 * 1_024 + 300;
    let mut shard = opened_queue(count, count, Bounds::PRODUCTION);
    shard.apply(Timestamp(10_000), &[]);
    shard.audit().unwrap();
    let restarted = Shard::load(GROUP, shard.rows().into_iter()).unwrap();
    for shard in [&shard, &restarted] {
        let line = &shard.showtimes[&showtime_id()].queue;
        for number in
            [1, 1_024, 1_025, 3_000, 4_097, 7_168, 7_169, 12_289, 16_385, 20_481, 28_673, 32_769, 35_840, count]
                .map(TicketNumber)
        {
            let receipt = line.receipt(number).unwrap();
            let root = line.head.draw.as_ref().unwrap().merkle_root;
            assert!(merkle::verify(&receipt.leaf, number.0 - 1, count, &receipt.proof, &root), "{number}");
            // Recompute the proof, counting the hashes that are not cached.
            let mut unknown = 0;
            let proof = merkle::proof(number.0 - 1, count, &mut |from, count| {
                let known = line.known_root(from, count);
                unknown += u64::from(known.is_none());
                let leaf = |owner| {
                    let subject = merkle::subject_hash(owner);
                    merkle::leaf_hash(&merkle::leaf_data(TicketNumber(from + 1), &subject))
                };
                known.or_else(|| line.owner(TicketNumber(from + 1)).filter(|_| count == 1).map(leaf))
            });
            assert_eq!(proof, receipt.proof);
            // A proof hashes at most the other leaves of the ticket's page and their inner nodes.
            assert!(unknown <= 1_023 + 1_013, "{number} needs {unknown} hashes");
        }
    }
}

/// With small bounds a step computes four positions. While more than four are missing, it finds two of them by looking
/// up the next positions.
#[test]
fn departed_entrants_are_located_incrementally() {
    let mut shard = opened_queue(300, 2, Bounds::SMALL);
    shard.apply(Timestamp(10_000), &[]);
    let active = |shard: &Shard| {
        let ShardAnswer::Showtime(Some(view)) = shard.query(&ShardQuery::Showtime(showtime_id())) else { panic!() };
        view.active
    };
    let mut before = 0;
    let mut most = Vec::new();
    while active(&shard) < 150 {
        most.push(active(&shard) - before);
        before = active(&shard);
        shard.audit().unwrap();
        let loaded = load(Bounds::SMALL, shard.rows()).unwrap();
        assert_eq!(loaded.rows(), shard.rows());
        shard.apply(shard.next_due().unwrap(), &[]);
        assert!(most.len() < 300, "the queue makes no progress");
    }
    assert!(most[..20].iter().all(|&called| called <= 2) && most[..20].iter().sum::<u64>() > 10, "{most:?}");
    for number in (1..=300).map(TicketNumber) {
        let query = ShardQuery::Ticket { showtime: showtime_id(), number };
        let ShardAnswer::Ticket(Some(view)) = shard.query(&query) else { panic!() };
        assert_eq!(view.state, if number.0 % 2 == 0 { TicketState::Left } else { TicketState::Called });
    }
}

#[test]
fn ticket_lookup_by_position_needs_an_open_queue() {
    check(expect![[r#"
        0s org show place1                            => no ticket
        0s org sale draw opens=10s prequeue=0s rate=1 => created 1
        1s ann join                                   => #1 prequeue
        1s bob join                                   => #2 prequeue
        1s cat join                                   => #3 prequeue
        2s bob leave                                  => done
        2s org show place1                            => no ticket
        10s org show place0                           => no ticket
        10s org show place1                           => #2 of bob
        10s org show place2                           => #3 of cat
        10s org show place3                           => #1 of ann
        10s org show place4                           => no ticket
        11s dan join                                  => #4 waiting, place 4, 2 ahead, eta 120s
        11s org show place3                           => #1 of ann
        11s org show place4                           => #4 of dan
        11s org show place5                           => no ticket
        12s org restart                               => restarted
        12s org show place2                           => #3 of cat
        12s org show place4                           => #4 of dan
    "#]]);
    check(expect![[r#"
        0s org sale fifo   => created 1
        0s ann join        => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join        => #2 waiting, place 2, 1 ahead, eta 1s
        0s org show place0 => no ticket
        0s org show place1 => #1 of ann
        0s org show place2 => #2 of bob
        0s org show place3 => no ticket
        1s org close       => done
        1s org show place2 => #2 of bob
    "#]]);
    check(expect![[r#"
        0s org sale passthrough => created 1
        0s org show place1      => no ticket
    "#]]);
}

#[test]
fn positions_and_tickets_agree_in_a_large_queue() {
    let mut shard = opened_queue(3_000, 700, Bounds::PRODUCTION);
    let showtime = showtime_id();
    shard.apply(Timestamp(10_000), &[]);
    let joined: Vec<_> = (3_001..=3_005)
        .map(|user| ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(user) }))
        .map(|command| Envelope { request: None, command })
        .collect();
    shard.apply(Timestamp(10_001), &joined);
    for place in 1..=3_005 {
        let query = ShardQuery::TicketAt { showtime, place };
        let ShardAnswer::Ticket(Some(at_place)) = shard.query(&query) else { panic!("place {place} is nobody's") };
        let query = ShardQuery::Ticket { showtime, number: at_place.number };
        assert_eq!(shard.query(&query), ShardAnswer::Ticket(Some(at_place.clone())));
        assert_eq!(at_place.place, Some(place));
    }
    for place in [0, 3_006, u64::MAX] {
        assert_eq!(shard.query(&ShardQuery::TicketAt { showtime, place }), ShardAnswer::Ticket(None));
    }
}

#[test]
fn draw_without_a_prequeue_time_accepts_joins_immediately() {
    check(expect![[r#"
        0s  org sale draw opens=10s            => created 1
        0s  ann join                           => #1 prequeue
        1s  org sale draw opens=10s showtime=2 => created 2
        1s  ann join showtime=2                => #1 prequeue
        2s  org sale fifo opens=10s showtime=3 => created 3
        2s  ann join showtime=3                => refused: the queue is scheduled
        3s  org update opens=11s               => updated
        3s  ann join                           => #1 prequeue (as before)
        3s  bob join                           => #2 prequeue
        11s org show line                      => open, 2 joined, 2 entrants, cursor 2, 2 active
    "#]]);
}

#[test]
fn queue_closed_before_its_draw_is_drawn_on_reopening() {
    check(expect![[r#"
        0s  org sale draw opens=never room=1 => created 1
        1s  ann join                         => #1 prequeue
        1s  bob join                         => #2 prequeue
        1s  cat join                         => #3 prequeue
        1s  dan join                         => #4 prequeue
        2s  bob leave                        => done
        3s  org close                        => done
        4s  ann show ticket                  => #1 closed
        4s  cat leave                        => done
        5s  org open                         => done
        5s  org show line                    => prequeue, 4 joined, 0 entrants, cursor 0, 0 active
        6s  org open                         => done
        6s  org show draw                    => 4 entrants, seed f21e50ad…
        6s  org show line                    => open, 4 joined, 4 entrants, cursor 1, 1 active
        6s  ann show ticket                  => #1 waiting, place 2, 1 ahead, eta 1s
        6s  dan show ticket                  => #4 called, place 1, 0 ahead, claim by 126s
    "#]]);
}
