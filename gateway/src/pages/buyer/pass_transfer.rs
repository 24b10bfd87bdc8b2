//! The forms that send a ticket to somebody else and take it back. Buyers and recipients share them.

use super::pass_page::HolderVisit;
use crate::common::error::{no_such_order, out_of_bounds};
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::pass_rows::holder_row;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::visit::FrameSettings;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::pass_id::PassId;
use vestibule_web::views::{Forms, SendPassPage};

fn parse_pass(holder: &HolderVisit, text: &str) -> Result<PassId, Problem> {
    let pass = text.parse::<PassId>().ok().filter(|pass| pass.order == holder.access.order());
    Ok(pass.ok_or_else(no_such_order)?)
}

/// `GET …/send?pass=`
pub(crate) async fn show_form(holder: HolderVisit, query: Query) -> Result<Response, Problem> {
    match parse_pass(&holder, query.text("pass").unwrap_or_default()) {
        Ok(pass) => render_form(holder, pass, Forms::default(), StatusCode::OK).await,
        Err(_) => holder.visit.redirect(&holder.base, None, None),
    }
}

/// `POST …/send`
pub(crate) async fn send(mut holder: HolderVisit, form: Form) -> Result<Response, Problem> {
    let app = holder.visit.app.clone();
    let pass = parse_pass(&holder, form.text("pass"))?;
    let recipient = (form.text("email"), holder.visit.language);
    let sent = match form.suggested_email() {
        Some(_) => Err(out_of_bounds("email", "the address looks mistyped").into()),
        None => with_retry(|| app.passes.transfer_pass(&holder.access, pass.line_id, recipient, &form.key)).await,
    };
    let problem = match sent {
        Ok(written) => return holder.confirm("sent", written.index),
        Err(problem) => problem,
    };
    let mut forms = Forms::default();
    forms.values.insert("email".to_owned(), form.text("email").to_owned());
    forms.values.extend(form.suggested_email().map(|meant| ("meant".to_owned(), meant)));
    let status = problem.status();
    match FormReader::new(&form).reject_refused(problem, &[("email", "email", "own-email")]) {
        Ok(wrong) => forms.wrong = wrong,
        Err(problem) => {
            holder.explain(problem)?;
        }
    }
    render_form(holder, pass, forms, status).await
}

/// `POST …/take-back`
pub(crate) async fn take_back(mut holder: HolderVisit, form: Form) -> Result<Response, Problem> {
    let app = holder.visit.app.clone();
    let pass = parse_pass(&holder, form.text("pass"))?;
    let status = match with_retry(|| app.passes.cancel_pass_transfer(&holder.access, pass.line_id, &form.key)).await {
        Ok(written) => return holder.confirm("taken-back", written.index),
        Err(problem) => holder.explain(problem)?,
    };
    render_form(holder, pass, Forms::default(), status).await
}

async fn render_form(
    mut holder: HolderVisit,
    id: PassId,
    forms: Forms,
    status: StatusCode,
) -> Result<Response, Problem> {
    let (here, found) = with_retry(|| holder.visit.app.passes.get_passes(&holder.access)).await?;
    let pass = found.passes.iter().find(|it| it.pass.place.id() == id.line_id).ok_or_else(no_such_order)?;
    holder.visit.path = format!("{}/send?pass={id}", holder.base);
    let cached_event = load_event(&holder.visit.app, &here.showtime).await;
    let view = SendPassPage {
        show: holder.add_showtime(&here.showtime, cached_event.as_deref()).await,
        forms,
        pass_terms: None,
        base: Some(holder.base),
        rows: vec![holder_row(pass, &here.showtime.layout)],
        refusal: holder.refusal,
    };
    holder.visit.render(status, view, FrameSettings::default()).await
}
