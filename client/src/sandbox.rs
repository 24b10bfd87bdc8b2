//! The sandbox: a fake payment provider.

use crate::bodies::money::PaymentUnderWayBody;

/// The path value for [`PLAY_SANDBOX`](crate::endpoints::PLAY_SANDBOX), if the buyer is sent to the sandbox's page.
pub fn sandbox_reference(payment: &PaymentUnderWayBody) -> Option<&str> {
    Some(payment.redirect_url.as_deref()?.rsplit_once("/sandbox/")?.1)
}
