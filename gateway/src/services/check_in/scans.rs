//! Records scans. The gateway verifies signatures, and the engine decides everything else.

use super::pass_places::PassPlace;
use super::service::{CheckInService, parse_door};
use crate::cache::Showtime;
use crate::common::error::{ServiceError, out_of_bounds, unexpected};
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_api::bodies::check_in::{ScanActionName, ScanInput, ScanVerdictName};
use vestibule_api::pass_id::PassId;
use vestibule_api::rights::Scope;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{
    CheckIn, LineId, OrderId, Outcome, RecordScans, SCANS_MAX, Scan, ScanAction, ScanResult, ShardCommand, ShowtimeId,
    TicketTypeId, fingerprint, order_part,
};
use vestibule_notifications::pass_verifier::PassVerifier;

const NONCE_LEN_MAX: usize = 64;
/// Larger batches are verified on the blocking pool. Smaller ones must not wait there behind an on-sale's tokens.
const INLINE_SCANS_MAX: usize = 8;

/// The decision on a scan.
#[derive(Debug, Clone)]
pub(crate) struct ScanDecision {
    pub(crate) verdict: ScanVerdictName,
    pub(crate) place: Option<PassPlace>,
    /// The earlier check-in of a pass that is already used.
    pub(crate) earlier: Option<CheckIn>,
    /// The name that the door must check.
    pub(crate) lead_booker: Option<String>,
}

impl ScanDecision {
    const fn refused(verdict: ScanVerdictName) -> Self {
        Self { verdict, place: None, earlier: None, lead_booker: None }
    }

    pub(super) async fn new(
        cluster: &ClusterCalls,
        showtime: &Showtime,
        order: OrderId,
        line_id: LineId,
        result: ScanResult,
    ) -> Result<Self, ServiceError> {
        let verdict = result.verdict.into();
        if matches!(verdict, ScanVerdictName::WrongShowtime | ScanVerdictName::NotFound) {
            return Ok(Self::refused(verdict));
        }
        let mut place = PassPlace::new(&showtime.layout, order, line_id);
        if result.ticket_type != TicketTypeId::FULL_PRICE {
            // The line has the type as it was sold.
            let lines = cluster.order(order, order_part::Lines).await?.map(|it| it.lines).unwrap_or_default();
            if let Some(it) = lines.iter().find(|it| it.line_id == line_id) {
                place = place.map(|place| place.with_type(&it.type_name, &it.condition));
            }
        }
        Ok(Self { verdict, place, earlier: result.earlier, lead_booker: None })
    }
}

/// A validated scan whose signature, if it has one, is correct.
struct VerifiedScan {
    scan: Scan,
    /// The showtime in the code. A pass id does not name its showtime.
    showtime: Option<ShowtimeId>,
}

impl CheckInService {
    /// Decides and records the scans of one door, and returns one decision for each.
    pub(crate) async fn record_scans(
        &self,
        caller: Caller,
        id: ShowtimeId,
        inputs: Vec<ScanInput>,
    ) -> Result<Vec<ScanDecision>, ServiceError> {
        let showtimes = self.admitted_showtimes(caller, id).await?;
        let named = batch_door(&inputs)?.to_owned();
        let door = self.organisations.paired_door(caller).await?.filter(|it| parse_door(it).is_ok()).unwrap_or(named);
        if inputs.iter().any(|input| input.pass_id.is_some()) {
            // Pass ids can be guessed, so a paired device must present signed codes.
            caller.require_scope(Scope::Door)?;
        }
        let verifier = self.verifier().await?;
        let is_small = inputs.len() <= INLINE_SCANS_MAX;
        let verify = move || inputs.iter().map(|input| verify_scan(&verifier, input)).collect::<Result<Vec<_>, _>>();
        let verified = if is_small { verify() } else { self.ctx.blocking_pool.run(verify).await? }?;

        let mut decisions = Vec::with_capacity(verified.len());
        let mut routed = Vec::with_capacity(verified.len());
        for (position, verified) in verified.into_iter().enumerate() {
            let Some(VerifiedScan { scan, showtime }) = verified else {
                decisions.push(ScanDecision::refused(ScanVerdictName::InvalidSignature));
                continue;
            };
            // This decision stands unless the scan belongs to one of the admitted showtimes.
            decisions.push(ScanDecision::refused(ScanVerdictName::WrongShowtime));
            let showtime = match showtime {
                Some(showtime) => showtime,
                None => self.showtime_of_order(&showtimes, scan.order).await?.unwrap_or(id),
            };
            routed.push((showtime, position, scan));
        }
        for showtime in &showtimes {
            let own: Vec<_> = routed.iter().filter(|(id, ..)| *id == showtime.id()).copied().collect();
            if own.is_empty() {
                continue;
            }
            let checks_names = showtime.status().await?.sale.pass_rules.terms.checks_names;
            let scans = own.iter().map(|(_, _, scan)| *scan).collect();
            let command = ShardCommand::RecordScans(RecordScans { showtime: showtime.id(), door: door.clone(), scans });
            // The nonces make the command idempotent, so the group need not store its reply.
            let send = Box::pin(async { Ok(self.ctx.cluster.shard_idempotent(showtime.group(), command).await?) });
            // An undone scan lets a used ticket be voided or exchanged.
            let undone = own.iter().filter(|it| matches!(it.2.action, ScanAction::Undo(_)));
            let undone: Vec<String> =
                undone.map(|it| it.2.order.to_string()).take(vestibule_engine::SUBJECTS_MAX).collect();
            let applied = match undone.is_empty() {
                true => send.await?,
                false => {
                    self.organisations.audited(caller, showtime.info.organisation, ("undo-scan", undone), send).await?
                }
            };
            let results = match applied.outcome()? {
                Outcome::Scanned { results } if results.len() == own.len() => results,
                other => return Err(unexpected(&other)),
            };
            for ((_, position, scan), result) in own.into_iter().zip(results) {
                let mut decision =
                    ScanDecision::new(&self.ctx.cluster, showtime, scan.order, scan.line_id, result).await?;
                if checks_names && decision.verdict == ScanVerdictName::Valid {
                    decision.lead_booker = self.ctx.find_order(scan.order).await?.name;
                }
                decisions[position] = decision;
            }
        }
        Ok(decisions)
    }

    /// Looks up an order's showtime, if there are several admitted showtimes that it could belong to.
    async fn showtime_of_order(
        &self,
        showtimes: &[Arc<Showtime>],
        order: OrderId,
    ) -> Result<Option<ShowtimeId>, ServiceError> {
        if showtimes.len() == 1 || showtimes.iter().all(|showtime| showtime.group() != order.group()) {
            return Ok(None);
        }
        Ok(self.ctx.cluster.order(order, order_part::Lines).await?.map(|lines| lines.showtime))
    }
}

/// Checks the size of a batch, and returns the door that all its scans name.
fn batch_door(inputs: &[ScanInput]) -> Result<&str, ServiceError> {
    let first = inputs.first().filter(|_| inputs.len() <= SCANS_MAX);
    let first = first.ok_or_else(|| out_of_bounds("scans", format!("expected 1 to {SCANS_MAX} scans")))?;
    if inputs.iter().any(|input| input.door != first.door) {
        return Err(out_of_bounds("door", "all scans of a batch must name the same door"));
    }
    parse_door(&first.door)
}

/// Validates a scan. Returns `None` if its code is not correctly signed.
fn verify_scan(verifier: &PassVerifier, input: &ScanInput) -> Result<Option<VerifiedScan>, ServiceError> {
    // The door is part of the nonce, so that two doors that send the same text cannot both admit one pass.
    let to_nonce = |field, text: &str| match text.len() {
        1..=NONCE_LEN_MAX => Ok(fingerprint(&[input.door.trim().as_bytes(), text.as_bytes()]) as u64),
        _ => Err(out_of_bounds(field, format!("expected 1 to {NONCE_LEN_MAX} bytes"))),
    };
    let nonce = to_nonce("nonce", &input.nonce)?;
    let undone = input.undo_nonce.as_deref().map(|text| to_nonce("undoNonce", text)).transpose()?;
    let action = match input.action {
        Some(ScanActionName::Undo) => ScanAction::Undo(undone),
        _ if undone.is_some() => return Err(out_of_bounds("undoNonce", "it is only accepted with the action undo")),
        Some(ScanActionName::Out) => ScanAction::Out,
        _ => ScanAction::In,
    };
    let offline_at = input.offline_at.map(Into::into);
    let scan = |order, line_id, generation| Scan { order, line_id, generation, action, nonce, offline_at };
    match (&input.code, &input.pass_id) {
        (Some(code), None) => Ok(verifier.verify(code).map(|code| VerifiedScan {
            scan: scan(code.order, code.line_id, Some(code.generation)),
            showtime: Some(code.showtime),
        })),
        (None, Some(id)) => {
            let PassId { order, line_id, .. } =
                id.parse().map_err(|()| out_of_bounds("passId", "expected the id of a pass"))?;
            Ok(Some(VerifiedScan { scan: scan(order, line_id, None), showtime: None }))
        }
        _ => Err(ServiceError::Malformed("exactly one of code and passId is required".to_owned()).for_field("code")),
    }
}
