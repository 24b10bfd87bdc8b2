//! Return URLs: where a shop's buyer goes after a hosted payment.
//!
//! The provider always sends the buyer to a gateway first, which checks the payment. The shop's URL is stored with the
//! order, so that any gateway can then redirect to it.

use super::service::CheckoutService;
use crate::common::error::{ServiceError, no_such_order, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::payments::hosted_payments::{HostedPayment, PaymentStage};
use crate::tokens::Caller;
use vestibule_engine::{
    GetTeam, OrderId, OrganisationId, PaymentId, RETURN_URL_LEN_MAX, SetReturnUrl, ShardCommand, order_part,
};

fn without_query(url: &str) -> &str {
    url.split_once('?').map_or(url, |(before, _)| before)
}

impl CheckoutService {
    /// Starts a hosted payment, after which the buyer returns to `url`. A URL that the organisation has not
    /// registered is refused before the payment begins.
    pub(crate) async fn start_payment_returning_to(
        &self,
        caller: Caller,
        id: OrderId,
        url: &str,
        key: &IdempotencyKey,
    ) -> Result<HostedPayment, ServiceError> {
        let showtime = self.ctx.get_own_order(caller, id).await?.order.showtime;
        let organisation = self.ctx.cache.showtime(showtime).await?.info.organisation;
        self.check_return_url(organisation, url).await?;
        let started = self.payments.start_hosted_payment(caller, id, key).await?;
        if matches!(started.stage, PaymentStage::Redirect(_)) {
            let command = SetReturnUrl { order: id, payment: started.payment, url: url.to_owned() };
            self.ctx.cluster.shard_idempotent(id.group(), ShardCommand::SetReturnUrl(command)).await?.outcome()?;
        }
        Ok(started)
    }

    async fn check_return_url(&self, organisation: OrganisationId, url: &str) -> Result<(), ServiceError> {
        if url.len() > RETURN_URL_LEN_MAX || !url.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'#') {
            let reason =
                format!("expected a percent-encoded URL of at most {RETURN_URL_LEN_MAX} bytes, with no fragment");
            return Err(out_of_bounds("returnUrl", reason));
        }
        let team = self.ctx.cluster.read(GetTeam(organisation)).await?;
        let now = self.ctx.clock.now();
        let mut allowed = team.keys.values().filter(|key| now < key.ends_at).flat_map(|key| &key.redirect_uris);
        if allowed.any(|uri| without_query(uri) == without_query(url)) {
            return Ok(());
        }
        Err(out_of_bounds(
            "returnUrl",
            "apart from its query, it must be in the redirectUris of an organiser's API key",
        ))
    }

    /// The return URL of a payment, if it has one. Needs no session, because a banking app may open another browser.
    pub(crate) async fn get_return_url(
        &self,
        order: OrderId,
        payment: PaymentId,
    ) -> Result<Option<String>, ServiceError> {
        self.ctx.cache.check_group(order.group(), no_such_order).await?;
        let stored = self.ctx.cluster.order(order, order_part::Shop).await?.and_then(|data| data.return_url);
        Ok(stored.filter(|(of, _)| *of == payment).map(|(_, url)| url))
    }
}
