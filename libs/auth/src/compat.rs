//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod root {
    pub use crate::{proof_of_work as work, totp as code};
}

pub(crate) mod passkey {
    pub use crate::passkey::{Ceremony as Asked, RegisteredCredential as Made};
}

pub(crate) mod password {
    pub use crate::password::HashPermit as Turn;
}

pub(crate) mod totp {
    pub use crate::totp::provisioning_uri as address;
}

impl crate::passkey::Ceremony<'_> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `verify_registration`")]
    pub fn made(self, client_data: &str, attestation: &str) -> Option<crate::passkey::RegisteredCredential> {
        self.verify_registration(client_data, attestation)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `verify_assertion`")]
    pub fn signed(self, key: &[u8], client_data: &str, data: &str, signed: &str) -> Option<u32> {
        self.verify_assertion(key, client_data, data, signed)
    }
}
