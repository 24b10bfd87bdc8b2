//! Check-in: scans, arrivals, name search, the offline list and paired scanners.

use crate::common::idempotency::IdempotencyKey;
use crate::http::cache_control;
use crate::http::extract::{Body, Id, NoBody, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json, no_content};
use crate::services::{AppState, FoundPass, OfflineConflict, Pairing, PassPlace, ScanDecision, Scanner};
use crate::tokens::Caller;
use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::check_in::{
    ArrivalsBody, DoorBody, FoundPassBody, FoundPassList, OfflineListBody, PairingBody, ScanBatchInput,
    ScanConflictBody, ScanInput, ScanResultBody, ScannedPassBody, ScannerBody, ScannerInput, ScannerList,
};
use vestibule_api::bodies::pass_terms::{DoorResultBody, DoorResultList};
use vestibule_api::media::Media;
use vestibule_api::time::Time;
use vestibule_engine::{DoorCounts, ShowtimeId};

type App = State<Arc<AppState>>;

pub(super) async fn record_scan(
    State(app): App,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(scan): Body<ScanInput>,
) -> ApiResult<DoorResultBody> {
    let decision = app.check_in.record_scans(caller, id, vec![scan]).await?.pop();
    json(StatusCode::OK, &door_result_body(decision.ok_or_else(|| Problem::internal("a scan has no decision"))?))
}

pub(super) async fn record_scans(
    State(app): App,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(batch): Body<ScanBatchInput>,
) -> ApiResult<DoorResultList> {
    let decisions = app.check_in.record_scans(caller, id, batch.scans).await?;
    json(StatusCode::OK, &DoorResultList { items: decisions.into_iter().map(door_result_body).collect() })
}

pub(super) async fn arrivals(State(app): App, Id(id): Id<ShowtimeId>, caller: Caller) -> ApiResult<ArrivalsBody> {
    let report = app.check_in.get_arrivals(caller, id).await?;
    let door = |(door, counts): (String, DoorCounts)| DoorBody {
        door,
        check_ins: counts.check_ins,
        check_outs: counts.check_outs,
        conflicts: counts.conflicts,
        last_scan_at: Time::from(counts.last_scan_at),
    };
    let conflict = |OfflineConflict { scan, decision, synced_at }| ScanConflictBody {
        door: scan.door,
        at: Time::from(scan.at),
        synced_at: Time::from(synced_at),
        result: result_body(decision),
    };
    let body = ArrivalsBody {
        sold: report.sold,
        arrived: report.arrived,
        inside: report.inside,
        doors: report.doors.into_iter().map(door).collect(),
        conflicts: report.conflicts.into_iter().map(conflict).collect(),
    };
    json(StatusCode::OK, &body)
}

pub(super) async fn offline_list(
    State(app): App,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    headers: HeaderMap,
) -> ApiResult<OfflineListBody> {
    let list = app.check_in.get_offline_list(caller, id).await?;
    list.respond(&headers, &app.ctx.blocking_pool, Media::Json, cache_control::PRIVATE_REVALIDATED)
        .await
        .map(Reply::encoded)
}

pub(super) async fn search(
    State(app): App,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    query: Query,
) -> ApiResult<FoundPassList> {
    let found = app.check_in.search_passes(caller, id, query.text("q").unwrap_or_default()).await?;
    let body = |found: FoundPass| FoundPassBody {
        pass: pass_body(found.place),
        name: found.name,
        email: found.email,
        transferred: found.is_transferred,
        inside: found.is_inside,
    };
    json(StatusCode::OK, &FoundPassList { items: found.into_iter().map(body).collect() })
}

pub(super) async fn pair_scanner(
    State(app): App,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ScannerInput>,
) -> ApiResult<PairingBody> {
    let Pairing { scanner, key, url } = app.check_in.pair_scanner(caller, id, &input.door, &key).await?;
    json(StatusCode::CREATED, &PairingBody { scanner: scanner_body(scanner), key: key.into(), url })
}

pub(super) async fn list_scanners(State(app): App, Id(id): Id<ShowtimeId>, caller: Caller) -> ApiResult<ScannerList> {
    let scanners = app.check_in.list_scanners(caller, id).await?;
    json(StatusCode::OK, &ScannerList { items: scanners.into_iter().map(scanner_body).collect() })
}

pub(super) async fn revoke_scanner(
    State(app): App,
    Id(id): Id<ShowtimeId>,
    Path((_, scanner)): Path<(String, String)>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    app.check_in.revoke_scanner(caller, id, &scanner).await?;
    Ok(no_content())
}

fn door_result_body(mut decision: ScanDecision) -> DoorResultBody {
    let lead_booker = decision.lead_booker.take();
    DoorResultBody { decision: result_body(decision), lead_booker }
}

fn result_body(ScanDecision { verdict, place, earlier, .. }: ScanDecision) -> ScanResultBody {
    let (first_door, first_at) = earlier.map(|earlier| (earlier.door, Time::from(earlier.at))).unzip();
    ScanResultBody { result: verdict, pass: place.map(pass_body), first_door, first_at }
}

fn pass_body(PassPlace { pass_id, seat, category, type_name, condition, .. }: PassPlace) -> ScannedPassBody {
    ScannedPassBody { pass_id: pass_id.into(), seat, category, ticket_type_name: type_name, condition }
}

fn scanner_body(Scanner { id, door, expires_at }: Scanner) -> ScannerBody {
    ScannerBody { scanner_id: id.to_string().into(), door, expires_at: Time::from(expires_at) }
}
