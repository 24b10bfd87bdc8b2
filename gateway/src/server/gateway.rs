//! The gateway as the outside sees it.

use super::edge::Edge;
use super::rate_limit::AddressLimits;
use super::rate_limit::TrustedProxies;
use super::router::router;
use crate::services::{AppState, run_beacon_delivery};
use crate::drand::DrandSources;
use crate::common::config::GatewayConfig;
use crate::common::error::ServiceError;
use crate::common::site::Site;
use crate::http::csrf::InvalidOrigin;
use axum::Router;
use parking_lot::Mutex;
use sha2::{Digest, Sha256};
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::Cluster;
use vestibule_cluster::admin::Admin;
use vestibule_cluster::seams::{Clock, Connector, IdSource};
use vestibule_engine::{OrganisationId, Role, UserId};
use vestibule_payments::Accounts;
use vestibule_payments::direct::{Direct, PaymentProvider, Sandbox};

/// The name of the account of a [`PaymentProvider`].
const DIRECT_ACCOUNT: &str = "card";

/// One gateway. Cloning gives another handle on the same one. It lives in a tokio runtime.
#[derive(Clone)]
pub struct Gateway {
    pub(super) app: Arc<AppState>,
    pub(super) edge: Arc<Edge>,
    /// Where rounds of drand are fetched. Taken by the task that fetches them.
    drand: Arc<Mutex<Option<DrandSources>>>,
}

/// Why a call of the process that runs the gateway failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{code}: {detail}")]
pub struct GatewayError {
    /// The stable name of the reason, as in a problem.
    pub code: String,
    /// The reason in words.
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
    /// How long it lives.
    pub expires_in: Duration,
    /// The organisation it acts for.
    pub organisation: OrganisationId,
}

fn invalid_public_url(error: InvalidOrigin) -> GatewayError {
    GatewayError { code: "invalid_public_url".to_owned(), detail: error.to_string() }
}

impl Gateway {
    /// A gateway to `cluster`. It asks nothing of the cluster before the first request.
    pub fn new(
        config: GatewayConfig,
        cluster: Arc<dyn Cluster>,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
    ) -> Self {
        Self::with_payments(config, cluster, clock, ids, Arc::new(Sandbox))
    }

    /// A gateway whose payments go through `payments`, which charges cards at once. For providers with a page of their own
    /// see [`with_accounts`](Self::with_accounts).
    pub fn with_payments(
        config: GatewayConfig,
        cluster: Arc<dyn Cluster>,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
        payments: Arc<dyn PaymentProvider>,
    ) -> Self {
        let app = Arc::new(AppState::new(config, cluster, clock, ids));
        if payments.takes_money() {
            app.set_payment_accounts(Accounts::only(DIRECT_ACCOUNT, Arc::new(Direct(payments))));
        }
        let edge = Arc::new(Edge::new(Arc::clone(&app)));
        Self { app, edge, drand: Arc::default() }
    }

    /// Takes money through these accounts, in place of the provider that it had. All gateways of a cluster need the same.
    /// Refused if [`GatewayConfig::request_timeout`] leaves them no time to answer.
    pub fn with_accounts(self, accounts: Accounts) -> Result<Self, GatewayError> {
        self.app
            .config
            .check()
            .map_err(|detail| GatewayError { code: "invalid_request_timeout".to_owned(), detail })?;
        self.app.set_payment_accounts(accounts);
        Ok(self)
    }

    /// The same, and the sandbox with its page beside them. It moves no money, and sells for every house that has no account.
    pub fn with_sandbox(self, mut accounts: Accounts) -> Result<Self, GatewayError> {
        self.app.add_sandbox(&mut accounts);
        self.with_accounts(accounts)
    }

    /// Sets the public address, such as `https://tickets.example`. Links begin with it, and a request that changes
    /// something by a cookie must come from it. It has no path: pages stand at the root.
    pub fn with_public_url(self, url: &str) -> Result<Self, GatewayError> {
        let site = Site::new(url).map_err(invalid_public_url)?;
        if site.is_insecure() {
            tracing::warn!(url, "cookies travel unprotected: anybody on the way can take over what a buyer holds");
        }
        self.app.set_site(site);
        Ok(self)
    }

    /// Sets the address where no public one is configured: the socket on which the gateway listens. Browsers may reach
    /// that under any name.
    pub fn listening_at(self, url: &str) -> Result<Self, GatewayError> {
        self.app.set_site(Site::listening(url).map_err(invalid_public_url)?);
        Ok(self)
    }

    /// Sets the addresses from which to fetch the rounds of drand that draws wait for; the first that has a round is
    /// used. With an empty list it fetches nothing, and logs a warning for each line that waits for its round.
    pub fn with_drand(self, urls: &[String]) -> Result<Self, GatewayError> {
        let sources = DrandSources::new(urls);
        let sources = sources
            .map_err(|error| GatewayError { code: "invalid_drand_url".to_owned(), detail: error.to_string() })?;
        *self.drand.lock() = Some(sources);
        Ok(self)
    }

    /// Limits the requests of each address, so many a minute; an IPv6 network of 64 bits is one address, and a request
    /// that changes something counts as ten. Behind `proxies`, addresses or networks, the address is the one that they
    /// report. The first call counts; without any there is no limit.
    pub fn with_address_limit<S: AsRef<str>>(self, per_minute: u32, proxies: &[S]) -> Result<Self, GatewayError> {
        let proxies = TrustedProxies::new(proxies)
            .map_err(|error| GatewayError { code: "invalid_proxy".to_owned(), detail: error.to_string() })?;
        let salt = self.app.ids.draw() as u64;
        self.edge.limits.get_or_init(|| AddressLimits::new(per_minute, proxies, salt));
        Ok(self)
    }

    /// Sets how many live streams may be open at once. By default there are four for five
    /// [connections](GatewayConfig::connections_max).
    pub fn with_streams(self, count: u32) -> Self {
        self.app.streams.set_limit(count);
        self
    }

    /// Lets people with the role `admin` manage the cluster: `reads` shows it, `changes` changes it. Nodes with
    /// certificates take changes from operators only. Without `changes`, problems name the command to run instead.
    pub fn with_admin(self, reads: Admin, changes: Option<Admin>) -> Self {
        self.app.set_admin_client(reads, changes);
        self
    }

    /// Lets organisers name these hosts for webhooks, though they are not on the public internet. Relays need the same.
    pub fn with_webhook_hosts(self, hosts: vestibule_notifications::PrivateHostAllowlist) -> Self {
        self.app.notification_state.own_hosts.get_or_init(|| hosts);
        self
    }

    /// Shows the mail in this box at `/mailbox`, to anybody who asks for a loopback address. That is everybody's tickets, so
    /// it is only for a gateway that no other machine can reach.
    pub fn with_mailbox(self, mailbox: Arc<vestibule_notifications::Mailbox>) -> Self {
        self.app.notification_state.mailbox.get_or_init(|| mailbox);
        self
    }

    /// Exports when the certificates that `connector` presents expire, as a metric under `name`.
    pub fn with_certificates(self, name: &'static str, connector: Arc<dyn Connector>) -> Self {
        self.app.metrics.certificates().add(name, connector);
        self
    }

    /// Starts to fetch the rounds that lines wait for, if [addresses](Self::with_drand) are set.
    pub(crate) fn spawn_drand_fetcher(&self) {
        if let Some(sources) = self.drand.lock().take() {
            tokio::spawn(run_beacon_delivery(Arc::downgrade(&self.app), sources));
        }
    }

    /// All routes, without a socket.
    pub fn router(&self) -> Router {
        router(Arc::clone(&self.edge))
    }

    /// Reconciles payments in the background, and never ends: it polls the outcome of payments that were never
    /// confirmed, ends those of orders that expire, and pays the refunds that orders owe. [`serve`](crate::serve) runs it; a caller that serves the
    /// [`router`](Self::router) in another way has to run it too.
    pub async fn reconcile_payments(&self) {
        self.app.run_reconciler().await;
    }

    /// Another name of [`reconcile_payments`](Self::reconcile_payments).
    pub async fn look_after_money(&self) {
        self.reconcile_payments().await;
    }

    /// Tells the cluster again and again of whom this gateway hears, and never ends: whoever is inside and silent keeps
    /// no room from those who wait. [`serve`](crate::serve) runs it; a caller that serves the
    /// [`router`](Self::router) in another way may run it too. While no gateway does, nobody counts as gone.
    pub async fn report_presence(&self) {
        self.app.run_presence_reporter().await;
    }

    /// Starts to load the token keys, so that the first request need not wait for them. Retries until they are loaded.
    pub(crate) fn load_keys(&self) {
        let tokens = Arc::downgrade(&self.app.tokens);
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

    /// The access token of an organiser of the organisation called `name`, which is made if it does not exist. The user
    /// id follows from the name, so every such token is for the same organiser.
    ///
    /// For operators (`demo`, `ctl token`): it asks for no credentials. It takes no longer than the configured
    /// patience.
    pub async fn organizer_token(&self, name: &str) -> Result<OrganizerToken, GatewayError> {
        let user = organiser_user_id(name);
        let organisation = self.app.find_or_create_organisation(name, user).await?;
        let (token, secs) = self.app.tokens.issue_access(user, Role::Organizer, Some(organisation)).await?;
        Ok(OrganizerToken { token, expires_in: Duration::from_secs(secs), organisation })
    }

    /// A link by which an organiser of the organisation called `name` signs in to the pages. It works once, and within
    /// `lives`, a week at most. It begins with the public address.
    ///
    /// For operators, as [`organizer_token`](Self::organizer_token).
    pub async fn sign_in_link(&self, name: &str, lives: Duration) -> Result<String, GatewayError> {
        let user = organiser_user_id(name);
        let organisation = self.app.find_or_create_organisation(name, user).await?;
        let path = self.app.create_sign_in_link(user, Role::Organizer, Some(organisation), lives).await?;
        Ok(self.app.site().url(&path))
    }

    /// The access token of an operator, for `Authorization: Bearer`.
    ///
    /// It needs the certificate of an operator, if the nodes ask for certificates.
    pub async fn admin_token(&self) -> Result<String, GatewayError> {
        self.require_operator()?;
        Ok(self.app.tokens.issue_for_operator(admin_user_id(), self.app.config.access_ttl.as_secs()).await?)
    }

    /// A link by which an operator signs in to the page of the cluster, as [`sign_in_link`](Self::sign_in_link) does
    /// for organisers.
    pub async fn admin_sign_in_link(&self, lives: Duration) -> Result<String, GatewayError> {
        let path = self.app.create_sign_in_link(admin_user_id(), Role::Admin, None, lives).await?;
        Ok(self.app.site().url(&path))
    }
}

/// The organiser in whose name operators act: one for each name of an organisation.
fn organiser_user_id(name: &str) -> UserId {
    derive_user_id(&format!("organizer\0{name}"))
}

/// The operator.
fn admin_user_id() -> UserId {
    derive_user_id("admin")
}

fn derive_user_id(name: &str) -> UserId {
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&Sha256::digest(name)[..16]);
    UserId(u128::from_be_bytes(bytes))
}
