//! The two stored forms of a [`SeatMap`].
//!
//! A map without [`Shapes`] has the encoding of level 1: its name, categories, sections and areas. Its rows, digests and
//! command fingerprints therefore never change. Any other map begins with a marker, which no valid name can equal, and
//! ends with its shapes. It needs level 7.

use super::{SeatMap, Shapes};
use serde::de::{Error, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

const WITH_SHAPES: &str = "\0shapes";
/// The number of values in the longer form.
const VALUES_MAX: usize = 6;

impl Serialize for SeatMap {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { name, categories, sections, areas, shapes } = self;
        // An invalid map that is named like the marker must still decode, so that it can be refused.
        if shapes.is_empty() && name != WITH_SHAPES {
            (name, categories, sections, areas).serialize(serializer)
        } else {
            (WITH_SHAPES, name, categories, sections, areas, shapes).serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for SeatMap {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_tuple(VALUES_MAX, SeatMapVisitor)
    }
}

struct SeatMapVisitor;

impl<'de> Visitor<'de> for SeatMapVisitor {
    type Value = SeatMap;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a seat map")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut values: A) -> Result<SeatMap, A::Error> {
        let first: String = next(&mut values)?;
        let has_shapes = first == WITH_SHAPES;
        Ok(SeatMap {
            name: if has_shapes { next(&mut values)? } else { first },
            categories: next(&mut values)?,
            sections: next(&mut values)?,
            areas: next(&mut values)?,
            shapes: if has_shapes { next(&mut values)? } else { Shapes::default() },
        })
    }
}

fn next<'de, T: Deserialize<'de>, A: SeqAccess<'de>>(values: &mut A) -> Result<T, A::Error> {
    values.next_element()?.ok_or_else(|| A::Error::custom("the seat map is incomplete"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Area, AreaId, Category, CategoryId, Polygon, codec};
    use data_encoding::HEXLOWER;

    #[test]
    fn both_forms_keep_their_bytes() {
        let category = Category { name: "c".into(), color: String::new() };
        let area = Area { name: "a".into(), capacity: 9, category: CategoryId(0) };
        let plain = SeatMap::new("m".into(), vec![category], Vec::new(), vec![area]).unwrap();
        let triangle = Polygon(vec![[0, 0], [1, 0], [0, -1]]);
        let shapes = Shapes { stage: Some(triangle.clone()), areas: [(AreaId(0), triangle)].into() };
        let drawn = SeatMap { shapes, ..plain.clone() };
        let misnamed = SeatMap { name: WITH_SHAPES.into(), ..plain.clone() };

        let hex = |map| HEXLOWER.encode(&codec::encode(map));
        assert_eq!(hex(&plain), "016d01016300000101610900");
        assert_eq!(hex(&drawn), "0700736861706573016d010163000001016109000103000002000001010003000002000001");
        // A map is followed by other values in commands and rows.
        let stored = (vec![plain, drawn, misnamed], 7_u8);
        assert_eq!(codec::decode(&codec::encode(&stored)), Ok(stored));
    }
}
