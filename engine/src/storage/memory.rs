//! Estimates of the heap that containers take, for [`StateMachine::memory_bytes`](crate::StateMachine::memory_bytes).

use serde::Serialize;

/// The number of values from which a container estimates what all of its values own.
pub(crate) const SAMPLES: usize = 16;

/// An allocation of `len` bytes.
pub(crate) fn block_bytes(len: usize) -> usize {
    len.next_multiple_of(16)
}

/// The buffer of a vector, without what its items own.
pub(crate) fn vec_bytes<T>(items: &Vec<T>) -> usize {
    block_bytes(items.capacity() * size_of::<T>())
}

/// A B-tree of `len` entries. Its nodes are about half full after ascending inserts, and two thirds after random ones.
pub(crate) fn tree_bytes<Entry>(len: usize) -> usize {
    len * size_of::<Entry>() * 7 / 4
}

/// What a value owns, if it is mostly text and numbers.
pub(crate) fn encoded_bytes<T: Serialize>(value: &T) -> usize {
    if std::mem::needs_drop::<T>() { block_bytes(crate::codec::encode(value).len()) } else { 0 }
}

/// The total size of `len` values, from the sizes of some of them.
pub(crate) fn extrapolate(len: usize, samples: impl Iterator<Item = usize>) -> usize {
    let (count, sum) = samples.fold((0, 0), |(count, sum), bytes| (count + 1, sum + bytes));
    (sum * len).checked_div(count).unwrap_or(0)
}
