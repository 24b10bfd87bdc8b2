//! Turns an organiser's input into the settings of a room and its queue.

use super::room::Room;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::check_name;
use url::Url;
use vestibule_api::bodies::rooms::{RoomInput, RoomMethod, RoomRunInput};
use vestibule_api::convert::time::time_text;
use vestibule_engine::{Method, Millis, Patch, RoomSettings, Sale, SalePatch, SettingValue, Timestamp};

const DAY_SECS: u64 = 24 * 60 * 60;
/// The engine needs an end for every run. Without a chosen one, a run is given this long, and is extended in time.
pub(super) const RUN_LEN_DEFAULT: Millis = Millis::from_secs(30 * DAY_SECS);
/// A run without a chosen end is extended once it has less than this left.
const RUN_LEFT_MIN: Millis = Millis::from_secs(14 * DAY_SECS);
/// A run's queue tickets are freed only by its purge.
const RUN_LEN_MAX: Millis = Millis::from_secs(366 * DAY_SECS);
const SESSION_SECS_DEFAULT: u64 = 30 * 60;
/// By default, a session can be renewed until it is this many times as long.
const SESSIONS_TOTAL_DEFAULT: u64 = 4;

/// The settings and the queue of a new room.
pub(super) fn new_room(input: &RoomInput, now: Timestamp) -> Result<(RoomSettings, Sale), ServiceError> {
    let defaults = RoomSettings {
        name: String::new(),
        return_urls: Vec::new(),
        idle_timeout: Some(Millis::from_secs(300)),
        fails_open: true,
        binds_address: false,
    };
    let settings = changed_settings(&defaults, input)?;
    let session_secs = input.admission.and_then(|it| it.session_seconds).unwrap_or(SESSION_SECS_DEFAULT);
    let mut sale = Sale::default();
    sale.admission.session_ttl = Millis::from_secs(SESSION_SECS_DEFAULT);
    sale.hold_total_max = Millis::from_secs(session_secs.saturating_mul(SESSIONS_TOTAL_DEFAULT).min(DAY_SECS));
    let schedule = RoomRunInput {
        method: input.method,
        prequeue_at: input.prequeue_at.flatten(),
        opens_at: input.opens_at,
        closes_at: input.closes_at.flatten(),
    };
    Ok((settings, new_run(&limits_patch(&sale, input)?.apply(&sale), &schedule, now)?))
}

/// The queue of a new run, with the limits of `before`.
pub(super) fn new_run(before: &Sale, input: &RoomRunInput, now: Timestamp) -> Result<Sale, ServiceError> {
    let method = input.method.map_or(Method::Fifo, method_of);
    let opens_at = input.opens_at.map_or(Timestamp(now.0 - now.0 % 1_000), Timestamp::from);
    if method == Method::Draw && opens_at <= now {
        return Err(out_of_bounds("opensAt", "a draw needs an opening in the future"));
    }
    let closes_at = input.closes_at.map_or(opens_at.max(now) + RUN_LEN_DEFAULT, Timestamp::from);
    if input.closes_at.is_none() && closes_at > now + RUN_LEN_MAX {
        return Err(out_of_bounds("opensAt", format!("{} is more than eleven months ahead", time_text(opens_at))));
    }
    check_end(closes_at, now)?;
    let prequeue_at = input.prequeue_at.map(Timestamp::from);
    let sale = Sale { method, prequeue_at, opens_at: Some(opens_at), closes_at: Some(closes_at), ..before.clone() };
    sale.validate_for_room()?;
    Ok(sale)
}

pub(super) fn changed_settings(before: &RoomSettings, input: &RoomInput) -> Result<RoomSettings, ServiceError> {
    let urls = input.return_urls.as_ref().map(|urls| urls.iter().map(|url| parse_return_url(url)).collect());
    let settings = RoomSettings {
        name: input.name.as_deref().unwrap_or(&before.name).trim().to_owned(),
        return_urls: urls.unwrap_or_else(|| Ok::<Vec<String>, ServiceError>(before.return_urls.clone()))?,
        idle_timeout: input.idle_seconds.map_or(before.idle_timeout, |secs| secs.map(Millis::from_secs)),
        fails_open: input.fail_open.unwrap_or(before.fails_open),
        binds_address: input.bind_address.unwrap_or(before.binds_address),
    };
    check_name("name", &settings.name)?;
    settings.validate()?;
    Ok(settings)
}

/// The change to the queue of the current run.
pub(super) fn queue_patch(room: &Room, input: &RoomInput, now: Timestamp) -> Result<SalePatch, ServiceError> {
    let before = &room.sale;
    let mut patch = SalePatch {
        method: input.method.map(method_of),
        prequeue_at: input.prequeue_at.map(|at| at.map(Timestamp::from)),
        opens_at: input.opens_at.map(|at| Some(at.into())),
        closes_at: input.closes_at.flatten().map(|at| Some(at.into())),
        ..limits_patch(before, input)?
    };
    if patch.session_ttl.is_none() && input.session_total_seconds.is_none() {
        patch.hold_ttl.take_if(|it| *it == before.hold_ttl);
        patch.hold_total_max.take_if(|it| *it == before.hold_total_max);
    }
    let loses_end = input.closes_at == Some(None);
    let moves_open_ended = input.closes_at.is_none() && input.opens_at.is_some() && room.is_open_ended();
    if loses_end || moves_open_ended {
        patch.closes_at = extended_end(&patch.apply(before), now).map(Some);
    }
    let after = patch.apply(before);
    let schedule = |sale: &Sale| (sale.method, sale.prequeue_at, sale.opens_at, sale.closes_at);
    if schedule(&after) != schedule(before) && before.closes_at <= Some(now) {
        return Err(out_of_bounds("closesAt", "the run has ended: start a new one"));
    }
    if after.closes_at != before.closes_at {
        check_end(after.closes_at.unwrap_or_default(), now)?;
    }
    after.validate_for_room()?;
    Ok(patch)
}

/// A [`queue_patch`] for the run's group. Some of its values are derived from `read`, so it expects those of `read`.
pub(super) fn run_patch(patch: &SalePatch, read: &Sale) -> Patch<SettingValue> {
    let fields = [
        patch.method.map(|new| [new, read.method].map(SettingValue::Method)),
        patch.prequeue_at.map(|new| [new, read.prequeue_at].map(SettingValue::PrequeueAt)),
        patch.opens_at.map(|new| [new, read.opens_at].map(SettingValue::OpensAt)),
        patch.closes_at.map(|new| [new, read.closes_at].map(SettingValue::ClosesAt)),
        patch.rate_per_minute.map(|new| [new, read.admission.rate_per_minute].map(SettingValue::RatePerMinute)),
        patch.active_max.map(|new| [new, read.admission.active_max].map(SettingValue::ActiveMax)),
        patch.claim_ttl.map(|new| [new, read.admission.claim_ttl].map(SettingValue::ClaimTtl)),
        patch.session_ttl.map(|new| [new, read.admission.session_ttl].map(SettingValue::SessionTtl)),
        patch.hold_ttl.map(|new| [new, read.hold_ttl].map(SettingValue::HoldTtl)),
        patch.hold_total_max.map(|new| [new, read.hold_total_max].map(SettingValue::HoldTotalMax)),
    ];
    let (values, expected) = fields.into_iter().flatten().map(|[new, before]| (new, before)).unzip();
    Patch { values, expected }
}

/// The next end of a run without a chosen one, if its current end is near.
pub(super) fn extended_end(sale: &Sale, now: Timestamp) -> Option<Timestamp> {
    let from = sale.opens_at.map_or(now, |at| at.max(now));
    (sale.closes_at < Some(from + RUN_LEFT_MIN)).then_some(from + RUN_LEN_DEFAULT)
}

/// The change to the admission limits. The engine extends a session as often as a hold, so the hold settings carry the
/// session's length and total.
fn limits_patch(before: &Sale, input: &RoomInput) -> Result<SalePatch, ServiceError> {
    let admission = input.admission.unwrap_or_default();
    let session_ttl = admission.session_seconds.map(Millis::from_secs);
    let session = session_ttl.unwrap_or(before.admission.session_ttl);
    let mut patch = SalePatch {
        rate_per_minute: admission.rate_per_minute,
        active_max: admission.max_active,
        claim_ttl: admission.claim_seconds.map(Millis::from_secs),
        session_ttl,
        ..SalePatch::default()
    };
    patch.validate()?;
    let total = input.session_total_seconds.map_or(before.hold_total_max.max(session), Millis::from_secs);
    if total < session || total > Millis::from_secs(DAY_SECS) {
        let reason = format!("must be at least admission.sessionSeconds, and at most {DAY_SECS}");
        return Err(out_of_bounds("sessionTotalSeconds", reason));
    }
    patch.hold_ttl = Some(session);
    patch.hold_total_max = Some(total);
    Ok(patch)
}

fn check_end(closes_at: Timestamp, now: Timestamp) -> Result<(), ServiceError> {
    if closes_at <= now || closes_at > now + RUN_LEN_MAX {
        return Err(out_of_bounds("closesAt", format!("{} is not within the next year", time_text(closes_at))));
    }
    Ok(())
}

fn method_of(method: RoomMethod) -> Method {
    if matches!(method, RoomMethod::Draw) { Method::Draw } else { Method::Fifo }
}

/// Validates and normalises a return URL.
fn parse_return_url(text: &str) -> Result<String, ServiceError> {
    let is_plain = |url: &Url| {
        matches!(url.scheme(), "https" | "http")
            && (url.username(), url.password(), url.query(), url.fragment()) == ("", None, None, None)
            && !url.as_str().contains('*')
    };
    let reason = "each must be an https or http URL without a password, query, fragment or wildcard";
    Url::parse(text).ok().filter(is_plain).map(String::from).ok_or_else(|| out_of_bounds("returnUrls", reason))
}
