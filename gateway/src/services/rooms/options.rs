//! A room's switches that only gateways read. One setting of the organisation stores them for all its rooms.

use super::service::RoomService;
use crate::common::audit_notes;
use crate::common::audit_values::AuditValue;
use crate::common::error::ServiceError;
use crate::common::optimistic::retry_on_conflict;
use std::collections::BTreeMap;
use vestibule_api::bodies::rooms::RoomInput;
use vestibule_api::convert::rooms::RoomOptions;
use vestibule_cluster::Consistency;
use vestibule_engine::{GetRooms, OrganisationId, RoomId, RoomRecord};

const SETTING: &str = "room-options";
const NAMES: [&str; 5] = ["enabled", "renew", "crossSite", "autoAdmit", "openEnded"];

/// By room and name: the room's version when the switch was set, and its value. The version keeps a replayed request
/// from undoing a later one.
type Stored = BTreeMap<u64, BTreeMap<String, (u64, bool)>>;

fn given(input: &RoomInput) -> [Option<bool>; 5] {
    let is_open_ended = input.closes_at.map(|end| end.is_none());
    [input.enabled, input.renew_on_activity, input.cross_site_cookie, input.auto_admit, is_open_ended]
}

/// Notes the switches that the input changes.
pub(super) fn note_options(before: &RoomOptions, input: &RoomInput) {
    let RoomOptions { enabled, renew_on_activity, cross_site_cookie, auto_admit, is_open_ended } = *before;
    let fields = ["enabled", "renew-on-activity", "cross-site-cookie", "auto-admit", "open-ended"];
    let stored = [Some(enabled), Some(renew_on_activity), Some(cross_site_cookie), Some(auto_admit), is_open_ended];
    for ((field, old), new) in fields.into_iter().zip(stored).zip(given(input)) {
        audit_notes::change(field, old.audit_text(), new.or(old).audit_text());
    }
}

impl RoomService {
    /// A room's options, and the version of the setting. A room without stored options behaves as in version 0.4.0.
    pub(super) async fn read_options(
        &self,
        room: &RoomRecord,
        is_linearizable: bool,
    ) -> Result<(RoomOptions, u64), ServiceError> {
        let consistency = if is_linearizable { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
        let (stored, version): (Stored, _) = self.ctx.read_setting(room.organisation, SETTING, consistency).await?;
        let [enabled, renew, cross_site, auto_admit, open_ended] =
            NAMES.map(|name| Some(stored.get(&room.room.0)?.get(name)?.1));
        let options = RoomOptions {
            enabled: enabled.unwrap_or(true),
            renew_on_activity: renew.unwrap_or(false),
            cross_site_cookie: cross_site.unwrap_or(false),
            auto_admit: auto_admit.unwrap_or(false),
            is_open_ended: open_ended,
        };
        Ok((options, version))
    }

    /// Stores the switches of the input that gave the room this version. In a new room, absent ones are on.
    pub(super) async fn store_options(
        &self,
        room: (OrganisationId, RoomId),
        version: u64,
        input: &RoomInput,
    ) -> Result<(), ServiceError> {
        self.store_values(room, version, given(input).map(|value| value.or((version == 1).then_some(true)))).await
    }

    /// Stores whether the run that the room has at this version is without an end.
    pub(super) async fn store_open_ended(
        &self,
        room: (OrganisationId, RoomId),
        version: u64,
        is_open_ended: bool,
    ) -> Result<(), ServiceError> {
        self.store_values(room, version, [None, None, None, None, Some(is_open_ended)]).await
    }

    async fn store_values(
        &self,
        (organisation, id): (OrganisationId, RoomId),
        version: u64,
        values: [Option<bool>; 5],
    ) -> Result<(), ServiceError> {
        if values == [None; 5] {
            return Ok(());
        }
        retry_on_conflict(|_| async {
            let (mut stored, read): (Stored, _) =
                self.ctx.read_setting(organisation, SETTING, Consistency::Linearizable).await?;
            for (name, value) in NAMES.into_iter().zip(values).filter_map(|(name, value)| Some((name, value?))) {
                let known = stored.entry(id.0).or_default().entry(name.to_owned()).or_default();
                if known.0 <= version {
                    *known = (version, value);
                }
            }
            let rooms = self.ctx.cluster.read(GetRooms(organisation)).await?;
            stored.retain(|id, _| rooms.iter().any(|it| it.room.0 == *id));
            self.ctx.write_setting(organisation, SETTING, read, &stored).await
        })
        .await
    }
}
