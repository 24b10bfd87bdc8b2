//! What all pages share: language, header, navigation, auto-refresh and messages.

use super::{
    Bought, CurrentMember, Loss, Notice, PerformanceNav, Preserialised, Retake, SavedField, Seller, TourNav, TourView,
    Turn, UnfinishedJob, UnpaidOrder,
};
use serde::Serialize;
use std::collections::BTreeMap;

/// The parts that all pages have in common.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct Frame {
    pub language: Language,
    /// This page's path and query, without the `lang` and `still` parameters. Used for the language links, the link
    /// that stops auto-refresh, and refreshing without scripts. After a rejected submission, this is the path of the
    /// page that contains the form.
    #[serde(skip)]
    pub path: String,
    /// The name of the organisation or site operator, for the header, unless there is a `seller`. Defaults to Vestibule.
    #[serde(skip)]
    pub organisation_name: Option<String>,
    /// The idempotency key in all forms of the page.
    pub key: String,
    /// The auto-refresh interval in seconds when scripts are disabled. `None` for static pages. Error pages use their
    /// `retry_after` instead.
    pub renew_after: Option<u32>,
    /// Whether the visitor has disabled auto-refresh (`?still=1`).
    pub still: bool,
    /// The flash message with the result of the last form.
    pub notice: Option<Notice>,
    /// The seller, if the page has only one. Its name is shown in the header.
    pub seller: Option<Seller>,
    /// Whether the showtime was rescheduled after the checkout page was loaded.
    pub is_just_moved: bool,
    /// The seller's name, logo and colour.
    pub brand: Brand,
    /// The room's id, if the page's showtime is a room's run. The page then prefers the `in-room-` variants of messages.
    pub room: Option<String>,
    pub channels: EnabledChannels,
    /// The member viewing an organiser page. If `None`, the page offers all actions.
    pub member: Option<CurrentMember>,
    /// The performance that an organiser page is about.
    pub performance: Option<PerformanceNav>,
    /// The visitor's status in other queues. `None` on pages that are not for buyers.
    pub turns: Option<Vec<Turn>>,
    /// Whether the visitor is in more queues than the banner lists.
    pub has_more_queues: bool,
    /// Why the visitor's seats are no longer held, if that is known.
    pub loss: Option<Loss>,
    /// Whether the seats can be held again. Set only if the hold has ended.
    pub retake: Option<Retake>,
    /// The visitor's existing tickets for this showtime.
    pub bought: Option<Bought>,
    /// The visitor's unpaid order for this showtime, on the queue and seat pages.
    pub unpaid: Option<UnpaidOrder>,
    /// The tour that a buyer's page is about.
    pub tour: Option<Preserialised<TourView>>,
    /// The tour that an organiser page is about, for its tabs.
    pub tour_nav: Option<TourNav>,
    pub jobs: Vec<UnfinishedJob>,
    /// A hash of the saved value of each field of the page's forms, by name. The forms send them back.
    pub seen: BTreeMap<String, String>,
    /// Set if nothing was saved, because somebody else has changed the record. It lists their changes, as far as known.
    pub conflicts: Option<Vec<SavedField>>,
    /// Whether the page answers a rejected form. It then shows an error, even if its template has none to show.
    #[serde(skip)]
    pub is_refused: bool,
}

impl Frame {
    /// Creates a frame with no flash message and no auto-refresh.
    pub fn new(language: Language, path: impl Into<String>, key: impl Into<String>) -> Self {
        Self { language, path: path.into(), key: key.into(), ..Self::default() }
    }
}

/// A language of the pages.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Language {
    /// English.
    #[default]
    #[serde(rename = "en")]
    English,
    /// German.
    #[serde(rename = "de")]
    German,
    /// Arabic. It has no translations, so it is never negotiated and falls back to English.
    #[serde(rename = "ar")]
    Arabic,
}

/// The branding of the page's seller, or of the site's only seller.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Brand {
    pub name: Option<String>,
    /// The path of the logo, a square image that is shown beside the name.
    pub logo: Option<String>,
    /// The path of the style sheet that sets the brand colour.
    pub sheet: Option<String>,
}

/// The notification channels that relays deliver. Pages mention only these.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct EnabledChannels {
    /// Email.
    pub mail: bool,
    /// "Your turn" notifications by SMS.
    pub sms: bool,
    /// "Your turn" push notifications.
    pub push: bool,
    pub webhooks: bool,
    /// Whether email goes to the demo mailbox.
    pub mailbox: bool,
    /// Whether email is waiting because no relay is running.
    pub is_mail_stalled: bool,
}
