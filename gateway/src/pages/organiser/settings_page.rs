//! What the pages for a performance's settings share: their frame, their form's values and the price bands.

use super::cancelled;
use crate::cache::{CachedEvent, Showtime};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::view_models::money;
use crate::pages::shared::visit::{FrameSettings, Visit};
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_engine::TicketType;
use vestibule_web::PageView;
use vestibule_web::views::{Forms, PriceBand, Show};

/// The submitted values with their errors, or else the saved values.
pub(super) fn form_values(
    saved: Vec<(String, String)>,
    submitted: Option<(&Form, FieldErrors)>,
    done: Option<&str>,
) -> Forms {
    let (values, wrong) = submitted.map_or((saved, FieldErrors::new()), |(form, wrong)| (form.to_resend(), wrong));
    Forms { values: values.into_iter().collect(), wrong, done: done.map(str::to_owned), ..Forms::default() }
}

/// The names of the ticket types that cost more than the full price of a band.
pub(super) fn dearer_types(showtime: &Showtime, types: &[TicketType]) -> Vec<String> {
    let terms = showtime.terms();
    let is_dearer = |it: &&TicketType| it.prices.iter().zip(&terms.prices).any(|(own, full)| *own > Some(full.amount));
    types.iter().filter(|it| !it.is_retired).filter(is_dearer).map(|it| it.name.clone()).collect()
}

/// The price bands with their current prices.
pub(super) fn price_bands(showtime: &Showtime) -> Vec<PriceBand> {
    let names = showtime.layout.map.categories.iter().map(|it| it.name.clone());
    names
        .zip(showtime.terms().prices.iter().copied().map(money))
        .map(|(name, price)| PriceBand { name, price })
        .collect()
}

/// Renders the page that `build` makes from the header and the form, unless the performance is cancelled.
pub(super) async fn render_settings_page<V: PageView>(
    mut visit: Visit,
    showtime: &Arc<Showtime>,
    event: &CachedEvent,
    forms: Forms,
    build: impl FnOnce(Show, Forms) -> V,
) -> Result<Response, Problem> {
    if let Some(path) = cancelled::redirect_path(showtime).await {
        return visit.redirect(&path, None, None);
    }
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let view = build(visit.add_showtime(showtime, Some(event)), forms);
    let settings = FrameSettings { heading: Some(event.seller.clone()), ..FrameSettings::default() };
    visit.render(status, view, settings).await
}
