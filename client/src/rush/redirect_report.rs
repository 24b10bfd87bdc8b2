//! The results of a load test with redirect payments.

use super::RushReport;
use super::record::{OrderPayments, PaymentVisit};
use super::redirect::Departure;
use super::redirect::WebhookTiming;
use serde::Serialize;
use std::fmt;

/// The results of [`run_with_redirects`](super::run_with_redirects).
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct RedirectReport {
    /// The general statistics and all checks. Buyers who left the page without paying count as vanished.
    #[serde(flatten)]
    pub rush: RushReport,
    /// Redirect payment statistics. `None` if redirects were disabled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub redirects: Option<RedirectStats>,
}

/// Redirect payment statistics, as counts of orders.
#[derive(Debug, Clone, Copy, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RedirectStats {
    /// Orders that used a redirect payment.
    pub orders: u64,
    /// Orders whose first payment was declined.
    pub declined: u64,
    /// Orders whose buyer left the page without paying.
    pub walked_away: u64,
    /// Orders that the sandbox charged. All following counts are subsets of these.
    pub paid: u64,
    /// Orders that the bank confirmed after a delay.
    pub paid_later: u64,
    /// Orders paid in two tabs.
    pub two_tabs: u64,
    /// Orders whose buyer never returned.
    pub never_back: u64,
    /// Orders whose provider webhook was late.
    pub notices_late: u64,
    /// Orders whose provider webhook was duplicated.
    pub notices_twice: u64,
    /// Orders whose provider webhooks arrived out of order.
    pub notices_out_of_order: u64,
    /// Orders whose provider webhook was lost.
    pub notices_never: u64,
    /// Orders that received tickets.
    pub with_tickets: u64,
    /// Orders that were fully refunded.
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
            walked_away: count(&|visit| visit.departure == Some(Departure::BeforePaying)),
            paid: paid(&|_| true),
            paid_later: paid(&|visit| visit.behaviour.pays_later),
            two_tabs: paid(&|visit| visit.behaviour.has_two_tabs),
            never_back: paid(&|visit| visit.departure == Some(Departure::AfterPaying)),
            notices_late: notices(WebhookTiming::Late),
            notices_twice: notices(WebhookTiming::Twice),
            notices_out_of_order: notices(WebhookTiming::OutOfOrder),
            notices_never: notices(WebhookTiming::Never),
            with_tickets: paid(&|visit| visit.payments().is_some_and(|found| found.has_tickets)),
            went_back: paid(&|visit| visit.payments().is_some_and(OrderPayments::is_fully_refunded)),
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
            ("  webhook late", self.notices_late),
            ("  webhook duplicated", self.notices_twice),
            ("  webhook out of order", self.notices_out_of_order),
            ("  webhook lost", self.notices_never),
            ("  have tickets", self.with_tickets),
            ("  refunded", self.went_back),
        ];
        lines.iter().try_for_each(|(what, count)| writeln!(f, "  {what:<22}{count:>9}"))
    }
}
