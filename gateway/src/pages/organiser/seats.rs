//! Seats that are blocked or reserved for a channel. Organisers choose them on the map, or write them as text.

use crate::cache::Layout;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::digest;
use crate::common::list_error::ListError;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::section_behind_stage;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::list_error_view;
use crate::pages::shared::view_models::{moment, show};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{
    BlocksChanged, IssuedChannelCode, StandingAreaStatus, WriteResult, format_seats, parse_seats, summarise_seats,
};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use std::collections::BTreeSet;
use vestibule_api::Code;
use vestibule_api::hex::hex;
use vestibule_cluster::succession::SOLD_BEFORE;
use vestibule_engine::{BlockView, OCCUPIED_BLOCK_REASON, PLAN_BLOCK_REASON, SeatId, ShowtimeId};
use vestibule_seatlist::whole_number;
use vestibule_web::views::{AreaPlaces, BlockRow, BlockedSeatsPage, ChannelCode, SeatsDone, SeatsTyped, SeatsUndo};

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
    /// Existing blocks that contain some of the seats to be blocked.
    overlaps: Vec<BlockView>,
    is_area_resized: bool,
    /// The name and the two values of an area whose form was rejected.
    rejected_area: Option<[String; 3]>,
}

/// The name of a block's field, which stays the same while its seats change.
fn block_name(block: &BlockView) -> String {
    let hash = digest(&[block.reason.as_bytes(), block.channel.as_deref().unwrap_or_default().as_bytes()]);
    hex(&hash[..5])
}

fn block_field(block: &BlockView, layout: &Layout) -> Field {
    let seats: Vec<String> = block.seats.iter().map(|seat| seat.0.to_string()).collect();
    let mut places = summarise_seats(&block.seats, layout);
    places.truncate(ROWS_NAMED);
    let field = Field::text(&block_name(block), &seats.join(" ")).shown_as(places.join("; "));
    match block.reason.as_str() {
        PLAN_BLOCK_REASON => field.labelled("blocked-by-plan"),
        SOLD_BEFORE => field.labelled("blocked-sold-before"),
        OCCUPIED_BLOCK_REASON => field.labelled("blocked-occupied"),
        "" => field.labelled("blocked-no-name"),
        reason => field.labelled("blocked-seats").of_item(reason),
    }
}

/// Whether these seats are in a block that somebody has made or changed since the page was loaded. A block that matches
/// `wanted` (reason and channel) is ignored, because it comes from a duplicate submission.
async fn has_conflicting_blocks(
    (id, caller): (ShowtimeId, Caller),
    visit: &mut Visit,
    (form, seats): (&Form, &[SeatId]),
    wanted: Option<(&str, Option<&str>)>,
) -> Result<bool, Problem> {
    let app = visit.app.clone();
    let (showtime, blocks) = with_retry(|| app.inventory.list_merged_blocks(caller, id)).await?;
    let seats: BTreeSet<&SeatId> = seats.iter().collect();
    let mut edits = form.clone();
    let mut fields = Vec::new();
    for block in &blocks {
        if wanted != Some((&block.reason, block.channel.as_deref())) && block.seats.iter().any(|it| seats.contains(it))
        {
            // The form has no input for a block, but it edits every block that has one of its seats.
            edits.set(&block_name(block), vec!["edited".to_owned()]);
            fields.push(block_field(block, &showtime.layout));
        }
    }
    visit.merge(&edits, &fields);
    Ok(visit.has_conflicts())
}

/// The fields of an area's form. The forms of all areas name their inputs alike, so the fields have other names.
fn area_fields(index: usize, area: &StandingAreaStatus) -> [Field; 2] {
    [("capacity", "area-capacity", area.size.capacity), ("kept", "area-blocked", area.size.kept_back)].map(
        |(input, label, saved)| {
            let inputs = vec![(input.to_owned(), saved.to_string())];
            Field::list(&format!("{input}-{index}"), &[input], inputs, saved.to_string())
                .labelled(label)
                .of_item(&area.name)
        },
    )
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
    mut visit: Visit,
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
    let parse = async || {
        let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
        let words = form.untrimmed("words").to_owned();
        Ok::<_, Problem>(app.ctx.file_pool.run(move || parse_seats(&words, &showtime.layout)).await?)
    };
    let choose_seats = async {
        let mut seats = match with_retry(parse).await? {
            Ok(seats) => seats,
            Err(error) => return Ok(Err(Extras { list_error: Some(error), ..Extras::default() })),
        };
        if seats.is_empty() {
            return Err(Problem::new(Code::NothingChosen, "no seats were entered").with("field", "words"));
        }
        let wanted = (written == SeatsDone::Kept).then_some((&*reason, channel.as_deref()));
        if has_conflicting_blocks((id, caller), &mut visit, (&form, &seats), wanted).await? {
            return Ok(Err(Extras::default()));
        }
        if let Some(wanted) = wanted {
            let overlaps = with_retry(|| app.inventory.find_conflicting_blocks(caller, id, &seats, wanted)).await?;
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
        match choose_seats.await? {
            Ok(seats) => with_retry(|| write(seats.clone())).await.map(Ok),
            Err(extras) => Ok(Err(extras)),
        }
    };
    let changed = change.await;
    match changed {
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
    mut visit: Visit,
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
            return Ok(None);
        };
        if has_conflicting_blocks((id, caller), &mut visit, (&form, &seats), None).await? {
            return Ok(None);
        }
        with_retry(|| app.inventory.unblock_in_batches(caller, id, seats.clone(), &form.key)).await.map(Some)
    };
    let released = release.await;
    match released {
        Ok(Some(changed)) => render_result(id, caller, visit, (SeatsDone::Released, changed)).await,
        Ok(None) if visit.has_conflicts() => render_page(id, caller, visit, Extras::default()).await,
        Ok(None) => redirect_to_blocks(visit, id, SeatsDone::Released, 0),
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

/// `POST /organiser/showtimes/{id}/seats/area`: changes an area's capacity or blocked places.
pub(crate) async fn resize_area(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let name = form.text("area");
    let areas = with_retry(|| app.inventory.list_areas(caller, id)).await?;
    let Some((index, area)) = areas.iter().enumerate().find(|(_, area)| area.name == name) else {
        let refused = Some(ServiceError::UnknownArea { area: name.to_owned() }.into());
        return render_page(id, caller, visit, Extras { refused, ..Extras::default() }).await;
    };
    let merged = visit.merge(&form, &area_fields(index, area));
    let edited = |input: &str| match merged.text(input) {
        _ if !merged.is_edited(&format!("{input}-{index}")) => Ok(None),
        "" if input == "kept" => Ok(Some(0)),
        text => whole_number(text).map(Some).ok_or_else(|| out_of_bounds(input, "expected a whole number")),
    };
    let resize = async || {
        let wanted = [edited("capacity")?, edited("kept")?];
        app.inventory.size_area(caller, id, name, wanted, Some(area.size), &form.key).await
    };
    let mut refused = None;
    if !visit.has_conflicts() {
        match with_retry(resize).await {
            Ok(written) => {
                return visit.redirect(&format!("{}?did=sized", path_of(id)), Some((id.group(), written.index)), None);
            }
            Err(problem) => refused = visit.note_conflict(problem).err(),
        }
    }
    let typed = ["area", "capacity", "kept"].map(|input| merged.text(input).to_owned());
    let rejected_area = refused.as_ref().is_none_or(|it| it.code() == Code::OutOfBounds).then_some(typed);
    render_page(id, caller, visit, Extras { refused, rejected_area, ..Extras::default() }).await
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
    // A page without blocks must say that it has seen none.
    visit.mark_seen(&[Field::text("blocks", "")]);
    visit.mark_seen(&Vec::from_iter(blocks.iter().map(|block| block_field(block, layout))));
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
    let areas = with_retry(|| app.inventory.list_areas(caller, id)).await?;
    for (index, area) in areas.iter().enumerate() {
        visit.mark_seen(&area_fields(index, area));
    }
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
        behind_stage: section_behind_stage(&showtime, cached_event.as_deref()),
        areas: areas.into_iter().map(area_places).collect(),
        list_error: extras.list_error.map(list_error_view),
    };
    let status = match &extras.refused {
        Some(problem) => problem.status(),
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
