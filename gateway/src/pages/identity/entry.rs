//! Who may take part in a sale: a house says it, and buyers show it.

use super::shared::{Answer, done, filled, marked, no_such_button, providers, towards, wrong_of};
use crate::services::identity::Shown;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::entry_requirements::{asks, entry_path_of};
use crate::pages::form::Form;
use crate::pages::queue_forms;
use crate::pages::showtime_context::{bill_of, path_of};
use crate::pages::view_models::show;
use crate::pages::visit::{Visit, patiently};
use crate::tokens::{Caller, Via};
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{Admits, Gate, OrganisationId, QueueState, ShowtimeId};
use vestibule_web::views::{Forms, Topic};

/// `GET /organiser/showtimes/{id}/entry`
pub(crate) async fn show_gate(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit, query: Query) -> Answer {
    draw_gate(id, caller, visit, done(&query), Vec::new()).await
}

/// `POST /organiser/showtimes/{id}/entry`
pub(crate) async fn change_gate(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit, form: Form) -> Answer {
    let desk = visit.desk.clone();
    patiently(|| desk.own_showtime(caller, id)).await?;
    let own: Vec<_> = form.text("codes").lines().map(str::trim).filter(|code| !code.is_empty()).collect();
    let made = match form.text("do") {
        "gate" => {
            let gate = Gate { admits: admits_in(&form).ok_or_else(no_such_button)?, needs_work: form.has("work") };
            patiently(|| desk.set_gate(caller, id, gate.clone())).await.map(|_| Vec::new())
        }
        "make" => {
            let count = form.parsed("count").filter(|count| *count > 0).unwrap_or(usize::MAX);
            patiently(|| desk.add_codes(caller, id, &[], count, &form.key)).await
        }
        "add" => patiently(|| desk.add_codes(caller, id, &own, 0, &form.key)).await,
        _ => return Err(no_such_button()),
    };
    match made {
        Ok(made) if made.is_empty() => visit.lead(&format!("/organiser{}?done=saved", entry_path_of(id))),
        Ok(made) => draw_gate(id, caller, visit, Forms::default(), made).await,
        Err(problem) => {
            draw_gate(id, caller, visit, marked(&form, &["count", "codes"], wrong_of(problem)?), Vec::new()).await
        }
    }
}

fn admits_in(form: &Form) -> Option<Admits> {
    Some(match form.text("admits") {
        "anybody" => Admits::Anybody,
        "confirmed" => Admits::Confirmed,
        "invited" => Admits::Invited,
        "shop" => Admits::Shop,
        other => Admits::Provider(other.strip_prefix("provider:")?.to_owned()),
    })
}

async fn draw_gate(id: ShowtimeId, caller: Caller, mut visit: Visit, mut forms: Forms, made: Vec<String>) -> Answer {
    let desk = visit.desk.clone();
    let (showtime, bill) = patiently(|| desk.own_show_now(caller, id)).await?;
    let view = patiently(|| desk.see_gate(id, true)).await?;
    let admits = match &view.gate.admits {
        Admits::Provider(name) => format!("provider:{name}"),
        _ => asks(&desk, &view.gate).admits.to_owned(),
    };
    forms.values.extend(filled(&[("admits", &admits), ("work", if view.gate.needs_work { "1" } else { "" })]).values);
    visit.tell_change(&showtime, Some(&bill));
    (visit.path, visit.details.office.site) = (format!("/organiser{}", entry_path_of(id)), desk.site().url(""));
    let (show, providers) = (show(&showtime, Some(&bill)), providers(&desk));
    visit.sheet(Topic::Gate { show, providers, codes: view.codes, used: view.codes_used, made }, forms).await
}

/// `GET /showtimes/{id}/entry`
pub(crate) async fn show_entry(Id(id): Id<ShowtimeId>, visit: Visit, query: Query) -> Answer {
    let mut forms = filled(&[("invitation", query.text("invitation").unwrap_or_default())]);
    forms.wrong.extend(query.text("used").map(|_| ("page".to_owned(), "used")));
    draw_entry(id, visit, forms).await
}

/// `POST /showtimes/{id}/entry`: passes the gate, and joins the line if that takes people.
pub(crate) async fn pass(Id(id): Id<ShowtimeId>, mut visit: Visit, mut form: Form) -> Answer {
    let (desk, caller) = (visit.desk.clone(), visit.sender(&form).await?);
    let [code, altcha] = ["invitation", "altcha"].map(|name| Some(form.text(name)).filter(|text| !text.is_empty()));
    match patiently(|| desk.pass_gate(caller, id, Shown { code, altcha })).await {
        Ok(()) => visit.note_passed(id).await?,
        Err(problem) if problem.code() == Code::NotEligible && form.has("invitation") && code.is_none() => {
            return draw_entry(id, visit, marked(&form, &[], ("invitation", "needed"))).await;
        }
        Err(problem) => return draw_entry(id, visit, marked(&form, &["invitation"], wrong_of(problem)?)).await,
    }
    if desk.mirror.showtime(id).await?.status().await.is_ok_and(|status| status.view.state == QueueState::Scheduled) {
        return visit.lead(&path_of(id));
    }
    form.set("enter", vec!["1".to_owned()]);
    queue_forms::join(Id(id), visit, form).await
}

/// What the visitor has to do elsewhere before they can pass a gate.
async fn lacks(visit: &Visit, gate: &Gate, house: OrganisationId) -> Result<Option<&'static str>, Problem> {
    let account = match visit.signed_in().filter(|_| matches!(gate.admits, Admits::Confirmed | Admits::Provider(_))) {
        Some(caller) => Some(patiently(|| visit.desk.own_account(caller)).await?.2),
        None => None,
    };
    Ok(match (&gate.admits, account) {
        (Admits::Confirmed, None) => Some("sign-in"),
        (Admits::Confirmed, Some(account)) => account.confirmed().is_none().then_some("confirm"),
        (Admits::Provider(_), None) => Some("provider"),
        (Admits::Provider(name), Some(account)) => {
            account.logins.iter().all(|it| it.provider != *name).then_some("link")
        }
        (Admits::Shop, _) => visit.caller.is_none_or(|caller| caller.via != Via::Shop(house)).then_some("shop"),
        _ => (visit.caller.is_none() && !visit.desk.config.guests).then_some("sign-in"),
    })
}

async fn draw_entry(id: ShowtimeId, mut visit: Visit, mut forms: Forms) -> Answer {
    let (desk, here) = (visit.desk.clone(), visit.path.clone());
    let showtime = desk.mirror.showtime(id).await?;
    let mut gate = patiently(|| desk.see_gate(id, false)).await?.gate;
    if gate == Gate::default() {
        // Who was just refused must not be sent back by what this gateway remembers.
        gate = patiently(|| desk.see_gate(id, true)).await?.gate;
    }
    if gate == Gate::default() {
        return visit.lead(&path_of(id));
    }
    let (bill, lacks) = (bill_of(&desk, &showtime).await, lacks(&visit, &gate, showtime.info.organisation).await?);
    visit.tell_of(&showtime, bill.as_deref());
    if let Admits::Provider(name) = &gate.admits {
        forms.values.insert("url".to_owned(), towards(&format!("/account/with/{name}"), &here));
    }
    let challenge = match gate.needs_work && lacks.is_none() {
        true => Some(desk.challenge(id, visit.next_sender()).await?.to_string()),
        false => None,
    };
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let topic = Topic::Entry { show: show(&showtime, bill.as_deref()), asks: asks(&desk, &gate), lacks, challenge };
    visit.sheet_as(status, topic, forms, Some(&here)).await
}
