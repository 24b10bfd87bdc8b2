//! Conversions for [`bodies::support`](crate::bodies::support).

use crate::bodies::support::{BallotEntrantBody, ParticipantBody, PlaceRecordBody};
use vestibule_engine::{BallotEntrant, Participant, PlaceRecord};

impl From<PlaceRecord> for PlaceRecordBody {
    fn from(record: PlaceRecord) -> Self {
        let ticket = record.ticket;
        Self {
            reference: ticket.id().reference().unwrap_or_default(),
            round_id: ticket.queue.showtime().into(),
            state: ticket.state.into(),
            place: ticket.place,
            reached_at: record.reached_at.map(Into::into),
            chose_seats: record.has_chosen_seats,
            ending: record.ending.map(Into::into),
            restored_at: record.restored_turns.iter().map(|turn| turn.at.into()).collect(),
            obstacle: record.obstacle.map(Into::into),
        }
    }
}

impl ParticipantBody {
    pub fn new(participant: Participant, email: Option<String>) -> Self {
        Self {
            user_id: participant.user.into(),
            email,
            places: participant.places.into_iter().map(Into::into).collect(),
            order_ids: participant.orders.into_iter().map(Into::into).collect(),
            exclusion: participant.exclusion.map(Into::into),
        }
    }
}

impl BallotEntrantBody {
    pub fn new(entry: &BallotEntrant, reference: String, email: Option<String>) -> Self {
        Self {
            reference,
            user_id: entry.account.into(),
            email,
            state: entry.state.into(),
            place: entry.place,
            excluded: entry.is_excluded,
        }
    }
}
