//! A typed query for parts of one order. Replicas, shards and cluster clients all accept it.

use vestibule_engine::{
    GetOrderRecords, GroupId, OrderId, OrderSelection, RoutedQuery, ShardAnswer, ShardQuery, TypedQuery, WrongAnswer,
};

/// A [`GetOrderRecords`] query for one order, such as `GetOrder(id, order_part::View)`. The answer is `None` if the
/// order is unknown.
#[derive(Clone, Copy)]
pub struct GetOrder<S>(pub OrderId, pub S);

impl<S: OrderSelection> TypedQuery for GetOrder<S> {
    type Wire = ShardQuery;
    type Answer = Option<S::Output>;

    fn into_wire(self) -> ShardQuery {
        GetOrderRecords { ids: vec![self.0], parts: S::parts() }.into_wire()
    }

    fn unpack(answer: ShardAnswer) -> Result<Self::Answer, WrongAnswer> {
        let mut records = GetOrderRecords::unpack(answer)?;
        if records.len() > 1 {
            return Err(WrongAnswer("GetOrderRecords"));
        }
        records.pop().map(|record| record.unpack::<S>()).transpose()
    }
}

impl<S: OrderSelection> RoutedQuery for GetOrder<S> {
    fn group(&self) -> GroupId {
        self.0.group()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{OrderRecord, RecordValue, order_part};

    #[test]
    fn wrong_answer_is_not_an_unknown_order() {
        let unpack = GetOrder::<order_part::Notes>::unpack;
        let record = OrderRecord { order: OrderId::new(GroupId(1), 1), values: vec![RecordValue::Notes(Vec::new())] };
        let other_part = OrderRecord { values: vec![RecordValue::PricedLines(None)], ..record.clone() };

        assert_eq!(unpack(ShardAnswer::OrderRecords(Vec::new())), Ok(None));
        assert_eq!(unpack(ShardAnswer::OrderRecords(vec![record.clone()])), Ok(Some(Vec::new())));
        unpack(ShardAnswer::Draw(None)).expect_err("another query's answer must fail");
        unpack(ShardAnswer::OrderRecords(vec![other_part])).expect_err("another part must fail");
        unpack(ShardAnswer::OrderRecords(vec![record.clone(), record])).expect_err("a second record must fail");
    }
}
