//! Finds the transferred passes of a showtime, so that the guest list does not admit their buyers by name.

use super::service::PassService;
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_cluster::CallError;
use vestibule_engine::{OrderId, PassHolder, ShowtimeId};

/// The maximum numbers of pages of passes, and of orders with transfers, that one guest list reads.
const PAGES_MAX: usize = 1_000;
const ORDERS_MAX: usize = 10_000;
const CONCURRENCY: usize = 16;

impl PassService {
    /// For each order with transfers, the number of valid passes that the buyer no longer has.
    pub(crate) async fn count_sent_passes(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<BTreeMap<OrderId, usize>, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        let (mut orders, mut from) = (BTreeSet::new(), 0);
        for _ in 0..PAGES_MAX {
            let page = match self.ctx.cluster.pass_page(id, from).await {
                Ok(Some(page)) => page,
                Ok(None) | Err(CallError::Upgrading) => break,
                Err(error) => return Err(error.into()),
            };
            orders.extend(page.passes.iter().filter(|it| it.generation > 1 && it.state.is_valid()).map(|it| it.order));
            let Some(next) = page.next else { break };
            from = next;
        }
        let count = |order| async move {
            let lines = self.order_lines(order).await?.lines;
            let sent = lines.iter().filter(|line| line.state.is_valid() && !line.shows_code_to(PassHolder::Buyer));
            Ok((order, sent.count()))
        };
        stream::iter(orders).take(ORDERS_MAX).map(count).buffered(CONCURRENCY).try_collect().await
    }
}
