//! Operators make, rename and close organisations, and invite their first admin.

use super::shared::{Answer, done, marked, no_such_button, wrong_of};
use crate::http::extract::Query;
use crate::pages::form::Form;
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use vestibule_engine::Rank;
use vestibule_web::views::{Forms, HouseRow, Topic};

const PATH: &str = "/cluster/organisations";

/// `GET /cluster/organisations`. `?id=` opens one of them.
pub(crate) async fn show(visit: Visit, query: Query) -> Answer {
    let mut forms = done(&query);
    forms.values.extend(query.text("id").map(|id| ("id".to_owned(), id.to_owned())));
    draw(visit, forms).await
}

/// `POST /cluster/organisations`
pub(crate) async fn change(caller: Caller, visit: Visit, form: Form) -> Answer {
    let (desk, name, what) = (visit.desk.clone(), form.text("name"), form.text("do"));
    let changed = match (what, form.parsed("id")) {
        ("make", _) => patiently(|| desk.make_house(caller, name, &form.key)).await,
        ("rename", Some(id)) => patiently(|| desk.rename_house(caller, id, name)).await.map(|()| id),
        ("shut" | "reopen", Some(id)) => patiently(|| desk.close_house(id, what == "shut")).await.map(|()| id),
        ("invite", Some(id)) => {
            let whom = (form.text("email"), Rank::Admin);
            patiently(|| desk.invite(caller, id, whom, visit.language, &form.key)).await.map(|_| id)
        }
        _ => return Err(no_such_button()),
    };
    match changed.map_err(wrong_of) {
        Ok(id) => visit.lead(&format!("{PATH}?id={id}&done={}", if what == "invite" { "invited" } else { "saved" })),
        Err(wrong) if what == "make" => draw(visit, marked(&form, &["name"], wrong?)).await,
        Err(wrong) => {
            draw(
                visit,
                marked(&form, &["id"], ("page", if what == "rename" { wrong.map(|_| "exists")? } else { wrong?.1 })),
            )
            .await
        }
    }
}

async fn draw(mut visit: Visit, forms: Forms) -> Answer {
    let houses = patiently(|| visit.desk.see_houses()).await?.into_iter();
    let houses = houses.map(|it| HouseRow {
        id: it.id.to_string(),
        name: it.name,
        members: it.members,
        is_closed: it.is_closed,
    });
    let mut houses: Vec<_> = houses.collect();
    houses.sort_by_cached_key(|house| house.name.to_lowercase());
    PATH.clone_into(&mut visit.path);
    visit.sheet(Topic::Organisations { houses }, forms).await
}
