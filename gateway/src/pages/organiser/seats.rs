//! Seats that are blocked or reserved for a channel. Organisers choose them on the map, or write them as text.

use super::edit_conflicts::short_hash;
use crate::common::error::out_of_bounds;
use crate::common::list_error::ListError;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::section_behind_stage;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::list_error_view;
use crate::pages::shared::view_models::{moment, show};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{
    AppState, BlocksChanged, IssuedChannelCode, StandingAreaStatus, WriteResult, format_seats, parse_seats,
    summarise_seats,
};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use std::collections::BTreeSet;
use vestibule_api::Code;
use vestibule_cluster::succession::SOLD_BEFORE;
use vestibule_engine::{BlockView, SeatId, ShowtimeId};
use vestibule_seatlist::whole_number;
use vestibule_web::views::{
    AreaPlaces, BlockRow, BlockedSeatsPage, ChannelCode, SavedField, SeatsDone, SeatsTyped, SeatsUndo,
};

/// How many rows or whole sections are named for each block.
const ROWS_NAMED: usize = 8;
/// The longest name of a channel, in bytes.
const CHANNEL_LEN_MAX: usize = 100;

fn path_of(id: ShowtimeId) -> String {
    format!("/organiser/showtimes/{id}/seats")
}

/// The result of the last form submission, shown alongside the blocks.
#[derive(Default)]
struct Extras {
    done: Option<SeatsDone>,
    code: Option<IssuedChannelCode>,
    /// The channel that `code` unlocks.
    code_for: String,
    /// Whether seats were submitted without a usable name.
    lacks_name: bool,
    /// Whether that form also requested a code.
    wants_code: bool,
    typed: SeatsTyped,
    /// Why the typed seats cannot be read.
    list_error: Option<ListError>,
    refused: Option<Problem>,
    changed: BlocksChanged,
    /// Blocks that somebody else has changed since the page was opened.
    conflicts: Option<Vec<SavedField>>,
    /// Existing blocks that contain some of the seats to be blocked.
    overlaps: Vec<BlockView>,
    is_area_resized: bool,
    /// The name and the two values of an area whose form was rejected.
    rejected_area: Option<[String; 3]>,
    has_area_conflict: bool,
}

/// A short hash of a block. The page embeds one for each block, to detect concurrent edits.
fn block_fingerprint(block: &BlockView) -> String {
    let seats: Vec<String> = block.seats.iter().map(|seat| seat.0.to_string()).collect();
    short_hash(&format!("{}\n{}\n{}", block.reason, block.channel.as_deref().unwrap_or_default(), seats.join(" ")))
}

/// Finds blocks of these seats that another user created or changed after the page was loaded. A block that matches
/// `wanted` (reason and channel) is ignored, because it comes from a duplicate submission.
async fn find_conflicting_blocks(
    app: &AppState,
    caller: Caller,
    id: ShowtimeId,
    (form, seats): (&Form, &[SeatId]),
    wanted: Option<(&str, Option<&str>)>,
) -> Result<Option<Vec<SavedField>>, Problem> {
    let seen: Vec<&str> = form.text("seen").split(' ').collect();
    if seen == [""] {
        // The page was rendered by an older version.
        return Ok(None);
    }
    let (showtime, blocks) = app.inventory.list_merged_blocks(caller, id).await?;
    let seats: BTreeSet<&SeatId> = seats.iter().collect();
    let is_unseen = |block: &&BlockView| {
        let is_wanted = wanted == Some((&block.reason, block.channel.as_deref()));
        !is_wanted
            && block.seats.iter().any(|seat| seats.contains(seat))
            && !seen.contains(&block_fingerprint(block).as_str())
    };
    let theirs = blocks.iter().filter(is_unseen).map(|block| {
        let mut places = summarise_seats(&block.seats, &showtime.layout);
        places.truncate(ROWS_NAMED);
        SavedField { field: "kept".to_owned(), group: Some(block.reason.clone()), value: places.join("; ") }
    });
    Ok(Some(theirs.collect()).filter(|theirs: &Vec<_>| !theirs.is_empty()))
}

/// `GET /organiser/showtimes/{id}/seats`
pub(crate) async fn show_blocks(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let is_area_resized = query.text("did") == Some("sized");
    let written = query.text("did").and_then(|did| SeatsDone::ALL.into_iter().find(|written| written.as_str() == did));
    render_page(id, caller, visit, Extras { done: written, is_area_resized, ..Extras::default() }).await
}

/// `POST /organiser/showtimes/{id}/seats`: blocks the seats that are named, or puts them on sale again.
pub(crate) async fn change(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let text = |name: &str| form.text(name).to_owned();
    let written = if form.text("do") == "release" { SeatsDone::Released } else { SeatsDone::Kept };
    // Seats with an access code get a channel named after their recipient.
    let wants_code = written == SeatsDone::Kept && !form.text("code").is_empty();
    let named = if wants_code { channel_for(form.text("reason")) } else { text("channel") };
    let channel = Some(named.clone()).filter(|channel| !channel.is_empty());
    let typed = |wrong| SeatsTyped {
        words: form.untrimmed("words").to_owned(),
        reason: text("reason"),
        channel: named.clone(),
        wrong,
    };
    let reason = text("reason");
    let lacks_name = if wants_code { channel.is_none() } else { written == SeatsDone::Kept && reason.is_empty() };
    if lacks_name {
        let extras = Extras { typed: typed(None), lacks_name, wants_code, ..Extras::default() };
        return render_page(id, caller, visit, extras).await;
    }
    let choose_seats = async || {
        let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
        let words = form.untrimmed("words").to_owned();
        let mut seats = match app.ctx.file_pool.run(move || parse_seats(&words, &showtime.layout)).await? {
            Ok(seats) => seats,
            Err(error) => return Ok(Err(Extras { list_error: Some(error), ..Extras::default() })),
        };
        if seats.is_empty() {
            return Err(Problem::new(Code::NothingChosen, "no seats were entered").with("field", "words"));
        }
        let wanted = (written == SeatsDone::Kept).then_some((&*reason, channel.as_deref()));
        if let Some(theirs) = find_conflicting_blocks(&app, caller, id, (&form, &seats), wanted).await? {
            return Ok(Err(Extras { conflicts: Some(theirs), ..Extras::default() }));
        }
        if let Some(wanted) = wanted {
            let overlaps = app.inventory.find_conflicting_blocks(caller, id, &seats, wanted).await?;
            match form.text("overlap") {
                "leave" => {
                    let theirs: BTreeSet<&SeatId> = overlaps.iter().flat_map(|block| &block.seats).collect();
                    seats.retain(|seat| !theirs.contains(seat));
                }
                answer if answer == "move" || overlaps.is_empty() => {}
                _ => return Ok(Err(Extras { overlaps, ..Extras::default() })),
            }
            if seats.is_empty() {
                return Ok(Err(Extras::default()));
            }
        }
        Ok(Ok(seats))
    };
    let write = async |seats: Vec<SeatId>| match written {
        SeatsDone::Released => app.inventory.unblock_in_batches(caller, id, seats, &form.key).await,
        SeatsDone::Kept => {
            app.inventory.block_in_batches(caller, id, seats, (reason.clone(), channel.clone()), &form.key).await
        }
    };
    // A retry of the write does not repeat the checks, which would take its finished batches for somebody else's change.
    let change = async {
        match with_retry(choose_seats).await? {
            Ok(seats) => with_retry(|| write(seats.clone())).await.map(Ok),
            Err(extras) => Ok(Err(extras)),
        }
    };
    match change.await {
        Ok(Ok(changed)) if written == SeatsDone::Kept && channel.is_some() => {
            let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
            // If creating the code fails, the seats stay blocked and the block shows a retry button.
            let code = with_retry(|| app.inventory.create_channel_code(&showtime, &named, None)).await.ok();
            let extras = Extras {
                done: Some(written),
                changed: changed.value,
                code,
                code_for: named.clone(),
                ..Extras::default()
            };
            render_page(id, caller, visit, extras).await
        }
        Ok(Ok(changed)) => render_result(id, caller, visit, (written, changed)).await,
        Ok(Err(extras)) => {
            let wrong = extras.list_error.as_ref().map(|error| error.text.clone());
            render_page(id, caller, visit, Extras { typed: typed(wrong), ..extras }).await
        }
        Err(problem) => {
            render_page(id, caller, visit, Extras { typed: typed(None), refused: Some(problem), ..Extras::default() })
                .await
        }
    }
}

/// Derives a channel name from a recipient's name, truncated to fit into a code.
fn channel_for(name: &str) -> String {
    let name = (0..=CHANNEL_LEN_MAX).rev().find_map(|len| name.get(..len)).unwrap_or_default();
    name.trim_matches(|letter: char| letter == '-' || letter.is_whitespace()).to_owned()
}

/// `POST /organiser/showtimes/{id}/seats/release`: releases all seats of the block to which this seat belongs.
pub(crate) async fn release(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let release = async {
        let (showtime, blocks) = with_retry(|| app.inventory.list_merged_blocks(caller, id)).await?;
        let seat = showtime.layout.index.seat_id(form.text("seat"));
        let seats: Option<Vec<SeatId>> =
            seat.and_then(|seat| blocks.into_iter().map(|block| block.seats).find(|seats| seats.contains(&seat)));
        let Some(seats) = seats else {
            // Somebody else has released them already.
            return Ok(Ok(None));
        };
        if let Some(theirs) = with_retry(|| find_conflicting_blocks(&app, caller, id, (&form, &seats), None)).await? {
            return Ok(Err(theirs));
        }
        let changed = with_retry(|| app.inventory.unblock_in_batches(caller, id, seats.clone(), &form.key)).await?;
        Ok::<_, Problem>(Ok(Some(changed)))
    };
    match release.await {
        Ok(Ok(Some(changed))) => render_result(id, caller, visit, (SeatsDone::Released, changed)).await,
        Ok(Ok(None)) => redirect_to_blocks(visit, id, SeatsDone::Released, 0),
        Ok(Err(theirs)) => {
            render_page(id, caller, visit, Extras { conflicts: Some(theirs), ..Extras::default() }).await
        }
        Err(problem) => render_page(id, caller, visit, Extras { refused: Some(problem), ..Extras::default() }).await,
    }
}

/// `POST /organiser/showtimes/{id}/seats/code`: creates and shows an access code for a channel.
pub(crate) async fn create_code(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    if form.has("revoke") {
        with_retry(|| app.inventory.revoke_channel_codes(caller, id, form.text("channel"), &form.key)).await?;
        return visit.redirect(&format!("/organiser/showtimes/{id}/seats?revoked=1"), None, None);
    }
    match with_retry(|| app.inventory.create_channel_code(&showtime, form.text("channel"), None)).await {
        Ok(code) => {
            let code_for = form.text("channel").to_owned();
            render_page(id, caller, visit, Extras { code: Some(code), code_for, ..Extras::default() }).await
        }
        Err(problem) => render_page(id, caller, visit, Extras { refused: Some(problem), ..Extras::default() }).await,
    }
}

/// `POST /organiser/showtimes/{id}/seats/area`: changes an area's capacity or blocked places. Unedited fields are not
/// saved, which preserves concurrent changes.
pub(crate) async fn resize_area(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let read = |name: &str| match form.text(name) {
        text if text == form.text(&format!("{name}-was")) => Ok(None),
        "" if name == "kept" => Ok(Some(0)),
        text => whole_number(text).map(Some).ok_or_else(|| out_of_bounds(name, "expected a whole number")),
    };
    let size = async || {
        let wanted = [read("capacity")?, read("kept")?];
        let now = app.inventory.list_areas(caller, id).await?.into_iter().find(|area| area.name == form.text("area"));
        let now =
            now.into_iter().flat_map(|area| [("capacity-was", area.size.capacity), ("kept-was", area.size.kept_back)]);
        let is_theirs = |((was, now), wanted): ((&str, u32), Option<u32>)| {
            wanted.is_some_and(|wanted| wanted != now) && form.text(was) != now.to_string()
        };
        if now.zip(wanted).any(is_theirs) {
            return Err(Problem::new(Code::VersionMismatch, "somebody else has changed the area"));
        }
        Ok(app.inventory.size_area(caller, id, form.text("area"), wanted, &form.key).await?)
    };
    match with_retry(size).await {
        Ok(written) => visit.redirect(&format!("{}?did=sized", path_of(id)), Some((id.group(), written.index)), None),
        Err(problem) => {
            // Unedited fields show their current values.
            let typed = |name| if matches!(read(name), Ok(None)) { String::new() } else { form.text(name).to_owned() };
            let typed = ["area", "capacity", "kept"].map(typed);
            let has_area_conflict = problem.code() == Code::VersionMismatch;
            let rejected_area = matches!(problem.code(), Code::OutOfBounds | Code::VersionMismatch).then_some(typed);
            let extras = Extras { refused: Some(problem), rejected_area, has_area_conflict, ..Extras::default() };
            render_page(id, caller, visit, extras).await
        }
    }
}

/// Shows the result, an undo button, and any seats that could not be blocked.
async fn render_result(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    (did, changed): (SeatsDone, WriteResult<BlocksChanged>),
) -> Result<Response, Problem> {
    if changed.value == BlocksChanged::default() {
        return redirect_to_blocks(visit, id, did, changed.index);
    }
    render_page(id, caller, visit, Extras { done: Some(did), changed: changed.value, ..Extras::default() }).await
}

pub(super) fn area_places(StandingAreaStatus { name, size, counts }: StandingAreaStatus) -> AreaPlaces {
    let taken = counts.held + counts.sold;
    let free = counts.available();
    AreaPlaces { name, capacity: size.capacity, blocked: size.kept_back, taken, free }
}

fn redirect_to_blocks(visit: Visit, id: ShowtimeId, written: SeatsDone, index: u64) -> Result<Response, Problem> {
    visit.redirect(&format!("{}?did={}", path_of(id), written.as_str()), Some((id.group(), index)), None)
}

async fn render_page(id: ShowtimeId, caller: Caller, mut visit: Visit, extras: Extras) -> Result<Response, Problem> {
    let app = visit.app.clone();
    visit.path = path_of(id);
    let (showtime, mut blocks) = with_retry(|| app.inventory.list_merged_blocks(caller, id)).await?;
    // The engine makes and lifts these by itself.
    blocks.retain(|block| block.reason != vestibule_engine::ENDED_BLOCK_REASON);
    if let Some(path) = super::cancelled::redirect_path(&showtime).await {
        return visit.redirect(&path, None, None);
    }
    let cached_event = load_event(&app, &showtime).await;
    let show = show(&showtime, cached_event.as_deref());
    let zone = show.starts_at.zone.clone();
    let layout = &showtime.layout;
    // If this fails, the seats are shown with the reason alone.
    let replaced = app.sales.get_showtime_replacements(id).await.map(|(replaced, _)| replaced).unwrap_or_default();
    // It begins with a word, so that a page without blocks has one as well.
    let seen = blocks.iter().map(block_fingerprint).fold("blocks".to_owned(), |seen, mark| format!("{seen} {mark}"));
    let blocks = blocks.into_iter().filter_map(|block| {
        let mut places = summarise_seats(&block.seats, layout);
        let more = places.len().saturating_sub(ROWS_NAMED);
        places.truncate(ROWS_NAMED);
        Some(BlockRow {
            sold_in: if block.reason == SOLD_BEFORE { replaced.first().map(ToString::to_string) } else { None },
            seat: layout.index.label(*block.seats.first()?)?.to_owned(),
            reason: block.reason,
            channel: block.channel,
            quantity: block.seats.len() as u64,
            places,
            more: more as u64,
        })
    });
    // By row, as organisers write them.
    let taken = extras.refused.as_ref().filter(|problem| problem.code() == Code::SeatsUnavailable);
    let taken = taken.and_then(|problem| problem.member("seats")?.as_array().cloned()).unwrap_or_default();
    let taken: Vec<SeatId> = taken
        .iter()
        .filter_map(|seat| layout.index.seat_id(seat.as_str()?))
        .chain(extras.changed.taken)
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect();
    let in_words = |block: BlockView| SeatsUndo {
        words: format_seats(&block.seats, layout).join("\n"),
        reason: block.reason,
        channel: block.channel,
    };
    let undo = extras.changed.unblocked.into_iter().map(in_words);
    let areas = with_retry(|| app.inventory.list_areas(caller, id)).await?.into_iter().map(area_places).collect();
    let view = BlockedSeatsPage {
        taken: format_seats(&taken, layout),
        venue: showtime.info.venue.to_string(),
        has_seats: layout.index.seat_count() > 0,
        blocks: blocks.collect(),
        code: extras.code.map(|made| ChannelCode {
            code: made.code,
            url: made.url,
            ends_at: moment(made.until, zone.as_deref()),
        }),
        done: extras.done,
        show,
        typed: extras.typed,
        undo: undo.collect(),
        overlaps: extras.overlaps.into_iter().map(in_words).collect(),
        code_channel: extras.code_for,
        lacks_name: extras.lacks_name,
        wants_code: extras.wants_code,
        is_area_resized: extras.is_area_resized,
        rejected_area: extras.rejected_area,
        has_area_conflict: extras.has_area_conflict,
        behind_stage: section_behind_stage(&showtime, cached_event.as_deref()),
        areas,
        list_error: extras.list_error.map(list_error_view),
        seen,
        conflicts: extras.conflicts,
    };
    let status = match &extras.refused {
        Some(problem) => problem.status(),
        None if view.conflicts.is_some() => StatusCode::PRECONDITION_FAILED,
        None if !view.overlaps.is_empty() => StatusCode::CONFLICT,
        None if view.lacks_name || view.list_error.is_some() => StatusCode::UNPROCESSABLE_ENTITY,
        None => StatusCode::OK,
    };
    let is_explained = !view.taken.is_empty() || view.rejected_area.is_some();
    let notice = if is_explained { None } else { extras.refused.as_ref().and_then(error_notice) };
    let settings = FrameSettings {
        heading: app.ctx.organisation_name(showtime.info.organisation).await,
        notice,
        ..FrameSettings::default()
    };
    visit.render(status, view, settings).await
}
