//! Refunds initiated by the organiser, with or without releasing the seats.

use super::service::PaymentService;
use crate::cache::Layout;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_line;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::inventory::seat_request::{SeatRequest, seat_ids};
use crate::tokens::Caller;
use vestibule_engine::{
    GetRefundAmount, GetRefundQuote, LineId, Money, OrderId, OrderPart, OrderView, Places, RefundOrder, RefundPart,
    RefundPasses, Refusal, SeatChoice, ShardCommand,
};

/// The part of an order to refund, with seats and areas identified by name.
#[derive(Debug, Clone)]
pub(crate) enum RefundSelection {
    /// For the whole order.
    Whole,
    /// These seats, by name.
    Seats(Vec<String>),
    /// Standing places in an area.
    Area { area: String, quantity: u32 },
    /// An amount that is not tied to any seat.
    Amount(Money),
    /// Particular tickets, which become void. Standing places of one area can differ in price.
    Lines(Vec<LineId>),
}

/// A selection in the engine's terms.
enum Refund {
    Part(RefundPart),
    Passes(RefundPasses),
}

impl RefundSelection {
    /// Whether a second identical request would find something else to refund, even if the first voided its tickets.
    const fn can_repeat(&self) -> bool {
        match self {
            Self::Area { .. } | Self::Amount(_) => true,
            Self::Whole | Self::Seats(_) | Self::Lines(_) => false,
        }
    }

    fn resolve(
        self,
        order: OrderId,
        layout: &Layout,
        keeps_places: bool,
        reason: String,
    ) -> Result<Refund, ServiceError> {
        let part = match self {
            Self::Whole => OrderPart::Whole,
            Self::Seats(labels) => OrderPart::Seats(seat_ids(&labels, layout)?),
            Self::Area { area, quantity } => match (SeatRequest::Area { area, quantity }).into_choice(layout)? {
                SeatChoice::Area { area, quantity } => OrderPart::Area { area, quantity },
                other => return Err(ServiceError::internal(format!("expected an area choice, got {other:?}"))),
            },
            Self::Amount(amount) => OrderPart::Amount(amount),
            Self::Lines(_) if keeps_places => {
                return Err(out_of_bounds("keep", "these tickets cannot stay valid: refund an amount instead"));
            }
            Self::Lines(line_ids) => return Ok(Refund::Passes(RefundPasses { order, line_ids, reason })),
        };
        Ok(Refund::Part(RefundPart { order, part, keeps_places, reason }))
    }
}

/// The result of a refund dry run.
pub(crate) struct RefundPreview {
    pub(crate) loaded: OrderWithShowtime,
    /// The seats and standing places to be refunded.
    pub(crate) places: Places,
    /// The tickets, if particular ones were chosen.
    pub(crate) line_ids: Vec<LineId>,
    pub(crate) amount: Money,
}

/// The amount of an order that can still be refunded.
pub(crate) fn refundable_amount(order: &OrderView) -> Money {
    Money { amount: order.captured.amount - order.refund_due.amount - order.refunded.amount, ..order.captured }
}

impl PaymentService {
    /// A dry run of [`refund_order`](Self::refund_order) for each of these parts in turn.
    pub(crate) async fn preview_refund(
        &self,
        caller: Caller,
        id: OrderId,
        parts: &[RefundSelection],
        keeps_places: bool,
        reason: &str,
    ) -> Result<RefundPreview, ServiceError> {
        let (loaded, _) = self.ctx.get_organisation_order(caller, id).await?;
        let layout = &loaded.showtime.layout;
        let mut places = Places::default();
        let mut line_ids = Vec::new();
        let mut sum = 0_i64;
        for part in parts {
            let request = match part.clone().resolve(id, layout, keeps_places, reason.to_owned())? {
                Refund::Part(request) => request,
                Refund::Passes(request) => {
                    places = request.line_ids.iter().copied().collect();
                    line_ids.clone_from(&request.line_ids);
                    let amount = self.ctx.cluster.quote(GetRefundQuote(request)).await?;
                    sum = sum.saturating_add(amount.amount);
                    continue;
                }
            };
            match &request.part {
                OrderPart::Whole => places = loaded.order.places.clone(),
                OrderPart::Seats(seats) => places.seats = seats.clone().into(),
                OrderPart::Area { area, quantity } => places.areas.push((*area, *quantity)),
                OrderPart::Amount(_) => {}
            }
            let quoted = self.ctx.cluster.read(GetRefundAmount(request)).await?;
            let amount = quoted.map_err(|refusal| refund_error(refusal, layout, false))?;
            sum = sum.saturating_add(amount.amount);
        }
        let left = refundable_amount(&loaded.order);
        Ok(RefundPreview { places, line_ids, amount: Money { amount: sum.min(left.amount), ..left }, loaded })
    }

    /// Refunds all or part of an order. The refunded seats go back on sale unless `keeps_places` is set. A refund
    /// whose repetition could pay again needs an idempotency key.
    pub(crate) async fn refund_order(
        &self,
        caller: Caller,
        id: OrderId,
        part: RefundSelection,
        keeps_places: bool,
        reason: String,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let organiser = caller.organiser()?;
        check_line("reason", &reason)?;
        let OrderWithShowtime { showtime, name, order: before } = self.ctx.get_organisation_order(caller, id).await?.0;
        if keeps_places || part.can_repeat() {
            key.required()?;
        }
        let command = match part.resolve(id, &showtime.layout, keeps_places, reason)? {
            // A retry through a gateway of the previous release must send the same command.
            Refund::Part(RefundPart { part: OrderPart::Whole, reason, .. }) if !keeps_places => {
                ShardCommand::RefundOrder(RefundOrder { order: id, seats: None, reason })
            }
            Refund::Part(RefundPart { part: OrderPart::Seats(seats), reason, .. }) if !keeps_places => {
                ShardCommand::RefundOrder(RefundOrder { order: id, seats: Some(seats), reason })
            }
            Refund::Part(request) => ShardCommand::RefundPart(request),
            Refund::Passes(request) => ShardCommand::RefundPasses(request),
        };
        let applied =
            self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, organiser.user), command).await?;
        if let Err(refusal) = &applied.result {
            return Err(refund_error(refusal.clone(), &showtime.layout, applied.replayed));
        }
        let written = applied.into_write_result(Some(&showtime.layout), extract_order)?;
        self.expedite_refund(&written.value);
        audit_notes::refund(&self.ctx.cluster, &before, &written.value).await;
        Ok(written.map(|order| OrderWithShowtime { order, name, showtime }))
    }
}

fn refund_error(refusal: Refusal, layout: &Layout, replayed: bool) -> ServiceError {
    match refusal {
        // The labels exist in the layout, so these refusals mean that the order does not contain them.
        Refusal::NoSuchSeat(_) | Refusal::NoSuchArea(_) => ServiceError::NotInOrder { replayed },
        refusal => ServiceError::refused(refusal, Some(&layout.index), replayed),
    }
}
