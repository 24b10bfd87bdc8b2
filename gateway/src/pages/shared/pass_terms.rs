//! The terms that limit resale, as buyers see them before they queue, before they pay, and on their tickets.

use super::view_models::moment;
use crate::cache::Status;
use vestibule_engine::{PassRules, PassTerms, Timestamp, TransferPolicy};
use vestibule_web::views::{PassTerm, PassTermsView};

fn list_terms(rules: &PassRules) -> Vec<PassTerm> {
    let mut terms = Vec::new();
    match rules.terms.transfers {
        TransferPolicy::Always => {}
        TransferPolicy::FromHours(hours) => terms.push(PassTerm { name: "transfers-from", hours: Some(hours) }),
        _ => terms.push(PassTerm { name: "transfers-never", hours: None }),
    }
    if rules.withholds_codes {
        terms.push(PassTerm { name: "codes", hours: rules.terms.code_hours });
    }
    if rules.terms.checks_names {
        terms.push(PassTerm { name: "names", hours: None });
    }
    terms
}

/// The terms of a date, or of all dates that a round sells.
pub(crate) fn terms_of_sale(status: &Status) -> Option<PassTermsView> {
    let all: Vec<_> = match status.tour() {
        Some(tour) if status.view.showtime.is_round() => {
            tour.dates.iter().map(|date| list_terms(&date.pass_rules)).collect()
        }
        _ => vec![list_terms(&status.sale.pass_rules)],
    };
    let varies = all.windows(2).any(|pair| pair[0] != pair[1]);
    let view = PassTermsView { terms: all.into_iter().flatten().collect(), varies, ..PassTermsView::default() };
    (!view.terms.is_empty()).then_some(view)
}

/// The terms of an order's tickets.
pub(crate) fn terms_of_tickets(rules: PassRules, zone: Option<&str>, now: Timestamp) -> Option<PassTermsView> {
    let view = PassTermsView {
        terms: list_terms(&rules).into_iter().collect(),
        varies: false,
        forbids_transfers: !rules.allows_transfers(now),
        codes_at: rules.codes_at().map(|at| moment(at, zone)),
    };
    (rules.terms != PassTerms::default()).then_some(view)
}
