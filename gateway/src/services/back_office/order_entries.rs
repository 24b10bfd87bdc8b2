//! Splits an order's money into dated entries by price category, which add up to [`Totals::of_order`].

use super::totals::Totals;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use vestibule_engine::{Money, OrderView, PaymentOutcome, Timestamp};

/// How many combinations of seats are tried for one refund.
const SEARCH_STEPS_MAX: u32 = 1_000;

/// Seat counts by category index.
pub(super) type SeatCounts = BTreeMap<usize, i64>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum EntryKind {
    Sale,
    /// Money that bought nothing: a part payment, an overpayment or a late payment.
    Payment,
    /// The difference between an order's payments and the seats that it has after an exchange.
    Exchange,
    Refund,
    /// Listed under today's date until the refund is paid.
    RefundDue,
    WriteOff,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Entry {
    pub(super) at: Timestamp,
    pub(super) kind: EntryKind,
    pub(super) category: Option<usize>,
    /// Negative for returned seats.
    pub(super) seats: i64,
    pub(super) totals: Totals,
}

/// An order with the prices that it was placed at.
pub(super) struct PricedOrder<'a> {
    pub(super) order: &'a OrderView,
    pub(super) prices: &'a [Money],
    /// Every seat that was paid for, including those in `returned`.
    pub(super) sold: SeatCounts,
    pub(super) returned: SeatCounts,
    /// The amount and the seats of each refund, as the order recorded them from level 5 on.
    pub(super) recorded: Vec<(i64, SeatCounts)>,
}

fn face_value(prices: &[Money], category: usize, seats: i64) -> i64 {
    prices.get(category).map_or(0, |price| price.amount.saturating_mul(seats))
}

impl PricedOrder<'_> {
    pub(super) fn entries(&self, now: Timestamp) -> Vec<Entry> {
        let totals = Totals::of_order(self.order);
        let mut entries = self.payment_entries(totals);
        let mut refunds: Vec<_> =
            self.movements(true, totals.refunded).into_iter().map(|(at, it)| (at, EntryKind::Refund, it)).collect();
        refunds.extend((totals.refund_due != 0).then_some((now, EntryKind::RefundDue, totals.refund_due)));
        if refunds.is_empty() && !self.returned.is_empty() {
            // Free seats are returned without money.
            refunds.push((entries.first().map_or(now, |sale| sale.at), EntryKind::Refund, 0));
        }
        entries.extend(self.refund_entries(&refunds, totals));
        entries.retain(|entry| entry.seats != 0 || entry.totals != Totals::default());
        entries
    }

    /// The order's payments or refunds, oldest first. They add up to `sum` even if the order no longer lists them all.
    fn movements(&self, are_refunds: bool, sum: i64) -> Vec<(Timestamp, i64)> {
        let listed = self.order.payments.iter().filter(|it| {
            (it.outcome, it.refund, it.amount.currency)
                == (PaymentOutcome::Succeeded, are_refunds, self.order.total.currency)
        });
        let listed = listed.map(|it| (it.at, it.amount.amount));
        let unlisted = listed.clone().fold(sum, |rest, (_, amount)| rest.saturating_sub(amount));
        (unlisted != 0).then_some((self.order.placed_at, unlisted)).into_iter().chain(listed).collect()
    }

    fn sold_value(&self) -> i64 {
        self.sold
            .iter()
            .map(|(&category, &seats)| face_value(self.prices, category, seats))
            .fold(0, i64::saturating_add)
    }

    fn payment_entries(&self, totals: Totals) -> Vec<Entry> {
        let mut payments = self.movements(false, totals.gross);
        let price = self.sold_value();
        // The sale is dated by the payment that completed it, and takes its price out of that payment.
        let mut paid = 0_i64;
        let completing = payments.iter().position(|&(_, amount)| amount == self.order.total.amount).or_else(|| {
            payments.iter().position(|&(_, amount)| {
                paid = paid.saturating_add(amount);
                paid >= price
            })
        });
        let sold_at = match completing.and_then(|index| payments.get_mut(index)) {
            Some((at, amount)) => {
                *amount -= price;
                *at
            }
            None => {
                payments.push((self.order.placed_at, -price));
                self.order.placed_at
            }
        };

        let sales = self.sold.iter().map(|(&category, &seats)| Entry {
            at: sold_at,
            kind: EntryKind::Sale,
            category: Some(category),
            seats,
            totals: Totals { gross: face_value(self.prices, category, seats), ..Totals::default() },
        });
        let mut unallocated_left = totals.unallocated;
        let others = payments.into_iter().rev().map(|(at, gross)| {
            let unallocated = unallocated_left.min(gross).max(0);
            unallocated_left -= unallocated;
            let totals = Totals { gross, unallocated, ..Totals::default() };
            Entry { at, kind: EntryKind::Payment, category: None, seats: 0, totals }
        });
        let mut others: Vec<Entry> = others.collect();
        // After a reversal, the money for returned seats can be unallocated too.
        if let Some(latest) = others.first_mut() {
            latest.totals.unallocated += unallocated_left;
        }
        sales.chain(others.into_iter().rev()).collect()
    }

    fn refund_entries(&self, refunds: &[(Timestamp, EntryKind, i64)], totals: Totals) -> Vec<Entry> {
        let amounts: Vec<i64> = refunds.iter().map(|&(.., amount)| amount).collect();
        // A goodwill refund has a category only if the order has just one, and nothing else was paid.
        let is_plain = self.sold.len() == 1 && totals.gross == self.sold_value();
        let other = self.sold.keys().next().copied().filter(|_| is_plain);
        let shares = self
            .split_as_recorded(&amounts, other)
            .unwrap_or_else(|| split_refunds(&amounts, &self.returned, self.prices, other));
        let entries = refunds.iter().zip(shares).flat_map(|(&(at, kind, _), shares)| {
            shares.into_iter().map(move |(category, Share { seats, amount })| {
                let (refunded, refund_due) = if kind == EntryKind::Refund { (amount, 0) } else { (0, amount) };
                Entry {
                    at,
                    kind,
                    category,
                    seats: -seats,
                    totals: Totals { refunded, refund_due, ..Totals::default() },
                }
            })
        });
        entries.collect()
    }

    /// Assigns the recorded refunds to the payouts in order. `None` if the records do not explain all money and seats.
    fn split_as_recorded(&self, payouts: &[i64], other: Option<usize>) -> Option<Vec<BTreeMap<Option<usize>, Share>>> {
        let seats: i64 = self.recorded.iter().flat_map(|it| it.1.values()).sum();
        if seats != self.returned.values().sum::<i64>()
            || self.recorded.iter().map(|it| it.0).sum::<i64>() != payouts.iter().sum::<i64>()
        {
            return None;
        }
        let mut shares = vec![BTreeMap::<_, Share>::new(); payouts.len()];
        let mut left = payouts.to_vec();
        let mut at = 0;
        let parts = self
            .recorded
            .iter()
            .flat_map(|(amount, seats)| split_refunds(&[*amount], seats, self.prices, other))
            .flatten();
        for (category, Share { seats, mut amount }) in parts {
            while amount > *left.get(at)? {
                shares[at].entry(category).or_default().amount += left[at];
                amount -= left[at];
                at += 1;
            }
            let share = shares[at].entry(category).or_default();
            share.amount += amount;
            share.seats += seats;
            left[at] -= amount;
        }
        Some(shares)
    }
}

/// The part of a refund that belongs to one category.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Share {
    seats: i64,
    amount: i64,
}

/// Distributes the returned seats over an order's refunds, which are given oldest first. For refunds without a record
/// of their seats, the amounts decide. Money beyond the price of the returned seats goes to the category `other`.
fn split_refunds(
    amounts: &[i64],
    returned: &SeatCounts,
    prices: &[Money],
    other: Option<usize>,
) -> Vec<BTreeMap<Option<usize>, Share>> {
    let price = |category| face_value(prices, category, 1);
    let mut stock: Vec<Stock> = returned
        .iter()
        .map(|(&category, &seats)| Stock {
            category,
            price: price(category),
            seats,
            value: face_value(prices, category, seats),
        })
        .collect();
    stock.sort_by_key(|it| Reverse(it.price));
    let mut shares = vec![BTreeMap::<_, Share>::new(); amounts.len()];
    let mut rests = amounts.to_vec();

    // Newest first, because a duplicate payment of the same amount is refunded as soon as it arrives.
    for (rest, shares) in rests.iter_mut().zip(&mut shares).rev() {
        let Some(counts) = exact_seats(&stock, *rest, &mut { SEARCH_STEPS_MAX }) else { continue };
        for (stock, seats) in stock.iter_mut().zip(counts).filter(|(_, seats)| *seats > 0) {
            shares.insert(Some(stock.category), stock.take(seats * stock.price));
        }
        *rest = 0;
    }
    // The other refunds pay for the remaining seats, the largest first. A seat counts where its price is complete.
    let mut by_size: Vec<_> = rests.iter().copied().zip(&mut shares).filter(|(rest, _)| *rest != 0).collect();
    by_size.sort_by_key(|(rest, _)| Reverse(*rest));
    for (mut rest, shares) in by_size {
        for stock in stock.iter_mut().filter(|stock| stock.value > 0) {
            let share = stock.take(rest.clamp(0, stock.value));
            rest -= share.amount;
            shares.insert(Some(stock.category), share);
        }
        shares.entry(other).or_default().amount += rest;
    }
    // Seats are left if they were free, or if an earlier refund had already covered them.
    if let Some(last) = shares.last_mut() {
        stock.iter().for_each(|stock| last.entry(Some(stock.category)).or_default().seats += stock.seats);
    }
    shares.iter_mut().for_each(|shares| shares.retain(|_, share| *share != Share::default()));
    shares
}

/// The returned seats of one category that no refund has taken yet.
struct Stock {
    category: usize,
    price: i64,
    seats: i64,
    /// The part of their price that no refund has covered.
    value: i64,
}

impl Stock {
    /// Covers `amount` of the value, and takes the seats that are then covered in full.
    fn take(&mut self, amount: i64) -> Share {
        self.value -= amount;
        let left = self.value.saturating_add(self.price - 1).checked_div(self.price).unwrap_or(0);
        Share { seats: std::mem::replace(&mut self.seats, left) - left, amount }
    }
}

/// Finds how many seats of each stock cost exactly `amount`, preferring the first stocks.
fn exact_seats(stock: &[Stock], amount: i64, steps: &mut u32) -> Option<Vec<i64>> {
    let Some((first, others)) = stock.split_first() else { return (amount == 0).then(Vec::new) };
    for seats in (0..=amount.checked_div(first.price).unwrap_or(0).min(first.seats)).rev() {
        *steps = steps.checked_sub(1)?;
        if let Some(mut counts) = exact_seats(others, amount - seats * first.price, steps) {
            counts.insert(0, seats);
            return Some(counts);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::Currency;

    /// The categories cost 50, 20 and 0. Each share reads `category:seats:amount`.
    fn split(amounts: &[i64], returned: &[(usize, i64)]) -> String {
        let prices = [50, 20, 0].map(|amount| Money { amount, currency: Currency(*b"EUR") });
        let refunds = split_refunds(amounts, &returned.iter().copied().collect(), &prices, None).into_iter();
        let share = |(category, Share { seats, amount }): (Option<usize>, _)| {
            format!("{}:{seats}:{amount}", category.map_or("-".to_owned(), |it| it.to_string()))
        };
        refunds.map(|shares| shares.into_iter().map(share).collect::<Vec<_>>().join(" ")).collect::<Vec<_>>().join(", ")
    }

    #[test]
    fn each_refund_gets_the_seats_that_it_paid_for() {
        assert_eq!(split(&[50, 50], &[(0, 2)]), "0:1:50, 0:1:50");
        assert_eq!(split(&[50, 60], &[(0, 1), (1, 3)]), "0:1:50, 1:3:60");
        assert_eq!(split(&[12, 70], &[(0, 1), (1, 1)]), "-:0:12, 0:1:50 1:1:20");
    }

    #[test]
    fn inexact_refunds_keep_every_seat_and_amount() {
        assert_eq!(split(&[62], &[(0, 1)]), "-:0:12 0:1:50");
        assert_eq!(split(&[30, 20], &[(0, 1)]), "0:0:30, 0:1:20");
        assert_eq!(split(&[0], &[(2, 2)]), "2:2:0");
        assert_eq!(split(&[10], &[]), "-:0:10");
    }
}
