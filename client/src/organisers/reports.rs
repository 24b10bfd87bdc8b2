//! What was sold, and who comes.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, FiguresList, FileFormat, GuestList, Report, SalesReport, ShowtimeFigures, ShowtimeId, Token,
};
use bytes::Bytes;
use serde_json::Value;

/// Reports; `token` is that of an organiser.
impl<C: Connector> Client<C> {
    /// Counts and revenue of a showtime.
    pub async fn report(&self, token: &Token, showtime: &ShowtimeId) -> Result<Value, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "report"]).token(token)).await
    }

    /// The same as [`report`](Self::report), with a type for all that the API says.
    pub async fn report_details(&self, token: &Token, showtime: &ShowtimeId) -> Result<Report, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "report"]).token(token)).await
    }

    /// What was sold, by day, channel and category.
    pub async fn sales(&self, token: &Token, showtime: &ShowtimeId) -> Result<SalesReport, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "sales"]).token(token)).await
    }

    /// The same as [`sales`](Self::sales), as a file for a spreadsheet.
    pub async fn sales_file(&self, token: &Token, showtime: &ShowtimeId, format: FileFormat) -> Result<Bytes, Error> {
        Ok(self.send(file_call(segments!["showtimes", showtime, "sales"], format).token(token)).await?.body)
    }

    /// How far buyers got, where they gave up, and how fast a showtime sold.
    pub async fn showtime_figures(&self, token: &Token, showtime: &ShowtimeId) -> Result<ShowtimeFigures, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "figures"]).token(token)).await
    }

    /// The same as [`showtime_figures`](Self::showtime_figures), as a file for a spreadsheet.
    pub async fn showtime_figures_file(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        format: FileFormat,
    ) -> Result<Bytes, Error> {
        Ok(self.send(file_call(segments!["showtimes", showtime, "figures"], format).token(token)).await?.body)
    }

    /// The [`showtime_figures`](Self::showtime_figures) of up to 20 showtimes. Without any: those of the next 20.
    pub async fn compare_figures(&self, token: &Token, showtimes: &[ShowtimeId]) -> Result<FiguresList, Error> {
        self.fetch_json(Call::get(segments!["figures"]).query("showtimeIds", Some(&join_ids(showtimes))).token(token)).await
    }

    /// The same as [`compare_figures`](Self::compare_figures), as a file for a spreadsheet.
    pub async fn figures_file(
        &self,
        token: &Token,
        showtimes: &[ShowtimeId],
        format: FileFormat,
    ) -> Result<Bytes, Error> {
        let call = file_call(segments!["figures"], format).query("showtimeIds", Some(&join_ids(showtimes)));
        Ok(self.send(call.token(token)).await?.body)
    }

    /// Who comes, by last name.
    pub async fn guests(&self, token: &Token, showtime: &ShowtimeId) -> Result<GuestList, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "guests"]).token(token)).await
    }

    /// The same as [`guests`](Self::guests), as a file for a spreadsheet.
    pub async fn guests_file(&self, token: &Token, showtime: &ShowtimeId, format: FileFormat) -> Result<Bytes, Error> {
        Ok(self.send(file_call(segments!["showtimes", showtime, "guests"], format).token(token)).await?.body)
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
