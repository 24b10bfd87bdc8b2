//! Fills in what pages tell of a show besides its name and date, and serves its picture.

use super::view_models::moment;
use super::visit::Visit;
use crate::services::{Desk, PICTURE};
use crate::http::problem::Problem;
use crate::cache::{OnTheBill, PictureName, Showtime};
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use http::header;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{EventId, ProfileOf};
use vestibule_web::views::{Change, Facts, Picture, Seller, Way};

/// Buyers follow the link if they want to. No page loads anything from there.
const MAP: &str = "https://www.openstreetmap.org/search";
const LINKS: [(&str, &str); 4] = [
    ("terms", "termsUrl"),
    ("imprint", "imprintUrl"),
    ("privacy", "privacyUrl"),
    ("accessibility", "accessibilityUrl"),
];

impl Visit {
    /// For every page about one showtime: who sells it, and whether it was moved or called off.
    pub(super) fn tell_of(&mut self, showtime: &Showtime, bill: Option<&OnTheBill>) {
        self.details.about.seller = bill.map(seller);
        self.tell_change(showtime, bill);
    }

    pub(super) fn tell_change(&mut self, showtime: &Showtime, bill: Option<&OnTheBill>) {
        let zone = bill.and_then(|bill| bill.zone(showtime.info.venue));
        let change = match (&showtime.particulars().cancellation, &showtime.billing().moved) {
            (Some(cancellation), _) => Change { moved_from: None, reason: cancellation.reason.clone() },
            (None, Some(moved)) => Change { moved_from: Some(moment(moved.from, zone)), reason: moved.reason.clone() },
            (None, None) => return,
        };
        self.details.about.changes.insert(showtime.id().to_string(), change);
    }

    pub(super) fn tell_picture(&mut self, bill: &OnTheBill) {
        let (event, of) = (bill.event.event, ProfileOf::Event(bill.event.event));
        if let Some(name) = bill.text(of, PICTURE).and_then(PictureName::parse) {
            let (small, large) = (name.path(event, "small"), name.path(event, "large"));
            let (url, text) =
                (self.desk.site().url(&large), bill.text(of, "pictureText").unwrap_or_default().to_owned());
            self.details.about.pictures.insert(event.to_string(), Picture { small, large, url, text });
        }
    }

    /// A list is headed by its seller if all of it has the same.
    pub(super) fn tell_common_seller(&mut self, bills: &[Arc<OnTheBill>]) {
        let is_common =
            |first: &&Arc<OnTheBill>| bills.iter().all(|bill| bill.event.organisation == first.event.organisation);
        self.details.about.seller = bills.first().filter(is_common).map(|bill| seller(bill));
    }
}

pub(super) fn seller(bill: &OnTheBill) -> Seller {
    let text = |name| bill.text(ProfileOf::Organisation(bill.event.organisation), name).map(str::to_owned);
    let mut seller = Seller::default();
    seller.name.clone_from(&bill.seller);
    (seller.email, seller.phone, seller.returns) = (text("email"), text("phone"), text("returns"));
    seller.links = LINKS.into_iter().filter_map(|(what, name)| Some((what, text(name)?))).collect();
    seller
}

pub(super) fn facts(bill: &OnTheBill) -> Facts {
    let number = |name| bill.text(ProfileOf::Event(bill.event.event), name)?.parse().ok();
    let mut facts = Facts::default();
    (facts.length, facts.interval) = (number("lengthMinutes"), number("intervalMinutes"));
    (facts.doors, facts.age) = (number("doorsMinutes"), number("ageMin"));
    facts
}

pub(super) fn way(bill: &OnTheBill, showtime: &Showtime) -> Way {
    let text = |name| bill.text(ProfileOf::Venue(showtime.info.venue), name).map(str::to_owned);
    let mut way = Way::default();
    (way.address, way.access) = (text("address"), text("access"));
    way.map = way.address.as_ref().map(|address| {
        let place = format!("{address}, {}", showtime.billing().venue.city);
        format!("{MAP}?{}", form_urlencoded::Serializer::new(String::new()).append_pair("query", &place).finish())
    });
    way
}

/// `GET /pictures/{event}/{name}/{size}`: a picture never changes under its name. For a moment after it was replaced, pages
/// may ask for the old name: they get the new picture, but must not cache it.
pub(super) async fn picture(
    State(desk): State<Arc<Desk>>,
    Path((event, name, size)): Path<(String, String, String)>,
) -> Result<Response, Problem> {
    let missing = || Problem::new(Code::NotFound, "there is no such picture");
    let event: EventId = event.parse().map_err(|_| missing())?;
    let shown = desk.see_picture(event).await?.ok_or_else(missing)?;
    let file = match size.as_str() {
        "small.jpg" => shown.small,
        "large.jpg" => shown.large,
        _ => return Err(missing()),
    };
    let is_named = PictureName::parse(&name) == Some(shown.name);
    let headers = [
        (header::CONTENT_TYPE, "image/jpeg"),
        (header::CACHE_CONTROL, if is_named { "public, max-age=31536000, immutable" } else { "no-cache" }),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::CONTENT_DISPOSITION, "inline; filename=\"picture.jpg\""),
        (header::CONTENT_SECURITY_POLICY, "default-src 'none'; sandbox"),
    ];
    Ok((headers, file).into_response())
}
