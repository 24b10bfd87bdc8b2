//! The list of what a copy or a replacement does not keep. It keeps everything else, and the review step shows this list.

use super::date_settings::DateSettings;
use super::origin::{Origin, Target};
use crate::services::pricing::promo_codes::for_other_types;
use vestibule_engine::{PromoCode, PromoEffect, SettingValue};

/// Something that a new performance does not get from another.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Exclusion {
    /// Personal access codes and the codes of holds, which were given out for the original. No setting contains them.
    IssuedCodes,
    /// The uses of codes and quotas.
    Uses,
    /// Places in the queue and on the waiting list.
    Places,
    EndedPromoCodes,
    /// Phases that have begun, and were not recorded.
    UnrecordedPhases,
    /// In a tour, the rounds decide who may buy.
    Access,
    /// Holds and the sizes of standing areas, which mean the same only on one seating plan.
    Holds,
    /// Amounts in another currency, and bank transfers.
    Amounts,
    /// Whatever names a price band or a ticket type that the new performance lacks.
    MissingItems,
}

impl Exclusion {
    const ALL: [Self; 9] = [
        Self::IssuedCodes,
        Self::Uses,
        Self::Places,
        Self::EndedPromoCodes,
        Self::UnrecordedPhases,
        Self::Access,
        Self::Holds,
        Self::Amounts,
        Self::MissingItems,
    ];

    /// The exclusions that concern this new performance.
    pub(super) fn list(source: &DateSettings, origin: Origin, target: &Target<'_>) -> Vec<Self> {
        let is_copy = !origin.is_replaced();
        let lacks_type = |promo: &PromoCode| for_other_types(promo, &source.types(), target.types).is_none();
        let applies = |exclusion: &Self| match exclusion {
            Self::IssuedCodes | Self::Uses => is_copy,
            Self::Places => !is_copy,
            Self::EndedPromoCodes => source.codes.iter().any(|it| source.has_ended(&it.promo)),
            Self::UnrecordedPhases => is_copy && source.may_lack_past_phases(),
            Self::Access => target.is_in_tour,
            Self::Holds => (source.record.venue, source.record.seat_map_version) != target.plan,
            Self::Amounts => Some(source.currency) != target.currency(),
            Self::MissingItems => {
                source.layout.map.categories.iter().any(|it| target.map.category_id(&it.name).is_none())
                    || source.codes.iter().any(|it| !source.has_ended(&it.promo) && lacks_type(&it.promo))
            }
        };
        Self::ALL.into_iter().filter(applies).collect()
    }

    /// Whether this leaves out a whole setting.
    pub(super) const fn covers(self, value: &SettingValue) -> bool {
        use SettingValue as V;
        match self {
            Self::Access => {
                matches!(
                    value,
                    V::Admits(_) | V::NeedsWork(_) | V::SharedCode(_) | V::SharedCodeOrdersMax(_) | V::Message(_)
                )
            }
            Self::Amounts => matches!(value, V::TransfersUntil(_) | V::TransferDays(_)),
            _ => false,
        }
    }

    /// Whether this leaves out a promo code of `source`.
    pub(super) fn covers_promo_code(self, source: &DateSettings, promo: &PromoCode) -> bool {
        match self {
            Self::EndedPromoCodes => source.has_ended(promo),
            Self::Amounts => matches!(promo.effect, PromoEffect::Amount(_)),
            _ => false,
        }
    }

    /// The end of the key of its text.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::IssuedCodes => "issued-codes",
            Self::Uses => "uses",
            Self::Places => "places",
            Self::EndedPromoCodes => "ended-promo-codes",
            Self::UnrecordedPhases => "unrecorded-phases",
            Self::Access => "access",
            Self::Holds => "holds",
            Self::Amounts => "amounts",
            Self::MissingItems => "missing-items",
        }
    }
}
