//! The notice about unfinished jobs.

use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_web::views::{JobProgress, UnfinishedJob};

const JOBS_SHOWN_MAX: usize = 10;
/// The page is shown without the notice if the directory takes longer.
const TIMEOUT: Duration = Duration::from_secs(1);
const FORM_WAIT_MAX: Duration = Duration::from_secs(3);

/// When a form stops waiting for a change of many dates, and shows its progress instead.
pub(super) fn deadline() -> Instant {
    Instant::now() + FORM_WAIT_MAX
}

pub(super) async fn add_unfinished_jobs(visit: &mut Visit, caller: Caller) {
    let app = &visit.app;
    let shown = &mut visit.frame.jobs;
    let add = async {
        let jobs = app.jobs.list_jobs(caller).await.ok().filter(|jobs| !jobs.is_empty())?;
        let zone = app.ctx.organisation_time_zone(caller.organiser().ok()?.organisation().ok()?).await.ok()?;
        for job in jobs.iter().take(JOBS_SHOWN_MAX) {
            shown.push(UnfinishedJob {
                kind: job.kind,
                title: app.jobs.title_of(job).await,
                begun_at: moment(job.begun_at, zone.as_deref()),
                progress: job.progress.map(|it| JobProgress { done: it.done, total: it.total }),
            });
        }
        Some(())
    };
    let _ = tokio::time::timeout(TIMEOUT, add).await;
}
