//! Reads and patches the settings of a round and its tour.

use crate::group_state::Events;
use crate::protocol::ballots::check_ballot_turn;
use crate::protocol::tours::check_round_name;
use crate::shard::Shard;
use crate::{ChangeTour, Patch, Refusal, RoundCap, RoundSettings, RoundValue, ShowtimeId};

impl Shard {
    pub(in crate::shard) fn round_settings(&self, id: ShowtimeId) -> Option<RoundSettings> {
        let tour = self.tour_of_round(id)?;
        let stored = self.tours.all.get(&tour)?;
        let (_, name) = (0..=u8::MAX).zip(&stored.round_names).find(|(index, _)| tour.round(*index) == id)?;
        Some(RoundSettings {
            name: name.clone(),
            ballot_turn: self.ballot(id).map(|it| it.turn),
            tour_seats_max: stored.limit.seats_max,
            tour_counts_addresses: stored.limit.counts_addresses,
            cap: self.cap_of(id.own_queue()),
            tour_has_review: self.review.tours.contains_key(&tour),
        })
    }

    pub(in crate::shard) fn patch_round(
        &mut self,
        id: ShowtimeId,
        patch: &Patch<RoundValue>,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        let (tour, before) = self.tour_of_round(id).zip(self.round_settings(id)).ok_or(Refusal::NoSuchShowtime)?;
        let after = patch.apply(&before)?;
        let changes = before.changes_to(id, &after)?;
        if after.name != before.name {
            check_round_name(&after.name)?;
        }
        after.ballot_turn.map_or(Ok(()), check_ballot_turn)?;
        if after.tour_limit() != before.tour_limit() {
            self.check_new_limit(tour, after.tour_limit())?;
        }
        if after.cap != before.cap {
            after.cap.as_ref().map_or(Ok(()), RoundCap::validate)?;
            self.permanent_showtime(id)?;
        }

        for change in changes {
            self.change_tour(&ChangeTour { tour, change }, events)?;
        }
        Ok(())
    }
}
