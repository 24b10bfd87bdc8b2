// Offline tickets: caches the order page and the ticket list, because venues often have no signal. Each page has its
// own cache, including its assets. The service worker serves the cached page when the network fails or is slow.
// Such a copy keeps asking for the current page, because codes may have appeared or changed since it was saved.

import { all, one } from "./dom.js";
import "./page.js";
import { clearAfterSignOut } from "./sign-out.js";

const PREFIX = "page:"; // cache name prefix, as in service-worker.js
const UNTIL = "x-keep-until"; // the header with a cached page's expiry
const HAS_CODES = "x-has-codes"; // the header of a cached page that shows entry codes, as in service-worker.js
const LIST = "/tickets";
const LIST_KEPT = 400 * 24 * 3600; // seconds
/** Safari may delete a site's storage after this long without a visit. */
const STORAGE_LASTS_MS = 7 * 24 * 3600 * 1000;
const FETCH_TIMEOUT_MS = 60_000;
const RETRY_MS_MIN = 5000;
const RETRY_MS_MAX = 60_000;
/** Longer delays overflow a timer, which then fires at once. */
const DELAY_MS_MAX = 2 ** 31 - 1;

const isCopy = () => one("[data-offline]")?.hidden === false;
const hasCodes = (/** @type {Document} */ page) => page.querySelector(".ticket .qr") !== null;
const awaitsCodes = (/** @type {Document} */ page) => !hasCodes(page) && page.querySelector(".ticket:not(.gone)") !== null;
const codesAt = (/** @type {Document} */ page) => page.querySelector("[data-codes-at]")?.getAttribute("data-codes-at");
const parse = (/** @type {string} */ html) => new DOMParser().parseFromString(html, "text/html");
const cachedPage = (/** @type {string} */ path) => caches.match(path, { cacheName: PREFIX + path });
const fetchHtml = (/** @type {string} */ url) => fetch(url, { headers: { accept: "text/html" }, signal: AbortSignal.timeout(FETCH_TIMEOUT_MS) });

/** The assets of a page: those that this one has loaded, in the version that the page names. @param {Document} page */
function assetsOf(page) {
  const folderOf = (/** @type {Document} */ it) => it.querySelector("script[src$='/js/tickets.js']")?.getAttribute("src")?.replace(/js\/tickets\.js$/, "");
  const ours = folderOf(document) ?? "";
  const loaded = performance.getEntriesByType("resource").map((entry) => entry.name);
  const files = [...new Set(loaded)].filter((name) => name.startsWith(`${location.origin}/assets/`));
  return files.map((name) => name.replace(ours, folderOf(page) ?? ours));
}

/** Caches a page, with its offline notice made visible. @param {string} path @param {string} html @param {Headers} received */
async function savePage(path, html, received) {
  const copy = parse(html);
  copy.querySelector("[data-offline]")?.removeAttribute("hidden");
  copy.querySelector("[data-offline-withheld]")?.toggleAttribute("hidden", !awaitsCodes(copy));
  // These would be stale by the time the cached page is shown.
  copy.querySelector("[data-turns]")?.remove();
  copy.querySelector("[data-live=notice]")?.replaceChildren();
  const seconds = path === LIST ? LIST_KEPT : Number(copy.querySelector("[data-keep]")?.getAttribute("data-keep"));
  const headers = new Headers(received);
  for (const name of ["content-length", "content-encoding", "vary", HAS_CODES]) headers.delete(name);
  headers.set(UNTIL, String(Date.now() + seconds * 1000));
  if (hasCodes(copy)) headers.set(HAS_CODES, "1");
  const cache = await caches.open(PREFIX + path);
  // The codes are in the page itself, so it is stored first: the network may fail before its files have arrived.
  await cache.put(path, new Response(`<!doctype html>${copy.documentElement.outerHTML}`, { headers }));
  const files = assetsOf(copy);
  await cache.addAll(files);
  // A ticket is still usable without its artwork and logo.
  const pictures = [...new Set(all("img[src^='/pictures/']", copy).map((image) => location.origin + image.getAttribute("src")))];
  await Promise.allSettled(pictures.map((url) => cache.add(url)));
  for (const old of await cache.keys()) {
    if (old.url !== location.origin + path && ![...files, ...pictures].includes(old.url)) await cache.delete(old);
  }
}

/** Fetches and caches a page. @param {string} path */
async function cachePage(path) {
  const response = await fetchHtml(path);
  if (!response.ok || response.redirected) return false;
  await savePage(path, await response.text(), response.headers);
  return true;
}

/** Removes the cached pages of past showtimes. */
async function evictExpired() {
  for (const name of (await caches.keys()).filter((name) => name.startsWith(PREFIX))) {
    const copy = await caches.match(name.slice(PREFIX.length), { cacheName: name });
    if (copy && Number(copy.headers.get(UNTIL)) < Date.now()) await caches.delete(name);
  }
}

/** Says that the tickets are saved or, while the browser may still delete them before the day, suggests the PDF. */
function showSaved() {
  const isSoon = Date.parse(one("[data-kept]")?.dataset.kept ?? "") - Date.now() < STORAGE_LASTS_MS;
  for (const note of all(isSoon ? "[data-kept]" : "[data-kept-for-now]")) note.hidden = false;
}

/** Refreshes the cached tickets that the list marks as changed, or that have no codes yet. */
async function refreshListedPages() {
  for (const link of all(".programme a")) {
    const path = link.getAttribute("href") ?? "";
    const copy = await cachedPage(path);
    if (copy && (link.hasAttribute("data-changed") || !copy.headers.has(HAS_CODES))) await cachePage(path);
  }
}

async function cacheThisPage() {
  const path = location.pathname;
  // These APIs are missing without HTTPS, and in some browsers' private windows.
  if (!Number(one("[data-keep]")?.dataset.keep) || !("serviceWorker" in navigator && "caches" in window)) return;
  // The network may fail before the next request, and an older copy must not outlast the codes that are on screen.
  const old = await cachedPage(path);
  if (old) await savePage(path, document.documentElement.outerHTML, old.headers).catch(console.warn);
  await navigator.serviceWorker.register("/sw.js");
  if (!(await cachePage(path))) return;
  if (path !== LIST) await cachePage(LIST);
  await navigator.serviceWorker.ready;
  showSaved();
  await evictExpired();
  await refreshListedPages();
}

// A caching failure is harmless: the page just omits the note that it is available offline.
const save = () => cacheThisPage().catch((error) => console.warn("the page is not kept on this device", error));

/**
 * Shows the current page in place of this one, and returns whether the server has answered. A reload would not do: on a
 * slow network it gets the copy again.
 */
async function showCurrentPage() {
  const response = await fetchHtml(location.href);
  if (response.status >= 500 || response.status === 429) return false;
  const isReplaced = response.status === 410;
  if (isReplaced && "caches" in window) await caches.delete(PREFIX + location.pathname);
  // A browser that lost its cookies gets a 404, but should still show its cached tickets.
  if (!isReplaced && (!response.ok || response.redirected)) return true;
  const page = parse(await response.text());
  const main = page.querySelector("main#main");
  // A captive portal has answered.
  if (!main) return false;
  if (!isCopy() && !isReplaced && awaitsCodes(page) && codesAt(page) === codesAt(document)) return true;
  const { scrollLeft = 0 } = one(".wallet") ?? {};
  one("main")?.replaceWith(main);
  one(".wallet")?.scrollTo({ left: scrollLeft, behavior: "instant" });
  document.title = page.title;
  all("[data-share]").forEach(offerSharing);
  save();
  return true;
}

/** Updates a copy as soon as the server answers, and a page without its codes when they are due or the buyer returns to it. */
function keepCurrent() {
  let retryMs = RETRY_MS_MIN;
  let timer = 0;
  let isFetching = false;
  const update = async () => {
    if (isFetching || document.hidden || !(isCopy() || awaitsCodes(document))) return;
    clearTimeout(timer);
    isFetching = true;
    const isAnswered = await showCurrentPage().catch(() => false);
    isFetching = false;
    if (isAnswered) awaitCodes();
    else timer = setTimeout(update, retryMs);
    retryMs = Math.min(2 * retryMs, RETRY_MS_MAX);
  };
  // All buyers' codes appear at one moment, so their requests are spread. A device whose clock is fast asks again.
  const awaitCodes = () => {
    const left = Date.parse(codesAt(document) ?? "") - Date.now();
    const delay = left > 0 ? left + Math.random() * RETRY_MS_MAX : retryMs;
    if (!Number.isNaN(left)) timer = setTimeout(update, Math.min(delay, DELAY_MS_MAX));
  };
  addEventListener("online", update);
  document.addEventListener("visibilitychange", update);
  if (isCopy()) update();
  else awaitCodes();
}

/** Shares a link with the Web Share API, falling back to the clipboard. @param {HTMLElement} button */
function offerSharing(button) {
  const url = button.dataset.share ?? "";
  button.hidden = !("share" in navigator || "clipboard" in navigator);
  button.addEventListener("click", () => {
    const copy = () => navigator.clipboard.writeText(url).then(() => void (button.textContent = button.dataset.done ?? ""));
    // The promise rejects if the user cancels. The link is visible on the page anyway.
    ("share" in navigator ? navigator.share({ url }) : copy()).catch(() => {});
  });
}

all("[data-share]").forEach(offerSharing);

async function begin() {
  const hasSignedOut = await clearAfterSignOut().catch(console.warn);
  if (hasSignedOut && isCopy()) return location.reload();
  if (!isCopy()) save();
  // The cached list also stands in for other pages, which need their own scripts.
  if (!isCopy() || await cachedPage(location.pathname)) keepCurrent();
}

if (document.readyState === "complete") begin();
else addEventListener("load", begin, { once: true });
