//! Conversions for [`bodies::runs`](crate::bodies::runs).

use crate::bodies::runs::{EntryWindowBody, EntryWindowList, OfflineWindowBody, PhaseBody, PhasesBody};
use crate::time::Time;
use vestibule_engine::{
    AreaId, Currency, EntryWindow, LineId, Money, PricingDetails, SalePhase, SeatMap, ShowtimeId, ShowtimeOptions,
    Timestamp,
};

impl PhasesBody {
    pub fn new(options: &ShowtimeOptions, map: &SeatMap, currency: Currency) -> Self {
        let phase = |it: &SalePhase| PhaseBody {
            name: it.name.clone(),
            starts_at: Time::from(it.starts_at),
            entry: it.gate.clone().map(Into::into),
            prices: it
                .prices
                .iter()
                .filter_map(|(&id, &amount)| Some((map.category(id)?.name.clone(), Money { amount, currency }.into())))
                .collect(),
            max_seats_per_buyer: it.seats_per_buyer_max,
            rate_per_minute: it.rate_per_minute,
        };
        Self { current_name: options.phase_name.clone(), upcoming: options.phases.iter().map(phase).collect() }
    }
}

impl EntryWindowList {
    pub fn new(ends_at: Timestamp, windows: &[EntryWindow], map: &SeatMap) -> Self {
        let items = windows.iter().map(|it| EntryWindowBody {
            from: Time::from(it.from),
            until: Time::from(it.until),
            categories: it.categories.iter().filter_map(|&id| Some(map.category(id)?.name.clone())).collect(),
        });
        Self { ends_at: Time::from(ends_at), items: items.collect() }
    }
}

impl OfflineWindowBody {
    pub fn list(id: ShowtimeId, details: &PricingDetails, map: &SeatMap) -> Vec<Self> {
        let window = |it: &EntryWindow| {
            let seats = Vec::from_iter(
                (0..).zip(map.seats()).filter(|(_, seat)| it.categories.contains(&seat.category)).map(|it| it.0),
            );
            let seats = seats.chunk_by(|one: &u32, next| one + 1 == *next).map(|run| vec![run[0], run[run.len() - 1]]);
            let areas = (0..).zip(&map.areas).filter(|(_, area)| it.categories.contains(&area.category));
            let areas =
                areas.map(|(area, _)| [0, u16::MAX].map(|index| LineId::standing(AreaId(area), index).0).to_vec());
            Self {
                showtime_id: id.into(),
                from: Time::from(it.from),
                until: Time::from(it.until),
                spots: seats.chain(areas).collect(),
                ended: Some(it.until) <= details.presence_since,
            }
        };
        details.options.windows.iter().map(window).collect()
    }
}
