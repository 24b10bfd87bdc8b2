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
