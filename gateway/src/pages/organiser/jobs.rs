//! The notice about unfinished jobs.

use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_web::views::SerialisedView;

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
    let details = &mut visit.details;
    let add = async {
        let jobs = app.jobs.list_jobs(caller).await.ok().filter(|jobs| !jobs.is_empty())?;
        let zone = app.ctx.organisation_time_zone(caller.organiser().ok()?.organisation().ok()?).await.ok()?;
        let progress: Vec<_> = jobs.iter().take(JOBS_SHOWN_MAX).map(|job| job.progress).collect();
        details.run.job_progress = Some(SerialisedView::part(&progress));
        for job in jobs.iter().take(JOBS_SHOWN_MAX) {
            details.jobs.push((job.kind, app.jobs.title_of(job).await, moment(job.begun_at, zone.as_deref())));
        }
        Some(())
    };
    let _ = tokio::time::timeout(TIMEOUT, add).await;
}
