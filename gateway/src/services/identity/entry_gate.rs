//! Who may take part in a sale. The gateway says what it knows of somebody, and the engine decides.

use super::second_factors::{letters_of, typed_code};
use crate::services::state::Desk;
use crate::common::error::{Fault, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::{Caller, Via};
use vestibule_api::hex::hex;
use vestibule_cluster::{Applied, CallError, Consistency};
use vestibule_engine::{
    Admits, CODES_AT_ONCE_MAX, Credentials, Denial, Gate, GateView, PeopleAnswer, PeopleCommand, PeopleQuery, Refusal,
    ShardCommand, ShowtimeId, UserId, codec, fingerprint,
};
use vestibule_auth::proof_of_work;

/// How long a challenge can be solved, in seconds.
const CHALLENGE_SECS: u64 = 30 * 60;
/// 60 bits.
const CODE_LEN: usize = 12;
/// The fewest characters of a code that a house brings along.
const OWN_CODE_LEN_MIN: usize = 8;

/// What somebody shows at a gate, besides who they are.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Shown<'a> {
    pub(crate) code: Option<&'a str>,
    /// The solution of their challenge.
    pub(crate) altcha: Option<&'a str>,
}

impl Desk {
    /// The gate of a sale, up to two seconds old unless `is_exact`.
    pub(crate) async fn see_gate(&self, id: ShowtimeId, is_exact: bool) -> Result<GateView, Fault> {
        let consistency = if is_exact { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
        let read = async {
            self.mirror.check_group(id.group(), no_such_showtime).await?;
            match self.cluster.ask_people(id.group(), PeopleQuery::Gate(id), consistency).await {
                Ok(PeopleAnswer::Gate(view)) => Ok(view),
                Ok(_) | Err(CallError::Upgrading) => Ok(GateView::default()),
                Err(error) => Err(Fault::from(error)),
            }
        };
        self.people.gates.get(id, |_| !is_exact, read).await
    }

    /// Sets the gate of a sale of the caller's house.
    pub(crate) async fn set_gate(&self, caller: Caller, id: ShowtimeId, gate: Gate) -> Result<GateView, Fault> {
        self.own_showtime(caller, id).await?;
        if matches!(&gate.admits, Admits::Provider(name) if self.people.providers().iter().all(|it| it.name != *name)) {
            return Err(out_of_bounds("provider", "this gateway knows no provider of this name"));
        }
        self.send_people(id.group(), PeopleCommand::SetGate(id, gate)).await?;
        self.see_gate(id, true).await
    }

    /// Adds the house's own invitation codes, and `count` new ones. Gives those: only their fingerprints are stored.
    pub(crate) async fn add_codes(
        &self,
        caller: Caller,
        id: ShowtimeId,
        own: &[&str],
        count: usize,
        key: &IdempotencyKey,
    ) -> Result<Vec<String>, Fault> {
        self.own_showtime(caller, id).await?;
        if !(1..=CODES_AT_ONCE_MAX).contains(&own.len().saturating_add(count)) {
            return Err(out_of_bounds(
                if count > 0 { "count" } else { "codes" },
                format!("1 to {CODES_AT_ONCE_MAX} can be added at once"),
            ));
        }
        if own
            .iter()
            .any(|code| !(OWN_CODE_LEN_MIN..=100).contains(&code.chars().filter(|it| it.is_alphanumeric()).count()))
        {
            return Err(out_of_bounds("codes", format!("each needs {OWN_CODE_LEN_MIN} to 100 letters or digits")));
        }
        let salt = id.0.to_be_bytes();
        let [seed, _] = self.secrets(key, &[b"codes", &salt]).await?;
        let made: Vec<_> = (0..count)
            .map(|at| letters_of(fingerprint(&[&seed.to_be_bytes(), &(at as u64).to_be_bytes()]), CODE_LEN))
            .collect();
        let all = own.iter().copied().chain(made.iter().map(String::as_str)).map(|code| typed_code(&salt, code));
        self.send_people(id.group(), PeopleCommand::AddCodes(id, all.collect())).await?;
        self.people.gates.forget(&id);
        Ok(made)
    }

    async fn work_secret(&self, id: ShowtimeId, user: UserId) -> Result<String, Fault> {
        Ok(hex(&self.tokens.derive(&[b"work", &id.0.to_be_bytes(), &user.0.to_be_bytes()]).await?))
    }

    /// The work that this user has to do for this sale.
    pub(crate) async fn challenge(&self, id: ShowtimeId, user: UserId) -> Result<serde_json::Value, Fault> {
        let (random, until) = ([self.ids.draw(), self.ids.draw()], self.tokens.now_secs() + CHALLENGE_SECS);
        proof_of_work::challenge(&self.work_secret(id, user).await?, random, until)
            .ok_or_else(|| Fault::internal("no challenge could be made"))
    }

    /// Lets the caller pass the gate of a sale.
    pub(crate) async fn pass_gate(&self, caller: Caller, id: ShowtimeId, shown: Shown<'_>) -> Result<(), Fault> {
        self.qualify(caller, id, shown, None).await?.outcome()?;
        Ok(())
    }

    /// Sends what is known of the caller to the gate. With a key they also join the line.
    pub(crate) async fn qualify(
        &self,
        caller: Caller,
        showtime: ShowtimeId,
        shown: Shown<'_>,
        joins: Option<&IdempotencyKey>,
    ) -> Result<Applied, Fault> {
        let user = caller.buyer()?;
        if !caller.opens(showtime) {
            return Err(Fault::WrongToken("this token is for another line"));
        }
        self.mirror.check_group(showtime.group(), no_such_showtime).await?;
        let has_worked = match shown.altcha.map(str::to_owned) {
            Some(solution) => {
                let (secret, now) = (self.work_secret(showtime, user).await?, self.tokens.now_secs());
                self.heavy.run(move || proof_of_work::is_solved(&secret, &solution, now)).await?
            }
            None => false,
        };
        let code = shown.code.map(|code| typed_code(&showtime.0.to_be_bytes(), code));
        let send = async |known: Credentials| {
            let credentials = Credentials { code, has_worked, ..known };
            // A refusal is remembered under its request id. Who has more to show by now asks anew.
            let step = format!("{:x}", fingerprint(&[&codec::encode(&credentials)]));
            let request = joins.unwrap_or(&IdempotencyKey::new(None)).step(&step).request(&*self.ids, user);
            let command = PeopleCommand::Qualify { showtime, user, credentials, joins: joins.is_some() };
            self.cluster.shard(showtime.group(), request, ShardCommand::People(Box::new(command))).await
        };
        let (account, id) = match caller.via {
            Via::Session(account, id) => (account, id),
            Via::Shop(house) => return Ok(send(Credentials { shop: Some(house), ..Credentials::default() }).await?),
            _ => return Ok(send(Credentials::default()).await?),
        };
        let known =
            self.people.sessions.last(&(account, id)).flatten().map(|live| live.credentials).unwrap_or_default();
        let applied = send(known.clone()).await?;
        if applied.result != Err(Refusal::Denied(Denial::NotEligible)) {
            return Ok(applied);
        }
        // They may have confirmed their address a moment ago.
        let now = self.live(account, id, true).await?.credentials;
        if now == known { Ok(applied) } else { Ok(send(now).await?) }
    }
}
