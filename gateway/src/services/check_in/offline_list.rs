//! The list with which scanners decide offline. [`OfflineShowtimeBody::passes`] describes its encoding.

use super::service::CheckInService;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::shared_body::TaggedBody;
use crate::tokens::Caller;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use std::sync::Arc;
use vestibule_api::bodies::check_in::{
    OfflineKeyBody, OfflineListBody, OfflineNamesBody, OfflineShowtimeBody, OfflineTicketTypeBody,
};
use vestibule_api::bodies::runs::OfflineWindowBody;
use vestibule_engine::{
    GetLeadBookers, GetPasses, GetPricingDetails, GetPricingOptions, LineState, ListedPass, ShowtimeId, TicketTypeId,
};

/// The maximum number of queries per showtime. Each query reads a bounded number of orders.
const QUERIES_MAX: usize = 20_000;

impl CheckInService {
    /// Returns the offline list as JSON. All doors of a showtime share one cached copy.
    pub(crate) async fn get_offline_list(
        self: &Arc<Self>,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Arc<TaggedBody>, ServiceError> {
        let showtimes: Vec<_> = self.admitted_showtimes(caller, id).await?.iter().map(|it| it.id()).collect();
        let service = Arc::clone(self);
        let read = async move { service.lists.get(id, |_| true, service.read_offline_list(showtimes)).await };
        self.list_reads.join(id, || read).await
    }

    async fn read_offline_list(&self, ids: Vec<ShowtimeId>) -> Result<Arc<TaggedBody>, ServiceError> {
        let key = |(number, key): (u8, &[u8])| OfflineKeyBody { number, public_key: BASE64_STANDARD.encode(key) };
        let keys = self.verifier().await?.public_keys().map(key).collect();
        let mut showtimes = Vec::with_capacity(ids.len());
        let mut windows = Vec::new();
        let mut names = Vec::new();
        for id in ids {
            // This comes before the passes, so that guests of an ended window never count for the next one.
            let details = self.ctx.cluster.read(GetPricingDetails(id)).await?;
            let showtime = self.ctx.cache.showtime(id).await?;
            windows.extend(OfflineWindowBody::list(id, &details, &showtime.layout.map));
            showtimes.push(self.read_listed_passes(id).await?);
            // This comes after the passes, so that every listed order has its name.
            if showtime.status_now().await?.sale.pass_rules.terms.checks_names {
                names.push(self.read_lead_bookers(id).await?);
            }
        }
        let list = OfflineListBody { keys, showtimes, windows, lead_bookers: names };
        let encode = move || serde_json::to_vec(&list).map(TaggedBody::new);
        self.ctx.blocking_pool.run(encode).await?.map(Arc::new).map_err(ServiceError::internal)
    }

    async fn read_lead_bookers(&self, id: ShowtimeId) -> Result<OfflineNamesBody, ServiceError> {
        let mut bookers = Vec::new();
        let mut from = 0;
        for _ in 0..QUERIES_MAX {
            let page = self.ctx.cluster.read(GetLeadBookers(id, from)).await?;
            bookers.extend(page.bookers);
            let Some(next) = page.next else { return Ok(OfflineNamesBody::new(id, bookers)) };
            from = next;
        }
        Err(ServiceError::TooManyOrders)
    }

    async fn read_listed_passes(&self, id: ShowtimeId) -> Result<OfflineShowtimeBody, ServiceError> {
        let mut encoder = PassEncoder::default();
        let mut from = 0;
        for _ in 0..QUERIES_MAX {
            let page = self.ctx.cluster.read(GetPasses { showtime: id, from }).await?.ok_or_else(no_such_showtime)?;
            for ListedPass { order, line_id, generation, state, is_inside, ticket_type, .. } in page.passes {
                encoder.push(order.counter(), line_id.0, status(ticket_type, generation, state, is_inside))?;
            }
            let Some(next) = page.next else {
                let showtime_id = id.into();
                let canceled = page.is_cancelled;
                // The types are read last, so that they include the type of every pass.
                let types = self.ctx.cluster.read(GetPricingOptions(id)).await?.types.into_iter();
                let mut types: Vec<_> = types.map(|it| (it.name, it.condition)).collect();
                let former = self.ctx.cluster.read(GetPricingDetails(id)).await?.former_types;
                if !former.is_empty() {
                    types.resize(vestibule_engine::TICKET_TYPES_MAX, Default::default());
                }
                let ticket_types = types
                    .into_iter()
                    .chain(former)
                    .map(|(name, condition)| OfflineTicketTypeBody { name, condition })
                    .collect();
                return Ok(OfflineShowtimeBody { showtime_id, canceled, passes: encoder.finish(), ticket_types });
            };
            from = next;
        }
        Err(ServiceError::TooManyOrders)
    }
}

/// Packs a pass's type, generation and state into one number.
fn status(ticket_type: TicketTypeId, generation: u16, state: LineState, is_inside: bool) -> u64 {
    let state = match state {
        LineState::Valid | LineState::RefundedButKept => 0,
        LineState::Void => 1,
        LineState::Unpaid => 2,
    };
    u64::from(ticket_type.0) << 19 | u64::from(generation) << 3 | u64::from(is_inside) << 2 | state
}

/// Encodes passes, which must be sorted by order.
#[derive(Default)]
struct PassEncoder {
    bytes: Vec<u8>,
    previous_order: u64,
}

impl PassEncoder {
    fn push(&mut self, order: u64, line_id: u32, status: u64) -> Result<(), ServiceError> {
        let unsorted = || ServiceError::internal("the passes are not sorted by order");
        let distance = order.checked_sub(self.previous_order).ok_or_else(unsorted)?;
        self.previous_order = order;
        for mut number in [distance, line_id.into(), status] {
            while number >= 0x80 {
                self.bytes.push(number as u8 | 0x80);
                number >>= 7;
            }
            self.bytes.push(number as u8);
        }
        Ok(())
    }

    fn finish(self) -> String {
        BASE64_STANDARD.encode(self.bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{AreaId, LineId};

    #[test]
    fn passes_are_encoded_as_documented() {
        let mut encoder = PassEncoder::default();
        encoder.push(300, 7, status(TicketTypeId(0), 1, LineState::Valid, true)).unwrap();
        encoder.push(300, 1 << 31, status(TicketTypeId(1), 2, LineState::Void, false)).unwrap();
        let bytes = BASE64_STANDARD.decode(encoder.finish()).unwrap();
        assert_eq!(bytes, [0xac, 2, 7, 12, 0, 0x80, 0x80, 0x80, 0x80, 8, 0x91, 0x80, 32]);
    }

    /// Every field has its longest likely form: a standing place with a type, sent ten times, among a million other orders.
    #[test]
    fn list_of_60_000_separate_orders_fits_in_a_megabyte() {
        let mut encoder = PassEncoder::default();
        for number in 1..=60_000 {
            let line_id = LineId::standing(AreaId(999), 0);
            encoder.push(number * 1_000_000, line_id.0, status(TicketTypeId(30), 21, LineState::Valid, true)).unwrap();
        }
        let key = |number| OfflineKeyBody { number, public_key: BASE64_STANDARD.encode([0; 32]) };
        let showtime_id = ShowtimeId(u64::MAX).into();
        let showtimes = vec![OfflineShowtimeBody {
            showtime_id,
            canceled: false,
            passes: encoder.finish(),
            ticket_types: Vec::new(),
        }];
        let keys = (1..=16).map(key).collect();
        let list = OfflineListBody { keys, showtimes, windows: Vec::new(), lead_bookers: Vec::new() };
        let len = serde_json::to_vec(&list).unwrap().len();
        assert!((800_000..=1_000_000).contains(&len), "{len} bytes");
    }
}
