//! The form that pays: for a hold, and again for an order that is not paid.

use super::form::Form;
use super::showtime_context::{Scene, path_of};
use super::seats::hold_view;
use super::saved_buyer::TypedBefore;
use super::view_models::moment;
use super::visit::{Visit, notice_of};
use crate::common::idempotency::digest;
use crate::common::validation;
use crate::http::problem::Problem;
use crate::cache::{OnTheBill, Showtime};
use std::time::Duration;
use tokio::time::timeout;
use vestibule_api::Code;
use vestibule_api::hex::hex;
use vestibule_engine::{BUYER_LEN_MAX, HoldView};
use vestibule_web::views::{Checkout, FieldProblem, Notice, Pay, TestCard, Typed, Ways};

/// The longest e-mail address (RFC 5321).
const EMAIL_LEN_MAX: usize = 254;
/// The group of an account may be dead while that of the show sells.
const ACCOUNT_PATIENCE: Duration = Duration::from_millis(500);

/// The page on which a hold is paid.
pub(super) async fn checkout(
    visit: &mut Visit,
    scene: &Scene,
    hold: &HoldView,
    refused: Option<(&Form, &Problem)>,
) -> Checkout {
    // Only the button that orders has the fields checked.
    let mut pay = match refused.filter(|(form, _)| !form.has("go")) {
        Some(refused) => pay_form(Some(refused), None),
        None => own_form(visit).await,
    };
    offer_ways(visit, &mut pay, &scene.showtime, scene.bill.as_deref()).await;
    visit.details.seen = mark(hold);
    visit.details.pay.until = hold.expires_at.0;
    if pay.email.problem.is_some() {
        visit.details.pay.meant = validation::meant_address(&pay.email.value);
        visit.details.pay.may_insist = validation::address(&pay.email.value).is_ok() && visit.details.pay.meant.is_some();
    }
    Checkout { show: scene.show.clone(), hold: hold_view(scene, hold), pay, seats_href: path_of(scene.showtime.id()) }
}

/// The same as [`blank_form`], or else with the name and the address of the visitor's account.
async fn own_form(visit: &Visit) -> Pay {
    let mut pay = blank_form(visit);
    if let Some(caller) = visit.caller.filter(|caller| caller.session().is_ok() && visit.typed.is_none())
        && let Ok(Ok((.., account))) = timeout(ACCOUNT_PATIENCE, Box::pin(visit.desk.own_account(caller))).await
    {
        (pay.name.value, pay.email.value) = (account.wishes.name, account.email.unwrap_or_default());
    }
    pay
}

/// The fields of a payment form with what was typed earlier, unchecked.
pub(super) fn blank_form(visit: &Visit) -> Pay {
    let TypedBefore { name, email } = visit.typed.clone().unwrap_or_default();
    let [name, email] = [name, email].map(|value| Typed { value, problem: None });
    Pay { name, email, ..pay_form(None, None) }
}

/// The fields of a payment form with what was typed, and what is wrong with each.
pub(super) fn pay_form(refused: Option<(&Form, &Problem)>, email: Option<&str>) -> Pay {
    let typed = |name: &str| {
        let Some((form, problem)) = refused else { return Typed::default() };
        let value = form.text(name).to_owned();
        let field = problem.member("field").and_then(|field| field.as_str());
        // Empty fields and wrong addresses are reported at once, even if another check failed first.
        let is_at_fault = value.is_empty()
            || field == Some(name)
            || (name == "email" && validation::address(&value).is_err())
            || (name == "card" && problem.code() == Code::UnknownCard);
        let fault = match name {
            _ if value.is_empty() => FieldProblem::Missing,
            "email" if !value.contains('@') => FieldProblem::NoAt,
            "email" if value.len() > EMAIL_LEN_MAX => FieldProblem::TooLong,
            "name" if value.len() > BUYER_LEN_MAX => FieldProblem::TooLong,
            _ => FieldProblem::Wrong,
        };
        Typed { value, problem: is_at_fault.then_some(fault) }
    };
    Pay {
        name: if email.is_some() { Typed::default() } else { typed("name") },
        email: email.map_or_else(|| typed("email"), |email| Typed { value: email.to_owned(), problem: None }),
        card: typed("card"),
        cards: Vec::new(),
    }
}

/// Adds to a payment form the ways in which this showtime can be paid.
pub(super) async fn offer_ways(visit: &mut Visit, pay: &mut Pay, showtime: &Showtime, bill: Option<&OnTheBill>) {
    let abilities = visit.desk.abilities_of(showtime.info.organisation);
    pay.cards = abilities.test_cards.iter().map(|&(token, pays)| TestCard { token: token.to_owned(), pays }).collect();
    // If this fails, the other ways remain.
    let deadline = visit.desk.transfer_offer(showtime).await.ok().flatten();
    let transfer_by = deadline.map(|at| moment(at, bill.and_then(|bill| bill.zone(showtime.info.venue))));
    visit.details.pay.ways = Some(Ways { has_page: abilities.has_page, is_test: abilities.is_test, transfer_by });
}

/// A short hash of what a hold has. The page to pay sends it back.
pub(super) fn mark(hold: &HoldView) -> String {
    hex(&digest(&[&vestibule_engine::codec::encode(&hold.places)])[..8])
}

/// The message at the top of the page after a refused form; `None` if a field shows the reason.
pub(super) fn notice_beside(pay: &Pay, problem: &Problem) -> Option<Notice> {
    let is_beside = [&pay.name, &pay.email, &pay.card].iter().any(|field| field.problem.is_some());
    if is_beside { None } else { notice_of(problem) }
}
