// Offline tickets: caches the order page and the ticket list, because venues often have no signal. Each page has its
// own cache, including its assets. The service worker serves the cached page when the network fails.

import { all, one } from "./dom.js";
import "./page.js";

const PREFIX = "page:"; // cache name prefix, as in service-worker.js
const UNTIL = "x-keep-until"; // the header with a cached page's expiry
const LIST = "/tickets";
const LIST_KEPT = 400 * 24 * 3600; // seconds

/** Fetches and caches a page, with its offline notice made visible. @param {string} path */
async function cachePage(path) {
  const response = await fetch(path, { headers: { accept: "text/html" } });
  if (!response.ok || response.redirected) return false;
  const copy = new DOMParser().parseFromString(await response.text(), "text/html");
  copy.querySelector("[data-offline]")?.removeAttribute("hidden");
  // The queue banner would be stale by the time the cached page is shown.
  copy.querySelector("[data-turns]")?.remove();
  const html = `<!doctype html>${copy.documentElement.outerHTML}`;
  const seconds = path === LIST ? LIST_KEPT : Number(copy.querySelector("[data-keep]")?.getAttribute("data-keep"));
  const headers = new Headers(response.headers);
  for (const name of ["content-length", "content-encoding", "vary"]) headers.delete(name);
  headers.set(UNTIL, String(Date.now() + seconds * 1000));
  const loaded = performance.getEntriesByType("resource").map((entry) => entry.name);
  const files = [...new Set(loaded)].filter((name) => name.startsWith(`${location.origin}/assets/`));
  const cache = await caches.open(PREFIX + path);
  await cache.addAll(files);
  // A ticket is still usable without its artwork and logo.
  const pictures = [...new Set(all("img[src^='/pictures/']", copy).map((image) => location.origin + image.getAttribute("src")))];
  await Promise.allSettled(pictures.map((url) => cache.add(url)));
  await cache.put(path, new Response(html, { headers }));
  for (const old of await cache.keys()) {
    if (old.url !== location.origin + path && ![...files, ...pictures].includes(old.url)) await cache.delete(old);
  }
  return true;
}

/** Removes the cached pages of past showtimes. */
async function evictExpired() {
  for (const name of (await caches.keys()).filter((name) => name.startsWith(PREFIX))) {
    const copy = await caches.match(name.slice(PREFIX.length), { cacheName: name });
    if (copy && Number(copy.headers.get(UNTIL)) < Date.now()) await caches.delete(name);
  }
}

async function cacheThisPage() {
  const seconds = Number(one("[data-keep]")?.dataset.keep);
  const isCopy = one("[data-offline]")?.hidden === false;
  // These APIs are missing without HTTPS, and in some browsers' private windows.
  if (isCopy || !seconds || !("serviceWorker" in navigator && "caches" in window)) return;
  await navigator.serviceWorker.register("/sw.js");
  if (!(await cachePage(location.pathname))) return;
  if (location.pathname !== LIST) await cachePage(LIST);
  await navigator.serviceWorker.ready;
  for (const note of all("[data-kept]")) note.hidden = false;
  await evictExpired();
  // Refresh the cached tickets that the list marks as changed.
  for (const link of all("a[data-changed]")) {
    const path = link.getAttribute("href") ?? "";
    if (await caches.has(PREFIX + path)) await cachePage(path);
  }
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
// A caching failure is harmless: the page just omits the note that it is available offline.
const begin = () => void cacheThisPage().catch((error) => console.warn("the page is not kept on this device", error));
if (document.readyState === "complete") begin();
else addEventListener("load", begin, { once: true });
