//! Lenient JSON: a value of an unexpected type is kept with its type, so that one mistake in a file does not hide the
//! next.

use serde::de::value::MapAccessDeserializer;
use serde::de::{DeserializeOwned, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use std::fmt;
use std::marker::PhantomData;

/// The maximum number of wrongly typed items recorded per list.
const WRONG_MAX: usize = 100;

/// A string, number or boolean, or else the name of the type found. `null` counts as absent.
#[derive(Debug, Clone, Default, PartialEq)]
pub(super) enum Scalar {
    #[default]
    Absent,
    Bool(bool),
    Integer(i64),
    Number(f64),
    Text(String),
    /// A list or an object.
    Not(&'static str),
}

/// An object, or else the name of the type found.
#[derive(Debug, Default)]
pub(super) enum Part<T> {
    #[default]
    Absent,
    Is(T),
    Not(&'static str),
}

/// An item of a list.
#[derive(Debug)]
pub(super) struct Item<T> {
    pub(super) index: usize,
    pub(super) value: T,
}

/// A list of objects, each with its index in the list.
#[derive(Debug)]
pub(super) struct List<T> {
    pub(super) items: Vec<Item<T>>,
    /// The index and type of each item that is not an object.
    pub(super) wrong: Vec<Item<&'static str>>,
    /// The type of the value, if it is not a list.
    pub(super) not: Option<&'static str>,
    pub(super) is_absent: bool,
}

/// The members of an object, in their order.
#[derive(Debug, Default)]
pub(super) struct Members(pub(super) Vec<(String, Scalar)>);

impl Scalar {
    /// The type of the value, for messages.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Self::Absent => "nothing",
            Self::Bool(_) => "true or false",
            Self::Integer(_) | Self::Number(_) => "a number",
            Self::Text(_) => "a text",
            Self::Not(kind) => kind,
        }
    }

    /// The trimmed text, or a number as it is written. Empty if the value is absent.
    pub(super) fn text(&self) -> Result<String, &'static str> {
        match self {
            Self::Absent => Ok(String::new()),
            Self::Text(text) => Ok(text.trim().to_owned()),
            Self::Integer(number) => Ok(number.to_string()),
            Self::Number(number) => Ok(number.to_string()),
            Self::Bool(_) | Self::Not(_) => Err(self.kind()),
        }
    }

    /// The value as a number, parsing a string if necessary.
    pub(super) fn number(&self) -> Option<f64> {
        match self {
            Self::Integer(number) => Some(*number as f64),
            Self::Number(number) => Some(*number),
            Self::Text(text) => text.trim().parse().ok().filter(|number: &f64| number.is_finite()),
            _ => None,
        }
    }
}

impl fmt::Display for Scalar {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Bool(truth) => write!(f, "{truth}"),
            Self::Integer(number) => write!(f, "{number}"),
            Self::Number(number) => write!(f, "{number:?}"),
            Self::Text(text) => write!(f, "{:?}", super::problems::excerpt(text)),
            Self::Absent | Self::Not(_) => f.write_str(self.kind()),
        }
    }
}

impl<T> Default for List<T> {
    fn default() -> Self {
        Self { items: Vec::new(), wrong: Vec::new(), not: None, is_absent: true }
    }
}

impl<T> List<T> {
    pub(super) fn get(&self, at: usize) -> Option<&T> {
        let found = self.items.binary_search_by_key(&at, |item| item.index).ok()?;
        Some(&self.items[found].value)
    }
}

/// A type that can be built from any JSON value.
trait FromAnyJson: Sized {
    fn scalar(scalar: Scalar) -> Self;

    fn object<'de, A: MapAccess<'de>>(mut object: A) -> Result<Self, A::Error> {
        while object.next_entry::<IgnoredAny, IgnoredAny>()?.is_some() {}
        Ok(Self::scalar(Scalar::Not("an object")))
    }

    fn list<'de, A: SeqAccess<'de>>(mut list: A) -> Result<Self, A::Error> {
        while list.next_element::<IgnoredAny>()?.is_some() {}
        Ok(Self::scalar(Scalar::Not("a list")))
    }
}

impl FromAnyJson for Scalar {
    fn scalar(scalar: Scalar) -> Self {
        scalar
    }
}

impl<T: DeserializeOwned> FromAnyJson for Part<T> {
    fn scalar(scalar: Scalar) -> Self {
        if scalar == Scalar::Absent { Self::Absent } else { Self::Not(scalar.kind()) }
    }

    fn object<'de, A: MapAccess<'de>>(object: A) -> Result<Self, A::Error> {
        T::deserialize(MapAccessDeserializer::new(object)).map(Self::Is)
    }
}

impl<T: DeserializeOwned> FromAnyJson for List<T> {
    fn scalar(scalar: Scalar) -> Self {
        let is_absent = scalar == Scalar::Absent;
        Self { not: (!is_absent).then(|| scalar.kind()), is_absent, ..Self::default() }
    }

    fn list<'de, A: SeqAccess<'de>>(mut list: A) -> Result<Self, A::Error> {
        let mut taken = Self { is_absent: false, ..Self::default() };
        let mut at = 0;
        while let Some(part) = list.next_element::<Part<T>>()? {
            match part {
                Part::Is(item) => taken.items.push(Item { index: at, value: item }),
                Part::Not(kind) if taken.wrong.len() < WRONG_MAX => taken.wrong.push(Item { index: at, value: kind }),
                Part::Absent if taken.wrong.len() < WRONG_MAX => taken.wrong.push(Item { index: at, value: "nothing" }),
                Part::Not(_) | Part::Absent => {}
            }
            at += 1;
        }
        Ok(taken)
    }
}

struct LenientVisitor<T>(PhantomData<T>);

impl<'de, T: FromAnyJson> Visitor<'de> for LenientVisitor<T> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value")
    }

    fn visit_unit<E>(self) -> Result<T, E> {
        Ok(T::scalar(Scalar::Absent))
    }

    fn visit_bool<E>(self, truth: bool) -> Result<T, E> {
        Ok(T::scalar(Scalar::Bool(truth)))
    }

    fn visit_i64<E>(self, number: i64) -> Result<T, E> {
        Ok(T::scalar(Scalar::Integer(number)))
    }

    fn visit_u64<E>(self, number: u64) -> Result<T, E> {
        Ok(T::scalar(i64::try_from(number).map_or(Scalar::Number(number as f64), Scalar::Integer)))
    }

    fn visit_f64<E>(self, number: f64) -> Result<T, E> {
        Ok(T::scalar(Scalar::Number(number)))
    }

    fn visit_str<E>(self, text: &str) -> Result<T, E> {
        Ok(T::scalar(Scalar::Text(text.to_owned())))
    }

    fn visit_string<E>(self, text: String) -> Result<T, E> {
        Ok(T::scalar(Scalar::Text(text)))
    }

    fn visit_map<A: MapAccess<'de>>(self, object: A) -> Result<T, A::Error> {
        T::object(object)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<T, A::Error> {
        T::list(list)
    }
}

impl<'de> Deserialize<'de> for Scalar {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(LenientVisitor(PhantomData))
    }
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for Part<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(LenientVisitor(PhantomData))
    }
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for List<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(LenientVisitor(PhantomData))
    }
}

impl<'de> Deserialize<'de> for Members {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Pairs;

        impl<'de> Visitor<'de> for Pairs {
            type Value = Members;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an object")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<Members, A::Error> {
                let mut members = Vec::new();
                while let Some(member) = object.next_entry()? {
                    members.push(member);
                }
                Ok(Members(members))
            }
        }

        deserializer.deserialize_map(Pairs)
    }
}
