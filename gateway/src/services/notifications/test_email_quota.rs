//! The hourly limit on an organisation's test emails, which can go to any address. The count is an organisation setting
//! in the directory, so that it holds across gateways.

use super::service::NotificationService;
use crate::common::error::ServiceError;
use crate::common::optimistic::retry_on_conflict;
use vestibule_engine::{GetSettings, OrganisationId, RequestId};

const PER_HOUR_MAX: usize = 30;
const HOUR_MILLIS: u64 = 60 * 60 * 1_000;
/// The setting's value lists the time and the truncated request id of each email, oldest first.
const SETTING: &str = "test-emails";

impl NotificationService {
    /// Counts a test email, or fails if the limit is reached. A retry with the same request id counts once.
    pub(super) async fn count_test_email(
        &self,
        organisation: OrganisationId,
        request: RequestId,
    ) -> Result<(), ServiceError> {
        retry_on_conflict(|_| async {
            let setting = self.ctx.cluster.read(GetSettings(organisation)).await?.remove(SETTING);
            let version = setting.as_ref().map_or(0, |setting| setting.version);
            let mut sent: Vec<(u64, u64)> =
                setting.and_then(|setting| serde_json::from_str(&setting.value.0).ok()).unwrap_or_default();
            let now = self.ctx.clock.now().0;
            let id = request.0 as u64;
            let millis_left = |at: u64| at.saturating_add(HOUR_MILLIS).saturating_sub(now).min(HOUR_MILLIS);
            sent.retain(|&(at, _)| millis_left(at) > 0);
            if sent.iter().any(|&(_, known)| known == id) {
                return Ok(());
            }
            if sent.len() >= PER_HOUR_MAX {
                let retry_after_secs = millis_left(sent[0].0).div_ceil(1_000) as u32;
                return Err(ServiceError::TestEmailLimit { max: PER_HOUR_MAX, retry_after_secs });
            }
            sent.push((now, id));
            self.ctx.write_setting(organisation, SETTING, version, &sent).await
        })
        .await
    }
}
