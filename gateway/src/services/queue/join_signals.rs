//! Adds a buyer's signals to their join, if the tour has review on.

use crate::common::origin;
use crate::services::context::Context;
use crate::services::context::signal_keys::SignalKeys;
use crate::services::sessions::SessionService;
use crate::tokens::{AuthSource, Caller};
use futures::FutureExt;
use std::sync::Arc;
use vestibule_engine::{Credentials, JoinRound, ShardCommand, ShowtimeId, Signals, UserId};

pub(super) struct JoinSignals {
    keys: SignalKeys,
    sessions: Arc<SessionService>,
}

impl JoinSignals {
    pub(super) fn new(ctx: &Arc<Context>, sessions: &Arc<SessionService>) -> Self {
        Self { keys: SignalKeys::new(ctx), sessions: Arc::clone(sessions) }
    }

    /// The command with which `user`, who is the caller, joins a queue. A guest has no `credentials`.
    pub(super) async fn join_command(
        &self,
        caller: Caller,
        showtime: ShowtimeId,
        user: UserId,
        credentials: Option<Credentials>,
    ) -> ShardCommand {
        // Boxed, so that this future does not enlarge the future of every join.
        let signals = if showtime.tour().is_some() { self.collect(caller, showtime).boxed().await } else { None };
        let join = JoinRound { showtime, user, credentials, signals: signals.unwrap_or_default() };
        if signals.is_some() { ShardCommand::JoinRound(Box::new(join)) } else { join.without_signals() }
    }

    async fn collect(&self, caller: Caller, showtime: ShowtimeId) -> Option<Signals> {
        // A shop's server joins for all its buyers, and they have no account here.
        if matches!(caller.via, AuthSource::Shop(_)) {
            return None;
        }
        let key = self.keys.of_sale(showtime).await?;
        let origin = origin::current();
        Some(Signals {
            network: origin.address.map(|address| key.network(address)).unwrap_or_default(),
            mail_domain: self.mail_domain(caller).await.map(|domain| key.mail_domain(&domain)).unwrap_or_default(),
            label: origin.label.map(|label| key.label(&label)).unwrap_or_default(),
        })
    }

    async fn mail_domain(&self, caller: Caller) -> Option<Arc<str>> {
        let AuthSource::Session(account, session) = caller.via else { return None };
        let cached = self.sessions.active.get_stale(&(account, session)).flatten()?;
        if cached.mail_domain.is_some() {
            return cached.mail_domain;
        }
        // A script confirms its address and joins before the cached session expires.
        self.sessions.get_active_session(account, session, true).await.ok()?.mail_domain
    }
}
