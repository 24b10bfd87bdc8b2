//! What the use cases about people share.

use crate::services::state::Desk;
use crate::common::error::{Fault, unexpected};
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
const GROUPS_AT_ONCE: usize = 16;

/// Numbers as the text of a token.
pub(super) fn write_token(parts: &[u128]) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(parts.iter().flat_map(|part| part.to_be_bytes()).collect::<Vec<_>>())
}

/// The numbers in such a text.
pub(super) fn read_token<const N: usize>(text: &str) -> Option<[u128; N]> {
    let bytes =
        BASE64_URL_SAFE_NO_PAD.decode(Some(text).filter(|text| text.len() == (16 * N * 4).div_ceil(3))?).ok()?;
    bytes.as_chunks().0.iter().map(|part| u128::from_be_bytes(*part)).collect::<Vec<_>>().try_into().ok()
}

/// How a secret is stored.
pub(super) fn stored(secret: u128) -> u128 {
    fingerprint(&[&secret.to_be_bytes()])
}

/// The account and the stored secret of a mailed link.
pub(super) fn read_link(token: &str) -> Result<(UserId, u128), Fault> {
    read_token(token).map(|[user, secret]| (UserId(user), stored(secret))).ok_or(Fault::SignInOver)
}

/// The number in an outcome.
pub(super) fn number(outcome: Outcome) -> Result<u64, Fault> {
    if let Outcome::Stored { version } = outcome { Ok(version) } else { Err(unexpected(&outcome)) }
}

pub(super) fn is_refusal(fault: &Fault, wanted: impl Into<Refusal>) -> bool {
    matches!(fault, Fault::Refused { refusal, .. } if *refusal == wanted.into())
}

impl Desk {
    /// Sends a command. These commands can be repeated as they are, so most get a fresh request id.
    pub(super) async fn send_people(&self, group: GroupId, command: PeopleCommand) -> Result<Outcome, Fault> {
        // Under another id, a sign-in that is repeated late would begin a session again that has ended.
        let is_sign_in = matches!(command, PeopleCommand::Change(_, AccountChange::SignIn(..)));
        let request = if is_sign_in { fingerprint(&[&codec::encode(&command)]) } else { self.ids.draw() };
        self.cluster.people(group, RequestId(request), command).await.map_err(|error| match Fault::from(error) {
            Fault::Refused { refusal: Refusal::Denied(Denial::TooOften(at)), .. } => {
                Fault::TooOften((at - self.clock.now()).0.div_ceil(1_000).clamp(1, 3_600) as u32)
            }
            Fault::Refused { refusal: Refusal::QueueFull, .. } => {
                Fault::Unavailable("the nodes have too little memory for more people".into())
            }
            fault => fault,
        })
    }

    pub(super) async fn send_staff(&self, command: StaffCommand) -> Result<Outcome, Fault> {
        Ok(self.cluster.staff(RequestId(self.ids.draw()), command).await?)
    }

    pub(super) async fn change_account(&self, user: UserId, change: AccountChange) -> Result<Outcome, Fault> {
        let changed =
            self.send_people(user.home().ok_or(Refusal::NoSuchUser)?, PeopleCommand::Change(user, change)).await;
        changed
            .map_err(|fault| if is_refusal(&fault, Refusal::NoSuchUser) { Denial::SessionOver.into() } else { fault })
    }

    /// An account as of now. The id may be anything that somebody has sent.
    pub(super) async fn read_account(&self, user: UserId) -> Result<Option<Box<Account>>, Fault> {
        let groups = self.cluster.account_groups().await?;
        if user.home().is_none_or(|home| home.0 > groups) {
            return Ok(None);
        }
        Ok(self.cluster.account(user, Consistency::Linearizable).await?)
    }

    /// The home of an address. The first call ever fixes how many groups keep accounts.
    pub(super) async fn home_of(&self, key: AddressKey) -> Result<GroupId, Fault> {
        Ok(key.home(match self.cluster.account_groups().await? {
            0 => number(self.send_staff(StaffCommand::FixAccountGroups).await?)? as u32,
            groups => groups,
        }))
    }

    pub(super) async fn step(&self, key: AddressKey, step: AddressStep) -> Result<Outcome, Fault> {
        self.send_people(self.home_of(key).await?, PeopleCommand::Address(key, step)).await
    }

    /// The account that has an address. A claim that a crash has left behind is ended.
    pub(super) async fn owner_of(&self, key: AddressKey) -> Result<Option<(UserId, Box<Account>)>, Fault> {
        let record = self.cluster.address(key).await?;
        // The claim is judged before the account is read, so that none can be used in between.
        let is_old = record.has_old_claim(self.clock.now());
        let owner = self.cluster.owner(key, &record).await?;
        if let Some((user, at)) = record.owner.filter(|_| is_old && owner.is_none()) {
            self.step(key, AddressStep::Release(user, at)).await?;
        }
        Ok(owner)
    }

    /// Keeps an address for an account, and gives the time of the claim.
    pub(super) async fn claim_address(&self, key: AddressKey, user: UserId) -> Result<Timestamp, Fault> {
        self.owner_of(key).await?;
        Ok(Timestamp(number(self.step(key, AddressStep::Claim(user)).await?)?))
    }

    /// Frees an address that an account has given up. If that fails, it ends as a claim does.
    pub(super) async fn release_address(&self, key: AddressKey, user: UserId) {
        if let Ok(record) = self.cluster.address(key).await
            && let Some((_, at)) = record.owner.filter(|(owner, _)| *owner == user)
            && matches!(self.cluster.owner(key, &record).await, Ok(None))
        {
            let _ = self.step(key, AddressStep::Release(user, at)).await;
        }
    }

    /// Two secrets. With an idempotency key they follow from it and from the parts, so that a retry gets the same.
    pub(super) async fn secrets(&self, key: &IdempotencyKey, parts: &[&[u8]]) -> Result<[u128; 2], Fault> {
        let Ok(key) = key.required() else { return Ok([self.ids.draw(), self.ids.draw()]) };
        let bytes = self.tokens.derive(&[&[key.as_bytes()], parts].concat()).await?;
        Ok([0, 1].map(|half| u128::from_be_bytes(bytes.as_chunks().0[half])))
    }

    /// Asks all shards. Gives the answers, and whether there is one of each.
    pub(super) async fn ask_all(
        &self,
        query: &PeopleQuery,
        consistency: Consistency,
    ) -> Result<(Vec<(GroupId, PeopleAnswer)>, bool), Fault> {
        let ask = |group| async move {
            Some((group, self.cluster.ask_people(group, query.clone(), consistency).await.ok()?))
        };
        let answers: Vec<_> =
            stream::iter(self.all_groups().await?).map(ask).buffer_unordered(GROUPS_AT_ONCE).collect().await;
        let is_complete = answers.iter().all(Option::is_some);
        Ok((answers.into_iter().flatten().collect(), is_complete))
    }
}
