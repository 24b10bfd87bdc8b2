//! Model of organisation settings and showtime start times.

use super::{Model, check_len, check_version};
use crate::*;
use std::collections::BTreeMap;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_settings(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let DirectoryCommand::PutSetting(args) = command else { return Ok(None) };
        check_len("name", &args.name, 1, 40)?;
        args.value.iter().try_for_each(|value| check_len("value", &value.0, 1, 16_384))?;
        if args.organisation != OrganisationId::SITE {
            self.organisation(args.organisation)?;
        }
        let version_in = |all: &BTreeMap<String, Setting>| all.get(&args.name).map_or(0, |setting| setting.version);
        check_version(args.expected_version, version_in(&self.settings(args.organisation)))?;
        self.setting_changes.push(args.clone());
        let all = self.settings(args.organisation);
        if all.len() > 64 || all.values().map(|setting| setting.value.0.len()).sum::<usize>() > 131_072 {
            self.setting_changes.pop();
            return Err(Refusal::AtCapacity { what: "settings of the organisation".into() });
        }
        Ok(Some(Outcome::Stored { version: version_in(&all) }))
    }

    /// An organisation's settings after all their changes.
    pub(in crate::directory) fn settings(&self, id: OrganisationId) -> BTreeMap<String, Setting> {
        let mut all = BTreeMap::<String, Setting>::new();
        for change in self.setting_changes.iter().filter(|change| change.organisation == id) {
            let version = all.remove(&change.name).map_or(1, |before| before.version + 1);
            all.extend(change.value.clone().map(|value| (change.name.clone(), Setting { version, value })));
        }
        all
    }

    pub(super) fn starts(&self, from: Timestamp, after: Option<ShowtimeId>) -> Starts {
        let mut page = self.showtimes.clone();
        page.retain(|record| Some(record.showtime) > after);
        page.sort_by_key(|record| record.showtime);
        let max = self.bounds.starts_scanned_max;
        let next = (page.len() > max).then(|| page[max - 1].showtime);
        page.truncate(max);
        page.retain(|record| record.state != ShowtimeState::Provisioning && from <= record.starts_at);
        let reported =
            |it: &ShowtimeRecord| SetStart { showtime: it.showtime, starts_at: it.starts_at, version: it.version };
        Starts { sequence: self.records.len() as u64, starts: page.iter().map(reported).collect(), next }
    }
}
