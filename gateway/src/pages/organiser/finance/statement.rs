//! Previews a bank statement, and books it once staff confirm.

use super::credit_rows::Line;
use super::ledger::{render_finance_page, render_upload_error};
use super::statement_lines::{ROWS_MAX, Results, entry_id};
use crate::common::error::ServiceError;
use crate::http::problem::Problem;
use crate::pages::organiser::order_transactions::order_id_and_number;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{
    DebitStatus, MatchedStatement, ReviewReason, StatementFile, StatementLineStatus, mapping_parameters, parse_mapping,
};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use flate2::Compression;
use flate2::read::{ZlibDecoder, ZlibEncoder};
use http::StatusCode;
use std::io::Read;
use vestibule_engine::Currency;
use vestibule_payments::bank::line_report::{LineReport, SkippedFile, SkippedLine};
use vestibule_payments::bank::statement::{BadFile, Expected, StatementError};
use vestibule_web::views::{
    LineReportView, ResultCount, SkippedFileRow, SkippedLineRow, StatementPage, StatementPreview, StatementQuestion,
    StatementRow,
};

/// `POST /organiser/money/statement`: an upload, a changed mapping, or the confirmation.
///
/// Gateways store nothing, so the preview's form carries the file.
pub(crate) async fn load(caller: Caller, visit: Visit, request: Request) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let (form, upload) = Form::with_file(request, &app).await?;
    let typed = form.has("packed").then(|| parse_mapping(|name| form.text(name))).transpose()?;
    let packed = form.text("packed").to_owned();
    let len_max = app.ctx.config.plan_len_max;
    let convert = move || match &*packed {
        "" => Some((pack(&upload)?, upload)),
        _ => unpack(&packed, len_max).map(|file| (packed, file)),
    };
    let (packed, file) = app.ctx.file_pool.run(convert).await?.ok_or_else(|| {
        Problem::malformed("the form field `packed` is not a valid bank statement").with("field", "packed")
    })?;
    let usual = with_retry(|| app.ctx.organisation_currency(organisation)).await?.unwrap_or(Currency(*b"EUR"));
    let StatementFile { sample, mapping, parsed } =
        app.bank_transfers.read_statement(caller, file, usual, |saved| typed.unwrap_or(saved)).await?;

    let mut preview = StatementPreview::default();
    preview.mapping = mapping_parameters(&mapping);
    preview.fingerprint = preview.mapping.values().cloned().collect::<Vec<_>>().join(";");
    preview.file = packed;
    preview.currency = usual.to_string();
    if let Some(sample) = &sample {
        preview.headings = sample.headings.clone();
        preview.rows = sample.rows.clone();
    }
    let parsed = match parsed {
        Ok(parsed) => parsed,
        Err(error) => {
            let Some(question) = question(&error).filter(|_| sample.is_some()) else {
                return render_upload_error(caller, visit, "statement", ServiceError::BadStatement(error)).await;
            };
            preview.question = Some(question);
            let page = StatementPage { preview: Some(preview), ..StatementPage::default() };
            return render_finance_page(caller, visit, StatusCode::UNPROCESSABLE_ENTITY, page).await;
        }
    };
    // A mapping that was changed after the preview gets a preview of its own.
    if form.text("action") != "book" || form.text("previewed") != preview.fingerprint {
        let matched = app.bank_transfers.match_statement(caller, parsed).await?;
        preview.transfers = matched.lines.iter().map(|line| line.shares.len() as u64).sum();
        return render(caller, visit, matched, Some(preview)).await;
    }
    if let Some(sample) = &sample {
        app.bank_transfers.remember_mapping(organisation, sample, &mapping).await;
    }
    let booked = app.bank_transfers.book_statement(caller, parsed).await?;
    render(caller, visit, booked, None).await
}

fn pack(file: &[u8]) -> Option<String> {
    let mut packed = Vec::new();
    ZlibEncoder::new(file, Compression::fast()).read_to_end(&mut packed).ok()?;
    Some(URL_SAFE_NO_PAD.encode(packed))
}

fn unpack(text: &str, len_max: usize) -> Option<Bytes> {
    let packed = URL_SAFE_NO_PAD.decode(text).ok()?;
    let mut file = Vec::new();
    ZlibDecoder::new(&packed[..]).take(len_max as u64 + 1).read_to_end(&mut file).ok()?;
    (file.len() <= len_max).then(|| file.into())
}

/// The error as a question, if a mapping can answer it.
fn question(error: &StatementError) -> Option<StatementQuestion> {
    let mut question = StatementQuestion::default();
    question.about = match error {
        StatementError::File(BadFile::Column(_)) => "columns",
        StatementError::Cell { line, column, cell, expected, .. } => {
            question.line = *line as u64;
            question.column = *column as u64;
            question.cell = cell.clone();
            match expected {
                Expected::Date => "date",
                Expected::Sign => "sign",
                Expected::Currency => "currency",
                Expected::EndOfLine | Expected::Cell | Expected::NoDebit => "line",
                _ => "amount",
            }
        }
        _ => return None,
    };
    Some(question)
}

async fn render(
    caller: Caller,
    visit: Visit,
    mut statement: MatchedStatement,
    preview: Option<StatementPreview>,
) -> Result<Response, Problem> {
    statement.lines.sort_by_key(|line| (line.resolution().is_some(), line.status));
    let keeps_credits = with_retry(|| visit.app.bank_transfers.stores_credits()).await?;
    let mut results = Results::default();
    for line in &statement.lines {
        let (result, reason) = match (line.resolution(), line.status.reason()) {
            (Some(resolution), _) => (resolution, None),
            (None, Some(reason)) => ("doubtful", Some(reason)),
            (None, None) => (line.status.as_str(), None),
        };
        let review = if let StatementLineStatus::NeedsReview(review) = line.status { Some(review) } else { None };
        let (id, amount) = line.unbooked().map_or((String::new(), line.entry.amount), |it| (it.id, it.amount));
        let mut row = Line::new(&id, &line.entry, amount, review).row(result, None);
        // A wrong currency is corrected in the mapping, not by naming an order.
        if preview.is_some() || review == Some(ReviewReason::Currency) {
            row.carried.clear();
        }
        results.add(StatementRow {
            reason,
            orders: line.orders.iter().copied().map(order_id_and_number).collect(),
            ..row
        });
        if preview.is_none() {
            if keeps_credits && line.is_new_in(statement.id) {
                results.page.new_lines.push(line.id.clone());
            }
            results.page.booked.extend(line.earlier.iter().map(|it| entry_id(it.order, it.payment)));
            results.page.booked.extend(line.shares.iter().map(|share| entry_id(share.order, share.payment)));
        }
    }
    statement.debits.sort_by_key(|debit| !matches!(debit.status, DebitStatus::Reversible(_)));
    let debits = statement.debits.iter().take(ROWS_MAX).map(|debit| {
        let row = Line::new("", &debit.entry, debit.entry.amount, None).row(debit.status.as_str(), Some(debit.order));
        match debit.status {
            DebitStatus::Reversible(payment) => StatementRow { carried: entry_id(debit.order, payment), ..row },
            _ => row,
        }
    });
    let debits: Vec<_> = debits.collect();
    results.page = StatementPage {
        preview,
        report: Some(line_report_view(&statement.report)),
        more_debits: (statement.debits.len() - debits.len()) as u64,
        debits,
        has_balance_mismatch: statement.has_balance_mismatch,
        ..results.page
    };
    results.render(caller, visit).await
}

pub(super) fn line_report_view(report: &LineReport) -> LineReportView {
    let line_row = |line: &SkippedLine| SkippedLineRow {
        file: line.file.clone(),
        line: line.line as u64,
        reason: line.kind.as_str(),
        text: line.text.clone(),
        orders: line.orders.iter().copied().map(order_id_and_number).collect(),
    };
    let file_row = |file: &SkippedFile| SkippedFileRow { name: file.name.clone(), is_csv: file.is_csv };
    let counts = report.counts.iter().map(|(kind, &count)| ResultCount { result: kind.as_str(), count: count as u64 });
    let skipped: Vec<_> = report.listed().into_iter().map(line_row).collect();
    LineReportView {
        is_table: report.is_table,
        total: report.total as u64,
        counts: counts.collect(),
        more: (report.skipped.len() - skipped.len()) as u64,
        skipped,
        skipped_files: report.skipped_files.iter().map(file_row).collect(),
    }
}
