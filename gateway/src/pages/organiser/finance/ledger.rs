//! The finance page: an organisation's ledger, outstanding refunds and payment accounts.

use super::credit_rows::credit_list_view;
use crate::common::error::ServiceError;
use crate::common::list_error::ListError;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::organiser::form_state::{RejectedForm, form_state};
use crate::pages::organiser::order_transactions::order_id_and_number;
use crate::pages::organiser::profile_form::{normalise_profile, profile_fields, read_profile};
use crate::pages::organiser::stats::outstanding;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::receipt_views::{journal_view, moment_if_other_day};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::list_error_view;
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{
    BANK_ACCOUNT_FIELDS, Ledger, LedgerSelection, NextRefundStatus, ProfilePatch, debt_totals, ledger_line_kind,
    ledger_line_method, ledger_line_reference,
};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use std::collections::BTreeSet;
use vestibule_api::Code;
use vestibule_cluster::Consistency;
use vestibule_engine::{BY_TRANSFER, BY_WRITE_OFF, MoneyMovement};
use vestibule_payments::bank::statement::{BadFile, EntryPart, Expected, LINES_MAX, StatementError};
use vestibule_web::PageView;
use vestibule_web::views::{
    LedgerPart, LedgerSumRow, ListErrorView, MoneyPage, MoneyRow, OwingRow, ProviderAccount, ShortfallRow,
    UnmatchedPaymentRow, Unreadable,
};

pub(super) const PATH: &str = "/organiser/money";
/// Maximum number of ledger entries shown, and of debts.
const ROWS_MAX: usize = 100;
/// How many unmatched credits are shown. The others are on a page of their own.
const CREDITS_SHOWN: u32 = 5;

/// The filters and form errors to show on the page.
#[derive(Default)]
struct Extras<'a> {
    query: Option<&'a Query>,
    refused: Option<RejectedForm<'a>>,
    unreadable: Option<Unreadable>,
    list_error: Option<ListErrorView>,
}

/// `GET /organiser/money`
pub(crate) async fn show_ledger(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    render_ledger(caller, visit, Extras { query: Some(&query), ..Extras::default() }).await
}

/// `POST /organiser/money/bank`
pub(crate) async fn save_bank(caller: Caller, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let profile =
        with_retry(|| app.bank_transfers.get_organisation_profile(organisation, Consistency::Linearizable)).await?;
    let merged =
        visit.merge(&normalise_profile(&form, BANK_ACCOUNT_FIELDS), &profile_fields(BANK_ACCOUNT_FIELDS, &profile));
    // Both fields are required, unless both are empty, which removes the account.
    let needed = ["accountHolder", "iban"];
    let is_removed = needed.iter().all(|name| merged.text(name).is_empty());
    let mut reader = FormReader::new(&merged);
    let texts = read_profile(&mut reader, BANK_ACCOUNT_FIELDS, if is_removed { &[] } else { &needed });
    if !reader.has_errors() && !visit.has_conflicts() {
        let patch = ProfilePatch::unless_changed_since(texts, &profile);
        let mut saved = Ok(());
        if !patch.texts.is_empty() {
            let update = || app.catalogue.update_seller_profile(caller, organisation, &form.key, &patch);
            saved = with_retry(update).await.map(drop);
        }
        match saved {
            Ok(()) => return visit.redirect(&format!("{PATH}?done=bank#bank"), None, None),
            Err(problem) if problem.code() == Code::SignInAgain => {
                return visit.redirect(&format!("/account/verify?next={PATH}%23bank"), None, None);
            }
            Err(problem) => visit.note_conflict(problem)?,
        }
    }
    let refused = Some(RejectedForm { form: &form, errors: reader.into_errors() });
    render_ledger(caller, visit, Extras { refused, ..Extras::default() }).await
}

/// `POST /organiser/money/unmatched`
pub(crate) async fn resolve_unmatched(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    with_retry(|| visit.app.back_office.resolve_unmatched_payment(caller, form.text("id"))).await?;
    visit.redirect(&format!("{PATH}#unmatched"), None, None)
}

/// Renders the page after a rejected upload. `of` names the form that submitted the file.
pub(super) async fn render_upload_error(
    caller: Caller,
    visit: Visit,
    of: &'static str,
    error: ServiceError,
) -> Result<Response, Problem> {
    let ServiceError::BadStatement(error) = error else { return Err(error.into()) };
    let mut list_error = None;
    let is_net = matches!(error, StatementError::Cell { expected: Expected::PayoutNet, .. });
    if let StatementError::Cell { line, column, cell, expected, .. } = &error
        && !is_net
    {
        let reason = match expected {
            Expected::EndOfLine => "extra-cell",
            Expected::PayoutCurrency => "currency",
            _ => "amount",
        };
        list_error = Some(list_error_view(ListError::new(*line as u64, Some(*column), cell, reason)));
    }
    let file = if let StatementError::InArchive { name, .. } = &error { Some(name.clone()) } else { None };
    let (why, line) = match BadFile::from(error) {
        BadFile::Format => ("format", 0),
        BadFile::Column(name) => (name, 0),
        BadFile::Line(line) if is_net => ("net", line),
        BadFile::Line(line) => ("line", line),
        BadFile::TooLong => ("long", LINES_MAX),
        BadFile::Quote(quote) => ("quote", quote.line),
        BadFile::Truncated(line) => ("truncated", line),
        BadFile::Xml(line) => ("xml", line),
        BadFile::Entry(line, EntryPart::Amount) => ("entry-amount", line),
        BadFile::Entry(line, EntryPart::Currency) => ("entry-currency", line),
        BadFile::Entry(line, EntryPart::Date) => ("entry-date", line),
        BadFile::Entry(line, EntryPart::Sign) => ("entry-sign", line),
        BadFile::Entry(line, EntryPart::Status) => ("entry-status", line),
        BadFile::Archive => ("archive", 0),
        BadFile::NoStatement => ("no-statement", 0),
        BadFile::PaymentExport => ("payment-export", 0),
    };
    let unreadable = Some(Unreadable { of, why: why.to_owned(), line: line as u64, file });
    render_ledger(caller, visit, Extras { unreadable, list_error, ..Extras::default() }).await
}

/// Renders the finance page or one of its subpages.
pub(super) async fn render_finance_page(
    caller: Caller,
    mut visit: Visit,
    status: StatusCode,
    view: impl PageView,
) -> Result<Response, Problem> {
    if !visit.path.starts_with(&format!("{PATH}?")) {
        PATH.clone_into(&mut visit.path);
    }
    let heading = visit.app.ctx.organisation_name(caller.organiser()?.organisation()?).await;
    visit.render(status, view, FrameSettings { heading, ..FrameSettings::default() }).await
}

async fn render_ledger(
    caller: Caller,
    mut visit: Visit,
    Extras { query, refused, unreadable, list_error }: Extras<'_>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let asked = |name| query.and_then(|query| query.text(name)).filter(|text| !text.is_empty());
    let profile =
        with_retry(|| app.bank_transfers.get_organisation_profile(organisation, Consistency::Linearizable)).await?;
    let mut forms = form_state(&mut visit, &profile_fields(BANK_ACCOUNT_FIELDS, &profile), refused, asked("done"));
    forms.list_error = list_error;
    let [from, to] = ["from", "to"].map(|name| {
        forms.values.insert(name.to_owned(), asked(name).unwrap_or_default().to_owned());
        asked(name)?.parse().map_err(|_| forms.wrong.insert(name.to_owned(), "day")).ok()
    });
    let span = LedgerSelection { from, to, zone: None, method: asked("way").map(str::to_owned) };
    let ledger = match with_retry(|| app.back_office.get_ledger(caller, &span)).await {
        Ok(ledger) => Some(ledger),
        Err(problem) if problem.status().is_client_error() => {
            forms.wrong.insert("from".to_owned(), "span");
            None
        }
        Err(problem) => return Err(problem),
    };
    let days = ledger.iter().flat_map(|ledger| [("from", ledger.from), ("to", ledger.to)]);
    forms.values.extend(days.map(|(name, day)| (name.to_owned(), day.to_string())));
    forms.values.insert("way".to_owned(), span.method.clone().unwrap_or_default());

    let mut receipts = None;
    if let Some(same_days) = ledger.as_ref().map(Ledger::selection) {
        let journal = with_retry(|| app.receipts.get_journal(caller, &same_days)).await?;
        receipts = journal_view(&journal, visit.language);
    }
    let mut owing = with_retry(|| app.back_office.list_debts(caller)).await?;
    let outstanding = debt_totals(&owing).iter().map(outstanding).collect();
    // List refunds that need staff action first.
    owing.sort_by_key(|it| {
        (
            it.is_part_payment(),
            !matches!(it.status, NextRefundStatus::Manual(_) | NextRefundStatus::Failed | NextRefundStatus::Unanswered),
        )
    });
    let owing_more = owing.len().saturating_sub(ROWS_MAX) as u64;
    let owing = owing.into_iter().take(ROWS_MAX).map(|it| {
        let state = if it.is_part_payment() { "part" } else { it.status.as_str() };
        OwingRow { order: order_id_and_number(it.order), email: it.email, amount: money(it.amount), state }
    });
    let account = app.payments.payment_account_name(organisation);
    let unmatched = with_retry(|| app.back_office.list_unmatched_payments(caller)).await?;
    let shortfalls = with_retry(|| app.counter.list_shortfalls(caller))
        .await?
        .into_iter()
        .map(|it| ShortfallRow {
            order: order_id_and_number(it.order),
            owed: money(it.shortfall),
            written_off: money(it.written_off),
        })
        .collect();
    let credits = with_retry(|| app.bank_transfers.list_credits(caller, true, None, CREDITS_SHOWN)).await?;
    let are_refunds_paused = with_retry(|| app.payments.restore.are_refunds_paused()).await?;
    let unmatched_payments = unmatched
        .into_iter()
        .map(|(id, payment)| UnmatchedPaymentRow {
            id,
            order_number: order_id_and_number(payment.order).number,
            at: moment(payment.begun_at, ledger.as_ref().map(|ledger| &*ledger.zone)),
            amount: money(payment.amount),
            reference: payment.reference,
        })
        .collect();
    let is_right = forms.wrong.is_empty() && unreadable.is_none();
    let view = MoneyPage {
        forms,
        ledger: ledger.map(|ledger| ledger_view(&ledger, span.method.as_deref(), account.as_deref())),
        owing: owing.collect(),
        owing_more,
        organisation: organisation.to_string(),
        account: account
            .map(|name| ProviderAccount { name, is_test: app.payments.provider_capabilities(organisation).is_test }),
        unreadable,
        receipts,
        outstanding,
        are_refunds_paused,
        unmatched_payments,
        credits: credit_list_view(credits, true),
        shortfalls,
    };
    render_finance_page(caller, visit, if is_right { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY }, view)
        .await
}

fn ledger_view(ledger: &Ledger, method: Option<&str>, account: Option<&str>) -> LedgerPart {
    let mut sums: Vec<_> = ledger.sums().into_iter().collect();
    sums.sort_by_key(|&((currency, method), _)| (currency, method.is_none()));
    let methods = sums.iter().filter_map(|((_, method), _)| *method).chain(method).chain(account).chain([BY_TRANSFER]);
    let methods = methods.collect::<BTreeSet<_>>().into_iter().map(str::to_owned).collect();
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs([("from", ledger.from.to_string()), ("to", ledger.to.to_string())]);
    query.extend_pairs(method.map(|method| ("way", method)));
    let row = |MoneyMovement { line, recorded_at }: &MoneyMovement| MoneyRow {
        at: moment(line.at, Some(&ledger.zone)),
        recorded_at: moment_if_other_day(*recorded_at, line.at, &ledger.zone),
        kind: ledger_line_kind(line),
        state: "done",
        method: ledger_line_method(line).to_owned(),
        amount: money(line.amount),
        order: order_id_and_number(line.order),
        reference: ledger_line_reference(line),
    };
    let written_off = sums.iter().filter(|((_, method), sums)| method.is_none() && sums.written_off.amount != 0);
    let written_off = written_off.map(|(_, sums)| money(sums.written_off)).collect();
    let sums = sums.into_iter().filter(|((_, method), _)| *method != Some(BY_WRITE_OFF)).map(|((_, method), sums)| {
        LedgerSumRow { method: method.map(str::to_owned), amounts: sums.columns.map(money) }
    });
    LedgerPart {
        zone: ledger.zone.clone(),
        query: query.finish(),
        sums: sums.collect(),
        written_off,
        methods,
        rows: ledger.movements.iter().rev().take(ROWS_MAX).map(row).collect(),
        count: ledger.movements.len() as u64,
    }
}
