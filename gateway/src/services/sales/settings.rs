//! The settings of a performance, and what becomes of each when it is copied, replaced, moved or applied to other dates.

use super::date_settings::DateSettings;
use vestibule_engine::{Admission, Sale};

/// A setting that organisers change as a whole.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Setting {
    Price,
    Type,
    Code,
    Access,
    Phases,
    Windows,
    Opening,
    Closing,
    Returns,
    Transfers,
    Offers,
    Waitlist,
    Message,
    Tax,
    Limits,
    Timers,
    Admission,
    Gaps,
    Addresses,
    Accessible,
    Hold,
    Area,
}

/// Where a new performance gets a setting from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    /// The draft or the request has it. A copy's draft begins with the original's value.
    Draft,
    /// It is compared with the other performance's and taken over, as when it is applied to other dates.
    Comparison,
    /// It is created together with the performance, because it must allow for the tickets that are already sold.
    Inheritance,
    /// It has the default of a new performance.
    Default,
}

/// What the times of a setting are tied to, when a performance moves or the setting goes to another date.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Anchor {
    /// They keep their distance from the start, in local time.
    Start,
    /// They stay the same instants, or there are none.
    Calendar,
}

/// What happens to a setting. Every setting can be applied to other dates.
pub(super) struct Handling {
    pub(super) in_copy: Source,
    pub(super) in_replacement: Source,
    pub(super) anchor: Anchor,
}

impl Setting {
    pub(super) const fn handling(self) -> Handling {
        let (in_copy, in_replacement, anchor) = match self {
            Self::Price
            | Self::Opening
            | Self::Waitlist
            | Self::Limits
            | Self::Timers
            | Self::Admission
            | Self::Gaps
            | Self::Accessible => (Source::Draft, Source::Draft, Anchor::Calendar),
            Self::Closing => (Source::Draft, Source::Draft, Anchor::Start),
            Self::Type => (Source::Draft, Source::Inheritance, Anchor::Calendar),
            Self::Code | Self::Tax => (Source::Comparison, Source::Inheritance, Anchor::Calendar),
            Self::Access | Self::Phases => (Source::Comparison, Source::Comparison, Anchor::Calendar),
            Self::Windows => (Source::Comparison, Source::Comparison, Anchor::Start),
            Self::Returns | Self::Transfers => (Source::Comparison, Source::Default, Anchor::Start),
            Self::Offers | Self::Message | Self::Addresses => (Source::Comparison, Source::Default, Anchor::Calendar),
            Self::Hold | Self::Area => (Source::Inheritance, Source::Inheritance, Anchor::Calendar),
        };
        Handling { in_copy, in_replacement, anchor }
    }

    /// The name in the API. A band, type, code, hold or area follows it after a colon.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Price => "price",
            Self::Type => "type",
            Self::Code => "code",
            Self::Access => "access",
            Self::Phases => "phases",
            Self::Windows => "windows",
            Self::Opening => "opening",
            Self::Closing => "closing",
            Self::Returns => "returns",
            Self::Transfers => "transfers",
            Self::Offers => "offers",
            Self::Waitlist => "waitlist",
            Self::Message => "message",
            Self::Tax => "tax",
            Self::Limits => "limits",
            Self::Timers => "timers",
            Self::Admission => "admission",
            Self::Gaps => "gaps",
            Self::Addresses => "addresses",
            Self::Accessible => "accessible",
            Self::Hold => "hold",
            Self::Area => "area",
        }
    }
}

/// Names the setting of each stored field. A new field does not compile until it is listed here, and a new [`Setting`]
/// until [`Setting::handling`] says what happens to it.
macro_rules! settings_of_fields {
    ($($stored:ident { $($field:ident: [$($setting:ident),*],)+ })+) => {$(
        const _: fn($stored) = |$stored { $($field: _,)+ }| {
            $($(let _ = Setting::$setting;)*)+
        };
    )+};
}

settings_of_fields! {
    DateSettings {
        record: [],
        zone: [],
        layout: [],
        currency: [],
        is_cancelled: [],
        has_replaced_sales: [],
        seats: [],
        view: [Price, Message],
        transfers: [Transfers],
        returns: [Returns],
        offers: [Offers],
        gate: [Access],
        counts_addresses: [Addresses],
        accessible_hours: [Accessible],
        pricing: [Type],
        tier_choices: [Type],
        details: [Type, Code, Tax, Phases, Windows],
        codes: [Code],
        holds: [Hold],
        areas: [Area],
    }
    Sale {
        method: [Opening],
        prequeue_at: [Opening],
        opens_at: [Opening],
        beacon: [Opening],
        closes_at: [Closing],
        admission: [],
        hold_ttl: [Timers],
        hold_total_max: [Timers],
        payment_ttl: [Timers],
        seats_per_hold_max: [Limits],
        seats_per_buyer_max: [Limits],
        prevent_orphans: [Gaps],
        waitlist: [Waitlist],
    }
    Admission {
        rate_per_minute: [Admission],
        active_max: [Admission],
        claim_ttl: [Timers],
        session_ttl: [Timers],
    }
}
