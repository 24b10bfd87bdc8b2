//! Checks the sales that open soon. Every gateway does, because each has its own configuration.

use super::service::ReadinessService;
use super::warning::Risk;
use crate::common::error::ServiceError;
use std::collections::BTreeSet;
use std::time::Duration;
use vestibule_api::bodies::readiness::{READINESS_SETTING, ReadinessBody};
use vestibule_cluster::Consistency;
use vestibule_engine::{GetOpenings, GroupId, InGroup, Millis, Opening, RequestId, Timestamp};
use vestibule_notifications::site_settings;

const INTERVAL: Duration = Duration::from_secs(30);
/// `ctl status` lists the sales that open within this time, and the metric counts those within [`SOON`].
const HORIZON: Millis = Millis::from_secs(14 * 86_400);
const SOON: Millis = Millis::from_secs(2 * 86_400);
const SALES_MAX: usize = 100;
/// The dates of a long run open together, and must not hide later sales.
const SALES_PER_OPENING_MAX: usize = 20;
/// More would not fit into a setting.
const STORED_MAX: usize = 25;

impl ReadinessService {
    /// Never returns.
    pub(crate) async fn watch(&self) {
        loop {
            tokio::time::sleep(INTERVAL).await;
            if let Err(error) = self.check_upcoming().await {
                tracing::debug!(%error, "cannot check the upcoming sales");
            }
        }
    }

    /// Updates the metrics, and stores the warnings for `ctl status`.
    async fn check_upcoming(&self) -> Result<(), ServiceError> {
        let now = self.ctx.clock.now();
        let mut items = Vec::new();
        let mut listed = BTreeSet::new();
        let mut unready = 0;
        let mut overdue = BTreeSet::new();
        for opening in self.upcoming_openings(now + HORIZON).await? {
            // An unavailable group has alerts of its own, and must not hide the other groups' sales.
            let Ok(queue) = self.ctx.cache.queue(opening.showtime.own_queue()).await else { continue };
            let Ok(warnings) = Box::pin(self.check_sale(&queue)).await else { continue };
            unready += usize::from(opening.at <= now + SOON && !warnings.is_empty());
            for warning in warnings {
                if matches!(warning.risk, Risk::DrawOverdue { .. }) {
                    overdue.insert(warning.showtime);
                }
                if listed.insert((queue.event(), warning.risk.code())) {
                    items.push(warning.body(&self.ctx.site()));
                }
            }
        }
        self.ctx.metrics.set_readiness(unready, overdue.len());
        let report: ReadinessBody = items.into_iter().take(STORED_MAX).collect();
        let report = Some(&report).filter(|it| !it.items.is_empty());
        Ok(site_settings::store(&self.ctx.cluster, RequestId(self.ctx.ids.draw()), READINESS_SETTING, report).await?)
    }

    async fn upcoming_openings(&self, until: Timestamp) -> Result<Vec<Opening>, ServiceError> {
        let mut all = Vec::new();
        for group in (1..=self.ctx.cache.group_count().await?).map(GroupId) {
            let openings = self.ctx.cluster.ask(InGroup(group, GetOpenings(until)), Consistency::AppliedMin(0)).await;
            all.extend(openings.unwrap_or_default());
        }
        all.sort_unstable();
        let together = all.chunk_by(|one, other| one.at == other.at);
        Ok(together.flat_map(|it| it.iter().take(SALES_PER_OPENING_MAX)).take(SALES_MAX).copied().collect())
    }
}
