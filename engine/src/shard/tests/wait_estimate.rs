//! The estimate of a buyer's wait.

use super::check;
use expect_test::expect;

#[test]
fn wait_estimate_uses_the_achieved_rate() {
    check(expect![[r#"
        0s org sale fifo rate=60 room=2 opens=10s prequeue=0s claim=1000s => created 1
        1s a join                                                         => #1 prequeue
        1s b join                                                         => #2 prequeue
        1s c join                                                         => #3 prequeue
        1s d join                                                         => #4 prequeue
        1s e join                                                         => #5 prequeue
        1s f join                                                         => #6 prequeue
        1s g join                                                         => #7 prequeue
        1s h join                                                         => #8 prequeue
        1s i join                                                         => #9 prequeue
        1s j join                                                         => #10 prequeue
        1s k join                                                         => #11 prequeue
        1s l join                                                         => #12 prequeue
        2s l show ticket                                                  => #12 prequeue
        10s l show ticket                                                 => #12 waiting, place 12, 11 ahead, eta 11s
        14999ms l show ticket                                             => #12 waiting, place 12, 10 ahead, eta 25s
        15s l show ticket                                                 => #12 waiting, place 12, 10 ahead, eta 25s
        20s l show ticket                                                 => #12 waiting, place 12, 10 ahead, eta 50s
        21s a leave                                                       => done
        21s l show ticket                                                 => #12 waiting, place 12, 9 ahead, eta 50s
        31s b leave                                                       => done
        31s l show ticket                                                 => #12 waiting, place 12, 8 ahead, eta 84s
        41s c leave                                                       => done
        41s l show ticket                                                 => #12 waiting, place 12, 7 ahead, eta 109s
        42s org pause                                                     => done
        42s l show ticket                                                 => #12 waiting, place 12, 7 ahead
        600s org resume                                                   => done
        600s l show ticket                                                => #12 waiting, place 12, 7 ahead, eta 7s
        600s d leave                                                      => done
        600s l show ticket                                                => #12 waiting, place 12, 6 ahead, eta 6s
        610s e leave                                                      => done
        610s l show ticket                                                => #12 waiting, place 12, 5 ahead, eta 50s
        611s org update rate=6                                            => updated
        611s l show ticket                                                => #12 waiting, place 12, 5 ahead, eta 50s
        620s f leave                                                      => done
        620s l show ticket                                                => #12 waiting, place 12, 4 ahead, eta 40s
        625s l show ticket                                                => #12 waiting, place 12, 4 ahead, eta 56s
        626s org update rate=600                                          => updated
        626s l show ticket                                                => #12 waiting, place 12, 4 ahead, eta 1s
        626s g leave                                                      => done
        627s h leave                                                      => done
        628s l show ticket                                                => #12 waiting, place 12, 2 ahead, eta 4s
        631s org restart                                                  => restarted
        631s l show ticket                                                => #12 waiting, place 12, 2 ahead, eta 10s
    "#]]);
}

#[test]
fn wait_estimate_resets_on_queue_control() {
    check(expect![[r#"
        0s org sale fifo rate=600 room=2 session=3600s => created 1
        0s ann join                                    => #1 called, place 1, 0 ahead, claim by 120s
        1s bob join                                    => #2 called, place 2, 0 ahead, claim by 121s
        2s cat join                                    => #3 waiting, place 3, 1 ahead, eta 1s
        2s dan join                                    => #4 waiting, place 4, 2 ahead, eta 1s
        3s ann claim                                   => #1 shopping until 3603s, place 1, 0 ahead
        3s bob claim                                   => #2 shopping until 3603s, place 2, 0 ahead
        500s cat show ticket                           => #3 waiting, place 3, 1 ahead, eta 996s
        500s org show line                             => open, 4 joined, 0 entrants, cursor 2, 2 active
        1000s org pause                                => done
        1001s org resume                               => done
        1001s org restart                              => restarted
        1006s cat show ticket                          => #3 waiting, place 3, 1 ahead, eta 5s
        3000s org update rate=60                       => updated
        3010s cat show ticket                          => #3 waiting, place 3, 1 ahead, eta 10s
        3603s cat show ticket                          => #3 called, place 3, 0 ahead, claim by 3723s
        3603s dan show ticket                          => #4 waiting, place 4, 1 ahead, eta 603s
        3623s eve join                                 => #5 waiting, place 5, 1 ahead, eta 1s
        3623s eve show ticket                          => #5 waiting, place 5, 1 ahead, eta 1s
        3623s org close                                => done
        3623s eve show ticket                          => #5 closed
    "#]]);
}

#[test]
fn wait_estimate_grows_while_nobody_is_called() {
    check(expect![[r#"
        0s org sale fifo rate=60 room=2 session=3600s => created 1
        10s ann join                                  => #1 called, place 1, 0 ahead, claim by 130s
        10s bob join                                  => #2 waiting, place 2, 1 ahead, eta 1s
        10s cat join                                  => #3 waiting, place 3, 2 ahead, eta 2s
        10s dan join                                  => #4 waiting, place 4, 3 ahead, eta 3s
        10s dan show ticket                           => #4 waiting, place 4, 3 ahead, eta 3s
        11s dan show ticket                           => #4 waiting, place 4, 2 ahead, eta 2s
        20s dan show ticket                           => #4 waiting, place 4, 2 ahead, eta 20s
        100s dan show ticket                          => #4 waiting, place 4, 2 ahead, eta 270s
        100s org show line                            => open, 4 joined, 0 entrants, cursor 2, 2 active
    "#]]);
}
