//! Sales reports, statistics and guest lists.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, FiguresList, FileFormat, GuestList, Report, SalesBreakdown, SalesReport, ShowtimeFigures,
    ShowtimeId, Token,
};
use bytes::Bytes;
use serde_json::Value;

/// Reports. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Counts and revenue of a showtime.
    pub async fn report(&self, token: &Token, showtime: &ShowtimeId) -> Result<Value, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "report"]).token(token)).await
    }

    /// Like [`report`](Self::report), with a fully typed response.
    pub async fn report_details(&self, token: &Token, showtime: &ShowtimeId) -> Result<Report, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "report"]).token(token)).await
    }

    /// Sales by day, channel and category.
    pub async fn sales(&self, token: &Token, showtime: &ShowtimeId) -> Result<SalesReport, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "sales"]).token(token)).await
    }

    /// Exports [`sales`](Self::sales) as a spreadsheet file.
    pub async fn sales_file(&self, token: &Token, showtime: &ShowtimeId, format: FileFormat) -> Result<Bytes, Error> {
        Ok(self.send(file_call(segments!["showtimes", showtime, "sales"], format).token(token)).await?.body)
    }

    /// Sales by ticket type, promo code and tax rate, and those of the counter.
    pub async fn sales_breakdown(&self, token: &Token, showtime: &ShowtimeId) -> Result<SalesBreakdown, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "sales", "breakdown"]).token(token)).await
    }

    /// A showtime's conversion funnel and sales speed.
    pub async fn showtime_figures(&self, token: &Token, showtime: &ShowtimeId) -> Result<ShowtimeFigures, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "figures"]).token(token)).await
    }

    /// Exports [`showtime_figures`](Self::showtime_figures) as a spreadsheet file.
    pub async fn showtime_figures_file(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        format: FileFormat,
    ) -> Result<Bytes, Error> {
        Ok(self.send(file_call(segments!["showtimes", showtime, "figures"], format).token(token)).await?.body)
    }

    /// The [`showtime_figures`](Self::showtime_figures) of up to 20 showtimes. An empty list selects the organisation's
    /// next 20 showtimes.
    pub async fn compare_figures(&self, token: &Token, showtimes: &[ShowtimeId]) -> Result<FiguresList, Error> {
        self.fetch_json(Call::get(segments!["figures"]).query("showtimeIds", Some(&join_ids(showtimes))).token(token))
            .await
    }

    /// Exports [`compare_figures`](Self::compare_figures) as a spreadsheet file.
    pub async fn figures_file(
        &self,
        token: &Token,
        showtimes: &[ShowtimeId],
        format: FileFormat,
    ) -> Result<Bytes, Error> {
        let call = file_call(segments!["figures"], format).query("showtimeIds", Some(&join_ids(showtimes)));
        Ok(self.send(call.token(token)).await?.body)
    }

    /// The guest list, sorted by last name.
    pub async fn guests(&self, token: &Token, showtime: &ShowtimeId) -> Result<GuestList, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "guests"]).token(token)).await
    }

    /// Exports [`guests`](Self::guests) as a spreadsheet file.
    pub async fn guests_file(&self, token: &Token, showtime: &ShowtimeId, format: FileFormat) -> Result<Bytes, Error> {
        Ok(self.send(file_call(segments!["showtimes", showtime, "guests"], format).token(token)).await?.body)
    }

    /// Like [`guests_file`](Self::guests_file), with a further row for each named block of seats.
    pub async fn guests_file_with_blocks(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        format: FileFormat,
    ) -> Result<Bytes, Error> {
        let call = file_call(segments!["showtimes", showtime, "guests"], format).query("includeBlocks", Some("true"));
        Ok(self.send(call.token(token)).await?.body)
    }

    /// A page of [`sales`](Self::sales).
    pub async fn sales_page(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<SalesReport, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "sales"]).token(token).page(limit, cursor)).await
    }

    /// A page of [`guests`](Self::guests).
    pub async fn guests_page(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<GuestList, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "guests"]).token(token).page(limit, cursor)).await
    }
}

fn join_ids(showtimes: &[ShowtimeId]) -> String {
    showtimes.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
}

pub(super) fn file_call(path: String, format: FileFormat) -> Call<'static> {
    let name = match format {
        FileFormat::Csv => "csv",
        FileFormat::Xlsx => "xlsx",
    };
    Call::get(path).query("format", Some(name))
}
