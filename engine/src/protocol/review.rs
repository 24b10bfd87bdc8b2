//! Review: the signals by which staff can see that many places or orders of a tour belong together. It needs level 7.
//!
//! Gateways compute the signals, so no address and no provider's fingerprint enters the log. The engine stores them and
//! pages them out. `docs/engine/exclusions.md` has the rules.

use crate::{Credentials, Millis, RecordPayment, ShowtimeId, TicketId, UserId};
use serde::{Deserialize, Serialize};

/// How long a round's signals are kept after its opening.
pub const SIGNAL_RETENTION: Millis = Millis::from_secs(90 * 86_400);
/// The maximum number of people in one [`MemberPage`].
pub const GROUP_MEMBERS_PER_ANSWER_MAX: u32 = 4_096;

/// Something that the members of a group have in common.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum SignalKind {
    /// The IPv4 address or the IPv6 /48 from which they joined.
    Network,
    /// The domain of their account's confirmed address.
    MailDomain,
    /// The card or bank account with which they paid.
    Card,
    /// What a CDN said about their request.
    Label,
}

impl SignalKind {
    /// All kinds, in the order in which they are shown.
    pub const ALL: [Self; 4] = [Self::Network, Self::MailDomain, Self::Card, Self::Label];
}

/// What a gateway saw when a buyer joined a round. A field of zeros is missing, and forms no group.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Signals {
    /// A keyed hash of the network.
    pub network: [u8; 6],
    /// A keyed hash of the mail domain.
    pub mail_domain: [u8; 6],
    /// A keyed hash of the label.
    pub label: [u8; 4],
}

impl Signals {
    /// A signal as a big-endian number below 2^48. `None` if it is missing. A card belongs to an order, so it always is.
    pub fn value(&self, kind: SignalKind) -> Option<u64> {
        let bytes: &[u8] = match kind {
            SignalKind::Network => &self.network,
            SignalKind::MailDomain => &self.mail_domain,
            SignalKind::Label => &self.label,
            SignalKind::Card => &[],
        };
        Some(bytes.iter().fold(0, |value, &byte| value << 8 | u64::from(byte))).filter(|&value| value != 0)
    }
}

/// A keyed hash of a payment provider's fingerprint of a card or a bank account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct CardHash(pub u64);

/// A group: the places and orders that have all of these [values](Signals::value). The default matches everything.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SignalFilter {
    /// The network.
    pub network: Option<u64>,
    /// The mail domain.
    pub mail_domain: Option<u64>,
    /// The number of a [`CardHash`]. Such a group is found through its orders, and any other through its places.
    pub card: Option<u64>,
    /// The label.
    pub label: Option<u64>,
}

impl SignalFilter {
    /// The value that the filter requires of this signal.
    pub const fn value(&self, kind: SignalKind) -> Option<u64> {
        match kind {
            SignalKind::Network => self.network,
            SignalKind::MailDomain => self.mail_domain,
            SignalKind::Card => self.card,
            SignalKind::Label => self.label,
        }
    }

    /// This filter, requiring also this value.
    #[must_use]
    pub const fn with(self, kind: SignalKind, value: u64) -> Self {
        match kind {
            SignalKind::Network => Self { network: Some(value), ..self },
            SignalKind::MailDomain => Self { mail_domain: Some(value), ..self },
            SignalKind::Card => Self { card: Some(value), ..self },
            SignalKind::Label => Self { label: Some(value), ..self },
        }
    }

    /// The signals that the filter requires.
    pub fn kinds(&self) -> Vec<SignalKind> {
        SignalKind::ALL.into_iter().filter(|&kind| self.value(kind).is_some()).collect()
    }

    /// Whether a place or an order belongs to the group. A place has no card.
    pub fn matches(&self, signals: &Signals, card: Option<CardHash>) -> bool {
        SignalKind::ALL
            .into_iter()
            .all(|kind| self.value(kind).is_none_or(|wanted| value_of(kind, signals, card) == Some(wanted)))
    }
}

fn value_of(kind: SignalKind, signals: &Signals, card: Option<CardHash>) -> Option<u64> {
    if kind == SignalKind::Card { card.map(|card| card.0) } else { signals.value(kind) }
}

/// Joins a queue as [`Self::without_signals`] does, and stores the signals with a new ticket if its tour has review on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinRound {
    /// A round, or a date that stands for the current round.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
    /// What a signed-in buyer shows at the gate. `None` for a guest.
    pub credentials: Option<Credentials>,
    /// The signals.
    pub signals: Signals,
}

/// Like [`RecordPayment`], by which alone a retry is recognised. If the order's tour has barred the card, an unpaid order
/// is cancelled and the money is due for refund. A payment that buys the order stores its card, if the tour has review on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordCardPayment {
    /// The payment.
    pub payment: RecordPayment,
    /// The card.
    pub card: CardHash,
}

/// How far a tour had come when staff previewed a group. Later places and orders do not belong to that group.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReviewCutoff {
    /// The number of tickets of each round, in the order of the rounds' ids. A round without a number has none.
    pub joined: Vec<u64>,
    /// The counter of the shard's last order.
    pub last_order: u64,
}

/// Where a scan of a tour's places or orders continues. The default is the start. Only the same kind of scan can read it,
/// except that a [`MemberPage`] without a card also begins where a [`SignalPage`] does.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ScanCursor(pub u64);

/// One signal of some of a tour's places, without those of excluded people.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignalPage {
    /// The [value](Signals::value) of each place that has one and matches the filter.
    pub values: Vec<u64>,
    /// Where the next page begins, if there may be more. It may be set even if this page is empty.
    pub next: Option<ScanCursor>,
}

/// A paid order that still has tickets, and whose buyer is not excluded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReviewedOrder {
    /// The buyer's account, or else the guest.
    pub user: UserId,
    /// The place whose turn it used. For a waitlist offer, the buyer's latest place in the last round that they joined.
    pub place: Option<TicketId>,
    /// The signals of that place.
    pub signals: Signals,
    /// The card that paid.
    pub card: Option<CardHash>,
    /// Its number of tickets.
    pub tickets: u32,
}

impl ReviewedOrder {
    /// Like [`Signals::value`], with the card.
    pub fn value(&self, kind: SignalKind) -> Option<u64> {
        value_of(kind, &self.signals, self.card)
    }
}

/// Some of a tour's orders that match a filter.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReviewedOrderPage {
    /// The orders, date by date.
    pub orders: Vec<ReviewedOrder>,
    /// Where the next page begins, if there may be more. It may be set even if this page is empty.
    pub next: Option<ScanCursor>,
}

/// Some members of a group who are not excluded.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberPage {
    /// The account or guest of each matching place or order. A person with several appears several times.
    pub people: Vec<UserId>,
    /// Where the next page begins, if there may be more. It may be set even if this page is empty.
    pub next: Option<ScanCursor>,
}
