//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod bodies {
    pub use crate::bodies::{blocked as kept_back, queue as line};
}

pub(crate) mod bodies_ledger {
    #![allow(missing_docs)]

    use crate::money::MoneyBody;
    use serde::Serialize;
    use utoipa::ToSchema;

    /// Superseded by `StatementImportBody`.
    #[derive(Debug, Serialize, ToSchema)]
    pub struct StatementBody {
        pub items: Vec<StatementLineBody>,
        pub others: u64,
    }

    /// Superseded by `StatementCreditBody`.
    #[derive(Debug, Serialize, ToSchema)]
    #[serde(rename_all = "camelCase")]
    pub struct StatementLineBody {
        pub line_id: String,
        pub day: String,
        pub amount: MoneyBody,
        pub payer: String,
        pub text: String,
        pub result: &'static str,
        pub order_id: Option<String>,
    }
}

pub(crate) mod bodies_orders {
    #![allow(missing_docs)]

    use crate::bodies::orders::PaymentMethod;
    use serde::Deserialize;
    use utoipa::ToSchema;

    /// Superseded by `NewOrderInput`.
    #[derive(Debug, Deserialize, ToSchema)]
    #[serde(rename_all = "camelCase", deny_unknown_fields)]
    pub struct OrderInput {
        pub hold_id: String,
        pub email: String,
        pub name: Option<String>,
    }

    /// Superseded by `NewPaymentInput`.
    #[derive(Debug, Deserialize, ToSchema)]
    #[serde(deny_unknown_fields)]
    pub struct PaymentInput {
        pub method: PaymentMethod,
    }
}

pub(crate) mod bodies_teams {
    pub use crate::bodies::teams::{AuditEntryBody as DeedBody, AuditEntryList as DeedList};
}

pub(crate) mod bodies_webhooks {
    pub use crate::bodies::webhooks::{
        DeadLetterActionBody as MendedBody, DeadLetterActionInput as MendInput, DeadLetterActionName as MendAction,
    };
}

pub(crate) mod rights {
    pub use crate::rights::RoutePermission as Duty;
}

impl crate::Code {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_server_error`")]
    pub const fn is_accident(self) -> bool {
        self.is_server_error()
    }
}
