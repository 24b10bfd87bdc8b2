//! The cluster's level, which says what every node and gateway supports.

use super::error::ServiceError;
use std::sync::atomic::{AtomicU32, Ordering};
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{GetLevel, LEVEL_MAX, LEVEL_SERVED_MIN, Level};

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
    /// A round can have a cap.
    RoundCaps,
    /// A new address or a reset replaces an order's entry codes, and emails the new ones.
    Reissue,
    /// The directory deals with a member's API keys when it removes the member.
    KeyOwners,
    /// All gateways accept channel codes that do not contain the channel's name.
    UnnamedChannelCodes,
    /// Admins can be told that a room has ended.
    EndedRoomNotices,
    /// The engine merges a change of settings or of a profile, and refuses one that would overwrite somebody else's.
    SettingsPatches,
    /// The directory stores unmatched credits, and a line can be booked beside an equal manual transfer.
    UnmatchedCredits,
    /// An unconfirmed account can ask for another address.
    AddressCorrection,
    /// The directory stores how many buyers a sale or a draft expects.
    ExpectedBuyers,
    /// A seat map can have the outlines of its stage and its standing areas.
    PlanShapes,
    /// The directory refuses to give an organisation the name of another one.
    UniqueOrganisationNames,
    /// A tour can collect signals, exclude people and give turns back.
    Review,
}

impl Feature {
    fn first_level(self) -> Level {
        match self {
            Self::Reissue
            | Self::KeyOwners
            | Self::UnmatchedCredits
            | Self::UnnamedChannelCodes
            | Self::EndedRoomNotices
            | Self::AddressCorrection
            | Self::PlanShapes
            | Self::UniqueOrganisationNames
            | Self::RoundCaps
            | Self::Review
            | Self::ExpectedBuyers
            | Self::SettingsPatches => 7,
        }
    }
}

impl ClusterLevel {
    pub(crate) fn new(cluster: ClusterCalls) -> Self {
        Self { cluster, known: AtomicU32::new(LEVEL_SERVED_MIN) }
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

    /// Whether the cluster is known to have reached this program's highest level. It then refuses older nodes.
    pub(crate) fn is_newest(&self) -> bool {
        self.known.load(Ordering::Relaxed) >= LEVEL_MAX
    }

    /// Asks the directory, unless the cluster has already reached this program's highest level.
    pub(crate) async fn refresh(&self) -> Result<(), ServiceError> {
        if self.is_newest() {
            return Ok(());
        }
        self.known.fetch_max(self.cluster.ask(GetLevel, Consistency::AppliedMin(0)).await?, Ordering::Relaxed);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::Rules;

    #[test]
    fn features_begin_with_their_rules() {
        for level in LEVEL_SERVED_MIN..=LEVEL_MAX {
            let rules = Rules::at(level);
            let features = [
                (Feature::Reissue, rules.reissues_tickets),
                (Feature::KeyOwners, rules.ties_keys_to_members),
                (Feature::AddressCorrection, rules.corrects_unconfirmed_addresses),
                (Feature::Review, rules.records_place_history),
                (Feature::PlanShapes, rules.plans_have_shapes),
                (Feature::ExpectedBuyers, rules.spreads_by_demand),
                (Feature::UniqueOrganisationNames, rules.has_unique_organisation_names),
            ];
            for (feature, has_rule) in features {
                assert_eq!(level >= feature.first_level(), has_rule, "{feature:?} at level {level}");
            }
        }
    }
}
