//! Entry passes, one per seat or standing place. Each has a signed code that door scanners can verify offline.
//! `docs/api.md` specifies the format for scanner authors.

use crate::error::ComposeError;
use crate::links::order_number;
use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use vestibule_api::pass_id::PassId;
use vestibule_cluster::seams::IdSource;
use vestibule_cluster::{CallError, ClusterCalls, Consistency};
use vestibule_engine::{
    AreaId, BoughtView, DirectoryCommand, GetPassKeys, LineId, OrderId, OrderLine, OrderLines, OrderState, Outcome,
    PassHolder, PassKey, PassTransfer, PassTransferState, Places, PutPassKeys, RequestId, SeatId, ShowtimeId,
    Timestamp, order_part,
};

/// The engine's reason for the refund of a return. Pages and emails replace it with a translation.
pub const RETURN_REASON: &str = "returned by the buyer";

/// The version of the code, its first byte.
const VERSION: u8 = 1;
/// The generation of a pass that was never transferred.
const FIRST_GENERATION: u16 = 1;

/// The seat or standing place that a pass admits to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PassPlace {
    /// A reserved seat.
    Seat(SeatId),
    /// One of an order's standing places in an area, counted from 0.
    InArea(AreaId, u16),
}

impl PassPlace {
    /// The id of the order line.
    pub const fn id(self) -> LineId {
        match self {
            Self::Seat(seat) => LineId::seat(seat),
            Self::InArea(area, index) => LineId::standing(area, index),
        }
    }

    /// The number in the entry code.
    const fn number(self) -> u32 {
        self.id().0
    }
}

impl From<LineId> for PassPlace {
    fn from(id: LineId) -> Self {
        id.as_standing().map_or(Self::Seat(SeatId(id.0)), |(area, index)| Self::InArea(area, index))
    }
}

/// An entry pass for one person.
#[derive(Debug, Clone)]
pub struct Pass {
    /// `pass_` followed by the order and the place.
    pub id: String,
    /// The seat or standing place.
    pub place: PassPlace,
    /// The pass's generation, which is 1 if the pass was never transferred.
    pub generation: u16,
    /// The entry code scanned at the door; `None` if the pass is void, the viewer has sent it to somebody else, or the
    /// organiser withholds it.
    pub code: Option<String>,
}

/// A pass as one viewer may see it.
#[derive(Debug, Clone)]
pub struct OrderPass {
    /// The pass.
    pub pass: Pass,
    /// The ticket number: the order number and the line's position, such as `1-0042-2`. Refunds and transfers do not
    /// change it.
    pub number: String,
    /// Its order line.
    pub line: OrderLine,
    /// The viewer's pending or accepted transfer of the pass.
    pub sent: Option<PassTransfer>,
    /// Whether the viewer holds the pass, but gets its code only shortly before the start.
    pub is_withheld: bool,
    /// When a withheld code appears.
    pub code_available_at: Option<Timestamp>,
}

impl OrderPass {
    /// Whether the pass admits the viewer, even if its code is still withheld.
    pub const fn is_held(&self) -> bool {
        self.pass.code.is_some() || self.is_withheld
    }

    /// Whether the pass admits somebody, who need not be the viewer.
    pub fn is_valid(&self) -> bool {
        self.line.state.is_valid()
    }
}

/// Returns an order's lines, and fails if there is no such order.
pub async fn order_lines(cluster: &ClusterCalls, order: OrderId) -> Result<OrderLines, CallError> {
    let missing = CallError::Refused { refusal: vestibule_engine::Refusal::NoSuchOrder, replayed: false };
    Ok(*cluster.order(order, order_part::Lines).await?.ok_or(missing)?)
}

/// The private pass keys of the cluster.
pub struct PassKeys(Vec<(u8, Ed25519KeyPair)>);

impl PassKeys {
    /// Loads the keys stored in the directory.
    pub fn new(keys: &[PassKey]) -> Result<Self, ComposeError> {
        let pair = |key: &PassKey| Ok((key.number, Ed25519KeyPair::from_seed_unchecked(&key.seed)?));
        let pairs = keys.iter().map(pair).collect::<Result<_, aws_lc_rs::error::KeyRejected>>();
        pairs.map(Self).map_err(ComposeError::internal)
    }

    /// All public keys as a JSON Web Key Set. The `kid` is the number in the codes.
    pub fn jwks(&self) -> Value {
        let key = |(number, pair): &(u8, Ed25519KeyPair)| {
            let point = BASE64_URL_SAFE_NO_PAD.encode(pair.public_key().as_ref());
            json!({"kty": "OKP", "crv": "Ed25519", "alg": "EdDSA", "use": "sig", "kid": number.to_string(), "x": point})
        };
        json!({"keys": self.0.iter().map(key).collect::<Vec<_>>()})
    }

    /// Returns a place's entry code, signed with the newest key.
    fn code(
        &self,
        showtime: ShowtimeId,
        order: OrderId,
        pass_place: PassPlace,
        generation: u16,
    ) -> Result<String, ComposeError> {
        let (number, pair) = self.0.last().ok_or_else(|| ComposeError::internal("there is no pass key"))?;
        let mut bytes = vec![VERSION, *number];
        bytes.extend(showtime.0.to_be_bytes());
        bytes.extend(order.0.to_be_bytes());
        bytes.extend(pass_place.number().to_be_bytes());
        bytes.extend(generation.to_be_bytes());
        let signature = pair.try_sign(&bytes).map_err(ComposeError::internal)?;
        bytes.extend(signature.as_ref());
        Ok(base45(&bytes))
    }

    /// Returns the passes that a viewer may see, the valid ones first. A recipient sees only the pass of their transfer.
    pub fn of_lines(&self, all: &OrderLines, viewer: PassHolder) -> Result<Vec<OrderPass>, ComposeError> {
        let is_visible = |(line, _): &(&OrderLine, usize)| match viewer {
            PassHolder::Buyer => true,
            PassHolder::Recipient(number) => {
                all.transfers.get(number as usize).is_some_and(|it| it.line_id == line.line_id)
            }
        };
        let pass = |(line, position): (&OrderLine, usize)| {
            let pass_place = PassPlace::from(line.line_id);
            let generation = line.generation;
            let is_held = line.shows_code_to(viewer);
            let is_withheld = is_held && all.rules.withholds_codes;
            let code = (is_held && !is_withheld).then(|| self.code(all.showtime, all.order, pass_place, generation));
            let pass =
                Pass { id: pass_id(all.order, pass_place), place: pass_place, generation, code: code.transpose()? };
            let sent = all.transfers.iter().rfind(|it| it.line_id == line.line_id && it.from == viewer);
            let sent = sent.filter(|it| it.state != PassTransferState::Cancelled).cloned();
            let code_available_at = if is_withheld { all.rules.codes_at() } else { None };
            let number = ticket_number(all.order, position);
            Ok(OrderPass { pass, number, line: line.clone(), sent, is_withheld, code_available_at })
        };
        let mut passes =
            all.lines.iter().zip(1..).filter(is_visible).map(pass).collect::<Result<Vec<_>, ComposeError>>()?;
        passes.sort_by_key(|pass| !pass.is_valid());
        Ok(passes)
    }

    /// Derives an order's passes from its places: the valid ones if it is paid, then void ones for refunded places. This
    /// ignores transfers, refunds of particular passes and withheld codes, so prefer [`of_lines`](Self::of_lines).
    pub fn of_order(&self, bought: &BoughtView) -> Result<Vec<Pass>, ComposeError> {
        let BoughtView { order, refunded, .. } = bought;
        let pass = |pass_place: PassPlace, is_valid: bool| {
            let generation = FIRST_GENERATION;
            let code = is_valid.then(|| self.code(order.showtime, order.order, pass_place, generation)).transpose()?;
            Ok(Pass { id: pass_id(order.order, pass_place), place: pass_place, generation, code })
        };
        let valid = (order.state == OrderState::Completed).then_some(&order.places);
        let kept = |area| valid.iter().flat_map(|it| &it.areas).find(|it| it.0 == area).map_or(0, |it| it.1 as u16);
        let void = pass_places(refunded).map(|pass_place| match pass_place {
            PassPlace::InArea(area, index) => PassPlace::InArea(area, index.saturating_add(kept(area))),
            PassPlace::Seat(_) => pass_place,
        });
        let valid = valid.into_iter().flat_map(pass_places).map(|pass_place| pass(pass_place, true));
        valid.chain(void.map(|pass_place| pass(pass_place, false))).collect()
    }
}

/// Returns the stored pass keys, creating the first one if the cluster has none.
pub async fn stored_pass_keys(
    cluster: &ClusterCalls,
    ids: &dyn IdSource,
    now: Timestamp,
) -> Result<Vec<PassKey>, ComposeError> {
    for consistency in [Consistency::AppliedMin(0), Consistency::Linearizable] {
        let keys = cluster.ask(GetPassKeys, consistency).await?;
        if !keys.is_empty() {
            return Ok(keys);
        }
    }
    let mut seed = [0; 32];
    seed[..16].copy_from_slice(&ids.draw().to_be_bytes());
    seed[16..].copy_from_slice(&ids.draw().to_be_bytes());
    let keys = vec![PassKey { number: 1, seed, created_at: now }];
    let command = DirectoryCommand::PutPassKeys(PutPassKeys { keys });
    match cluster.directory(RequestId(ids.draw()), command).await?.outcome()? {
        Outcome::PassKeys { keys } => Ok(keys),
        _ => Err(ComposeError::internal("installing pass keys gave something else")),
    }
}

/// Iterates over the individual seats and standing places.
fn pass_places(places: &Places) -> impl Iterator<Item = PassPlace> {
    let in_area =
        |&(area, count): &(AreaId, u32)| (0..count).map(move |pass_place| PassPlace::InArea(area, pass_place as u16));
    places.seats.iter().copied().map(PassPlace::Seat).chain(places.areas.iter().flat_map(in_area))
}

fn ticket_number(order: OrderId, position: usize) -> String {
    format!("{}-{position}", order_number(order))
}

fn pass_id(order: OrderId, pass_place: PassPlace) -> String {
    PassId::new(order, pass_place.id()).to_string()
}

/// Base45 (RFC 9285): each pair of bytes becomes three characters, and a trailing byte two. QR codes store these
/// characters in 5.5 bits each.
fn base45(bytes: &[u8]) -> String {
    const ALPHABET: &[u8; 45] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";
    let mut text = String::with_capacity(bytes.len().div_ceil(2) * 3);
    for pair in bytes.chunks(2) {
        let mut value = pair.iter().fold(0, |value, &byte| value << 8 | usize::from(byte));
        for _ in 0..=pair.len() {
            text.push(char::from(ALPHABET[value % 45]));
            value /= 45;
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The examples of RFC 9285, and one that ends in a zero byte.
    #[test]
    fn base45_matches_rfc_examples() {
        let texts = ["AB", "Hello!!", "base-45", "ietf!", "", "a\0"].map(|text| base45(text.as_bytes()));
        assert_eq!(texts, ["BB8", "%69 VD92EX0", "UJCLQE7W581", "QED8WEX0", "", "$BC"]);
    }

    #[test]
    fn line_ids_are_distinct() {
        let places = [
            (PassPlace::Seat(SeatId(7)), 7),
            (PassPlace::InArea(AreaId(0), 0), 0x8000_0000),
            (PassPlace::InArea(AreaId(999), 99), 0x83e7_0063),
        ];
        places.iter().for_each(|(pass_place, number)| assert_eq!(pass_place.number(), *number, "{pass_place:?}"));
    }
}
