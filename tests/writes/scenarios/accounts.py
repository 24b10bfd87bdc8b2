"""Signing up and in, an account's own settings, and OAuth."""

from urllib.parse import urlencode

from api_client import Client
from organisation import Organisation
from transport import Upload
from values import PASSWORD, SHOP_URL, authenticator, in_days


def sessions(organisation: Organisation, anonymous: Client) -> None:
    mailbox = organisation.mailbox
    email = organisation.new_email()
    login = {"email": email, "password": PASSWORD}
    session = anonymous.call("POST /auth/register", body=login | {"name": "Ann"})
    account = anonymous.as_caller("account", session["accessToken"])
    account.call("POST /auth/confirm", body={"token": mailbox.take_token(email, "/account/confirm")})

    session = anonymous.call("POST /auth/login", body=login)
    session = anonymous.call("POST /auth/refresh", body={"refreshToken": session["refreshToken"]})
    anonymous.call("POST /auth/logout", body={"refreshToken": session["refreshToken"]})

    anonymous.call("POST /auth/mail", body={"email": email, "purpose": "signIn"})
    anonymous.call("POST /auth/link", body={"token": mailbox.take_token(email, "/account/link")})
    other = [it for it in account.get("/account/sessions")["items"] if not it["current"]]
    account.call("DELETE /account/sessions/{session}", other[0]["sessionId"])

    anonymous.call("POST /auth/mail", body={"email": email, "purpose": "reset"})
    reset = {"token": mailbox.take_token(email, "/account/reset"), "password": "pears ripen in september"}
    anonymous.call("POST /auth/reset", body=reset)
    anonymous.call("POST /ticket-links", body={"email": email})


def credentials(organisation: Organisation, anonymous: Client) -> None:
    registration = {"email": organisation.new_email(), "password": PASSWORD, "name": "Ann"}
    token = anonymous.unrecorded().call("POST /auth/register", body=registration)["accessToken"]
    anonymous.as_caller("account", token).call("POST /account/confirmation")

    account = organisation.new_account().client
    account.call("PATCH /account", body={"name": "Anne", "language": "en", "reminders": False, "messages": False})
    account.call("POST /account/proof", body={"secret": PASSWORD})
    email = organisation.new_email()
    account.call("POST /account/email", body={"email": email})
    account.call("POST /account/email/confirm", body={"token": organisation.mailbox.take_token(email, "/account/move")})
    account.call("POST /account/password", body={"password": "pears ripen in september"})
    account.call("POST /account/authenticator", body=authenticator())
    account.call("DELETE /account/authenticator")
    account.call("DELETE /account")


def _form(**fields: str) -> Upload:
    return Upload("application/x-www-form-urlencoded", urlencode(fields).encode())


def oauth(organisation: Organisation, anonymous: Client) -> None:
    details = {"name": "Shop", "scopes": ["openid", "reports"], "expiresAt": in_days(1), "redirectUris": [SHOP_URL]}
    key = organisation.setup.call("POST /api-keys", body=details)
    grant = _form(grant_type="client_credentials", client_id=key["keyId"], client_secret=key["key"])
    anonymous.call("POST /auth/token", body=grant)
    request = _form(
        response_type="code",
        client_id=key["keyId"],
        redirect_uri=SHOP_URL,
        scope="openid",
        code_challenge="E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM",
        code_challenge_method="S256",
    )
    anonymous.call("POST /auth/authorize", body=request)
