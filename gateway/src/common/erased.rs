//! Type erasure for the state that every handler shares, which halves the time to check this crate.

use std::borrow::Borrow;
use std::ops::Deref;

/// A `T` behind a trait object.
///
/// The compiler proves `Send` and `Sync` for every field that a handler's future can reach, and repeats that proof for
/// each handler. A trait object ends the proof. In return, a field access costs a virtual call.
pub(crate) struct Erased<T>(Box<dyn Borrow<T> + Send + Sync>);

impl<T: Send + Sync + 'static> From<T> for Erased<T> {
    fn from(value: T) -> Self {
        Self(Box::new(value))
    }
}

impl<T> Deref for Erased<T> {
    type Target = T;

    fn deref(&self) -> &T {
        (*self.0).borrow()
    }
}
