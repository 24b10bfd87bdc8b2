//! Converts people and exclusions into view models.

use super::context::TourContext;
use super::group::signal_word;
use crate::pages::shared::view_models::order_number;
use crate::services::Person;
use vestibule_api::words;
use vestibule_engine::{ExclusionNotice, ExclusionView, OrderId, PlaceRecord};
use vestibule_web::views::{ExclusionRow, OrderLink, PersonExclusion, PersonRow, PlaceRow};

pub(super) fn exclusion_row(tour: &TourContext, exclusion: ExclusionView) -> ExclusionRow {
    ExclusionRow {
        number: exclusion.number.0,
        at: tour.moment(exclusion.at),
        signals: exclusion.signals.into_iter().map(signal_word).collect(),
        selected: exclusion.selected,
        stage: words::ExclusionStage::from(exclusion.stage).as_str(),
        reason: exclusion.reason,
        contact: exclusion.contact,
        refund_at: tour.moment(exclusion.refund_at),
        undone_at: exclusion.undone_at.map(|at| tour.moment(at)),
        is_erased: exclusion.is_erased,
        people: exclusion.counts.people,
        places: exclusion.counts.places,
        refunded_tickets: exclusion.counts.refunded_tickets,
        readmitted: exclusion.counts.readmitted,
    }
}

pub(super) fn person_rows(tour: &TourContext, people: Vec<Person>) -> Vec<PersonRow> {
    let order_link = |order: OrderId| OrderLink { id: order.to_string(), number: order_number(order) };
    let row = |Person { participant, email }| PersonRow {
        user: participant.user.to_string(),
        email,
        places: participant.places.iter().map(|place| place_row(tour, place)).collect(),
        orders: participant.orders.into_iter().map(order_link).collect(),
        exclusion: participant.exclusion.map(|notice| person_exclusion(tour, notice)),
    };
    people.into_iter().map(row).collect()
}

fn person_exclusion(tour: &TourContext, notice: ExclusionNotice) -> PersonExclusion {
    PersonExclusion {
        exclusion: exclusion_row(tour, notice.exclusion),
        readmitted_at: notice.readmitted_at.map(|at| tour.moment(at)),
        tickets: notice.tickets,
        refunded_tickets: notice.refunded_tickets,
    }
}

fn place_row(tour: &TourContext, place: &PlaceRecord) -> PlaceRow {
    let ticket = &place.ticket;
    PlaceRow {
        reference: ticket.id().reference().unwrap_or_default(),
        round: tour.round_name(ticket.queue.showtime()),
        state: words::TicketState::from(ticket.state).as_str(),
        position: ticket.place,
        reached_at: place.reached_at.map(|at| tour.moment(at)),
        has_chosen_seats: place.has_chosen_seats,
        ending: place.ending.map(|ending| words::PlaceEnding::from(ending).as_str()),
        restored_at: place.restored_turns.iter().map(|turn| tour.moment(turn.at)).collect(),
        obstacle: place.obstacle.map(|obstacle| words::TurnObstacle::from(obstacle).as_str()),
    }
}
