//! Notifications: reminders, rescheduling, announcements, contacts and individual emails. A day is 86400s.

use super::*;
use expect_test::expect;

impl World {
    /// Renders the notifications since the last call, the reachable buyers, or the email status of the first order.
    pub(super) fn show_notifications(&mut self, what: &str) -> String {
        let order = OrderId::new(GROUP, 1);
        match what {
            "news" => {
                let records = self.shard.events(self.seen + 1, 1_000).unwrap();
                self.seen = self.shard.last_sequence();
                let news = records.into_iter().filter_map(|record| match record.event {
                    Event::BuyerInformed { order, news } => Some(format!("o{} {news:?}", order.counter())),
                    Event::StartChanged { starts_at, before } => {
                        Some(format!("{} to {}", time(before), time(starts_at)))
                    }
                    Event::ReminderDue { starts_at } => Some(format!("begins at {}", time(starts_at))),
                    Event::TicketsReleased { order } => Some(format!("o{} released", order.counter())),
                    Event::TransferredPassReleased { order, transfer } => {
                        Some(format!("o{} transfer {transfer} released", order.counter()))
                    }
                    Event::BallotEnded { from, to } => Some(format!("ballot over for {from} to {to}")),
                    Event::EntrantsInformed { from, to, news } => Some(match news {
                        BallotNews::DrawMoved(at) => {
                            format!("draw at {} for {from} to {to}", at.map(time).unwrap_or_default())
                        }
                        BallotNews::DateCancelled(_) => format!("date cancelled for {from} to {to}"),
                        BallotNews::Entered | BallotNews::Message(..) => format!("{news:?} for {from} to {to}"),
                    }),
                    Event::TicketsRequested { order } => Some(format!("o{} again", order.counter())),
                    _ => None,
                });
                list(news, ", ")
            }
            "contacts" => {
                let query = ShardQuery::Reachable { showtime: showtime_id(), from: 1, to: u64::MAX };
                let ShardAnswer::Reachable(found) = self.shard.query(&query) else { panic!() };
                list(found.tickets.iter().map(TicketNumber::to_string), " ")
            }
            _ => {
                let ShardAnswer::Addressee(Some(found)) = self.shard.query(&ShardQuery::Addressee(order)) else {
                    panic!()
                };
                let notes = self.shard.order_notes(order).into_iter().map(|note| format!("{:?}", note.change));
                format!("in {}: {}", found.language.as_str(), list(notes, ", "))
            }
        }
    }
}

/// Runs a transcript that starts with five orders, processed two per step. All but `o3` are paid.
#[track_caller]
fn check_with_orders(expect: Expect) {
    let mut world = World::with_bounds(Bounds::SMALL);
    commands::script(
        &mut world,
        "0s org sale passthrough; 0s repeat 5 u{} hold A{}; 0s repeat 5 u{} order h{}; \
         0s repeat 2 u{} pay o{} p1 ok 5000; 0s u4 pay o4 p1 ok 5000; 0s u5 pay o5 p1 ok 5000",
    );
    crate::testing::transcript::check(expect, |left| world.run(left));
}

#[test]
fn reminder_is_sent_a_day_ahead_and_again_after_rescheduling() {
    check_with_orders(expect![[r#"
        1s org start 86410s v2  => done
        9s org show news        => nothing
        10s org show news       => begins at 86410s, o5 Reminder, o4 Reminder
        10020ms org show news   => o2 Reminder
        10040ms org show news   => o1 Reminder
        20s org start 90000s v2 => done
        20s org start 86410s v3 => done
        20s org show news       => nothing
        30s org start 86450s v4 => done
        30020ms org tick        => done
        30040ms org show news   => 86410s to 86450s, o5 Moved, o4 Moved, o3 Moved, o2 Moved, o1 Moved
        31s org restart         => restarted
        50s org show news       => begins at 86450s, o5 Reminder, o4 Reminder
    "#]]);
}

#[test]
fn no_reminder_is_sent_for_an_outdated_start() {
    check_with_orders(expect![[r#"
        1s org start 86402s v1   => done
        2s org show news         => begins at 86402s, o5 Reminder, o4 Reminder
        2s org start 50000s v2   => done
        2020ms org show news     => 86402s to 50000s, o5 Moved, o4 Moved
        2020ms org calloff Storm => done
        2040ms org tick          => done
        2060ms org show news     => o5 CalledOff, o4 CalledOff, o3 CalledOff, o2 CalledOff, o1 CalledOff
        3s org start 86404s v3   => done
        4s org show news         => nothing
    "#]]);
}

#[test]
fn reminder_is_skipped_after_the_start() {
    check_with_orders(expect![[r#"
        1s org start 86402s v1 => done
        86402s org tick        => done
        86402s org show news   => nothing
    "#]]);
}

#[test]
fn announcement_resumes_after_reload() {
    check_with_orders(expect![[r#"
        1s org write Doors                   => refused: text is out of bounds: 0 characters are not between 1 and 5000
        1s org write Doors They open at six. => done
        1s org write Bar It stays shut.      => done
        1s org show news                     => o5 Message(0), o4 Message(0)
        1s org restart                       => restarted
        1s u6 hold A6                        => h6 of u6: A6, 5000 until 301s
        1s u6 order h6                       => o6 pendingPayment until 601s: A6, 5000
        1s u6 pay o6 p1 ok 5000              => o6 completed: A6, 5000, captured 5000
        1s org refund o1                     => o1 refundDue: , 5000, captured 5000, due 5000
        1020ms org show news                 => o2 Message(0)
        1020ms org restart                   => restarted
        1040ms org show news                 => nothing
        1060ms org tick                      => done
        1080ms org tick                      => done
        1100ms org show news                 => o5 Message(1), o4 Message(1), o2 Message(1)
        2s repeat 18 org write More {}       => done
        2s org write More still              => refused: messages to ticket holders are at their limit
    "#]]);
}

#[test]
fn unpaid_transfer_gets_messages_and_bank_details_from_level_4() {
    check(expect![[r#"
        0s org raise 3               => done
        0s org sale passthrough      => created 1
        0s org transfers 1 900000s   => done
        0s repeat 3 u{} hold A{}     => h3 of u3: A3, 5000 until 300s
        0s repeat 3 u{} order h{}    => o3 pendingPayment until 600s: A3, 5000
        0s u1 pay o1 p1 ok 5000      => o1 completed: A1, 5000, captured 5000
        0s u2 invoice o2             => o2 pendingPayment until 86400s: A2, 5000
        1s org write Doors At six.   => done
        1s org resend o2             => refused: the order is pendingPayment
        2s org show news             => o1 Message(0)
        3s org raise 4               => done
        3s org write Bar It is shut. => done
        4s org show news             => o2 Message(1), o1 Message(1)
        5s org resend o2             => done
        5s org resend o3             => refused: the order is pendingPayment
        5s org show news             => o2 again
    "#]]);
}

#[test]
fn message_recipients_are_counted_from_level_4() {
    let mut world = World::at_level_1(Bounds::SMALL);
    commands::script(
        &mut world,
        "0s org raise 3; 0s org sale passthrough; 0s repeat 4 u{} hold A{}; 0s repeat 4 u{} order h{}; \
         0s repeat 3 u{} pay o{} p1 ok 5000; 1s org write Doors Six; 2s org tick; 3s org raise 4; \
         3s org write Bar Shut; 4s org tick; 4s org restart; 5s org tick; 6s org tick",
    );
    let counts = world.shard.query(&ShardQuery::MessageRecipients(showtime_id()));
    assert_eq!(counts, ShardAnswer::MessageRecipients(vec![None, Some(3)]));
}

#[test]
fn contacts_expire_a_day_after_the_start() {
    check_bounds(expect![[r#"
        0s org sale fifo room=1          => created 1
        0s u1 contact phone=1            => refused: there is no such ticket
        0s repeat 7 u{} join             => #7 waiting, place 7, 6 ahead, eta 1s
        0s u1 contact                    => refused: contact is out of bounds: it names no way
        0s u1 contact email=nobody       => refused: email is out of bounds: it is no address
        0s repeat 6 u{} contact phone={} => done
        0s u7 contact push=abc           => refused: contacts are at their limit
        0s u2 contact email=a@b.example  => done
        0s u3 contact none               => done
        0s u7 contact push=abc           => done
        1s org start 100s v1             => done
        86499s org show contacts         => #1 #2 #4 #5 #6 #7
        86500s org show contacts         => #5 #6 #7
        86500s org restart               => restarted
        86500020ms org show contacts     => nothing
        86501s u1 contact phone=1        => done
        86501s org show contacts         => nothing
    "#]]);
}

#[test]
fn repeated_erasure_leaves_later_contacts() {
    check_bounds(expect![[r#"
        0s org sale fifo room=1                  => created 1
        0s repeat 7 u{} join                     => #7 waiting, place 7, 6 ahead, eta 1s
        0s u1 contact email=a@b.example          => done
        2s u2 contact email=a@b.example          => done
        3s u3 contact email=a@b.example          => done
        3s org restart                           => restarted
        4s org people erase a@b.example until=2s => 2 changed
        4s org show contacts                     => #3
        4s org people erase a@b.example          => 1 changed
    "#]]);
}

#[test]
fn order_stores_its_language_and_email_status() {
    check_with_orders(expect![[r#"
        1s org show mails                           => in en: nothing
        1s u1 language o1 DE                        => refused: language is out of bounds: it is not two small letters
        1s u1 language o1 de                        => done
        2s org undelivered o1 full                  => done
        2s org undelivered o1 full                  => done
        3s org resend o3                            => refused: the order is pendingPayment
        3s org resend o1                            => done
        3s org show news                            => o1 again
        4s org undelivered o1 full to=old@b.example => done
        4s org restart                              => restarted
        4s org show mails                           => in de: Bounced { address: "u1@example.org", why: "full" }, Resent { to: "u1@example.org" }, Bounced { address: "old@b.example", why: "full" }
    "#]]);
}

#[test]
fn job_is_identified_by_its_event_sequence() {
    check(expect![[r#"
        0s org job tickets nobody       => refused: email is out of bounds: it is no address
        0s org job tickets a@b.example  => Stored { version: 1 }
        0s org job reminder a@b.example => Stored { version: 2 }
        0s org show events              => errands.asked errands.asked
    "#]]);
}

#[test]
fn drawn_queue_search_is_incremental_and_paginated() {
    let mut world = World { is_checked: false, ..World::new() };
    commands::script(
        &mut world,
        "0s org sale draw prequeue=0s opens=1s; 0s repeat 300 u{} join; 0s repeat 300 u{} contact phone=1; 1s org tick",
    );
    let query = |from| ShardQuery::Reachable { showtime: showtime_id(), from, to: u64::MAX };
    assert!(matches!(world.shard.begin_query(&query(1)), QueryStep::More(_)));
    let [first, second] = [1, 257].map(|from| match world.shard.query(&query(from)) {
        ShardAnswer::Reachable(found) => found,
        other => panic!("{other:?}"),
    });
    assert_eq!((first.tickets.len(), first.next, second.next), (256, Some(257), None));
    let mut all = [first.tickets, second.tickets].concat();
    all.sort();
    assert!(all.into_iter().eq((1..=300).map(TicketNumber)));
}

#[test]
fn announcement_after_cancellation_reaches_buyers_who_paid() {
    check_with_orders(expect![[r#"
        1s org calloff Storm           => done
        2s org tick                    => done
        3s org show news               => o5 CalledOff, o4 CalledOff, o3 CalledOff, o2 CalledOff, o1 CalledOff
        3s org write May We play then. => done
        3s org show news               => o5 Message(0), o4 Message(0)
        3020ms org show news           => o2 Message(0)
        3040ms org show news           => o1 Message(0)
    "#]]);
}
