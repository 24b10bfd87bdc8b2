//! The hint on a sale's page that lists its entry requirements.

use super::visit::Visit;
use crate::http::problem::Problem;
use crate::http::session;
use crate::services::AppState;
use std::time::Duration;
use vestibule_engine::{Gate, GateView, QueueId, SaleAudience, ShowtimeId};
use vestibule_web::Words;
use vestibule_web::views::EntryRequirements;

/// After this timeout the page omits the hint. The requirements are still enforced when the buyer joins.
const TIMEOUT: Duration = Duration::from_millis(250);
/// Lifetime of the cookie that records the last entry gate that the browser passed: 30 days.
const PASSED_COOKIE_TTL_SECS: u64 = 30 * 24 * 60 * 60;

pub(crate) fn entry_path_of(id: ShowtimeId) -> String {
    format!("/showtimes/{id}/entry")
}

pub(crate) fn parse_admits(text: &str) -> Option<SaleAudience> {
    Some(match text {
        "anybody" => SaleAudience::Anybody,
        "confirmed" => SaleAudience::Confirmed,
        "invited" => SaleAudience::Invited,
        "shop" => SaleAudience::Shop,
        other => SaleAudience::Provider(other.strip_prefix("provider:")?.to_owned()),
    })
}

/// The value that [`parse_admits`] reads.
pub(crate) fn format_admits(admits: &SaleAudience) -> String {
    match admits {
        SaleAudience::Anybody => "anybody".to_owned(),
        SaleAudience::Confirmed => "confirmed".to_owned(),
        SaleAudience::Invited => "invited".to_owned(),
        SaleAudience::Shop => "shop".to_owned(),
        SaleAudience::Provider(name) => format!("provider:{name}"),
    }
}

/// Who may buy, as the organiser's forms call it.
pub(crate) fn describe_admits(visit: &Visit, gate: &Gate) -> String {
    let view = requirements_view(&visit.app, gate);
    Words::of(visit.language).say(&format!("eligibility-{}", view.admits), &[("provider", &view.provider)])
}

pub(crate) fn requirements_view(app: &AppState, gate: &Gate) -> EntryRequirements {
    let (admits, provider) = match &gate.admits {
        SaleAudience::Anybody => ("anybody", ""),
        SaleAudience::Confirmed => ("confirmed", ""),
        SaleAudience::Invited => ("invited", ""),
        SaleAudience::Provider(name) => {
            ("provider", app.sessions.providers().iter().find(|it| it.name == *name).map_or(&**name, |it| &it.label))
        }
        SaleAudience::Shop => ("shop", ""),
    };
    EntryRequirements { admits, provider: provider.to_owned(), needs_work: gate.needs_work }
}

impl Visit {
    /// Whether this browser's cookie says that it has passed the present gate.
    pub(crate) fn has_passed_gate(&self, id: QueueId, view: &GateView) -> bool {
        self.passed_gate.as_ref().is_some_and(|passed| *passed == format!("{id}.{}", view.version))
    }

    /// The sale's entry gate, unless this browser has already passed it or it cannot be read in time.
    pub(crate) async fn gate_to_pass(&self, id: ShowtimeId) -> Option<Gate> {
        let id = self.app.queue.queue_of(id).await.ok()?;
        let view = tokio::time::timeout(TIMEOUT, self.app.queue.get_gate(id.showtime(), false)).await.ok()?.ok()?;
        (!self.has_passed_gate(id, &view)).then_some(view.gate)
    }

    /// Records in a cookie that the visitor passed the gate. The cookie only hides the hint; it grants no access.
    pub(crate) async fn record_gate_passed(&mut self, id: ShowtimeId) -> Result<(), Problem> {
        let id = self.app.queue.queue_of(id).await?;
        let passed = format!("{id}.{}", self.app.queue.get_gate(id.showtime(), false).await?.version);
        self.add_cookie(session::set_cookie("passed", &passed, PASSED_COOKIE_TTL_SECS, &self.app.ctx.site())?);
        self.passed_gate = Some(passed);
        Ok(())
    }
}
