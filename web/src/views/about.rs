//! Information about events, venues and sellers.

use serde::Serialize;

/// The event categories that organisers choose from. Each is translated into every language.
pub const KINDS: [&str; 12] = [
    "concert",
    "theatre",
    "musical",
    "opera",
    "dance",
    "comedy",
    "family",
    "festival",
    "sport",
    "talk",
    "film",
    "exhibition",
];

/// The seller's public profile.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Seller {
    pub name: String,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub returns: Option<String>,
    pub links: Vec<SellerLink>,
    /// The text with which checkout asks for marketing consent.
    pub consent: Option<String>,
}

/// The picture of an event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Picture {
    /// The path of the thumbnail.
    pub small: String,
    pub large: String,
    /// The absolute URL of the large image.
    pub url: String,
    /// Alt text. If empty, the image is decorative.
    pub text: String,
}

/// Practical information about an event.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Facts {
    /// The running time, in minutes.
    pub length: Option<u32>,
    /// The length of the interval in minutes, or 0 if there is none.
    pub interval: Option<u32>,
    /// How many minutes before the start the doors open.
    pub doors: Option<u32>,
    /// The minimum age; 0 for all ages.
    pub age: Option<u32>,
}

/// A venue's location and accessibility information.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct VenueAccess {
    /// Street and number.
    pub address: Option<String>,
    pub map: Option<String>,
    /// Accessibility information.
    pub access: Option<String>,
}

/// A link to one of the seller's legal pages.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SellerLink {
    /// `terms`, `imprint`, `privacy` or `accessibility`.
    pub kind: &'static str,
    pub url: String,
}
