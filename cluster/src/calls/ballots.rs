//! The calls with which a relay invites the winners of a ballot.

use super::error::CallError;
use super::sender::ClusterCalls;
use vestibule_engine::{BallotEntry, ChangeTour, GetBallotEntry, InvitationResult, ShardCommand, TicketId, TourChange};

impl ClusterCalls {
    /// The entry that a queue ticket is, or `None` if its queue is not a ballot (linearizable read).
    pub async fn ballot_entry(&self, ticket: TicketId) -> Result<Option<Box<BallotEntry>>, CallError> {
        if !ticket.queue.showtime().is_round() {
            return Ok(None);
        }
        self.read(GetBallotEntry(ticket)).await
    }

    /// Reports what became of a winner's invitation, so that their turn can expire. Any other ticket is ignored.
    pub async fn note_invitation(&self, ticket: TicketId, result: InvitationResult) -> Result<(), CallError> {
        let Some(tour) = ticket.queue.showtime().tour() else { return Ok(()) };
        let change = ChangeTour { tour, change: TourChange::NoteInvitation(ticket, result) };
        self.shard_idempotent(tour.group(), ShardCommand::ChangeTour(Box::new(change))).await.map(drop)
    }
}
