// WebAuthn passkeys: creates or gets a credential, and submits the response as base64url.

import { all, one } from "./dom.js";

const ALGORITHMS = [-7, -8, -257]; // ES256, EdDSA, RS256

/** @param {string} text */
function decode(text) {
  return Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (letter) => letter.charCodeAt(0));
}

/** @param {ArrayBuffer | null} bytes */
function encode(bytes) {
  return btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0)))).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
}

/** Calls the authenticator and returns the fields of its response. @param {HTMLFormElement} form */
async function ask(form) {
  const challenge = decode(String(new FormData(form).get("challenge")));
  const { user, name = "", credentials = "" } = form.dataset;
  const key = /** @type {PublicKeyCredential} */ (await (user
    ? navigator.credentials.create({
      publicKey: {
        challenge,
        rp: { id: location.hostname, name: location.hostname },
        user: { id: decode(user), name, displayName: name },
        pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: "public-key", alg })),
        excludeCredentials: credentials.split(" ").filter(Boolean).map((id) => ({ type: "public-key", id: decode(id) })),
        authenticatorSelection: { residentKey: "required", requireResidentKey: true, userVerification: "required" },
        attestation: "none",
      },
    })
    : navigator.credentials.get({ publicKey: { challenge, rpId: location.hostname, userVerification: "required" } })));
  const response = /** @type {AuthenticatorAttestationResponse & AuthenticatorAssertionResponse} */ (key.response);
  const own = user
    ? { attestation: response.attestationObject }
    : { authenticatorData: response.authenticatorData, signature: response.signature, user: response.userHandle };
  return { id: key.rawId, clientData: response.clientDataJSON, ...own };
}

for (const form of /** @type {HTMLFormElement[]} */ (all("form[data-passkey]"))) {
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const [failure, exists] = [one(".error", form), one("[data-exists]", form)];
    for (const message of [failure, exists]) message?.setAttribute("hidden", "");
    try {
      for (const [name, bytes] of Object.entries(await ask(form))) {
        one(`[name=${name}]`, form)?.remove();
        form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value: encode(bytes ?? null) }));
      }
      form.submit();
    } catch (error) {
      // A device reports an excluded credential as an invalid state.
      const isExcluded = error instanceof DOMException && error.name === "InvalidStateError";
      ((isExcluded && exists) || failure)?.removeAttribute("hidden");
    }
  });
}
