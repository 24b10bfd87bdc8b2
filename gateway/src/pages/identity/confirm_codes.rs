//! The page that shows how a list of access codes was read, before it is imported.

use super::shared::PageResult;
use crate::pages::shared::about::show_with_changes;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::CodeList;
use crate::tokens::Caller;
use http::StatusCode;
use vestibule_engine::ShowtimeId;
use vestibule_web::views::{ConfirmCodes, UnusualCode};

pub(super) async fn render(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    list: &CodeList,
    is_for_all_dates: bool,
) -> PageResult {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.access_codes.reload_own_sale(caller, id)).await?;
    let view = ConfirmCodes {
        show: show_with_changes(&showtime, Some(&event)),
        codes: list.codes.clone(),
        duplicates: list.duplicates,
        header_line: list.header_line,
        unusual: list.unusual.as_ref().map(|code| UnusualCode { line: code.line, text: code.text.clone() }),
        lacks_digits: !list.codes.iter().any(|code| code.contains(char::is_numeric)),
        unread_sheets: list.unread_sheets.clone(),
        is_for_all_dates,
    };
    let settings = FrameSettings { heading: Some(event.seller.clone()), ..FrameSettings::default() };
    visit.render(StatusCode::OK, view, settings).await
}
