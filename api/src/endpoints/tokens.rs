//! The endpoints for tokens.

use crate::bodies::auth::{GuestToken, KeySet};
use crate::bodies::free_form::AnyObject;
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};

pub(super) const TAG: Tag =
    Tag { name: "Tokens and keys", about: "Guest tokens, and the public keys that verify tokens and passes." };

endpoints!(
    /// Creates a guest and returns an access token.
    ///
    /// If the `Idempotency-Key` is a random UUID, repeating the request returns the same guest. Keep that key as secret
    /// as the token.
    pub static BECOME_GUEST: Endpoint<(), (), GuestToken> = Endpoint::post("/api/v1/auth/guest")
        .for_anybody()
        .returns(201, "The token")
        .errors(&[Code::GuestsNotAllowed, Code::InvalidIdempotencyKey]);

    /// Renews a guest's token before it expires.
    pub static RENEW_GUEST: Endpoint<(), (), GuestToken> =
        Endpoint::post("/api/v1/auth/guest/renew").for_owner().returns(200, "The token").errors(&[Code::WrongRole]);

    /// Returns the public keys that verify tokens.
    pub static GET_TOKEN_KEYS: Endpoint<(), (), KeySet> =
        Endpoint::get("/.well-known/jwks.json").for_anybody().returns(200, "A JSON Web Key Set");

    /// Returns the public keys that verify pass codes.
    ///
    /// Keys are never changed or removed, so scanners can cache them.
    pub static GET_PASS_KEYS: Endpoint<(), (), KeySet> = Endpoint::get("/.well-known/pass-keys.json")
        .for_anybody()
        .returns(200, "A JSON Web Key Set. `kid` matches the key number in a pass code");

    /// Returns the OpenID Connect Discovery document.
    pub static GET_ISSUER: Endpoint<(), (), AnyObject> =
        Endpoint::get("/.well-known/openid-configuration").for_anybody().returns(200, "The discovery document");
);
