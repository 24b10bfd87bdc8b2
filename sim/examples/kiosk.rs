//! Example extension: a kiosk that sells one seat per customer despite crashes and partitions. With `KIOSK_FORGETS=1`
//! it generates new idempotency keys at every start. Find that bug with `sweep` and minimise it with `shrink`.

use std::collections::{BTreeMap, BTreeSet};
use std::{cell::RefCell, process::ExitCode, rc::Rc, time::Duration};
use tokio::time::sleep;
use vestibule_client::{BestSeats, Error, HoldRequest, IdempotencyKey, ShowtimeId, Token};
use vestibule_engine::Event;
use vestibule_sim::{HostResult, Observation, Site};

/// State that survives a kiosk crash: the current customer, and the customer of each order.
#[derive(Clone, Default)]
struct Stall(Rc<RefCell<Option<(u64, Token)>>>, Rc<RefCell<BTreeMap<String, u64>>>);

async fn kiosk(site: Site, Stall(counter, book): Stall) -> HostResult {
    let client = site.client();
    let showtime = ShowtimeId(site.catalogue().await.showtimes[0].to_string());
    let wish = HoldRequest::Best { best: BestSeats { quantity: 1, ..BestSeats::default() } };
    let salt = std::env::var("KIOSK_FORGETS").map_or(0, |_| site.dice("salt").number());
    loop {
        sleep(Duration::from_millis(300)).await;
        let Some((person, guest)) = counter.borrow().clone() else { continue };
        let key = |step| IdempotencyKey::new(format!("{step}-{person}-{salt}")).expect("the key is short enough");
        let selling = async {
            let hold = client.hold(&guest, &showtime, &wish, &key("hold")).await?;
            let order = client.order(&guest, &hold.hold_id, "kiosk@example.org", &key("order")).await?;
            book.borrow_mut().insert(order.order_id.to_string(), person);
            client.pay(&guest, &order.order_id, "tok_ok", &key("pay")).await
        };
        let sold = selling.await.map(|payment| payment.status);
        site.note(format!("person {person}: {sold:?}"));
        if !sold.is_err_and(|error: Error| error.is_worth_repeating() || error.is_outcome_unknown()) {
            sleep(Duration::from_secs(1)).await; // The printer takes a while.
            counter.take();
        }
    }
}

async fn people(site: Site, Stall(counter, _): Stall) -> HostResult {
    let client = site.client();
    let mut person = 0;
    while !site.is_closing() || counter.borrow().is_some() {
        if counter.borrow().is_none()
            && let Ok(guest) = client.guest().await
        {
            person += 1;
            counter.replace(Some((person, guest.access_token)));
        }
        sleep(Duration::from_millis(50)).await;
    }
    Ok(())
}

/// Checks against the cluster's log that no customer gets two seats.
fn one_each(observation: &Observation, Stall(_, book): &Stall, seated: &mut BTreeSet<u64>) -> Result<(), String> {
    for record in observation.played.iter().flat_map(|entry| entry.events()) {
        let Event::OrderCompleted { order, .. } = record.event else { continue };
        if let Some(person) = book.borrow().get(&order.to_string()).filter(|person| !seated.insert(**person)) {
            return Err(format!("person {person} gets a second seat, by {order}"));
        }
    }
    Ok(())
}

fn main() -> ExitCode {
    let stall = Stall::default();
    let street = stall.clone();
    let watched = stall.clone();
    let mut seated = BTreeSet::new();
    vestibule_sim::simulation!()
        .settings("line = none\ntuning = usual")
        .service("kiosk", move |site| kiosk(site, stall.clone()))
        .workload("people", move |site| people(site, street.clone()))
        .check_each_step("one each", move |observation| one_each(observation, &watched, &mut seated))
        .main()
}
