//! Erases the payer, IBAN and text of unmatched credits. A credit has no email address, so it is found by its orders or its day.

use super::service::AccountService;
use crate::common::error::ServiceError;
use crate::services::context::credits::{line_id_of, load_open_credits};
use std::collections::BTreeSet;
use vestibule_engine::{
    CREDITS_BATCH_MAX, OrderId, OrganisationId, StaffCommand, Timestamp, UnmatchedCredit, order_part,
};

/// Erases the credits that name one of these orders, or of which a part was booked for one.
pub(super) async fn erase_credits_of_orders(
    accounts: &AccountService,
    organisation: OrganisationId,
    orders: &BTreeSet<OrderId>,
) -> Result<(), ServiceError> {
    if orders.is_empty() {
        return Ok(());
    }
    let mut credits = load_unerased(accounts, organisation).await?;
    if credits.is_empty() {
        return Ok(());
    }
    let mut references = BTreeSet::new();
    for &order in orders {
        if let Some(view) = accounts.ctx.cluster.order(order, order_part::Payments).await? {
            references.extend(view.payment_history.transactions.iter().map(|it| it.reference.clone()));
        }
    }
    credits.retain(|credit| {
        let line = line_id_of(credit.line);
        credit.orders.iter().any(|order| orders.contains(order))
            || references.iter().any(|reference| reference.starts_with(&line))
    });
    erase(accounts, organisation, &credits).await
}

/// Erases the credits that the bank booked more than `months` ago.
pub(super) async fn erase_expired_credits(
    accounts: &AccountService,
    organisation: OrganisationId,
    months: u16,
) -> Result<(), ServiceError> {
    let Some(first_kept) = day_before(accounts.ctx.clock.now(), months) else { return Ok(()) };
    let mut credits = load_unerased(accounts, organisation).await?;
    credits.retain(|credit| credit.day < first_kept);
    erase(accounts, organisation, &credits).await
}

/// The day in UTC that is `months` before `now`, in the form of [`UnmatchedCredit::day`].
fn day_before(now: Timestamp, months: u16) -> Option<u32> {
    let now = jiff::Timestamp::from_millisecond(now.0.try_into().ok()?).ok()?;
    let today = jiff::tz::Offset::UTC.to_datetime(now).date();
    let day = today.checked_sub(jiff::Span::new().try_months(months).ok()?).ok()?;
    u32::try_from(i32::from(day.year()) * 10_000 + i32::from(day.month()) * 100 + i32::from(day.day())).ok()
}

/// Closed credits have no personal data.
async fn load_unerased(
    accounts: &AccountService,
    organisation: OrganisationId,
) -> Result<Vec<UnmatchedCredit>, ServiceError> {
    let mut credits = load_open_credits(&accounts.ctx, organisation).await?;
    credits.retain(|credit| !credit.is_erased);
    Ok(credits)
}

async fn erase(
    accounts: &AccountService,
    organisation: OrganisationId,
    credits: &[UnmatchedCredit],
) -> Result<(), ServiceError> {
    for batch in credits.chunks(CREDITS_BATCH_MAX) {
        let lines = batch.iter().map(|credit| credit.line).collect();
        accounts.sessions.send_staff_command(StaffCommand::EraseCredits(organisation, lines)).await?;
    }
    Ok(())
}
