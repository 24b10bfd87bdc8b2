//! The test scenario that all brokers share.

use std::collections::BTreeSet;
use std::ops::Range;
use std::time::Duration;
use vestibule_brokers::{Broker, BrokerTable, Message, Unpublished};
use vestibule_servers::{BrokerServer, Trouble};

pub(crate) fn broker(table: &str) -> Broker {
    let table: BrokerTable = toml::from_str(table).unwrap();
    Broker::with_credentials(&table.connection, &table.credentials).unwrap()
}

pub(crate) fn messages(key: &str, numbers: Range<usize>) -> Vec<Message> {
    let message =
        |id: String| Message { body: id.clone().into(), id, name: "orders.completed".into(), key: key.into() };
    numbers.map(|number| message(format!("{key}/{number}"))).collect()
}

/// Asserts that publishing with these settings fails with a retryable error that contains `reason`.
pub(crate) async fn assert_refused(table: &str, reason: &str) {
    let Unpublished { published, why, is_final } = broker(table).publish(&messages("no", 0..2)).await.unwrap_err();
    assert!(published == 0 && !is_final && why.contains(reason) && !why.contains("sesame"), "{why}");
}

/// `envelope` is the expected envelope of message `21/0`. `full` is a substring of a full broker's error.
pub(crate) async fn run_scenario(server: &mut impl BrokerServer, envelope: &str, full: &str) {
    let broker = broker(&server.settings_toml(server.port()));
    broker.publish(&messages("21", 0..1)).await.unwrap();
    assert_eq!(server.held().await[0].envelope, envelope);
    many_keys_at_once(server, &broker).await;
    recovers_from_failures(server, &broker, full).await;
    too_large(server, &broker).await;
}

async fn many_keys_at_once(server: &impl BrokerServer, broker: &Broker) {
    // More keys than there are connections.
    let calls: Vec<_> = (0..20).map(|key| messages(&format!("s{key}"), 0..if key == 0 { 256 } else { 3 })).collect();
    futures::future::try_join_all(calls.iter().map(|call| publish_all(broker, call))).await.unwrap();
    let held = server.messages().await;
    calls.iter().for_each(|call| assert_arrived(&held, call));
}

async fn recovers_from_failures(server: &mut impl BrokerServer, broker: &Broker, full: &str) {
    let all = messages("troubled", 0..20);
    for (trouble, some) in Trouble::ALL.into_iter().zip(all.chunks(5)) {
        server.trouble(Some(trouble)).await;
        if trouble == Trouble::Slow {
            // The call is dropped while its confirmation is on the way.
            assert!(tokio::time::timeout(Duration::from_millis(200), broker.publish(some)).await.is_err());
        } else {
            let Unpublished { published, why, is_final } = broker.publish(some).await.unwrap_err();
            assert!(
                published == 0 && !is_final && (trouble != Trouble::Full || why.contains(full)),
                "{trouble:?}: {why}"
            );
        }
        server.trouble(None).await;
        broker.publish(some).await.unwrap_or_else(|error| panic!("after {trouble:?}: {error}"));
    }
    assert_arrived(&server.messages().await, &all);
}

async fn too_large(server: &impl BrokerServer, broker: &Broker) {
    // The sizes exceed the limit of the stream or topic, of a NATS server, and of any broker. The two preceding
    // messages fit only individually.
    let mut all = messages("large", 0..4);
    all[..2].iter_mut().for_each(|message| message.body.resize(70 << 10, b' '));
    for (len, from) in [(200 << 10, 0), (2 << 20, 2), (9 << 20, 2)] {
        all[2].body.resize(len, b' ');
        let Unpublished { published, why, is_final } = broker.publish(&all[from..]).await.unwrap_err();
        assert!(from + published == 2 && is_final && why.contains("too large"), "{published}: {why}");
    }
    assert_arrived(&server.messages().await, &all[..2]);
    all.remove(2);
    broker.publish(&all[2..]).await.unwrap();
    assert_arrived(&server.messages().await, &all);
}

/// Tolerates timeouts, which happen on a busy machine, as long as publishing makes progress.
async fn publish_all(broker: &Broker, mut messages: &[Message]) -> Result<(), Unpublished> {
    loop {
        match broker.publish(messages).await {
            Err(Unpublished { published, .. }) if published > 0 => messages = &messages[published..],
            outcome => return outcome,
        }
    }
}

/// Asserts that the broker holds exactly these messages for their key, with first arrivals in order.
fn assert_arrived(held: &[Vec<u8>], sent: &[Message]) {
    let prefix = format!("{}/", sent[0].key);
    let mut seen = BTreeSet::new();
    let firsts = held.iter().filter(|body| body.starts_with(prefix.as_bytes()) && seen.insert(*body));
    assert!(firsts.eq(sent.iter().map(|message| &message.body)), "{prefix} is incomplete or out of order");
}
