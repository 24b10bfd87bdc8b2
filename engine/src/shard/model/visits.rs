//! Model of check-in. It keeps every passage through a door, and pairs them into visits for each answer.

use super::Model;
use super::show::ModelBlock;
use crate::*;

/// Somebody passed a door.
#[derive(Debug, Clone)]
pub(super) struct Passage {
    /// Its generation is always given.
    scan: Scan,
    at: CheckIn,
    verdict: ScanVerdict,
    undone_by: Option<u64>,
    ends_at: Option<Timestamp>,
}

pub(super) struct Visit {
    pub(super) entry: CheckIn,
    pub(super) generation: u16,
    /// The nonce of the check-out.
    exit: Option<u64>,
    /// The end of its entry window.
    ends_at: Option<Timestamp>,
    /// Whether the pass has entered again after that end.
    is_superseded: bool,
    is_offline: bool,
    pub(super) is_conflict: bool,
    /// The visit with the same code that makes it a conflict.
    other: Option<CheckIn>,
}

impl Visit {
    fn is_open(&self) -> bool {
        self.exit.is_none() && !self.is_superseded
    }

    pub(super) fn is_inside(&self, at: Timestamp) -> bool {
        self.is_open() && self.ends_at.is_none_or(|end| at < end)
    }
}

fn answer(verdict: ScanVerdict, earlier: Option<CheckIn>) -> ScanResult {
    ScanResult { verdict, earlier, ticket_type: TicketTypeId(0) }
}

impl Model {
    fn passages(&self, order: OrderId, line_id: LineId) -> Vec<Passage> {
        self.passes.passages.get(&(order, line_id)).cloned().unwrap_or_default()
    }

    pub(super) fn visits(&self, order: OrderId, line_id: LineId) -> Vec<Visit> {
        let mut visits = Vec::<Visit>::new();
        for Passage { scan, at, verdict, ends_at, .. } in
            self.passages(order, line_id).into_iter().filter(|it| it.undone_by.is_none())
        {
            let generation = scan.generation.expect("a stored scan has a generation");
            let is_offline = scan.offline_at.is_some();
            if scan.action == ScanAction::In {
                for it in visits.iter_mut() {
                    it.is_superseded |= it.ends_at.is_some_and(|end| end <= at.at);
                }
            }
            let open = visits.iter_mut().find(|it| it.generation == generation && it.is_open());
            if scan.action == ScanAction::Out {
                open.into_iter().for_each(|it| it.exit = Some(at.nonce));
                continue;
            }
            let is_conflict = ![ScanVerdict::Valid, ScanVerdict::AlreadyUsed].contains(&verdict);
            let mut new = Visit {
                entry: at.clone(),
                generation,
                exit: None,
                ends_at,
                is_superseded: false,
                is_offline,
                is_conflict,
                other: None,
            };
            let found = if is_conflict { None } else { open };
            match found {
                Some(open) if is_offline => {
                    new.is_conflict = true;
                    new.other = Some(open.entry.clone());
                }
                Some(open) if open.is_offline && !open.is_conflict => {
                    open.is_conflict = true;
                    open.other = Some(at);
                }
                _ => {}
            }
            visits.push(new);
        }
        visits
    }

    fn other_visit(&self, scan: Scan) -> Option<CheckIn> {
        let pairs = self.visits(scan.order, scan.line_id).into_iter().filter_map(|it| Some((it.entry, it.other?)));
        let mut pairs = pairs.flat_map(|(one, other)| [(one.clone(), other.clone()), (other, one)]);
        pairs.find(|(one, _)| one.nonce == scan.nonce).map(|(_, other)| other)
    }

    /// Whether a check-in with this nonce is among the passages.
    pub(super) fn has_passage(&self, scan: Scan, nonce: u64) -> bool {
        self.passages(scan.order, scan.line_id)
            .iter()
            .any(|it| (it.scan.action, it.at.nonce) == (ScanAction::In, nonce))
    }

    pub(super) fn repeat_passage(&self, scan: Scan, line: &OrderLine) -> Option<ScanResult> {
        let all = self.passages(scan.order, scan.line_id);
        if matches!(scan.action, ScanAction::Undo(_)) && all.iter().any(|it| it.undone_by == Some(scan.nonce)) {
            return Some(answer(ScanVerdict::Valid, None));
        }
        let known = all.iter().find(|it| (it.scan.action, it.at.nonce) == (scan.action, scan.nonce))?;
        Some(match known.verdict {
            _ if known.undone_by.is_some() => answer(ScanVerdict::NotInside, None),
            ScanVerdict::AlreadyUsed => answer(known.verdict, self.other_visit(scan)),
            verdict => answer(verdict, if verdict == ScanVerdict::Replaced { line.inside.clone() } else { None }),
        })
    }

    /// Records a new scan. `invalid` says why its code is not valid.
    pub(super) fn pass_door(
        &mut self,
        id: ShowtimeId,
        scan: Scan,
        at: CheckIn,
        line: &OrderLine,
        invalid: Option<ScanVerdict>,
    ) -> ScanResult {
        let Scan { order, line_id, action, nonce, .. } = scan;
        let is_on_time = self.is_valid_in(id, line_id, |it| it.from <= at.at && at.at < it.until);
        let invalid = invalid.or((action == ScanAction::In && !is_on_time).then_some(ScanVerdict::WrongTime));
        let mut generation = scan.generation.unwrap_or(line.generation);
        generation -= u16::from(generation == line.generation && invalid == Some(ScanVerdict::Replaced));
        let invalid =
            invalid.map(|it| answer(it, if it == ScanVerdict::Replaced { line.inside.clone() } else { None }));
        let not_inside = invalid.clone().unwrap_or(answer(ScanVerdict::NotInside, None));
        let mut all = self.passages(order, line_id);
        let visits = self.visits(order, line_id);
        let is_offline = scan.offline_at.is_some();
        let mut result = answer(ScanVerdict::Valid, None);
        if let ScanAction::Undo(meant) = action {
            let is_meant = |it: &&Visit| match meant {
                Some(meant) => it.entry.nonce == meant && (it.is_open() || it.is_conflict || is_offline),
                None => it.generation == generation && it.is_inside(at.at) && it.entry.at <= at.at,
            };
            let Some(visit) = visits.iter().find(is_meant) else { return not_inside };
            all.iter_mut()
                .find(|it| it.scan.action == ScanAction::In && it.at == visit.entry)
                .expect("a visit begins with a check-in")
                .undone_by = Some(nonce);
        } else {
            let used = |other: Option<CheckIn>| other.map(|other| answer(ScanVerdict::AlreadyUsed, Some(other)));
            if let (ScanAction::In, false, Some(refusal)) =
                (action, is_offline, invalid.clone().or(used(line.inside.clone())))
            {
                return refusal;
            }
            let is_earlier = |it: &Passage| match is_offline && it.scan.offline_at.is_some() {
                true => (it.at.at, &it.at.door) <= (at.at, &at.door),
                false => it.at.at <= at.at,
            };
            let index = all.iter().rposition(is_earlier).map_or(0, |index| index + 1);
            let scan = Scan { generation: Some(generation), ..scan };
            let verdict = invalid.as_ref().unwrap_or(&result).verdict;
            all.insert(
                index,
                Passage { scan, at: at.clone(), verdict, undone_by: None, ends_at: self.end_of_visit(id, at.at) },
            );
            self.passes.passages.insert((order, line_id), all.clone());
            if action == ScanAction::In {
                result = invalid.or(used(self.other_visit(scan))).unwrap_or(result);
            } else if self.visits(order, line_id).iter().all(|it| it.exit != Some(nonce)) {
                result = not_inside;
            }
            all[index].verdict = result.verdict;
        }
        self.passes.passages.insert((order, line_id), all);
        if action == ScanAction::In || result.verdict == ScanVerdict::Valid {
            self.emit_for(
                id,
                Event::PassScanned { order, line_id, action, verdict: result.verdict, scan: Box::new(at) },
            );
        }
        if action == ScanAction::In {
            self.block_occupied(order, &Places::from_iter([line_id]));
        }
        result
    }

    pub(super) fn reset_scans(&mut self, id: ShowtimeId) {
        self.passes.resets.insert(id, self.now);
        self.passes.conflicts.retain(|it| it.0 != id);
        for order in self.orders.iter().filter(|order| order.showtime == id) {
            let line_ids = self.line_ids(order).into_iter();
            self.passes.passages.extend(line_ids.map(|line_id| ((order.order, line_id), Vec::new())));
        }
    }

    pub(super) fn block_occupied(&mut self, order: OrderId, places: &Places) {
        let showtime = self.orders[self.order_index(order).expect("the order exists")].showtime;
        let mut seats = places.seats.to_vec();
        seats.retain(|&seat| self.visits(order, LineId::seat(seat)).iter().any(|it| it.is_open()));
        seats.retain(|&seat| self.seat_state(showtime, seat) == SeatState::Available);
        if !seats.is_empty() && self.require_not_cancelled(showtime).is_ok() {
            // Unlike `block`, this includes a seat that a corrected plan has removed.
            let reason = OCCUPIED_BLOCK_REASON.to_owned();
            let block = ModelBlock { seats: seats.clone(), channel: None, reason: reason.clone() };
            self.show_mut(showtime).blocks.push(block);
            self.emit_for(showtime, Event::SeatsBlocked { seats, reason });
        }
    }
}
