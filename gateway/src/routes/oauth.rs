//! OAuth 2 and OpenID Connect endpoints for API clients.

use crate::common::error::ServiceError;
use crate::http::body::read_body;
use crate::http::extract::DeferredBody;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, any_object};
use crate::http::session::bearer;
use crate::services::AppState;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Redirect};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use http::{HeaderMap, Method, StatusCode, header};
use serde_json::json;
use std::sync::Arc;
use vestibule_api::bodies::free_form::AnyObject;
use vestibule_api::endpoint::Raw;
use vestibule_api::rights::Scope;

/// The maximum size of a form body, in bytes.
const LEN_MAX: usize = 8 << 10;

/// The parameters of a request, from its query or its form.
struct Parameters(Vec<(String, String)>);

impl Parameters {
    async fn of(request: Request, app: &AppState) -> Result<Self, Problem> {
        let bytes = match *request.method() {
            Method::POST => read_body(request, app, LEN_MAX).await?,
            _ => request.uri().query().unwrap_or_default().to_owned().into(),
        };
        Ok(Self(form_urlencoded::parse(&bytes).into_owned().collect()))
    }

    /// A repeated parameter counts as missing.
    fn text(&self, name: &str) -> Option<&str> {
        let mut values = self.0.iter().filter(|(other, _)| other == name).map(|(_, value)| value.as_str());
        values.next().filter(|value| !value.is_empty() && values.next().is_none())
    }
}

pub(super) async fn configuration(State(app): State<Arc<AppState>>) -> ApiResult<AnyObject> {
    // The issuer depends on the key set, so load the keys first.
    app.ctx.tokens.ring().await?;
    let site = app.ctx.site();
    let scopes = Scope::all().filter(|scope| *scope != Scope::Team).map(Scope::as_str);
    any_object(
        StatusCode::OK,
        &json!({
            "issuer": app.ctx.tokens.issuer(),
            "jwks_uri": site.url("/.well-known/jwks.json"),
            "authorization_endpoint": site.url("/api/v1/auth/authorize"),
            "token_endpoint": site.url("/api/v1/auth/token"),
            "userinfo_endpoint": site.url("/api/v1/auth/userinfo"),
            "scopes_supported": scopes.chain(["email", "profile"]).collect::<Vec<_>>(),
            "response_types_supported": ["code"],
            "response_modes_supported": ["query"],
            "grant_types_supported": ["authorization_code", "client_credentials"],
            "token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
            "code_challenge_methods_supported": ["S256"],
            "authorization_response_iss_parameter_supported": true,
            "request_uri_parameter_supported": false,
            "subject_types_supported": ["public"],
            "id_token_signing_alg_values_supported": ["RS256"],
            "claims_supported": ["iss", "aud", "sub", "exp", "nbf", "iat", "jti", "role", "org", "email", "email_verified", "name"],
        }),
    )
}

pub(super) async fn authorize(app: State<Arc<AppState>>, whole: DeferredBody<()>) -> ApiResult<Raw> {
    authorize_request(app, whole.request).await
}

/// Reads the parameters from the form of a `POST`, and otherwise from the query.
pub(super) async fn authorize_request(State(app): State<Arc<AppState>>, request: Request) -> ApiResult<Raw> {
    let parameters = Parameters::of(request, &app).await?;
    let asked = app.organisations.parse_authorization_request(|name| parameters.text(name)).await?;
    let next = match asked.error {
        Some(_) => app.organisations.authorization_redirect_url(&asked, None).await?,
        None => format!(
            "/account/authorize?{}",
            form_urlencoded::Serializer::new(String::new()).extend_pairs(&parameters.0).finish()
        ),
    };
    Ok(Reply::encoded(Redirect::to(&next).into_response()))
}

pub(super) async fn token(State(app): State<Arc<AppState>>, request: Request) -> ApiResult<AnyObject> {
    let basic = request.headers().get(header::AUTHORIZATION).and_then(|value| {
        let (_, encoded) =
            value.to_str().ok()?.split_once(' ').filter(|(scheme, _)| scheme.eq_ignore_ascii_case("basic"))?;
        // Both parts are form-encoded, and our client ids and secrets contain no `=` or `&`.
        let pair = String::from_utf8(BASE64_STANDARD.decode(encoded).ok()?).ok()?.replacen(':', "=", 1);
        form_urlencoded::parse(pair.as_bytes()).into_owned().next()
    });
    let parameters = Parameters::of(request, &app).await?;
    let posted = ["client_id", "client_secret"].map(|name| parameters.text(name).unwrap_or_default()).into();
    let client = basic.as_ref().map_or(posted, |(id, secret)| (id.as_str(), secret.as_str()));
    let is_json = parameters.0.first().is_some_and(|(name, _)| name.trim_start().starts_with('{'));
    match app.organisations.issue_oauth_token(client, |name| parameters.text(name)).await {
        Err(ServiceError::OAuth(code, _)) if is_json => {
            Err(ServiceError::OAuth(code, "send a form (application/x-www-form-urlencoded), not JSON").into())
        }
        issued => any_object(StatusCode::OK, &issued?),
    }
}

pub(super) async fn user_info(State(app): State<Arc<AppState>>, headers: HeaderMap) -> ApiResult<AnyObject> {
    any_object(StatusCode::OK, &app.organisations.get_oidc_user_info(bearer(&headers)?.unwrap_or_default()).await?)
}
