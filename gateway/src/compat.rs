//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod root {
    pub use crate::{PrivateHostAllowlist as OwnHosts, RoutePermission as Duty, route_permissions as duties};
}

impl crate::Gateway {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `with_organisation_limit`")]
    pub fn with_house_limit(self, per_minute: u32) -> crate::Gateway {
        self.with_organisation_limit(per_minute)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `reconcile_payments`")]
    pub async fn look_after_money(&self) {
        self.reconcile_payments().await;
    }
}

impl crate::GatewayConfig {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `provider_timeout`")]
    pub fn provider_patience(&self) -> std::time::Duration {
        self.provider_timeout()
    }
}
