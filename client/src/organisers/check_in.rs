//! Check-in at the doors.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Arrivals, Client, Error, FoundPass, IdempotencyKey, List, NewScan, OfflineList, Pairing, ScanResult, Scanner,
    ScannerId, ShowtimeId, Token,
};
use http::Method;
use serde_json::json;

/// Check-in. These calls require the scope `scan`, unless they name another.
impl<C: Connector> Client<C> {
    /// Checks a pass in or out, or undoes a check-in. A refused pass is a result, not an error.
    pub async fn record_scan(&self, token: &Token, showtime: &ShowtimeId, scan: &NewScan) -> Result<ScanResult, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "checkins"]).token(token).json(scan)).await
    }

    /// Records up to 256 scans of one door, and returns their results in order.
    pub async fn record_scans(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        scans: &[NewScan],
    ) -> Result<Vec<ScanResult>, Error> {
        #[derive(serde::Serialize)]
        struct Body<'a> {
            scans: &'a [NewScan],
        }
        let call = Call::post(segments!["showtimes", showtime, "checkins", "batch"]);
        let list: List<_> = self.fetch_json(call.token(token).json(&Body { scans })).await?;
        Ok(list.items)
    }

    /// Returns the arrivals by door, and the conflicts of offline doors.
    pub async fn arrivals(&self, token: &Token, showtime: &ShowtimeId) -> Result<Arrivals, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "arrivals"]).token(token)).await
    }

    /// Returns the keys and passes with which a scanner decides offline.
    pub async fn offline_list(&self, token: &Token, showtime: &ShowtimeId) -> Result<OfflineList, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "door"]).token(token)).await
    }

    /// Finds valid passes by part of their buyer's name or email address. Requires the scope `door`.
    pub async fn search_passes(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        text: &str,
    ) -> Result<Vec<FoundPass>, Error> {
        let call = Call::get(segments!["showtimes", showtime, "passes"]).query("q", Some(text));
        let list: List<_> = self.fetch_json(call.token(token)).await?;
        Ok(list.items)
    }

    /// Creates the API key of a scanning device. Requires a member with the scope `sales`.
    pub async fn pair_scanner(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        door: &str,
        key: &IdempotencyKey,
    ) -> Result<Pairing, Error> {
        let call = Call::post(segments!["showtimes", showtime, "scanners"]);
        self.fetch_json(call.token(token).key(key).json(&json!({"door": door}))).await
    }

    /// Lists a showtime's paired devices. Requires the scope `sales`.
    pub async fn scanners(&self, token: &Token, showtime: &ShowtimeId) -> Result<Vec<Scanner>, Error> {
        let call = Call::get(segments!["showtimes", showtime, "scanners"]);
        let list: List<_> = self.fetch_json(call.token(token)).await?;
        Ok(list.items)
    }

    /// Revokes a device's API key. Requires the scope `sales`.
    pub async fn revoke_scanner(&self, token: &Token, showtime: &ShowtimeId, scanner: &ScannerId) -> Result<(), Error> {
        let call = Call::new(Method::DELETE, segments!["showtimes", showtime, "scanners", scanner]);
        self.send_no_content(call.token(token)).await
    }
}
