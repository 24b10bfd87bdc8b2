//! Commands that create and purge the runs of rooms and rehearsals.

use super::*;

const RUN: ShowtimeId = ShowtimeId::new(GROUP, 3);
const REHEARSAL: ShowtimeId = ShowtimeId::rehearsal(GROUP, 1);

pub(super) fn entries() -> Vec<Entry> {
    vec![put_room_run(), purge_showtime(), put_rehearsal()]
}

/// A run that admits one visitor at a time.
fn run_command(showtime: ShowtimeId, idle_timeout: Option<u64>, purge_at: u64) -> ShardCommand {
    let admission = Admission { active_max: 1, rate_per_minute: 6_000, ..Admission::default() };
    let opens_at = Some(Timestamp(0));
    let closes_at = Some(Timestamp(1_000_000));
    ShardCommand::PutRoomRun(Box::new(PutRoomRun {
        showtime,
        organisation: OrganisationId(1),
        sale: Sale { opens_at, closes_at, admission, ..Sale::default() },
        draw_secret: [9; 32],
        idle_timeout: idle_timeout.map(Millis),
        purge_at: Timestamp(purge_at),
    }))
}

fn put_room_run() -> Entry {
    Entry {
        verb: "run",
        read: |Line { words, showtime, .. }| {
            let time = |name| value_of(words, name).map(parse_time);
            run_command(showtime, time("idle"), time("purge").unwrap_or(2_000_000))
        },
        samples: vec![(9_960, run_command(RUN, Some(300_000), 2_000_000))],
        valid_cases: vec![(run_command(RUN, None, 2_000_000), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(PutRoomRun, "OutOfBounds", |args| args.idle_timeout = Some(Millis(1))),
                row!(PutRoomRun, "AlreadyExists", |args| args.showtime = SHOWTIME),
            ]
        },
        weight: 2,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            let showtime = if dice.one_in(20) { of.showtime } else { RUN };
            let idle_timeout = dice.pick(&[None, None, Some(60_000), Some(60_000), Some(90_000), Some(1)]);
            run_command(showtime, idle_timeout, model.now.0 + dice.pick(&[0, 2_000, 10_000, 10_000, 200_000]))
        },
    }
}

fn purge_command(showtime: ShowtimeId) -> ShardCommand {
    ShardCommand::PurgeShowtime(PurgeShowtime { showtime })
}

fn purge_showtime() -> Entry {
    Entry {
        verb: "purge",
        read: |Line { showtime, .. }| purge_command(showtime),
        samples: vec![(9_961, purge_command(RUN))],
        valid_cases: vec![(purge_command(RUN), |world| script(world, "5s org run showtime=3"))],
        refusal_cases: |_| {
            vec![
                row!(PurgeShowtime, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                exclusive_with(row!(PurgeShowtime, "InUse", |args| args.showtime = SHOWTIME), &["NoSuchShowtime"]),
            ]
        },
        weight: 3,
        may_have_effect: |_, _| true,
        generate: |dice, _, of| {
            purge_command(if dice.one_in(10) || of.showtime.is_rehearsal() { of.showtime } else { RUN })
        },
    }
}

fn rehearsal_of(args: CreateShowtime, purge_after: u64) -> ShardCommand {
    let CreateShowtime { showtime, seat_map, prices, sale, draw_secret, .. } = args;
    let purge_after = Millis(purge_after);
    ShardCommand::PutRehearsal(Box::new(PutRehearsal { showtime, seat_map, prices, sale, draw_secret, purge_after }))
}

/// An open rehearsal without a queue.
pub(in crate::shard::tests) fn rehearsal_command(showtime: ShowtimeId, purge_after: u64) -> ShardCommand {
    ShardCommand::PutRehearsal(Box::new(PutRehearsal {
        showtime,
        seat_map: small_venue(),
        prices: vec![eur(5_000), eur(3_000), eur(1_000)],
        sale: Sale { method: Method::Passthrough, opens_at: Some(Timestamp(0)), ..Sale::default() },
        draw_secret: [9; 32],
        purge_after: Millis(purge_after),
    }))
}

fn put_rehearsal() -> Entry {
    Entry {
        verb: "rehearse",
        read: |Line { words, showtime, .. }| {
            rehearsal_command(showtime, value_of(words, "purge").map_or(60_000, parse_time))
        },
        samples: vec![(9_962, rehearsal_command(REHEARSAL, 60_000))],
        valid_cases: vec![(rehearsal_command(REHEARSAL, 60_000), no_setup)],
        refusal_cases: |_| vec![row!(PutRehearsal, "OutOfBounds", |args| args.purge_after = Millis(0))],
        weight: 2,
        may_have_effect: |_, _| true,
        generate: |dice, _, of| {
            let showtime = if dice.one_in(20) { of.showtime } else { REHEARSAL };
            rehearsal_of(CreateShowtime { showtime, ..any::create(dice, 1) }, dice.pick(&[0, 2_000, 20_000, 200_000]))
        },
    }
}
