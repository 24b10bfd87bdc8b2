//! The page that shows how a list of access codes was read, before it is imported.

use super::shared::PageResult;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::show;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{CodeList, ListedCode};
use crate::tokens::Caller;
use http::StatusCode;
use serde::Serialize;
use vestibule_engine::ShowtimeId;
use vestibule_web::views::Show;
use vestibule_web::{Page, PageView};

#[derive(Serialize)]
struct ConfirmCodes<'a> {
    show: Show,
    /// Gateways store nothing, so the form carries all codes. The page shows the first few and the last.
    codes: &'a [String],
    duplicates: usize,
    header_line: Option<u64>,
    unusual: Option<&'a ListedCode>,
    /// A list without any digit may be a list of names.
    lacks_digits: bool,
    unread_sheets: &'a [String],
    is_for_all_dates: bool,
}

impl PageView for ConfirmCodes<'_> {
    const TEMPLATE: &'static str = "identity/confirm-codes.html";
}

pub(super) async fn render(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    list: &CodeList,
    is_for_all_dates: bool,
) -> PageResult {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.access_codes.reload_own_sale(caller, id)).await?;
    visit.add_schedule_change(&showtime, Some(&event));
    let view = ConfirmCodes {
        show: show(&showtime, Some(&event)),
        codes: &list.codes,
        duplicates: list.duplicates,
        header_line: list.header_line,
        unusual: list.unusual.as_ref(),
        lacks_digits: !list.codes.iter().any(|code| code.contains(char::is_numeric)),
        unread_sheets: &list.unread_sheets,
        is_for_all_dates,
    };
    let settings = FrameSettings { heading: Some(event.seller.clone()), ..FrameSettings::default() };
    visit.render(StatusCode::OK, &Page::from_view(&view), settings).await
}
