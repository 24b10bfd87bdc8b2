//! Random runs in which a rehearsal sells beside other showtimes, and is then purged.

use super::commands::rooms::rehearsal_command;
use super::*;

#[test]
fn purge_of_a_rehearsal_agrees_with_the_model_whatever_its_orders_went_through() {
    let showtime = ShowtimeId::rehearsal(GROUP, 1);
    let mut tally = Coverage::default();
    let mut purged = 0;
    for seed in 4..44 {
        let mut generator = CommandGenerator { at: 1, favours_relays: None, ..CommandGenerator::new(seed) };
        generator.favours_identity = seed.is_multiple_of(4);
        let create = rehearsal_command(showtime, REHEARSAL_LIFE_MAX.0);
        generator.planned = vec![create, ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 })];
        if seed.is_multiple_of(2) {
            generator.planned.insert(0, commands::read_plain("org sale passthrough"));
        }
        let mut pair = MachineAndModel::new(Bounds::SMALL);
        let mut apply = |pair: &mut MachineAndModel, at, envelope| {
            for step in [RunStep::Apply(at, Box::new(envelope)), RunStep::Drain] {
                pair.run_step(&step, &mut tally).unwrap_or_else(|reason| panic!("seed {seed}: {reason}"));
            }
        };
        for _ in 0..250 {
            let (at, envelope) = generator.next(&pair.model);
            let ends_it = ["PurgeShowtime", "PutRehearsal", "CloseQueue"].map(|name| format!("{name}("));
            let is_early = pair.model.shows.contains_key(&showtime)
                && ends_it.iter().any(|name| format!("{:?}", envelope.command).starts_with(name));
            if !is_early {
                apply(&mut pair, at, envelope);
            }
        }
        purged += pair.model.orders.iter().filter(|order| order.showtime == showtime).count();

        let mut command = ShardCommand::PurgeShowtime(PurgeShowtime { showtime });
        while pair.model.shows.contains_key(&showtime) {
            let at = pair.model.now + Millis(20);
            apply(&mut pair, at, Envelope { request: None, command });
            pair.run_step(&RunStep::Restart, &mut Coverage::default()).unwrap_or_else(|it| panic!("seed {seed}: {it}"));
            command = ShardCommand::Tick;
        }
    }
    assert!(purged >= 100, "only {purged} orders were purged");
}
