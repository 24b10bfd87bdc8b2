//! The results of a rush in which buyers may pay on the provider's page.

use super::RushReport;
use super::record::{OrderPayments, PaymentVisit};
use super::redirect::Departure;
use crate::SandboxNotices;
use serde::Serialize;
use std::fmt;

/// The results of [`run_with_redirects`](super::run_with_redirects).
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct RedirectReport {
    /// The figures of every rush, and all checks. Who left the page unpaid counts as vanished there.
    #[serde(flatten)]
    pub rush: RushReport,
    /// What happened on the page; `None` if nobody was to go there.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub redirects: Option<RedirectStats>,
}

/// What happened on the provider's page, in numbers of orders.
#[derive(Debug, Clone, Copy, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RedirectStats {
    /// Were to be paid on the page.
    pub orders: u64,
    /// Were declined there at first.
    pub declined: u64,
    /// Their buyers left the page without paying.
    pub walked_away: u64,
    /// The sandbox took their money. All that follow are among these.
    pub paid: u64,
    /// Their bank answered later.
    pub paid_later: u64,
    /// Their buyers paid in two tabs.
    pub two_tabs: u64,
    /// Their buyers did not come back.
    pub never_back: u64,
    /// Their notice came late.
    pub notices_late: u64,
    /// Their notice came twice.
    pub notices_twice: u64,
    /// Their notices came out of order.
    pub notices_out_of_order: u64,
    /// Their notice never came.
    pub notices_never: u64,
    /// They have their tickets.
    pub with_tickets: u64,
    /// Their money went back.
    pub went_back: u64,
}

impl RedirectStats {
    pub(super) fn new(visits: &[PaymentVisit]) -> Self {
        let count = |is: &dyn Fn(&PaymentVisit) -> bool| visits.iter().filter(|visit| is(visit)).count() as u64;
        let paid = |is: &dyn Fn(&PaymentVisit) -> bool| count(&|visit| !visit.paid.is_empty() && is(visit));
        let notices = |notices| paid(&|visit| visit.behaviour.webhooks == notices);
        Self {
            orders: visits.len() as u64,
            declined: count(&|visit| visit.declined),
            walked_away: count(&|visit| visit.walked == Some(Departure::BeforePaying)),
            paid: paid(&|_| true),
            paid_later: paid(&|visit| visit.behaviour.pays_later),
            two_tabs: paid(&|visit| visit.behaviour.has_two_tabs),
            never_back: paid(&|visit| visit.walked == Some(Departure::AfterPaying)),
            notices_late: notices(SandboxNotices::Late),
            notices_twice: notices(SandboxNotices::Twice),
            notices_out_of_order: notices(SandboxNotices::OutOfOrder),
            notices_never: notices(SandboxNotices::Never),
            with_tickets: paid(&|visit| visit.money().is_some_and(|found| found.has_tickets)),
            went_back: paid(&|visit| visit.money().is_some_and(OrderPayments::is_fully_refunded)),
        }
    }
}

impl fmt::Display for RedirectReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.rush.write_stats(f)?;
        if let Some(stats) = &self.redirects {
            writeln!(f, "{stats}")?;
        }
        self.rush.write_checks(f)
    }
}

impl fmt::Display for RedirectStats {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines = [
            ("orders by redirect", self.orders),
            ("declined at first", self.declined),
            ("walked away unpaid", self.walked_away),
            ("paid on the page", self.paid),
            ("  bank answered later", self.paid_later),
            ("  in two tabs", self.two_tabs),
            ("  never came back", self.never_back),
            ("  notice late", self.notices_late),
            ("  notice twice", self.notices_twice),
            ("  notice out of order", self.notices_out_of_order),
            ("  no notice", self.notices_never),
            ("  have tickets", self.with_tickets),
            ("  money went back", self.went_back),
        ];
        lines.iter().try_for_each(|(what, count)| writeln!(f, "  {what:<22}{count:>9}"))
    }
}
