//! A showtime's settings: one view that has them all, and one command that changes any of them.

use super::patch::patchable;
use crate::{
    Admission, AreaId, AreaSize, BeaconPlan, CategoryCounts, CategoryId, EntryWindow, Fingerprint, Gate, Level, Method,
    Millis, Money, PassTerms, Patch, PromoCode, PromoEffect, PromoLimits, QueueState, ReturnTerms, Sale, SaleAudience,
    SalePatch, SalePhase, SharedCode, ShowtimeId, TaxRate, TicketTypeId, Timestamp, TourLimit, TransferPolicy,
    TransferTerms, TypeSettings, WaitlistTerms,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The terms of a waitlist whose organiser has changed only some. An offer lasts through a night or a working day.
pub const DEFAULT_WAITLIST_TERMS: WaitlistTerms =
    WaitlistTerms { offer_ttl: Millis::from_secs(12 * 60 * 60), is_open: false };

patchable! {
    /// All that an organiser chooses for a showtime, except its blocks and promo codes, which can be many.
    /// A tour's date shows the settings of the queue, the gate and the shared code of its current round.
    pub struct ShowtimeSettings => SettingValue {
        /// How buyers are admitted.
        method: Method => Method;
        /// When buyers can first join.
        prequeue_at: Option<Timestamp> => PrequeueAt;
        /// When the sale opens.
        opens_at: Option<Timestamp> => OpensAt;
        /// When the sale closes.
        closes_at: Option<Timestamp> => ClosesAt;
        /// The public randomness of a draw.
        beacon: Option<BeaconPlan> => Beacon;
        /// How many buyers are admitted a minute.
        rate_per_minute: u32 => RatePerMinute;
        /// How many buyers shop at once.
        active_max: u32 => ActiveMax;
        /// How long a called buyer has to come in.
        claim_ttl: Millis => ClaimTtl;
        /// How long an admitted buyer has to choose.
        session_ttl: Millis => SessionTtl;
        /// How long a hold lasts.
        hold_ttl: Millis => HoldTtl;
        /// How long a hold lasts with its extensions.
        hold_total_max: Millis => HoldTotalMax;
        /// How long an order waits for its payment.
        payment_ttl: Millis => PaymentTtl;
        /// The limit per hold.
        seats_per_hold_max: u32 => SeatsPerHoldMax;
        /// The limit per buyer.
        seats_per_buyer_max: u32 => SeatsPerBuyerMax;
        /// Whether the limit per buyer also applies to each email address.
        counts_addresses: bool => CountsAddresses;
        /// Whether buyers must not leave a single seat.
        prevent_orphans: bool => PreventOrphans;
        /// How many hours before the start accessible seats go on general sale.
        accessible_hours: Option<u32> => AccessibleHours;
        /// The full price of each category.
        prices: Money => Price[CategoryId];
        /// The ticket types.
        types: Vec<TypeSettings> => Types;
        /// The capacity of each standing area.
        area_capacities: u32 => AreaCapacity[AreaId];
        /// The places that staff have blocked in each standing area.
        area_blocks: u32 => AreaBlock[AreaId];
        /// Who may buy.
        admits: SaleAudience => Admits;
        /// Whether buyers must pass the bot challenge.
        needs_work: bool => NeedsWork;
        /// The shared access code.
        shared_code: Option<CodeText> => SharedCode;
        /// The maximum number of orders with the shared access code.
        shared_code_orders_max: Option<u32> => SharedCodeOrdersMax;
        /// The message to queued buyers.
        message: Option<String> => Message;
        /// The name of the current phase. It may be empty.
        phase_name: String => PhaseName;
        /// The upcoming phases, earliest first.
        phases: Vec<SalePhase> => Phases;
        /// The entry windows, earliest first.
        windows: Vec<EntryWindow> => Windows;
        /// Until when bank transfers must arrive. `None` if they are not offered.
        transfers_until: Option<Timestamp> => TransfersUntil;
        /// The days that a buyer has for a bank transfer. `None` if they are not offered.
        transfer_days: Option<u32> => TransferDays;
        /// Until when tickets can be returned. `None` if they cannot.
        returns_until: Option<Timestamp> => ReturnsUntil;
        /// Whether tickets can be returned only while somebody waits for them.
        returns_need_waitlist: bool => ReturnsNeedWaitlist;
        /// Whether the sale has a waitlist.
        waitlist: bool => Waitlist;
        /// How long a waitlist offer lasts. `None` until the waitlist has terms.
        offer_ttl: Option<Millis> => OfferTtl;
        /// Whether buyers can join the waitlist before the showtime sells out.
        is_waitlist_open: bool => IsWaitlistOpen;
        /// When passes can be sent to somebody else.
        pass_transfers: TransferPolicy => PassTransfers;
        /// How many hours before the start the entry codes are shown. `None` if they are shown at once.
        code_hours: Option<u32> => CodeHours;
        /// Whether the doors check names.
        checks_names: bool => ChecksNames;
        /// A tax rate that replaces the organisation's.
        tax_rate: Option<TaxRate> => TaxRate;
        /// The reason for that rate, which rate 0 requires.
        exemption_note: String => ExemptionNote;
    }
}

patchable! {
    /// All that an organiser chooses for a promo code.
    pub struct PromoSettings => PromoValue {
        /// What the code gives.
        effect: PromoEffect => Effect;
        /// How many orders may use it.
        uses_max: Option<u32> => UsesMax;
        /// When it ends.
        until: Option<Timestamp> => Until;
        /// How many tickets of an order it applies to.
        tickets_max: Option<u32> => TicketsMax;
        /// The ticket types that it does not apply to.
        excluded_types: BTreeSet<TicketTypeId> => ExcludedTypes;
    }
}

patchable! {
    /// The settings of one round of a tour, and those of the tour that all its rounds share.
    pub struct RoundSettings => RoundValue {
        /// The round's name.
        name: String => Name;
        /// How long a winner has to buy. `None` unless the round is a ballot.
        ballot_turn: Option<Millis> => BallotTurn;
        /// The limit per buyer across all dates.
        tour_seats_max: Option<u32> => TourSeatsMax;
        /// Whether that limit also applies to each email address.
        tour_counts_addresses: bool => TourCountsAddresses;
        /// The most that the round may sell.
        cap: Option<crate::RoundCap> => Cap;
        /// Whether the tour collects signals and cards.
        tour_has_review: bool => TourHasReview;
    }
}

/// An access code as the organiser typed it, and the fingerprint by which buyers' entries are compared.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeText {
    /// The text.
    pub text: String,
    /// See [`SharedCode::fingerprint`].
    pub fingerprint: Fingerprint,
}

/// A showtime's settings and the facts that limit their changes, all from one state. It is never stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingsView {
    /// The settings.
    pub settings: ShowtimeSettings,
    /// Only a round has these.
    pub round: Option<RoundSettings>,
    /// Whether this is a round that can be [removed](crate::TourChange::RemoveRound).
    pub is_removable: bool,
    /// Whether this belongs to a tour whose dates follow its limit, and count the uses of a promo code together.
    pub shares_tour_limits: bool,
    /// How the sale began, and then the phases that have begun, oldest first. The first has every setting that a phase can
    /// change. It is empty until a phase has begun at level 7 or later.
    pub past_phases: Vec<SalePhase>,
    /// The state of the queue.
    pub state: QueueState,
    /// The counts of each category.
    pub availability: Vec<CategoryCounts>,
    /// Whether the showtime is cancelled.
    pub is_cancelled: bool,
    /// The level of the group when it created the showtime, or 1 if that was below 6.
    pub created_at_level: Level,
    /// The version of the ticket types.
    pub types_version: u64,
    /// The tickets in paid and pending orders, for each type that has a quota, with those of replaced sales.
    pub quota_used: BTreeMap<TicketTypeId, u32>,
    /// The number of personal access codes.
    pub access_codes: u64,
    /// The number of orders that were placed with the shared access code.
    pub shared_code_orders: u32,
    /// The replaced sale under whose id the access codes are stored.
    pub code_owner: Option<ShowtimeId>,
    /// Whether the showtime has any promo codes.
    pub has_promo_codes: bool,
    /// The limits of the promo codes that have any.
    pub promo_limits: BTreeMap<String, PromoLimits>,
    /// The promo codes that staff have ended or given an end in the past, at level 7 or later.
    pub ended_promo_codes: BTreeSet<String>,
}

/// Changes settings, and returns [`Outcome::Done`](crate::Outcome::Done). All of it is applied, or nothing. Needs level 7.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeSettings {
    /// The showtime or round.
    pub showtime: ShowtimeId,
    /// The change.
    pub change: SettingsChange,
}

/// What [`ChangeSettings`] changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SettingsChange {
    /// Settings of the showtime.
    Showtime(Patch<SettingValue>),
    /// Settings of the round or its tour.
    Round(Patch<RoundValue>),
    /// Settings of an existing promo code.
    PromoCode(String, Patch<PromoValue>),
    /// Ends a promo code now, unless it is missing or has ended. A copy of the showtime does not get it.
    EndPromoCode(String),
    /// Adds a promo code. It is refused with `AlreadyExists` if the showtime has that code with other settings.
    CreatePromoCode(String, PromoSettings),
}

impl ChangeSettings {
    /// The command without the values that it expects, because a retry may have read others.
    pub(crate) fn without_expectations(&self) -> Self {
        let change = match &self.change {
            SettingsChange::Showtime(patch) => SettingsChange::Showtime(patch.without_expectations()),
            SettingsChange::Round(patch) => SettingsChange::Round(patch.without_expectations()),
            SettingsChange::PromoCode(code, patch) => {
                SettingsChange::PromoCode(code.clone(), patch.without_expectations())
            }
            SettingsChange::EndPromoCode(_) | SettingsChange::CreatePromoCode(..) => self.change.clone(),
        };
        Self { showtime: self.showtime, change }
    }
}

impl ShowtimeSettings {
    /// The settings that the queue and the holds read.
    pub fn sale(&self) -> Sale {
        Sale {
            method: self.method,
            prequeue_at: self.prequeue_at,
            opens_at: self.opens_at,
            closes_at: self.closes_at,
            admission: Admission {
                rate_per_minute: self.rate_per_minute,
                active_max: self.active_max,
                claim_ttl: self.claim_ttl,
                session_ttl: self.session_ttl,
            },
            hold_ttl: self.hold_ttl,
            hold_total_max: self.hold_total_max,
            payment_ttl: self.payment_ttl,
            seats_per_hold_max: self.seats_per_hold_max,
            seats_per_buyer_max: self.seats_per_buyer_max,
            prevent_orphans: self.prevent_orphans,
            waitlist: self.waitlist,
            beacon: self.beacon.clone(),
        }
    }

    /// Who may buy, and what they must do first.
    pub fn gate(&self) -> Gate {
        Gate { admits: self.admits.clone(), needs_work: self.needs_work }
    }

    /// The shared access code with its limit.
    pub fn shared_code(&self) -> Option<SharedCode> {
        let CodeText { text, fingerprint } = self.shared_code.clone()?;
        Some(SharedCode { text, fingerprint, orders_max: self.shared_code_orders_max })
    }

    /// The size of each standing area.
    pub fn area_sizes(&self) -> Vec<AreaSize> {
        let sizes = self.area_capacities.iter().zip(&self.area_blocks);
        sizes.map(|(&capacity, &kept_back)| AreaSize { capacity, kept_back }).collect()
    }

    /// The terms of bank transfers, if they are offered.
    pub fn transfer_terms(&self) -> Option<TransferTerms> {
        Some(TransferTerms { days: self.transfer_days?, until: self.transfers_until? })
    }

    /// The terms of returns, if they are accepted.
    pub fn return_terms(&self) -> Option<ReturnTerms> {
        Some(ReturnTerms { until: self.returns_until?, only_with_waitlist: self.returns_need_waitlist })
    }

    /// The terms of the waitlist, if it has any.
    pub fn waitlist_terms(&self) -> Option<WaitlistTerms> {
        Some(WaitlistTerms { offer_ttl: self.offer_ttl?, is_open: self.is_waitlist_open })
    }

    /// The terms of passes.
    pub const fn pass_terms(&self) -> PassTerms {
        PassTerms { transfers: self.pass_transfers, code_hours: self.code_hours, checks_names: self.checks_names }
    }

    /// The showtime's own tax rate with its exemption note.
    pub fn own_tax(&self) -> Option<(TaxRate, String)> {
        Some((self.tax_rate?, self.exemption_note.clone()))
    }
}

impl SettingValue {
    /// The values that a change of a [`Sale`] sets.
    pub fn of_sale_patch(patch: &SalePatch) -> Vec<Self> {
        let values = [
            patch.method.map(Self::Method),
            patch.prequeue_at.map(Self::PrequeueAt),
            patch.opens_at.map(Self::OpensAt),
            patch.closes_at.map(Self::ClosesAt),
            patch.beacon.clone().map(Self::Beacon),
            patch.rate_per_minute.map(Self::RatePerMinute),
            patch.active_max.map(Self::ActiveMax),
            patch.claim_ttl.map(Self::ClaimTtl),
            patch.session_ttl.map(Self::SessionTtl),
            patch.hold_ttl.map(Self::HoldTtl),
            patch.hold_total_max.map(Self::HoldTotalMax),
            patch.payment_ttl.map(Self::PaymentTtl),
            patch.seats_per_hold_max.map(Self::SeatsPerHoldMax),
            patch.seats_per_buyer_max.map(Self::SeatsPerBuyerMax),
            patch.prevent_orphans.map(Self::PreventOrphans),
            patch.waitlist.map(Self::Waitlist),
        ];
        values.into_iter().flatten().collect()
    }
}

impl PromoSettings {
    /// The settings of a stored code.
    pub fn new(promo: &PromoCode, limits: Option<&PromoLimits>) -> Self {
        let PromoLimits { tickets_max, excluded_types } = limits.cloned().unwrap_or_default();
        Self { effect: promo.effect, uses_max: promo.uses_max, until: promo.until, tickets_max, excluded_types }
    }

    /// The code as it is stored, and its limits.
    pub fn into_stored(self, code: &str) -> (PromoCode, PromoLimits) {
        let Self { effect, uses_max, until, tickets_max, excluded_types } = self;
        (PromoCode { code: code.to_owned(), effect, uses_max, until }, PromoLimits { tickets_max, excluded_types })
    }
}

impl RoundSettings {
    /// The tour's limit.
    pub const fn tour_limit(&self) -> TourLimit {
        TourLimit { seats_max: self.tour_seats_max, counts_addresses: self.tour_counts_addresses }
    }
}
