//! Runs, presales and festivals.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Differences, Draft, EntryWindow, EntryWindows, Error, IdempotencyKey, List, NewPhase, PlanCorrection,
    SalePhases, SettingDifference, ShowtimeId, Token, VenueId,
};
use serde_json::json;
use std::collections::BTreeMap;

/// Runs, presales and festivals. Changes require an organiser's token.
impl<C: Connector> Client<C> {
    /// Repeats a draft's dates on these weekdays, where Monday is 1, until a day such as `2027-04-03`.
    pub async fn repeat_dates(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        weekdays: &[u8],
        last_day: &str,
        key: &IdempotencyKey,
    ) -> Result<Draft, Error> {
        let call = Call::post(segments!["showtimes", showtime, "repeat"]).token(token).key(key);
        self.fetch_json(call.json(&json!({"weekdays": weekdays, "lastDay": last_day}))).await
    }

    /// Like [`repeat_dates`](Self::repeat_dates), with the weekdays of each local time, such as `19:30`.
    pub async fn repeat_times(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        weekdays: &BTreeMap<String, Vec<u8>>,
        last_day: &str,
        key: &IdempotencyKey,
    ) -> Result<Draft, Error> {
        let times: Vec<_> = weekdays.iter().map(|(time, days)| json!({"time": time, "weekdays": days})).collect();
        let call = Call::post(segments!["showtimes", showtime, "repeat"]).token(token).key(key);
        self.fetch_json(call.json(&json!({"times": times, "lastDay": last_day}))).await
    }

    /// The settings in which the event's next 999 other dates differ. [`differences_page`](Self::differences_page) reaches all.
    pub async fn differences(&self, token: &Token, showtime: &ShowtimeId) -> Result<Vec<SettingDifference>, Error> {
        let list: List<_> =
            self.fetch_json(Call::get(segments!["showtimes", showtime, "differences"]).token(token)).await?;
        Ok(list.items)
    }

    /// Applies settings, each with its previewed version, to other dates. Returns what still differs.
    pub async fn copy_settings(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        settings: &BTreeMap<String, String>,
        dates: &[ShowtimeId],
    ) -> Result<Vec<SettingDifference>, Error> {
        let call = Call::post(segments!["showtimes", showtime, "copy-settings"]).token(token);
        let list: List<_> = self.fetch_json(call.json(&json!({"settings": settings, "showtimeIds": dates}))).await?;
        Ok(list.items)
    }

    /// The differences on up to `limit` dates.
    pub async fn differences_page(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<Differences, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "differences"]).token(token).page(limit, cursor))
            .await
    }

    /// Applies settings from the page of differences with this `limit` and `cursor`. Without `dates`, all other dates of
    /// the event get them.
    pub async fn copy_settings_from_page(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        settings: &BTreeMap<String, String>,
        dates: Option<&[ShowtimeId]>,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<Differences, Error> {
        let call = Call::post(segments!["showtimes", showtime, "copy-settings"]).token(token).page(limit, cursor);
        let body = json!({"settings": settings, "showtimeIds": dates.unwrap_or_default(), "allDates": dates.is_none()});
        self.fetch_json(call.json(&body)).await
    }

    /// The phases of a sale.
    pub async fn phases(&self, showtime: &ShowtimeId) -> Result<SalePhases, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "phases"])).await
    }

    /// Names the current phase, and replaces the upcoming ones.
    pub async fn set_phases(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        current_name: &str,
        upcoming: &[NewPhase],
    ) -> Result<SalePhases, Error> {
        let call = Call::post(segments!["showtimes", showtime, "phases"]).token(token);
        self.fetch_json(call.json(&json!({"currentName": current_name, "upcoming": upcoming}))).await
    }

    /// A showtime's end and entry windows.
    pub async fn entry_windows(&self, showtime: &ShowtimeId) -> Result<EntryWindows, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "entry-windows"])).await
    }

    /// Replaces the entry windows.
    pub async fn set_entry_windows(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        windows: &[EntryWindow],
    ) -> Result<EntryWindows, Error> {
        let call = Call::post(segments!["showtimes", showtime, "entry-windows"]).token(token);
        self.fetch_json(call.json(&json!({"items": windows}))).await
    }

    /// Corrects a venue's plan for all current and future showtimes.
    pub async fn correct_plan(&self, token: &Token, venue: &VenueId, correction: &PlanCorrection) -> Result<(), Error> {
        self.send(Call::post(segments!["venues", venue, "corrections"]).token(token).json(correction)).await.map(drop)
    }

    /// Changes a venue's time zone. Its showtimes keep their local times.
    pub async fn correct_time_zone(&self, token: &Token, venue: &VenueId, zone: &str) -> Result<(), Error> {
        self.send(Call::post(segments!["venues", venue, "time-zone"]).token(token).json(&json!({"timeZone": zone})))
            .await
            .map(drop)
    }
}
