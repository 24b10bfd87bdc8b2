//! An order's passes, and the keys that sign their codes.

use super::service::CheckoutService;
use crate::common::error::ServiceError;
use crate::services::context::orders::OrderWithShowtime;
use vestibule_engine::{BoughtView, LineState, OrderLines, PassHolder, Timestamp};
use vestibule_notifications::passes::{OrderPass, PassKeys, order_lines};

/// An order's passes as one viewer may see them.
#[derive(Default)]
pub(crate) struct OrderPasses {
    pub(crate) passes: Vec<OrderPass>,
    /// All lines and transfers, also those of other people. `None` if the page shows no passes.
    pub(crate) lines: Option<OrderLines>,
}

impl OrderPasses {
    /// When returns end, if the organiser allows them.
    pub(crate) fn returns_until(&self, loaded: &OrderWithShowtime) -> Option<Timestamp> {
        Some(self.lines.as_ref()?.returns?.until.min(loaded.showtime.starts_at()))
    }
}

impl CheckoutService {
    /// Returns the pass signing keys, creating them if the cluster has none.
    pub(crate) async fn pass_keys(&self) -> Result<PassKeys, ServiceError> {
        Ok(PassKeys::new(&self.ctx.stored_pass_keys().await?)?)
    }

    /// Loads the showtime and the buyer's passes of an order whose access has already been checked.
    pub(crate) async fn with_passes(
        &self,
        bought: BoughtView,
    ) -> Result<(OrderWithShowtime, OrderPasses), ServiceError> {
        let lines = order_lines(&self.ctx.cluster, bought.order.order).await?;
        let mut passes = self.pass_keys().await?.of_lines(&lines, PassHolder::Buyer)?;
        // An order that was never paid has no passes. After a reversed payment, the caller marks all places as refunded.
        if bought.refunded != bought.order.places {
            passes.retain(|pass| pass.line.state != LineState::Unpaid);
        }
        let loaded = self.ctx.with_showtime(Box::new(bought.order), bought.name).await?;
        Ok((loaded, OrderPasses { passes, lines: Some(lines) }))
    }
}
