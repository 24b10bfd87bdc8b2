// Keeps the page of an order, and the list of all, on this device: halls and cellars often have no signal. Each page has a
// cache of its own, with the files that it needs. The service worker shows it when the network does not answer.

import { all, one } from "./dom.js";
import "./page.js";

const PREFIX = "page:"; // of the caches' names, as in worker.js
const UNTIL = "x-keep-until"; // the header that says when a copy is removed
const LIST = "/tickets";
const LIST_KEPT = 400 * 24 * 3600; // seconds

/** Stores a page as the server has it now, with the notice that it is a copy. @param {string} path */
async function keep(path) {
  const answer = await fetch(path, { headers: { accept: "text/html" } });
  if (!answer.ok || answer.redirected) return false;
  const copy = new DOMParser().parseFromString(await answer.text(), "text/html");
  copy.querySelector("[data-offline]")?.removeAttribute("hidden");
  // A place in a queue is long past when the copy is shown.
  copy.querySelector("[data-turns]")?.remove();
  const html = `<!doctype html>${copy.documentElement.outerHTML}`;
  const seconds = path === LIST ? LIST_KEPT : Number(copy.querySelector("[data-keep]")?.getAttribute("data-keep"));
  const headers = new Headers(answer.headers);
  for (const name of ["content-length", "content-encoding", "vary"]) headers.delete(name);
  headers.set(UNTIL, String(Date.now() + seconds * 1000));
  const loaded = performance.getEntriesByType("resource").map((entry) => entry.name);
  const files = [...new Set(loaded)].filter((name) => name.startsWith(`${location.origin}/assets/`));
  const cache = await caches.open(PREFIX + path);
  await cache.addAll(files);
  await cache.put(path, new Response(html, { headers }));
  for (const old of await cache.keys()) {
    if (old.url !== location.origin + path && !files.includes(old.url)) await cache.delete(old);
  }
  return true;
}

/** Removes the copies of shows that are over. */
async function tidy() {
  for (const name of (await caches.keys()).filter((name) => name.startsWith(PREFIX))) {
    const copy = await caches.match(name.slice(PREFIX.length), { cacheName: name });
    if (copy && Number(copy.headers.get(UNTIL)) < Date.now()) await caches.delete(name);
  }
}

async function keepThisPage() {
  const seconds = Number(one("[data-keep]")?.dataset.keep);
  const isCopy = one("[data-offline]")?.hidden === false;
  // Browsers have neither on a page without https, and some in a private window.
  if (isCopy || !seconds || !("serviceWorker" in navigator && "caches" in window)) return;
  await navigator.serviceWorker.register("/sw.js");
  if (!(await keep(location.pathname))) return;
  if (location.pathname !== LIST) await keep(LIST);
  await navigator.serviceWorker.ready;
  for (const note of all("[data-kept]")) note.hidden = false;
  await tidy();
  // The copies of tickets that this list knows to have changed.
  for (const link of all("a[data-changed]")) {
    const path = link.getAttribute("href") ?? "";
    if (await caches.has(PREFIX + path)) await keep(path);
  }
}

/** Offers the phone's own way to send a link, or else to copy it. @param {HTMLElement} button */
function offerSharing(button) {
  const url = button.dataset.share ?? "";
  button.hidden = !("share" in navigator || "clipboard" in navigator);
  button.addEventListener("click", () => {
    const copy = () => navigator.clipboard.writeText(url).then(() => void (button.textContent = button.dataset.done ?? ""));
    // It is refused if the person changes their mind. The link stands on the page in any case.
    ("share" in navigator ? navigator.share({ url }) : copy()).catch(() => {});
  });
}

all("[data-share]").forEach(offerSharing);
// Without a copy the page only lacks the note that says there is one.
const begin = () => void keepThisPage().catch((error) => console.warn("the page is not kept on this device", error));
if (document.readyState === "complete") begin();
else addEventListener("load", begin, { once: true });
