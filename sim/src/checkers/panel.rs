//! Registers and runs all checkers.

use super::checker::Checker;
use super::observation::Observation;
use super::{
    acknowledged, address_limit, admitted, agreement, audits, cash_up, chains, contract, delivered, draw, durability,
    elections, exclusions, families, formed, inventory, kept, line, linearizable, log_time, logs, money, monotony,
    one_answer, one_holder, outcomes, owners, paid_once, pass_terms, passes, promo_codes, provider, reads, receipts,
    removals, replay, seats, served, sessions, tickets, tour_limit, views, waitlist,
};
use crate::moment::Moment;
use crate::player::Player;
use std::collections::BTreeMap;
use vestibule_engine::{GroupId, Timestamp};

/// An invariant that does not hold.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{checker}: {what}")]
pub struct Violation {
    /// The checker that found it.
    pub checker: &'static str,
    /// A description of the violation.
    pub what: String,
}

/// All checkers and their shared state.
#[derive(Default)]
pub struct Panel {
    player: Player,
    checkers: Vec<Box<dyn Checker>>,
}

impl Panel {
    /// Adds checkers, which run after the existing ones.
    pub(crate) fn add(&mut self, checkers: Vec<Box<dyn Checker>>) {
        self.checkers.extend(checkers);
    }

    /// Each group's next deadline, according to the log replay.
    pub(crate) fn due(&self) -> BTreeMap<GroupId, Timestamp> {
        self.player.due()
    }

    /// Takes the coverage probes hit since the last call.
    pub(crate) fn take_moments(&mut self) -> impl Iterator<Item = Moment> {
        self.checkers.iter_mut().flat_map(|checker| checker.take_moments())
    }
}

/// A panel with all checkers.
pub fn all() -> Panel {
    let checkers: Vec<Box<dyn Checker>> = vec![
        Box::new(elections::Elections::default()),
        Box::new(logs::Logs::default()),
        Box::new(log_time::LogTime),
        Box::new(formed::Formed::default()),
        Box::new(monotony::Monotony::default()),
        Box::new(acknowledged::Acknowledged),
        Box::new(removals::Removals::default()),
        Box::new(agreement::Agreement::default()),
        Box::new(replay::Replay::default()),
        Box::new(reads::Reads::default()),
        Box::new(chains::Chains::default()),
        Box::new(delivered::Delivered::default()),
        Box::new(audits::Audits::default()),
        Box::new(outcomes::Outcomes::default()),
        Box::new(exclusions::Exclusions::default()),
        Box::new(seats::Seats::default()),
        Box::new(owners::Owners::default()),
        Box::new(inventory::Inventory::default()),
        Box::new(money::MoneyAtRest::default()),
        Box::new(promo_codes::PromoCodes::default()),
        Box::new(receipts::Receipts::default()),
        Box::new(cash_up::CashUp::default()),
        Box::new(line::Lines::default()),
        Box::new(draw::Draw::default()),
        Box::new(waitlist::Waitlist::default()),
        Box::new(passes::Passes::default()),
        Box::new(linearizable::Linearizable::default()),
        Box::new(durability::Durability::default()),
        Box::new(contract::Contract),
        Box::new(address_limit::AddressLimit::default()),
        Box::new(served::Served),
        Box::new(one_answer::OneAnswer::default()),
        Box::new(one_holder::OneHolder::default()),
        Box::new(tickets::Tickets::default()),
        Box::new(admitted::Admitted::default()),
        Box::new(views::Views::default()),
        Box::new(kept::Kept::default()),
        Box::new(provider::Provider::default()),
        Box::new(paid_once::PaidOnce::default()),
        Box::new(sessions::Sessions::default()),
        Box::new(families::Families::default()),
        Box::new(tour_limit::TourLimits::default()),
        Box::new(pass_terms::PassTermsKept::default()),
    ];
    Panel { player: Player::sampling(), checkers }
}

/// Passes a snapshot to all checkers. Returns the first violation.
pub fn observe(panel: &mut Panel, observation: &mut Observation) -> Result<(), Violation> {
    observation.played =
        panel.player.play(&observation.applied).map_err(|what| Violation { checker: "player", what })?;
    panel.checkers.iter_mut().try_for_each(|checker| {
        checker.observe(observation).map_err(|what| Violation { checker: checker.name(), what })
    })
}

/// Runs every checker's final checks. Returns the first violation.
pub fn finish(panel: &mut Panel, last: &Observation) -> Result<(), Violation> {
    panel.player.finish().map_err(|what| Violation { checker: "player", what })?;
    panel
        .checkers
        .iter_mut()
        .try_for_each(|checker| checker.finish(last).map_err(|what| Violation { checker: checker.name(), what }))
}
