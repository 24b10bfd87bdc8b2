//! The cash-up: one day at an organisation's counter, by clerk and payment method.

use super::box_office::CONCURRENCY;
use super::service::BackOfficeService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::spreadsheet::{Cell, Table, export_text, headers};
use crate::common::time_zones;
use crate::common::validation::order_number;
use crate::services::payments::outflows::handed_over;
use crate::services::sessions::api_key_auth::KeyId;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::civil::Date;
use std::collections::BTreeMap;
use vestibule_api::convert::cash_up::{kind_name, method_name};
use vestibule_engine::{
    CounterAccount, CounterEntry, CounterEntryKind, CounterFilter, CounterMethod, Currency, GetCounterEntries, GetTeam,
    GroupId, InGroup, Money, OrderAccount, OrderId, OrganisationId, ShowtimeId, UserId, order_part,
};
use vestibule_web::Language;

/// The maximum number of entries of one day.
const ENTRIES_MAX: usize = 200_000;

/// The names of an organisation's members and API keys. Operators and former members have none.
pub(crate) type ClerkNames = BTreeMap<UserId, String>;

/// One day at the counter.
pub(crate) struct CashUp {
    pub(crate) day: Date,
    /// The organisation's time zone.
    pub(crate) zone: String,
    /// The oldest first.
    pub(crate) entries: Vec<CounterEntry>,
    pub(crate) clerks: ClerkNames,
    titles: BTreeMap<ShowtimeId, String>,
    accounts: BTreeMap<OrderId, OrderAccount>,
    counter_accounts: BTreeMap<OrderId, CounterAccount>,
}

/// The sums of one payment method and currency.
pub(crate) struct CashUpSum {
    /// `None` for the sum of all clerks.
    pub(crate) clerk: Option<UserId>,
    pub(crate) clerk_name: Option<String>,
    pub(crate) method: CounterMethod,
    pub(crate) tickets: i64,
    /// The amounts received, paid out and left.
    pub(crate) amounts: [Money; 3],
    pub(crate) adjustments: Adjustments,
}

/// What an entry cost or earned besides its amount, in minor units.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Adjustments {
    /// Free tickets and waived surcharges.
    pub(crate) free: i64,
    /// What ticket types and a promo code took off.
    pub(crate) reduced: i64,
    /// What cash rounding added to the drawer.
    pub(crate) rounding: i64,
    /// What a waiver did not pay back.
    pub(crate) retained: i64,
}

impl Adjustments {
    pub(crate) fn given_away(self) -> i64 {
        self.free.saturating_add(self.reduced)
    }

    fn add(&mut self, more: Self) {
        self.free = self.free.saturating_add(more.free);
        self.reduced = self.reduced.saturating_add(more.reduced);
        self.rounding = self.rounding.saturating_add(more.rounding);
        self.retained = self.retained.saturating_add(more.retained);
    }
}

/// The order of the sums: each clerk by name, and then all clerks.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SumKey<'a> {
    is_of_all: bool,
    name: Option<&'a String>,
    clerk: Option<UserId>,
    method: CounterMethod,
    currency: Currency,
}

#[derive(Default)]
struct Sum {
    tickets: i64,
    received: i64,
    paid_out: i64,
    adjustments: Adjustments,
}

/// An entry's kind as pages and files name it. The API calls the payment of an earlier order a sale without tickets.
pub(crate) fn entry_kind(entry: &CounterEntry) -> &'static str {
    match entry.kind {
        CounterEntryKind::Sale if entry.tickets == 0 => "payment",
        CounterEntryKind::Void if entry.tickets == 0 => "payment-void",
        kind => kind_name(kind),
    }
}

impl CashUp {
    pub(crate) fn adjustments(&self, entry: &CounterEntry) -> Adjustments {
        let [free, retained] = self.accounts.get(&entry.order).map_or([0; 2], |account| {
            [&account.given_away, &account.retained].map(|all| match entry.kind {
                CounterEntryKind::Sale | CounterEntryKind::Exchange => all.get(&entry.payment).copied().unwrap_or(0),
                CounterEntryKind::Void if entry.tickets != 0 => -all.values().sum::<i64>(),
                CounterEntryKind::Void | CounterEntryKind::Refund | CounterEntryKind::Reversal => 0,
            })
        });
        let empty = CounterAccount::default();
        let account = self.counter_accounts.get(&entry.order).unwrap_or(&empty);
        let rounding = handed_over(entry, account).amount - entry.amount.amount;
        Adjustments { free, reduced: account.details_of(entry).reduced, rounding, retained }
    }

    /// The sums of each clerk in order of name, followed by those of all clerks.
    pub(crate) fn sums(&self) -> Vec<CashUpSum> {
        let mut sums = BTreeMap::<SumKey<'_>, Sum>::new();
        for entry in &self.entries {
            let Money { amount, currency } = entry.amount;
            let adjustments = self.adjustments(entry);
            for clerk in [Some(entry.clerk), None] {
                let name = clerk.and_then(|clerk| self.clerks.get(&clerk));
                let key = SumKey { is_of_all: clerk.is_none(), name, clerk, method: entry.method, currency };
                let sum = sums.entry(key).or_default();
                sum.tickets += i64::from(entry.tickets);
                sum.adjustments.add(adjustments);
                // A reversal cancels a payout, so it is no income.
                if amount < 0 || entry.kind == CounterEntryKind::Reversal {
                    sum.paid_out = sum.paid_out.saturating_sub(amount);
                } else {
                    sum.received = sum.received.saturating_add(amount);
                }
            }
        }
        let view = |(key, sum): (SumKey<'_>, Sum)| CashUpSum {
            clerk: key.clerk,
            clerk_name: key.name.cloned(),
            method: key.method,
            tickets: sum.tickets,
            amounts: [sum.received, sum.paid_out, sum.received.saturating_sub(sum.paid_out)]
                .map(|amount| Money { amount, currency: key.currency }),
            adjustments: sum.adjustments,
        };
        sums.into_iter().map(view).collect()
    }

    /// Builds an export table with one row for each entry.
    pub(crate) fn table(&self, language: Language) -> Table {
        let zone = time_zones::named(Some(&self.zone));
        let mut words = BTreeMap::<String, String>::new();
        let mut word = |key: String| {
            Cell::Text(words.entry(key).or_insert_with_key(|key| export_text("cash-up", key, language)).clone())
        };
        let rows = self.entries.iter().map(|entry| {
            let adjustments = self.adjustments(entry);
            let money = |amount| Cell::Money(Money { amount, ..entry.amount });
            let local = time_zones::local(entry.at, &zone).unwrap_or_default();
            vec![
                Cell::Day(local.date()),
                Cell::Text(local.strftime("%H:%M:%S").to_string()),
                Cell::Text(self.clerks.get(&entry.clerk).cloned().unwrap_or_else(|| entry.clerk.to_string())),
                word(format!("kind-{}", entry_kind(entry))),
                word(format!("method-{}", method_name(entry.method))),
                Cell::Number(entry.tickets.into()),
                Cell::Money(entry.amount),
                Cell::Text(entry.amount.currency.to_string()),
                Cell::Text(order_number(entry.order)),
                Cell::Text(self.titles.get(&entry.showtime).cloned().unwrap_or_else(|| entry.showtime.to_string())),
                money(adjustments.given_away()),
                money(adjustments.rounding),
                money(adjustments.retained),
                money(adjustments.reduced),
                Cell::Text(entry.order.to_string()),
            ]
        });
        let mut heads = headers(
            "cash-up",
            "day time clerk kind method tickets amount currency order show given-away rounding retained reduced order-id",
            language,
        );
        heads[1] += &format!(" ({})", self.zone);
        Table { rows: rows.collect(), heads, language }
    }
}

impl BackOfficeService {
    /// The cash-up of a day in the organisation's time zone, by default today. Fails if one of the organisation's groups
    /// is unreachable, because the drawer would not agree with an incomplete list.
    pub(crate) async fn get_cash_up(
        &self,
        caller: Caller,
        day: Option<Date>,
        start_hour: u8,
    ) -> Result<CashUp, ServiceError> {
        if start_hour > 23 {
            return Err(out_of_bounds("startHour", "expected an hour from 0 to 23"));
        }
        let organisation = caller.organiser()?.organisation()?;
        let name = self.ctx.organisation_time_zone(organisation).await?.unwrap_or_else(|| "UTC".to_owned());
        let zone = time_zones::named(Some(&name));
        let begin = |day: Date| time_zones::instant(day.at(start_hour as i8, 0, 0, 0), &zone);
        let now = self.ctx.clock.now();
        let today = time_zones::day(self.ctx.clock.now(), &zone);
        let day = day.or(today.yesterday().ok().filter(|_| begin(today) > Some(now))).unwrap_or(today);
        let Some((from, until)) = begin(day).zip(day.tomorrow().ok().and_then(begin)) else {
            return Err(out_of_bounds("day", "must be between 1971 and 9998"));
        };
        let filter = CounterFilter { organisation, from, until, after: None };
        let groups = stream::iter(self.ctx.organisation_groups(organisation).await?);
        let mut groups = groups.map(|group| self.counter_entries_in_group(group, filter)).buffered(CONCURRENCY);
        let mut entries = Vec::new();
        while let Some(more) = groups.try_next().await? {
            entries.extend(more);
            if entries.len() > ENTRIES_MAX {
                return Err(out_of_bounds("day", format!("the day has more than {ENTRIES_MAX} entries")));
            }
        }
        entries.sort_by_key(|entry| entry.at);
        let mut orders: Vec<OrderId> = entries.iter().map(|it| it.order).collect();
        orders.sort_unstable();
        orders.dedup();
        let mut accounts = BTreeMap::new();
        let mut counter_accounts = BTreeMap::new();
        for (id, (account, counter)) in self.ctx.read_orders(orders, (order_part::Account, order_part::Counter)).await?
        {
            accounts.insert(id, *account);
            counter_accounts.insert(id, counter);
        }
        let showtimes = entries.iter().map(|entry| entry.showtime).collect();
        let titles = self.showtime_titles(showtimes).await;
        Ok(CashUp {
            day,
            zone: name,
            entries,
            clerks: self.get_clerk_names(organisation).await?,
            titles,
            accounts,
            counter_accounts,
        })
    }

    async fn counter_entries_in_group(
        &self,
        group: GroupId,
        mut filter: CounterFilter,
    ) -> Result<Vec<CounterEntry>, ServiceError> {
        let mut entries = Vec::new();
        loop {
            let page = self.ctx.cluster.read(InGroup(group, GetCounterEntries(filter))).await?;
            entries.extend(page.entries);
            filter.after = page.next;
            if page.next.is_none() || entries.len() > ENTRIES_MAX {
                return Ok(entries);
            }
        }
    }

    /// Access to the organisation must already have been checked.
    pub(crate) async fn get_clerk_names(&self, organisation: OrganisationId) -> Result<ClerkNames, ServiceError> {
        let team = self.ctx.cluster.read(GetTeam(organisation)).await?;
        let members = team.members.iter().map(|(&user, member)| {
            (user, if member.name.trim().is_empty() { member.email.clone() } else { member.name.clone() })
        });
        let keys = team.keys.iter().map(|(&id, key)| (KeyId(organisation, id).user(), key.name.clone()));
        Ok(members.chain(keys).collect())
    }
}
