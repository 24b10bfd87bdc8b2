//! What buyers see of a performance's end, phases, tiers and entry days.

use super::view_models::{moment, money};
use super::visit::Visit;
use crate::cache::{CachedEvent, Showtime};
use std::time::Duration;
use tokio::time::timeout;
use vestibule_engine::{CategoryId, Money, ShowtimeOptions, TicketAudience, TicketType, TicketTypeId, Timestamp};
use vestibule_notifications::passes::OrderPass;
use vestibule_web::views::SaleSchedule;

/// The page is shown without the schedule if the group takes longer.
const TIMEOUT: Duration = Duration::from_millis(250);

/// The open tiers with the tickets that each has left. A tier is a type with a quota or an end that anybody may buy.
pub(crate) fn open_tiers<'a>(
    types: &'a [TicketType],
    options: &ShowtimeOptions,
    now: Timestamp,
) -> Vec<(TicketTypeId, &'a TicketType, u32)> {
    let limited = options
        .type_limits
        .keys()
        .filter_map(|&id| Some((id, id.find_in(types)?, options.tickets_left(id, now).unwrap_or(u32::MAX))));
    limited
        .filter(|(_, it, left)| {
            *left > 0 && !it.is_retired && it.audience == TicketAudience::Anybody && it.condition.is_empty()
        })
        .collect()
}

impl Visit {
    pub(crate) async fn add_sale_schedule(&mut self, showtime: &Showtime, event: Option<&CachedEvent>) {
        let now = self.app.ctx.clock.now();
        let mut schedule = SaleSchedule::default();
        let local = |at| moment(at, event.and_then(|it| it.zone(showtime.info.venue)));
        schedule.ends_at = event.and_then(CachedEvent::length).map(|length| local(showtime.starts_at() + length));
        if let Ok(Ok(options)) = timeout(TIMEOUT, showtime.options()).await {
            // The cached phases may include one that has just begun.
            let (begun, upcoming) = options.phases.split_at(options.phases.partition_point(|it| it.starts_at <= now));
            schedule.phase.clone_from(begun.last().map_or(&options.phase_name, |it| &it.name));
            schedule.next = upcoming.first().map(|it| (it.name.clone(), local(it.starts_at)));
            let name = |&id: &CategoryId| Some(showtime.layout.map.category(id)?.name.clone());
            let bands = (0..).map(CategoryId).take(showtime.layout.map.categories.len());
            let ended = bands.filter(|&id| options.windows_of(id).last().is_some_and(|it| it.until <= now));
            schedule.ended.extend(ended.filter_map(|id| name(&id)));
            schedule.windows.extend(
                options
                    .windows
                    .iter()
                    .map(|it| (local(it.from), local(it.until), it.categories.iter().filter_map(name).collect())),
            );
            if !options.type_limits.is_empty()
                && let Ok(Ok(pricing)) = timeout(TIMEOUT, showtime.pricing_options()).await
            {
                let tiers = open_tiers(&pricing.types, &options, now).into_iter();
                for (index, band) in showtime.layout.map.categories.iter().enumerate() {
                    let cheapest =
                        tiers.clone().filter_map(|(_, it, _)| Some(((*it.prices.get(index)?)?, &it.name))).min();
                    let tier = cheapest.map(|(amount, name)| {
                        (name.clone(), money(Money { amount, currency: showtime.info.currency }))
                    });
                    schedule.band_tiers.extend(tier.map(|tier| (band.name.clone(), tier)));
                }
                let cheapest =
                    tiers.filter_map(|(id, it, _)| Some((*it.prices.iter().flatten().min()?, id, &it.name))).min();
                schedule.tier = cheapest.map(|(amount, id, name)| {
                    (
                        name.clone(),
                        money(Money { amount, currency: showtime.info.currency }),
                        options.type_limits[&id].until.map(local),
                    )
                });
            }
        }
        if schedule != SaleSchedule::default() {
            self.details.run.schedules.insert(showtime.id().to_string(), schedule);
        }
    }

    /// Gives the rows of these passes their entry windows.
    pub(crate) async fn add_entry_windows(&mut self, showtime: &Showtime, passes: &[OrderPass]) {
        let options = showtime.options().await.unwrap_or_default();
        let schedule = showtime.schedule();
        for (row, pass) in self.details.ticket.passes.rows.iter_mut().zip(passes) {
            let windows = pass.line.iter().flat_map(|line| options.windows_of(line.category));
            row.windows = windows
                .map(|it| [it.from, it.until].map(|at| moment(at, schedule.venue.time_zone.as_deref())))
                .collect();
        }
    }
}
