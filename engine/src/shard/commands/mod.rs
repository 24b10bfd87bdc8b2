//! The shard's commands, one per file. `queue_state` has the four that open, pause, resume and close the queue, and the
//! queue's scheduled transitions.

mod amend_sale;
mod await_opening;
pub(crate) mod begin_payment;
mod block_seats;
mod cancel_order;
mod cancel_showtime;
pub(super) mod change_hold;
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
pub(super) mod place_named_order;
pub(crate) mod place_order;
mod queue_state;
mod readdress_order;
mod record_beacon;
mod record_payment;
mod record_refund;
pub(crate) mod refund_order;
mod release_hold;
mod rename_order;
mod renew_link;
pub(super) mod report_presence;
mod reverse_entry;
mod set_prices;
mod set_queue_message;
mod size_area;
mod transfer_deadlines;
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
            ShardCommand::CreateShowtime(args) => self.create_showtime(args, events),
            ShardCommand::UpdateSale(args) => self.update_sale(args, events),
            ShardCommand::OpenQueue(args) => self.open_queue(args, events),
            ShardCommand::PauseQueue(args) => self.pause_queue(args, events),
            ShardCommand::ResumeQueue(args) => self.resume_queue(args, events),
            ShardCommand::CloseQueue(args) => self.close_queue(args, events),
            ShardCommand::SetQueueMessage(args) => self.set_queue_message(args, events),
            ShardCommand::JoinQueue(args) => self.join_queue(args, events),
            ShardCommand::LeaveQueue(args) => self.leave_queue(args, events),
            ShardCommand::ClaimAdmission(args) => self.claim_admission(args, events),
            ShardCommand::HoldSeats(args) => self.hold_seats(args, events),
            ShardCommand::HoldWithLatestTicket(args) => self.hold_with_latest_ticket(args, events),
            ShardCommand::ExtendHold(args) => self.extend_hold(args, events),
            ShardCommand::ReleaseHold(args) => self.release_hold(args, events),
            ShardCommand::PlaceOrder(args) => self.place_order(args, events),
            ShardCommand::CancelOrder(args) => self.cancel_order(args, events),
            ShardCommand::RecordPayment(args) => self.record_payment(args, events),
            ShardCommand::RefundOrder(args) => self.refund_order(args, events),
            ShardCommand::RecordRefund(args) => self.record_refund(args, events),
            ShardCommand::BlockSeats(args) => self.block_seats(args, events),
            ShardCommand::UnblockSeats(args) => self.unblock_seats(args, events),
            ShardCommand::JoinWaitlist(args) => self.join_waitlist(args, true, events),
            ShardCommand::LeaveWaitlist(args) => self.leave_waitlist(args, events),
            ShardCommand::RecordBeacon(args) => self.record_beacon(args, events),
            ShardCommand::SetLimits(args) => self.state.set_limits(args, events),
            ShardCommand::RegisterSink(args) => {
                self.require_unleased(&args.sink).and_then(|()| self.state.register_sink(args))
            }
            ShardCommand::AcknowledgeEvents(args) => self.acknowledge_unleased(args),
            ShardCommand::RemoveSink(args) => self.remove_sink(args),
            ShardCommand::RaiseLevel(args) => self.raise_level(args),
            ShardCommand::ChangeHold(args) => self.change_hold(args, events),
            ShardCommand::BeginPayment(args) => self.begin_payment(args),
            ShardCommand::GiveUpPayment(args) => self.give_up_payment(args),
            ShardCommand::KeepAccessible(args) => self.keep_accessible(args),
            ShardCommand::ReaddressOrder(args) => self.readdress_order(args, events),
            ShardCommand::PlaceNamedOrder(args) => self.place_named_order(args, events),
            ShardCommand::RenameOrder(args) => self.rename_order(args, events),
            ShardCommand::PlaceReferencedOrder(args) => self.place_referenced_order(args, events),
            ShardCommand::SetReturnUrl(args) => self.set_return_url(args),
            ShardCommand::RefundPart(args) => self.refund_part(args, events),
            ShardCommand::AwaitOpening(args) => self.await_opening(args, events),
            ShardCommand::ReportPresence(args) => self.report_presence(args),
            ShardCommand::BlockFreeSeats(args) => self.block_free_seats(args, events),
            ShardCommand::ExtendSession(args) => self.extend_session(args, events),
            ShardCommand::CountAddresses(args) => self.count_addresses(args),
            ShardCommand::SizeArea(args) => self.size_area(args, events),
            ShardCommand::CancelShowtime(args) => self.cancel_showtime(args, events),
            ShardCommand::SetPrices(args) => self.set_prices(args, events),
            ShardCommand::AmendSale(args) => self.amend_sale(args, events),
            ShardCommand::RenewLink(args) => self.renew_link(args),
            ShardCommand::PutPicture(args) => self.put_picture(args),
            ShardCommand::OpenPayment(args) => self.open_payment(args),
            ShardCommand::OpenRefund(args) => self.open_refund(args),
            ShardCommand::NoteTransaction(args) => self.note_transaction(args),
            ShardCommand::SwapMemo(args) => self.swap_memo(args),
            ShardCommand::NoteWithdrawal(args) => self.note_withdrawal(args, events),
            ShardCommand::TakeLook(args) => self.take_look(args),
            ShardCommand::OfferTransfer(args) => self.offer_transfer(args, events),
            ShardCommand::AwaitTransfer(args) => self.await_transfer(args, events),
            ShardCommand::RecordTransfer(args) => self.record_transfer(args, events),
            ShardCommand::RecordOwnRefund(args) => self.record_own_refund(args, events),
            ShardCommand::LeaseSink(args) => self.lease_sink(args),
            ShardCommand::AcknowledgeLeased(args) => self.acknowledge_leased(args),
            ShardCommand::ParkDeliveries(args) => self.park_deliveries(args),
            ShardCommand::MendLanes(args) => self.mend_lanes(args, events),
            ShardCommand::Redeliver(args) => self.redeliver(args, events),
            ShardCommand::SetLanguage(args) => self.set_language(args),
            ShardCommand::PutContact(args) => self.put_contact(args),
            ShardCommand::SetStart(args) => self.set_start(args, events),
            ShardCommand::WriteToHolders(args) => self.write_to_holders(args),
            ShardCommand::ResendTickets(args) => self.resend_tickets(args, events),
            ShardCommand::NoteMailBounce(args) => self.note_mail_bounce(args),
            ShardCommand::AskErrand(args) => self.enqueue_relay_job(args, events),
            ShardCommand::CloseUnused(args) => self.close_unused(args, events),
            ShardCommand::People(args) => self.execute_identity_command(args, events),
            ShardCommand::AwaitTransferUntil(args) => self.await_transfer_until(args, events),
            ShardCommand::SetTransferDeadline(args) => self.set_transfer_deadline(args, events),
            ShardCommand::ReverseEntry(args) => self.reverse_entry(args, events),
            ShardCommand::ParkRefund(args) => self.park_refund(args),
            ShardCommand::SetWaitlistTerms(args) => self.set_waitlist_terms(args),
            ShardCommand::EnterWaitlist(args) => self.enter_waitlist(args, events),
            ShardCommand::RecordScans(args) => self.record_scans(args, events),
            ShardCommand::TransferPass(args) => self.transfer_pass(args, events),
            ShardCommand::AcceptPassTransfer(args) => self.accept_pass_transfer(args, events),
            ShardCommand::CancelPassTransfer(args) => self.cancel_pass_transfer(args, events),
            ShardCommand::SetReturnTerms(args) => self.set_return_terms(args),
            ShardCommand::ReturnPasses(args) => self.return_passes(args, events),
            ShardCommand::RefundPasses(args) => self.refund_passes(args, events),
            ShardCommand::PutRoomRun(args) => self.put_room_run(args, events),
            ShardCommand::PutRehearsal(args) => self.put_rehearsal(args, events),
            ShardCommand::PurgeShowtime(args) => self.purge_showtime(args),
            ShardCommand::SetTicketTypes(args) => self.set_ticket_types(args, events),
            ShardCommand::PutPromoCode(args) => self.put_promo_code(args, events),
            ShardCommand::PlacePricedOrder(args) => self.place_priced_order(args, events),
            ShardCommand::HoldAtCounter(args) => self.hold_at_counter(args, events),
            ShardCommand::SellAtCounter(args) => self.sell_at_counter(args, events),
            ShardCommand::VoidSale(args) => self.void_sale(args, events),
            ShardCommand::RefundAtCounter(args) => self.refund_at_counter(args, events),
            ShardCommand::ExchangeSeats(args) => self.exchange_seats(args, events),
            ShardCommand::SetTaxTerms(args) => self.set_tax_terms(args, events),
            ShardCommand::SetBillingAddress(args) => self.set_billing_address(args),
        }
    }
}
