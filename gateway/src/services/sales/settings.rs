//! The groups in which "Apply to other dates" offers a performance's settings.

/// A setting that organisers change as a whole.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Setting {
    Price,
    Type,
    Code,
    Access,
    SharedCode,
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

impl Setting {
    /// Whether a tour's date takes this setting from the rounds, so that changing it would change all dates.
    pub(super) const fn belongs_to_rounds(self) -> bool {
        matches!(self, Self::Access | Self::SharedCode | Self::Opening | Self::Admission | Self::Message)
    }

    /// The name in the API. A band, type, code, hold or area follows it after a colon.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Price => "price",
            Self::Type => "type",
            Self::Code => "code",
            Self::Access => "access",
            Self::SharedCode => "shared-code",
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
