//! Reads a published showtime.

use crate::call::Call;
use crate::caller::Caller;
use crate::error::ApiError;
use serde_json::Value;
use vestibule_api::Code;

impl Caller {
    /// Returns a showtime. The route also gives organisers their drafts, for which neither protocol has a type.
    pub async fn get_showtime(&self, showtime: &str) -> Result<Value, ApiError> {
        let body = self.send(Call::get("/showtimes/{}", &[showtime])).await?;
        if body["draft"] == true {
            return Err(ApiError::new(Code::NoSuchShowtime, "the showtime is a draft: read it with the JSON API"));
        }
        Ok(body)
    }
}
