//! Tests of `services/back_office`, through the API and the pages.

mod booking_days;
mod books_agree;
mod books_by_day;
mod box_office;
mod cash_up;
mod demand;
mod exports;
mod figures;
mod ledger;
mod long_lists;
mod money_pages;
mod order_management;
mod reissue;
mod workflows;
