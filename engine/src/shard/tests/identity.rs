//! Eligibility, guest merging, erasure and retention. `identity/tests` covers accounts.

use super::*;
use expect_test::expect;

impl World {
    /// The marketing consent of the first order.
    pub(super) fn show_consent(&self) -> String {
        let query = ShardQuery::OrderAccounts(vec![OrderId::new(GROUP, 1)]);
        let ShardAnswer::OrderAccounts(mut accounts) = self.shard.query(&query) else { panic!() };
        accounts.remove(0).consent.map_or("none".into(), |(_, text)| text)
    }

    pub(super) fn show_identity(&self, what: &str, user: UserId) -> String {
        let query = match what {
            "traces" => IdentityQuery::Traces(user),
            "acting" => IdentityQuery::Acting(user, ResourceId::Showtime(showtime_id())),
            _ => IdentityQuery::Unforgotten(vec![OrganisationId(1)]),
        };
        let ShardAnswer::Identity(answer) = self.shard.query(&ShardQuery::Identity(query)) else { panic!() };
        match answer {
            IdentityAnswer::Traces(all) => format!("{} from {:?}", all.len(), all.first().map(|id| id.counter())),
            IdentityAnswer::Acting(user) => user_name(user),
            IdentityAnswer::Unforgotten(all) => all.first().map_or("All".into(), |(.., done)| format!("{done:?}")),
            other => panic!("{other:?}"),
        }
    }
}

#[test]
fn code_or_mailbox_qualifies_only_one_user() {
    check(expect![[r#"
        0s org sale fifo prequeue=0s opens=99s          => created 1
        0s dan join                                     => #1 prequeue
        0s org people gate invited                      => done
        0s org people codes 1 2                         => done
        1s dan join                                     => #1 prequeue (as before)
        1s ann join                                     => refused: this sale is not open to everybody
        1s ann people qualify code=3                    => refused: there is no such invitation code
        1s ann people qualify code=1                    => #2 prequeue
        1s ann people qualify code=1                    => #2 prequeue (as before)
        1s org people codes 1                           => done
        1s org restart                                  => restarted
        1s bob people qualify code=1                    => refused: somebody else has used this for this sale
        2s bob people adopt ann                         => done
        2s bob people qualify code=2                    => refused: this person has a place in this line already
        2s cat people qualify code=2                    => #3 prequeue
        3s org people gate confirmed work               => done
        3s eve people qualify mail=e@b.example          => refused: this sale is not open to everybody
        3s eve people qualify mail=e@b.example worked   => #4 prequeue
        3s fay people qualify mail=E+2@b.example worked => refused: somebody else has used this for this sale
        4s cat leave                                    => done
        4s cat join                                     => refused: this sale is not open to everybody
    "#]]);
}

#[test]
fn only_unused_codes_are_withdrawn() {
    check(expect![[r#"
        0s org sale fifo prequeue=0s opens=99s => created 1
        0s org people gate invited             => done
        0s org people codes 1 2 3              => done
        1s ann people qualify code=1           => #1 prequeue
        1s org people withdraw 1 2 9           => done
        1s org restart                         => restarted
        2s bob people qualify code=1           => refused: somebody else has used this for this sale
        2s bob people qualify code=2           => refused: there is no such invitation code
        2s bob people qualify code=3           => #2 prequeue
    "#]]);
}

#[test]
fn merged_account_keeps_its_best_queue_position() {
    check(expect![[r#"
        0s org sale fifo room=1 => created 1
        1s dan join             => #1 called, place 1, 0 ahead, claim by 121s
        1s ann join             => #2 waiting, place 2, 1 ahead, eta 1s
        1s bob join             => #3 waiting, place 3, 2 ahead, eta 1s
        2s bob people adopt ann => done
        2s bob show ticket      => #3 left, place 3, 2 ahead
        2s bob show acting      => ann
        2s bob join             => refused: this person has a place in this line already
        3s dan people adopt ann => done
        3s ann show ticket      => #2 waiting, place 2, 1 ahead, eta 2s
        3s ann people adopt dan => refused: heir is out of bounds: it is a former self, or the showtimes are too many
        4s dan people adopt bob => done
        4s ann show ticket      => #2 left, place 2, 1 ahead
    "#]]);
}

#[test]
fn merged_account_limit_covers_late_payments() {
    check(expect![[r#"
        0s org sale passthrough perhold=3 perbuyer=3 payment=2s => created 1
        1s ann hold A1 A2                                       => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                                         => o1 pendingPayment until 3s: A1 A2, 10000
        1s bob people adopt ann                                 => done
        1s bob hold B1 B2                                       => refused: the seat limit per buyer is 3, with 2 already held or bought
        1s bob hold B1                                          => h2 of bob: B1, 3000 until 301s
        1s bob change h2 add B2                                 => refused: the seat limit per buyer is 3, with 3 already held or bought
        3s bob change h2 add B2                                 => h2 of bob: B1 B2, 6000 until 301s
        4s ann pay o1 p1 ok 10000                               => o1 refundDue: A1 A2, 10000, captured 10000, due 10000
    "#]]);
}

#[test]
fn waitlist_enforces_eligibility_and_limits() {
    check(expect![[r#"
        0s org sale passthrough waitlist=yes perhold=2 perbuyer=2 => created 1
        0s org block A1 A2 A3 A4 A5 A6 A7 A8                      => done
        0s org people gate confirmed                              => done
        1s ann hold B1                                            => refused: this sale is not open to everybody
        1s ann waitlist 2 category=front                          => refused: this sale is not open to everybody
        1s ann people qualify mail=a@b.example only               => done
        1s ann waitlist 2 category=front                          => w1 with 0 ahead
        2s bob people adopt ann                                   => done
        2s bob waitlist 1 category=front                          => refused: this person has a place in this line already
        2s bob hold B1                                            => h1 of bob: B1, 3000 until 302s
        3s org unblock A1 A2                                      => unblocked camera: A1 A2
        3s org show w1                                            => w1 waiting for 2, 0 ahead
        3s org show seats                                         => A ..###### B h....... floor 0 held 0 sold of 10
        4s bob release h1                                         => done
        4s org show w1                                            => w1 offered h2
    "#]]);
}

#[test]
fn order_keeps_its_email_while_a_payment_or_refund_is_outstanding() {
    check(expect![[r#"
        0s org sale passthrough                      => created 1
        1s repeat 3 ann hold A{}                     => h3 of ann: A3, 5000 until 301s
        1s ann buy h1 Ann                            => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000                     => o1 completed: A1, 5000, captured 5000
        2s ann order h2                              => o2 pendingPayment until 602s: A2, 5000
        2s ann cancel o2                             => o2 canceled: A2, 5000
        2s ann order h3                              => o3 pendingPayment until 602s: A3, 5000
        3s org people erase ann@example.org org=2    => 0 changed
        3s org people erase Ann@example.org until=1s => 1 changed
        3s org find Ann                              => o3 of ann@example.org, o2 of ann@example.org, more before o2
        3s org show o1                               => o1 completed: A1, 5000, captured 5000
        3s org people forget unpaid                  => 3 changed
        3s org show forgotten                        => None
        4s ann pay o3 p1 ok 5000                     => o3 completed: A3, 5000, captured 5000
        4s org people forget unpaid                  => 3 changed
        4s org show forgotten                        => Some(Unpaid)
        4s org refund o3                             => o3 refundDue: , 5000, captured 5000, due 5000
        4s org people erase ann@example.org          => 0 changed, more to do
        4s org people forget all                     => 3 changed
        4s org show forgotten                        => Some(Unpaid)
        5s org repay o3 r9 ok 5000                   => o3 refunded: , 5000, captured 5000, refunded 5000
        5s org people forget all from=3              => 3 changed
        5s org show forgotten                        => Some(Unpaid)
        5s org people forget all                     => 3 changed
        5s org show forgotten                        => All
        5s org find erased                           => o3 of erased@invalid, o2 of erased@invalid, more before o2
    "#]]);
}

#[test]
fn erasure_finds_other_spellings_from_level_4() {
    check(expect![[r#"
        0s org raise 3                                => done
        0s org sale passthrough                       => created 1
        1s ann hold A1                                => h1 of ann: A1, 5000 until 301s
        1s ann order h1                               => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000                      => o1 completed: A1, 5000, captured 5000
        2s org readdress o1 ann@MÜLLER.example        => o1 completed: A1, 5000, captured 5000
        3s org people erase ann@xn--mller-kva.example => 0 changed
        3s org people erase ann@example.org           => 0 changed
        4s org raise 4                                => done
        4s org people erase ann@xn--mller-kva.example => 1 changed
        4s org people erase ann@example.org           => 0 changed
    "#]]);
}

#[test]
fn erasure_of_a_former_address_leaves_the_order_to_its_new_address() {
    check(expect![[r#"
        0s org sale passthrough                   => created 1
        1s ann hold A1                            => h1 of ann: A1, 5000 until 301s
        1s ann order h1                           => o1 pendingPayment until 601s: A1, 5000
        2s org transfer o1 p1 5000 line=x         => o1 completed: A1, 5000, captured 5000
        3s org readdress o1 bob@example.org       => o1 completed: A1, 5000, captured 5000
        4s org people erase ann@example.org org=2 => 0 changed
        4s org show memos                         => [some text]
        4s org people erase ann@example.org       => 1 changed
        4s org show memos                         => []
        4s org people erase ann@example.org       => 0 changed
        4s org people erase bob@example.org       => 1 changed
    "#]]);
}

#[test]
fn bulk_identity_changes_run_in_batches() {
    let mut world = World::new();
    commands::script(&mut world, "0s org sale passthrough");
    world.is_repeating = true;
    for number in 1..=600 {
        let lines =
            format!("1s u{number} hold A1; 1s u{number} order h{number} a@b.example; 1s u{number} cancel o{number}");
        commands::script(&mut world, &lines);
    }
    for number in 2..=202 {
        commands::script(&mut world, &format!("1s org sale fifo showtime={number}; 1s ann join showtime={number}"));
    }
    let lines = expect![[r#"
        2s ann show traces                => 200 from Some(3)
        2s org people erase a@b.example   => 256 changed, more to do
        2s org people forget all from=256 => 512 changed, more to do
        2s org show forgotten             => None
        2s org people forget all from=512 => 600 changed
        2s org people erase a@b.example   => 0 changed
    "#]];
    crate::testing::transcript::check(lines, |left| world.run(left));
    world.check_storage();
}
