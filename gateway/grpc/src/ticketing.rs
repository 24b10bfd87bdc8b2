//! The service `Ticketing`. Each method names its route of the JSON API.

use crate::proto::hold_seats_request::Selection;
use crate::proto::pay_order_request::Method;
use crate::proto::ticketing_server::Ticketing;
use crate::proto::{self, ScanAction};
use crate::status::to_status;
use crate::{Api, messages};
use futures::StreamExt;
use futures::stream::{self, BoxStream};
use serde_json::{Value, json};
use std::time::Duration;
use tonic::metadata::MetadataMap;
use tonic::{Request, Response, Status};
use vestibule_api::Code;
use vestibule_dispatch::{ApiError, Call, Caller};

/// How often `WatchSeats` asks the gateway's cache for changes.
const SEATS_POLL_INTERVAL: Duration = Duration::from_secs(1);

type Reply<T> = Result<Response<T>, Status>;
type Messages<T> = BoxStream<'static, Result<T, Status>>;

#[tonic::async_trait]
impl Ticketing for Api {
    type WatchQueueStream = Messages<proto::Queue>;
    type WatchSeatsStream = Messages<proto::Seats>;

    async fn create_guest(&self, request: Request<()>) -> Reply<proto::Guest> {
        let (caller, ()) = self.split(request);
        unary(&caller, Call::post("/auth/guest", &[]), messages::guest).await
    }

    async fn get_showtime(&self, request: Request<proto::ShowtimeRequest>) -> Reply<proto::Showtime> {
        let (caller, request) = self.split(request);
        let body = caller.get_showtime(&request.showtime_id).await;
        reply(&caller, body.and_then(|body| read(&body, messages::showtime)))
    }

    async fn list_ticket_types(
        &self,
        request: Request<proto::ListTicketTypesRequest>,
    ) -> Reply<proto::ListTicketTypesResponse> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::get("/showtimes/{}/ticket-types", &[&request.showtime_id]), messages::ticket_types).await
    }

    async fn get_phases(&self, request: Request<proto::GetPhasesRequest>) -> Reply<proto::GetPhasesResponse> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::get("/showtimes/{}/phases", &[&request.showtime_id]), messages::phases).await
    }

    async fn get_queue(&self, request: Request<proto::ShowtimeRequest>) -> Reply<proto::Queue> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::get("/showtimes/{}/queue", &[&request.showtime_id]), messages::queue).await
    }

    async fn watch_queue(&self, request: Request<proto::ShowtimeRequest>) -> Reply<Self::WatchQueueStream> {
        let (caller, request) = self.split(request);
        let statuses = caller.watch_queue(&request.showtime_id).await;
        let to_message =
            |status: Result<Value, ApiError>| status.and_then(|it| read(&it, messages::queue)).map_err(to_status);
        reply(&caller, statuses.map(|statuses| statuses.map(to_message).boxed()))
    }

    async fn get_tour(&self, request: Request<proto::GetTourRequest>) -> Reply<proto::GetTourResponse> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::get("/showtimes/{}/queue", &[&request.showtime_id]), messages::tour_of_queue).await
    }

    async fn request_entry(&self, request: Request<proto::RequestEntryRequest>) -> Reply<()> {
        let (caller, request) = self.split(request);
        let body = json!({"code": request.code, "altcha": request.altcha});
        unary(&caller, Call::post("/showtimes/{}/entry", &[&request.showtime_id]).body(body), |_| Some(())).await
    }

    async fn join_queue(&self, request: Request<proto::ShowtimeRequest>) -> Reply<proto::QueueTicket> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::post("/showtimes/{}/queue/entries", &[&request.showtime_id]), messages::queue_ticket).await
    }

    async fn get_queue_ticket(&self, request: Request<proto::QueueTicketRequest>) -> Reply<proto::QueueTicket> {
        let (caller, request) = self.split(request);
        let call = Call::get("/showtimes/{}/queue/entries/{}", &[&request.showtime_id, &request.ticket_id]);
        unary(&caller, call, messages::queue_ticket).await
    }

    async fn leave_queue(&self, request: Request<proto::QueueTicketRequest>) -> Reply<()> {
        let (caller, request) = self.split(request);
        let call = Call::delete("/showtimes/{}/queue/entries/{}", &[&request.showtime_id, &request.ticket_id]);
        unary(&caller, call, |_| Some(())).await
    }

    async fn claim_admission(&self, request: Request<proto::QueueTicketRequest>) -> Reply<proto::Admission> {
        let (caller, request) = self.split(request);
        let call = Call::post("/showtimes/{}/queue/entries/{}/claim", &[&request.showtime_id, &request.ticket_id]);
        unary(&caller, call, messages::admission).await
    }

    async fn get_seats(&self, request: Request<proto::SeatsRequest>) -> Reply<proto::Seats> {
        let (caller, request) = self.split(request);
        let seats = caller.get_seats(&request.showtime_id, request.since.as_deref()).await;
        reply(&caller, seats.map(messages::seats))
    }

    async fn watch_seats(&self, request: Request<proto::SeatsRequest>) -> Reply<Self::WatchSeatsStream> {
        let (caller, request) = self.split(request);
        let changes = watch_seats(caller.clone(), request).await;
        reply(&caller, changes)
    }

    async fn hold_seats(&self, request: Request<proto::HoldSeatsRequest>) -> Reply<proto::Hold> {
        let (caller, request) = self.split(request);
        let mut body = match request.selection {
            Some(Selection::Seats(seats)) => json!({"seats": seats.labels, "accessible": seats.accessible}),
            Some(Selection::Best(best)) => json!({"best": {
                "quantity": best.quantity, "category": best.category, "section": best.section,
                "accessible": best.accessible, "companion": best.companion, "together": best.together,
            }}),
            Some(Selection::Area(area)) => json!({"area": area.name, "quantity": area.quantity}),
            None => json!({}),
        };
        body["code"] = json!(request.code);
        body["channel"] = json!(request.channel);
        unary(&caller, Call::post("/showtimes/{}/holds", &[&request.showtime_id]).body(body), messages::hold).await
    }

    async fn get_hold(&self, request: Request<proto::HoldRequest>) -> Reply<proto::Hold> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::get("/holds/{}", &[&request.hold_id]), messages::hold).await
    }

    async fn extend_hold(&self, request: Request<proto::HoldRequest>) -> Reply<proto::Hold> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::post("/holds/{}/extend", &[&request.hold_id]), messages::hold).await
    }

    async fn release_hold(&self, request: Request<proto::HoldRequest>) -> Reply<()> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::delete("/holds/{}", &[&request.hold_id]), |_| Some(())).await
    }

    async fn quote_hold(&self, request: Request<proto::QuoteHoldRequest>) -> Reply<proto::QuoteHoldResponse> {
        let (caller, request) = self.split(request);
        let proto::QuoteHoldRequest { hold_id, tickets, promo_code, apply_tiers } = request;
        let body = json!({"tickets": ticket_choices(&tickets), "promoCode": promo_code, "applyTiers": apply_tiers});
        unary(&caller, Call::post("/holds/{}/quote", &[&hold_id]).body(body), messages::quote).await
    }

    async fn place_order(&self, request: Request<proto::PlaceOrderRequest>) -> Reply<proto::Order> {
        let (caller, request) = self.split(request);
        // Every field is named, so that a new one does not compile until it is passed on.
        let proto::PlaceOrderRequest {
            hold_id,
            email,
            name,
            external_reference,
            tickets,
            promo_code,
            expected_total,
            marketing_consent,
        } = request;
        let total = expected_total.map(|it| json!({"amount": it.amount, "currency": it.currency}));
        let body = json!({
            "holdId": hold_id, "email": email, "name": name, "externalReference": external_reference,
            "tickets": ticket_choices(&tickets), "promoCode": promo_code, "expectedTotal": total,
            "marketingConsent": marketing_consent,
        });
        unary(&caller, Call::post("/orders", &[]).body(body), messages::order).await
    }

    async fn get_order(&self, request: Request<proto::OrderRequest>) -> Reply<proto::Order> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::get("/orders/{}", &[&request.order_id]), messages::order).await
    }

    async fn cancel_order(&self, request: Request<proto::OrderRequest>) -> Reply<proto::Order> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::post("/orders/{}/cancel", &[&request.order_id]), messages::order).await
    }

    async fn pay_order(&self, request: Request<proto::PayOrderRequest>) -> Reply<proto::Payment> {
        let (caller, request) = self.split(request);
        let body = match request.method {
            Some(Method::Card(card)) => {
                json!({"method": {"type": "card", "token": card.token}, "returnUrl": card.return_url})
            }
            Some(Method::Transfer(())) => json!({"method": {"type": "transfer"}}),
            None => json!({}),
        };
        unary(&caller, Call::post("/orders/{}/payments", &[&request.order_id]).body(body), messages::payment).await
    }

    async fn list_passes(&self, request: Request<proto::OrderRequest>) -> Reply<proto::PassList> {
        let (caller, request) = self.split(request);
        unary(&caller, Call::get("/orders/{}/passes", &[&request.order_id]), messages::passes).await
    }

    async fn check_in(&self, request: Request<proto::CheckInRequest>) -> Reply<proto::CheckInResult> {
        let (caller, request) = self.split(request);
        let action = match ScanAction::try_from(request.action) {
            Ok(ScanAction::Unspecified | ScanAction::In) => "in",
            Ok(ScanAction::Out) => "out",
            Ok(ScanAction::Undo) => "undo",
            Err(_) => return Err(to_status(ApiError::new(Code::MalformedRequest, "action: expected IN, OUT or UNDO"))),
        };
        let body = json!({
            "door": request.door, "code": request.code, "passId": request.pass_id, "action": action,
            "nonce": request.nonce, "undoNonce": request.undo_nonce,
        });
        unary(&caller, Call::post("/showtimes/{}/checkins", &[&request.showtime_id]).body(body), messages::check_in)
            .await
    }
}

fn ticket_choices(choices: &[proto::TicketChoice]) -> Vec<Value> {
    let to_json = |choice: &proto::TicketChoice| {
        let proto::TicketChoice { seat, area, quantity, ticket_type } = choice;
        // Protocol Buffers do not tell 0 from a missing number.
        let ticket_type = Some(ticket_type).filter(|&&number| number != 0);
        json!({"seat": seat, "area": area, "quantity": quantity, "ticketType": ticket_type})
    };
    choices.iter().map(to_json).collect()
}

async fn unary<T>(caller: &Caller, call: Call, to_message: fn(&Value) -> Option<T>) -> Reply<T> {
    let body = caller.send(call).await;
    reply(caller, body.and_then(|body| read(&body, to_message)))
}

fn read<T>(body: &Value, to_message: fn(&Value) -> Option<T>) -> Result<T, ApiError> {
    to_message(body).ok_or_else(|| ApiError::unreadable(&"a field is missing"))
}

/// Adds the API's response headers as metadata.
fn reply<T>(caller: &Caller, result: Result<T, ApiError>) -> Reply<T> {
    let metadata = MetadataMap::from_headers(caller.response_headers());
    match result {
        Ok(message) => Ok(Response::from_parts(metadata, message, Default::default())),
        Err(error) => {
            let mut status = to_status(error);
            *status.metadata_mut() = metadata;
            Err(status)
        }
    }
}

/// Polls only while the client reads, so a slow client gets fewer, larger messages and nothing is buffered.
async fn watch_seats(caller: Caller, request: proto::SeatsRequest) -> Result<Messages<proto::Seats>, ApiError> {
    let permit = caller.open_stream()?;
    let first = caller.get_seats(&request.showtime_id, request.since.as_deref()).await?;
    let position = (caller, request.showtime_id, first.cursor.clone());
    let changes = stream::try_unfold(position, |(caller, showtime, mut cursor)| async move {
        loop {
            tokio::time::sleep(SEATS_POLL_INTERVAL).await;
            let seats = caller.get_seats(&showtime, Some(&cursor)).await.map_err(to_status)?;
            cursor.clone_from(&seats.cursor);
            if !seats.is_unchanged() {
                return Ok::<_, Status>(Some((messages::seats(seats), (caller, showtime, cursor))));
            }
        }
    });
    // tonic ends a stream at its first error.
    let end = stream::iter([Err(to_status(ApiError::stopping()))]);
    Ok(stream::iter([Ok(messages::seats(first))]).chain(changes.take_until(permit.into_future())).chain(end).boxed())
}
