//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod passes {
    pub use crate::passes::PassPlace as Spot;
}

pub(crate) mod root {
    pub use crate::{
        BookingDetails as Facts, CachedReader as Reader, ComposeError as LetterError, Composer as Writer,
        DEFAULT_COLOUR as USUAL_COLOUR, DisabledReason as Off, Email as Letter, EmailKind as Kind,
        EmailTemplate as Wording, OrganisationSettings as House, PrivateHostAllowlist as OwnHosts,
        ShowtimeSeats as Stage, TurnNotification as Turn, matches_event_type as is_of_type,
        parse_colour as colour_named, parse_endpoint_name as endpoint_named,
    };
}

impl crate::CachedReader {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `organisation_of`")]
    pub async fn house_of(
        &self,
        id: vestibule_engine::ShowtimeId,
    ) -> Result<vestibule_engine::OrganisationId, vestibule_cluster::CallError> {
        self.organisation_of(id).await
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `showtime_seats`")]
    pub async fn stage(
        &self,
        id: vestibule_engine::ShowtimeId,
    ) -> Result<std::sync::Arc<crate::ShowtimeSeats>, vestibule_cluster::CallError> {
        self.showtime_seats(id).await
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `organisation`")]
    pub async fn house(
        &self,
        id: vestibule_engine::OrganisationId,
    ) -> Result<std::sync::Arc<crate::OrganisationSettings>, vestibule_cluster::CallError> {
        self.organisation(id).await
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `organisation_uncached`")]
    pub async fn house_now(
        &self,
        id: vestibule_engine::OrganisationId,
    ) -> Result<std::sync::Arc<crate::OrganisationSettings>, vestibule_cluster::CallError> {
        self.organisation_uncached(id).await
    }
}

impl crate::Composer {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `invalidate_for`")]
    pub fn hear(&self, record: &vestibule_engine::EventRecord) {
        self.invalidate_for(record)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `about_job`")]
    pub async fn errand(
        &self,
        organisation: vestibule_engine::OrganisationId,
        job: &vestibule_engine::RelayJob,
    ) -> Result<Option<crate::Email>, crate::ComposeError> {
        self.about_job(organisation, job).await
    }
}
