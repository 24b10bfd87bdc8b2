//! Authorises and audits the money that staff pay out, waive or give away, whichever route they use.

use super::service::PaymentService;
use crate::cache::Showtime;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::check_line;
use crate::tokens::Caller;
use vestibule_api::rights::Scope;
use vestibule_engine::{
    CounterAccount, CounterEntry, CounterMethod, MEMO_LEN_MAX, Money, OrderId, Tender, TransactionKind,
    TransactionState, order_part,
};
use vestibule_web::{minor_digits, round_cash_after};

/// The profile field with an organisation's limit for clerks, in whole currency units.
pub(crate) const COUNTER_LIMIT_FIELD: &str = "counterLimit";
/// The profile field with an organisation's limit on the reductions that clerks give, in whole currency units.
pub(crate) const REDUCTION_LIMIT_FIELD: &str = "reductionLimit";
pub(in crate::services) const OVER_REDUCTION_LIMIT: &str =
    "the order's reductions by ticket types and promo codes would exceed the limit for the box office";
/// The default limit, in tickets at the showtime's highest price.
const DEFAULT_LIMIT_TICKETS: i64 = 4;
pub(in crate::services) const OVER_LIMIT: &str =
    "the order's payouts, waivers and free tickets would exceed the limit for the box office";

/// What one command costs the organisation, in minor units.
#[derive(Debug, Default)]
pub(in crate::services) struct Outflow<'a> {
    /// `None` for a new order.
    pub(in crate::services) order: Option<OrderId>,
    pub(in crate::services) refunded: Option<Money>,
    /// Whether the refund was already due, and so was authorised earlier.
    pub(in crate::services) was_due: bool,
    /// How the refund is paid out at the counter.
    pub(in crate::services) tender: Option<Tender>,
    pub(in crate::services) given_away: i64,
    /// The part of a waived difference that the customer would have got back.
    pub(in crate::services) retained: i64,
    pub(in crate::services) reason: &'a str,
}

/// The amount that changes hands in cash for a new order, if the currency's smallest coin makes it differ.
pub(crate) fn rounded_for_cash(money: Money) -> Option<Money> {
    rounded_for_cash_after(0, money)
}

/// Like [`rounded_for_cash`], for an order that has brought in the cash `before`.
pub(crate) fn rounded_for_cash_after(before: i64, money: Money) -> Option<Money> {
    let amount = round_cash_after(before, money.amount, &money.currency.to_string());
    (amount != money.amount).then_some(Money { amount, ..money })
}

/// The money that changed hands for a counter entry.
pub(crate) fn handed_over(entry: &CounterEntry, account: &CounterAccount) -> Money {
    if entry.method != CounterMethod::Tender(Tender::Cash) {
        return entry.amount;
    }
    rounded_for_cash_after(account.details_of(entry).cash_before, entry.amount).unwrap_or(entry.amount)
}

/// One of an organisation's limits for clerks, in minor units of the showtime's currency.
async fn stored_limit(
    payments: &PaymentService,
    showtime: &Showtime,
    field: &str,
) -> Result<Option<i64>, ServiceError> {
    let stored = payments.ctx.organisation_profile_field(showtime.info.organisation, field).await?;
    let unit = 10_i64.pow(minor_digits(&showtime.info.currency.to_string()));
    Ok(stored.and_then(|it| it.parse::<u32>().ok()).map(|units| i64::from(units) * unit))
}

/// The most that ticket types and a promo code may take off one order of this caller, if there is a limit.
pub(in crate::services) async fn reduction_limit(
    payments: &PaymentService,
    caller: Caller,
    showtime: &Showtime,
) -> Result<Option<i64>, ServiceError> {
    if caller.require_scope(Scope::Money).is_ok() {
        return Ok(None);
    }
    stored_limit(payments, showtime, REDUCTION_LIMIT_FIELD).await
}

/// The most that a clerk may pay out, waive or give away for one order, in minor units.
pub(in crate::services) async fn counter_limit(
    payments: &PaymentService,
    showtime: &Showtime,
) -> Result<i64, ServiceError> {
    let stored = stored_limit(payments, showtime, COUNTER_LIMIT_FIELD).await?;
    let highest_price = showtime.terms().prices.iter().map(|it| it.amount).max().unwrap_or(0);
    Ok(stored.unwrap_or(DEFAULT_LIMIT_TICKETS * highest_price))
}

impl Outflow<'_> {
    /// Notes the amounts and the reason in the request's audit log entry, and checks that the caller may decide them.
    pub(in crate::services) async fn authorise(
        &self,
        payments: &PaymentService,
        caller: Caller,
        showtime: &Showtime,
    ) -> Result<(), ServiceError> {
        check_line("reason", self.reason)?;
        if self.reason.chars().count() > MEMO_LEN_MAX {
            return Err(out_of_bounds("reason", format!("must have at most {MEMO_LEN_MAX} characters")));
        }
        let ctx = &payments.ctx;
        let currency = showtime.info.currency;
        let refunded = self.refunded.map_or(0, |it| it.amount.max(0));
        let given_away = self.given_away;
        for (field, money) in [
            ("refund", self.refunded),
            ("given-away", Some(Money { amount: given_away, currency })),
            ("retained", Some(Money { amount: self.retained, currency })),
        ] {
            money.into_iter().filter(|it| it.amount > 0).for_each(|it| audit_notes::amount(field, it));
        }
        audit_notes::reason(self.reason);
        if (refunded, given_away, self.retained) == (0, 0, 0) || caller.require_scope(Scope::Money).is_ok() {
            return Ok(());
        }

        let require = |is_allowed: bool, why| if is_allowed { Ok(()) } else { Err(ServiceError::NeedsMoneyScope(why)) };
        let account = match self.order {
            Some(order) => ctx.cluster.order(order, order_part::Account).await?,
            None => None,
        };
        if refunded > 0 {
            require(
                ctx.clock.now() < showtime.starts_at() || showtime.terms().cancellation.is_some(),
                "the performance has started, and money would be paid back",
            )?;
            require(account.as_ref().is_none_or(|it| it.shortfall.amount == 0), "the order owes a shortfall")?;
            // The customer has left without that money, so the clerk could keep it unnoticed.
            let is_retained = !self.was_due && account.as_ref().is_some_and(|it| !it.retained.is_empty());
            require(!is_retained, "the customer waived a difference of this order, and money would be paid back")?;
        }
        if let (Some(order), Some(tender), 1..) = (self.order, self.tender, refunded) {
            let all = payments.get_order_transactions(order).await?.payment_history.transactions;
            let moved = all
                .iter()
                .filter(|it| it.payment_method == tender.payment_method() && it.state == TransactionState::Done);
            let taken: i64 = moved
                .map(|it| if it.kind == TransactionKind::Payment { it.amount.amount } else { -it.amount.amount })
                .sum();
            require(refunded <= taken, "the order was paid with another payment method")?;
        }
        // A clerk can open the ticket link, so a return through it does not count as authorised.
        let (earlier, returned) = account.map_or((0, 0), |it| (it.counter_outflow(), it.returned));
        if self.was_due && returned == 0 {
            return Ok(());
        }
        // The limit covers the whole order, so that several small steps cannot exceed it.
        let own = [if self.was_due { 0 } else { refunded }, given_away, self.retained];
        require(
            own.into_iter().fold(earlier, i64::saturating_add) <= counter_limit(payments, showtime).await?,
            OVER_LIMIT,
        )
    }
}
