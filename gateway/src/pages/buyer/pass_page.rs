//! What the pages for sending, receiving and returning tickets share: authentication, redirects and rendering.

use super::orders::order_path;
use crate::cache::{CachedEvent, Showtime};
use crate::common::error::no_such_order;
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, PassAccess};
use axum::extract::{FromRequestParts, RawPathParams};
use axum::response::Response;
use http::StatusCode;
use http::request::Parts;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::pass_id::PassId;
use vestibule_notifications::links::received_pass_path;
use vestibule_web::views::{PASS_REFUSALS, Show};

/// A request from the holder of passes, who is identified by the path: an order, its ticket link, or a recipient's link.
pub(in crate::pages) struct HolderVisit {
    pub(super) visit: Visit,
    pub(super) access: PassAccess,
    /// The path of the page that shows the holder's tickets.
    pub(super) base: String,
    /// Why the holder's form was refused.
    pub(super) refusal: Option<&'static str>,
}

impl FromRequestParts<Arc<AppState>> for HolderVisit {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Problem> {
        let visit = Visit::from_request_parts(parts, app).await?;
        let params = RawPathParams::from_request_parts(parts, app).await.map_err(|_| no_such_order())?;
        let param = |name: &str| params.iter().find(|(other, _)| *other == name).map(|(_, value)| value);
        let (access, base) = if let Some(code) = param("code") {
            let access = with_retry(|| app.passes.access_by_link(code)).await?;
            (access, short_link(&code.replace(' ', "")))
        } else if let Some((pass, token)) = param("pass").zip(param("token")) {
            let pass: PassId = pass.parse().map_err(|()| no_such_order())?;
            let access = with_retry(|| app.passes.access_as_recipient(pass, token)).await?;
            (access, received_pass_path(pass.order, pass.line_id, token))
        } else {
            let id = param("order").and_then(|id| id.parse().ok()).ok_or_else(no_such_order)?;
            let caller = visit.require_caller()?;
            (with_retry(|| app.passes.access_as_buyer(caller, id)).await?, order_path(id))
        };
        Ok(Self { visit, access, base, refusal: None })
    }
}

impl HolderVisit {
    /// Redirects to the holder's tickets, with one of the `PASS_CONFIRMATIONS`.
    pub(super) fn confirm(self, done: &str, index: u64) -> Result<Response, Problem> {
        self.visit.redirect(&format!("{}?done={done}", self.base), Some((self.access.order().group(), index)), None)
    }

    /// Keeps a refusal for the page to explain, and returns the status. Other problems get an error page.
    pub(super) fn explain(&mut self, problem: Problem) -> Result<StatusCode, Problem> {
        let code = if problem.code() == Code::NoSuchPass { Code::PassNotValid } else { problem.code() };
        let Some(known) = PASS_REFUSALS
            .into_iter()
            .chain(["wheelchair_space_required", "transfers_not_allowed"])
            .find(|known| *known == code.as_str())
        else {
            return Err(problem);
        };
        self.refusal = Some(known);
        Ok(problem.status())
    }

    /// Adds the seller and the notification channels to the page, and returns its header.
    pub(super) async fn add_showtime(&mut self, showtime: &Showtime, cached_event: Option<&CachedEvent>) -> Show {
        self.visit.frame.channels = self.visit.app.notifications.cached_relay_capabilities(showtime.group()).await;
        self.visit.add_showtime(showtime, cached_event)
    }
}
