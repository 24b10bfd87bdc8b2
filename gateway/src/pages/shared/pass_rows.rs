//! Converts order lines into the rows that pages show for each ticket, and reads the confirmation above them.

use super::view_models::{moment, money, seat_sort_key};
use crate::cache::Layout;
use crate::http::extract::Query;
use vestibule_api::Code;
use vestibule_engine::{ERASED_ADDRESS, OrderLine, OrderLines, PassHolder, PassTransfer, PassTransferState};
use vestibule_notifications::passes::{OrderPass, PassPlace};
use vestibule_notifications::seats;
use vestibule_web::views::{DoorScan, PASS_CONFIRMATIONS, PassRow};

/// Sorts passes as pages list them: the viewer's own, then those sent to other people, then void ones.
pub(crate) fn sort_passes(passes: &mut [OrderPass], layout: &Layout) {
    passes.sort_by_cached_key(|it| {
        let seat = it.pass.place.id().as_seat().map(|seat| seat_sort_key(layout, seat));
        (!it.is_valid(), !it.is_held(), seat)
    });
}

fn row(place: PassPlace, line: Option<&OrderLine>, sent: Option<&PassTransfer>, layout: &Layout) -> PassRow {
    let mut row = PassRow::default();
    match place {
        PassPlace::Seat(seat) => row.seat = seats::name_of(&layout.map, &layout.index, seat),
        PassPlace::InArea(area, _) => row.area = layout.map.area(area).map(|area| area.name.clone()),
    }
    let Some(line) = line else { return row };
    row.is_valid = line.state.is_valid();
    row.is_used = line.is_used;
    row.type_name = line.type_name.clone();
    row.condition = line.condition.clone();
    row.is_exchanged = line.is_exchanged;
    row.sent_to = sent.filter(|_| row.is_valid).map(|transfer| transfer.email.clone());
    row.is_recipient_erased = row.sent_to.as_deref() == Some(ERASED_ADDRESS);
    row.is_pending = sent.is_some_and(|transfer| transfer.state == PassTransferState::Pending);
    row
}

/// A pass as its buyer or recipient sees it.
pub(crate) fn holder_row(pass: &OrderPass, layout: &Layout) -> PassRow {
    let mut row = row(pass.pass.place, Some(&pass.line), pass.sent.as_ref(), layout);
    row.id.clone_from(&pass.pass.id);
    row.number.clone_from(&pass.number);
    row.can_send = pass.is_held() && row.is_valid && !row.is_used;
    row
}

/// Like [`holder_row`], with what the buyer needs to return the pass.
pub(crate) fn return_row(pass: &OrderPass, layout: &Layout) -> PassRow {
    let mut row = holder_row(pass, layout);
    row.price = Some(money(pass.line.price));
    row.return_refusal = pass.line.return_refusal.map(|it| Code::of(&it.into()).as_str());
    row
}

/// The lines that were transferred or scanned, as staff see them.
pub(crate) fn staff_rows(all: &OrderLines, layout: &Layout, zone: Option<&str>) -> Vec<PassRow> {
    let with_door = |line: &OrderLine| {
        let mut row = staff_row(all, line, layout);
        row.inside = line
            .inside
            .as_ref()
            .map(|check_in| DoorScan { door: check_in.door.clone(), at: moment(check_in.at, zone) });
        row
    };
    all.lines.iter().map(with_door).filter(|row| row.sent_to.is_some() || row.is_used).collect()
}

/// A line with its latest recipient.
pub(crate) fn staff_row(all: &OrderLines, line: &OrderLine, layout: &Layout) -> PassRow {
    let holder = if let PassHolder::Recipient(number) = line.holder { Some(number) } else { None };
    let latest = line.pending_transfer.or(holder).and_then(|number| all.transfers.get(number as usize));
    row(line.line_id.into(), Some(line), latest, layout)
}

/// Whether the box office can exchange a line: the buyer has it, paid for and unused.
pub(crate) fn can_exchange(line: &OrderLine) -> bool {
    line.state == vestibule_engine::LineState::Valid && line.shows_code_to(PassHolder::Buyer) && !line.is_used
}

/// The confirmation that a successful form has put into the URL.
pub(crate) fn confirmation(query: &Query) -> Option<&'static str> {
    PASS_CONFIRMATIONS.into_iter().find(|known| Some(*known) == query.text("done"))
}
