// Client for the JSON API, authenticated by the page's cookie. Every request has a timeout.

const BASE = "/api/v1";
const TIMEOUT_SECONDS = 10; // seconds for one attempt
const TRIES = 3;
const WAIT_MAX = 10; // seconds; the longest `Retry-After` that a user action waits for

/**
 * A response of the server.
 * @typedef {object} ApiResponse
 * @property {number} status the HTTP status; 0 without a response
 * @property {boolean} ok
 * @property {any} body the JSON body; for a refusal `{code, detail, …}`, and `retryAfter` if the server asks for a pause
 * @property {(time: string) => number} secondsTo seconds from now until a time in the response, by the server's clock
 */

/** @type {ApiResponse} */
const NO_RESPONSE = { status: 0, ok: false, body: {}, secondsTo: () => 0 };

/**
 * Reads a resource.
 * @param {string} path under `/api/v1`
 * @param {string} [accept]
 */
export function get(path, accept = "application/json") {
  return request("GET", path, { Accept: accept });
}

/**
 * Reads a resource that changes. The browser's cache is bypassed, because a CDN may have raised the lifetime to hours.
 * @param {string} path
 * @param {string} accept
 */
export function poll(path, accept) {
  return request("GET", path, { Accept: accept }, { cache: "no-store" });
}

/** @type {RequestCredentials} */
let publicCredentials = "omit";

/**
 * Like `poll`, for a resource that is the same for everybody. Without cookies, a CDN stores one copy of it.
 * @param {string} path
 */
export async function pollPublic(path) {
  const send = () => request("GET", path, { Accept: "application/json" }, { cache: "no-store", credentials: publicCredentials });
  const response = await send();
  if (publicCredentials !== "omit" || ![401, 403].includes(response.status)) return response;
  // Something in front of the site, such as a password or a bot check, needs the browser's credentials.
  publicCredentials = "same-origin";
  return send();
}

/**
 * Sends a change. All attempts have the same idempotency key, so the change is made only once.
 * @param {"POST" | "PATCH" | "DELETE"} method
 * @param {string} path
 * @param {object} [body]
 * @returns {Promise<ApiResponse>}
 */
export async function change(method, path, body) {
  /** @type {Record<string, string>} */
  const headers = { Accept: "application/json", "Idempotency-Key": newIdempotencyKey() };
  if (body) headers["Content-Type"] = "application/json";
  let answer = NO_RESPONSE;
  for (let tried = 0; tried < TRIES; tried += 1) {
    const asked = answer.body.retryAfter ?? 0;
    if (asked > WAIT_MAX) break;
    if (tried > 0) await wait(asked + tried * (0.5 + Math.random()));
    answer = await request(method, path, headers, { body: body && JSON.stringify(body) });
    if (answer.status !== 0 && answer.status !== 503 && answer.status !== 429) break;
  }
  return answer;
}

/**
 * @param {string} method
 * @param {string} path
 * @param {Record<string, string>} headers
 * @param {RequestInit} [options]
 * @returns {Promise<ApiResponse>}
 */
async function request(method, path, headers, options) {
  const controller = new AbortController();
  const deadline = setTimeout(() => controller.abort(), TIMEOUT_SECONDS * 1000);
  try {
    const response = await fetch(BASE + path, { ...options, method, headers, signal: controller.signal });
    const words = await response.text();
    const answer = words && /json/.test(response.headers.get("Content-Type") ?? "") ? JSON.parse(words) : {};
    const retryAfter = Number(response.headers.get("Retry-After"));
    if (!response.ok && retryAfter > 0) answer.retryAfter = retryAfter;
    // The `Date` header has whole seconds. Rounding up ensures that timers never overstate the time left.
    const now = Date.parse(response.headers.get("Date") ?? "") + 1000;
    const secondsTo = (/** @type {string} */ time) => Math.max(0, (Date.parse(time) - now) / 1000) || 0;
    return { status: response.status, ok: response.ok, body: answer, secondsTo };
  } catch {
    return NO_RESPONSE;
  } finally {
    clearTimeout(deadline);
  }
}

/** @param {number} seconds */
export function wait(seconds) {
  return new Promise((done) => setTimeout(done, seconds * 1000));
}

/** Returns 128 random bits. `crypto.randomUUID` needs HTTPS, which a trial on a local network lacks. */
function newIdempotencyKey() {
  return [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}
