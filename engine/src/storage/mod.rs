//! The containers of the state machines: they track their changes, and write and load themselves as rows.

pub(crate) mod attributes;
pub(crate) mod compression;
pub(crate) mod lookup;
pub(crate) mod memory;
pub(crate) mod optional_field;
pub(crate) mod packed_map;
pub(crate) mod record_log;
pub(crate) mod schema;
pub(crate) mod stored_map;
pub(crate) mod table;
