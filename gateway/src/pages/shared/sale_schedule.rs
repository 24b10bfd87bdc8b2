//! What buyers see of a performance's end, phases, tiers and entry days.

use super::tour::{is_ahead, live_rounds};
use super::view_models::{moment, money};
use crate::cache::{CachedEvent, Showtime};
use crate::common::time_zones;
use crate::services::AppState;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;
use vestibule_engine::{CategoryCounts, CategoryId, Money, SaleAudience, Tier, TierState};
use vestibule_notifications::entry_days::former_entry;
use vestibule_notifications::passes::OrderPass;
use vestibule_web::views::{BandTier, EntryWindowView, OpenTier, PassRow, PhaseStart, SaleSchedule};

/// The page is shown without the schedule if the group takes longer.
const TIMEOUT: Duration = Duration::from_millis(250);

/// Notes the tiers before and after the one in which a price band costs `current`.
fn add_other_tiers(schedule: &mut SaleSchedule, tiers: &[Tier], band: &CategoryCounts, current: Money) {
    let mut later = band.price;
    for tier in tiers {
        let Some(&Some(price)) = tier.prices.get(usize::from(band.category.0)) else { continue };
        match tier.state {
            TierState::SoldOut if price.amount < current.amount => schedule.sold_out_tiers.push(tier.name.clone()),
            TierState::OnSale if price.amount > current.amount && price.amount < later.amount => later = price,
            _ => {}
        }
    }
    schedule.later_price = Some(money(later));
}

/// `None` if there is nothing to say.
pub(crate) async fn sale_schedule(
    app: &AppState,
    showtime: &Arc<Showtime>,
    event: Option<&CachedEvent>,
) -> Option<SaleSchedule> {
    let now = app.ctx.clock.now();
    let mut schedule = SaleSchedule::default();
    let local = |at| moment(at, event.and_then(|it| it.zone(showtime.info.venue)));
    schedule.ends_at = event.and_then(|it| it.stated_end(showtime.starts_at(), showtime.info.venue)).map(local);
    if let Ok(Ok(options)) = timeout(TIMEOUT, showtime.options()).await {
        let name = |&id: &CategoryId| Some(showtime.layout.map.category(id)?.name.clone());
        schedule.windows.extend(options.windows.iter().map(|it| EntryWindowView {
            from: local(it.from),
            until: local(it.until),
            bands: it.categories.iter().filter_map(name).collect(),
        }));
    }
    if let Ok(Ok(status)) = timeout(TIMEOUT, showtime.status()).await {
        // The cached phases may include one that has just begun.
        let phases = &status.sale.phases;
        let (begun, upcoming) = phases.split_at(phases.partition_point(|it| it.starts_at <= now));
        schedule.phase.clone_from(begun.last().map_or(&status.sale.phase_name, |it| &it.name));
        schedule.next = upcoming.first().map(|it| PhaseStart { name: it.name.clone(), starts_at: local(it.starts_at) });
        // Rounds say who can buy, which matters more than a phase's prices.
        let mut later = None;
        for round in status.tour().into_iter().flat_map(live_rounds).filter(|round| !round.name.is_empty()).rev() {
            if !is_ahead(round) {
                schedule.phase.clone_from(&round.name);
            } else if let Some(opens_at) = round.opens_at.filter(|_| round.ballot.is_none()) {
                schedule.after_next =
                    later.replace(PhaseStart { name: round.name.clone(), starts_at: local(opens_at) });
                schedule.next.clone_from(&later);
            }
        }
        let bands = &status.view.availability;
        let ended = bands.iter().filter(|it| status.sale.ended.contains(&it.category));
        schedule.ended = ended.map(|it| it.name.clone()).collect();
        let prices = &status.sale.prices;
        let in_tiers = bands.iter().zip(&prices.categories).filter_map(|(band, it)| {
            let tier = prices.tiers.iter().find(|tier| tier.id == it.ticket_type)?;
            (band.available > 0).then_some((band, tier, it.price))
        });
        for (band, tier, price) in in_tiers.clone() {
            schedule.band_tiers.insert(band.name.clone(), BandTier { name: tier.name.clone(), price: money(price) });
        }
        if let Some((band, tier, price)) = in_tiers.min_by_key(|(_, _, price)| price.amount) {
            schedule.tier =
                Some(OpenTier { name: tier.name.clone(), price: money(price), until: tier.until.map(local) });
            add_other_tiers(&mut schedule, &prices.tiers, band, price);
        }
        let first_round = status.tour().and_then(|tour| live_rounds(tour).into_iter().next());
        schedule.needs_code = first_round.is_some_and(|round| round.gate.admits == SaleAudience::Invited);
        if let Some(ballot) = first_round.filter(|round| round.ballot.is_some()) {
            schedule.is_ballot = true;
            schedule.entries_close_at = ballot.opens_at.filter(|at| is_ahead(ballot) && now < *at).map(local);
        }
    }
    (schedule != SaleSchedule::default()).then_some(schedule)
}

/// Whether the performance begins at another time now, but the day of these passes has stayed as it was.
pub(crate) async fn has_entry_day_stayed(showtime: &Showtime, passes: &[OrderPass]) -> bool {
    let options = showtime.options().await.unwrap_or_default();
    let schedule = showtime.schedule();
    let first_entry = |pass: &OrderPass| Some(options.windows_of(pass.line.category).next()?.from);
    let Some((entry, moved)) = passes.iter().map(first_entry).min().flatten().zip(schedule.moved.as_ref()) else {
        return false;
    };
    let zone = time_zones::named(schedule.venue.time_zone.as_deref());
    entry > showtime.starts_at()
        && showtime.terms().cancellation.is_none()
        && former_entry(entry, moved.from, showtime.starts_at(), &zone) == Some(entry)
}

/// Gives the rows of these passes their entry windows.
pub(crate) async fn add_entry_windows(rows: &mut [PassRow], showtime: &Showtime, passes: &[OrderPass]) {
    let options = showtime.options().await.unwrap_or_default();
    let schedule = showtime.schedule();
    for (row, pass) in rows.iter_mut().zip(passes) {
        let windows = options.windows_of(pass.line.category);
        row.windows =
            windows.map(|it| [it.from, it.until].map(|at| moment(at, schedule.venue.time_zone.as_deref()))).collect();
    }
}
