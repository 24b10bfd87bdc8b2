//! Who may use a route.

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
