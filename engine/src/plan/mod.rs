//! Venue plans: reads the open seating-plan JSON into a [`SeatMap`], generates such plans, and draws plans from lists
//! of seats.
//!
//! The format is the one pretix reads and writes, with our optional fields under `x-vestibule`. Fields of pretix that
//! say nothing about what is for sale (drawings, colours of areas, radii) are accepted and ignored. A plan is read like
//! this:
//!
//! - A zone is a section. Zones sharing a name are one section, in plan order. A zone without a name is called by its
//!   `zone_id`, or else `Zone n` by its position in the plan, counted from 1; without seats it needs no name.
//! - Rows sharing a `row_number` in one section are the pieces of one row, with an aisle between them. Rows without
//!   seats are ignored.
//! - A seat is called `Section-Row-Number`, or `Section-Number` where the row has no `row_number`; two seats may not be
//!   called the same. Of two seats that share a `seat_guid`, the second gets another.
//! - A seat without a category is not for sale, and neither is one whose `status` is anything but `available`, `free`
//!   or `open`. Each showtime begins with these seats blocked, and the import warns of them.
//! - Other members of a zone, row or seat are [`Remarks`], unless the seat's `x-vestibule` has `keptBack`.
//! - Of two seats that are one [`chair`], such as `01` and `1`, the second is kept back.
//! - Positions of zone, row and seat add up. Seats are listed as they stand along their row, whatever the order in the
//!   plan, and an aisle is marked wherever there is one by position.
//! - An area is on sale if it has an `x-vestibule`, with name, category and capacity; otherwise it is a drawing.
//! - Names are trimmed. Two that look the same and are spelled with other characters are refused: people could not tell
//!   them apart. A colour other than `#rrggbb` is dropped: it only matters to drawings.
//! - A number is accepted as a text, and a text that is a number as a number. The file may be UTF-8 or UTF-16. It may
//!   also be an answer of the pretix API, which has the plan under `layout`.
//!
//! Inside `x-vestibule` unknown fields are refused, because they are misspelt ones of ours.
//!
//! [`read`] reports all problems of a plan at once, each with its place.

mod third_party;
mod format;
mod generate;
mod import;
mod json;
mod lay_out;
mod names;
mod order;
mod location;
mod problems;
mod remarks;
mod text;
mod keywords;
mod write;

pub use generate::{ARENA_SEATS_MAX, arena, theatre};
pub use import::{ExtraArea, PLAN_LEN_MAX, PlanError, ReadPlan, import, import_with_areas, read, read_answered};
pub use lay_out::{ListedSeat, lay_out, lay_out_with_areas};
pub use problems::{PROBLEMS_MAX, PlanProblem, PlanProblems};
pub use remarks::{Answer, Answers, Question, Remarks};
pub use text::json_text;
pub use keywords::{normalised_seat_key, is_about_seats, is_mark, words};

#[doc(hidden)]
pub use crate::compat::plan::*;

#[cfg(doc)]
use crate::seat_map::SeatMap;

#[cfg(test)]
mod tests;
