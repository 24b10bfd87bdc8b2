//! The endpoints for reports.

use crate::bodies::reports::{FiguresBody, FiguresList, GuestList, SaleReport, SalesBody};
use crate::bodies::sales_breakdown::SalesBreakdownBody;
use crate::code::Code;
use crate::endpoint::ParameterType::{Flag, OneOf, Text};
use crate::endpoint::{Endpoint, Parameter, Tag, endpoints, query};
use crate::ids::ShowtimeId;
use crate::media::XLSX;
use crate::rights::Scope;

pub(super) const TAG: Tag = Tag { name: "Reports", about: "Sales reports, statistics and guest lists." };

const FORMAT: &[Parameter] =
    &[query("format", OneOf(&["json", "csv", "xlsx"]), "The response format. Default `json`.")];

endpoints!(
    /// Returns a sale's inventory, revenue and queue statistics.
    pub static GET_REPORT: Endpoint<ShowtimeId, (), SaleReport> = Endpoint::get("/api/v1/showtimes/{showtime}/report")
        .for_organisation(Scope::Reports)
        .returns(200, "The report");

    /// Returns a showtime's conversion funnel and sales speed.
    pub static GET_FIGURES: Endpoint<ShowtimeId, (), FiguresBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/figures")
            .for_organisation(Scope::Reports)
            .returns(200, "The statistics")
            .errors(&[Code::Upgrading])
            .parameters(FORMAT)
            .returns_file("text/csv", "")
            .returns_file(XLSX, "");

    /// Compares the statistics of several showtimes.
    pub static COMPARE_FIGURES: Endpoint<(), (), FiguresList> = Endpoint::get("/api/v1/figures")
        .for_organisation(Scope::Reports)
        .parameters(&[query(
            "showtimeIds",
            Text,
            "Up to 20 comma-separated ids. Default: the next 20 showtimes, or for a file all upcoming ones, if \
                 there are at most 20.",
        )])
        .returns(200, "The statistics per showtime")
        .errors(&[Code::OutOfBounds, Code::NoSuchShowtime, Code::Upgrading])
        .parameters(FORMAT)
        .returns_file("text/csv", "")
        .returns_file(XLSX, "");

    /// Lists sales by day, channel and category.
    pub static GET_SALES: Endpoint<ShowtimeId, (), SalesBody> = Endpoint::get("/api/v1/showtimes/{showtime}/sales")
        .for_organisation(Scope::Reports)
        .paged()
        .returns(200, "The sales")
        .parameters(FORMAT)
        .returns_file("text/csv", "")
        .returns_file(XLSX, "");

    /// Returns sales by ticket type, promo code and tax rate, and those of the counter.
    pub static GET_SALES_BREAKDOWN: Endpoint<ShowtimeId, (), SalesBreakdownBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/sales/breakdown")
            .for_organisation(Scope::Reports)
            .returns(200, "The sales")
            .errors(&[Code::Upgrading]);

    /// Returns the guest list, sorted by last name.
    pub static LIST_GUESTS: Endpoint<ShowtimeId, (), GuestList> = Endpoint::get("/api/v1/showtimes/{showtime}/guests")
        .for_organisation(Scope::Door)
        .parameters(&[query("includeBlocks", Flag, "Adds a row for each named block of seats. Only for CSV and XLSX.")])
        .paged()
        .returns(200, "The guest list")
        .parameters(FORMAT)
        .returns_file("text/csv", "")
        .returns_file(XLSX, "");
);
