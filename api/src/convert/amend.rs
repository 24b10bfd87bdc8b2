//! Conversions for [`bodies::amend`](crate::bodies::amend).

use crate::bodies::amend::{FailedRefundBody, JobBody, JobList, JobProgressBody, RepaymentBody};
use crate::time::Time;
use vestibule_engine::{RefundProgress, ShowtimeId, Timestamp};

impl RepaymentBody {
    pub fn new(repayment: &RefundProgress) -> Self {
        let &RefundProgress { waiting, under_way, failed, refunded, returned, outstanding, ref failures } = repayment;
        let failures = failures.iter().map(|&(id, due)| FailedRefundBody { order_id: id.into(), due: due.into() });
        let returned = returned.into();
        let outstanding = outstanding.into();
        Self { waiting, under_way, failed, refunded, returned, outstanding, failures: failures.collect() }
    }
}

impl JobList {
    /// Appends a job.
    pub fn add(&mut self, kind: &str, created_at: Timestamp, showtimes: &[ShowtimeId]) {
        self.items.push(JobBody {
            kind: kind.to_owned(),
            created_at: Time::from(created_at),
            showtime_ids: showtimes.iter().map(Into::into).collect(),
            progress: None,
        });
    }

    /// Sets the progress of the job that was appended last.
    pub fn set_progress(&mut self, done: usize, total: usize) {
        if let Some(job) = self.items.last_mut() {
            job.progress = Some(JobProgressBody { done, total });
        }
    }
}
