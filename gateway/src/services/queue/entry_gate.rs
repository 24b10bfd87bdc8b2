//! Entry gates restrict who may take part in a sale. The gateway submits a buyer's credentials, and the engine decides.

use super::service::QueueService;
use crate::cache::Queue;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::accounts::second_factors::format_code;
use crate::services::sessions::login::hash_code;
use crate::services::sessions::service::CachedSession;
use crate::tokens::{AuthSource, Caller};
use unicode_normalization::UnicodeNormalization;
use vestibule_api::hex::hex;
use vestibule_auth::proof_of_work;
use vestibule_cluster::{Applied, Consistency};
use vestibule_engine::{
    CODES_AT_ONCE_MAX, Credentials, Denial, Fingerprint, Gate, GateView, GetGate, GetUnusedCodes, IdentityCommand,
    Refusal, SaleAudience, ShardCommand, ShowtimeId, TourId, UserId, codec, fingerprint, fold_code,
};

/// The lifetime of a proof-of-work challenge.
const CHALLENGE_TTL_SECS: u64 = 30 * 60;
/// 60 bits.
const CODE_LEN: usize = 12;
/// The minimum length of an invitation code supplied by an organisation.
const CUSTOM_CODE_LEN_MIN: usize = 8;

/// The invitation code and proof of work that a buyer presents at a gate.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct GateProofs<'a> {
    pub(crate) code: Option<&'a str>,
    /// The solution to the buyer's ALTCHA challenge.
    pub(crate) altcha: Option<&'a str>,
    /// Whether many wrong codes came from the buyer's IP address.
    pub(crate) is_address_throttled: bool,
}

/// The fingerprint under which a sale stores an invitation code. `showtime` is the sale's [salt](QueueService::code_salt).
pub(crate) fn invitation_code_id(showtime: ShowtimeId, code: &str) -> Fingerprint {
    hash_code(&showtime.0.to_be_bytes(), &fold_code(&String::from_iter(code.nfkc())).collect::<String>())
}

/// The ids that a typed code may be stored under: that of earlier releases, which folded only ASCII, and the current one.
pub(crate) fn invitation_code_ids(showtime: ShowtimeId, code: &str) -> Vec<Fingerprint> {
    let mut ids = vec![hash_code(&showtime.0.to_be_bytes(), code), invitation_code_id(showtime, code)];
    ids.dedup();
    ids
}

/// One id for all rounds and dates of a tour, since a request to a date may reach any round.
fn sale_key(id: ShowtimeId) -> ShowtimeId {
    id.tour().map_or(id, TourId::first_round)
}

pub(super) fn has_valid_length(code: &str) -> bool {
    (CUSTOM_CODE_LEN_MIN..=100).contains(&code.chars().filter(|it| it.is_alphanumeric()).count())
}

impl QueueService {
    /// A showtime or a round of the caller's organisation. Both have a gate and access codes.
    pub(crate) async fn get_own_gated(&self, caller: Caller, id: ShowtimeId) -> Result<Queue, ServiceError> {
        let organiser = caller.organiser()?;
        let queue = self.ctx.cache.queue(id.own_queue()).await?.require_sale()?;
        organiser.require_owner(queue.organisation())?;
        Ok(queue)
    }

    /// A sale's gate, up to two seconds stale unless `bypass_cache` is set.
    pub(crate) async fn get_gate(&self, id: ShowtimeId, bypass_cache: bool) -> Result<GateView, ServiceError> {
        let consistency = if bypass_cache { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
        let read = async {
            self.ctx.cache.check_group(id.group(), no_such_showtime).await?;
            Ok(self.ctx.cluster.ask(GetGate(id), consistency).await?)
        };
        self.gates.get(id, |_| !bypass_cache, read).await
    }

    /// Gives a new sale its shared access code.
    pub(in crate::services) async fn store_shared_code(&self, id: ShowtimeId, text: &str) -> Result<(), ServiceError> {
        let fingerprint = invitation_code_id(self.code_salt(id).await?, text);
        let code = vestibule_engine::SharedCode { text: text.to_owned(), fingerprint, orders_max: None };
        self.sessions.send_identity_command(id.group(), IdentityCommand::SetSharedCode(id, Some(code))).await.map(drop)
    }

    pub(in crate::services) fn check_provider(&self, gate: &Gate) -> Result<(), ServiceError> {
        if matches!(&gate.admits, SaleAudience::Provider(name) if self.sessions.providers().iter().all(|it| it.name != *name))
        {
            return Err(out_of_bounds("provider", "no identity provider with this name is configured on this gateway"));
        }
        Ok(())
    }

    /// The id with which a sale's access codes are hashed. A replacement keeps that of the sale that it replaced.
    pub(crate) async fn code_salt(&self, id: ShowtimeId) -> Result<ShowtimeId, ServiceError> {
        let status = self.ctx.cache.queue(id.own_queue()).await?.status().await?;
        Ok(status.sale.code_owner.unwrap_or(sale_key(id)))
    }

    /// Adds the invitation codes in `own` and generates `count` more. Returns the generated codes, since only
    /// fingerprints are stored.
    pub(crate) async fn add_invitation_codes(
        &self,
        caller: Caller,
        id: ShowtimeId,
        own: &[&str],
        count: usize,
        key: &IdempotencyKey,
    ) -> Result<Vec<String>, ServiceError> {
        self.get_own_gated(caller, id).await?;
        if !(1..=CODES_AT_ONCE_MAX).contains(&own.len().saturating_add(count)) {
            return Err(out_of_bounds(
                if count > 0 { "count" } else { "codes" },
                format!("expected 1 to {CODES_AT_ONCE_MAX} codes per request"),
            ));
        }
        if let Some(index) = own.iter().position(|code| !has_valid_length(code)) {
            let code: String = own[index].chars().take(100).collect();
            return Err(out_of_bounds(
                "codes",
                format!("{code:?} (index {index}) must have {CUSTOM_CODE_LEN_MIN} to 100 letters or digits"),
            ));
        }
        let salt = id.0.to_be_bytes();
        let [seed, _] = self.sessions.derive_secrets(key, &[b"codes", &salt]).await?;
        let made: Vec<_> = (0..count)
            .map(|at| format_code(fingerprint(&[&seed.expose().to_be_bytes(), &(at as u64).to_be_bytes()]), CODE_LEN))
            .collect();
        let owner = self.code_salt(id).await?;
        let all =
            own.iter().copied().chain(made.iter().map(String::as_str)).map(|code| invitation_code_id(owner, code));
        self.sessions.send_identity_command(id.group(), IdentityCommand::AddCodes(id, all.collect())).await?;
        self.gates.evict(&id);
        Ok(made)
    }

    /// Scans up to `limit` codes from `from` on. Returns the unused ones, and where the next scan starts.
    pub(crate) async fn list_unused_codes(
        &self,
        caller: Caller,
        id: ShowtimeId,
        from: Fingerprint,
        limit: usize,
    ) -> Result<(Vec<Fingerprint>, Option<Fingerprint>), ServiceError> {
        self.get_own_gated(caller, id).await?;
        let query = GetUnusedCodes(id, from, limit.min(CODES_AT_ONCE_MAX) as u32);
        Ok(self.ctx.cluster.read(query).await?)
    }

    /// Withdraws those of the invitation codes that are unused.
    pub(crate) async fn withdraw_invitation_codes(
        &self,
        caller: Caller,
        id: ShowtimeId,
        codes: Vec<Fingerprint>,
    ) -> Result<(), ServiceError> {
        self.get_own_gated(caller, id).await?;
        if !(1..=CODES_AT_ONCE_MAX).contains(&codes.len()) {
            return Err(out_of_bounds(
                "codes",
                format!("expected 1 to {CODES_AT_ONCE_MAX} codes and codeIds in total"),
            ));
        }
        self.sessions.send_identity_command(id.group(), IdentityCommand::WithdrawCodes(id, codes)).await?;
        self.gates.evict(&id);
        Ok(())
    }

    async fn proof_of_work_secret(&self, id: ShowtimeId, user: UserId) -> Result<String, ServiceError> {
        Ok(hex(&self.ctx.tokens.derive(&[b"work", &sale_key(id).0.to_be_bytes(), &user.0.to_be_bytes()]).await?))
    }

    /// Creates a proof-of-work challenge bound to this user and sale.
    pub(crate) async fn create_proof_of_work_challenge(
        &self,
        id: ShowtimeId,
        user: UserId,
    ) -> Result<serde_json::Value, ServiceError> {
        let random = [self.ctx.ids.draw(), self.ctx.ids.draw()];
        let until = self.ctx.tokens.now_secs() + CHALLENGE_TTL_SECS;
        proof_of_work::challenge(&self.proof_of_work_secret(id, user).await?, random, until)
            .ok_or_else(|| ServiceError::internal("failed to create a proof-of-work challenge"))
    }

    /// Lets the caller pass the gate of a sale.
    pub(crate) async fn pass_gate(
        &self,
        caller: Caller,
        id: ShowtimeId,
        proofs: GateProofs<'_>,
    ) -> Result<(), ServiceError> {
        self.submit_gate_credentials(caller, id, proofs, None).await?.outcome()?;
        Ok(())
    }

    /// Passes the gate with the caller's account and joins the queue, in one command. Guests only join.
    pub(super) async fn qualify_and_join(
        &self,
        caller: Caller,
        showtime: ShowtimeId,
        key: &IdempotencyKey,
    ) -> Result<Applied, ServiceError> {
        self.submit_gate_credentials(caller, showtime, GateProofs::default(), Some(key)).await
    }

    /// Submits the caller's credentials to the gate. With a `join_key`, the caller also joins the queue.
    async fn submit_gate_credentials(
        &self,
        caller: Caller,
        showtime: ShowtimeId,
        proofs: GateProofs<'_>,
        join_key: Option<&IdempotencyKey>,
    ) -> Result<Applied, ServiceError> {
        let user = caller.buyer()?;
        if !caller.covers_showtime(showtime) {
            return Err(ServiceError::WrongToken("this token is for another queue"));
        }
        self.ctx.cache.check_group(showtime.group(), no_such_showtime).await?;
        let has_worked = match proofs.altcha.map(str::to_owned) {
            Some(solution) => {
                let secret = self.proof_of_work_secret(showtime, user).await?;
                let now = self.ctx.tokens.now_secs();
                self.ctx.blocking_pool.run(move || proof_of_work::is_solved(&secret, &solution, now)).await?
            }
            None => false,
        };
        let codes = match proofs.code {
            Some(code) => invitation_code_ids(self.code_salt(showtime).await?, code),
            None => Vec::new(),
        };
        if let Some(&code) = codes.last() {
            // Guests cost nothing, so only work slows down somebody who keeps making new ones. It locks nobody out.
            if proofs.is_address_throttled && !has_worked && !self.sessions.is_confirmed(caller) {
                return Err(ServiceError::ProofOfWorkRequired);
            }
            self.code_attempts.count((user, sale_key(showtime)), code).map_err(ServiceError::AccessCodesThrottled)?;
        }
        let attempt = GateAttempt { caller, showtime, user, has_worked, codes: &codes, join_key };
        let (account, session) = match caller.via {
            AuthSource::Session(account, session) => (account, session),
            AuthSource::Shop(organisation) => {
                let credentials = Credentials { shop: Some(organisation), ..Credentials::default() };
                return self.try_codes(&attempt, &credentials).await;
            }
            _ => return self.try_codes(&attempt, &Credentials::default()).await,
        };
        let cached_session = self.sessions.active.get_stale(&(account, session)).flatten();
        let cached = match cached_session {
            Some(session) => self.credentials_for(showtime, session).await?,
            None => Credentials::default(),
        };
        let applied = self.try_codes(&attempt, &cached).await?;
        if applied.result != Err(Refusal::Denied(Denial::NotEligible)) {
            return Ok(applied);
        }
        // The cached credentials may be stale, for example if the buyer has just confirmed their email address.
        let fresh = self.sessions.get_active_session(account, session, true).await?;
        let fresh = self.credentials_for(showtime, fresh).await?;
        if fresh == cached {
            return Ok(applied);
        }
        self.try_codes(&attempt, &fresh).await
    }

    /// An account's credentials, with the key of its address that this sale counts.
    async fn credentials_for(&self, showtime: ShowtimeId, session: CachedSession) -> Result<Credentials, ServiceError> {
        let mut credentials = session.credentials;
        if session.inbox != credentials.address
            && self.ctx.cache.queue(showtime.own_queue()).await?.status().await?.sale.folds_gmail_dots
        {
            credentials.address = session.inbox;
        }
        Ok(credentials)
    }

    /// Sends the credentials with the first id of the invitation code, and with the second if the sale lacks the first.
    async fn try_codes(&self, attempt: &GateAttempt<'_>, credentials: &Credentials) -> Result<Applied, ServiceError> {
        let applied = self.send_qualify(attempt, credentials, attempt.codes.first().copied()).await?;
        if applied.result == Err(Refusal::Denied(Denial::NoSuchCode))
            && let Some(&code) = attempt.codes.get(1)
        {
            return self.send_qualify(attempt, credentials, Some(code)).await;
        }
        Ok(applied)
    }

    async fn send_qualify(
        &self,
        attempt: &GateAttempt<'_>,
        credentials: &Credentials,
        code: Option<Fingerprint>,
    ) -> Result<Applied, ServiceError> {
        let &GateAttempt { caller, showtime, user, has_worked, join_key, .. } = attempt;
        let credentials = Credentials { code, has_worked, ..credentials.clone() };
        // Refusals are replayed by request id, so different credentials must yield a different id.
        let step = format!("{:x}", fingerprint(&[&codec::encode(&credentials)]));
        let request = join_key.unwrap_or(&IdempotencyKey::new(None)).step(&step).request_id(&*self.ctx.ids, user);
        let command = if join_key.is_some() {
            self.signals.join_command(caller, showtime, user, Some(credentials)).await
        } else {
            ShardCommand::Identity(Box::new(IdentityCommand::Qualify { showtime, user, credentials, joins: false }))
        };
        Ok(self.ctx.cluster.shard(showtime.group(), request, command).await?)
    }
}

/// One attempt to pass a sale's gate.
struct GateAttempt<'a> {
    caller: Caller,
    showtime: ShowtimeId,
    user: UserId,
    has_worked: bool,
    /// The ids under which the invitation code may be stored.
    codes: &'a [Fingerprint],
    join_key: Option<&'a IdempotencyKey>,
}
