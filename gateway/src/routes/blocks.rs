//! API handlers for blocked seats.

use super::pagination::Page;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, Query};
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{AppState, seat_ids};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_api::bodies::blocked::{BlockBody, BlockInput, BlockList, SeatsNamed, UnblockInput};
use vestibule_engine::{SeatId, ShowtimeId};

pub(super) async fn list(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    query: Query,
) -> ApiResult<BlockList> {
    let (showtime, blocks) = app.inventory.list_seat_blocks(caller, id).await?;
    let items = blocks.iter().map(|block| BlockBody {
        reason: block.reason.clone(),
        channel: block.channel.clone(),
        seats: showtime.layout.labels(&block.seats).into_iter().map(str::to_owned).collect(),
    });
    let mut page = Page::of(&query);
    let mut body = BlockList { items: items.collect(), next_cursor: None };
    page.select(&mut body.items, |block| format!("{:?} {:?}", block.reason, block.channel));
    page.respond(&body)
}

pub(super) async fn block(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<BlockInput>,
) -> ApiResult<SeatsNamed> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let seats = seat_ids(&input.seats, &showtime.layout)?;
    let others =
        app.inventory.find_conflicting_blocks(caller, id, &seats, (&input.reason, input.channel.as_deref())).await?;
    let how = (input.reason, input.channel);
    let written = match input.only_free {
        true => app.inventory.block_free_seats(caller, id, seats, how, &key).await?,
        false => app.inventory.block_seats(caller, id, seats, how, &key).await?,
    };
    let label = |&seat: &SeatId| showtime.layout.index.label(seat).map(str::to_owned);
    let taken: Vec<String> = written.value.taken.iter().filter_map(label).collect();
    let seats = input.seats.into_iter().filter(|seat| !taken.contains(seat)).collect();
    let moved =
        others.iter().flat_map(|block| block.seats.iter().filter_map(label).map(|seat| (seat, block.reason.clone())));
    let moved = moved.filter(|(seat, _)| !taken.contains(seat)).collect();
    Ok(replayed(json(StatusCode::OK, &SeatsNamed { seats, taken, moved })?, written.replayed))
}

/// `POST /showtimes/{id}/blocks/release`, and `DELETE /showtimes/{id}/blocks`. The first exists because some proxies
/// and clients drop the body of a `DELETE`.
pub(super) async fn unblock(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<UnblockInput>,
) -> ApiResult<SeatsNamed> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let seats = seat_ids(&input.seats, &showtime.layout)?;
    let written = app.inventory.unblock_seats(caller, id, seats, &key).await?;
    Ok(replayed(
        json(StatusCode::OK, &SeatsNamed { seats: input.seats, taken: Vec::new(), moved: BTreeMap::new() })?,
        written.replayed,
    ))
}
