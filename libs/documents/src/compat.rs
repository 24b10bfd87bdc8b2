//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod root {
    pub use crate::{DocumentError as PaperError, TicketDocument as Sheets};
}
