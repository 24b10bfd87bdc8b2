//! [`Gateway`] methods with which operators set up an organisation.

use super::gateway::{Gateway, GatewayError};
use crate::common::error::out_of_bounds;
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::services::InvitationKey;
use crate::tokens::{Caller, Grant, Staff, admin_user_id, organiser_user_id};
use vestibule_api::rights::Scopes;
use vestibule_engine::{MemberRole, OrganisationId, Role};
use vestibule_web::Language;

impl Gateway {
    /// Looks an organisation up by its exact name.
    pub async fn find_organisation(&self, name: &str) -> Result<Option<OrganisationId>, GatewayError> {
        Ok(self.app.sessions.find_organisation(name).await?)
    }

    /// The names of all organisations.
    pub async fn organisation_names(&self) -> Result<Vec<String>, GatewayError> {
        Ok(self.app.organisations.list_organisations().await?.into_iter().map(|it| it.name).collect())
    }

    /// Sets the colour (`#rrggbb`) and the logo (a JPEG, PNG or WebP file) of the organisation called `name`, which is
    /// created if needed.
    ///
    /// Intended for operators, like [`organizer_token`](Self::organizer_token).
    pub async fn set_branding(&self, name: &str, colour: &str, logo: Vec<u8>) -> Result<(), GatewayError> {
        let user = organiser_user_id(name);
        let key = IdempotencyKey::new(None);
        let organisation = self.app.sessions.find_or_create_organisation(name, user).await?;
        let grant = Grant::Access { role: Role::Organizer, organisation: Some(organisation) };
        let organiser =
            Caller { staff: Some(Staff::Of(organisation)), ..Caller::without_staff_role(user, grant, false) };
        self.app.notifications.update_brand_colour(organiser, &key, colour).await?;
        self.app.catalogue.put_logo(organiser, &key, Some(logo.into())).await?;
        Ok(())
    }

    /// Like [`create_organisation`](Self::create_organisation), but returns the invitation's link instead of emailing it. It
    /// replaces earlier links for this address. Returns `None` if `admin` is already a member.
    pub async fn admin_invitation_link(
        &self,
        name: &str,
        admin: &str,
        key: InvitationKey,
    ) -> Result<Option<String>, GatewayError> {
        self.require_operator()?;
        validation::check_name("name", name)?;
        let email = validation::parse_email(admin)?;
        let organisation = self.app.sessions.find_or_create_organisation(name, organiser_user_id(name)).await?;
        let path = self.app.organisations.create_admin_invitation(organisation, email, key).await?;
        Ok(path.map(|path| self.app.ctx.site().url(&path)))
    }

    /// Creates the organisation called `name` unless it exists, and emails `admin` an invitation to be its admin.
    /// `language` is the language code of the email, such as `en`.
    ///
    /// Requires an operator certificate if the nodes use mTLS. If the invitation fails, the organisation remains, and
    /// the call can be repeated.
    pub async fn create_organisation(
        &self,
        name: &str,
        admin: &str,
        language: &str,
    ) -> Result<OrganisationId, GatewayError> {
        self.require_operator()?;
        validation::parse_email(admin)?;
        let language = Language::from_code(language).filter(|language| Language::OFFERED.contains(language));
        let language = language.ok_or_else(|| out_of_bounds("language", "expected en or de"))?;

        let service = &self.app.organisations;
        let key = IdempotencyKey::new(None);
        let operator = Caller {
            staff: Some(Staff::AllOrganisations),
            scopes: Scopes::of(MemberRole::Admin),
            ..Caller::without_staff_role(
                admin_user_id(),
                Grant::Access { role: Role::Admin, organisation: None },
                false,
            )
        };
        let organisation = service.create_organisation(operator, name, &key).await?;
        let invited = service.invite_member(operator, organisation, (admin, MemberRole::Admin), language, &key).await;
        invited.map(|_| organisation).map_err(GatewayError::from).map_err(|GatewayError { code, detail }| {
            let detail = format!("{name:?} exists as {organisation}, but inviting its admin failed: {detail}");
            GatewayError { code, detail }
        })
    }
}
