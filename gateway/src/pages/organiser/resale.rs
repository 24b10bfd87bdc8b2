//! The page of a date's pass terms: transfers, withheld codes and the name check.

use super::form_state::{RejectedForm, form_state};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::event_facts;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::form_reader::{RefusedField, positive, text_of};
use crate::pages::shared::next_path::next_path;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::show;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{Millis, PASS_TERM_HOURS_MAX, PassTerms, Patch, SettingValue, ShowtimeId, TransferPolicy};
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
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let before = with_retry(|| app.ctx.read_settings(id)).await?.settings;
    let merged = visit.merge(&form, &fields(before.pass_terms()));
    let errors = match parse_edits(&merged) {
        _ if visit.has_conflicts() => FieldErrors::new(),
        Ok(values) => {
            let patch = Patch::new(values).unless_changed_since(&before);
            let Err(problem) = with_retry(|| app.sales.patch_settings(caller, id, &form.key, patch.clone())).await
            else {
                return visit.redirect(&next_path(id, &form, "resale?done=resale", &["resale".to_owned()]), None, None);
            };
            let refused = FormReader::new(&form).reject_refused(problem, &STRICTER_TERMS);
            refused.or_else(|problem| visit.note_conflict(problem).map(|()| FieldErrors::new()))?
        }
        Err(errors) => errors,
    };
    render(id, caller, visit, Some(RejectedForm { form: &form, errors }), None).await
}

/// Checks all terms together, and returns the edited ones.
fn parse_edits(form: &Form) -> Result<Vec<SettingValue>, FieldErrors> {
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
    let values = [
        ("transfers", SettingValue::PassTransfers(transfers.unwrap_or_default())),
        ("code-hours", SettingValue::CodeHours(code_hours)),
        ("names", SettingValue::ChecksNames(form.has("names"))),
    ];
    reader.finish(values.into_iter().filter(|(field, _)| form.is_edited(field)).map(|(_, value)| value).collect())
}

fn fields(terms: PassTerms) -> [Field; 3] {
    let (policy, hours) = match terms.transfers {
        TransferPolicy::Always => ("always", None),
        TransferPolicy::FromHours(hours) => ("from", Some(hours)),
        _ => ("never", None),
    };
    // The policy and its hours are one setting.
    let inputs = vec![("transfers".to_owned(), policy.to_owned()), ("transfer-hours".to_owned(), text_of(hours))];
    let transfers = Field::list("transfers", &["transfer"], inputs, text_of(hours));
    let transfers = match hours {
        Some(_) => transfers.labelled("form-transfer-hours"),
        None => transfers.labelled("resale-transfers").shown_as_key(&format!("resale-transfers-{policy}")),
    };
    [
        transfers,
        Field::text("code-hours", &text_of(terms.code_hours)),
        Field::checkbox("names", terms.checks_names).labelled("resale-names"),
    ]
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    rejected: Option<RejectedForm<'_>>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    if let Some(path) = super::cancelled::redirect_path(&showtime).await {
        return visit.redirect(&path, None, None);
    }
    let status = with_retry(|| showtime.status_now()).await?;
    let terms = with_retry(|| app.ctx.read_settings(id)).await?.settings.pass_terms();
    let doors = Millis::from_secs(u64::from(event_facts(&event).doors.unwrap_or(0)) * 60);
    let code = if rejected.is_some() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let late = with_retry(|| app.passes.find_late_mailing(&status, doors)).await?;
    let view = ResalePage {
        show: show(&showtime, Some(&event)),
        forms: form_state(&mut visit, &fields(terms), rejected, done),
        late_mailing: late.map(|it| LateMailing {
            emails: it.emails,
            per_minute: it.per_minute,
            per_day: it.per_day,
            hours_min: it.hours_min,
        }),
        has_other_dates: event.other_dates(id, app.ctx.clock.now()).next().is_some(),
    };
    visit.path = path_of(id);
    let settings = FrameSettings { heading: Some(event.seller.clone()), ..FrameSettings::default() };
    visit.render(code, view, settings).await
}
