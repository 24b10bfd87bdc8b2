//! Helpers shared by the identity services: account storage, address claims and token encoding.

use super::service::SessionService;
use crate::common::error::{ServiceError, unexpected};
use crate::common::idempotency::IdempotencyKey;
use crate::common::secret::RawSecret;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use futures::future::BoxFuture;
use futures::{StreamExt, stream};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Account, AccountChange, AccountDetails, AddressKey, AddressStep, Denial, Fingerprint, GetAccountDetails, GroupId,
    IdentityCommand, InGroup, Outcome, Refusal, RequestId, StaffCommand, Timestamp, TypedQuery, UserId, codec,
    fingerprint,
};

const GROUP_CONCURRENCY: usize = 16;

/// The responses to a query that was sent to all shards.
pub(in crate::services) struct ShardResponses<T> {
    pub(in crate::services) answers: Vec<(GroupId, T)>,
    /// Whether every shard responded.
    pub(in crate::services) is_complete: bool,
}

/// Encodes numbers as a base64url token.
pub(in crate::services) fn encode_token(parts: &[u128]) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(parts.iter().flat_map(|part| part.to_be_bytes()).collect::<Vec<_>>())
}

/// The inverse of [`encode_token`].
pub(in crate::services) fn decode_token<const N: usize>(text: &str) -> Option<[u128; N]> {
    let bytes =
        BASE64_URL_SAFE_NO_PAD.decode(Some(text).filter(|text| text.len() == (16 * N * 4).div_ceil(3))?).ok()?;
    bytes.as_chunks().0.iter().map(|part| u128::from_be_bytes(*part)).collect::<Vec<_>>().try_into().ok()
}

/// Returns the account id and hashed secret of an emailed link.
pub(in crate::services) fn parse_link_token(token: &str) -> Result<(UserId, Fingerprint), ServiceError> {
    decode_token(token)
        .map(|[user, secret]| (UserId(user), RawSecret::new(secret).fingerprint()))
        .ok_or(ServiceError::SignInLinkExpired)
}

/// Extracts the value of [`Outcome::Stored`].
pub(in crate::services) fn extract_number(outcome: Outcome) -> Result<u64, ServiceError> {
    if let Outcome::Stored { version } = outcome { Ok(version) } else { Err(unexpected(&outcome)) }
}

pub(in crate::services) fn is_refusal(error: &ServiceError, wanted: impl Into<Refusal>) -> bool {
    matches!(error, ServiceError::Refused { refusal, .. } if *refusal == wanted.into())
}

impl SessionService {
    /// Sends an identity command. These commands are idempotent, so most get a random request id.
    pub(in crate::services) fn send_identity_command(
        &self,
        group: GroupId,
        command: IdentityCommand,
    ) -> BoxFuture<'_, Result<Outcome, ServiceError>> {
        Box::pin(async move {
            // With a new request id, a late retry of a sign-in would revive a session that has ended.
            let is_sign_in = matches!(command, IdentityCommand::Change(_, AccountChange::SignIn(..)));
            let request = if is_sign_in { fingerprint(&[&codec::encode(&command)]) } else { self.ctx.ids.draw() };
            self.ctx.cluster.identity(group, RequestId(request), command).await.map_err(
                |error| match ServiceError::from(error) {
                    ServiceError::Refused { refusal: Refusal::Denied(Denial::TooOften(at)), .. } => {
                        ServiceError::Throttled((at - self.ctx.clock.now()).0.div_ceil(1_000).clamp(1, 3_600) as u32)
                    }
                    ServiceError::Refused { refusal: Refusal::QueueFull, .. } => {
                        ServiceError::Unavailable("the nodes do not have enough memory for more users".into())
                    }
                    service_error => service_error,
                },
            )
        })
    }

    pub(in crate::services) async fn send_staff_command(&self, command: StaffCommand) -> Result<Outcome, ServiceError> {
        Ok(self.ctx.cluster.staff(RequestId(self.ctx.ids.draw()), command).await?)
    }

    pub(in crate::services) async fn change_account(
        &self,
        user: UserId,
        change: AccountChange,
    ) -> Result<Outcome, ServiceError> {
        let changed = self
            .send_identity_command(user.home().ok_or(Refusal::NoSuchUser)?, IdentityCommand::Change(user, change))
            .await;
        changed
            .map_err(|error| if is_refusal(&error, Refusal::NoSuchUser) { Denial::SessionOver.into() } else { error })
    }

    /// Reads an account linearizably. The id may be untrusted input.
    pub(in crate::services) fn read_account(
        &self,
        user: UserId,
    ) -> BoxFuture<'_, Result<Option<Box<Account>>, ServiceError>> {
        Box::pin(async move {
            let groups = self.ctx.cluster.account_groups().await?;
            if user.home().is_none_or(|home| home.0 > groups) {
                return Ok(None);
            }
            Ok(self.ctx.cluster.account(user, Consistency::Linearizable).await?)
        })
    }

    /// The credential ids and former addresses of an existing account.
    pub(in crate::services) async fn read_account_details(&self, user: UserId) -> Result<AccountDetails, ServiceError> {
        let home = user.home().ok_or(Refusal::NoSuchUser)?;
        Ok(self.ctx.cluster.read(InGroup(home, GetAccountDetails(user))).await?)
    }

    /// The group that stores an address. The first call in a cluster permanently fixes the number of account groups.
    pub(in crate::services) async fn address_home_group(&self, key: AddressKey) -> Result<GroupId, ServiceError> {
        Ok(key.home(match self.ctx.cluster.account_groups().await? {
            0 => extract_number(self.send_staff_command(StaffCommand::FixAccountGroups).await?)? as u32,
            groups => groups,
        }))
    }

    pub(in crate::services) async fn send_address_step(
        &self,
        key: AddressKey,
        step: AddressStep,
    ) -> Result<Outcome, ServiceError> {
        self.send_identity_command(self.address_home_group(key).await?, IdentityCommand::Address(key, step)).await
    }

    /// The account that owns an address. Also releases a stale claim left by a crash.
    pub(in crate::services) async fn find_address_owner(
        &self,
        key: AddressKey,
    ) -> Result<Option<(UserId, Box<Account>)>, ServiceError> {
        let record = self.ctx.cluster.address(key).await?;
        // Check the claim's age before reading the account, so that the claim cannot be used in between.
        let is_old = record.has_old_claim(self.ctx.clock.now());
        let owner = self.ctx.cluster.owner(key, &record).await?;
        if let Some((user, at)) = record.owner.filter(|_| is_old && owner.is_none()) {
            self.send_address_step(key, AddressStep::Release(user, at)).await?;
        }
        Ok(owner)
    }

    /// Reserves an address for an account and returns the time of the claim.
    pub(in crate::services) async fn claim_address(
        &self,
        key: AddressKey,
        user: UserId,
    ) -> Result<Timestamp, ServiceError> {
        self.find_address_owner(key).await?;
        Ok(Timestamp(extract_number(self.send_address_step(key, AddressStep::Claim(user)).await?)?))
    }

    /// Releases an address that an account no longer uses. On failure, the address expires like a stale claim.
    pub(in crate::services) async fn release_address(&self, key: AddressKey, user: UserId) {
        if let Ok(record) = self.ctx.cluster.address(key).await
            && let Some((_, at)) = record.owner.filter(|(owner, _)| *owner == user)
            && matches!(self.ctx.cluster.owner(key, &record).await, Ok(None))
        {
            let _ = self.send_address_step(key, AddressStep::Release(user, at)).await;
        }
    }

    /// Returns two secrets. With an idempotency key they are derived from the key and `parts`, so that a retry gets the
    /// same ones. Otherwise they are random.
    pub(in crate::services) async fn derive_secrets(
        &self,
        key: &IdempotencyKey,
        parts: &[&[u8]],
    ) -> Result<[RawSecret; 2], ServiceError> {
        let Ok(key) = key.required() else { return Ok([self.ctx.ids.draw(), self.ctx.ids.draw()].map(RawSecret::new)) };
        let bytes = self.ctx.tokens.derive(&[&[key.as_bytes()], parts].concat()).await?;
        Ok([0, 1].map(|half| RawSecret::new(u128::from_be_bytes(bytes.as_chunks().0[half]))))
    }

    /// Queries all shards, skipping those that fail.
    pub(in crate::services) async fn query_identity_shards<Q: TypedQuery + Clone + Sync>(
        &self,
        query: Q,
        consistency: Consistency,
    ) -> Result<ShardResponses<Q::Answer>, ServiceError> {
        let query = &query;
        let request = |group| async move {
            Some((group, self.ctx.cluster.ask(InGroup(group, query.clone()), consistency).await.ok()?))
        };
        let answers: Vec<_> =
            stream::iter(self.ctx.all_groups().await?).map(request).buffer_unordered(GROUP_CONCURRENCY).collect().await;
        let is_complete = answers.iter().all(Option::is_some);
        Ok(ShardResponses { answers: answers.into_iter().flatten().collect(), is_complete })
    }
}
