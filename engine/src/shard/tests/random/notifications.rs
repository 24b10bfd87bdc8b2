//! Compares the results of relay queries.

use super::{MachineAndModel, require_equal};
use crate::*;

impl MachineAndModel {
    pub(super) fn compare_query(&self, query: ShardQuery, wanted: ShardAnswer) -> Result<(), String> {
        let answer = self.shard.query(&query);
        if answer == wanted { Ok(()) } else { require_equal(&format!("{query:?}"), &answer, &wanted) }
    }

    pub(super) fn compare_notifications(&self) -> Result<(), String> {
        let model = &self.model;
        for (&showtime, show) in &model.shows {
            self.compare_query(
                ShardQuery::Messages(showtime),
                ShardAnswer::Messages(show.notifications.messages.clone()),
            )?;
            self.compare_query(
                ShardQuery::MessageRecipients(showtime),
                ShardAnswer::MessageRecipients(show.notifications.recipients.clone()),
            )?;
            for (from, to) in [(0, u64::MAX), (2, 3), (u64::MAX, 1)] {
                let wanted = Reachable { tickets: model.reachable(showtime, from, to), next: None };
                self.compare_query(ShardQuery::Reachable { showtime, from, to }, ShardAnswer::Reachable(wanted))?;
            }
            for number in 0..=show.tickets.len() as u64 + 1 {
                let ticket = show.tickets.get((number as usize).wrapping_sub(1));
                let contact = ticket.and_then(|ticket| show.notifications.contacts.get(&ticket.user));
                let wanted = contact.map(|contact| Box::new((model.ticket_view(showtime, number), contact.clone())));
                self.compare_query(
                    ShardQuery::Contact { showtime, number: TicketNumber(number) },
                    ShardAnswer::Contact(wanted),
                )?;
            }
        }
        model.orders.iter().try_for_each(|order| {
            self.compare_query(
                ShardQuery::Addressee(order.order),
                ShardAnswer::Addressee(Some(Box::new(model.addressee(order)))),
            )
        })
    }

    pub(super) fn compare_relays(&self) -> Result<(), String> {
        let model = &self.model;
        self.compare_query(ShardQuery::Sinks(None), ShardAnswer::Sinks(model.sinks_view(None)))?;
        for sink in model.leases.keys().map(String::as_str).chain(["nobody"]) {
            self.compare_query(ShardQuery::Sinks(Some(sink.into())), ShardAnswer::Sinks(model.sinks_view(Some(sink))))?;
            for receiver in 0..3 {
                let wanted = ShardAnswer::DeliveryAttempts(model.attempts_of(sink, receiver));
                self.compare_query(ShardQuery::DeliveryAttempts { sink: sink.into(), receiver }, wanted)?;
            }
            let mut filters = vec![(Lanes::All, None, u32::MAX), (Lanes::Of(1), None, 1)];
            for lane in model.lanes.iter().map(|parked| parked.lane) {
                filters.extend([
                    (Lanes::All, Some(lane), 2),
                    (Lanes::Of(1), Some(lane), 9),
                    (Lanes::One(lane), None, 9),
                ]);
                let wanted = ShardAnswer::Parked(model.parked_view(sink, lane, 5));
                self.compare_query(ShardQuery::Parked { sink: sink.into(), lane, limit: 5 }, wanted)?;
            }
            for (lanes, after, limit) in filters {
                let filter = LaneFilter { sink: sink.into(), lanes, after, limit };
                self.compare_query(ShardQuery::Lanes(filter.clone()), ShardAnswer::Lanes(model.lane_views(&filter)))?;
            }
        }
        Ok(())
    }
}
