//! The settings of a performance, and what becomes of each when it is copied, replaced, moved or applied to other dates.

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
    Resale,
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
            Self::Access | Self::Phases | Self::Resale => (Source::Comparison, Source::Comparison, Anchor::Calendar),
            Self::Windows => (Source::Comparison, Source::Comparison, Anchor::Start),
            Self::Returns | Self::Transfers => (Source::Comparison, Source::Default, Anchor::Start),
            Self::Offers | Self::Message | Self::Addresses => (Source::Comparison, Source::Default, Anchor::Calendar),
            Self::Hold | Self::Area => (Source::Inheritance, Source::Inheritance, Anchor::Calendar),
        };
        Handling { in_copy, in_replacement, anchor }
    }

    /// Whether a tour's date takes this setting from the rounds, so that changing it would change all dates.
    pub(super) const fn belongs_to_rounds(self) -> bool {
        matches!(self, Self::Access | Self::Opening | Self::Admission | Self::Message)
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
            Self::Resale => "resale",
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
