//! Best-available seat search.
//!
//! The search uses the terms of the [layout](super::seat_state::layout). A *position* is a seat's index in physical order, a
//! *stretch* is the part of a row between aisles, and the *focus* is the point with the best view.
//!
//! The best seats have the lowest total distance from the focus. Ties go to the lowest position, so that replicas and
//! auditors agree. The search tries these steps in order and returns the first match:
//!
//! 1. adjacent seats that leave no orphan (isolated free) seat;
//! 2. any adjacent seats;
//! 3. two runs of adjacent seats in neighbouring rows of a section, with the larger run as long as possible;
//! 4. the nearest individual seats anywhere.
//!
//! Steps 3 and 4 apply only if the request allows seats that are not together.
//!
//! Restricted views come last: steps 1 and 2 are tried without them before they are tried with them, and so are step 3
//! and step 4. A party therefore sits together with a restricted view rather than apart.
//!
//! Wheelchair spaces and companion seats are assigned only on request, and every step must then include them. Step 3
//! puts them in one of the runs, and step 4 picks them first.

use super::seat_state::BlockId;
use super::seat_state::best_runs::{CACHED_QUANTITY_MAX, Run, RunKind};
use super::seat_state::layout::{Layout, RESERVED, Stretch, is_pair};
use super::showtime::Showtime;
use crate::{BestSeats, Refusal, Rules, SEAT_RESTRICTED_VIEW, SEAT_WHEELCHAIR, SeatId, SeatState};
use std::cell::OnceCell;
use std::cmp::Reverse;

/// The accessible seats that the result must include.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum AccessibleNeed {
    /// None: wheelchair spaces and companion seats are not chosen.
    Nothing,
    /// A wheelchair space.
    Space,
    /// A wheelchair space and a companion seat directly beside it.
    SpaceAndCompanion,
}

/// A bitset of the blocks whose seats a channel may take.
struct ChannelBlocks(Vec<u64>);

impl ChannelBlocks {
    /// Returns `None` if the channel has no blocks, in which case seats need no individual check.
    fn for_channel(showtime: &Showtime, channel: Option<&str>) -> Option<Self> {
        let channel = channel?;
        let mut bits = Vec::new();
        for (&block, _) in showtime.blocks.iter().filter(|(_, block)| block.channel.as_deref() == Some(channel)) {
            let word = usize::from(block / 64);
            bits.resize(word + 1, 0_u64);
            bits[word] |= 1 << (block % 64);
        }
        (!bits.is_empty()).then_some(Self(bits))
    }

    fn contains(&self, block: BlockId) -> bool {
        self.0.get(usize::from(block / 64)).is_some_and(|word| word >> (block % 64) & 1 == 1)
    }
}

/// A request for the best seats of one showtime.
struct SeatSearch<'a> {
    showtime: &'a Showtime,
    layout: &'a Layout,
    quantity: u32,
    category: Option<u16>,
    section: Option<u16>,
    need: AccessibleNeed,
    /// Whether seats with a restricted view are left out.
    clear_view: bool,
    channel_blocks: Option<ChannelBlocks>,
    /// Taken seats that count as free because the buyer is releasing them. Sorted.
    given_back: &'a [SeatId],
    /// A bitset of eligible seats. Computed lazily, because the first two steps rarely scan far.
    fitting: OnceCell<Vec<u64>>,
}

/// The best runs of a row for the larger and the smaller part of a split.
#[derive(Default)]
struct SplitCandidates {
    large: Option<Run>,
    small: Option<Run>,
    large_accessible: Option<Run>,
    small_accessible: Option<Run>,
}

/// Two runs in neighbouring rows, ordered best first. Ties in distance are broken by comparing positions lexicographically.
/// With equal first positions, the split with more seats in the front row therefore wins.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Split {
    distance: u64,
    front: u32,
    front_len: Reverse<u32>,
    back: u32,
}

impl<'a> SeatSearch<'a> {
    fn new(showtime: &'a Showtime, quantity: u32, category: Option<u16>) -> Self {
        Self {
            showtime,
            layout: showtime.seats.layout(),
            quantity,
            category,
            section: None,
            need: AccessibleNeed::Nothing,
            clear_view: false,
            channel_blocks: None,
            given_back: &[],
            fitting: OnceCell::new(),
        }
    }

    fn is_free(&self, position: u32) -> bool {
        let seats = &self.showtime.seats;
        let seat = self.layout.seat(position);
        match seats.state(seat) {
            SeatState::Available => true,
            SeatState::Blocked => self.channel_blocks.as_ref().is_some_and(|opened| opened.contains(seats.block(seat))),
            SeatState::Held | SeatState::Sold => self.given_back.binary_search(&seat).is_ok(),
        }
    }

    /// Whether the seat at `position` is eligible.
    fn fits(&self, position: u32) -> bool {
        let index = position as usize;
        self.is_free(position)
            && self.category.is_none_or(|category| self.layout.categories[index] == category)
            && (self.need != AccessibleNeed::Nothing || self.layout.flags[index] & RESERVED == 0)
            && !(self.clear_view && self.layout.flags[index] & SEAT_RESTRICTED_VIEW != 0)
    }

    /// Word `number` of a stretch's bitset of eligible seats.
    fn fitting_word(&self, stretch: &Stretch, number: u32) -> u64 {
        let word = (stretch.word + number) as usize;
        if let Some(fitting) = self.fitting.get() {
            return fitting[word];
        }
        let is_seat_by_seat = self.channel_blocks.is_some()
            || self.given_back.iter().any(|&seat| stretch.line_ids().contains(&self.layout.position(seat)))
            || self.category.is_some_and(|category| stretch.category.is_none_or(|all| all != category));
        if !is_seat_by_seat {
            let mut free = self.showtime.seats.free_word(word);
            if self.clear_view {
                free &= !self.layout.restricted[word];
            }
            return if self.need == AccessibleNeed::Nothing { free & !self.layout.reserved[word] } else { free };
        }
        if self.category.is_some_and(|category| stretch.category.is_some_and(|all| all != category)) {
            return 0;
        }
        let from = stretch.first + 64 * number;
        let to = (from + 64).min(stretch.first + stretch.len);
        (from..to).filter(|&position| self.fits(position)).fold(0, |bits, position| bits | 1 << (position - from))
    }

    /// Whether these adjacent positions include the required accessible seats.
    fn includes_accessible(&self, from: u32, to: u32) -> bool {
        let flags = &self.layout.flags[from as usize..to as usize];
        match self.need {
            AccessibleNeed::Nothing => true,
            AccessibleNeed::Space => flags.iter().any(|flags| flags & SEAT_WHEELCHAIR != 0),
            AccessibleNeed::SpaceAndCompanion => flags.windows(2).any(|pair| is_pair(pair[0], pair[1])),
        }
    }

    /// The stretches that still have the required accessible seats, nearest first. Empty if none are required, in which
    /// case every stretch qualifies.
    fn accessible_stretches(&self) -> Vec<&Stretch> {
        let (numbers, wanted) = match self.need {
            AccessibleNeed::Nothing => return Vec::new(),
            AccessibleNeed::Space => (&self.layout.with_space, &self.layout.spaces),
            AccessibleNeed::SpaceAndCompanion => (&self.layout.with_pair, &self.layout.pairs),
        };
        let has_need = |stretch: &&Stretch| {
            let words = stretch.len.div_ceil(64);
            (0..words).any(|number| {
                let wanted = wanted[(stretch.word + number) as usize];
                if wanted == 0 {
                    return false;
                }
                let fitting = wanted & self.fitting_word(stretch, number);
                if self.need == AccessibleNeed::Space || fitting == 0 {
                    return fitting != 0;
                }
                let next = if number + 1 < words { self.fitting_word(stretch, number + 1) } else { 0 };
                fitting & (self.fitting_word(stretch, number) >> 1 | next << 63) != 0
            })
        };
        let all = numbers.iter().map(|&number| &self.layout.by_distance[number as usize]);
        all.filter(|stretch| self.section.is_none_or(|section| stretch.original_section == section))
            .filter(has_need)
            .collect()
    }

    /// Caches the bitset of eligible seats, for steps that scan each stretch many times.
    fn cache_fitting(&self) {
        let words = |stretch: &Stretch| 0..stretch.len.div_ceil(64);
        let all = self.layout.by_distance.iter();
        // The bitset stores stretches in order of distance.
        let fitting = all.flat_map(|stretch| words(stretch).map(|number| self.fitting_word(stretch, number))).collect();
        self.fitting.get_or_init(|| fitting);
    }

    /// The number of eligible seats in a stretch, and the length of their longest run.
    fn count_eligible(&self, stretch: &Stretch) -> (u32, u32) {
        let mut count = 0;
        let mut longest = 0;
        let mut run = 0;
        for number in 0..stretch.len.div_ceil(64) {
            let mut word = self.fitting_word(stretch, number);
            let mut left = 64.min(stretch.len - 64 * number);
            count += word.count_ones();
            while left > 0 {
                let ones = word.trailing_ones().min(left);
                run += ones;
                longest = run.max(longest);
                left -= ones;
                word = word.checked_shr(ones).unwrap_or(0);
                if left > 0 {
                    run = 0;
                    let zeros = word.trailing_zeros().min(left);
                    left -= zeros;
                    word = word.checked_shr(zeros).unwrap_or(0);
                }
            }
        }
        (count, longest)
    }

    fn stretches(&self) -> impl Iterator<Item = &Stretch> {
        self.layout
            .by_distance
            .iter()
            .filter(|stretch| self.section.is_none_or(|section| stretch.original_section == section))
    }

    /// A bitmask marking the first seat of each run of `quantity` eligible seats. The stretch must have at most 64
    /// seats.
    fn starts(&self, stretch: &Stretch, quantity: u32) -> u64 {
        // `starts` marks the seats that begin a run of `reach` eligible seats. `reach` doubles until it equals
        // `quantity`.
        let mut starts = self.fitting_word(stretch, 0);
        let mut reach = 1;
        while reach < quantity && starts != 0 {
            let step = reach.min(quantity - reach);
            starts &= starts >> step;
            reach += step;
        }
        starts
    }

    /// Calls `found` with the first position of every run of `quantity` fitting seats of a stretch.
    fn runs(&self, stretch: &Stretch, quantity: u32, mut found: impl FnMut(u32)) {
        if stretch.len < quantity {
            return;
        }
        if stretch.len <= 64 {
            let mut starts = self.starts(stretch, quantity);
            while starts != 0 {
                found(stretch.first + starts.trailing_zeros());
                starts &= starts - 1;
            }
            return;
        }
        let mut fitting = 0;
        for number in 0..stretch.len.div_ceil(64) {
            let word = self.fitting_word(stretch, number);
            if word == 0 {
                fitting = 0;
                continue;
            }
            for bit in 0..64.min(stretch.len - 64 * number) {
                fitting = if word >> bit & 1 == 1 { fitting + 1 } else { 0 };
                if fitting >= quantity {
                    found(stretch.first + 64 * number + bit + 1 - quantity);
                }
            }
        }
    }

    /// Whether taking `from..to` creates an orphan seat.
    fn leaves_orphan(&self, stretch: &Stretch, from: u32, to: u32) -> bool {
        let positions = stretch.line_ids();
        let is_free = |position: u32| positions.contains(&position) && self.is_free(position);
        let before = from > positions.start && is_free(from - 1) && !(from > positions.start + 1 && is_free(from - 2));
        before || is_free(to) && !is_free(to + 1)
    }

    /// The best run of `quantity` seats in a stretch. With `avoid_orphans` the run must create no orphan seat, and with
    /// `needs_accessible` it must include the required accessible seats.
    fn best_run_in(
        &self,
        stretch: &Stretch,
        quantity: u32,
        avoid_orphans: bool,
        needs_accessible: bool,
    ) -> Option<Run> {
        self.improve_best_run(None, stretch, quantity, avoid_orphans, needs_accessible)
    }

    /// Returns the stretch's best run if it beats `best`, and `best` otherwise.
    fn improve_best_run(
        &self,
        mut best: Option<Run>,
        stretch: &Stretch,
        quantity: u32,
        avoid_orphans: bool,
        needs_accessible: bool,
    ) -> Option<Run> {
        if stretch.len < quantity {
            return best;
        }
        let run_at = |first: u32| Run { distance: self.layout.distance(first, first + quantity), first };
        let is_right = |first: u32| {
            !(avoid_orphans && self.leaves_orphan(stretch, first, first + quantity))
                && (!needs_accessible || self.includes_accessible(first, first + quantity))
        };
        let valley = if stretch.len <= 64 { stretch.valley } else { None };
        let Some(valley) = valley else {
            self.runs(stretch, quantity, |first| {
                let run = run_at(first);
                if best.is_none_or(|best| run < best) && is_right(first) {
                    best = Some(run);
                }
            });
            return best;
        };

        let starts = self.starts(stretch, quantity);
        let first_at = |bit: u32| stretch.first + bit;
        // Runs only get worse after `valley`, the seat nearest the focus, so the first acceptable run is the best.
        let behind = u64::MAX.checked_shl(valley + 1).unwrap_or(0);
        let mut after = starts & behind;
        while after != 0 {
            let run = run_at(first_at(after.trailing_zeros()));
            if best.is_some_and(|best| run >= best) {
                break;
            }
            if is_right(run.first) {
                best = Some(run);
                break;
            }
            after &= after - 1;
        }
        // Scanning backwards, runs get worse once they end before the valley. Among ties, the last one scanned wins.
        let ends_before = (valley + 1).saturating_sub(quantity);
        let mut before = starts & !behind;
        while before != 0 {
            let bit = 63 - before.leading_zeros();
            before ^= 1 << bit;
            let run = run_at(first_at(bit));
            if best.is_some_and(|best| run >= best) {
                if bit < ends_before && best.is_some_and(|best| run.distance > best.distance) {
                    break;
                }
                continue;
            }
            if is_right(run.first) {
                best = Some(run);
            }
        }
        best
    }

    /// Performs step 1 or 2 from the cached runs. Returns `None` if the cache does not cover this request.
    fn cached_run(&self, avoid_orphans: bool) -> Option<Option<Run>> {
        let is_plain =
            self.need == AccessibleNeed::Nothing && self.channel_blocks.is_none() && self.given_back.is_empty();
        if !is_plain {
            return None;
        }
        let kind = RunKind { quantity: self.quantity, avoid_orphans, clear_view: self.clear_view };
        let runs = self.showtime.seats.best_runs(kind)?;
        let mut best: Option<Run> = None;
        for ((distances, stale), stretches) in runs.chunks().zip(self.layout.by_distance.chunks(64)) {
            // The remaining stretches are at least as far away, so none can be better.
            let nearest = stretches[0].nearest.saturating_mul(u64::from(self.quantity));
            if best.is_some_and(|best| nearest > best.distance) {
                break;
            }
            for ((&distance, stretch), bit) in distances.iter().zip(stretches).zip(0..) {
                let is_stale = stale >> bit & 1 == 1;
                if !is_stale && distance > best.map_or(u64::MAX - 1, |best| best.distance)
                    || self.section.is_some_and(|section| stretch.original_section != section)
                {
                    continue;
                }
                if is_stale || self.category.is_some() && stretch.category.is_none() {
                    best = self.improve_best_run(best, stretch, self.quantity, avoid_orphans, false);
                } else if self.category.is_none() || self.category == stretch.category {
                    let run = runs.run(stretch.rank as usize);
                    best = Some(best.map_or(run, |best| best.min(run)));
                }
            }
        }
        Some(best)
    }

    /// Steps 1 and 2: finds adjacent seats.
    fn find_adjacent(&self, with_need: &[&Stretch], avoid_orphans: bool) -> Option<Vec<u32>> {
        let seats = |run: Run| (run.first..run.first + self.quantity).collect();
        if let Some(best) = self.cached_run(avoid_orphans) {
            return best.map(seats);
        }
        match self.need {
            AccessibleNeed::Nothing => self.best_among(self.stretches(), avoid_orphans),
            _ => self.best_among(with_need.iter().copied(), avoid_orphans),
        }
        .map(seats)
    }

    /// The best run in `stretches`, which must be sorted nearest first.
    fn best_among<'b>(&self, stretches: impl Iterator<Item = &'b Stretch>, avoid_orphans: bool) -> Option<Run> {
        let mut best: Option<Run> = None;
        for stretch in stretches {
            // The remaining stretches are at least as far away, so none can be better.
            if best.is_some_and(|best| stretch.nearest.saturating_mul(u64::from(self.quantity)) > best.distance) {
                break;
            }
            best = self.improve_best_run(best, stretch, self.quantity, avoid_orphans, true);
        }
        best
    }

    /// Step 3: two runs in neighbouring rows, with the larger as long as possible.
    fn find_split(&self, with_need: &[&Stretch]) -> Option<Vec<u32>> {
        let mut rows: Vec<(u16, u32, Vec<&Stretch>)> = Vec::new();
        for stretch in &self.layout.stretches {
            if self.section.is_some_and(|section| stretch.original_section != section) {
                continue;
            }
            match rows.last_mut() {
                Some((_, row, stretches)) if *row == stretch.row => stretches.push(stretch),
                _ => rows.push((stretch.section, stretch.row, vec![stretch])),
            }
        }
        self.cache_fitting();
        // Skip pairs of rows in which neither row has the required accessible seats.
        let mut has_need = vec![self.need == AccessibleNeed::Nothing; rows.len()];
        if self.need != AccessibleNeed::Nothing {
            for stretch in with_need {
                let row = rows.binary_search_by_key(&stretch.row, |row| row.1);
                has_need[row.expect("every run of seats belongs to a row")] = true;
            }
        }
        let is_examined = |index: usize| {
            has_need[index] || index > 0 && has_need[index - 1] || has_need.get(index + 1) == Some(&true)
        };
        // Neither part can exceed the longest free run.
        let longest = self.stretches().map(|stretch| self.count_eligible(stretch).1).max().unwrap_or(0);
        for larger in (self.quantity.div_ceil(2)..self.quantity.min(longest + 1)).rev() {
            let smaller = self.quantity - larger;
            let best_in = |row: &(u16, u32, Vec<&Stretch>), quantity: u32, needs_accessible: bool| {
                row.2.iter().filter_map(|stretch| self.best_run_in(stretch, quantity, false, needs_accessible)).min()
            };
            let parts: Vec<SplitCandidates> = rows
                .iter()
                .enumerate()
                .map(|(index, row)| {
                    if !is_examined(index) {
                        return SplitCandidates::default();
                    }
                    let large = best_in(row, larger, false);
                    let small = best_in(row, smaller, false);
                    // Only one of the two runs needs the accessible seats, and the best run that includes them may not
                    // be the best run overall.
                    let (large_accessible, small_accessible) = match self.need {
                        AccessibleNeed::Nothing => (large, small),
                        _ if !has_need[index] => (None, None),
                        _ => (best_in(row, larger, true), best_in(row, smaller, true)),
                    };
                    SplitCandidates { large, small, large_accessible, small_accessible }
                })
                .collect();
            let mut best: Option<Split> = None;
            for (index, pair) in rows.windows(2).enumerate() {
                if pair[0].0 != pair[1].0 || pair[0].1 + 1 != pair[1].1 {
                    continue;
                }
                let front = &parts[index];
                let back = &parts[index + 1];
                for (front, back, front_len) in [
                    (front.large_accessible, back.small, larger),
                    (front.large, back.small_accessible, larger),
                    (front.small_accessible, back.large, smaller),
                    (front.small, back.large_accessible, smaller),
                ] {
                    let (Some(front), Some(back)) = (front, back) else { continue };
                    let distance = front.distance + back.distance;
                    let front_len = Reverse(front_len);
                    let split = Split { distance, front: front.first, front_len, back: back.first };
                    if best.is_none_or(|best| split < best) {
                        best = Some(split);
                    }
                }
            }
            if let Some(Split { front, front_len: Reverse(front_len), back, .. }) = best {
                let back_len = self.quantity - front_len;
                return Some((front..front + front_len).chain(back..back + back_len).collect());
            }
        }
        None
    }

    /// Step 4: picks the required accessible seats, then the nearest remaining seats anywhere.
    fn find_scattered(&self, with_need: &[&Stretch]) -> Option<Vec<u32>> {
        let needs_accessible = match self.need {
            AccessibleNeed::Nothing => 0,
            AccessibleNeed::Space => 1,
            AccessibleNeed::SpaceAndCompanion => 2,
        };
        let first = if needs_accessible > 0 {
            with_need.iter().filter_map(|stretch| self.best_run_in(stretch, needs_accessible, false, true)).min()?.first
        } else {
            0
        };
        let first = first..first + needs_accessible;
        let mut positions: Vec<(bool, u64, u32)> = Vec::new();
        for stretch in self.stretches() {
            for number in 0..stretch.len.div_ceil(64) {
                let mut word = self.fitting_word(stretch, number);
                while word != 0 {
                    let position = stretch.first + 64 * number + word.trailing_zeros();
                    positions.push((
                        !first.contains(&position),
                        self.layout.distance(position, position + 1),
                        position,
                    ));
                    word &= word - 1;
                }
            }
        }
        let quantity = self.quantity as usize;
        if positions.len() > quantity {
            positions.select_nth_unstable(quantity);
        }
        (positions.len() >= quantity).then(|| positions[..quantity].iter().map(|position| position.2).collect())
    }
}

impl Showtime {
    /// Whether a seat is free to a buyer with this channel.
    pub(crate) fn is_free(&self, seat: SeatId, channel: Option<&str>) -> bool {
        match self.seats.state(seat) {
            SeatState::Available => true,
            SeatState::Blocked => {
                let is_of = |channel| {
                    let block = self.blocks.get(&self.seats.block(seat));
                    block.is_some_and(|block| block.channel.as_deref() == Some(channel))
                };
                channel.is_some_and(is_of)
            }
            SeatState::Held | SeatState::Sold => false,
        }
    }

    /// Resolves the category and section names of a request. Refuses unknown names.
    pub(crate) fn resolve_best_filters(&self, best: &BestSeats) -> Result<(Option<u16>, Option<u16>), Refusal> {
        let category = self.category_named("best.category", best.category.as_deref())?;
        let sections = self.seat_map.sections.iter().map(|section| section.name.as_str());
        Ok((category, position_named("best.section", best.section.as_deref(), sections)?))
    }

    /// Resolves a category name. Refuses an unknown name.
    pub(crate) fn category_named(&self, field: &str, name: Option<&str>) -> Result<Option<u16>, Refusal> {
        position_named(field, name, self.seat_map.categories.iter().map(|category| category.name.as_str()))
    }

    /// Refreshes the cached runs of `quantity` seats for stretches that changed since the last request.
    pub(crate) fn cache_best_runs(&mut self, quantity: u32, rules: Rules) {
        if (1..=CACHED_QUANTITY_MAX).contains(&quantity) {
            for avoid_orphans in [true, false] {
                let kind = RunKind { quantity, avoid_orphans, clear_view: self.avoids_restricted_views(rules) };
                let mut runs = self.seats.take_best_runs(kind);
                runs.refresh(self.run_finder(kind));
                self.seats.put_best_runs(runs);
            }
        }
    }

    fn avoids_restricted_views(&self, rules: Rules) -> bool {
        rules.avoids_restricted_views && self.seats.layout().has_restricted
    }

    /// Finds the best run of a kind in the stretch of a given rank.
    fn run_finder(&self, kind: RunKind) -> impl Fn(usize) -> Option<Run> {
        let search = SeatSearch { clear_view: kind.clear_view, ..SeatSearch::new(self, kind.quantity, None) };
        move |rank| search.best_run_in(&search.layout.by_distance[rank], kind.quantity, kind.avoid_orphans, false)
    }

    /// Verifies the caches against a fresh search.
    pub(crate) fn check_best(&self) -> Result<(), String> {
        for runs in self.seats.all_best_runs() {
            runs.check(self.run_finder(runs.kind))?;
        }
        let categories = (0..self.seats.counts.len()).map(|category| Some(category as u16));
        for category in std::iter::once(None).chain(categories) {
            if self.free_room(category) != self.count_free_room(category) {
                return Err(format!("the remembered free seats of category {category:?} are wrong"));
            }
        }
        Ok(())
    }

    /// The best seats for a request, sorted by id. Seats in `given_back` (sorted) count as free.
    pub(crate) fn best_seats(
        &self,
        best: &BestSeats,
        channel: Option<&str>,
        given_back: &[SeatId],
        rules: Rules,
    ) -> Result<Vec<SeatId>, Refusal> {
        let (category, section) = self.resolve_best_filters(best)?;
        let need = match (best.accessible, best.companion) {
            (_, true) => AccessibleNeed::SpaceAndCompanion,
            (true, false) => AccessibleNeed::Space,
            (false, false) => AccessibleNeed::Nothing,
        };
        let search = |clear_view| SeatSearch {
            section,
            need,
            clear_view,
            channel_blocks: ChannelBlocks::for_channel(self, channel),
            given_back,
            ..SeatSearch::new(self, best.quantity, category)
        };
        let any = search(false);
        let with_need = any.accessible_stretches();
        if need != AccessibleNeed::Nothing && with_need.is_empty() {
            return Err(Refusal::NoSeatsFit);
        }
        let clear = self.avoids_restricted_views(rules).then(|| search(true));
        let searches = || clear.iter().chain([&any]);
        let mut found = searches()
            .find_map(|it| it.find_adjacent(&with_need, true).or_else(|| it.find_adjacent(&with_need, false)));
        if found.is_none() && !best.together {
            let split = searches().find_map(|it| it.find_split(&with_need));
            found = split.or_else(|| searches().find_map(|it| it.find_scattered(&with_need)));
        }
        let mut seats: Vec<SeatId> =
            found.ok_or(Refusal::NoSeatsFit)?.into_iter().map(|position| any.layout.seat(position)).collect();
        seats.sort_unstable();
        Ok(seats)
    }

    /// The number of free seats in a category and their longest run, excluding wheelchair spaces and companion seats.
    pub(crate) fn free_room(&self, category: Option<u16>) -> (u32, u32) {
        self.seats.free_room(category).unwrap_or_else(|| self.count_free_room(category))
    }

    /// Refreshes a category's cached free-seat counts for stretches that changed.
    pub(crate) fn refresh_free_room(&mut self, category: Option<u16>) {
        let mut room = self.seats.take_free_seat_cache(category);
        let search = SeatSearch::new(self, 1, category);
        room.refresh(|stretch| search.count_eligible(&search.layout.by_distance[stretch]));
        self.seats.put_free_seat_cache(category, room);
    }

    fn count_free_room(&self, category: Option<u16>) -> (u32, u32) {
        let search = SeatSearch::new(self, 1, category);
        let rooms = search.stretches().map(|stretch| search.count_eligible(stretch));
        rooms.fold((0, 0), |(count, longest), (more, run)| (count + more, longest.max(run)))
    }
}

/// Looks up the index of a name. Returns `None` if no name is given.
fn position_named<'a>(
    field: &str,
    name: Option<&str>,
    mut names: impl Iterator<Item = &'a str>,
) -> Result<Option<u16>, Refusal> {
    let Some(name) = name else { return Ok(None) };
    match names.position(|other| other == name) {
        Some(position) => Ok(Some(u16::try_from(position).expect("bounded by SeatMap::check"))),
        None => Err(Refusal::out_of_bounds(field, "there is none of this name")),
    }
}
