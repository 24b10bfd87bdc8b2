//! The shard's commands, one per file. `queue_state` has the four that open, pause, resume and close the queue, and the
//! queue's scheduled transitions.

mod await_opening;
pub(crate) mod begin_payment;
mod block_seats;
mod cancel_order;
mod cancel_showtime;
mod change_hold;
mod claim_admission;
mod count_addresses;
pub(crate) mod create_showtime;
mod extend_hold;
mod extend_session;
mod hold_seats;
mod join_queue;
pub(crate) mod keep_accessible;
mod leave_queue;
mod note_transaction;
mod open_transaction;
mod place_named_order;
pub(crate) mod place_order;
mod queue_state;
mod readdress_order;
mod record_beacon;
mod record_payment;
mod record_refund;
mod refund_order;
mod release_hold;
mod rename_order;
mod renew_link;
mod report_presence;
mod set_prices;
mod set_queue_message;
mod size_area;
pub(crate) mod transfers;
mod unblock_seats;
mod update_sale;

use super::Shard;
use crate::group_state::Events;
use crate::{Outcome, Refusal, ShardCommand};

impl Shard {
    pub(super) fn dispatch(&mut self, command: &ShardCommand, events: &mut Events) -> Result<Outcome, Refusal> {
        match command {
            ShardCommand::Tick => Ok(Outcome::Done),
            ShardCommand::CreateShowtime(ask) => self.create_showtime(ask, events),
            ShardCommand::UpdateSale(ask) => self.update_sale(ask, events),
            ShardCommand::OpenQueue(ask) => self.open_queue(ask, events),
            ShardCommand::PauseQueue(ask) => self.pause_queue(ask, events),
            ShardCommand::ResumeQueue(ask) => self.resume_queue(ask, events),
            ShardCommand::CloseQueue(ask) => self.close_queue(ask, events),
            ShardCommand::SetQueueMessage(ask) => self.set_queue_message(ask, events),
            ShardCommand::JoinQueue(ask) => self.join_queue(ask, events),
            ShardCommand::LeaveQueue(ask) => self.leave_queue(ask, events),
            ShardCommand::ClaimAdmission(ask) => self.claim_admission(ask, events),
            ShardCommand::HoldSeats(ask) => self.hold_seats(ask, events),
            ShardCommand::ExtendHold(ask) => self.extend_hold(ask, events),
            ShardCommand::ReleaseHold(ask) => self.release_hold(ask, events),
            ShardCommand::PlaceOrder(ask) => self.place_order(ask, events),
            ShardCommand::CancelOrder(ask) => self.cancel_order(ask, events),
            ShardCommand::RecordPayment(ask) => self.record_payment(ask, events),
            ShardCommand::RefundOrder(ask) => self.refund_order(ask, events),
            ShardCommand::RecordRefund(ask) => self.record_refund(ask, events),
            ShardCommand::BlockSeats(ask) => self.block_seats(ask, events),
            ShardCommand::UnblockSeats(ask) => self.unblock_seats(ask, events),
            ShardCommand::JoinWaitlist(ask) => self.join_waitlist(ask, events),
            ShardCommand::LeaveWaitlist(ask) => self.leave_waitlist(ask, events),
            ShardCommand::RecordBeacon(ask) => self.record_beacon(ask, events),
            ShardCommand::SetLimits(ask) => self.state.set_limits(ask, events),
            ShardCommand::RegisterSink(ask) => {
                self.require_unleased(&ask.sink).and_then(|()| self.state.register_sink(ask))
            }
            ShardCommand::AcknowledgeEvents(ask) => self.acknowledge_unleased(ask),
            ShardCommand::RemoveSink(ask) => self.remove_sink(ask),
            ShardCommand::RaiseLevel(ask) => self.raise_level(ask),
            ShardCommand::ChangeHold(ask) => self.change_hold(ask, events),
            ShardCommand::BeginPayment(ask) => self.begin_payment(ask),
            ShardCommand::GiveUpPayment(ask) => self.give_up_payment(ask),
            ShardCommand::KeepAccessible(ask) => self.keep_accessible(ask),
            ShardCommand::ReaddressOrder(ask) => self.readdress_order(ask),
            ShardCommand::PlaceNamedOrder(ask) => self.place_named_order(ask, events),
            ShardCommand::RenameOrder(ask) => self.rename_order(ask),
            ShardCommand::RefundPart(ask) => self.refund_part(ask, events),
            ShardCommand::AwaitOpening(ask) => self.await_opening(ask, events),
            ShardCommand::ReportPresence(ask) => self.report_presence(ask),
            ShardCommand::BlockFreeSeats(ask) => self.block_free_seats(ask, events),
            ShardCommand::ExtendSession(ask) => self.extend_session(ask, events),
            ShardCommand::CountAddresses(ask) => self.count_addresses(ask),
            ShardCommand::SizeArea(ask) => self.size_area(ask, events),
            ShardCommand::CancelShowtime(ask) => self.cancel_showtime(ask, events),
            ShardCommand::SetPrices(ask) => self.set_prices(ask, events),
            ShardCommand::RenewLink(ask) => self.renew_link(ask),
            ShardCommand::PutPicture(ask) => self.put_picture(ask),
            ShardCommand::OpenPayment(ask) => self.open_payment(ask),
            ShardCommand::OpenRefund(ask) => self.open_refund(ask),
            ShardCommand::NoteTransaction(ask) => self.note_transaction(ask),
            ShardCommand::SwapMemo(ask) => self.swap_memo(ask),
            ShardCommand::NoteWithdrawal(ask) => self.note_withdrawal(ask),
            ShardCommand::TakeLook(ask) => self.take_look(ask),
            ShardCommand::OfferTransfer(ask) => self.offer_transfer(ask, events),
            ShardCommand::AwaitTransfer(ask) => self.await_transfer(ask, events),
            ShardCommand::RecordTransfer(ask) => self.record_transfer(ask, events),
            ShardCommand::RecordOwnRefund(ask) => self.record_own_refund(ask, events),
            ShardCommand::LeaseSink(ask) => self.lease_sink(ask),
            ShardCommand::AcknowledgeLeased(ask) => self.acknowledge_leased(ask),
            ShardCommand::ParkDeliveries(ask) => self.park_deliveries(ask),
            ShardCommand::MendLanes(ask) => self.mend_lanes(ask, events),
            ShardCommand::Redeliver(ask) => self.redeliver(ask, events),
            ShardCommand::SetLanguage(ask) => self.set_language(ask),
            ShardCommand::PutContact(ask) => self.put_contact(ask),
            ShardCommand::SetStart(ask) => self.set_start(ask, events),
            ShardCommand::WriteToHolders(ask) => self.write_to_holders(ask),
            ShardCommand::ResendTickets(ask) => self.resend_tickets(ask, events),
            ShardCommand::NoteMailBounce(ask) => self.note_mail_bounce(ask),
            ShardCommand::AskErrand(ask) => self.ask_job(ask, events),
            ShardCommand::CloseUnused(ask) => self.close_unused(ask, events),
            ShardCommand::People(ask) => self.execute_identity_command(ask, events),
        }
    }
}
