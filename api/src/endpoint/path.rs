//! The values that stand for the parameters of a path.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::fmt::Display;

/// The type of one path parameter.
pub trait PathValue {
    /// What a caller passes.
    type Borrowed<'a>: Display;
}

/// The types of all parameters of a path, in order: `()`, one [`PathValue`] or a pair.
pub trait PathValues {
    /// What a caller passes.
    type Borrowed<'a>;
    /// The number of parameters.
    const COUNT: usize;

    /// The values as text.
    fn texts(values: Self::Borrowed<'_>) -> Vec<String>;
}

impl PathValue for String {
    type Borrowed<'a> = &'a str;
}

impl PathValue for u64 {
    type Borrowed<'a> = u64;
}

impl PathValues for () {
    type Borrowed<'a> = ();
    const COUNT: usize = 0;

    fn texts((): ()) -> Vec<String> {
        Vec::new()
    }
}

impl<A: PathValue> PathValues for A {
    type Borrowed<'a> = A::Borrowed<'a>;
    const COUNT: usize = 1;

    fn texts(value: Self::Borrowed<'_>) -> Vec<String> {
        vec![value.to_string()]
    }
}

impl<A: PathValue, B: PathValue> PathValues for (A, B) {
    type Borrowed<'a> = (A::Borrowed<'a>, B::Borrowed<'a>);
    const COUNT: usize = 2;

    fn texts((first, second): Self::Borrowed<'_>) -> Vec<String> {
        vec![first.to_string(), second.to_string()]
    }
}

macro_rules! ids_in_paths {
    ($($id:ident)+) => {$(
        impl PathValue for crate::ids::$id {
            type Borrowed<'a> = &'a Self;
        }
    )+};
}

ids_in_paths! {
    ApiKeyId DeliveryId EndpointId EntryId EventId HoldId InvitationId OrderId OrganisationId PassId RoomId ScannerId
    SessionId ShowtimeId TicketId TourId UserId VenueId
}

/// All characters except those that RFC 3986 calls unreserved.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

/// Percent-encodes a path segment or a query value.
pub fn percent_encode(text: &str) -> String {
    // `..` would refer to the parent path.
    if text.bytes().all(|byte| byte == b'.') {
        return text.replace('.', "%2E");
    }
    utf8_percent_encode(text, RESERVED).to_string()
}

/// Replaces the `{…}` segments of a path with the values.
pub(super) fn fill(template: &str, values: &[String]) -> String {
    let mut values = values.iter();
    let mut path = String::new();
    for segment in template.split('/').skip(1) {
        path.push('/');
        if !segment.starts_with('{') {
            path.push_str(segment);
        } else if let Some(value) = values.next() {
            path.push_str(&percent_encode(value));
        }
    }
    path
}

pub(super) const fn count_parameters(template: &str) -> usize {
    let mut count = 0;
    let mut rest = template.as_bytes();
    while let [byte, tail @ ..] = rest {
        if *byte == b'{' {
            count += 1;
        }
        rest = tail;
    }
    count
}
