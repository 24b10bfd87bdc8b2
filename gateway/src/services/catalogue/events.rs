//! Event management: organisers create, update and delete their events.

use super::service::CatalogueService;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, no_such_event};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::{check_line, check_lines, check_name};
use crate::services::context::jobs::DocumentScope;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    CreateEvent, DeleteEvent, DirectoryCommand, EventDetails, EventEntry, EventId, FirstCommand, OrganisationId,
    Outcome, UpdateEvent, UserId,
};

/// An event that the caller may modify. Only constructed after authorisation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct OwnEvent {
    pub(super) id: EventId,
    pub(super) organisation: OrganisationId,
    pub(super) by: UserId,
    /// The event's current version.
    pub(crate) version: u64,
}

/// A partial update of an event. `None` fields are unchanged.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct EventChange {
    pub(crate) title: Option<String>,
    pub(crate) description: Option<String>,
    pub(crate) category: Option<String>,
    pub(crate) city: Option<String>,
    pub(crate) performers: Option<Vec<String>>,
}

impl CatalogueService {
    /// Creates an event and returns its id and version.
    pub(crate) async fn create_event(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        details: EventDetails,
    ) -> Result<WriteResult<(EventId, u64)>, ServiceError> {
        let organiser = caller.organiser()?;
        check_event_details(&details)?;
        let by = organiser.user;
        let organisation = organiser.organisation()?;
        let command = DirectoryCommand::CreateEvent(CreateEvent { by, organisation, details });
        self.ctx.cluster.directory(key.request_id(&*self.ctx.ids, by), command).await?.into_write_result(
            None,
            |outcome| match outcome {
                Outcome::EventStored { event, version } => Ok((event, version)),
                other => Err(other),
            },
        )
    }

    /// An event of the caller's organisation.
    pub(crate) async fn get_own_event(&self, caller: Caller, id: EventId) -> Result<OwnEvent, ServiceError> {
        let organiser = caller.organiser()?;
        let event = self.ctx.find_event(id, Consistency::Linearizable).await?.ok_or_else(no_such_event)?;
        if let Err(error) = organiser.require_owner(event.organisation) {
            // Another organisation's event must be reported as not found if it has only drafts.
            self.get_event(id, None).await?;
            return Err(error);
        }
        Ok(OwnEvent { id, organisation: event.organisation, by: organiser.user, version: event.version })
    }

    /// Updates an event and returns the result. Fails if `expected_version` does not match.
    pub(crate) async fn update_event(
        &self,
        OwnEvent { id, by, organisation, .. }: OwnEvent,
        key: &IdempotencyKey,
        expected_version: Option<u64>,
        change: EventChange,
    ) -> Result<WriteResult<Box<EventEntry>>, ServiceError> {
        let EventChange { title, description, category, city, performers } = change;
        let texts = [title.as_ref(), description.as_ref(), category.as_ref(), city.as_ref()];
        check_texts(texts, performers.as_deref().unwrap_or_default())?;
        let update = UpdateEvent { by, event: id, expected_version, title, description, category, city, performers };
        let before = self.ctx.find_event(id, Consistency::Linearizable).await?.ok_or_else(no_such_event)?;
        note_update(&before.details, &update);
        let request = key.request_id(&*self.ctx.ids, by);
        let applied = match update.title {
            Some(_) => {
                self.ctx
                    .change_document_details(
                        organisation,
                        DocumentScope::Event(id),
                        request,
                        FirstCommand::UpdateEvent(update),
                    )
                    .await?
            }
            None => self.ctx.cluster.directory(request, DirectoryCommand::UpdateEvent(update)).await?,
        };
        let written = applied.into_write_result(None, |_| Ok(()))?;
        self.ctx.event_cache.evict(id);
        let event = self.ctx.find_event(id, Consistency::Linearizable).await?.ok_or_else(no_such_event)?;
        Ok(written.map(|()| event))
    }

    /// Deletes an event that has no showtimes. Fails if `expected_version` does not match.
    pub(crate) async fn delete_event(
        &self,
        event @ OwnEvent { id, by, .. }: OwnEvent,
        key: &IdempotencyKey,
        expected_version: Option<u64>,
    ) -> Result<WriteResult<()>, ServiceError> {
        let picture = self.picture_name(id).await?;
        let command = DirectoryCommand::DeleteEvent(DeleteEvent { by, event: id, expected_version });
        let written = self
            .ctx
            .cluster
            .directory(key.request_id(&*self.ctx.ids, by), command)
            .await?
            .into_write_result(None, |_| Ok(()))?;
        if let Some(name) = picture {
            self.store_picture(event, name.group, &key.step("picture"), None).await?;
        }
        Ok(written)
    }
}

fn note_update(before: &EventDetails, update: &UpdateEvent) {
    let EventDetails { title, description, category, city, performers } = before;
    for (field, old, new) in [
        ("title", title, &update.title),
        ("description", description, &update.description),
        ("category", category, &update.category),
        ("city", city, &update.city),
        ("performers", &performers.join(", "), &update.performers.as_ref().map(|it| it.join(", "))),
    ] {
        audit_notes::change(field, old, new.as_ref().unwrap_or(old));
    }
}

/// Refuses text that cannot be displayed.
pub(in crate::services) fn check_event_details(details: &EventDetails) -> Result<(), ServiceError> {
    let EventDetails { title, description, category, city, performers } = details;
    check_texts([title, description, category, city].map(Some), performers)
}

/// Validates the performers and, where given, the title, description, category and city.
fn check_texts(texts: [Option<&String>; 4], performers: &[String]) -> Result<(), ServiceError> {
    let [title, description, category, city] = texts.map(|text| text.map_or("", String::as_str));
    check_name("title", title)?;
    check_lines("description", description)?;
    check_line("category", category)?;
    check_line("city", city)?;
    performers.iter().try_for_each(|performer| check_name("performers", performer))
}
