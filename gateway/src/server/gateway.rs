//! [`Gateway`], the crate's public handle.

use super::edge::Edge;
use super::rate_limit::{AddressLimits, FAILED_SIGN_INS_PER_HOUR, GuessLimits, TrustedProxies};
use super::router::router;
use crate::common::config::GatewayConfig;
use crate::common::error::ServiceError;
use crate::common::node_control::NodeControl;
use crate::common::site::Site;
use crate::drand::DrandSources;
use crate::http::csrf::InvalidOrigin;
use crate::services::{AppState, run_beacon_delivery};
use crate::tokens::{admin_user_id, organiser_user_id};
use axum::Router;
use http::HeaderName;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::Cluster;
use vestibule_cluster::admin::Admin;
use vestibule_cluster::seams::{Clock, Connector, IdSource};
use vestibule_engine::{OrganisationId, Role, ShowtimeId};
use vestibule_payments::Accounts;
use vestibule_payments::direct::{Direct, PaymentProvider, Sandbox};

/// The payment account name used for a [`PaymentProvider`].
const DIRECT_ACCOUNT: &str = "card";

/// A handle to a gateway. Clones share their state. Requires a tokio runtime.
#[derive(Clone)]
pub struct Gateway {
    pub(super) app: Arc<AppState>,
    pub(super) edge: Arc<Edge>,
    /// The routes of [other protocols](Self::with_protocol).
    pub(super) protocols: Vec<Router>,
    /// The drand URLs, until the fetch task takes them.
    drand: Arc<Mutex<Option<DrandSources>>>,
    failed_sign_ins_per_hour: u32,
}

/// An error from a [`Gateway`] method.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{code}: {detail}")]
pub struct GatewayError {
    /// The stable error code, as in a problem response.
    pub code: String,
    /// A human-readable description.
    pub detail: String,
}

impl From<ServiceError> for GatewayError {
    fn from(error: ServiceError) -> Self {
        Self { code: error.code().to_string(), detail: error.to_string() }
    }
}

/// An access token of an organiser.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OrganizerToken {
    /// For `Authorization: Bearer`.
    pub token: String,
    /// The token's lifetime.
    pub expires_in: Duration,
    /// The organisation it acts for.
    pub organisation: OrganisationId,
}

fn invalid_public_url(error: InvalidOrigin) -> GatewayError {
    GatewayError { code: "invalid_public_url".to_owned(), detail: error.to_string() }
}

fn parse_proxies<S: AsRef<str>>(proxies: &[S]) -> Result<TrustedProxies, GatewayError> {
    TrustedProxies::new(proxies)
        .map_err(|error| GatewayError { code: "invalid_proxy".to_owned(), detail: error.to_string() })
}

impl Gateway {
    /// Creates a gateway to `cluster`. The cluster is not contacted before the first request.
    pub fn new(
        config: GatewayConfig,
        cluster: Arc<dyn Cluster>,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
    ) -> Self {
        Self::with_payments(config, cluster, clock, ids, Arc::new(Sandbox))
    }

    /// Creates a gateway that charges cards directly through `payments`. For providers with a hosted checkout page, see
    /// [`with_accounts`](Self::with_accounts).
    pub fn with_payments(
        config: GatewayConfig,
        cluster: Arc<dyn Cluster>,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
        payments: Arc<dyn PaymentProvider>,
    ) -> Self {
        let app = Arc::new(AppState::new(config, cluster, clock, ids));
        if payments.takes_money() {
            app.payments.set_payment_accounts(Accounts::only(DIRECT_ACCOUNT, Arc::new(Direct(payments))));
        }
        let edge = Arc::new(Edge::new(Arc::clone(&app)));
        Self {
            app,
            edge,
            protocols: Vec::new(),
            drand: Arc::default(),
            failed_sign_ins_per_hour: FAILED_SIGN_INS_PER_HOUR,
        }
    }

    /// Replaces the payment provider with these payment accounts, which must be the same on all gateways of a cluster.
    /// Fails if [`GatewayConfig::request_timeout`] is too short for provider calls.
    pub fn with_accounts(self, accounts: Accounts) -> Result<Self, GatewayError> {
        self.app
            .ctx
            .config
            .check()
            .map_err(|detail| GatewayError { code: "invalid_request_timeout".to_owned(), detail })?;
        self.app.payments.set_payment_accounts(accounts);
        Ok(self)
    }

    /// Like [`with_accounts`](Self::with_accounts), but adds the sandbox provider and its checkout page. The sandbox
    /// moves no money, and serves every organisation without a payment account.
    pub fn with_sandbox(self, mut accounts: Accounts) -> Result<Self, GatewayError> {
        self.app.payments.add_sandbox(&mut accounts, None);
        self.with_accounts(accounts)
    }

    /// Like [`with_sandbox`](Self::with_sandbox), but the sandbox serves exactly these organisations, even if they have
    /// a payment account.
    pub fn with_sandbox_for(
        self,
        mut accounts: Accounts,
        organisations: &[OrganisationId],
    ) -> Result<Self, GatewayError> {
        self.app.payments.add_sandbox(&mut accounts, Some(organisations));
        self.with_accounts(accounts)
    }

    /// Sets the public URL, such as `https://tickets.example`. It is the base of generated links, and the required
    /// origin of mutating requests that use cookies. It must have no path, because pages are served at the root.
    pub fn with_public_url(self, url: &str) -> Result<Self, GatewayError> {
        let site = Site::new(url).map_err(invalid_public_url)?;
        if site.is_insecure() {
            tracing::warn!(
                event = "public_url_insecure",
                url,
                "public URL is not HTTPS: session cookies can be intercepted"
            );
        }
        self.app.ctx.set_site(site);
        Ok(self)
    }

    /// Uses the listening socket's URL when no public URL is configured. Browsers may then use any host name.
    pub fn listening_at(self, url: &str) -> Result<Self, GatewayError> {
        self.app.ctx.set_site(Site::listening(url).map_err(invalid_public_url)?);
        Ok(self)
    }

    /// Makes the URL of [`listening_at`](Self::listening_at) the issuer of tokens, as a public URL is. OpenID Connect
    /// clients require the issuer to be the address that they call. This suits a cluster with a single gateway.
    pub fn with_own_url_as_issuer(self) -> Self {
        self.app.ctx.tokens.set_address(&self.app.ctx.site().origin);
        self
    }

    /// Sets the URLs from which drand rounds are fetched for draws, tried in order. With an empty list, the gateway
    /// fetches nothing and logs a warning for each queue that is waiting for a round.
    pub fn with_drand(self, urls: &[String]) -> Result<Self, GatewayError> {
        let sources = DrandSources::new(urls);
        let sources = sources
            .map_err(|error| GatewayError { code: "invalid_drand_url".to_owned(), detail: error.to_string() })?;
        self.app.readiness.drand.get_or_init(|| sources.clone());
        *self.drand.lock() = Some(sources);
        Ok(self)
    }

    /// Sets the rate limit per IP address. An IPv6 /64 counts as one address, and a mutating request counts as ten.
    /// Behind the trusted `proxies` (addresses or networks), the forwarded client address is used. Only the first call
    /// takes effect; by default there is no limit. This includes the [limits on guesses](Self::with_guess_limits) and
    /// [`with_trusted_proxies`](Self::with_trusted_proxies).
    pub fn with_address_limit<S: AsRef<str>>(self, per_minute: u32, proxies: &[S]) -> Result<Self, GatewayError> {
        let proxies = parse_proxies(proxies)?;
        self.edge.origins.proxies.get_or_init(|| proxies.clone());
        let salt = self.app.ctx.ids.draw() as u64;
        self.edge.limits.get_or_init(|| AddressLimits::new(per_minute, proxies, salt));
        Ok(self.with_guess_limits())
    }

    /// Names the trusted proxies without limiting requests, so that tours with review see their buyers' networks. An empty
    /// list says that buyers connect directly. Only the first call takes effect.
    pub fn with_trusted_proxies<S: AsRef<str>>(self, proxies: &[S]) -> Result<Self, GatewayError> {
        let proxies = parse_proxies(proxies)?;
        self.edge.origins.proxies.get_or_init(|| proxies);
        Ok(self)
    }

    /// Makes tours with review store a keyed hash of this header, such as `cf-bot-score`, as a buyer's label. Only
    /// [trusted proxies](Self::with_trusted_proxies) are believed, so name them first. Only the first call takes effect.
    pub fn with_review_label_header(self, name: &str) -> Result<Self, GatewayError> {
        let invalid = |detail| GatewayError { code: "invalid_review_label_header".to_owned(), detail };
        let header =
            HeaderName::try_from(name).map_err(|_| invalid(format!("{name:?} is not the name of a header")))?;
        if self.edge.origins.proxies.get().is_none_or(TrustedProxies::is_empty) {
            return Err(invalid(format!(
                "any buyer could forge {name}: name the proxy that sets it in --trusted-proxies"
            )));
        }
        self.edge.origins.label_header.get_or_init(|| header);
        Ok(self)
    }

    /// The [label's header](Self::with_review_label_header), which other protocols must pass on to the JSON API.
    pub fn review_label_header(&self) -> Option<HeaderName> {
        self.edge.origins.label_header.get().cloned()
    }

    /// Limits wrong access codes, passwords and ticket links per IP address. This needs no list of proxies, because
    /// these limits stop no sale even if all buyers share a CDN's address. Only the first call takes effect.
    pub fn with_guess_limits(self) -> Self {
        let salt = self.app.ctx.ids.draw() as u64;
        self.edge.guesses.get_or_init(|| GuessLimits::new(self.failed_sign_ins_per_hour, salt));
        self
    }

    /// Sets the number of failed password sign-ins per IP address and hour (default: 3,000); 0 is no limit. It is one
    /// of the [limits on guesses](Self::with_guess_limits), so call this first.
    pub fn with_failed_sign_in_limit(self, per_hour: u32) -> Self {
        Self { failed_sign_ins_per_hour: per_hour, ..self }
    }

    /// Sets the maximum number of open live streams. The default is 80% of the [connection
    /// limit](GatewayConfig::connections_max).
    pub fn with_streams(self, count: u32) -> Self {
        self.app.streams.set_limit(count);
        self
    }

    /// Makes all health checks but `/health/live` fail from now on. All other requests are still served.
    pub fn begin_shutdown(&self) {
        self.app.operations.is_stopping.store(true, std::sync::atomic::Ordering::Relaxed);
    }

    /// Enables cluster management for the `admin` role, with one client for `reads` and one for `changes`. With mTLS,
    /// nodes accept changes only from operators. Without `changes`, error responses name the CLI command to run
    /// instead.
    pub fn with_admin(self, reads: Admin, changes: Option<Admin>) -> Self {
        self.app.operations.set_admin_client(reads, changes);
        self
    }

    /// Allows these non-public hosts as webhook targets. Relays need the same setting.
    pub fn with_webhook_hosts(self, hosts: vestibule_notifications::PrivateHostAllowlist) -> Self {
        self.app.notifications.private_host_allowlist.get_or_init(|| hosts);
        self
    }

    /// Serves this mailbox at `/mailbox` to any request addressed to a loopback host. This exposes every buyer's
    /// tickets, so use it only on a gateway that no other machine can reach.
    pub fn with_mailbox(self, mailbox: Arc<vestibule_notifications::Mailbox>) -> Self {
        self.app.notifications.mailbox.get_or_init(|| mailbox);
        self
    }

    /// Adds Kill and Restart buttons for operators to `/cluster`. Only the demo uses this.
    pub fn with_node_control(self, control: Arc<dyn NodeControl>) -> Self {
        self.app.operations.node_control.get_or_init(|| control);
        self
    }

    /// Exports the expiry times of `connector`'s certificates as a metric under `name`.
    pub fn with_certificates(self, name: &'static str, connector: Arc<dyn Connector>) -> Self {
        self.app.ctx.metrics.certificates().add(name, connector);
        self
    }

    /// Adds the metric families that `render` returns, in the OpenMetrics text format without `# EOF`.
    pub fn with_process_metrics(self, render: fn() -> String) -> Self {
        self.app.operations.process_metrics.get_or_init(|| render);
        self
    }

    /// Makes `/metrics` answer 404, for callers that serve the [`metrics`](Self::metrics) on another port.
    pub fn without_metrics_route(self) -> Self {
        self.app.operations.hides_metrics.store(true, std::sync::atomic::Ordering::Relaxed);
        self
    }

    /// All metrics in the OpenMetrics text format.
    pub fn metrics(&self) -> String {
        self.app.operations.render_metrics()
    }

    /// Spawns the task that fetches drand rounds for waiting queues, if [URLs](Self::with_drand) are set.
    pub(crate) fn spawn_drand_fetcher(&self) {
        if let Some(sources) = self.drand.lock().take() {
            tokio::spawn(run_beacon_delivery(Arc::downgrade(&self.app.queue), sources));
        }
    }

    /// All routes, without a socket.
    pub fn router(&self) -> Router {
        self.protocols.iter().cloned().fold(router(Arc::clone(&self.edge)), Router::merge)
    }

    /// Runs payment reconciliation forever: polls unconfirmed payments, cancels the payments of expiring orders, and
    /// pays due refunds. [`serve`](crate::serve) runs this task; callers that serve the [`router`](Self::router)
    /// themselves must run it too.
    pub async fn reconcile_payments(&self) {
        tokio::join!(biased; self.app.payments.run_reconciler(), Box::pin(crate::services::run_daily_checks(&self.app.payments)));
    }

    /// Periodically checks what would stop the sales that open soon, for the metrics and `ctl status`. Never returns.
    /// [`serve`](crate::serve) runs this task.
    pub async fn watch_readiness(&self) {
        self.app.readiness.watch().await;
    }

    /// Keeps the rooms queueing whose organisers chose no end. Never returns. [`serve`](crate::serve) runs this task;
    /// callers that serve the [`router`](Self::router) themselves must run it too.
    pub async fn keep_rooms_open(&self) {
        self.app.rooms.keep_rooms_open().await;
    }

    /// Periodically reports active buyers to the cluster, so that idle admitted buyers stop counting against capacity.
    /// Never returns. [`serve`](crate::serve) runs this task; it is optional for callers that serve the
    /// [`router`](Self::router) themselves. If no gateway reports, no buyer counts as idle.
    pub async fn report_presence(&self) {
        self.app.queue.run_presence_reporter().await;
    }

    /// Finishes interrupted changes, such as publications, new dates, relocations and erasures. Never returns.
    /// [`serve`](crate::serve) runs this task; callers that serve the [`router`](Self::router) themselves must run it too.
    pub async fn finish_jobs(&self) {
        self.app.jobs.run_recovery().await;
    }

    /// Starts to load the token keys, so that the first request need not wait for them. Retries until they are loaded.
    pub(crate) fn load_keys(&self) {
        let tokens = Arc::downgrade(&self.app.ctx.tokens);
        tokio::spawn(async move {
            let mut pause = Duration::from_millis(50);
            while let Some(tokens) = tokens.upgrade() {
                if tokens.ring().await.is_ok() {
                    return;
                }
                drop(tokens);
                tokio::time::sleep(pause).await;
                pause = (pause * 2).min(Duration::from_secs(1));
            }
        });
    }

    /// Issues an organiser access token for the organisation called `name`, creating the organisation if needed. The
    /// user id is derived from the name, so all such tokens identify the same organiser.
    ///
    /// Intended for operators (`demo`, `ctl token`): no credentials are checked. The configured timeouts apply.
    pub async fn organizer_token(&self, name: &str) -> Result<OrganizerToken, GatewayError> {
        let user = organiser_user_id(name);
        let organisation = self.app.sessions.find_or_create_organisation(name, user).await?;
        let (token, secs) = self.app.ctx.tokens.issue_access(user, Role::Organizer, Some(organisation)).await?;
        Ok(OrganizerToken { token, expires_in: Duration::from_secs(secs), organisation })
    }

    /// Creates a single-use sign-in link, under the public URL, for an organiser of the organisation called `name`. The
    /// link expires after `lives`, at most a week.
    ///
    /// Intended for operators, like [`organizer_token`](Self::organizer_token).
    pub async fn sign_in_link(&self, name: &str, lives: Duration) -> Result<String, GatewayError> {
        let user = organiser_user_id(name);
        let organisation = self.app.sessions.find_or_create_organisation(name, user).await?;
        let path = self.app.sessions.create_sign_in_link(user, Role::Organizer, Some(organisation), lives).await?;
        Ok(self.app.ctx.site().url(&path))
    }

    /// Issues an operator access token, for `Authorization: Bearer`.
    ///
    /// Requires an operator certificate if the nodes use mTLS.
    pub async fn admin_token(&self) -> Result<String, GatewayError> {
        self.require_operator()?;
        Ok(self.app.ctx.tokens.issue_for_operator(admin_user_id(), self.app.ctx.config.access_ttl.as_secs()).await?)
    }

    /// Issues the token of a [rehearsal](vestibule_engine::PutRehearsal), for the `Vestibule-Rehearsal` header. It expires
    /// after `lives`, or up to a minute earlier.
    ///
    /// Requires an operator certificate if the nodes use mTLS.
    pub async fn rehearsal_token(&self, rehearsal: ShowtimeId, lives: Duration) -> Result<String, GatewayError> {
        self.require_operator()?;
        Ok(super::rehearsal::issue_token(&self.app, rehearsal, lives).await?)
    }

    /// Like [`sign_in_link`](Self::sign_in_link), but signs an operator in to the cluster page.
    pub async fn admin_sign_in_link(&self, lives: Duration) -> Result<String, GatewayError> {
        let path = self.app.sessions.create_sign_in_link(admin_user_id(), Role::Admin, None, lives).await?;
        Ok(self.app.ctx.site().url(&path))
    }
}
