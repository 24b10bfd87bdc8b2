//! The page where operators create, rename and close organisations, and invite their first admin.

use super::shared::{
    PageResult, form_with_confirmation, form_with_error, form_with_values, to_invitation_error, unknown_action,
};
use crate::http::extract::Query;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use vestibule_api::Code;
use vestibule_engine::{MemberRole, OrganisationId};
use vestibule_web::views::{Forms, OrganisationRow, Topic};

const PATH: &str = "/cluster/organisations";

/// `GET /cluster/organisations`. `?id=` opens one of them.
pub(crate) async fn show(visit: Visit, query: Query) -> PageResult {
    let mut forms = form_with_confirmation(&query);
    forms.values.extend(query.text("id").map(|id| ("id".to_owned(), id.to_owned())));
    render_page(visit, forms).await
}

/// `POST /cluster/organisations`
pub(crate) async fn change(caller: Caller, mut visit: Visit, form: Form) -> PageResult {
    let app = visit.app.clone();
    let name = form.text("name");
    let what = form.text("do");
    let changed = match (what, form.parsed("id")) {
        ("make", _) => with_retry(|| app.organisations.create_organisation(caller, name, &form.key)).await,
        ("rename", Some(id)) => {
            let saved = with_retry(|| app.organisations.get_organisation(id)).await?;
            let merged = visit.merge(&form, &[name_field(id, &saved.name)]);
            let row = id.to_string();
            if visit.has_conflicts() {
                return render_page(visit, form_with_values(&[("id", &row), (&row, name)])).await;
            }
            if merged.is_edited(&row) {
                with_retry(|| app.organisations.rename_organisation(caller, id, name)).await.map(|()| id)
            } else {
                Ok(id)
            }
        }
        ("shut" | "reopen", Some(id)) => {
            with_retry(|| app.organisations.set_organisation_closed(id, what == "shut")).await.map(|()| id)
        }
        ("invite", Some(id)) => {
            let whom = (form.text("email"), MemberRole::Admin);
            with_retry(|| app.organisations.invite_member(caller, id, whom, visit.language, &form.key))
                .await
                .map(|_| id)
        }
        _ => return Err(unknown_action()),
    };
    let problem = match changed {
        Ok(id) => {
            let done = if what == "invite" { "invited" } else { "saved" };
            return visit.redirect_to(&format!("{PATH}?id={id}&done={done}"));
        }
        Err(problem) => problem,
    };
    let (field, why) = match problem.code() {
        Code::AlreadyExists if what != "invite" => ("name", "exists"),
        _ => to_invitation_error(problem)?,
    };
    // The field `name` belongs to the form that creates an organisation, and to no row's form.
    let forms = if what == "make" {
        form_with_error(&form, &["name"], (field, why))
    } else {
        form_with_error(&form, &["id"], ("page", why))
    };
    render_page(visit, forms).await
}

/// Each organisation has a form whose input is `name`, so the field has the organisation's id as its name.
fn name_field(id: OrganisationId, name: &str) -> Field {
    Field::list(&id.to_string(), &["name"], vec![("name".to_owned(), name.to_owned())], name.to_owned())
        .labelled("organisations-name")
}

async fn render_page(mut visit: Visit, forms: Forms) -> PageResult {
    let organisations = with_retry(|| visit.app.organisations.list_organisations()).await?;
    visit.mark_seen(&Vec::from_iter(organisations.iter().map(|it| name_field(it.id, &it.name))));
    let organisations = organisations.into_iter().map(|it| OrganisationRow {
        id: it.id.to_string(),
        name: it.name,
        members: it.members,
        is_closed: it.is_closed,
    });
    let mut organisations: Vec<_> = organisations.collect();
    organisations.sort_by_cached_key(|organisation| organisation.name.to_lowercase());
    PATH.clone_into(&mut visit.path);
    visit.render_identity_page(Topic::Organisations { organisations }, forms).await
}
