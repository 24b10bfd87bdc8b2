//! The organisation's settings: the contact details and policies that buyers see, its time zone and its currency.

use super::form_state::{RejectedForm, form_state};
use super::profile_form::{normalise_profile, profile_fields, read_profile};
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::ZONES;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{ACCOUNTING_FIELDS, ProfileFieldKind, ProfilePatch, SELLER_PROFILE_FIELDS};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_web::PageView;
use vestibule_web::views::OrganisationPage;

const PATH: &str = "/organiser/settings";

/// `GET /organiser/settings`
pub(crate) async fn show_page(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    render_page(caller, visit, query.text("done"), None).await
}

/// `POST /organiser/settings/seller`
pub(crate) async fn save_seller(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    save_profile(caller, visit, &form, "seller", SELLER_PROFILE_FIELDS).await
}

/// `POST /organiser/money/settings`
pub(crate) async fn save_accounting(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    save_profile(caller, visit, &form, "accounting", ACCOUNTING_FIELDS).await
}

async fn save_profile(
    caller: Caller,
    mut visit: Visit,
    form: &Form,
    form_id: &str,
    kinds: &[(&str, ProfileFieldKind)],
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let profile = with_retry(|| app.catalogue.get_seller_profile(caller)).await?;
    let merged = visit.merge(&normalise_profile(form, kinds), &profile_fields(kinds, &profile));
    let mut reader = FormReader::new(&merged);
    let patch = ProfilePatch::unless_changed_since(read_profile(&mut reader, kinds, &[]), &profile);
    if reader.has_errors() || visit.has_conflicts() {
        return render_page(caller, visit, None, Some(RejectedForm { form, errors: reader.into_errors() })).await;
    }
    if !patch.texts.is_empty()
        && let Err(problem) =
            with_retry(|| app.catalogue.update_seller_profile(caller, organisation, &form.key, &patch)).await
    {
        visit.note_conflict(problem)?;
        return render_page(caller, visit, None, Some(RejectedForm { form, errors: FieldErrors::new() })).await;
    }
    visit.redirect(&format!("{PATH}?done={form_id}#{form_id}"), None, None)
}

async fn render_page(
    caller: Caller,
    mut visit: Visit,
    done: Option<&str>,
    refused: Option<RejectedForm<'_>>,
) -> Result<Response, Problem> {
    let profile = with_retry(|| visit.app.catalogue.get_seller_profile(caller)).await?;
    let fields = profile_fields(&[SELLER_PROFILE_FIELDS, ACCOUNTING_FIELDS].concat(), &profile);
    let is_refused = refused.is_some();
    let page = OrganisationPage {
        forms: form_state(&mut visit, &fields, refused, done),
        time_zones: ZONES.clone(),
        currencies: vestibule_api::money::currencies().collect(),
    };
    render_settings_page(caller, visit, PATH.to_owned(), is_refused, page).await
}

/// Renders the settings page that a GET of `path` shows.
pub(super) async fn render_settings_page(
    caller: Caller,
    mut visit: Visit,
    path: String,
    is_refused: bool,
    page: impl PageView,
) -> Result<Response, Problem> {
    visit.path = path;
    let heading = visit.app.ctx.organisation_name(caller.organiser()?.organisation()?).await;
    let status = if is_refused { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    visit.render(status, page, FrameSettings { heading, ..FrameSettings::default() }).await
}
