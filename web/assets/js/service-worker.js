// The service worker, served as /sw.js. It serves the pages that tickets.js and scanner/install.js cached when the network
// is down or slow or the server fails, and ignores other requests. It is a classic script, because some browsers lack
// module workers.

/** @typedef {Event & {waitUntil(work: Promise<unknown>): void}} LongEvent */
/** @typedef {LongEvent & {request: Request, respondWith(answer: Promise<Response>): void}} FetchEvent */
/** @typedef {{url: string, focus(): Promise<unknown>}} Tab */

const worker =
  /** @type {{skipWaiting(): void, clients: {claim(): Promise<void>, matchAll(which: object): Promise<Tab[]>, openWindow(url: string): Promise<unknown>}}} */ (
    /** @type {unknown} */ (self)
  );
const CACHE_PREFIX = "page:"; // cache name prefix, as in tickets.js
const NETWORK_TIMEOUT_MS = 3000; // milliseconds before falling back to the cache
const HAS_CODES = "x-has-codes"; // the header of a cached page that shows entry codes, as in tickets.js
const PATIENT_TIMEOUT_MS = 30_000; // the same for tickets without codes, which are of no use at the door

addEventListener("install", () => worker.skipWaiting());
addEventListener("activate", (event) => /** @type {LongEvent} */ (event).waitUntil(worker.clients.claim()));

addEventListener("fetch", (any) => {
  const event = /** @type {FetchEvent} */ (any);
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== "GET" || origin !== location.origin) return;
  if (/^\/(assets|pictures)\//.test(pathname)) {
    // These URLs change with their content, so cached copies are never stale.
    event.respondWith(caches.match(request, { ignoreVary: true }).then((copy) => copy ?? fetch(request)));
  } else if (request.mode === "navigate" && /^\/($|tickets$|orders\/|t\/|passes\/|door\/)/.test(pathname)) {
    event.respondWith(page(request, pathname));
  }
});

/** @param {string} path */
function cachedPage(path) {
  return caches.match(path, { cacheName: CACHE_PREFIX + path });
}

/**
 * Network first, falling back to the cached page and then to the cached ticket list.
 * @param {Request} request
 * @param {string} path
 */
async function page(request, path) {
  const copy = await cachedPage(path);
  const fresh = fetch(request).then(async (response) => {
    // The link was replaced.
    if (response.status === 410) await caches.delete(CACHE_PREFIX + path);
    // A browser that lost its cookies gets a 404, but should still show its cached tickets.
    return copy && (response.status >= 500 || response.status === 429 || response.status === 404) ? copy : response;
  });
  const other = copy ?? (await cachedPage("/tickets"));
  if (!other) return fresh;
  // Only the home page times out to the ticket list: an uncached order may have a payment in progress.
  if (!copy && path !== "/") return fresh.catch(() => other);
  const lacksCodes = /^\/(orders|t|passes)\//.test(path) && !other.headers.has(HAS_CODES);
  const timeoutMs = lacksCodes ? PATIENT_TIMEOUT_MS : copy ? NETWORK_TIMEOUT_MS : 2 * NETWORK_TIMEOUT_MS;
  /** @type {Promise<Response>} */
  const late = new Promise((resolve) => setTimeout(() => resolve(other), timeoutMs));
  return Promise.race([fresh.catch(() => other), late]);
}

addEventListener("notificationclick", (any) => {
  const event = /** @type {LongEvent & {notification: Notification}} */ (any);
  const url = new URL(event.notification.data?.url ?? "/", location.origin).href;
  event.notification.close();
  const show = (/** @type {Tab[]} */ tabs) => tabs.find((tab) => tab.url === url)?.focus() ?? worker.clients.openWindow(url);
  event.waitUntil(worker.clients.matchAll({ type: "window", includeUncontrolled: true }).then(show));
});
