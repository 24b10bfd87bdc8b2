//! The payment form, used at checkout and again for an unpaid order.

use super::seats::hold_view;
use super::ticket_choices::{PricedChoices, PricedFor, price_choices, pricing_refusal};
use crate::cache::{CachedEvent, Showtime};
use crate::common::idempotency::digest;
use crate::common::validation;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::pass_terms::terms_of_sale;
use crate::pages::shared::sale_schedule::sale_schedule;
use crate::pages::shared::saved_buyer::SavedBuyer;
use crate::pages::shared::showtime_context::{ShowtimeContext, path_of};
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::{Visit, error_notice};
use crate::services::AppState;
use crate::services::SignedIn;
use futures::FutureExt;
use std::time::Duration;
use tokio::time::timeout;
use vestibule_api::Code;
use vestibule_api::hex::hex;
use vestibule_engine::{BUYER_LEN_MAX, HoldView, PriceList};
use vestibule_web::views::{
    Checkout, FieldProblem, FormField, Moment, Notice, Pay, PaymentOptions, TestCard, WaitlistOffer,
};

/// Maximum length of an email address (RFC 5321).
const EMAIL_LEN_MAX: usize = 254;
/// Timeout for prefilling the form: the account's group may be down while the showtime's group is still selling.
const ACCOUNT_TIMEOUT: Duration = Duration::from_millis(500);

/// Builds the checkout page for a hold.
pub(super) async fn checkout(
    visit: &Visit,
    context: &ShowtimeContext<'_>,
    hold: &HoldView,
    refused: Option<(&Form, &Problem)>,
) -> Checkout {
    // Only the order button triggers field validation.
    let mut pay = match refused.filter(|(form, _)| !form.has("go")) {
        Some(refused) => pay_form(Some(refused), None),
        None => prefilled_form(visit).await,
    };
    // An order without ticket types costs the full price. A quote replaces that price.
    let mut hold_view = hold_view(context, hold, &PriceList::default());
    let mut offer = None;
    if let Some((entry, _)) = context.offer() {
        offer =
            Some(WaitlistOffer { entry: entry.view.entry.to_string(), expires_at: context.moment(hold.expires_at) });
        hold_view.extend_seconds = None;
        let is_typed = refused.is_some() || visit.saved_buyer.as_ref().is_some_and(|saved| !saved.email.is_empty());
        if let Some(email) = entry.contact.as_ref().and_then(|contact| contact.email.clone()).filter(|_| !is_typed) {
            pay.email.value = email;
        }
    }
    let showtime = &context.showtime;
    let event = context.cached_event.as_deref();
    let PricedChoices { choices, quote } =
        price_choices(visit, showtime, &hold.places, PricedFor::Hold(hold.hold), refused.map(|it| it.1))
            .boxed()
            .await
            .unwrap_or_default();
    let (priced, total) = quote.unzip();
    if let Some(total) = total {
        hold_view.total = money(total);
    }
    let terms = payment_terms(&visit.app, showtime, event).await;
    pay.cards = terms.cards;
    pay.is_consent_ticked = visit.saved_buyer.as_ref().is_some_and(|it| it.consent == Some(showtime.id()));
    if pay.email.problem.is_some() {
        pay.meant = validation::suggest_email(&pay.email.value);
        pay.may_insist = validation::parse_email(&pay.email.value).is_ok() && pay.meant.is_some();
    }
    Checkout {
        show: context.show.clone(),
        hold: hold_view,
        pay,
        seats_href: path_of(showtime.id()),
        payment_options: Some(terms.options),
        priced,
        returns: terms.returns,
        returns_until: terms.returns_until,
        pass_terms: terms_of_sale(&context.status),
        until: hold.expires_at.0,
        choices,
        offer,
        link_code: visit.offer_code.clone(),
        schedule: sale_schedule(&visit.app, showtime, event).boxed().await,
        seen: hold_fingerprint(hold),
    }
}

/// Like [`blank_form`], but falls back to the name and email address of the visitor's account.
async fn prefilled_form(visit: &Visit) -> Pay {
    let mut pay = blank_form(visit);
    if let Some(caller) = visit.caller.filter(|caller| caller.session().is_ok() && visit.saved_buyer.is_none())
        && let Ok(Ok(SignedIn { account, .. })) =
            timeout(ACCOUNT_TIMEOUT, visit.app.sessions.get_own_account(caller).boxed()).await
    {
        pay.name.value = account.wishes.name;
        pay.email.value = account.email.unwrap_or_default();
    }
    pay
}

/// Builds a payment form from any previously entered values, without validating them.
pub(super) fn blank_form(visit: &Visit) -> Pay {
    let SavedBuyer { name, email, method, .. } = visit.saved_buyer.clone().unwrap_or_default();
    let field = |value| FormField { value, problem: None };
    Pay { name: field(name), email: field(email), card: field(method), ..pay_form(None, None) }
}

/// Builds a payment form with the submitted values and their validation errors.
pub(super) fn pay_form(refused: Option<(&Form, &Problem)>, email: Option<&str>) -> Pay {
    let typed = |name: &str| {
        let Some((form, problem)) = refused else { return FormField::default() };
        let value = form.text(name).to_owned();
        let field = problem.field();
        // Empty fields and wrong addresses are reported at once, even if another check failed first.
        let is_invalid = value.is_empty()
            || field == Some(name)
            || (name == "email" && validation::parse_email(&value).is_err())
            || (name == "card" && problem.code() == Code::UnknownCard);
        let error = match name {
            _ if value.is_empty() => FieldProblem::Missing,
            "email" if !value.contains('@') => FieldProblem::NoAt,
            "email" if value.len() > EMAIL_LEN_MAX => FieldProblem::TooLong,
            "name" if value.chars().count() > BUYER_LEN_MAX => FieldProblem::TooLong,
            _ => FieldProblem::Wrong,
        };
        FormField { value, problem: is_invalid.then_some(error) }
    };
    Pay {
        name: if email.is_some() { FormField::default() } else { typed("name") },
        email: email.map_or_else(|| typed("email"), |email| FormField { value: email.to_owned(), problem: None }),
        card: typed("card"),
        ..Pay::default()
    }
}

/// How buyers can pay for a showtime's tickets, and whether they can return them.
pub(super) struct PaymentTerms {
    pub(super) cards: Vec<TestCard>,
    pub(super) options: PaymentOptions,
    pub(super) returns: Option<&'static str>,
    pub(super) returns_until: Option<Moment>,
}

pub(super) async fn payment_terms(
    app: &AppState,
    showtime: &Showtime,
    cached_event: Option<&CachedEvent>,
) -> PaymentTerms {
    let zone = cached_event.and_then(|it| it.zone(showtime.info.venue));
    let mut returns = None;
    let mut returns_until = None;
    if let Ok(terms) = showtime.return_terms().await {
        let terms = terms.map(|it| (it.until.min(showtime.starts_at()), it.only_with_waitlist));
        let terms = terms.filter(|(until, _)| *until > app.ctx.clock.now());
        returns = Some(terms.map_or("never", |it| if it.1 { "waitlist" } else { "always" }));
        returns_until = terms.map(|(until, _)| moment(until, zone));
    }
    let abilities = app.payments.provider_capabilities(showtime.info.organisation);
    // If this fails, the other payment methods are still offered.
    let deadline = app.payments.bank_transfer_deadline(showtime).await.ok().flatten();
    let transfer_by = deadline.map(|at| moment(at, zone));
    PaymentTerms {
        cards: abilities.test_cards.iter().map(|&(token, pays)| TestCard { token: token.to_owned(), pays }).collect(),
        options: PaymentOptions { has_page: abilities.has_page, is_test: abilities.is_test, transfer_by },
        returns,
        returns_until,
    }
}

/// A short hash of a hold's contents. The checkout form submits it so that changes can be detected.
pub(super) fn hold_fingerprint(hold: &HoldView) -> String {
    hex(&digest(&[&vestibule_engine::codec::encode(&hold.places)])[..8])
}

/// The message at the top of the page after a refused form; `None` if a field shows the reason.
pub(super) fn form_level_notice(pay: &Pay, problem: &Problem) -> Option<Notice> {
    let has_field_error = [&pay.name, &pay.email, &pay.card].iter().any(|field| field.problem.is_some());
    if has_field_error || pricing_refusal(problem).is_some() || problem.is_entry_ended() {
        None
    } else {
        error_notice(problem)
    }
}
