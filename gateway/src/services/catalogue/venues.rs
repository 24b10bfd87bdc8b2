//! Venue creation from imported seating plans and seat lists.

use super::service::CatalogueService;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, unexpected};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::common::list_lines::list_lines;
use crate::common::validation::{check_line, check_name};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use jiff::tz::TimeZoneDatabase;
use serde::Deserialize;
use serde_json::Error;
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_api::bodies::preview::ListLines;
use vestibule_engine::plan::{self, Answers, ExtraArea, PlanProblems, Question};
use vestibule_engine::{
    ChangeProfile, CreateVenue, DescribeVenue, DirectoryCommand, GetProfiles, GetVenues, Outcome, Profile, ProfileOf,
    SeatMap, Shapes, Timestamp, VenueDetails, VenueId,
};
use vestibule_seatlist::{CategoryPrice, ListedTicketType};

/// The venue profile field that stores when the venue was created, in Unix milliseconds.
const CREATED_AT_FIELD: &str = "createdAt";

/// The result of parsing a seating plan or seat list.
#[derive(Default)]
pub(crate) struct VenueFile {
    pub(crate) map: Option<SeatMap>,
    pub(crate) prices: Vec<CategoryPrice>,
    pub(crate) ticket_types: Vec<ListedTicketType>,
    /// Errors that prevent creating the venue.
    pub(crate) problems: PlanProblems,
    pub(crate) warnings: PlanProblems,
    pub(crate) questions: Vec<Question>,
    /// What became of each line of a seat list.
    pub(crate) lines: Option<ListLines>,
    /// The seating plan in the file, or the one made from a seat list.
    pub(crate) plan: Option<Box<RawValue>>,
}

/// Decodes a UTF-8 or UTF-16 body, and strips the extra byte order mark that a pasted plan may contain.
pub(crate) fn decode_body_text(body: &[u8]) -> Result<Cow<'_, str>, ServiceError> {
    let text = vestibule_text::decode(body)
        .into_unicode()
        .ok_or_else(|| ServiceError::Malformed("the body is neither UTF-8 nor UTF-16".to_owned()))?;
    Ok(if text.contains("\u{feff}{") { Cow::Owned(text.replace("\u{feff}{", "{")) } else { text })
}

/// Reads a seating plan, or a seat list from a box office. Large files take seconds.
pub(crate) fn parse_venue_file(file: &[u8], is_csv: bool, answers: &Answers) -> Result<VenueFile, ServiceError> {
    let is_blank = |letter: char| letter.is_whitespace() || letter == '\u{feff}';
    let is_json = !is_csv && vestibule_text::decode(file).text.trim_start_matches(is_blank).starts_with(['{', '[']);
    let read = if !is_json {
        parse_seat_list(file, answers)
    } else if let Ok(text) = decode_body_text(file) {
        parse_seating_plan(&text, answers)
    } else {
        // The plan's reader names the encoding as the problem.
        Ok(VenueFile { problems: plan::read(file, &[]).err().unwrap_or_default(), ..VenueFile::default() })
    };
    read.map_err(ServiceError::internal)
}

/// Parses a bare plan, or a `POST /venues` body that contains one.
fn parse_seating_plan(text: &str, answers: &Answers) -> Result<VenueFile, Error> {
    #[derive(Deserialize)]
    struct Venue<'a> {
        #[serde(borrow)]
        plan: &'a RawValue,
        #[serde(borrow, default)]
        areas: Option<&'a RawValue>,
    }
    let venue = serde_json::from_str::<Venue<'_>>(text).ok();
    let (plan, areas) = venue.map_or((text, None), |venue| (venue.plan.get(), venue.areas));
    let areas = areas.map_or(Ok(Vec::new()), |areas| serde_json::from_str::<Vec<ExtraArea>>(areas.get()));
    let areas = match areas {
        Ok(areas) => areas,
        Err(error) => {
            let mut problems = PlanProblems::default();
            problems.push("areas".into(), "areas".into(), error.to_string());
            return Ok(VenueFile { problems, ..VenueFile::default() });
        }
    };
    // Even a plan with errors can be drawn, as long as it is JSON.
    let raw = RawValue::from_string(plan.to_owned()).ok();
    Ok(match plan::read_answered(plan.as_bytes(), &areas, answers) {
        Ok(read) => {
            let plan = read.decided(plan).map(RawValue::from_string).transpose()?.or(raw);
            VenueFile {
                map: Some(read.map),
                warnings: read.warnings,
                questions: read.questions,
                plan,
                ..VenueFile::default()
            }
        }
        Err(problems) => VenueFile { problems, plan: raw, ..VenueFile::default() },
    })
}

fn parse_seat_list(file: &[u8], answers: &Answers) -> Result<VenueFile, Error> {
    let list = vestibule_seatlist::read_answered(file, answers);
    let (map, problems) = match plan::read(list.plan.as_bytes(), &[]) {
        Ok(read) => (Some(read.map), list.problems),
        // Errors in the seat list are more useful than errors in the plan generated from it.
        Err(problems) if list.problems.is_empty() => (None, problems),
        Err(_) => (None, list.problems),
    };
    let plan = Some(RawValue::from_string(list.plan)?);
    let prices = list.prices;
    let ticket_types = list.ticket_types;
    let lines = list.lines.as_ref().map(list_lines);
    Ok(VenueFile {
        map,
        prices,
        ticket_types,
        problems,
        warnings: list.warnings,
        questions: list.questions,
        lines,
        plan,
    })
}

/// The details of a new venue.
#[derive(Clone)]
pub(crate) struct NewVenue {
    pub(crate) name: String,
    pub(crate) city: String,
    pub(crate) country: String,
    /// The IANA name of its time zone.
    pub(crate) time_zone: Option<String>,
}

impl NewVenue {
    /// Rejects text that cannot be displayed, and normalises the time zone to its IANA spelling.
    pub(crate) fn check(&mut self) -> Result<(), ServiceError> {
        check_name("name", &self.name)?;
        check_line("city", &self.city)?;
        check_line("country", &self.country)?;
        self.time_zone = self.time_zone.as_deref().map(time_zone).transpose()?;
        Ok(())
    }
}

/// Validates a time zone name and returns its IANA spelling.
pub(in crate::services) fn time_zone(name: &str) -> Result<String, ServiceError> {
    // Use the bundled database: the system's may be missing or differ between gateways.
    let zone = TimeZoneDatabase::bundled().get(name).ok();
    let unknown = || ServiceError::UnknownTimeZone { name: name.chars().take(64).collect() };
    zone.as_ref().and_then(|zone| zone.iana_name()).map(str::to_owned).ok_or_else(unknown)
}

impl CatalogueService {
    /// Removes the outlines from a map if the cluster cannot store them yet. Returns a warning if it did.
    pub(crate) async fn drop_unsupported_shapes(&self, map: &mut Arc<SeatMap>) -> Result<Option<String>, ServiceError> {
        if map.shapes.is_empty() || self.ctx.level.supports(Feature::PlanShapes).await? {
            return Ok(None);
        }
        Arc::make_mut(map).shapes = Shapes::default();
        let warning = "the map will not show the stage and the standing areas as drawn, because the servers are being \
                       upgraded: upload the plan again afterwards";
        Ok(Some(warning.to_owned()))
    }

    /// Creates a venue from validated details. Returns its id and layout version.
    ///
    /// The venue and its time zone take two commands. Both request ids are derived from the idempotency key, so a retry
    /// completes both.
    pub(crate) async fn create_venue(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        new: NewVenue,
        map: Arc<SeatMap>,
    ) -> Result<WriteResult<(VenueId, u32)>, ServiceError> {
        let organiser = caller.organiser()?;
        let by = organiser.user;
        let organisation = organiser.organisation()?;
        let NewVenue { name, city, country, time_zone } = new;
        let request = key.request_id(&*self.ctx.ids, by);
        let create = DirectoryCommand::CreateVenue(CreateVenue { by, organisation, name, city, country, map });
        let written =
            self.ctx.cluster.directory(request, create).await?.into_write_result(None, |outcome| match outcome {
                Outcome::VenueCreated { venue, version } => Ok((venue, version)),
                other => Err(other),
            })?;
        if let Some(time_zone) = time_zone {
            let describe = DirectoryCommand::DescribeVenue(DescribeVenue { by, venue: written.value.0, time_zone });
            match self.ctx.cluster.directory(step(request, "time zone"), describe).await?.outcome()? {
                Outcome::Done => {}
                other => return Err(unexpected(&other)),
            }
        }
        if !written.replayed {
            let texts = Profile::from([(CREATED_AT_FIELD.to_owned(), self.ctx.clock.now().0.to_string())]);
            let change = ChangeProfile { by, of: ProfileOf::Venue(written.value.0), texts };
            // The time is only a label in lists, so a failure must not fail the venue, which exists now.
            let _ =
                self.ctx.cluster.directory(step(request, "created at"), DirectoryCommand::ChangeProfile(change)).await;
        }
        Ok(written)
    }

    /// When these venues were created, as far as that was recorded.
    pub(crate) async fn get_venue_creation_times(
        &self,
        venues: &[VenueId],
    ) -> Result<BTreeMap<VenueId, Timestamp>, ServiceError> {
        let wanted = venues.iter().copied().map(ProfileOf::Venue).collect();
        let profiles = self.ctx.cluster.read(GetProfiles(wanted)).await?;
        let created_at = |&venue: &VenueId| {
            Some((venue, Timestamp(profiles.get(&ProfileOf::Venue(venue))?.get(CREATED_AT_FIELD)?.parse().ok()?)))
        };
        Ok(venues.iter().filter_map(created_at).collect())
    }

    /// The venues of the caller's organisation.
    pub(crate) async fn list_own_venues(&self, caller: Caller) -> Result<Vec<VenueDetails>, ServiceError> {
        Ok(self.ctx.cluster.read(GetVenues(caller.organiser()?.organisation()?)).await?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plan_in_a_legacy_encoding_is_not_taken_for_a_seat_list() {
        let file = parse_venue_file(b"{\"name\": \"Gro\xdfer Saal\"}", false, &Answers::new()).unwrap();
        assert!(file.problems.to_string().contains("save it as UTF-8"), "{}", file.problems);
    }
}
