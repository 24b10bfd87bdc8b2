// Stores the scanner page and its files, so that the service worker can serve them after an offline reload.

import { DECODER_URL } from "./camera.js";

const PREFIX = "page:"; // cache name prefix, as in service-worker.js
const UNTIL = "x-keep-until"; // the header with a cached page's expiry, as in tickets.js
const KEPT_MS = 400 * 24 * 3600 * 1000;

/** Returns whether the page is available offline. It is not without HTTPS, or in some private windows. */
export async function storePage() {
  if (!("serviceWorker" in navigator && "caches" in window)) return false;
  const path = location.pathname;
  const cache = await caches.open(PREFIX + path);
  try {
    await navigator.serviceWorker.register("/sw.js");
    const response = await fetch(path, { headers: { accept: "text/html" } });
    const html = await response.text();
    const loaded = performance.getEntriesByType("resource").map((entry) => entry.name);
    const files = [...new Set([...loaded, DECODER_URL])].filter((name) => name.startsWith(`${location.origin}/assets/`));
    // After an upgrade, the server's page needs other files than this one has loaded.
    if (!response.ok || !html.includes(new URL("main.js", import.meta.url).pathname)) throw new Error("the page has changed");
    const headers = new Headers(response.headers);
    for (const name of ["content-length", "content-encoding", "vary"]) headers.delete(name);
    headers.set(UNTIL, String(Date.now() + KEPT_MS));
    await cache.addAll(files);
    await cache.put(path, new Response(html, { headers }));
    await navigator.serviceWorker.ready;
    // This asks the browser not to evict unsynced scans when its disk is full.
    navigator.storage?.persist?.();
  } catch (error) {
    console.warn("the stored scanner page was not updated", error);
  }
  return Boolean(await cache.match(path));
}
