//! The page of a date's pass terms: transfers, withheld codes and the name check.

use super::pricing_forms::{positive, text_of};
use super::run_page::{form_values, next_path};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::event_facts;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::RefusedField;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::show;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{Millis, PASS_TERM_HOURS_MAX, PassTerms, ShowtimeId, TransferPolicy};
use vestibule_web::views::{LateMailing, ResalePage};

/// The terms that the engine may refuse to make stricter.
const STRICTER_TERMS: [RefusedField<'static>; 3] = [
    ("transfers", "transfers", "resale-stricter"),
    ("codeHours", "code-hours", "resale-stricter"),
    ("checkNames", "names", "resale-stricter"),
];

fn path_of(id: ShowtimeId) -> String {
    format!("/organiser/showtimes/{id}/resale")
}

/// `GET /organiser/showtimes/{id}/resale`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render(id, caller, visit, None, query.text("done")).await
}

/// `POST /organiser/showtimes/{id}/resale`
pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let errors = match parse_terms(&form) {
        Ok(terms) => match with_retry(|| visit.app.passes.set_pass_terms(caller, id, terms, &form.key)).await {
            Ok(_) => {
                return visit.redirect(&next_path(id, &form, "resale?done=resale", &["resale".to_owned()]), None, None);
            }
            Err(problem) => FormReader::new(&form).reject_refused(problem, &STRICTER_TERMS)?,
        },
        Err(errors) => errors,
    };
    render(id, caller, visit, Some((&form, errors)), None).await
}

fn parse_terms(form: &Form) -> Result<PassTerms, FieldErrors> {
    let mut reader = FormReader::new(form);
    let hours = |text: &str| positive(text).filter(|hours| *hours <= PASS_TERM_HOURS_MAX);
    let transfers = match form.text("transfers") {
        "always" => Some(TransferPolicy::Always),
        "from" => reader.required("transfer-hours", "resale-hours", hours).map(TransferPolicy::FromHours),
        "never" => Some(TransferPolicy::Never),
        _ => {
            reader.reject("transfers", "choice");
            None
        }
    };
    let code_hours = reader.optional("code-hours", "resale-hours", hours);
    if form.has("names") && transfers != Some(TransferPolicy::Never) {
        reader.reject("names", "resale-names");
    }
    reader.finish(PassTerms { transfers: transfers.unwrap_or_default(), code_hours, checks_names: form.has("names") })
}

fn saved_values(terms: PassTerms) -> Vec<(String, String)> {
    let (transfers, transfer_hours) = match terms.transfers {
        TransferPolicy::Always => ("always", None),
        TransferPolicy::FromHours(hours) => ("from", Some(hours)),
        _ => ("never", None),
    };
    let values = [
        ("transfers", transfers.to_owned()),
        ("transfer-hours", text_of(transfer_hours)),
        ("code-hours", text_of(terms.code_hours)),
        ("names", if terms.checks_names { "1" } else { "" }.to_owned()),
    ];
    values.map(|(name, value)| (name.to_owned(), value)).into()
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    rejected: Option<(&Form, FieldErrors)>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    if let Some(path) = super::cancelled::redirect_path(&showtime).await {
        return visit.redirect(&path, None, None);
    }
    let status = with_retry(|| showtime.status_now()).await?;
    let doors = Millis::from_secs(u64::from(event_facts(&event).doors.unwrap_or(0)) * 60);
    let code = if rejected.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let late = with_retry(|| app.passes.find_late_mailing(&status, doors)).await?;
    let view = ResalePage {
        show: show(&showtime, Some(&event)),
        forms: form_values(saved_values(status.sale.pass_rules.terms), rejected, done),
        late_mailing: late.map(|it| LateMailing {
            emails: it.emails,
            per_minute: it.per_minute,
            hours_min: it.hours_min,
        }),
        has_other_dates: event.other_dates(id, app.ctx.clock.now()).next().is_some(),
    };
    visit.path = path_of(id);
    let settings = FrameSettings { heading: Some(event.seller.clone()), ..FrameSettings::default() };
    visit.render(code, view, settings).await
}
