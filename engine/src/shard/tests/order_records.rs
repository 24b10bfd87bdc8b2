//! Typed queries, and the query that reads the parts of orders.

use super::commands::script;
use super::*;
use crate::order_part::{Bought, Lines, Notes, View};

const ORDER: OrderId = OrderId::new(GROUP, 1);

impl World {
    /// Reads parts of the first order through the encoding, as a gateway does.
    pub(super) fn read_order<S: OrderSelection>(&self, _: S) -> S::Output {
        let answer = self.shard.query(&GetOrderRecords { ids: vec![ORDER], parts: S::parts() }.into_wire());
        let answer = ShardQuery::decode_answer(&codec::encode(&answer)).unwrap();
        GetOrderRecords::unpack(answer).unwrap().remove(0).unpack::<S>().unwrap()
    }
}

fn world_with_order() -> World {
    let mut world = World::new();
    script(&mut world, "0s org sale passthrough; 0s ann hold A1; 0s ann order h1");
    world
}

fn records(world: &World, ids: Vec<OrderId>, parts: Vec<RecordPart>) -> Vec<OrderRecord> {
    world.shard.ask(GetOrderRecords { ids, parts }).unwrap()
}

#[test]
fn answer_of_another_query_is_an_error() {
    assert_eq!(GetAreaSizes::unpack(ShardAnswer::Showtimes(Vec::new())), Err(WrongAnswer("GetAreaSizes")));
    assert_eq!(GetTraces::unpack(ShardAnswer::Showtimes(Vec::new())), Err(WrongAnswer("GetTraces")));
    let nested = ShardAnswer::Identity(IdentityAnswer::Acting(UserId(1)));
    assert_eq!(GetTraces::unpack(nested.clone()), Err(WrongAnswer("GetTraces")));
    assert_eq!(GetActingUser::unpack(nested), Ok(UserId(1)));
}

#[test]
fn missing_or_different_part_is_an_error() {
    let record = records(&world_with_order(), vec![ORDER], View::parts()).remove(0);
    assert!(record.clone().unpack::<View>().is_ok());
    assert!(record.clone().unpack::<Notes>().is_err());
    assert!(record.unpack::<(View, Lines)>().is_err());
}

#[test]
fn unknown_orders_are_left_out() {
    let ids = vec![OrderId::new(GROUP, 2), ORDER, OrderId::new(GroupId(GROUP.0 + 1), 1)];
    let found = records(&world_with_order(), ids, Notes::parts());
    assert_eq!(Vec::from_iter(found.iter().map(|record| record.order)), [ORDER]);
}

#[test]
fn orders_and_parts_are_bounded() {
    let ids = vec![ORDER; ORDER_RECORDS_MAX + 1];
    let found = records(&world_with_order(), ids, vec![RecordPart::Notes; ORDER_RECORD_PARTS_MAX + 1]);
    assert_eq!(found.len(), ORDER_RECORDS_MAX);
    assert_eq!(found[0].values.len(), ORDER_RECORD_PARTS_MAX);
}

#[test]
fn read_during_an_outage_shows_the_extended_payment_deadline() {
    let world = world_with_order();
    let at = world.read_order(View).pay_by + Millis(100_000);
    let query = GetOrderRecords { ids: vec![ORDER], parts: <(View, Bought)>::parts() }.into_wire();
    let record = GetOrderRecords::unpack(world.shard.query_at(at, &query)).unwrap().remove(0);
    let (view, bought) = record.unpack::<(View, Bought)>().unwrap();
    assert!(view.pay_by > at);
    assert_eq!(bought.order.pay_by, view.pay_by);
}
