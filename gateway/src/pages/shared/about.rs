//! Event, venue and seller information on pages, and the handler that serves event images.

use super::view_models::moment;
use super::visit::Visit;
use crate::cache::{CachedEvent, PictureName, Queue, Showtime};
use crate::common::time_zones;
use crate::http::cache_control;
use crate::http::problem::Problem;
use crate::pages::shared::view_models::{show, show_of_queue};
use crate::services::{AppState, PICTURE_FIELD};
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use http::header;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{EventId, OrganisationId, ProfileOf, Timestamp};
use vestibule_web::Language;
use vestibule_web::views::{Change, Facts, Moment, Picture, Seller, SellerLink, Show, VenueAccess};

/// Used only as a link target. No page loads anything from this host.
const MAP_SEARCH_URL: &str = "https://www.openstreetmap.org/search";
const LINKS: [(&str, &str); 4] = [
    ("terms", "termsUrl"),
    ("imprint", "imprintUrl"),
    ("privacy", "privacyUrl"),
    ("accessibility", "accessibilityUrl"),
];

impl Visit {
    /// Adds the seller to a page about one showtime. Returns the header of that page.
    pub(crate) fn add_showtime(&mut self, showtime: &Showtime, cached_event: Option<&CachedEvent>) -> Show {
        if let Some(cached_event) = cached_event {
            self.add_seller(cached_event);
        }
        show_with_artwork(showtime, cached_event)
    }

    /// Like [`Self::add_showtime`], for any queue. It adds the room of a run.
    pub(crate) fn add_queue(&mut self, queue: &Queue, cached_event: Option<&CachedEvent>) -> Show {
        if let Some(cached_event) = cached_event {
            self.add_seller(cached_event);
        }
        self.frame.room = queue.room().map(|room| room.to_string());
        Show { thumbnail: cached_event.and_then(thumbnail), ..queue_with_changes(queue, cached_event) }
    }

    /// Adds an event's seller with its branding.
    pub(crate) fn add_seller(&mut self, cached_event: &CachedEvent) {
        self.frame.seller = Some(seller(cached_event, self.language));
        self.frame.brand.clone_from(&cached_event.brand);
    }

    /// Shows the seller in the header of a list if all its events have the same seller.
    pub(crate) fn add_common_seller(&mut self, cached_events: &[Arc<CachedEvent>]) {
        let is_common = |first: &&Arc<CachedEvent>| {
            cached_events.iter().all(|cached_event| cached_event.event.organisation == first.event.organisation)
        };
        if let Some(cached_event) = cached_events.first().filter(is_common) {
            self.add_seller(cached_event);
        }
    }
}

/// Like [`show`], with any rescheduling or cancellation, and the end of a showtime that lasts several days.
pub(crate) fn show_with_changes(showtime: &Showtime, cached_event: Option<&CachedEvent>) -> Show {
    let zone = cached_event.and_then(|cached_event| cached_event.zone(showtime.info.venue));
    let last_day = last_day(cached_event, showtime.starts_at(), zone);
    let change = match (&showtime.terms().cancellation, &showtime.schedule().moved) {
        (Some(cancellation), _) => Some(Change { moved_from: None, reason: cancellation.reason.clone() }),
        (None, Some(moved)) => {
            Some(Change { moved_from: Some(moment(moved.from, zone)), reason: moved.reason.clone() })
        }
        (None, None) => None,
    };
    Show { change, last_day, ..show(showtime, cached_event) }
}

/// Like [`show_with_changes`], for any queue.
pub(crate) fn queue_with_changes(queue: &Queue, cached_event: Option<&CachedEvent>) -> Show {
    match queue {
        Queue::Showtime(showtime) => show_with_changes(showtime, cached_event),
        Queue::Round(round) => {
            let date = round.only_date();
            let last_day =
                date.and_then(|date| last_day(cached_event, date.starts_at, date.venue.time_zone.as_deref()));
            Show { last_day, ..show_of_queue(queue, cached_event) }
        }
        Queue::Run(_) => show_of_queue(queue, cached_event),
    }
}

/// The end of a showtime that lasts a day or longer.
fn last_day(cached_event: Option<&CachedEvent>, starts_at: Timestamp, zone: Option<&str>) -> Option<Moment> {
    let running_time = cached_event?.running_time().filter(|it| it.minutes >= 24 * 60)?;
    Some(moment(running_time.end(starts_at, &time_zones::named(zone)), zone))
}

/// Like [`show_with_changes`], with the event's thumbnail.
pub(crate) fn show_with_artwork(showtime: &Showtime, cached_event: Option<&CachedEvent>) -> Show {
    Show { thumbnail: cached_event.and_then(thumbnail), ..show_with_changes(showtime, cached_event) }
}

fn picture_name(cached_event: &CachedEvent) -> Option<PictureName> {
    cached_event.text(ProfileOf::Event(cached_event.event.event), PICTURE_FIELD).and_then(PictureName::parse)
}

pub(crate) fn thumbnail(cached_event: &CachedEvent) -> Option<String> {
    Some(picture_name(cached_event)?.path(cached_event.event.event, "small"))
}

pub(crate) fn picture(app: &AppState, cached_event: &CachedEvent) -> Option<Picture> {
    let event = cached_event.event.event;
    let name = picture_name(cached_event)?;
    let large = name.path(event, "large");
    Some(Picture {
        small: name.path(event, "small"),
        url: app.ctx.site().url(&large),
        large,
        text: cached_event.text(ProfileOf::Event(event), "pictureText").unwrap_or_default().to_owned(),
    })
}

/// The section that a seat map draws behind the stage.
pub(crate) fn section_behind_stage(showtime: &Showtime, cached_event: Option<&CachedEvent>) -> Option<String> {
    cached_event?.text(ProfileOf::Venue(showtime.info.venue), crate::services::BEHIND_STAGE_FIELD).map(str::to_owned)
}

fn seller(cached_event: &CachedEvent, language: Language) -> Seller {
    let text =
        |name| cached_event.text(ProfileOf::Organisation(cached_event.event.organisation), name).map(str::to_owned);
    let mut seller = Seller::default();
    seller.name.clone_from(&cached_event.seller);
    seller.email = text("email");
    seller.phone = text("phone");
    seller.returns = text("returns");
    seller.consent = text("consentTextDe").filter(|_| language == Language::German).or_else(|| text("consentText"));
    seller.links =
        LINKS.into_iter().filter_map(|(what, name)| Some(SellerLink { kind: what, url: text(name)? })).collect();
    seller
}

pub(crate) fn event_facts(cached_event: &CachedEvent) -> Facts {
    let number = |name| cached_event.text(ProfileOf::Event(cached_event.event.event), name)?.parse().ok();
    Facts {
        length: number("lengthMinutes"),
        interval: number("intervalMinutes"),
        doors: number("doorsMinutes"),
        age: number("ageMin"),
    }
}

pub(crate) fn venue_directions(cached_event: &CachedEvent, showtime: &Showtime) -> VenueAccess {
    let text = |name| cached_event.text(ProfileOf::Venue(showtime.info.venue), name).map(str::to_owned);
    let mut directions = VenueAccess::default();
    directions.address = text("address");
    directions.access = text("access");
    directions.map = directions.address.as_ref().map(|address| {
        let place = format!("{address}, {}", showtime.schedule().venue.city);
        format!(
            "{MAP_SEARCH_URL}?{}",
            form_urlencoded::Serializer::new(String::new()).append_pair("query", &place).finish()
        )
    });
    directions
}

/// `GET /pictures/{event}/{name}/{size}`: the image under a given name is immutable. Pages may briefly request the old
/// name after a replacement. They then get the new image, with caching disabled. An organisation's id in place of the
/// event's selects its logo.
pub(crate) async fn get_picture(
    State(app): State<Arc<AppState>>,
    Path((event, name, size)): Path<(String, String, String)>,
) -> Result<Response, Problem> {
    let missing = || Problem::new(Code::NotFound, "there is no such picture");
    let shown = match event.parse::<OrganisationId>() {
        Ok(organisation) => app.catalogue.get_logo(organisation).await?,
        Err(_) => app.catalogue.get_picture(event.parse::<EventId>().map_err(|_| missing())?).await?,
    };
    let shown = shown.ok_or_else(missing)?;
    let file = match size.as_str() {
        "small.jpg" => shown.small,
        "large.jpg" => shown.large,
        _ => return Err(missing()),
    };
    let is_named = PictureName::parse(&name) == Some(shown.name);
    let headers = [
        (header::CONTENT_TYPE, "image/jpeg"),
        (
            header::CACHE_CONTROL,
            if is_named { "public, max-age=31536000, immutable" } else { cache_control::PUBLIC_REVALIDATED },
        ),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::CONTENT_DISPOSITION, "inline; filename=\"picture.jpg\""),
        (header::CONTENT_SECURITY_POLICY, "default-src 'none'; sandbox"),
    ];
    Ok((headers, file).into_response())
}
