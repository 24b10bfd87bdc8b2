//! `PutSetting`: organisation settings. Also lists showtime start times, which relays copy to the shards.

use super::{Directory, check_capacity, check_version};
use crate::protocol::validation::check_text;
use crate::{
    OrganisationId, Outcome, PutSetting, Refusal, SETTING_LEN_MAX, SETTINGS_MAX, SetStart, Setting, ShowtimeId,
    ShowtimeState, Starts, Timestamp,
};
use std::ops::Bound;

/// The maximum total size of an organisation's settings, in bytes. They must fit in one row and one answer.
const SETTINGS_TOTAL_LEN_MAX: usize = 128 << 10;

impl Directory {
    pub(super) fn put_setting(&mut self, args: &PutSetting) -> Result<Outcome, Refusal> {
        check_text("name", &args.name, 1, 40)?;
        args.value.as_ref().map(|value| check_text("value", &value.0, 1, SETTING_LEN_MAX)).transpose()?;
        if !(args.organisation == OrganisationId::SITE && self.state.rules().has_site_settings) {
            self.organisations.get(&args.organisation).ok_or(Refusal::NoSuchOrganisation)?;
        }
        let mut all = self.settings.get(&args.organisation).cloned().unwrap_or_default();
        let before = all.remove(&args.name).map_or(0, |setting| setting.version);
        check_version(args.expected_version, before)?;
        let setting = args.value.clone().map(|value| Setting { version: before + 1, value });
        let version = setting.as_ref().map_or(0, |setting| setting.version);
        all.extend(setting.map(|setting| (args.name.clone(), setting)));
        check_capacity("settings of the organisation", all.len(), SETTINGS_MAX + 1)?;
        check_capacity(
            "settings of the organisation",
            all.values().map(|it| it.value.0.len()).sum(),
            SETTINGS_TOTAL_LEN_MAX + 1,
        )?;

        self.settings.set(args.organisation, (!all.is_empty()).then_some(all));
        Ok(Outcome::Stored { version })
    }

    pub(super) fn list_start_times(&self, from: Timestamp, after: Option<ShowtimeId>) -> Starts {
        let mut rest = self.showtimes.range((after.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded));
        let page: Vec<_> = rest.by_ref().take(self.state.bounds.starts_scanned_max).map(|(_, record)| record).collect();
        let wanted = page.iter().filter(|it| it.state != ShowtimeState::Provisioning && it.starts_at >= from);
        Starts {
            sequence: self.state.journal.last_sequence(),
            starts: wanted
                .map(|it| SetStart { showtime: it.showtime, starts_at: it.starts_at, version: it.version })
                .collect(),
            next: rest.next().and(page.last()).map(|last| last.showtime),
        }
    }
}
