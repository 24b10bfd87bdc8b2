//! The cluster's level, which says what every node and gateway supports.

use super::error::ServiceError;
use std::sync::atomic::{AtomicU32, Ordering};
use vestibule_cluster::{CallError, ClusterCalls};
use vestibule_engine::{LEVEL_MAX, Level};

/// The gateway's only source for the directory's level. A level never decreases, so the highest one seen is cached.
///
/// Shards are raised a moment after the directory, so one may still reject a supported command as `Upgrading`.
pub(crate) struct ClusterLevel {
    cluster: ClusterCalls,
    known: AtomicU32,
}

/// Something that the gateway may use only from a certain level on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Feature {
    /// All gateways accept the token issuers that the directory lists.
    TokenIssuers,
    AddressLimit,
    OperatorKey,
    Ed25519Cookies,
    HoldWithLatestTicket,
    Counter,
    /// Ticket types and promo codes.
    Pricing,
    Receipts,
    /// Erasure finds every spelling of an address, and its mentions in order histories.
    ErasureOfMentions,
    /// The limit per email address also applies when an order's address changes.
    LimitOnChangedAddress,
    Jobs,
    /// The command that carries an order's options, such as its language and marketing consent.
    CreateOrder,
    RoomOptions,
    HmacCookies,
    /// A replacement shares the quotas and access codes of the sale that it replaces.
    SharedReplacements,
    /// A type can say whether it is a tier.
    TierChoices,
    /// One command moves an opening and its phases, and a postponed showtime can get its venue's plan.
    Timetables,
    /// All gateways can run a change that is split into batches.
    Batches,
    /// Access codes can be released and revoked, and a sale can have a shared one.
    AccessCodes,
    /// The counter records reductions, so that an organisation can limit them.
    Reductions,
    /// The audit log can take an entry for each reading of entry codes.
    AuditedReads,
    Tours,
    PassTerms,
    /// A new address or a reset replaces an order's entry codes, and emails the new ones.
    Reissue,
    /// The directory deals with a member's API keys when it removes the member.
    KeyOwners,
    /// All gateways accept channel codes that do not contain the channel's name.
    UnnamedChannelCodes,
    /// Admins can be told that a room has ended.
    EndedRoomNotices,
}

impl Feature {
    fn first_level(self) -> Level {
        match self {
            Self::TokenIssuers | Self::AddressLimit | Self::OperatorKey | Self::Ed25519Cookies => 3,
            Self::HoldWithLatestTicket
            | Self::Counter
            | Self::Pricing
            | Self::Receipts
            | Self::ErasureOfMentions
            | Self::LimitOnChangedAddress => 4,
            Self::Jobs | Self::CreateOrder | Self::RoomOptions | Self::HmacCookies => 5,
            Self::SharedReplacements
            | Self::TierChoices
            | Self::Timetables
            | Self::Batches
            | Self::AccessCodes
            | Self::Reductions
            | Self::AuditedReads
            | Self::Tours
            | Self::PassTerms => 6,
            Self::Reissue | Self::KeyOwners | Self::UnnamedChannelCodes | Self::EndedRoomNotices => 7,
        }
    }
}

impl ClusterLevel {
    pub(crate) fn new(cluster: ClusterCalls) -> Self {
        Self { cluster, known: AtomicU32::new(1) }
    }

    /// Never waits, and may lag. Use it only where the older way loses nothing.
    pub(crate) fn is_known_to_support(&self, feature: Feature) -> bool {
        self.known.load(Ordering::Relaxed) >= feature.first_level()
    }

    /// Asks the directory only while the known level is too low. A failed query is an error, not an old cluster.
    pub(crate) async fn supports(&self, feature: Feature) -> Result<bool, ServiceError> {
        if !self.is_known_to_support(feature) {
            self.refresh().await?;
        }
        Ok(self.is_known_to_support(feature))
    }

    /// Fails with `Upgrading` unless the cluster supports the feature.
    pub(crate) async fn require(&self, feature: Feature) -> Result<(), ServiceError> {
        if self.supports(feature).await? { Ok(()) } else { Err(CallError::Upgrading.into()) }
    }

    /// Asks the directory, unless the cluster has already reached this program's highest level.
    pub(crate) async fn refresh(&self) -> Result<(), ServiceError> {
        if self.known.load(Ordering::Relaxed) >= LEVEL_MAX {
            return Ok(());
        }
        // The nodes of the first releases do not know the query.
        if let Some(level) = self.cluster.level().await? {
            self.known.fetch_max(level, Ordering::Relaxed);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::Rules;

    #[test]
    fn features_begin_with_their_rules() {
        for level in 1..=LEVEL_MAX {
            let rules = Rules::at(level);
            let features = [
                (Feature::AccessCodes, rules.moves_unused_codes),
                (Feature::Reductions, rules.details_counter_entries),
                (Feature::AuditedReads, rules.limits_logged_reads),
                (Feature::Ed25519Cookies, rules.signs_cookies_with_ed25519),
                (Feature::ErasureOfMentions, rules.erases_mentions),
                (Feature::LimitOnChangedAddress, rules.limits_changed_addresses),
                (Feature::Jobs, rules.stores_jobs),
                (Feature::Reissue, rules.reissues_tickets),
                (Feature::KeyOwners, rules.ties_keys_to_members),
            ];
            for (feature, has_rule) in features {
                assert_eq!(level >= feature.first_level(), has_rule, "{feature:?} at level {level}");
            }
        }
    }
}
