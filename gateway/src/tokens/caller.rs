//! Who asks, and what their token lets them do.

use crate::common::error::{ServiceError, no_such_ticket};
use vestibule_api::rights::{Scope, Scopes};
use vestibule_engine::{OrganisationId, Role, ShowtimeId, TicketId, TicketNumber, UserId};

/// The sender of a request, as their token says.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Caller {
    pub(crate) user: UserId,
    pub(crate) grant: Grant,
    /// Whether it is a guest. Tokens of older gateways do not always say so.
    pub(crate) is_guest: bool,
    /// The house for which they work. Tokens of older gateways do not always say so.
    pub(crate) staff: Option<Staff>,
    /// Whether the token came in a cookie, from one of our pages.
    pub(crate) by_cookie: bool,
    /// What stands behind the token, and can end before it.
    pub(crate) via: AuthSource,
    /// What they may do for their house.
    pub(crate) scopes: Scopes,
}

/// What stands behind a token.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AuthSource {
    /// Nothing but its signature: those of guests, of tickets, and from `vestibule ctl`.
    Token,
    /// A session of an account. The caller's user may be a former self of it.
    Session(UserId, u64),
    /// An API key of the caller's house.
    Key(u64),
    /// The word of the shop of this house.
    Shop(OrganisationId),
    /// The link with this secret, by which an operator has signed in.
    Link(u128),
}

/// What a valid token proves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Grant {
    /// Who somebody is.
    Access { role: Role, organisation: Option<OrganisationId> },
    /// This ticket is theirs. `position` is the log index at which they joined.
    Ticket { showtime: ShowtimeId, number: TicketNumber, position: u64 },
    /// This ticket was admitted.
    Admission { showtime: ShowtimeId, number: TicketNumber },
    /// This is another device of theirs: it opens what they have in one showtime. At the log index `position` they had
    /// joined.
    Place { showtime: ShowtimeId, position: u64 },
}

/// The house for which somebody works.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Staff {
    /// One house.
    Of(OrganisationId),
    /// All houses.
    OfAll,
}

impl Caller {
    /// Somebody who works for no house, with nothing behind their token.
    pub(crate) fn plain(user: UserId, grant: Grant, is_guest: bool) -> Self {
        Self { user, grant, is_guest, staff: None, by_cookie: false, via: AuthSource::Token, scopes: Scopes::default() }
    }

    /// Whether something is known of them that the gate of a sale may ask for.
    pub(crate) fn has_credentials(&self) -> bool {
        matches!(self.via, AuthSource::Session(..) | AuthSource::Shop(_))
    }

    /// Their account and its session.
    pub(crate) fn session(&self) -> Result<(UserId, u64), ServiceError> {
        let AuthSource::Session(user, id) = self.via else {
            return Err(ServiceError::WrongRole("this needs the access token of an account"));
        };
        Ok((user, id))
    }

    /// The same caller as one who does not work for a house.
    pub(crate) fn as_customer(self) -> Self {
        Self {
            grant: Grant::Access { role: Role::Customer, organisation: None },
            staff: None,
            scopes: Scopes::default(),
            ..self
        }
    }

    /// Refuses anybody who may not do this for a house.
    pub(crate) fn require_scope(&self, scope: Scope) -> Result<Organiser, ServiceError> {
        self.organiser()
            .and_then(|organiser| if self.scopes.has(scope) { Ok(organiser) } else { Err(ServiceError::LacksScope(scope)) })
    }

    /// Whether they work for this house.
    pub(crate) fn is_staff_of(&self, organisation: OrganisationId) -> bool {
        self.staff.is_some_and(|staff| staff == Staff::OfAll || staff == Staff::Of(organisation))
    }

    /// A buyer: the owner of an access, admission or place token. A ticket token is not enough. The caller must check
    /// [`opens`](Self::opens) as well.
    pub(crate) fn buyer(&self) -> Result<UserId, ServiceError> {
        match self.grant {
            _ if matches!(self.via, AuthSource::Key(_)) => {
                Err(ServiceError::WrongToken("an API key buys nothing: vouch for a buyer"))
            }
            Grant::Access { .. } | Grant::Admission { .. } | Grant::Place { .. } => Ok(self.user),
            Grant::Ticket { .. } => Err(ServiceError::WrongToken("a ticket token only opens its ticket")),
        }
    }

    /// The one showtime that the token is for. `None` for an access token, which is for all of them.
    pub(crate) fn restricted_to(&self) -> Option<ShowtimeId> {
        match self.grant {
            Grant::Access { .. } => None,
            Grant::Ticket { showtime, .. } | Grant::Admission { showtime, .. } | Grant::Place { showtime, .. } => {
                Some(showtime)
            }
        }
    }

    /// Whether the token gives access to what its owner has in this showtime.
    pub(crate) fn covers_showtime(&self, asked: ShowtimeId) -> bool {
        self.restricted_to().is_none_or(|showtime| showtime == asked)
    }

    /// The user who may act on this ticket. A ticket or admission token must be for this very ticket.
    pub(crate) fn holder_of(&self, ticket: TicketId) -> Result<UserId, ServiceError> {
        match self.grant {
            Grant::Access { .. } => Ok(self.user),
            Grant::Place { showtime, .. } if showtime == ticket.showtime => Ok(self.user),
            Grant::Place { .. } => Err(no_such_ticket()),
            Grant::Ticket { showtime, number, .. } | Grant::Admission { showtime, number } => {
                if (TicketId { showtime, number }) == ticket { Ok(self.user) } else { Err(no_such_ticket()) }
            }
        }
    }

    /// Refuses anybody but an operator.
    pub(crate) fn admin(&self) -> Result<(), ServiceError> {
        match self.grant {
            Grant::Access { role: Role::Admin, organisation: None } => Ok(()),
            _ => Err(ServiceError::WrongRole("this is only for operators")),
        }
    }

    /// An organiser, with the organisation they act for; an operator may act for all.
    pub(crate) fn organiser(&self) -> Result<Organiser, ServiceError> {
        match self.grant {
            Grant::Access { role: Role::Admin, organisation: None } => {
                Ok(Organiser { user: self.user, organisation: None, admin: true })
            }
            Grant::Access { role: Role::Organizer, organisation: Some(organisation) } => {
                Ok(Organiser { user: self.user, organisation: Some(organisation), admin: false })
            }
            _ => Err(ServiceError::WrongRole("this needs the access token of an organiser")),
        }
    }
}

/// Somebody who acts for an organisation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Organiser {
    pub(crate) user: UserId,
    organisation: Option<OrganisationId>,
    admin: bool,
}

impl Organiser {
    /// The organisation that new things belong to.
    pub(crate) fn organisation(&self) -> Result<OrganisationId, ServiceError> {
        self.organisation.ok_or(ServiceError::WrongRole("this token names no organisation"))
    }

    /// Refuses to touch what belongs to another organisation.
    pub(crate) fn require_owner(&self, owner: OrganisationId) -> Result<(), ServiceError> {
        if self.admin || self.organisation == Some(owner) { Ok(()) } else { Err(ServiceError::WrongOrganisation) }
    }
}
