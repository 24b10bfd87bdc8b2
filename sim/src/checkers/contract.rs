//! Whatever happens to the cluster, gateways keep the HTTP contract: no internal error (500), no malformed body, no
//! unknown id or seat, and no refusal of a legitimate request.

use super::{Checker, Observation};
use crate::visits::{Event, HttpAction, Said};

/// Checks that gateways keep the HTTP contract whatever happens to the cluster.
pub struct Contract;

/// Whether this request may be refused with this status.
fn may_refuse(action: &HttpAction, status: u16) -> bool {
    match action {
        HttpAction::Guest
        | HttpAction::SeeLine(_)
        | HttpAction::SeeSeats(..)
        | HttpAction::SeeDraw(_)
        | HttpAction::SeeHealth => false,
        // A buyer who returns may have bought as many tickets as allowed.
        HttpAction::Join(_) => matches!(status, 409 | 422),
        HttpAction::SeeTicket(_) | HttpAction::SeeOrder(_) | HttpAction::SeeLedger => false,
        HttpAction::Notify { is_forged, .. } => *is_forged && status == 400,
        // It is the user's own ticket, but it may have ended.
        HttpAction::Claim(_) | HttpAction::Leave(_) => matches!(status, 409 | 410),
        // The ticket may not have been in a draw.
        HttpAction::SeeReceipt(_) => status == 404,
        // The buyer's admission may have ended, too.
        HttpAction::Hold(..) => matches!(status, 401 | 403 | 409 | 422),
        HttpAction::SeeHold(_) | HttpAction::Extend(_) | HttpAction::Release(_) => matches!(status, 401 | 409 | 410),
        HttpAction::Order(_) => matches!(status, 401 | 409 | 410),
        HttpAction::Pay(..) | HttpAction::Cancel(_) => status == 409,
        HttpAction::Refund(_) => matches!(status, 409 | 422),
        HttpAction::Organise(..) => matches!(status, 409 | 422),
        HttpAction::Offend(_) => false,
    }
}

impl Checker for Contract {
    fn name(&self) -> &'static str {
        "contract"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for event in &observation.visits {
            let Event::Ended { visit, said, .. } = event else { continue };
            let asked = || format!("visit @{} ({:?})", visit.number, visit.action);
            match said {
                Said::Unfit(what) => return Err(format!("{} got an invalid response: {what}", asked())),
                Said::Done if matches!(visit.action, HttpAction::Notify { is_forged: true, .. }) => {
                    return Err(format!("{} was accepted despite being forged", asked()));
                }
                // `address_limit` checks this refusal against the log.
                Said::Refused(422, code) if matches!(visit.action, HttpAction::Order(_)) && code == "address_limit" => {
                }
                Said::Refused(status, code) if !may_refuse(&visit.action, *status) => {
                    return Err(format!("{} was refused with {status} {code}", asked()));
                }
                _ => {}
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::visited;
    use super::*;
    use vestibule_engine::{GroupId, ShowtimeId};

    #[test]
    fn detects_contract_violations() {
        let showtime = ShowtimeId::new(GroupId(1), 1);
        let check = |action, said| Contract.observe(&visited(&[(None, action, said)]));
        let refused = |status, code: &str| Said::Refused(status, code.to_owned());
        let hold = || HttpAction::Hold(showtime, String::new());
        check(hold(), refused(409, "seats_unavailable")).expect("a seat conflict is allowed");
        check(hold(), Said::NotDone("503".to_owned())).expect("a 503 response is allowed");
        check(hold(), refused(404, "no_such_showtime")).expect_err("the showtime must be found");
        check(HttpAction::SeeLine(showtime), refused(404, "no_such_showtime")).expect_err("the showtime must be found");
        check(hold(), Said::Unfit("500 internal".to_owned())).expect_err("a 500 response must fail");
        let notice = |is_forged| HttpAction::Notify { reference: String::new(), is_forged };
        check(notice(true), Said::Done).expect_err("a forged webhook must be refused");
        check(notice(false), refused(400, "invalid_notice")).expect_err("a genuine webhook must be accepted");
    }
}
