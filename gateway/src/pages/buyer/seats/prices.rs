//! The prices on the seat page, and how a visitor learns that they have changed.

use crate::http::extract::Query;
use crate::pages::shared::form::Form;
use crate::pages::shared::sale_terms::current_prices;
use crate::pages::shared::showtime_context::ShowtimeContext;
use crate::pages::shared::view_models::money;
use crate::services::AppState;
use vestibule_engine::{CategoryId, HoldView, PriceList, ShowtimeId, TicketTypeId};
use vestibule_web::views::{BandAmounts, LivePrices, PriceGroup};

/// The query parameter of a page whose visitor chose seats at other prices.
pub(in crate::pages) const CHANGED_PARAM: &str = "new-prices";

/// The prices for this visitor. A hold keeps its original prices, even for seats added later.
pub(super) fn prices_for(context: &ShowtimeContext<'_>, held: Option<&HoldView>) -> Vec<PriceGroup> {
    let mut groups = current_prices(&context.status);
    if let Some(hold) = held {
        let terms = context.showtime.terms();
        for ((group, &full), category) in groups.iter_mut().zip(terms.prices_of(hold.hold)).zip((0..).map(CategoryId)) {
            group.price = Some(money(context.status.sale.prices.next_price(category, full, &[]).price));
        }
    }
    groups
}

pub(super) fn live_prices(context: &ShowtimeContext<'_>, held: Option<&HoldView>, query: &Query) -> LivePrices {
    let status = &context.status;
    let terms = context.showtime.terms();
    let kept = held.map(|hold| terms.prices_of(hold.hold));
    let bands = status.view.availability.iter().zip(&status.sale.prices.categories).enumerate();
    let bands = bands.map(|(index, (band, now))| BandAmounts {
        full: band.price.amount,
        held: kept.and_then(|prices| prices.get(index)).map(|price| price.amount),
        tier: (now.ticket_type != TicketTypeId::FULL_PRICE).then_some(now.price.amount),
    });
    LivePrices {
        version: status.terms_version,
        bands: bands.collect(),
        shown: amounts(&status.sale.prices),
        has_changed: query.text(CHANGED_PARAM).is_some(),
    }
}

/// Whether the page of this form showed other prices than apply now. If that is unknown, the basket still shows them.
pub(in crate::pages) async fn have_changed(app: &AppState, id: ShowtimeId, form: &Form) -> bool {
    if form.text("prices").is_empty() {
        return false;
    }
    let Ok(showtime) = app.ctx.cache.showtime(id).await else { return false };
    showtime.status().await.is_ok_and(|status| amounts(&status.sale.prices) != form.text("prices"))
}

fn amounts(prices: &PriceList) -> String {
    prices.categories.iter().map(|it| it.price.amount.to_string()).collect::<Vec<_>>().join("-")
}
