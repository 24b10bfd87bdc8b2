//! The page of a house's money: the ledger, what is owed, and the accounts.

use crate::services::{Ledger, OF_BANK, Repayment, Span, kind_of, reference_of, way_of};
use crate::common::error::Fault;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::organiser::about::read;
use crate::pages::organiser::edited_fields::{Refused, forms};
use crate::pages::organiser::order_transactions::named;
use crate::pages::view_models::{moment, money};
use crate::pages::visit::{FrameSettings, Visit, patiently};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use std::collections::BTreeSet;
use vestibule_api::Code;
use vestibule_cluster::Consistency;
use vestibule_engine::{BY_TRANSFER, LedgerLine};
use vestibule_payments::bank::statement::{BadFile, LINES_MAX};
use vestibule_web::View;
use vestibule_web::views::{LedgerPart, MoneyPage, MoneyRow, OwingRow, Unreadable};

pub(super) const PATH: &str = "/organiser/money";
/// How many lines of the ledger the page shows, and how many orders that owe money.
const ROWS_MAX: usize = 100;

/// What a page shows besides the books.
#[derive(Default)]
struct Extras<'a> {
    query: Option<&'a Query>,
    refused: Option<Refused<'a>>,
    unreadable: Option<Unreadable>,
}

/// `GET /organiser/money`
pub(crate) async fn show_books(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    draw(caller, visit, Extras { query: Some(&query), ..Extras::default() }).await
}

/// `POST /organiser/money/bank`
pub(crate) async fn save_bank(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, house) = (visit.desk.clone(), caller.organiser()?.organisation()?);
    // Both, or neither: that removes the account.
    let needed = ["accountHolder", "iban"];
    let is_removed = needed.iter().all(|name| form.text(name).is_empty());
    let (texts, wrong) = read(&form, OF_BANK, if is_removed { &[] } else { &needed });
    if !wrong.is_empty() {
        return draw(caller, visit, Extras { refused: Some(Refused { form: &form, wrong }), ..Extras::default() })
            .await;
    }
    match patiently(|| desk.change_seller(caller, house, &form.key, &texts)).await {
        Ok(_) => visit.go_on(&format!("{PATH}?done=bank#bank"), None, None),
        Err(problem) if problem.code() == Code::SignInAgain => {
            visit.go_on(&format!("/account/verify?next={PATH}%23bank"), None, None)
        }
        Err(problem) => Err(problem),
    }
}

/// The page after a file was refused: `of` is the form that sent it.
pub(super) async fn refuse(caller: Caller, visit: Visit, of: &'static str, fault: Fault) -> Result<Response, Problem> {
    let Fault::BadFile(bad) = fault else { return Err(fault.into()) };
    let (why, line) = match bad {
        BadFile::Format => ("format", 0),
        BadFile::Column(name) => (name, 0),
        BadFile::Line(line) => ("line", line),
        BadFile::TooLong => ("long", LINES_MAX),
    };
    let unreadable = Some(Unreadable { of, why: why.to_owned(), line: line as u64 });
    draw(caller, visit, Extras { unreadable, ..Extras::default() }).await
}

/// A page below that of the books.
pub(super) async fn page(
    caller: Caller,
    mut visit: Visit,
    status: StatusCode,
    view: &View,
) -> Result<Response, Problem> {
    if !visit.path.starts_with(&format!("{PATH}?")) {
        PATH.clone_into(&mut visit.path);
    }
    let heading = visit.desk.house_name(caller.organiser()?.organisation()?).await;
    visit.page(status, view, FrameSettings { heading, ..FrameSettings::default() }).await
}

async fn draw(
    caller: Caller,
    visit: Visit,
    Extras { query, refused, unreadable }: Extras<'_>,
) -> Result<Response, Problem> {
    let (desk, house) = (visit.desk.clone(), caller.organiser()?.organisation()?);
    let asked = |name| query.and_then(|query| query.text(name)).filter(|text| !text.is_empty());
    let profile = patiently(|| desk.profile_of(house, Consistency::Linearizable)).await?;
    let saved = OF_BANK.iter().map(|&(name, _)| (name.to_owned(), profile.get(name).cloned().unwrap_or_default()));
    let mut forms = forms(saved.collect(), refused, asked("done"));
    let [from, to] = ["from", "to"].map(|name| {
        forms.values.insert(name.to_owned(), asked(name).unwrap_or_default().to_owned());
        asked(name)?.parse().map_err(|_| forms.wrong.insert(name.to_owned(), "day")).ok()
    });
    let span = Span { from, to, zone: None, way: asked("way").map(str::to_owned) };
    let ledger = match patiently(|| desk.see_ledger(caller, &span)).await {
        Ok(ledger) => Some(ledger),
        Err(problem) if problem.status().is_client_error() => {
            forms.wrong.insert("from".to_owned(), "span");
            None
        }
        Err(problem) => return Err(problem),
    };
    let days = ledger.iter().flat_map(|ledger| [("from", ledger.from), ("to", ledger.to)]);
    forms.values.extend(days.map(|(name, day)| (name.to_owned(), day.to_string())));
    forms.values.insert("way".to_owned(), span.way.clone().unwrap_or_default());

    let mut owing = patiently(|| desk.see_owing(caller)).await?;
    // Those first for which somebody has to do something.
    owing.sort_by_key(|it| {
        (it.is_part, !matches!(it.repayment, Repayment::ByHand(_) | Repayment::Failed | Repayment::Unanswered))
    });
    let owing_more = owing.len().saturating_sub(ROWS_MAX) as u64;
    let owing = owing.into_iter().take(ROWS_MAX).map(|it| {
        let state = if it.is_part { "part" } else { it.repayment.as_str() };
        OwingRow { order: named(it.order), email: it.email, amount: money(it.amount), state }
    });
    let account = desk.account_name_of(house);
    let is_right = forms.wrong.is_empty() && unreadable.is_none();
    let view = MoneyPage {
        forms,
        ledger: ledger.map(|ledger| part_of(&ledger, span.way.as_deref(), account.as_deref())),
        owing: owing.collect(),
        owing_more,
        organisation: house.to_string(),
        account: account.map(|name| (name, desk.abilities_of(house).is_test)),
        unreadable,
    };
    page(caller, visit, if is_right { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY }, &View::Money(view))
        .await
}

fn part_of(ledger: &Ledger, way: Option<&str>, account: Option<&str>) -> LedgerPart {
    let mut sums: Vec<_> = ledger.sums().into_iter().collect();
    sums.sort_by_key(|&((currency, way), _)| (currency, way.is_none()));
    let ways = sums.iter().filter_map(|((_, way), _)| *way).chain(way).chain(account).chain([BY_TRANSFER]);
    let ways = ways.collect::<BTreeSet<_>>().into_iter().map(str::to_owned).collect();
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs([("from", ledger.from.to_string()), ("to", ledger.to.to_string())]);
    query.extend_pairs(way.map(|way| ("way", way)));
    let row = |line: &LedgerLine| MoneyRow {
        at: moment(line.at, Some(&ledger.zone)),
        kind: kind_of(line),
        state: "done",
        way: way_of(line).to_owned(),
        amount: money(line.amount),
        order: named(line.order),
        reference: reference_of(line).to_owned(),
    };
    let sums =
        sums.into_iter().map(|((currency, way), sums)| (way.map(str::to_owned), sums.money(currency).map(money)));
    LedgerPart {
        zone: ledger.zone.clone(),
        query: query.finish(),
        sums: sums.collect(),
        ways,
        rows: ledger.lines.iter().rev().take(ROWS_MAX).map(row).collect(),
        count: ledger.lines.len() as u64,
    }
}
