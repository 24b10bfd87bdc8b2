//! Second factors: showing one, and setting one up.

use super::shared::{
    ACCOUNT, Answer, SIGN_IN, VERIFY, assertion, filled, marked, password, towards, wrong_of, wrong_proof,
};
use super::sign_in::sign_out;
use crate::services::Desk;
use crate::services::identity::Attestation;
use crate::http::account_cookies;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use http::HeaderMap;
use vestibule_api::Code;
use vestibule_engine::Account;
use vestibule_web::views::{Forms, NewPasskey, Topic};

/// The session that is to show a factor: one that waits for it, or else that of the visitor.
async fn proving(visit: &Visit, headers: &HeaderMap) -> Result<Option<(Caller, Box<Account>)>, Problem> {
    for caller in [account_cookies::pending(&visit.desk, headers).await, visit.signed_in()].into_iter().flatten() {
        match patiently(|| visit.desk.proving_account(caller)).await {
            Ok((_, account)) => return Ok(Some((caller, account))),
            Err(problem) if problem.code() == Code::SessionOver => {}
            Err(problem) => return Err(problem),
        }
    }
    Ok(None)
}

/// `GET /account/verify`
pub(crate) async fn show_verify(visit: Visit, headers: HeaderMap) -> Answer {
    let next = visit.next();
    let Some((caller, account)) = proving(&visit, &headers).await? else { return visit.lead(&towards(SIGN_IN, &next)) };
    draw_verify(visit, caller, &account, Forms::default()).await
}

/// `POST /account/verify`
pub(crate) async fn verify(mut visit: Visit, headers: HeaderMap, form: Form) -> Answer {
    let (desk, next) = (visit.desk.clone(), visit.next());
    let Some((caller, account)) = proving(&visit, &headers).await? else { return visit.lead(&towards(SIGN_IN, &next)) };
    let (proved, refusal) = match form.text("do") {
        "sign-out" => {
            sign_out(&mut visit, &headers).await?;
            return visit.lead(&format!("{SIGN_IN}?done=signed-out"));
        }
        "passkey" => (desk.prove_by_passkey(caller, &assertion(&form)).await, ("page", "passkey")),
        _ if account.has_factor() => (desk.prove(caller, form.text("code")).await, ("code", "code")),
        _ => (desk.prove(caller, &password(&form)).await, ("password", "password")),
    };
    if let Err(fault) = proved {
        return draw_verify(visit, caller, &account, marked(&form, &[], wrong_proof(fault.into(), refusal)?)).await;
    }
    account_cookies::proved(&desk, caller).await?.into_iter().for_each(|cookie| visit.keep(cookie));
    visit.lead(&next)
}

async fn draw_verify(visit: Visit, caller: Caller, account: &Account, forms: Forms) -> Answer {
    let challenge =
        if account.passkeys.is_empty() { None } else { Some(visit.desk.passkey_challenge(Some(caller)).await?) };
    let (has_app, has_password) = (account.authenticator.is_some(), account.password.is_some());
    visit.sheet(Topic::Verify { has_factor: account.has_factor(), has_app, has_password, challenge }, forms).await
}

/// The step that has to come first, if that is the problem.
pub(super) fn step_for(problem: Problem) -> Result<&'static str, Problem> {
    match problem.code() {
        Code::SignInAgain | Code::SecondFactorRequired => Ok(VERIFY),
        Code::SessionOver => Ok(SIGN_IN),
        _ => Err(problem),
    }
}

/// The visitor and their account if they have just shown that it is theirs, or else the step that has to come first.
async fn fresh(visit: &Visit) -> Result<Result<(Caller, Box<Account>), &'static str>, Problem> {
    let Some(caller) = visit.signed_in() else { return Ok(Err(SIGN_IN)) };
    match patiently(|| visit.desk.fresh_account(caller)).await {
        Ok((.., account)) => Ok(Ok((caller, account))),
        Err(problem) => step_for(problem).map(Err),
    }
}

/// Under which devices and apps list an account.
fn label(account: &Account) -> &str {
    account.email.as_deref().unwrap_or(&account.wishes.name)
}

pub(super) async fn new_passkey(desk: &Desk, caller: Caller, account: &Account) -> Result<NewPasskey, Problem> {
    let (challenge, user) = (desk.passkey_challenge(Some(caller)).await?, Desk::passkey_user(caller.session()?.0));
    Ok(NewPasskey { challenge, user, name: label(account).to_owned() })
}

/// Shows recovery codes if there are new ones, and leads on.
pub(super) async fn recovery(visit: Visit, codes: Vec<String>) -> Answer {
    let next = visit.asked_next().unwrap_or_else(|| format!("{ACCOUNT}?done=saved"));
    if codes.is_empty() {
        visit.lead(&next)
    } else {
        visit.sheet(Topic::Recovery { codes }, filled(&[("url", &next)])).await
    }
}

/// Adds the passkey in a form. Gives recovery codes if it is the first factor.
pub(super) async fn add_passkey(
    desk: &Desk,
    caller: Caller,
    headers: &HeaderMap,
    form: &Form,
) -> Result<Vec<String>, Problem> {
    let [challenge, client_data, attestation] = ["challenge", "clientData", "attestation"].map(|name| form.text(name));
    let answer = Attestation { challenge, client_data, attestation };
    patiently(|| desk.add_passkey(caller, &answer, account_cookies::device(headers), &form.key)).await
}

/// `GET /account/factor`: staff choose their first.
pub(crate) async fn show_choice(visit: Visit) -> Answer {
    draw_choice(visit, Forms::default()).await
}

/// `POST /account/factor`
pub(crate) async fn choose_passkey(visit: Visit, headers: HeaderMap, form: Form) -> Answer {
    let (caller, _) = match fresh(&visit).await? {
        Ok(fresh) => fresh,
        Err(step) => return visit.detour(step),
    };
    match add_passkey(&visit.desk, caller, &headers, &form).await {
        Ok(codes) => recovery(visit, codes).await,
        Err(problem) => draw_choice(visit, marked(&form, &[], wrong_proof(problem, ("page", "passkey"))?)).await,
    }
}

async fn draw_choice(visit: Visit, forms: Forms) -> Answer {
    match fresh(&visit).await? {
        Ok((caller, account)) => {
            let passkey = new_passkey(&visit.desk, caller, &account).await?;
            visit.sheet(Topic::Factor { passkey }, forms).await
        }
        Err(step) => visit.detour(step),
    }
}

/// `GET /account/authenticator`. Its secret is stored only once the app has made a code from it.
pub(crate) async fn show_app(visit: Visit) -> Answer {
    let secret = visit.desk.authenticator_secret();
    match fresh(&visit).await? {
        Ok((_, account)) => draw_app(visit, &account, &secret, Forms::default()).await,
        Err(step) => visit.detour(step),
    }
}

/// `POST /account/authenticator`
pub(crate) async fn set_app(visit: Visit, form: Form) -> Answer {
    let (caller, account) = match fresh(&visit).await? {
        Ok(fresh) => fresh,
        Err(step) => return visit.detour(step),
    };
    let secret = form.text("secret");
    match patiently(|| visit.desk.set_authenticator(caller, secret, form.text("code"), &form.key)).await {
        Ok(codes) => recovery(visit, codes).await,
        Err(problem) => draw_app(visit, &account, secret, marked(&form, &[], wrong_of(problem)?)).await,
    }
}

async fn draw_app(visit: Visit, account: &Account, secret: &str, forms: Forms) -> Answer {
    let site = visit.desk.site();
    let host = site.origin.split(['/', ':']).nth(3).unwrap_or_default();
    let address = vestibule_auth::totp::address(secret, host, label(account));
    visit.sheet(Topic::Authenticator { address, secret: secret.to_owned() }, forms).await
}
