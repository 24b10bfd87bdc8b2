//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod root {
    pub use crate::ClientStats as Figures;
}

pub(crate) mod client {
    pub use crate::client::ClientStats as Figures;
}

pub(crate) mod rush {
    pub use crate::rush::{RedirectStats as RedirectFigures, SeatStats as SeatFigures, StepStats as StepFigures};
}

pub(crate) mod types {
    pub use crate::types::DeadLetterAction as Remedy;
}

impl<C: crate::Connector> crate::Client<C> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `retry_or_drop_dead_letters`")]
    pub async fn mend_sink(
        &self,
        token: &crate::Token,
        sink: &str,
        lane: Option<&crate::LaneId>,
        action: crate::DeadLetterAction,
    ) -> Result<u64, crate::Error> {
        self.retry_or_drop_dead_letters(token, sink, lane, action).await
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `create_block`")]
    pub async fn keep_back(
        &self,
        token: &crate::Token,
        showtime: &crate::ShowtimeId,
        block: &crate::NewBlock,
        key: &crate::IdempotencyKey,
    ) -> Result<crate::ChangedSeats, crate::Error> {
        self.create_block(token, showtime, block, key).await
    }
}
