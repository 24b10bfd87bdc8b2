//! A showtime's waitlist page: the form for joining, or the visitor's entry. An offer is shown at checkout.

use super::buyer_status::{bought, order_to_pay};
use super::orders::order_path;
use super::saved_links::SavedLinks;
use super::waitlist_access::{offer_ended_path_of, waitlist_path_of};
use crate::cache::{Showtime, Status};
use crate::common::error::out_of_bounds;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::entry_requirements::entry_path_of;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::sale_terms::current_prices;
use crate::pages::shared::showtime_context::{load_event, load_queue_event, path_of, pay_path_of};
use crate::pages::shared::tour::{is_ahead, live_rounds, tour_zone};
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{BuyerStage, ContactMethods, EntryWithShowtime, WaitlistRequest, offer_len_max};
use axum::response::Response;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_engine::{CategoryId, Method, OfferId, QueueState, ShowtimeId, ShowtimeView, TicketState};
use vestibule_web::views::{Forms, TourRound, WaitlistDate, WaitlistPage, WaitlistState};

const FIELDS: [&str; 6] = ["quantity", "category", "together", "wheelchair", "email", "phone"];

/// `GET /showtimes/{id}/waitlist`. With `wheelchair`, the form asks for a wheelchair space.
pub(crate) async fn show_page(Id(id): Id<ShowtimeId>, visit: Visit, query: Query) -> Result<Response, Problem> {
    let is_wheelchair = query.text("wheelchair").is_some();
    if is_wheelchair && id.is_round() {
        return choose_date(id, visit).await;
    }
    let message = match query.text("done") {
        Some("left") => Some(WaitlistState::Left),
        Some("ended") => Some(WaitlistState::OfferEnded),
        Some("bought") => Some(WaitlistState::OfferBought),
        _ => None,
    };
    let mut forms = Forms {
        values: [("quantity", "1"), ("together", "1")].map(|(name, value)| (name.into(), value.into())).into(),
        ..Forms::default()
    };
    forms.values.extend(is_wheelchair.then(|| ("wheelchair".to_owned(), "1".to_owned())));
    render_page(id, visit, message, forms, None).await
}

/// Lists the dates for which the buyers of a round can request a wheelchair space.
async fn choose_date(round: ShowtimeId, mut visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let queue = app.ctx.cache.queue(round.own_queue()).await?;
    let status = queue.status().await?;
    let dates =
        status.tour_dates().filter(|(_, it)| it.has_waitlist || it.supply.reserved > 0).map(|(date, _)| WaitlistDate {
            showtime: date.showtime.to_string(),
            starts_at: moment(date.starts_at, date.venue.time_zone.as_deref()),
            venue: date.venue.name.clone(),
        });
    let dates: Vec<_> = dates.collect();
    let state = match &dates[..] {
        [] => WaitlistState::NoSpaces,
        [only] => return visit.redirect(&format!("/showtimes/{}/waitlist?wheelchair=1", only.showtime), None, None),
        _ => WaitlistState::Dates { dates },
    };
    let cached_event = load_queue_event(&app, &queue).await;
    let page = WaitlistPage { show: visit.add_queue(&queue, cached_event.as_deref()), forms: Forms::default(), state };
    visit.render(StatusCode::OK, page, FrameSettings::default()).await
}

/// `POST /showtimes/{id}/waitlist`
pub(crate) async fn join(
    Id(id): Id<ShowtimeId>,
    mut visit: Visit,
    headers: HeaderMap,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.caller_or_new_guest(&form).await?;
    let typed = |name| Some(form.text(name)).filter(|text| !text.is_empty());
    let request = WaitlistRequest {
        quantity: form.parsed("quantity").unwrap_or(0),
        category: typed("category"),
        together: typed("together").is_some(),
        is_wheelchair: typed("wheelchair").is_some(),
        contact: ContactMethods { email: typed("email"), phone: typed("phone"), push: None },
        language: visit.language,
    };
    let joined = if form.has("email") && request.contact.email.is_none() {
        Err(out_of_bounds("email", "an email address is required").into())
    } else if form.suggested_email().is_some() {
        Err(out_of_bounds("email", "the address looks mistyped").into())
    } else {
        with_retry(|| app.queue.join_waitlist(caller, id, &form.key, request)).await
    };
    let problem = match joined {
        Ok(written) => {
            SavedLinks::add(&mut visit, &headers, &waitlist_path_of(id))?;
            return visit.redirect(&waitlist_path_of(id), Some((id.group(), written.index)), None);
        }
        Err(problem) if problem.code() == Code::NotEligible => return visit.redirect(&entry_path_of(id), None, None),
        Err(problem) => problem,
    };
    let mut forms =
        Forms { values: FIELDS.map(|name| (name.to_owned(), form.text(name).to_owned())).into(), ..Forms::default() };
    forms.values.extend(form.suggested_email().map(|meant| ("meant".to_owned(), meant)));
    let error = match (problem.code(), problem.field()) {
        (Code::SeatsFit, _) => Some(("seats", "available")),
        (Code::AlreadyExists | Code::HasPlace, _) => Some(("entry", "has-place")),
        (Code::AddressLimit, _) => Some(("email", "waitlist-address-limit")),
        (_, Some("email")) => Some(("email", "own-email")),
        (_, Some("category")) => Some(("category", "waitlist-category")),
        (_, Some("phone")) => Some(("phone", "mobile")),
        (_, Some("quantity")) if request.quantity > 1 => Some(("quantity", "waitlist-too-many")),
        (_, Some("quantity")) => Some(("quantity", "number")),
        _ => None,
    };
    forms.wrong.extend(error.map(|(field, reason)| (field.to_owned(), reason)));
    let message = match problem.code() {
        Code::NotAdmitted => Some(WaitlistState::NeedsPlace { last_round: None }),
        Code::WaitlistNotOpen if request.is_wheelchair => Some(WaitlistState::NoSpaces),
        Code::WaitlistNotOpen => Some(WaitlistState::NotYet),
        Code::NoWaitlist => Some(WaitlistState::Closed),
        _ => None,
    };
    render_page(id, visit, message, forms, Some(problem)).await
}

/// `POST /showtimes/{id}/waitlist/leave`: leaves the waitlist, or declines an offer.
pub(crate) async fn leave(Id(id): Id<ShowtimeId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    visit.accept_offer_link(&form).await?;
    let app = visit.app.clone();
    let left = format!("{}?done=left", waitlist_path_of(id));
    if let Some((caller, entry)) = visit.caller.zip(form.parsed::<OfferId>("entry")) {
        match with_retry(|| app.queue.leave_waitlist(caller, id, entry)).await {
            Ok(written) => return visit.redirect(&left, Some((id.group(), written.index)), None),
            // The entry has already ended, for example after a double click.
            Err(problem) if problem.code() == Code::NoSuchEntry => {}
            Err(problem) => return Err(problem),
        }
    }
    // Only the checkout form, which declines an offer, names a hold.
    let path = if form.has("hold") { offer_ended_path_of(id) } else { waitlist_path_of(id) };
    visit.redirect(&path, None, None)
}

/// Renders the visitor's entry, or else `message`, or else the form. `problem` is why the form was refused.
async fn render_page(
    id: ShowtimeId,
    mut visit: Visit,
    message: Option<WaitlistState>,
    mut forms: Forms,
    problem: Option<Problem>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let showtime = app.ctx.cache.showtime(id).await?;
    let status = showtime.status().await?;
    if showtime.terms().cancellation.is_some() {
        return visit.redirect(&path_of(id), None, None);
    }
    let (buyer, index) = match visit.caller {
        Some(caller) => with_retry(|| app.queue.get_latest_buyer_state(caller, &status)).await?,
        None => Default::default(),
    };
    if let BuyerStage::Offered(_) = buyer.stage(&status) {
        return visit.redirect(&pay_path_of(id), Some((id.group(), index)), None);
    }
    let entry = match (buyer.entry.as_deref(), visit.caller) {
        (Some(entry), _) => with_retry(|| EntryWithShowtime::load(&app.ctx, entry.clone())).await?,
        // While the waitlist is off, the buyer's state omits a waiting entry, such as a request for a wheelchair space.
        (None, Some(caller)) if !status.view.sale.waitlist && caller.covers_showtime(id) => {
            with_retry(|| app.queue.find_waitlist_entry(caller, id)).await?
        }
        (None, _) => None,
    };
    let entry = entry.filter(|found| found.entry.view.hold.is_none());
    if entry.is_none()
        && problem.is_none()
        && let Some(order) = order_to_pay(&app, &buyer, &status).await
    {
        return visit.redirect(&order_path(order), Some((id.group(), index)), None);
    }
    if buyer.unpaid_order().is_some() {
        visit.track_queue(id, true);
    }
    visit.frame.bought = bought(&buyer);
    let has_explanation = message.is_some() || !forms.wrong.is_empty();
    let page = match (entry, message) {
        (Some(entry), _) => entry_page(&entry, &status.view, &mut forms),
        (None, Some(message)) => message,
        (None, None) => join_page(&visit, &showtime, &status, &forms).await?,
    };
    let has_later_round = status.tour().is_some_and(|tour| tour.rounds.iter().any(is_ahead));
    let page = if page == WaitlistState::NotYet && has_later_round { WaitlistState::AfterRounds } else { page };
    let cached_event = load_event(&app, &showtime).await;
    visit.frame.channels = app.notifications.cached_relay_capabilities(id.group()).await;
    let page = WaitlistPage { show: visit.add_showtime(&showtime, cached_event.as_deref()), forms, state: page };
    let notice = problem.as_ref().filter(|_| !has_explanation).and_then(error_notice);
    let status = problem.map_or(StatusCode::OK, |problem| problem.status());
    visit.render(status, page, FrameSettings { notice, ..FrameSettings::default() }).await
}

/// The form for joining, or the reason why nobody can join.
async fn join_page(
    visit: &Visit,
    showtime: &Showtime,
    status: &Status,
    forms: &Forms,
) -> Result<WaitlistState, Problem> {
    let sale = &status.view.sale;
    let is_wheelchair = forms.values.get("wheelchair").is_some_and(|value| !value.is_empty());
    if !(sale.waitlist || is_wheelchair) || status.view.state == QueueState::Closed {
        return Ok(if is_wheelchair { WaitlistState::NoSpaces } else { WaitlistState::Closed });
    }
    let waitlist = with_retry(|| visit.app.queue.waitlist_availability(showtime.id())).await?;
    let has_spaces = waitlist.choices.takes_wheelchair_requests;
    if is_wheelchair && !has_spaces {
        return Ok(WaitlistState::NoSpaces);
    }
    if is_wheelchair && let Some(round) = Box::pin(round_to_join(visit, status)).await? {
        return Ok(WaitlistState::NeedsPlace { last_round: Some(round) });
    }
    if !is_wheelchair && !waitlist.is_accepting {
        return Ok(WaitlistState::NotYet);
    }
    let bands = current_prices(status).into_iter().zip((0..).map(CategoryId));
    let running = bands.filter(|(_, category)| !waitlist.choices.ended_categories.contains(category));
    let prices: Vec<_> = running.map(|(band, _)| band).collect();
    if prices.is_empty() {
        return Ok(WaitlistState::Closed);
    }
    Ok(WaitlistState::Join {
        prices,
        quantity_max: offer_len_max(&showtime.layout.map, None, is_wheelchair)
            .clamp(1, sale.seats_per_hold_max.min(sale.seats_per_buyer_max).max(1)),
        offer_seconds: waitlist.terms.offer_ttl.max(sale.hold_ttl).0 / 1_000,
        has_spaces,
        follows_draw: status.tour().is_some(),
    })
}

/// A tour's last round, if the visitor lacks the place in it that a request for a wheelchair space needs.
async fn round_to_join(visit: &Visit, status: &Status) -> Result<Option<TourRound>, Problem> {
    let Some(last) = status.tour().and_then(|tour| live_rounds(tour).pop()) else { return Ok(None) };
    let queue = visit.app.ctx.cache.queue(last.round.own_queue()).await?;
    let round = queue.status().await?;
    if round.view.method() == Method::Passthrough {
        return Ok(None);
    }
    if let Some(caller) = visit.caller_in(last.round).await? {
        let index_min = visit.index_min(last.round.group());
        let buyer = with_retry(|| visit.app.queue.get_buyer_state(caller, &round, index_min)).await?;
        if buyer.ticket.as_ref().is_some_and(|ticket| ticket.state != TicketState::Left) {
            return Ok(None);
        }
    }
    Ok(Some(TourRound {
        round: last.round.to_string(),
        name: last.name.clone(),
        state: last.state.as_str(),
        opens_at: if is_ahead(last) { last.opens_at.map(|at| moment(at, tour_zone(status))) } else { None },
        is_ballot: last.ballot.is_some(),
        ..TourRound::default()
    }))
}

/// The page of a waiting entry. Fills the form with the entry, but keeps contact details that were refused.
fn entry_page(found: &EntryWithShowtime, status: &ShowtimeView, forms: &mut Forms) -> WaitlistState {
    let EntryWithShowtime { entry, rank, showtime } = found;
    let view = &entry.view;
    let contacts = entry.contact.iter().flat_map(|contact| [("email", &contact.email), ("phone", &contact.phone)]);
    forms.saved = contacts.filter_map(|(name, value)| Some((name.to_owned(), value.clone()?))).collect();
    if !["email", "phone"].iter().any(|name| forms.wrong.contains_key(*name)) {
        forms.values.clone_from(&forms.saved);
    }
    let category = view.category.and_then(|category| showtime.layout.map.categories.get(usize::from(category.0)));
    forms.values.extend([
        ("quantity".to_owned(), view.quantity.to_string()),
        ("category".to_owned(), category.map(|category| category.name.clone()).unwrap_or_default()),
        ("together".to_owned(), if view.together { "1" } else { "" }.to_owned()),
        ("wheelchair".to_owned(), if rank.is_wheelchair { "1" } else { "" }.to_owned()),
    ]);
    WaitlistState::Waiting {
        entry: view.entry.to_string(),
        position: (!rank.awaits_draw).then(|| view.ahead.unwrap_or_default() + 1),
        quantity: view.quantity,
        is_paused: !status.sale.waitlist && !rank.is_wheelchair,
        is_skipped: rank.is_skipped,
        follows_draw: view.showtime.tour().is_some(),
    }
}
