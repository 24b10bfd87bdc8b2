//! Whatever happens to the cluster, gateways keep the HTTP contract: no internal error (500), no malformed body, no
//! unknown id or seat, and no refusal of a legitimate request.

use super::{Checker, Look};
use crate::visits::{Deed, Event, Said};

/// See the module's documentation.
pub struct Contract;

/// Whether this request may be refused with this status.
fn may_refuse(deed: &Deed, status: u16) -> bool {
    match deed {
        Deed::Guest | Deed::SeeLine(_) | Deed::SeeSeats(..) | Deed::SeeDraw(_) | Deed::SeeHealth => false,
        // A buyer who returns may have bought as many tickets as allowed.
        Deed::Join(_) => matches!(status, 409 | 422),
        Deed::SeeTicket(_) | Deed::SeeOrder(_) | Deed::SeeLedger => false,
        Deed::Notify { is_forged, .. } => *is_forged && status == 400,
        // It is the user's own ticket, but it may have ended.
        Deed::Claim(_) | Deed::Leave(_) => matches!(status, 409 | 410),
        // The ticket may not have been in a draw.
        Deed::SeeReceipt(_) => status == 404,
        // The buyer's admission may have ended, too.
        Deed::Hold(..) => matches!(status, 401 | 403 | 409 | 422),
        Deed::SeeHold(_) | Deed::Extend(_) | Deed::Release(_) => matches!(status, 401 | 409 | 410),
        Deed::Order(_) => matches!(status, 401 | 409 | 410),
        Deed::Pay(..) | Deed::Cancel(_) => status == 409,
        Deed::Refund(_) => matches!(status, 409 | 422),
        Deed::Organise(..) => matches!(status, 409 | 422),
        Deed::Offend(_) => false,
    }
}

impl Checker for Contract {
    fn name(&self) -> &'static str {
        "contract"
    }

    fn observe(&mut self, look: &Look) -> Result<(), String> {
        for event in &look.visits {
            let Event::Ended { visit, said, .. } = event else { continue };
            let asked = || format!("visit @{} ({:?})", visit.number, visit.deed);
            match said {
                Said::Unfit(what) => return Err(format!("{} met {what}", asked())),
                Said::Done if matches!(visit.deed, Deed::Notify { is_forged: true, .. }) => {
                    return Err(format!("{} was taken", asked()));
                }
                // The organiser may count the limit by e-mail address.
                Said::Refused(422, code) if matches!(visit.deed, Deed::Order(_)) && code == "address_limit" => {}
                Said::Refused(status, code) if !may_refuse(&visit.deed, *status) => {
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
    fn what_is_not_in_the_contract_is_noticed() {
        let showtime = ShowtimeId::new(GroupId(1), 1);
        let check = |deed, said| Contract.observe(&visited(&[(None, deed, said)]));
        let refused = |status, code: &str| Said::Refused(status, code.to_owned());
        let hold = || Deed::Hold(showtime, String::new());
        check(hold(), refused(409, "seats_unavailable")).expect("somebody else has them");
        check(hold(), Said::NotDone("503".to_owned())).expect("not now");
        check(hold(), refused(404, "no_such_showtime")).expect_err("it is there");
        check(Deed::SeeLine(showtime), refused(404, "no_such_showtime")).expect_err("it is there");
        check(hold(), Said::Unfit("500 internal".to_owned())).expect_err("a mistake");
        let notice = |is_forged| Deed::Notify { reference: String::new(), is_forged };
        check(notice(true), Said::Done).expect_err("it is forged");
        check(notice(false), refused(400, "invalid_notice")).expect_err("it is not forged");
    }
}
