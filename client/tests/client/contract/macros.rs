//! The notation for lists of calls.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fmt::Debug;
use vestibule_client::Error;

/// Builds a request with some fields set.
macro_rules! with {
    ($request:expr, $($member:ident: $value:expr),+ $(,)?) => {{
        let mut request = $request;
        $(request.$member = $value;)+
        request
    }};
}
pub(super) use with;

/// Defines `calls!`, which compares calls of the client with the document. `$d` must be a dollar sign.
macro_rules! define_calls {
    ($d:tt, $comparison:ident, $client:ident, $arguments:ident) => {
        macro_rules! calls {
            ($d($d name:ident($d($d argument:expr),*);)+) => {$d(
                let make: CallFn<'_> = &|| Box::pin(async { debug_result($client.$d name($d(record_argument($d argument, $arguments)),*).await) });
                $comparison.call(stringify!($d name), make).await;
            )+};
        }
    };
}
pub(super) use define_calls;

/// Records an argument's `{:#?}` output and returns the argument.
pub(super) fn record_argument<T: Debug>(argument: T, arguments: &RefCell<BTreeSet<String>>) -> T {
    arguments.borrow_mut().insert(format!("{argument:#?}"));
    argument
}

pub(super) fn debug_result<T: Debug>(result: Result<T, Error>) -> Result<String, Error> {
    result.map(|read| format!("{read:#?}"))
}
