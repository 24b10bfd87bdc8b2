//! Random runs with patches to settings, and with sales whose limits count the places of others.

use super::commands::pricing::{random_promo, random_types};
use super::commands::tours::{TOUR, join_command, random_ballot_creation, random_creation};
use super::*;
use crate::testing::precedence::unknown;

const MIX: &[(&str, usize)] = &[
    ("ChangeSettings", 12),
    ("JoinQueue", 3),
    ("ClaimAdmission", 3),
    ("HoldSeats", 6),
    ("PlaceOrder", 5),
    ("RecordPayment", 3),
    ("RefundPart", 1),
];

impl MachineAndModel {
    /// Checks that every value of an accepted patch can be read back. The model cannot tell, because it shares the code that
    /// turns a patch into changes.
    pub(super) fn check_patch_is_stored(&self, command: &ShardCommand, reply: &Reply) -> Result<(), String> {
        let ShardCommand::ChangeSettings(args) = command else { return Ok(()) };
        let (SettingsChange::Showtime(patch), Ok(_), false) = (&args.change, &reply.result, reply.replayed) else {
            return Ok(());
        };
        let ShardAnswer::Settings(Some(view)) = self.shard.query(&ShardQuery::Settings(args.showtime)) else {
            return Err("the patched showtime has no settings".into());
        };
        let wanted = Patch::new(patch.values.clone()).apply(&view.settings).map_err(|refusal| refusal.to_string())?;
        // A phase that is due at once changes settings, and a date shows those of the next round once its own has closed.
        let has_moved_on = wanted.phases != view.settings.phases || args.showtime.tour().is_some();
        // Details go with what they describe, and a waitlist never loses its terms.
        let ShowtimeSettings { shared_code, transfers_until, returns_until, tax_rate, .. } = &view.settings;
        let may_differ = |value: &SettingValue| match value {
            SettingValue::SharedCodeOrdersMax(_) => shared_code.is_none(),
            SettingValue::TransferDays(_) => transfers_until.is_none(),
            SettingValue::ReturnsNeedWaitlist(_) => returns_until.is_none(),
            SettingValue::ExemptionNote(_) => tax_rate.is_none(),
            SettingValue::OfferTtl(ttl) => ttl.is_none(),
            _ => has_moved_on,
        };
        let lost = Patch::between(&view.settings, &wanted).values;
        if lost.iter().all(may_differ) { Ok(()) } else { Err(format!("the patch has lost {lost:?}")) }
    }
}

/// Both showtimes have ticket types and a promo code. In most runs, a later one or a tour's dates have replaced them.
fn generator(seed: u64) -> CommandGenerator {
    let mut it =
        CommandGenerator { at: 1, mix: Some(MIX.to_vec()), favours_relays: None, ..CommandGenerator::new(seed) };
    it.favours_identity = seed.is_multiple_of(5);
    let dice = &mut it.dice;
    let [first, second] = [1, 2].map(|number| ShowtimeId::new(GROUP, number));
    let replace = |new, old| {
        ShardCommand::ApplyChanges(ApplyChanges::new(new, ApplyChanges::NO_JOB, vec![ShowtimeChange::FormerSales(old)]))
    };
    let mut planned = vec![ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 })];
    for showtime in [first, second] {
        planned.extend([random_types(dice, showtime, 0), random_promo(dice, showtime)]);
    }
    if !seed.is_multiple_of(4) {
        let patch = SalePatch { seats_per_buyer_max: Some(3), ..SalePatch::default() };
        planned.push(ShardCommand::UpdateSale(UpdateSale { showtime: second, patch }));
        planned.push(ShardCommand::CountAddresses(CountAddresses { showtime: second, counts: true }));
        planned.push(replace(second, vec![first]));
    }
    if seed.is_multiple_of(3) {
        planned.push(if seed.is_multiple_of(9) { random_ballot_creation(dice) } else { random_creation(dice) });
        for showtime in [TOUR.date(0), TOUR.date(1)] {
            planned.push(ShardCommand::CreateShowtime(CreateShowtime { showtime, ..any::create(dice, 1) }));
            planned.push(join_command(showtime));
        }
        planned.extend([replace(TOUR.date(0), vec![second]), replace(TOUR.date(1), vec![TOUR.date(0)])]);
    }
    it.planned.splice(..0, planned.into_iter().rev());
    it
}

fn run_seeds(commands: u64) {
    let mut tally = Coverage::default();
    // The skipped seeds start with long lists of unrelated commands.
    for seed in (0..).filter(|seed| (2..198).contains(&(seed % 200))).take(commands as usize / 200) {
        run(generator(seed), seed, 200, &mut tally);
    }
    assert!(tally.done["ChangeSettings"] >= 500, "{tally:?}");
    for (command, refusal) in [
        ("ChangeSettings", "EditConflict"),
        ("ChangeSettings", "AlreadyExists"),
        ("ChangeSettings", "InUse"),
        ("HoldSeats", "BuyerLimit"),
        ("PlaceOrder", "AddressLimit"),
    ] {
        assert!(tally.reasons.contains(&(command.into(), refusal.into())), "{command} never got {refusal}");
    }
    tally.reasons.retain(|(command, _)| command == "ChangeSettings");
    let unknown = unknown(&tally.reasons, &precedence::reasons());
    assert!(unknown.is_empty(), "refusals that the table of precedence lacks: {unknown:?}");
}

#[test]
fn machine_and_model_agree_on_settings() {
    run_seeds(command_count(12_000));
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_on_settings() {
    run_seeds(command_count(LONG) / 8);
}
