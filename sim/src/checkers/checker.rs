//! The `Checker` trait and shared helpers.

use super::observation::Observation;
use crate::history::Ask;
use crate::moment::Moment;
use crate::player::CommandResult;
use vestibule_engine::{
    Credentials, EnterWaitlist, Event, EventRecord, HoldId, HoldSeats, HoldWithLatestTicket, IdentityCommand,
    JoinWaitlist, MoneyView, OrderId, OrderPart, PlaceNamedOrder, RecordPayment, RefundPasses, ReturnPasses,
    SaleAmendment, SalePatch, SeatChoice, SeatId, SettingValue, SettingsChange, ShardCommand, ShowtimeId,
    TransactionKind, TransactionState, UserId,
};

/// Checks one invariant.
pub trait Checker {
    /// The name shown in violation reports.
    fn name(&self) -> &'static str;

    /// Checks the world after a step. `Err` is the violation.
    fn observe(&mut self, observation: &Observation) -> Result<(), String>;

    /// Takes the coverage probes hit since the last call.
    fn take_moments(&mut self) -> Vec<Moment> {
        Vec::new()
    }

    /// Runs the final checks. All nodes are up and all replicas are equal by now, so anything still unresolved is an
    /// error.
    fn finish(&mut self, _last: &Observation) -> Result<(), String> {
        Ok(())
    }
}

/// The showtime in which staff take turns away, by undoing an early opening or by releasing an access code.
pub(super) fn undoes_turns(command: &ShardCommand) -> Option<ShowtimeId> {
    match command {
        ShardCommand::AwaitOpening(request) => Some(request.showtime),
        ShardCommand::Identity(request) => match **request {
            IdentityCommand::ReleaseCode(showtime, _) => Some(showtime),
            _ => None,
        },
        _ => None,
    }
}

/// The holds that ended in this step because staff took a turn away. Buyers are not notified.
pub(super) fn undone(observation: &Observation) -> impl Iterator<Item = HoldId> {
    let commands = observation.played.iter().flat_map(|played| &played.commands);
    let undoing =
        commands.filter(|reported| matches!(&reported.ask, Ask::Shard(request) if undoes_turns(request).is_some()));
    undoing.flat_map(|reported| &reported.events).filter_map(|record| match record.event {
        Event::HoldReleased { hold, .. } => Some(hold),
        _ => None,
    })
}

/// The order whose seats a command takes back, and the seats if the command lists them.
pub(super) fn taken_back(command: &ShardCommand) -> Option<(OrderId, Option<Vec<SeatId>>)> {
    match command {
        ShardCommand::RefundOrder(request) => Some((request.order, request.seats.clone())),
        ShardCommand::RefundPart(request) if !request.keeps_places => match &request.part {
            OrderPart::Whole => Some((request.order, None)),
            OrderPart::Seats(seats) => Some((request.order, Some(seats.clone()))),
            OrderPart::Area { .. } => Some((request.order, Some(Vec::new()))),
            OrderPart::Amount(_) => None,
        },
        ShardCommand::ReturnPasses(ReturnPasses { order, line_ids, .. })
        | ShardCommand::RefundPasses(RefundPasses { order, line_ids, .. }) => {
            Some((*order, Some(line_ids.iter().filter_map(|line_id| line_id.as_seat()).collect())))
        }
        ShardCommand::VoidSale(request) => Some((request.order, None)),
        ShardCommand::ExchangeSeats(request) => {
            let seats = request.exchange.line_ids.iter().filter_map(|line_id| line_id.as_seat());
            Some((request.exchange.order, Some(seats.collect())))
        }
        _ => None,
    }
}

/// The order of a tour whose tickets an event takes back. An exclusion does that in its steps, without a command.
pub(crate) fn refunded_in_tour(record: &EventRecord) -> Option<OrderId> {
    record.showtime?.tour()?;
    if let Event::PassesVoided { order, .. } = record.event { Some(order) } else { None }
}

/// The payment that a command reports, with or without its card.
pub(super) fn recorded_payment(command: &ShardCommand) -> Option<&RecordPayment> {
    match command {
        ShardCommand::RecordPayment(request) => Some(request),
        ShardCommand::RecordCardPayment(request) => Some(&request.payment),
        _ => None,
    }
}

/// A buyer who shows credentials to join a queue.
pub(super) struct Applicant<'a> {
    pub(super) showtime: ShowtimeId,
    pub(super) user: UserId,
    pub(super) credentials: &'a Credentials,
}

impl Applicant<'_> {
    /// What the buyer claims for themselves in a tour. In the simulator, only a first round has a gate, which asks for the
    /// code if the buyer shows one, and else for the address.
    pub(super) fn claim(&self) -> Option<u128> {
        if self.showtime != self.showtime.tour()?.first_round() {
            return None;
        }
        self.credentials.code.or(self.credentials.address.map(|address| address.0))
    }
}

/// The buyer, if a command joins a queue with credentials.
pub(super) fn shown_credentials(command: &ShardCommand) -> Option<Applicant<'_>> {
    match command {
        ShardCommand::JoinRound(request) => {
            let credentials = request.credentials.as_ref()?;
            Some(Applicant { showtime: request.showtime, user: request.user, credentials })
        }
        ShardCommand::Identity(request) => match **request {
            IdentityCommand::Qualify { showtime, user, ref credentials, joins: true } => {
                Some(Applicant { showtime, user, credentials })
            }
            _ => None,
        },
        _ => None,
    }
}

/// The fields that both commands for a buyer's new hold have.
pub(super) struct HoldRequest<'a> {
    pub(super) showtime: ShowtimeId,
    pub(super) user: UserId,
    pub(super) choice: &'a SeatChoice,
}

/// The request, if a command creates a buyer's hold.
pub(super) fn hold_request(command: &ShardCommand) -> Option<HoldRequest<'_>> {
    match command {
        ShardCommand::HoldSeats(HoldSeats { showtime, user, choice, .. })
        | ShardCommand::HoldWithLatestTicket(HoldWithLatestTicket { showtime, user, choice, .. }) => {
            Some(HoldRequest { showtime: *showtime, user: *user, choice })
        }
        _ => None,
    }
}

/// The hold that a command turns into an order, and the user who claims to own it.
pub(super) fn ordered_hold(command: &ShardCommand) -> Option<(HoldId, UserId)> {
    match command {
        ShardCommand::PlaceOrder(request) | ShardCommand::PlaceNamedOrder(PlaceNamedOrder { order: request, .. }) => {
            Some((request.hold, request.user))
        }
        ShardCommand::CreateOrder(request) => Some((request.order.hold, request.order.user)),
        ShardCommand::PlacePricedOrder(request) => Some((request.order.hold, request.order.user)),
        ShardCommand::SellAtCounter(request) => Some((request.hold, request.customer)),
        _ => None,
    }
}

/// The shard command, if it succeeded and is not a retry.
pub(crate) fn accepted_command(reported: &CommandResult) -> Option<&ShardCommand> {
    match &reported.ask {
        Ask::Shard(command) if reported.reply.result.is_ok() && !reported.reply.replayed => Some(command),
        _ => None,
    }
}

/// The changes that a command has made to a showtime.
pub(super) fn applied_changes(
    reported: &CommandResult,
) -> Vec<(vestibule_engine::ShowtimeId, &vestibule_engine::ShowtimeChange)> {
    let (Some(ShardCommand::ApplyChanges(request)), Ok(vestibule_engine::Outcome::ChangesApplied { refused })) =
        (accepted_command(reported), &reported.reply.result)
    else {
        return Vec::new();
    };
    let applied = request.changes.iter().zip(0..).filter(|(_, index)| refused.iter().all(|it| it.0 != *index));
    applied.map(|(change, _)| (request.showtime, change)).collect()
}

/// The settings of a sale that a command sets, whichever way it is sent.
pub(super) fn changed_sale(command: &ShardCommand) -> Option<(ShowtimeId, SalePatch)> {
    match command {
        ShardCommand::UpdateSale(request) => Some((request.showtime, request.patch.clone())),
        ShardCommand::AmendSale(request) => match &request.change {
            SaleAmendment::Settings { patch, .. } | SaleAmendment::SettingsAndPhases { patch, .. } => {
                Some((request.showtime, (**patch).clone()))
            }
            SaleAmendment::Prices(_) => None,
        },
        ShardCommand::ChangeSettings(request) => {
            let SettingsChange::Showtime(patch) = &request.change else { return None };
            Some((request.showtime, sale_patch(&patch.values))).filter(|(_, patch)| *patch != SalePatch::default())
        }
        _ => None,
    }
}

fn sale_patch(values: &[SettingValue]) -> SalePatch {
    let mut patch = SalePatch::default();
    for value in values {
        match *value {
            SettingValue::Method(it) => patch.method = Some(it),
            SettingValue::PrequeueAt(it) => patch.prequeue_at = Some(it),
            SettingValue::OpensAt(it) => patch.opens_at = Some(it),
            SettingValue::ClosesAt(it) => patch.closes_at = Some(it),
            SettingValue::Beacon(ref it) => patch.beacon = Some(it.clone()),
            SettingValue::RatePerMinute(it) => patch.rate_per_minute = Some(it),
            SettingValue::ActiveMax(it) => patch.active_max = Some(it),
            SettingValue::ClaimTtl(it) => patch.claim_ttl = Some(it),
            SettingValue::SessionTtl(it) => patch.session_ttl = Some(it),
            SettingValue::HoldTtl(it) => patch.hold_ttl = Some(it),
            SettingValue::HoldTotalMax(it) => patch.hold_total_max = Some(it),
            SettingValue::PaymentTtl(it) => patch.payment_ttl = Some(it),
            SettingValue::SeatsPerHoldMax(it) => patch.seats_per_hold_max = Some(it),
            SettingValue::SeatsPerBuyerMax(it) => patch.seats_per_buyer_max = Some(it),
            SettingValue::PreventOrphans(it) => patch.prevent_orphans = Some(it),
            SettingValue::Waitlist(it) => patch.waitlist = Some(it),
            _ => {}
        }
    }
    patch
}

/// The request of a command that joins a waitlist.
pub(super) fn joined_waitlist(command: &ShardCommand) -> Option<&JoinWaitlist> {
    match command {
        ShardCommand::JoinWaitlist(request) => Some(request),
        _ => entered_waitlist(command).map(|args| &args.request),
    }
}

/// The arguments of a command that joins a waitlist with a contact.
pub(super) fn entered_waitlist(command: &ShardCommand) -> Option<&EnterWaitlist> {
    match command {
        ShardCommand::EnterWaitlist(args) | ShardCommand::RequestWheelchairSpace(args) => Some(args),
        _ => None,
    }
}

/// Whether the provider accepted a refund that then failed or bounced, and no other refund is under way or to come.
pub(crate) fn is_left_to_staff(view: &MoneyView) -> bool {
    let of_kind = |kind| view.payment_history.transactions.iter().filter(move |it| it.kind == kind);
    let refunds = of_kind(TransactionKind::Refund);
    let bounced = refunds.clone().filter(|it| it.state == TransactionState::Failed && !it.reference.is_empty());
    let bounced_amount: i64 = bounced.map(|it| it.amount.amount).sum();
    // A gateway still refunds a second payment that is due in full.
    let is_still_to_refund = of_kind(TransactionKind::Payment).any(|payment| {
        payment.state == TransactionState::Done
            && !refunds.clone().any(|it| it.of == Some(payment.id))
            && view.order.refund_due.amount >= bounced_amount + payment.amount.amount
    });
    bounced_amount > 0 && !is_still_to_refund && !refunds.clone().any(|it| it.is_under_way())
}
