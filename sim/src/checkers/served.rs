//! A gateway disconnects slow clients and sheds excess load in time, then serves other clients normally.

use super::{Checker, Observation};
use crate::visits::{Event, Said};

/// Checks that a gateway disconnects slow clients and sheds excess load in time, then serves other clients.
pub struct Served;

impl Checker for Served {
    fn name(&self) -> &'static str {
        "served"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for event in &observation.visits {
            let Event::Ended { visit, said: Said::Endured(endured), .. } = event else { continue };
            let asked = format!("visit @{} ({:?})", visit.number, visit.action);
            if let Some((borne, limit)) = endured.borne
                && borne > limit
            {
                return Err(format!(
                    "{asked}: the gateway tolerated the misbehaving client for {borne:?}, but the limit is {limit:?}"
                ));
            }
            let (turned_away, least) = endured.turned_away;
            if turned_away < least {
                return Err(format!(
                    "{asked}: the gateway shed too little load: {turned_away} rejections, expected at least {least}"
                ));
            }
            if endured.served_after.is_none_or(|after| after > endured.served_max) {
                return Err(format!("{asked}: no other client was served within {:?} afterwards", endured.served_max));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::visited;
    use super::*;
    use crate::visits::{Endured, HttpAction, Offence};
    use std::time::Duration;

    #[test]
    fn detects_degraded_gateway() {
        let secs = Duration::from_secs;
        let well = Endured {
            borne: Some((secs(1), secs(2))),
            turned_away: (4, 4),
            served_after: Some(secs(1)),
            served_max: secs(2),
        };
        let check = |endured: Endured| {
            Served.observe(&visited(&[(None, HttpAction::Offend(Offence::Rush), Said::Endured(endured))]))
        };
        check(well.clone()).expect("timely service is valid");
        check(Endured { borne: Some((secs(3), secs(2))), ..well.clone() }).expect_err("a late disconnect must fail");
        check(Endured { turned_away: (3, 4), ..well.clone() }).expect_err("shedding too little load must fail");
        check(Endured { served_after: None, ..well.clone() }).expect_err("the gateway must serve again");
        check(Endured { served_after: Some(secs(3)), ..well }).expect_err("late service must fail");
    }
}
