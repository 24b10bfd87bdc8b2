//! HTML form parsing, and idempotency keys for forms.

use super::saved_buyer::SavedBuyer;
use super::upload::parse_multipart;
use super::visit::Visit;
use crate::common::error::{ServiceError, TokenError};
use crate::common::idempotency::{IdempotencyKey, digest};
use crate::common::validation;
use crate::http::body::read_body;
use crate::http::problem::Problem;
use crate::http::session;
use crate::services::AppState;
use crate::tokens::{Caller, Grant};
use axum::extract::{FromRequest, Request};
use bytes::Bytes;
use http::header;
use std::collections::BTreeSet;
use std::str::FromStr;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::hex::hex;
use vestibule_engine::{LineId, PROMO_CODE_LEN_MAX, Role, SEATS_PER_HOLD_MAX, TicketSelection, TicketTypeId, UserId};
use vestibule_web::views::SubmittedField;

/// Maximum form size in bytes; enough for a thousand seats with long names.
const LEN_MAX: usize = 256 << 10;
const FIELDS_MAX: usize = 2_000;

/// The fields of a form.
#[derive(Clone)]
pub(crate) struct Form {
    fields: Vec<(String, String)>,
    /// The fields that [`Visit::merge`] has found unedited.
    unedited: BTreeSet<String>,
    /// The random key embedded in the page, as submitted.
    page_key: String,
    /// The idempotency key of the form. It is derived from the page's key and all fields: a double click is one
    /// request, while another choice on a page from the browser's history is a new one.
    pub(crate) key: IdempotencyKey,
}

impl FromRequest<Arc<AppState>> for Form {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<AppState>) -> Result<Self, Problem> {
        let kind = request.headers().get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok()).unwrap_or_default();
        let kind = kind.split(';').next().unwrap_or_default().trim();
        if !kind.eq_ignore_ascii_case("application/x-www-form-urlencoded") {
            let detail = "invalid Content-Type: expected application/x-www-form-urlencoded";
            return Err(Problem::new(Code::NotAForm, detail));
        }
        let path = request.uri().path().to_owned();
        let body = read_body(request, app, LEN_MAX).await?;
        let fields: Vec<(String, String)> = form_urlencoded::parse(&body).into_owned().take(FIELDS_MAX + 1).collect();
        if fields.len() > FIELDS_MAX {
            return Err(Problem::malformed(format!("too many form fields: at most {FIELDS_MAX} are accepted")));
        }
        Self::new(fields, &path, &body)
    }
}

impl Form {
    /// The address that was probably meant, unless the visitor has confirmed the one that they typed.
    pub(crate) fn suggested_email(&self) -> Option<String> {
        validation::suggest_email(self.text("email")).filter(|_| self.text("email") != self.text("sure"))
    }

    fn new(fields: Vec<(String, String)>, path: &str, body: &[u8]) -> Result<Self, Problem> {
        let page_key = fields.iter().find(|(name, _)| name == "key").map(|(_, key)| key.clone()).unwrap_or_default();
        if page_key.is_empty() {
            return Err(Problem::malformed("the form field `key` is required").with("field", "key"));
        }
        let key = IdempotencyKey::of_form(&digest(&[path.as_bytes(), body]));
        Ok(Self { fields, unedited: BTreeSet::new(), page_key, key })
    }

    #[cfg(test)]
    pub(crate) fn of(fields: &[(&str, &str)]) -> Self {
        let fields = fields.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect();
        Self { fields, unedited: BTreeSet::new(), page_key: String::new(), key: IdempotencyKey::new(None) }
    }

    /// Parses a form that may contain a file, up to the size limit for seating plans. The caller must already have
    /// authorised the sender.
    pub(crate) async fn with_file(request: Request, app: &Arc<AppState>) -> Result<(Self, Bytes), Problem> {
        let kind = request.headers().get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok()).unwrap_or_default();
        if !kind.to_ascii_lowercase().starts_with("multipart/") {
            return Ok((Self::from_request(request, app).await?, Bytes::new()));
        }
        let kind = kind.to_owned();
        let path = request.uri().path().to_owned();
        let body = read_body(request, app, app.ctx.config.plan_len_max).await?;
        let parts =
            parse_multipart(&kind, body).await.ok_or_else(|| Problem::malformed("invalid multipart/form-data body"))?;
        let file = parts.iter().find(|part| part.is_file).map(|part| part.bytes.clone()).unwrap_or_default();
        // The multipart boundary is random, so the idempotency key hashes only the parts.
        let sent = digest(&parts.iter().flat_map(|part| [part.name.as_bytes(), &part.bytes]).collect::<Vec<_>>());
        let fields = parts.into_iter().filter(|part| !part.is_file);
        let fields = fields.map(|part| (part.name, String::from_utf8_lossy(&part.bytes).into_owned())).collect();
        Ok((Self::new(fields, &path, &sent)?, file))
    }

    /// The value of a field, trimmed; empty if the field is missing.
    pub(crate) fn text(&self, name: &str) -> &str {
        self.untrimmed(name).trim()
    }

    /// The value of a field as it was sent, so that the lines and columns of a list keep their numbers.
    pub(crate) fn untrimmed(&self, name: &str) -> &str {
        self.fields.iter().find(|(other, _)| other == name).map_or("", |(_, value)| value)
    }

    /// Whether the form has this field.
    pub(crate) fn has(&self, name: &str) -> bool {
        self.fields.iter().any(|(other, _)| other == name)
    }

    /// The fields whose names start with `prefix`, with the prefix removed.
    pub(crate) fn fields_with_prefix(&self, prefix: &str) -> impl Iterator<Item = (&str, &str)> {
        self.fields.iter().filter_map(move |(name, value)| Some((name.strip_prefix(prefix)?, value.trim())))
    }

    /// Replaces the values of a field.
    pub(crate) fn set(&mut self, name: &str, values: Vec<String>) {
        self.fields.retain(|(other, _)| other != name);
        self.fields.extend(values.into_iter().map(|value| (name.to_owned(), value)));
    }

    /// Gives a field the spelling in which it would be saved, so that a form that is sent twice does not conflict with
    /// itself. Text for which `normalise` returns `None` stays as it is.
    pub(crate) fn normalised(mut self, name: &str, normalise: impl FnOnce(&str) -> Option<String>) -> Self {
        if let Some((_, value)) = self.fields.iter_mut().find(|(other, _)| other == name)
            && let Some(normalised) = normalise(value.trim())
        {
            *value = normalised;
        }
        self
    }

    /// Gives the inputs of an unedited field their saved values.
    pub(super) fn restore(&mut self, is_input: impl Fn(&str) -> bool, field: &str, saved: &[(String, String)]) {
        self.fields.retain(|(name, _)| !is_input(name));
        self.fields.extend_from_slice(saved);
        self.unedited.insert(field.to_owned());
    }

    /// Whether the user has changed a field. That is so for every field of a form that [`Visit::merge`] has not returned.
    pub(crate) fn is_edited(&self, field: &str) -> bool {
        !self.unedited.contains(field)
    }

    /// All values of a field that can occur several times.
    pub(crate) fn all(&self, name: &str) -> Vec<String> {
        let values = self.fields.iter().filter(|(other, value)| other == name && !value.is_empty());
        values.map(|(_, value)| value.clone()).collect()
    }

    /// All fields except the page's key, to be sent again.
    pub(crate) fn to_resend(&self) -> Vec<(String, String)> {
        self.fields.iter().filter(|(name, _)| name != "key").cloned().collect()
    }

    /// The fields that a confirmation page sends again.
    pub(crate) fn to_submitted_fields(&self) -> Vec<SubmittedField> {
        self.to_resend().into_iter().map(|(name, value)| SubmittedField { name, value }).collect()
    }

    /// The checkout's ticket types other than the full price, and its promo code.
    pub(crate) fn ticket_selection(&self) -> TicketSelection {
        let mut selection = self.ticket_choices();
        selection.types.retain(|it| it.1 != TicketTypeId::FULL_PRICE);
        selection
    }

    /// The selection with the places for which the full price was chosen, which must not get a default again.
    fn ticket_choices(&self) -> TicketSelection {
        let parse =
            |(line_id, number): (&str, &str)| Some((LineId(line_id.parse().ok()?), TicketTypeId(number.parse().ok()?)));
        let types = self.fields_with_prefix("type-").filter_map(parse);
        // A code that is too long stays too long, so that it is refused as unknown.
        let code = self.text("promo").chars().filter(|letter| !letter.is_whitespace() && !letter.is_control());
        let code: String = code.take(PROMO_CODE_LEN_MAX + 1).collect();
        TicketSelection {
            types: types.take(SEATS_PER_HOLD_MAX as usize).collect(),
            promo_code: (!code.is_empty()).then_some(code),
        }
    }

    /// The value of a field, parsed as a `T`.
    pub(crate) fn parsed<T: FromStr>(&self, name: &str) -> Option<T> {
        self.text(name).parse().ok()
    }
}

impl Visit {
    /// Saves the checkout's fields in a cookie, to prefill the next checkout.
    pub(crate) fn save_buyer_details(&mut self, form: &Form) -> Result<(), Problem> {
        let selection = Some(form.ticket_choices()).filter(|it| *it != TicketSelection::default());
        let typed = SavedBuyer::new(
            form.text("name"),
            form.text("email"),
            form.text("card"),
            form.parsed("showtime").zip(selection),
        );
        let typed = SavedBuyer { consent: form.parsed("showtime").filter(|_| form.has("consent")), ..typed };
        self.add_cookie(typed.cookie(&self.app.ctx.site())?);
        self.saved_buyer = Some(typed);
        Ok(())
    }

    /// Clears the cookie with the checkout's fields.
    pub(crate) fn clear_buyer_details(&mut self) -> Result<(), Problem> {
        if self.saved_buyer.take().is_some() {
            self.add_cookie(SavedBuyer::removal_cookie(&self.app.ctx.site())?);
        }
        Ok(())
    }

    /// The user who will submit the forms of the page being rendered.
    pub(crate) fn expected_submitter(&mut self) -> UserId {
        let key = self.key.insert(hex(&self.app.ctx.ids.draw().to_be_bytes()));
        self.caller.map_or_else(|| derive_guest_id(key), |caller| caller.user)
    }

    /// The user who submitted the form. A new visitor becomes a guest whose id is derived from the page's key, so that
    /// a double click creates only one guest.
    pub(crate) async fn caller_or_new_guest(&mut self, form: &Form) -> Result<Caller, Problem> {
        if let Some(caller) = self.caller {
            return Ok(caller);
        }
        if !self.app.ctx.config.guests {
            return Err(ServiceError::from(TokenError::Guest).into());
        }
        let user = derive_guest_id(&form.page_key);
        let cookie = session::guest_cookie(&self.app, user).await?;
        self.add_cookie(cookie);
        let grant = Grant::Access { role: Role::Guest, organisation: None };
        let caller = Caller { by_cookie: true, ..Caller::without_staff_role(user, grant, true) };
        self.caller = Some(caller);
        Ok(caller)
    }
}

fn derive_guest_id(page_key: &str) -> UserId {
    let mut user = [0; 16];
    user.copy_from_slice(&digest(&[b"guest", page_key.as_bytes()])[..16]);
    UserId(u128::from_be_bytes(user))
}
