//! Patches: changes to single fields of a record, which the engine merges with the stored one.

use crate::Refusal;
use serde::{Deserialize, Serialize};

/// The maximum number of values in each list of a patch.
pub const PATCH_VALUES_MAX: usize = 4_096;

/// A record whose fields change independently of each other. `patchable!` declares one.
pub trait Patchable: Clone {
    /// One field with a value. Logs store its encoding, so the list of fields is append-only.
    type Value: Clone + PartialEq;

    /// Every field with its value.
    fn values(&self) -> Vec<Self::Value>;

    /// This record's value of the field that `field` names. `None` for an item that a list does not have.
    fn get(&self, field: &Self::Value) -> Option<Self::Value>;

    /// Sets one field. It fails for an item that a list does not have.
    fn set(&mut self, value: Self::Value) -> Result<(), Refusal>;
}

/// New values for some fields of a record. All other fields keep the values that they have when the patch is applied.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Patch<V> {
    /// The new values.
    pub values: Vec<V>,
    /// Values that the record must still have. Otherwise the patch is refused with [`Refusal::EditConflict`].
    pub expected: Vec<V>,
}

impl<V: Clone + PartialEq> Patch<V> {
    /// A patch that applies whatever values the fields have.
    pub fn new(values: impl IntoIterator<Item = V>) -> Self {
        Self { values: values.into_iter().collect(), expected: Vec::new() }
    }

    /// The fields in which `after` differs from `read`, provided that they still have the values of `read`.
    pub fn between<R: Patchable<Value = V>>(read: &R, after: &R) -> Self {
        let changed = after.values().into_iter().filter(|value| read.get(value).as_ref() != Some(value));
        Self::new(changed).unless_changed_since(read)
    }

    /// Requires that the fields of this patch still have the values of `read`.
    pub fn unless_changed_since<R: Patchable<Value = V>>(mut self, read: &R) -> Self {
        self.expected.extend(self.values.iter().filter_map(|value| read.get(value)));
        self
    }

    /// The record after this patch. It is not validated yet.
    pub fn apply<R: Patchable<Value = V>>(&self, record: &R) -> Result<R, Refusal> {
        if self.values.len().max(self.expected.len()) > PATCH_VALUES_MAX {
            return Err(Refusal::out_of_bounds("patch", format!("there are more than {PATCH_VALUES_MAX} values")));
        }
        let mut after = record.clone();
        for value in &self.values {
            after.set(value.clone())?;
        }
        // Two people who make the same change do not conflict.
        let is_met = |expected: &V| {
            let is_set_again =
                |current: &V| after.get(current).as_ref() == Some(current) && self.values.contains(current);
            record.get(expected).is_some_and(|current| current == *expected || is_set_again(&current))
        };
        if self.expected.iter().all(is_met) { Ok(after) } else { Err(Refusal::EditConflict) }
    }

    pub(crate) fn without_expectations(&self) -> Self {
        Self::new(self.values.clone())
    }
}

/// Declares a [`Patchable`] struct, and the enum of its values. Append new fields, and never remove or reorder one.
///
/// ```text
/// hold_ttl: Millis => HoldTtl;          // The variant is `HoldTtl(Millis)`.
/// prices: Money => Price[CategoryId];   // The field is a `Vec` whose items change one by one: `Price(CategoryId, Money)`.
/// ```
macro_rules! patchable {
    (
        $(#[$about:meta])*
        pub struct $record:ident => $value:ident {
            $($(#[$doc:meta])* $field:ident: $type:ty => $variant:ident $([$index:ident])?;)+
        }
    ) => {
        $(#[$about])*
        #[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        pub struct $record {
            $($(#[$doc])* pub $field: patchable!(@type $type $(, $index)?),)+
        }

        #[doc = concat!("One field of [`", stringify!($record), "`] with a value.")]
        #[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        pub enum $value {
            $($(#[$doc])* $variant($($index,)? $type),)+
        }

        #[allow(clippy::clone_on_copy, reason = "only some fields are `Copy`")]
        impl $crate::Patchable for $record {
            type Value = $value;

            fn values(&self) -> Vec<$value> {
                let mut all = Vec::new();
                $(all.extend(patchable!(@values self.$field, $value::$variant $(, $index)?));)+
                all
            }

            fn get(&self, field: &$value) -> Option<$value> {
                match field {
                    $($value::$variant($(patchable!(@name index $index),)? _) => {
                        patchable!(@get self.$field, $value::$variant $(, index $index)?)
                    })+
                }
            }

            fn set(&mut self, value: $value) -> Result<(), $crate::Refusal> {
                match value {
                    $($value::$variant($(patchable!(@name index $index),)? new) => {
                        *patchable!(@place self.$field $(, index $index)?) = new;
                    })+
                }
                Ok(())
            }
        }
    };

    (@name $name:ident $index:ident) => { $name };
    (@type $type:ty) => { $type };
    (@type $type:ty, $index:ident) => { Vec<$type> };
    (@values $record:ident.$field:ident, $variant:path) => { [$variant($record.$field.clone())] };
    (@values $record:ident.$field:ident, $variant:path, $index:ident) => {
        $record.$field.iter().zip(0..).map(|(item, index)| $variant($index(index), item.clone()))
    };
    (@get $record:ident.$field:ident, $variant:path) => { Some($variant($record.$field.clone())) };
    (@get $record:ident.$field:ident, $variant:path, $name:ident $index:ident) => {
        $record.$field.get(usize::from($name.0)).map(|item| $variant(*$name, item.clone()))
    };
    (@place $record:ident.$field:ident) => { &mut $record.$field };
    (@place $record:ident.$field:ident, $name:ident $index:ident) => {
        $record
            .$field
            .get_mut(usize::from($name.0))
            .ok_or_else(|| $crate::Refusal::out_of_bounds(stringify!($field), "the seat map has no such item"))?
    };
}

pub(crate) use patchable;
