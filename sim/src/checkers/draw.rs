//! Verifies the draw as a third party would, without the engine's code. The secret matches its commitment, the Merkle
//! root covers all entrants, and the seed derives from both. Positions form a permutation, and every entrant's receipt
//! verifies. A queue never opens before its draw, and gateways show the same draw as the log.
//!
//! A draw that uses public randomness publishes its entrants and root before the randomness is known.
//! Values published by the log or a gateway never change.

use super::{Checker, Observation, changed_sale};
use crate::history::Ask;
use crate::player::Played;
use crate::visits::{Event as Step, HttpAction, Said};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    DrawBundle, Entrants, Event, EventRecord, GetDraw, GetDrawReceipt, GetEntrants, Inclusion, Method, Receipt,
    ShardCommand, ShowtimeId, TicketNumber, UserId,
};

type Hash = [u8; 32];

/// The specified number of shuffle rounds.
const ROUNDS: u8 = 90;

fn sha256(parts: &[&[u8]]) -> Hash {
    parts.iter().fold(Sha256::new(), |digest, part| digest.chain_update(part)).finalize().into()
}

/// `compute_shuffled_index` of the Ethereum consensus specification (phase 0, "Misc"), line by line.
pub(super) fn shuffled_index(index: u64, count: u64, seed: &Hash) -> u64 {
    let mut index = index;
    for round in 0..ROUNDS {
        let hash = sha256(&[seed, &[round]]);
        let pivot = u64::from_le_bytes(hash[..8].try_into().expect("the slice is 8 bytes long")) % count;
        let flip = (pivot + count - index) % count;
        let position = index.max(flip);
        let block = u32::try_from(position / 256).expect("simulated queues are short");
        let source = sha256(&[seed, &[round], &block.to_le_bytes()]);
        let byte = source[usize::try_from(position % 256 / 8).expect("the byte index is at most 31")];
        if byte >> (position % 8) & 1 == 1 {
            index = flip;
        }
    }
    index
}

/// An entrant's Merkle leaf, as specified: the ticket number and the hash of its owner.
fn leaf(number: u64, user: UserId) -> Hash {
    sha256(&[&[0], &number.to_be_bytes(), &sha256(&[&user.0.to_be_bytes()])])
}

/// The Merkle Tree Hash of RFC 6962, section 2.1.
fn tree_hash(leaves: &[Hash]) -> Hash {
    match leaves {
        [] => sha256(&[]),
        [leaf] => *leaf,
        _ => {
            let split = 1 << (leaves.len() - 1).ilog2();
            sha256(&[&[1], &tree_hash(&leaves[..split]), &tree_hash(&leaves[split..])])
        }
    }
}

/// Verification of an inclusion proof by RFC 9162, section 2.1.3.2.
fn verifies(leaf: &Hash, index: u64, count: u64, path: &[Hash], root: &Hash) -> bool {
    let mut node = index;
    let mut last = count.wrapping_sub(1);
    let mut hash = *leaf;
    if index >= count {
        return false;
    }
    for other in path {
        if last == 0 {
            return false;
        }
        if node & 1 == 1 || node == last {
            hash = sha256(&[&[1], other, &hash]);
            while node & 1 == 0 && node != 0 {
                node >>= 1;
                last >>= 1;
            }
        } else {
            hash = sha256(&[&[1], &hash, other]);
        }
        node >>= 1;
        last >>= 1;
    }
    last == 0 && hash == *root
}

#[derive(Default)]
struct QueueDraw {
    /// How the sale assigns queue positions.
    method: Method,
    commitment: Hash,
    joined: Vec<UserId>,
    /// The entrants that the log published before the randomness was known.
    fixed: Option<Entrants>,
    /// The entrants as first published, by the log or by a gateway.
    entrants: Option<Entrants>,
    bundle: Option<DrawBundle>,
}

impl QueueDraw {
    /// Checks published entrants against the users who joined, and against the entrants published first.
    fn check_entrants(&mut self, reported: Entrants) -> Result<(), String> {
        let Some(joined) = usize::try_from(reported.count).ok().and_then(|count| self.joined.get(..count)) else {
            return Err(format!(
                "the entrant count is {}, but only {} users had joined",
                reported.count,
                self.joined.len()
            ));
        };
        if *self.entrants.get_or_insert(reported) != reported {
            return Err(format!("entrants were published as {:?}, then as {reported:?}", self.entrants));
        }
        let leaves: Vec<Hash> = joined.iter().zip(1..).map(|(&user, number)| leaf(number, user)).collect();
        if tree_hash(&leaves) != reported.merkle_root {
            return Err("the Merkle root does not match the entrants".to_owned());
        }
        Ok(())
    }
}

/// Checks that each draw and its receipts can be verified without the engine's code.
#[derive(Default)]
pub struct Draw {
    lines: BTreeMap<ShowtimeId, QueueDraw>,
}

impl Draw {
    fn entry(&mut self, played: &Played) -> Result<(), String> {
        played.due.iter().try_for_each(|record| self.event(record))?;
        for reported in &played.commands {
            if let Ask::Shard(command) = &reported.ask
                && !reported.reply.replayed
                && reported.reply.result.is_ok()
            {
                let (showtime, method) = match &**command {
                    ShardCommand::CreateShowtime(request) => (request.showtime, Some(request.sale.method)),
                    other => changed_sale(other).map(|(showtime, patch)| (showtime, patch.method)).unwrap_or_default(),
                };
                if let Some(method) = method {
                    self.lines.entry(showtime).or_default().method = method;
                }
            }
            reported.events.iter().try_for_each(|record| self.event(record))?;
        }
        Ok(())
    }

    fn event(&mut self, record: &EventRecord) -> Result<(), String> {
        let Some(showtime) = record.showtime else { return Ok(()) };
        let line = self.lines.entry(showtime).or_default();
        match &record.event {
            Event::ShowtimeCreated { commitment, .. } => line.commitment = *commitment,
            Event::QueueJoined { user, .. } => line.joined.push(*user),
            Event::EntrantsFixed(entrants) => {
                let joined = line.joined.len() as u64;
                if line.fixed.replace(*entrants).is_some() || line.bundle.is_some() || entrants.count != joined {
                    return Err(format!(
                        "{showtime} fixed its entrants as {entrants:?} when {joined} had joined, or fixed them twice"
                    ));
                }
                line.check_entrants(*entrants).map_err(|what| format!("the draw of {showtime}: {what}"))?;
            }
            Event::DrawPublished(bundle) => {
                check_bundle(line, bundle).map_err(|what| format!("the draw of {showtime}: {what}"))?;
                if line.bundle.replace((**bundle).clone()).is_some() {
                    return Err(format!("{showtime} was drawn twice"));
                }
            }
            Event::QueueOpened if line.method == Method::Draw && line.bundle.is_none() => {
                return Err(format!("the queue of {showtime} opened before its draw was published"));
            }
            _ => {}
        }
        Ok(())
    }
}

fn known(lines: &mut BTreeMap<ShowtimeId, QueueDraw>, showtime: ShowtimeId) -> Result<&mut QueueDraw, String> {
    lines.get_mut(&showtime).ok_or_else(|| format!("{showtime} is unknown"))
}

/// Checks what a gateway showed of a draw. No gateway may show a draw before the log has it.
fn check_visit(
    lines: &mut BTreeMap<ShowtimeId, QueueDraw>,
    action: &HttpAction,
    user: Option<UserId>,
    said: &Said,
) -> Result<(), String> {
    match (action, said) {
        (HttpAction::SeeDraw(showtime), Said::Draw(commitment, entrants, shown)) => {
            let line = known(lines, *showtime)?;
            if *commitment != line.commitment || shown.is_some() && shown.as_deref() != line.bundle.as_ref() {
                return Err(format!("the draw of {showtime} is shown as {shown:?}, but the log has {:?}", line.bundle));
            }
            entrants.map_or(Ok(()), |entrants| line.check_entrants(entrants))
        }
        (HttpAction::SeeReceipt(ticket), Said::Receipt(proof, place)) => {
            let line = known(lines, ticket.queue.showtime())?;
            let owner = ticket.number.0.checked_sub(1).and_then(|index| line.joined.get(usize::try_from(index).ok()?));
            let owner = owner.ok_or_else(|| format!("ticket {} does not exist", ticket.number))?;
            if user != Some(*owner) || proof.subject_hash != sha256(&[&owner.0.to_be_bytes()]) {
                return Err(format!("the receipt of {owner} was shown to {user:?}: wrong user or wrong subject hash"));
            }
            check_proof(line, ticket.number.0, proof)?;
            place.map_or(Ok(()), |place| check_place(line, ticket.number.0, place))
        }
        _ => Ok(()),
    }
}

fn check_bundle(line: &mut QueueDraw, bundle: &DrawBundle) -> Result<(), String> {
    if bundle.commitment != line.commitment || sha256(&[&bundle.secret]) != line.commitment {
        return Err("the secret does not match the commitment".to_owned());
    }
    // Without a planned beacon, every user who joined is an entrant. With one, only users who joined before its
    // scheduled time are.
    let count = bundle.entrants;
    let joined = line.joined.len() as u64;
    if bundle.beacon.is_none() && count != joined {
        return Err(format!("the entrant count is {count}, but {joined} users had joined"));
    }
    if bundle.beacon.is_some() && line.fixed.is_none() {
        return Err("the beacon value was known before the entrants were published".to_owned());
    }
    line.check_entrants(Entrants { count, merkle_root: bundle.merkle_root })?;
    if sha256(&[&bundle.secret, &bundle.merkle_root, bundle.beacon.as_deref().unwrap_or_default()]) != bundle.seed {
        return Err("the seed is not the hash of the secret, Merkle root and beacon".to_owned());
    }
    if bundle.rounds != ROUNDS {
        return Err(format!("the shuffle used the wrong number of rounds: {}", bundle.rounds));
    }
    let places: BTreeSet<u64> =
        (0..bundle.entrants).map(|index| shuffled_index(index, bundle.entrants, &bundle.seed)).collect();
    if places != (0..bundle.entrants).collect() {
        return Err("the drawn positions are not a permutation".to_owned());
    }
    Ok(())
}

fn check_proof(line: &QueueDraw, number: u64, proof: &Inclusion) -> Result<(), String> {
    // A draw without public randomness publishes no entrants beforehand.
    let Some(Entrants { count, merkle_root }) = line.entrants else { return Ok(()) };
    if number > count {
        return Err(format!("ticket {number} was not in the draw"));
    }
    let user = line.joined[usize::try_from(number - 1).expect("an entrant number fits in usize")];
    let is_right = proof.number == TicketNumber(number)
        && proof.leaf == leaf(number, user)
        && proof.merkle_root == merkle_root
        && verifies(&proof.leaf, number - 1, count, &proof.proof, &merkle_root);
    if is_right { Ok(()) } else { Err(format!("the receipt of ticket {number} does not verify")) }
}

fn check_place(line: &QueueDraw, number: u64, place: u64) -> Result<(), String> {
    let bundle = line.bundle.as_ref().ok_or_else(|| format!("ticket {number} has a position before the draw"))?;
    let drawn = shuffled_index(number - 1, bundle.entrants, &bundle.seed) + 1;
    if place == drawn { Ok(()) } else { Err(format!("ticket {number} has position {place}, but drew {drawn}")) }
}

fn check_receipt(line: &QueueDraw, number: u64, receipt: &Receipt) -> Result<(), String> {
    let Receipt { number: of, subject_hash, leaf, proof, merkle_root, place } = receipt.clone();
    check_proof(line, number, &Inclusion { number: of, subject_hash, leaf, proof, merkle_root })?;
    check_place(line, number, place)
}

impl Checker for Draw {
    fn name(&self) -> &'static str {
        "draw"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        observation.played.iter().try_for_each(|played| self.entry(played))?;
        observation.visits.iter().try_for_each(|step| match step {
            Step::Ended { visit, said, .. } => check_visit(&mut self.lines, &visit.action, visit.user, said)
                .map_err(|what| format!("visit @{}: {what}", visit.number)),
            Step::Began(_) | Step::Charged(_) | Step::Refunded(_) => Ok(()),
        })
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for (&showtime, line) in &self.lines {
            let Some(bundle) = &line.bundle else { continue };
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| *group == showtime.group()) {
                let said = |what: String| format!("{showtime} on node {node}: {what}");
                match replica.ask(GetDraw(showtime))? {
                    Some(view) if view.bundle.as_deref() == Some(bundle) => {}
                    _ => return Err(said("the replica's draw differs from the log".to_owned())),
                }
                let fixed = Entrants { count: bundle.entrants, merkle_root: bundle.merkle_root };
                if replica.ask(GetEntrants(showtime))? != Some(fixed) {
                    return Err(said("the replica's entrants differ from the log".to_owned()));
                }
                for number in 1..=bundle.entrants {
                    let query = GetDrawReceipt { showtime, number: TicketNumber(number) };
                    let Some(receipt) = replica.ask(query)? else {
                        return Err(said(format!("ticket {number} has no receipt")));
                    };
                    check_receipt(line, number, &receipt).map_err(said)?;
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, StubReplica, joined, visited};
    use super::*;
    use std::rc::Rc;
    use vestibule_engine::{
        BeaconPlan, JoinQueue, OpenQueue, RecordBeacon, Sale, SalePatch, ShardAnswer, TicketId, Timestamp, UpdateSale,
    };

    fn drawn() -> (Stage, Observation) {
        let mut stage = Stage::new(Sale { method: Method::Draw, prequeue_at: Some(Timestamp(1)), ..Sale::default() });
        let showtime = stage.showtime();
        let mut observations = vec![stage.create(), stage.tick(1)];
        for user in (1..=11).map(UserId) {
            observations.push(stage.run(ShardCommand::JoinQueue(JoinQueue { showtime, user })));
        }
        observations.push(stage.run(ShardCommand::OpenQueue(OpenQueue { showtime })));
        let observation = joined(observations);
        (stage, observation)
    }

    fn check(change: impl FnOnce(&mut DrawBundle)) -> Result<(), String> {
        let (_, mut observation) = drawn();
        let commands = observation.played.iter_mut().flat_map(|played| &mut played.commands);
        let mut events = commands.flat_map(|reported| &mut reported.events);
        let found = events.find_map(|record| match &mut record.event {
            Event::DrawPublished(bundle) => Some(bundle),
            _ => None,
        });
        change(found.expect("the fixture has a draw"));
        Draw::default().observe(&observation)
    }

    #[test]
    fn a_draw_that_was_tampered_with_is_noticed() {
        check(|_| {}).expect("the unmodified history is valid");
        check(|bundle| bundle.secret[0] ^= 1).expect_err("a wrong secret must fail");
        check(|bundle| bundle.merkle_root[0] ^= 1).expect_err("a wrong root must fail");
        check(|bundle| bundle.seed[0] ^= 1).expect_err("a wrong seed must fail");
        check(|bundle| bundle.entrants -= 1).expect_err("a wrong entrant count must fail");
        check(|bundle| bundle.rounds -= 1).expect_err("too few rounds must fail");
    }

    /// Eleven users enter a draw, and two more join while it waits for public randomness.
    fn awaited() -> Observation {
        let beacon = Some(BeaconPlan { source: "a public beacon".to_owned(), round: 7 });
        let prequeue_at = Some(Timestamp(1));
        let opens_at = Some(Timestamp(1_000_000));
        let mut stage = Stage::new(Sale { method: Method::Draw, prequeue_at, opens_at, beacon, ..Sale::default() });
        let showtime = stage.showtime();
        let mut observations = vec![stage.create(), stage.tick(1)];
        let join = |user| ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(user) });
        observations.extend((1..=11).map(|user| stage.run(join(user))));
        observations.push(stage.tick(1_000_000));
        observations.extend((12..=13).map(|user| stage.run(join(user))));
        let beacon = RecordBeacon { showtime, round: 7, randomness: vec![1, 2, 3] };
        observations.push(stage.run(ShardCommand::RecordBeacon(beacon)));
        joined(observations)
    }

    #[test]
    fn entrants_that_change_once_they_are_public_are_noticed() {
        let check = |change: fn(&mut Entrants)| {
            let mut observation = awaited();
            for record in observation.played.iter_mut().flat_map(|played| &mut played.due) {
                if let Event::EntrantsFixed(entrants) = &mut record.event {
                    change(entrants);
                }
            }
            Draw::default().observe(&observation)
        };
        check(|_| {}).expect("the unmodified history is valid");
        check(|entrants| entrants.count -= 1).expect_err("a wrong entrant count must fail");
        check(|entrants| entrants.merkle_root[0] ^= 1).expect_err("a wrong root must fail");

        let mut observation = awaited();
        for played in &mut observation.played {
            played.due.retain(|record| !matches!(record.event, Event::EntrantsFixed(_)));
        }
        Draw::default().observe(&observation).expect_err("entrants must be published before the randomness");
    }

    #[test]
    fn detects_queue_opened_without_draw() {
        let opened = |method: Method, patched: Option<Method>| {
            let mut stage = Stage::new(Sale { method, prequeue_at: Some(Timestamp(1)), ..Sale::default() });
            let showtime = stage.showtime();
            let mut observations = vec![stage.create()];
            if let Some(method) = patched {
                let patch = SalePatch { method: Some(method), ..SalePatch::default() };
                observations.push(stage.run(ShardCommand::UpdateSale(UpdateSale { showtime, patch })));
            }
            observations.push(stage.run(ShardCommand::OpenQueue(OpenQueue { showtime })));
            let mut observation = joined(observations);
            Draw::default().observe(&observation).expect("the unmodified history is valid");
            for reported in observation.played.iter_mut().flat_map(|played| &mut played.commands) {
                reported.events.retain(|record| !matches!(record.event, Event::DrawPublished(_)));
            }
            Draw::default().observe(&observation)
        };
        opened(Method::Fifo, None).expect("a FIFO queue needs no draw");
        opened(Method::Draw, None).expect_err("a draw queue must not open undrawn");
        opened(Method::Fifo, Some(Method::Draw)).expect_err("a switch to a draw requires the draw");
        opened(Method::Draw, Some(Method::Fifo)).expect("a switch to FIFO needs no draw");
    }

    #[test]
    fn a_receipt_that_does_not_verify_is_noticed() {
        let (stage, observation) = drawn();
        let mut checker = Draw::default();
        checker.observe(&observation).expect("the unmodified history is valid");
        let mut last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&last).expect("every receipt verifies");
        let line = &checker.lines[&stage.showtime()];
        let query = GetDrawReceipt { showtime: stage.showtime(), number: TicketNumber(5) };
        let replica = stage.replicas(&[1]).remove(&(1, stage.group())).expect("node 1 exists");
        let Ok(Some(receipt)) = replica.ask(query) else { unreachable!("it has one") };
        check_receipt(line, 5, &receipt).expect("the unmodified receipt verifies");
        check_receipt(line, 6, &receipt).expect_err("another ticket's receipt must fail");
        let mut wrong = receipt.clone();
        wrong.proof[1][0] ^= 1;
        check_receipt(line, 5, &wrong).expect_err("a wrong Merkle path must fail");
        let mut wrong = receipt;
        wrong.place += 1;
        check_receipt(line, 5, &wrong).expect_err("a wrong position must fail");
        last.replicas.insert(
            (1, stage.group()),
            Rc::new(StubReplica { answer: Some(ShardAnswer::Draw(None)), ..StubReplica::default() }),
        );
        checker.finish(&last).expect_err("the replica must publish the draw");
    }
    #[test]
    fn detects_wrong_draw_from_gateway() {
        let (stage, observation) = drawn();
        let showtime = stage.showtime();
        let replica = stage.replicas(&[1]).remove(&(1, stage.group())).expect("node 1");
        let query = GetDrawReceipt { showtime, number: TicketNumber(5) };
        let Ok(Some(receipt)) = replica.ask(query) else { unreachable!("it has one") };
        let Ok(Some(draw)) = replica.ask(GetDraw(showtime)) else { unreachable!("it was drawn") };
        let bundle = draw.bundle.expect("the line is open");
        let shown = |user, action, said| {
            Draw::default().observe(&joined([observation.clone(), visited(&[(Some(UserId(user)), action, said)])]))
        };
        let draw = |bundle: &DrawBundle| {
            let entrants = Entrants { count: bundle.entrants, merkle_root: bundle.merkle_root };
            shown(
                5,
                HttpAction::SeeDraw(showtime),
                Said::Draw(bundle.commitment, Some(entrants), Some(Box::new(bundle.clone()))),
            )
        };
        draw(&bundle).expect("the unmodified draw verifies");
        draw(&DrawBundle { rounds: 9, ..(*bundle).clone() }).expect_err("too few rounds must fail");
        draw(&DrawBundle { commitment: [9; 32], ..(*bundle).clone() }).expect_err("a wrong commitment must fail");
        let receipt_of = |user, receipt: &Receipt| {
            let action = HttpAction::SeeReceipt(TicketId { queue: showtime.own_queue(), number: TicketNumber(5) });
            let Receipt { number, subject_hash, leaf, proof, merkle_root, place } = receipt.clone();
            let proof = Inclusion { number, subject_hash, leaf, proof, merkle_root };
            shown(user, action, Said::Receipt(Box::new(proof), Some(place)))
        };
        receipt_of(5, &receipt).expect("the unmodified receipt verifies");
        receipt_of(6, &receipt).expect_err("another buyer's receipt must fail");
        receipt_of(5, &Receipt { place: receipt.place + 1, ..(*receipt).clone() }).expect_err("the place must match");
        receipt_of(5, &Receipt { subject_hash: [9; 32], ..(*receipt).clone() }).expect_err("a wrong owner must fail");
        receipt_of(5, &Receipt { proof: Vec::new(), ..(*receipt).clone() }).expect_err("a proof is required");
    }
}
