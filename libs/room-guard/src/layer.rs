//! The tower layer.

use crate::code::CALLBACK_PATH;
use crate::guard::{Guard, Visitor, empty_response, is_navigation, is_top_level_navigation};
use crate::session::Session;
use crate::signer::Signer;
use crate::url::Origin;
use futures::future::{Either, Ready, ready};
use http::request::Parts;
use http::{HeaderValue, Method, Request, Response, StatusCode, header};
use std::net::IpAddr;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::{SystemTime, UNIX_EPOCH};
use tower::{Layer, Service};

/// A layer that passes on only the requests of admitted visitors, with their [`Session`] as an extension.
///
/// Other page loads are redirected to the queue, and all remaining requests get `401 Unauthorized`. The layer answers
/// [`CALLBACK_PATH`] itself, so it must wrap the whole site. It reports no activity to the gateway: use a room without
/// an idle timeout.
///
/// ```
/// use axum::{Router, routing::get};
/// use vestibule_room_guard::RoomGuardLayer;
///
/// let (gateway, site) = ("https://tickets.example".parse()?, "https://shop.example".parse()?);
/// let guard = RoomGuardLayer::new(gateway, site, "the room's id", "the room's secret");
/// let shop: Router = Router::new().route("/", get(async || "Welcome")).layer(guard);
/// # Ok::<(), vestibule_room_guard::InvalidOrigin>(())
/// ```
#[derive(Clone)]
pub struct RoomGuardLayer(Arc<Settings>);

#[derive(Clone)]
struct Settings {
    gateway: Origin,
    site: Origin,
    room: String,
    secret: String,
    previous_secret: Option<String>,
    is_cross_site: bool,
    client_address: fn(&Parts) -> Option<IpAddr>,
}

impl RoomGuardLayer {
    /// Creates a layer from the public URLs of the gateway and of this site, and the room's id and secret.
    pub fn new(gateway: Origin, site: Origin, room: impl Into<String>, secret: impl Into<String>) -> Self {
        Self(Arc::new(Settings {
            gateway,
            site,
            room: room.into(),
            secret: secret.into(),
            previous_secret: None,
            is_cross_site: true,
            client_address: |_| None,
        }))
    }

    /// Also accepts the secret from before a rotation, so that admitted visitors stay admitted.
    pub fn with_previous_secret(mut self, secret: impl Into<String>) -> Self {
        Arc::make_mut(&mut self.0).previous_secret = Some(secret.into());
        self
    }

    /// Makes the session cookie `SameSite=Lax`. A visitor whom a payment page posts back to the site must queue again.
    pub fn without_cross_site_cookie(mut self) -> Self {
        Arc::make_mut(&mut self.0).is_cross_site = false;
        self
    }

    /// Makes the session cookie of an HTTPS site `SameSite=None`, so that a payment page can post a form to the site.
    /// This is the default.
    pub fn with_cross_site_cookie(mut self) -> Self {
        Arc::make_mut(&mut self.0).is_cross_site = true;
        self
    }

    /// Sets how a visitor's IP address is determined. Without it, the room's address binding has no effect.
    pub fn with_client_address(mut self, client_address: fn(&Parts) -> Option<IpAddr>) -> Self {
        Arc::make_mut(&mut self.0).client_address = client_address;
        self
    }
}

impl<S> Layer<S> for RoomGuardLayer {
    type Service = RoomGuard<S>;

    fn layer(&self, inner: S) -> RoomGuard<S> {
        RoomGuard { inner, settings: Arc::clone(&self.0) }
    }
}

/// The service that [`RoomGuardLayer`] creates.
#[derive(Clone)]
pub struct RoomGuard<S> {
    inner: S,
    settings: Arc<Settings>,
}

impl<S, RequestBody, ResponseBody> Service<Request<RequestBody>> for RoomGuard<S>
where
    S: Service<Request<RequestBody>, Response = Response<ResponseBody>>,
    ResponseBody: Default,
{
    type Response = S::Response;
    type Error = S::Error;
    type Future = Either<S::Future, Ready<Result<S::Response, S::Error>>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, request: Request<RequestBody>) -> Self::Future {
        let (mut head, body) = request.into_parts();
        let now = SystemTime::now().duration_since(UNIX_EPOCH).map_or(u64::MAX, |since| since.as_secs());
        let Some(session) = self.settings.session(&head, now) else {
            return Either::Right(ready(Ok(self.settings.respond(&head, now))));
        };
        head.extensions.insert(session);
        Either::Left(self.inner.call(Request::from_parts(head, body)))
    }
}

impl Settings {
    fn signer(&self) -> Signer<'_> {
        Signer::new(&self.room, &self.secret, self.previous_secret.as_deref())
    }

    /// The session of a request that goes to the inner service.
    fn session(&self, head: &Parts, now: u64) -> Option<Session> {
        if head.uri.path() == CALLBACK_PATH {
            return None;
        }
        let session = Session::from_cookies(&head.headers, self.signer(), now, || (self.client_address)(head))?;
        let is_renewed =
            now >= session.renews_at && head.method == Method::GET && is_top_level_navigation(&head.headers);
        (!is_renewed).then_some(session)
    }

    fn respond<B: Default>(&self, head: &Parts, now: u64) -> Response<B> {
        let is_callback = head.uri.path() == CALLBACK_PATH;
        if !is_callback && !is_navigation(&head.headers) {
            let mut response = empty_response(StatusCode::UNAUTHORIZED);
            response.headers_mut().insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Vestibule"));
            return response;
        }
        let mut random = [0; 16];
        if getrandom::fill(&mut random).is_err() {
            return empty_response(StatusCode::INTERNAL_SERVER_ERROR);
        }
        let address = (self.client_address)(head);
        let visitor = Visitor { headers: &head.headers, address, now, random: u128::from_be_bytes(random) };
        let guard = Guard::new(self.signer(), self.gateway.as_str()).with_cross_site_cookie(self.is_cross_site);
        if is_callback {
            return guard.callback(visitor, head.uri.query().unwrap_or_default()).into_response();
        }
        let url = self.site.join(head.uri.path_and_query().map_or("/", |target| target.as_str()));
        guard.redirect_to_queue(visitor, url, !head.method.is_safe()).into_response()
    }
}
