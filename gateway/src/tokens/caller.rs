//! The authenticated caller, and authorisation checks.

use crate::common::error::{ServiceError, no_such_ticket};
use crate::common::secret::RawSecret;
use vestibule_api::rights::{Scope, Scopes};
use vestibule_engine::{OrganisationId, Role, ShowtimeId, TicketId, TicketNumber, UserId};

/// The sender of a request, as identified by their token.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Caller {
    pub(crate) user: UserId,
    pub(crate) grant: Grant,
    /// Whether the caller is a guest. Tokens from older gateways may omit this.
    pub(crate) is_guest: bool,
    /// The organisation that the caller works for. Tokens from older gateways may omit this.
    pub(crate) staff: Option<Staff>,
    /// Whether the token came in a cookie, from one of our pages.
    pub(crate) by_cookie: bool,
    /// Whether the request came through an order's current ticket link.
    pub(crate) by_ticket_link: bool,
    /// The credential behind the token, which can be revoked before the token expires.
    pub(crate) via: AuthSource,
    /// The caller's permissions in their organisation.
    pub(crate) scopes: Scopes,
}

/// The credential from which a token was issued.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AuthSource {
    /// Only the signature: guest tokens, ticket tokens and tokens from `vestibule ctl`.
    Token,
    /// An account's session. The caller's user id may be that of a guest merged into the account.
    Session(UserId, u64),
    /// An API key of the caller's organisation.
    Key(u64),
    /// This organisation's shop authenticated the buyer.
    Shop(OrganisationId),
    /// An operator's sign-in link, identified by its secret.
    Link(RawSecret),
}

/// What a valid token proves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Grant {
    /// The user's identity and role.
    Access { role: Role, organisation: Option<OrganisationId> },
    /// Ownership of a queue ticket. `log_index` is the log index of the join.
    Ticket { showtime: ShowtimeId, number: TicketNumber, log_index: u64 },
    /// This ticket was admitted.
    Admission { showtime: ShowtimeId, number: TicketNumber },
    /// Lets the user continue on another device, with their queue ticket, holds and orders for one showtime.
    /// `log_index` is a log index at which the user had already joined the queue.
    DeviceLink { showtime: ShowtimeId, log_index: u64 },
}

/// The organisations that a staff member may act for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Staff {
    /// One organisation.
    Of(OrganisationId),
    /// All organisations.
    AllOrganisations,
}

impl Caller {
    /// A non-staff caller, authenticated only by a token signature.
    pub(crate) fn without_staff_role(user: UserId, grant: Grant, is_guest: bool) -> Self {
        Self {
            user,
            grant,
            is_guest,
            staff: None,
            by_cookie: false,
            by_ticket_link: false,
            via: AuthSource::Token,
            scopes: Scopes::default(),
        }
    }

    /// Whether the caller has only a link to a place in a queue or on a waitlist, which may have reached a stranger.
    pub(crate) fn has_only_place_link(&self) -> bool {
        matches!(self.grant, Grant::DeviceLink { .. }) && !self.by_ticket_link
    }

    /// Whether the caller has an account session or shop identity, which a sale's entry rules may require.
    pub(crate) fn has_credentials(&self) -> bool {
        matches!(self.via, AuthSource::Session(..) | AuthSource::Shop(_))
    }

    /// The caller's account id and session id.
    pub(crate) fn session(&self) -> Result<(UserId, u64), ServiceError> {
        let AuthSource::Session(user, id) = self.via else {
            return Err(ServiceError::WrongRole("this needs the access token of an account"));
        };
        Ok((user, id))
    }

    /// Returns this caller without staff privileges.
    pub(crate) fn as_customer(self) -> Self {
        Self {
            grant: Grant::Access { role: Role::Customer, organisation: None },
            staff: None,
            scopes: Scopes::default(),
            ..self
        }
    }

    /// Requires an organiser with this scope.
    pub(crate) fn require_scope(&self, scope: Scope) -> Result<Organiser, ServiceError> {
        self.organiser().and_then(|organiser| {
            let is_included = scope == Scope::RoomSessions && self.scopes.has(Scope::Sales);
            if self.scopes.has(scope) || is_included { Ok(organiser) } else { Err(ServiceError::LacksScope(scope)) }
        })
    }

    pub(crate) fn is_staff_of(&self, organisation: OrganisationId) -> bool {
        self.staff.is_some_and(|staff| staff == Staff::AllOrganisations || staff == Staff::Of(organisation))
    }

    /// Requires an access, admission or place token; a ticket token is not enough. Also check
    /// [`covers_showtime`](Self::covers_showtime).
    pub(crate) fn buyer(&self) -> Result<UserId, ServiceError> {
        match self.grant {
            _ if matches!(self.via, AuthSource::Key(_)) => {
                Err(ServiceError::WrongToken("an API key cannot buy: get a buyer token from POST /buyers"))
            }
            Grant::Access { .. } | Grant::Admission { .. } | Grant::DeviceLink { .. } => Ok(self.user),
            Grant::Ticket { .. } => Err(ServiceError::WrongToken("a ticket token is only valid for its queue ticket")),
        }
    }

    /// The showtime that the token is restricted to. `None` for an access token.
    pub(crate) fn restricted_to(&self) -> Option<ShowtimeId> {
        match self.grant {
            Grant::Access { .. } => None,
            Grant::Ticket { showtime, .. } | Grant::Admission { showtime, .. } | Grant::DeviceLink { showtime, .. } => {
                Some(showtime)
            }
        }
    }

    /// Whether the token grants access to its owner's holdings in this showtime. A token for a tour covers all its dates.
    pub(crate) fn covers_showtime(&self, asked: ShowtimeId) -> bool {
        self.restricted_to().is_none_or(|showtime| showtime.is_same_sale(asked))
    }

    /// The user who may act on this ticket. A ticket or admission token must be for this very ticket.
    pub(crate) fn holder_of(&self, ticket: TicketId) -> Result<UserId, ServiceError> {
        match self.grant {
            Grant::Access { .. } => Ok(self.user),
            Grant::DeviceLink { showtime, .. } if showtime.is_same_sale(ticket.queue.showtime()) => Ok(self.user),
            Grant::DeviceLink { .. } => Err(no_such_ticket()),
            Grant::Ticket { showtime, number, .. } | Grant::Admission { showtime, number } => {
                if (TicketId { queue: showtime.own_queue(), number }) == ticket {
                    Ok(self.user)
                } else {
                    Err(no_such_ticket())
                }
            }
        }
    }

    /// Requires an operator.
    pub(crate) fn admin(&self) -> Result<(), ServiceError> {
        match self.grant {
            Grant::Access { role: Role::Admin, organisation: None } => Ok(()),
            _ => Err(ServiceError::WrongRole("this is only for operators")),
        }
    }

    /// Requires an organiser, or an operator, who may act for every organisation.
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

/// A user acting for an organisation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Organiser {
    pub(crate) user: UserId,
    organisation: Option<OrganisationId>,
    admin: bool,
}

impl Organiser {
    /// The organisation that owns newly created resources.
    pub(crate) fn organisation(&self) -> Result<OrganisationId, ServiceError> {
        self.organisation.ok_or(ServiceError::WrongRole("this token names no organisation"))
    }

    /// Rejects access to another organisation's resources.
    pub(crate) fn require_owner(&self, owner: OrganisationId) -> Result<(), ServiceError> {
        if self.admin || self.organisation == Some(owner) { Ok(()) } else { Err(ServiceError::WrongOrganisation) }
    }
}
