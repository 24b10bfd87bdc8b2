//! `RefundOnce`: a refund that is refused if it repeats a recent one.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::attributes::RecentRefund;
use crate::{Outcome, RefundOnce, Refusal, codec, fingerprint};

/// The number of refunds that an order remembers. That is one for each line of the largest order.
const RECENT_REFUNDS_MAX: usize = 1_000;

impl Shard {
    pub(crate) fn refund_once(&mut self, args: &RefundOnce, events: &mut Events) -> Result<Outcome, Refusal> {
        let fingerprint = fingerprint(&[&codec::encode(&args.refund)]);
        let now = self.state.now;
        if let Some(attributes) = self.attributes_of(args.refund.order)
            && attributes.recent_refunds.iter().any(|it| it.fingerprint == fingerprint && now < it.expires_at)
        {
            return Err(Refusal::DuplicateRefund);
        }
        let outcome = self.refund_part(&args.refund, events)?;

        let recent = &mut self.attributes_mut(args.refund.order).recent_refunds;
        recent.retain(|it| now < it.expires_at);
        if recent.len() >= RECENT_REFUNDS_MAX {
            recent.remove(0);
        }
        recent.push(RecentRefund { fingerprint, expires_at: now + RefundOnce::WINDOW });
        Ok(outcome)
    }
}
