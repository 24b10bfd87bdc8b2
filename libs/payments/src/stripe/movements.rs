//! Lists an account's paid sessions, refunds and disputes.

use super::{PAGE_LEN, RefundOrDispute, Session, Stripe, form};
use crate::api_client::{Call, is_reference};
use crate::movement::{LIST_LEN_MAX, id_in};
use crate::provider::too_many;
use crate::{ListedReturn, Movements, ProviderError, Return, Status, TakenPayment};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use vestibule_engine::Timestamp;

/// The largest page that Stripe returns.
const PAGE_LEN_MAX: u32 = 100;

/// Objects stay unparsed at first, because those of the account's other integrations may lack fields.
#[derive(Deserialize)]
struct Page {
    data: Vec<Value>,
    has_more: bool,
}

impl Stripe {
    pub(super) async fn get_taken(&self, reference: &str) -> Result<Option<TakenPayment>, ProviderError> {
        // Webhooks about refunds and disputes name a payment intent instead of a session.
        if !reference.starts_with("cs_") || !is_reference(reference) {
            return Ok(None);
        }
        let call = Call::get("status", format!("/v1/checkout/sessions/{reference}"));
        self.api.request_optional(call).await?.map_or(Ok(None), |session| taken(&session))
    }

    pub(super) async fn list_movements(&self, since: Timestamp) -> Result<Movements, ProviderError> {
        Ok(Movements {
            payments: self.list_since("checkout/sessions", since, PAGE_LEN_MAX, taken).await?,
            returns: [
                self.list_since("refunds", since, PAGE_LEN_MAX, |it| listed(it, |it| it.into_refund().map(Some)))
                    .await?,
                self.list_since("disputes", since, PAGE_LEN, |it| listed(it, RefundOrDispute::into_dispute)).await?,
            ]
            .concat(),
        })
    }

    async fn list_since<T>(
        &self,
        what: &'static str,
        since: Timestamp,
        page_len: u32,
        read: fn(&Value) -> Result<Option<T>, ProviderError>,
    ) -> Result<Vec<T>, ProviderError> {
        let filter = form(&[("created[gte]", &(since.0 / 1_000).to_string())]);
        let mut all = Vec::new();
        let mut after = String::new();
        for _ in 0..LIST_LEN_MAX / page_len as usize {
            let path = format!("/v1/{what}?{filter}&limit={page_len}{after}");
            let page: Page = self.api.request(Call::get(what, path)).await?;
            for object in &page.data {
                all.extend(read(object)?);
            }
            match page.data.last().and_then(|last| last["id"].as_str()).filter(|_| page.has_more) {
                Some(last) => after = format!("&{}", form(&[("starting_after", last)])),
                None => return Ok(all),
            }
        }
        Err(too_many(what))
    }
}

fn parse<T: DeserializeOwned>(object: &Value) -> Result<T, ProviderError> {
    T::deserialize(object).map_err(|error| ProviderError::NoAnswer(format!("cannot parse the response: {error}")))
}

fn created_at(object: &Value) -> Timestamp {
    Timestamp(object["created"].as_u64().unwrap_or_default().saturating_mul(1_000))
}

fn taken(object: &Value) -> Result<Option<TakenPayment>, ProviderError> {
    let Some(order) = id_in(&object["client_reference_id"]) else { return Ok(None) };
    let session: Session = parse(object)?;
    let Status::Paid { amount, charge, .. } = session.status()? else { return Ok(None) };
    let organisation = id_in(&object["metadata"]["organisation"]);
    Ok(Some(TakenPayment { charge, organisation, ..TakenPayment::new(session.id, order, amount, created_at(object)) }))
}

fn listed(
    object: &Value,
    read: fn(RefundOrDispute) -> Result<Option<Return>, ProviderError>,
) -> Result<Option<ListedReturn>, ProviderError> {
    let Some(of) = object["payment_intent"].as_str() else { return Ok(None) };
    Ok(read(parse(object)?)?.map(|details| ListedReturn { of: of.to_owned(), details, begun_at: created_at(object) }))
}
