//! "Find my tickets": emails a buyer the links of their tickets, without an account.

use super::shared::{PageResult, form_with_error, form_with_values, to_email_error};
use crate::pages::shared::form::Form;
use crate::pages::shared::visit::Visit;
use vestibule_web::views::Forms;

/// `GET /tickets/find`
pub(crate) async fn show(visit: Visit) -> PageResult {
    visit.render_step("find", Forms::default()).await
}

/// `POST /tickets/find`
pub(crate) async fn submit(visit: Visit, form: Form) -> PageResult {
    let email = form.text("email");
    match visit.app.accounts.email_ticket_links(email, visit.language).await {
        Ok(is_complete) => {
            let values = [("email", email), ("incomplete", if is_complete { "" } else { "1" })];
            visit.render_step("found", form_with_values(&values)).await
        }
        Err(error) => {
            visit.render_step("find", form_with_error(&form, &["email"], to_email_error(error.into())?)).await
        }
    }
}
