//! The endpoints for providers.

use crate::bodies::money::{SandboxBody, SandboxInput};
use crate::code::Code;
use crate::endpoint::{Endpoint, Raw, Tag, endpoints};
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Payment providers", about: "Provider webhooks and the payment sandbox." };

endpoints!(
    /// Receives a payment provider's webhook.
    ///
    /// Uses the provider's signature scheme. A webhook only triggers a status query to the provider, so duplicates are
    /// harmless.
    pub static TAKE_NOTICE: Endpoint<String, Raw, ()> = Endpoint::post("/api/v1/webhooks/payments/{provider}")
        .for_anybody()
        .takes_file()
        .returns_empty(204, "Processed")
        .errors(&[
            Code::InvalidNotice,
            Code::ProviderUnavailable,
            Code::MoreThanDue,
            Code::PaymentIdReused,
            Code::OutOfBounds,
        ]);

    /// Simulates a buyer's action on the sandbox page.
    pub static PLAY_SANDBOX: Endpoint<String, SandboxInput, SandboxBody> =
        Endpoint::post("/api/v1/sandbox/payments/{reference}")
            .for_anybody()
            .takes(|| json!({"action": "pay", "notices": "late"}))
            .returns(200, "The payment's status");
);
