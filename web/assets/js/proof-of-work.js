// Proof of work (ALTCHA v2): finds the counter for which PBKDF2 derives a key with the challenge's prefix. Solving
// starts on page load, so it often finishes before the form is submitted.

import { one } from "./dom.js";

const CONCURRENCY = 8; // browsers derive keys on several threads

/** @typedef {{ algorithm: string, cost: number, keyLength: number, keyPrefix: string, nonce: string, salt: string }} Task */

/** @param {string} hex */
function bytesOf(hex) {
  return Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));
}

/** @param {Task} task @param {number} counter */
async function derive({ algorithm, cost, keyLength, nonce, salt }, counter) {
  const password = bytesOf(nonce + counter.toString(16).padStart(8, "0"));
  const key = await crypto.subtle.importKey("raw", password, "PBKDF2", false, ["deriveBits"]);
  const how = { name: "PBKDF2", hash: algorithm.replace("PBKDF2/", ""), salt: bytesOf(salt), iterations: cost };
  const bits = new Uint8Array(await crypto.subtle.deriveBits(how, key, keyLength * 8));
  return { counter, derivedKey: Array.from(bits, (byte) => byte.toString(16).padStart(2, "0")).join("") };
}

/** @param {Task} task */
async function solve(task) {
  for (let first = 0; ; first += CONCURRENCY) {
    const tries = await Promise.all(Array.from({ length: CONCURRENCY }, (_, step) => derive(task, first + step)));
    const solution = tries.find(({ derivedKey }) => derivedKey.startsWith(task.keyPrefix));
    if (solution) return solution;
  }
}

const status = one("[data-work]");
const form = status?.closest("form");
if (status && form) {
  const challenge = JSON.parse(status.dataset.work ?? "");
  let [isSolved, isWanted] = [false, false];
  form.addEventListener("submit", (event) => {
    if (isSolved) return;
    event.preventDefault();
    isWanted = true;
    one("button", form)?.setAttribute("aria-disabled", "true");
  });
  solve(challenge.parameters).then((solution) => {
    one("[name=altcha]", form)?.setAttribute("value", btoa(JSON.stringify({ challenge, solution })));
    status.textContent = status.dataset.done ?? "";
    isSolved = true;
    if (isWanted) form.submit();
  }, () => {
    // Without HTTPS, browsers have no WebCrypto.
    status.textContent = status.dataset.failed ?? "";
    status.className = "error";
  });
}
