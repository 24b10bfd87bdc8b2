//! The organisation's tax settings.

use super::form_state::{RejectedForm, form_state};
use super::settings::render_settings_page;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::address_form;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::services::OrganisationTax;
use crate::services::{TaxSettings, rate_text};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::TaxTerms;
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
pub(crate) async fn save(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let stored = with_retry(|| app.receipts.get_tax_terms(caller)).await?;
    let reader = FormReader::new(&form);
    let is_address_edited =
        form.fields_with_prefix("").any(|(name, _)| name.starts_with("seller-") && reader.edited_text(name).is_some());
    let edited_address = if is_address_edited { address_form::parse(&form, "seller") } else { None };
    let postal_address = edited_address.or_else(|| stored.clone()?.postal_address);
    let mut values = field_values(stored, visit.language);
    for ((field, ..), value) in FIELDS.into_iter().zip(&mut values) {
        if let Some(edited) = reader.edited_text(field) {
            *value = edited;
        }
    }
    let [seller, address, tax_id, prefix, rate, exemption_note] = values.clone();
    let problem = match rate.trim_end_matches('%').parse::<TaxPercent>() {
        Ok(TaxPercent(0)) if exemption_note.is_empty() => {
            Problem::malformed("rate 0 requires a note").with("field", "exemptionNote")
        }
        Ok(rate) => {
            let terms = OrganisationTax {
                terms: TaxTerms { seller, address, tax_id, prefix, rate: rate.into() },
                exemption_note,
                postal_address,
            };
            match with_retry(|| app.receipts.set_tax_terms(caller, &form.key, terms.clone())).await {
                Ok(_) => return visit.redirect(&format!("{PATH}?done=tax"), None, None),
                Err(problem) => problem,
            }
        }
        Err(why) => Problem::malformed(why).with("field", "rate"),
    };
    if let Some(error) = address_form::error(&form, "seller", &problem) {
        return render_page(caller, visit, None, Some(RejectedForm { form: &form, errors: [error].into() })).await;
    }
    let fields = FIELDS
        .into_iter()
        .zip(&values)
        .map(|((field, input, why), value)| (input, field, if value.is_empty() { "needed" } else { why }));
    let errors = reader.reject_refused(problem, &Vec::from_iter(fields))?;
    render_page(caller, visit, None, Some(RejectedForm { form: &form, errors })).await
}

/// The values in the order of [`FIELDS`].
fn field_values(terms: Option<OrganisationTax>, language: Language) -> [String; 6] {
    terms
        .map(|OrganisationTax { terms: it, exemption_note, .. }| {
            [it.seller, it.address, it.tax_id, it.prefix, rate_text(it.rate, language), exemption_note]
        })
        .unwrap_or_default()
}

async fn render_page(
    caller: Caller,
    visit: Visit,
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
    let address = address_form::values(terms.clone().and_then(|it| it.postal_address), "seller");
    let saved = FIELDS.map(|(field, ..)| field.to_owned()).into_iter().zip(field_values(terms, visit.language));
    let is_refused = refused.is_some();
    let mut forms = form_state(saved.chain(address).collect(), refused, done);
    forms.values.insert("missing".to_owned(), missing.join(" "));
    let page = TaxPage { forms, behind, behind_count: records.len() as u64 };
    render_settings_page(caller, visit, PATH.to_owned(), is_refused, page).await
}
