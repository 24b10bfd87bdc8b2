//! `SetSharedCode`, and the count of the orders that are placed with a sale's shared access code.

use super::CodeMark;
use super::gates::key;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::shard::attributes::{CountedCode, SharedCodeUse};
use crate::shard::holds::Hold;
use crate::{
    Denial, Fingerprint, HoldId, OrderId, OrderView, Outcome, QueueId, Refusal, SHARED_CODE_LEN_MAX, SaleAudience,
    SharedCode, SharedCodeView, UserId,
};
use std::collections::BTreeMap;

impl Shard {
    pub(super) fn set_shared_code(&mut self, id: QueueId, code: Option<&SharedCode>) -> Result<Outcome, Refusal> {
        self.check_new_shared_code(id, code)?;

        let owner = self.code_owner(id);
        let stored = self.attributes.get_or_default(owner.showtime());
        stored.shared_code = code.cloned();
        if let Some(&SharedCode { fingerprint, .. }) = code
            && stored.counted_code.is_none_or(|it| it.fingerprint != fingerprint)
        {
            stored.counted_code = Some(CountedCode { fingerprint, after_order: self.counters.order });
            stored.shared_code_orders = 0;
        }
        Ok(Outcome::Done)
    }

    pub(in crate::shard) fn check_new_shared_code(
        &self,
        id: QueueId,
        code: Option<&SharedCode>,
    ) -> Result<(), Refusal> {
        if let Some(code) = code {
            check_user_text(self.state.rules(), "code", &code.text, 1, SHARED_CODE_LEN_MAX)?;
            if code.orders_max == Some(0) {
                return Err(Refusal::out_of_bounds("maxOrders", "it is 0"));
            }
        }
        self.permanent_showtime(id.showtime())?;
        Ok(())
    }

    pub(in crate::shard) fn shared_code_view(&self, id: QueueId) -> SharedCodeView {
        let Some(stored) = self.attributes.get(&self.code_owner(id).showtime()) else {
            return SharedCodeView::default();
        };
        SharedCodeView { code: stored.shared_code.clone(), orders: stored.shared_code_orders }
    }

    pub(super) fn is_shared_code(&self, id: QueueId, entered: Option<Fingerprint>) -> bool {
        let shared = self.attributes.get(&self.code_owner(id).showtime()).and_then(|it| it.shared_code.as_ref());
        shared.is_some_and(|it| Some(it.fingerprint) == entered)
    }

    pub(super) fn require_shared_code_available(&self, id: QueueId) -> Result<(), Denial> {
        let SharedCodeView { code, orders } = self.shared_code_view(id);
        let is_available = code.is_some_and(|it| it.orders_max.is_none_or(|max| orders < max));
        if is_available { Ok(()) } else { Err(Denial::SharedCodeUsedUp) }
    }

    /// Whether the sale needs a code now, and the user has entered only the shared one.
    pub(super) fn depends_on_shared_code(&self, id: QueueId, user: UserId) -> bool {
        let is_marked = |one: UserId| self.identity.code_marks.get(&key(id, one.0)) == Some(CodeMark::Shared);
        let has_own_code = |one: UserId| self.has_passed(id, one) && !is_marked(one);
        self.identity.gates.get(&[id.row_key()]).is_some_and(|view| view.gate.admits == SaleAudience::Invited)
            && self.identity.linked_ids(user).any(is_marked)
            && !self.identity.linked_ids(user).any(has_own_code)
    }

    /// Whether an order of this hold would count against the shared code. Refuses if the code has no orders left.
    pub(crate) fn check_shared_code(&self, id: HoldId, hold: &Hold) -> Result<bool, Denial> {
        // A channel's code takes the place of an access code.
        let queue = self.queue_of_hold(id, hold.showtime);
        if hold.channel.is_some() || !self.depends_on_shared_code(queue, hold.user) {
            return Ok(false);
        }
        self.require_shared_code_available(queue)?;
        Ok(true)
    }

    /// The order's use of its sale's present shared code, if it was placed with that code.
    fn shared_code_use(&self, order: &OrderView) -> Option<SharedCodeUse> {
        let stored = self.attributes_of(order.order)?.shared_code_use?;
        let owner = self.code_owner(self.queue_of_hold(order.hold, order.showtime));
        let counted = self.attributes.get(&owner.showtime())?.counted_code?;
        (order.order.counter() > counted.after_order).then_some(stored)
    }

    /// Whether an order that gave its use back can take it again.
    pub(crate) fn can_use_shared_code_again(&self, order: &OrderView) -> bool {
        self.shared_code_use(order) != Some(SharedCodeUse::GivenBack)
            || self.require_shared_code_available(self.queue_of_hold(order.hold, order.showtime)).is_ok()
    }

    /// Counts a new order against the shared code.
    pub(crate) fn begin_shared_code_use(&mut self, id: OrderId) {
        self.attributes_mut(id).shared_code_use = Some(SharedCodeUse::GivenBack);
        self.set_shared_code_use(id, SharedCodeUse::Counted);
    }

    /// Takes or gives back an order's use of the shared code, if it was placed with one.
    pub(in crate::shard) fn set_shared_code_use(&mut self, id: OrderId, wanted: SharedCodeUse) {
        let order = self.order(id).expect("the caller found the order");
        if self.shared_code_use(order).is_none_or(|it| it == wanted) {
            return;
        }
        let owner = self.code_owner(self.queue_of_hold(order.hold, order.showtime));
        self.attributes_mut(id).shared_code_use = Some(wanted);
        let orders = &mut self.attributes.get_or_default(owner.showtime()).shared_code_orders;
        *orders = if wanted == SharedCodeUse::Counted { orders.saturating_add(1) } else { orders.saturating_sub(1) };
    }

    /// Recounts the orders of every shared code.
    pub(crate) fn audit_shared_codes(&self) -> Result<(), String> {
        let mut counts: BTreeMap<QueueId, u32> = BTreeMap::new();
        let orders = self.order_attributes.iter().filter_map(|(&[counter], _)| self.orders.get(counter));
        for order in orders.filter(|order| self.shared_code_use(order) == Some(SharedCodeUse::Counted)) {
            *counts.entry(self.code_owner(self.queue_of_hold(order.hold, order.showtime))).or_default() += 1;
        }
        let stored = self.attributes.iter().map(|(&id, it)| (id.own_queue(), it.shared_code_orders));
        if stored.filter(|&(_, orders)| orders > 0).eq(counts) {
            Ok(())
        } else {
            Err("the count of a shared code does not match its orders".into())
        }
    }
}
