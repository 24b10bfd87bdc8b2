//! Conversions for [`bodies::teams`](crate::bodies::teams).

use crate::bodies::teams::{EntryBody, RoleName};
use vestibule_engine::{Gate, SaleAudience};

impl From<RoleName> for vestibule_engine::MemberRole {
    fn from(role: RoleName) -> Self {
        Self::ALL[role as usize]
    }
}

impl From<Gate> for EntryBody {
    fn from(Gate { admits, needs_work }: Gate) -> Self {
        let (admits, provider) = match admits {
            SaleAudience::Anybody => ("anybody", None),
            SaleAudience::Confirmed => ("confirmed", None),
            SaleAudience::Invited => ("invited", None),
            SaleAudience::Provider(name) => ("provider", Some(name)),
            SaleAudience::Shop => ("shop", None),
        };
        Self { admits: admits.to_owned(), provider, proof_of_work: needs_work }
    }
}
