//! Role-based access control (RBAC): the permitted callers and required scopes of routes.

/// The callers permitted to use a route.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Who {
    /// Anyone, without authentication.
    Anybody,
    /// Any authenticated caller, for their own resources. Other users' resources appear not to exist.
    Owner,
    /// The resource's owner, and organisers of the organisation that owns the showtime.
    OwnerOrOrganisation,
    /// Organisers, for their own organisation's resources.
    Organisation,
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
    /// The permitted callers.
    pub who: Who,
}

/// A permission within an organisation. Each organisation route requires one scope; roles and API keys grant several.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// Allows listing showtimes. Every member has this scope.
    Shows,
    /// Allows viewing guest lists, and checking guests in by name.
    Door,
    /// Allows searching and editing orders, resending their tickets and reading the cash-up.
    Orders,
    /// Allows issuing refunds, recording bank transfers and setting the bank account.
    Money,
    /// Allows reading statistics and reports.
    Reports,
    /// Allows preparing and running sales.
    Sales,
    /// Allows configuring emails and webhooks.
    Post,
    /// Allows reading the audit log.
    Audit,
    /// Allows erasing personal data and setting its retention period.
    Privacy,
    /// Allows managing members and API keys. Never granted to an API key.
    Team,
    /// Allows signing in buyers from the organisation's own shop. API keys only.
    Buyers,
    /// Allows acting as an OpenID Connect client that users can sign in to. API keys only.
    SignIn,
    /// Allows scanning passes and reading arrivals. It reveals no names.
    Scan,
    /// Allows selling at the counter, voiding those sales, exchanging seats and paying out what they are owed.
    Counter,
    /// Allows only ending the sessions of a room's visitors. The scope `sales` includes it.
    RoomSessions,
}

impl Scope {
    /// All scopes. Add new scopes at the end, because API keys store scopes by position.
    pub fn all() -> impl Iterator<Item = Self> + Clone {
        use Scope::*;
        [
            Shows,
            Door,
            Orders,
            Money,
            Reports,
            Sales,
            Post,
            Audit,
            Privacy,
            Team,
            Buyers,
            SignIn,
            Scan,
            Counter,
            RoomSessions,
        ]
        .into_iter()
    }

    /// The scope's name in the API.
    pub const fn as_str(self) -> &'static str {
        [
            "shows",
            "door",
            "orders",
            "money",
            "reports",
            "sales",
            "post",
            "audit",
            "privacy",
            "team",
            "buyers",
            "openid",
            "scan",
            "counter",
            "room-sessions",
        ][self as usize]
    }

    /// Looks up a scope by name.
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|scope| scope.as_str() == name)
    }
}

/// A set of scopes, as an API key stores it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Scopes(pub u16);

impl Scopes {
    /// Whether the set contains `scope`.
    pub const fn has(self, scope: Scope) -> bool {
        self.0 >> scope as u16 & 1 == 1
    }

    /// The names of the scopes in the set.
    pub fn names(self) -> Vec<&'static str> {
        Scope::all().filter(|scope| self.has(*scope)).map(Scope::as_str).collect()
    }
}

impl FromIterator<Scope> for Scopes {
    fn from_iter<I: IntoIterator<Item = Scope>>(scopes: I) -> Self {
        Self(scopes.into_iter().fold(0, |bits, scope| bits | 1 << scope as u16))
    }
}

/// A route's required scope and audit log action, if organisations may use it.
pub type ScopeRequirement = Option<(Scope, Option<&'static str>)>;

/// The required scope and audit log action of an organisation route.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RoutePermission {
    /// The method, in upper case.
    pub method: &'static str,
    /// The path, with its parameters in braces.
    pub path: &'static str,
    /// The scope that the caller must have.
    pub scope: Scope,
    /// The audit log action. `None` if the route changes nothing, or if the engine logs the change itself.
    pub action: Option<&'static str>,
}
