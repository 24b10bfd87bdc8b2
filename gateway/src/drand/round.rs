//! Selects the drand round for a sale's draw.

use super::chain::Chain;
use crate::common::error::{ServiceError, out_of_bounds};
use vestibule_api::bodies::sale::RoundInput;
use vestibule_engine::{BeaconPlan, Millis, Sale, SalePatch, Timestamp};

/// The source name that selects the default chain.
const DEFAULT_SOURCE: &str = "drand";
/// The delay between the sale's opening and the default round. It is long enough to see the participants before the
/// round is published, and far exceeds the allowed clock skew.
const ROUND_DELAY: Millis = Millis(30_000);

/// Asks for the default chain's first round after the opening.
pub(crate) fn default_round() -> RoundInput {
    RoundInput { source: DEFAULT_SOURCE.to_owned(), round: None }
}

/// Adds the beacon round to a sale patch, if a round is requested or the opening time changes.
///
/// The round is always published after the opening. Otherwise buyers would know the draw order while they can still
/// join.
pub(crate) fn with_round(
    mut patch: SalePatch,
    asked: Option<Option<RoundInput>>,
    before: &Sale,
) -> Result<SalePatch, ServiceError> {
    let opens_at = patch.opens_at.unwrap_or(before.opens_at);
    patch.beacon = match asked {
        Some(None) => Some(None),
        Some(Some(input)) => Some(Some(resolve_round(input, opens_at)?)),
        None if patch.opens_at.is_some() => reschedule_round(before, opens_at).map(Some),
        None => None,
    };
    Ok(patch)
}

/// The default round for this opening.
fn round_after(chain: &Chain, opens_at: Timestamp) -> u64 {
    chain.round_from(Timestamp(opens_at.0.saturating_add(ROUND_DELAY.0)))
}

fn resolve_round(
    RoundInput { source, round }: RoundInput,
    opens_at: Option<Timestamp>,
) -> Result<BeaconPlan, ServiceError> {
    let chain = if source == DEFAULT_SOURCE { Some(&Chain::KNOWN[0]) } else { Chain::of(&source) };
    match (chain, round) {
        (None, _) if Chain::is_drand_source(&source) => {
            let known = Chain::KNOWN.map(|chain| format!("drand:{}", chain.name));
            Err(out_of_bounds(
                "beacon.source",
                format!("unknown chain {source:?}: expected one of {}", known.join(", ")),
            ))
        }
        (None, None) => Err(out_of_bounds("beacon.round", "a round is required unless the source is drand")),
        (None, Some(round)) => Ok(BeaconPlan { source, round }),
        (Some(chain), None) => {
            let opens_at = opens_at
                .ok_or_else(|| out_of_bounds("beacon", "a round can only be chosen for a sale with opensAt"))?;
            Ok(BeaconPlan { source: chain.source(), round: round_after(chain, opens_at) })
        }
        (Some(chain), Some(round)) => {
            if opens_at.is_some_and(|opens_at| chain.published_at(round) <= opens_at) {
                let first = round_after(chain, opens_at.unwrap_or_default());
                let reason =
                    format!("round {round} is published before the queue opens; use a later one, such as {first}");
                return Err(out_of_bounds("beacon.round", reason));
            }
            Ok(BeaconPlan { source: chain.source(), round })
        }
    }
}

/// Recomputes the round when a patch sets the opening time without naming a round. If the time is unchanged, a round
/// chosen by the organiser is kept.
fn reschedule_round(before: &Sale, opens_at: Option<Timestamp>) -> Option<BeaconPlan> {
    let planned = before.beacon.as_ref()?;
    let opens_at = opens_at?;
    let chain = Chain::of(&planned.source)?;
    let plan = BeaconPlan { source: chain.source(), round: round_after(chain, opens_at) };
    (before.opens_at != Some(opens_at) || *planned == plan).then_some(plan)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2026-11-20T09:00:00Z, and the round of quicknet that is published half a minute later.
    const OPENING: Timestamp = Timestamp(1_795_165_200_000);
    const ROUND: u64 = 34_120_622;

    fn asked(source: &str, round: Option<u64>) -> Option<Option<RoundInput>> {
        Some(Some(RoundInput { source: source.to_owned(), round }))
    }

    fn sale() -> Sale {
        Sale { opens_at: Some(OPENING), ..Sale::default() }
    }

    /// The plan after a change, or why it is refused.
    fn after(
        before: &Sale,
        patch: SalePatch,
        asked: Option<Option<RoundInput>>,
    ) -> Result<Option<(String, u64)>, String> {
        let patch = with_round(patch, asked, before).map_err(|error| error.to_string())?;
        Ok(patch.apply(before).beacon.map(|plan| (plan.source, plan.round)))
    }

    #[test]
    fn default_round_is_after_the_opening() {
        let quicknet = Chain::KNOWN[0].source();
        for source in ["drand", "drand:quicknet", &quicknet] {
            let plan = after(&sale(), SalePatch::default(), asked(source, None)).unwrap().unwrap();
            assert_eq!(plan, (quicknet.clone(), ROUND), "{source}");
        }
        assert_eq!(Chain::KNOWN[0].published_at(ROUND), Timestamp(OPENING.0 + 30_000));
        let other = after(&sale(), SalePatch::default(), asked("drand:default", None)).unwrap().unwrap();
        assert_eq!(other.0, Chain::KNOWN[1].source());
        let unscheduled = after(&Sale::default(), SalePatch::default(), asked("drand", None)).unwrap_err();
        assert!(unscheduled.contains("opensAt"), "{unscheduled}");
    }

    #[test]
    fn a_round_from_before_the_opening_is_refused() {
        let on_time = ROUND - 10;
        assert_eq!(Chain::KNOWN[0].published_at(on_time), OPENING);
        for source in ["drand", "drand:quicknet"] {
            for round in [1, on_time] {
                let refused = after(&sale(), SalePatch::default(), asked(source, Some(round))).unwrap_err();
                assert!(refused.starts_with("beacon.round"), "{refused}");
            }
            for round in [on_time + 1, ROUND + 1_000] {
                let plan = after(&sale(), SalePatch::default(), asked(source, Some(round)));
                assert_eq!(plan, Ok(Some((Chain::KNOWN[0].source(), round))), "{source}");
            }
        }
    }

    #[test]
    fn non_drand_sources_are_accepted_unverified() {
        for source in ["https://beacon.example/rounds", "the lottery of Saturday"] {
            let plan = after(&sale(), SalePatch::default(), asked(source, Some(7)));
            assert_eq!(plan, Ok(Some((source.to_owned(), 7))));
        }
        for (source, round) in [("https://beacon.example", None), ("drand:52db", Some(7)), ("drand:", None)] {
            let refused = after(&sale(), SalePatch::default(), asked(source, round)).unwrap_err();
            assert!(refused.starts_with("beacon."), "{refused}");
        }
    }

    #[test]
    fn the_round_follows_the_opening() {
        let day = 24 * 60 * 60 * 1_000;
        let quicknet = Chain::KNOWN[0].source();
        let plan = |round| Some(BeaconPlan { source: quicknet.clone(), round });
        let moved = |at| SalePatch { opens_at: Some(Some(Timestamp(at))), ..SalePatch::default() };
        let before = Sale { beacon: plan(ROUND), ..sale() };
        for at in [OPENING.0 - day, OPENING.0, OPENING.0 + day] {
            let (_, round) = after(&before, moved(at), None).unwrap().unwrap();
            assert_eq!(Chain::KNOWN[0].published_at(round), Timestamp(at + 30_000));
        }
        // Retrying a successful request produces the same patch.
        let first = with_round(moved(OPENING.0 + day), None, &before).unwrap();
        let patch = moved(OPENING.0 + day);
        assert_eq!(with_round(patch, None, &first.apply(&before)).unwrap(), first);

        let chosen = Sale { beacon: plan(ROUND + 500), ..sale() };
        assert_eq!(after(&chosen, moved(OPENING.0), None).unwrap().unwrap().1, ROUND + 500, "the chosen round is kept");
        let other = Sale { beacon: Some(BeaconPlan { source: "a lottery".to_owned(), round: 7 }), ..sale() };
        assert_eq!(after(&other, moved(OPENING.0 + day), None), Ok(Some(("a lottery".to_owned(), 7))));
        assert_eq!(after(&before, SalePatch::default(), Some(None)), Ok(None));
    }
}
