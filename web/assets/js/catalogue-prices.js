// Keeps the prices of the home page and the event page current. Very many browsers may have these pages open, so they
// have no feed: they are fetched again when the visitor returns, and the event page also every few minutes.

import { now } from "./clock.js";
import { all, one } from "./dom.js";
import { fetchPage, replaceLiveParts } from "./refresh.js";

const PAUSE_MIN = 30; // seconds between two requests

/** Replaces the live parts, and keeps the focus, typed text and the title, which may announce a turn. @param {Document} page */
function showPrices(page) {
  const { title, activeElement: focused } = document;
  // Replacing a field would close a phone's keyboard.
  if (focused?.closest("[data-live] form")) return;
  const fields = /** @type {HTMLInputElement[]} */ (all("[data-live] input[id]"));
  const href = focused?.getAttribute("href");
  replaceLiveParts(page);
  document.title = title;
  for (const { id, value } of fields) {
    const field = document.getElementById(id);
    if (field instanceof HTMLInputElement) field.value = value;
  }
  if (href && !focused?.isConnected) one(`[data-live] a[href="${CSS.escape(href)}"]`)?.focus({ preventScroll: true });
}

/** @param {number} interval the least seconds between refreshes of a page that stays visible; 0 for none */
export function followPrices(interval) {
  let allowedAt = now() + PAUSE_MIN * 1000;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  /** @param {number} seconds */
  function schedule(seconds) {
    clearTimeout(timer);
    timer = setTimeout(refresh, Math.max(seconds * 1000, allowedAt - now()));
  }

  function scheduleNext() {
    if (interval) schedule(interval * (1 + Math.random()));
  }

  async function refresh() {
    if (document.hidden) return;
    if (now() < allowedAt) return schedule(0);
    allowedAt = now() + PAUSE_MIN * 1000;
    scheduleNext();
    const response = await fetchPage(location.pathname + location.search);
    if (response?.ok && !response.redirected) showPrices(response.page);
    else if (response) allowedAt = Math.max(allowedAt, now() + response.retryAfter * 1000);
  }

  // Browsers also fire this event for a page that returns from the back-forward cache.
  document.addEventListener("visibilitychange", refresh);
  scheduleNext();
}
