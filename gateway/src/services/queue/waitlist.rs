//! A buyer's waitlist entry: joining, leaving, and opening the link to an offer.

use super::queue_contacts::ContactMethods;
use super::service::QueueService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::waitlist_entries::EntryWithShowtime;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::{Caller, Grant};
use futures::FutureExt;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    CategoryId, Denial, EnterWaitlist, GetHoldings, GetWaitlistEntry, GetWaitlistEntryOf, InGroup, JoinWaitlist,
    LeaveWaitlist, Millis, OfferId, OrderState, OrderView, Outcome, Refusal, RequestId, SeatMap, ShardCommand,
    ShowtimeId, UserId,
};
use vestibule_notifications::OfferLink;
use vestibule_web::Language;

/// How long after the order an offer's link still authorises the checkout form, which browsers resubmit if a response
/// is lost.
const RESUBMISSION_WINDOW: Millis = Millis::from_secs(60 * 60);

/// The seats that a buyer wants to wait for, before validation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct WaitlistRequest<'a> {
    pub(crate) quantity: u32,
    pub(crate) category: Option<&'a str>,
    pub(crate) together: bool,
    /// Whether one of the seats is a wheelchair space, and the others are for companions.
    pub(crate) is_wheelchair: bool,
    pub(crate) contact: ContactMethods<'a>,
    pub(crate) language: Language,
}

/// The user id under which the engine finds the caller's entry, including one made as a guest before signing in.
pub(super) fn entry_owner(caller: Caller) -> UserId {
    caller.session().map_or(caller.user, |(account, _)| account)
}

/// The most places that one offer could have if the venue were empty. An offer has either seats, which are `together`
/// only within a row, or places in one standing area.
pub(crate) fn offer_len_max(map: &SeatMap, category: Option<&str>, together: bool) -> u32 {
    let is_wanted = |id: CategoryId| category.is_none_or(|name| map.categories[usize::from(id.0)].name == name);
    let rows = map.sections.iter().flat_map(|section| &section.rows);
    let row_lens = rows.map(|row| row.seats.iter().filter(|it| !it.is_removed() && is_wanted(it.category)).count());
    let seats = if together { row_lens.max().unwrap_or(0) } else { row_lens.sum() };
    let areas = map.areas.iter().filter(|area| is_wanted(area.category)).map(|area| area.capacity);
    areas.fold(u32::try_from(seats).unwrap_or(u32::MAX), u32::max)
}

impl QueueService {
    /// Adds the caller to a waitlist. Repeating the same request replaces the contact details.
    pub(crate) async fn join_waitlist(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        request: WaitlistRequest<'_>,
    ) -> Result<WriteResult<OfferId>, ServiceError> {
        let user = caller.buyer()?;
        if !caller.covers_showtime(id) {
            return Err(ServiceError::WrongToken("this token is for another showtime"));
        }
        let contact = request.contact.parse(request.language)?;
        let showtime = self.ctx.cache.showtime(id).await?;
        let quantity_max =
            offer_len_max(&showtime.layout.map, request.category, request.together || request.is_wheelchair);
        // The engine refuses an unknown category.
        if quantity_max > 0 && request.quantity > quantity_max {
            let reason = format!("the venue can offer at most {quantity_max} for this category and seating");
            return Err(out_of_bounds("quantity", reason));
        }
        self.require_relayed(id.group(), request.contact).await?;
        // A sale whose waitlist has never been switched on or off has no settings yet.
        if request.is_wheelchair || showtime.status().await?.view.sale.waitlist {
            self.ensure_waitlist_terms(id).await?;
        }
        let WaitlistRequest { quantity, category, together, is_wheelchair, .. } = request;
        let request = JoinWaitlist { showtime: id, user, quantity, category: category.map(str::to_owned), together };
        let args = Box::new(EnterWaitlist { request, contact });
        let command =
            if is_wheelchair { ShardCommand::RequestWheelchairSpace(args) } else { ShardCommand::EnterWaitlist(args) };
        let request_id = |key: &IdempotencyKey| key.request_id(&*self.ctx.ids, user);
        let mut applied = self.ctx.cluster.shard(id.group(), request_id(key), command.clone()).await?;
        if caller.has_credentials() && applied.result == Err(Denial::NotEligible.into()) {
            self.pass_gate(caller, id, Default::default()).boxed().await?;
            applied = self.ctx.cluster.shard(id.group(), request_id(&key.step("passed")), command).await?;
        }
        applied.into_write_result(None, |outcome| match outcome {
            Outcome::Waitlisted { entry, .. } => Ok(entry),
            other => Err(other),
        })
    }

    /// The caller's entry on a showtime's waitlist, if any.
    pub(crate) async fn find_waitlist_entry(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Option<EntryWithShowtime>, ServiceError> {
        caller.buyer()?;
        self.ctx.cache.showtime(id).await?;
        if !caller.covers_showtime(id) {
            return Ok(None);
        }
        let query = GetWaitlistEntryOf { showtime: id, user: entry_owner(caller) };
        let found = self.ctx.cluster.ask(query, Consistency::Linearizable).await?;
        let Some(entry) = found else { return Ok(None) };
        EntryWithShowtime::load(&self.ctx, *entry).await
    }

    /// The caller's entry with this id.
    pub(crate) async fn get_waitlist_entry(
        &self,
        caller: Caller,
        showtime: ShowtimeId,
        id: OfferId,
    ) -> Result<EntryWithShowtime, ServiceError> {
        let found = self.find_waitlist_entry(caller, showtime).await?;
        Ok(found.filter(|found| found.entry.view.entry == id).ok_or(Refusal::NoSuchEntry)?)
    }

    /// Ends the caller's entry. Any offered seats go to the next entry.
    pub(crate) async fn leave_waitlist(
        &self,
        caller: Caller,
        showtime: ShowtimeId,
        id: OfferId,
    ) -> Result<WriteResult<()>, ServiceError> {
        let user = self.get_waitlist_entry(caller, showtime, id).await?.entry.view.user;
        let command = ShardCommand::LeaveWaitlist(LeaveWaitlist { entry: id, user });
        let applied = self.ctx.cluster.shard(id.group(), RequestId(self.ctx.ids.draw()), command).await?;
        applied.into_write_result(None, |_| Ok(()))
    }

    /// Verifies the code of an offer's link. The offer may have ended.
    pub(crate) async fn verify_offer_link(&self, code: &str) -> Result<OfferLink, ServiceError> {
        Ok(OfferLink::verify(code, &self.ctx.link_key().await?).ok_or(Refusal::NoSuchEntry)?)
    }

    /// The buyer of a link, restricted to its showtime. `None` if the offer has ended.
    pub(crate) async fn open_offer_link(&self, link: OfferLink) -> Result<Option<Caller>, ServiceError> {
        let (found, position) =
            self.ctx.cluster.ask_with_position(GetWaitlistEntry(link.entry), Consistency::Linearizable).await?;
        let is_current = found.is_some_and(|entry| {
            (entry.view.showtime, entry.view.user, entry.view.hold) == (link.showtime, link.user, Some(link.hold))
        });
        Ok(is_current.then(|| self.link_caller(link.user, link.showtime, position.index)))
    }

    /// Like [`Self::open_offer_link`], but also accepts an offer that has just been ordered.
    pub(crate) async fn authorise_offer_form(&self, link: OfferLink) -> Result<Option<Caller>, ServiceError> {
        if let Some(caller) = self.open_offer_link(link).await? {
            return Ok(Some(caller));
        }
        let order = self.order_of_offer(link).await?;
        let now = self.ctx.clock.now();
        let is_ordered =
            order.is_some_and(|it| it.state == OrderState::PendingPayment || now < it.placed_at + RESUBMISSION_WINDOW);
        Ok(is_ordered.then(|| self.link_caller(link.user, link.showtime, 0)))
    }

    /// The order that was made from an offer, in any state.
    pub(crate) async fn order_of_offer(&self, link: OfferLink) -> Result<Option<OrderView>, ServiceError> {
        let orders = self.ctx.cluster.read(InGroup(link.hold.group(), GetHoldings(link.user))).await?.orders;
        Ok(orders.into_iter().find(|order| order.hold == link.hold))
    }

    /// The buyer whose emailed link was verified, limited to the link's showtime.
    pub(crate) fn link_caller(&self, user: UserId, showtime: ShowtimeId, log_index: u64) -> Caller {
        let is_guest = self.ctx.config.guests && user.home().is_none();
        Caller {
            by_cookie: true,
            ..Caller::without_staff_role(user, Grant::DeviceLink { showtime, log_index }, is_guest)
        }
    }
}
