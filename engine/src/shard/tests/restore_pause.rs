//! The event that announces a restore, and sales that start paused.

use super::*;
use expect_test::expect;

/// The line `restore` stands for `ctl restore --pause-sales`, and `announce` for the `RaiseLevel` with which the
/// controller names the new history.
#[track_caller]
fn check(expect: Expect) {
    let mut world = World::for_transcript(&expect, Bounds::PRODUCTION);
    crate::testing::transcript::check(expect, |line| match line {
        "restore" => {
            world.shard.mark_restored(Timestamp(1_000), true);
            format!("{} paused", world.shard.paused_by_restore().len())
        }
        "announce" => world.run(&format!("2s org raise {LEVEL_MAX}")),
        _ => world.run(line),
    });
}

#[test]
fn admitted_buyer_waits_while_the_counter_sells() {
    check(expect![[r#"
        0s org sale fifo   => created 1
        0s ann join        => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim       => #1 shopping until 600s, place 1, 0 ahead
        0s org show events => showtimes.created queue.opened queue.joined queue.admitted queue.claimed
        restore            => 1 paused
        announce           => done
        announce           => done
        2s org show events => showtimes.restored queue.paused
        2s ann hold A1     => refused: the queue is paused
        2s @1 pick A2      => h1 of @1: A2, 5000 until 902s
        3s org resume      => done
        3s ann hold A1     => h2 of ann: A1, 5000 until 303s
    "#]]);
}

#[test]
fn sale_that_opens_after_the_restore_is_paused() {
    check(expect![[r#"
        0s org sale passthrough opens=10s => created 1
        restore                           => 1 paused
        11s ann hold A1                   => refused: the queue is paused
        11s org resume                    => done
        11s ann hold A1                   => h1 of ann: A1, 5000 until 311s
    "#]]);
}

#[test]
fn waitlist_gets_no_offer_until_the_sale_resumes() {
    check(expect![[r#"
        0s org sale passthrough waitlist=yes perhold=10 perbuyer=10  => created 1
        0s org block A1 A2 A3 A4 A5 A6 A7 A8 B1 B2 B3 B4 B5 B6 B7 B8 => done
        0s ann hold floor x10                                        => h1 of ann: floor x10, 10000 until 300s
        0s cat waitlist 1                                            => w1 with 0 ahead
        restore                                                      => 1 paused
        1s ann release h1                                            => done
        1s cat show w1                                               => w1 waiting for 1, 0 ahead
        2s org resume                                                => done
        2s bob hold floor x1                                         => h3 of bob: floor x1, 1000 until 302s
        2s cat show w1                                               => w1 offered h2
    "#]]);
}

#[test]
fn operator_does_not_resume_a_sale_that_staff_paused() {
    check(expect![[r#"
        0s org sale fifo => created 1
        0s ann join      => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim     => #1 shopping until 600s, place 1, 0 ahead
        0s org pause     => done
        restore          => 0 paused
        1s ann hold A1   => refused: the queue is paused
        1s org resume    => done
        restore          => 1 paused
        2s org pause     => done
        restore          => 0 paused
    "#]]);
}
