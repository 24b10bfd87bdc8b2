//! What providers send by themselves. A notice only says which payment to ask about, so a forged, old or repeated one can
//! change nothing.

use super::payment_polling::Aim;
use super::provider_state::Prompt;
use super::state::Desk;
use crate::common::error::Fault;
use futures::stream::{self, StreamExt};
use vestibule_engine::{GroupId, OrderId, PaymentId, TransactionKind, TransactionState};
use vestibule_payments::{Account, Notice};

/// How many groups are asked at once.
const AT_ONCE: usize = 8;

impl Desk {
    /// Takes a notice for the account with this name. After an accident the provider sends it again.
    pub(crate) async fn take_notice(&self, name: &str, headers: &[(&str, &str)], body: &[u8]) -> Result<(), Fault> {
        let account = self.account_named(name).ok_or(Fault::NoSuchAccount)?;
        let notice = account.provider.notice(headers, body, self.clock.now());
        self.metrics.notice(name, notice.is_ok());
        match notice.map_err(Fault::BadNotice)? {
            Some(notice) => self.look_again(&account, notice).await,
            None => Ok(()),
        }
    }

    pub(super) async fn look_again(&self, account: &Account, notice: Notice) -> Result<(), Fault> {
        let Notice { reference, of_returns } = notice;
        // The account may take money for something else too.
        let Some((order, id)) = self.find_reference(&reference).await? else { return Ok(()) };
        if !self.providers.await_turn(order, Prompt::Notice { payment: id, of_returns }).await {
            return Ok(());
        }
        let (view, patience) = (self.money_of(order).await?, self.config.provider_patience());
        let payment = view.dealings.get(id).filter(|it| it.kind == TransactionKind::Payment && it.way == account.name);
        match payment.map(|payment| payment.state) {
            Some(TransactionState::Done) if of_returns => self.poll_returns(&view, (account, id), patience).await,
            Some(TransactionState::Done) | None => Ok(()),
            Some(_) => self.poll_payment(&view, id, Aim::Learn, patience).await.map(drop),
        }
    }

    /// The transaction with this reference. A group that does not answer matters only if no other has it.
    async fn find_reference(&self, reference: &str) -> Result<Option<(OrderId, PaymentId)>, Fault> {
        let groups = stream::iter(1..=self.mirror.group_count().await?);
        let answers = groups.map(|group| self.cluster.referenced(GroupId(group), vec![reference.to_owned()]));
        let (mut answers, mut nothing) = (answers.buffer_unordered(AT_ONCE), Ok(None));
        while let Some(answer) = answers.next().await {
            match answer.map(|found| found.into_iter().flatten().next()) {
                Ok(Some(found)) => return Ok(Some(found)),
                Ok(None) => {}
                Err(error) => nothing = Err(error.into()),
            }
        }
        nothing
    }
}
