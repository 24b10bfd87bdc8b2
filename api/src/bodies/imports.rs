//! The report on the lines of a bank statement or payout list.

use crate::ids::OrderId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// The lines of a file, counted by how they were read or why they were skipped.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ImportReportBody {
    /// What is counted: the `lines` of a CSV file, or the `entries` of CAMT and MT940 files. Each transfer of a batch
    /// is an entry.
    pub unit: String,
    /// The sum of `counts`.
    pub total: u64,
    /// The number of each kind that occurs. These were read: `incoming`, `outgoing`, `reversal` and, in a payout list,
    /// `transaction`. These were skipped: `pending`, `notBooked` (failed or cancelled), `unclearStatus`, `noAmount`,
    /// `noDate`, `textOnly`, `batchRest` (the part of a batch that its transfers do not explain), `repeated` (also in
    /// an earlier file of the ZIP), `summary` (a balance or total), `header` (or above it) and `blank`. A
    /// `continuation` is a further line of a row with a line break.
    pub counts: BTreeMap<String, u64>,
    /// The first 300 of the skipped lines that reference an order or may be a payment. Those with orders come first.
    pub skipped: Vec<SkippedLineBody>,
    /// The number of such lines beyond the first 300.
    pub more_skipped: u64,
    /// The files of a ZIP that were not read. A ZIP has at most 1,000 files.
    pub skipped_files: Vec<SkippedFileBody>,
}

/// A line that was not read as a payment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SkippedLineBody {
    /// The name of the line's file, if that is in a ZIP.
    pub file: Option<String>,
    /// The line number, counted from 1.
    pub line: u64,
    /// The line's kind, as in `counts`.
    pub reason: String,
    /// The start of the line's text.
    pub text: String,
    /// Your orders that the line references.
    pub order_ids: Vec<OrderId>,
}

/// A file of a ZIP that is neither CAMT nor MT940.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SkippedFileBody {
    pub name: String,
    /// `csv` (send the file on its own) or `unsupported`.
    pub reason: String,
}
