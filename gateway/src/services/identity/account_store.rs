//! What the use cases about people share.

use crate::services::state::AppState;
use crate::common::error::{ServiceError, unexpected};
use crate::common::idempotency::IdempotencyKey;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use futures::{StreamExt, stream};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Account, AccountChange, AddressKey, AddressStep, Denial, GroupId, Outcome, PeopleAnswer, PeopleCommand,
    PeopleQuery, Refusal, RequestId, StaffCommand, Timestamp, UserId, codec, fingerprint,
};

/// How many groups are asked at once.
const GROUP_CONCURRENCY: usize = 16;

/// Numbers as the text of a token.
pub(super) fn encode_token(parts: &[u128]) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(parts.iter().flat_map(|part| part.to_be_bytes()).collect::<Vec<_>>())
}

/// The numbers in such a text.
pub(super) fn decode_token<const N: usize>(text: &str) -> Option<[u128; N]> {
    let bytes =
        BASE64_URL_SAFE_NO_PAD.decode(Some(text).filter(|text| text.len() == (16 * N * 4).div_ceil(3))?).ok()?;
    bytes.as_chunks().0.iter().map(|part| u128::from_be_bytes(*part)).collect::<Vec<_>>().try_into().ok()
}

/// How a secret is stored.
pub(super) fn hash_secret(secret: u128) -> u128 {
    fingerprint(&[&secret.to_be_bytes()])
}

/// The account and the stored secret of a mailed link.
pub(super) fn parse_link_token(token: &str) -> Result<(UserId, u128), ServiceError> {
    decode_token(token).map(|[user, secret]| (UserId(user), hash_secret(secret))).ok_or(ServiceError::SignInLinkExpired)
}

/// The number in an outcome.
pub(super) fn extract_number(outcome: Outcome) -> Result<u64, ServiceError> {
    if let Outcome::Stored { version } = outcome { Ok(version) } else { Err(unexpected(&outcome)) }
}

pub(super) fn is_refusal(error: &ServiceError, wanted: impl Into<Refusal>) -> bool {
    matches!(error, ServiceError::Refused { refusal, .. } if *refusal == wanted.into())
}

impl AppState {
    /// Sends a command. These commands can be repeated as they are, so most get a fresh request id.
    pub(super) async fn send_identity_command(&self, group: GroupId, command: PeopleCommand) -> Result<Outcome, ServiceError> {
        // Under another id, a sign-in that is repeated late would begin a session again that has ended.
        let is_sign_in = matches!(command, PeopleCommand::Change(_, AccountChange::SignIn(..)));
        let request = if is_sign_in { fingerprint(&[&codec::encode(&command)]) } else { self.ids.draw() };
        self.cluster.people(group, RequestId(request), command).await.map_err(|error| match ServiceError::from(error) {
            ServiceError::Refused { refusal: Refusal::Denied(Denial::TooOften(at)), .. } => {
                ServiceError::Throttled((at - self.clock.now()).0.div_ceil(1_000).clamp(1, 3_600) as u32)
            }
            ServiceError::Refused { refusal: Refusal::QueueFull, .. } => {
                ServiceError::Unavailable("the nodes have too little memory for more people".into())
            }
            service_error => service_error,
        })
    }

    pub(super) async fn send_staff_command(&self, command: StaffCommand) -> Result<Outcome, ServiceError> {
        Ok(self.cluster.staff(RequestId(self.ids.draw()), command).await?)
    }

    pub(super) async fn change_account(&self, user: UserId, change: AccountChange) -> Result<Outcome, ServiceError> {
        let changed =
            self.send_identity_command(user.home().ok_or(Refusal::NoSuchUser)?, PeopleCommand::Change(user, change)).await;
        changed
            .map_err(|error| if is_refusal(&error, Refusal::NoSuchUser) { Denial::SessionOver.into() } else { error })
    }

    /// An account as of now. The id may be anything that somebody has sent.
    pub(super) async fn read_account(&self, user: UserId) -> Result<Option<Box<Account>>, ServiceError> {
        let groups = self.cluster.account_groups().await?;
        if user.home().is_none_or(|home| home.0 > groups) {
            return Ok(None);
        }
        Ok(self.cluster.account(user, Consistency::Linearizable).await?)
    }

    /// The home of an address. The first call ever fixes how many groups keep accounts.
    pub(super) async fn address_home_group(&self, key: AddressKey) -> Result<GroupId, ServiceError> {
        Ok(key.home(match self.cluster.account_groups().await? {
            0 => extract_number(self.send_staff_command(StaffCommand::FixAccountGroups).await?)? as u32,
            groups => groups,
        }))
    }

    pub(super) async fn send_address_step(&self, key: AddressKey, step: AddressStep) -> Result<Outcome, ServiceError> {
        self.send_identity_command(self.address_home_group(key).await?, PeopleCommand::Address(key, step)).await
    }

    /// The account that has an address. A claim that a crash has left behind is ended.
    pub(super) async fn find_address_owner(&self, key: AddressKey) -> Result<Option<(UserId, Box<Account>)>, ServiceError> {
        let record = self.cluster.address(key).await?;
        // The claim is judged before the account is read, so that none can be used in between.
        let is_old = record.has_old_claim(self.clock.now());
        let owner = self.cluster.owner(key, &record).await?;
        if let Some((user, at)) = record.owner.filter(|_| is_old && owner.is_none()) {
            self.send_address_step(key, AddressStep::Release(user, at)).await?;
        }
        Ok(owner)
    }

    /// Keeps an address for an account, and gives the time of the claim.
    pub(super) async fn claim_address(&self, key: AddressKey, user: UserId) -> Result<Timestamp, ServiceError> {
        self.find_address_owner(key).await?;
        Ok(Timestamp(extract_number(self.send_address_step(key, AddressStep::Claim(user)).await?)?))
    }

    /// Frees an address that an account has given up. If that fails, it ends as a claim does.
    pub(super) async fn release_address(&self, key: AddressKey, user: UserId) {
        if let Ok(record) = self.cluster.address(key).await
            && let Some((_, at)) = record.owner.filter(|(owner, _)| *owner == user)
            && matches!(self.cluster.owner(key, &record).await, Ok(None))
        {
            let _ = self.send_address_step(key, AddressStep::Release(user, at)).await;
        }
    }

    /// Two secrets. With an idempotency key they follow from it and from the parts, so that a retry gets the same.
    pub(super) async fn derive_secrets(&self, key: &IdempotencyKey, parts: &[&[u8]]) -> Result<[u128; 2], ServiceError> {
        let Ok(key) = key.required() else { return Ok([self.ids.draw(), self.ids.draw()]) };
        let bytes = self.tokens.derive(&[&[key.as_bytes()], parts].concat()).await?;
        Ok([0, 1].map(|half| u128::from_be_bytes(bytes.as_chunks().0[half])))
    }

    /// Asks all shards. Gives the answers, and whether there is one of each.
    pub(super) async fn query_identity_shards(
        &self,
        query: &PeopleQuery,
        consistency: Consistency,
    ) -> Result<(Vec<(GroupId, PeopleAnswer)>, bool), ServiceError> {
        let ask = |group| async move {
            Some((group, self.cluster.ask_people(group, query.clone(), consistency).await.ok()?))
        };
        let answers: Vec<_> =
            stream::iter(self.all_groups().await?).map(ask).buffer_unordered(GROUP_CONCURRENCY).collect().await;
        let is_complete = answers.iter().all(Option::is_some);
        Ok((answers.into_iter().flatten().collect(), is_complete))
    }
}
