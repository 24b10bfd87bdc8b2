//! Lets a response use the type of a request, although that type rejects unknown fields.

use serde::de::{DeserializeOwned, Visitor};
use serde::{Deserialize, Deserializer, Serialize, de, forward_to_deserialize_any};
use serde_json::{Map, Value};

/// A `T` that is read without the fields that it does not know.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(transparent)]
pub struct Tolerant<T>(pub T);

impl<'de, T: DeserializeOwned> Deserialize<'de> for Tolerant<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        T::deserialize(KnownFields(Map::deserialize(deserializer)?)).map(Self).map_err(de::Error::custom)
    }
}

/// Reads an optional field as a [`Tolerant`] value.
pub(super) fn optional<'de, D: Deserializer<'de>, T: DeserializeOwned>(deserializer: D) -> Result<Option<T>, D::Error> {
    Ok(Option::<Tolerant<T>>::deserialize(deserializer)?.map(|value| value.0))
}

/// An object that gives a struct only the fields that it asks for.
struct KnownFields(Map<String, Value>);

impl<'de> Deserializer<'de> for KnownFields {
    type Error = serde_json::Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Self::Error> {
        self.0.deserialize_any(visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        mut self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        self.0.retain(|name, _| fields.contains(&name.as_str()));
        self.deserialize_any(visitor)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct newtype_struct
        seq tuple tuple_struct map enum identifier ignored_any
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bodies::accounting::RefundSettings;

    #[test]
    fn only_a_response_may_have_unknown_fields() {
        let json = r#"{"requireIdempotencyKey": true, "added": 1}"#;
        let read: Tolerant<RefundSettings> = serde_json::from_str(json).expect("a response");
        assert!(read.0.require_idempotency_key);
        assert!(serde_json::from_str::<RefundSettings>(json).is_err());
    }
}
