//! The endpoints for OAuth.

use crate::bodies::free_form::AnyObject;
use crate::bodies::teams::{VouchInput, VouchedBody};
use crate::code::Code;
use crate::endpoint::ParameterType::Text;
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, query};
use crate::media::JSON;
use crate::rights::Scope;
use crate::schemas::free_form_schema;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Programs", about: "OAuth 2 and OpenID Connect, with API keys as clients." };

endpoints!(
    /// Starts the authorisation code flow with PKCE, to sign a user in to a client.
    ///
    /// Takes the OpenID Connect parameters. The API key needs the `openid` scope, and `redirect_uri` must match
    /// exactly.
    pub static AUTHORIZE: Endpoint<(), (), Raw> = Endpoint::get("/api/v1/auth/authorize")
        .for_anybody()
        .returns_empty(303, "A redirect to the consent page, or back to the client with an `error`")
        .errors(&[Code::UnauthorizedClient, Code::MalformedRequest])
        .parameters(&[
            query("response_type", Text, "`code`."),
            query("client_id", Text, "The `keyId` of the API key."),
            query("redirect_uri", Text, "One of the key's `redirectUris`."),
            query("scope", Text, "`openid`, and optionally `email` and `profile`, separated by spaces."),
            query("code_challenge", Text, "The PKCE challenge."),
            query("code_challenge_method", Text, "`S256`."),
            query("state", Text, "A value that the redirect returns."),
            query("nonce", Text, "A value that the ID token returns."),
        ]);

    /// Starts the authorisation code flow with PKCE, to sign a user in to a client.
    ///
    /// Takes the OpenID Connect parameters. The API key needs the `openid` scope, and `redirect_uri` must match
    /// exactly.
    pub static AUTHORIZE_BY_FORM: Endpoint<(), Raw, Raw> = Endpoint::post("/api/v1/auth/authorize")
        .for_anybody()
        .returns_empty(303, "A redirect to the consent page, or back to the client with an `error`")
        .errors(&[Code::UnauthorizedClient, Code::MalformedRequest])
        .takes_form(|| json!({"response_type": "code"}))
        .or_no_body();

    /// Issues an access token for `client_credentials`, or an ID token for an `authorization_code`.
    ///
    /// Send the client id and secret in the form or with HTTP Basic authentication.
    pub static EXCHANGE_CODE: Endpoint<(), Raw, AnyObject> = Endpoint::post("/api/v1/auth/token")
        .for_anybody()
        .takes_form(|| json!({"grant_type": "client_credentials"}))
        .returns_as(200, JSON, Some(free_form_schema), "As RFC 6749 says")
        .errors(&[Code::InvalidClient, Code::InvalidGrant, Code::InvalidScope, Code::UnsupportedGrantType]);

    /// Returns the user of an `authorization_code` access token. No other endpoint accepts that token.
    pub static GET_USER_INFO: Endpoint<(), (), AnyObject> = Endpoint::get("/api/v1/auth/userinfo")
        .for_anybody()
        .returns_as(200, JSON, Some(free_form_schema), "The OpenID Connect UserInfo response")
        .errors(&[Code::InvalidToken]);

    /// Signs in a buyer from your own shop. Requires an API key with the `buyers` scope.
    pub static VOUCH: Endpoint<(), VouchInput, VouchedBody> = Endpoint::post("/api/v1/buyers")
        .for_organisation(Scope::Buyers)
        .takes(|| json!({"subject": "customer-4711"}))
        .returns(201, "The buyer")
        .errors(&[Code::OutOfBounds, Code::NoSuchShowtime]);
);
