//! API handlers that preview the import of a seating plan, a seat list or a list of invitation codes.

use crate::common::error::out_of_bounds;
use crate::common::list_lines::{line_numbers, list_lines};
use crate::http::body::read_body;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json};
use crate::services::{AppState, CodeListError, VenueFile, parse_code_list, parse_venue_file};
use crate::tokens::Caller;
use axum::extract::{Request, State};
use http::{StatusCode, header};
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::preview::{
    CodeListPreview, Preview, PreviewCategory, PreviewPrice, PreviewRow, PreviewSection, SeatQuestion,
};
use vestibule_api::bodies::venues::Severity;
use vestibule_api::convert::venues::{areas_on_sale, remarks};
use vestibule_engine::plan::{Answer, Question};
use vestibule_engine::{SEAT_BLOCKED, SEAT_COMPANION, SEAT_WHEELCHAIR, SeatMap, ShowtimeId};
use vestibule_seatlist::{CategoryPrice, Price};
use vestibule_web::{Language, minor_digits, word};

/// Stores nothing. `POST /venues` accepts the `plan` in the response.
pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    query: Query,
    request: Request,
) -> ApiResult<Preview> {
    caller.organiser()?;
    let media = file_media_type(&request)?;
    let answers = Answer::list(query.text("answers").unwrap_or_default());
    let answers = answers.map_err(|why| Problem::malformed(format!("answers: {why}")).with("field", "answers"))?;
    let is_csv = media.starts_with("text/csv");
    let body = read_body(request, &app, app.ctx.config.plan_len_max).await?;
    app.ctx.file_pool.run(move || preview_response(parse_venue_file(&body, is_csv, &answers)?)).await?
}

/// Stores nothing. `POST …/invitation-codes` accepts the `codes` in the response.
pub(super) async fn show_codes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    request: Request,
) -> ApiResult<CodeListPreview> {
    app.queue.get_own_gated(caller, id).await?;
    file_media_type(&request)?;
    let body = read_body(request, &app, app.ctx.config.plan_len_max).await?;
    let list = app.ctx.file_pool.run(move || parse_code_list(&body)).await?.map_err(code_list_problem)?;
    let preview = CodeListPreview {
        lines: list_lines(&list.lines),
        unusual_line: list.unusual.as_ref().map(|code| code.line),
        lacks_digits: list.lacks_digits(),
        reformatted: line_numbers(&list.reformatted),
        struck_out: line_numbers(&list.struck_out),
        codes: list.codes,
        unread_sheets: list.unread.sheets,
        hidden_sheets: list.unread.hidden_sheets,
        hidden_columns: list.unread.hidden_columns,
    };
    json(StatusCode::OK, &preview)
}

fn code_list_problem(error: CodeListError) -> Problem {
    match error {
        CodeListError::Empty => out_of_bounds("body", "the list has no codes").into(),
        CodeListError::Unreadable(reason) => out_of_bounds("body", reason).into(),
        CodeListError::Line(error) => {
            let reason = match word(&format!("list-error-{}", error.reason), Language::English) {
                Ok(reason) => reason,
                Err(why) => return Problem::internal(why),
            };
            let problem = Problem::from(out_of_bounds("body", format!("line {}: {reason}", error.line)));
            problem.with("line", error.line).with("column", error.column).with("text", error.text)
        }
    }
}

/// The body's media type in lower case, unless the body is a form.
fn file_media_type(request: &Request) -> Result<String, Problem> {
    let media = request.headers().get(header::CONTENT_TYPE).and_then(|media| media.to_str().ok()).unwrap_or_default();
    let media = media.to_ascii_lowercase();
    if media.starts_with("multipart/") {
        let detail = "multipart forms are not accepted: send the file as the body (with curl, --data-binary @list.csv)";
        return Err(Problem::new(Code::NotAFile, detail));
    }
    Ok(media)
}

fn question_body((question, number): (&Question, usize)) -> SeatQuestion {
    let Question { source, text, count, seats, answer, .. } = question;
    SeatQuestion {
        number,
        source: source.clone(),
        text: text.clone(),
        count: *count,
        seats: seats.clone(),
        answer: answer.as_str().to_owned(),
    }
}

fn preview_response(file: VenueFile) -> ApiResult<Preview> {
    let map = file.map.as_ref();
    // The released preview has no field for ticket types.
    let mut warnings = file.warnings.clone();
    for listed in &file.ticket_types {
        let message = format!("“{}” is a ticket type: add it to the showtime with setTicketTypes", listed.name);
        warnings.push("file".into(), "the file".into(), message);
    }
    let preview = Preview {
        name: map.map(|map| map.name.clone()),
        seats: map.map_or(0, SeatMap::seat_count),
        sections: map.map(sections).unwrap_or_default(),
        categories: map.map(|map| categories(map, &file.prices)).unwrap_or_default(),
        areas: map.map(areas_on_sale).unwrap_or_default(),
        problems: [remarks(&file.problems, Severity::Error), remarks(&warnings, Severity::Warning)].concat(),
        questions: file.questions.iter().zip(1..).map(question_body).collect(),
        lines: file.lines,
        plan: if file.problems.is_empty() { file.plan } else { None },
    };
    json(StatusCode::OK, &preview)
}

fn sections(map: &SeatMap) -> Vec<PreviewSection> {
    let sections = map.sections.iter().map(|section| {
        let rows = section.rows.iter().map(|row| PreviewRow { name: row.name.clone(), seats: row.seats.len() });
        let seats = || section.rows.iter().flat_map(|row| row.seats.iter());
        let with = |flag: u8| seats().filter(|seat| seat.flags & flag != 0).count();
        PreviewSection {
            name: section.name.clone(),
            seats: seats().count(),
            wheelchair: with(SEAT_WHEELCHAIR),
            companion: with(SEAT_COMPANION),
            kept_back: with(SEAT_BLOCKED),
            rows: rows.collect(),
        }
    });
    sections.collect()
}

fn categories(map: &SeatMap, prices: &[CategoryPrice]) -> Vec<PreviewCategory> {
    let mut seats = vec![0; map.categories.len()];
    map.seats().for_each(|seat| seats[usize::from(seat.category.0)] += 1);
    let prices: BTreeMap<&str, &Price> =
        prices.iter().filter_map(|it| Some((it.category.as_str(), it.price.as_ref()?))).collect();
    let categories = map.categories.iter().zip(seats);
    let category = |(category, seats): (&vestibule_engine::Category, usize)| {
        let price = prices.get(category.name.as_str()).map(|price| price_body(price));
        PreviewCategory { name: category.name.clone(), seats, price }
    };
    categories.map(category).collect()
}

fn price_body(price: &Price) -> PreviewPrice {
    let digits = price.currency.as_deref().map_or(2, minor_digits);
    PreviewPrice { amount: price.minor_units(digits), currency: price.currency.clone() }
}
