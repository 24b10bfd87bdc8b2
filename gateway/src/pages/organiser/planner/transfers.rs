//! Offers bank transfers for the showtimes that the wizard has just published.

use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::visit::with_retry;
use crate::services::{AppState, Outline};
use crate::tokens::Caller;
use vestibule_engine::{ShowtimeId, Timestamp, TransferTerms};

/// The defaults: a week to pay, ending two days before the show so that unpaid seats can be resold.
const DEFAULT_DAYS: u32 = 7;
const DEFAULT_BEFORE_START: u64 = 2 * 24 * 60 * 60 * 1_000;

/// The terms of a showtime with this start, until the organiser changes them.
pub(in crate::pages::organiser) fn default_terms(starts_at: Timestamp) -> TransferTerms {
    TransferTerms { days: DEFAULT_DAYS, until: Timestamp(starts_at.0.saturating_sub(DEFAULT_BEFORE_START)) }
}

/// Offers bank transfers for each date of the outline that is far enough away. `first` is one of its showtimes.
pub(super) async fn offer_for_all_dates(
    app: &AppState,
    caller: Caller,
    form: &Form,
    first: ShowtimeId,
    outline: &Outline,
) -> Result<(), Problem> {
    let (_, event) = with_retry(|| app.sales.reload_own_showtime(caller, first)).await?;
    let records: Vec<_> = event.on_offer().collect();
    for record in records {
        let terms = default_terms(record.starts_at);
        let is_new = Some(record.venue) == outline.venue && outline.dates.contains(&record.starts_at);
        if is_new && terms.until > app.ctx.clock.now() {
            let key = form.key.step(&format!("transfers {}", record.showtime));
            with_retry(|| app.bank_transfers.offer_transfer(caller, record.showtime, &key, Some(terms))).await?;
        }
    }
    Ok(())
}
