//! Consistency check: verifies every invariant of the directory from scratch.

use super::Directory;
use crate::{NodeState, ShowtimeState};
use std::collections::{BTreeMap, BTreeSet};

impl Directory {
    /// Checks every invariant: each referenced record exists, has the right id, and is within the id counters.
    pub(super) fn audit_all(&self) -> Result<(), String> {
        self.state.audit()?;
        self.audit_groups()?;
        self.audit_rooms()?;
        self.audit_tours()?;
        self.audit_demand()?;
        let fail = |what: String| Err(what);
        if self.keys.is_empty() != (self.keys_version == 0) {
            return fail("the token keys do not match their version".into());
        }
        if let Some((id, _)) = self.pass_keys.iter().find(|(id, key)| key.number != **id || **id == 0) {
            return fail(format!("pass key {id} has the wrong number"));
        }
        for (id, record) in self.organisations.iter() {
            if record.organisation != *id || record.version == 0 || id.0 == 0 || id.0 > self.counters.organisation {
                return fail(format!("{id} was never made, or has the wrong id"));
            }
        }
        for (id, venue) in &self.venues {
            if venue.venue != *id
                || venue.version < u64::from(venue.seat_map_version)
                || id.0 == 0
                || id.0 > self.counters.venue
            {
                return fail(format!("{id} was never made, or has the wrong id"));
            }
            if !self.organisations.contains_key(&venue.organisation) {
                return fail(format!("the organisation of {id} is missing"));
            }
        }
        if let Some(id) = self.time_zones.keys().find(|id| !self.venues.contains_key(id)) {
            return fail(format!("there is a time zone of {id}, which is missing"));
        }
        let mut organisations = self.sign_ins.values().filter_map(|sign_in| sign_in.organisation);
        if organisations.any(|organisation| !self.organisations.contains_key(&organisation)) {
            return fail("a sign-in refers to a missing organisation".into());
        }
        for (id, event) in self.events.iter() {
            if event.event != *id || id.0 == 0 || id.0 > self.counters.event || event.version == 0 {
                return fail(format!("{id} was never made, or has the wrong id"));
            }
            if !self.organisations.contains_key(&event.organisation) {
                return fail(format!("the organisation of {id} is missing"));
            }
        }
        let mut of_groups: BTreeMap<u32, usize> = BTreeMap::new();
        for (id, showtime) in self.showtimes.iter() {
            let group = id.group().0;
            let steps = match showtime.state {
                ShowtimeState::Provisioning => 1,
                ShowtimeState::Active => 2,
                ShowtimeState::Archived => 3,
            };
            if showtime.showtime != *id || showtime.version < steps || !self.is_assigned(*id) || group == 0 {
                return fail(format!("{id} was never made, or has the wrong id"));
            }
            if group > self.group_count {
                return fail(format!("there is no group of {id}"));
            }
            let (Some(event), Some(venue)) = (self.events.get(&showtime.event), self.venues.get(&showtime.venue))
            else {
                return fail(format!("the event or the venue of {id} is missing"));
            };
            if [event.organisation, venue.organisation] != [showtime.organisation; 2] {
                return fail(format!("{id}, its event and its venue are of several organisations"));
            }
            if !(1..=venue.seat_map_version).contains(&showtime.seat_map_version) {
                return fail(format!("{id} is for a layout of {} that was never made", showtime.venue));
            }
            let count = of_groups.entry(group).or_insert(0);
            *count += 1;
            if *count > self.state.bounds.group_showtimes_max {
                return fail(format!("{} has more showtimes than a group may have", id.group()));
            }
        }
        let is_provisioning =
            |id| self.showtimes.get(id).is_some_and(|showtime| showtime.state == ShowtimeState::Provisioning);
        if let Some(id) = self.accessible_hours.keys().find(|id| !is_provisioning(id)) {
            return fail(format!("{id} has accessible seating hours but is not provisioning"));
        }
        if let Some((id, _)) =
            self.originals.iter().find(|(id, of)| !is_provisioning(id) || !self.showtimes.contains_key(of))
        {
            return fail(format!("{id} is a copy, but is not provisioning or its original is missing"));
        }
        if let Some(id) = self.moves.keys().find(|id| !self.showtimes.contains_key(id)) {
            return fail(format!("{id} has moved and is missing"));
        }
        if let Some(id) =
            self.settings.keys().find(|id| **id != crate::OrganisationId::SITE && !self.organisations.contains_key(id))
        {
            return fail(format!("{id} has settings and is missing"));
        }
        if let Some(of) = self.profiles.keys().find(|of| self.require_profile_owner(*of).is_err()) {
            return fail(format!("{of:?} has a profile and is missing"));
        }
        for (old, new) in self.successors.iter() {
            let (Some(record), Some(successor)) = (self.showtimes.get(old), self.showtimes.get(new)) else {
                return fail(format!("{old} or its successor {new} is missing"));
            };
            if record.state != ShowtimeState::Archived || record.venue != successor.venue {
                return fail(format!("{old} was not replaced by {new}"));
            }
        }
        if !self.successors.iter().map(|(old, new)| (*new, *old)).collect::<BTreeSet<_>>().eq(&self.replaced) {
            return fail("the index of replaced showtimes does not match their successors".into());
        }
        for (id, draft) in self.drafts.iter() {
            let group = id.group().0;
            if draft.showtime != *id || draft.version == 0 || id.counter() > self.counters.showtime || group == 0 {
                return fail(format!("the draft {id} was never made, or has the wrong id"));
            }
            if self.showtimes.contains_key(id) || group > self.group_count {
                return fail(format!("the draft {id} is on sale, or there is no group of it"));
            }
            let is_theirs = |event| self.events.get(&event).is_some_and(|it| it.organisation == draft.organisation);
            if !self.organisations.contains_key(&draft.organisation)
                || draft.event.is_some_and(|event| !is_theirs(event))
            {
                return fail(format!("the organisation or the event of the draft {id} is missing"));
            }
            let count = of_groups.entry(group).or_insert(0);
            *count += 1;
            if *count > self.state.bounds.group_showtimes_max {
                return fail(format!("{} has more showtimes and drafts than a group may have", id.group()));
            }
        }
        for (&id, venue) in &self.venues {
            let older = self.seat_maps.range((id, 0)..=(id, u32::MAX)).map(|((_, version), _)| *version);
            if !older.eq(1..venue.seat_map_version) {
                return fail(format!("older layouts of {id} are missing"));
            }
        }
        for (venue, version) in self.seat_maps.keys() {
            if self.venues.get(venue).is_none_or(|venue| *version == 0 || *version >= venue.seat_map_version) {
                return fail(format!("version {version} of the layout of {venue} was never made"));
            }
        }
        for (id, user) in self.users.iter() {
            if user.user != *id || user.version == 0 || self.users_by_email.get(&user.email.to_lowercase()) != Some(id)
            {
                return fail(format!("{id} has the wrong id, or is not found by address"));
            }
            let mut organisations = user.roles.keys().flatten();
            if organisations.any(|organisation| !self.organisations.contains_key(organisation)) {
                return fail(format!("{id} has a role in an organisation that is missing"));
            }
        }
        if self.users_by_email.len() != self.users.len() {
            return fail("two users share an address".into());
        }
        for (id, node) in self.nodes.iter() {
            if node.node != *id || id.0 == 0 || node.version == 0 {
                return fail(format!("{id} has the wrong id"));
            }
        }
        for (id, placement) in self.placements.iter() {
            let is_placed = |voter| self.nodes.get(voter).is_some_and(|node| node.state != NodeState::Removed);
            if placement.group != *id
                || placement.version == 0
                || id.0 > self.last_group()
                || !placement.voters.iter().all(is_placed)
            {
                return fail(format!("{id} has an invalid placement"));
            }
        }
        Ok(())
    }
}
