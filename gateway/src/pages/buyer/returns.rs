//! The buyer's return form: choose the tickets, then confirm the refund.

use super::pass_page::HolderVisit;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::pass_rows::{return_row, sort_passes};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::FrameSettings;
use crate::services::{ReturnQuote, parse_pass_ids};
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::LineId;
use vestibule_web::views::{ReturnPage, ReturnRefund};

/// `GET …/return`
pub(crate) async fn show_form(holder: HolderVisit, query: Query) -> Result<Response, Problem> {
    let ticked = query.text("pass").map(str::to_owned).into_iter().collect();
    render_form(holder, ticked, None, StatusCode::OK).await
}

/// `POST …/return`: shows the refund, and returns the tickets once the form confirms its `amount`.
pub(crate) async fn submit(mut holder: HolderVisit, form: Form) -> Result<Response, Problem> {
    let app = holder.visit.app.clone();
    let confirmed = form.parsed::<i64>("amount");
    let Ok(line_ids) = parse_pass_ids(holder.access.order(), &form.all("pass")) else {
        let status = holder.explain(Problem::new(Code::NothingChosen, "no tickets were selected"))?;
        return render_form(holder, Vec::new(), None, status).await;
    };
    let problem = match with_retry(|| app.passes.quote_return(&holder.access, &line_ids)).await {
        Ok(quote) if confirmed != Some(quote.amount.amount) => {
            holder.refusal = confirmed.map(|_| "amount_changed");
            let status = if confirmed.is_some() { StatusCode::CONFLICT } else { StatusCode::OK };
            return render_form(holder, form.all("pass"), Some((&line_ids, quote)), status).await;
        }
        // After a double click the tickets are void already, and the command replays its first response.
        Err(problem) if confirmed.is_none() || problem.code() != Code::PassNotValid => problem,
        _ => match with_retry(|| app.passes.return_passes(&holder.access, &line_ids, &form.key)).await {
            Ok(written) => return holder.confirm("returned", written.index),
            Err(problem) => problem,
        },
    };
    let status = holder.explain(problem)?;
    render_form(holder, form.all("pass"), None, status).await
}

/// Renders the choice of tickets, or with `chosen` the confirmation.
async fn render_form(
    mut holder: HolderVisit,
    ticked: Vec<String>,
    chosen: Option<(&[LineId], ReturnQuote)>,
    status: StatusCode,
) -> Result<Response, Problem> {
    let app = holder.visit.app.clone();
    let (here, mut found) = with_retry(|| app.passes.get_passes(&holder.access)).await?;
    let layout = &here.showtime.layout;
    let cached_event = load_event(&app, &here.showtime).await;
    let zone = cached_event.as_deref().and_then(|cached_event| cached_event.zone(here.showtime.info.venue));
    sort_passes(&mut found.passes, layout);
    let is_listed = |line_id| chosen.as_ref().is_none_or(|(line_ids, _)| line_ids.contains(&line_id));
    let listed = found.passes.iter().filter(|it| it.is_valid() && is_listed(it.pass.place.id()));
    let view = ReturnPage {
        show: holder.add_showtime(&here.showtime, cached_event.as_deref()).await,
        rows: listed.map(|pass| return_row(pass, layout)).collect(),
        refund: chosen.map(|(_, quote)| ReturnRefund { amount: money(quote.amount), is_manual: quote.is_manual }),
        base: Some(holder.base),
        refusal: holder.refusal,
        chosen: ticked,
        returns_until: found.returns_until(&here).map(|until| moment(until, zone)),
        returns: found.lines.as_ref().and_then(|it| it.returns?.only_with_waitlist.then_some("waitlist")),
    };
    holder.visit.render(status, view, FrameSettings::default()).await
}
