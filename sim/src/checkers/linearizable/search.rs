//! The search for an order of one seat's operations that explains what the clients saw.

use super::register::{Effect, Register};
use std::collections::BTreeMap;

/// One operation. Its times are indexes into the history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Operation {
    pub(super) effect: Effect,
    pub(super) called: usize,
    /// `usize::MAX` if its outcome is not known.
    pub(super) returned: usize,
    /// Whether the operation might not have taken effect.
    pub(super) is_optional: bool,
}

/// A state of the search.
#[derive(Clone)]
struct State {
    /// One bit for each operation that is linearized, or can no longer take effect.
    done: Vec<u64>,
    register: Register,
    strangers_used: usize,
}

impl State {
    /// Whether this state allows every order that another state of its [`StateGroup`] allows. It does if it has used
    /// only optional operations that the other has used too, and no more strangers.
    fn dominates(&self, other: &Self) -> bool {
        let is_subset = self.done.iter().zip(&other.done).all(|(own, other)| own & !other == 0);
        is_subset && self.strangers_used <= other.strangers_used
    }
}

/// What the states have in common that can dominate each other.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct StateGroup {
    /// One bit for each required operation that is linearized.
    required_done: Vec<u64>,
    register: Register,
}

/// The states that the search has reached.
struct Visited {
    /// One bit for each required operation.
    required: Vec<u64>,
    states: BTreeMap<StateGroup, Vec<State>>,
    count: usize,
}

impl Visited {
    fn new(operations: &[Operation]) -> Self {
        let mut required = vec![0; operations.len().div_ceil(64)];
        for (index, _) in operations.iter().enumerate().filter(|(_, operation)| !operation.is_optional) {
            required[index / 64] |= 1 << (index % 64);
        }
        Self { required, states: BTreeMap::new(), count: 0 }
    }

    /// Records a state and returns true, unless a known state dominates it.
    fn insert(&mut self, state: &State) -> bool {
        let required_done = state.done.iter().zip(&self.required).map(|(done, required)| done & required).collect();
        let group = self.states.entry(StateGroup { required_done, register: state.register }).or_default();
        if group.iter().any(|known| known.dominates(state)) {
            return false;
        }
        group.push(state.clone());
        self.count += 1;
        true
    }
}

/// Searches for an order of operations that is valid for a register and respects real time. Each stranger may take the
/// seat once, at or after its history index in `strangers`.
pub(super) fn search(operations: &[Operation], strangers: &[usize], states_max: usize) -> Result<(), String> {
    let count = operations.len();
    let has = |done: &[u64], index: usize| done[index / 64] >> (index % 64) & 1 == 1;
    let start = State { done: vec![0; count.div_ceil(64)], register: Register::Free, strangers_used: 0 };
    let mut visited = Visited::new(operations);
    visited.insert(&start);
    let mut stack = vec![start];
    while let Some(State { done, register, strangers_used: used }) = stack.pop() {
        let open: Vec<usize> = (0..count).filter(|&index| !has(&done, index)).collect();
        let must = || open.iter().map(|&index| &operations[index]).filter(|operation| !operation.is_optional);
        // An operation that was called after a required one had returned cannot come before it.
        let Some(bound) = must().map(|operation| operation.returned).min() else { return Ok(()) };
        let mut next: Vec<(bool, usize, State)> = Vec::new();
        for &index in open.iter().filter(|&&index| operations[index].called <= bound) {
            let operation = &operations[index];
            // Using the earliest stranger rules out the fewest orders.
            let stranger = strangers.get(used).filter(|&&called| called <= bound && register == Register::Free);
            let (after, called, used) = match (register.after(operation.effect), stranger) {
                (Some(after), _) => (after, operation.called, used),
                (None, Some(&stranger)) if operation.effect == Effect::SeeTaken => {
                    (Register::Stranger, operation.called.max(stranger), used + 1)
                }
                _ => continue,
            };
            // An optional operation that changes nothing explains nothing.
            if operation.is_optional && (after == register || has_substitute(operations, &open, index)) {
                continue;
            }
            let mut with = done.clone();
            with[index / 64] |= 1 << (index % 64);
            let mut forfeits = false;
            for &other in open.iter().filter(|&&other| operations[other].returned < called) {
                // The other operation has already returned without being linearized, so it can no longer take effect.
                with[other / 64] |= 1 << (other % 64);
                forfeits = true;
            }
            let state = State { done: with, register: after, strangers_used: used };
            let only_reads = matches!(operation.effect, Effect::See(_) | Effect::SeeTaken) && after == register;
            if only_reads && !operation.is_optional && !forfeits {
                // A read-only operation that rules nothing out can safely be linearized now, without trying
                // alternatives. A repeated block does not qualify: it has no effect now, but could have one later.
                next = vec![(false, 0, state)];
                break;
            }
            next.push((operation.is_optional, operation.returned, state));
        }
        // Required operations are tried first, in the order in which they returned.
        next.sort_by_key(|&(is_optional, returned, _)| std::cmp::Reverse((is_optional, returned)));
        for (.., state) in next {
            if visited.insert(&state) {
                stack.push(state);
            }
        }
        if visited.count > states_max {
            return Err(format!("the search gave up after {states_max} states of {count} operations"));
        }
    }
    Err(format!("no linearization of the {count} operations explains the clients' responses"))
}

/// Whether another open optional operation has the same effect, and neither begins nor ends later. Using that one first
/// rules out no order. Of equal operations, the first is used.
fn has_substitute(operations: &[Operation], open: &[usize], index: usize) -> bool {
    let operation = &operations[index];
    open.iter().any(|&other_index| {
        let other = &operations[other_index];
        if other == operation {
            return other_index < index;
        }
        let is_no_later = other.called <= operation.called && other.returned <= operation.returned;
        other.is_optional && other.effect == operation.effect && is_no_later
    })
}
