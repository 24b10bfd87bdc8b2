//! The endpoints of a house for webhooks, and what was sent to them.

use super::write_result::{Conclude, Done};
use super::state::Desk;
use crate::common::error::{Fault, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use futures::future::try_join_all;
use std::cmp::Reverse;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use vestibule_api::events::{EVENT_TYPES, TRIAL_TYPE};
use vestibule_api::since::Since;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Errand, GroupId, LaneFilter, LaneView, Lanes, PARKED_PER_ANSWER_MAX, Redeliver, Refusal, Remedy, RequestId,
    ShardCommand, Try,
};
use vestibule_notifications::sinks::WEBHOOKS;
use vestibule_notifications::{ENDPOINTS_MAX, Endpoint, Off, SECRET_OVERLAP, endpoint_named, is_of_type};

/// The most tries in the log of an endpoint.
const LOG_LEN: usize = 100;
/// How often a request looks for the result of a trial.
const LOOK_AGAIN: Duration = Duration::from_millis(200);
/// How often a change is made anew because somebody else was faster.
const CLASHES_MAX: usize = 3;

/// What is `None` stays as it is.
#[derive(Debug, Clone, Default)]
pub(crate) struct EndpointChange {
    pub(crate) url: Option<String>,
    pub(crate) events: Option<Vec<String>>,
    pub(crate) is_on: Option<bool>,
}

/// One try in the log of an endpoint.
#[derive(Debug, Clone)]
pub(crate) struct Logged {
    /// By which it is sent again.
    pub(crate) name: String,
    /// Its `webhook-id`.
    pub(crate) event: String,
    pub(crate) kind: &'static str,
    pub(crate) tried: Try,
}

fn checked_events(mut events: Vec<String>) -> Result<Vec<String>, Fault> {
    if let Some(unknown) = events.iter().find(|pattern| !EVENT_TYPES.iter().any(|kind| is_of_type(kind, pattern))) {
        return Err(out_of_bounds("events", format!("no event is of the type {unknown:.100?}")));
    }
    events.sort();
    events.dedup();
    if events.is_empty() { Err(out_of_bounds("events", "name at least one type, or *")) } else { Ok(events) }
}

/// What stands for a request in an endpoint. Never 0.
fn mark(request: RequestId) -> u64 {
    (request.0 as u64).max(1)
}

/// Relays keep the endpoints of a house for a moment. Whatever happens after this wait is sent by the new ones.
async fn until_relays_know() {
    sleep(vestibule_notifications::AGE_MAX).await;
}

impl Desk {
    fn checked_url(&self, url: &str) -> Result<String, Fault> {
        let address = self.post.own_hosts.get().cloned().unwrap_or_default().address(url.trim());
        address.map(|_| url.trim().to_owned()).map_err(|error| out_of_bounds("url", error.to_string()))
    }

    /// An endpoint of the caller's house, by its public id.
    pub(crate) async fn see_endpoint(&self, caller: Caller, name: &str) -> Result<Endpoint, Fault> {
        let house = self.own_house(caller).await?;
        endpoint_named(name).and_then(|id| house.endpoint(id)).cloned().ok_or(Fault::NoSuchEndpoint)
    }

    /// Adds an endpoint. Its id follows from the key, so a repeat finds it, with the same secret.
    pub(crate) async fn add_endpoint(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        url: &str,
        events: Vec<String>,
    ) -> Result<Done<Endpoint>, Fault> {
        let (url, events) = (self.checked_url(url)?, checked_events(events)?);
        let (house, id) = (self.own_house(caller).await?, mark(key.request(&*self.ids, caller.user)));
        match house.endpoint(id) {
            Some(made) if (&made.url, &made.events, made.made_by) == (&url, &events, id) => {
                return Ok(Done { value: made.clone(), replayed: true, index: 0 });
            }
            Some(_) => return Err(Refusal::RequestIdReused.into()),
            None if house.endpoints.len() >= ENDPOINTS_MAX => {
                return Err(Refusal::AtCapacity { what: "endpoints".into() }.into());
            }
            None => {}
        }
        let (created_at, secret) = (self.clock.now(), Endpoint::draw_secret(&*self.ids));
        let made = Endpoint {
            id,
            version: 0,
            url,
            events,
            created_at,
            secret,
            former: None,
            off: None,
            switched: Vec::new(),
            made_by: id,
        };
        let applied = self.cluster.directory(RequestId(self.ids.draw()), made.stored(house.id)).await?;
        let done = applied.done(None, |_| Ok(made))?;
        until_relays_know().await;
        Ok(done)
    }

    /// Changes an endpoint as it is now. It counts as a repeat if that changes nothing.
    async fn amend_endpoint(
        &self,
        caller: Caller,
        name: &str,
        change: impl Fn(&mut Endpoint),
    ) -> Result<Done<Endpoint>, Fault> {
        for _ in 0..CLASHES_MAX {
            let before = self.see_endpoint(caller, name).await?;
            let mut after = before.clone();
            change(&mut after);
            if after == before {
                return Ok(Done { value: after, replayed: true, index: 0 });
            }
            let command = after.stored(caller.organiser()?.organisation()?);
            let applied = self.cluster.directory(RequestId(self.ids.draw()), command).await?;
            if !matches!(applied.result, Err(Refusal::VersionMismatch { .. })) {
                return applied.done(None, |_| Ok(after));
            }
        }
        Err(Fault::Unavailable("others are changing the endpoint at this moment".to_owned()))
    }

    /// Changes an endpoint. If it is on, what waits for it is tried now.
    pub(crate) async fn change_endpoint(
        &self,
        caller: Caller,
        name: &str,
        change: EndpointChange,
    ) -> Result<Endpoint, Fault> {
        let url = change.url.as_deref().map(|url| self.checked_url(url)).transpose()?;
        let events = change.events.map(checked_events).transpose()?;
        let done = self.amend_endpoint(caller, name, |endpoint| {
            url.iter().for_each(|url| endpoint.url.clone_from(url));
            events.iter().for_each(|events| endpoint.events.clone_from(events));
            endpoint
                .switch(change.is_on.map_or(endpoint.off, |is_on| (!is_on).then_some(Off::ByHand)), self.clock.now());
        });
        let endpoint = done.await?.value;
        if endpoint.off.is_none() {
            until_relays_know().await;
            self.mend_everywhere(WEBHOOKS, Lanes::Of(endpoint.id), Remedy::Retry).await?;
        }
        Ok(endpoint)
    }

    /// Gives an endpoint a new secret. The last one signs too for a day, unless it is to end now.
    pub(crate) async fn renew_secret(
        &self,
        caller: Caller,
        name: &str,
        key: &IdempotencyKey,
        ends_now: bool,
    ) -> Result<Done<Endpoint>, Fault> {
        let (made_by, secret) = (mark(key.request(&*self.ids, caller.user)), Endpoint::draw_secret(&*self.ids));
        let renew = |endpoint: &mut Endpoint| {
            if std::mem::replace(&mut endpoint.made_by, made_by) != made_by {
                let former = std::mem::replace(&mut endpoint.secret, secret.clone());
                endpoint.former = (!ends_now).then(|| (former, self.clock.now() + SECRET_OVERLAP));
            }
        };
        self.amend_endpoint(caller, name, renew).await
    }

    /// Removes an endpoint, with all that waits for it.
    pub(crate) async fn remove_endpoint(&self, caller: Caller, name: &str) -> Result<(), Fault> {
        let endpoint = self.see_endpoint(caller, name).await?;
        // In this order a call that fails half-way can be repeated. What is parked meanwhile is moot when it is due.
        self.mend_everywhere(WEBHOOKS, Lanes::Of(endpoint.id), Remedy::Drop).await?;
        let command = endpoint.removed(caller.organiser()?.organisation()?);
        self.change_setting(caller, &IdempotencyKey::new(None), command).await.map(drop)
    }

    /// Retries or drops all that waits for an endpoint.
    pub(crate) async fn mend_endpoint(&self, caller: Caller, name: &str, remedy: Remedy) -> Result<u64, Fault> {
        self.mend_everywhere(WEBHOOKS, Lanes::Of(self.see_endpoint(caller, name).await?.id), remedy).await
    }

    /// The last tries at an endpoint, the newest first, and its parked lanes.
    pub(crate) async fn see_deliveries(&self, endpoint: &Endpoint) -> Result<(Vec<Logged>, Vec<LaneView>), Fault> {
        let of_group = async |group| {
            let (sink, lanes) = (WEBHOOKS.to_owned(), Lanes::Of(endpoint.id));
            let log = self.log_in(group, endpoint.id).await?;
            // A lane is parked only after a try. So most groups are spared a question that would wake them.
            let filter = LaneFilter { sink, lanes, after: None, limit: PARKED_PER_ANSWER_MAX };
            let lanes = if log.is_empty() { Vec::new() } else { self.cluster.lanes(group, filter).await? };
            Ok::<_, Fault>((log, lanes))
        };
        let (logs, lanes): (Vec<_>, Vec<_>) =
            try_join_all(self.all_groups().await?.map(of_group)).await?.into_iter().unzip();
        let mut log: Vec<Logged> = logs.into_iter().flatten().rev().collect();
        log.sort_by_key(|logged| Reverse(logged.tried.at));
        log.truncate(LOG_LEN);
        Ok((log, lanes.concat()))
    }

    async fn log_in(&self, group: GroupId, endpoint: u64) -> Result<Vec<Logged>, Fault> {
        let tries = self.cluster.tries(group, WEBHOOKS, endpoint).await?;
        let history =
            if tries.is_empty() { None } else { self.cluster.history(group, Consistency::AppliedMin(0)).await? };
        let logged = |tried: Try| {
            let ((sequence, part), record) = (tried.parcel.id(), &tried.parcel.record);
            let event = Since::new(history.map_or(0, |(history, _)| history), sequence);
            let event = if part == 0 { event.to_string() } else { format!("{event}-{part}") };
            let kind = if record.showtime.is_none() { TRIAL_TYPE } else { record.event.kind() };
            Logged { name: format!("{}-{sequence}-{part}", group.0), event, kind, tried }
        };
        Ok(tries.into_iter().map(logged).collect())
    }

    /// Has an endpoint called once, and waits for the result for half of the time that a request has.
    pub(crate) async fn try_endpoint(
        &self,
        caller: Caller,
        name: &str,
        key: &IdempotencyKey,
    ) -> Result<Done<Option<Logged>>, Fault> {
        let endpoint = self.see_endpoint(caller, name).await?;
        let group = self.group_of_house(caller.organiser()?.organisation()?).await?;
        if !self.relayed_now(group).await?.webhooks {
            return Err(Fault::NotRelayed("sending webhooks"));
        }
        let done = self.ask_errand(caller, group, key, Errand::TrialWebhook(endpoint.id)).await?;
        let until = Instant::now() + self.config.request_timeout / 2;
        loop {
            let found =
                self.log_in(group, endpoint.id).await?.into_iter().find(|it| it.tried.parcel.id() == (done.value, 0));
            if found.is_some() || Instant::now() >= until {
                return Ok(done.map(|_| found));
            }
            sleep(LOOK_AGAIN).await;
        }
    }

    /// Has something from the log of an endpoint sent again, under the id that it had.
    pub(crate) async fn redeliver(
        &self,
        caller: Caller,
        name: &str,
        delivery: &str,
        key: &IdempotencyKey,
    ) -> Result<Done<()>, Fault> {
        let (endpoint, missing) = (self.see_endpoint(caller, name).await?, || Fault::from(Refusal::NoSuchDelivery));
        let numbers: Option<Vec<u64>> = delivery.split('-').map(|number| number.parse().ok()).collect();
        let Some(&[group, sequence, part]) = numbers.as_deref() else { return Err(missing()) };
        let group = GroupId(group.try_into().map_err(|_| missing())?);
        self.mirror.check_group(group, || Refusal::NoSuchDelivery.into()).await?;
        let ask = Redeliver { sink: WEBHOOKS.to_owned(), receiver: endpoint.id, parcel: (sequence, part) };
        let applied =
            self.cluster.shard(group, key.request(&*self.ids, caller.user), ShardCommand::Redeliver(ask)).await?;
        if applied.result == Err(Refusal::NoSuchSink) { Err(missing()) } else { applied.done(None, |_| Ok(())) }
    }
}
