//! Mollie's endpoints for payments, refunds and chargebacks.

pub(crate) mod objects;

use crate::books::{Books, Outflow, OutflowState, Payment, Stage};
use crate::call::{Answer, Call, Refusal};
use crate::text::{decimal, is_url};
use serde_json::{Value, json};

const OPEN_MILLIS: u64 = 15 * 60_000;
/// Within this window, a second refund of the same amount from the same payment is rejected, regardless of its
/// idempotency key.
const DUPLICATE_MILLIS: u64 = 60 * 60_000;
const METHODS: &str = "applepay bancontact banktransfer belfius blik creditcard eps ideal kbc paypal przelewy24 twint";
const CURRENCIES: &str =
    "AED AUD BRL CAD CHF CZK DKK EUR GBP HKD HUF ILS ISK JPY MXN MYR NOK NZD PHP PLN RON SEK SGD THB TWD USD ZAR";

pub(crate) fn answer(books: &mut Books, call: &Call<'_>) -> Answer {
    let (id, rest) = match &call.path[..] {
        ["v2", "payments"] if call.method == "POST" => return create(books, call),
        ["v2", "payments"] => {
            return list(books, call, books.payments.iter().rev().map(|it| objects::payment(books, it)).collect());
        }
        ["v2", "refunds"] => return list(books, call, outflows(&books.payments, |of| &of.refunds, objects::refund)),
        ["v2", "chargebacks"] => {
            return list(books, call, outflows(&books.payments, |of| &of.disputes, objects::chargeback));
        }
        ["v2", "payments", id, rest @ ..] => (id, rest),
        _ => return Err(Refusal::new(404, "", "The resource does not exist.")),
    };
    let index =
        books.find("tr_", id).ok_or_else(|| Refusal::new(404, "", format!("No payment exists with token {id}.")))?;
    let payment = &books.payments[index];
    match (call.method.as_str(), rest) {
        ("GET", []) => Ok((200, objects::payment(books, payment))),
        ("DELETE", []) if payment.is_cancelable && payment.stage == Stage::Open => {
            books.set_stage(index, Stage::Canceled);
            Ok((200, objects::payment(books, &books.payments[index])))
        }
        ("DELETE", []) => Err(invalid_field("", "The payment cannot be canceled.")),
        ("POST", ["refunds"]) => refund(books, call, index),
        ("GET", ["refunds"]) => {
            list(books, call, outflows(&books.payments[index..=index], |of| &of.refunds, objects::refund))
        }
        ("GET", ["chargebacks"]) => {
            list(books, call, outflows(&books.payments[index..=index], |of| &of.disputes, objects::chargeback))
        }
        _ => Err(Refusal::new(404, "", "The resource does not exist.")),
    }
}

fn create(books: &mut Books, call: &Call<'_>) -> Answer {
    let known = ["amount", "description", "redirectUrl", "cancelUrl", "webhookUrl", "method", "locale", "metadata"];
    let body = body(call, &known)?;
    let (amount, currency) = parse_money(&body["amount"])?;
    let title = body["description"].as_str().filter(|it| !it.trim().is_empty());
    let title: String =
        title.ok_or_else(|| invalid_field("description", "The description is invalid."))?.chars().take(255).collect();
    let url = |field: &'static str| match &body[field] {
        Value::Null => Ok(None),
        Value::String(url) if is_url(url) => Ok(Some(url.clone())),
        _ => Err(invalid_field(field, format!("The {field} is invalid."))),
    };
    let success_url =
        url("redirectUrl")?.ok_or_else(|| invalid_field("redirectUrl", "No redirect URL was provided."))?;
    let cancel_url = url("cancelUrl")?.unwrap_or_else(|| success_url.clone());
    let notice_url = url("webhookUrl")?;
    let methods = match &body["method"] {
        Value::Null => &[][..],
        Value::Array(all) => &all[..],
        one => std::slice::from_ref(one),
    };
    if !methods.iter().all(|method| METHODS.split(' ').any(|known| method == known)) {
        return Err(invalid_field("method", "The payment method is invalid."));
    }
    let index = books.open(Payment {
        amount,
        currency,
        description: title.clone(),
        title,
        success_url,
        cancel_url,
        notice_url,
        is_cancelable: matches!(methods, [only] if only == "banktransfer"),
        echo: json!({"metadata": body["metadata"]}),
        expires_at: books.now + OPEN_MILLIS,
        ..Payment::default()
    });
    Ok((201, objects::payment(books, &books.payments[index])))
}

fn refund(books: &mut Books, call: &Call<'_>, index: usize) -> Answer {
    let body = body(call, &["amount", "description", "metadata"])?;
    let (amount, currency) = parse_money(&body["amount"])?;
    let payment = &books.payments[index];
    let description = body["description"].as_str().unwrap_or_default().to_owned();
    if description.chars().count() > 255 {
        return Err(invalid_field("description", "The description is too long."));
    }
    if payment.stage != Stage::Paid {
        return Err(invalid_field("", "The payment is not paid, and cannot be refunded."));
    }
    if currency != payment.currency {
        return Err(invalid_field("amount.currency", "The currency is not that of the payment."));
    }
    if amount > payment.remaining() {
        return Err(invalid_field("amount.value", "The amount is higher than what remains of the payment."));
    }
    let is_recent =
        |other: &&Outflow| other.flow != OutflowState::Undone && books.now < other.created_at + DUPLICATE_MILLIS;
    if payment.refunds.iter().filter(is_recent).any(|other| other.amount == amount) {
        return Err(Refusal::new(409, "", "A duplicate refund has been detected"));
    }
    let place = books.refund(index, amount, books.fate, (description, body["metadata"].clone()));
    let payment = &books.payments[index];
    Ok((201, objects::refund(payment, &payment.refunds[place])))
}

/// The refunds or chargebacks of these payments, the newest first.
fn outflows(
    payments: &[Payment],
    pick: fn(&Payment) -> &Vec<Outflow>,
    object: fn(&Payment, &Outflow) -> Value,
) -> Vec<Value> {
    let mut all: Vec<_> = payments.iter().flat_map(|of| pick(of).iter().map(move |it| (of, it))).collect();
    all.sort_by_key(|(_, it)| it.created_at);
    all.into_iter().rev().map(|(of, it)| object(of, it)).collect()
}

/// The requested page of these resources.
fn list(books: &Books, call: &Call<'_>, all: Vec<Value>) -> Answer {
    let mut start = 0;
    let mut limit = 50_usize;
    for (name, value) in form_urlencoded::parse(call.query.as_bytes()) {
        let wrong = || Refusal::new(400, "", format!("The query parameter {name} is invalid."));
        match &*name {
            "from" => start = all.iter().position(|it| it["id"] == *value).ok_or_else(wrong)?,
            "limit" => limit = value.parse().ok().filter(|limit| (1..=250).contains(limit)).ok_or_else(wrong)?,
            _ => return Err(wrong()),
        }
    }
    let page: Vec<&Value> = all.iter().skip(start).take(limit).collect();
    let link = |place: usize| {
        let href =
            format!("{}/{}?from={}&limit={limit}", books.base, call.path.join("/"), all.get(place)?["id"].as_str()?);
        Some(json!({"href": href, "type": "application/hal+json"}))
    };
    let links = json!({"previous": start.checked_sub(limit).and_then(link), "next": link(start + limit)});
    let name = call.path.last().copied().unwrap_or_default();
    Ok((200, json!({"count": page.len(), "_embedded": {name: page}, "_links": links})))
}

/// The body of a call, if it is an object that has only known fields.
fn body(call: &Call<'_>, known: &[&str]) -> Result<Value, Refusal> {
    if !call.is_of_type("application/json") {
        return Err(Refusal::new(415, "", "The body must be JSON."));
    }
    let body: Value = serde_json::from_slice(call.body).unwrap_or_default();
    let fields = body.as_object().ok_or_else(|| Refusal::new(400, "", "The body is no JSON object."))?;
    if let Some(name) = fields.keys().find(|name| !known.contains(&name.as_str())) {
        return Err(invalid_field("", format!("Non-existent body parameter \"{name}\" for this API call.")));
    }
    let metadata = body["metadata"].to_string();
    if metadata.len() > 1_024 {
        return Err(invalid_field("metadata", "The metadata is larger than 1 kB."));
    }
    Ok(body)
}

/// Parses an amount into minor units and currency. The value must be a string with exactly the currency's number of
/// decimals.
fn parse_money(amount: &Value) -> Result<(i64, String), Refusal> {
    let currency = CURRENCIES.split(' ').find(|known| amount["currency"] == *known);
    let currency = currency.ok_or_else(|| invalid_field("amount.currency", "The currency is not supported."))?;
    let value = amount["value"].as_str().unwrap_or_default();
    match value.replace('.', "").parse().ok().filter(|&minor| decimal(minor, currency) == value) {
        Some(minor @ 1..) => Ok((minor, currency.to_owned())),
        Some(_) => Err(invalid_field("amount", "The amount is lower than the minimum.")),
        None => Err(invalid_field("amount.value", "The amount contains an invalid value.")),
    }
}

fn invalid_field(field: &'static str, detail: impl Into<String>) -> Refusal {
    Refusal::new(422, field, detail)
}
