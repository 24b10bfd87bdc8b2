//! Attribute records, which can grow without a migration.

/// Declares a struct that is stored as the list of its fields that differ from their defaults, each tagged with its
/// position. Append new fields, and never remove or reorder one.
macro_rules! attributes {
    ($(#[$about:meta])* $visible:vis struct $name:ident { $($(#[$doc:meta])* $field:ident: $type:ty,)+ }) => {
        $(#[$about])*
        #[derive(Debug, Clone, Default)]
        $visible struct $name {
            $($(#[$doc])* $visible $field: $type,)+
        }

        const _: () = {
            #[derive(serde::Serialize, serde::Deserialize)]
            #[allow(non_camel_case_types, reason = "the variants are named after the fields")]
            #[allow(clippy::large_enum_variant, reason = "a value exists only while its record is encoded or decoded")]
            enum Attribute {
                $($field($type),)+
            }

            impl serde::Serialize for $name {
                fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                    let all = [$((self.$field != <$type>::default()).then(|| Attribute::$field(self.$field.clone())),)+];
                    serde::Serialize::serialize(&all.into_iter().flatten().collect::<Vec<_>>(), serializer)
                }
            }

            impl<'de> serde::Deserialize<'de> for $name {
                fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                    let mut record = Self::default();
                    for attribute in <Vec<Attribute> as serde::Deserialize>::deserialize(deserializer)? {
                        match attribute {
                            $(Attribute::$field(value) => record.$field = value,)+
                        }
                    }
                    Ok(record)
                }
            }
        };
    };
}
pub(crate) use attributes;
