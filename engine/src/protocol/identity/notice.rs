//! Emails about accounts and their tickets, from level 4 on. Emails with single-use links are [`AccountMail`]s.
//!
//! [`AccountMail`]: crate::AccountMail

use crate::protocol::validation::check_email;
use crate::{AccountChange, LanguageCode, OrderId, Refusal, UserId};
use serde::{Deserialize, Serialize};

/// The maximum number of ticket links in one email.
pub const TICKET_LINKS_MAX: usize = 50;

/// An email that a relay sends about an account or the tickets of an address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountNotice {
    /// Tells the owner of an account how its credentials have changed.
    Changed(UserId, SecurityChange),
    /// Sends the links of these tickets to the address that is stored with them.
    TicketLinks(LanguageCode, Vec<TicketRef>),
    /// Confirms to this address that its account was closed, with the links of the account's tickets.
    Closed(String, LanguageCode, Vec<TicketRef>),
    /// Tells an organisation's admins that its bank account changes to an IBAN with these last characters. Requires level 5.
    BankAccountChanged(crate::OrganisationId, [u8; 4]),
    /// Asks an organisation's admins to confirm or remove the API keys that have lost their owner. Requires level 7.
    KeysNeedReview(crate::OrganisationId),
    /// Tells an organisation's admins that a room stopped queueing at an end that nobody chose. Requires level 7.
    RoomEnded(crate::OrganisationId, crate::RoomId),
}

impl AccountNotice {
    /// The organisation whose admins get this notice, if it is not for one address.
    pub const fn for_admins_of(&self) -> Option<crate::OrganisationId> {
        match *self {
            Self::BankAccountChanged(id, _) | Self::KeysNeedReview(id) | Self::RoomEnded(id, _) => Some(id),
            Self::Changed(..) | Self::TicketLinks(..) | Self::Closed(..) => None,
        }
    }

    pub(crate) fn check(&self) -> Result<(), Refusal> {
        let (language, tickets) = match self {
            Self::Changed(..) | Self::BankAccountChanged(..) | Self::KeysNeedReview(_) | Self::RoomEnded(..) => {
                return Ok(());
            }
            Self::TicketLinks(language, tickets) => (language, tickets),
            Self::Closed(email, language, tickets) => check_email(email).map(|()| (language, tickets))?,
        };
        if !language.is_valid() {
            return Err(Refusal::out_of_bounds("language", "it is not two small letters"));
        }
        if tickets.len() > TICKET_LINKS_MAX {
            return Err(Refusal::out_of_bounds("tickets", "an email has at most 50 links"));
        }
        Ok(())
    }
}

/// Tickets that have a link of their own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TicketRef {
    /// The tickets of an order.
    Order(OrderId),
    /// The ticket that was sent with the order's transfer of this number.
    Transfer(OrderId, u32),
}

/// A change of an account's credentials.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum SecurityChange {
    /// The password was set or reset.
    Password,
    /// A login at an identity provider was linked.
    LoginAdded,
    /// An authenticator app was set up.
    AuthenticatorAdded,
    /// The authenticator app was removed.
    AuthenticatorRemoved,
    /// A passkey was added.
    PasskeyAdded,
    /// A passkey was removed.
    PasskeyRemoved,
    /// An administrator removed all second factors.
    FactorsReset,
}

impl SecurityChange {
    pub(crate) fn of(change: &AccountChange) -> Option<Self> {
        Some(match change {
            AccountChange::Reset(..) | AccountChange::SetPassword(..) => Self::Password,
            AccountChange::AddLogin(..) => Self::LoginAdded,
            AccountChange::SetAuthenticator(Some(_), _) => Self::AuthenticatorAdded,
            AccountChange::SetAuthenticator(None, _) => Self::AuthenticatorRemoved,
            AccountChange::AddPasskey(..) => Self::PasskeyAdded,
            AccountChange::RemovePasskey(_) => Self::PasskeyRemoved,
            AccountChange::ResetFactors => Self::FactorsReset,
            _ => return None,
        })
    }
}
