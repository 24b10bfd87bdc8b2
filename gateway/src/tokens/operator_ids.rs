//! The user ids of operators, who have no accounts.

use sha2::{Digest, Sha256};
use vestibule_engine::UserId;

/// The user id under which operators act for the named organisation.
pub(crate) fn organiser_user_id(name: &str) -> UserId {
    derive_user_id(&format!("organizer\0{name}"))
}

pub(crate) fn admin_user_id() -> UserId {
    derive_user_id("admin")
}

fn derive_user_id(name: &str) -> UserId {
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&Sha256::digest(name)[..16]);
    UserId(u128::from_be_bytes(bytes))
}
