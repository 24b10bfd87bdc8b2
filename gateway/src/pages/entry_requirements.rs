//! What a sale asks of those who take part, as its page tells it.

use super::visit::Visit;
use crate::services::Desk;
use crate::http::problem::Problem;
use crate::http::session;
use std::time::Duration;
use vestibule_engine::{Admits, Gate, ShowtimeId};
use vestibule_web::views::Asks;

/// A page does without the hint rather than wait longer: whoever joins is asked anyway.
const PATIENCE: Duration = Duration::from_millis(250);
/// For how long a browser remembers the last gate that it has passed: 30 days.
const PASSED_SECS: u64 = 30 * 24 * 60 * 60;

pub(super) fn entry_path_of(id: ShowtimeId) -> String {
    format!("/showtimes/{id}/entry")
}

pub(super) fn asks(desk: &Desk, gate: &Gate) -> Asks {
    let (admits, provider) = match &gate.admits {
        Admits::Anybody => ("anybody", ""),
        Admits::Confirmed => ("confirmed", ""),
        Admits::Invited => ("invited", ""),
        Admits::Provider(name) => {
            ("provider", desk.people.providers().iter().find(|it| it.name == *name).map_or(&**name, |it| &it.label))
        }
        Admits::Shop => ("shop", ""),
    };
    Asks { admits, provider: provider.to_owned(), needs_work: gate.needs_work }
}

impl Visit {
    /// Has the page say what the sale asks, unless this browser has shown it.
    pub(super) async fn tell_asks(&mut self, id: ShowtimeId) {
        let Ok(Ok(view)) = tokio::time::timeout(PATIENCE, self.desk.see_gate(id, false)).await else { return };
        if view.gate != Gate::default() && self.passed != Some(format!("{id}.{}", view.version)) {
            self.details.asks = Some(asks(&self.desk, &view.gate));
        }
    }

    /// Remembers that for the hint. The cookie opens nothing.
    pub(super) async fn note_passed(&mut self, id: ShowtimeId) -> Result<(), Problem> {
        let passed = format!("{id}.{}", self.desk.see_gate(id, false).await?.version);
        self.keep(session::set_cookie("passed", &passed, PASSED_SECS, &self.desk.site())?);
        self.passed = Some(passed);
        Ok(())
    }
}
