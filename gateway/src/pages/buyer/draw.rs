//! The page that explains the random draw of a showtime's queue.

use crate::cache::Queue;
use crate::drand::Chain;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::shared::showtime_context::load_queue_event;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit};
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::convert::draw::PublicDraw;
use vestibule_api::hex::hex;
use vestibule_engine::{Method, ShowtimeId, TicketView};
use vestibule_web::views::{DrawPage, DrawState, Entrants, MovedDraw, MyNumber, Randomness};

/// `GET /showtimes/{id}/draw`
pub(crate) async fn show_draw(Id(id): Id<ShowtimeId>, mut visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let queue = app.ctx.cache.queue(id.own_queue()).await?;
    let status = queue.status().await?;
    let is_drawn = status.view.method() == Method::Draw;
    let draw = app.queue.get_draw(&queue).await?;
    if !is_drawn && draw.lots_until.is_none() {
        return Err(Problem::new(Code::NoDraw, "this queue has no draw"));
    }
    let ticket = ticket_of(&visit, &queue).await?;
    let cached_event = load_queue_event(&app, &queue).await;
    let show = visit.add_queue(&queue, cached_event.as_deref());
    let zone = show.starts_at.zone.clone();
    let at = |at| moment(at, zone.as_deref());
    let entries = draw.entrants.map_or(0, |entrants| entrants.count);
    let withdrawn = if status.ballot().is_some() { entries.saturating_sub(status.entries()) } else { 0 };
    let view = DrawPage {
        closed_at: draw.times.closed_at.map(at),
        moved: draw.times.moved.filter(|_| is_drawn).map(|moved| MovedDraw { from: at(moved.from), at: at(moved.at) }),
        lots: !is_drawn,
        state: state(&draw, withdrawn),
        withdrawn,
        opens_at: draw.lots_until.or(draw.opens_at).map(|at| moment(at, zone.as_deref())),
        randomness: match &draw.plan {
            None => Randomness::None,
            Some(plan) => match Chain::of(&plan.source) {
                Some(_) => Randomness::Drand { round: plan.round },
                None => Randomness::Other { source: plan.source.clone(), round: plan.round },
            },
        },
        mine: ticket.map(|ticket| MyNumber {
            ticket: ticket.id().to_string(),
            number: ticket.number.0,
            place: ticket.place,
            takes_part: draw.entrants.is_some_and(|entrants| ticket.number.0 <= entrants.count),
        }),
        show,
    };
    visit.render(StatusCode::OK, view, FrameSettings::default()).await
}

async fn ticket_of(visit: &Visit, queue: &Queue) -> Result<Option<TicketView>, Problem> {
    let Some(caller) = visit.caller else { return Ok(None) };
    let status = queue.status().await?;
    let index_min = visit.index_min(queue.group());
    let ticket = visit.app.queue.get_buyer_state(caller, &status, index_min).await?.ticket.clone();
    Ok(ticket.filter(|ticket| ticket.queue == status.queue()))
}

fn state(draw: &PublicDraw, withdrawn: u64) -> DrawState {
    let Some(entrants) = &draw.entrants else { return DrawState::Open };
    let entrants = Entrants { count: entrants.count - withdrawn, fingerprint: hex(&entrants.merkle_root) };
    if draw.bundle.is_some() { DrawState::Drawn(entrants) } else { DrawState::Fixed(entrants) }
}
