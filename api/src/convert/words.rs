//! The engine's states as the API's.

use crate::words;
use vestibule_engine as engine;

macro_rules! from_engine {
    ($($source:ident => $name:ident [$($state:ident)+];)+) => {$(
        impl From<engine::$source> for words::$name {
            fn from(state: engine::$source) -> Self {
                match state {
                    $(engine::$source::$state => Self::$state,)+
                }
            }
        }
    )+};
}

from_engine! {
    QueueState => QueueState [Scheduled Prequeue Open Paused Closed];
    SeatState => SeatState [Available Held Sold Blocked];
    ShowtimeState => ShowtimeState [Provisioning Active Archived];
    Shortage => Shortage [NoDates Promised InBaskets CapReached OnlyAccessible SoldOut];
    Chance => Chance [Likely Uncertain TooEarly VeryUnlikely];
    SignalKind => SignalKind [Network MailDomain Card Label];
    ExclusionStage => ExclusionStage [Barring Waiting Refunding Finished Undoing Undone];
    PlaceEnding => PlaceEnding [GivenUp TurnGivenUp MissedCall TimedOut Bought Excluded RoundEnded];
    TurnObstacle => TurnObstacle [RoundEnded NotEnded Excluded NotEligible HasBetterPlace HadOtherEntry AtLimit TooOften];
    TicketState => TicketState [Prequeue Waiting Called Shopping Done Left Expired Closed];
    OrderState => OrderState [PendingPayment Completed Canceled Expired RefundDue Refunded];
    NodeState => NodeState [Active Draining Leaving Removed];
    PaymentOutcome => PaymentStatus [Succeeded Failed];
}

/// The order state with this name.
pub fn order_state(name: &str) -> Option<engine::OrderState> {
    use engine::OrderState::{Canceled, Completed, Expired, PendingPayment, RefundDue, Refunded};
    let all = [PendingPayment, Completed, Canceled, Expired, RefundDue, Refunded];
    all.into_iter().find(|state| state.as_str() == name)
}
