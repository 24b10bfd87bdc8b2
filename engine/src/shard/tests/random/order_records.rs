//! Compares the parts of each order with the model, and with the superseded queries.

use super::{MachineAndModel, require_equal};
use crate::order_part::{Account, Bought, Counter, Lines, Notes, Payments, PricedLines, Shop, View};
use crate::*;

impl MachineAndModel {
    pub(super) fn compare_order_records(&self) -> Result<(), String> {
        let model = &self.model;
        for order in &model.orders {
            let id = order.order;
            let (view, bought, lines, priced, payments, shop) =
                self.read_order(id, (View, Bought, Lines, PricedLines, Payments, Shop))?;
            let wanted_lines = model.order_lines(order);
            require_equal("order", &*view, order)?;
            require_equal("bought order", &*bought, &model.bought_view(order))?;
            require_equal("payments", &*payments, &model.money_view(order))?;
            require_equal("shop's data", &shop, &model.shop_data.get(&id).cloned().unwrap_or_default())?;
            let wanted_priced = model.pricing.lines.contains_key(&id).then_some(&wanted_lines);
            require_equal("priced lines", &priced.as_deref(), &wanted_priced)?;
            require_equal("pass terms", &lines.rules.terms, &model.pass_rules(order.showtime).terms)?;
            require_equal("lines", &*lines, &OrderLines { rules: lines.rules, ..wanted_lines.clone() })?;
            let passes = ShardAnswer::OrderPasses(Some(Box::new(wanted_lines)), lines.rules);
            self.compare_query(ShardQuery::OrderPasses(id), passes)?;

            let (account, counter, notes) = self.read_order(id, (Account, Counter, Notes))?;
            self.compare_query(ShardQuery::OrderAccounts(vec![id]), ShardAnswer::OrderAccounts(vec![*account]))?;
            self.compare_query(ShardQuery::OrderNotes(id), ShardAnswer::OrderNotes(notes))?;
            let ShardAnswer::CounterAccounts(mut old) = self.shard.query(&ShardQuery::CounterAccounts(vec![id])) else {
                panic!()
            };
            let empty = CounterAccount { order: id, ..CounterAccount::default() };
            require_equal("counter account", &counter, &old.pop().unwrap_or(empty))?;
        }
        Ok(())
    }

    fn read_order<S: OrderSelection>(&self, id: OrderId, _: S) -> Result<S::Output, String> {
        let records = self.shard.ask(GetOrderRecords { ids: vec![id], parts: S::parts() });
        let record = records.map_err(|error| error.to_string())?.pop().ok_or_else(|| format!("{id} has no record"))?;
        record.unpack::<S>().map_err(|error| error.to_string())
    }
}
