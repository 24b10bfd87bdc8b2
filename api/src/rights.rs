//! Who may use a route.

use vestibule_engine::MemberRole;

#[doc(hidden)]
pub use crate::compat::rights::*;

/// Who may use a route.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Who {
    /// Everybody, also without a token.
    Anybody,
    /// Anybody with a token, for what is theirs. What belongs to others looks as if it did not exist.
    Owner,
    /// The same, and organisers of the house to which the showtime belongs.
    OwnerOrHouse,
    /// Organisers, for what belongs to their house.
    House,
    /// Operators.
    Admin,
}

/// A route, and who may use it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Right {
    /// The method, in upper case.
    pub method: &'static str,
    /// The path, with its parameters in braces.
    pub path: &'static str,
    /// Who may use it.
    pub who: Who,
}

/// What somebody may do for a house. Each route of a house needs one; roles and API keys have several.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Scope {
    /// Sees which shows there are. Everybody of the house may.
    Shows,
    /// Sees the guest lists.
    Door,
    /// Finds orders, corrects them, and sends their tickets again.
    Orders,
    /// Refunds, books transfers, and sets the bank account.
    Money,
    /// Sees figures and reports.
    Reports,
    /// Prepares and runs sales.
    Sales,
    /// Sets up mails and webhooks.
    Post,
    /// Reads the audit log.
    Audit,
    /// Erases people, and sets for how long they are kept.
    Privacy,
    /// Looks after members and API keys. No key has it.
    Team,
    /// Vouches for the buyers of the house's own shop. Only keys have it.
    Buyers,
    /// Lets people sign in to a program with their account. Only keys have it.
    SignIn,
}

impl Scope {
    /// All of them. New ones go at the end: keys store their positions.
    pub const ALL: [Self; 12] = {
        use Scope::*;
        [Shows, Door, Orders, Money, Reports, Sales, Post, Audit, Privacy, Team, Buyers, SignIn]
    };

    /// Its name in the public contract.
    pub const fn as_str(self) -> &'static str {
        ["shows", "door", "orders", "money", "reports", "sales", "post", "audit", "privacy", "team", "buyers", "openid"]
            [self as usize]
    }

    /// The one with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|scope| scope.as_str() == name)
    }
}

/// A set of scopes, as [`ApiKey::scopes`](vestibule_engine::ApiKey::scopes) stores it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Scopes(pub u16);

impl Scopes {
    /// Those of a role.
    pub fn of(rank: MemberRole) -> Self {
        use Scope::*;
        let own: &[Scope] = match rank {
            MemberRole::Door => &[Door],
            MemberRole::Staff => &[Door, Orders],
            MemberRole::Finance => &[Orders, Money, Reports, Audit],
            MemberRole::Organizer => &[Door, Orders, Money, Reports, Sales, Post, Audit],
            MemberRole::Admin => &[Door, Orders, Money, Reports, Sales, Post, Audit, Privacy, Team],
        };
        own.iter().copied().chain([Shows]).collect()
    }

    /// Whether it has this one.
    pub const fn has(self, scope: Scope) -> bool {
        self.0 >> scope as u16 & 1 == 1
    }

    /// The names of all that it has.
    pub fn names(self) -> Vec<&'static str> {
        Scope::ALL.into_iter().filter(|scope| self.has(*scope)).map(Scope::as_str).collect()
    }
}

impl FromIterator<Scope> for Scopes {
    fn from_iter<I: IntoIterator<Item = Scope>>(scopes: I) -> Self {
        Self(scopes.into_iter().fold(0, |bits, scope| bits | 1 << scope as u16))
    }
}

/// What a route of a house needs, and what the audit log calls it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RoutePermission {
    /// The method, in upper case.
    pub method: &'static str,
    /// The path, with its parameters in braces.
    pub path: &'static str,
    /// Who lacks it is refused.
    pub scope: Scope,
    /// `None` if the route changes nothing, or if the engine logs the change itself.
    pub action: Option<&'static str>,
}
