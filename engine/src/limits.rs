//! The values of the fixed limits that [`Refusal::AtCapacity`](crate::Refusal::AtCapacity) names. The refusal itself
//! cannot carry them, because its text is replicated.

use crate::bounds::Bounds;
use crate::identity_store::{account_store, changes, credits, restore, roster};
use crate::shard::identity::{gates, guest_merge};
use crate::shard::{orders, seat_state};

/// The value of the limit on `what`. `None` if the name is unknown, or if the limit frees itself as time passes.
pub fn fixed_limit(what: &str) -> Option<u64> {
    let bounds = Bounds::PRODUCTION;
    let max = match what {
        "scanners" => roster::SCANNERS_MAX,
        "API keys" => roster::API_KEYS_MAX,
        "accounts" => account_store::ACCOUNTS_MAX,
        "amounts of the order" => return Some(orders::CAPTURED_MAX.unsigned_abs()),
        "blocks" => seat_state::BLOCKS_MAX,
        "bytes of a key" => roster::PUBLIC_KEY_LEN_MAX,
        "bytes of a passkey" => changes::PASSKEY_LEN_MAX,
        "changes of prices" => crate::PRICE_CHANGES_MAX,
        "contacts" => bounds.contacts_max,
        "corrections of the invoice" => return Some(crate::INVOICE_CORRECTIONS_MAX.into()),
        "counter entries of the order" => crate::COUNTER_ENTRIES_MAX,
        "currencies of the order" => orders::FOREIGN_MAX,
        "doors" => crate::DOORS_MAX,
        "dates of the tour" => crate::TOUR_DATES_MAX,
        "rounds of the tour" => crate::TOUR_ROUNDS_MAX,
        "tours" => bounds.showtimes_max,
        "drafts" => bounds.drafts_max,
        "entries of the waitlist" => bounds.waitlist_len_max,
        "former ticket types" => crate::FORMER_TICKET_TYPES_MAX,
        "events" => bounds.events_max,
        "exclusions of the tour" => crate::EXCLUSIONS_MAX,
        "former selves of the account" => guest_merge::MERGED_GUESTS_MAX,
        "invitation codes" => gates::CODES_MAX,
        "invitations" => roster::INVITATIONS_MAX,
        "issuers" => roster::RETAINED_MAX,
        "lines of the order" => crate::ORDER_LINES_MAX,
        "links of the order" => crate::LINK_RENEWALS_MAX.into(),
        "members" => roster::MEMBERS_MAX,
        "unsubscribed addresses" => crate::identity_store::suppression::SUPPRESSIONS_MAX,
        "messages to ticket holders" | "messages to entrants" => crate::MESSAGES_MAX,
        "nodes" => bounds.nodes_max,
        // This many beyond the sale's seat limit per buyer.
        "orders of the buyer" => bounds.spare_orders_max,
        "organisations" => bounds.organisations_max,
        "passkeys of the account" => crate::PASSKEYS_MAX,
        "payments of the order" | "refunds of the order" => return Some(bounds.successes_max),
        "people who have passed a gate" => gates::PASSED_MAX,
        "pictures" => bounds.pictures_len_max,
        "pictures of the organisation" => bounds.organisation_pictures_len_max,
        "promo codes" => crate::PROMO_CODES_MAX,
        "receipts of the order" => crate::RECEIPTS_MAX,
        "recovery codes" => changes::RECOVERY_MAX,
        "roles of the user" => bounds.roles_max,
        "rooms" => bounds.rooms_max,
        "rooms of the organisation" => bounds.organisation_rooms_max,
        "settings of the organisation" => crate::SETTINGS_MAX,
        "showtimes" => bounds.showtimes_max,
        "showtimes of all groups" | "showtimes of the replaced sale's group" | "showtimes of the tour's group" => {
            bounds.group_showtimes_max
        }
        "sign-ins of the account" => changes::LOGINS_MAX,
        "sinks" => crate::group_state::SINKS_MAX,
        "subjects" => crate::SUBJECTS_MAX,
        "texts of a profile" => crate::PROFILE_TEXTS_MAX,
        "token keys" => crate::directory::keys::KEYS_MAX,
        "transactions of the order" => bounds.transactions_max,
        "unmatched credits" => credits::CREDITS_MAX,
        "unmatched credits of the organisation" => credits::OPEN_CREDITS_MAX,
        "unmatched payments" => restore::UNMATCHED_PAYMENTS_MAX,
        "users" => bounds.users_max,
        "venues" => bounds.venues_max,
        "versions of the seat map" => return Some(bounds.seat_map_versions_max.into()),
        "versions of the tax terms" => crate::TAX_VERSIONS_MAX,
        _ => return None,
    };
    Some(max as u64)
}
