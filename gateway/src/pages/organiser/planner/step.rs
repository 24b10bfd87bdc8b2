//! The steps of the planner, and their URLs.

use crate::services::PublishBlocker;
use vestibule_engine::ShowtimeId;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    Show,
    Venue,
    Prices,
    Schedule,
    Limits,
    Review,
}

impl Step {
    const ALL: [(&'static str, Self); 6] = [
        ("show", Self::Show),
        ("house", Self::Venue),
        ("prices", Self::Prices),
        ("schedule", Self::Schedule),
        ("limits", Self::Limits),
        ("review", Self::Review),
    ];

    pub(super) fn of(name: &str) -> Option<Self> {
        Self::ALL.iter().find(|(other, _)| *other == name).map(|(_, step)| *step)
    }

    pub(super) fn name(self) -> &'static str {
        Self::ALL.iter().find(|(_, step)| *step == self).map_or("review", |(name, _)| name)
    }

    pub(super) fn next(self) -> Self {
        Self::ALL.iter().skip_while(|(_, step)| *step != self).nth(1).map_or(Self::Review, |(_, step)| *step)
    }

    /// The step in which the missing value can be entered.
    pub(super) fn of_gap(gap: &PublishBlocker) -> Self {
        match gap {
            PublishBlocker::MissingTitle | PublishBlocker::MissingDate | PublishBlocker::DateInPast(_) => Self::Show,
            PublishBlocker::MissingVenue => Self::Venue,
            PublishBlocker::MissingPrice(_) => Self::Prices,
            PublishBlocker::OpensLate | PublishBlocker::SaleEnded => Self::Schedule,
        }
    }
}

pub(super) fn path_of(id: ShowtimeId, step: Step) -> String {
    format!("/organiser/drafts/{id}/{}", step.name())
}
