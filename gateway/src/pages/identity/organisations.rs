//! The page where operators create, rename and close organisations, and invite their first admin.

use super::shared::{PageResult, form_with_confirmation, form_with_error, to_field_error, unknown_action};
use crate::http::extract::Query;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use vestibule_engine::MemberRole;
use vestibule_web::views::{Forms, OrganisationRow, Topic};

const PATH: &str = "/cluster/organisations";

/// `GET /cluster/organisations`. `?id=` opens one of them.
pub(crate) async fn show(visit: Visit, query: Query) -> PageResult {
    let mut forms = form_with_confirmation(&query);
    forms.values.extend(query.text("id").map(|id| ("id".to_owned(), id.to_owned())));
    render_page(visit, forms).await
}

/// `POST /cluster/organisations`
pub(crate) async fn change(caller: Caller, visit: Visit, form: Form) -> PageResult {
    let app = visit.app.clone();
    let name = form.text("name");
    let what = form.text("do");
    let changed = match (what, form.parsed("id")) {
        ("make", _) => with_retry(|| app.organisations.create_organisation(caller, name, &form.key)).await,
        ("rename", Some(id)) => {
            with_retry(|| app.organisations.rename_organisation(caller, id, name)).await.map(|()| id)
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
    match changed.map_err(to_field_error) {
        Ok(id) => {
            visit.redirect_to(&format!("{PATH}?id={id}&done={}", if what == "invite" { "invited" } else { "saved" }))
        }
        Err(wrong) if what == "make" => render_page(visit, form_with_error(&form, &["name"], wrong?)).await,
        Err(wrong) => {
            render_page(
                visit,
                form_with_error(
                    &form,
                    &["id"],
                    ("page", if what == "rename" { wrong.map(|_| "exists")? } else { wrong?.1 }),
                ),
            )
            .await
        }
    }
}

async fn render_page(mut visit: Visit, forms: Forms) -> PageResult {
    let organisations = with_retry(|| visit.app.organisations.list_organisations()).await?.into_iter();
    let organisations = organisations.map(|it| OrganisationRow {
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
