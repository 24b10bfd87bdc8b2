//! Messages for fixed limits, which waiting never lifts: each gives the number and the remedy.

use vestibule_engine::{Refusal, fixed_limit};
use vestibule_notifications::ENDPOINTS_MAX;

/// The name under which the gateway itself refuses another webhook endpoint.
pub(crate) const ENDPOINTS: &str = "endpoints";
/// The limit that follows from the 16 bits that an entry code has for its generation.
const ENTRY_CODES: &str = "entry codes of the order";

/// The message for each name in [`Refusal::AtCapacity`]. `{max}` stands for the limit.
const MESSAGES: &[(&str, &str)] = &[
    ("API keys", "an organisation can have at most {max} API keys: delete one"),
    ("accounts", "a shard can store at most {max} accounts: continue as a guest, and tell the operator"),
    ("amounts of the order", "an order can receive at most {max} minor units: settle this payment outside the order"),
    ("blocks", "a showtime can have at most {max} blocks: release one, or block more seats at once"),
    ("bytes of a key", "a public key can have at most {max} bytes: use a shorter key"),
    ("bytes of a passkey", "a passkey's public key can have at most {max} bytes: use another authenticator"),
    ("changes of prices", "a showtime's prices can change at most {max} times: replace the showtime to set others"),
    ("contacts", "a shard can notify at most {max} waiting buyers: poll the queue ticket instead"),
    ("corrections of the invoice", "an invoice's address can be corrected at most {max} times: contact the organiser"),
    ("counter entries of the order", "an order can have at most {max} counter entries: refund it and sell again"),
    ("currencies of the order", "an order can receive at most {max} foreign currencies: pay in its own currency"),
    ("dates of the tour", "a tour can have at most {max} dates: sell the others as another tour"),
    ("doors", "a showtime can have at most {max} doors: use the name of an existing door"),
    ("drafts", "an organisation can have at most {max} drafts: publish or delete one"),
    (ENDPOINTS, "an organisation can have at most {max} webhook endpoints: remove one"),
    ("entries of the waitlist", "a waitlist can have at most {max} entries: choose another showtime"),
    (ENTRY_CODES, "a ticket can have at most {max} entry codes, and restores skip some: refund it and sell again"),
    ("events", "a cluster can have at most {max} events: delete an unused one"),
    ("exclusions of the tour", "a tour can have at most {max} exclusions: refund further orders one by one"),
    ("former ticket types", "ticket types can be renamed at most {max} times once they are sold: add another type"),
    ("former selves of the account", "an account can take over at most {max} guests per shard: sign in before buying"),
    ("invitation codes", "a showtime can have at most {max} invitation codes: add fewer, or use the existing ones"),
    ("invitations", "an organisation can have at most {max} open invitations: revoke one"),
    ("issuers", "a cluster can have at most {max} public URLs: use an existing one"),
    (
        "lines of the order",
        "an order can have at most {max} tickets, exchanged ones included: refund it and sell again",
    ),
    ("links of the order", "an order's ticket link can be renewed at most {max} times: keep the current link"),
    ("members", "an organisation can have at most {max} members: remove one"),
    ("messages to entrants", "a ballot can send at most {max} messages: post an announcement on its page instead"),
    ("messages to ticket holders", "a showtime can send at most {max} messages: write to the guest list yourself"),
    ("nodes", "a cluster can register at most {max} nodes, removed ones included: restore a backup into a new one"),
    (
        "orders of the buyer",
        "a buyer can place at most {max} more orders than the showtime's seat limit: pay an open order, or contact \
         the organiser",
    ),
    ("organisations", "a cluster can have at most {max} organisations: use another cluster"),
    ("passkeys of the account", "an account can have at most {max} passkeys: remove one"),
    ("payments of the order", "an order can have at most {max} payments: settle this payment outside the order"),
    ("people who have passed a gate", "a shard can admit at most {max} people to restricted sales: use another shard"),
    ("pictures", "a shard can store at most {max} bytes of pictures: remove one, or tell the operator"),
    ("pictures of the organisation", "an organisation can store at most {max} bytes of pictures per shard: remove one"),
    ("promo codes", "a showtime can have at most {max} promo codes, ended ones included: change an existing one"),
    ("receipts of the order", "an order can have at most {max} receipts and credit notes: refund whole tickets"),
    ("recovery codes", "an account can have at most {max} recovery codes: send fewer"),
    ("refunds of the order", "an order can have at most {max} refunds: pay the rest back outside the order"),
    ("roles of the user", "a user can have at most {max} roles: revoke one"),
    ("rooms", "a cluster can have at most {max} rooms: delete one"),
    ("rooms of the organisation", "an organisation can have at most {max} rooms: delete one"),
    ("rounds of the tour", "a tour can have at most {max} rounds: reschedule one that has not opened"),
    ("scanners", "an organisation can have at most {max} paired scanners: remove one"),
    (
        "settings of the organisation",
        "an organisation can store at most {max} email wordings and other settings, of 128 KiB in total: reset or \
         shorten a wording",
    ),
    ("showtimes", "a cluster can have at most {max} showtimes and drafts, and a shard fewer: delete unused drafts"),
    (
        "showtimes of all groups",
        "a shard can have at most {max} showtimes, and none has enough room: ask the operator to add shards with `vestibule ctl groups`",
    ),
    (
        "showtimes of the replaced sale's group",
        "a replacement stays in the old sale's shard, which can have at most {max} showtimes and is full: delete unused drafts",
    ),
    (
        "showtimes of the tour's group",
        "a tour stays in one shard, which can have at most {max} showtimes and is full: sell these dates as another tour",
    ),
    ("sign-ins of the account", "an account can have at most {max} external sign-ins: remove one"),
    ("sinks", "a shard can have at most {max} sinks: remove an unused one"),
    ("subjects", "one action can cover at most {max} resources: select fewer"),
    ("texts of a profile", "a profile can have at most {max} texts: clear one"),
    ("token keys", "a cluster can have at most {max} token keys: retire one"),
    ("tours", "a cluster can have at most {max} tours: use another cluster"),
    ("transactions of the order", "an order can have at most {max} transactions: settle the rest outside the order"),
    ("unmatched credits", "a cluster can store at most {max} unmatched credits: delete some that are closed"),
    (
        "unmatched credits of the organisation",
        "an organisation can have at most {max} unmatched credits: match, return or dismiss some",
    ),
    ("unmatched payments", "a cluster can list at most {max} unmatched payments: compare the rest by hand"),
    ("unsubscribed addresses", "a cluster can record at most {max} unsubscriptions: contact the organiser"),
    ("users", "a cluster can have at most {max} users: use another cluster"),
    ("venues", "a cluster can have at most {max} venues: use an existing one"),
    ("versions of the seat map", "a venue's seat map can have at most {max} versions: create a new venue"),
    ("versions of the tax terms", "a showtime's tax terms can have at most {max} versions: keep the current ones"),
];

/// A fixed limit that a request has reached.
pub(crate) struct FixedLimit {
    pub(crate) max: u64,
    template: &'static str,
}

impl FixedLimit {
    /// `None` for other refusals, including those for limits that free themselves as time passes.
    pub(crate) fn of(refusal: &Refusal) -> Option<Self> {
        let Refusal::AtCapacity { what } = refusal else { return None };
        let &(_, template) = MESSAGES.iter().find(|(name, _)| *name == what.as_str())?;
        let max = match what.as_str() {
            ENDPOINTS => ENDPOINTS_MAX as u64,
            ENTRY_CODES => u16::MAX.into(),
            other => fixed_limit(other)?,
        };
        Some(Self { max, template })
    }

    pub(crate) fn message(&self) -> String {
        self.template.replace("{max}", &self.max.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    /// The limits that free themselves, for which 503 is right.
    const TEMPORARY: [&str; 5] =
        ["erasures under way", "groups for hot sales", "parked deliveries", "unfinished jobs", "ways to sign in"];

    /// The names of the limits in the source files below `folder`.
    fn limit_names(folder: &Path) -> Vec<String> {
        let mut names = Vec::new();
        for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            if path.is_dir() {
                names.extend(limit_names(&path));
                continue;
            }
            let source = std::fs::read_to_string(&path).unwrap_or_default();
            let uses = ["AtCapacity { what:", "check_capacity("].into_iter().flat_map(|it| source.split(it).skip(1));
            let literals = uses.filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next());
            names.extend(literals.map(str::to_owned));
        }
        names
    }

    #[test]
    fn every_limit_of_the_engine_is_temporary_or_has_a_number_and_a_remedy() {
        let engine = Path::new(env!("CARGO_MANIFEST_DIR")).join("../engine/src");
        let mut names = ["directory", "identity_store", "protocol/identity", "shard"]
            .map(|folder| limit_names(&engine.join(folder)))
            .concat();
        assert!(names.len() > 40, "{names:?}");
        // The table of values also has the names that reach a refusal through a variable.
        let table = std::fs::read_to_string(engine.join("limits.rs")).unwrap();
        names.extend(table.split('"').skip(1).step_by(2).map(str::to_owned));
        for what in names.into_iter().chain(MESSAGES.iter().map(|(name, _)| (*name).to_owned())) {
            let limit = FixedLimit::of(&Refusal::AtCapacity { what: what.clone() });
            assert_eq!(limit.is_none(), TEMPORARY.contains(&what.as_str()), "{what}");
            if let Some(limit) = limit {
                let message = limit.message();
                assert!(message.contains(&limit.max.to_string()) && message.contains(": "), "{message}");
            }
        }
    }
}
