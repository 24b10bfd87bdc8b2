//! Reads orders with the parts that a caller needs.

use crate::shard::Shard;
use crate::{
    CounterAccount, ORDER_RECORD_PARTS_MAX, ORDER_RECORDS_MAX, OrderId, OrderLines, OrderRecord, OrderView, RecordPart,
    RecordValue,
};

impl Shard {
    /// The records of the orders that exist. They are read in one step, so they show one state.
    pub(in crate::shard) fn order_records(&self, ids: &[OrderId], parts: &[RecordPart]) -> Vec<OrderRecord> {
        let record = |&id: &OrderId| {
            let order = self.order(id).ok()?;
            let values = parts.iter().take(ORDER_RECORD_PARTS_MAX).map(|&part| self.record_value(order, part));
            Some(OrderRecord { order: id, values: values.collect::<Option<_>>()? })
        };
        ids.iter().take(ORDER_RECORDS_MAX).filter_map(record).collect()
    }

    fn record_value(&self, order: &OrderView, part: RecordPart) -> Option<RecordValue> {
        let id = order.order;
        Some(match part {
            RecordPart::View => RecordValue::View(Box::new(order.clone())),
            RecordPart::Bought => RecordValue::Bought(Box::new(self.bought_view(order))),
            RecordPart::Lines => {
                let rules = self.pass_rules_of_order(order);
                RecordValue::Lines(Box::new(OrderLines { rules, ..self.order_lines(id)? }))
            }
            RecordPart::PricedLines => RecordValue::PricedLines(self.lines_with_own_prices(id).map(Box::new)),
            RecordPart::Payments => RecordValue::Payments(Box::new(self.money_view(order))),
            RecordPart::Account => RecordValue::Account(Box::new(self.order_account(id)?)),
            RecordPart::Counter => {
                let empty = CounterAccount { order: id, ..CounterAccount::default() };
                RecordValue::Counter(self.counter_account(id).unwrap_or(empty))
            }
            RecordPart::Notes => RecordValue::Notes(self.order_notes(id)),
            RecordPart::Movements => RecordValue::Movements(self.order_movements(order)),
            RecordPart::Shop => RecordValue::Shop(self.shop_data(id).cloned().unwrap_or_default()),
        })
    }

    /// An order's lines, unless they all cost the list price.
    pub(in crate::shard) fn lines_with_own_prices(&self, id: OrderId) -> Option<OrderLines> {
        if self.has_line_prices(id) { self.order_lines(id) } else { None }
    }
}
