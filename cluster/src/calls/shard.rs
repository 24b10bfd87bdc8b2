//! Queries to the shard groups.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{
    BlockView, BoughtView, BuyerHoldings, Calls, DrawTimes, Entrants, GroupId, HoldId, Holder, Inclusion, Money,
    Opening, OrderFilter, OrderId, PlannedBeacon, RefundPart, Refusal, RequestId, SalesView, SeatId, Sequence,
    ShardAnswer, ShardQuery, ShowtimeId, TicketId, Timestamp, UserId,
};

impl ClusterCalls {
    /// The id of a shard group's event history (0 while it has none), and its last event.
    pub async fn history(&self, group: GroupId, consistency: Consistency) -> Result<(u64, Sequence), CallError> {
        let answer = self.read_shard_at(group, ShardQuery::History, consistency).await?;
        expect_answer!(answer, ShardAnswer::History { history, sequence } => (history, sequence))
    }

    /// The current or former owner of a hold.
    pub async fn holder(&self, hold: HoldId) -> Result<Option<Holder>, CallError> {
        let answer = self.read_shard(hold.group(), ShardQuery::Holder(hold)).await?;
        expect_answer!(answer, ShardAnswer::Holder(holder) => holder)
    }

    /// Free seats reserved for a channel.
    pub async fn kept_seats(&self, showtime: ShowtimeId, channel: &str) -> Result<Vec<SeatId>, CallError> {
        let answer =
            self.read_shard(showtime.group(), ShardQuery::KeptSeats { showtime, channel: channel.to_owned() }).await?;
        expect_answer!(answer, ShardAnswer::KeptSeats(seats) => seats)
    }

    /// How many hours before the showtime its wheelchair spaces and companion seats go on general sale.
    pub async fn accessible_hours(&self, showtime: ShowtimeId) -> Result<Option<u32>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::AccessibleHours(showtime)).await?;
        expect_answer!(answer, ShardAnswer::AccessibleHours(hours) => hours)
    }

    /// A user's holdings in all showtimes of a group.
    pub async fn holdings(&self, group: GroupId, user: UserId) -> Result<Box<BuyerHoldings>, CallError> {
        let answer = self.read_shard(group, ShardQuery::Holdings(user)).await?;
        expect_answer!(answer, ShardAnswer::Holdings(found) => found)
    }

    /// Whether a buyer missed their turn but keeps their queue position.
    pub async fn keeps_place(&self, ticket: TicketId) -> Result<bool, CallError> {
        let answer = self
            .read_shard(
                ticket.showtime.group(),
                ShardQuery::KeepsPlace { showtime: ticket.showtime, number: ticket.number },
            )
            .await?;
        expect_answer!(answer, ShardAnswer::KeepsPlace(keeps_place) => keeps_place)
    }

    /// The size of each standing area.
    pub async fn area_sizes(&self, showtime: ShowtimeId) -> Result<Vec<vestibule_engine::AreaSize>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::AreaSizes(showtime)).await?;
        expect_answer!(answer, ShardAnswer::AreaSizes(sizes) => sizes)
    }

    /// The entrants of a showtime's draw. `None` until they are fixed.
    pub async fn entrants(&self, showtime: ShowtimeId) -> Result<Option<Entrants>, CallError> {
        let answer =
            self.read_shard_at(showtime.group(), ShardQuery::Entrants(showtime), Consistency::AppliedMin(0)).await?;
        expect_answer!(answer, ShardAnswer::Entrants(entrants) => entrants)
    }

    /// The level at which a showtime was created (linearizable read).
    pub async fn created_at_level(&self, showtime: ShowtimeId) -> Result<Option<vestibule_engine::Level>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::CreatedAtLevel(showtime)).await?;
        expect_answer!(answer, ShardAnswer::CreatedAtLevel(level) => level)
    }

    /// The names of a showtime's sales channels (linearizable read).
    pub async fn channels(&self, showtime: ShowtimeId) -> Result<Vec<String>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::Channels(showtime)).await?;
        expect_answer!(answer, ShardAnswer::Channels(names) => names)
    }

    /// Whether the per-buyer limit also applies per email address.
    pub async fn counts_addresses(&self, showtime: ShowtimeId) -> Result<bool, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::CountsAddresses(showtime)).await?;
        expect_answer!(answer, ShardAnswer::CountsAddresses(counts) => counts)
    }

    /// Whether a group has stored a reply for this request id.
    pub async fn remembers(&self, group: GroupId, request: RequestId) -> Result<bool, CallError> {
        let answer = self.read_shard(group, ShardQuery::Remembers(request)).await?;
        expect_answer!(answer, ShardAnswer::Remembers(remembers) => remembers)
    }

    /// When a draw closed, and whether it was rescheduled.
    pub async fn draw_times(&self, showtime: ShowtimeId) -> Result<DrawTimes, CallError> {
        let answer =
            self.read_shard_at(showtime.group(), ShardQuery::DrawTimes(showtime), Consistency::AppliedMin(0)).await?;
        expect_answer!(answer, ShardAnswer::DrawTimes(times) => times)
    }

    /// The proof that a ticket takes part in a draw. `None` before the entrants are fixed.
    pub async fn inclusion(&self, ticket: TicketId) -> Result<Option<Box<Inclusion>>, CallError> {
        let answer = self
            .read_shard(
                ticket.showtime.group(),
                ShardQuery::Inclusion { showtime: ticket.showtime, number: ticket.number },
            )
            .await?;
        expect_answer!(answer, ShardAnswer::Inclusion(inclusion) => inclusion)
    }

    /// The randomness beacons planned for a group's queue draws.
    pub async fn planned_beacons(&self, group: GroupId) -> Result<Vec<PlannedBeacon>, CallError> {
        let answer = self.read_shard_at(group, ShardQuery::Beacons, Consistency::AppliedMin(0)).await?;
        expect_answer!(answer, ShardAnswer::Beacons(planned) => planned)
    }

    /// A group's sales and rounds that are to open by `until`, earliest first.
    pub async fn openings(&self, group: GroupId, until: Timestamp) -> Result<Vec<Opening>, CallError> {
        let answer = self.read_shard_at(group, ShardQuery::Openings(until), Consistency::AppliedMin(0)).await?;
        expect_answer!(answer, ShardAnswer::Openings(all) => all)
    }

    /// An order with its refunds and name (linearizable read).
    pub async fn bought(&self, id: OrderId) -> Result<Option<Box<BoughtView>>, CallError> {
        let answer = self.read_shard(id.group(), ShardQuery::Bought(id)).await?;
        expect_answer!(answer, ShardAnswer::Bought(bought) => bought)
    }

    /// Previews a refund: its amount, or why it would be refused.
    pub async fn refund_of(&self, request: RefundPart) -> Result<Result<Money, Refusal>, CallError> {
        let answer = self.read_shard(request.order.group(), ShardQuery::RefundOf(request)).await?;
        expect_answer!(answer, ShardAnswer::RefundOf(amount) => amount)
    }

    /// A page of an organisation's orders, and the cursor of the next page.
    pub async fn orders(
        &self,
        group: GroupId,
        filter: OrderFilter,
    ) -> Result<(Vec<BoughtView>, Option<OrderId>), CallError> {
        let answer = self.read_shard(group, ShardQuery::Orders(filter)).await?;
        expect_answer!(answer, ShardAnswer::Orders { orders, next } => (orders, next))
    }

    /// A showtime's sales per day, given the start of each day.
    pub async fn sales(&self, showtime: ShowtimeId, days: Vec<Timestamp>) -> Result<SalesView, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::Sales { showtime, days }).await?;
        expect_answer!(answer, ShardAnswer::Sales(sold) => sold.unwrap_or_default())
    }

    /// The number of queue tickets called over time.
    pub async fn calls(&self, showtime: ShowtimeId) -> Result<Option<Calls>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::Calls(showtime)).await?;
        expect_answer!(answer, ShardAnswer::Calls(calls) => calls)
    }

    /// A showtime's blocked seats and standing places; `None` if the group does not have the showtime.
    pub async fn blocks(&self, showtime: ShowtimeId) -> Result<Option<Vec<BlockView>>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::Blocks(showtime)).await?;
        expect_answer!(answer, ShardAnswer::Blocks(blocks) => blocks)
    }
}
