//! The pages about people: accounts, the team of a house, and who may take part in a sale.

use super::{Forms, Moment, Show};
use serde::Serialize;

/// One of these pages. Its forms are sent to its own address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct IdentityPage {
    /// What it is about.
    #[serde(flatten)]
    pub topic: Topic,
    /// Its fields. What is wrong with `page` is shown above all of them.
    pub forms: Forms,
    /// The query that its links to other steps carry, such as `?next=%2Ftickets`; or nothing.
    pub onward: String,
}

/// What a [`PeoplePage`] is about.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "topic", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Topic {
    /// A headline, a sentence, and at most one short form. The values `email`, `house`, `role`, `program` and `url` fill it.
    Step {
        /// One of those in `people/step.html`.
        step: &'static str,
    },
    /// All ways to sign in.
    SignIn {
        /// For a passkey.
        challenge: String,
        /// The name of each in addresses, and for people.
        providers: Vec<(String, String)>,
    },
    /// The second step, or a fresh proof. An account without a second factor shows its password.
    Verify {
        /// Whether the account has a second factor.
        has_factor: bool,
        /// Whether that is an app.
        has_app: bool,
        /// Whether it has a password.
        has_password: bool,
        /// If it has a passkey.
        challenge: Option<String>,
    },
    /// One's own account.
    Account(Box<AccountView>),
    /// Staff set up their first second factor.
    Factor {
        /// For the passkey.
        passkey: NewPasskey,
    },
    /// An authenticator app is set up.
    Authenticator {
        /// Its `otpauth` address.
        address: String,
        /// The secret in that.
        secret: String,
    },
    /// New recovery codes. The value `url` is where to go on.
    Recovery {
        /// All of them.
        codes: Vec<String>,
    },
    /// A member of several houses chooses one.
    Work {
        /// Each with the role.
        houses: Vec<Listed>,
    },
    /// The team of a house.
    Team {
        /// By name.
        members: Vec<Listed>,
        /// Each with its end.
        invitations: Vec<Listed>,
        /// Each with its scopes.
        roles: Vec<(&'static str, Vec<&'static str>)>,
    },
    /// The API keys of a house.
    Keys {
        /// Each with its end.
        keys: Vec<KeyRow>,
        /// Those that a key can have, and whether each is ticked.
        scopes: Vec<(&'static str, bool)>,
        /// The id and the secret of one that was just made.
        made: Option<(String, String)>,
    },
    /// The log of a house.
    Log {
        /// The newest first.
        deeds: Vec<AuditEntryRow>,
        /// The address of the next page.
        older: Option<String>,
    },
    /// For how long a house keeps names.
    Privacy {
        /// Whether the address in the form is about to be erased.
        asks: bool,
    },
    /// A house says who may take part in a sale.
    Gate {
        /// Of which.
        show: Show,
        /// As for signing in.
        providers: Vec<(String, String)>,
        /// How many invitation codes there are.
        codes: u64,
        /// How many of them were used.
        used: u64,
        /// Those that were just made.
        made: Vec<String>,
    },
    /// A buyer shows what a sale asks.
    Entry {
        /// Of which.
        show: Show,
        /// What it asks.
        asks: EntryRequirements,
        /// What has to be done elsewhere first: `sign-in`, `confirm`, `provider`, `link` or `shop`. The value `url` leads there.
        lacks: Option<&'static str>,
        /// For the proof of work, as JSON.
        challenge: Option<String>,
    },
    /// For operators: all houses.
    Organisations {
        /// By name.
        houses: Vec<OrganisationRow>,
    },
}

/// An account, as its owner sees it. Its forms have `name`, `language`, `reminders` and `messages`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct AccountView {
    /// Its address.
    pub email: Option<String>,
    /// Whether that is confirmed.
    pub is_confirmed: bool,
    /// The one that it is to get.
    pub new_email: Option<String>,
    /// Whether it has a password.
    pub has_password: bool,
    /// Whether it has an authenticator app.
    pub has_app: bool,
    /// How many recovery codes are left.
    pub recovery: u64,
    /// Each with the role.
    pub houses: Vec<Listed>,
    /// Each with the time when it was added.
    pub passkeys: Vec<Listed>,
    /// For one more. `None` if the owner has to prove themselves again before any change to how they sign in.
    pub passkey: Option<NewPasskey>,
    /// All providers. Those that are linked are marked.
    pub providers: Vec<Listed>,
    /// Each with its last use. That of this browser is marked.
    pub sessions: Vec<Listed>,
}

/// What a browser needs to make a passkey.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct NewPasskey {
    /// As base64url.
    pub challenge: String,
    /// The user handle, as base64url.
    pub user: String,
    /// Under which the device lists it.
    pub name: String,
}

/// A line of a list: a house, a member, an invitation, a passkey, a provider or a session.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Listed {
    /// What its buttons send.
    pub id: String,
    /// What it is called.
    pub name: String,
    /// The address of a member.
    pub email: String,
    /// The name of a role.
    pub role: &'static str,
    /// The time that the list tells.
    pub at: Option<Moment>,
    /// Whether it is the visitor's own.
    pub is_marked: bool,
}

/// An API key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct KeyRow {
    /// Its id.
    pub id: String,
    /// Its name.
    pub name: String,
    /// The names of its scopes.
    pub scopes: Vec<&'static str>,
    /// The showtimes and the addresses that it names.
    pub bounds: Vec<String>,
    /// When it ends.
    pub ends_at: Moment,
    /// About when it was last used.
    pub used_at: Option<Moment>,
}

/// An entry in the log of a house.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AuditEntryRow {
    /// When.
    pub at: Moment,
    /// `person`, `key` or `operator`.
    pub actor: &'static str,
    /// Their name.
    pub name: String,
    /// What, as one word. One without a text is shown as it is.
    pub action: String,
    /// A name or a number, and perhaps a role.
    pub detail: Vec<String>,
    /// The first of the things that it was done to, each with the address of its page.
    pub subjects: Vec<(String, Option<String>)>,
    /// How many more there are.
    pub more: u64,
    /// `false` if the outcome is unknown.
    pub is_done: bool,
}

/// A house, as operators see it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrganisationRow {
    /// Its id.
    pub id: String,
    /// Its name.
    pub name: String,
    /// How many members it has.
    pub members: u64,
    /// Whether it is closed.
    pub is_closed: bool,
}

/// What a sale asks of those who take part.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EntryRequirements {
    /// `anybody`, `confirmed`, `invited`, `provider` or `shop`.
    pub admits: &'static str,
    /// What that provider is called.
    pub provider: String,
    /// Whether their device has to do some work.
    pub needs_work: bool,
}

/// The member who looks at a page of their house.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct CurrentMember {
    /// Their name and their role, unless they came by a link of an operator.
    pub who: Option<(String, &'static str)>,
    /// The names of their scopes. Pages offer nothing else.
    pub scopes: Vec<&'static str>,
}

impl IdentityPage {
    /// Its template.
    pub(crate) const fn template(&self) -> &'static str {
        match self.topic {
            Topic::Step { .. } => "people/step.html",
            Topic::SignIn { .. } => "people/sign-in.html",
            Topic::Verify { .. } => "people/verify.html",
            Topic::Account(_) => "people/account.html",
            Topic::Factor { .. } | Topic::Authenticator { .. } | Topic::Recovery { .. } => "people/factor.html",
            Topic::Work { .. } => "people/work.html",
            Topic::Team { .. } => "people/team.html",
            Topic::Keys { .. } => "people/keys.html",
            Topic::Log { .. } => "people/log.html",
            Topic::Privacy { .. } => "people/privacy.html",
            Topic::Gate { .. } => "people/gate.html",
            Topic::Entry { .. } => "people/entry.html",
            Topic::Organisations { .. } => "people/organisations.html",
        }
    }
}
