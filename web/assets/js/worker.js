// The service worker, served as /sw.js. It answers with the copies that tickets.js has made when the network is gone, slow
// or in trouble, and leaves all other requests alone. It is no module: some browsers cannot run one here.

/** @typedef {Event & {waitUntil(work: Promise<unknown>): void}} LongEvent */
/** @typedef {LongEvent & {request: Request, respondWith(answer: Promise<Response>): void}} FetchEvent */
/** @typedef {{url: string, focus(): Promise<unknown>}} Tab */

const worker =
  /** @type {{skipWaiting(): void, clients: {claim(): Promise<void>, matchAll(which: object): Promise<Tab[]>, openWindow(url: string): Promise<unknown>}}} */ (
    /** @type {unknown} */ (self)
  );
const COPIES = "page:"; // how the caches' names begin, as in tickets.js
const PATIENCE = 3000; // milliseconds for which somebody at a door waits for the network

addEventListener("install", () => worker.skipWaiting());
addEventListener("activate", (event) => /** @type {LongEvent} */ (event).waitUntil(worker.clients.claim()));

addEventListener("fetch", (any) => {
  const event = /** @type {FetchEvent} */ (any);
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== "GET" || origin !== location.origin) return;
  if (pathname.startsWith("/assets/")) {
    // Their addresses change with their content.
    event.respondWith(caches.match(request, { ignoreVary: true }).then((copy) => copy ?? fetch(request)));
  } else if (request.mode === "navigate" && /^\/($|tickets$|orders\/|t\/)/.test(pathname)) {
    event.respondWith(page(request, pathname));
  }
});

/** @param {string} path */
function copyOf(path) {
  return caches.match(path, { cacheName: COPIES + path });
}

/** The page from the network, or else its copy, or else the list of tickets. @param {Request} request @param {string} path */
async function page(request, path) {
  const copy = await copyOf(path);
  const fresh = fetch(request).then(async (answer) => {
    // The link was replaced.
    if (answer.status === 410) await caches.delete(COPIES + path);
    // A browser that has lost its cookies is told that there is no such order, and still has the tickets.
    return copy && (answer.status >= 500 || answer.status === 429 || answer.status === 404) ? copy : answer;
  });
  const other = copy ?? (await copyOf("/tickets"));
  if (!other) return fresh;
  // Only the home page gives way to the list: an order without a copy may be one that is being paid.
  if (!copy && path !== "/") return fresh.catch(() => other);
  /** @type {Promise<Response>} */
  const late = new Promise((resolve) => setTimeout(() => resolve(other), copy ? PATIENCE : 2 * PATIENCE));
  return Promise.race([fresh.catch(() => other), late]);
}

addEventListener("notificationclick", (any) => {
  const event = /** @type {LongEvent & {notification: Notification}} */ (any);
  const url = new URL(event.notification.data?.url ?? "/", location.origin).href;
  event.notification.close();
  const show = (/** @type {Tab[]} */ tabs) => tabs.find((tab) => tab.url === url)?.focus() ?? worker.clients.openWindow(url);
  event.waitUntil(worker.clients.matchAll({ type: "window", includeUncontrolled: true }).then(show));
});
