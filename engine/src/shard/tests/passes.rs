//! Order lines, check-in, transfers, returns, and entering a waitlist.

use super::*;
use expect_test::expect;

pub(super) fn line_name(line_id: LineId) -> String {
    line_id.as_standing().map_or_else(|| seat_name(SeatId(line_id.0)), |(_, index)| format!("floor{index}"))
}

pub(super) fn result_text(result: &ScanResult) -> String {
    let earlier = result.earlier.as_ref().map(|it| format!(" at {} {}", it.door, time(it.at)));
    format!("{:?}{}", result.verdict, earlier.unwrap_or_default())
}

impl World {
    /// Renders the `lines` of the first order, the showtime's `passlist`, `arrivals` or waitlist `demand`, or the
    /// `passevents` since the last call.
    pub(super) fn show_passes(&mut self, what: &str) -> String {
        let shard = &self.shard;
        let id = showtime_id();
        match what {
            "lines" => {
                let all = shard.order_lines(OrderId::new(GROUP, 1)).unwrap();
                let line = |it: &OrderLine| format!("{} {:?} g{}", line_name(it.line_id), it.state, it.generation);
                let transfers = all.transfers.iter().map(|it| format!("t{} {:?} {}", it.number, it.state, it.email));
                list(all.lines.iter().map(line).chain(transfers), ", ")
            }
            "passlist" => {
                let pages = std::iter::successors(shard.pass_page(id, 0), |page| shard.pass_page(id, page.next?));
                let inside = |it: &ListedPass| if it.is_inside { " inside" } else { "" };
                let passes = pages.flat_map(|page| page.passes);
                list(passes.map(|it| format!("{} {:?}{}", line_name(it.line_id), it.state, inside(&it))), ", ")
            }
            "arrivals" => {
                let Arrivals { sold, arrived, inside, doors, conflicts } = shard.arrivals(id).unwrap();
                let door =
                    |it: &DoorCounts| format!("{} +{} -{} !{}", it.door, it.check_ins, it.check_outs, it.conflicts);
                let conflicts = conflicts
                    .iter()
                    .map(|it| format!("{} {}: {}", it.scan.door, time(it.scan.at), result_text(&it.result)));
                format!("{arrived} of {sold}, {inside} inside; {}", list(doors.iter().map(door).chain(conflicts), ", "))
            }
            "demand" => {
                let WaitlistStatus { is_accepting, waiting, offered, .. } = shard.waitlist_status(id).unwrap();
                let pages = std::iter::successors(Some(shard.waitlist_offers(None)), |page| {
                    page.next.map(|after| shard.waitlist_offers(Some(after)))
                });
                let offer = |it: WaitlistEntry| {
                    format!("; {} until {}", it.contact.unwrap().email.unwrap(), time(it.offer_expires_at.unwrap()))
                };
                let offers: String = pages.flat_map(|page| page.entries).map(offer).collect();
                format!("accepting {is_accepting}, {waiting} waiting, {offered} offered{offers}")
            }
            _ => {
                let records = shard.events(self.seen + 1, 1_000).unwrap();
                self.seen = shard.last_sequence();
                let text = |record: EventRecord| match record.event {
                    Event::RecipientInformed { transfer, news, .. } => Some(format!("t{transfer} {news:?}")),
                    Event::WaitlistInformed { entry, news, .. } => Some(format!("w{} {news:?}", entry.counter())),
                    event => event.kind().strip_prefix("passes.").map(str::to_owned),
                };
                list(records.into_iter().filter_map(text), ", ")
            }
        }
    }
}

#[test]
fn first_scan_in_the_log_is_admitted() {
    check(expect![[r#"
        0s org sale passthrough            => created 1
        1s ann hold A1 A2                  => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                    => o1 pendingPayment until 601s: A1 A2, 10000
        1s north scan o1 A1 n1             => Unpaid
        1s ann pay o1 p1 ok 10000          => o1 completed: A1 A2, 10000, captured 10000
        2s north scan o1 A1 n2             => Valid
        3s south scan o1 A1 n3             => AlreadyUsed at north 2s
        3s org restart                     => restarted
        3s north scan o1 A1 n2             => Valid
        4s south scan o1 A1 n4 undo of=n3  => NotInside
        4s south scan o1 A1 n5 out         => Valid
        4s south scan o1 A1 n6 out         => NotInside
        5s north scan o1 A1 n2             => Valid
        5s org show arrivals               => 1 of 2, 0 inside; north +1 -0 !0, south +0 -1 !0
        6s south scan o1 A1 n7             => Valid
        6s north scan o1 A2 n8 gen=any     => Valid
        7s north scan o1 A2 n9 undo        => Valid
        7s north scan o1 A2 n8 gen=any     => NotInside
        7s north scan o9 A1 n10            => Unknown
        7s north scan o1 A2 n11 gen=2      => Unknown
        7s org sale passthrough showtime=2 => created 2
        7s north scan o1 A2 n12 showtime=2 => WrongShowtime
        8s org refund o1 A1                => o1 completed: A2, 10000, captured 10000, due 5000
        8s south scan o1 A1 n13 out        => Valid
        8s south scan o1 A1 n14            => Void
        9s org show arrivals               => 1 of 1, 0 inside; north +1 -0 !0, south +1 -2 !0
        9s org calloff rain                => done
        9s north scan o1 A2 n15            => Cancelled
    "#]]);
}

#[test]
fn offline_doors_report_double_entries_once() {
    check(expect![[r#"
        0s org sale passthrough                       => created 1
        1s ann hold A1 A2                             => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                               => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000                     => o1 completed: A1 A2, 10000, captured 10000
        9s north scan o1 A1 n1 offline=5s             => Valid
        9s south scan o1 A1 n2 offline=4s             => AlreadyUsed at north 5s
        9s south scan o1 A1 n2 offline=4s             => AlreadyUsed at north 5s
        9s org refund o1 A2                           => o1 completed: A1, 10000, captured 10000, due 5000
        10s south scan o1 A2 n3 offline=99s           => Void
        10s org restart                               => restarted
        10s org show arrivals                         => 2 of 1, 3 inside; north +0 -0 !1, south +1 -0 !1, south 10s: Void, north 5s: AlreadyUsed at south 4s
        11s south scan o1 A1 n4 undo of=n2 offline=4s => Valid
        11s org show arrivals                         => 2 of 1, 2 inside; north +1 -0 !0, south +0 -0 !1, south 10s: Void
    "#]]);
}

#[test]
fn transfer_voids_the_old_code_at_once() {
    check(expect![[r#"
        0s org sale passthrough               => created 1
        1s ann hold A1 A2                     => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                       => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000             => o1 completed: A1 A2, 10000, captured 10000
        2s ann give o1 A1 bob@b.example       => t0 Pending
        2s ann give o1 A1 cat@b.example       => refused: a transfer of the ticket is pending
        2s north scan o1 A1 n1                => Replaced
        2s north scan o1 A1 n2 gen=any        => Replaced
        3s ann takeback o1 t0                 => t0 Cancelled
        3s bob accept o1 t0                   => refused: the transfer was taken back
        4s ann give o1 A1 cat@b.example       => t1 Pending
        4s cat accept o1 t1                   => t1 Accepted
        4s cat accept o1 t1                   => t1 Accepted
        4s ann takeback o1 t1                 => refused: the transfer has been accepted
        4s ann give o1 A1 bob@b.example       => refused: the ticket was transferred to somebody else
        5s cat give o1 A1 dan@b.example as=t1 => t2 Pending
        5s ann takeback o1 t2                 => refused: the order has no such ticket or transfer
        5s dan accept o1 t2                   => t2 Accepted
        5s org restart                        => restarted
        5s org show lines                     => A1 Valid g4, A2 Valid g1, t0 Cancelled bob@b.example, t1 Accepted cat@b.example, t2 Accepted dan@b.example
        6s north scan o1 A1 n3 gen=3          => Replaced
        6s north scan o1 A1 n4 gen=4          => Valid
        6s south scan o1 A1 n5 gen=3          => Replaced at north 6s
        6s dan give o1 A1 eve@b.example as=t2 => refused: the ticket has been scanned
    "#]]);
}

#[test]
fn pass_is_sent_at_most_ten_times() {
    check(expect![[r#"
        0s org sale passthrough         => created 1
        1s ann hold A1 A2               => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                 => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000       => o1 completed: A1 A2, 10000, captured 10000
        2s ann give o1 A1 bob@b.example => t0 Pending
        2s ann takeback o1 t0           => t0 Cancelled
        2s ann give o1 A1 bob@b.example => t1 Pending
        2s ann takeback o1 t1           => t1 Cancelled
        2s ann give o1 A1 bob@b.example => t2 Pending
        2s ann takeback o1 t2           => t2 Cancelled
        2s ann give o1 A1 bob@b.example => t3 Pending
        2s ann takeback o1 t3           => t3 Cancelled
        2s ann give o1 A1 bob@b.example => t4 Pending
        2s ann takeback o1 t4           => t4 Cancelled
        2s ann give o1 A1 bob@b.example => t5 Pending
        2s ann takeback o1 t5           => t5 Cancelled
        2s ann give o1 A1 bob@b.example => t6 Pending
        2s ann takeback o1 t6           => t6 Cancelled
        2s ann give o1 A1 bob@b.example => t7 Pending
        2s ann takeback o1 t7           => t7 Cancelled
        2s ann give o1 A1 bob@b.example => t8 Pending
        2s ann takeback o1 t8           => t8 Cancelled
        2s ann give o1 A1 bob@b.example => t9 Pending
        2s ann takeback o1 t9           => t9 Cancelled
        3s ann give o1 A1 bob@b.example => refused: the ticket has been sent too often
    "#]]);
}

#[test]
fn recipients_hear_of_changes_and_can_be_erased() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        1s ann hold A1 A2                 => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                   => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000         => o1 completed: A1 A2, 10000, captured 10000
        2s ann give o1 A1 bob@b.example   => t0 Pending
        2s ann give o1 A2 cat@b.example   => t1 Pending
        2s bob accept o1 t0               => t0 Accepted
        3s org start 900s v1              => done
        3s org start 999s v2              => done
        4s org show passevents            => transfer.sent, transfer.sent, transfer.accepted, t0 Moved, t1 Moved
        4s org void o1 A2                 => o1 completed: A1, 10000, captured 10000, due 5000
        4s cat accept o1 t1               => refused: the ticket is not valid
        4s org people erase bob@b.example => 1 changed
        4s org show lines                 => A1 Valid g2, A2 Void g2, t0 Accepted erased@invalid, t1 Pending cat@b.example
        5s org calloff rain               => done
        6s org show passevents            => voided, transfer.voided, voided, t0 CalledOff
        6s org people forget all          => 1 changed
        6s org show lines                 => A1 Void g2, A2 Void g2, t0 Accepted erased@invalid, t1 Pending erased@invalid
    "#]]);
}

#[test]
fn return_needs_terms_and_an_unused_pass() {
    check(expect![[r#"
        0s org sale passthrough         => created 1
        1s ann hold A1 A2 A3 A4         => h1 of ann: A1 A2 A3 A4, 20000 until 301s
        1s ann order h1                 => o1 pendingPayment until 601s: A1 A2 A3 A4, 20000
        1s ann pay o1 p1 ok 20000       => o1 completed: A1 A2 A3 A4, 20000, captured 20000
        2s ann giveback o1 A1           => refused: the organiser does not allow returns
        2s org returns 60s              => done
        2s bob giveback o1 A1           => refused: there is no such order
        2s north scan o1 A2 n1          => Valid
        2s ann give o1 A3 bob@b.example => t0 Pending
        3s ann giveback o1 A1 A2        => refused: the ticket has been scanned
        3s ann giveback o1 A3           => refused: a transfer of the ticket is pending
        3s ann giveback o1 A1 A1        => o1 completed: A2 A3 A4, 20000, captured 20000, due 5000
        3s ann giveback o1 A1           => refused: the ticket is not valid
        3s north scan o1 A1 n2          => Void
        4s org returns 60s waitlist     => done
        4s ann giveback o1 A4           => refused: nobody on the waitlist wants this ticket
        5s org returns 60s              => done
        5s org start 30s v1             => done
        30s ann giveback o1 A4          => refused: the deadline for returns has passed
        30s org show lines              => A1 Void g1, A2 Valid g1, A3 Valid g2, A4 Valid g1, t0 Pending bob@b.example
    "#]]);
}

#[test]
fn pass_admitted_offline_by_an_old_code_is_not_returned() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        1s ann hold A1 A2                 => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                   => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000         => o1 completed: A1 A2, 10000, captured 10000
        2s org returns 60s                => done
        3s ann give o1 A1 bob@b.example   => t0 Pending
        3s ann takeback o1 t0             => t0 Cancelled
        4s north scan o1 A1 n1 offline=2s => Replaced
        5s ann giveback o1 A1             => refused: the ticket has been scanned
        6s north scan o1 A1 n2 undo of=n1 => Valid
        6s ann giveback o1 A1             => o1 completed: A2, 10000, captured 10000, due 5000
    "#]]);
}

#[test]
fn standing_places_keep_their_ids() {
    check(expect![[r#"
        0s org sale passthrough    => created 1
        1s ann hold floor x5       => h1 of ann: floor x5, 5000 until 301s
        1s ann order h1            => o1 pendingPayment until 601s: floor x5, 5000
        1s ann pay o1 p1 ok 5000   => o1 completed: floor x5, 5000, captured 5000
        2s org return o1 floor x1  => o1 completed: floor x4, 5000, captured 5000, due 1000
        2s org show lines          => floor0 Valid g1, floor1 Valid g1, floor2 Valid g1, floor3 Valid g1, floor4 Void g1
        3s org void o1 floor0      => o1 completed: floor x3, 5000, captured 5000, due 2000
        3s north scan o1 floor3 n1 => Valid
        4s org return o1 floor x1  => o1 completed: floor x2, 5000, captured 5000, due 3000
        4s org restart             => restarted
        4s org show lines          => floor0 Void g1, floor1 Valid g1, floor2 Void g1, floor3 Valid g1, floor4 Void g1
        4s org show passlist       => floor0 Void, floor1 Valid, floor2 Void, floor3 Valid inside, floor4 Void
    "#]]);
}

#[test]
fn waitlist_does_not_overtake_the_queue() {
    check(expect![[r#"
        0s org sale fifo waitlist=yes room=1 rate=6000 hold=60s => created 1
        0s org block A3 A4 A5 A6 A7 A8 B1 B2 B3 B4 B5 B6 B7 B8  => done
        0s org size capacity=0                                  => done
        0s ann join                                             => #1 called, place 1, 0 ahead, claim by 120s
        1s ann claim                                            => #1 shopping until 601s, place 1, 0 ahead
        1s bob join                                             => #2 waiting, place 2, 1 ahead, eta 1s
        1s ann hold A1 A2                                       => h1 of ann: A1 A2, 10000 until 61s
        2s cat enter 1                                          => refused: the waitlist opens once the showtime has sold out
        2s org show demand                                      => accepting false, 0 waiting, 0 offered
        2s ann order h1                                         => o1 pendingPayment until 602s: A1 A2, 10000
        2s ann pay o1 p1 ok 10000                               => o1 completed: A1 A2, 10000, captured 10000
        3s cat enter 1                                          => w1 with 0 ahead
        3s dan enter 1                                          => w2 with 1 ahead
        3s eve enter 1 mail=dan                                 => refused: the resource already exists with different content
        3s org offers 90s                                       => done
        3s org returns 900s waitlist                            => done
        4s ann giveback o1 A1                                   => o1 completed: A2, 10000, captured 10000, due 5000
        4s org restart                                          => restarted
        4s eve enter 2                                          => w3 with 1 ahead
        4s org show demand                                      => accepting true, 2 waiting, 1 offered; cat@b.example until 94s
        93s cat show w1                                         => w1 offered h2
        94s dan show w2                                         => w2 offered h3
        95s org people erase dan@b.example                      => 1 changed
        95s org show demand                                     => accepting true, 1 waiting, 0 offered
    "#]]);
}
