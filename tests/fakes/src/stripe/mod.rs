//! Stripe's endpoints for Checkout Sessions, refunds and disputes.

mod form;
pub(crate) mod objects;

use crate::books::{Books, Outflow, Payment, Stage, unreversed_total};
use crate::call::{Answer, Call, Refusal};
use crate::text::is_url;
use form::{Form, invalid, missing};
use serde_json::{Value, json};

/// The only API version that the fake emulates.
const VERSION: &str = "2026-06-24.dahlia";
const METHODS: [&str; 8] = ["card", "link", "paypal", "ideal", "bancontact", "eps", "klarna", "sepa_debit"];
const TEXT_LEN_MAX: usize = 5_000;

pub(crate) fn answer(books: &mut Books, call: &Call<'_>) -> Answer {
    if call.header("stripe-version") != Some(VERSION) {
        return Err(invalid("", "Invalid Stripe API version."));
    }
    let form = Form::of(call)?;
    let body = match (call.method.as_str(), &call.path[..]) {
        ("POST", ["v1", "checkout", "sessions"]) => create(books, form),
        ("GET", ["v1", "checkout", "sessions"]) => {
            page(form, books.payments.iter().rev().map(|it| objects::session(books, it)).collect())
        }
        ("GET", ["v1", "checkout", "sessions", id]) => retrieve(books, form, id),
        ("POST", ["v1", "checkout", "sessions", id, "expire"]) => expire(books, form, id),
        ("POST", ["v1", "refunds"]) => refund(books, form),
        ("GET", ["v1", "refunds"]) => list(books, form, |of| &of.refunds, objects::refund),
        ("GET", ["v1", "disputes"]) => list(books, form, |of| &of.disputes, objects::dispute),
        _ => Err(Refusal::new(404, "", "Unrecognized request URL.")),
    };
    Ok((200, body?))
}

fn create(books: &mut Books, mut form: Form) -> Result<Value, Refusal> {
    if form.required("mode", 20)? != "payment" {
        return Err(invalid("", "Invalid mode."));
    }
    let success_url = form.required("success_url", TEXT_LEN_MAX)?;
    let cancel_url = form.text("cancel_url", TEXT_LEN_MAX)?.unwrap_or_else(|| success_url.clone());
    if !is_url(&success_url) || !is_url(&cancel_url) {
        return Err(invalid("url_invalid", "Not a valid URL"));
    }
    let title = form.required("line_items[0][price_data][product_data][name]", TEXT_LEN_MAX)?;
    let (amount, currency) = price(&mut form)?;
    let email = form.text("customer_email", 800)?;
    let is_email =
        |it: &str| !it.contains(' ') && it.split_once('@').is_some_and(|(a, b)| !a.is_empty() && b.contains('.'));
    if email.as_deref().is_some_and(|email| !is_email(email)) {
        return Err(invalid("email_invalid", "Invalid email address."));
    }
    let now_secs = books.now / 1_000;
    let expires_secs = form.number("expires_at")?.map_or(now_secs + 86_400, i64::unsigned_abs);
    if !(now_secs + 1_800..=now_secs + 86_400).contains(&expires_secs) {
        return Err(invalid("", "The `expires_at` timestamp must be 30 minutes to 24 hours from now."));
    }
    if form.nested("payment_method_types").iter().any(|(_, method)| !METHODS.contains(&method.as_str())) {
        return Err(invalid("", "Invalid payment_method_types."));
    }
    // The account has Managed Payments on by default.
    if form.text("managed_payments[enabled]", 5)?.is_none_or(|it| it != "false") {
        return Err(invalid("", "payment_method_types is not supported with Managed Payments."));
    }
    if form.text("adaptive_pricing[enabled]", 5)?.is_some_and(|it| it.parse::<bool>().is_err()) {
        return Err(invalid("", "Invalid boolean for adaptive_pricing[enabled]."));
    }
    let description = form.text("payment_intent_data[description]", 1_000)?.unwrap_or_default();
    let echo = json!({
        "client_reference_id": form.text("client_reference_id", 200)?,
        "customer_email": email,
        "locale": form.text("locale", 6)?,
        "metadata": form.metadata("metadata")?,
        "intent_metadata": form.metadata("payment_intent_data[metadata]")?,
    });
    form.reject_unknown()?;
    let expires_at = expires_secs * 1_000;
    let payment = Payment {
        amount,
        currency,
        title,
        description,
        success_url,
        cancel_url,
        echo,
        expires_at,
        ..Payment::default()
    };
    let index = books.open(payment);
    Ok(objects::session(books, &books.payments[index]))
}

/// The total and currency of a session's line item. The fake supports only one.
fn price(form: &mut Form) -> Result<(i64, String), Refusal> {
    let currency = form.required("line_items[0][price_data][currency]", 3)?.to_uppercase();
    if currency.len() != 3 || !currency.bytes().all(|byte| byte.is_ascii_uppercase()) {
        return Err(invalid("", "Invalid currency."));
    }
    let mut number = |name: &str| form.number(name)?.ok_or_else(|| missing(name));
    let total = number("line_items[0][quantity]")?.saturating_mul(number("line_items[0][price_data][unit_amount]")?);
    let least = match &*currency {
        "EUR" | "USD" | "CHF" | "JPY" => 50,
        "GBP" => 30,
        "SEK" | "NOK" => 300,
        "DKK" => 250,
        "PLN" => 200,
        "CZK" => 1_500,
        _ => 1,
    };
    match total {
        _ if total < least => Err(invalid("amount_too_small", "The total amount is below the least charge.")),
        100_000_000.. => Err(invalid("amount_too_large", "The total amount has more than eight digits.")),
        _ => Ok((to_minor_units(total, &currency)?, currency)),
    }
}

/// Converts Stripe's units to ISO 4217 minor units.
fn to_minor_units(amount: i64, currency: &str) -> Result<i64, Refusal> {
    match currency {
        "ISK" | "UGX" if amount % 100 != 0 => Err(invalid("", "The amount must be divisible by 100.")),
        "BHD" | "JOD" | "KWD" | "OMR" | "TND" if amount % 10 != 0 => Err(invalid("", "The last digit must be 0.")),
        "ISK" | "UGX" => Ok(amount / 100),
        "MGA" => Ok(amount * 100),
        _ => Ok(amount),
    }
}

fn session(books: &Books, id: &str) -> Result<usize, Refusal> {
    books
        .find("cs_", id)
        .ok_or_else(|| Refusal::new(404, "resource_missing", format!("No such checkout.session: {id}")))
}

/// A wrong id is a 404 in a path, and a 400 in a parameter.
fn intent(books: &Books, id: &str) -> Result<usize, Refusal> {
    books.find("pi_", id).ok_or_else(|| invalid("resource_missing", format!("No such payment_intent: '{id}'")))
}

fn retrieve(books: &Books, mut form: Form, id: &str) -> Result<Value, Refusal> {
    let expand = form.nested("expand");
    form.reject_unknown()?;
    let mut expands_charge = false;
    for (_, name) in &expand {
        match &**name {
            "payment_intent" => {}
            "payment_intent.latest_charge" if books.may_read_charges => expands_charge = true,
            "payment_intent.latest_charge" => {
                let message = "Having the 'rak_charge_read' permission would allow this request to continue.";
                return Err(Refusal::new(403, "", message));
            }
            other => return Err(invalid("", format!("This property cannot be expanded ({other})."))),
        }
    }
    let payment = &books.payments[session(books, id)?];
    let mut object = objects::session(books, payment);
    if payment.was_tried && !expand.is_empty() {
        object["payment_intent"] = objects::intent(payment);
        if expands_charge {
            object["payment_intent"]["latest_charge"] = objects::charge(payment);
        }
    }
    Ok(object)
}

fn expire(books: &mut Books, form: Form, id: &str) -> Result<Value, Refusal> {
    form.reject_unknown()?;
    let index = session(books, id)?;
    if books.payments[index].stage != Stage::Open {
        return Err(invalid("", "Only Checkout Sessions with a status of open can be expired.").stored());
    }
    books.set_stage(index, Stage::Expired);
    Ok(objects::session(books, &books.payments[index]))
}

fn refund(books: &mut Books, mut form: Form) -> Result<Value, Refusal> {
    let id = form.required("payment_intent", 255)?;
    let asked = form.number("amount")?;
    let metadata = form.metadata("metadata")?;
    if form.text("reason", 30)?.is_some_and(|it| !["duplicate", "fraudulent", "requested_by_customer"].contains(&&*it))
    {
        return Err(invalid("", "Invalid reason."));
    }
    form.reject_unknown()?;
    if asked == Some(0) {
        return Err(invalid("parameter_invalid_integer", "The amount must be at least 1."));
    }
    let index = intent(books, &id)?;
    let payment = &books.payments[index];
    let amount = asked.map_or(Ok(payment.remaining()), |asked| to_minor_units(asked, &payment.currency))?;
    let objection = match payment.remaining() {
        _ if payment.stage != Stage::Paid => Some(("", "This PaymentIntent has no successful charge to refund.")),
        _ if unreversed_total(&payment.disputes) > 0 => Some(("charge_disputed", "The charge has been charged back.")),
        0 => Some(("charge_already_refunded", "The charge has already been refunded.")),
        left if amount > left => Some(("amount_too_large", "The amount is greater than the unrefunded amount.")),
        _ => None,
    };
    if let Some((code, message)) = objection {
        return Err(invalid(code, message).stored());
    }
    let place = books.refund(index, amount, books.fate, (String::new(), metadata));
    let payment = &books.payments[index];
    Ok(objects::refund(payment, &payment.refunds[place]))
}

/// A page of refunds or disputes, the newest first.
fn list(
    books: &Books,
    mut form: Form,
    outflows: fn(&Payment) -> &Vec<Outflow>,
    object: fn(&Payment, &Outflow) -> Value,
) -> Result<Value, Refusal> {
    let only = form.text("payment_intent", 255)?;
    let payments = match only {
        Some(id) => std::slice::from_ref(&books.payments[intent(books, &id)?]),
        None => &books.payments[..],
    };
    let mut all: Vec<_> = payments.iter().flat_map(|of| outflows(of).iter().map(move |it| (of, it))).collect();
    all.sort_by_key(|(_, it)| it.created_at);
    all.reverse();
    page(form, all.into_iter().map(|(of, it)| object(of, it)).collect())
}

/// The requested page of these objects.
fn page(mut form: Form, mut all: Vec<Value>) -> Result<Value, Refusal> {
    let after = form.text("starting_after", 255)?;
    let since = form.number("created[gte]")?;
    let limit = form.number("limit")?.unwrap_or(10).clamp(1, 100) as usize;
    form.reject_unknown()?;
    all.retain(|it| it["created"].as_i64() >= since);
    let start = after.map_or(Some(0), |id| all.iter().position(|it| it["id"] == id).map(|place| place + 1));
    let rest = &all[start.ok_or_else(|| invalid("resource_missing", "No such object for starting_after."))?..];
    Ok(json!({"object": "list", "data": rest[..limit.min(rest.len())], "has_more": rest.len() > limit}))
}
