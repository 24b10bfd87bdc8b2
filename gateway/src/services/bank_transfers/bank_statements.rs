//! Bank statement import. The engine stores each line's id, so importing a statement again is safe, even after a crash.
//! Lines that are not booked in full are stored as unmatched credits.

use super::booking_lock::BookingLock;
use super::line_bookings::{CONCURRENCY, Orders, import_payment_id, line_id, line_key};
use super::payer_memo::payer_memo;
use super::service::BankTransferService;
use super::statement_matching::{Matcher, StatementDebit, StatementLine, StatementLineStatus};
use crate::common::error::{ServiceError, unexpected};
use crate::common::idempotency::digest;
use crate::common::time_zones;
use crate::tokens::Caller;
use bytes::Bytes;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::tz::TimeZone;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::hex::hex;
use vestibule_cluster::Consistency;
use vestibule_engine::{Currency, OrganisationId, Outcome, RecordTransfer, RequestId, Timestamp};
use vestibule_payments::bank::line_report::LineReport;
use vestibule_payments::bank::statement::{self, Entry, EntryKind, Mapping, ParsedStatement, Sample, StatementError};

/// A statement file, parsed with a mapping.
pub(crate) struct StatementFile {
    /// `None` unless the file is a table.
    pub(crate) sample: Option<Sample>,
    pub(crate) mapping: Mapping,
    pub(crate) parsed: Result<ParsedStatement, StatementError>,
}

/// A statement whose lines are matched to orders.
pub(crate) struct MatchedStatement {
    /// The incoming payments, in file order.
    pub(crate) lines: Vec<StatementLine>,
    pub(crate) debits: Vec<StatementDebit>,
    /// What became of each line of the file. Its skipped lines reference only the organisation's orders.
    pub(crate) report: LineReport,
    pub(crate) has_balance_mismatch: bool,
    /// Identifies the statement by its lines.
    pub(crate) id: u64,
    /// All debits and reversals, whether or not they name an order.
    outgoing: Vec<Entry>,
    zone: TimeZone,
}

impl BankTransferService {
    /// Parses a file. For a table, `choose_mapping` gets the mapping that is saved for its layout, and returns the one
    /// to use.
    pub(crate) async fn read_statement(
        &self,
        caller: Caller,
        file: Bytes,
        default_currency: Currency,
        choose_mapping: impl FnOnce(Mapping) -> Mapping + Send + 'static,
    ) -> Result<StatementFile, ServiceError> {
        let saved = self.saved_mappings(caller.organiser()?.organisation()?).await?;
        let read = move || {
            let sample = statement::sample(&file);
            let saved = saved.into_iter().find(|(layout, _)| sample.as_ref().is_some_and(|it| it.layout == *layout));
            let mapping = choose_mapping(saved.map(|(_, mapping)| mapping).unwrap_or_default());
            StatementFile { parsed: statement::parse(&file, &mapping, default_currency), sample, mapping }
        };
        self.ctx.file_pool.run(read).await
    }

    /// Saves a file's mapping for later files of its layout. A failure does not prevent the import.
    pub(crate) async fn remember_mapping(&self, organisation: OrganisationId, sample: &Sample, mapping: &Mapping) {
        if let Err(error) = self.save_mapping(organisation, &sample.layout, mapping).await {
            tracing::warn!(
                event = "statement_mapping_save_failed",
                %organisation,
                %error,
                "failed to save the statement mapping"
            );
        }
    }

    /// Works out what a statement would book for the caller's organisation. Changes nothing.
    pub(crate) async fn match_statement(
        &self,
        caller: Caller,
        statement: ParsedStatement,
    ) -> Result<MatchedStatement, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let groups = self.ctx.organisation_groups(organisation).await?;
        let zone = time_zones::named(self.ctx.organisation_time_zone(organisation).await?.as_deref());
        let own_iban = self.get_organisation_profile(organisation, Consistency::Linearizable).await?.remove("iban");
        let mut report = statement.report;
        let skipped = report.skipped.iter().flat_map(|line| &line.orders);
        let referenced = statement.entries.iter().flat_map(|entry| &entry.orders).chain(skipped).copied();
        let referenced: BTreeSet<_> = referenced.filter(|order| groups.contains(&order.group())).collect();
        let (debits, credits): (Vec<_>, Vec<_>) =
            statement.entries.into_iter().partition(|it| matches!(it.kind, EntryKind::Debit | EntryKind::Reversal));

        let checksums = credits.iter().flat_map(|entry| entry.former_checksum.iter().chain([&entry.checksum]));
        let ids: BTreeSet<_> = checksums.map(|checksum| line_id(organisation, checksum)).collect();
        let digest = digest(&ids.iter().map(String::as_bytes).collect::<Vec<_>>());
        let id = digest.iter().take(8).fold(0, |id, &byte| (id << 8) | u64::from(byte));
        let digest = hex(&digest);
        let keys: Vec<_> = ids.iter().filter_map(|id| line_key(id)).collect();
        let stored = self.load_credits(organisation, &keys).await?;
        let mut orders = Orders::new();
        let bookings = self.find_bookings((organisation, &groups), ids.into_iter().collect(), &mut orders).await?;
        self.load_orders(organisation, referenced, &mut orders).await?;
        for line in &mut report.skipped {
            line.orders.retain(|order| orders.get(order).is_some_and(Option::is_some));
        }

        let line = |mut entry: Entry| {
            // Some exports have the organisation's own account in a column that others use for the payer's.
            entry.iban.take_if(|iban| Some(&*iban) == own_iban.as_ref());
            let former = entry.former_checksum.as_ref().map(|checksum| line_id(organisation, checksum));
            let former = former.filter(|id| bookings.get(id).is_some_and(|all| all.iter().any(|it| !it.is_reversed)));
            let id = former.unwrap_or_else(|| line_id(organisation, &entry.checksum));
            let mut earlier = bookings.get(&id).cloned().unwrap_or_default();
            earlier.retain(|it| {
                let view = orders.get(&it.order).and_then(Option::as_ref).filter(|_| !it.is_reversed);
                view.is_some_and(|view| it.payment == import_payment_id(&digest, view, &it.reference))
            });
            StatementLine {
                credit: line_key(&id).and_then(|key| stored.get(&key)).cloned(),
                id,
                earlier,
                entry,
                status: StatementLineStatus::Unmatched,
                orders: Vec::new(),
                shares: Vec::new(),
                booked: 0,
                settled: 0,
            }
        };
        let mut lines: Vec<_> = credits.into_iter().map(line).collect();
        let mut matcher = Matcher { digest, orders, bookings, zone, now: self.ctx.clock.now() };
        let match_all = move || {
            matcher.match_credits(&mut lines);
            MatchedStatement {
                debits: matcher.match_debits(&debits, &lines),
                lines,
                report,
                has_balance_mismatch: statement.has_balance_mismatch,
                id,
                outgoing: debits,
                zone: matcher.zone,
            }
        };
        self.ctx.file_pool.run(match_all).await
    }

    /// Matches a statement and records its transfers.
    pub(crate) async fn book_statement(
        &self,
        caller: Caller,
        statement: ParsedStatement,
    ) -> Result<MatchedStatement, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let lock = self.lock_bookings(organisation).await?;
        let book = async {
            let statement = self.match_statement(caller, statement).await?;
            // Storing comes first, so that a full list refuses the import before anything is booked.
            let listed = self.list_unbooked(lock, statement.id, &Vec::from_iter(&statement.lines)).await?;
            // The engine takes the first equal line for a manual transfer, so the lines that are one go first.
            let (known, new): (Vec<_>, Vec<_>) = statement
                .lines
                .into_iter()
                .enumerate()
                .partition(|(_, line)| line.status == StatementLineStatus::AlreadyRecorded);
            let mut booked = BTreeMap::new();
            for lines in [known, new] {
                let (indexes, lines): (Vec<usize>, Vec<StatementLine>) = lines.into_iter().unzip();
                let lines = stream::iter(lines).map(|line| self.book_line(lock, line, &statement.zone));
                let lines: Vec<_> = lines.buffered(CONCURRENCY).try_collect().await?;
                booked.extend(indexes.into_iter().zip(lines));
            }
            let lines: Vec<StatementLine> = booked.into_values().collect();
            let unlisted: Vec<_> =
                lines.iter().filter(|line| line_key(&line.id).is_some_and(|key| !listed.contains(&key))).collect();
            let refused = self.list_unbooked(lock, statement.id, &unlisted).await?;
            let credits = unlisted.iter().filter_map(|line| line.credit.clone());
            let matched = credits.filter(|it| it.is_open && !refused.contains(&it.line)).map(|it| (it.line, it));
            let matched = matched.collect::<BTreeMap<_, _>>().into_values().collect();
            self.reconcile_credits(lock, matched, &BTreeSet::new()).await?;
            self.mark_debited_credits(lock, &statement.outgoing).await?;
            tracing::info!(event = "statement_imported", %organisation, by = %caller.user, "bank statement imported");
            Ok(MatchedStatement { lines, ..statement })
        };
        let booked = Box::pin(book).await;
        self.unlock_bookings(lock, booked.as_ref().err()).await;
        booked
    }

    /// Stores the unbooked parts of these lines as credits, and returns the keys of those.
    async fn list_unbooked(
        &self,
        lock: BookingLock,
        statement: u64,
        lines: &[&StatementLine],
    ) -> Result<BTreeSet<u128>, ServiceError> {
        let mut listed = BTreeSet::new();
        if !self.stores_credits().await? {
            return Ok(listed);
        }
        let mut changed = Vec::new();
        for line in lines {
            if let Some(credit) = line.to_credit(statement)
                && listed.insert(credit.line)
                && line.credit.as_ref() != Some(&credit)
            {
                changed.push(credit);
            }
        }
        self.save_credits(lock, &changed).await?;
        Ok(listed)
    }

    /// Replaces the predicted result with the actual one.
    async fn book_line(
        &self,
        lock: BookingLock,
        mut line: StatementLine,
        zone: &TimeZone,
    ) -> Result<StatementLine, ServiceError> {
        let mut statuses = Vec::new();
        for share in std::mem::take(&mut line.shares) {
            let record = RecordTransfer {
                order: share.order,
                payment: share.payment,
                amount: share.amount,
                at: time_zones::instant(line.entry.day.at(12, 0, 0, 0), zone).unwrap_or(Timestamp(u64::MAX)),
                line: share.reference.clone(),
                memo: payer_memo(&line.entry.payer, line.entry.iban.as_deref()),
            };
            let applied = self.book_transfer(lock, RequestId(self.ctx.ids.draw()), record, false).await?;
            match applied.result {
                Ok(Outcome::PaymentKnown { .. }) => statuses.push(StatementLineStatus::AlreadyRecorded),
                Ok(Outcome::Ordered { order }) => {
                    statuses.push(StatementLineStatus::of(share.amount, share.state_before, &order));
                    line.shares.push(share);
                }
                Ok(other) => return Err(unexpected(&other)),
                // The transfer was refused, for example for an impossible amount. Continue with the other lines.
                Err(_) => {
                    statuses.push(StatementLineStatus::Unmatched);
                    break;
                }
            }
        }
        line.status = statuses.into_iter().min().unwrap_or(line.status);
        Ok(line)
    }
}
