//! The gateway through its router, over the real state machines. One program, since each takes long to build.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on fails")]

mod support;

mod about;
mod account_mails;
mod accounts;
mod amend;
mod box_office;
mod buyers;
mod catalogue;
mod checkout;
mod choosing;
mod colleagues;
mod compact;
mod console;
mod crowds;
mod demand;
mod drafts;
mod draws;
mod entry;
mod figures;
mod hot;
mod house;
mod kept;
mod keys;
mod ledger;
mod limits;
mod live;
mod mail;
mod money;
mod office;
mod openapi;
mod operators;
mod organisers;
mod others;
mod pages;
mod paying;
mod people_pages;
mod prepared;
mod presence;
mod privacy;
mod programs;
mod providers;
mod reach;
mod refunds;
mod sandbox;
mod serve;
mod teams;
mod tokens;
mod transfers;
mod turns;
mod venue_files;
mod webhooks;
