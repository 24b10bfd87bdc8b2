//! The organisation's tax settings.

use super::form_state::{RejectedForm, form_state};
use super::settings::render_settings_page;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::optimistic::retry_on_conflict;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::address_form;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, OrganisationTax, TaxSettings, rate_text};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{TaxRate, TaxTerms};
use vestibule_web::Language;
use vestibule_web::views::{OutdatedPerformance, TaxPage};

const PATH: &str = "/organiser/settings/tax";
/// The maximum number of performances listed as behind.
const BEHIND_MAX: usize = 20;
/// Each form field with its name in the API, and the suffix of its `form-error-` Fluent key.
const FIELDS: [(&str, &str, &str); 6] = [
    ("sellerName", "seller", "text"),
    ("sellerAddress", "address", "postal-address"),
    ("sellerTaxId", "taxId", "text"),
    ("receiptPrefix", "prefix", "receipt-prefix"),
    ("standardRate", "rate", "standard-rate"),
    ("exemptionNote", "exemptionNote", "text"),
];

/// `GET /organiser/settings/tax`
pub(crate) async fn show_page(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    render_page(caller, visit, query.text("done"), None).await
}

/// `POST /organiser/settings/tax`: without edits, this only updates the performances that are behind.
pub(crate) async fn save(caller: Caller, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let language = visit.language;
    let typed = form
        .clone()
        .normalised("standardRate", |text| Some(rate_text(parse_rate(text).ok()?, language)))
        .normalised("receiptPrefix", |text| Some(text.to_ascii_uppercase()))
        .normalised("seller-country", |text| Some(text.to_ascii_uppercase()));
    let errors = match with_retry(|| retry_on_conflict(|attempt| store(&app, caller, &typed, language, attempt))).await
    {
        Ok(()) => return visit.redirect(&format!("{PATH}?done=tax"), None, None),
        Err(problem) if problem.code() == Code::VersionMismatch => {
            visit.note_conflict(problem)?;
            FieldErrors::new()
        }
        Err(problem) => to_errors(&form, problem)?,
    };
    render_page(caller, visit, None, Some(RejectedForm { form: &form, errors })).await
}

/// The terms are one setting, so the merged form replaces the version that it was merged with.
async fn store(
    app: &AppState,
    caller: Caller,
    form: &Form,
    language: Language,
    attempt: u32,
) -> Result<(), ServiceError> {
    let (stored, version) = app.receipts.get_tax_terms(caller).await?;
    let form = form.merged_with(&fields(stored.clone(), language))?;
    let [seller, address, tax_id, prefix, rate, exemption_note] =
        FIELDS.map(|(field, ..)| form.text(field).replace("\r\n", "\n"));
    let rate = parse_rate(&rate)?;
    if rate.0 == 0 && exemption_note.is_empty() {
        return Err(out_of_bounds("exemptionNote", "rate 0 requires a note"));
    }
    let postal_address = address_form::parse(&form, "seller").or_else(|| stored?.postal_address);
    let terms =
        OrganisationTax { terms: TaxTerms { seller, address, tax_id, prefix, rate }, exemption_note, postal_address };
    let key = form.key.step(&format!("{version}/{attempt}"));
    app.receipts.set_tax_terms(caller, &key, Some(version), terms).await.map(drop)
}

fn parse_rate(text: &str) -> Result<TaxRate, ServiceError> {
    text.trim_end_matches('%').parse::<TaxPercent>().map(Into::into).map_err(|why| out_of_bounds("rate", why))
}

/// Attributes a refusal to a field. Any other problem is returned as it is.
fn to_errors(form: &Form, problem: Problem) -> Result<FieldErrors, Problem> {
    if let Some(error) = address_form::error(form, "seller", &problem) {
        return Ok([error].into());
    }
    let fields =
        FIELDS.map(|(field, input, why)| (input, field, if form.text(field).is_empty() { "needed" } else { why }));
    FormReader::new(form).reject_refused(problem, &fields)
}

fn fields(saved: Option<OrganisationTax>, language: Language) -> Vec<Field> {
    let postal_address = saved.as_ref().and_then(|it| it.postal_address.clone());
    let values = saved.map(|OrganisationTax { terms: it, exemption_note, postal_address }| {
        // The form has an address as free text only until its parts are filled in.
        let address = if postal_address.is_some() { String::new() } else { it.address };
        [it.seller, address, it.tax_id, it.prefix, rate_text(it.rate, language), exemption_note]
    });
    let term = |((name, ..), value): ((&str, &str, &str), String)| match name {
        "sellerAddress" => Field::text(name, &value).labelled("address-line1"),
        _ => Field::text(name, &value),
    };
    let part =
        |(name, value): (String, String)| Field::text(&name, &value).labelled(&name.replace("seller-", "address-"));
    let parts = address_form::values(Some(postal_address.unwrap_or_default()), "seller").into_iter().map(part);
    FIELDS.into_iter().zip(values.unwrap_or_default()).map(term).chain(parts).collect()
}

async fn render_page(
    caller: Caller,
    mut visit: Visit,
    done: Option<&str>,
    refused: Option<RejectedForm<'_>>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let TaxSettings { terms, behind: records, missing } = with_retry(|| app.receipts.get_tax_settings(caller)).await?;
    let mut behind = Vec::new();
    for record in records.iter().take(BEHIND_MAX) {
        let event = with_retry(|| app.ctx.cached_event(record.event)).await?;
        behind.push(OutdatedPerformance {
            title: event.event.details.title.clone(),
            starts_at: moment(record.starts_at, event.zone(record.venue)),
        });
    }
    let fields = fields(terms, visit.language);
    let is_refused = refused.is_some();
    let mut forms = form_state(&mut visit, &fields, refused, done);
    forms.values.insert("missing".to_owned(), missing.join(" "));
    let page = TaxPage { forms, behind, behind_count: records.len() as u64 };
    render_settings_page(caller, visit, PATH.to_owned(), is_refused, page).await
}
