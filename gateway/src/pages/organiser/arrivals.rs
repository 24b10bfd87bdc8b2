//! The check-in page: live arrivals by door, conflicts of offline doors, and the pairing of scanners.

use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::shared::about::show_with_changes;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::{moment, order_number};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{OfflineConflict, Scanner};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::bodies::check_in::ScanVerdictName;
use vestibule_api::rights::Scope;
use vestibule_engine::{DoorCounts, ShowtimeId};
use vestibule_web::views::{ArrivalsPage, ConflictRow, DoorRow, DoorScan, Forms, OrderLink, PairingLink, ScannerRow};

fn page_path(id: ShowtimeId) -> String {
    format!("/organiser/showtimes/{id}/door")
}

/// `GET /organiser/showtimes/{id}/door`
pub(crate) async fn show_page(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    render_page(id, caller, visit, Forms::default(), None).await
}

/// `POST /organiser/showtimes/{id}/door`: pairs a scanner or revokes one. Pairing does not redirect, because the link
/// is shown only once.
pub(crate) async fn change_scanners(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    if form.text("do") == "remove" {
        return match with_retry(|| app.check_in.revoke_scanner(caller, id, form.text("id"))).await {
            // A double click finds the key already revoked.
            Err(problem) if problem.code() != Code::NoSuchKey => Err(problem),
            _ => visit.redirect(&page_path(id), None, None),
        };
    }
    let mut forms = Forms::default();
    let error = match with_retry(|| app.check_in.pair_scanner(caller, id, form.text("door"), &form.key)).await {
        Ok(pairing) => {
            let link = PairingLink { door: pairing.scanner.door, url: pairing.url };
            return render_page(id, caller, visit, forms, Some(link)).await;
        }
        Err(problem) if problem.code() == Code::LimitReached => "scanners-full",
        Err(problem) if problem.code() == Code::OutOfBounds => "door",
        Err(problem) => return Err(problem),
    };
    forms.values.insert("door".to_owned(), form.text("door").to_owned());
    forms.wrong.insert("door".to_owned(), error);
    render_page(id, caller, visit, forms, None).await
}

async fn render_page(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    forms: Forms,
    pairing: Option<PairingLink>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let report = with_retry(|| app.check_in.get_arrivals(caller, id)).await?;
    let scanners = match caller.scopes.has(Scope::Sales) {
        true => with_retry(|| app.check_in.list_scanners(caller, id)).await?,
        false => Vec::new(),
    };
    let event = load_event(&app, &showtime).await;
    let show = show_with_changes(&showtime, event.as_deref());
    let zone = show.starts_at.zone.clone();
    let zone = zone.as_deref();
    let door = |(door, counts): (String, DoorCounts)| DoorRow {
        door,
        check_ins: counts.check_ins,
        check_outs: counts.check_outs,
        conflicts: counts.conflicts,
        last_scan_at: moment(counts.last_scan_at, zone),
    };
    let scanner = |Scanner { id, door, expires_at }| ScannerRow {
        id: id.to_string(),
        door,
        expires_at: moment(expires_at, zone),
    };
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page = ArrivalsPage {
        show,
        sold: report.sold,
        arrived: report.arrived,
        inside: report.inside,
        doors: report.doors.into_iter().map(door).collect(),
        conflicts: report.conflicts.into_iter().map(|conflict| conflict_row(conflict, zone)).collect(),
        scanners: scanners.into_iter().map(scanner).collect(),
        pairing,
        forms,
    };
    let heading = app.ctx.organisation_name(showtime.info.organisation).await;
    let settings = FrameSettings { heading, ..FrameSettings::default() };
    visit.render(status, page, settings).await
}

fn conflict_row(OfflineConflict { scan, decision, .. }: OfflineConflict, zone: Option<&str>) -> ConflictRow {
    ConflictRow {
        order: decision
            .place
            .as_ref()
            .map(|place| OrderLink { id: place.order.to_string(), number: order_number(place.order) }),
        seat: decision.place.map(|place| place.seat),
        reason: match decision.verdict {
            ScanVerdictName::AlreadyUsed => "alreadyUsed",
            ScanVerdictName::Void => "void",
            ScanVerdictName::Unpaid => "unpaid",
            ScanVerdictName::Replaced => "replaced",
            ScanVerdictName::Canceled => "canceled",
            ScanVerdictName::WrongTime => "wrongTime",
            ScanVerdictName::WrongShowtime => "wrongShowtime",
            _ => "notFound",
        },
        scan: DoorScan { door: scan.door, at: moment(scan.at, zone) },
        earlier: decision.earlier.map(|earlier| DoorScan { door: earlier.door, at: moment(earlier.at, zone) }),
    }
}
