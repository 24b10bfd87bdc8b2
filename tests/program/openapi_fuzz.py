"""Hooks of schemathesis for `openapi_fuzz.rs`: they let most requests get past the first look-up, and keep webhooks local."""

import json
import os
import random
import re
import time
import uuid

import requests
import schemathesis

THINGS = json.loads(os.environ["VESTIBULE_THINGS"])
# These get things of their own, so that the other calls still find theirs.
ENDS_SOMETHING = re.compile(r"^DELETE |/(cancel|close|refunds|own-refunds|publish)$")
OF_A_DRAFT = re.compile(r"^(PATCH|DELETE) /api/v1/showtimes/\{showtime\}$|/publish$")
# Another person sends these, so that the caller stays who they are.
ENDS_THE_CALLER = re.compile(r"^DELETE /api/v1/account(/authenticator|/memberships/.*)?$")
chance = random.Random(1)
session = {"renewedAt": time.monotonic(), **THINGS["session"]}


def access_token(base_url):
    """A person's token lasts 15 minutes, and a full run can take longer."""
    if "refreshToken" in session and time.monotonic() > session["renewedAt"] + 300:
        body = {name: session[name] for name in ("refreshToken", "organisationId") if session.get(name)}
        # A retry needs the same key, because reusing a refresh token ends the session.
        headers = {"Idempotency-Key": f"refresh-{session['renewedAt']:.0f}"}
        response = requests.post(f"{base_url.rstrip('/')}/api/v1/auth/refresh", json=body, headers=headers, timeout=60)
        if response.status_code not in (429, 503):
            assert response.ok, response.text
            session.update(response.json(), renewedAt=time.monotonic())
    return session["accessToken"]


@schemathesis.hook
def before_call(context, case, kwargs):
    call = f"{case.method.upper()} {case.path}"
    which = "doomed" if ENDS_SOMETHING.search(call) else "kept"
    ids = {**THINGS[which], **THINGS["people"][which]}
    spare = ids.pop("token")
    if "accessToken" in session:
        token = spare if ENDS_THE_CALLER.search(call) else access_token(case.operation.base_url)
        case.headers = {**(case.headers or {}), "Authorization": f"Bearer {token}"}
    if "/queue" in case.path:
        ids["showtime"] = ids["line"]
    elif "/rounds/" in case.path:
        ids["showtime"] = ids["ballot"]
    elif OF_A_DRAFT.search(call):
        ids["showtime"] = ids["draft"]
    # One request in eight stays as it was made up.
    if chance.random() >= 1 / 8:
        case.path_parameters = {name: ids.get(name, value) for name, value in (case.path_parameters or {}).items()}
        if "Idempotency-Key" in (case.headers or {}):
            case.headers["Idempotency-Key"] = uuid.uuid4().hex
        for members in (case.body, case.query):
            if isinstance(members, dict):
                members.update({f"{name}Id": id for name, id in ids.items() if f"{name}Id" in members})
    # Always: the relay calls this address.
    if re.search(r"^(POST|PATCH|PUT) /api/v1/webhook-endpoints(/\{endpoint\})?$", call):
        case.body = {**(case.body if isinstance(case.body, dict) else {}), "url": THINGS["webhook"]}


@schemathesis.check
def stays_signed_in(context, response, case):
    """Otherwise the rest of a run would get no further than a 401."""
    if "accessToken" in session and case.path in ("/api/v1/venues", "/api/v1/account/sessions"):
        assert response.status_code != 401, "the token of the caller does not count"


@schemathesis.check
def code_conformance(context, response, case):
    """Every call has a default answer, so any status fits. The code of a problem has to be listed too."""
    if response.status_code >= 400 and "problem+json" in "".join(response.headers.get("content-type", [])):
        answers, code = case.operation.definition.raw["responses"], response.json()["code"]
        listed = (answers.get(status, {}).get("x-codes", []) for status in (str(response.status_code), "default"))
        assert any(code in codes for codes in listed), f"{response.status_code} {code} is not described"
