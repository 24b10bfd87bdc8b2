//! `Exclude` and `UndoExclusion`, and the steps that take an exclusion through its stages.
//!
//! ```text
//!   Barring ──▶ Waiting ──▶ Refunding ──▶ Finished
//!      └───────────┴────────────┴────────────┴──undo──▶ Undoing ──▶ Undone
//! ```

use super::{ExcludedPerson, Exclusion, ExclusionId, PersonId};
use crate::group_state::Events;
use crate::protocol::validation::{check_capacity, check_user_text};
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::review::Scan;
use crate::{
    EXCLUSION_GROUP_LEN_MAX, EXCLUSION_LIST_LEN_MAX, EXCLUSION_TEXT_LEN_MAX, EXCLUSIONS_MAX, ExclusionCounts,
    ExclusionNumber, ExclusionStage, ExclusionTarget, ExclusionView, Millis, NewExclusion, Outcome, REFUND_DELAY_MAX,
    Refusal, Rules, ScanCursor, Timestamp, TourId, UserId,
};

/// The time between two steps.
const STEP_PAUSE: Millis = Millis(20);
/// How often an exclusion in a tour that a restore has paused checks whether it may refund.
const RESTORE_PAUSE: Millis = Millis::from_secs(60);
/// The number of ids that a tour has for its rounds.
const ROUND_IDS: usize = 1 << u8::BITS;

fn check_new_exclusion(rules: Rules, new: &NewExclusion) -> Result<(), Refusal> {
    check_user_text(rules, "reason", &new.reason, 1, EXCLUSION_TEXT_LEN_MAX)?;
    check_user_text(rules, "contact", &new.contact, 1, EXCLUSION_TEXT_LEN_MAX)?;
    if new.refund_delay > REFUND_DELAY_MAX {
        return Err(Refusal::out_of_bounds("refundDelaySeconds", "it is longer than seven days"));
    }
    match &new.target {
        ExclusionTarget::People(people) if !(1..=EXCLUSION_LIST_LEN_MAX).contains(&people.len()) => {
            let reason = format!("{} is not between 1 and {EXCLUSION_LIST_LEN_MAX}", people.len());
            Err(Refusal::out_of_bounds("people", reason))
        }
        ExclusionTarget::Group { filter, .. } if filter.kinds().is_empty() => {
            Err(Refusal::out_of_bounds("group", "it names no signal"))
        }
        ExclusionTarget::Group { people_max, .. } if !(1..=EXCLUSION_GROUP_LEN_MAX).contains(people_max) => {
            Err(Refusal::out_of_bounds("group", format!("{people_max} is not between 1 and {EXCLUSION_GROUP_LEN_MAX}")))
        }
        ExclusionTarget::Group { cutoff, .. } if cutoff.joined.len() > ROUND_IDS => {
            Err(Refusal::out_of_bounds("cutoff", format!("it has more than {ROUND_IDS} rounds")))
        }
        ExclusionTarget::People(_) | ExclusionTarget::Group { .. } => Ok(()),
    }
}

impl ExclusionId {
    pub(super) const fn due(self) -> Due {
        Due::Exclusion(self.tour, self.number)
    }
}

impl Exclusion {
    /// Whether a group's exclusion has barred as many people as its preview showed.
    fn is_full(&self) -> bool {
        matches!(self.target, Some(ExclusionTarget::Group { people_max, .. }) if self.view.counts.people >= people_max)
    }
}

impl Shard {
    pub(in crate::shard) fn exclude(&mut self, tour: TourId, new: &NewExclusion) -> Result<Outcome, Refusal> {
        check_new_exclusion(self.state.rules(), new)?;
        self.tour(tour)?;
        let earlier = self.exclusions.of_tour(tour).count();
        check_capacity("exclusions of the tour", earlier, EXCLUSIONS_MAX)?;

        let now = self.state.now;
        let id = ExclusionId { tour, number: ExclusionNumber(earlier as u16 + 1) };
        let (signals, selected) = match &new.target {
            ExclusionTarget::Group { filter, people_max, .. } => (filter.kinds(), *people_max),
            ExclusionTarget::People(people) => (Vec::new(), people.len() as u32),
        };
        let view = ExclusionView {
            number: id.number,
            at: now,
            signals,
            selected,
            reason: new.reason.clone(),
            contact: new.contact.clone(),
            refund_at: now + new.refund_delay,
            stage: ExclusionStage::Barring,
            undone_at: None,
            is_erased: false,
            counts: ExclusionCounts::default(),
        };
        let target = Some(new.target.clone());
        let exclusion =
            Exclusion { view, target, cursor: ScanCursor::default(), next_person: UserId(0), step_at: None };
        self.exclusions.all.insert(id.key(), exclusion);
        self.schedule_exclusion(id, ExclusionStage::Barring, Some(now));
        // The tour has personal data again, so `Forget` must return to it.
        self.identity.erasure_levels.remove([tour.first_round().0]);
        Ok(Outcome::ExclusionBegun { exclusion: id.number })
    }

    pub(in crate::shard) fn undo_exclusion(
        &mut self,
        tour: TourId,
        number: ExclusionNumber,
    ) -> Result<Outcome, Refusal> {
        let id = ExclusionId { tour, number };
        if matches!(self.unerased_exclusion(id)?.view.stage, ExclusionStage::Undoing | ExclusionStage::Undone) {
            return Ok(Outcome::Done);
        }

        let now = self.state.now;
        let exclusion = self.exclusions.get_mut(id);
        exclusion.view.undone_at = Some(now);
        exclusion.target = None;
        exclusion.next_person = UserId(0);
        self.schedule_exclusion(id, ExclusionStage::Undoing, Some(now));
        Ok(Outcome::Done)
    }

    pub(super) fn unerased_exclusion(&self, id: ExclusionId) -> Result<&Exclusion, Refusal> {
        self.tour(id.tour)?;
        self.exclusions.all.get(&id.key()).filter(|it| !it.view.is_erased).ok_or(Refusal::NoSuchExclusion)
    }

    /// Sets an exclusion's stage and the time of its next step.
    fn schedule_exclusion(&mut self, id: ExclusionId, stage: ExclusionStage, step_at: Option<Timestamp>) {
        let exclusion = self.exclusions.get_mut(id);
        exclusion.view.stage = stage;
        let before = std::mem::replace(&mut exclusion.step_at, step_at);
        self.deadlines.replace(before, step_at, id.due());
    }

    pub(in crate::shard) fn exclusion_deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        let all = self.exclusions.all.iter();
        all.filter_map(|(&[tour, _], it)| Some((it.step_at?, Due::Exclusion(TourId(tour), it.view.number))))
    }

    /// Runs the next step of an exclusion. The caller has already removed the deadline.
    pub(in crate::shard) fn run_exclusion_step(&mut self, tour: TourId, number: ExclusionNumber, events: &mut Events) {
        use ExclusionStage::{Barring, Finished, Refunding, Undoing, Undone, Waiting};

        let id = ExclusionId { tour, number };
        let exclusion = self.exclusions.get_mut(id);
        exclusion.step_at = None;
        let stage = exclusion.view.stage;
        let refund_at = exclusion.view.refund_at;
        let now = self.state.now;
        let soon = now + STEP_PAUSE;
        let (stage, step_at) = match stage {
            Barring => {
                let has_more = self.bar_next_people(id, events);
                if has_more { (Barring, Some(soon)) } else { (Waiting, Some(refund_at.max(soon))) }
            }
            // The restore may have lost an undo, and a refunded seat cannot be taken back.
            Waiting | Refunding if self.is_paused_by_restore(tour.first_round()) => (stage, Some(now + RESTORE_PAUSE)),
            Waiting | Refunding => {
                let has_more = self.process_next_people(id, Self::refund_person, events);
                if has_more { (Refunding, Some(soon)) } else { (Finished, None) }
            }
            Undoing => {
                let has_more = self.process_next_people(id, Self::readmit_person, events);
                if has_more { (Undoing, Some(soon)) } else { (Undone, None) }
            }
            Finished | Undone => (stage, None),
        };
        self.schedule_exclusion(id, stage, step_at);
    }

    /// Bars the next people of an exclusion's target. Returns whether any may be left.
    fn bar_next_people(&mut self, id: ExclusionId, events: &mut Events) -> bool {
        let mut cursor = self.exclusions.all[&id.key()].cursor;
        let mut places_left = self.state.bounds.places_scanned_max;
        let mut candidates_left = self.state.bounds.excluded_per_step;
        let has_more = loop {
            let exclusion = &self.exclusions.all[&id.key()];
            if exclusion.is_full() {
                break false;
            }
            if candidates_left == 0 {
                break true;
            }
            candidates_left -= 1;
            match self.next_candidate(id.tour, exclusion, &mut cursor, &mut places_left) {
                Scan::Found(user) => self.bar_candidate(id, user, events),
                Scan::Paused => break true,
                Scan::End => break false,
            }
        };
        let exclusion = self.exclusions.get_mut(id);
        exclusion.cursor = cursor;
        if !has_more {
            exclusion.target = None;
        }
        has_more
    }

    fn next_candidate(
        &self,
        tour: TourId,
        exclusion: &Exclusion,
        cursor: &mut ScanCursor,
        places_left: &mut usize,
    ) -> Scan {
        match &exclusion.target {
            Some(ExclusionTarget::Group { filter, cutoff, .. }) => {
                self.next_group_member(tour, filter, Some(cutoff), cursor, places_left)
            }
            Some(ExclusionTarget::People(people)) => match people.get(cursor.0 as usize) {
                Some(&user) => {
                    cursor.0 += 1;
                    Scan::Found(user)
                }
                None => Scan::End,
            },
            None => Scan::End,
        }
    }

    /// Applies `process` to those of an exclusion's next people who were not readmitted. Returns whether any are left.
    fn process_next_people(
        &mut self,
        id: ExclusionId,
        process: fn(&mut Self, PersonId, ExcludedPerson, &mut Events),
        events: &mut Events,
    ) -> bool {
        let count = self.state.bounds.excluded_per_step;
        let from = self.exclusions.all[&id.key()].next_person;
        let people = self.exclusions.people_of(id, from).map(|(person_id, _)| person_id);
        let mut batch: Vec<PersonId> = people.take(count + 1).collect();
        let next = if batch.len() > count { batch.pop() } else { None };
        for person_id in batch {
            let person = self.exclusions.person(person_id);
            if person.readmitted_at.is_none() {
                process(self, person_id, person, events);
            }
        }
        let Some(next) = next else { return false };
        self.exclusions.get_mut(id).next_person = next.user;
        true
    }
}
