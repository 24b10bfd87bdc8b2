//! The page that shows how a list of access codes was read, before it is imported.

use super::shared::PageResult;
use crate::common::list_lines::list_lines;
use crate::pages::shared::about::queue_with_changes;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::list_lines_view;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::CodeList;
use crate::tokens::Caller;
use http::StatusCode;
use vestibule_engine::ShowtimeId;
use vestibule_seatlist::SkipReason;
use vestibule_web::views::{ConfirmCodes, UnusualCode};

pub(super) async fn render(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    list: &CodeList,
    is_for_all_dates: bool,
) -> PageResult {
    let app = visit.app.clone();
    let (queue, event) = with_retry(|| app.access_codes.reload_own_sale(caller, id)).await?;
    let view = ConfirmCodes {
        show: queue_with_changes(&queue, Some(&event)),
        codes: list.codes.clone(),
        lines: list_lines_view(&list_lines(&list.lines)),
        unusual: list.unusual.as_ref().map(|code| UnusualCode { line: code.line, text: code.text.clone() }),
        lacks_digits: list.lacks_digits(),
        reformatted_lines: list.reformatted.to_string(),
        struck_out_lines: list.struck_out.to_string(),
        hidden_row_count: list.lines.skipped.get(&SkipReason::Hidden).map_or(0, |lines| lines.count),
        hidden_columns: list.unread.hidden_columns.clone(),
        unread_sheets: list.unread.sheets.clone(),
        hidden_sheets: list.unread.hidden_sheets.clone(),
        is_for_all_dates,
    };
    let settings = FrameSettings { heading: Some(event.seller.clone()), ..FrameSettings::default() };
    visit.render(StatusCode::OK, view, settings).await
}
