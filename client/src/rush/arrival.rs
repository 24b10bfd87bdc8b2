//! A buyer who joins as a browser does: landing page, join form and waiting page.

use crate::bodies::queue::TicketBody;
use crate::client::Connector;
use crate::request::RawRequest;
use crate::{Client, Error, IdempotencyKey, ShowtimeId, Token};
use http::{Method, header};

/// Returns the guest's session and queue ticket. A repetition with the same `key` gives the same guest.
pub(super) async fn join_through_pages<C: Connector>(
    client: &Client<C>,
    showtime: &ShowtimeId,
    key: &IdempotencyKey,
) -> Result<(Token, TicketBody), Error> {
    let landing = format!("/showtimes/{showtime}");
    let lacks = |what: &str| Error::Malformed { status: 200, reason: format!("the join form gave no {what}") };
    client.send(page(Method::GET, &landing, "")).await?;
    let mut join = page(Method::POST, &format!("{landing}/join"), "");
    join.set_form([("key", key.as_str())]);
    let joined = client.send(join).await?;
    let cookies = joined.headers.get_all(header::SET_COOKIE).into_iter();
    let cookies: Vec<&str> = cookies.filter_map(|cookie| cookie.to_str().ok()?.split(';').next()).collect();
    let session = cookies.iter().find_map(|cookie| cookie.trim_start_matches("__Host-").strip_prefix("session="));
    let session = Token::new(session.ok_or_else(|| lacks("session"))?);
    // The buyers of a tour's date wait on the page of their round.
    let location = joined.headers.get(header::LOCATION).and_then(|value| value.to_str().ok());
    let waiting = client.send(page(Method::GET, location.unwrap_or(&landing), &cookies.join("; "))).await?;
    let html = String::from_utf8_lossy(&waiting.body);
    let id = html.split(r#"name="ticket" value=""#).nth(1).and_then(|rest| rest.split('"').next());
    let ticket = client.ticket(&session, showtime, &id.ok_or_else(|| lacks("queue ticket"))?.into()).await?;
    Ok((session, ticket))
}

/// The request that a browser with these cookies sends for a page or its form.
fn page(method: Method, path: &str, cookies: &str) -> RawRequest {
    let mut request = RawRequest::new(method, path.to_owned());
    request.page_cookies = Some(cookies.to_owned());
    request
}
