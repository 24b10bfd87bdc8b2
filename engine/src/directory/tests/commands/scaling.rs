//! Commands that plan and reserve groups.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![plan_groups_entry(), keep_group_entry()]
}

fn plan_groups_command(count: u32) -> DirectoryCommand {
    DirectoryCommand::PlanGroups(PlanGroups { count })
}

fn keep_group_command(group: u32, counter: u64) -> DirectoryCommand {
    let showtime = ShowtimeId::new(GroupId(group), counter);
    DirectoryCommand::KeepGroup(KeepGroup { showtime, until: Some(Timestamp(9_000_000)) })
}

fn plan_groups_entry() -> Entry {
    Entry {
        verb: "grow",
        read: |words| plan_groups_command(words.name().parse().unwrap()),
        samples: vec![(394, plan_groups_command(5))],
        valid_cases: vec![(plan_groups_command(3), no_setup)],
        refusal_cases: || vec![row!(PlanGroups, "OutOfBounds", |args| args.count = 1)],
        generate: |dice, model| match dice.below(10) {
            0 => plan_groups_command(dice.pick(&[0, 1, 1_025])),
            _ => plan_groups_command(model.all_groups() + dice.below(2) as u32),
        },
    }
}

/// Reserves a group for a showtime other than the first. The second showtime is in group 2, the third in group 1.
fn reserve_for_other_showtime(world: &mut Directory, group: u32, counter: u64) {
    while world.showtimes.len() < 3 {
        let starts_at = world.showtimes.len() as u64 * 86_400_000;
        run(world, super::showtimes::schedule_at(starts_at)).unwrap();
    }
    let showtime = ShowtimeId::new(GroupId(group), counter);
    world.reserved_groups.insert(GroupId(group), GroupReservation { showtime, until: Timestamp(9_000_000) });
}

fn keep_group_entry() -> Entry {
    Entry {
        verb: "keep",
        read: |words| {
            let until = words.option("until").map(|text| Timestamp(script::millis(&text)));
            DirectoryCommand::KeepGroup(KeepGroup { showtime: script::showtime_id(&words.name()), until })
        },
        samples: vec![(396, keep_group_command(1, 1))],
        valid_cases: vec![(keep_group_command(1, 1), no_setup)],
        refusal_cases: || {
            vec![
                row!(KeepGroup, "NoSuchShowtime", |args| args.showtime = ShowtimeId::new(GroupId(1), 9)),
                row!(KeepGroup, "InUse", |world| reserve_for_other_showtime(world, 1, 3), |_ask| {}),
                row!(KeepGroup, "AtCapacity", |world| reserve_for_other_showtime(world, 2, 2), |_ask| {}),
            ]
        },
        generate: |dice, model| {
            let until = (!dice.one_in(5)).then(|| Timestamp(model.now.0 + dice.pick(&[0, 1_000, 1 << 40, 1 << 40])));
            DirectoryCommand::KeepGroup(KeepGroup { showtime: any::showtime(dice, model).0, until })
        },
    }
}
