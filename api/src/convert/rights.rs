//! The scopes of the roles of members.

use crate::rights::{Scope, Scopes};
use vestibule_engine::MemberRole;

impl Scopes {
    /// The scopes that a role grants.
    pub fn of(role: MemberRole) -> Self {
        use Scope::*;
        let own: &[Scope] = match role {
            MemberRole::Door => &[Door, Scan],
            MemberRole::Staff => &[Door, Scan, Counter, Orders],
            MemberRole::Finance => &[Orders, Money, Reports, Audit],
            MemberRole::Organizer => &[Door, Scan, Counter, Orders, Money, Reports, Sales, Post, Audit],
            MemberRole::Admin => &[Door, Scan, Counter, Orders, Money, Reports, Sales, Post, Audit, Privacy, Team],
        };
        own.iter().copied().chain([Shows]).collect()
    }
}
