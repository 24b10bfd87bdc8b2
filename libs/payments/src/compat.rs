//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod root {
    pub use crate::provider::{
        BeginOutcome as Begun, BeginRequest as Begin, Capabilities as Abilities, InvalidWebhook as BadNotice,
        ProviderFuture as Asked, ProviderRefundRequest as Repay, WebhookEvent as Notice,
    };
}

pub(crate) mod sandbox {
    pub use crate::sandbox::{
        BuyerAction as Deed, SandboxStore as Shelf, WebhookTiming as Notices, parse_reference as named_by,
    };
}

impl crate::Accounts {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `of_organisation`")]
    pub fn of_house(&self, organisation: vestibule_engine::OrganisationId) -> Option<&crate::Account> {
        self.of_organisation(organisation)
    }
}
