//! Identity pages: accounts, teams and sale entry rules.

use super::{EntryRequirements, Forms, LiveTerms, Moment, PageView, Show};
use serde::Serialize;
use std::collections::BTreeMap;

/// An identity page. Its forms post to the page's own URL.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct IdentityPage {
    /// The page's content.
    #[serde(flatten)]
    pub topic: Topic,
    /// The form fields. An error for the key `page` is shown above all fields.
    pub forms: Forms,
    /// The query string for links to other steps, such as `?next=%2Ftickets`. May be empty.
    pub onward: String,
}

impl PageView for IdentityPage {
    fn template(&self) -> &'static str {
        match self.topic {
            Topic::Step { .. } | Topic::CloseUnpaid { .. } => "identity/step.html",
            Topic::SignIn { .. } => "identity/sign-in.html",
            Topic::Verify { .. } => "identity/verify.html",
            Topic::Account(_) => "identity/account.html",
            Topic::Factor { .. } | Topic::Authenticator { .. } | Topic::Recovery { .. } => {
                "identity/second-factor.html"
            }
            Topic::Work { .. } => "identity/choose-organisation.html",
            Topic::Team { .. } => "identity/team.html",
            Topic::Keys { .. } => "identity/api-keys.html",
            Topic::Log { .. } => "identity/audit-log.html",
            Topic::Privacy { .. } => "identity/privacy.html",
            Topic::Gate { .. } => "identity/eligibility.html",
            Topic::Entry { .. } => "identity/entry.html",
            Topic::Organisations { .. } => "identity/organisations.html",
        }
    }

    fn has_queue_banner(&self) -> bool {
        true
    }
}

/// The content of an [`IdentityPage`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "topic", rename_all = "snake_case")]
pub enum Topic {
    /// A headline, a sentence and at most one short form. Uses the form values `email`, `house`, `role`, `program` and
    /// `url`.
    Step {
        /// A step defined in `identity/step.html`.
        step: &'static str,
    },
    /// The question whether to close an account that has unpaid orders.
    #[serde(rename = "close-unpaid")]
    CloseUnpaid {
        /// The path of each order, by its number.
        orders: BTreeMap<String, String>,
    },
    /// The sign-in page with all methods.
    SignIn {
        /// The WebAuthn challenge for a passkey.
        challenge: String,
        providers: Vec<ProviderOption>,
    },
    /// The second-factor or reauthentication prompt. An account without a second factor is asked for its password.
    Verify {
        /// Whether the account has a second factor.
        has_factor: bool,
        /// Whether the account has a TOTP authenticator.
        has_app: bool,
        has_password: bool,
        /// The WebAuthn challenge, if the account has a passkey.
        challenge: Option<String>,
    },
    Account(Box<AccountView>),
    /// Initial second-factor enrolment for staff.
    Factor {
        passkey: NewPasskey,
    },
    Authenticator {
        /// The `otpauth` URI.
        address: String,
        secret: String,
    },
    /// New recovery codes. The form value `url` is the next page.
    Recovery {
        codes: Vec<String>,
    },
    /// The organisation picker, for a user who belongs to several organisations.
    Work {
        /// The organisations, with the user's role in each.
        organisations: Vec<Listed>,
    },
    Team {
        /// The members, sorted by name.
        members: Vec<Listed>,
        /// Pending invitations with their expiry times.
        invitations: Vec<Listed>,
        roles: Vec<RoleOption>,
    },
    Keys {
        /// The keys with their expiry times.
        keys: Vec<KeyRow>,
        /// The available scopes.
        scopes: Vec<ScopeOption>,
        made: Option<CreatedKey>,
        /// The ids of the keys that a restore has suspended.
        suspended_keys: Vec<String>,
    },
    Log {
        /// The entries, newest first.
        audit_entries: Vec<AuditEntryRow>,
        /// The URL of the next page.
        older: Option<String>,
        time_zone: String,
        /// The page's URL with its filter, ready for one more parameter.
        url: String,
    },
    /// An organisation's data retention and erasure page.
    Privacy {
        /// Whether to ask for confirmation before erasing the submitted address.
        asks: bool,
        /// The numbers of the person's orders. `None` if they could not be listed.
        order_numbers: Option<Vec<String>>,
        /// The person's records other than orders.
        records: Vec<AddressRecord>,
        /// Addresses that differ from the person's only by a subaddress, and are not erased.
        related_addresses: Vec<String>,
    },
    /// The organiser's page for a sale's entry rules.
    Gate {
        show: Show,
        providers: Vec<ProviderOption>,
        /// How many invitation codes there are.
        codes: u64,
        /// How many of them were used.
        used: u64,
        /// The newly generated codes.
        made: Vec<String>,
        /// How many codes were just imported.
        imported_count: Option<u32>,
        /// This site's URL, for absolute links and commands.
        site_url: String,
    },
    /// The page on which a buyer meets a sale's entry requirements.
    Entry {
        show: Show,
        /// The entry requirements.
        asks: EntryRequirements,
        /// A step that the buyer must first complete on another page: `sign-in`, `confirm`, `provider`, `link` or
        /// `shop`. The form value `url` links to that page.
        lacks: Option<&'static str>,
        /// The proof-of-work challenge, as JSON.
        challenge: Option<String>,
        terms: Option<Box<LiveTerms>>,
        /// Whether the page follows changes of the entry rule.
        follows_entry: bool,
    },
    /// The list of all organisations, for operators.
    Organisations {
        /// The organisations, sorted by name.
        organisations: Vec<OrganisationRow>,
    },
}

/// An account, as its owner sees it. Its forms have `name`, `language`, `reminders` and `messages`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct AccountView {
    pub email: Option<String>,
    pub is_confirmed: bool,
    /// A new email address that is awaiting confirmation.
    pub new_email: Option<String>,
    pub has_password: bool,
    /// Whether the account has a TOTP authenticator.
    pub has_app: bool,
    /// How many recovery codes are left.
    pub recovery: u64,
    /// The user's organisations, with the role in each.
    pub organisations: Vec<Listed>,
    /// The passkeys with their creation times.
    pub passkeys: Vec<Listed>,
    /// The options for registering another passkey. `None` if the user must reauthenticate before changing sign-in
    /// methods.
    pub passkey: Option<NewPasskey>,
    /// All identity providers. Linked ones are marked.
    pub providers: Vec<Listed>,
    /// The sessions with their last use. The current session is marked.
    pub sessions: Vec<Listed>,
}

/// The WebAuthn options for registering a passkey.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct NewPasskey {
    /// The challenge, as base64url.
    pub challenge: String,
    /// The user handle, as base64url.
    pub user: String,
    /// The account name that the device displays.
    pub name: String,
}

/// A list row: an organisation, member, invitation, passkey, provider or session.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Listed {
    /// The id that the row's buttons submit.
    pub id: String,
    pub name: String,
    pub email: String,
    pub role: &'static str,
    /// The time shown in the row.
    pub at: Option<Moment>,
    /// Whether the row is marked as the visitor's own, such as the current session or a linked provider.
    pub is_marked: bool,
    /// The API keys and scanners that a member has created.
    pub key_names: Vec<String>,
}

/// An API key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct KeyRow {
    /// Why an admin must confirm or remove the key, as the suffix of a `keys-owner-` Fluent key.
    pub review: Option<&'static str>,
    pub id: String,
    pub name: String,
    pub scopes: Vec<&'static str>,
    /// The showtime ids and redirect URIs that the key is restricted to.
    pub bounds: Vec<String>,
    /// The expiry time.
    pub ends_at: Moment,
    /// The approximate time of last use.
    pub used_at: Option<Moment>,
}

/// An audit log entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AuditEntryRow {
    pub at: Moment,
    /// `person`, `key` or `operator`.
    pub actor: &'static str,
    pub name: String,
    /// The action's identifier, shown as is if it has no translation.
    pub action: String,
    /// The details of the action: a name or number, and optionally a role.
    pub detail: Vec<String>,
    /// The first few affected resources.
    pub subjects: Vec<AuditSubject>,
    /// The number of further affected resources.
    pub more: u64,
    /// `false` if the outcome is unknown.
    pub is_done: bool,
    pub changes: Vec<AuditChange>,
}

/// An organisation in the operators' list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrganisationRow {
    pub id: String,
    pub name: String,
    /// How many members it has.
    pub members: u64,
    pub is_closed: bool,
}

/// An amount, or a value before and after an action. Values are formatted, and empty if not set.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct AuditChange {
    /// The identifier of the field, such as `price`.
    pub field: String,
    /// Whether the field has a translated name.
    pub is_known: bool,
    /// The item that the field belongs to, such as a price band.
    pub label: String,
    /// The previous value.
    pub before: String,
    /// The new value, or the amount.
    pub after: String,
}

/// A record that is stored under an email address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", content = "show", rename_all = "snake_case")]
pub enum AddressRecord {
    /// A waitlist entry for this showtime.
    Entry(Show),
    /// A ticket for this showtime that was sent to the address.
    Transfer(Show),
}

/// An identity provider to choose.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ProviderOption {
    /// The name in URLs and form values.
    pub name: String,
    pub label: String,
}

/// A role to choose, with the scopes that it grants.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RoleOption {
    pub name: &'static str,
    pub scopes: Vec<&'static str>,
}

/// A scope to choose for an API key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ScopeOption {
    pub name: &'static str,
    pub is_selected: bool,
}

/// An API key that was just created.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CreatedKey {
    pub id: String,
    pub secret: String,
}

/// A resource that an audited action affected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AuditSubject {
    pub name: String,
    /// The URL of its page, if it has one.
    pub url: Option<String>,
}
