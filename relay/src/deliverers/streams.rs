//! Decides which outbox sends an event's emails. Each has a sink and a priority of its own, so that an email waits only
//! behind others that are as urgent.

use crate::flow::Priority;
use vestibule_engine::{Event, News, RelayJob};
use vestibule_notifications::sinks;

/// A kind of email.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stream {
    /// Emails that give a buyer a deadline: turns, a ballot's invitations and waitlist offers.
    Turns,
    /// Transactional email: tickets, refunds and test emails.
    Orders,
    /// Links for accounts, and team invitations.
    Accounts,
    /// Emails that many people need at once: entry codes, a new date, a cancellation or an exclusion.
    Announcements,
    /// Bulk email: reminders, organisers' messages and waitlist notices.
    Bulk,
    /// Bulk email to a ballot's entrants, who can outnumber all other recipients.
    Entrants,
}

impl Stream {
    pub(super) const ALL: [Self; 6] =
        [Self::Turns, Self::Orders, Self::Accounts, Self::Announcements, Self::Bulk, Self::Entrants];

    /// The stream of an event's emails. `None` if it causes no email.
    pub(super) fn of(event: &Event) -> Option<Self> {
        Some(match event {
            Event::QueueAdmitted { .. }
            | Event::QueueRecalled { .. }
            | Event::ClaimsExtended { .. }
            | Event::WaitlistOffered { .. }
            | Event::WaitlistInformed { .. } => Self::Turns,
            Event::OrderCompleted { .. }
            | Event::TicketsRequested { .. }
            | Event::TransferAwaited { .. }
            | Event::TransferDeadlineChanged { .. }
            | Event::TransferReminderDue { .. }
            | Event::EntryReversed { .. }
            | Event::TicketsWithdrawn { .. }
            | Event::SeatsExchanged { .. }
            | Event::SaleVoided { .. }
            | Event::BuyerChanged { .. }
            | Event::PassesReturned { .. }
            | Event::RefundDue { .. }
            | Event::PaymentRefunded { .. }
            | Event::RefundNeedsAttention { .. }
            | Event::WithdrawalNoted { .. }
            | Event::OrderCanceled { .. }
            | Event::OrderExpired { .. }
            | Event::PassTransferChanged { .. }
            | Event::TransferredPassRestored { .. }
            | Event::TransferredPassVoided { .. } => Self::Orders,
            Event::AccountNotified { .. } => Self::Accounts,
            Event::JobRequested { relay_job, .. } => match **relay_job {
                RelayJob::TrialMail { .. } | RelayJob::EndpointOff(_) => Self::Orders,
                RelayJob::AccountMail(..) | RelayJob::Invitation(_) => Self::Accounts,
                _ => return None,
            },
            Event::TicketsReleased { .. }
            | Event::TransferredPassReleased { .. }
            | Event::BuyerExcluded { .. }
            | Event::BuyerReadmitted { .. } => Self::Announcements,
            Event::BuyerInformed { news, .. } | Event::RecipientInformed { news, .. } => match news {
                News::Moved | News::CalledOff => Self::Announcements,
                News::Reminder | News::Message(_) => Self::Bulk,
            },
            Event::WaitlistJoined { .. } | Event::WaitlistLeft { .. } | Event::WaitlistExpired { .. } => Self::Bulk,
            Event::BallotEnded { .. } | Event::EntrantsInformed { .. } => Self::Entrants,
            _ => return None,
        })
    }

    pub(super) const fn sink(self) -> &'static str {
        match self {
            Self::Turns => sinks::MAIL_TURNS,
            Self::Orders => sinks::MAIL,
            Self::Accounts => sinks::MAIL_ACCOUNTS,
            Self::Announcements => sinks::MAIL_NEWS,
            Self::Bulk => sinks::MAIL_BULK,
            Self::Entrants => sinks::MAIL_BALLOTS,
        }
    }

    pub(super) const fn priority(self) -> Priority {
        match self {
            Self::Turns => Priority::Urgent,
            Self::Orders => Priority::Normal,
            Self::Accounts => Priority::Low,
            Self::Announcements => Priority::Announcement,
            Self::Bulk => Priority::Bulk,
            Self::Entrants => Priority::Lowest,
        }
    }
}
