//! Patches to the settings of a showtime, a round or a promo code, and the view of those settings.

use super::*;
use expect_test::expect;

impl World {
    pub(super) fn show_settings(&self, what: &str, showtime: ShowtimeId) -> String {
        let ShardAnswer::Settings(Some(view)) = self.shard.query(&ShardQuery::Settings(showtime)) else {
            return "nothing".into();
        };
        let SettingsView { settings, round, past_phases, promo_limits, ended_promo_codes, .. } = *view;
        match what {
            "settings" => {
                let prices = list(settings.prices.iter().map(|it| it.amount.to_string()), "/");
                let ShowtimeSettings { seats_per_buyer_max, rate_per_minute, area_capacities, message, .. } = settings;
                let limits = format!("{seats_per_buyer_max} per buyer, {rate_per_minute} a minute");
                format!("{prices}, {limits}, floor {area_capacities:?}, message {message:?}")
            }
            "round" => round.map_or("no round".into(), |it| format!("{:?}, limit {:?}", it.name, it.tour_seats_max)),
            "pastphases" => {
                let phase = |it: &SalePhase| {
                    let audience = it.gate.as_ref().map(|gate| &gate.admits);
                    format!("{:?} at {} for {audience:?}", it.name, it.prices[&CategoryId(0)])
                };
                list(past_phases.iter().map(phase), "; ")
            }
            _ => {
                let code = |PromoCodeView { promo, .. }| {
                    let tickets_max = promo_limits.get(&promo.code).and_then(|it| it.tickets_max);
                    let end = promo.until.map(|at| format!(", until {}", time(at))).unwrap_or_default();
                    let mark = if ended_promo_codes.contains(&promo.code) { ", ended" } else { "" };
                    format!(
                        "{} {:?}, uses {:?}, tickets {tickets_max:?}{end}{mark}",
                        promo.code, promo.effect, promo.uses_max
                    )
                };
                list(self.shard.promo_codes(showtime).into_iter().map(code), "; ")
            }
        }
    }
}

#[test]
fn patches_to_different_fields_both_hold() {
    check(expect![[r#"
        0s org sale passthrough                                        => created 1
        1s ann settings front=4000 perbuyer=8 if front=5000 perbuyer=6 => done
        2s bob settings back=2000 rate=90 floor=12 if back=3000        => done
        2s org restart                                                 => restarted
        2s org show settings                                           => 4000/2000/1000, 8 per buyer, 90 a minute, floor [12], message None
        2s org show settings showtime=2                                => nothing
    "#]]);
}

#[test]
fn patch_is_refused_if_its_field_has_changed() {
    check(expect![[r#"
        0s org sale passthrough                                => created 1
        1s ann settings front=4000 if front=5000               => done
        2s bob settings front=4500 message=Hello if front=5000 => refused: somebody else has changed this in the meantime
        2s org show settings                                   => 4000/3000/1000, 6 per buyer, 600 a minute, floor [10], message None
        3s bob settings front=4000 message=Hello if front=5000 => done
        3s bob settings front=4000 front=4500 if front=5000    => refused: somebody else has changed this in the meantime
        3s bob settings back=1 if front=5000                   => refused: somebody else has changed this in the meantime
        4s bob settings front=4500                             => done
        4s org show settings                                   => 4500/3000/1000, 6 per buyer, 600 a minute, floor [10], message Some("Hello")
    "#]]);
}

#[test]
fn retry_may_expect_other_values() {
    check(expect![[r#"
        0s org sale passthrough                        => created 1
        1s ann settings front=4000 if front=5000 key=a => done
        2s bob settings front=4500                     => done
        3s ann settings front=4000 if front=4500 key=a => done (replayed)
        3s ann settings front=3000 key=a               => refused: the request id was already used with a different body
        3s org show settings                           => 4500/3000/1000, 6 per buyer, 600 a minute, floor [10], message None
    "#]]);
}

#[test]
fn refused_part_leaves_every_setting_unchanged() {
    check(expect![[r#"
        0s org sale fifo                                              => created 1
        0s ann join                                                   => #1 called, place 1, 0 ahead, claim by 120s
        1s org settings floor=12 front=4000 message=Hello method=draw => refused: method is out of bounds: it is too late to change it
        1s org settings floor=12 message=Hello tax=0                  => refused: exemptionNote is out of bounds: 0 characters are not between 1 and 200
        1s org settings floor=12 days=3                               => refused: until is out of bounds: bank transfers need a deadline
        1s org settings floor=12 balcony=1                            => refused: prices is out of bounds: the seat map has no such item
        1s org show settings                                          => 5000/3000/1000, 6 per buyer, 600 a minute, floor [10], message None
    "#]]);
}

#[test]
fn date_shares_the_queue_settings_of_its_round() {
    check(expect![[r#"
        0s org tour create fifo limit=4                           => done
        0s org repeat 2 sale fifo on=date{}                       => created
        1s org settings rate=90 front=4000 message=Hello on=date1 => done
        1s org show settings on=date2                             => 5000/3000/1000, 6 per buyer, 90 a minute, floor [10], message Some("Hello")
        1s org settings rate=70 phase=Presale on=round1           => refused: there is no such showtime
        1s org settings round name=Fans on=date1                  => refused: there is no such showtime
        2s ann settings round name=Fans on=round1                 => done
        2s bob settings round limit=6 if limit=4 on=round1        => done
        3s cat settings round limit=5 if limit=4 on=round1        => refused: somebody else has changed this in the meantime
        3s cat settings round name=Club limit=0 on=round1         => refused: maxSeatsPerBuyer is out of bounds: 0 is not between 1 and 10000
        3s cat settings round name=Club turn=60s on=round1        => refused: turnSeconds is out of bounds: a ballot has turns, and no other round does
        3s org show round on=round1                               => "Fans", limit Some(6)
    "#]]);
}

#[test]
fn promo_code_is_created_once_and_then_patched() {
    check(expect![[r#"
        0s org sale passthrough                            => created 1
        1s org settings promo TEN uses=3                   => refused: code is out of bounds: the showtime has no such promo code
        1s ann settings add TEN tickets=2                  => done
        1s ann settings add TEN tickets=2                  => done
        1s bob settings add TEN percent=50                 => refused: the resource already exists with different content
        2s ann settings promo TEN uses=3                   => done
        2s bob settings promo TEN percent=20 if percent=10 => done
        3s cat settings promo TEN percent=30 if percent=10 => refused: somebody else has changed this in the meantime
        3s cat settings promo TEN uses=9 tickets=0         => refused: maxTickets is out of bounds: it is 0
        3s org show promos                                 => TEN Percent(20), uses Some(3), tickets Some(2)
    "#]]);
}

#[test]
fn promo_code_stays_ended_until_it_gets_another_end() {
    check(expect![[r#"
        0s org sale passthrough               => created 1
        0s org settings add TEN               => done
        0s org settings add OLD until=1s      => done
        2s org settings end TEN               => done
        2s org settings end OLD               => done
        2s org settings end NONE              => done
        3s org settings end TEN               => done
        3s org restart                        => restarted
        3s org show promos                    => OLD Percent(10), uses None, tickets None, until 1s; TEN Percent(10), uses None, tickets None, until 2s, ended
        3s @1 pick A1                         => h1 of @1: A1, 5000 until 903s
        3s @1 sell h1 4500 cash code=TEN      => refused: the promo code has expired
        4s org settings promo TEN until=never => done
        4s org show promos                    => OLD Percent(10), uses None, tickets None, until 1s; TEN Percent(10), uses None, tickets None
        4s @1 sell h1 4500 cash code=TEN      => o1 completed: A1, 4500, captured 4500
    "#]]);
}

#[test]
fn end_in_the_past_ends_only_a_running_code() {
    check(expect![[r#"
        0s org sale passthrough            => created 1
        0s org promo ONE 10%               => done
        0s org promo TWO 10% until=2s      => done
        5s org promo ONE 10% until=4s      => done
        5s org settings promo ONE until=3s => done
        5s org promo TWO 10% until=1s      => done
        5s org promo NEW 10% until=1s      => done
        5s org show promos                 => NEW Percent(10), uses None, tickets None, until 1s; ONE Percent(10), uses None, tickets None, until 3s, ended; TWO Percent(10), uses None, tickets None, until 1s
    "#]]);
}

#[test]
fn begun_phases_are_remembered() {
    check(expect![[r#"
        0s org sale passthrough                                  => created 1
        0s org settings invited=yes phase=Presale phases=10s,20s => done
        9s org show pastphases                                   => nothing
        10s org show pastphases                                  => "Presale" at 5000 for Some(Invited); "From 10s" at 5001 for Some(Anybody)
        20s org restart                                          => restarted
        20s org show pastphases                                  => "Presale" at 5000 for Some(Invited); "From 10s" at 5001 for Some(Anybody); "From 20s" at 5002 for Some(Anybody)
    "#]]);
}

#[test]
fn phases_are_not_remembered_below_level_7() {
    check(expect![[r#"
        0s org raise 6             => done
        0s org sale passthrough    => created 1
        0s org settings phases=10s => done
        10s org show pastphases    => nothing
    "#]]);
}
