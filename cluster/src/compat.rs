//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod admin {
    pub use crate::admin::{HealthIssue as Trouble, LeaderReport as Led};
}

pub(crate) mod tls {
    pub use crate::tls::{
        CertificateExpiry as Terms, CertificateMetrics as CertificateFigures, CertificateStatus as Standing,
        certificate_expiry as end_of,
    };
}

impl crate::admin::Admin {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `quick_overview`")]
    pub async fn glance(&self) -> crate::admin::Overview {
        self.quick_overview().await
    }
}

impl crate::ClusterCalls {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `shard_idempotent`")]
    pub async fn tell_shard(
        &self,
        group: vestibule_engine::GroupId,
        command: vestibule_engine::ShardCommand,
    ) -> Result<crate::Applied, crate::CallError> {
        self.shard_idempotent(group, command).await
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `group_occupancy`")]
    pub async fn company(
        &self,
        id: vestibule_engine::ShowtimeId,
    ) -> Result<Option<vestibule_engine::GroupOccupancy>, crate::CallError> {
        self.group_occupancy(id).await
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `order_payments`")]
    pub async fn money(
        &self,
        order: vestibule_engine::OrderId,
    ) -> Result<Option<Box<vestibule_engine::MoneyView>>, crate::CallError> {
        self.order_payments(order).await
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `showtime_schedule`")]
    pub async fn billing(
        &self,
        id: vestibule_engine::ShowtimeId,
        consistency: crate::Consistency,
    ) -> Result<Option<Box<vestibule_engine::ShowtimeSchedule>>, crate::CallError> {
        self.showtime_schedule(id, consistency).await
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `showtime_terms`")]
    pub async fn particulars(
        &self,
        id: vestibule_engine::ShowtimeId,
        consistency: crate::Consistency,
    ) -> Result<Option<Box<vestibule_engine::ShowtimeTerms>>, crate::CallError> {
        self.showtime_terms(id, consistency).await
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `holdings`")]
    pub async fn belongings(
        &self,
        group: vestibule_engine::GroupId,
        user: vestibule_engine::UserId,
    ) -> Result<Box<vestibule_engine::BuyerHoldings>, crate::CallError> {
        self.holdings(group, user).await
    }
}

impl crate::GrpcCluster {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `enable_reachability_log`")]
    pub fn tell_of_isolation(&self) {
        self.enable_reachability_log()
    }
}
