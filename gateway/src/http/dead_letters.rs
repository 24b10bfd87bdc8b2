//! The dead-letter queue view shared by the API and the pages.

use crate::services::{DeadLetterLane, DeadLetters};
use vestibule_api::bodies::webhooks::{DeadLettersBody, LaneBody, SinkBody};
use vestibule_api::time::Time;
use vestibule_engine::{LaneView, OrderId, SinkView};
use vestibule_notifications::{endpoint_name, sinks};

pub(crate) fn dead_letters_body(found: DeadLetters) -> DeadLettersBody {
    let sink = |SinkView { sink, waits_since, parked, given_up, .. }| SinkBody {
        sink,
        waiting_since: waits_since.map(Time::from),
        parked,
        given_up,
    };
    let lanes = found.lanes.into_iter().map(|DeadLetterLane { sink, id, view }| {
        let LaneView { lane, len, kind, since, delivery_failure: failure, .. } = view;
        // The key of such a lane is a queue ticket, a waitlist entry or a person.
        let has_other_key = ["queue.", "waitlist.", "buyers."].iter().any(|prefix| kind.starts_with(prefix));
        let is_email = [sinks::MAIL, sinks::MAIL_NEWS, sinks::MAIL_BULK].contains(&sink.as_str());
        let is_of_order = is_email && !has_other_key && lane.showtime.is_some();
        LaneBody {
            lane_id: id.to_string().into(),
            showtime_id: lane.showtime.map(Into::into),
            order_id: is_of_order.then(|| OrderId::new(id.group, lane.key).into()),
            endpoint_id: (sink == sinks::WEBHOOKS).then(|| endpoint_name(lane.receiver).into()),
            sink,
            r#type: kind,
            since: Time::from(since),
            parked: len,
            reason: failure.why,
            next_try_at: failure.next_at.map(Time::from),
        }
    });
    let silent_groups = found.unreachable_groups.iter().map(|group| group.0).collect();
    DeadLettersBody { sinks: found.sinks.into_iter().map(sink).collect(), lanes: lanes.collect(), silent_groups }
}
