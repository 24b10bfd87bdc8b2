//! Buys one ticket, as a web page would: joins the queue, is admitted, picks a seat, pays.
//!
//! ```text
//! cargo run                                                        # a demo, which prints a showtime's id
//! cargo run -p vestibule-client --example buy_a_ticket -- http://127.0.0.1:8080 showtime_…
//! ```

use std::time::Duration;
use vestibule_client::{
    Client, Error, HoldRequest, PaymentStatus, SeatState, Settings, ShowtimeId, TicketState, entropy_seed,
};

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut args = std::env::args().skip(1);
    let (Some(url), Some(showtime)) = (args.next(), args.next()) else {
        return Err("usage: buy_a_ticket URL SHOWTIME".into());
    };
    let showtime = ShowtimeId(showtime);

    // The client retries after overload and network errors. The seed determines the backoff jitter.
    let client = Client::new([url], Settings::default(), entropy_seed())?;

    // Buying needs no account. The access token shows that all requests come from the same guest.
    let access = client.guest().await?.access_token;

    // Join the queue. Tickets are numbered in join order; joining again returns the same ticket.
    let mut ticket = client.join(&access, &showtime).await?;
    println!("joined as number {}", ticket.number);

    // Poll until called. The server sets the interval, so that ten thousand clients do not poll at once.
    while !matches!(ticket.state, TicketState::Called | TicketState::Shopping) {
        if matches!(ticket.state, TicketState::Left | TicketState::Expired | TicketState::Done) {
            return Err(format!("the place in line is lost: {:?}", ticket.state).into());
        }
        println!("{} ahead", ticket.ahead.map_or("not open yet, nobody".to_owned(), |ahead| ahead.to_string()));
        let pause = Duration::try_from_secs_f64(ticket.poll_after_seconds.unwrap_or(1.0))?;
        tokio::time::sleep(pause.max(Duration::from_millis(100))).await;
        ticket = client.ticket(&access, &showtime, &ticket.ticket_id).await?;
    }

    // Claim the turn. Only the admission token allows holding seats.
    let admission = client.claim(&access, &showtime, &ticket.ticket_id).await?;
    println!("let in until {}", admission.expires_at);

    // Fetch the seats and hold one. If another buyer takes it first, try again.
    let hold = loop {
        let seats = client.seats(&showtime, None).await?;
        let free = seats.states.iter().find(|(_, state)| **state == SeatState::Available);
        let Some((seat, _)) = free else { return Err("sold out".into()) };

        // Retries with the same idempotency key hold the seat once and get the same response. A different request needs
        // a new key.
        let key = client.new_key();
        let request = HoldRequest::Seats { seats: vec![seat.clone()] };
        match client.hold(&admission.admission_token, &showtime, &request, &key).await {
            Ok(hold) => break hold,
            Err(Error::Refused(problem)) if problem.code == "seats_unavailable" => {
                println!("{} was just taken", problem.seats().join(", "));
            }
            Err(error) => return Err(error.into()),
        }
    };
    println!("holding {} for {} until {}", hold.seats[0].id, hold.total, hold.expires_at);

    // Order the held seat, and pay. The sandbox's test cards are `tok_ok` and `tok_declined`.
    let order = client.order(&access, &hold.hold_id, "ann@example.org", &client.new_key()).await?;
    let payment = client.pay(&access, &order.order_id, "tok_ok", &client.new_key()).await?;
    if payment.status != PaymentStatus::Succeeded {
        return Err(format!("the payment came back as {:?}", payment.status).into());
    }
    let order = client.get_order(&access, &order.order_id).await?;
    println!("{} is {:?}: enjoy the show", order.order_id, order.state);
    Ok(())
}
