//! Seating plans: imports the open seating-plan JSON into a [`SeatMap`], generates sample plans, and lays out seat
//! lists.
//!
//! The format is that of pretix, with optional extensions under `x-vestibule`. Fields that the seat map does not
//! show (other drawings, area colours, radii) are ignored. The import rules are:
//!
//! - A zone is a section. Zones sharing a name are one section, in plan order. An unnamed zone uses its `zone_id`, or
//!   else `Zone n`, counted from 1. A zone without seats needs no name.
//! - Rows sharing a `row_number` in one section are joined, with an aisle between them. Rows without seats are ignored.
//! - A seat is labelled `Section-Row-Number`, or `Section-Number` if the row has no `row_number`. Labels must be
//!   unique. A duplicate `seat_guid` is replaced.
//! - A seat is not for sale if it has no category, or a `status` other than `available`, `free` or `open`. Each
//!   showtime starts with these seats blocked, and the import warns about them.
//! - Other fields of a zone, row or seat are [`Remarks`], unless the seat's `x-vestibule` has `keptBack`.
//! - If two seats have the same [`normalised_seat_key`], such as `01` and `1`, the second is blocked.
//! - Zone, row and seat positions are added together. Seats are sorted by position along their row, and aisles are
//!   detected from the gaps.
//! - An area is on sale if it has an `x-vestibule` with name, category and capacity; otherwise it is a drawing.
//! - An area on sale keeps its outline. So does the stage: the drawing whose `x-vestibule` has `stage`, or else one that
//!   is labelled as the stage. An unusable outline is a warning.
//! - Names are trimmed. Names that look identical but use different characters are rejected. A colour other than
//!   `#rrggbb` is dropped, since it only affects drawing.
//! - Numbers are accepted as strings, and numeric strings as numbers. The file may be UTF-8, or UTF-16 with a
//!   byte-order mark. It may also be a pretix API response, which has the plan under `layout`.
//!
//! Unknown fields inside `x-vestibule` are rejected as likely typos.
//!
//! [`read`] reports all problems at once, each with its location.

mod correct;
mod drawings;
mod format;
mod generate;
mod import;
mod json;
mod keywords;
mod lay_out;
mod location;
mod names;
mod order;
mod problems;
mod remarks;
mod third_party;
mod write;

pub use generate::{ARENA_SEATS_MAX, arena, theatre};
pub use import::{ExtraArea, PLAN_LEN_MAX, PlanError, ReadPlan, import, import_with_areas, read, read_answered};
pub use keywords::{is_about_seats, is_mark, normalised_seat_key, words};
pub use lay_out::{lay_out, lay_out_with_areas};
pub use order::ListedSeat;
pub use problems::{PROBLEMS_MAX, PlanProblem, PlanProblems};
pub use remarks::{Answer, Answers, Question, Remarks};

#[cfg(doc)]
use crate::seat_map::SeatMap;

#[cfg(test)]
mod tests;
